//===- tenon/IR/Code/Interpreter.h - Evaluating constant expressions ------===//

#ifndef TENON_IR_CODE_INTERPRETER_H
#define TENON_IR_CODE_INTERPRETER_H

#include "tenon/IR/Code/Stmt.h"

#include "llvm/ADT/STLFunctionalExtras.h"

namespace tenon::ir {

/// The largest exponent or shift distance that is evaluated in a constant.
constexpr int64_t MaxConstantExponent = 1 << 18;

/// Computes Expr::constant from the operands' attributes. Also evaluates quantifiers, aggregates and calls of functions
/// of Function::Form::Formula, for at most 2^18 iterations and statements. Returns null if the expression needs the
/// value of a variable, or fails.
ConstantRef constantOf(const Expr &e);

/// Evaluates an expression where a constant is required. Unlike constantOf(), also runs pure functions with statements.
ConstantRef computeConstant(const Expr &e);

/// Visits the possible values of a domain that has a capacityOf(), in order, until `visit` returns false.
void forEachPossibleValue(const Expr &domain, llvm::function_ref<bool(const ExprRef &)> visit);

/// Returns the condition that `domain` contains `value`, which comes from forEachPossibleValue(). The condition
/// contains `domain` itself, and so evaluates it again.
ExprRef isInDomain(const ExprRef &value, const ExprRef &domain);

} // namespace tenon::ir

#endif // TENON_IR_CODE_INTERPRETER_H
