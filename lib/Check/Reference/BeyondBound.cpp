//===- BeyondBound.cpp - Runs that exceed the bound -----------------------===//
//
// Beside a clock with `bound now <= 3;`, a thread in `when (now > 5)` is not stuck, because a run beyond the bound
// unblocks it. If such a run can be neither found nor ruled out, as for `x != y` while both grow together, the verdict
// is unknown. Fairness forces a step even if the bound cuts it off.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Reference/System.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon::reference {

/// "A waiting thread is stuck unless the steps beyond the bound could free it."
BitVector unblockedBeyondBound(System &system, State state, const BitVector &waiting, size_t maxStates,
                               const Budget &budget) {
  BitVector left = waiting;
  SetVector<State> reached;
  reached.insert(state);
  for (size_t next = 0;
       next < std::min(reached.size(), maxStates) && left.any() && budget.exceeded() == Budget::Limit::None; ++next) {
    Expansion expansion = system.expandBeyondBound(reached[next]);
    reached.insert(expansion.choices.begin(), expansion.choices.end());
    left.reset(expansion.resting);
    for (const Step &step : expansion.steps) {
      if (step.isCrash || step.isSpurious || step.target == ErrorState)
        continue;
      for (uint32_t actor : step.actors)
        left.reset(actor);
      reached.insert(step.target);
    }
  }
  return BitVector(waiting).reset(left);
}

} // namespace tenon::reference
