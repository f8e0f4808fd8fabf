//===- tenon/IR/Code/Walk.h - Reading all nodes ---------------------------===//

#ifndef TENON_IR_CODE_WALK_H
#define TENON_IR_CODE_WALK_H

#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/SmallVector.h"

namespace tenon::ir {

using ExprList = llvm::SmallVector<ExprRef, 4>;

/// The expressions that a node has directly, with places and the indices of its name.
ExprList expressionsOf(const Expr &e);
ExprList expressionsOf(const Stmt &s);

/// What a statement evaluates, in order. Of a place that it changes, these are the indices.
ExprList valuesOf(const Stmt &s);

/// The indices of a place, the outermost first.
ExprList indicesOf(const Expr &place);

struct Visitor {
  llvm::function_ref<void(const Stmt &)> statement = {};
  llvm::function_ref<void(const Expr &)> expression = {};
  bool entersCalls = false; ///< It also visits the functions that are not inlined.
};

/// Visits each node once, before its parts, in linear time.
void walk(const Expr &e, const Visitor &visitor);
void walk(const Stmt &s, const Visitor &visitor);
void walk(const Unit &unit, const Visitor &visitor);

/// Whether an expression names such a variable.
bool mentions(const Expr &e, llvm::function_ref<bool(const Variable &)> isSought);

/// Whether a statement has such a one among its children at any depth, or is one.
bool contains(const Stmt &s, llvm::function_ref<bool(const Stmt &)> isSought);

/// The outermost statements of a unit.
std::vector<StmtRef> statementsOf(const Unit &unit);

} // namespace tenon::ir

#endif // TENON_IR_CODE_WALK_H
