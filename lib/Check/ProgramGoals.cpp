//===- ProgramGoals.cpp - Questions about systems with data ---------------===//

#include "ProgramGoals.h"

#include "tenon/Lower/ProgramLowering.h"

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
  if (const Engine *engine = question.method.engine;
      engine && engine->input != Engine::Input::Source && !engine->alsoReadsPrograms())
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

} // namespace tenon
