//===- tenon/IR/Code/Interpreter.h - The values of constants --------------===//

#ifndef TENON_IR_CODE_INTERPRETER_H
#define TENON_IR_CODE_INTERPRETER_H

#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// A power or a shift is computed only up to this exponent.
constexpr int64_t MaxConstantExponent = 1 << 18;

/// The attribute Expr::constant, from those of the parts. It runs binders and formulas until they need a variable, for
/// at most 2^18 rounds and statements. It is null if the expression is no constant, or fails.
ConstantRef constantOf(const Expr &e);

/// The value where a constant is needed. It also runs pure functions that are no formulas.
ConstantRef computeConstant(const Expr &e);

/// Visits the values that a domain with a capacityOf() can have, in order, until `visit` returns false.
void forEachCandidate(const Expr &domain, llvm::function_ref<bool(const ExprRef &)> visit);

/// The condition that a domain has such a value. It evaluates the domain again.
ExprRef isInDomain(const ExprRef &value, const ExprRef &domain);

} // namespace tenon::ir

#endif // TENON_IR_CODE_INTERPRETER_H
