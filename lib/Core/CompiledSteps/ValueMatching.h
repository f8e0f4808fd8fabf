//===- ValueMatching.h - Guessing how a symmetry renames values -----------===//
//
// Numbers that are assigned to each other, compared for equality or used as indices get one *inferred type*, by
// unification. Where a step of one thread has a constant and the corresponding step of another thread has a different
// one, the first is renamed to the second in all variables and indices of its type. This finds thread identities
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
  /// `given` must outlive this object.
  explicit ValueMatching(const SymmetryContext &given);

  /// Guesses how a permutation of components maps the variables. All permutations in the result depend on guess
  /// variable 0, and have no exemptions. Returns nullopt if the variables do not correspond, or if a sorted set would
  /// change.
  std::optional<StateMap> guessStateMap(const PlaceMatch &match);

  /// Returns the inferred type of the values of a slot. Slots beyond those of the system are the inputs of the step.
  unsigned inferredValueType(size_t step, unsigned slot) const;
  unsigned inferredIndexType(VariableId array) const { return typeClassesOfSteps.findLeader(2 * array + 1); }
  /// Returns links, with role 0, from each step to the constants that it stores in variables or compares them with.
  /// Constants that occur in all steps of the same statement are left out, because they identify no thread.
  std::vector<StepValueLink> linksToConstants() const;

private:
  /// A type variable. If a term's values have the type t, its array indices have the type t + 1.
  using InferredType = unsigned;
  struct TypedConstant {
    InferredType inferredType;
    int64_t value;
  };

  void inferTypesOfStep(size_t number);
  InferredType newInferredType();
  void pairConstants(llvm::ArrayRef<TypedConstant> one, llvm::ArrayRef<TypedConstant> other, bool trustsOrder,
                     std::vector<std::tuple<size_t, InferredType, int64_t, int64_t>> &votes) const;
  void findRenamings(const PlaceMatch &match);
  bool addPermutations(VariableId column, std::vector<StateMap::GuardedPermutation> &sites);

  const SymmetryContext &symmetryContext;
  const ProgramSystem &system = symmetryContext.system;
  const StepSlots &slots = symmetryContext.slots;
  llvm::ArrayRef<StaticStep> steps = symmetryContext.steps;
  /// The classes of type variables that the steps unify, and those after also unifying each variable with its guessed
  /// image.
  llvm::IntEqClasses typeClassesOfSteps, typeClassesOfMatch;
  unsigned inferredTypeCount = 0;
  std::vector<std::vector<TypedConstant>>
      constantsOfStep; ///< For each step, its constants with their inferred types, in the order of its terms.
  std::vector<InferredType> firstInputTypeOfStep; ///< For each step, the type variable of its first input.
  std::map<InferredType, ValueRenaming> renamingOfType;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_VALUEMATCHING_H
