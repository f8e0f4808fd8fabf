//===- OrderReads.cpp - Where an atomic step reads shared variables -------===//
//
// A step that reads shared variables and changes none may be a busy wait, even if it stores other variables. Later
// passes drop reads whose values are unused, and add reads to write part of a variable. So this file adds a ReadMarker,
// which records where the source itself reads shared variables.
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
  return e.op == Op::Remainder && !e.effects.has(Effects::HasCalls) && e.operand(1).constant &&
         e.operand(1).constantInteger() == 1;
}

namespace {

/// Computes the condition under which evaluating some expressions reads a shared variable. The condition may
/// overapproximate.
class SharedReadCondition {
public:
  explicit SharedReadCondition(bool areOwnVariablesStable) : areOwnVariablesStable(areOwnVariablesStable) {}

  ExprRef conditionFor(ArrayRef<ExprRef> values) {
    ExprRef reads = boolLiteral(false);
    for (const ExprRef &value : values)
      if (!reads->isConstantBool(true))
        reads = eitherOf(conditionFor(*value), reads);
    return reads;
  }

private:
  ExprRef conditionFor(const Expr &e) {
    if (e.constant || !e.effects.has(Effects::ReadsShared) || isRemainderByOne(e))
      return boolLiteral(false);
    if (ExprRef reads = conditionCache.lookup(&e))
      return reads;
    ExprRef reads = conditionForOperands(e);
    conditionCache[&e] = reads;
    return reads;
  }

  ExprRef conditionForOperands(const Expr &e) {
    // For a function with steps of its own, only the arguments count here, since its body gets its own ReadMarker
    // statements.
    if (e.variable || (e.function && e.function->form() == Function::Form::SharedReadsAreSteps))
      return boolLiteral(true);
    if (!is_contained({Op::And, Op::Or, Op::Conditional}, e.op) || !canEvaluateEarly(e.operand(0)))
      return conditionFor(expressionsOf(e));
    ExprRef first = withCallsAsDo(e.operands.front());
    ExprRef second = conditionFor(e.operand(1));
    if (e.op == Op::Conditional)
      return conditionalOf(first, second, conditionFor(e.operand(2)));
    return bothOf(e.op == Op::And ? first : negation(first), second);
  }

  /// Returns true if a condition can safely be evaluated before its statement.
  bool canEvaluateEarly(const Expr &condition) const {
    return condition.constant || (areOwnVariablesStable && !condition.mayFail &&
                                  !condition.effects.has(Effects::ReadsShared | Effects::HasCalls));
  }

  bool areOwnVariablesStable;
  DenseMap<const Expr *, ExprRef> conditionCache;
};

} // namespace

StmtRef readMarkerFor(ArrayRef<ExprRef> values) {
  bool acts = any_of(values, [](const ExprRef &value) { return value->effects.has(Effects::HasSideEffects); });
  ExprRef reads = SharedReadCondition(!acts).conditionFor(values);
  return reads->isConstantBool(false) ? nullptr : simpleStmt(Kind::ReadMarker, {}, nullptr, reads);
}

} // namespace tenon::ir
