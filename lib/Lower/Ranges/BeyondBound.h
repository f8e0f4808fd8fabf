//===- BeyondBound.h - Whether a thread could move beyond a bound ---------===//
//
// A thread that waits within a `bound` is stuck only if nothing beyond the bound could unblock (*free*) it. There may
// be infinitely many states beyond the bound, so the question can stay undecided. Interval analysis first rules out the
// threads that nothing can free (BeyondIntervals.h). Each of the others counts as freed only if a run shows it, and as
// stuck if all runs have been tried (BeyondRuns.h).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_RANGES_BEYONDBOUND_H
#define TENON_LIB_LOWER_RANGES_BEYONDBOUND_H

#include "BeyondIntervals.h"
#include "BeyondRuns.h"

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

class BeyondBound {
public:
  /// `bounded` is lowerSystem() of `source`, and `isPassive` comes from passiveComponents(). Nothing is computed until
  /// the first query.
  BeyondBound(std::shared_ptr<const ProgramSystem> bounded, const SystemModel &source, llvm::BitVector isPassive,
              Lowering &lowering)
      : boundedSystem(std::move(bounded)), source(source), isPassiveComponent(std::move(isPassive)),
        lowering(lowering) {}

  /// Returns which of the `waiting` threads are certainly or possibly unblocked in some run from `state` that ignores
  /// the `bound`. Implements ThreadRoles::unblockedBeyondBound.
  std::optional<ThreadRoles::FreedThreads> unblockedThreads(StateMeaning state, const llvm::BitVector &waiting,
                                                            const Budget &budget);

private:
  void lowerUnboundedSystem();

  std::shared_ptr<const ProgramSystem> boundedSystem;
  const SystemModel &source;
  llvm::BitVector isPassiveComponent;
  Lowering &lowering;
  bool isPrepared = false;
  std::optional<ProgramSystem>
      unboundedSystem; ///< The system with the variables of `boundedSystem`, but no bound and no ranges.
  /// For each component, maps locations in `boundedSystem` to those in `unboundedSystem`.
  std::vector<std::vector<Location>> unboundedLocationOf;
  std::optional<BeyondIntervals> intervalAnalysis;
  std::optional<BeyondRuns> explicitSearch; ///< Empty if the variables do not fit into machine words.
};

} // namespace tenon

#endif // TENON_LIB_LOWER_RANGES_BEYONDBOUND_H
