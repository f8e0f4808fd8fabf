//===- ComponentFormulas.cpp - Functions that are formulas ----------------===//
//
// A function that only computes with single values, and has no ranges, becomes an expression where it is called. So its
// call is a constant if its arguments are, and can stand for the size of an array or pick one channel.
//
//===----------------------------------------------------------------------===//

#include "ComponentElaborator.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// The statements that are left of a block, and what follows that block.
struct ComponentElaborator::Remainder {
  ArrayRef<const ast::Statement *> items;
  size_t outerSymbols = 0; ///< So many symbols stay in scope at its end.
  const Remainder *next = nullptr;
};

/// `value`, but only after `earlier` has been computed. The formula may not need that, and yet the call fails if it
/// fails, and is no constant unless it is one.
DataExprRef ComponentElaborator::after(const DataExprRef &earlier, const DataExprRef &value) const {
  if (!value || earlier->isConstant() || (!value->isConstant() && !mayFail(*earlier)))
    return value;
  return DataTyper::make(DataOp::Conditional, value->type, value->range,
                         {DataTyper::test(DataOp::Equal, earlier, earlier), value, value});
}

DataExprRef ComponentElaborator::formula(const ast::CallExpr &call) {
  const ast::FunctionStatement *function = findFunction(*call.label);
  if (!function || !checkArguments(function->name, function->formals.size(), call.callee.range, call.arguments.size()))
    return nullptr;
  std::vector<Symbol> formals;
  bool good = true;
  // The prefix changes nothing in such a function, but its indices are evaluated like any others.
  std::vector<DataExprRef> operands;
  for (const ast::LabelPart &part : call.label->parts)
    if (isDataIndex(part))
      good &= operands.emplace_back(typer.type(*part.index.low)) != nullptr;
  for (const auto &[argument, formal] : zip(call.arguments, function->formals)) {
    std::optional<DataType> type = typeIn(*function, formal.type);
    DataExprRef value = type ? typer.typeAs(*argument, *type, "parameter '" + formal.name.name + "'") : nullptr;
    good &= operands.emplace_back(value) != nullptr;
    formals.push_back({formal.name.name, formal.name.range, 0, value, type.value_or(DataType()), true, false});
  }
  std::optional<DataType> result = typeIn(*function, function->result);
  if (!good || !result || !canInline(*function, call.callee))
    return nullptr;
  DataExprRef value;
  {
    FunctionScope within(*this, *function);
    SaveAndRestore deferred(typer.defersFailures, true);
    SaveAndRestore whole(prelude, static_cast<Prelude *>(nullptr));
    for (const Symbol &formal : formals)
      addSymbol(formal);
    value = evaluate({function->body->items}, *function, *result);
  }
  for (const DataExprRef &operand : reverse(operands))
    value = after(operand, value);
  if (!value)
    return nullptr;
  value = DataTyper::placed(value, call.range);
  return keep(value, result->kind == DataType::Kind::Int ? typer.rangeOf(*value, std::nullopt) : *result);
}

/// What follows an `if` follows each of its branches.
DataExprRef ComponentElaborator::evaluate(const ast::IfStatement &statement, const Remainder &rest,
                                          const ast::FunctionStatement &function, const DataType &result) {
  auto follow = [&](const ast::Statement *const &branch) {
    SaveAndRestore before(symbols);
    return evaluate(branch ? Remainder{branch, symbols.size(), &rest} : rest, function, result);
  };
  std::vector<DataExprRef> conditions, values;
  for (const ast::IfStatement::Branch &branch : statement.branches) {
    conditions.push_back(typer.condition(*branch.condition, "the condition of 'if'"));
    values.push_back(follow(branch.body));
  }
  DataExprRef value = follow(statement.otherwise);
  for (size_t i = conditions.size(); i-- > 0;)
    value = typer.conditional(conditions[i], values[i], value, statement.range);
  return value;
}

/// The value that an assignment gives to a name of the function, which stands for that value from then on.
DataExprRef ComponentElaborator::evaluate(const ast::SimpleStatement &step) {
  const Symbol *symbol = findSymbol(step.target->parts.front().name);
  if (step.target->parts.size() > 1) // It has no parts, which checkFunction() reports.
    return nullptr;
  size_t position = symbol - symbols.data();
  Symbol old = *symbol;
  DataExprRef value =
      step.value ? typer.type(*step.value, &old.type) : DataTyper::constantInt(DynamicAPInt(1), step.opRange);
  if (value && step.op)
    value = typer.binary(*step.op, step.opRange, old.value, value);
  return symbols[position].value = typer.convert(value, old.type, "variable '" + old.name + "'");
}

/// The value that the statements return, from the values of the names in scope.
DataExprRef ComponentElaborator::evaluate(const Remainder &statements, const ast::FunctionStatement &function,
                                          const DataType &result) {
  if (statements.items.empty()) {
    symbols.resize(statements.outerSymbols);
    // checkFunction() reports a missing `return`.
    return statements.next ? evaluate(*statements.next, function, result) : nullptr;
  }
  if (++inlined; !checkInlined(function.name.range))
    return nullptr;
  const ast::Statement &first = *statements.items.front();
  Remainder rest{statements.items.drop_front(), statements.outerSymbols, statements.next};
  if (const auto *block = dyn_cast<ast::BlockStatement>(&first))
    return evaluate({block->items, symbols.size(), &rest}, function, result);
  if (const auto *returned = dyn_cast<ast::ReturnStatement>(&first))
    return returned->value ? typer.typeAs(*returned->value, result, "the result of '" + function.name.name + "'")
                           : nullptr;
  if (const auto *conditional = dyn_cast<ast::IfStatement>(&first))
    return evaluate(*conditional, rest, function, result);
  std::vector<DataExprRef> computed;
  if (const auto *step = dyn_cast<ast::StepStatement>(&first))
    computed.push_back(evaluate(step->step));
  if (const auto *declare = dyn_cast<ast::DeclareStatement>(&first))
    for (const ast::Declarator &item : declare->declaration.items) {
      std::optional<DataType> type = declaredType(declare->declaration, item);
      if (!computed.emplace_back(type ? typer.typeAs(*item.initial, *type, "variable '" + item.name.name + "'")
                                      : nullptr))
        return nullptr;
      addSymbol({item.name.name, item.name.range, 0, computed.back(), *type, true, false});
    }
  if (is_contained(computed, nullptr))
    return nullptr;
  DataExprRef value = evaluate(rest, function, result);
  for (const DataExprRef &earlier : reverse(computed))
    value = after(earlier, value);
  return value;
}

} // namespace tenon
