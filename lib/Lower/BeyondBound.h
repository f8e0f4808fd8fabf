//===- BeyondBound.h - What the steps that a bound cuts could lead to -----===//
//
// A thread that waits within a bound is stuck only if nothing beyond the bound could free it. There may be infinitely
// many states there, so this is an abstract interpretation with intervals and widening (Cousot and Cousot, "Abstract
// Interpretation", 1977). It keeps the locations of all components exactly, and for each combination of them an
// interval for each scalar. It may find a way out that no run takes, but it misses none.
//
// Intervals cannot tell that two flags never hold together, or that a value is skipped. So a second search has to
// confirm each way out. Like the locations, it keeps apart the values of the scalars that the bound does not read.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_BEYONDBOUND_H
#define TENON_LIB_LOWER_BEYONDBOUND_H

#include "tenon/Lower/FiniteProgram.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/BitVector.h"

#include <map>

namespace tenon {

class BeyondBound {
public:
  /// lowerSystem() has made `bounded` of the source, and `passive` is as in ViewedSteps. This does no work yet.
  BeyondBound(std::shared_ptr<const ProgramSystem> bounded, const SystemModel &source, llvm::BitVector passive,
              Lowering &lowering)
      : bounded(std::move(bounded)), source(source), passive(std::move(passive)), lowering(lowering) {}

  /// This is ThreadRoles::freedBeyond. A search stops as soon as all threads could be freed. Otherwise it visits each
  /// combination that may follow of what it keeps apart, at most four times for each scalar.
  std::optional<llvm::BitVector> freed(const StateMeaning &state, const llvm::BitVector &waiting, const Budget &budget);

private:
  class Search;

  /// A scalar variable, or an element of an array.
  struct Cell {
    VariableId variable;
    Term term;
    bool isBounded; ///< The bound reads its variable.
  };
  struct Move {
    SystemStep step;
    std::vector<std::pair<size_t, Term>> stores = {}; ///< The cells that it may change, with their new values.
    std::vector<VariableId> mentioned = {};           ///< The variables that its guard and these values read.
  };

  bool prepare();
  llvm::ArrayRef<Move> movesFrom(const Place &place);

  std::shared_ptr<const ProgramSystem> bounded;
  const SystemModel &source;
  llvm::BitVector passive;
  Lowering &lowering;
  std::optional<ProgramSystem> system; ///< It has the variables of `bounded`, but no bound and no ranges.
  std::vector<Cell> cells;
  std::vector<size_t> firstCell;                ///< By variable, and once more for the end.
  std::vector<std::vector<Location>> locations; ///< For each location of a component of `bounded`, that of `system`.
  std::map<Place, std::vector<Move>> moves;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_BEYONDBOUND_H
