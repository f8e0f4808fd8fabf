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

  ExprRef expression(const ExprRef &e) override {
    if (e->op == Op::Variable) {
      ExprRef value = renamed.lookup(e->variable.get());
      return value ? withSourceRange(value, e->range) : e;
    }
    if (e->op == Op::Constant || (e->op == Op::Call && e->constant && e->effects.accesses == 0))
      return folded(e);
    ExprRef result = rewriteParts(e);
    if (e->op != Op::Call || !spend(1, e->range))
      return result;
    return e->function->form() == Function::Form::Formula ? asFormula(*result) : withBody(*result, *e->function);
  }

  StmtRef statement(const StmtRef &s) override {
    if (s->kind == Kind::Declare)
      declare(s->target->variable);
    if (s->kind != Kind::Evaluate || s->value()->op != Op::Call || !spend(1, s->range))
      return rewriteParts(s);
    // If a call is a whole statement, each statement of its function is a step, even if the function only computes a value.
    Function function = *s->value()->function;
    function.effects.kinds |= Effects::HasSteps;
    Stmt copy = *s;
    copy.operands = {withBody(*rewriteParts(s->value()), std::move(function))};
    return make(std::move(copy));
  }

  bool hasFailed() const { return size > MaxSize; }

private:
  static constexpr size_t MaxSize = 100'000;

  /// A continuation: the remaining statements of a block, and what follows that block.
  struct Rest {
    ArrayRef<StmtRef> items;
    const Rest *next = nullptr;
  };
  struct Formula {
    FunctionRef function;
    ExprRef value;
    size_t size = 0;
  };

  bool spend(size_t more, SMRange where) {
    if (!hasFailed() && (size += more) > MaxSize)
      context.diagnostics.error(where, "the functions of " +
                                           (unit.condition ? "this condition" : "'" + unit.name + "'") +
                                           " expand to more than " + Twine(MaxSize) + " statements");
    return !hasFailed();
  }

  VariableRef declare(const VariableRef &variable) {
    renamed.erase(variable.get());
    if (!isWithinStep || variable->storage != Storage::Local)
      return variable;
    auto copy = std::make_shared<Variable>(*variable);
    copy->storage = Storage::Temporary;
    renamed[variable.get()] = use(copy);
    return copy;
  }

  ExprRef withBody(Expr call, Function function) {
    SaveAndRestore within(isWithinStep, isWithinStep || function.form() == Function::Form::Computes);
    Bindings constants;
    for (auto [parameter, argument] : zip(function.parameters, call.operands)) {
      parameter = declare(parameter);
      if (isConstantArgument(*parameter, *argument))
        constants[parameter.get()] = folded(argument);
    }
    call.op = Op::Inlined;
    call.body = substitute(statement(function.body), constants);
    call.function = make(std::move(function));
    return make(std::move(call));
  }

  ExprRef asFormula(const Expr &call) {
    Formula formula = formulas.lookup(call.function.get());
    spend(formula.size, call.range);
    if (!formula.value) {
      SaveAndRestore outer(renamed, Bindings());
      size_t before = size;
      ExprRef value = valueOf({call.function->body}, call.type);
      formulas[call.function.get()] = formula = {call.function, value, size - before};
    }
    ExprRef value = withSourceRange(formula.value, call.range);
    for (size_t i = call.operands.size(); i-- > 0;)
      value = let(call.function->parameters[i], call.operands[i], value);
    return value;
  }

  /// Converts the statements of a function of Function::Form::Formula into the expression that they return. Variables are
  /// replaced by their values, and the code after an `if` is copied into both branches.
  ExprRef valueOf(const Rest &all, DataType type) {
    if (all.items.empty())
      return all.next ? valueOf(*all.next, type) : failure(type);
    const Stmt &s = *all.items.front();
    Rest rest{all.items.drop_front(), all.next};
    if (s.kind == Kind::Block)
      return valueOf({s.children, &rest}, type);
    if (!spend(1, s.range))
      return failure(type);
    if (s.kind == Kind::Return)
      return expression(s.value());
    if (s.kind == Kind::If) {
      auto follow = [&](const StmtRef &branch) {
        SaveAndRestore before(renamed);
        return valueOf({branch, &rest}, type);
      };
      return make({Op::Conditional,
                   type,
                   {expression(s.child(0).value()), follow(s.children[1]), follow(s.children[2])},
                   s.range});
    }
    ExprRef value = expression(s.kind == Kind::Update ? binary(s.op, s.target, s.value()) : s.value());
    renamed[s.target->variable.get()] = value;
    return after(value, valueOf(rest, type));
  }

  const Unit &unit;
  const PassContext &context;
  Bindings renamed;
  DenseMap<const Function *, Formula> formulas;
  size_t size = 0; ///< The number of calls inlined so far, plus the statements that have been converted to expressions.
};

} // namespace

bool inlineCalls(Unit &unit, const PassContext &context) {
  Unit old = unit; // Keeps the old variables alive, since the inliner identifies them by address.
  Inliner inliner(old, context);
  inliner.run(unit);
  return !inliner.hasFailed();
}

} // namespace tenon::ir
