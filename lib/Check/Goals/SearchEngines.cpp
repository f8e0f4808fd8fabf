//===- SearchEngines.cpp - The searches of a network, as engines ----------===//

#include "tenon/Check/Goals/SearchEngines.h"

#include "TruncatedRuns.h"

#include "tenon/Check/Goals/FormulaTranslator.h"
#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Core/Ltl/SafetyMonitor.h"
#include "tenon/Core/Search/Compositional.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/InferredRanges.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static constexpr const char *DependsOnUnnamedStepsReason = "the formula notices steps that it does not name";

template <typename Search> static bool isConclusive(const Search &search) {
  return search.limit == Budget::Limit::None && !search.reachesError;
}

/// Adds the counts of a search or projection to `total`. Returns false if it has reached a limit.
template <typename Search, typename Part> static bool addStatisticsAndCheckLimit(Search &total, const Part &part) {
  total.statistics.states += part.statistics.states;
  total.statistics.transitions += part.statistics.transitions;
  total.limit = part.limit;
  return total.limit == Budget::Limit::None;
}

/// Projects the network onto the labels `seen`. Several projections share the limit `maxStates`, and `total` has the
/// states used so far. On failure, returns nullopt and records the reason in `total`.
template <typename Search>
static std::optional<ProjectedNetwork> projectWithinStateLimit(Search &total, const Network &network,
                                                               ArrayRef<LabelId> seen, uint64_t maxStates,
                                                               const Budget &budget) {
  uint64_t left = maxStates == 0 ? 0 : maxStates - std::min(maxStates - 1, total.statistics.states);
  ProjectedNetwork projection = project(network, seen, left, budget);
  total.reachesError =
      addStatisticsAndCheckLimit(total, projection) && projection.network.components.front().lts->hasError();
  return isConclusive(total) ? std::optional(std::move(projection)) : std::nullopt;
}

//===----------------------------------------------------------------------===//
// Progress
//===----------------------------------------------------------------------===//

/// Returns the network with these initial states. `numbers` receives the original number of each state of each
/// component.
static Network withInitialStates(Network network, ArrayRef<StateId> states,
                                 std::vector<std::vector<StateId>> &numbers) {
  for (auto [component, start] : zip(network.components, states))
    component.lts = std::make_shared<const Lts>(Lts(*component.lts).reachableFrom(start, numbers.emplace_back()));
  return network;
}

/// Records a terminal set of a reduced or projected system as a progress violation. `set.run` must be a run of the
/// original network, and `seen` has the labels that the search looked for. If few states are reachable after that run,
/// records a complete terminal set of the original network instead.
static void recordProgressViolation(ProgressSearch &result, TerminalSet set, ArrayRef<LabelId> seen,
                                    const Network &network, const ProgressRequirement &requirement,
                                    const Budget &budget) {
  static_assert(tuning::MaxStatesToExpandTerminalSet > MaxCertifiedConfigurations, "certificates are about whole sets");
  std::vector<std::vector<StateId>> numbers;
  ProgressSearch rest = searchProgress(withInitialStates(network, set.run.entry, numbers), requirement, budget,
                                       {tuning::MaxStatesToExpandTerminalSet});
  if (rest.limit == Budget::Limit::None) {
    Trace prefix = std::move(set.run.prefix);
    set = std::move(rest.sets.front());
    for (Step &step : concat<Step>(set.run.prefix.steps, set.run.cycle))
      for (auto [mover, target] : zip(step.movers, step.targets))
        target = numbers[mover][target];
    append_range(prefix.steps, set.run.prefix.steps);
    set.run = {std::move(prefix), std::move(set.run.cycle)};
  } else {
    set.states = 0;
    copy_if(seen, std::back_inserter(set.missing), [&](LabelId label) { return !is_contained(set.actions, label); });
    llvm::erase(set.actions, LabelTable::Tau);
    for (const Step &step : set.run.cycle)
      if (!is_contained(set.actions, step.label))
        set.actions.push_back(step.label);
  }
  result.violations.back() = {{static_cast<uint32_t>(result.sets.size())}, 1};
  result.sets.push_back(std::move(set));
}

/// Splits a requirement that all labels recur into several, since a projection onto all labels would hide nothing. Each
/// label goes to the group of the component with the smallest alphabet that contains it.
static std::vector<ProgressRequirement> splitRequirementByComponent(const ProgressRequirement &requirement,
                                                                    const Network &network) {
  if (!requirement.every || requirement.labels.empty())
    return {requirement};
  std::vector<ProgressRequirement> parts(network.components.size(), {false, {}, {}, true, requirement.mayStop});
  for (LabelId label : requirement.labels) {
    auto size = [&](const Component &c) {
      return c.lts->alphabet().contains(label) ? c.lts->alphabet().size() : UINT32_MAX;
    };
    parts[std::ranges::min_element(network.components, {}, size) - network.components.begin()].labels.push_back(label);
  }
  std::erase_if(parts, [](const ProgressRequirement &part) { return part.labels.empty(); });
  return parts;
}

static ProgressSearch projectedProgress(const Network &network, ArrayRef<ProgressRequirement> requirements,
                                        uint64_t maxStates, const Budget &budget) {
  ProgressSearch result;
  for (const ProgressRequirement &requirement : requirements) {
    result.violations.emplace_back();
    for (const ProgressRequirement &part : splitRequirementByComponent(requirement, network)) {
      if (!isConclusive(result) || result.violations.back().count != 0)
        break;
      std::vector<LabelId> seen = part.labels;
      append_range(seen, part.condition);
      std::optional<ProjectedNetwork> projection = projectWithinStateLimit(result, network, seen, maxStates, budget);
      if (!projection)
        break;
      ProgressSearch small = searchProgress(projection->network, part, budget);
      if (!addStatisticsAndCheckLimit(result, small) || small.sets.empty())
        continue;
      if (std::optional<Lasso> run = projection->lift(small.sets.front().run))
        recordProgressViolation(result, {std::move(*run), small.sets.front().actions}, part.labels, network,
                                requirement, budget);
      else
        result.limit = budget.causeOfFailure();
    }
  }
  return result;
}

static ProgressSearch reducedProgress(const Network &network, ArrayRef<ProgressRequirement> requirements,
                                      const LivenessOptions &options, const Budget &budget) {
  ProgressSearch search = searchProgress(network, requirements, budget, options);
  if (!isConclusive(search))
    return search;
  ProgressSearch result;
  result.statistics = search.statistics;
  for (auto [requirement, violations] : zip(requirements, search.violations)) {
    result.violations.emplace_back();
    if (violations.count != 0)
      recordProgressViolation(result, search.sets[violations.sets.front()], requirement.labels, network, requirement,
                              budget);
  }
  return result;
}

//===----------------------------------------------------------------------===//
// Formulas about finite runs
//===----------------------------------------------------------------------===//

/// Converts a safety search to a search for a bad prefix. `monitor` is the index of the monitoring component or the
/// observer.
static AcceptanceSearch badPrefixOf(const SafetySearch &search, uint32_t monitor) {
  AcceptanceSearch result{{}, search.error && search.error->culprit != monitor, search.limit, search.statistics};
  if (search.error) {
    result.found = {search.error->trace, {}};
    for (Step &step : result.found->prefix.steps)
      llvm::erase(step.movers, monitor);
  }
  return result;
}

Expected<AcceptanceSearch> searchBadPrefix(Network network, const Lts &monitor,
                                           function_ref<SafetySearch(const Network &)> searchError) {
  LtsRef property = asProperty(monitor);
  if (!property)
    return problem(DependsOnUnnamedStepsReason);
  network.components.push_back({"", network.relabelledToRules(property)});
  return badPrefixOf(searchError(network), network.components.size() - 1);
}

//===----------------------------------------------------------------------===//
// Formulas about infinite runs
//===----------------------------------------------------------------------===//

static void addConjuncts(const TemporalFormula &formula, bool isAlways, std::vector<TemporalFormula> &conjuncts) {
  using Op = TemporalFormula::Op;
  if (formula.op == Op::Always || formula.op == Op::And) {
    for (const TemporalFormulaRef &operand : {formula.lhs, formula.rhs})
      if (operand)
        addConjuncts(*operand, isAlways || formula.op == Op::Always, conjuncts);
  } else if (isAlways) {
    conjuncts.push_back({Op::Always, {}, 0, std::make_shared<TemporalFormula>(formula), nullptr});
  } else {
    conjuncts.push_back(formula);
  }
}

std::vector<TemporalFormula> conjunctsOf(const TemporalFormula &formula) {
  std::vector<TemporalFormula> conjuncts;
  addConjuncts(formula, false, conjuncts);
  return conjuncts;
}

bool needsEndComponents(const FormulaQuestion &question) {
  return question.fairness == Choice::Fair && !question.checksOnlyPrefixes && question.threads &&
         question.threads->hasSpuriousSteps();
}

static AcceptanceSearch searchViolation(Network network, const BuchiAutomaton &violations,
                                        const FormulaQuestion &question, const LivenessOptions &options,
                                        const Budget &budget) {
  network.observer = {"", std::make_shared<const Lts>(violations.lts), question.fairness != Choice::Arbitrary};
  if (needsEndComponents(question))
    return searchEndComponent(network, violations.accepting, *question.threads, budget, options);
  return question.fairness == Choice::Weak
             ? searchFairCycle(network, violations.accepting, *question.threads, budget, options)
             : searchAcceptance(network, violations.accepting, question.fairness, budget, options);
}

/// Searches for a violation of each conjunct in turn, with stubborn sets if the options say so, and otherwise in a
/// projection.
static Expected<AcceptanceSearch> searchConjuncts(const Network &network, const FormulaQuestion &question,
                                                  const LivenessOptions &options, const Budget &budget) {
  AcceptanceSearch result;
  // Search for ERROR separately first. The formula's automaton could end the reduced search before it meets an ERROR
  // that the direct search would report.
  if (options.partialOrder && any_of(network.components, [](const Component &c) { return c.lts->hasError(); })) {
    SafetySearch safety = searchReduced(network, {.wantDeadlock = false, .jobs = options.jobs}, budget);
    result.reachesError = addStatisticsAndCheckLimit(result, safety) && safety.error;
  }
  for (const TemporalFormula &conjunct : conjunctsOf(question.formula)) {
    auto bad = FormulaTranslator(network, question.model, conjunct, budget).automatonForReduction(question.fairness);
    if (!bad)
      return AcceptanceSearch{{}, false, budget.causeOfFailure(), result.statistics};
    if (bad->dependsOnUnnamedSteps)
      return createStringError(DependsOnUnnamedStepsReason);
    std::optional<ProjectedNetwork> projection;
    if (!options.partialOrder)
      projection = projectWithinStateLimit(result, network, bad->violationAutomaton.lts.alphabet().labels(),
                                           options.maxStates, budget);
    if (!isConclusive(result))
      break;
    AcceptanceSearch part =
        searchViolation(projection ? projection->network : network, bad->violationAutomaton, question, options, budget);
    result.reachesError = part.reachesError;
    if (addStatisticsAndCheckLimit(result, part) && part.found) {
      result.found = projection ? projection->lift(*part.found) : part.found;
      result.limit = result.found ? Budget::Limit::None : budget.causeOfFailure();
    }
    if (result.found || !isConclusive(result))
      break;
  }
  return result;
}

/// If a run ends with steps in which only the formula's automaton moves, replaces them by a cycle of one such step.
static Lasso collapseFinalStuttering(const Lasso &source) {
  auto isRest = [](const Step &step) { return step.movers.empty(); };
  Lasso run = source;
  if (!run.prefix.steps.empty() && isRest(run.prefix.steps.back()) && run.cycle.empty())
    run.cycle.emplace_back();
  if (!run.cycle.empty() && isRest(run.cycle.front()))
    run.cycle.resize(1);
  while (!run.prefix.steps.empty() && isRest(run.prefix.steps.back()))
    run.prefix.steps.pop_back();
  return run;
}

std::optional<bool> dependsOnUnnamedSteps(const FormulaQuestion &question, const Network &network,
                                          const Budget &budget) {
  for (const TemporalFormula &conjunct : conjunctsOf(question.formula)) {
    auto bad = FormulaTranslator(network, question.model, conjunct, budget).automatonForReduction(Choice::Arbitrary);
    if (!bad)
      return std::nullopt;
    if (bad->dependsOnUnnamedSteps)
      return true;
  }
  return false;
}

static Finding translateAndSearch(const Network &network, const FormulaQuestion &question, const Budget &budget,
                                  function_ref<Finding(FormulaAim)> search) {
  FormulaTranslator translator(network, question.model, question.formula, budget);
  FormulaAim aim{question};
  if (question.checksOnlyPrefixes) {
    if (std::optional<Lts> monitor = translator.monitor())
      aim.monitor = std::make_shared<const Lts>(std::move(*monitor));
  } else if (std::optional<BuchiAutomaton> violations = translator.violationAutomaton(question.fairness)) {
    aim.violationAutomaton = std::make_shared<const BuchiAutomaton>(std::move(*violations));
  }
  if (!aim.monitor && !aim.violationAutomaton)
    return {.result = AcceptanceSearch{{}, false, budget.causeOfFailure(), {}},
            .limit = budget.causeOfFailure(),
            .engineProgress = {{"translation of the formula", "not finished"}}};
  if (aim.monitor ? !aim.monitor->hasError() : aim.violationAutomaton->isEmpty())
    return {AcceptanceSearch()};
  Finding finding = search(aim);
  if (std::optional<Lasso> &run = std::get<AcceptanceSearch>(finding.result).found)
    run = collapseFinalStuttering(*run);
  return finding;
}

Finding decideFormula(const Network &network, const FormulaQuestion &question, const Budget &budget,
                      function_ref<Finding(FormulaAim)> search) {
  if (!question.threads || !question.threads->beyondBoundLabel)
    return translateAndSearch(network, question, budget, search);
  Alphabet occurring = network.visibleAlphabet();
  TruncatedFormula truncated(question.model, question.formula, *question.threads->beyondBoundLabel, occurring);
  bool byPrefix = question.checksOnlyPrefixes && isSafety(question.model, truncated.formula(), &occurring);
  Finding finding = translateAndSearch(
      network, {question.model, truncated.formula(), question.fairness, byPrefix, question.threads}, budget, search);
  if (std::optional<Lasso> &run = std::get<AcceptanceSearch>(finding.result).found)
    run = truncated.truncateAtBound(std::move(*run));
  return finding;
}

//===----------------------------------------------------------------------===//
// The engines
//===----------------------------------------------------------------------===//

std::string whyNoNetwork(const Task &task) {
  const SystemModel *data = task.question ? task.lowering->theModel().findSystem(task.question->system) : nullptr;
  std::string why = data ? whyPartsAreNotFinite(*data, *task.lowering) : "";
  if (why.empty() && data && task.lowering->theModel().findObserver(task.question->property))
    return "the property has constraints on data";
  if (why.empty() && data)
    why = task.lowering->whyIndivisible(data->name);
  if (why.empty() && data && hasOversizedComponent(data->name, *task.lowering))
    return "a component by itself is larger than the whole system";
  return why.empty() ? "the question is not about transition systems" : why;
}

namespace {

class SearchEngine : public Engine {
public:
  enum class Technique { Direct, Reduced, Compositional };

  SearchEngine(StringRef name, StringRef summary, Technique technique, SearchOptions options)
      : Engine(name, summary, Input::Network), technique(technique), options(std::move(options)) {}

  bool needsComponentLts() const override { return technique == Technique::Compositional; }
  bool usesReductions() const override { return technique == Technique::Reduced; }
  bool alsoReadsPrograms() const override {
    return technique == Technique::Reduced || (technique == Technique::Direct && options.distributedProgramSearch);
  }

  std::string obstacle(const Task &task) const override {
    if (!task.network)
      return explicitStateEngine(task) ? "" : whyNoNetwork(task);
    bool isSafety = std::holds_alternative<SafetyAim>(task.aim);
    if (technique == Technique::Direct || (technique == Technique::Reduced && isSafety))
      return "";
    if (const auto *aim = std::get_if<FormulaAim>(&task.aim);
        aim && aim->violationAutomaton && aim->question.fairness == Choice::Weak)
      return "weak fairness depends on steps that it leaves out";
    if (technique == Technique::Reduced && !options.reductions.partialOrder)
      return "partial order is off";
    return task.network->priority                          ? "the system has action priority"
           : task.network->components.empty() && !isSafety ? "the system has no components"
                                                           : "";
  }

  FeatureSet features(const Task &task) const override {
    const Engine *search = task.engines ? task.engines->explicitStateEngine() : nullptr;
    return search ? search->features(task) : FeatureSet();
  }

  std::string obstacleInSchedule(const Task &task) const override {
    if (!task.network)
      return "it is for transition systems";
    // Minimizing a single component takes more time and memory than searching it.
    if (technique == Technique::Compositional && task.network->components.size() < 2)
      return "the system has no components to compose";
    return obstacle(task);
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    if (!task.network)
      return runOnPrograms(task, budget);
    if (technique == Technique::Compositional && task.maxStates != 0)
      return runWithStateLimitAsWork(task, budget);
    const Network &network = *task.network;
    if (const auto *aim = std::get_if<SafetyAim>(&task.aim))
      return runSafetySearch(network, *aim, task, budget);
    LivenessOptions how{task.maxStates, task.jobs, technique == Technique::Reduced};
    if (const auto *aim = std::get_if<ProgressAim>(&task.aim))
      return makeLivenessFinding(technique == Technique::Direct ? searchProgress(network, *aim, budget, how)
                                 : technique == Technique::Reduced
                                     ? reducedProgress(network, *aim, how, budget)
                                     : projectedProgress(network, *aim, task.maxStates, budget));
    const auto &aim = std::get<FormulaAim>(task.aim);
    Expected<AcceptanceSearch> search =
        aim.monitor                      ? runBadPrefixSearch(network, aim, task, budget)
        : technique == Technique::Direct ? searchViolation(network, *aim.violationAutomaton, aim.question, how, budget)
                                         : searchConjuncts(network, aim.question, how, budget);
    return search ? makeLivenessFinding(std::move(*search)) : search.takeError();
  }

private:
  /// Returns the engine to which a task on programs is delegated, or null.
  const Engine *explicitStateEngine(const Task &task) const {
    const Engine *search = task.engines ? task.engines->explicitStateEngine() : nullptr;
    return !needsComponentLts() && search && search->whyUnsupported(task).empty() ? search : nullptr;
  }

  Expected<Finding> runOnPrograms(Task task, const Budget &budget) const {
    if (usesReductions())
      task.safetyAim().reductionStart = ReductionStart::AtOnce;
    Expected<Finding> finding = explicitStateEngine(task)->run(task, budget);
    if (auto *evidence = finding ? std::get_if<ProgramEvidence>(&finding->result) : nullptr;
        evidence && usesReductions() && !evidence->prover.empty())
      evidence->prover = name;
    return finding;
  }

  /// Runs the task with its state limit converted to a work limit, since composing and minimizing a state costs far
  /// more than visiting one.
  Expected<Finding> runWithStateLimitAsWork(Task task, const Budget &budget) const {
    Budget share;
    share.inherit(budget);
    share.onProgress = budget.onProgress;
    share.limitWork(SaturatingMultiply(std::exchange(task.maxStates, 0), WorkPerAllowedState));
    return run(task, share);
  }

  /// Wraps the result of a liveness search in a finding. An engine with reductions declines if ERROR is reachable,
  /// since it cannot tell the steps after ERROR from the steps that are concurrent with it.
  template <typename Search> Expected<Finding> makeLivenessFinding(Search search) const {
    if (search.reachesError && technique != Technique::Direct)
      return problem("the system can reach ERROR");
    Budget::Limit limit = search.limit;
    return Finding{std::move(search), limit};
  }

  Finding runSafetySearch(const Network &network, const SafetyAim &aim, const Task &task, const Budget &budget) const {
    SafetyOptions how{aim.wantError, aim.wantDeadlock, aim.stopAtFirst, task.maxStates, task.jobs, options.compress};
    Finding finding;
    auto &search = finding.result.emplace<SafetySearch>();
    if (technique == Technique::Compositional) {
      search = cantFail(searchCompositional(network, how, budget));
    } else if (technique == Technique::Reduced) {
      ReducedSearch reduced = searchReduced(network, how, budget, options.reductions);
      finding.notes = std::move(reduced.notes);
      search = std::move(reduced);
    } else if (options.distributedSearch) {
      search = options.distributedSearch(network, how, budget);
      finding.cost.livenessExceedsLocalMemory =
          search.limit == Budget::Limit::Memory ||
          !budget.allows(tuning::LivenessToSafetyMemoryRatio * search.statistics.storageBytes);
    } else {
      search = searchSafety(network, how, budget);
    }
    finding.limit = search.limit;
    return finding;
  }

  Expected<AcceptanceSearch> runBadPrefixSearch(Network network, const FormulaAim &aim, const Task &task,
                                                const Budget &budget) const {
    auto search = [&](const Network &watched) {
      return std::get<SafetySearch>(runSafetySearch(watched, {}, task, budget).result);
    };
    if (technique != Technique::Direct)
      return searchBadPrefix(std::move(network), *aim.monitor, search);
    network.observer = {"", aim.monitor, aim.question.fairness != Choice::Arbitrary};
    AcceptanceSearch result = badPrefixOf(search(network), network.components.size());
    // If the system reaches ERROR first, a longer run may still violate the formula.
    return result.reachesError ? searchObserverError(network, budget) : result;
  }

  Technique technique;
  SearchOptions options;
};

} // namespace

std::unique_ptr<Engine> directEngine(SearchOptions options) {
  return std::make_unique<SearchEngine>(DirectMethod,
                                        "visit all reachable states; traces to a deadlock or ERROR are shortest",
                                        SearchEngine::Technique::Direct, std::move(options));
}

std::unique_ptr<Engine> reducedEngine(SearchOptions options) {
  return std::make_unique<SearchEngine>(ReducedMethod, "skip states by partial-order and symmetry reduction",
                                        SearchEngine::Technique::Reduced, std::move(options));
}

std::unique_ptr<Engine> compositionalEngine(SearchOptions options) {
  return std::make_unique<SearchEngine>("compositional", "compose and minimize, two parts at a time",
                                        SearchEngine::Technique::Compositional, std::move(options));
}

} // namespace tenon
