//===- LivenessChecks.cpp - Progress and temporal formulas ----------------===//

#include "BoundedActions.h"
#include "ProgramGoals.h"
#include "Starvation.h"
#include "SystemActions.h"

#include "tenon/Certify/Lasso.h"
#include "tenon/Check/Checker.h"
#include "tenon/Check/Review.h"
#include "tenon/Check/SearchEngines.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/SafetyMonitor.h"
#include "tenon/Lts/LabelSpelling.h"
#include "tenon/Sema/FormulaExpander.h"

using namespace llvm;

namespace tenon {

static constexpr const char *ReachesError = "no violation was found, but the system can reach ERROR; see its safety";

/// The network whose steps are looked at: LTSA does not hide what the target itself hides.
static Network watched(const Network &network, const LanguageOptions &language) {
  Network result = network;
  if (language.ltsa)
    result.hiding.reset();
  return result;
}

static std::vector<std::string> texts(const LabelTable &table, ArrayRef<LabelId> labels) {
  std::vector<std::string> result;
  for (LabelId label : labels)
    result.push_back(table.text(label).str());
  llvm::sort(result, [](StringRef a, StringRef b) {
    return (a == "tau") != (b == "tau") ? a == "tau" : compareLabels(a, b) < 0;
  });
  return result;
}

namespace {
/// Goals that follow each other are often about one system, so what was last worked out about its actions is kept.
class LastActions {
public:
  const LabelSpelling &spellingOf(const Alphabet &alphabet) {
    if (spelt != alphabet)
      spelling = LabelSpelling(spelt.emplace(alphabet));
    return spelling;
  }
  const SystemActions &actionsOf(StringRef system, Lowering &lowering) {
    if (!actions || actions->system != system)
      actions = std::make_shared<const SystemActions>(system, lowering);
    return *actions;
  }
  const std::vector<std::string> &textsOf(const LabelTable &table, const std::vector<LabelId> &labels) {
    if (listed != labels)
      list = texts(table, listed = labels);
    return list;
  }

private:
  std::optional<Alphabet> spelt;
  LabelSpelling spelling;
  std::shared_ptr<const SystemActions> actions;
  std::vector<LabelId> listed;
  std::vector<std::string> list;
};
} // namespace

/// Whether some action or fluent stands in a formula under an even number of negations.
static bool asksForSomething(const TemporalFormula &formula, bool isNegated) {
  using Op = TemporalFormula::Op;
  if (formula.op == Op::Action || formula.op == Op::Fluent)
    return !isNegated;
  bool negatesLeft = formula.op == Op::Not || formula.op == Op::Implies;
  return formula.op == Op::Iff || (formula.lhs && asksForSomething(*formula.lhs, isNegated != negatesLeft)) ||
         (formula.rhs && asksForSomething(*formula.rhs, isNegated));
}

/// Whether each action that a formula looks at violates it (`[]!crash`), or has to cease (`<>[]!jam`).
static bool onlyForbids(const FormulaQuestion &question, const Budget &budget) {
  if (!isSafety(question.model, question.formula))
    return !asksForSomething(question.formula, false);
  std::optional<Lts> monitor = safetyMonitor(question.model, question.formula, budget);
  return !monitor || labelsDoneBy(*monitor, /*isProperty=*/true).empty();
}

void Checker::markIfVacuous(Answer &result, ArrayRef<LabelId> watched, const Alphabet &occurring,
                            const FormulaQuestion *formula) {
  std::vector<LabelId> present;
  copy_if(watched, std::back_inserter(present), [&](LabelId label) { return occurring.contains(label); });
  if (!options.review || watched.empty() || (!present.empty() && (!formula || result.verdict != Verdict::Holds)))
    return;
  if (!present.empty() && !review->neverDoes(result.system, present, &result))
    return;
  const SystemActions &actions = lowering.memo<LastActions>().actionsOf(result.system, lowering);
  // To ask whether a channel ever carries some value is to look at the channel.
  bool seesChannel = present.empty() && any_of(watched, [&](LabelId label) { return actions.isDone(label); });
  if (!seesChannel && !(formula && onlyForbids(*formula, lowering.theBudget())))
    result.setVacuous(actions.describeUnseen(result.property, watched));
}

//===----------------------------------------------------------------------===//
// Progress
//===----------------------------------------------------------------------===//

/// A terminal set without actions violates every other test.
static bool holdsInDeadlock(const ProgressRequirement &requirement) {
  return requirement.conditional || (requirement.every && requirement.labels.empty());
}

/// A deadlock is a terminal set without actions.
static ProgressSearch violatedBy(const SafetySearch &faults, size_t requirementCount) {
  ProgressSearch search;
  search.statistics = faults.statistics;
  TerminalSet &set = search.sets.emplace_back();
  set.run.prefix = faults.deadlock->trace;
  set.states = 1;
  search.violations.assign(requirementCount, {{0}, 1});
  return search;
}

/// Nobody expects every operation to be called with all arguments, or every message of a protocol to be sent. Nor can
/// bounded actions recur, but they are no excuse for a deadlock.
static std::vector<LabelId> recurringByDefault(StringRef name, const Alphabet &occurring, bool hasDeadlock,
                                               Lowering &lowering) {
  std::vector<LabelId> labels = occurring.labels();
  if (!isProtocol(lowering.theModel(), name))
    return labels;
  const SystemModel &data = *lowering.theModel().findSystem(name);
  DenseSet<LabelId> exempt = hasDeadlock ? DenseSet<LabelId>() : boundedActions(data, lowering);
  if (std::optional<ProgramSystem> system = lowerSystem(data, lowering))
    for (const Program &component : system->components)
      for (LabelId channel : component.channels)
        for (LabelId label : lowering.overValues(system->visible(channel), occurring))
          exempt.insert(label);
  erase_if(labels, [&](LabelId label) { return exempt.contains(label); });
  return labels;
}

void Checker::checkProgress(const Question &question, const Network &whole, ArrayRef<const ProgressTest *> tests,
                            const Finding *known) {
  StringRef system = question.system;
  const SafetySearch *faults = known ? &std::get<SafetySearch>(known->found) : nullptr;
  bool hasDeadlock = faults && faults->deadlock;
  Network network = watched(whole, lowering.language());
  std::vector<ProgressRequirement> requirements;
  Alphabet occurring = network.visibleAlphabet();
  for (const ProgressTest *test : tests)
    warnOfAbsentLabels(*test, system, occurring);
  for (const ProgressTest *test : tests)
    requirements.push_back({test->conditional, lowering.overValues(test->condition, occurring),
                            lowering.overValues(test->labels, occurring), false});
  if (tests.empty())
    requirements.push_back({false,
                            {},
                            recurringByDefault(system, occurring, hasDeadlock, lowering),
                            true,
                            isProtocol(lowering.theModel(), system) && known && !hasDeadlock});
  bool isDecided = hasDeadlock && !lowering.language().ltsa && none_of(requirements, holdsInDeadlock);
  if (!isDecided && faults && faults->error) {
    for (size_t i = 0; i < requirements.size(); ++i)
      addUnknown(question, CheckKind::Progress, tests.empty() ? "" : tests[i]->name, SettledByError);
    return;
  }
  const Engine *direct = &options.engines->direct();
  Task task = taskFor(question, ProgressAim(requirements), &network);
  bool isExplored = known && known->engine == direct && !known->exceedsOneProcess;
  if (known && known->exceedsOneProcess)
    task.method = {};
  if (isExplored && !hasDeadlock)
    task.method = {direct};
  // The default test alone is no reason to explore a product that was left alone so far.
  constexpr uint64_t PatientStates = uint64_t(1) << 20;
  task.maxStates = tests.empty() && !isExplored ? PatientStates : 0;
  Finding finding =
      isDecided ? Finding{.found = violatedBy(std::get<SafetySearch>(known->about(true).found), requirements.size()),
                          .engine = known->about(true).engine}
                : decide(task);
  const auto &search = std::get<ProgressSearch>(finding.found);
  if (tests.empty() && !isExplored && search.limit != Budget::Limit::None)
    return results.back().notes.push_back("progress of every action was not checked: the product was not explored");
  std::vector<LabelId> named;
  for (const ProgressRequirement &requirement : requirements)
    append_range(named, concat<const LabelId>(requirement.condition, requirement.labels));
  // An indexed goal that is expected to fail fails if one of its instances does.
  bool anyViolated = any_of(search.violations, [](const auto &violations) { return violations.count != 0; });
  bool onlyViolated = question.expectation == Expectation::Violated && anyViolated;
  for (size_t i = 0; i < requirements.size(); ++i) {
    if (onlyViolated && search.violations[i].count == 0)
      continue;
    Answer result = progressResult(network, requirements[i], search, i);
    result.system = system.str();
    result.property = tests.empty() ? "" : tests[i]->name;
    credit(result, finding);
    if (isDecided)
      result.reason = "because of the deadlock";
    if (options.certify && result.verdict != Verdict::Unknown) {
      ProgressClaim claim{requirements[i], {}, {}};
      for (uint32_t set : search.violations[i].sets)
        claim.sets.push_back(&search.sets[set]);
      if (claim.sets.empty() || (!isDecided && finding.engine == direct))
        claim.count = search.violations[i].count;
      setCertified(result, claim.sets.empty() && finding.certificate
                               ? finding.certificate(lowering.theBudget())
                               : certifyProgress(network, claim, lowering.theBudget()));
    }
    if (question.aim)
      markIfVacuous(result, named, occurring);
    add(question, std::move(result));
  }
}

Answer Checker::progressResult(const Network &network, const ProgressRequirement &requirement,
                               const ProgressSearch &search, size_t number) const {
  Answer result;
  result.kind = CheckKind::Progress;
  result.statistics = search.statistics;
  result.searched = true;
  const ProgressSearch::Violations &violations = search.violations[number];
  if (search.limit != Budget::Limit::None) {
    result.reason = lowering.theBudget().describe(search.limit);
    return result;
  }
  if (violations.count == 0) {
    result.verdict = search.reachesError ? Verdict::Unknown : Verdict::Holds;
    result.searched = !search.reachesError;
    if (search.reachesError)
      result.reason = ReachesError;
    return result;
  }
  result.verdict = Verdict::Violated;
  auto &sets = result.evidence.emplace<TerminalSets>();
  sets.count = violations.count;
  auto shared = std::make_shared<const Network>(network);
  for (uint32_t index : violations.sets) {
    const TerminalSet &set = search.sets[index];
    TerminalSetReport &report = sets.listed.emplace_back();
    report.run = runOf(shared, set.run.prefix.steps, set.run.cycle);
    report.states = set.states;
    report.actions = lowering.memo<LastActions>().textsOf(*network.table, set.actions);
    std::vector<LabelId> missing;
    for (LabelId label : requirement.labels)
      if (!is_contained(set.actions, label))
        missing.push_back(label);
    report.missing = texts(*network.table, set.states == 0 ? set.missing : missing);
  }
  result.counterexample = sets.listed.front().run;
  return result;
}

//===----------------------------------------------------------------------===//
// Temporal formulas
//===----------------------------------------------------------------------===//

/// Where the assertion names the label; at least its own name.
static SMRange placeOf(StringRef label, const AssertionModel &assertion, Lowering &lowering) {
  DenseMap<LabelId, SMRange> places;
  LabelId id;
  if (!assertion.declaration || !lowering.theModel().labels->lookup(label, id))
    return assertion.name.range;
  FormulaExpander expander(lowering.theModel(), lowering.theEvaluator());
  expander.recordPlaces(places);
  expander.expand(*assertion.declaration, {});
  SMRange place = places.lookup(id);
  return place.isValid() ? place : assertion.name.range;
}

void Checker::warnOfAbsentLabels(const AssertionModel &assertion, const FormulaQuestion &question, StringRef system,
                                 const Alphabet &occurring) {
  std::vector<LabelId> labels;
  collectLabels(question.model, question.formula, labels);
  llvm::erase_if(labels, [&](LabelId label) { return occurring.contains(label); });
  if (labels.empty() || !warned.insert(assertion.name.text).second)
    return;
  std::vector<std::string> absent = texts(*lowering.theModel().labels, labels);
  absent.erase(std::unique(absent.begin(), absent.end()), absent.end());
  bool many = absent.size() > 1;
  const LabelSpelling &spelling = lowering.memo<LastActions>().spellingOf(occurring);
  std::string text = spelling.mostTelling(absent);
  lowering.theDiagnostics().warning(Warning::AbsentAction, placeOf(text, assertion, lowering),
                                    "'" + text + "'" + (many ? " and other actions" : "") + " of assertion '" +
                                        assertion.name.text + "' never " + (many ? "occur" : "occurs") + ": " + system +
                                        " does not have " + (many ? "them" : "it") + ", or hides " +
                                        (many ? "them" : "it") + spelling.suggestion(text));
}

/// A set of actions none of which occurs says nothing. It is warned about where it seems to be a slip.
void Checker::warnOfAbsentLabels(const ProgressTest &test, StringRef system, const Alphabet &occurring) {
  for (const std::vector<LabelId> *labels : {&test.condition, &test.labels}) {
    if (labels->empty() ||
        any_of(lowering.overValues(*labels, occurring), [&](LabelId label) { return occurring.contains(label); }))
      continue;
    const LabelSpelling &spelling = lowering.memo<LastActions>().spellingOf(occurring);
    std::string text = spelling.mostTelling(texts(*lowering.theModel().labels, *labels));
    if (!spelling.nearest(text).empty() && warned.insert("progress " + test.name).second)
      lowering.theDiagnostics().warning(Warning::AbsentAction, test.range,
                                        "'" + text + "' of progress test '" + test.name + "' never occurs: " + system +
                                            " does not have it, or hides it" + spelling.suggestion(text));
  }
}

void Checker::explain(Answer &result, const Network &network, const FormulaQuestion &question, const Lasso &run) const {
  const Model &model = question.model;
  result.verdict = Verdict::Violated;
  Run &counterexample = result.counterexample.emplace(runOf(network, run.prefix.steps, run.cycle));
  counterexample.starving = starvingIn(run, question.formula, model);
  // The second pass through the cycle: from then on, fluents repeat.
  std::vector<LabelId> labels;
  for (const Step &step : run.prefix.steps)
    labels.push_back(step.label);
  for (int pass = 0; pass < 2; ++pass)
    for (const Step &step : run.cycle)
      labels.push_back(step.label);
  std::vector<std::vector<uint32_t>> fluents = fluentsAt(model, fluentsOf(question.formula), labels);
  auto describeFluents = [&](std::vector<Run::Step> &steps, size_t first) {
    for (auto [number, step] : enumerate(steps))
      for (uint32_t fluent : fluents[first + number])
        step.fluents.push_back(model.fluents[fluent].name);
  };
  describeFluents(counterexample.trace, 0);
  if (options.certify)
    setCertified(result, certifyViolation(network, question, run, lowering.theBudget()));
  describeFluents(counterexample.cycle, run.prefix.size() + run.cycle.size());
}

/// A formula with the names of channels replaced by labels with values, and the fluents that it speaks of.
struct FormulaOverValues {
  Model model;
  TemporalFormulaRef formula;
};

static TemporalFormulaRef overValues(const TemporalFormulaRef &formula, const Lowering &lowering,
                                     const Alphabet &occurring) {
  if (!formula)
    return nullptr;
  auto copy = std::make_shared<TemporalFormula>(*formula);
  copy->labels = lowering.overValues(formula->labels, occurring);
  copy->lhs = overValues(formula->lhs, lowering, occurring);
  copy->rhs = overValues(formula->rhs, lowering, occurring);
  return copy;
}

static void expandOverValues(FormulaOverValues &result, const AssertionModel &assertion, const Lowering &lowering,
                             const Alphabet &occurring) {
  result.model.labels = lowering.theModel().labels;
  for (uint32_t number : fluentsOf(*assertion.formula)) {
    result.model.fluents.resize(std::max<size_t>(result.model.fluents.size(), number + 1));
    Fluent &fluent = result.model.fluents[number] = lowering.theModel().fluents[number];
    fluent.starting = lowering.overValues(fluent.starting, occurring);
    fluent.ending = lowering.overValues(fluent.ending, occurring);
  }
  result.formula = overValues(assertion.formula, lowering, occurring);
}

void Checker::checkFormula(const Question &asked, const Network &whole, const AssertionModel &assertion) {
  StringRef system = asked.system;
  Network network = watched(whole, lowering.language());
  Alphabet occurring = network.visibleAlphabet();
  FormulaOverValues expanded;
  if (lowering.hasChannels())
    expandOverValues(expanded, assertion, lowering, occurring);
  FormulaQuestion question{lowering.hasChannels() ? expanded.model : lowering.theModel(),
                           lowering.hasChannels() ? *expanded.formula : *assertion.formula, asked.meaning.fair, false};
  if (!expectsVacuous(lowering.theModel(), system, assertion.name.text))
    warnOfAbsentLabels(assertion, question, system, occurring);
  question.byPrefix = isSafety(question.model, question.formula, &occurring);
  Finding finding = decideFormula(network, question, lowering.theBudget(),
                                  [&](FormulaAim aim) { return decide(taskFor(asked, std::move(aim), &network)); });
  const auto &search = std::get<AcceptanceSearch>(finding.found);
  Answer result;
  result.statistics = search.statistics;
  result.searched = search.statistics.states != 0;
  if (!finding.reason.empty()) {
    result.reason = finding.reason;
    result.searched = false;
  } else if (search.limit != Budget::Limit::None) {
    result.reason = lowering.theBudget().describe(search.limit);
  } else if (search.found) {
    explain(result, network, question, *search.found);
  } else if (search.reachesError) {
    result.searched = false;
    result.reason = ReachesError;
  } else {
    result.verdict = Verdict::Holds;
  }
  credit(result, finding);
  if (options.certify && result.verdict == Verdict::Holds)
    setCertified(result, certifyFormula(network, question, lowering.theBudget()));
  result.kind = CheckKind::Ltl;
  result.system = system.str();
  result.property = assertion.name.text.str();
  // The default checks ask every assertion of every system, also of those that it was not written for.
  if (asked.aim || isOnlyTarget) {
    std::vector<LabelId> labels;
    collectLabels(question.model, question.formula, labels);
    markIfVacuous(result, labels, occurring, &question);
  }
  add(asked, std::move(result));
}

} // namespace tenon
