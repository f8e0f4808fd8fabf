//===- Formulas.cpp - Expressions that cannot fail ------------------------===//

#include "Formulas.h"

namespace tenon::seq::lowering {

ExprRef withoutFailure(const ExprRef &e) {
  return e->mayFail ? ir::make(ir::Expr{ir::Op::Sure, e->type, {e}}) : ir::folded(e);
}

ExprRef compute(ir::Op op, const ExprRef &a, const ExprRef &b) {
  if ((op == ir::Op::Equal || op == ir::Op::NotEqual) && a->op == ir::Op::ToInt && knownValueOf(b) == 0)
    return op == ir::Op::Equal ? notOf(a->operands.front()) : a->operands.front();
  return withoutFailure(ir::binary(op, a, b));
}

/// Moves constants to the right and folds them, so that an object's base address cancels out of an index.
ExprRef sumOf(const ExprRef &a, const ExprRef &b) {
  if (a->constant && !b->constant)
    return sumOf(b, a);
  if (a->op == ir::Op::Add && a->operand(1).constant && b->constant)
    return sumOf(a->operands[0], sumOf(a->operands[1], b));
  return knownValueOf(b) == 0 ? a : compute(ir::Op::Add, a, b);
}

ExprRef differenceOf(const ExprRef &a, const ExprRef &b) {
  return b->constant ? sumOf(a, number(-b->number())) : compute(ir::Op::Subtract, a, b);
}

ExprRef productOf(const ExprRef &a, const ExprRef &b) {
  return knownValueOf(b) == 1 ? a : compute(ir::Op::Multiply, a, b);
}

ExprRef isLess(const ExprRef &a, const ExprRef &b) {
  return compute(ir::Op::Less, a, b);
}

ExprRef isAtMost(const ExprRef &a, const ExprRef &b) {
  return compute(ir::Op::LessEqual, a, b);
}

ExprRef isEqual(const ExprRef &a, const ExprRef &b) {
  return compute(ir::Op::Equal, a, b);
}

ExprRef isBetween(const ExprRef &value, int64_t low, int64_t high) {
  return andOf(isAtMost(number(low), value), isAtMost(value, number(high)));
}

ExprRef notOf(const ExprRef &condition) {
  return ir::folded(ir::negation(condition));
}

ExprRef andOf(const ExprRef &a, const ExprRef &b) {
  return b->isConstantBool(false) ? b : ir::bothOf(a, b);
}

ExprRef orOf(const ExprRef &a, const ExprRef &b) {
  return b->isConstantBool(true) ? b : ir::eitherOf(a, b);
}

ExprRef asNumber(const ExprRef &condition) {
  return ir::folded(ir::ordinalOf(condition));
}

ExprRef asCondition(const ExprRef &value) {
  return compute(ir::Op::NotEqual, value, number(0));
}

std::optional<int64_t> knownValueOf(const ExprRef &e) {
  if (!e->constant || e->number() < INT64_MIN || e->number() > INT64_MAX)
    return std::nullopt;
  return static_cast<int64_t>(e->number());
}

bool areSameConstant(const ExprRef &a, const ExprRef &b) {
  return a && b && a->constant && b->constant && a->number() == b->number();
}

} // namespace tenon::seq::lowering
