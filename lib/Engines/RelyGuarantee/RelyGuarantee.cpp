//===- RelyGuarantee.cpp - Contracts of threads ---------------------------===//

#include "tenon/Engines/RelyGuarantee/RelyGuarantee.h"

#include "ClosedChannels.h"
#include "GoalMonitor.h"
#include "Hosts.h"
#include "Overflows.h"
#include "Verdicts.h"
#include "WholeSearch.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Engines/Contracts/ContractEngine.h"
#include "tenon/Engines/RelyGuarantee/ThreadSurvey.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace rely {

namespace {

class RelyGuaranteeEngine : public Engine {
public:
  explicit RelyGuaranteeEngine(std::unique_ptr<Engine> other)
      : Engine(other->name, other->summary, Input::Source), engineForActions(std::move(other)) {}

  std::string obstacleInSchedule(const Task &task) const override { return engineForActions->obstacleInSchedule(task); }

  std::string obstacle(const Task &task) const override {
    if (!needsRelyGuarantee(task))
      return engineForActions->obstacle(task);
    return contractOf(task) || isSupportedGoal(*task.question, task.lowering->theModel())
               ? ""
               : "it is for invariants, errorfree, and properties and safety formulas over actions";
  }

  /// Includes Feature::Acceptance, because a system in which no part has a contract is searched directly. Premises do
  /// not support that feature.
  FeatureSet features(const Task &task) const override {
    return needsRelyGuarantee(task) ? FeaturesOfPremises | FeatureSet{Feature::Acceptance}
                                    : engineForActions->features(task);
  }

  Expected<Finding> run(const Task &task, const Budget &budget) const override {
    if (!needsRelyGuarantee(task)) {
      Expected<Finding> finding = engineForActions->run(task, budget);
      if (finding && finding->verdict() == Verdict::Holds && contractOf(task)) {
        Lowered<std::string> why =
            whyChannelIsPrivate(task.question->system, InstancesWithOwnBuffers::All, *task.lowering);
        if (!why)
          return Finding{why.error()};
        if (!why->empty())
          return createStringError(*why);
      }
      // The engine for actions ignores `initially`, so its violation may be spurious.
      if (finding && finding->verdict() == Verdict::Violated && contractOf(task) &&
          !initiallyConditionsOf(task.question->system, task.lowering->theModel()).empty())
        return checkFromInitialStates(task, budget);
      bool sharesVariables =
          finding.errorIsA<UnsuitableSystem>() && isSupportedGoal(*task.question, task.lowering->theModel());
      if (!sharesVariables && (finding || finding.errorIsA<InternalError>() || !checksThreadWithUnboundedInts(task)))
        return finding;
      consumeError(finding.takeError());
    }
    return contractOf(task) ? checkContract(task, budget) : prove(task, budget);
  }

private:
  /// Returns the finding's evidence if it has a report on the premises, and otherwise null.
  static AssumeGuaranteeEvidence *evidenceWithReport(Expected<Finding> &finding) {
    auto *evidence = finding ? std::get_if<AssumeGuaranteeEvidence>(&finding->result) : nullptr;
    return evidence && evidence->contracts ? evidence : nullptr;
  }

  static const Goal *contractOf(const Task &task) {
    const Question &question = *task.question;
    return question.goalKind == Goal::Kind::Contract
               ? findContract(task.lowering->theModel(), question.system, question.property)
               : nullptr;
  }

  /// Returns true if the task is to check the contract of a spawned thread with unbounded integers. Proofs of goals
  /// encode such an `int` only up to a limit, so the contract is checked with the same limit.
  static bool checksThreadWithUnboundedInts(const Task &task) {
    const Model &model = task.lowering->theModel();
    const SystemModel *alone = contractOf(task) ? model.findSystem(task.question->system) : nullptr;
    return alone && !whyInfinite(*alone).empty() && !spawnedArgumentsOf(task.question->system, model).empty();
  }

  bool needsRelyGuarantee(const Task &task) const {
    if (!task.question)
      return false;
    const Question &question = *task.question;
    const Model &model = task.lowering->theModel();
    const SystemModel *system = model.findSystem(question.system);
    bool hasSuchParts = system && any_of(contractsWithin(*system, model), hasVariableConditions);
    if (const Goal *contract = contractOf(task))
      return hasVariableConditions(contract) || (hasSuchParts && !mentionsActions(contract));
    // The engine for actions can decompose only compositions, not a component that spawns threads.
    bool isParent = system && model.findComponent(question.system) && countThreadLeaves(*system) > 1;
    return system &&
           (hasSuchParts || isParent || !featuresOf(task, input).isSubsetOf(engineForActions->features(task)) ||
            model.findObserver(question.property) || isInvariantGoal(question, model));
  }

  /// Converts a checked premise to a finding. The premise may be null if the context has stopped.
  Expected<Finding> findingOf(const Premise *premise, Context &context, const Budget &budget) const {
    std::optional<AssumeGuaranteeEvidence> evidence = context.hasStopped() ? std::nullopt : evidenceOf(*premise);
    if (evidence && evidence->verdict == Verdict::Holds && !premise->subject.contracts.empty())
      evidence->contracts->whyVacuous = whyVacuous(*premise);
    if (!context.declineReason.empty())
      return createStringError(context.declineReason);
    if (context.loweringFailure)
      return Finding{*context.loweringFailure};
    if (context.hasStopped()) {
      evidence.emplace().reason = budget.describe(context.bddTable.stopReason());
      evidence->rule = ContractsMethod;
    }
    if (!evidence)
      return replayError();
    return Finding{std::move(*evidence)};
  }

  /// Checks a premise, and restarts as long as an `int` needs more bits or a list needs more slots.
  Expected<Finding> checkWithGrowingEncoding(const Task &task, const Budget &budget,
                                             function_ref<std::unique_ptr<Premise>(Context &)> check) const {
    // Start with fewer list slots than an explicit search does, because a BDD may grow exponentially with the slots.
    ListRoom room(2);
    Work workBefore = 0;
    for (unsigned digits = tuning::InitialContractIntBits;;) {
      Context context(*task.lowering, budget, digits, room.reservedCapacity().listItems);
      Expected<Finding> finding = findingOf(check(context).get(), context, budget);
      if (!context.mustRestart() || context.loweringFailure || (finding && finding->verdict() == Verdict::Violated))
        return finding;
      consumeError(finding.takeError());
      Work work = context.bddTable.workSpent();
      if (context.needsLongerLists)
        room.growForNextProof(context.encoding.greatestListCapacity, /*growsSteeply=*/work > 2 * workBefore);
      workBefore = work;
      if (context.needsMoreBits())
        digits = std::min(context.requiredIntBits, Context::MaxIntBits);
    }
  }

  /// Checks the contract for the instances in each system that spawns them or supplies their arguments, and then for
  /// the instances in other compositions, which start with the declared values.
  Expected<Finding> checkAllCopies(const Task &task, const Budget &budget) const {
    const Goal &contract = *contractOf(task);
    const Model &model = task.lowering->theModel();
    std::vector<const SystemModel *> hosts = hostSystemsOf(contract, *task.lowering);
    std::vector<DefinitionUse> composed, instances;
    for (const DefinitionUse &use : usesOfDefinition(contract.subject.text, *task.lowering)) {
      auto hasUse = [&](const SystemModel *host) {
        return host->name == use.system || is_contained(map_range(usesOfDefinition(use.system, *task.lowering),
                                                                  std::mem_fn(&DefinitionUse::system)),
                                                        host->name);
      };
      if (!use.isSpawned && !mentionsOtherThreads(&contract) && none_of(hosts, hasUse))
        composed.push_back(use);
    }
    if (hosts.empty() || !composed.empty())
      instances = instancesToCheck(*contract.contract, composed, model);

    std::vector<std::string> notes;
    for (const SystemModel *host : hosts)
      notes.push_back(hosts.size() == 1 && instances.empty() ? "" : "this is about a copy in " + host->name);
    for (const DefinitionUse &instance : instances)
      notes.push_back(noteOnInstance(instance, contract.subject.text, model));
    return worstFindingOfCases(notes, [&](size_t i) {
      bool mayViolateAtStart = false;
      Expected<Finding> finding = checkWithGrowingEncoding(task, budget, [&](Context &context) {
        auto premise = i < hosts.size()
                           ? checkContractGoal(contract, hosts[i], isolatedArgumentsOf(*contract.contract), context)
                           : checkContractGoal(contract, nullptr, instances[i - hosts.size()].arguments, context);
        mayViolateAtStart = context.mayStartWithFalseAssumption;
        return premise;
      });
      // A start that violates an assumption makes the verdict unknown, unless the whole contract is vacuous.
      if (AssumeGuaranteeEvidence *evidence = evidenceWithReport(finding);
          mayViolateAtStart && evidence && evidence->verdict == Verdict::Holds &&
          (notes.size() > 1 || evidence->contracts->whyVacuous.empty())) {
        evidence->verdict = Verdict::Unknown;
        evidence->contracts->whyVacuous.clear();
        evidence->reason =
            (hosts[i]->name + " may start " + contract.subject.text + " while an assumption is false").str();
      }
      return finding;
    });
  }

  Expected<Finding> checkContract(const Task &task, const Budget &budget) const {
    Expected<Finding> finding = checkAllCopies(task, budget);
    auto *evidence =
        finding && task.wantsCertification() ? std::get_if<AssumeGuaranteeEvidence>(&finding->result) : nullptr;
    if (evidence && evidence->verdict == Verdict::Violated)
      evidence->certified = true; // The counterexample has been replayed.
    else if (evidence && evidence->verdict == Verdict::Holds)
      evidence->notes.emplace_back("not certified: the independent check has no environment for conditions");
    return finding;
  }

  /// Rechecks a contract about actions under `initially`. Such clauses cannot restrict what others write to shared
  /// variables, so a violation that needs such a write does not count.
  Expected<Finding> checkFromInitialStates(const Task &task, const Budget &budget) const {
    if (countThreadLeaves(*task.lowering->theModel().findSystem(task.question->system)) > 1)
      return createStringError("the contract is broken without `initially`, which it follows only for one component");
    Expected<Finding> finding = checkContract(task, budget);
    auto isOfOthers = [](const Run::Step &step) { return is_contained(step.movers, EnvironmentName); };
    if (const AssumeGuaranteeEvidence *evidence = evidenceWithReport(finding);
        evidence && evidence->counterexample && any_of(evidence->counterexample->trace, isOfOthers))
      return createStringError("the contract is broken if other components change shared variables; say what they "
                               "may do, as in `assumes [x == old(x)]`");
    return finding;
  }

  Expected<Finding> prove(const Task &task, const Budget &budget) const {
    const Model &model = task.lowering->theModel();
    Subject subject{*model.findSystem(task.question->system), task.question};
    if (replaceableCopiesIn(subject, model).empty()) {
      AssumeGuaranteeEvidence evidence;
      evidence.rule = ContractsMethod;
      decideByWholeSearch(evidence, task, budget);
      evidence.notes.push_back("no part of " + subject.system.name +
                               " has a contract that can replace it, so all stand for themselves");
      return Finding{std::move(evidence)};
    }
    return proveFromContracts(std::move(subject), task, budget);
  }

  /// Proves the goal from the contracts of the parts. The parts' local variables are added to the state only after the
  /// proof has failed without them, since the state space then grows with the number of instances. If that second proof
  /// takes long, a brief search looks for a violation meanwhile.
  Expected<Finding> proveFromContracts(Subject subject, const Task &task, const Budget &budget) const {
    std::optional<ProgramEvidence> searched;
    auto isRefuted = [&] { return searched && searched->verdict == Verdict::Violated; };
    Work tracking = 0;
    Budget share;
    share.inherit(budget);
    share.onWork = [&](Work work) {
      tracking += subject.trackedVariables.empty() ? 0 : work;
      if (tracking > tuning::WorkBeforeContractBugSearch && !searched)
        searched = searchBriefly(task, budget);
      return !isRefuted();
    };
    Expected<Finding> finding = checkWithGrowingEncoding(
        task, share, [&](Context &context) { return checkAndTrackMoreVariables(subject, context); });
    auto *evidence = finding ? std::get_if<AssumeGuaranteeEvidence>(&finding->result) : nullptr;
    if (!evidence || (evidence->verdict == Verdict::Holds && !task.wantsCertification()))
      return finding;
    if (!searched && budget.exceeded() == Budget::Limit::None)
      searched = searchBriefly(task, budget);
    if (!evidence->contracts && !subject.trackedVariables.empty() && !isRefuted())
      evidence->notes.emplace_back(
          "the proof has to follow the parts' own variables, so its cost grows with their number");
    addBriefSearchResult(*evidence, std::move(searched).value_or(ProgramEvidence()), task, budget);
    return finding;
  }

  /// Checks a premise, and retries with more of the parts' local variables in the state while the result may be
  /// spurious. `subject` is updated to track those variables.
  static std::unique_ptr<Premise> checkAndTrackMoreVariables(Subject &subject, Context &context) {
    while (true) {
      auto premise = std::make_unique<Premise>(subject, context);
      premise->check(premise->declaredInitialStates());
      if (context.hasStopped() || context.mustRestart())
        return premise;
      bool isInDoubt = premise->verdict == Verdict::Holds
                           ? context.encoding.hasUnboundedInts && !nameOfOverflowingValue(*premise).empty()
                           : mayFailSpuriously(*premise);
      std::optional<Subject> finer = isInDoubt ? premise->plan->refinedSubject() : std::nullopt;
      if (!finer)
        return premise;
      subject = std::move(*finer);
    }
  }

  std::unique_ptr<Engine> engineForActions;
};

} // namespace
} // namespace rely

std::unique_ptr<Engine> relyGuaranteeEngine(std::unique_ptr<Engine> engineForActions) {
  return std::make_unique<rely::RelyGuaranteeEngine>(std::move(engineForActions));
}

} // namespace tenon
