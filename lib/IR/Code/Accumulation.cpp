//===- Accumulation.cpp - Building containers in a loop -------------------===//
//
// Union, difference and similar operators become statements that update a temporary one member at a time.
//
//===----------------------------------------------------------------------===//

#include "Sequences.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Cursor.h"
#include "tenon/IR/Code/Rewriter.h"

using namespace llvm;

namespace tenon::ir {

namespace {

using MemberCodeBuilder = function_ref<StmtRef(const ExprRef &)>;

/// Generates the loop that computes a list or a sorted set member by member. The generated statements cannot fail,
/// because the operator's operands and precondition are checked before them.
class ContainerLoopBuilder {
public:
  ContainerLoopBuilder(const Expr &e, ExprRef sorts)
      : operation(e), keepsSorted(std::move(sorts)), result(newTemporaryExpr("members", e.type, e.range)) {}

  ExprRef run();

private:
  StmtRef assignResult(const ExprRef &value) const {
    return simpleStmt(Stmt::Kind::Store, operation.range, result, markCannotFail(value));
  }
  StmtRef onlyIf(const ExprRef &condition, const StmtRef &code) const {
    return ifElse(operation.range, markCannotFail(condition), code, block(operation.range));
  }
  StmtRef forEachValue(const ExprRef &domain, MemberCodeBuilder body) const;
  StmtRef forEachMember(const ExprRef &set, MemberCodeBuilder body) const;
  StmtRef forEachMemberOfParts(const Expr &set, MemberCodeBuilder body) const;
  StmtRef insertIntoResult(const ExprRef &member) const;
  StmtRef buildSubset() const;
  std::vector<StmtRef> buildStatements() const;

  const Expr &operation;
  ExprRef keepsSorted, result;
};

} // namespace

StmtRef ContainerLoopBuilder::forEachValue(const ExprRef &domain, MemberCodeBuilder body) const {
  IterationDomain values{domain->op == Op::Span ? withOperands(domain, {markCannotFail(domain->operands[0]),
                                                                        markCannotFail(domain->operands[1])})
                                                : markCannotFail(domain)};
  ExprRef value = newTemporaryExpr("member", values.valueType(), operation.range);
  return forEach(LoopIndex{values, value->variable, nullptr}, body(value), operation.range,
                 {.isWithinStep = true, .cursorStorage = Storage::Temporary});
}

/// If `set` is computed from parts, as a union, a literal or a comprehension is, returns code that runs `body` for the
/// members of each part. Otherwise returns null. The set is never built, so a member may be visited several times.
StmtRef ContainerLoopBuilder::forEachMemberOfParts(const Expr &set, MemberCodeBuilder body) const {
  std::vector<StmtRef> all;
  switch (set.op) {
  case Op::SetOf:
    for (const ExprRef &member : set.operands)
      all.push_back(body(member));
    return block(operation.range, std::move(all));
  case Op::Union:
    return block(operation.range, {forEachMember(set.operands[0], body), forEachMember(set.operands[1], body)});
  case Op::AfterEvaluating:
    return forEachMember(set.operands[1], body);
  case Op::Conditional:
    return ifElse(operation.range, markCannotFail(set.operands[0]), forEachMember(set.operands[1], body),
                  forEachMember(set.operands[2], body));
  case Op::UnionOver:
    return forEachValue(set.operands[0], [&](const ExprRef &value) {
      return forEachMember(substitute(set.operands[1], {{set.variable.get(), value}}), body);
    });
  default:
    return nullptr;
  }
}

StmtRef ContainerLoopBuilder::forEachMember(const ExprRef &set, MemberCodeBuilder body) const {
  if (set->constant && *set->constant == set->type.valueNearestZero())
    return block(operation.range);
  StmtRef parts = set->constant ? nullptr : forEachMemberOfParts(*set, body);
  return parts ? parts : forEachValue(set, body);
}

StmtRef ContainerLoopBuilder::insertIntoResult(const ExprRef &member) const {
  return assignResult(
      withMemberChanged(result, converted(member, operation.type.element()), /*adds=*/true, keepsSorted));
}

/// Returns code that builds the subset of a sorted set that a bit mask selects. The last member has the lowest bit, so
/// that subsets are numbered as they are for a `set<T>`.
StmtRef ContainerLoopBuilder::buildSubset() const {
  const ExprRef &set = operation.operands[0], &mask = operation.operands[1];
  ExprRef last = binary(Op::Subtract, storedLengthOf(set), number(1));
  return forEachValue(binary(Op::Span, number(0), last), [&](const ExprRef &place) {
    ExprRef bit = number(0);
    for (uint32_t later : seq(set->type.size()))
      bit = conditionalOf(binary(Op::Equal, binary(Op::Subtract, last, place), number(later)),
                          binary(Op::Remainder, binary(Op::Divide, mask, number(int64_t(1) << later)), number(2)), bit);
    return onlyIf(binary(Op::Equal, bit, number(1)), assignResult(withAppended(result, itemAt(set, place))));
  });
}

static const Expr &stripFailureWrappers(const Expr &e) {
  return e.op == Op::CannotFail || e.op == Op::AfterEvaluating ? stripFailureWrappers(*e.operands.back()) : e;
}

/// Returns true if the body of a comprehension over a sorted set yields either nothing or the current member, as in
/// `set [x:s if c] (x)`.
static bool isPureFilter(const Expr &wrapped, const Expr &whole) {
  const Expr &part = stripFailureWrappers(wrapped);
  if (part.constant)
    return *part.constant == part.type.valueNearestZero();
  if (part.op == Op::Conditional)
    return isPureFilter(part.operand(1), whole) && isPureFilter(part.operand(2), whole);
  if (part.op != Op::SetOf || part.operands.size() != 1)
    return false;
  const Expr &member = stripFailureWrappers(part.operand(0));
  return member.op == Op::Element && member.operand(0).type.isSortedSet() &&
         member.operand(0).type.element() == whole.type.element() && member.operand(1).op == Op::Variable &&
         member.operand(1).variable == whole.variable && whole.variable->isOrderIndependent;
}

std::vector<StmtRef> ContainerLoopBuilder::buildStatements() const {
  StmtRef empty = assignResult(literalNearestZero(operation.type));
  auto inserts = [&](const ExprRef &member) { return insertIntoResult(member); };
  // Filtering a sorted set keeps the members in order, so they can simply be appended.
  if (operation.op == Op::UnionOver && isPureFilter(operation.operand(1), operation))
    return {empty, forEachMemberOfParts(
                       operation, [&](const ExprRef &member) { return assignResult(withAppended(result, member)); })};
  if (operation.op == Op::SetOf || operation.op == Op::UnionOver)
    return {empty, forEachMemberOfParts(operation, inserts)};
  const ExprRef &a = operation.operands.front(), &b = operation.operands.back();
  switch (operation.op) {
  case Op::Union:
    return {assignResult(withCapacityOf(operation.type, a)), forEachMember(b, inserts)};
  case Op::Difference:
    return {assignResult(withCapacityOf(operation.type, a)), forEachMember(b, [&](const ExprRef &member) {
              return assignResult(withMemberChanged(result, member, /*adds=*/false, keepsSorted));
            })};
  case Op::Intersection:
    return {empty, forEachValue(a, [&](const ExprRef &member) {
              return onlyIf(hasItem(b, member), assignResult(withAppended(result, member)));
            })};
  case Op::Subset:
    return {empty, buildSubset()};
  default:
    assert(operation.op == Op::Convert && "the other operators need no loop");
    return {empty, forEachValue(a, inserts)};
  }
}

ExprRef ContainerLoopBuilder::run() {
  return markCannotFail(make(Expr{.op = Op::Do,
                                  .type = operation.type,
                                  .operands = {result},
                                  .range = operation.range,
                                  .body = block(operation.range, buildStatements())}));
}

ExprRef expandToMemberLoop(const Expr &e, const ExprRef &sorts) {
  return ContainerLoopBuilder(e, sorts).run();
}

} // namespace tenon::ir
