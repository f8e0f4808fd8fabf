//===- GuardedRuns.h - Which steps the guards must block ------------------===//
//
// With finite data, abduction needs no solver. A state is *doomed* if it reaches a violation by steps that no guard can
// block. So each error trace enters the doomed states by a step that can be guarded. The weakest guard that blocks the
// trace excludes exactly the valuation of the variables in scope at that step.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_GUARDEDRUNS_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_GUARDEDRUNS_H

#include "GuardValuations.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"

namespace tenon {

/// What remains of a system after its error traces are removed.
struct RemainingBehavior {
  llvm::BitVector allowedValuations,
      blockedValuations; ///< Bit sets over GuardValuations::valuations: those that the guards allow, and those that
                         ///< they block. A valuation in neither is now unreachable.
  llvm::BitVector valuationsBlockingSafeSteps; ///< The blocked valuations for which the guard also blocks a step that
                                               ///< leads to no failure.
  size_t takenTransitionCount = 0;             ///< The number of program transitions that are still taken.
  /// For each guard site that blocks a step, the guarded component's moves on a run up to the first blocked step.
  std::map<uint32_t, std::vector<GuardedMove>> blockedTraceBySite;
};

/// Returns the limit on enumerated states. tooLargeForGuards() returns the error for a system that exceeds it.
uint64_t stateLimitOfGuards(const Budget &budget);
llvm::Error tooLargeForGuards(const Budget &budget);

class GuardedRuns {
public:
  GuardedRuns(const ProgramSystem &system, GuardValuations &guards) : system(system), guards(guards) {}

  /// Enumerates the states breadth-first, without expanding violations, and pauses once more than `horizon` states are
  /// known. Fails if one state has too many successors, or if the budget ends.
  llvm::Error explore(FiniteStates &states, uint64_t horizon, const Budget &budget);
  bool isComplete() const { return expandedCount == discoveredStates.size(); }
  bool hasViolation() const { return violations.any(); }

  /// Computes guards at the `usable` sites that remove all error traces. Returns nullopt if some error trace passes
  /// none of these sites. With `avoidsStalls`, a state in which a guard would block a component forever is avoided too,
  /// by a fixpoint whose iterations each take linear time.
  std::optional<RemainingBehavior> removeErrorTraces(const llvm::BitVector &usable, bool avoidsStalls,
                                                     const Budget &budget) const;

private:
  struct Mover {
    GuardedMove move;
    std::optional<uint32_t> valuation;
  };
  struct Edge {
    uint32_t from = 0, to = 0;
    llvm::SmallVector<Mover, 1> movers;

    bool hasValuation() const {
      return llvm::any_of(movers, [](const Mover &mover) { return mover.valuation.has_value(); });
    }
  };

  std::vector<Edge> edgesOf(const FiniteStates::Successor &step, FiniteStates &states, uint32_t from, ValueRow row);
  bool isFarFromFrontier(uint32_t state) const;
  const Mover *blockableParticipantOf(const Edge &edge, const llvm::BitVector &usable) const;
  void addPredecessors(llvm::BitVector &states, llvm::function_ref<bool(const Edge &)> follows) const;
  bool markForeverBlockedStates(llvm::BitVector &doomed, const llvm::BitVector &usable) const;
  std::vector<const Edge *> breadthFirstTree(llvm::function_ref<bool(const Edge &)> takes) const;
  RemainingBehavior behaviorWithout(const llvm::BitVector &removed, const llvm::BitVector &doomed) const;

  const ProgramSystem &system;
  GuardValuations &guards;
  std::vector<uint32_t> initialStates;
  llvm::SetVector<uint32_t> discoveredStates;
  size_t expandedCount = 0;
  std::vector<uint32_t> depths; ///< The breadth-first depth of each state.
  std::vector<std::vector<Edge>> outgoing;
  std::vector<std::vector<const Edge *>> incoming;
  llvm::BitVector violations;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_GUARDEDRUNS_H
