//===- ComponentChecker.cpp - Checking one instance of a component --------===//

#include "ComponentChecker.h"

#include "Buffers.h"
#include "ComponentSummary.h"
#include "ParametricAnalysis.h"
#include "UnsetLocals.h"

#include "tenon/IR/Passes/Builtins.h"
#include "tenon/IR/Passes/RecordedPorts.h"
#include "tenon/IR/Passes/Stretching.h"
#include "tenon/Support/Activity.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::StmtRef;

void ComponentChecker::run() {
  Activity activity("analyzing");
  Activity::setSourceLine(definition.name.range.Start);
  unsigned errors = diagnostics.errorCount();
  component.isAutomaton = definition.isAutomaton;
  declareFunctions();
  if (!declareTypedParameters())
    return;
  unit.body = checkBody();
  bool isGood = unit.body != nullptr;
  if (definition.isAutomaton) {
    std::optional<std::vector<ir::State>> states = checkAutomaton(definition, *this);
    if (states)
      unit.states = std::move(*states);
    isGood &= states.has_value();
  }
  isGood &= checkFunctions();
  isGood &= !definition.crash.isValid() || addCrashOrRestartAction();
  std::vector<StmtRef> head;
  for (const ir::VariableRef &parameter : parameters) {
    if (parameter)
      head.push_back(simpleStmt(ir::Stmt::Kind::Declare, parameter->range, variableExpr(parameter)));
    if (parameter && parameter->isAssigned)
      analyzer.model->source.assignedParameters.insert(parameter->range.Start.getPointer());
  }
  if (!head.empty())
    unit.body = ir::block(definition.braces, {ir::block({}, head), unit.body});
  if (component.links)
    ir::addStartAndFinishSteps(unit, *component.links, parameters, definition.name.range);
  if (analyzer.parametric && isGood)
    analyzer.parametric->addSpawnLinksAndRestartCode(unit, parameters, definition.name.range);
  if (definition.extension)
    ownPorts.extendAlphabet(*definition.extension);
  if (!isGood || diagnostics.errorCount() != errors)
    return;
  if (!analyzer.namesUsedInBounds.empty())
    ir::markStretchedValues(unit,
                            [&](const ir::Variable &one) { return analyzer.namesUsedInBounds.contains(one.name); });
  component.checked = std::make_shared<const ir::Unit>(unit);
}

bool ComponentChecker::compile() {
  Activity activity("analyzing");
  Activity::setSourceLine(definition.name.range.Start);
  // When Meanings are recorded, the text may have holes (`??`). Stop after any error in the model then, because a hole
  // in a function is reported only for the first component that calls the function.
  if (!component.checked || (analyzer.options.meanings && diagnostics.hasErrors()))
    return false;
  if (analyzer.reuseCompiledComponent(component))
    return analyzer.instantiateThreads(component);
  Model &model = *analyzer.model;
  auto show = [&] {
    if (analyzer.options.afterPass)
      analyzer.options.afterPass(unit, model);
  };
  show();
  auto recorded = unit.sharedVariables.empty() ? nullptr : std::make_shared<ir::RecordedPorts>(ownPorts);
  ir::PassContext context{diagnostics, model.labels.get(),
                          recorded ? recorded.get() : static_cast<ir::Ports *>(&ownPorts), model.writesOutDecisions};
  if (analyzer.parametric ? !analyzer.parametric->runPasses(unit, context) : !runPasses(unit, context, show))
    return false;
  if (recorded)
    recorded->detach();
  component.ports = std::move(recorded);
  ownPorts.sortCollectedLabels();
  storeLoweredCode(component, std::move(unit));
  for (const ir::VariableRef &variable : component.checked->sharedVariables)
    if (auto buffered = analyzer.bufferedChannels.find(variable->name);
        buffered != analyzer.bufferedChannels.end() && buffered->second.mirrorVariable == variable)
      renameMirrorColumns(component, variable->name, *variable, 0);
  computeComponentSummary(component, model);
  // With a symbolic N, it is unknown which array elements a loop sets. So unset locals are checked only in the model
  // with a concrete N.
  if (!analyzer.parametric && !checkUnsetLocals(*component.checked, diagnostics))
    return false;
  return analyzer.instantiateThreads(component);
}

const DataSymbol *ComponentChecker::ownVariable(StringRef name) const {
  auto found = variables.find(name);
  return found == variables.end() ? nullptr : &found->second;
}

void ComponentChecker::recordSharedVariableUse(const ir::VariableRef &variable, const CheckContext &checkContext) {
  if (variable && !checkContext.isResultDiscarded && !checkContext.isCheckedWithoutCaller &&
      !is_contained(unit.sharedVariables, variable))
    unit.sharedVariables.push_back(variable);
}

ExprRef ComponentChecker::useSharedVariable(const ast::Identifier &name, const CheckContext &checkContext) {
  const ir::VariableRef &variable = analyzer.sharedDeclarations->at(name.name).variable;
  recordSharedVariableUse(variable, checkContext);
  return variable ? variableExpr(variable, name.range) : nullptr;
}

/// A file-level function sees a parameter of the component only if no constant has that name.
void ComponentChecker::declareParameters(const ast::FunctionStatement &function) {
  for (auto [parameter, value] : zip(definition.parameters, component.arguments))
    if (!parameter.variable && (!analyzer.sourceOrderOfFunction.contains(&function) ||
                                !analyzer.lookupVisible(analyzer.constants, parameter.name.name))) {
      analyzer.scope.declare({parameter.name.name, parameter.name.range, /*isParameter=*/true});
      analyzer.environment.push_back(value);
    }
}

void ComponentChecker::declareFunctions() {
  for (const ast::Statement *item : definition.items)
    if (const auto *function = dyn_cast<ast::FunctionStatement>(item); function && !function->isOperation)
      if (auto [entry, isNew] = functions.try_emplace(function->name.name, function); !isNew)
        diagnostics.error(function->name.range, "duplicate function '" + function->name.name + "'")
            .note(entry->second->name.range, "it is defined here already");
}

/// Declares the component's parameters that have a type. A parameter with a constant argument becomes a constant,
/// unless the check of the default instance found an assignment to it.
bool ComponentChecker::declareTypedParameters() {
  for (auto [parameter, argument] : zip(definition.parameters, component.arguments)) {
    parameters.emplace_back();
    if (!parameter.variable)
      continue;
    const ast::Identifier &name = parameter.name;
    std::optional<DataType> type =
        analyzer.recorder.recordDeclarationType(name.range, analyzer.parameterType(definition, *parameter.variable));
    if (!type || !ExprChecker(*this, {}).checkNewName(name, ownVariable(name.name)))
      return false;
    DataSymbol &symbol = variables[name.name] = {name, ir::newVariable(name.name, *type, ir::Storage::Own, name.range)};
    symbol.isConst = parameter.variable->isConst;
    symbol.variable->isDurable = true;
    if (analyzer.parametric && analyzer.parametric->bindParameter(symbol, argument, component)) {
      hasFixedParameter = true;
    } else if (argument != analyzer.unknownArgument()) {
      ExprRef value = analyzer.toTypedConstant(*type, argument, name);
      if (!value)
        return false;
      symbol.variable->initial = value->constant;
      if (!analyzer.model->source.assignedParameters.contains(name.range.Start.getPointer()))
        component.constants.emplace_back(name.name, symbol.value = value);
      hasFixedParameter = true;
    } else if (component.links) {
      symbol.variable->initial = ir::literalNearestZero(*type)->constant;
    } else {
      symbol.variable->hasArbitraryInitialValue = true;
    }
    parameters.back() = symbol.value ? nullptr : symbol.variable;
  }
  return true;
}

/// A typed parameter is a variable to the model's author, even if this instance gives it a constant. So, as for the
/// variable of a `choose`, that particular value must not cause errors or warnings.
CheckContext ComponentChecker::adjustedForFixedParameters(CheckContext checkContext) const {
  checkContext.defersFailuresToRunTime = checkContext.mayDependOnChosenValue = hasFixedParameter;
  return checkContext;
}

StmtRef ComponentChecker::checkBody() {
  auto isHead = [](const ast::Statement *item) { return isa<ast::DeclareStatement, ast::FunctionStatement>(item); };
  std::vector<const ast::Statement *> items;
  for (const ast::Statement *item : definition.items)
    if (!definition.isAutomaton || isHead(item))
      items.push_back(item);
    else
      diagnostics.error(item->range, "only declarations and functions can stand here: what '" + definition.name.name +
                                         "' does is said behind the `=`");
  auto first = find_if_not(items, isHead);
  bool isAtBeginning = true;
  ExprChecker values(*this, adjustedForFixedParameters({}));
  auto declare = [&](const ast::Declaration &declaration) {
    isAtBeginning &= first == items.end() || declaration.range.Start.getPointer() < (*first)->range.Start.getPointer();
    std::vector<StmtRef> all;
    for (const ast::Declarator &item : declaration.items)
      all.push_back(declareOwnVariable(declaration, item, isAtBeginning));
    return is_contained(all, nullptr) ? nullptr : ir::block(declaration.range, std::move(all));
  };
  return StatementChecker(values).checkSequence(items, definition.braces, declare).statement;
}

bool ComponentChecker::checkDurableAfterFirstStep(const ast::Identifier &name) {
  if (definition.restarts)
    diagnostics
        .error(name.range, "a restart would run the declaration of the durable variable '" + name.name + "' again")
        .note("declare it at the beginning of the component, before anything but constant initializers; its own has to "
              "be constant too");
  return !definition.restarts;
}

/// A constant initializer at the start of the component gives the initial value. Any other initializer becomes an
/// assignment.
StmtRef ComponentChecker::declareOwnVariable(const ast::Declaration &declaration, const ast::Declarator &item,
                                             bool &isAtBeginning) {
  ExprChecker values(*this, adjustedForFixedParameters({}));
  StringRef name = item.name.name;
  std::optional<DataType> type = StatementChecker(values).declaredType(declaration, item);
  bool isGood = values.checkNewName(item.name, ownVariable(name));
  ExprRef value = type && item.initial ? values.checkInitializer(*item.initial, *type, name) : nullptr;
  std::shared_ptr<ir::Variable> variable =
      type ? ir::newVariable(name, *type, ir::Storage::Own, item.name.range) : nullptr;
  variables[name] = {item.name, variable};
  clearFunctionCache();
  if (!isGood || !type || (item.initial && !value))
    return nullptr;
  if (declaration.isConst && !StatementChecker(values).markConst(variables[name], value, item))
    return nullptr;
  if (const ExprRef &fixed = variables[name].value) {
    component.constants.emplace_back(name, fixed);
    return ir::block({});
  }
  if (type->innermostElement() == ir::threadType())
    variable->initial = ir::literalNearestZero(*type)->constant;
  variable->isDurable = declaration.isDurable;
  if (value && analyzer.parametric && analyzer.parametric->initializeOwnVariable(variable, value, isAtBeginning))
    return declarationOf(variable, item, isAtBeginning ? nullptr : value);
  isAtBeginning &= !value || value->constant || definition.isAutomaton;
  if (!isAtBeginning && declaration.isDurable && !checkDurableAfterFirstStep(item.name))
    return nullptr;
  if (value && isAtBeginning) {
    variable->initial = values.constantInitialValue(value, *type, item, "assign it in an action: `" + name + " := …`");
    return variable->initial ? declarationOf(variable, item, nullptr) : nullptr;
  }
  values.warnIfOutOfRange(value, *type);
  // Conditions can read the variable from the start, so a constant initializer also becomes its initial value.
  if (value)
    variable->initial =
        (value->constant && type->containsValue(*value->constant) ? value : ir::literalNearestZero(*type))->constant;
  return declarationOf(variable, item, value);
}

bool ComponentChecker::checkProvidedOperation(const ast::FunctionStatement &operation) {
  using Kind = ir::Stmt::Kind;
  const ast::Identifier &name = operation.name;
  std::shared_ptr<const MessageType> message = analyzer.operationSignatures[name.name].messageType;
  std::optional<uint32_t> number =
      message ? ownPorts.operationChannel(analyzer.model->labels->intern(name.name), name.range) : std::nullopt;
  if (!number)
    return false;
  if (is_contained(component.reads, *number))
    diagnostics.error(name.range, "duplicate operation '" + name.name + "'");
  component.reads.push_back(*number);

  ExprChecker values(*this, adjustedForFixedParameters({.isWithinStep = true, .isInOperation = true}));
  ir::Expr parameters{ir::Op::Tuple, {}};
  for (auto [formal, type] : zip(operation.formals, message->parameters)) {
    values.declare({formal.name, ir::newVariable(formal.name.name, type, ir::Storage::Temporary, formal.name.range)});
    parameters.operands.push_back(ir::variableExpr(values.symbolsInScope.back().variable, formal.name.range));
    parameters.range = {operation.formals.front().type.range.Start, formal.name.range.End};
  }
  ExprRef guard = operation.guard ? values.checkAsCondition(*operation.guard, "the condition of 'when'") : nullptr;
  ir::FunctionRef body = StatementChecker(values).checkFunctionBody(
      operation,
      {.name = name.name, .range = operation.range, .resultType = message->result, .effects = {ir::Effects::HasSteps}});
  if (!body || (operation.guard && !guard))
    return false;
  if (body->effects.has(ir::Effects::HasSideEffects) || (guard && guard->effects.has(ir::Effects::HasSideEffects)))
    analyzer.stateChangingOperations.insert(name.name);
  ExprRef call = ir::make(ir::Expr{.op = ir::Op::Call, .type = message->result.value_or(DataType()), .function = body});
  ExprRef result = message->result ? ir::newTemporaryExpr(name.name, *message->result, name.range) : nullptr;
  unit.operations.push_back(ir::atomic(
      operation.range,
      {ir::make(ir::Stmt{.kind = Kind::Receive, .target = ir::make(std::move(parameters)), .channel = *number}),
       guard ? assume(guard) : nullptr, simpleStmt(result ? Kind::Assign : Kind::Evaluate, {}, result, call),
       result ? simpleStmt(Kind::Reply, {}, nullptr, result) : nullptr}));
  return true;
}

/// Checks each function in isolation too, since it may be called only from unreachable code or not at all.
bool ComponentChecker::checkFunctions() {
  bool isGood = true;
  for (const ast::Statement *item : definition.items)
    if (const auto *function = dyn_cast<ast::FunctionStatement>(item); function && function->body)
      isGood &= function->isOperation
                    ? checkProvidedOperation(*function)
                    : checkCalledFunction(*function, {},
                                          adjustedForFixedParameters({.isCheckedWithoutCaller = true})) != nullptr;
  for (const ast::FunctionStatement *function : calledFileFunctions.takeVector())
    if (analyzer.functionsCheckedAlone.insert({&definition, function}).second)
      isGood &=
          checkCalledFunction(*function, {}, adjustedForFixedParameters({.isCheckedWithoutCaller = true})) != nullptr;
  return isGood;
}

bool ComponentChecker::addCrashOrRestartAction() {
  LabelId label = analyzer.model->labels->intern(definition.restarts ? "restart" : "crash");
  component.crash = {definition.crash, {label}};
  component.restart = definition.restarts;
  // The location after a crash is not a local process, so it cannot have an `accept` mark.
  component.hasAccept = is_contained(map_range(definition.locals, std::mem_fn(&ast::LocalProcess::mark)),
                                     ast::LocalProcess::Mark::Accept);
  if (definition.restarts)
    unit.restartStep =
        ir::atomic(definition.crash,
                   {ir::make(ir::Stmt{.kind = ir::Stmt::Kind::Action, .range = definition.crash, .labels = {label}})});
  return ownPorts.registerAction(label, {{}, definition.crash});
}

} // namespace tenon
