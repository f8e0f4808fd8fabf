//===- BeyondBound.cpp - Runs that exceed the bound -----------------------===//
//
// A `bound` limits the search, but must not make threads look stuck. With a clock and `bound now <= 3;`, a thread in
// `when (now > 5)` is not stuck, because a run that exceeds the bound unblocks it. If such a run can be neither found
// nor ruled out, as for `when (x != y)` while x and y grow together, the verdict is unknown. Fairness forces a step
// even if the bound excludes that step from the search.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Reference/System.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::reference {

/// Implements the rule that a waiting thread is not stuck if steps that exceed the `bound` could unblock it.
BitVector unblockedBeyondBound(System &system, State state, const BitVector &waiting, size_t maxStates,
                               const Budget &budget) {
  BitVector left = waiting;
  SetVector<State> reached;
  reached.insert(state);
  for (size_t next = 0;
       next < std::min(reached.size(), maxStates) && left.any() && budget.exceeded() == Budget::Limit::None; ++next) {
    Expansion expansion = system.expandBeyondBound(reached[next]);
    reached.insert(expansion.initialValueChoices.begin(), expansion.initialValueChoices.end());
    left.reset(expansion.endedOrIdleLeaves);
    for (const Step &step : expansion.steps) {
      if (step.isCrash || step.isSpuriousWakeup || step.target == ErrorState)
        continue;
      for (uint32_t actor : step.actingThreads)
        left.reset(actor);
      reached.insert(step.target);
    }
  }
  return BitVector(waiting).reset(left);
}

} // namespace tenon::reference
