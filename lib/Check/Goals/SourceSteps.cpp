//===- SourceSteps.cpp - Mapping translated steps to the source -----------===//

#include "tenon/Check/Goals/SourceSteps.h"

#include "SourceInput.h"

#include "tenon/Core/Program/FiniteValues.h"

using namespace llvm;

namespace tenon {

Expected<std::unique_ptr<reference::System>> createInterpreter(const SystemModel &system, Lowering &lowering,
                                                               reference::SystemOptions options) {
  const Model &model = lowering.theModel();
  const ast::Definition *definition = definitionAt(system.range, model);
  if (!definition && model.findDefinition(system.name))
    definition = reference::definitionNamed(system.name, model.source.definitions);
  options.isCheckedAlone = system.isDefinitionInIsolation;
  for (const Restriction &restriction : system.restrictions)
    if (restriction.sourceDefinition)
      options.restrictions.push_back(restriction.sourceDefinition);
  return reference::System::create(buildInterpreterInput(lowering), definition, std::move(options));
}

const ast::Definition *propertyInSource(StringRef property, const Goal *goal, const Model &model) {
  if (const ast::Definition *named = reference::definitionNamed(property, model.source.definitions))
    return named;
  for (const Goal &other : model.goals)
    if (!goal && other.property.text == property)
      goal = &other;
  for (const ast::Definition *definition : model.source.definitions)
    if (goal && goal->kind == Goal::Kind::Reaches && definition->range.Start == goal->range.Start)
      return definition;
  return nullptr;
}

SourceVariables::SourceVariables(const ProgramSystem &system) {
  for (auto [id, variable] : enumerate(system.variables)) {
    bool isShared = system.components[variable.component].isShared;
    if (!variable.isScratch)
      byDeclaration[{isShared ? std::nullopt : std::optional(variable.component), variable.range.Start.getPointer()}]
          .push_back(static_cast<VariableId>(id));
  }
}

std::optional<VariableId> SourceVariables::find(const reference::ScalarSlot &slot) const {
  auto members = byDeclaration.find({slot.leaf, slot.declaration.getPointer()});
  if (members == byDeclaration.end() || slot.member >= members->second.size())
    return std::nullopt;
  return members->second[slot.member];
}

const Rational *SourceVariables::valueIn(ArrayRef<DataValue> values, const reference::ScalarSlot &slot) const {
  std::optional<VariableId> id = find(slot);
  return id && slot.element < values[*id].elements.size() ? &values[*id].elements[slot.element] : nullptr;
}

reference::StepToReplay observableStepOf(const ProgramSystem &system, const SystemStep &step, const ConcreteState &from,
                                         ArrayRef<DataValue> inputs) {
  reference::StepToReplay seen;
  size_t leaves = system.components.size();
  seen.fails = is_contained(ArrayRef(step.target).take_front(leaves), ErrorLocation);
  for (const DataValue &input : inputs)
    append_range(seen.inputs, input.elements);
  for (auto mover : step.movers)
    if (mover.first < leaves && !transitionAt(system, mover).onlyPassesValue)
      seen.leaves.push_back(mover.first);
  llvm::sort(seen.leaves);
  const ProgramAction &action = transitionAt(system, step.movers.front()).action;
  if (seen.fails || system.visible(action.label) == LabelTable::Tau)
    return seen;
  LabelId label = system.visible(action.label);
  if (action.communicates()) {
    auto valueOf = [&](VariableId id) { return id < FirstInput ? from.values[id] : inputs[id - FirstInput]; };
    std::vector<DataValue> message;
    for (Term value : step.message)
      message.push_back(evaluate(value, valueOf));
    label = valueLabel(*system.labels, action, message);
  }
  seen.label = system.labels->plainText(label);
  return seen;
}

} // namespace tenon
