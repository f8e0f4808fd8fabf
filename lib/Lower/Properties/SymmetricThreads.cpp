//===- SymmetricThreads.cpp - Excluding stuck threads by symmetry ---------===//

#include "tenon/Lower/Properties/SymmetricThreads.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/Finite/LivenessSteps.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

namespace {

/// Computes, for each state of a symmetry quotient, which threads can eventually make progress or reach an end or idle
/// location.
class StuckThreadAnalysis {
public:
  StuckThreadAnalysis(const LivenessSteps &viewed, const StateGraph &states, const Budget &budget);

  /// Returns true if no thread is stuck in any state. Returns false if the budget runs out.
  bool canAllThreadsProgress();

private:
  struct StepEffect {
    SmallVector<uint32_t, 2> progressingThreads;
    ArrayRef<uint32_t> threadPermutation;
    bool canUnblockThreads = false; ///< True unless the step is a crash, a spurious wakeup, or cut by the bound.
  };

  ArrayRef<Transition> outgoingTransitions(StateId s) const {
    return ArrayRef(graph.transitions).slice(graph.rowStart[s], graph.rowStart[s + 1] - graph.rowStart[s]);
  }
  void initializeWaitingFlags(StateId s);
  bool propagateFromSuccessors(StateId s);

  const LivenessSteps &steps;
  const StateGraph &graph;
  WorkMeter meter;
  const size_t threadCount = steps.system.components.size();
  std::vector<StepEffect> effectOfAction; ///< Indexed by action.
  std::vector<bool>
      isWaiting; ///< For each state and thread, true if the thread is not yet known to be able to make progress.
  std::vector<uint32_t> waitingThreadCountOfState;
};

} // namespace

StuckThreadAnalysis::StuckThreadAnalysis(const LivenessSteps &viewed, const StateGraph &states, const Budget &budget)
    : steps(viewed), graph(states), meter(budget), isWaiting(graph.size() * threadCount),
      waitingThreadCountOfState(graph.size()) {
  for (const NamedStep &named : steps.compiledSteps->namedSteps()) {
    // Count a write of shared data without a read as progress only if it is unconditional, since the symmetries are not
    // proved to preserve its condition.
    NamedStep certain{.step = named.step, .message = {}, .changesSharedOrReader = named.changesSharedOrReader};
    certain.isBlindSharedWrite = named.step->overwrites == steps.system.terms->boolean(true);
    ThreadRoles::Role role = steps.threadRolesOf(certain);

    StepEffect &move = effectOfAction.emplace_back(
        StepEffect{{}, named.componentImages, !role.isCrash && !role.isSpurious && !role.isPrunedByBound});
    if (!role.isCrash && !role.isSpurious)
      for (unsigned thread : role.progressingThreads.set_bits())
        move.progressingThreads.push_back(thread);
  }
}

void StuckThreadAnalysis::initializeWaitingFlags(StateId s) {
  for (auto [thread, program] : enumerate(steps.system.components)) {
    const ProgramLocation &at = program.locations[steps.compiledSteps->locationIn(graph.vector(s), thread)];
    isWaiting[s * threadCount + thread] = !steps.isPassiveComponent[thread] && !at.end && !at.idle;
  }
  for (const Transition &t : outgoingTransitions(s))
    for (uint32_t thread : effectOfAction[t.action].progressingThreads)
      isWaiting[s * threadCount + thread] = false;
  for (size_t thread : seq(threadCount))
    waitingThreadCountOfState[s] += isWaiting[s * threadCount + thread];
}

/// Clears the waiting flag of each thread that is not waiting in some successor. Returns true if any flag changed.
bool StuckThreadAnalysis::propagateFromSuccessors(StateId s) {
  uint32_t before = waitingThreadCountOfState[s];
  for (size_t thread = 0; thread < threadCount && waitingThreadCountOfState[s] != 0; ++thread) {
    auto frees = [&](const Transition &t) {
      const StepEffect &move = effectOfAction[t.action];
      meter.count(tuning::WorkPerStuckThreadFlagCheck);
      // No thread counts as stuck while ERROR is reachable. If the reduction takes a failing step without interleaving,
      // ERROR is reachable from the omitted states too, because that step stays enabled whatever the other threads do.
      if (t.target == ErrorState)
        return move.canUnblockThreads;
      return move.canUnblockThreads &&
             !isWaiting[t.target * threadCount +
                        (move.threadPermutation.empty() ? thread : move.threadPermutation[thread])];
    };
    if (isWaiting[s * threadCount + thread] && any_of(outgoingTransitions(s), frees)) {
      isWaiting[s * threadCount + thread] = false;
      --waitingThreadCountOfState[s];
    }
  }
  return waitingThreadCountOfState[s] != before;
}

bool StuckThreadAnalysis::canAllThreadsProgress() {
  // Skip state 0, which is artificial. Waiting flags are cleared backward along transitions, so visit the deepest
  // states first.
  std::vector<StateId> open;
  for (StateId s = graph.size();
       --s > 0 && meter.spend(tuning::WorkPerStuckThreadFlagCheck * (threadCount + outgoingTransitions(s).size()));) {
    initializeWaitingFlags(s);
    open.push_back(s);
  }

  for (bool hasChanged = true; std::exchange(hasChanged, false);) {
    for (StateId s : open)
      hasChanged |= meter.spend(threadCount) && propagateFromSuccessors(s);
    erase_if(open, [&](StateId s) { return waitingThreadCountOfState[s] == 0; });
  }
  return open.empty() && !meter.isStopped();
}

static std::optional<NoStuckThreadProof> searchQuotient(const LivenessSteps &steps, const Lowering &lowering) {
  const Budget &budget = lowering.theBudget();
  uint64_t maxStates = budget.stateLimit() == UINT64_MAX ? DefaultMaxGraphStates : UINT64_MAX;
  if (!steps.usesSymmetryReduction || steps.compiledSteps->initialValuationCount() > maxStates)
    return std::nullopt;

  StateGraph graph = exploreAll(*steps.compiledSteps, maxStates, lowering.jobCount(), budget);
  if (graph.limit != Budget::Limit::None || steps.compiledSteps->isIncomplete() ||
      !StuckThreadAnalysis(steps, graph, budget).canAllThreadsProgress())
    return std::nullopt;

  NoStuckThreadProof proof{{}, steps.compiledSteps->hasSeenStepCutByBound()};
  proof.reachesError = any_of(graph.transitions, [](const Transition &t) { return t.target == ErrorState; });
  proof.statistics.states = graph.size() - 1;
  proof.statistics.transitions = graph.transitions.size() - graph.rowStart[1];
  return proof;
}

std::optional<NoStuckThreadProof> proveNoneStuck(const SystemModel &system, Lowering &lowering, StepPasses passes) {
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true, .isClosed = true});
  double bits = programs ? maxBitsSavedBySymmetry(*programs) : 0;
  if (bits == 0)
    return std::nullopt;
  if (needsPlanExpansion(*programs, {.symmetry = true}) &&
      expandBinders(*programs, lowering.theBudget(), {.expandsBinders = false}))
    return std::nullopt;

  ListRoom room;
  if (room.needsLengthGuess(*programs)) {
    StepPlan plan = planSteps(*programs, {});
    plan.reservedCapacity = {tuning::StuckFreeWalkListCapacity, tuning::StuckFreeWalkListCapacity};
    CompiledSteps walked(*programs, std::move(plan), /*stopsAtViolation=*/true);
    room.guessLengths(*programs, walked);
  }
  for (;;) {
    // Give the symmetry proofs a budget in proportion to the reduction that they could achieve.
    Budget proofs;
    proofs.inherit(lowering.theBudget());
    proofs.limitWork(static_cast<Work>(tuning::StuckFreeSymmetryWorkPerBit * bits));
    passes.maxListLengthInProofs = room.maxLengthInProofs();
    LivenessSteps steps(*programs, system, lowering.theModel(),
                        {.threadObservation = GraphOptions::ThreadObservation::ForStuckThreads, .reductions = passes},
                        room.reservedCapacity(), &proofs);
    if (std::optional<NoStuckThreadProof> proof = searchQuotient(steps, lowering);
        proof || !room.growIfOutgrown(*steps.compiledSteps))
      return proof;
  }
}

} // namespace tenon
