//===- ParametricInstances.cpp - Components with symbolic arguments -------===//
//
// A variable with a constant initializer has its value from the start. Any other initializer runs as a step, and
// invariants and operations can see the variable before that. If an initializer may be constant in only some threads,
// the variable starts with an arbitrary value, which covers both cases.
//
//===----------------------------------------------------------------------===//

#include "ComponentChecker.h"
#include "ComponentSummary.h"
#include "ParametricAnalysis.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::StmtRef;

static bool isConstantForEachN(const ir::Expr &value) {
  return value.constant || dependsOnlyOnSymbols(value);
}

bool ParametricAnalysis::fitsForAllSizes(const ir::Expr &value, DataType type) {
  return dependsOnlyOnSymbols(value) && !value.mayFail && isKnownToFit(value, type);
}

bool ParametricAnalysis::bindParameter(DataSymbol &symbol, Value argument, ComponentModel &component) {
  ir::Variable &variable = *symbol.variable;
  if (argument == analyzer.unknownArgument()) {
    variable.hasArbitraryInitialValue = true;
    if (currentInstance->spawnSite)
      currentInstance->unit.possibleConstants.push_back(&variable);
    else if (variable.type.isParametric() && !variable.type.isScalar())
      declineAsDependentOnN(variable.range, "'" + variable.name + "' has no argument, and its type");
    return currentInstance->spawnSite != nullptr;
  }
  ParametricValue given = result.decodeFspValue(argument);
  if (!given.symbolic && !(variable.type.isParametric() && argument.isNumber()))
    return false;
  ExprRef value = given.asIntExpression();
  if (variable.type == DataType::boolean() && value->type == DataType())
    value = ir::binary(ir::Op::NotEqual, value, ir::number(0));
  if (value->type != variable.type.valueType()) {
    declineAsDependentOnN(variable.range, "'" + variable.name + "' is no integer, and its argument");
    return true;
  }
  bool isAssigned = result.concreteModel->source.assignedParameters.contains(variable.range.Start.getPointer());
  ExprRef place = isAssigned ? ir::variableExpr(symbol.variable)
                             : ir::newTemporaryExpr(variable.name, variable.type, variable.range);
  currentInstance->initialStores.push_back(assign(place, value, variable.range));
  if (!isAssigned)
    component.constants.emplace_back(symbol.name.name, symbol.value = value);
  return true;
}

/// Whether a value is non-constant for every concrete N, because it always reads a non-constant variable.
static bool isNonConstantForEveryN(const ir::Expr &e, ArrayRef<const ir::Variable *> possibleConstants) {
  if (e.op == ir::Op::Variable)
    return e.variable->storage != ir::Storage::Bound && !is_contained(possibleConstants, e.variable.get());
  // A call or an atomic step is never folded to a constant, unlike a read or a range check.
  if (e.name || (e.function && contains(*e.function->body, std::mem_fn(&ir::Stmt::isAtomic))))
    return true;
  bool isLazy = !foldingKeepsAllOperands(e);
  if (isBinder(e.op) && e.domain().op == ir::Op::Span)
    if (std::optional<DataType> range = parametricRangeOf(e.domain().operands[0], e.domain().operands[1]))
      isLazy = ir::sizeOffsetOf(*range) < 0;
  return any_of(ArrayRef(e.operands).take_front(isLazy ? 1 : e.operands.size()),
                [&](const ExprRef &operand) { return isNonConstantForEveryN(*operand, possibleConstants); });
}

bool ParametricAnalysis::initializeOwnVariable(const std::shared_ptr<ir::Variable> &variable, const ExprRef &value,
                                               bool &isAtBeginning) {
  std::vector<const ir::Variable *> &possibleConstants = currentInstance->unit.possibleConstants;
  if (value->constant ? !variable->type.isParametric() || variable->type.containsValue(*value->constant)
                      : isNonConstantForEveryN(*value, possibleConstants))
    return false;
  if (!value->constant && !dependsOnSymbols(*value) && possibleConstants.empty())
    return false;
  possibleConstants.push_back(variable.get()); // The variable may be declared `const`.
  if (isAtBeginning ? isConstantForEachN(*value) : fitsForAllSizes(*value, variable->type)) {
    currentInstance->initialStores.push_back(assign(ir::variableExpr(variable), value, value->range));
    if (!std::exchange(variable->isDurable, true))
      currentInstance->storesOnRestart.push_back(currentInstance->initialStores.back());
    return true;
  }
  // A `set<int, N>` has flags only for 0 to N-1, so it cannot be given an arbitrary value of its type.
  if (variable->isDurable || (variable->type.isParametric() && !variable->type.isScalar()))
    declineAsDependentOnN(value->range, "whether this initializer is a constant");
  currentInstance->hasUnknownInitialValue = variable->hasArbitraryInitialValue = true;
  isAtBeginning = false;
  return true;
}

bool ParametricAnalysis::initializeSharedVariable(const ir::VariableRef &variable, const ExprRef &value) {
  if (value->constant ? variable->type.containsValue(*value->constant)
                      : !variable->type.isParametric() && !dependsOnSymbols(*value))
    return false;
  sharedInitialStores.push_back(assign(variableExpr(variable), value, value->range));
  return true;
}

void ParametricAnalysis::addSpawnLinksAndRestartCode(ir::Unit &unit, ArrayRef<ir::VariableRef> parameters,
                                                     SMRange range) {
  if (currentInstance->hasUnknownInitialValue && (unit.restartStep || !unit.states.empty()))
    declineAsDependentOnN(range, "whether the initializers of this component are constants");
  if (currentInstance->spawnSite)
    addStartAndFinishForSite(unit, *currentInstance->spawnSite, currentInstance->positionInSpawnSite, parameters,
                             range);
  if (unit.restartStep)
    unit.restartStep = withChildren(
        unit.restartStep, {unit.restartStep->children.front(), ir::block({}, currentInstance->storesOnRestart)});
}

bool ParametricAnalysis::runPasses(ir::Unit &unit, const ir::PassContext &context) {
  return runParametricPasses(unit, context, result.passContext, currentInstance->unit);
}

const ComponentModel *ParametricAnalysis::instantiate(StringRef name, ArrayRef<Value> arguments,
                                                      ParametricInstance &wanted) {
  SaveAndRestore atWork(currentInstance, &wanted);
  const ast::ComponentDefinition &definition = *analyzer.componentDefinitions.at(name);
  if (wanted.representative)
    wanted.unit.memberIndexLabel = [this, member = *wanted.representative](int64_t first) {
      DataType numbers = DataType::parametricRange(first, first + ir::sizeOffsetOf(member.range) - 1);
      return labels.intern(LabelPath(result.pathPartOf({numbers, member.representativeNumber})));
    };
  ComponentModel component;
  component.name = component.declaredName = name;
  component.range = definition.name.range;
  component.definitionRange = definition.range;
  if (!analyzer.typeCheckComponent(definition, arguments, component)->compile()) {
    declineAsDependentOnN(component.range, "the code of '" + name + "'");
    return nullptr;
  }
  for (const VariableModel &column : component.variables)
    if (wanted.representative && ir::isParametricContainer(column.type))
      declineAsDependentOnN(column.range, "each '" + name + "' keeps an array or a set whose size");
  return &analyzer.model->components.emplace_back(std::move(component));
}

const ComponentModel *ParametricAnalysis::compileInitializerComponent(ArrayRef<StmtRef> statements) {
  ir::Unit unit{.name = "initial values", .body = ir::atomic({}, statements)};
  ir::ParametricUnit own;
  ir::ParametricContext context = result.passContext;
  context.splitStepLock = nullptr;
  if (statements.empty() || !runParametricPasses(unit, {analyzer.diagnostics}, context, own))
    return nullptr;
  result.passContext.minSize = context.minSize;
  if (context.splitStepLock)
    declineAsDependentOnN(statements.front()->range, "a loop in an initial value");
  ComponentModel &component = analyzer.model->components.emplace_back();
  storeLoweredCode(component, std::move(unit));
  return &component;
}

} // namespace tenon
