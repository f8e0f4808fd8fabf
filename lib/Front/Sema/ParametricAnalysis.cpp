//===- ParametricAnalysis.cpp - Analyzing one system with a symbolic N ----===//

#include "ParametricAnalysis.h"

#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;

void ParametricAnalysis::declineAsDependentOnN(SMRange range, const Twine &what) const {
  result.passContext.reportUnsupported(range, what + " depends on " + result.passContext.sizeConstantName);
}

/// Returns the definitions that run in parallel at the top of a system. There is only one, unless the system is
/// DEFAULT.
static std::vector<std::string> topLevelParallelParts(const std::string &system, const Model &model) {
  if (model.findDefinition(system))
    return {system};
  std::vector<std::string> parts;
  if (const SystemModel *flat = model.findSystem(system)) {
    for (const SystemLeaf &leaf : flat->leaves)
      if (!leaf.parentLeafIndex && !(leaf.component && (leaf.component->isBuffer || leaf.component->isShared)))
        parts.push_back(leaf.definition);
    return parts;
  }
  for (const DefinitionRef &definition : model.definitions)
    if (definition.kind != DefinitionKind::Composite)
      parts.push_back(model.definitionName(definition).str());
  return parts;
}

void ParametricAnalysis::defineAll(ArrayRef<const ast::Definition *> definitions) {
  auto isUnsharedBuffer = [](const ast::Definition *definition) {
    const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
    return channel && channel->capacity && !channel->isShared;
  };
  if (SMRange step = stepWithSeveralMessages(result.concreteModel->source.definitions);
      step.isValid() && any_of(definitions, isUnsharedBuffer))
    return result.passContext.reportUnsupported(
        step, "this code may use several buffers in one step, and one is not declared `shared`");
  for (const ast::Definition *definition : definitions)
    if (const auto *variables = dyn_cast<ast::SharedDefinition>(definition))
      analyzer.collectSharedVariables(*variables);
    else if (const auto *channel = dyn_cast<ast::ChannelDefinition>(definition);
             channel && analyzer.isSharedBufferedChannel(*channel))
      analyzer.collectSharedChannels(*channel);
  for (const ast::Definition *definition : definitions) {
    ++analyzer.currentSourceOrder;
    analyzer.declareDefinitionName(*definition);
  }
  analyzer.currentSourceOrder = 0;
  for (const ast::Definition *definition : definitions) {
    ++analyzer.currentSourceOrder;
    define(*definition);
    if (evaluator.hasFailed())
      return;
  }
  analyzer.model->indexNames();
  analyzer.collectStepsWithArgsInLabel(definitions);
  analyzer.elaborateComponentsAndData(definitions);
  for (StringRef name : result.passContext.perThreadChannels.keys()) // Components cannot peek into these buffers.
    analyzer.bufferedChannels.erase(name);
}

/// Adds a leaf that owns, as shared variables, the constant N and those variables in `read` that no component uses.
void ParametricAnalysis::addProviderOfNAndShared(ArrayRef<ast::Identifier> read) {
  ir::Variable size{.name = result.passContext.sizeConstantName, .type = {}, .isLoopCursor = true};
  std::vector<VariableModel> columns = columnsOf(size, size.name);
  columns.front().sourcePath.variableName = "_size";
  StringSet<> used;
  for (const SystemLeaf &leaf : result.system.leaves)
    if (leaf.component && leaf.component->isShared)
      for (const VariableModel &column : leaf.component->variables)
        used.insert(declaredNameOf(column));
  for (const ast::Identifier &name : read)
    if (used.insert(name.name).second)
      append_range(columns, columnsOf(*analyzer.sharedDeclarations->at(name.name).variable, name.name.str()));
  result.system.leaves.push_back(makeSharedVariableProvider(std::move(columns), {}));
  result.leaves.resize(result.system.leaves.size());
}

void ParametricAnalysis::bindInvariant(ArrayRef<const ast::Definition *> definitions) {
  analyzer.scope = Scope();
  analyzer.environment.clear();
  analyzer.currentSourceOrder = 0;
  std::optional<UnboundConstraint> condition;
  for (const ast::Definition *definition : definitions) {
    ++analyzer.currentSourceOrder;
    if (const auto *invariant = dyn_cast<ast::InvariantDefinition>(definition);
        invariant && invariant->name.name == result.propertyName)
      condition = analyzer.captureCondition(*invariant->condition);
  }
  if (!condition)
    return addProviderOfNAndShared({});
  addProviderOfNAndShared(condition->sharedVariableUses);
  SMRange range = condition->expression->range;
  auto isUnnumbered = [&](const ast::Expr &part) {
    const auto *path = dyn_cast<ast::PathExpr>(&part);
    return path && unnumberedComponents.contains(path->root.name);
  };
  if (anySubexpression(*condition->expression, isUnnumbered))
    result.passContext.reportUnsupported(range, "this names threads that are not all started by one plain loop");
  CheckedCondition checked = checkCondition(*condition, result.system, analyzer.diagnostics);
  if (ExprRef value = result.runPassesOnExpression(checked.value, analyzer.diagnostics))
    result.invariant = withSourceRange(value, range);
  else
    declineAsDependentOnN(range, "the meaning of this condition");
}

std::optional<PathPart> ParametricAnalysis::memberIndexAfter(LabelPath path, const ir::Expr &number) const {
  for (const SystemLeaf &leaf : result.system.leaves)
    if (leaf.prefix.size() > path.size() && startsWith(leaf.prefix, path) && !result.memberIndexIn(path))
      if (std::optional<MemberIndex> member = result.memberIndexIn(leaf.prefix[path.size()]);
          member && member->representativeNumber == 0 &&
          !(number.constant && number.constantInteger() < member->range.low()))
        return leaf.prefix[path.size()];
  return std::nullopt;
}

ExprRef ParametricAnalysis::valueForFamilyMember(const ExprRef &value, PathPart first, const ExprRef &number) {
  if (!value || number->type != DataType())
    return nullptr;
  DataType numbers = result.memberIndices.at(first.text()).range;
  return ir::evaluateOnce(number, [&](const ExprRef &kept) {
    ExprRef position = plusConstant(kept, -int64_t(numbers.low()));
    ir::Bindings ofMember{{ir::positionSymbol().get(), position}};
    for (const ir::VariableRef &variable : freeVariablesOf(*value)) {
      if (variable->storage != ir::Storage::Observed || variable->ownerLeaf >= result.leaves.size() ||
          !result.leaves[variable->ownerLeaf].representative)
        continue;
      auto selector = std::make_shared<ir::Variable>(*variable);
      selector->type = DataType::array(variable->type, ir::parametricPositionsOf(numbers));
      selector->ownerLeaf += result.leaves.size();
      ofMember[variable.get()] = elementOf(ir::variableExpr(selector), position);
    }
    ExprRef missing = ir::failingExpr(DataType::boolean(), "no component has this index");
    return afterEvaluating(conditionalOf(isWithin(kept, numbers), ir::boolLiteral(true), missing),
                           substitute(value, ofMember));
  });
}

std::unique_ptr<Model> ParametricAnalysis::run(ArrayRef<const ast::SourceFile *> files) {
  const Model &original = *result.concreteModel;
  Model &model = *analyzer.model;
  model.parametric = analyzer.options.parametricConstant;
  model.library = original.library;
  model.spawned = original.spawned;
  model.isolated = original.isolated;
  model.source.assignedParameters = original.source.assignedParameters;
  for (const ast::SourceFile *file : files)
    if (file->isLibrary)
      analyzer.librarySourceBufferIds.push_back(file->bufferId);

  std::vector<std::string> parts = topLevelParallelParts(result.systemName, original);
  auto isRoot = [&](const ast::Definition &definition) {
    StringRef name = definition.name.name;
    return isa<ast::ComponentDefinition, ast::ProcessDefinition, ast::CompositeDefinition, ast::ImportDefinition,
               ast::InvariantDefinition>(definition) &&
           (name == result.propertyName || is_contained(parts, name) || is_contained(parts, "||" + name.str()));
  };
  std::vector<const ast::Definition *> definitions = neededDefinitions(original.source.definitions, isRoot);
  defineAll(definitions);
  if (!evaluator.hasFailed())
    flatten(parts);
  if (!evaluator.hasFailed())
    bindInvariant(definitions);
  result.sharedInitializer = compileInitializerComponent(sharedInitialStores);
  return evaluator.hasFailed() ? nullptr : std::move(analyzer.model);
}

} // namespace tenon
