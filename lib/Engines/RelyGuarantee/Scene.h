//===- Scene.h - The programs of a premise as diagrams --------------------===//
//
// Places are listed one by one, and the values at each are a diagram. A local variable that is not read before it is
// written has its least value.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_SCENE_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_SCENE_H

#include "Cast.h"
#include "Mutexes.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"

namespace tenon::rely {

/// A step of the programs, for all values.
struct Move {
  SystemStep step;
  std::vector<CellList> inputs;
  Bdd withInputs; ///< It relates the cells before, the inputs, and the cells after.
  Bdd relation;   ///< The same for any inputs.
  /// The states in which it would make a value that its cells cannot hold, by the name of that value.
  std::map<std::string, Bdd> overflows;
  Bdd outgrowsRoom; ///< The states in which it would make a list too long for its cells.
  ThreadChanges threads;
  bool fails = false; ///< It leads to ERROR.
};

class Scene {
public:
  /// Both arguments must outlive this.
  Scene(const Cast &cast, Context &context);

  /// A fixed variable has none.
  CellList cellsOf(VariableId id) const;
  Words wordsOf(VariableId id, Row row) const;
  /// A condition on the values before a step.
  Bdd statesOf(Term condition) const;
  /// A condition over the rows of Sema/ContractScope.h. The variables in `after` have those cells after the step.
  Bdd stepsOf(Term condition, const std::map<VariableId, CellList> &after = {}) const;
  Bdd initialValueOf(VariableId id) const;
  Bdd initialValuesOf(VariableRole role) const;
  /// They stay valid as long as this does.
  llvm::ArrayRef<Move> movesFrom(const Place &place);
  /// The values of all variables in a single step. An absent variable has its least one.
  std::vector<DataValue> valuesIn(const Bdd &step, Row row) const;

  const Cast &cast;
  const ProgramSystem &programs = cast.programs;
  Mutexes mutexes;
  CellList shared, arguments;
  CellList own; ///< All cells of a state but the shared ones and those of Holder::Subject.
  CellList all;
  Bdd wellFormed;                        ///< The shared variables have values of their types after a step.
  llvm::SetVector<const Cell *> written; ///< The moves so far may change these.
  bool receivesAnyInt = false;

private:
  void requireRange(VariableId id) const;
  void requireRangesAtStart() const;
  bool isLive(VariableId id, const Place &place) const;
  Bdd isCleared(VariableId id, Row row) const;
  Bdd formOf(VariableId first) const;
  CellList cellsOfInput(const SystemStep &step, size_t position);
  Move moveOf(const SystemStep &step);

  Context &context;
  std::vector<ProgramVariable> shortLengths; ///< The variables. Only the shortened lengths have ranges.
  llvm::DenseMap<VariableId, CellList> held;
  mutable std::vector<CellList> knownCells;                      ///< By variable.
  mutable std::map<uint32_t, std::vector<llvm::BitVector>> live; ///< By program and location.
  mutable std::map<std::pair<VariableId, Row>, Bdd> cleared;
  std::map<Place, std::vector<Move>> moves;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_SCENE_H
