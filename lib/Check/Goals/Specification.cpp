//===- Specification.cpp - What a specification watches -------------------===//

#include "tenon/Check/Goals/Specification.h"

using namespace llvm;

namespace tenon {

Lts blocking(const Lts &lts, ArrayRef<LabelId> labels) {
  LtsBuilder builder(lts.alphabet().table());
  for (LabelId label : lts.alphabet().labels())
    builder.addLabel(label);
  for (LabelId label : labels)
    builder.addLabel(label);
  builder.reserveStates(lts.stateCount());
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &transition : lts.successors(state))
      builder.add(state, lts.alphabet().label(transition.action), transition.target);
  builder.copyMarks(lts);
  return builder.build(lts.name());
}

std::vector<LabelId> watchedMessages(StringRef specification, const Alphabet &occurring, Lowering &lowering) {
  const ChannelNames &channels = lowering.channelsOf(specification);
  std::vector<LabelId> messages;
  copy_if(occurring.labels(), std::back_inserter(messages), [&](LabelId label) {
    std::optional<ChannelNames::Suffix> suffix = channels.suffixOf(label);
    return suffix && suffix->isWhole();
  });
  return messages;
}

LoweredLts lowerSpecification(const DefinitionRef &specification, const ChannelNames &channels,
                              const Alphabet &occurring, Lowering &lowering) {
  LoweredLts own = lowering.property(specification, channels, occurring);
  if (!own)
    return own;
  std::vector<LabelId> missing =
      watchedMessages(lowering.theModel().definitionName(specification), occurring, lowering);
  erase_if(missing, [&](LabelId label) { return own->alphabet().contains(label); });
  if (missing.empty())
    return own;
  return std::make_shared<const Lts>(blocking(*own, missing));
}

} // namespace tenon
