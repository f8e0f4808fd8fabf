//===- ContainerLowering.cpp - Containers as records and arrays -----------===//
//
// Each operator on lists, sorted sets, options and unions is replaced by its expansion. Its failure condition is tested
// once before it, not for each slot.
//
// Unused slots get a fixed value, so that equal values have equal bits.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"
#include "RewriteCache.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon::ir {

namespace {

bool hasMultiMemberSortedSet(DataType type) {
  return type.maxSortedSetCapacity() > 1;
}

bool dropsResultWithUnusedSlots(const Stmt &s) {
  return s.kind == Kind::Invoke && !s.target && s.signature->result.value_or(DataType()).mayHaveUnusedSlots();
}

bool readsShared(const Expr &e) {
  return e.effects.has(Effects::ReadsShared);
}

/// Returns true if a message with a long list is received into an array element, as in `c?a[i]`, and should go through
/// a temporary, because an element is not a set of whole arrays. Returns false if an index both reads shared variables
/// and may fail, since such an index would be evaluated before the synchronization.
bool receivesLongListIntoElement(const Stmt &s) {
  if ((s.kind != Kind::Receive && s.kind != Kind::Invoke) || !containsLongSequence(s.target->type))
    return false;
  ExprList indices = indicesOf(*s.target);
  return !indices.empty() &&
         none_of(indices, [](const ExprRef &index) { return index->mayFail && readsShared(*index); });
}

/// Wraps a value in NeedsOrder, which tells the symmetry proof that the order within its sorted sets matters.
ExprRef markNeedsOrder(const ExprRef &value) {
  return hasMultiMemberSortedSet(value->type) && !value->constant
             ? withSourceRange(
                   conditionalOf(make({Op::NeedsOrder, DataType::boolean()}), value, literalNearestZero(value->type)),
                   value->range)
             : value;
}

/// Clears Variable::isOrderIndependent on the index of a `forall` or `exists` whose body may fail. Such a quantifier
/// short-circuits, so the order of the members decides whether it reaches the failure.
ExprRef keepOrderIfBodyMayFail(const ExprRef &e) {
  if ((e->op != Op::Forall && e->op != Op::Exists) || !e->variable->isOrderIndependent || !e->operand(1).mayFail)
    return e;
  Expr copy = *e;
  copy.variable = newVariable(e->variable->name, e->variable->type, Storage::Bound);
  copy.operands[1] = substitute(e->operands[1], {{e->variable.get(), variableExpr(copy.variable)}});
  return make(std::move(copy));
}

/// Wraps sorted sets in NeedsOrder where their order matters: where they are read at a specific position (as by `first`
/// and `for`), are inside records compared with `<`, or become part of a label.
class OrderMarking final : public Rewriter {
public:
  ExprRef rewriteExpr(const ExprRef &e) override {
    if (e->constant)
      return e;
    return rewriteCache.getOrCompute(e, [&] {
      ExprRef result = rewriteParts(keepOrderIfBodyMayFail(e));
      if (is_contained({Op::Element, Op::Subset, Op::Permutation}, e->op) && e->operand(0).type.isSortedSet() &&
          !(e->operand(1).op == Op::Variable && e->operand(1).variable->isOrderIndependent))
        result = withOperands(result, {markNeedsOrder(result->operands[0]), result->operands[1]});
      if (isComparison(e->op) && e->op > Op::NotEqual && !e->operand(0).type.isContainer())
        result = withOperands(result, {markNeedsOrder(result->operands[0]), markNeedsOrder(result->operands[1])});
      return result;
    });
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (!s->isSynchronization() && s->kind != Kind::Reply)
      return rewriteParts(s);
    Stmt marked = *rewriteParts(s);
    for (ExprRef &operand : marked.operands)
      operand = markNeedsOrder(operand);
    return make(std::move(marked));
  }

private:
  RewriteCache rewriteCache;
};

class ContainerLowering final : public Rewriter {
public:
  ExprRef rewriteExpr(const ExprRef &e) override {
    if (e->constant || (e->operands.empty() && !e->body))
      return foldIfConstant(e);
    return rewriteCache.getOrCompute(e, [&] { return withSourceRange(lower(e), e->range); });
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    Stmt own = *s;
    if (dropsResultWithUnusedSlots(
            *s)) // An unused result is still part of the call's label, so it must be received and checked.
      own.target = newTemporaryExpr("result", s->signature->result.value_or(DataType()), s->range);
    if (!own.target || s->kind == Kind::Declare)
      return rewriteParts(s);
    ExprRef exists = boolLiteral(true), isValue = boolLiteral(true);
    own.target = expandPlace(own.target, exists);
    if (s->kind == Kind::Receive && isSharedPlace(*s->target) && !exists->constant)
      return receiveIntoPart(*s);
    if ((s->kind == Kind::Insert || s->kind == Kind::Remove) && s->target->type.isSequence())
      own = *assign(own.target, withMemberChanged(own.target, s->value(), s->kind == Kind::Insert, keepsSorted),
                    s->range);
    std::vector<StmtRef> parts;
    StmtRef delivery;
    if (receivesLongListIntoElement(own)) {
      ExprRef message = newTemporaryExpr("message", storedType(*own.target), own.target->range);
      ExprRef element = withIndicesSaved(std::exchange(own.target, message), readsShared, parts);
      delivery = rewriteParts(assign(element, message, s->range));
    }
    // The environment could send or return arbitrary scalars, so assume that the received value is well formed.
    if (s->kind == Kind::Receive || s->kind == Kind::Invoke)
      for (const ExprRef &part : own.target->op == Op::Tuple ? ArrayRef(own.target->operands) : ArrayRef(own.target))
        if (part->type.mayHaveUnusedSlots())
          isValue = bothOf(isValue, isWellFormedMessage(withSelfIndicesSaved(part, parts)));
    StmtRef result = rewriteParts(make(std::move(own)));
    if (exists->constant && isValue->constant)
      return result;
    parts.insert(parts.end(),
                 {exists->constant ? nullptr : simpleStmt(Kind::Evaluate, s->range, nullptr, rewriteExpr(exists)),
                  result, delivery,
                  isValue->constant ? nullptr : assumeWellFormedMessage(rewriteExpr(markCannotFail(isValue)))});
    return compoundStmt(isWithinStep ? Kind::Block : Kind::Atomic, s->range, std::move(parts));
  }

private:
  /// Lowers a receive such as `c?list[i]` into a shared container, which the sender may change in the same step. The
  /// indices are evaluated before the message arrives, but the element has to exist only afterward.
  StmtRef receiveIntoPart(Stmt receive) {
    std::vector<StmtRef> parts;
    ExprRef target = mapIndices(receive.target, [&](const ExprRef &index, DataType) {
      if (index->constant)
        return index;
      return parts.emplace_back(assign(newTemporaryExpr("index", DataType(), index->range), index, receive.range))
          ->target;
    });
    receive.target = newTemporaryExpr("message", storedType(*target), receive.target->range);
    parts.push_back(make(receive));
    parts.push_back(assign(target, receive.target, receive.range));
    return rewriteStmt(block(receive.range, std::move(parts)));
  }

  /// Returns an expression that still denotes the same location after a store to `place`. Indices that read the stored
  /// variable, as in `a[a[0]]`, are saved in temporaries by statements that are appended to `stores`.
  ExprRef withSelfIndicesSaved(const ExprRef &place, std::vector<StmtRef> &stores) {
    auto isRoot = [&](const Variable &variable) { return &variable == rootVariableOf(*place); };
    return withIndicesSaved(
        place, [&](const Expr &index) { return mentionsVariable(index, isRoot); }, stores);
  }

  ExprRef withIndicesSaved(const ExprRef &place, function_ref<bool(const Expr &)> mayChange,
                           std::vector<StmtRef> &stores) {
    return mapIndices(place, [&](const ExprRef &index, DataType) {
      if (!mayChange(*index))
        return index;
      ExprRef kept = newTemporaryExpr("index", DataType(), index->range);
      stores.push_back(simpleStmt(Kind::Store, {}, kept, rewriteExpr(markCannotFail(index))));
      return kept;
    });
  }

  static ExprRef preconditionCheckOf(const Expansion &expansion) {
    return expansion.precondition ? conditionalOf(markCannotFail(expansion.precondition), boolLiteral(true),
                                                  failingExpr(DataType::boolean(), expansion.errorMessage))
                                  : boolLiteral(true);
  }

  static ExprRef expandPlace(const ExprRef &place, ExprRef &exists) {
    if (place->op != Op::Element && place->op != Op::Member)
      return place;
    Expr part = *place;
    part.operands.front() = expandPlace(part.operands.front(), exists);
    if (!needsExpansion(part))
      return withOperands(place, part.operands);
    Expansion expansion = expansionOf(part);
    exists = afterEvaluating(exists, preconditionCheckOf(expansion));
    return withSourceRange(expansion.value, place->range);
  }

  /// Expands `==` or `!=` on values that contain lists or sorted sets. Where KeepsSorted holds, two sets are compared
  /// slot by slot, and otherwise by inclusion and size.
  ExprRef equalityOf(const Expr &e) const {
    const ExprRef &a = e.operands[0], &b = e.operands[1];
    ExprRef same = areEqualByParts(a, b);
    if (a->type.isSortedSet() && hasMultiMemberSortedSet(a->type))
      same = conditionalOf(keepsSorted, same,
                           bothOf(binary(Op::LessEqual, b, a), binary(Op::Equal, sizeOf(a), sizeOf(b))));
    return e.op == Op::Equal ? same : negation(same);
  }

  Expansion expansionIfNeeded(const Expr &e) const {
    if ((e.op == Op::Equal || e.op == Op::NotEqual) && containsSequence(e.operand(0).type))
      return {equalityOf(e)};
    return needsExpansion(e) ? expansionOf(e, keepsSorted) : Expansion();
  }

  ExprRef lower(const ExprRef &e) {
    if (e->op == Op::Let) // At this stage, a Let can come only from the expansion of a container operation.
      return rewriteExpr(substitute(e->operands[1], {{e->variable.get(), e->operands[0]}}));
    Expansion expansion = expansionIfNeeded(*e);
    if (!expansion.value && e->op != Op::UnionOver)
      return rewriteParts(e);
    ExprRef test = preconditionCheckOf(expansion);
    if (e->op == Op::UnionOver && e->mayFail)
      test = make({Op::Sum, {}, {e->operands[0], afterEvaluating(e->operands[1], number(0))}, {}, e->variable});
    else
      for (const ExprRef &operand : reverse(e->operands))
        test = operand->mayFail ? afterEvaluating(operand, test) : test;
    ExprRef value = markCannotFail(expansion.value ? rewriteExpr(expansion.value) : rewriteParts(e));
    return test->mayFail ? afterEvaluating(rewriteExpr(test), value) : value;
  }

  ExprRef keepsSorted = make({Op::KeepsSorted, DataType::boolean()});
  RewriteCache rewriteCache;
};

} // namespace

bool lowerContainers(Unit &unit, const PassContext &) {
  bool hasAny = false;
  walk(unit,
       {[&](const Stmt &s) { hasAny |= dropsResultWithUnusedSlots(s); },
        [&](const Expr &e) { hasAny |= e.type.mayHaveUnusedSlots() || e.op == Op::UnionOver || needsExpansion(e); }});
  if (hasAny) {
    splitUnionQuantifiers(unit);
    OrderMarking().run(unit);
    ContainerLowering().run(unit);
  }
  return true;
}

} // namespace tenon::ir
