//===- Inline.cpp - Inlining function calls -------------------------------===//
//
// A call of a function of Function::Form::Formula becomes an expression. Any other call gets its own copy of the body,
// with constant arguments substituted. Only inlining shows which declarations run within one atomic step, so this pass
// also turns the variables of those declarations into temporaries.
//
//===----------------------------------------------------------------------===//

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

namespace {

class Inliner final : public Rewriter {
public:
  Inliner(const Unit &unit, const PassContext &context) : unit(unit), context(context) {}

  ExprRef rewriteExpr(const ExprRef &e) override {
    if (e->op == Op::Variable) {
      ExprRef value = substitution.lookup(e->variable.get());
      return value ? withSourceRange(value, e->range) : e;
    }
    if (e->op == Op::Constant || (e->op == Op::Call && e->constant && e->effects.accessCount == 0))
      return foldIfConstant(e);
    ExprRef result = rewriteParts(e);
    if (e->op != Op::Call || !addInlinedSize(1, e->range))
      return result;
    return e->function->form() == Function::Form::Formula ? inlineAsExpression(*result)
                                                          : inlineBody(*result, *e->function);
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (s->kind == Kind::Declare)
      makeTemporaryIfWithinStep(s->target->variable);
    if (s->kind != Kind::Evaluate || s->value()->op != Op::Call || !addInlinedSize(1, s->range))
      return rewriteParts(s);
    // If a call is a whole statement, each statement of its function is a step, even if the function only computes a
    // value.
    Function function = *s->value()->function;
    function.effects.kinds |= Effects::HasSteps;
    Stmt copy = *s;
    copy.operands = {inlineBody(*rewriteParts(s->value()), std::move(function))};
    return make(std::move(copy));
  }

  bool hasFailed() const { return inlinedSize > MaxInlinedSize; }

private:
  static constexpr size_t MaxInlinedSize = 100'000;

  /// A continuation: the remaining statements of a block, and what follows that block.
  struct Continuation {
    ArrayRef<StmtRef> items;
    const Continuation *next = nullptr;
  };
  struct InlinedFormula {
    FunctionRef function;
    ExprRef value;
    size_t size = 0;
  };

  bool addInlinedSize(size_t more, SMRange where) {
    if (!hasFailed() && (inlinedSize += more) > MaxInlinedSize)
      context.diagnostics.error(where, "the functions of " +
                                           (unit.condition ? "this condition" : "'" + unit.name + "'") +
                                           " expand to more than " + Twine(MaxInlinedSize) + " statements");
    return !hasFailed();
  }

  VariableRef makeTemporaryIfWithinStep(const VariableRef &variable) {
    substitution.erase(variable.get());
    if (!isWithinStep || variable->storage != Storage::Local)
      return variable;
    auto copy = std::make_shared<Variable>(*variable);
    copy->storage = Storage::Temporary;
    substitution[variable.get()] = variableExpr(copy);
    return copy;
  }

  ExprRef inlineBody(Expr call, Function function) {
    SaveAndRestore within(isWithinStep, isWithinStep || function.form() == Function::Form::WithinOneStep);
    Bindings constants;
    for (auto [parameter, argument] : zip(function.parameters, call.operands)) {
      parameter = makeTemporaryIfWithinStep(parameter);
      if (isConstantArgument(*parameter, *argument))
        constants[parameter.get()] = foldIfConstant(argument);
    }
    call.op = Op::InlinedCall;
    call.body = substitute(rewriteStmt(function.body), constants);
    call.function = make(std::move(function));
    return make(std::move(call));
  }

  ExprRef inlineAsExpression(const Expr &call) {
    InlinedFormula formula = formulaCache.lookup(call.function.get());
    addInlinedSize(formula.size, call.range);
    if (!formula.value) {
      SaveAndRestore outer(substitution, Bindings());
      size_t before = inlinedSize;
      ExprRef value = returnedExpressionOf({call.function->body}, call.type);
      formulaCache[call.function.get()] = formula = {call.function, value, inlinedSize - before};
    }
    ExprRef value = withSourceRange(formula.value, call.range);
    for (size_t i = call.operands.size(); i-- > 0;)
      value = let(call.function->parameters[i], call.operands[i], value);
    return value;
  }

  /// Converts the statements of a function of Function::Form::Formula into the expression that they return. Variables
  /// are replaced by their values, and the code after an `if` is copied into both branches.
  ExprRef returnedExpressionOf(const Continuation &all, DataType type) {
    if (all.items.empty())
      return all.next ? returnedExpressionOf(*all.next, type) : failingExpr(type);
    const Stmt &s = *all.items.front();
    Continuation rest{all.items.drop_front(), all.next};
    if (s.kind == Kind::Block)
      return returnedExpressionOf({s.children, &rest}, type);
    if (!addInlinedSize(1, s.range))
      return failingExpr(type);
    if (s.kind == Kind::Return)
      return rewriteExpr(s.value());
    if (s.kind == Kind::If) {
      auto follow = [&](const StmtRef &branch) {
        SaveAndRestore before(substitution);
        return returnedExpressionOf({branch, &rest}, type);
      };
      return make({Op::Conditional,
                   type,
                   {rewriteExpr(s.child(0).value()), follow(s.children[1]), follow(s.children[2])},
                   s.range});
    }
    ExprRef value = rewriteExpr(s.kind == Kind::Update ? binary(s.op, s.target, s.value()) : s.value());
    substitution[s.target->variable.get()] = value;
    return afterEvaluating(value, returnedExpressionOf(rest, type));
  }

  const Unit &unit;
  const PassContext &context;
  Bindings substitution;
  DenseMap<const Function *, InlinedFormula> formulaCache;
  size_t inlinedSize =
      0; ///< The number of calls inlined so far, plus the statements that have been converted to expressions.
};

} // namespace

bool inlineCalls(Unit &unit, const PassContext &context) {
  Unit old = unit; // Keeps the old variables alive, since the inliner identifies them by address.
  Inliner inliner(old, context);
  inliner.run(unit);
  return !inliner.hasFailed();
}

} // namespace tenon::ir
