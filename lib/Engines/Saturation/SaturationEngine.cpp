//===- SaturationEngine.cpp - Saturation as an engine ---------------------===//

#include "tenon/Engines/Saturation/SaturationEngine.h"

#include "Reachable.h"

#include "tenon/Check/Certify/CertifyCommands.h"
#include "tenon/Check/Goals/ProgramGoals.h"
#include "tenon/Check/Goals/ProgramWalks.h"
#include "tenon/Check/Goals/SearchEngines.h"
#include "tenon/Core/Program/ChosenMoves.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Core/Program/FiniteValues.h"
#include "tenon/Engines/Saturation/Saturation.h"
#include "tenon/Lower/Finite/LivenessSteps.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

/// Wraps a certificate check so that its result is cached. The checker asks for the certificate once for each goal that
/// holds, but one check covers all these goals.
template <typename Check> static auto withCachedResult(Check check) {
  return [check = std::move(check), result = std::optional<bool>()](const Budget &budget) mutable {
    return result ? result : result = check(budget);
  };
}

static Work countingWorkOf(const Task &task) {
  return task.wantsUnreducedCounts() ? 1000 * WorkPerMillisecond : 0;
}

static Finding safetyBySaturation(const Network &network, const SafetyAim &aim, const Task &task,
                                  const Budget &budget) {
  StateDiagram set;
  SafetySearch search =
      saturateSafety(network, {aim.wantError, aim.wantDeadlock, aim.stopAtFirst}, budget,
                     {task.maxStates, task.wantsCertification() ? &set : nullptr, countingWorkOf(task)});
  std::vector<ReplayOutcome> absent;
  if (aim.wantError && !search.error)
    absent.push_back(ReplayOutcome::Error);
  if (aim.wantDeadlock && !search.deadlock)
    absent.push_back(ReplayOutcome::Deadlock);
  Budget::Limit limit = search.limit;
  Finding finding{.result = std::move(search), .limit = limit, .needsShortening = true};
  if (!set.levels.empty())
    finding.certificate = withCachedResult([network, set = std::move(set), absent](const Budget &limits) {
      return certifyInvariant(network, set, absent, limits);
    });
  return finding;
}

static Finding progressBySaturation(ProgressAim aim, const Task &task, const Budget &budget) {
  StateDiagram set;
  ProgressSearch search =
      saturateProgress(*task.network, aim, budget, {task.maxStates, task.wantsCertification() ? &set : nullptr});
  std::vector<ProgressRequirement> met;
  for (auto [requirement, violations] : zip(aim, search.violations))
    if (violations.count == 0)
      met.push_back(requirement);
  Budget::Limit limit = search.limit;
  Finding finding{.result = std::move(search), .limit = limit, .needsShortening = true};
  if (!set.levels.empty())
    finding.certificate = withCachedResult([network = *task.network, set = std::move(set), met](const Budget &limits) {
      return certifyProgress(network, set, met, limits);
    });
  return finding;
}

static std::string whyProgramsUnsupported(const ProgramSystem &system) {
  auto count = static_cast<VariableId>(system.variables.size());
  if (system.components.size() + RowLayout(system.variables).offset(count) >= MaxSaturatedComponents)
    return "the system has " + std::to_string(MaxSaturatedComponents) + " components and numbers or more";
  return CommandSystem::canListCommands(system) ? "" : "the steps of the system have too many values or partners";
}

/// Returns the task's programs with loops and wide arithmetic expanded, or an error that says why saturation cannot
/// handle them.
static Expected<std::shared_ptr<const ProgramSystem>> expandedProgramsOf(const Task &task, const Budget &budget) {
  auto copies = std::make_shared<ProgramSystem>(*task.programs);
  if (std::optional<ExpansionFailure> failure =
          expandBinders(*copies, budget, {.expandsArithmetic = true, .maxCopies = tuning::MaxSaturationStepCopies}))
    return problem(failure->describe(sourceManagerOf(task), budget));
  if (std::string why = whyProgramsUnsupported(*copies); !why.empty())
    return problem(why);
  return copies;
}

static Expected<Finding> checkProgramsBySaturation(const Engine &engine, const Task &task, const Budget &budget) {
  const ProgramSystem &system = *task.programs;
  std::shared_ptr<const ProgramSystem> copies;
  if (Error obstacle = expandedProgramsOf(task, budget).moveInto(copies))
    return obstacle;
  bool isDeadlock = task.safetyAim().wantDeadlock;
  // Ignore the state limit of the default checks. That limit is meant to look only for deadlocks near the initial state
  // once ERROR has been found, but saturation has no notion of distance.
  bool isUnlimited = task.question && !task.question->goalKind;
  StateDiagram set;
  SaturationOptions options{isUnlimited ? 0 : task.maxStates, task.wantsCertification() ? &set : nullptr,
                            countingWorkOf(task)};
  // Limit the work if some variable has no small range, since saturation may then never end and other engines must get
  // a turn.
  bool isOnTrial = !task.isSecondaryEngine() && options.maxStates == 0 && !all_of(system.variables, smallDomainOf);
  diagram::Meter meter(budget, isOnTrial ? tuning::MaxUnboundedSaturationWork : diagram::workLimitOf(options));
  auto commands = std::make_shared<CommandSystem>(*copies, StepPasses{.dropUnused = !task.wantsUnreducedCounts()},
                                                  !isDeadlock, [&](Work work) { return meter.spend(work); });
  CommandSearchResult search = commands->hasTooManyInitialValues
                                   ? CommandSearchResult{.hasUnboundedVariable = true}
                                   : saturateCommands(*commands, isDeadlock, meter, options);
  if (!search.run && (search.hasUnboundedVariable || (isOnTrial && search.limit == Budget::Limit::States)))
    return problem(whyNoNetwork(task));
  ProgramEvidence result;
  result.statistics = search.statistics;
  result.hasStatistics = search.statistics.states != 0;
  Finding finding{.result = {}, .limit = search.limit};
  if (search.run) {
    Budget shortening;
    shortening.inherit(task.scheduling.shorteningBudget ? *task.scheduling.shorteningBudget : budget);
    search.run = shortenRun(system, isDeadlock, translateRun(system, *copies, std::move(*search.run)), shortening);
    if (!isConfirmedByReplay(*search.run, isDeadlock))
      return engine.replayError();
    result.verdict = Verdict::Violated;
    result.counterexample = runOf(system, *search.run, task.safetyAim().runDetail);
    if (task.wantsCertification())
      result.certified = true;
  } else if (search.limit != Budget::Limit::None) {
    result.reason = budget.describe(search.limit);
  } else {
    result.verdict = Verdict::Holds;
    if (isDeadlock)
      result.reachesError = search.reachesError;
    result.reason = search.reachesError ? EndsInErrorRemark : "";
    if (task.wantsCertification())
      finding.certificate = [copies, commands, set = std::move(set), isDeadlock](const Budget &limits) {
        return certifyCommands(*commands, set, isDeadlock, limits);
      };
  }
  finding.result = std::move(result);
  return finding;
}

namespace {

class SaturationEngine : public Engine {
public:
  SaturationEngine() : Engine("saturation", "hold all reachable states in a decision diagram", Input::Network) {}

  bool alsoReadsPrograms() const override { return true; }
  /// `initially` is unsupported: the diagram of the initial states chooses each variable's value independently, so it
  /// cannot express a condition that relates several variables.
  FeatureSet features(const Task &) const override { return FeaturesOfSteps | FeatureSet{Feature::Acceptance}; }

  std::string obstacle(const Task &task) const override {
    if (task.programs && !task.network)
      return whyProgramsUnsupported(*task.programs);
    if (!task.network)
      return whyNoNetwork(task);
    if (task.network->components.size() >= MaxSaturatedComponents)
      return "the system has " + std::to_string(MaxSaturatedComponents) + " components or more";
    const auto *formula = std::get_if<FormulaAim>(&task.aim);
    return task.network->observer || (formula && !formula->monitor) ? "the formula is about infinite runs" : "";
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    if (!task.network)
      return checkProgramsBySaturation(*this, task, budget);
    if (const auto *aim = std::get_if<SafetyAim>(&task.aim))
      return safetyBySaturation(*task.network, *aim, task, budget);
    if (const auto *aim = std::get_if<ProgressAim>(&task.aim))
      return progressBySaturation(*aim, task, budget);
    Finding finding;
    Expected<AcceptanceSearch> search =
        searchBadPrefix(*task.network, *std::get<FormulaAim>(task.aim).monitor, [&](const Network &watched) {
          finding = safetyBySaturation(watched, {}, task, budget);
          return std::get<SafetySearch>(finding.result);
        });
    if (!search)
      return search.takeError();
    if (search->reachesError)
      return problem("the system can reach ERROR");
    // There is no certificate, because the state set does not show that the monitor matches the formula.
    return Finding{.result = std::move(*search), .limit = finding.limit, .needsShortening = true};
  }
};

} // namespace

std::optional<SearchStatistics> proveStuckFreeBySaturation(const SystemModel &system, Lowering &lowering,
                                                           const Budget &budget) {
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true, .isClosed = true});
  if (!programs)
    return std::nullopt;
  Task task{.aim = SafetyAim(), .programs = &*programs};
  auto copies = SaturationEngine().whyUnsupported(task).empty()
                    ? expectedToStdOptional(expandedProgramsOf(task, budget))
                    : std::nullopt;
  if (!copies)
    return std::nullopt;

  ProgramSystem watched = **copies;
  observeWriteOnlyVariables(watched);
  diagram::Meter meter(budget);
  CommandSystem commands(watched, {.preservesThreadRoles = true}, /*stopsAtViolation=*/true,
                         [&](Work work) { return meter.spend(work); });
  if (commands.hasTooManyInitialValues || meter.isStopped())
    return std::nullopt;

  // For each thread, the target is the set of states in which the thread may validly stop, or has an enabled step that
  // counts as its progress.
  BitVector passive = passiveComponents(watched, system.leaves, lowering.theModel()), usable;
  std::vector<std::vector<Command>> targets;
  for (uint32_t thread = 0; thread < passive.size(); ++thread)
    targets.push_back({{passive[thread] ? commands.terms.boolean(true) : commands.endedOrIdleCondition(thread)}});
  for (const Command &command : commands.commands) {
    const SystemStep &step = commands.stepOf(command);
    NamedStep named{
        .step = &step, .message = {}, .isBlindSharedWrite = step.overwrites == watched.terms->boolean(true)};
    ThreadRoles::Role always = threadRolesIgnoringFairness(named, watched, system.leaves, passive);
    usable.push_back(!always.isCrash && !always.isSpurious);
    if (!usable.back())
      continue;

    named.changesSharedOrReader = true;
    BitVector ifChanging = threadRolesIgnoringFairness(named, watched, system.leaves, passive).progressingThreads;
    for (unsigned thread : ifChanging.set_bits())
      targets[thread].push_back({always.progressingThreads[thread]
                                     ? command.guard
                                     : commands.terms.andOf({command.guard, command.changesSharedOrReader}),
                                 {},
                                 command.indexedReads});
  }
  return proveAlwaysReachable(commands, usable, targets, meter);
}

std::unique_ptr<Engine> saturationEngine() {
  return std::make_unique<SaturationEngine>();
}

} // namespace tenon
