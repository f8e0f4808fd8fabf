//===- ComponentFunctions.cpp - Functions: calls are inlined --------------===//
//
// The statements of a function stand where it is called, or in the prelude of an expression, unless the function is a
// formula (ComponentFormulas.cpp). Passing arguments takes no step.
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
  }
}

/// A function of the file sees the constants before it, and those before the component. It gets a parameter of the
/// component only for a name that is none of these. The signature of an operation belongs to the file, too.
ComponentElaborator::FunctionScope::FunctionScope(ComponentElaborator &owner, const ast::FunctionStatement &function)
    : symbols(owner.symbols), quantified(owner.typer.quantified, {}), indices(owner.analyzer.scope, Scope()),
      values(owner.analyzer.environment, Environment()), order(owner.analyzer.order), active(owner.active) {
  Analyzer &analyzer = owner.analyzer;
  owner.symbols.resize(owner.visibleIn(function));
  owner.active.push_back(&function);
  analyzer.order = std::max(analyzer.orders.lookup(&owner.definition), analyzer.functionOrders.lookup(&function));
  bool isOfFile = analyzer.functionOrders.contains(&function) || function.isOperation;
  for (auto [parameter, value] : zip(owner.definition.parameters, owner.component.arguments))
    if (!isOfFile || !analyzer.lookup(analyzer.constants, parameter.name.name)) {
      analyzer.scope.declare({parameter.name.name, parameter.name.range, /*isParameter=*/true});
      analyzer.environment.push_back(value);
    }
}

std::optional<DataType> ComponentElaborator::typeIn(const ast::FunctionStatement &function, const ast::TypeName &type) {
  // A type can call the function whose type it is.
  if (count(active, &function) > 1 && !canInline(function, {function.name.name, type.range}))
    return std::nullopt;
  FunctionScope within(*this, function);
  return analyzer.resolveType(type, typer);
}

const ast::FunctionStatement *ComponentElaborator::innerFunction(StringRef name) const {
  return active.empty() || !analyzer.functionOrders.contains(active.back()) ? functions.lookup(name) : nullptr;
}

/// The component's own functions come before those of the file. Within a function, its name means the operation of that
/// name, if there is one. The library does not see the functions of the file.
const ast::FunctionStatement *ComponentElaborator::functionOf(const ast::LabelElement &callee) const {
  if (callsMutex(callee))
    return nullptr;
  StringRef name = callee.parts.back().name;
  const ast::FunctionStatement *function = callee.parts.size() == 1 ? innerFunction(name) : nullptr;
  if (!function)
    function = analyzer.functions.lookup(name);
  if (function && analyzer.isInLibrary(callee.range) && !analyzer.isInLibrary(function->range))
    return nullptr;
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
  else if (name.name == "min" || name.name == "max")
    diagnostics.error(name.range, "no function named '" + name.name + "' in component '" + definition.name.name + "'")
        .note(Twine("write `a ") + (name.name == "min" ? "<" : ">") + " b ? a : b`, or `" + name.name + " [i:R] (…)`");
  else
    diagnostics.wrongName(
        name.range,
        "no function named '" + name.name + "' in component '" + definition.name.name +
            "', and nobody offers such an operation",
        nearestName(diagnostics, name.name, functions.keys(), analyzer.functions.keys(), analyzer.operations.keys()));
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
bool ComponentElaborator::canInline(const ast::FunctionStatement &function, const ast::Identifier &where) {
  if (is_contained(active, &function)) {
    diagnostics.error(where.range, "function '" + function.name.name + "' calls itself")
        .note(function.name.range, "functions are inlined, so they cannot be recursive");
    return false;
  }
  return checkInlined(where.range);
}

bool ComponentElaborator::checkInlined(SMRange where) {
  if (inlined > MaxInlined)
    diagnostics.error(where, "the functions of '" + definition.name.name + "' expand to more than " +
                                 Twine(MaxInlined) + " statements");
  return inlined <= MaxInlined;
}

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

ComponentElaborator::Flow ComponentElaborator::invoke(const Invocation &call) {
  const ast::LabelElement &callee = call.callee;
  if (callsMutex(callee))
    return callMutex(callee, call.arguments, call.range);
  // The steps of a library function stand where it is called, since people know their call and not its body.
  SaveAndRestore outerCall(ownCall, ownCall.isValid() && analyzer.isInLibrary(call.range) ? ownCall : call.range);
  if (isOperation(callee))
    return callOperation(callee, call.arguments, ownCall, call.result);
  const ast::FunctionStatement *function = findFunction(callee);
  if (!function)
    return {};
  return callStatement(*function, call,
                       callee.parts.size() > 1 ? casesOf({callee.range, callee.parts.drop_back()}, /*isPrefix=*/true)
                                               : prefixes);
}

ComponentElaborator::Flow ComponentElaborator::bodyOf(Call context, bool mustReturn) {
  const ast::FunctionStatement &function = *context.function;
  calls.push_back(&context);
  if (context.result == narrowed.first)
    narrowed.second.reset();
  unsigned errors = diagnostics.errorCount();
  Flow body = block(function.body->items, function.body->range);
  calls.pop_back();
  if (mustReturn && function.result.kind != ast::TypeName::Kind::Void && body.completes &&
      diagnostics.errorCount() == errors)
    diagnostics.error(function.name.range, "'" + function.name.name + "' can reach its end without a `return`");
  std::shared_ptr<Statement> call = makeStatement(Statement::Kind::Call, function.range, {body.statement});
  call->callee = function.name.name.str();
  call->onlyComputes = context.form == CallForm::Reads;
  call->takesIdle = context.takesIdle;
  return {call, body.completes || context.returned};
}

ComponentElaborator::Flow ComponentElaborator::callStatement(const ast::FunctionStatement &function,
                                                             const Invocation &call, std::vector<LabelCase> owners) {
  if (!checkArguments(function.name, function.formals.size(), call.range, call.arguments.size()))
    return {};
  bool isVoid = function.result.kind == ast::TypeName::Kind::Void;
  if (call.result) {
    std::optional<DataType> type = isVoid ? std::nullopt : typeIn(function, function.result);
    if ((!type && !isVoid) || !checkResult(function.name, type, call.range, *call.result))
      return {};
  }
  // Arguments are evaluated where the call stands. They are used at once, unless one of them has an access.
  std::vector<DataExprRef> values;
  bool wasSplit = prelude->isSplit, areUsedAtOnce = accessCount(call.arguments) == 0;
  prelude->isSplit &= !areUsedAtOnce;
  for (const auto &[argument, formal] : zip(call.arguments, function.formals)) {
    std::optional<DataType> type = typeIn(function, formal.type);
    values.push_back(type ? typer.typeAs(*argument, *type, "parameter '" + formal.name.name + "'") : nullptr);
  }
  if (areUsedAtOnce)
    prelude->isSplit = wasSplit;
  if (!canInline(function, {function.name.name, call.range}))
    return {};
  bool becomesAtomic = call.form == CallForm::Computes && !isAtomic;
  if (becomesAtomic)
    sharedInStep.reset();
  SaveAndRestore atomic(isAtomic, isAtomic || becomesAtomic);
  SaveAndRestore reading(followsAccess, call.form == CallForm::Reads);
  SaveAndRestore within(prefixes, std::move(owners));
  SaveAndRestore own(prelude, static_cast<Prelude *>(nullptr));
  Flow flow = substitutesArguments ? writeOut(function, call, values) : inlineBody(function, call, values, {});
  return {becomesAtomic ? makeAction(makeAtomic(call.range, {flow.statement})) : flow.statement, flow.completes};
}

ComponentElaborator::Flow ComponentElaborator::inlineBody(const ast::FunctionStatement &function,
                                                          const Invocation &call, ArrayRef<DataExprRef> values,
                                                          ArrayRef<bool> substituted) {
  FunctionScope within(*this, function);
  SaveAndRestore outerLoops(loops, {});
  std::shared_ptr<Statement> whole = makeStatement(Statement::Kind::Block, call.range);
  std::vector<StatementRef> assignments;
  for (const auto &[i, value, formal] : enumerate(values, function.formals)) {
    std::optional<DataType> type = typeIn(function, formal.type);
    bool standsForValue = type && !substituted.empty() && substituted[i];
    if (standsForValue)
      addSymbol({formal.name.name, formal.name.range, 0, value, *type, /*isValue=*/true});
    else
      assignments.push_back(
          makeAssign(addVariable(&formal, formal.name, type, true), value, value ? value->range : call.range));
    whole->passesVariables |= !standsForValue || !value->isConstant();
  }
  whole->passesVariables |=
      any_of(call.callee.parts, [](const ast::LabelPart &part) { return part.kind == ast::LabelPart::Kind::Index; }) &&
      any_of(prefixes, [](const LabelCase &prefix) { return prefix.condition != nullptr; });
  if (!assignments.empty())
    whole->children.push_back(
        makeStatement(isAtomic ? Statement::Kind::Block : Statement::Kind::Prelude, call.range, assignments));
  bool takesIdle = call.result || &call.callee == idleCallee;
  Flow body = bodyOf({&function, call.result, call.form, call.isInExpression, takesIdle}, /*mustReturn=*/false);
  whole->children.push_back(body.statement);
  if (!values.empty() || &call.callee == idleCallee)
    whole->callee = function.name.name.str();
  return {whole, body.completes};
}

/// An argument can stand for its parameter if it cannot fail, and neither of them changes during the call.
bool ComponentElaborator::canSubstitute(const ast::FunctionStatement &function, const ast::Formal &formal,
                                        const DataExpr &value) {
  std::optional<DataType> type = typeIn(function, formal.type);
  if (!type || type->isArray() || type->isCompound() || assigned.contains(formal.name.range.Start.getPointer()) ||
      mayFail(value) || mayChange(value))
    return false;
  constexpr size_t MaxParts = 256; // Nested calls can double an argument at each level.
  SmallVector<const DataExpr *> parts{&value};
  for (size_t i = 0; i < parts.size(); ++i) {
    const DataExpr &part = *parts[i];
    uint32_t number = part.variable.variable;
    bool isVariable = part.op == DataOp::Variable || part.op == DataOp::Element;
    // A temporary lasts for only one step.
    if (parts.size() > MaxParts ||
        (isVariable && (assigned.contains(component.variable(number).range.Start.getPointer()) ||
                        (number >= FirstTemporary ? !isAtomic : number >= FirstShared && effectsOf(function).acts))))
      return false;
    for (const DataExprRef &operand : part.operands)
      parts.push_back(operand.get());
  }
  return typer.staysWithin(value, *type);
}

std::function<void()> ComponentElaborator::checkpoint() {
  auto lists = std::tie(component.variables, component.temporaries, component.received, component.reads,
                        component.writes, labels, readings, memories);
  auto sizes = std::apply([](auto &...list) { return std::array{list.size()...}; }, lists);
  return [this, lists, sizes, variablesBefore = variableOf, inlinedBefore = inlined] {
    size_t i = 0;
    std::apply([&](auto &...list) { (list.resize(sizes[i++]), ...); }, lists);
    variableOf = variablesBefore;
    inlined = inlinedBefore;
  };
}

/// Puts the arguments in the place of the parameters where that is possible, so that the call has the actions and steps
/// of its body written out. A first reading with variables finds the mistakes, and what the body assigns. In the
/// second, a statement that the values make impossible, such as `a[k]` behind a test of `k`, fails only if it is run.
ComponentElaborator::Flow ComponentElaborator::writeOut(const ast::FunctionStatement &function, const Invocation &call,
                                                        ArrayRef<DataExprRef> values) {
  auto withVariables = [&] {
    SaveAndRestore nested(substitutesArguments, false);
    return inlineBody(function, call, values, {});
  };
  std::function<void()> takeBack = checkpoint();
  assigned.clear();
  Flow flow = withVariables();
  if (diagnostics.hasErrors() || is_contained(values, nullptr))
    return flow;
  SmallVector<bool> substituted;
  for (const auto &[value, formal] : zip(values, function.formals))
    substituted.push_back(canSubstitute(function, formal, *value));
  size_t mark = diagnostics.all().size(), callSites = component.calls.size();
  takeBack();
  {
    SaveAndRestore deferred(typer.defersFailures, true);
    flow.statement = inlineBody(function, call, values, substituted).statement;
  }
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
  std::optional<DataType> type = typeIn(*call.function, call.function->result);
  Flow flow = inOrder(statement.range, statement.value, Use::Local, [&]() -> Flow {
    DataExprRef value = type ? typer.typeAs(*statement.value, *type, "the result of '" + name + "'") : nullptr;
    return {value ? returnValue(value, *type, statement.range) : jump};
  });
  return {flow.statement, false};
}

StatementRef ComponentElaborator::returnValue(const DataExprRef &value, const DataType &type, SMRange range) {
  const Call &call = *calls.back();
  const DataTarget *result = call.result;
  std::vector<StatementRef> parts;
  // The value has to fit the type of the result, whatever takes it afterwards.
  bool fits = result && (result->type == type || (!type.isCompound() && typer.staysWithin(*value, type)));
  if (!fits)
    parts.push_back(makeAssign(addTemporary(call.function->name.name.str(), type, range), value, range));
  if (result && result == narrowed.first)
    narrowed.second = typer.rangeOf(*value, narrowed.second);
  if (result)
    parts.push_back(makeAssign(*result, typer.convert(value, result->type, nameOfPlace(*result)), range));
  parts.push_back(makeStatement(Statement::Kind::Return, range));
  return fits && !call.isInExpression && !call.isUnderLock ? makeStatement(Statement::Kind::Block, range, parts)
                                                           : makeAction(makeAtomic(range, parts));
}

/// Every function is read once by itself, so that those nobody calls are checked too.
void ComponentElaborator::checkFunction(const ast::FunctionStatement &function) {
  SaveAndRestore plain(substitutesArguments, false), alone(isWithoutCaller, true);
  ComponentModel before = component;
  auto variablesBefore = variableOf;
  std::vector<LabelId> labelsBefore = labels;
  FunctionScope within(*this, function);
  for (const ast::Formal &formal : function.formals)
    addVariable(&formal, formal.name, typeIn(function, formal.type), true);
  bodyOf({&function, nullptr}, /*mustReturn=*/true);
  component = std::move(before);
  variableOf = std::move(variablesBefore);
  labels = std::move(labelsBefore);
}

} // namespace tenon
