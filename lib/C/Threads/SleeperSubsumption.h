//===- SleeperSubsumption.h - Subsuming states with fewer sleepers --------===//
//
// Among states that differ only in which threads sleep, a proof needs only those with a maximal set of sleepers
// (StepSleepers.cpp).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_SLEEPERSUBSUMPTION_H
#define TENON_LIB_C_THREADS_SLEEPERSUBSUMPTION_H

#include "StepMachine.h"

namespace tenon::seq::threads {

class SleeperSubsumption {
public:
  explicit SleeperSubsumption(StepMachine &machine) : machine(machine) {}

  void clear();
  /// Adds the state of `node`. Returns an earlier node whose state differs only in that more threads sleep, or else
  /// `node`. States that differ only in which threads sleep must have the same `key`.
  uint32_t addOrFindSubsumer(uint32_t node, Word state, uint64_t key);
  /// Returns a node that was added after `node` and subsumes it, or None.
  uint32_t subsumerOf(uint32_t node) const { return node < subsumerOfNode.size() ? subsumerOfNode[node] : None; }

private:
  struct MaximalState {
    uint32_t node;
    Word state;
  };

  StepMachine &machine;
  llvm::DenseMap<uint64_t, llvm::SmallVector<MaximalState, 2>>
      maximalStatesByKey; ///< For each key, the recent states that no other state subsumes.
  std::vector<uint32_t> subsumerOfNode;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_SLEEPERSUBSUMPTION_H
