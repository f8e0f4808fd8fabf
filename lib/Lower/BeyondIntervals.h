//===- BeyondIntervals.h - What cannot happen beyond a bound --------------===//
//
// This is an abstract interpretation with intervals and widening (Cousot and Cousot, "Abstract Interpretation", 1977).
// It keeps the locations of all components exactly, and for each combination of them an interval for each scalar, or
// one for all items of a list. It may find a way out that no run takes, so it only serves to show that a thread has
// none.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_BEYONDINTERVALS_H
#define TENON_LIB_LOWER_BEYONDINTERVALS_H

#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/FiniteProgram.h"

#include "llvm/ADT/BitVector.h"

#include <map>

namespace tenon {

class BeyondIntervals {
public:
  /// Whether the items of a list have an interval each, or one for all. The latter costs the same at any capacity.
  enum class Lists { ByPlaces, AsWhole };

  /// The variables of the system are the `declared` ones without their ranges, and `passive` is as in ViewedSteps. The
  /// arguments must outlive this.
  BeyondIntervals(const ProgramSystem &system, llvm::ArrayRef<ProgramVariable> declared,
                  llvm::ArrayRef<SystemLeaf> leaves, const llvm::BitVector &passive, Lists lists);

  /// Leaves out the `waiting` threads that can neither act nor come to rest after a state. It visits each combination
  /// of locations that may follow a few times for each scalar. There is no result if the budget ends.
  std::optional<llvm::BitVector> mayBeFreed(const StateMeaning &state, const llvm::BitVector &waiting,
                                            const Budget &budget);

private:
  class Search;

  /// A scalar variable, an element of an array, or all elements of a column of a list.
  struct Cell {
    VariableId variable;
    Term term;
  };
  struct Move {
    SystemStep step;
    std::vector<std::pair<size_t, Term>> stores = {}; ///< The cells that it may change, with their new values.
    std::vector<VariableId> mentioned = {};           ///< The variables that its conditions and these values read.
  };

  bool isOneCell(VariableId id) const { return cells[firstCell[id]].term->sort().kind == SortKind::Array; }
  llvm::ArrayRef<Move> movesFrom(const Place &place);

  const ProgramSystem &system;
  llvm::ArrayRef<ProgramVariable> declared;
  llvm::ArrayRef<SystemLeaf> leaves;
  const llvm::BitVector &passive;
  Lists lists;
  std::vector<Cell> cells;
  std::vector<size_t> firstCell; ///< By variable, and once more for the end.
  std::map<Place, std::vector<Move>> moves;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_BEYONDINTERVALS_H
