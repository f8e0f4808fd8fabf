//===- ConditionFunctions.cpp - Calls in conditions as expressions --------===//

#include "DataValues.h"
#include "ObserverElaborator.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {
namespace {

/// Runs a function on expressions. Its variables stand among those of the typer's quantifiers.
class ConditionCall {
public:
  ConditionCall(const UnboundConstraint &callee, DataTyper &typer, size_t &statements, DiagnosticEngine &diagnostics)
      : callee(callee), function(*callee.function), typer(typer), statements(statements), diagnostics(diagnostics) {}

  DataExprRef run(ArrayRef<DataExprRef> arguments) {
    SaveAndRestore unseen(typer.quantified, {});
    SaveAndRestore deferred(typer.defersFailures, true);
    for (auto [formal, value] : zip(function.formals, arguments))
      declare(formal.name, value);
    return run(Rest{function.body->items});
  }

private:
  /// The statements that are left of a block, the number of variables outside of it, and what follows it.
  struct Rest {
    ArrayRef<const ast::Statement *> items;
    size_t variables = 0;
    const Rest *next = nullptr;
  };

  /// Notes that the call fails unless the value can be computed, and fits.
  void check(const DataExprRef &value, const DataType &type) {
    isGood = bothOf(isGood, dependingOn(value, typer.isWithin(value, type)));
  }

  bool declare(const ast::Identifier &name, const DataExprRef &value) {
    if (!value)
      return false;
    types.resize(typer.quantified.size());
    check(value, types.emplace_back(callee.types.at(&name)));
    typer.quantified.push_back({name.name, {value}});
    return true;
  }

  DataExprRef assigned(const ast::SimpleStatement &step, const DataExprRef &old, const DataType &type) {
    using Ast = ast::BinaryOperator;
    if (type.isSet() && step.value && (step.op == Ast::Add || step.op == Ast::Subtract)) {
      DataExprRef member = typer.typeAs(*step.value, *type.named->setOf, "a member of this set");
      if (!member)
        return nullptr;
      DataExprRef fits = typer.isWithin(member, *type.named->setOf), position = typer.positionOf(member, type);
      isGood = bothOf(isGood, dependingOn(member, step.op == Ast::Add ? fits : truthValue(true)));
      std::vector<DataExprRef> flags = scalarsOf(old);
      for (auto [i, flag] : enumerate(flags))
        flag = choiceOf(bothOf(fits, typer.compute(DataOp::Equal, position, numberValue(int64_t(i)))),
                        truthValue(step.op == Ast::Add), flag);
      return fromScalars(type, std::move(flags));
    }
    DataExprRef value = step.value ? typer.type(*step.value, &type) : numberValue(1);
    return typer.convert(value && step.op ? typer.binary(*step.op, step.opRange, old, value) : value, type,
                         "this variable");
  }

  bool assign(const ast::SimpleStatement &step) {
    ast::Identifier root{step.target->parts.front().name, step.target->range};
    auto variable = find_if(reverse(typer.quantified), [&](const auto &one) { return one.first == root.name; });
    if (variable == typer.quantified.rend())
      return false;
    size_t number = &*variable - typer.quantified.data();
    std::vector<ast::PathStep> steps;
    for (const ast::LabelPart &part : step.target->parts.drop_front())
      steps.push_back({part.range, {part.name, part.range}, part.index.high ? nullptr : part.index.low});
    DataType type = types[number];
    DataExprRef whole = variable->second.constant, old = typer.partOf(whole, ast::PathExpr(root.range, root, steps));
    std::vector<DataTyper::Part> parts = typer.partsAt(type, steps, root);
    DataExprRef value = old ? assigned(step, old, type) : nullptr;
    if (!value)
      return false;
    check(dependingOn(old, value), type);
    std::vector<DataExprRef> scalars = scalarsOf(whole);
    for (const DataTyper::Part &part : parts)
      for (auto [scalar, fresh] : zip(drop_begin(scalars, part.offset), scalarsOf(value)))
        scalar = choiceOf(part.condition, fresh, scalar);
    typer.quantified[number].second.constant = fromScalars(whole->type, std::move(scalars));
    return true;
  }

  /// What follows an `if` follows each of its branches.
  DataExprRef branch(const ast::IfStatement &statement, size_t first, const Rest &rest) {
    auto follow = [&](const ast::Statement *const &body) {
      SaveAndRestore values(typer.quantified);
      SaveAndRestore declared(types);
      SaveAndRestore checks(isGood);
      return run(body ? Rest{body, typer.quantified.size(), &rest} : rest);
    };
    if (first == statement.branches.size())
      return follow(statement.otherwise);
    DataExprRef condition = typer.condition(*statement.branches[first].condition, "the condition of 'if'");
    if (condition && isSurely(false, condition))
      return branch(statement, first + 1, rest);
    DataExprRef taken = condition ? follow(statement.branches[first].body) : nullptr;
    if (!taken || isSurely(true, condition))
      return taken;
    DataExprRef other = branch(statement, first + 1, rest);
    return other ? choiceOf(condition, taken, other) : nullptr;
  }

  DataExprRef run(Rest rest) {
    constexpr size_t MaxStatements = 100'000;
    while (!rest.items.empty() && ++statements <= MaxStatements) {
      const ast::Statement *first = std::exchange(rest.items, rest.items.drop_front()).front();
      if (const auto *block = dyn_cast<ast::BlockStatement>(first))
        return run(Rest{block->items, typer.quantified.size(), &rest});
      if (const auto *choice = dyn_cast<ast::IfStatement>(first))
        return branch(*choice, 0, rest);
      if (const auto *returned = dyn_cast<ast::ReturnStatement>(first); returned && returned->value) {
        const DataType &type = callee.types.at(&function.name);
        DataExprRef value = typer.typeAs(*returned->value, type, "the result of '" + function.name.name + "'");
        return value ? providedThat(bothOf(isGood, typer.isWithin(value, type)), value,
                                    "a value in a function is out of range")
                     : nullptr;
      }
      if (const auto *simple = dyn_cast<ast::StepStatement>(first); simple && !assign(simple->step))
        return nullptr;
      if (const auto *declared = dyn_cast<ast::DeclareStatement>(first))
        for (const ast::Declarator &item : declared->declaration.items)
          if (!item.initial ||
              !declare(item.name, typer.initializer(*item.initial, callee.types.at(&item.name), item.name.name)))
            return nullptr;
    }
    typer.quantified.resize(rest.variables);
    if (statements > MaxStatements)
      diagnostics.error(function.name.range,
                        "the calls of this condition expand to more than " + Twine(MaxStatements) + " statements");
    else if (!rest.next)
      diagnostics.error(function.name.range, "'" + function.name.name + "' can reach its end without a `return`");
    else
      return run(*rest.next);
    return nullptr;
  }

  const UnboundConstraint &callee;
  const ast::FunctionStatement &function;
  DataTyper &typer;
  size_t &statements;
  DiagnosticEngine &diagnostics;
  std::vector<DataType> types; ///< As the variables are declared.
  DataExprRef isGood = truthValue(true);
};

} // namespace

DataExprRef callInCondition(const ast::CallExpr &call, const UnboundConstraint *&current, DataTyper &typer,
                            size_t &statements, DiagnosticEngine &diagnostics) {
  if (const Expression *body = current->macros.lookup(&call))
    return typer.macro(call, *body);
  const UnboundConstraint *callee = current->callees.lookup(call.callee.name).get();
  if (!callee || callee->function->formals.size() != call.arguments.size()) // The analysis has reported it.
    return nullptr;
  std::vector<DataExprRef> values;
  for (auto [argument, formal] : zip(call.arguments, callee->function->formals))
    if (!values.emplace_back(
            typer.typeAs(*argument, callee->types.at(&formal.name), "parameter '" + formal.name.name + "'")))
      return nullptr;
  SaveAndRestore within(current, callee);
  DataExprRef value = ConditionCall(*callee, typer, statements, diagnostics).run(values);
  return value ? DataTyper::placed(value, call.range) : nullptr;
}

} // namespace tenon
