//===- WatchedSystem.cpp - What the rules need of a question --------------===//

#include "WatchedSystem.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/Probes.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Lower/Targets.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// What the rules prove of systems: `DEFAULT` is the composition of all processes.
static Lowered<std::vector<Operand>> operandsOf(Lowering &lowering, const Network &network,
                                                const std::optional<DefinitionRef> &definition) {
  if (definition)
    return lowering.operands(*definition);
  std::vector<Operand> operands;
  for (const Component &component : network.components)
    operands.push_back({component.name, {component}});
  return operands;
}

/// The operands of a flat system are named after their first leaves. This gives nested composites their own names.
static void nameNestedOperands(const SystemModel &system, const Model &model, MutableArrayRef<Operand> operands) {
  auto isBorder = [](const LabelOperation *operation) { return operation->kind == LabelOperation::Kind::Enclose; };
  for (Operand &operand : operands) {
    if (operand.components.size() < 2)
      continue;
    auto first = find_if(system.leaves, [&](const SystemLeaf &leaf) { return leaf.name == operand.name; });
    if (first != system.leaves.end() && any_of(first->operations, isBorder))
      operand.name = first->operandName(*model.labels);
  }
}

/// Makes one operand of a flat system from what the name of a leaf, a definition or a composite stands for.
static void gatherOperand(StringRef name, const SystemModel &system, const Model &model,
                          std::vector<Operand> &operands) {
  bool isLeaf = any_of(system.leaves, [&](const SystemLeaf &leaf) { return leaf.name == name; });
  if (isLeaf && any_of(operands, [&](const Operand &operand) { return operand.name == name; }))
    return;
  StringSet<> meant;
  DenseSet<const char *> places; // A buffer or shared variable has the place of a user, and goes with it.
  for (const SystemLeaf &leaf : system.leaves)
    if (const char *place = leaf.range.Start.getPointer();
        isLeafNamed(leaf, name, model) ||
        (leaf.component && (leaf.component->isBuffer || leaf.component->isShared) && places.contains(place))) {
      meant.insert(leaf.name);
      places.insert(place);
    }
  Operand gathered{name.str(), {}};
  for (Operand &operand : operands)
    for (Component &component : std::exchange(operand.components, {}))
      ((isLeaf ? component.name == name : meant.contains(component.name)) ? gathered : operand)
          .components.push_back(std::move(component));
  operands.push_back(std::move(gathered));
  erase_if(operands, [](const Operand &operand) { return operand.components.empty(); });
}

bool hasPlainProperty(const Question &question, const Model &model) {
  return question.aim == Goal::Kind::ErrorFree || model.findDefinition(question.property);
}

bool hasConditions(const Question &question, const Model &model) {
  const ObserverModel *observer = model.findObserver(question.property);
  return observer && !observer->conditions.empty();
}

LtsRef emptyProperty(const std::shared_ptr<LabelTable> &table) {
  LtsBuilder builder(table);
  builder.addState();
  return std::make_shared<const Lts>(builder.build("errorfree"));
}

static Expected<LoweredLts> propertyOf(const Question &question, Network &network, MutableArrayRef<Operand> operands,
                                       Lowering &lowering) {
  const Model &model = lowering.theModel();
  if (hasConditions(question, model)) {
    const SystemModel &system = *model.findSystem(question.system);
    auto bound = bindConditions(*model.findObserver(question.property), system, lowering.theDiagnostics());
    return bound ? addProbes(network, operands, *bound, system, lowering) : nullptr;
  }
  if (question.aim != Goal::Kind::ErrorFree)
    return lowering.property(*lowering.theModel().findDefinition(question.property), network);
  return emptyProperty(network.table);
}

Expected<Lowered<WatchedSystem>> watchedSystemOf(const Question &question, Lowering &lowering,
                                                 const VerifyOptions &options) {
  std::optional<DefinitionRef> system = lowering.theModel().findDefinition(question.system);
  Lowered<Network> network = system ? lowering.network(*system) : lowering.defaultNetwork();
  if (!network)
    return network.failure();
  Lowered<std::vector<Operand>> operands = operandsOf(lowering, *network, system);
  if (!operands)
    return operands.failure();
  LoweredLts monitor;
  if (Error obstacle = propertyOf(question, *network, *operands, lowering).moveInto(monitor))
    return obstacle;
  if (!monitor)
    return monitor.failure();
  if (isTarget(question.property))
    blockFailures(*network, *monitor, *operands);
  if (const SystemModel *data = lowering.theModel().findSystem(question.system); data && data->isFlat) {
    if (options.split.items.empty()) // In a split, the first leaf also stands for what is left of its operand.
      nameNestedOperands(*data, lowering.theModel(), *operands);
    for (StringRef side : options.split.items.empty() ? ArrayRef(options.assume) : ArrayRef(options.split.items))
      for (StringRef name : llvm::split(side, '+'))
        gatherOperand(name.trim(), *data, lowering.theModel(), *operands);
  }
  return WatchedSystem{std::move(*network), std::move(*operands), std::move(monitor)};
}

std::string whyNoSides(StringRef system, Lowering &lowering) {
  auto isMemory = [](const SystemLeaf &leaf) { return leaf.component && leaf.component->isShared; };
  if (const SystemModel *data = lowering.theModel().findSystem(system); data && any_of(data->leaves, isMemory))
    lowering.hasSmallParts(*data, /*maxTransitions=*/1);
  return lowering.whyIndivisible(system);
}

} // namespace tenon
