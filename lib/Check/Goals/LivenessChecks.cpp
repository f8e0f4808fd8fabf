//===- LivenessChecks.cpp - Progress and temporal formulas ----------------===//

#include "BoundedActions.h"
#include "FormulaGraph.h"
#include "FormulaOverSteps.h"
#include "InitialChoice.h"
#include "SourceCertificate.h"
#include "Starvation.h"

#include "tenon/Check/Certify/Lasso.h"
#include "tenon/Check/Certify/Obstacles.h"
#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Goals/FormulaOverValues.h"
#include "tenon/Check/Goals/LivenessSystem.h"
#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Check/Runs/OmittedSteps.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Properties/FormulaInvariant.h"
#include "tenon/Lower/Ranges/UnboundedData.h"

#include "tenon/Core/Program/SystemTraits.h"
#include "tenon/IR/Code/Expr.h"
#include "tenon/Lower/Components/VariableTypes.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SetOperations.h"

using namespace llvm;

namespace tenon {

static constexpr const char *ReachesErrorReason =
    "no violation was found, but the system can reach ERROR; `check errorfree` shows how";

/// In LTSA mode, removes the outermost hiding from the system, because LTSA ignores that hiding in liveness checks.
static LivenessSystem withoutHidingInLtsaMode(LivenessSystem system, const LanguageOptions &language) {
  if (language.ltsa)
    system.network.hiding.reset();
  return system;
}

namespace {
/// Caches the texts of the last list of labels, since consecutive goals are often about the same system.
class LabelTextCache {
public:
  const std::vector<std::string> &textsOf(const LabelTable &table, const std::vector<LabelId> &labels) {
    if (cachedLabels != labels)
      cachedTexts = sortedLabelTexts(table, cachedLabels = labels);
    return cachedTexts;
  }

private:
  std::vector<LabelId> cachedLabels;
  std::vector<std::string> cachedTexts;
};
} // namespace

//===----------------------------------------------------------------------===//
// Progress
//===----------------------------------------------------------------------===//

/// Whether a requirement holds in a terminal set without actions.
static bool holdsInDeadlock(const ProgressRequirement &requirement) {
  return requirement.conditional || (requirement.every && requirement.labels.empty());
}

/// Turns a deadlock into a violation of all progress requirements, since it is a terminal set without actions.
static ProgressSearch deadlockAsProgressViolation(const SafetySearch &faults, size_t requirementCount) {
  ProgressSearch search;
  search.statistics = faults.statistics;
  TerminalSet &set = search.sets.emplace_back();
  set.run.prefix = faults.deadlock->trace;
  set.states = 1;
  search.violations.assign(requirementCount, {{0}, 1});
  return search;
}

/// Returns the actions that the default progress test requires to recur. If usesProtocolFeatures(), messages and calls
/// are exempt, since nobody expects all their values to occur. So are finitelyOccurringActions(), unless there is a
/// deadlock.
static std::vector<LabelId> defaultProgressActions(StringRef name, const Alphabet &occurring, bool hasDeadlock,
                                                   Lowering &lowering) {
  std::vector<LabelId> labels = occurring.labels();
  if (!usesProtocolFeatures(lowering.theModel(), name))
    return labels;
  const SystemModel &data = *lowering.theModel().findSystem(name);
  DenseSet<LabelId> exempt = hasDeadlock ? DenseSet<LabelId>() : finitelyOccurringActions(data, lowering);
  if (Lowered<ProgramSystem> system = lowerSystem(data, lowering, {.keepsChoices = true}))
    for (const Program &component : system->components)
      for (LabelId channel : component.channels)
        for (LabelId label : lowering.channelsOf(name).expandChannels(system->visible(channel), occurring))
          exempt.insert(label);
  // Exempt the named steps, since naming a step does not require it to recur.
  for (const SystemLeaf &leaf : data.leaves)
    for (const ChannelModel &step : leaf.component ? ArrayRef(leaf.component->steps) : ArrayRef<ChannelModel>())
      for (LabelId label : labelsInSystem(step.label, leaf, *lowering.theModel().labels))
        exempt.insert(label);
  // Exempt the actions that are offered but never requested, such as a buffer's `c.clear`.
  DenseSet<LabelId> offered, asked;
  for (const Participant &who : participantsOf(name, lowering))
    for (const Participant::ParticipantAction &part : who.actions)
      if (!who.isProperty)
        (part.role == Participant::ParticipantAction::Role::ProvidedOperation ? offered : asked)
            .insert(part.labelInSystem);
  exempt.insert_range(set_difference(offered, asked));
  erase_if(labels, [&](LabelId label) { return exempt.contains(label); });
  return labels;
}

static std::vector<ProgressRequirement> requirementsOf(ArrayRef<const ProgressTest *> tests, const Alphabet &occurring,
                                                       const ChannelNames &channels) {
  std::vector<ProgressRequirement> requirements;
  for (const ProgressTest *test : tests)
    requirements.push_back({test->conditional, channels.expandChannels(test->condition, occurring),
                            channels.expandChannels(test->labels, occurring), false});
  return requirements;
}

/// Adds a note that the user's method was not used, unless it is the direct one. Only the direct engine supports bounds
/// and spurious wakeups in liveness checks.
static void addNoteIfMethodIgnored(Finding &finding, const Engine *method, const EngineTable &engines) {
  if (method && method != &engines.direct())
    finding.notes.push_back(
        method->refusalMessage(createStringError("it does not know of bounds and spurious wakeups")));
}

Finding Checker::decideOnLivenessSystem(const LivenessSystem &system, const Question &question,
                                        decltype(Task::aim) aim) const {
  const Engine *method = methodFor(system, question, *options.engines);
  const auto *formula = std::get_if<FormulaAim>(&aim);
  if (!formula || !needsEndComponents(formula->question))
    return decide(taskFor(question, std::move(aim), &system.network), method);
  Finding finding = decide(taskFor(question, std::move(aim), &system.network), &options.engines->direct());
  addNoteIfMethodIgnored(finding, method, *options.engines);
  return finding;
}

Finding Checker::decideProgress(const LivenessSystem &system, const Task &task, const Engine *method) const {
  if (!system.threads.changesTerminalSets())
    return decide(task, method);
  ProgressSearch search = searchStarvation(system.network, system.threads, std::get<ProgressAim>(task.aim),
                                           lowering.theBudget(), {task.maxStates, task.jobs});
  Budget::Limit limit = search.limit;
  Finding finding{.result = std::move(search), .limit = limit, .engine = &options.engines->direct()};
  addNoteIfMethodIgnored(finding, method, *options.engines);
  return finding;
}

void Checker::checkProgress(const Question &question, const LivenessSystem &whole, ArrayRef<const ProgressTest *> tests,
                            const Finding *known) {
  StringRef system = question.system;
  const SafetySearch *faults = known ? &std::get<SafetySearch>(known->result) : nullptr;
  bool hasDeadlock = faults && faults->deadlock;
  LivenessSystem seen = withoutHidingInLtsaMode(whole, lowering.language());
  const Network &network = seen.network;
  Alphabet occurring = seen.actions();
  std::vector<ProgressRequirement> requirements =
      requirementsOf(tests, occurring, lowering.channelsOf(question.system));
  for (const ProgressTest *test : tests)
    resultReviewer->warnOfAbsentLabels(*test, question, occurring, question.goalKind || hasSingleDefaultTarget);
  if (tests.empty())
    requirements.push_back({false,
                            {},
                            defaultProgressActions(system, occurring, hasDeadlock, lowering),
                            true,
                            usesProtocolFeatures(lowering.theModel(), system) && known && !hasDeadlock});
  bool isDecided = hasDeadlock && !lowering.language().ltsa && none_of(requirements, holdsInDeadlock);
  if (!isDecided && faults && faults->error) {
    for (size_t i = 0; i < requirements.size(); ++i)
      addUnknown(question, CheckKind::Progress, tests.empty() ? "" : tests[i]->name, SkippedForErrorReason);
    return;
  }
  const Engine *direct = &options.engines->direct();
  Task task = taskFor(question, ProgressAim(requirements), &network);
  const Engine *method = methodFor(seen, question, *options.engines);
  bool isExplored = known && known->engine == direct && !known->cost.livenessExceedsLocalMemory;
  if (known && known->cost.livenessExceedsLocalMemory)
    method = nullptr;
  if (isExplored && !hasDeadlock)
    method = direct;
  // The user has not asked for the default progress test. So limit its states, unless the safety search has already
  // explored the whole product.
  task.maxStates = tests.empty() && !isExplored ? tuning::MaxDefaultProgressStates : 0;
  Finding finding =
      isDecided ? Finding{.result = deadlockAsProgressViolation(
                              std::get<SafetySearch>(known->forDeadlockOrError(true).result), requirements.size()),
                          .engine = known->forDeadlockOrError(true).engine}
                : decideProgress(seen, task, method);
  const auto &search = std::get<ProgressSearch>(finding.result);
  bool isVacuous = options.reviewsResults && search.alwaysPassesBound && !search.reachesError;
  if (tests.empty() && isVacuous && !requirements.front().labels.empty())
    return results.back().notes.push_back("progress of every action was not checked: " + boundExceededReason(system));
  if (tests.empty() && !isExplored && search.limit != Budget::Limit::None)
    return results.back().notes.push_back("progress of every action was not checked: the product was not explored");
  std::vector<LabelId> named;
  for (const ProgressRequirement &requirement : requirements)
    append_range(named, concat<const LabelId>(requirement.condition, requirement.labels));
  // The labels in the condition of each test, by source position, so that the instances of an indexed test share an
  // entry.
  DenseMap<const char *, std::vector<LabelId>> conditions;
  for (auto [test, requirement] : zip(tests, requirements))
    append_range(conditions[test->range.Start.getPointer()], requirement.condition);
  // If an indexed goal is expected to fail and some instance does, report only the violated instances.
  bool anyViolated = any_of(search.violations, [](const auto &violations) { return violations.count != 0; });
  bool onlyViolated = question.expectation == Expectation::Violated && anyViolated;
  for (size_t i = 0; i < requirements.size(); ++i) {
    if (onlyViolated && search.violations[i].count == 0)
      continue;
    if (search.limit == Budget::Limit::None && search.violations[i].count != 0)
      announceViolation(question, CheckKind::Progress, tests.empty() ? StringRef() : StringRef(tests[i]->name));
    Answer result = makeProgressAnswer(seen, requirements[i], search, i);
    result.system = system.str();
    result.property = tests.empty() ? "" : tests[i]->name;
    recordEngine(result, finding);
    if (!finding.reason.empty())
      result.reason = finding.reason;
    seen.recordReductionInAnswer(result);
    if (isDecided)
      result.reason = "because of the deadlock";
    if (options.certify && result.verdict != Verdict::Unknown) {
      ProgressClaim claim{requirements[i], {}, {}, &seen.threads};
      for (uint32_t set : search.violations[i].sets)
        claim.terminalSets.push_back(&search.sets[set]);
      if (claim.terminalSets.empty() || (!isDecided && finding.engine == direct))
        claim.violatingSetCount = search.violations[i].count;
      setCertified(result, claim.terminalSets.empty() && finding.certificate
                               ? finding.certificate(lowering.theBudget())
                               : certifyProgress(network, claim, lowering.theBudget()));
    }
    if (const SystemModel *data = result.certified == true ? lowering.theModel().findSystem(system) : nullptr)
      recordSourceCertification(
          result,
          SourceCertifier(*data, question, lowering, options).certifyProgress(result, requirements[i], occurring));
    seen.addNoteIfCertifiedOnReduced(result);
    if (isVacuous && !tests.empty())
      result.setVacuous(boundExceededReason(system));
    if (options.reviewsResults && question.goalKind)
      resultReviewer->reviewProgress(result, named, occurring);
    if (options.reviewsResults && !tests.empty() && result.verdict == Verdict::Holds && !result.vacuous &&
        (question.goalKind || hasSingleDefaultTarget))
      resultReviewer->reviewProgress(result, conditions[tests[i]->range.Start.getPointer()], occurring);
    addResult(question, std::move(result));
  }
}

Answer Checker::makeProgressAnswer(const LivenessSystem &system, const ProgressRequirement &requirement,
                                   const ProgressSearch &search, size_t number) const {
  Answer result;
  result.kind = CheckKind::Progress;
  result.statistics = search.statistics;
  result.hasStatistics = true;
  const ProgressSearch::Violations &violations = search.violations[number];
  if (search.limit != Budget::Limit::None) {
    result.reason = lowering.theBudget().describe(search.limit);
    return result;
  }
  if (violations.count == 0) {
    result.verdict = search.reachesError ? Verdict::Unknown : Verdict::Holds;
    result.hasStatistics = !search.reachesError;
    if (search.reachesError)
      result.reason = ReachesErrorReason;
    return result;
  }
  result.verdict = Verdict::Violated;
  auto &sets = result.evidence.emplace<TerminalSets>();
  // The terminal sets of a reduced graph are subsets of the real ones, so neither their number nor their sizes are
  // known.
  sets.count = system.isReduced() || system.isPartialGraph() ? 1 : violations.count;
  const Network &network = system.network;
  auto shared = std::make_shared<const Network>(network);
  for (uint32_t index : ArrayRef(violations.sets).take_front(sets.count)) {
    const TerminalSet &set = search.sets[index];
    TerminalSetReport &report = sets.listedSets.emplace_back();
    report.run = runOf(shared, set.run.prefix.steps, set.run.cycle, runDetail);
    system.removeArtificialSteps(report.run);
    report.stateCount = system.isReduced() ? 0 : set.states;
    report.actions = lowering.memo<LabelTextCache>().textsOf(*network.table, set.actions);
    std::vector<LabelId> missing;
    for (LabelId label : requirement.labels)
      if (!is_contained(set.actions, label))
        missing.push_back(label);
    report.missingActions = sortedLabelTexts(*network.table, set.states == 0 ? set.missing : missing);
  }
  result.counterexample = sets.listedSets.front().run;
  return result;
}

//===----------------------------------------------------------------------===//
// Temporal formulas
//===----------------------------------------------------------------------===//

/// If an unsupported feature has prevented certification, adds a note about it to the answer and returns true.
static bool addNoteIfUncertifiable(Answer &result, const FormulaCertificate &certificate) {
  if (!certificate.obstacle.empty())
    result.notes.push_back("not certified: " + certificate.obstacle.str());
  return !certificate.obstacle.empty();
}

void Checker::explainViolation(Answer &result, const LivenessSystem &system, const FormulaQuestion &question,
                               Lasso run) const {
  const Model &model = question.model;
  result.verdict = Verdict::Violated;
  if (options.certify)
    if (auto found = certificateOfViolation(system.network, question, run, lowering.theBudget());
        !addNoteIfUncertifiable(result, found))
      setCertified(result, found.result);
  // Unroll the cycle twice and describe the second iteration, because the values of fluents are periodic only from
  // there on.
  std::vector<LabelId> labels;
  for (const Step &step : concat<const Step>(run.prefix.steps, run.cycle, run.cycle))
    labels.push_back(step.label);
  const size_t secondPass = run.prefix.size() + run.cycle.size();
  auto fluents = std::make_shared<InternedVector<std::vector<std::string>>>();
  for (const std::vector<uint32_t> &holding : fluentsAt(model, fluentsOf(question.formula), labels)) {
    std::vector<std::string> names;
    for (uint32_t fluent : holding)
      names.push_back(model.fluents[fluent].name);
    fluents->append(names);
  }
  std::vector<std::string> starving = missedEventualities(run, question.formula, model);
  Run &counterexample = result.counterexample.emplace(system.runFromLasso(std::move(run), runDetail));
  counterexample.neverOccurringNames = std::move(starving);
  auto describeFluents = [&](std::vector<Run::Step> &steps, size_t first) {
    annotateSteps(steps,
                  [fluents, first](Run::Step &step, size_t number) { step.fluents = (*fluents)[first + number]; });
  };
  describeFluents(counterexample.trace, 0);
  describeFluents(counterexample.cycle, secondPass);
  system.removeArtificialSteps(counterexample);
}

/// Returns the state predicates that define a formula's fluents, or nullopt if the system lacks a variable that they
/// name.
static std::optional<std::vector<ir::ExprRef>> conditionsOf(const TemporalFormula &formula, StringRef system,
                                                            const Model &model, DiagnosticEngine &diagnostics) {
  std::vector<ir::ExprRef> conditions;
  for (uint32_t number : fluentsOf(formula))
    if (const auto &condition = model.fluents[number].condition) {
      const SystemModel *data = model.findSystem(system), plain{system.str()};
      if (!conditions.emplace_back(bindCondition(*condition, data ? *data : plain, diagnostics)) ||
          !checkLoopsAreBounded(*conditions.back(), diagnostics))
        return std::nullopt;
      if (!data) {
        diagnostics.error(conditions.back()->range,
                          "a fluent in brackets is about variables, and '" + system + "' has none");
        return std::nullopt;
      }
    }
  return conditions;
}

/// Whether the state graph is too large for the reference interpreter. A reduced graph counts as too large, because
/// with
/// --certify only such graphs are reduced.
static bool isTooLargeForInterpreter(const LivenessSystem &system) {
  return system.isReduced() ||
         (system.graph && system.network.components.front().lts->stateCount() > MaxCertifiedConfigurations);
}

/// For a check under fair choice: reports an error and returns true if the system has an `unfair` statement, which fair
/// choice would force to run. Also remarks that `weak` and `strong` have no effect.
static bool rejectUnfairStatements(const Question &question, StringRef property, Lowering &lowering) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  for (const SystemLeaf &leaf : data ? ArrayRef(data->leaves) : ArrayRef<SystemLeaf>())
    if (leaf.component && leaf.component->unfair.isValid()) {
      lowering.theDiagnostics()
          .error(leaf.component->unfair,
                 "'" + property + "' is checked under `fair on`, which would force this `unfair` statement to run")
          .note((question.system == "DEFAULT" ? std::string("name the system, as in `||S = (…).`, and write `check S")
                                              : "write `check " + question.system) +
                " satisfies " + property + " fair weak;`");
      return true;
    } else if (leaf.component && leaf.component->fairness.isValid()) {
      lowering.theDiagnostics()
          .remark(Warning::IgnoredConstruct, leaf.component->fairness,
                  "'" + property +
                      "' is checked under `fair on`, which is fair to every step, and not only to this one")
          .note("to make `weak` and `strong` count, end the goal with `fair weak`");
    }
  return false;
}

/// Whether fair choice needs a state graph. Only a graph marks spurious wakeups and the steps that a bound cuts off.
static bool needsGraphForFairChoice(const Question &question, const Lowering &lowering) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  return data && (data->hasBoundRestriction() || any_of(data->leaves, [](const SystemLeaf &leaf) {
                    return leaf.component && leaf.component->sleeps;
                  }));
}

/// Lowers the system for checking a formula: to the network of the components' LTSs if that suffices, and otherwise to
/// one state graph.
static Lowered<LivenessSystem> systemForFormula(const Question &asked, const TemporalFormula &formula,
                                                const std::vector<ir::ExprRef> &conditions,
                                                function_ref<Lowered<Network>()> parts, Lowering &lowering,
                                                const CheckOptions &options) {
  bool hasData = lowering.theModel().hasData(asked.system), isWeak = asked.semantics.fairness == Choice::Weak;
  bool needsRoles = hasData && asked.semantics.fairness == Choice::Fair && needsGraphForFairChoice(asked, lowering) &&
                    !FormulaOverSteps(lowering.theModel(), formula).isSafety();
  needsRoles |= hasData && canCrash(*lowering.theModel().findSystem(asked.system));
  if (hasData && (isWeak || needsRoles || !conditions.empty() || !usesComponentLts(asked, lowering, options)))
    return graphForFormula(asked, formula, conditions, lowering, options);
  Lowered<Network> network = parts();
  if (!network)
    return std::unexpected(network.error());
  // In a network, each component chooses its initial values by a silent step, which may interleave with the steps of
  // other components. A formula cannot skip those steps with `X`, so use a state graph.
  if (hasData && dependsOnInitialChoice(formula, *network, lowering))
    return graphForFormula(asked, formula, conditions, lowering, options);
  LivenessSystem live = withoutHidingInLtsaMode(LivenessSystem(std::move(*network)), lowering.language());
  if (isWeak)
    live.identifyThreads(lowering.theModel());
  return live;
}

/// Decides a formula for which isInvariantFormula() holds with the safety engines, which need no graph.
static Lowered<Answer> decideAsInvariant(const Question &asked, const AssertionModel &assertion, Lowering &lowering,
                                         function_ref<Answer(const ProgramSystem &)> decideSafety) {
  const SystemModel &data = *lowering.theModel().findSystem(asked.system);
  Lowered<ProgramSystem> programs = lowerSystem(data, lowering, {.keepsChoices = true, .isClosed = true});
  if (!programs)
    return std::unexpected(programs.error());
  auto ask = [&](Monitor::Role role) {
    ProgramSystem watchedPrograms = *programs;
    addInvariantMonitor(watchedPrograms, data, assertion, role, lowering);
    Answer answer = decideSafety(watchedPrograms);
    if (answer.counterexample)
      answer.counterexample =
          runWithoutMonitor(*answer.counterexample, std::make_shared<const ProgramSystem>(*programs));
    return answer;
  };
  Answer result = ask(Monitor::Role::Invariant);
  // A run to ERROR violates an invariant but not a formula, so search again with the failing steps ignored.
  if (result.counterexample && !result.counterexample->condition) {
    result = ask(Monitor::Role::Target);
    if (result.verdict == Verdict::Holds) {
      result = Answer();
      result.reason = ReachesErrorReason;
      result.reachesError = true;
    }
  }
  if (result.counterexample) {
    result.counterexample->condition.reset();
    result.reason.clear();
  }
  result.kind = CheckKind::Ltl;
  result.property = assertion.name.text;
  if (result.certified == true)
    recordSourceCertification(result, std::nullopt);
  return result;
}

/// Whether every finite run extends to a fair run within the bound, so that no formula holds for lack of runs.
static bool allPrefixesExtendToFairRuns(const Question &question, const SystemModel &system) {
  return (question.semantics.fairness == Choice::Fair || question.semantics.fairness == Choice::Weak) &&
         !system.hasBoundRestriction();
}

/// Returns the question with the fairness under which the formula is checked. A safety formula defaults to fair choice,
/// which more engines support. That gives the same verdict as weak fairness, unless a statement is marked `unfair`,
/// `weak` or `strong`, so that a run may stop although a step is enabled.
static Question withFairness(Question question, const TemporalFormula &formula, const Model &model) {
  const SystemModel *data = model.findSystem(question.system);
  auto mayRest = [](const SystemLeaf &leaf) {
    return leaf.component && (leaf.component->unfair.isValid() || leaf.component->fairness.isValid());
  };
  bool isAnyFairness = !question.semantics.fairness && data && none_of(data->leaves, mayRest) &&
                       FormulaOverSteps(model, formula).isSafety();
  question.semantics.fairness = isAnyFairness ? Choice::Fair : question.fairnessIn(model);
  return question;
}

void Checker::checkFormula(const Question &given, const AssertionModel &assertion,
                           function_ref<Lowered<Network>()> parts) {
  const Model &model = lowering.theModel();
  const Question asked = withFairness(given, *assertion.formula, model);
  StringRef system = asked.system;
  // The default checks apply every assertion to every system, even to those that it was not written for.
  bool isMeant = asked.goalKind || hasSingleDefaultTarget;
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  std::optional<std::vector<ir::ExprRef>> conditions =
      conditionsOf(*assertion.formula, system, model, isMeant ? lowering.theDiagnostics() : unheard);
  const SystemModel *source = conditions ? model.findSystem(system) : nullptr;
  std::string obstacle = source ? whyUnbounded(*source, lowering) : "";
  bool isInvariant = source && isInvariantFormula(*assertion.formula, model);
  if (!obstacle.empty() && !isInvariant)
    return addUnknown(asked, CheckKind::Ltl, assertion.name.text, std::move(obstacle));
  AssertionModel invariant = assertion;
  invariant.formula = source ? invariantPartOf(assertion.formula, model) : nullptr;
  auto askInvariant = [&](bool isGlance) {
    return decideAsInvariant(asked, invariant, lowering, [&](const ProgramSystem &programs) {
      Task task = taskFor(asked, SafetyAim{/*wantError=*/true, /*wantDeadlock=*/false});
      task.programs = &programs;
      task.engines = options.engines.get();
      task.maxStates = isGlance ? statesBeforeReduction(programs) : 0;
      return makeSafetyAnswer(task, decide(task), /*isDeadlock=*/false);
    });
  };
  // An invariant can be checked on the state graph, which gives a more detailed answer, or by a safety search, which
  // has more reductions. So use the graph only for small systems.
  auto isLarge = [&] {
    Lowered<Answer> glance = askInvariant(/*isGlance=*/true);
    return glance && glance->verdict == Verdict::Unknown && glance->reachesError != true;
  };
  if (!obstacle.empty() || (isInvariant && !conditions->empty() && allPrefixesExtendToFairRuns(asked, *source) &&
                            !asked.method.engine && !options.certify && isLarge())) {
    Lowered<Answer> result = askInvariant(/*isGlance=*/false);
    if (!result)
      return addLoweringLimitResult(asked, CheckKind::Ltl, assertion.name.text, result.error());
    // If the safety engines have given up, the state graph may still decide the formula.
    if (result->verdict != Verdict::Unknown || !obstacle.empty() || result->reachesError == true ||
        lowering.theBudget().exceeded() != Budget::Limit::None)
      return addResult(asked, std::move(*result));
  }
  if (!conditions || (asked.semantics.fairness == Choice::Fair && model.hasData(system) &&
                      !FormulaOverSteps(model, *assertion.formula).isSafety() &&
                      rejectUnfairStatements(asked, assertion.name.text, lowering)))
    return;
  Lowered<LivenessSystem> live = systemForFormula(asked, *assertion.formula, *conditions, parts, lowering, options);
  if (!live)
    return addLoweringLimitResult(asked, CheckKind::Ltl, assertion.name.text, live.error());
  const Network &network = live->network;
  std::optional<FormulaOverValues> expanded;
  if (!lowering.channelsOf(system).empty() || live->graph)
    expanded.emplace(*assertion.formula, network, live->graph.get(), lowering);
  Alphabet occurring = expanded ? expanded->visibleLabels : network.visibleAlphabet();
  FormulaQuestion question{expanded ? expanded->model : model, expanded ? *expanded->formula : *assertion.formula,
                           *asked.semantics.fairness, false, &live->threads};
  CheckedFormula checked{asked,     assertion,           *live, question, expanded ? &*expanded : nullptr,
                         occurring, !conditions->empty()};
  resultReviewer->warnOfAbsentLabels(checked);
  question.checksOnlyPrefixes = !live->onTheFlyStatistics &&
                                isDecidedByPrefix(question.model, question.formula, occurring, question.fairness) &&
                                (!live->isPartialGraph() || FormulaOverSteps(model, *assertion.formula).isSafety());
  Finding finding{.result = AcceptanceSearch(), .engine = &options.engines->direct()};
  if (live->onTheFlyLimit)
    std::get<AcceptanceSearch>(finding.result).limit = finding.limit = *live->onTheFlyLimit;
  else
    finding = decideFormula(network, question, lowering.theBudget(),
                            [&](FormulaAim aim) { return decideOnLivenessSystem(*live, asked, std::move(aim)); });
  const auto &search = std::get<AcceptanceSearch>(finding.result);
  Answer result;
  result.statistics = live->onTheFlyStatistics.value_or(search.statistics);
  result.hasStatistics = result.statistics.states != 0;
  if (live->isErrorFree)
    result.reachesError = false;
  if (!finding.reason.empty()) {
    result.reason = finding.reason;
    result.hasStatistics = false;
  } else if (search.limit != Budget::Limit::None) {
    result.reason = lowering.theBudget().describe(search.limit);
  } else if (search.found) {
    announceViolation(asked, CheckKind::Ltl, assertion.name.text);
    explainViolation(result, *live, question, *search.found);
  } else if (search.reachesError) {
    result.hasStatistics = false;
    result.reason = ReachesErrorReason;
  } else {
    result.verdict = Verdict::Holds;
  }
  // An invariant must also hold just after a step that the bound cuts off. The graph lacks those states, so search them
  // too.
  if (result.verdict == Verdict::Holds && invariant.formula && !conditions->empty() && source->hasBoundRestriction()) {
    Lowered<Answer> afterCuts = askInvariant(/*isGlance=*/false);
    if (!afterCuts)
      return addLoweringLimitResult(asked, CheckKind::Ltl, assertion.name.text, afterCuts.error());
    if (afterCuts->verdict != Verdict::Holds)
      return addResult(asked, std::move(*afterCuts));
  }
  recordEngine(result, finding);
  live->recordReductionInAnswer(result);
  if (options.certify && result.verdict == Verdict::Holds)
    if (auto found = live->isPartialGraph() ? FormulaCertificate()
                                            : certificateOfFormula(network, question, lowering.theBudget());
        !addNoteIfUncertifiable(result, found))
      setCertified(result, found.result);
  result.kind = CheckKind::Ltl;
  if (result.certified == true && result.verdict == Verdict::Holds && isTooLargeForInterpreter(*live))
    recordSourceCertification(result, std::nullopt);
  else if (const SystemModel *data = result.certified == true ? model.findSystem(system) : nullptr)
    recordSourceCertification(result, SourceCertifier(*data, asked, lowering, options)
                                          .certifyFormula(result, assertion, question.checksOnlyPrefixes, occurring));
  live->addNoteIfCertifiedOnReduced(result);
  result.system = system.str();
  result.property = assertion.name.text.str();
  if (options.reviewsResults && isMeant)
    resultReviewer->reviewFormula(result, checked, finding);
  addResult(asked, std::move(result));
}

//===----------------------------------------------------------------------===//
// Goals and default checks
//===----------------------------------------------------------------------===//

/// Whether progress tests are decided on terminal sets, which assumes fair choice. The option `--fair=off` does not
/// change that, but a goal's own `fair off` does.
static bool checksProgressOnTerminalSets(const Question &question, const Model &model) {
  return question.fairnessIn(model) != Choice::Weak &&
         (!question.goal || question.goal->fairness != Goal::Fairness::Off);
}

/// Converts progress tests to the formula that their actions recur, such as `[]<>a`.
static AssertionModel assertionOf(ArrayRef<const ProgressTest *> tests, StringRef name) {
  using Op = TemporalFormula::Op;
  auto make = [](Op op, TemporalFormulaRef lhs, TemporalFormulaRef rhs = nullptr, std::vector<LabelId> labels = {}) {
    return std::make_shared<const TemporalFormula>(
        TemporalFormula{op, std::move(labels), 0, std::move(lhs), std::move(rhs)});
  };
  auto recurs = [&](const std::vector<LabelId> &labels) {
    return make(Op::Always, make(Op::Eventually, make(Op::Action, nullptr, nullptr, labels)));
  };
  AssertionModel assertion{{name, tests.front()->range}, false, nullptr, {}};
  for (const ProgressTest *test : tests) {
    TemporalFormulaRef own =
        test->conditional ? make(Op::Implies, recurs(test->condition), recurs(test->labels)) : recurs(test->labels);
    assertion.formula = assertion.formula ? make(Op::And, assertion.formula, own) : own;
  }
  return assertion;
}

/// Whether a partial state graph violates every progress test. Returns false if the graph lacks an action of a test,
/// because the reviewer would then report that action as a typo.
static bool violatesAllProgressTests(const LivenessSystem &part, ArrayRef<const ProgressTest *> tests,
                                     const Lowering &lowering) {
  Alphabet occurring = part.network.visibleAlphabet();
  std::vector<ProgressRequirement> requirements =
      requirementsOf(tests, occurring, lowering.channelsOf(part.network.name));
  for (const ProgressRequirement &requirement : requirements)
    for (LabelId label : concat<const LabelId>(requirement.condition, requirement.labels))
      if (!occurring.contains(label))
        return false;
  ProgressSearch search = part.threads.changesTerminalSets()
                              ? searchStarvation(part.network, part.threads, requirements, lowering.theBudget())
                              : searchProgress(part.network, requirements, lowering.theBudget());
  return !tests.empty() && search.limit == Budget::Limit::None &&
         all_of(search.violations, [](const ProgressSearch::Violations &found) { return found.count != 0; });
}

void Checker::checkLivenessGoal(const Question &question, std::optional<DefinitionRef> definition) {
  const Model &model = lowering.theModel();
  const AssertionModel *assertion = model.findAssertion(question.property);
  if (assertion && lowering.reportDeferred(assertion->deferredErrors))
    return;
  const SystemModel *data = model.findSystem(question.system);
  if (std::string obstacle = data && !assertion ? whyUnbounded(*data, lowering) : ""; !obstacle.empty())
    return addUnknown(question, kindOf(question), "", std::move(obstacle));
  auto parts = [&] { return networkOf(definition); };
  if (assertion)
    return checkFormula(question, *assertion, parts);
  std::vector<const ProgressTest *> tests = model.findProgressTests(question.property);
  if (!tests.empty() && !checksProgressOnTerminalSets(question, model))
    return checkFormula(question, assertionOf(tests, question.property), parts);
  if (!tests.empty() && rejectUnfairStatements(question, question.property, lowering))
    return;
  auto isViolated = [&](const LivenessSystem &part) { return violatesAllProgressTests(part, tests, lowering); };
  GraphOptions view{.crashesAreSpurious = data && canCrash(*data)};
  bool needsGraph = view.crashesAreSpurious || needsGraphForFairChoice(question, lowering);
  Lowered<LivenessSystem> system = !needsGraph && usesComponentLts(question, lowering, options)
                                       ? livenessSystemOf(parts())
                                       : buildLivenessGraph(question, view, lowering, options, isViolated);
  system ? checkProgress(question, *system, tests) : addLoweringLimitResult(question, system.error());
}

void Checker::runDefaultLivenessWithData(const Question &question, std::optional<DefinitionRef> definition,
                                         const Finding *known) {
  const Model &model = lowering.theModel();
  const SystemModel &data = *model.findSystem(question.system);
  Verdict deadlock = results[0].verdict;
  bool isUnsafe = results[1].verdict == Verdict::Violated;
  // If the types do not show that the data is finite, a search may. Run that search only for progress tests or
  // assertions.
  std::string byTypes = whyInfinite(data);
  bool isAsked = !model.progressTests.empty() || !model.assertions.empty();
  std::string obstacle = isAsked ? whyUnbounded(data, lowering) : byTypes;
  bool hasTests = !model.progressTests.empty() && checksProgressOnTerminalSets(question, model);
  GraphOptions view{.threadObservation = GraphOptions::ThreadObservation::ForStuckThreads,
                    .crashesAreSpurious = hasTests && canCrash(data)};
  bool isFinite = obstacle.empty(), needsGraph = view.crashesAreSpurious || needsGraphForFairChoice(question, lowering);
  bool hasParts = !needsGraph && (known || (isFinite && usesComponentLts(question, lowering, options)));

  // Without progress tests, only the default checks need the state graph. So limit its size to a multiple of the states
  // that the safety search has visited.
  Lowered<LivenessSystem> graph = notLowered();
  if (isFinite && !hasParts && (!isUnsafe || !model.progressTests.empty())) {
    if (uint64_t visited = std::min(results[1].statistics.states, results[1].work / tuning::MinWorkPerVisitedState);
        model.progressTests.empty())
      view.maxStates = std::max(tuning::MinDefaultGraphStateLimit, tuning::DefaultGraphStatesFactor * visited);
    Question unasked = question;
    if (known)
      unasked.method = {};
    graph = buildLivenessGraph(unasked, view, lowering, options);
  }
  Lowered<LivenessSystem> system = hasParts ? livenessSystemOf(networkOf(definition)) : std::move(graph);

  Finding explored{SafetySearch()};
  explored.engine = &options.engines->direct();
  if (known && hasParts)
    explored = *known;
  else if (isUnsafe)
    std::get<SafetySearch>(explored.result).error.emplace();
  else if (system && (hasParts || deadlock != Verdict::Holds))
    explored = decideOnLivenessSystem(*system, question, SafetyAim{/*wantError=*/false, /*wantDeadlock=*/true});
  if (!system && isFinite)
    obstacle = isUnsafe ? SkippedForErrorReason : system.error().reason;
  if (!byTypes.empty() && model.progressTests.empty())
    results[1].notes.push_back("progress of every action was not checked: " + byTypes);
  else if (!system && model.progressTests.empty())
    results[1].notes.push_back(
        "progress of every action was not checked: " +
        (obstacle.empty() || (isUnsafe && isFinite) ? "the product was not explored" : obstacle));
  runDefaultLivenessChecks(question, system, explored, obstacle);
}

static bool hasVariablesOf(const AssertionModel &assertion, StringRef system, Lowering &lowering) {
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  return conditionsOf(*assertion.formula, system, lowering.theModel(), unheard).has_value();
}

/// Reports an error if none of the checked systems has the assertion's variables, since the default checks would then
/// never check the assertion.
static void rejectIfNoSystemHasVariables(const AssertionModel &assertion,
                                         ArrayRef<std::optional<DefinitionRef>> systems, Lowering &lowering) {
  for (const std::optional<DefinitionRef> &system : systems)
    if (hasVariablesOf(assertion,
                       system ? lowering.theModel().definitionName(*system) : defaultSystemName(lowering.theModel()),
                       lowering))
      return;
  lowering.theDiagnostics()
      .refuse(Warning::UnusedProperty, assertion.name.range,
              "'" + assertion.name.text + "' is not checked, because no outermost system has its variables")
      .note("a goal such as `check S satisfies " + assertion.name.text + ";` says what S lacks");
}

/// Checks the file's progress tests, or else the default test, and then its assertions.
void Checker::runDefaultLivenessChecks(const Question &question, const Lowered<LivenessSystem> &system,
                                       const Finding &known, const std::string &obstacle) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.system);
  auto check = [&](const AssertionModel &assertion) {
    // checkFormula() can build its own state graph, so a formula may be checked even if `system` is empty.
    bool takesFormulas =
        system || (data && (!whyUnbounded(*data, lowering).empty() || !usesComponentLts(question, lowering, options)));
    bool isSettled = std::get<SafetySearch>(known.result).error && known.engine != &options.engines->direct();
    if (!takesFormulas)
      addUnknown(question, CheckKind::Ltl, assertion.name.text, obstacle);
    else if (isSettled && !isSafety(model, *assertion.formula))
      addUnknown(question, CheckKind::Ltl, assertion.name.text, SkippedForErrorReason);
    else
      checkFormula(question, assertion, [&]() -> Lowered<Network> {
        return system && !system->graph ? Lowered<Network>(system->network) : lowering.networkNamed(question.system);
      });
  };
  std::vector<const ProgressTest *> tests;
  for (const ProgressTest &test : model.progressTests)
    if (checksProgressOnTerminalSets(question, model))
      tests.push_back(&test);
    else
      check(assertionOf(&test, test.name));
  if (!tests.empty() && rejectUnfairStatements(question, tests.front()->name, lowering))
    return;
  // A model with controllers skips the default test, since a controller is meant to prevent some actions.
  if (!tests.empty() ||
      (model.progressTests.empty() && (!data || (system && whyInfinite(*data).empty())) && model.specs.empty())) {
    if (system)
      checkProgress(question, *system, tests, &known);
    else
      for (size_t i = 0; i < std::max<size_t>(tests.size(), 1); ++i)
        addUnknown(question, CheckKind::Progress, tests.empty() ? "" : tests[i]->name, obstacle);
  }
  for (const AssertionModel &assertion : model.assertions) {
    // In a model with a controller spec, an assertion without temporal operators only names a condition.
    if (assertion.constraint || (!model.specs.empty() && isPropositional(*assertion.formula)))
      continue;
    if (hasSingleDefaultTarget || hasVariablesOf(assertion, question.system, lowering))
      check(assertion);
    else if (model.goals.empty())
      rejectIfNoSystemHasVariables(assertion, defaultCheckTargets(), lowering);
  }
}

} // namespace tenon
