//===- ParametricFlattener.cpp - Flattening a system with families --------===//
//
// A `forall`, a prefix or a loop of `spawn` over a parametric range creates its leaves once for each representative.
//
//===----------------------------------------------------------------------===//

#include "ParametricAnalysis.h"
#include "SystemFlattener.h"

#include "tenon/IR/Code/Rewriter.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

class ParametricFlattener {
public:
  explicit ParametricFlattener(ParametricAnalysis &analysis) : analysis(analysis) {}
  void run(ArrayRef<std::string> parts);

private:
  static constexpr size_t MaxParametricLeaves = 300, MaxDepth = 100;

  void addDefinition(StringRef name, SMRange range, ArrayRef<ParametricValue> arguments);
  void addComposite(const CompositeModel &composite, ArrayRef<ParametricValue> arguments);
  void addBody(const CompositeBodyModel &body, const ParametricEnvironment &env);
  void addDecorated(const CompositeBodyModel &body, const ParametricEnvironment &env);
  void addOperands(const CompositeBodyModel &body, const ParametricEnvironment &env);
  void addComponent(StringRef name, SMRange range, ArrayRef<Value> arguments, ParametricInstance instance);
  void addThreads(const ir::SpawnSite &site, uint32_t parent);
  void nameThreads(size_t root);
  ParametricEnvironment enterMember(std::optional<MemberIndex> member, ParametricEnvironment env, SMRange range);
  ParametricEnvironment environmentOf(ArrayRef<ParameterModel> parameters, ArrayRef<ParametricValue> arguments) const;
  void finish();

  ParametricAnalysis &analysis;
  ParametricConstant &result = analysis.result;
  ParametricEvaluator &evaluator = analysis.evaluator;
  LabelTable &labels = analysis.labels;
  Model &model = *analysis.analyzer.model;
  std::vector<SystemLeaf> &leaves = result.system.leaves;
  SystemFlattener plain{analysis.analyzer, result.system};
  StringSet<> &uncertain = analysis.unnumberedComponents;
  SMRange uncertainSite; ///< A `spawn` for which the concrete model may start fewer threads than this analysis assumes.
  size_t depth = 0, spawners = 0;
};

ParametricEnvironment ParametricFlattener::environmentOf(ArrayRef<ParameterModel> parameters,
                                                         ArrayRef<ParametricValue> arguments) const {
  ParametricEnvironment env = arguments;
  for (const ParameterModel &parameter : parameters.drop_front(arguments.size()))
    env.push_back(result.unpacked(parameter.defaultValue));
  return env;
}

void ParametricFlattener::addDefinition(StringRef name, SMRange range, ArrayRef<ParametricValue> arguments) {
  SaveAndRestore deeper(depth, depth + 1);
  if (depth > MaxDepth || leaves.size() > MaxParametricLeaves)
    result.code.decline(range, "the system has too many single parts");
  if (evaluator.hasFailed())
    return;
  if (analysis.analyzer.componentDefinitions.contains(name)) {
    std::vector<Value> values;
    for (const ParametricValue &argument : arguments)
      values.push_back(result.packed(argument, labels));
    size_t root = leaves.size();
    addComponent(name, range, values, {.member = evaluator.member});
    return evaluator.hasFailed() ? void() : nameThreads(root);
  }
  std::optional<DefinitionRef> definition = model.findDefinition(name);
  if (!definition)
    return result.code.decline(range, "'" + name + "' is a formula");
  if (definition->kind == DefinitionKind::Composite)
    return addComposite(model.composites[definition->index], arguments);
  SystemLeaf &leaf = plain.addLeaf(range);
  leaf.kind = definition->kind;
  leaf.definition = name;
  ParametricLeaf &own = result.leaves.emplace_back(ParametricLeaf{evaluator.member});
  if (definition->kind == DefinitionKind::Process)
    own.arguments = environmentOf(model.processes[definition->index].parameters, arguments);
  for (const ParametricValue &argument : own.arguments)
    leaf.arguments.push_back(result.packed(argument, labels));
}

/// Adds the leaves of a composite. `minimal`, `deterministic` and `compose` are ignored, since they preserve the
/// traces, including those to ERROR.
void ParametricFlattener::addComposite(const CompositeModel &composite, ArrayRef<ParametricValue> arguments) {
  if (composite.prioritySet || composite.modifiers.property || composite.control != ControlKind::None)
    return result.code.decline(composite.name.range,
                               "the composition '" + composite.name.text + "' " +
                                   (composite.prioritySet ? "has a priority" : "is a property or a controller"));
  ParametricEnvironment env = environmentOf(composite.parameters, arguments);
  env.resize(std::max<size_t>(env.size(), composite.slotCount));
  SaveAndRestore inside(plain.current, &composite);
  size_t first = leaves.size();
  addBody(*composite.body, env);
  if (composite.hiding) {
    LabelOperation hiding{.kind = composite.hiding->expose ? LabelOperation::Kind::Expose : LabelOperation::Kind::Hide,
                          .labels = evaluator.labelsOf(*composite.hiding->set, env),
                          .scope = ++result.system.scopes};
    plain.completeHiding(hiding);
    plain.apply(first, std::move(hiding));
  }
  if (depth > 1)
    plain.apply(first, {.kind = LabelOperation::Kind::Enclose, .instance = composite.name.text.str()});
}

/// Returns the environment for the code of a family's representative. Each variable that holds the representative's index is rewritten in terms of ir::positionSymbol(), the member's own position in the family.
ParametricEnvironment ParametricFlattener::enterMember(std::optional<MemberIndex> member, ParametricEnvironment env,
                                                       SMRange range) {
  for (ParametricValue &value : env)
    if (std::optional<MemberIndex> partner = ParametricEvaluator::representativeOf(value)) {
      if (member && member != partner)
        analysis.declineDependent(range, "more than one of these ranges");
      member = partner;
      value = {.symbolic = ir::plusConstant(use(ir::positionSymbol()), int64_t(partner->range.low()))};
    }
  if (!evaluator.member)
    evaluator.member = member;
  return env;
}

void ParametricFlattener::addBody(const CompositeBodyModel &body, const ParametricEnvironment &env) {
  if (body.kind == CompositeBodyModel::Kind::Forall) {
    for (const ParametricEnvironment &inner : evaluator.combinationsOf(body.indices, env)) {
      SaveAndRestore outside(evaluator.member);
      addBody(*body.body, enterMember(std::nullopt, inner, body.range));
    }
    return;
  }
  if (body.kind != CompositeBodyModel::Kind::If)
    return addDecorated(body, env);
  for (const CompositeBodyModel::Branch &branch : body.branches) {
    ir::ExprRef holds = evaluator.condition(*branch.condition, env);
    if (!holds->constant)
      return analysis.declineDependent(branch.condition->range, "which parts the composition has");
    if (holds->isConstantBool(true))
      return addBody(*branch.body, env);
  }
  if (body.otherwise)
    addBody(*body.otherwise, env);
}

void ParametricFlattener::addDecorated(const CompositeBodyModel &body, const ParametricEnvironment &env) {
  size_t first = leaves.size();
  if (!body.prefix)
    addOperands(body, env);
  for (const GuardedLabel &prefix : body.prefix ? evaluator.expand(*body.prefix, env) : std::vector<GuardedLabel>()) {
    SaveAndRestore outside(evaluator.member);
    size_t begin = leaves.size();
    LabelPath path = labels.path(prefix.label);
    addOperands(body, enterMember(result.memberIndexIn(path), prefix.environment, body.range));
    LabelOperation operation = plain.prefixing(LabelOperation::Kind::Prefix);
    operation.labels = {prefix.label};
    plain.apply(begin, std::move(operation));
    for (SystemLeaf &leaf : drop_begin(leaves, begin))
      leaf.prefix.insert(leaf.prefix.begin(), path.begin(), path.end());
  }
  if (body.share) {
    auto binds = [](const LabelPattern::Part &part) { return part.index.slot != NoSlot; };
    if (any_of(body.share->parts, binds) && (body.prefix || !body.arguments.empty() || !body.operands.empty()))
      result.code.decline(body.share->range, "a prefix with `::` declares a variable");
    LabelOperation operation = plain.prefixing(LabelOperation::Kind::Share);
    for (const GuardedLabel &prefix : evaluator.expand(*body.share, env))
      operation.labels.push_back(prefix.label);
    plain.apply(first, std::move(operation));
  }
  if (!body.relabels.empty()) {
    LabelOperation operation{
        .kind = LabelOperation::Kind::Relabel, .oldToNew = evaluator.pairsOf(body.relabels, env), .body = &body};
    operation.relabelling = Relabelling(model.labels, operation.oldToNew);
    plain.apply(first, std::move(operation));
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
  if (leaves.size() > MaxParametricLeaves)
    result.code.decline(range, "the system has too many single threads");
  const ComponentModel *component = evaluator.hasFailed() ? nullptr : analysis.instantiate(name, arguments, instance);
  if (!component)
    return;
  auto number = static_cast<uint32_t>(leaves.size());
  SystemLeaf &leaf = plain.addLeaf(range);
  leaf.component = component;
  leaf.kind = DefinitionKind::Component;
  leaf.definition = name;
  result.leaves.push_back({.member = instance.member, .initializer = analysis.initializerOf(instance.initial)});
  for (ir::SpawnSite &site : instance.unit.sites) {
    if (instance.member)
      return result.code.decline(site.range, "each '" + name + "' starts threads of its own");
    site.isExactForEveryN &= !instance.site || instance.site->isExactForEveryN;
    addThreads(site, number);
  }
}

void ParametricFlattener::addThreads(const ir::SpawnSite &site, uint32_t parent) {
  if (!site.isExactForEveryN) {
    uncertain.insert(site.component);
    uncertainSite = site.range;
  }
  DataType positions = site.positions.value_or(DataType::positions(1));
  for (unsigned copy = 0; copy < (positions.isParametric() ? 2 : int64_t(positions.valueCount())); ++copy) {
    ParametricInstance instance{.site = &site};
    ir::ExprRef position = positions.isParametric() ? use(ir::positionSymbol()) : ir::number(copy);
    if (positions.isParametric())
      instance.member = {result.code.raiseLeastSizeFor(positions, 2), copy};
    if (site.positions)
      instance.position = position;
    std::vector<Value> arguments;
    for (const ir::ExprRef &argument : site.arguments) {
      ir::ExprRef value = argument ? substitute(argument, {{ir::positionSymbol().get(), position}}) : nullptr;
      arguments.push_back(!value            ? analysis.analyzer.unknownArgument()
                          : value->constant ? analysis.analyzer.valueOfConstant(*value)
                                            : result.packed({.symbolic = value}, labels));
    }
    size_t number = leaves.size();
    addComponent(site.component, site.range, arguments, instance);
    if (evaluator.hasFailed())
      return;
    leaves[number].parent = parent;
  }
}

/// Names the spawned threads as SpawnedLeaves.cpp does. If a thread's number in the concrete model is unknown, it gets a name such as `Worker(0)`, which no source text can refer to.
void ParametricFlattener::nameThreads(size_t root) {
  StringMap<unsigned> all, placed;
  for (const SystemLeaf &leaf : drop_begin(leaves, root))
    ++all[leaf.definition];
  // The threads of a component have known numbers only if one parent starts all of them, and none follows a family of N such threads.
  StringMap<size_t> latest;
  for (size_t number = root + 1; number < leaves.size(); ++number) {
    size_t earlier = std::exchange(latest[leaves[number].definition], number);
    if (earlier != 0 && (leaves[earlier].parent != leaves[number].parent ||
                         result.leaves[earlier].member.value_or(MemberIndex()).side == 1))
      uncertain.insert(leaves[number].definition);
  }
  for (size_t number = root + 1; number < leaves.size(); ++number) {
    SystemLeaf &leaf = leaves[number];
    std::optional<MemberIndex> &member = result.leaves[number].member;
    std::string name = leaf.definition;
    int64_t rank = placed[name]++ - (member ? member->side : 0);
    if (uncertain.contains(name)) {
      if (!result.code.hasPrivateActions || (uncertainSite.isValid() && !model.channels.empty()))
        result.code.decline(uncertainSite.isValid() ? uncertainSite : leaf.range,
                            "which threads this `spawn` starts, and with which numbers, may depend on " +
                                result.code.constant);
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
    leaf.operations.push_back(&plain.store->emplace_back(LabelOperation{
        .labels = {prefix}, .isExemptFromPrefix = [own](LabelId label) { return !binary_search(own, label); }}));
  }
  if (leaves.size() > root + 1 && ++spawners > 1)
    result.code.decline(leaves[root].range, "several parts of the composition start threads");
}

void ParametricFlattener::finish() {
  for (const SystemLeaf &leaf : leaves) {
    if (leaf.parent || !leaf.component || spawners == 0)
      continue;
    auto namesThread = [&](LabelId label) { return model.spawned.contains(labels.path(label).front().text()); };
    auto isNamesake = [&](const SystemLeaf &other) { return other.parent && other.definition == leaf.definition; };
    if (any_of(leaf.component->alphabet, namesThread) || any_of(leaves, isNamesake))
      result.code.decline(leaf.component->range,
                          "'" + leaf.definition + "' has the name or an action of a spawned thread");
  }
  model.indexNames();
  plain.nameLeaves();
  result.system.restrictions.clear(); // Allowing more initial values is a sound overapproximation.
  for (const SystemLeaf &leaf : drop_begin(leaves, result.leaves.size()))
    result.leaves.push_back({result.memberIndexIn(leaf.prefix)});
}

void ParametricFlattener::run(ArrayRef<std::string> parts) {
  const ProcessModel *property = model.findProcess(result.propertyName);
  bool isComponent = parts.size() == 1 && analysis.analyzer.componentDefinitions.contains(parts.front());
  result.code.hasPrivateActions = isComponent && !property;
  result.system.name = result.systemName;
  for (const std::string &part : parts)
    addDefinition(part, {}, {});
  result.system.isAlone = (isComponent && leaves.size() == 1) || model.isolated.contains(result.systemName);
  if (property)
    addDefinition(result.propertyName, property->name.range, {});
  if (!evaluator.hasFailed())
    finish();
}

void ParametricAnalysis::flatten(ArrayRef<std::string> parts) {
  ParametricFlattener(*this).run(parts);
}

} // namespace tenon
