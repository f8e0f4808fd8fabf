//===- DefinitionUses.cpp - The copies of a definition --------------------===//

#include "tenon/Check/Goals/DefinitionUses.h"

#include "tenon/Check/Goals/OpenVariables.h"
#include "tenon/Check/Goals/Question.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

std::vector<Value> withDefaultArguments(StringRef definition, ArrayRef<Value> given, const Model &model) {
  if (const ComponentModel *component = model.findComponent(definition, given))
    return component->arguments;
  ArrayRef<ParameterModel> parameters;
  if (const ProcessModel *process = model.findProcess(definition))
    parameters = process->parameters;
  else if (const CompositeModel *composite = model.findComposite(definition))
    parameters = composite->parameters;
  Environment values = Lowering::environmentFor(parameters, given, 0);
  return {values.begin(), values.end()};
}

std::vector<Value> allArgumentsOf(const SystemLeaf &leaf, const Model &model) {
  return leaf.component ? leaf.component->arguments : withDefaultArguments(leaf.definition, leaf.arguments, model);
}

namespace {
struct UsesByDefinition {
  std::optional<StringMap<std::vector<DefinitionUse>>> cachedUses;
};
} // namespace

static void addUsesIn(const SystemModel &system, StringMap<std::vector<DefinitionUse>> &all, const Model &model) {
  auto add = [&](StringRef definition, DefinitionUse use) {
    if (std::vector<DefinitionUse> &known = all[definition]; !is_contained(known, use))
      known.push_back(std::move(use));
  };
  for (const SystemLeaf &leaf : system.leaves) {
    if (leaf.parentLeafIndex || leaf.definition != system.name)
      add(leaf.definition, {system.name, allArgumentsOf(leaf, model), leaf.parentLeafIndex.has_value()});
    for (const LabelOperation *border : leaf.operations)
      if (border->kind == LabelOperation::Kind::CompositeBoundary)
        add(border->composite->name.text,
            {system.name, ArrayRef(border->environment).take_front(border->composite->parameters.size())});
  }
}

ArrayRef<DefinitionUse> usesOfDefinition(StringRef definition, Lowering &lowering) {
  std::optional<StringMap<std::vector<DefinitionUse>>> &all = lowering.memo<UsesByDefinition>().cachedUses;
  if (all)
    return (*all)[definition];
  all.emplace();
  const Model &model = lowering.theModel();
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  Evaluator evaluator(*model.labels, unheard, lowering.language());
  auto hasErrors = [](const CompositeModel &composite) { return !composite.deferredErrors.empty(); };
  for (const CompositeModel &composite : make_filter_range(model.composites, std::not_fn(hasErrors)))
    if (std::optional<SystemModel> system =
            flatten(&composite, {}, model, evaluator, {hasErrors, [](size_t) { return true; }})) {
      system->name = composite.name.text;
      addUsesIn(*system, *all, model);
    }
  for (const SystemModel *system : compositionsOf(model))
    if (model.findComponent(system->name))
      addUsesIn(*system, *all, model);
  return (*all)[definition];
}

std::vector<const SystemModel *> topLevelAndGoalSystems(Lowering &lowering) {
  const Model &model = lowering.theModel();
  SetVector<const SystemModel *, std::vector<const SystemModel *>> systems;
  for (const Goal &goal : model.goals)
    systems.insert(model.findSystem(systemOf(goal)));
  for (const SystemModel *system : compositionsOf(model))
    if (all_of(usesOfDefinition(system->name, lowering),
               [&](const DefinitionUse &use) { return use.system == system->name; }))
      systems.insert(system);
  systems.remove(nullptr);
  return systems.takeVector();
}

} // namespace tenon
