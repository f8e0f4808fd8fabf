//===- SimulationEngine.cpp - The engine of the rule `simulation` ---------===//

#include "SimulationEngine.h"

#include "AutomataProof.h"
#include "MonitoredSystem.h"
#include "RuleReport.h"
#include "StateLimitedBudget.h"

#include "tenon/Engines/AssumeGuarantee/ActionNames.h"
#include "tenon/Engines/Provers/MonitorConstraints.h"
#include "tenon/Engines/Provers/ProgramChecker.h"
#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/Finite/WholeSystem.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Properties/Targets.h"
#include "tenon/Lower/Ranges/GuessedRanges.h"
#include "tenon/Lower/Ranges/InferredRanges.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

constexpr const char *PartsTooLargeReason = "its parts are too large by themselves";

/// Answers one question with the assume-guarantee rule `simulation`, from lowering the model to building the evidence.
class SimulationTask {
public:
  SimulationTask(const Task &task, VerifyOptions given, const Budget &budget)
      : question(*task.question), lowering(*task.lowering), budget(budget), options(std::move(given)) {
    options.rule = Rule::Simulation;
    options.jobs = task.jobs;
    options.certify = task.wantsCertification();
    options.assumption = question.assumption;
    options.asksForRun = !model.findDefinition(question.property) || isTarget(question.property);
    options.allowsEnd = options.asksForRun || isDeclaredProperty(question.property, model);
  }

  Expected<Finding> run();

private:
  bool isDividedByUser() const { return !options.assume.empty() || !options.split.items.empty(); }
  bool isWholeSystemCheaper();
  bool shouldTryAutomataProof();
  std::string whyUndivided();
  Lowered<MonitoredSystem> lowerSides();
  Lowered<MonitoredSystem> lowerAsSingleSide();
  Lowered<LtsRef> lowerWithMonitor(const Budget &limits);
  void replaceTraceByProgramRun(AssumeGuaranteeEvidence &result) const;

  const Question &question;
  Lowering &lowering;
  const Budget &budget;
  VerifyOptions options;
  const Model &model = lowering.theModel();
  const SystemModel *systemWithData = model.findSystem(question.system);
  std::string undividedReason; ///< The reason why the system is treated as a single side, or empty.
  std::optional<ProgramSystem>
      monitoredPrograms; ///< The undivided system with the property as its monitor, if lowerWithMonitor() has built it.
};

class SimulationEngine : public Engine {
public:
  explicit SimulationEngine(VerifyOptions given)
      : Engine(ruleName(Rule::Simulation), ruleSummary(Rule::Simulation), Input::Source), options(std::move(given)) {}

  std::string obstacleInSchedule(const Task &) const override { return "nobody has asked to divide the system"; }

  std::string obstacle(const Task &task) const override {
    using Aim = Goal::Kind;
    const Question *question = task.question;
    if (!question)
      return "it is for systems of a model";
    const Model &model = task.lowering->theModel();
    const SystemModel *data = model.findSystem(question->system);
    if (!is_contained({Aim::Satisfies, Aim::Repair, Aim::ErrorFree, Aim::Reaches}, question->goalKind) ||
        !(hasPlainProperty(*question, model) || (data && model.findObserver(question->property))))
      return "it is for ERROR, properties, invariants and targets";
    return "";
  }

  /// A system that uses features outside FeaturesOfRules is accepted, but not decomposed.
  FeatureSet features(const Task &) const override {
    return FeaturesOfSteps | FeatureSet{Feature::Initially, Feature::Acceptance};
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    return SimulationTask(task, options, budget).run();
  }

private:
  VerifyOptions options;
};

} // namespace

/// Returns true if lowering the whole system is cheaper than lowering its parts. In isolation, a shared variable or
/// buffer takes every value of its type, such as every set of messages.
bool SimulationTask::isWholeSystemCheaper() {
  if (!systemWithData || !systemWithData->hasProvidersOrBuffers || !options.allowsEnd || isDividedByUser())
    return false;
  for (uint64_t allowance = tuning::FirstSimulationStateLimit;
       allowance <= DefaultMaxGraphStates && budget.exceeded() == Budget::Limit::None;
       allowance *= tuning::SimulationStateLimitGrowth) {
    if (lowering.hasQuickParts(*systemWithData, allowance * tuning::PartsLoweringWorkPerState))
      return false;
    if (!lowerWithMonitor(StateLimitedBudget(budget, allowance)).error_or({}).isLimit())
      return true;
  }
  return false;
}

std::string SimulationTask::whyUndivided() {
  if (std::string why = whyDeclined(featuresOf(question.system, question.property, model), FeaturesOfRules);
      !why.empty())
    return why;
  if (const CompositeModel *whole = model.findComposite(question.system); whole && whole->modifiers.deterministic)
    return "a `deterministic` composition has other choices than its parts";
  if (model.findObserver(question.property) && !hasVariableConditions(question, model))
    return "the property has constraints on data";
  return "";
}

/// Returns true if the question should first go to proveByAutomata(), which the other assume-guarantee rules use. That
/// is the case for safety questions about threads, or about integers without ranges.
bool SimulationTask::shouldTryAutomataProof() {
  return systemWithData && whyUndivided().empty() &&
         (needsGuessedRanges(*systemWithData, lowering) ? options.allowsEnd
                                                        : options.asksForRun && spawnsThreads(*systemWithData));
}

/// Lowers the system to separate sides. If that is not possible, sets `undividedReason`, and the result is meaningless.
Lowered<MonitoredSystem> SimulationTask::lowerSides() {
  Lowered<MonitoredSystem> system = notLowered();
  if (undividedReason = whyUndivided(); !undividedReason.empty())
    return system;
  if (systemWithData && needsGuessedRanges(*systemWithData, lowering))
    undividedReason = whyPartsAreNotFinite(*systemWithData, lowering);
  else if (undividedReason = whyNotDecomposable(question.system, lowering); !undividedReason.empty())
    return system;
  else if (isWholeSystemCheaper())
    undividedReason = PartsTooLargeReason;
  else if (Error obstacle = monitoredSystemOf(question, lowering, options).moveInto(system))
    undividedReason = toString(std::move(obstacle));
  else if (system && system->network.priority)
    undividedReason = "it has priority";
  else if (system && system->network.components.size() < 2)
    undividedReason =
        systemWithData && systemWithData->leaves.size() > 1 ? PartsTooLargeReason : "it has a single component";
  else if (systemWithData && !system && system.error().hasTooManyStates())
    undividedReason = PartsTooLargeReason;
  return system;
}

Lowered<LtsRef> SimulationTask::lowerWithMonitor(const Budget &limits) {
  Lowered<ProgramSystem> programs = lowerSystem(*systemWithData, lowering);
  if (!programs)
    return std::unexpected(programs.error());
  programs->reading = question.semantics.constraintSemantics;
  if (question.goalKind != Goal::Kind::ErrorFree) {
    if (Lowered<void> added = addMonitor(*programs, *systemWithData, question.property, nullptr, lowering); !added)
      return std::unexpected(added.error());
    if (!checkMonitorConstraints(*programs, lowering.theDiagnostics(), budget))
      return reportedErrors();
  }
  Expected<Lts> whole = lowerToLts(*programs, limits);
  if (!whole)
    return std::unexpected(LoweringFailure{budget.causeOfFailure(), toString(whole.takeError())});
  monitoredPrograms = std::move(*programs);
  return std::make_shared<const Lts>(std::move(*whole));
}

Lowered<MonitoredSystem> SimulationTask::lowerAsSingleSide() {
  Lowered<LtsRef> whole = systemWithData && options.allowsEnd
                              ? lowerWithMonitor(budget)
                              : fallBackToWholeSystemLts(lowering.ltsNamed(question.system), question.system, lowering);
  if (!whole)
    return std::unexpected(whole.error());
  Network network = singleComponentNetwork(std::make_shared<const Lts>((*whole)->renamed(question.system)));
  Lowered<LtsRef> property = emptyProperty(network.table);
  if (!monitoredPrograms && question.goalKind != Goal::Kind::ErrorFree) {
    property = lowering.property(*model.findDefinition(question.property), network);
    if (!property)
      return std::unexpected(property.error());
    if (isTarget(question.property))
      blockStepsToError(network, **property);
  }
  return MonitoredSystem{network, {{question.system, network.components}}, *property};
}

/// Replaces the counterexample by a run of the programs, because a run of the transition system shows neither
/// statements nor values.
void SimulationTask::replaceTraceByProgramRun(AssumeGuaranteeEvidence &result) const {
  result.reason.clear();
  result.counterexample.reset();
  result.certified.reset();
  ProgramAnswer answer = checkProgram(*monitoredPrograms, {}, budget);
  if (!answer.run)
    return markUnconfirmed(result, Verdict::Violated, "the trace was not found: " + answer.reason);
  result.counterexample = runOf(*monitoredPrograms, *answer.run);
  if (options.certify)
    result.certified = isConfirmedByReplay(*answer.run, /*isDeadlock=*/false);
}

Expected<Finding> SimulationTask::run() {
  if (shouldTryAutomataProof()) {
    options.asksForRun = true;
    if (isDividedByUser())
      return proveByAutomata(question, options, lowering, budget);
    if (std::optional<Finding> finding = proveBySmallAutomata(question, options, lowering, budget))
      return std::move(*finding);
  }
  if (std::string why = systemWithData ? whyUnbounded(*systemWithData, lowering) : ""; !why.empty())
    return createStringError(why);
  Lowered<MonitoredSystem> system = lowerSides();
  if (!undividedReason.empty()) {
    if (isDividedByUser())
      return make_error<UnsuitableSystem>("'" + question.system + "' cannot be divided: " + undividedReason);
    system = lowerAsSingleSide();
    options.asksForRun |= options.allowsEnd;
  }
  if (!system)
    return Finding{system.error()};
  Expected<Decomposition> sides = decompose(system->network, system->operands, question.property, system->monitor,
                                            splitFor(system->operands, options));
  if (!sides)
    return make_error<UnsuitableSystem>(toString(sides.takeError()));
  ActionNames names(system->network, lowering);
  Expected<AssumeGuaranteeEvidence> result = applySimulationRule(*sides, names.translateToRules(options), budget);
  if (!result)
    return make_error<UnsuitableSystem>(toString(result.takeError()));
  names.writeAssumptionSources(*result, options);
  if (sides->sides.size() < 2)
    result->notes.push_back(undividedSystemNote(undividedReason.empty() ? "the split has no other" : undividedReason));
  if (monitoredPrograms && result->counterexample)
    replaceTraceByProgramRun(*result);
  Budget::Limit limit = result->verdict == Verdict::Unknown ? budget.exceeded() : Budget::Limit::None;
  return Finding{std::move(*result), limit};
}

std::unique_ptr<Engine> simulationEngine(VerifyOptions options) {
  return std::make_unique<SimulationEngine>(std::move(options));
}

} // namespace tenon
