//===- BeyondBound.h - What the steps that a bound cuts could lead to -----===//
//
// A thread that waits within a bound is stuck only if nothing beyond the bound could free it. There may be infinitely
// many states there, so the question can stay open. A thread is freed only if a run shows that (BeyondRuns.h). It stays
// stuck if all runs have been tried, or if intervals rule them out (BeyondIntervals.h).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_BEYONDBOUND_H
#define TENON_LIB_LOWER_BEYONDBOUND_H

#include "BeyondIntervals.h"
#include "BeyondRuns.h"

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

class BeyondBound {
public:
  /// lowerSystem() has made `bounded` of the source, and `passive` is as in ViewedSteps. This does no work yet.
  BeyondBound(std::shared_ptr<const ProgramSystem> bounded, const SystemModel &source, llvm::BitVector passive,
              Lowering &lowering)
      : bounded(std::move(bounded)), source(source), passive(std::move(passive)), lowering(lowering) {}

  /// This is ThreadRoles::freedBeyond.
  std::optional<ThreadRoles::Freed> freed(StateMeaning state, const llvm::BitVector &waiting, const Budget &budget);

private:
  void prepare();

  std::shared_ptr<const ProgramSystem> bounded;
  const SystemModel &source;
  llvm::BitVector passive;
  Lowering &lowering;
  bool isPrepared = false;
  std::optional<ProgramSystem> system;          ///< It has the variables of `bounded`, but no bound and no ranges.
  std::vector<std::vector<Location>> locations; ///< For each location of a component of `bounded`, that of `system`.
  std::optional<BeyondIntervals> roughIntervals, intervals; ///< The first are only for systems with lists.
  std::optional<BeyondRuns> runs;                           ///< There are none if the variables do not fit into words.
};

} // namespace tenon

#endif // TENON_LIB_LOWER_BEYONDBOUND_H
