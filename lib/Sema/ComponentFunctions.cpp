//===- ComponentFunctions.cpp - Functions: calls are inlined --------------===//
//
// A function that only computes a value becomes an expression where it is called. The statements of any other stand
// where it is called, or in the prelude of an expression. Passing arguments takes no step.
//
//===----------------------------------------------------------------------===//

#include "ComponentElaborator.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// The statements of inlined functions, in one component.
static constexpr size_t MaxInlined = 20000;

void ComponentElaborator::declareFunctions() {
  for (const ast::Statement *item : definition.items) {
    const auto *function = dyn_cast<ast::FunctionStatement>(item);
    if (!function || function->isOperation)
      continue;
    auto [entry, isNew] = functions.try_emplace(function->name.name, function);
    if (!isNew)
      diagnostics.error(function->name.range, "duplicate function '" + function->name.name + "'")
          .note(entry->second->name.range, "it is defined here already");
    if (!function->result.sizes.empty())
      diagnostics.error(function->result.range, "a function cannot return an array");
  }
}

/// The component's own functions come before those of the file. Within a function, its name means the operation of that
/// name, if there is one.
const ast::FunctionStatement *ComponentElaborator::functionOf(const ast::LabelElement &callee) const {
  StringRef name = callee.parts.back().name;
  bool isInside = active.empty() || analyzer.functions.lookup(active.back()->name.name) != active.back();
  const ast::FunctionStatement *function = callee.parts.size() == 1 && isInside ? functions.lookup(name) : nullptr;
  if (!function)
    function = analyzer.functions.lookup(name);
  return is_contained(active, function) && analyzer.operations.contains(name) ? nullptr : function;
}

const ast::FunctionStatement *ComponentElaborator::findFunction(const ast::LabelElement &callee) {
  const ast::LabelPart &name = callee.parts.back();
  if (const ast::FunctionStatement *function = functionOf(callee)) {
    if (analyzer.functions.lookup(name.name) == function) {
      borrowed.insert(function);
      extend(callee.range);
    }
    return function;
  }
  if (name.kind != ast::LabelPart::Kind::Name)
    diagnostics.error(callee.range, "only a function or an operation can be called, by its name");
  else
    diagnostics.error(name.range, "no function named '" + name.name + "' in component '" + definition.name.name +
                                      "', and nobody offers such an operation" +
                                      suggestion(diagnostics, name.name, functions.keys(), analyzer.functions.keys(),
                                                 analyzer.operations.keys()));
  return nullptr;
}

bool ComponentElaborator::checkArguments(const ast::Identifier &callee, size_t wanted, SMRange where, size_t count) {
  if (count != wanted)
    diagnostics
        .error(where, "'" + callee.name + "' takes " + Twine(wanted) + (wanted == 1 ? " argument" : " arguments") +
                          " and is given " + Twine(count))
        .note(callee.range, "'" + callee.name + "' is defined here");
  return count == wanted;
}

/// False, with an error, if the function is being inlined already.
bool ComponentElaborator::enter(const ast::FunctionStatement &function, const ast::Identifier &where) {
  if (is_contained(active, &function)) {
    diagnostics.error(where.range, "function '" + function.name.name + "' calls itself")
        .note(function.name.range, "functions are inlined, so they cannot be recursive");
    return false;
  }
  if (inlined > MaxInlined) {
    diagnostics.error(where.range, "the functions of '" + definition.name.name + "' expand to more than " +
                                       Twine(MaxInlined) + " statements");
    return false;
  }
  active.push_back(&function);
  return true;
}

/// The expression, if it is a call that takes steps; otherwise null.
const ast::CallExpr *ComponentElaborator::statementCall(const ast::Expr &e) {
  const auto *call = dyn_cast<ast::CallExpr>(&e);
  if (!call || !call->label)
    return nullptr;
  const ast::FunctionStatement *function = functionOf(*call->label);
  return (function ? !isExpression(*function) : isOperation(*call->label)) ? call : nullptr;
}

//===----------------------------------------------------------------------===//
// As statements
//===----------------------------------------------------------------------===//

/// Whether what a function returns fits what takes it.
bool ComponentElaborator::checkResult(const ast::Identifier &callee, const std::optional<DataType> &type, SMRange where,
                                      const DataTarget &target) {
  if (!type) {
    diagnostics.error(where, "'" + callee.name + "' returns no value")
        .note(callee.range, "it is defined here as `void`");
    return false;
  }
  DataType from = type->valueType(), to = target.type.valueType();
  if (from == to || (from == DataType() && to.kind == DataType::Kind::Real && !to.isArray()))
    return true;
  diagnostics
      .error(where, nameOfPlace(target) + " is of type " + toString(target.type) + ", and '" + callee.name +
                        "' returns a value of type " + toString(*type))
      .note(callee.range, "'" + callee.name + "' is defined here");
  return false;
}

ComponentElaborator::Flow ComponentElaborator::invoke(const ast::LabelElement &callee,
                                                      ArrayRef<const ast::Expr *> arguments, SMRange range,
                                                      const DataTarget *result) {
  // The steps of a library function stand where it is called, since people know their call and not its body.
  SaveAndRestore outerCall(ownCall, ownCall.isValid() && analyzer.isInLibrary(range) ? ownCall : range);
  if (isOperation(callee))
    return callOperation(callee, arguments, ownCall, result);
  const ast::FunctionStatement *function = findFunction(callee);
  if (!function)
    return {};
  return callStatement(*function, arguments, range, result,
                       callee.parts.size() > 1 ? casesOf({callee.range, callee.parts.drop_back()}) : prefixes);
}

ComponentElaborator::Flow ComponentElaborator::bodyOf(const ast::FunctionStatement &function, const DataTarget *result,
                                                      bool mustReturn) {
  Call context{&function, result, false};
  calls.push_back(&context);
  if (result == narrowed.first)
    narrowed.second.reset();
  unsigned errors = diagnostics.errorCount();
  Flow body = block(function.body->items, function.body->range);
  calls.pop_back();
  if (mustReturn && function.result.kind != ast::TypeName::Kind::Void && body.completes &&
      diagnostics.errorCount() == errors)
    diagnostics.error(function.name.range, "'" + function.name.name + "' can reach its end without a `return`");
  std::shared_ptr<Statement> call = makeStatement(Statement::Kind::Call, function.range, {body.statement});
  call->callee = function.name.name.str();
  return {call, body.completes || context.returned};
}

ComponentElaborator::Flow ComponentElaborator::callStatement(const ast::FunctionStatement &function,
                                                             ArrayRef<const ast::Expr *> arguments, SMRange range,
                                                             const DataTarget *result, std::vector<LabelCase> owners) {
  ast::Identifier where{function.name.name, range};
  if (!checkArguments(function.name, function.formals.size(), range, arguments.size()))
    return {};
  bool isVoid = function.result.kind == ast::TypeName::Kind::Void;
  if (result) {
    std::optional<DataType> type = isVoid ? std::nullopt : analyzer.resolveType(function.result, typer);
    if ((!type && !isVoid) || !checkResult(function.name, type, range, *result))
      return {};
  }
  // Arguments are evaluated where the call stands.
  std::vector<DataExprRef> values;
  for (const auto &[argument, formal] : zip(arguments, function.formals)) {
    std::optional<DataType> type = analyzer.resolveType(formal.type, typer);
    values.push_back(type ? typer.typeAs(*argument, *type, "parameter '" + formal.name.name + "'") : nullptr);
  }
  if (!enter(function, where))
    return {};
  SaveAndRestore within(prefixes, std::move(owners));
  SaveAndRestore unseen(typer.quantified, {});
  SaveAndRestore own(prelude, static_cast<Prelude *>(nullptr));
  Flow flow = substitutesArguments ? writeOut(function, values, range, result)
                                   : inlineBody(function, values, {}, range, result);
  active.pop_back();
  return flow;
}

ComponentElaborator::Flow ComponentElaborator::inlineBody(const ast::FunctionStatement &function,
                                                          ArrayRef<DataExprRef> values, ArrayRef<bool> substituted,
                                                          SMRange range, const DataTarget *result) {
  SaveAndRestore outerSymbols(symbols);
  SaveAndRestore outerLoops(loops, {});
  symbols.resize(visibleIn(function));
  std::vector<StatementRef> statements;
  if (isIdleCall && !isAtomic)
    statements.push_back(makeStatement(Statement::Kind::Idle, range));
  for (const auto &[i, value, formal] : enumerate(values, function.formals)) {
    std::optional<DataType> type = analyzer.resolveType(formal.type, typer);
    if (type && !substituted.empty() && substituted[i])
      addSymbol({formal.name.name, formal.name.range, 0, value, *type, /*isValue=*/true, false, /*isArgument=*/true});
    else
      statements.push_back(
          makeAssign(addVariable(&formal, formal.name, type, true), value, value ? value->range : range));
  }
  Flow body = bodyOf(function, result, /*mustReturn=*/false);
  statements.push_back(body.statement);
  std::shared_ptr<Statement> call = makeStatement(Statement::Kind::Block, range, std::move(statements));
  if (!values.empty() || isIdleCall)
    call->callee = function.name.name.str();
  return {call, body.completes};
}

/// An argument can stand for its parameter if it cannot fail, and neither of them changes during the call.
bool ComponentElaborator::canSubstitute(const ast::Formal &formal, const DataExpr &value) {
  std::optional<DataType> type = analyzer.resolveType(formal.type, typer);
  if (!type || type->isArray() || type->isCompound() || assigned.contains(formal.name.range.Start.getPointer()))
    return false;
  bool canBeInterrupted = !isAtomic && any_of(definition.items, [](const ast::Statement *item) {
    const auto *function = dyn_cast<ast::FunctionStatement>(item);
    return function && function->isOperation;
  });
  constexpr size_t MaxParts = 256; // Nested calls can double an argument at each level.
  SmallVector<const DataExpr *> parts{&value};
  for (size_t i = 0; i < parts.size(); ++i) {
    const DataExpr &part = *parts[i];
    bool canFail = is_contained({DataOp::Element, DataOp::Divide, DataOp::Remainder}, part.op) &&
                   !part.operands.back()->isConstant();
    if (canFail || parts.size() > MaxParts)
      return false;
    if ((part.op == DataOp::Variable || part.op == DataOp::Element) &&
        (canBeInterrupted || assigned.contains(component.variable(part.variable.variable).range.Start.getPointer())))
      return false;
    for (const DataExprRef &operand : part.operands)
      parts.push_back(operand.get());
  }
  return typer.staysWithin(value, *type);
}

std::function<void()> ComponentElaborator::checkpoint() {
  auto lists = std::tie(component.variables, component.temporaries, component.received, component.reads,
                        component.writes, labels);
  auto sizes = std::apply([](auto &...list) { return std::array{list.size()...}; }, lists);
  return [this, lists, sizes, variablesBefore = variableOf, inlinedBefore = inlined] {
    size_t i = 0;
    std::apply([&](auto &...list) { (list.resize(sizes[i++]), ...); }, lists);
    variableOf = variablesBefore;
    inlined = inlinedBefore;
  };
}

/// Puts the arguments in the place of the parameters where that is possible, so that the call has the actions and steps
/// of its body written out. A first reading with variables finds the mistakes, and what the body assigns. It also
/// counts if the values make a statement illegal, such as `a[k]` behind a test of `k`.
ComponentElaborator::Flow ComponentElaborator::writeOut(const ast::FunctionStatement &function,
                                                        ArrayRef<DataExprRef> values, SMRange range,
                                                        const DataTarget *result) {
  auto withVariables = [&] {
    SaveAndRestore nested(substitutesArguments, false);
    return inlineBody(function, values, {}, range, result);
  };
  std::function<void()> takeBack = checkpoint();
  assigned.clear();
  Flow flow = withVariables();
  if (diagnostics.hasErrors() || is_contained(values, nullptr))
    return flow;
  SmallVector<bool> substituted;
  for (const auto &[value, formal] : zip(values, function.formals))
    substituted.push_back(canSubstitute(formal, *value));
  size_t mark = diagnostics.all().size(), callSites = component.calls.size();
  takeBack();
  flow.statement = inlineBody(function, values, substituted, range, result).statement;
  if (diagnostics.hasErrors()) {
    takeBack();
    flow = withVariables();
  }
  diagnostics.takeSince(mark);
  component.calls.resize(callSites);
  return flow;
}

ComponentElaborator::Flow ComponentElaborator::returns(const ast::ReturnStatement &statement) {
  ++inlined;
  auto jump = std::make_shared<Statement>();
  jump->kind = Statement::Kind::Return;
  jump->range = statement.range;
  if (calls.empty()) {
    if (definition.isAutomaton)
      diagnostics.error(statement.range,
                        "'return' stands outside of any function; the automaton form ends by `-> END`");
    else if (statement.value)
      diagnostics.error(statement.value->range, "a component returns no value");
    return {jump, false};
  }
  Call &call = *calls.back();
  call.returned = true;
  StringRef name = call.function->name.name;
  if (call.function->result.kind == ast::TypeName::Kind::Void) {
    if (statement.value)
      diagnostics.error(statement.value->range, "'" + name + "' is `void` and returns no value")
          .note(call.function->name.range, "it is defined here");
    return {jump, false};
  }
  if (!statement.value) {
    diagnostics.error(statement.range, "'" + name + "' has to return a value here")
        .note(call.function->result.range, "it is defined with this type");
    return {jump, false};
  }
  std::optional<DataType> type = analyzer.resolveType(call.function->result, typer);
  const DataTarget *result = call.result;
  Flow flow = inOrder(statement.range, statement.value, /*isLocal=*/true, [&]() -> Flow {
    DataExprRef value = type ? typer.typeAs(*statement.value, *type, "the result of '" + name + "'") : nullptr;
    if (!value || !result)
      return {jump};
    if (result == narrowed.first)
      narrowed.second = typer.rangeOf(*value, narrowed.second);
    value = typer.convert(value, result->type, nameOfPlace(*result));
    return {
        makeStatement(Statement::Kind::Block, statement.range, {makeAssign(*result, value, statement.range), jump})};
  });
  return {flow.statement, false};
}

/// Every function is read once by itself, so that those nobody calls are checked too.
void ComponentElaborator::checkFunction(const ast::FunctionStatement &function) {
  SaveAndRestore plain(substitutesArguments, false);
  ComponentModel before = component;
  auto variablesBefore = variableOf;
  std::vector<LabelId> labelsBefore = labels;
  SaveAndRestore outerSymbols(symbols);
  symbols.resize(visibleIn(function));
  active.push_back(&function);
  for (const ast::Formal &formal : function.formals)
    addVariable(&formal, formal.name, analyzer.resolveType(formal.type, typer), true);
  bodyOf(function, nullptr, /*mustReturn=*/true);
  active.pop_back();
  component = std::move(before);
  variableOf = std::move(variablesBefore);
  labels = std::move(labelsBefore);
}

//===----------------------------------------------------------------------===//
// As expressions
//===----------------------------------------------------------------------===//

bool ComponentElaborator::isSingleNumber(const ast::TypeName &type) const {
  return type.kind != ast::TypeName::Kind::Void && type.kind != ast::TypeName::Kind::Range &&
         (type.kind != ast::TypeName::Kind::Named ||
          (analyzer.sets.contains(type.name.name) && !analyzer.ranges.contains(type.name.name))) &&
         type.sizes.empty();
}

/// Whether a function computes a value from its parameters and the component's variables, and does nothing else. Ranges
/// are left to statements: going outside of one is something that happens.
bool ComponentElaborator::isExpression(const ast::FunctionStatement &function) {
  auto [entry, isNew] = expressionFunctions.try_emplace(&function, false);
  if (!isNew)
    return entry->second;
  SaveAndRestore outerSymbols(symbols);
  SaveAndRestore unseen(typer.quantified, {});
  symbols.resize(std::min(symbols.size(), visibleIn(function)));
  bool result = isSingleNumber(function.result);
  for (const ast::Formal &formal : function.formals) {
    result &= isSingleNumber(formal.type);
    addSymbol({formal.name.name, formal.name.range, 0, nullptr, {}, /*isValue=*/true});
  }
  active.push_back(&function);
  result = result && isExpression(function.body->items);
  active.pop_back();
  expressionFunctions[&function] = result;
  return result;
}

/// The function's own names are in scope as values.
bool ComponentElaborator::isExpression(ArrayRef<const ast::Statement *> items) {
  // A function that calls itself is reported where it is evaluated.
  auto computes = [&](const ast::Expr *e) {
    const ast::Expr *access = lastAccess(e);
    const auto *call = dyn_cast_or_null<ast::CallExpr>(access);
    return !access || (call && is_contained(active, functionOf(*call->label)));
  };
  return all_of(items, [&](const ast::Statement *item) {
    if (const auto *returned = dyn_cast<ast::ReturnStatement>(item))
      return computes(returned->value);
    if (const auto *block = dyn_cast<ast::BlockStatement>(item))
      return isExpression(block->items);
    if (const auto *conditional = dyn_cast<ast::IfStatement>(item))
      return all_of(conditional->branches,
                    [&](const ast::IfStatement::Branch &branch) {
                      return computes(branch.condition) && isExpression(branch.body);
                    }) &&
             (!conditional->otherwise || isExpression(conditional->otherwise));
    if (const auto *declare = dyn_cast<ast::DeclareStatement>(item))
      return isSingleNumber(declare->declaration.type) &&
             all_of(declare->declaration.items, [&](const ast::Declarator &declarator) {
               bool isValue = declarator.initial && declarator.sizes.empty() && computes(declarator.initial);
               addSymbol({declarator.name.name, declarator.name.range, 0, nullptr, {}, /*isValue=*/true});
               return isValue;
             });
    const auto *step = dyn_cast<ast::StepStatement>(item);
    if (!step || !is_contained({ast::SimpleStatement::Kind::Assign, ast::SimpleStatement::Kind::Step}, step->step.kind))
      return isa<ast::EmptyStatement>(item);
    const ast::LabelElement &target = *step->step.target;
    const Symbol *symbol = target.parts.size() == 1 ? findSymbol(target.parts.front().name) : nullptr;
    return symbol && symbol->isValue && computes(step->step.value);
  });
}

DataExprRef ComponentElaborator::call(const ast::CallExpr &call, DataTyper &) {
  if (statementCall(call))
    return valueOfCall(call);
  const ast::FunctionStatement *function = findFunction(*call.label);
  if (!function || !checkArguments(function->name, function->formals.size(), call.callee.range, call.arguments.size()))
    return nullptr;
  std::vector<Symbol> formals;
  bool good = true;
  for (const auto &[argument, formal] : zip(call.arguments, function->formals)) {
    std::optional<DataType> type = analyzer.resolveType(formal.type, typer);
    DataExprRef value = type ? typer.typeAs(*argument, *type, "parameter '" + formal.name.name + "'") : nullptr;
    good &= value != nullptr;
    formals.push_back({formal.name.name, formal.name.range, 0, value, type.value_or(DataType()), true, false});
  }
  std::optional<DataType> result = analyzer.resolveType(function->result, typer);
  if (!good || !result || !enter(*function, call.callee))
    return nullptr;
  SaveAndRestore unseen(typer.quantified, {});
  std::vector<Symbol> outer = symbols;
  symbols.resize(std::min(symbols.size(), visibleIn(*function)));
  for (const Symbol &formal : formals)
    addSymbol(formal);
  DataExprRef value = evaluate(function->body->items, *function, *result);
  symbols = std::move(outer);
  active.pop_back();
  return value;
}

/// The value that the statements return, from the values of the names in scope. What follows an `if` follows both of
/// its branches.
DataExprRef ComponentElaborator::evaluate(ArrayRef<const ast::Statement *> items,
                                          const ast::FunctionStatement &function, const DataType &result) {
  if (++inlined > MaxInlined) {
    diagnostics.error(function.name.range, "the functions of '" + definition.name.name + "' expand to more than " +
                                               Twine(MaxInlined) + " statements");
    return nullptr;
  }
  if (items.empty())
    return nullptr; // Reported by checkFunction.
  const ast::Statement &first = *items.front();
  ArrayRef<const ast::Statement *> rest = items.drop_front();
  auto continueWith = [&](const ast::Statement *branch) {
    std::vector<const ast::Statement *> all;
    if (branch)
      all.push_back(branch);
    all.insert(all.end(), rest.begin(), rest.end());
    std::vector<Symbol> saved = symbols;
    DataExprRef value = evaluate(all, function, result);
    symbols = std::move(saved);
    return value;
  };
  if (const auto *block = dyn_cast<ast::BlockStatement>(&first)) {
    std::vector<const ast::Statement *> all(block->items.begin(), block->items.end());
    all.insert(all.end(), rest.begin(), rest.end());
    return evaluate(all, function, result);
  }
  if (const auto *returned = dyn_cast<ast::ReturnStatement>(&first))
    return returned->value ? typer.typeAs(*returned->value, result, "the result of '" + function.name.name + "'")
                           : nullptr;
  if (const auto *conditional = dyn_cast<ast::IfStatement>(&first)) {
    std::vector<DataExprRef> conditions, values;
    for (const ast::IfStatement::Branch &branch : conditional->branches) {
      conditions.push_back(typer.condition(*branch.condition, "the condition of 'if'"));
      values.push_back(continueWith(branch.body));
    }
    DataExprRef value = continueWith(conditional->otherwise);
    for (size_t i = conditions.size(); i-- > 0;)
      value = typer.conditional(conditions[i], values[i], value, conditional->range);
    return value;
  }
  if (const auto *declare = dyn_cast<ast::DeclareStatement>(&first)) {
    for (const ast::Declarator &item : declare->declaration.items) {
      std::optional<DataType> type = declaredType(declare->declaration, item);
      DataExprRef value = type ? typer.typeAs(*item.initial, *type, "variable '" + item.name.name + "'") : nullptr;
      if (!value)
        return nullptr;
      addSymbol({item.name.name, item.name.range, 0, value, *type, true, false});
    }
  } else if (const auto *statement = dyn_cast<ast::StepStatement>(&first)) {
    const ast::SimpleStatement &step = statement->step;
    StringRef name = step.target->parts.front().name;
    auto symbol = find_if(reverse(symbols), [&](const Symbol &s) { return s.name == name; });
    if (symbol == symbols.rend() || !symbol->isValue)
      return nullptr;
    DataType type = symbol->type;
    DataExprRef value =
        step.value ? typer.type(*step.value, &type) : DataTyper::constantInt(DynamicAPInt(1), step.opRange);
    if (value && step.op)
      value = typer.binary(*step.op, step.opRange, symbol->value, value);
    value = typer.convert(value, symbol->type, "variable '" + name + "'");
    if (!value)
      return nullptr;
    symbol->value = value;
  }
  return evaluate(rest, function, result);
}

} // namespace tenon
