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
  /// Adds a state, and returns a node that subsumes it: `node` itself, unless an earlier one has more sleepers. States
  /// that differ only in their sleepers must have the same `key`.
  uint32_t add(uint32_t node, Word state, uint64_t key);
  /// Returns a node that was added later and subsumes this one, or None.
  uint32_t subsumerOf(uint32_t node) const { return node < replacements.size() ? replacements[node] : None; }

private:
  struct Member {
    uint32_t node;
    Word state;
  };

  StepMachine &machine;
  llvm::DenseMap<uint64_t, llvm::SmallVector<Member, 2>> members; ///< Grouped by key.
  std::vector<uint32_t> replacements;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_SLEEPERSUBSUMPTION_H
