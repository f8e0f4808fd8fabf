//===- SymbolicSystem.h - The programs of a premise as BDDs ---------------===//
//
// Control states are enumerated explicitly, and the values at each are a BDD. A dead local variable has its least
// value.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_SYMBOLICSYSTEM_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_SYMBOLICSYSTEM_H

#include "Mutexes.h"
#include "PremisePrograms.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"

namespace tenon::rely {

/// A step of the programs, as a relation over all values.
struct Move {
  SystemStep step;
  std::vector<CellList> inputs;
  Bdd withInputs; ///< Relates the cells before the step, the inputs, and the cells after it.
  Bdd relation;   ///< `withInputs` with the inputs quantified away.
  /// The states in which the step would produce a value that its cells cannot hold, by the name of that value.
  std::map<std::string, Bdd> overflows;
  Bdd overflowsList; ///< The states in which the step would make a list too long for its cells.
  ThreadChanges threads;
  bool fails = false; ///< True if the step leads to ERROR.
};

class SymbolicSystem {
public:
  /// Both arguments must outlive this object.
  SymbolicSystem(const PremisePrograms &lowered, Context &context);

  /// Returns the cells of a variable. A Fixed variable has none.
  CellList cellsOf(VariableId id) const;
  Words wordsOf(VariableId id, Row row) const;
  /// Encodes a condition on the values before a step.
  Bdd statesOf(Term condition) const;
  /// Encodes a condition over the rows of Sema/ContractScope.h. The variables in `after` use the given cells after the
  /// step.
  Bdd stepsOf(Term condition, const std::map<VariableId, CellList> &after = {}) const;
  Bdd initialValueOf(VariableId id) const;
  Bdd initialValuesOf(VariableRole role) const;
  /// Returns the steps from a control state. They stay valid as long as this object.
  llvm::ArrayRef<Move> movesFrom(const Place &place);
  /// Decodes the values of all variables in a single step. An Absent variable has its least value.
  std::vector<DataValue> valuesIn(const Bdd &step, Row row) const;

  const PremisePrograms &lowered;
  const ProgramSystem &programs = lowered.programs;
  Mutexes mutexes;
  CellList shared, arguments;
  CellList own; ///< All cells of a state but the shared ones and those of Holder::Subject.
  CellList all;
  Bdd wellFormed; ///< The condition that the shared variables have valid values of their types after a step.
  llvm::SetVector<const Cell *> written; ///< The cells that the moves computed so far may change.
  bool receivesAnyInt = false;

private:
  void requireRange(VariableId id) const;
  void requireRangesAtStart() const;
  bool isLive(VariableId id, const Place &place) const;
  Bdd isCleared(VariableId id, Row row) const;
  Bdd wellFormednessOf(VariableId first) const;
  CellList cellsOfInput(const SystemStep &step, size_t position);
  Move moveOf(const SystemStep &step);

  Context &context;
  /// A copy of the variables in which only the lengths of shortened lists have ranges.
  std::vector<ProgramVariable> shortLengths;
  llvm::DenseMap<VariableId, CellList> held;
  mutable std::vector<CellList> knownCells;                      ///< Indexed by variable.
  mutable std::map<uint32_t, std::vector<llvm::BitVector>> live; ///< The live variables, by program and location.
  mutable std::map<std::pair<VariableId, Row>, Bdd> clearedConditions;
  std::map<Place, std::vector<Move>> moves;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_SYMBOLICSYSTEM_H
