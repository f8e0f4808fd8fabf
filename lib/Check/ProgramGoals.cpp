//===- ProgramGoals.cpp - Questions about systems with data ---------------===//

#include "ProgramGoals.h"

#include "tenon/Check/ProgramChecker.h"
#include "tenon/Lower/ProgramLowering.h"
#include <set>

using namespace llvm;

namespace tenon {

bool isProtocol(const Model &model, StringRef system) {
  const SystemModel *data = model.findSystem(system);
  return data && (data->isFlat || any_of(data->leaves, [](const SystemLeaf &leaf) {
                    return leaf.component && leaf.component->extended.isValid();
                  }));
}

bool takesPrograms(const Question &question, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const SystemModel *data = model.findSystem(question.system);
  if (!data || model.findObserver(question.property))
    return data != nullptr;
  if (const Engine *engine = question.method.engine; engine && engine->input != Engine::Input::Source)
    if (bool wantsPrograms = engine->input == Engine::Input::Programs; wantsPrograms || whyNotExplicit(*data).empty())
      return wantsPrograms;
  std::optional<DefinitionRef> property = model.findDefinition(question.property);
  return !prefersLabels(*data, lowering) && !(property && prefersLabels(*data, lowering, &*property));
}

std::optional<ProgramSystem> lowerPrograms(const Question &question, Lowering &lowering) {
  const SystemModel &data = *lowering.theModel().findSystem(question.system);
  std::optional<ProgramSystem> system = lowerSystem(data, lowering);
  if (system)
    system->reading = question.meaning.reading;
  if (system && !question.property.empty() &&
      !addMonitor(*system, data, question.property, question.observer(), lowering))
    return std::nullopt;
  return system;
}

/// Which component, or the monitor, is to blame at the end of a run.
static std::string culpritAt(const ProgramSystem &system, const Place &place) {
  for (size_t i = 0; i < system.components.size(); ++i)
    if (place[i] == ErrorLocation)
      return system.components[i].name;
  return system.monitor ? system.monitor->program.name : "";
}

std::vector<std::string> moversOf(const ProgramSystem &system, const SystemStep &step, const Place &from) {
  std::vector<std::string> names;
  for (auto mover : step.movers)
    if (!transitionAt(system, mover).isBystander)
      names.push_back(programAt(system, mover.first).name);
  // A monitor that does not list what happens falls into ERROR without a transition.
  if (system.monitor && step.target.back() == ErrorLocation && from.back() != ErrorLocation &&
      !is_contained(names, system.monitor->program.name))
    names.push_back(system.monitor->program.name);
  return names;
}

Counterexample::Step describeMove(const ProgramSystem &system, const SystemStep &step, ArrayRef<DataValue> inputs,
                                  const ConcreteState &before, const ConcreteState &after) {
  Counterexample::Step described;
  described.action = describeStep(system, step);
  described.movers = moversOf(system, step, before.place);
  described.inputs = inputs.take_front(step.inputs.size());
  std::vector<DataValue> message;
  for (Term value : step.message)
    message.push_back(
        evaluate(value, [&](VariableId id) { return id < FirstInput ? before.values[id] : inputs[id - FirstInput]; }));
  described.text = describeMessage(system, step, message);
  std::set<VariableId> set;
  for (auto mover : step.movers) {
    const ProgramAction &action = transitionAt(system, mover).action;
    for (const ProgramAction::Store &store : action.stores)
      if (!step.updates.empty() &&
          (!action.isCompound || before.values[store.variable] != after.values[store.variable] ||
           !is_contained(variablesOf(store.value), store.variable)))
        set.insert(store.variable);
  }
  for (VariableId id : set)
    described.values.push_back({system.variables[id].name, after.values[id], system.variables[id].enumeration});
  return described;
}

Counterexample describeRun(const ProgramSystem &system, const ProgramRun &run) {
  Counterexample result;
  for (auto [variable, value] : zip(system.variables, run.replay.initial.values))
    result.initialValues.push_back({variable.name, value, variable.enumeration});
  const ConcreteState *before = &run.replay.initial;
  for (auto [step, move, replayed] : zip(run.steps, run.moves, run.replay.steps))
    result.trace.push_back(
        describeMove(system, step, move.inputs, *std::exchange(before, &replayed.after), replayed.after));
  if (run.replay.isViolation)
    result.culprit =
        culpritAt(system, run.replay.steps.empty() ? run.replay.initial.place : run.replay.steps.back().after.place);
  return result;
}

} // namespace tenon
