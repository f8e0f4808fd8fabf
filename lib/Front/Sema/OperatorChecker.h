//===- OperatorChecker.h - Type checking of operators ---------------------===//

#ifndef TENON_LIB_FRONT_SEMA_OPERATORCHECKER_H
#define TENON_LIB_FRONT_SEMA_OPERATORCHECKER_H

#include "tenon/Front/Syntax/AstExpr.h"
#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Cursor.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Type-checks operators and builds their nodes. If an operand is null, so is the result.
struct OperatorChecker {
  /// Converts a value implicitly to `wanted`, or reports an error. `what` names the destination in the message, as in
  /// "variable 'x'". `isNeeded` only selects the wording: "has to be of type" instead of "is of type".
  ir::ExprRef convert(const ir::ExprRef &e, DataType wanted, const llvm::Twine &what, bool isNeeded = false) const;
  /// Checks `int(e)`, `real(e)` or `bits[N](e)`.
  ir::ExprRef cast(const ir::ExprRef &e, DataType wanted, llvm::SMRange range) const;
  ir::ExprRef unary(ast::UnaryOperator op, const ir::ExprRef &operand, llvm::SMRange range) const;
  /// Checks any binary operator except `in`. `where` is the range of the operator.
  ir::ExprRef binary(ast::BinaryOperator op, llvm::SMRange where, ir::ExprRef a, ir::ExprRef b) const;
  ir::ExprRef conditional(const ir::ExprRef &condition, ir::ExprRef a, ir::ExprRef b, llvm::SMRange range) const;
  /// Requires a set or a list. `user` names the construct that needs it, for messages.
  ir::ExprRef requireSetOrList(const ir::ExprRef &e, llvm::StringRef user) const;
  ir::ExprRef reject(llvm::SMRange where, const llvm::Twine &message, const llvm::Twine &note = {}) const;

  DiagnosticEngine &diagnostics;
  /// True if the code may be unreachable. A constant failure, such as a division by zero, is then an error at run time
  /// and not at compile time.
  bool defersFailuresToRunTime = false;
  /// True inside a quantifier, where `&&`, `||` and `?:` ignore an operand that a constant makes unreachable
  /// (ir::Expr::foldsShortCircuit).
  bool skipsRuledOutOperands = false;

private:
  bool convertToCommonType(llvm::SMRange where, llvm::StringRef spelling, ir::ExprRef &a, ir::ExprRef &b) const;
  ir::ExprRef checkContainerOperator(ir::Op op, llvm::SMRange where, ir::ExprRef a, ir::ExprRef b) const;
  ir::ExprRef checkShiftOrPower(ir::Op op, llvm::SMRange where, const ir::ExprRef &a, ir::ExprRef count) const;
  ir::ExprRef checkSameTypeOperator(ir::Op op, llvm::SMRange where, const ir::ExprRef &a, const ir::ExprRef &b) const;
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_OPERATORCHECKER_H
