//===- tenon/IR/Code/Walk.h - Traversing the IR ---------------------------===//

#ifndef TENON_IR_CODE_WALK_H
#define TENON_IR_CODE_WALK_H

#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/SmallVector.h"

namespace tenon::ir {

using ExprList = llvm::SmallVector<ExprRef, 4>;

/// Returns the direct subexpressions of a node, including places and the indices of its name.
ExprList expressionsOf(const Expr &e);
ExprList expressionsOf(const Stmt &s);

/// Returns the expressions that a statement evaluates, in order. Of a target such as `a[i]`, only the index `i` counts.
ExprList evaluatedExpressionsOf(const Stmt &s);

/// Returns the indices of a place, outermost first.
ExprList indicesOf(const Expr &place);

struct Visitor {
  llvm::function_ref<void(const Stmt &)> statement = {};
  llvm::function_ref<void(const Expr &)> expression = {};
  bool entersCalls = false; ///< True to also visit the functions that are not inlined.
};

/// Visits each node once, before its parts, in linear time.
void walk(const Expr &e, const Visitor &visitor);
void walk(const Stmt &s, const Visitor &visitor);
void walk(const Unit &unit, const Visitor &visitor);

/// Returns true if an expression names a variable that satisfies `isSought`.
bool mentionsVariable(const Expr &e, llvm::function_ref<bool(const Variable &)> isSought);

/// Returns true if a statement, or one of its descendants, satisfies `isSought`.
bool contains(const Stmt &s, llvm::function_ref<bool(const Stmt &)> isSought);

/// Returns the top-level statements of a unit.
std::vector<StmtRef> statementsOf(const Unit &unit);

} // namespace tenon::ir

#endif // TENON_IR_CODE_WALK_H
