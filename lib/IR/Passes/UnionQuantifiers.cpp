//===- UnionQuantifiers.cpp - Quantifiers over a union of sorted sets -----===//
//
// Building `a | b` takes far longer than iterating over both sets, so `forall [x: a | b]` becomes two quantifiers. But a
// quantifier short-circuits, so the order of the members matters if its body raises an error for one of them. Only in
// that case is the union still built.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"
#include "RewriteCache.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon::ir {

namespace {

bool isMemberAt(const Expr &e, const Variable &position) {
  return e.op == Op::Element && e.operand(1).op == Op::Variable && e.operand(1).variable.get() == &position;
}

/// Appends the operands of a nested union to `operands`. Returns false unless all are sorted sets with the member type `member`.
bool addOperands(const ExprRef &set, DataType member, SmallVectorImpl<ExprRef> &operands) {
  if (!set->type.isSortedSet() || set->type.element() != member)
    return false;
  if (set->op == Op::Union)
    return addOperands(set->operands[0], member, operands) && addOperands(set->operands[1], member, operands);
  operands.push_back(withoutFailure(set));
  return true;
}

/// Replaces each expression `s[position]`, the current member in a quantifier over a sorted set, by `replacement`.
class MemberExchange final : public Rewriter {
public:
  MemberExchange(const Variable &old, ExprRef other) : position(old), member(std::move(other)) {}

  ExprRef expression(const ExprRef &e) override {
    if (isMemberAt(*e, position))
      return member;
    return done.getOrCompute(e, [&] { return rewriteParts(e); });
  }

private:
  const Variable &position;
  ExprRef member;
  RewriteCache done;
};

class QuantifierDivision final : public Rewriter {
public:
  ExprRef expression(const ExprRef &e) override {
    if (e->constant)
      return e;
    return done.getOrCompute(e, [&] {
      ExprRef result = rewriteParts(e);
      if ((e->op == Op::Forall || e->op == Op::Exists) && !result->constant && e->variable->isOrderIndependent)
        result = divided(result);
      return result;
    });
  }

private:
  /// Returns a quantifier over `set`, one operand of the union that `whole` ranges over. Its body is `finish` applied to the
  /// body of `whole`.
  static ExprRef over(const ExprRef &set, Op binder, const Expr &whole, function_ref<ExprRef(const ExprRef &)> finish) {
    ExprRef span = binary(Op::Span, number(0), binary(Op::Subtract, sizeOf(set), number(1)));
    std::shared_ptr<Variable> position = newVariable({}, memberType(*span), Storage::Bound);
    position->isOrderIndependent = true;
    ExprRef member = make({Op::Element, set->type.element(), {set, use(position)}, whole.range});
    ExprRef condition = MemberExchange(*whole.variable, member).expression(whole.operands[1]);
    return make({binder, DataType::boolean(), {span, finish(condition)}, whole.range, position});
  }

  static ExprRef divided(const ExprRef &e) {
    ExprRef set;
    bool hasAccesses = false; // Race detection needs to know at which member a quantifier stops.
    walk(e->operand(1), {.expression = [&](const Expr &part) {
           hasAccesses |= part.op == Op::Touch;
           if (isMemberAt(part, *e->variable))
             set = part.operands[0];
         }});
    SmallVector<ExprRef, 4> operands;
    if (!set || set->op != Op::Union || hasAccesses || !set->type.isSortedSet() ||
        !addOperands(set, set->type.element(), operands))
      return e;

    auto succeeds = [](const ExprRef &condition) { return make({Op::Succeeds, DataType::boolean(), {condition}}); };
    ExprRef isSafe = truth(true), value = truth(e->op == Op::Forall);
    for (const ExprRef &operand : operands) {
      if (e->operand(1).mayFail)
        isSafe = bothOf(isSafe, over(operand, Op::Forall, *e, succeeds));
      ExprRef part = over(operand, e->op, *e, withoutFailure);
      value = e->op == Op::Forall ? bothOf(value, part) : eitherOf(value, part);
    }
    return withSourceRange(conditionalOf(isSafe, value, e), e->range);
  }

  RewriteCache done;
};

} // namespace

void splitUnionQuantifiers(Unit &unit) {
  QuantifierDivision().run(unit);
}

} // namespace tenon::ir
