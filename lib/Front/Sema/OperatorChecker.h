//===- OperatorChecker.h - The types that operators take ------------------===//

#ifndef TENON_LIB_FRONT_SEMA_OPERATORCHECKER_H
#define TENON_LIB_FRONT_SEMA_OPERATORCHECKER_H

#include "tenon/Front/Syntax/AstExpr.h"
#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Cursor.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Operands may be null, and then so is the result.
struct OperatorChecker {
  /// `what` names the place in a message, as in "variable 'x'". `isNeeded` says that the place asks for this type, and
  /// has not been declared with it.
  ir::ExprRef convert(const ir::ExprRef &e, DataType wanted, const llvm::Twine &what, bool isNeeded = false) const;
  /// `int(e)`, `real(e)` and `bits[N](e)`.
  ir::ExprRef cast(const ir::ExprRef &e, DataType wanted, llvm::SMRange range) const;
  ir::ExprRef unary(ast::UnaryOperator op, const ir::ExprRef &operand, llvm::SMRange range) const;
  /// Any operator but `in`. The operator of the source stands at `where`.
  ir::ExprRef binary(ast::BinaryOperator op, llvm::SMRange where, ir::ExprRef a, ir::ExprRef b) const;
  ir::ExprRef conditional(const ir::ExprRef &condition, ir::ExprRef a, ir::ExprRef b, llvm::SMRange range) const;
  /// `user` names what needs a set or a list.
  ir::ExprRef asSet(const ir::ExprRef &e, llvm::StringRef user) const;
  ir::ExprRef reject(llvm::SMRange where, const llvm::Twine &message, const llvm::Twine &note = {}) const;

  DiagnosticEngine &diagnostics;
  bool defersFailures = false; ///< As in Situation.
  bool isLazy = false;         ///< As in ir::Expr.

private:
  bool unify(llvm::SMRange where, llvm::StringRef spelling, ir::ExprRef &a, ir::ExprRef &b) const;
  ir::ExprRef onContainers(ir::Op op, llvm::SMRange where, ir::ExprRef a, ir::ExprRef b) const;
  ir::ExprRef counted(ir::Op op, llvm::SMRange where, const ir::ExprRef &a, ir::ExprRef count) const;
  ir::ExprRef onEqualTypes(ir::Op op, llvm::SMRange where, const ir::ExprRef &a, const ir::ExprRef &b) const;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_OPERATORCHECKER_H
