//===- Formulas.h - Expressions that cannot fail --------------------------===//
//
// Builders for IR expressions. The translation from C emits error checks, as for a division by 0, as separate
// statements. So the builders can simplify freely, and drop an operand whenever a constant decides the result.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_FORMULAS_H
#define TENON_LIB_C_LOWER_FORMULAS_H

#include "tenon/IR/Code/Build.h"
#include "tenon/Support/Numbers.h"

namespace tenon::seq::lowering {

using ir::conditionalOf;
using ir::ExprRef;
using ir::number;

/// Returns a version of the expression that cannot fail. Its value is unspecified where the original would fail.
ExprRef asNonFailingExpr(const ExprRef &e);
ExprRef makeBinaryExpr(ir::Op op, const ExprRef &a, const ExprRef &b);
ExprRef sumOf(const ExprRef &a, const ExprRef &b);
ExprRef differenceOf(const ExprRef &a, const ExprRef &b);
ExprRef productOf(const ExprRef &a, const ExprRef &b);

ExprRef isLess(const ExprRef &a, const ExprRef &b);
ExprRef isAtMost(const ExprRef &a, const ExprRef &b);
ExprRef isEqual(const ExprRef &a, const ExprRef &b);
ExprRef isBetween(const ExprRef &value, int64_t low, int64_t high);

ExprRef notOf(const ExprRef &condition);
ExprRef andOf(const ExprRef &a, const ExprRef &b);
ExprRef orOf(const ExprRef &a, const ExprRef &b);

/// Convert between Boolean conditions and the numbers 0 and 1. The translation represents every C value as a number.
ExprRef asNumber(const ExprRef &condition);
ExprRef asCondition(const ExprRef &value);

/// Returns the value of a constant that fits into 64 bits.
std::optional<int64_t> knownValueOf(const ExprRef &e);
/// Returns true if both are the same constant. Either may be null.
bool areSameConstant(const ExprRef &a, const ExprRef &b);

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_FORMULAS_H
