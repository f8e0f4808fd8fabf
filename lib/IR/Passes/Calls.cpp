//===- Calls.cpp - Arguments and results ----------------------------------===//
//
// An argument replaces its parameter if it cannot fail and neither of them changes during the call. Any other argument
// is assigned as part of the function's first step. A `return` becomes an assignment and a jump.
//
// An `int` in the state would make finite data infinite. So a generated `int` variable gets the range of the values
// stored in it, which is known once the arguments have been substituted.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

/// Returns the smallest range that contains all ints that `body` returns, or `declared` if there is no such range.
static DataType returnedType(const Stmt &body, DataType declared) {
  std::optional<Interval> all;
  bool isUnbounded = declared != DataType() || contains(body, [&](const Stmt &s) {
                       if (s.kind != Kind::Return || s.operands.empty())
                         return false;
                       const std::optional<Interval> &own = s.value()->bounds;
                       all = all && own ? Interval{std::min(all->low, own->low), std::max(all->high, own->high)} : own;
                       return !own;
                     });
  return isUnbounded ? declared : all ? DataType::range(all->low, all->high) : DataType::zeroBasedRange(1);
}

namespace {

/// Lowers the `return` statements of one call. Those of nested calls have already been lowered.
class ReturnLowering final : public Rewriter {
public:
  ReturnLowering(Stmt call, DataType type, bool isOneStep) : call(std::move(call)), resultType(type) {
    isWithinStep = isOneStep;
  }

  ExprRef rewriteExpr(const ExprRef &e) override { return e; }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (returnsValue(*s))
      return lowerReturn(s->value(), s->range);
    if (s->kind == Kind::FunctionBody)
      return s;
    if (s->kind != Kind::Synchronized || isUnderLock || isWithinStep || !contains(*s, returnsValue))
      return rewriteParts(s);
    // For a `return` inside `synchronized`, keep the result in a scratch variable until the outermost lock is released.
    ExprRef kept = newScratchExpr(returnedType(*s, resultType), call.function->range);
    StmtRef handOver = atomic(s->range, {lowerReturn(kept, s->range)}, "returns the value");
    SaveAndRestore result(call.target, kept);
    SaveAndRestore under(isUnderLock, true);
    return withChildren(s, {rewriteStmt(s->children.front()), handOver});
  }

private:
  static bool returnsValue(const Stmt &s) { return s.kind == Kind::Return && !s.operands.empty(); }

  StmtRef lowerReturn(const ExprRef &value, SMRange range) const {
    // Check the value against the function's result type, even if the target's type is wider or there is no target.
    bool fits = call.target && (storedType(*call.target) == resultType || isKnownToFit(*value, resultType));
    return compoundStmt(
        isWithinStep || (fits && !call.isInExpression && !isUnderLock) ? Kind::Block : Kind::Atomic, range,
        {fits ? nullptr : assign(newTemporaryExpr(call.function->name, resultType, range), value, range),
         call.target ? assign(call.target, value, range) : nullptr, compoundStmt(Kind::Return, range)});
  }

  Stmt call;
  DataType resultType;
  bool isUnderLock = false;
};

class CallLowering final : public Rewriter {
public:
  explicit CallLowering(const Unit &unit) : offersOperations(!unit.operations.empty()) {}

  ExprRef rewriteExpr(const ExprRef &e) override {
    if (!e->effects.has(Effects::HasCalls))
      return substitute(e, substitution);
    if (e->op != Op::Do)
      return rewriteParts(e);
    SaveAndRestore within(isWithinStep, true);
    Expr copy = *e;
    copy.body = rewriteStmt(e->body);
    copy.operands = {rewriteExpr(e->operands.front())};
    return make(std::move(copy));
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (s->kind == Kind::Call)
      return lower(*s);
    if (s->kind == Kind::Test) { // A Test runs its children before its condition.
      StmtRef before = s->children.empty() ? nullptr : rewriteStmt(s->children.front());
      return withChildren(rewriteParts(withChildren(s, {})), {before});
    }
    bool defines =
        s->kind == Kind::Pick || (s->kind == Kind::Assign && rootVariableOf(*s->target)->storage == Storage::Scratch);
    if (ExprRef value = defines ? rewriteExpr(s->value()) : nullptr; value && value->type == DataType())
      narrowIntVariable(s->target, storedType(*value));
    return rewriteParts(s);
  }

  /// The substitution to apply: arguments for the parameters of the calls being lowered, and range-typed replacements
  /// for generated `int` variables.
  Bindings substitution;

private:
  void narrowIntVariable(const ExprRef &place, DataType type) {
    const Variable &old = *place->variable;
    if (old.type == DataType() && type != DataType())
      substitution[&old] = variableExpr(newVariable(old.name, type, old.storage, old.range));
  }

  bool canSubstituteArgument(const Variable &parameter, const Expr &argument, const Stmt &body) const {
    if (parameter.storage == Storage::SubstitutedParameter)
      return true;
    if (!parameter.type.isScalar() || parameter.isAssigned || argument.mayFail ||
        !isKnownToFit(argument, parameter.type))
      return false;
    return argument.constant || !mentionsVariable(argument, [&](const Variable &variable) {
             // The argument must keep its value throughout the call. Between steps, a temporary loses its value, and an
             // operation may change the component's variables. Even within a step, a communication partner may write
             // shared variables.
             if (!isWithinStep &&
                 (variable.storage == Storage::Temporary || (offersOperations && variable.storage == Storage::Own)))
               return true;
             return contains(body, [&](const Stmt &s) {
               return (s.target && rootVariableOf(*s.target) == &variable) ||
                      (variable.storage == Storage::Shared && (s.isSynchronization() || s.usesQueue()));
             });
           });
  }

  StmtRef lower(Stmt call) {
    const Function &function = *call.function;
    for (ExprRef &argument : call.operands)
      argument = rewriteExpr(argument);
    std::vector<StmtRef> stores;
    for (auto [parameter, argument] : zip(function.parameters, call.operands))
      if (!canSubstituteArgument(*parameter, *argument, call.child(0))) {
        stores.push_back(assign(variableExpr(parameter, parameter->range), argument, argument->range));
      } else {
        substitution[parameter.get()] = argument;
        if (argument->mayFail)
          stores.push_back(simpleStmt(Kind::Evaluate, argument->range, nullptr, argument));
      }
    StmtRef body = rewriteStmt(call.children.front());
    for (const VariableRef &parameter : function.parameters)
      substitution.erase(parameter.get());
    if (function.resultType) {
      if (call.isInExpression)
        narrowIntVariable(call.target, returnedType(*body, *function.resultType));
      call.target = call.target ? rewriteExpr(call.target) : nullptr;
      body = ReturnLowering(call, *function.resultType, isWithinStep).rewriteStmt(body);
    }
    bool areConstant =
        stores.empty() && all_of(call.operands, [](const ExprRef &value) { return value->constant != nullptr; });
    StmtRef passing =
        stores.empty() ? nullptr : compoundStmt(isWithinStep ? Kind::Block : Kind::Prelude, call.range, stores);
    body = make(Stmt{.kind = Kind::FunctionBody,
                     .range = function.range,
                     .children = {body},
                     .function = call.function,
                     .runsInPrelude = call.runsInPrelude,
                     .inheritsIdle = call.inheritsIdle});
    return areConstant ? body : compoundStmt(Kind::PassArguments, call.range, {passing, body});
  }

  bool offersOperations;
};

} // namespace

bool passArguments(Unit &unit, const PassContext &) {
  if (!hasStatement(unit, Kind::Call))
    return true;
  Unit old = unit; // Keeps the old variables alive, since the lowering identifies them by address.
  CallLowering lowering(old);
  lowering.run(unit);
  // Substitute again, because a Reset of an `int` variable may have been visited before the assignment that gave it a
  // range.
  substitute(unit, lowering.substitution);
  return true;
}

} // namespace tenon::ir
