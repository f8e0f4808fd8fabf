//===- RunReconstructor.h - Undoing symmetry in a counterexample ----------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_RUNRECONSTRUCTOR_H
#define TENON_LIB_CORE_COMPILEDSTEPS_RUNRECONSTRUCTOR_H

#include "StepReducers.h"

namespace tenon {

/// Turns a path between symmetry representatives into a run of the system. If a symmetry's image of a step depends on
/// the state, it maps each state back and searches for a step to it, in time quadratic in the length of the run.
class RunReconstructor {
public:
  using State = std::vector<uint64_t>;

  RunReconstructor(StepTable &steps, const StepReducers &shared);

  /// Appends to `run` the system's real steps for one transition of the search. That transition took the steps `taken`
  /// from the representative `from`, then applied `symmetries`, and reached `to`, or ERROR if `to` is null.
  void appendRealSteps(const StepRunner::StepSequence &taken, llvm::ArrayRef<uint32_t> symmetries, const State &from,
                       const State *to, StepRunner::StepSequence &run);

private:
  State undoSymmetries(State state, llvm::ArrayRef<uint32_t> symmetries) const;
  /// In the following functions, an empty State means ERROR.
  std::vector<State> successorsOf(const PackedStep &step, const State &state);
  std::vector<State> statesAlong(const StepRunner::StepSequence &taken, const State &from, const State &to);
  const PackedStep *stepBetween(const State &from, const State &to);

  StepTable &table;
  const StepReducers &reducers;
  StepRunner runner;
  std::vector<std::vector<uint32_t>> stepPermutations; ///< For each symmetry, its permutation of the steps.
  llvm::DenseMap<const PackedStep *, uint32_t> indexOfStep;
  std::vector<const PackedStep *>
      realSteps; ///< For each step of the current representative, the corresponding step of the real state.
  std::vector<uint32_t> appliedSymmetries; ///< All symmetries applied so far. Used only if `realSteps` is empty.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_RUNRECONSTRUCTOR_H
