//===- BeyondIntervals.h - What cannot happen beyond a bound --------------===//
//
// This is an abstract interpretation with intervals and widening (Cousot and Cousot, "Abstract Interpretation", 1977).
// It tracks the locations of all components exactly. For each combination of locations, it keeps one interval per
// scalar, or one for all items of a list. As an overapproximation, it can only prove that a thread stays blocked.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_RANGES_BEYONDINTERVALS_H
#define TENON_LIB_LOWER_RANGES_BEYONDINTERVALS_H

#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Finite/FiniteProgram.h"

#include "llvm/ADT/BitVector.h"

#include <map>

namespace tenon {

class BeyondIntervals {
public:
  /// Selects one interval per item of a list, or one for all items. The latter costs the same at any capacity.
  enum class Lists { PerItem, AsWhole };

  /// The system's variables are the `declared` ones without their ranges, and `isPassive` comes from
  /// passiveComponents(). The arguments must outlive this object.
  BeyondIntervals(const ProgramSystem &system, llvm::ArrayRef<ProgramVariable> declared,
                  llvm::ArrayRef<SystemLeaf> leaves, const llvm::BitVector &isPassive, Lists lists);

  /// Returns `waiting` without the threads that can neither act nor come to rest after a state. Visits each reachable
  /// combination of locations a few times per scalar. Returns nothing if the budget runs out.
  std::optional<llvm::BitVector> mayBeUnblocked(const StateMeaning &state, const llvm::BitVector &waiting,
                                                const Budget &budget);

private:
  class Search;

  /// What one interval describes: a scalar variable, an array element, or one field of all items of a list.
  struct Cell {
    VariableId variable;
    Term term;
  };
  struct Move {
    SystemStep step;
    std::vector<std::pair<size_t, Term>> stores = {}; ///< The cells that the move may change, with their new values.
    std::vector<VariableId> readVariables = {};       ///< The variables that its conditions and stored values read.
  };

  bool isOneCell(VariableId id) const { return cells[firstCell[id]].term->sort().kind == SortKind::Array; }
  llvm::ArrayRef<Move> movesFrom(const Place &place);

  const ProgramSystem &system;
  llvm::ArrayRef<ProgramVariable> declared;
  llvm::ArrayRef<SystemLeaf> leaves;
  const llvm::BitVector &isPassive;
  Lists lists;
  std::vector<Cell> cells;
  std::vector<size_t> firstCell; ///< The index in `cells` for each variable, plus a final end index.
  std::map<Place, std::vector<Move>> moves;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_RANGES_BEYONDINTERVALS_H
