//===- ParametricFlattener.cpp - Flattening a system with families --------===//
//
// A `forall`, a prefix or a loop of `spawn` over a parametric range creates its leaves once for each representative.
//
//===----------------------------------------------------------------------===//

#include "ParametricAnalysis.h"
#include "SystemFlattener.h"

#include "tenon/IR/Code/Rewriter.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

class ParametricFlattener {
public:
  explicit ParametricFlattener(ParametricAnalysis &analysis) : analysis(analysis) {}
  void run(ArrayRef<std::string> parts);

private:
  void addDefinition(StringRef name, SMRange range, ArrayRef<ParametricValue> arguments);
  void addComposite(const CompositeModel &composite, ArrayRef<ParametricValue> arguments);
  void addBody(const CompositeBodyModel &body, const ParametricEnvironment &env);
  void addWithPrefixesAndRelabels(const CompositeBodyModel &body, const ParametricEnvironment &env);
  void addOperands(const CompositeBodyModel &body, const ParametricEnvironment &env);
  void addComponent(StringRef name, SMRange range, ArrayRef<Value> arguments, ParametricInstance instance);
  void addThreads(const ir::SpawnSite &site, uint32_t parent);
  void nameThreads(size_t root);
  ParametricEnvironment enterRepresentative(std::optional<MemberIndex> member, ParametricEnvironment env,
                                            SMRange range);
  ParametricEnvironment environmentOf(ArrayRef<ParameterModel> parameters, ArrayRef<ParametricValue> arguments) const;
  void finish();

  ParametricAnalysis &analysis;
  ParametricConstant &result = analysis.result;
  ParametricEvaluator &evaluator = analysis.evaluator;
  LabelTable &labels = analysis.labels;
  Model &model = *analysis.analyzer.model;
  std::vector<SystemLeaf> &leaves = result.system.leaves;
  SystemFlattener concreteFlattener{analysis.analyzer, result.system};
  StringSet<> &unnumberedComponents = analysis.unnumberedComponents;
  SMRange
      inexactSpawnRange; ///< A `spawn` for which the concrete model may start fewer threads than this analysis assumes.
  size_t depth = 0, spawningLeafCount = 0;
};

ParametricEnvironment ParametricFlattener::environmentOf(ArrayRef<ParameterModel> parameters,
                                                         ArrayRef<ParametricValue> arguments) const {
  ParametricEnvironment env = arguments;
  for (const ParameterModel &parameter : parameters.drop_front(arguments.size()))
    env.push_back(result.decodeFspValue(parameter.defaultValue));
  return env;
}

void ParametricFlattener::addDefinition(StringRef name, SMRange range, ArrayRef<ParametricValue> arguments) {
  SaveAndRestore deeper(depth, depth + 1);
  if (depth > tuning::MaxParametricNestingDepth || leaves.size() > tuning::MaxParametricLeaves)
    result.passContext.reportUnsupported(range, "the system has too many single parts");
  if (evaluator.hasFailed())
    return;
  if (analysis.analyzer.componentDefinitions.contains(name)) {
    std::vector<Value> values;
    for (const ParametricValue &argument : arguments)
      values.push_back(result.encodeAsFspValue(argument, labels));
    size_t root = leaves.size();
    addComponent(name, range, values, {.representative = evaluator.currentRepresentative});
    return evaluator.hasFailed() ? void() : nameThreads(root);
  }
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  if (!definition)
    return result.passContext.reportUnsupported(range, "'" + name + "' is a formula");
  if (definition->kind == DefinitionKind::Composite)
    return addComposite(model.composites[definition->index], arguments);
  SystemLeaf &leaf = concreteFlattener.addLeaf(range);
  leaf.kind = definition->kind;
  leaf.definition = name;
  ParametricLeaf &own = result.leaves.emplace_back(ParametricLeaf{evaluator.currentRepresentative});
  if (definition->kind == DefinitionKind::Process)
    own.arguments = environmentOf(model.processes[definition->index].parameters, arguments);
  for (const ParametricValue &argument : own.arguments)
    leaf.arguments.push_back(result.encodeAsFspValue(argument, labels));
}

/// Adds the leaves of a composite. `minimal`, `deterministic` and `compose` are ignored, since they preserve the
/// traces, including those to ERROR.
void ParametricFlattener::addComposite(const CompositeModel &composite, ArrayRef<ParametricValue> arguments) {
  if (composite.prioritySet || composite.modifiers.property || composite.control != ControlKind::None)
    return result.passContext.reportUnsupported(
        composite.name.range, "the composition '" + composite.name.text + "' " +
                                  (composite.prioritySet ? "has a priority" : "is a property or a controller"));
  ParametricEnvironment env = environmentOf(composite.parameters, arguments);
  env.resize(std::max<size_t>(env.size(), composite.slotCount));
  SaveAndRestore inside(concreteFlattener.current, &composite);
  size_t first = leaves.size();
  addBody(*composite.body, env);
  if (composite.hiding) {
    LabelOperation hiding{.kind = composite.hiding->expose ? LabelOperation::Kind::Expose : LabelOperation::Kind::Hide,
                          .labels = evaluator.labelsOf(*composite.hiding->set, env),
                          .hidingScope = ++result.system.hidingScopeCount};
    concreteFlattener.completeHiding(hiding);
    concreteFlattener.apply(first, std::move(hiding));
  }
  if (depth > 1)
    concreteFlattener.apply(
        first, {.kind = LabelOperation::Kind::CompositeBoundary, .compositeInstanceName = composite.name.text.str()});
}

/// Returns the environment for the code of a family's representative. Each variable that holds the representative's
/// index is rewritten in terms of ir::positionSymbol(), the member's own position in the family.
ParametricEnvironment ParametricFlattener::enterRepresentative(std::optional<MemberIndex> member,
                                                               ParametricEnvironment env, SMRange range) {
  for (ParametricValue &value : env)
    if (std::optional<MemberIndex> partner = ParametricEvaluator::representativeOf(value)) {
      if (member && member != partner)
        analysis.declineAsDependentOnN(range, "more than one of these ranges");
      member = partner;
      value = {.symbolic = ir::plusConstant(variableExpr(ir::positionSymbol()), int64_t(partner->range.low()))};
    }
  if (!evaluator.currentRepresentative)
    evaluator.currentRepresentative = member;
  return env;
}

void ParametricFlattener::addBody(const CompositeBodyModel &body, const ParametricEnvironment &env) {
  if (body.kind == CompositeBodyModel::Kind::Forall) {
    for (const ParametricEnvironment &inner : evaluator.indexCombinationsOf(body.indices, env)) {
      SaveAndRestore outside(evaluator.currentRepresentative);
      addBody(*body.body, enterRepresentative(std::nullopt, inner, body.range));
    }
    return;
  }
  if (body.kind != CompositeBodyModel::Kind::If)
    return addWithPrefixesAndRelabels(body, env);
  for (const CompositeBodyModel::Branch &branch : body.branches) {
    ir::ExprRef holds = evaluator.evaluateCondition(*branch.condition, env);
    if (!holds->constant)
      return analysis.declineAsDependentOnN(branch.condition->range, "which parts the composition has");
    if (holds->isConstantBool(true))
      return addBody(*branch.body, env);
  }
  if (body.otherwise)
    addBody(*body.otherwise, env);
}

void ParametricFlattener::addWithPrefixesAndRelabels(const CompositeBodyModel &body, const ParametricEnvironment &env) {
  size_t first = leaves.size();
  if (!body.prefix)
    addOperands(body, env);
  for (const GuardedLabel &prefix : body.prefix ? evaluator.expand(*body.prefix, env) : std::vector<GuardedLabel>()) {
    SaveAndRestore outside(evaluator.currentRepresentative);
    size_t begin = leaves.size();
    LabelPath path = labels.path(prefix.label);
    addOperands(body, enterRepresentative(result.memberIndexIn(path), prefix.environment, body.range));
    LabelOperation operation = concreteFlattener.prefixing(LabelOperation::Kind::Prefix);
    operation.labels = {prefix.label};
    concreteFlattener.apply(begin, std::move(operation));
    for (SystemLeaf &leaf : drop_begin(leaves, begin))
      leaf.prefix.insert(leaf.prefix.begin(), path.begin(), path.end());
  }
  if (body.share) {
    auto binds = [](const LabelPattern::Part &part) { return part.index.slot != NoSlot; };
    if (any_of(body.share->parts, binds) && (body.prefix || !body.arguments.empty() || !body.operands.empty()))
      result.passContext.reportUnsupported(body.share->range, "a prefix with `::` declares a variable");
    LabelOperation operation = concreteFlattener.prefixing(LabelOperation::Kind::Share);
    for (const GuardedLabel &prefix : evaluator.expand(*body.share, env))
      operation.labels.push_back(prefix.label);
    concreteFlattener.apply(first, std::move(operation));
  }
  if (!body.relabels.empty()) {
    LabelOperation operation{
        .kind = LabelOperation::Kind::Relabel, .oldToNew = evaluator.relabelPairsOf(body.relabels, env), .body = &body};
    operation.relabelling = Relabelling(model.labels, operation.oldToNew);
    concreteFlattener.apply(first, std::move(operation));
  }
}

void ParametricFlattener::addOperands(const CompositeBodyModel &body, const ParametricEnvironment &env) {
  for (const CompositeBodyModel *operand : body.operands)
    addBody(*operand, env);
  if (body.kind != CompositeBodyModel::Kind::Instance)
    return;
  std::vector<ParametricValue> arguments;
  for (const Expression *argument : body.arguments)
    arguments.push_back(evaluator.evaluate(*argument, env));
  addDefinition(body.name.text, body.name.range, arguments);
}

void ParametricFlattener::addComponent(StringRef name, SMRange range, ArrayRef<Value> arguments,
                                       ParametricInstance instance) {
  if (leaves.size() > tuning::MaxParametricLeaves)
    result.passContext.reportUnsupported(range, "the system has too many single threads");
  const ComponentModel *component = evaluator.hasFailed() ? nullptr : analysis.instantiate(name, arguments, instance);
  if (!component)
    return;
  auto number = static_cast<uint32_t>(leaves.size());
  SystemLeaf &leaf = concreteFlattener.addLeaf(range);
  leaf.component = component;
  leaf.kind = DefinitionKind::Component;
  leaf.definition = name;
  result.leaves.push_back({.representative = instance.representative,
                           .initializer = analysis.compileInitializerComponent(instance.initialStores)});
  for (ir::SpawnSite &site : instance.unit.spawnSites) {
    if (instance.representative)
      return result.passContext.reportUnsupported(site.range, "each '" + name + "' starts threads of its own");
    site.isExactForEveryN &= !instance.spawnSite || instance.spawnSite->isExactForEveryN;
    addThreads(site, number);
  }
}

void ParametricFlattener::addThreads(const ir::SpawnSite &site, uint32_t parent) {
  if (!site.isExactForEveryN) {
    unnumberedComponents.insert(site.component);
    inexactSpawnRange = site.range;
  }
  DataType positions = site.threadNumberRange.value_or(DataType::zeroBasedRange(1));
  for (unsigned copy = 0; copy < (positions.isParametric() ? 2 : int64_t(positions.valueCount())); ++copy) {
    ParametricInstance instance{.spawnSite = &site};
    ir::ExprRef position = positions.isParametric() ? variableExpr(ir::positionSymbol()) : ir::number(copy);
    if (positions.isParametric())
      instance.representative = {result.passContext.raiseMinSizeFor(positions, 2), copy};
    if (site.threadNumberRange)
      instance.positionInSpawnSite = position;
    std::vector<Value> arguments;
    for (const ir::ExprRef &argument : site.arguments) {
      ir::ExprRef value = argument ? substitute(argument, {{ir::positionSymbol().get(), position}}) : nullptr;
      arguments.push_back(!value            ? analysis.analyzer.unknownArgument()
                          : value->constant ? analysis.analyzer.toFspValue(*value)
                                            : result.encodeAsFspValue({.symbolic = value}, labels));
    }
    size_t number = leaves.size();
    addComponent(site.component, site.range, arguments, instance);
    if (evaluator.hasFailed())
      return;
    leaves[number].parentLeafIndex = parent;
  }
}

/// Names the spawned threads as SpawnedLeaves.cpp does. If a thread's number in the concrete model is unknown, it gets
/// a name such as `Worker(0)`, which no source text can refer to.
void ParametricFlattener::nameThreads(size_t root) {
  StringMap<unsigned> all, placed;
  for (const SystemLeaf &leaf : drop_begin(leaves, root))
    ++all[leaf.definition];
  // The threads of a component have known numbers only if one parent starts all of them, and none follows a family of N
  // such threads.
  StringMap<size_t> latest;
  for (size_t number = root + 1; number < leaves.size(); ++number) {
    size_t earlier = std::exchange(latest[leaves[number].definition], number);
    if (earlier != 0 && (leaves[earlier].parentLeafIndex != leaves[number].parentLeafIndex ||
                         result.leaves[earlier].representative.value_or(MemberIndex()).representativeNumber == 1))
      unnumberedComponents.insert(leaves[number].definition);
  }
  for (size_t number = root + 1; number < leaves.size(); ++number) {
    SystemLeaf &leaf = leaves[number];
    std::optional<MemberIndex> &member = result.leaves[number].representative;
    std::string name = leaf.definition;
    int64_t rank = placed[name]++ - (member ? member->representativeNumber : 0);
    if (unnumberedComponents.contains(name)) {
      if (!result.passContext.hasPrivateActions || (inexactSpawnRange.isValid() && !model.channels.empty()))
        result.passContext.reportUnsupported(
            inexactSpawnRange.isValid() ? inexactSpawnRange : leaf.range,
            "which threads this `spawn` starts, and with which numbers, may depend on " +
                result.passContext.sizeConstantName);
      name += "(" + std::to_string(rank) + ")";
    } else if (member) {
      member->range = DataType::parametricRange(rank, rank + ir::sizeOffsetOf(member->range) - 1);
    } else if (all[name] > 1) {
      name += "." + std::to_string(rank);
    }
    LabelId prefix = member ? labels.extended(labels.intern(name), result.pathPartOf(*member)) : labels.intern(name);
    leaf.prefix = labels.path(prefix);
    std::vector<LabelId> own = leaf.component->alphabet;
    for (const ChannelModel &channel : model.channels)
      if (channel.buffer)
        llvm::erase(own, channel.buffer->alphabet.front());
    leaf.operations.push_back(&concreteFlattener.store->emplace_back(LabelOperation{
        .labels = {prefix}, .isExemptFromPrefix = [own](LabelId label) { return !binary_search(own, label); }}));
  }
  if (leaves.size() > root + 1 && ++spawningLeafCount > 1)
    result.passContext.reportUnsupported(leaves[root].range, "several parts of the composition start threads");
}

void ParametricFlattener::finish() {
  for (const SystemLeaf &leaf : leaves) {
    if (leaf.parentLeafIndex || !leaf.component || spawningLeafCount == 0)
      continue;
    auto namesThread = [&](LabelId label) { return model.spawned.contains(labels.path(label).front().text()); };
    auto isNamesake = [&](const SystemLeaf &other) {
      return other.parentLeafIndex && other.definition == leaf.definition;
    };
    if (any_of(leaf.component->alphabet, namesThread) || any_of(leaves, isNamesake))
      result.passContext.reportUnsupported(leaf.component->range,
                                           "'" + leaf.definition + "' has the name or an action of a spawned thread");
  }
  model.indexNames();
  concreteFlattener.nameLeaves();
  result.system.restrictions.clear(); // Allowing more initial values is a sound overapproximation.
  for (const SystemLeaf &leaf : drop_begin(leaves, result.leaves.size()))
    result.leaves.push_back({result.memberIndexIn(leaf.prefix)});
}

void ParametricFlattener::run(ArrayRef<std::string> parts) {
  const ProcessModel *property = model.findProcess(result.propertyName);
  bool isComponent = parts.size() == 1 && analysis.analyzer.componentDefinitions.contains(parts.front());
  result.passContext.hasPrivateActions = isComponent && !property;
  result.system.name = result.systemName;
  for (const std::string &part : parts)
    addDefinition(part, {}, {});
  result.system.isDefinitionInIsolation =
      (isComponent && leaves.size() == 1) || model.isolated.contains(result.systemName);
  if (property)
    addDefinition(result.propertyName, property->name.range, {});
  if (!evaluator.hasFailed())
    finish();
}

void ParametricAnalysis::flatten(ArrayRef<std::string> parts) {
  ParametricFlattener(*this).run(parts);
}

} // namespace tenon
