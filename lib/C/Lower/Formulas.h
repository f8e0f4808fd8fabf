//===- Formulas.h - Expressions that cannot fail --------------------------===//
//
// The translation tests for errors in statements of their own. So an operand may be dropped wherever a constant
// decides, and these functions do that.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_LOWER_FORMULAS_H
#define TENON_LIB_C_LOWER_FORMULAS_H

#include "tenon/IR/Code/Build.h"
#include "tenon/Support/Numbers.h"

namespace tenon::seq::lowering {

using ir::choiceOf;
using ir::ExprRef;
using ir::number;

/// The expression without its failure. Its value means nothing where it would have failed.
ExprRef unfailing(const ExprRef &e);
ExprRef compute(ir::Op op, const ExprRef &a, const ExprRef &b);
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

/// All values of C are numbers here. These two undo each other.
ExprRef asNumber(const ExprRef &condition);
ExprRef asCondition(const ExprRef &value);

/// The value of a constant that fits into 64 bits.
std::optional<int64_t> knownValueOf(const ExprRef &e);
/// Either may be null.
bool areSameConstant(const ExprRef &a, const ExprRef &b);

} // namespace tenon::seq::lowering

#endif // TENON_LIB_C_LOWER_FORMULAS_H
