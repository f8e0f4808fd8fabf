//===- OrderReads.cpp - Where an atomic step reads shared variables -------===//
//
// A step that reads shared variables and changes none may be a busy wait, even if it stores other variables. Later passes
// drop reads whose values are unused, and add reads to write part of a variable. So this file adds a ReadMarker, which
// records where the source itself reads shared variables.
//
//===----------------------------------------------------------------------===//

#include "Order.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon::ir {

/// Returns true for `x % 1`, which does not count as a read. So `next = (next + 1) % N` with N = 1 is a plain write,
/// not a busy wait.
static bool isRemainderByOne(const Expr &e) {
  return e.op == Op::Remainder && !e.effects.has(Effects::Calls) && e.operand(1).constant && e.operand(1).number() == 1;
}

namespace {

/// Computes the condition under which evaluating some expressions reads a shared variable. The condition may overapproximate.
class ReadCondition {
public:
  explicit ReadCondition(bool areOwnVariablesStable) : areOwnVariablesStable(areOwnVariablesStable) {}

  ExprRef of(ArrayRef<ExprRef> values) {
    ExprRef reads = truth(false);
    for (const ExprRef &value : values)
      if (!reads->isConstantBool(true))
        reads = eitherOf(of(*value), reads);
    return reads;
  }

private:
  ExprRef of(const Expr &e) {
    if (e.constant || !e.effects.has(Effects::ReadsShared) || isRemainderByOne(e))
      return truth(false);
    if (ExprRef reads = known.lookup(&e))
      return reads;
    ExprRef reads = ofParts(e);
    known[&e] = reads;
    return reads;
  }

  ExprRef ofParts(const Expr &e) {
    // For a function with steps of its own, only the arguments count here, since its body gets its own ReadMarker statements.
    if (e.variable || (e.function && e.function->form() == Function::Form::Reads))
      return truth(true);
    if (!is_contained({Op::And, Op::Or, Op::Conditional}, e.op) || !isKnownBefore(e.operand(0)))
      return of(expressionsOf(e));
    ExprRef first = withCallsAsDo(e.operands.front());
    ExprRef second = of(e.operand(1));
    if (e.op == Op::Conditional)
      return conditionalOf(first, second, of(e.operand(2)));
    return bothOf(e.op == Op::And ? first : negation(first), second);
  }

  /// Returns true if a condition can safely be evaluated before its statement.
  bool isKnownBefore(const Expr &condition) const {
    return condition.constant || (areOwnVariablesStable && !condition.mayFail &&
                                  !condition.effects.has(Effects::ReadsShared | Effects::Calls));
  }

  bool areOwnVariablesStable;
  DenseMap<const Expr *, ExprRef> known;
};

} // namespace

StmtRef readMarkerFor(ArrayRef<ExprRef> values) {
  bool acts = any_of(values, [](const ExprRef &value) { return value->effects.has(Effects::HasSideEffects); });
  ExprRef reads = ReadCondition(!acts).of(values);
  return reads->isConstantBool(false) ? nullptr : simple(Kind::Read, {}, nullptr, reads);
}

} // namespace tenon::ir
