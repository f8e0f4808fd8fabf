//===- ValueMatching.h - Which values and elements go with threads --------===//
//
// Numbers that are assigned to each other, compared for equality or used as indices are of one kind. Where a step of
// one thread has a constant and the like step of another thread has a different one, the first is renamed to the second
// in all variables and indices of its kind. Thus identities are found without names or declarations, and so are the
// nodes that each thread owns in a heap.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_VALUEMATCHING_H
#define TENON_LIB_CORE_COMPILEDSTEPS_VALUEMATCHING_H

#include "PlaceMatching.h"
#include "SymmetryProof.h"

#include "llvm/ADT/IntEqClasses.h"

#include <map>

namespace tenon {

class ValueMatching {
public:
  /// The arguments must outlive it.
  ValueMatching(const ProgramSystem &source, const StepSlots &numbers, llvm::ArrayRef<StaticStep> all,
                SymmetryProof &prover, SlotFormulas &owner);

  /// Guesses the images of all slots, without exemptions. There are none if the variables do not fit each other.
  std::optional<std::vector<StepSymmetry::Image>> extend(const PlaceMatch &match);
  /// After extend(), these are the images of the inputs of a step.
  std::vector<StepSymmetry::Image> inputsOf(size_t step) const;

  /// The kind of the values of a slot, which may be an input of the step.
  unsigned kindOfValues(size_t step, unsigned slot) const;
  unsigned kindOfIndices(VariableId array) const { return written.findLeader(2 * array + 1); }
  /// Links each step to the constants that it stores in variables or compares them with, in the role 0. Those that all
  /// steps of its statement have are left out, because they identify nobody.
  std::vector<DataLink> linksToConstants() const;

private:
  /// The kinds of the values of a term and of its indices are this number and the next.
  using Kind = unsigned;
  struct Use {
    Kind kind;
    int64_t value;
  };

  void addStep(size_t number);
  Kind newKind();
  void learn(llvm::ArrayRef<Use> one, llvm::ArrayRef<Use> other, bool trustsOrder,
             std::vector<std::tuple<size_t, Kind, int64_t, int64_t>> &votes) const;
  void findRenamings(const PlaceMatch &match);
  int64_t renamed(Kind kind, int64_t value) const;
  std::vector<uint32_t> tableOf(Kind kind, SmallDomain domain) const;
  std::optional<int64_t> constantOf(VariableId variable) const;

  const ProgramSystem &system;
  const StepSlots &slots;
  llvm::ArrayRef<StaticStep> steps;
  SymmetryProof &proof;
  SlotFormulas &formulas;
  std::vector<llvm::SmallVector<VariableId, 4>> variables; ///< By component.
  llvm::IntEqClasses written, kinds;                       ///< As the steps join them, and with the present match.
  unsigned kindCount = 0;
  std::vector<std::vector<Use>> uses; ///< By step: the constants, in the order of its terms.
  std::vector<Kind> firstInput;       ///< By step.
  std::map<Kind, std::map<int64_t, int64_t>> renamings;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_VALUEMATCHING_H
