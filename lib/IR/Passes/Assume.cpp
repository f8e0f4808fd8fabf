//===- Assume.cpp - Lowering an `assume` that takes several steps ---------===//
//
// A condition with several shared reads or calls is evaluated in several steps. A stale value from an earlier step must
// not keep its `assume` waiting (docs/semantics.md, assume). But an `assume` that cannot pass must block, or it would
// hide a deadlock. A condition that only reads becomes an Await, which can also test it in one step. A condition with
// side effects whose later steps need earlier values becomes a RetryLoop.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon::ir {

/// Returns true if a condition can turn out false because of a value read in an earlier step. With shared a and b,
/// `a || b` can. `a && b` cannot, since it continues only if `a` was true.
static bool mayFailOnStaleValue(const Expr &condition) {
  if (condition.op == Op::And)
    return any_of(make_pointee_range(condition.operands), mayFailOnStaleValue);
  bool isInBinder = false;
  walk(condition, {.expression = [&](const Expr &e) { isInBinder |= isBinder(e.op) && e.effects.accessCount != 0; }});
  return isInBinder || condition.effects.accessCount > 1;
}

bool retriesOnFalse(const Stmt &assumption) {
  const Expr &condition = *assumption.value();
  return condition.effects.accessCount > 1 && condition.effects.has(Effects::HasSideEffects) &&
         mayFailOnStaleValue(condition);
}

namespace {

class AssumeLowering final : public Rewriter {
public:
  AssumeLowering(const Unit &unit, const PassContext &context)
      : context(context), offersOperations(!unit.operations.empty()) {}

  ExprRef rewriteExpr(const ExprRef &e) override {
    if (isWithinStep || !e->effects.has(Effects::MayWaitOrChoose))
      return e;
    Expr copy = *rewriteParts(e);
    if (e->function)
      copy.function = lowerFunction(e->function);
    return make(std::move(copy));
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (isWithinStep || !s->effects.has(Effects::MayWaitOrChoose))
      return s;
    if (s->kind != Kind::Assume || s->value()->effects.accessCount <= 1)
      return rewriteParts(s);
    const ExprRef &condition = s->value();
    StmtRef test = simpleStmt(Kind::Test, s->range, nullptr, rewriteExpr(condition));
    if (retriesOnFalse(*s))
      return buildRetryLoop(*s, test);
    bool retests = !condition->effects.has(Effects::HasSideEffects) && condition->effects.has(Effects::ReadsShared);
    return compoundStmt(Kind::Await, s->range,
                        {test, retests ? compoundStmt(Kind::Retest, s->range, {assume(condition)}) : nullptr});
  }

private:
  FunctionRef lowerFunction(const FunctionRef &function) {
    if (auto known = loweredFunctions.find(function.get()); known != loweredFunctions.end())
      return known->second.second;
    Function copy = *function;
    copy.body = rewriteStmt(copy.body);
    return (loweredFunctions[function.get()] = {function, make(std::move(copy))}).second;
  }

  bool repeatsWithSameOutcome(const Expr &condition) const {
    Effects effects = condition.effects;
    bool varies =
        effects.has(Effects::MayDifferWhenRepeated) ||
        (effects.has(Effects::ReadsOwnVariable) && (offersOperations || effects.has(Effects::WritesOwnVariable)));
    DenseSet<const Expr *> dropped;
    auto noteDropped = [&](const Stmt &s) {
      if (s.kind == Kind::Evaluate)
        dropped.insert(s.value().get());
    };
    auto noteCall = [&](const Expr &e) {
      if (e.op == Op::Invoke && !dropped.contains(&e))
        varies |= context.ports->operationChangesState(
            context.labels->path(e.name->parts.back().labels.front()).back().text());
    };
    walk(condition, {noteDropped, noteCall, /*entersCalls=*/true});
    return !varies;
  }

  StmtRef buildRetryLoop(const Stmt &s, const StmtRef &test) {
    Stmt result{Kind::RetryLoop, s.range, {test, compoundStmt(Kind::Prelude, s.range), block(s.range)}};
    result.waitsForChange = repeatsWithSameOutcome(*s.value());
    if (!result.waitsForChange)
      context.diagnostics
          .remark(Warning::StuckThread, s.range,
                  "if this `assume` finds its condition false after its first step, it repeats its calls at once, so "
                  "its waiting is no deadlock")
          .note(
              "`check stuckfree` finds a thread that spins for ever; to call only once, keep the result in a variable");
    return make(std::move(result));
  }

  const PassContext &context;
  bool offersOperations;
  /// Maps each function to a pair of itself, which keeps the key alive, and its lowered copy.
  DenseMap<const Function *, std::pair<FunctionRef, FunctionRef>> loweredFunctions;
};

} // namespace

bool lowerAssumptions(Unit &unit, const PassContext &context) {
  AssumeLowering(unit, context).run(unit);
  return true;
}

} // namespace tenon::ir
