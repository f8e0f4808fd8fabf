//===- MonitoredSystem.cpp - A question lowered to a network and a monitor -===//

#include "MonitoredSystem.h"

#include "tenon/Front/Sema/Conditions.h"
#include "tenon/Lower/Properties/Probes.h"
#include "tenon/Lower/Properties/Targets.h"
#include "tenon/Lower/Ranges/GuessedRanges.h"
#include "tenon/Lower/Ranges/InferredRanges.h"
#include "tenon/Lower/SystemParts.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns the operands of a system's definition. The implicit system `DEFAULT` has no definition, so each of its
/// processes is an operand.
static Lowered<std::vector<Operand>> operandsOf(Lowering &lowering, const Network &network,
                                                const std::optional<DefinitionRef> &definition) {
  if (definition)
    return lowering.operands(*definition);
  std::vector<Operand> operands;
  for (const Component &component : network.components)
    operands.push_back({component.name, {component}});
  return operands;
}

/// Names each operand that is a nested composite after that composite. By default, the operands of a flattened system
/// are named after their first component.
static void nameNestedOperands(const SystemModel &system, const Model &model, MutableArrayRef<Operand> operands) {
  auto isBorder = [](const LabelOperation *operation) {
    return operation->kind == LabelOperation::Kind::CompositeBoundary;
  };
  for (Operand &operand : operands) {
    if (operand.components.size() < 2)
      continue;
    auto first = find_if(system.leaves, [&](const SystemLeaf &leaf) { return leaf.name == operand.name; });
    if (first != system.leaves.end() && any_of(first->operations, isBorder))
      operand.name = first->operandName(*model.labels);
  }
}

/// Regroups the operands of a flattened system, so that all components that `name` refers to form one operand. The name
/// may be that of a component, a definition or a composite.
static void groupComponentsIntoOperand(StringRef name, const SystemModel &system, const Model &model,
                                       std::vector<Operand> &operands) {
  bool isLeaf = any_of(system.leaves, [&](const SystemLeaf &leaf) { return leaf.name == name; });
  if (isLeaf && any_of(operands, [&](const Operand &operand) { return operand.name == name; }))
    return;
  StringSet<> meant;
  // The source positions of the selected components. A buffer or shared variable has the position of one of its users,
  // and so goes into that user's operand.
  DenseSet<const char *> places;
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
  return question.goalKind == Goal::Kind::ErrorFree || model.findDefinition(question.property);
}

bool hasVariableConditions(const Question &question, const Model &model) {
  const ObserverModel *observer = model.findObserver(question.property);
  return observer && !observer->conditions.empty();
}

LtsRef emptyProperty(const std::shared_ptr<LabelTable> &table) {
  LtsBuilder builder(table);
  builder.addState();
  return std::make_shared<const Lts>(builder.build("errorfree"));
}

/// Groups the components by the operand of the top-level composition that they belong to. If there is only one operand,
/// each component forms a group by itself.
static std::vector<Operand> operandsOfLeaves(const SystemModel &system, const Network &network) {
  bool isSingle = all_equal(map_range(system.leaves, std::mem_fn(&SystemLeaf::topLevelOperandIndex)));
  MapVector<size_t, Operand> operands;
  for (auto [number, leaf, component] : enumerate(system.leaves, network.components)) {
    std::string name = isSingle || system.hasProvidersOrBuffers ? component.name : leaf.operandName(*network.table);
    operands.insert({isSingle ? number : leaf.topLevelOperandIndex, {name, {}}})
        .first->second.components.push_back(component);
  }
  std::vector<Operand> all;
  append_range(all, make_second_range(operands));
  return all;
}

static Lowered<MonitoredSystem> lowerWithoutMonitor(StringRef name, Lowering &lowering) {
  std::optional<DefinitionRef> system = lowering.theModel().findDefinition(name);
  Lowered<Network> network = system ? lowering.network(*system) : lowering.defaultNetwork();
  if (!network)
    return std::unexpected(network.error());
  Lowered<std::vector<Operand>> operands = operandsOf(lowering, *network, system);
  if (!operands)
    return std::unexpected(operands.error());
  return MonitoredSystem{std::move(*network), std::move(*operands), nullptr};
}

/// Lowers the system with a finite range for every integer. If the property has conditions on variables, also adds a
/// monitor for them, and extra steps (probes) that report the variables' values to it.
static Expected<Lowered<MonitoredSystem>> lowerWithRangesAndProbes(const Question &question, const SystemModel &system,
                                                                   bool guesses, Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::shared_ptr<const BoundObserver> conditions;
  if (hasVariableConditions(question, model)) {
    conditions = bindConditions(*model.findObserver(question.property), system, lowering.theDiagnostics());
    if (!conditions)
      return reportedErrors();
  }
  Expected<GuessedRanges> guessed = guesses ? guessRanges(system, conditions.get(), lowering) : GuessedRanges();
  if (!guessed)
    return guessed.takeError();
  LtsRef monitor;
  std::string obstacle;
  Lowered<Network> network = lowering.extendedNetwork(system, [&](ProgramSystem &parts) {
    if (guesses)
      imposeRanges(parts, *guessed);
    else if (!whyInfinite(system).empty())
      addInferredRanges(parts, system, lowering);
    if (conditions)
      obstacle = toString(addProbes(parts, *conditions, system, *guessed, lowering).moveInto(monitor));
    if (!obstacle.empty()) // The network will not be used, so empty the parts to make building it cheap.
      for (Program &part : parts.components)
        part.transitions.clear();
  });
  if (!network && network.error().cannotDecompose)
    return problem(network.error().reason);
  if (!obstacle.empty())
    return problem(obstacle);
  if (!network)
    return std::unexpected(network.error());
  return MonitoredSystem{*network, operandsOfLeaves(system, *network), monitor};
}

/// Lowers the system of a question to a network and its operands. The result has a monitor only if the question has
/// conditions.
static Expected<Lowered<MonitoredSystem>> lowerNetworkAndOperands(const Question &question, Lowering &lowering) {
  const SystemModel *data = lowering.theModel().findSystem(question.system);
  if (data && needsGuessedRanges(*data, lowering)) {
    // Guessed ranges do not work for a `reaches` goal: exceeding a range leads to ERROR, and the search for such a goal
    // ignores steps to ERROR.
    if (isTarget(question.property))
      return problem(whyPartsAreNotFinite(*data, lowering));
    return lowerWithRangesAndProbes(question, *data, /*guesses=*/true, lowering);
  }

  Lowered<MonitoredSystem> plain = lowerWithoutMonitor(question.system, lowering);
  if (!plain || !hasVariableConditions(question, lowering.theModel()))
    return plain;
  Lowered<MonitoredSystem> probed = notLowered();
  if (Error obstacle = lowerWithRangesAndProbes(question, *data, /*guesses=*/false, lowering).moveInto(probed))
    return obstacle;
  if (!probed)
    return probed;
  if (probed->network.components.size() != plain->network.components.size())
    return problem("the components are too large by themselves");
  probed->operands = std::move(plain->operands);
  for (Operand &operand : probed->operands)
    for (Component &component : operand.components)
      component = *std::ranges::find(probed->network.components, component.name, &Component::name);
  return probed;
}

Expected<Lowered<MonitoredSystem>> monitoredSystemOf(const Question &question, Lowering &lowering,
                                                     const VerifyOptions &options) {
  Lowered<MonitoredSystem> system = notLowered();
  if (Error obstacle = lowerNetworkAndOperands(question, lowering).moveInto(system))
    return obstacle;
  if (!system)
    return system;
  auto &[network, operands, monitor] = *system;
  if (question.goalKind == Goal::Kind::ErrorFree) {
    monitor = emptyProperty(network.table);
  } else if (!monitor) {
    Lowered<LtsRef> property = lowering.property(*lowering.theModel().findDefinition(question.property), network);
    if (!property)
      return std::unexpected(property.error());
    monitor = *property;
  }
  if (isTarget(question.property))
    blockStepsToError(network, *monitor, operands);
  if (const SystemModel *data = lowering.theModel().findSystem(question.system); data && data->hasProvidersOrBuffers) {
    // With `--split`, keep naming each operand after its first component, because the split uses that name for the
    // operand.
    if (options.split.items.empty())
      nameNestedOperands(*data, lowering.theModel(), operands);
    for (StringRef side : options.split.items.empty() ? ArrayRef(options.assume) : ArrayRef(options.split.items))
      for (StringRef name : llvm::split(side, '+'))
        groupComponentsIntoOperand(name.trim(), *data, lowering.theModel(), operands);
  }
  return system;
}

std::string whyNotDecomposable(StringRef system, Lowering &lowering) {
  auto isMemory = [](const SystemLeaf &leaf) { return leaf.component && leaf.component->isShared; };
  const SystemModel *data = lowering.theModel().findSystem(system);
  if (std::string known = lowering.whyIndivisible(system); !known.empty() || !data || none_of(data->leaves, isMemory))
    return known;
  // A limit of one state stops this trial lowering as soon as it begins to build a part.
  Lowering probe = lowering.sibling(lowering.theBudget());
  probe.setMaxStates(1);
  probe.hasSmallParts(*data, tuning::MaxDecomposabilityTransitions);
  return probe.whyIndivisible(system);
}

} // namespace tenon
