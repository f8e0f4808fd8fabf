//===- GradedSteps.cpp - The arguments of named steps in a grade ----------===//

#include "GradedSteps.h"

#include "tenon/Lower/Processes/Participants.h"

using namespace llvm;

namespace tenon {

std::vector<GradedStep> stepsOf(StringRef system, Lowering &lowering) {
  const Model &model = lowering.theModel();
  std::vector<GradedStep> steps;
  if (!model.hasData(system) || all_of(model.components, [](const ComponentModel &one) { return one.steps.empty(); }))
    return steps;
  for (const Participant &who : participantsOf(system, lowering))
    for (const ChannelModel &step : who.leaf.component ? ArrayRef(who.leaf.component->steps) : ArrayRef<ChannelModel>())
      for (const Participant::ParticipantAction &part : who.actions)
        if (part.labelInDefinition == step.label && !model.labels->isTagged(part.labelInSystem))
          steps.push_back({model.labels->path(step.label).back().text(), part.labelInSystem, step.message != nullptr});
  return steps;
}

StringSet<> namesWithLabelSuffixes(const LabelTable &labels) {
  StringSet<> words;
  for (LabelId label = 0; label < labels.size(); ++label)
    if (LabelPath path = labels.path(label); !path.empty())
      for (const PathPart &part : wordsOfPath(path.drop_back()))
        words.insert(part.text());
  return words;
}

std::unique_ptr<LoadedModel> loadWithStepArguments(const StringSet<> &words, SemaOptions &options,
                                                   function_ref<std::unique_ptr<LoadedModel>()> load) {
  options.spelledSteps = words;
  std::unique_ptr<LoadedModel> loaded = load();
  if (loaded->isLoaded() || words.empty())
    return loaded;
  options.spelledSteps->clear();
  loaded = load();
  if (!loaded->isLoaded())
    return loaded;
  for (StringRef word : words.keys()) {
    options.spelledSteps->insert(word);
    if (std::unique_ptr<LoadedModel> next = load(); next->isLoaded())
      loaded = std::move(next);
    else
      options.spelledSteps->erase(word);
  }
  return loaded;
}

} // namespace tenon
