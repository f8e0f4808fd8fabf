//===- UnionQuantifiers.cpp - Quantifiers over a union of sorted sets -----===//
//
// Building `a | b` takes far longer than iterating over both sets, so `forall [x: a | b]` becomes two quantifiers. But
// a quantifier short-circuits, so the order of the members matters if its body raises an error for one of them. Only in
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

/// Appends the operands of a nested union to `operands`. Returns false unless all are sorted sets with the member type
/// `member`.
bool collectUnionOperands(const ExprRef &set, DataType member, SmallVectorImpl<ExprRef> &operands) {
  if (!set->type.isSortedSet() || set->type.element() != member)
    return false;
  if (set->op == Op::Union)
    return collectUnionOperands(set->operands[0], member, operands) &&
           collectUnionOperands(set->operands[1], member, operands);
  operands.push_back(markCannotFail(set));
  return true;
}

/// Replaces each expression `s[position]`, the current member in a quantifier over a sorted set, by `replacement`.
class MemberReplacer final : public Rewriter {
public:
  MemberReplacer(const Variable &old, ExprRef other) : position(old), replacement(std::move(other)) {}

  ExprRef rewriteExpr(const ExprRef &e) override {
    if (isMemberAt(*e, position))
      return replacement;
    return rewriteCache.getOrCompute(e, [&] { return rewriteParts(e); });
  }

private:
  const Variable &position;
  ExprRef replacement;
  RewriteCache rewriteCache;
};

class UnionQuantifierSplitter final : public Rewriter {
public:
  ExprRef rewriteExpr(const ExprRef &e) override {
    if (e->constant)
      return e;
    return rewriteCache.getOrCompute(e, [&] {
      ExprRef result = rewriteParts(e);
      if ((e->op == Op::Forall || e->op == Op::Exists) && !result->constant && e->variable->isOrderIndependent)
        result = splitQuantifier(result);
      return result;
    });
  }

private:
  /// Returns a quantifier over `set`, one operand of the union that `whole` ranges over. Its body is `finish` applied
  /// to the body of `whole`.
  static ExprRef quantifierOverOperand(const ExprRef &set, Op binder, const Expr &whole,
                                       function_ref<ExprRef(const ExprRef &)> finish) {
    ExprRef span = binary(Op::Span, number(0), binary(Op::Subtract, sizeOf(set), number(1)));
    std::shared_ptr<Variable> position = newVariable({}, memberType(*span), Storage::Bound);
    position->isOrderIndependent = true;
    ExprRef member = make({Op::Element, set->type.element(), {set, variableExpr(position)}, whole.range});
    ExprRef condition = MemberReplacer(*whole.variable, member).rewriteExpr(whole.operands[1]);
    return make({binder, DataType::boolean(), {span, finish(condition)}, whole.range, position});
  }

  static ExprRef splitQuantifier(const ExprRef &e) {
    ExprRef set;
    bool hasAccesses = false; // Race detection needs to know at which member a quantifier stops.
    walk(e->operand(1), {.expression = [&](const Expr &part) {
           hasAccesses |= part.op == Op::RecordAccess;
           if (isMemberAt(part, *e->variable))
             set = part.operands[0];
         }});
    SmallVector<ExprRef, 4> operands;
    if (!set || set->op != Op::Union || hasAccesses || !set->type.isSortedSet() ||
        !collectUnionOperands(set, set->type.element(), operands))
      return e;

    auto succeeds = [](const ExprRef &condition) { return make({Op::Succeeds, DataType::boolean(), {condition}}); };
    ExprRef isSafe = boolLiteral(true), value = boolLiteral(e->op == Op::Forall);
    for (const ExprRef &operand : operands) {
      if (e->operand(1).mayFail)
        isSafe = bothOf(isSafe, quantifierOverOperand(operand, Op::Forall, *e, succeeds));
      ExprRef part = quantifierOverOperand(operand, e->op, *e, markCannotFail);
      value = e->op == Op::Forall ? bothOf(value, part) : eitherOf(value, part);
    }
    return withSourceRange(conditionalOf(isSafe, value, e), e->range);
  }

  RewriteCache rewriteCache;
};

} // namespace

void splitUnionQuantifiers(Unit &unit) {
  UnionQuantifierSplitter().run(unit);
}

} // namespace tenon::ir
