//===- SymmetricThreads.cpp - Excluding stuck threads by symmetry ---------===//

#include "tenon/Lower/Properties/SymmetricThreads.h"

#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Core/Program/Expansion.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/Finite/LivenessSteps.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

namespace {

/// Computes, for each state of a symmetry quotient, which threads can eventually make progress or reach an end or idle location.
class WaitingThreads {
public:
  WaitingThreads(const LivenessSteps &viewed, const StateGraph &states, const Budget &budget);

  /// Returns true if no thread is stuck in any state. Returns false if the budget runs out.
  bool areAllFreed();

private:
  static constexpr Work WorkOfLook = 5;

  struct Move {
    SmallVector<uint32_t, 2> acts;
    ArrayRef<uint32_t> images;
    bool leadsOn = false; ///< True unless the step is a crash, a spurious wakeup, or cut by the bound.
  };

  ArrayRef<Transition> rowOf(StateId s) const {
    return ArrayRef(graph.transitions).slice(graph.rowStart[s], graph.rowStart[s + 1] - graph.rowStart[s]);
  }
  void begin(StateId s);
  bool follow(StateId s);

  const LivenessSteps &steps;
  const StateGraph &graph;
  WorkMeter meter;
  const size_t threads = steps.system.components.size();
  std::vector<Move> moves; ///< Indexed by action.
  std::vector<bool> waits; ///< For each state and thread, true if the thread is not yet known to be able to make progress.
  std::vector<uint32_t> waitingCount;
};

} // namespace

WaitingThreads::WaitingThreads(const LivenessSteps &viewed, const StateGraph &states, const Budget &budget)
    : steps(viewed), graph(states), meter(budget), waits(graph.size() * threads), waitingCount(graph.size()) {
  for (const NamedStep &named : steps.compiled->namedSteps()) {
    // Count a write of shared data without a read as progress only if it is unconditional, since the symmetries are not proved to preserve its condition.
    NamedStep certain{.step = named.step, .message = {}, .changesSharedOrReader = named.changesSharedOrReader};
    certain.overwrites = named.step->overwrites == steps.system.terms->boolean(true);
    ThreadRoles::Role role = steps.roleOf(certain);

    Move &move = moves.emplace_back(Move{{}, named.images, !role.isCrash && !role.isSpurious && !role.isCut});
    if (!role.isCrash && !role.isSpurious)
      for (unsigned thread : role.acts.set_bits())
        move.acts.push_back(thread);
  }
}

void WaitingThreads::begin(StateId s) {
  for (auto [thread, program] : enumerate(steps.system.components)) {
    const ProgramLocation &at = program.locations[steps.compiled->locationIn(graph.vector(s), thread)];
    waits[s * threads + thread] = !steps.isPassive[thread] && !at.end && !at.idle;
  }
  for (const Transition &t : rowOf(s))
    for (uint32_t thread : moves[t.action].acts)
      waits[s * threads + thread] = false;
  for (size_t thread : seq(threads))
    waitingCount[s] += waits[s * threads + thread];
}

/// Clears the waiting flag of each thread that is not waiting in some successor. Returns true if any flag changed.
bool WaitingThreads::follow(StateId s) {
  uint32_t before = waitingCount[s];
  for (size_t thread = 0; thread < threads && waitingCount[s] != 0; ++thread) {
    auto frees = [&](const Transition &t) {
      const Move &move = moves[t.action];
      meter.count(WorkOfLook);
      // No thread counts as stuck while ERROR is reachable. If the reduction takes a failing step without interleaving, ERROR is reachable from the omitted states too, because that step stays enabled whatever the other threads do.
      if (t.target == ErrorState)
        return move.leadsOn;
      return move.leadsOn && !waits[t.target * threads + (move.images.empty() ? thread : move.images[thread])];
    };
    if (waits[s * threads + thread] && any_of(rowOf(s), frees)) {
      waits[s * threads + thread] = false;
      --waitingCount[s];
    }
  }
  return waitingCount[s] != before;
}

bool WaitingThreads::areAllFreed() {
  // Skip state 0, which is artificial. Waiting flags are cleared backward along transitions, so visit the deepest states first.
  std::vector<StateId> open;
  for (StateId s = graph.size(); --s > 0 && meter.spend(WorkOfLook * (threads + rowOf(s).size()));) {
    begin(s);
    open.push_back(s);
  }

  for (bool hasNews = true; std::exchange(hasNews, false);) {
    for (StateId s : open)
      hasNews |= meter.spend(threads) && follow(s);
    erase_if(open, [&](StateId s) { return waitingCount[s] == 0; });
  }
  return open.empty() && !meter.isStopped();
}

static std::optional<NoStuckThreadProof> searchQuotient(const LivenessSteps &steps, const Lowering &lowering) {
  const Budget &budget = lowering.theBudget();
  uint64_t maxStates = budget.stateLimit() == UINT64_MAX ? DefaultGraphStates : UINT64_MAX;
  if (!steps.isSymmetric || steps.compiled->initialCount() > maxStates)
    return std::nullopt;

  StateGraph graph = exploreAll(*steps.compiled, maxStates, lowering.jobCount(), budget);
  if (graph.limit != Budget::Limit::None || steps.compiled->isIncomplete() ||
      !WaitingThreads(steps, graph, budget).areAllFreed())
    return std::nullopt;

  NoStuckThreadProof proof{{}, steps.compiled->hasSeenCut()};
  proof.reachesError = any_of(graph.transitions, [](const Transition &t) { return t.target == ErrorState; });
  proof.statistics.states = graph.size() - 1;
  proof.statistics.transitions = graph.transitions.size() - graph.rowStart[1];
  return proof;
}

std::optional<NoStuckThreadProof> proveNoneStuck(const SystemModel &system, Lowering &lowering, StepPasses passes) {
  constexpr double WorkOfBit = 150 * WorkPerMillisecond;
  constexpr unsigned RoomOnWalks = 32;
  Lowered<ProgramSystem> programs = lowerSystem(system, lowering, {.keepsChoices = true, .isClosed = true});
  double bits = programs ? bitsOfSymmetry(*programs) : 0;
  if (bits == 0)
    return std::nullopt;
  if (needsPlanExpansion(*programs, {.symmetry = true}) &&
      expandBinders(*programs, lowering.theBudget(), {.binders = false}))
    return std::nullopt;

  ListRoom room;
  if (room.needsLengthGuess(*programs)) {
    StepPlan plan = planSteps(*programs, {});
    plan.room = {RoomOnWalks, RoomOnWalks};
    CompiledSteps walked(*programs, std::move(plan), /*stopsAtViolation=*/true);
    room.guessLengths(*programs, walked);
  }
  for (;;) {
    // Give the symmetry proofs a budget in proportion to the reduction that they could achieve.
    Budget proofs;
    proofs.inherit(lowering.theBudget());
    proofs.limitWork(static_cast<Work>(WorkOfBit * bits));
    passes.longestList = room.lengthInProofs();
    LivenessSteps steps(*programs, system, lowering.theModel(),
                        {.threads = GraphOptions::Threads::Stuck, .passes = passes}, room.stateRoom(), &proofs);
    if (std::optional<NoStuckThreadProof> proof = searchQuotient(steps, lowering);
        proof || !room.growIfOutgrown(*steps.compiled))
      return proof;
  }
}

} // namespace tenon
