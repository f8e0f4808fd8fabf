//===- Formulas.cpp - Expressions that cannot fail ------------------------===//

#include "Formulas.h"

namespace tenon::seq::lowering {

ExprRef asNonFailingExpr(const ExprRef &e) {
  return e->mayFail ? ir::make(ir::Expr{ir::Op::CannotFail, e->type, {e}}) : ir::foldIfConstant(e);
}

ExprRef makeBinaryExpr(ir::Op op, const ExprRef &a, const ExprRef &b) {
  if ((op == ir::Op::Equal || op == ir::Op::NotEqual) && a->op == ir::Op::ToInt && knownValueOf(b) == 0)
    return op == ir::Op::Equal ? notOf(a->operands.front()) : a->operands.front();
  return asNonFailingExpr(ir::binary(op, a, b));
}

/// Moves constants to the right and folds them, so that an object's base address cancels out of an index.
ExprRef sumOf(const ExprRef &a, const ExprRef &b) {
  if (a->constant && !b->constant)
    return sumOf(b, a);
  if (a->op == ir::Op::Add && a->operand(1).constant && b->constant)
    return sumOf(a->operands[0], sumOf(a->operands[1], b));
  return knownValueOf(b) == 0 ? a : makeBinaryExpr(ir::Op::Add, a, b);
}

ExprRef differenceOf(const ExprRef &a, const ExprRef &b) {
  return b->constant ? sumOf(a, number(-b->constantInteger())) : makeBinaryExpr(ir::Op::Subtract, a, b);
}

ExprRef productOf(const ExprRef &a, const ExprRef &b) {
  return knownValueOf(b) == 1 ? a : makeBinaryExpr(ir::Op::Multiply, a, b);
}

ExprRef isLess(const ExprRef &a, const ExprRef &b) {
  return makeBinaryExpr(ir::Op::Less, a, b);
}

ExprRef isAtMost(const ExprRef &a, const ExprRef &b) {
  return makeBinaryExpr(ir::Op::LessEqual, a, b);
}

ExprRef isEqual(const ExprRef &a, const ExprRef &b) {
  return makeBinaryExpr(ir::Op::Equal, a, b);
}

ExprRef isBetween(const ExprRef &value, int64_t low, int64_t high) {
  return andOf(isAtMost(number(low), value), isAtMost(value, number(high)));
}

ExprRef notOf(const ExprRef &condition) {
  return ir::foldIfConstant(ir::negation(condition));
}

ExprRef andOf(const ExprRef &a, const ExprRef &b) {
  return b->isConstantBool(false) ? b : ir::bothOf(a, b);
}

ExprRef orOf(const ExprRef &a, const ExprRef &b) {
  return b->isConstantBool(true) ? b : ir::eitherOf(a, b);
}

ExprRef asNumber(const ExprRef &condition) {
  return ir::foldIfConstant(ir::ordinalOf(condition));
}

ExprRef asCondition(const ExprRef &value) {
  return makeBinaryExpr(ir::Op::NotEqual, value, number(0));
}

std::optional<int64_t> knownValueOf(const ExprRef &e) {
  if (!e->constant || e->constantInteger() < INT64_MIN || e->constantInteger() > INT64_MAX)
    return std::nullopt;
  return static_cast<int64_t>(e->constantInteger());
}

bool areSameConstant(const ExprRef &a, const ExprRef &b) {
  return a && b && a->constant && b->constant && a->constantInteger() == b->constantInteger();
}

} // namespace tenon::seq::lowering
