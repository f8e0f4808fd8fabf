//===- SleepiestStates.h - States that stand for others -------------------===//
//
// Of the states that differ only in who sleeps, a proof needs just those to which no other adds a sleeper
// (StepSleepers.cpp).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_SLEEPIESTSTATES_H
#define TENON_LIB_C_THREADS_SLEEPIESTSTATES_H

#include "StepMachine.h"

namespace tenon::seq::threads {

class SleepiestStates {
public:
  explicit SleepiestStates(StepMachine &machine) : machine(machine) {}

  void clear();
  /// Returns a node that stands for this state. That is the given one unless an earlier one has more sleepers. States
  /// that differ only in their sleepers have to come with the same `key`.
  uint32_t add(uint32_t node, Word state, uint64_t key);
  /// A node that has been added later than this one and stands for it, or None.
  uint32_t replacementOf(uint32_t node) const { return node < replacements.size() ? replacements[node] : None; }

private:
  struct Member {
    uint32_t node;
    Word state;
  };

  StepMachine &machine;
  llvm::DenseMap<uint64_t, llvm::SmallVector<Member, 2>> members; ///< By their keys.
  std::vector<uint32_t> replacements;
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_SLEEPIESTSTATES_H
