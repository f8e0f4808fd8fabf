//===- SymbolicSystem.h - The programs of a premise as BDDs ---------------===//
//
// Control locations are enumerated explicitly, and the variable values at each are a BDD. A dead local variable is
// reset to its least value.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_SYMBOLICSYSTEM_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_SYMBOLICSYSTEM_H

#include "Mutexes.h"
#include "PremisePrograms.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"

namespace tenon::rely {

/// One step of the programs, as a BDD relation between the values before and after it.
struct SymbolicStep {
  SystemStep step;
  std::vector<BddScalarList> inputScalars;
  Bdd relationWithInputs; ///< Relates the values before the step, the step's inputs, and the values after it.
  Bdd relation;           ///< `relationWithInputs` with the inputs quantified away.
  /// Maps the name of a value to the states in which the step would take it beyond its encoded range.
  std::map<std::string, Bdd> overflowStatesByName;
  Bdd listOverflowStates; ///< The states in which the step would make a list exceed its encoded length.
  ThreadChanges threadChanges;
  bool reachesError = false; ///< True if the step leads to ERROR.
};

class SymbolicSystem {
public:
  /// Encodes the programs of a premise. Both arguments must outlive this object.
  SymbolicSystem(const PremisePrograms &lowered, Context &context);

  /// Returns the BDD encoding of a variable's scalars, which is empty for VariableRole::Fixed.
  BddScalarList scalarsOf(VariableId id) const;
  SymbolicValue symbolicValueOfVariable(VariableId id, TimeFrame frame) const;
  /// Encodes a condition on the values before a step.
  Bdd statesSatisfying(Term condition) const;
  /// Encodes a condition on a step, whose old and new values are numbered as in Sema/ContractScope.h. `after` overrides
  /// the encodings of the new values of some variables.
  Bdd stepsSatisfying(Term condition, const std::map<VariableId, BddScalarList> &after = {}) const;
  Bdd initialValueOf(VariableId id) const;
  Bdd initialValuesOf(VariableRole role) const;
  /// Returns the steps from a tuple of control locations. The result stays valid as long as this object.
  llvm::ArrayRef<SymbolicStep> symbolicStepsFrom(const Place &place);
  /// Decodes the values of all variables before or after a single step. A variable that is not part of the state gets
  /// its least value.
  std::vector<DataValue> decodeValues(const Bdd &step, TimeFrame frame) const;

  const PremisePrograms &loweredSubject;
  const ProgramSystem &programs = loweredSubject.programs;
  Mutexes mutexes;
  BddScalarList sharedScalars, argumentScalars;
  BddScalarList privateScalars; ///< All scalars of a state, except the shared ones and the ghost variables of
                                ///< MutexHolder::Subject.
  BddScalarList allScalars;
  Bdd sharedValuesWellFormed; ///< The condition that the shared variables have valid values of their types after a
                              ///< step.
  llvm::SetVector<const BddScalar *> writtenScalars; ///< The scalars that the steps encoded so far may change.
  bool receivesUnboundedInt = false;

private:
  void requireRange(VariableId id) const;
  void requireRangesAtStart() const;
  bool isLive(VariableId id, const Place &place) const;
  Bdd hasLeastValue(VariableId id, TimeFrame frame) const;
  Bdd wellFormednessOf(VariableId first) const;
  BddScalarList scalarsOfInput(const SystemStep &step, size_t position);
  SymbolicStep encodeStep(const SystemStep &step);

  Context &context;
  /// A copy of the variables in which only the lengths of truncated lists have ranges. These ranges limit the unrolling
  /// of loops.
  std::vector<ProgramVariable> truncatedLengthRanges;
  llvm::DenseMap<VariableId, BddScalarList> heldFlagsOfMutex;
  mutable std::vector<BddScalarList> scalarCache; ///< A cache for scalarsOf(), indexed by variable.
  mutable std::map<uint32_t, std::vector<llvm::BitVector>>
      livenessByProgram; ///< The live variables, by program and location.
  mutable std::map<std::pair<VariableId, TimeFrame>, Bdd> leastValueCache;
  std::map<Place, std::vector<SymbolicStep>> symbolicStepCache;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_SYMBOLICSYSTEM_H
