//===- ValueMatching.h - Guessing how a symmetry renames values -----------===//
//
// Numbers that are assigned to each other, compared for equality or used as indices are of one *kind*, as in type
// inference. Where a step of one thread has a constant and the corresponding step of another thread has a different
// one, the first is renamed to the second in all variables and indices of its kind. This finds thread identities
// without names or declarations, and also the nodes that each thread owns in a heap.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_VALUEMATCHING_H
#define TENON_LIB_CORE_COMPILEDSTEPS_VALUEMATCHING_H

#include "PlaceMatching.h"
#include "StateMap.h"

#include "llvm/ADT/IntEqClasses.h"

#include <map>

namespace tenon {

class ValueMatching {
public:
  /// The subject must outlive this object.
  explicit ValueMatching(const SymmetryContext &given);

  /// Guesses how the variables are mapped. All sites have the unknown 0, and no exemptions. Returns nullopt if the
  /// variables do not correspond, or if the map would change a sorted set.
  std::optional<StateMap> extend(const PlaceMatch &match);

  /// Returns the kind of the values of a slot, which may be an input of the step.
  unsigned kindOfValues(size_t step, unsigned slot) const;
  unsigned kindOfIndices(VariableId array) const { return stepKinds.findLeader(2 * array + 1); }
  /// Links each step, in role 0, to the constants that it stores in variables or compares them with. Constants that all
  /// steps of its statement have are left out, because they identify no thread.
  std::vector<DataLink> linksToConstants() const;

private:
  /// A term's values have the kind with this number, and its indices the next one.
  using Kind = unsigned;
  struct Use {
    Kind kind;
    int64_t value;
  };

  void addStep(size_t number);
  Kind newKind();
  void pairConstants(llvm::ArrayRef<Use> one, llvm::ArrayRef<Use> other, bool trustsOrder,
                     std::vector<std::tuple<size_t, Kind, int64_t, int64_t>> &votes) const;
  void findRenamings(const PlaceMatch &match);
  bool addSites(VariableId column, std::vector<StateMap::Site> &sites);

  const SymmetryContext &subject;
  const ProgramSystem &system = subject.system;
  const StepSlots &slots = subject.slots;
  llvm::ArrayRef<StaticStep> steps = subject.steps;
  /// The classes of kinds as the steps unify them, and with the current match added.
  llvm::IntEqClasses stepKinds, kinds;
  unsigned kindCount = 0;
  std::vector<std::vector<Use>> uses; ///< For each step, its constants with their kinds, in the order of its terms.
  std::vector<Kind> firstInput;       ///< For each step, the kind of its first input.
  std::map<Kind, ValueRenaming> renamings;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_VALUEMATCHING_H
