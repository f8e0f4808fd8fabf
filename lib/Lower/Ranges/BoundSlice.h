//===- BoundSlice.h - What decides whether a bound cuts a failed step -----===//
//
// A step that has failed under a bound is either cut or goes to ERROR. It has no guard and no successor, so most of its
// remaining computation is irrelevant. This program slice finds the relevant statements. It is flow-insensitive, which
// can only make it larger.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_RANGES_BOUNDSLICE_H
#define TENON_LIB_LOWER_RANGES_BOUNDSLICE_H

#include "../Components/DataTerms.h"
#include "../Steps/StepPaths.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SmallPtrSet.h"

namespace tenon {

class BoundSlice {
public:
  /// `seen` has a bit for each variable of the step, which is set if the `bound` or a synchronization partner may read
  /// it.
  BoundSlice(llvm::ArrayRef<StepPath::Piece> pieces, llvm::BitVector seen, VariableIdMapper idOf);

  /// Returns true if a statement can affect a variable that the `bound` or a partner reads, or the step's message,
  /// fairness marks or exit.
  bool containsStatement(const ir::Stmt &statement) const { return relevantStatements.contains(&statement); }

private:
  bool affectsSliceDirectly(const ir::Stmt &statement) const;
  void addReads(const ir::Expr &expression);
  void addIfRelevant(const ir::Stmt &statement);

  llvm::BitVector relevantVariables;
  VariableIdMapper idOf;
  llvm::SmallPtrSet<const ir::Stmt *, 16> relevantStatements;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_RANGES_BOUNDSLICE_H
