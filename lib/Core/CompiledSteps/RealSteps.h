//===- RealSteps.h - From representatives back to a run -------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_REALSTEPS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_REALSTEPS_H

#include "StepReducers.h"

namespace tenon {

/// Turns the steps between representatives into a run of the system. If the counterpart of a step depends on the
/// state, it maps each state back and looks for a step to it, in a time that is quadratic in the length of the run.
class RealSteps {
public:
  using State = std::vector<uint64_t>;

  RealSteps(StepTable &steps, const StepReducers &shared);

  /// Appends the steps that these stand for, after which the search has applied these symmetries. Together they lead
  /// from one representative to another, or to ERROR if that is null.
  void append(const StepRunner::Trail &taken, llvm::ArrayRef<uint32_t> symmetries, const State &from, const State *to,
              StepRunner::Trail &run);

private:
  State undo(State state, llvm::ArrayRef<uint32_t> symmetries) const;
  /// From here on, the empty state stands for ERROR.
  std::vector<State> successorsOf(const PackedStep &step, const State &state);
  std::vector<State> statesAlong(const StepRunner::Trail &taken, const State &from, const State &to);
  const PackedStep *stepBetween(const State &from, const State &to);

  StepTable &table;
  const StepReducers &reducers;
  StepRunner runner;
  std::vector<std::vector<uint32_t>> permutations; ///< Those of the steps, by symmetry.
  llvm::DenseMap<const PackedStep *, uint32_t> numbers;
  std::vector<const PackedStep *> real; ///< By the number of a step of the present representative.
  std::vector<uint32_t> applied;        ///< Without `real`, these are all symmetries so far.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_REALSTEPS_H
