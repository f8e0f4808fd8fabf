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

using MemberCode = function_ref<StmtRef(const ExprRef &)>;

/// Generates the loop that computes a list or a sorted set member by member. The generated statements cannot fail,
/// because the operator's operands and precondition are checked before them.
class Accumulator {
public:
  Accumulator(const Expr &e, ExprRef sorts)
      : e(e), sorts(std::move(sorts)), result(temporary("members", e.type, e.range)) {}

  ExprRef run();

private:
  StmtRef becomes(const ExprRef &value) const {
    return simple(Stmt::Kind::Store, e.range, result, withoutFailure(value));
  }
  StmtRef onlyIf(const ExprRef &condition, const StmtRef &code) const {
    return ifElse(e.range, withoutFailure(condition), code, block(e.range));
  }
  StmtRef forEachValue(const ExprRef &domain, MemberCode body) const;
  StmtRef forEachMember(const ExprRef &set, MemberCode body) const;
  StmtRef forEachPart(const Expr &set, MemberCode body) const;
  StmtRef insert(const ExprRef &member) const;
  StmtRef takeSubset() const;
  std::vector<StmtRef> statements() const;

  const Expr &e;
  ExprRef sorts, result;
};

} // namespace

StmtRef Accumulator::forEachValue(const ExprRef &domain, MemberCode body) const {
  Values values{domain->op == Op::Span
                    ? withOperands(domain, {withoutFailure(domain->operands[0]), withoutFailure(domain->operands[1])})
                    : withoutFailure(domain)};
  ExprRef value = temporary("member", values.type(), e.range);
  return forEach(Loop{values, value->variable, nullptr}, body(value), e.range,
                 {.isWithinStep = true, .storage = Storage::Temporary});
}

/// If `set` is computed from parts, as a union, a literal or a comprehension is, returns code that runs `body` for the
/// members of each part. Otherwise returns null. The set is never built, so a member may be visited several times.
StmtRef Accumulator::forEachPart(const Expr &set, MemberCode body) const {
  std::vector<StmtRef> all;
  switch (set.op) {
  case Op::SetOf:
    for (const ExprRef &member : set.operands)
      all.push_back(body(member));
    return block(e.range, std::move(all));
  case Op::Union:
    return block(e.range, {forEachMember(set.operands[0], body), forEachMember(set.operands[1], body)});
  case Op::Then:
    return forEachMember(set.operands[1], body);
  case Op::Conditional:
    return ifElse(e.range, withoutFailure(set.operands[0]), forEachMember(set.operands[1], body),
                  forEachMember(set.operands[2], body));
  case Op::Collect:
    return forEachValue(set.operands[0], [&](const ExprRef &value) {
      return forEachMember(substitute(set.operands[1], {{set.variable.get(), value}}), body);
    });
  default:
    return nullptr;
  }
}

StmtRef Accumulator::forEachMember(const ExprRef &set, MemberCode body) const {
  if (set->constant && *set->constant == set->type.leastValue())
    return block(e.range);
  StmtRef parts = set->constant ? nullptr : forEachPart(*set, body);
  return parts ? parts : forEachValue(set, body);
}

StmtRef Accumulator::insert(const ExprRef &member) const {
  return becomes(withMemberChanged(result, converted(member, e.type.element()), /*adds=*/true, sorts));
}

/// Returns code that builds the subset of a sorted set that a bit mask selects. The last member has the lowest bit, so
/// that subsets are numbered as they are for a `set<T>`.
StmtRef Accumulator::takeSubset() const {
  const ExprRef &set = e.operands[0], &mask = e.operands[1];
  ExprRef last = binary(Op::Subtract, storedLengthOf(set), number(1));
  return forEachValue(binary(Op::Span, number(0), last), [&](const ExprRef &place) {
    ExprRef bit = number(0);
    for (uint32_t later : seq(set->type.size()))
      bit = conditionalOf(binary(Op::Equal, binary(Op::Subtract, last, place), number(later)),
                          binary(Op::Remainder, binary(Op::Divide, mask, number(int64_t(1) << later)), number(2)), bit);
    return onlyIf(binary(Op::Equal, bit, number(1)), becomes(withAppended(result, itemAt(set, place))));
  });
}

static const Expr &valueWithin(const Expr &e) {
  return e.op == Op::Sure || e.op == Op::Then ? valueWithin(*e.operands.back()) : e;
}

/// Returns true if the body of a comprehension over a sorted set yields either nothing or the current member, as in
/// `set [x:s if c] (x)`.
static bool onlyFilters(const Expr &wrapped, const Expr &whole) {
  const Expr &part = valueWithin(wrapped);
  if (part.constant)
    return *part.constant == part.type.leastValue();
  if (part.op == Op::Conditional)
    return onlyFilters(part.operand(1), whole) && onlyFilters(part.operand(2), whole);
  if (part.op != Op::SetOf || part.operands.size() != 1)
    return false;
  const Expr &member = valueWithin(part.operand(0));
  return member.op == Op::Element && member.operand(0).type.isSortedSet() &&
         member.operand(0).type.element() == whole.type.element() && member.operand(1).op == Op::Variable &&
         member.operand(1).variable == whole.variable && whole.variable->isOrderIndependent;
}

std::vector<StmtRef> Accumulator::statements() const {
  StmtRef empty = becomes(leastOf(e.type));
  auto inserts = [&](const ExprRef &member) { return insert(member); };
  // Filtering a sorted set keeps the members in order, so they can simply be appended.
  if (e.op == Op::Collect && onlyFilters(e.operand(1), e))
    return {empty, forEachPart(e, [&](const ExprRef &member) { return becomes(withAppended(result, member)); })};
  if (e.op == Op::SetOf || e.op == Op::Collect)
    return {empty, forEachPart(e, inserts)};
  const ExprRef &a = e.operands.front(), &b = e.operands.back();
  switch (e.op) {
  case Op::Union:
    return {becomes(withCapacityOf(e.type, a)), forEachMember(b, inserts)};
  case Op::Difference:
    return {becomes(withCapacityOf(e.type, a)), forEachMember(b, [&](const ExprRef &member) {
              return becomes(withMemberChanged(result, member, /*adds=*/false, sorts));
            })};
  case Op::Intersection:
    return {empty, forEachValue(a, [&](const ExprRef &member) {
              return onlyIf(hasItem(b, member), becomes(withAppended(result, member)));
            })};
  case Op::Subset:
    return {empty, takeSubset()};
  default:
    assert(e.op == Op::Convert && "the other operators need no loop");
    return {empty, forEachValue(a, inserts)};
  }
}

ExprRef Accumulator::run() {
  return withoutFailure(make(Expr{
      .op = Op::Do, .type = e.type, .operands = {result}, .range = e.range, .body = block(e.range, statements())}));
}

ExprRef buildByMembers(const Expr &e, const ExprRef &sorts) {
  return Accumulator(e, sorts).run();
}

} // namespace tenon::ir
