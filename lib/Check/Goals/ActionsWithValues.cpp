//===- ActionsWithValues.cpp - The actions of a system that carry values --===//

#include "ActionsWithValues.h"

#include "MessageLabels.h"

using namespace llvm;

namespace tenon {

static LabelSignature labelSignatureOf(const ChannelModel &channel) {
  LabelSignature signature;
  for (DataType type : channel.message ? typesInLabel(channel) : std::vector{channel.type})
    append_range(signature, hasFlattenedLabel(type) ? std::vector{type} : type.scalarTypes());
  return signature;
}

ActionsWithValues actionsWithValuesOf(StringRef system, const Lowering &lowering) {
  const Model &model = lowering.theModel();
  LabelTable &labels = *model.labels;
  const ChannelNames &channels = lowering.channelsOf(system);
  ActionsWithValues names;
  auto add = [&](LabelId name, const ChannelModel &channel) {
    LabelSignature signature = labelSignatureOf(channel);
    if (labels.scope(name) != 0 || signature.empty())
      return false;
    if (std::vector<LabelSignature> &known = names.signatures[name]; !is_contained(known, signature))
      known.push_back(std::move(signature));
    return true;
  };
  // channels.all() includes renamed single values, but keeps only one of several channels with the same name. The loop
  // over the instances below adds the other channels.
  for (const auto &[name, channel] : channels.all())
    add(name, *channel);
  const SystemModel *data = model.findSystem(system);
  for (const SystemLeaf &leaf : data ? ArrayRef(data->leaves) : ArrayRef<SystemLeaf>()) {
    if (!leaf.component)
      continue;
    for (uint32_t number : concat<const uint32_t>(leaf.component->reads, leaf.component->writes))
      for (LabelId name : labelsInSystem(model.channels[number].label, leaf, labels))
        add(name, model.channels[number]);
    for (const ChannelModel &step : stepsAsChannels(*leaf.component, labels))
      for (LabelId name : labelsInSystem(step.label, leaf, labels)) {
        if (!add(name, step))
          continue;
        names.stepNames.insert(name);
        if (!channels.find(name))
          names.stepsWithoutValueLabels.insert(name);
      }
  }
  return names;
}

} // namespace tenon
