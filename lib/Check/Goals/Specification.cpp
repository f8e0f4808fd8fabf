//===- Specification.cpp - What a specification watches -------------------===//

#include "tenon/Check/Goals/Specification.h"

#include "tenon/Lower/Finite/ComparedSystems.h"
#include "tenon/Lower/Finite/WholeSystem.h"
#include "tenon/Lower/ProgramLowering.h"

using namespace llvm;

namespace tenon {

Lts withBlockedLabels(const Lts &lts, ArrayRef<LabelId> labels) {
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

/// Whether a label is a message on one of the channels, even if one of its numbers is too large for a NamedMessage.
static bool isOnChannel(LabelId label, const ChannelNames &channels) {
  std::optional<ChannelNames::SplitLabel> suffix = channels.splitAtChannel(label);
  return suffix && (suffix->message || any_of(suffix->remainingParts,
                                              [](const PathPart &part) { return part.isNumber() && !part.number(); }));
}

static Alphabet labelsOfPrograms(const ProgramSystem &programs, const ChannelNames &channels,
                                 const Alphabet &occurring) {
  std::vector<LabelId> labels = visibleEvents(programs);
  // A call without arguments or result has only its name as a label.
  for (const Program &program : programs.components)
    for (LabelId rule : program.channels)
      if (const ChannelModel *channel = channels.find(programs.visible(rule));
          !channel || (channel->message && channel->message->scalarTypes.empty()))
        labels.push_back(programs.visible(rule));
  copy_if(occurring.labels(), std::back_inserter(labels), [&](LabelId label) { return isOnChannel(label, channels); });
  return {programs.labels, std::move(labels)};
}

Lowered<Alphabet> specificationAlphabet(StringRef specification, const Alphabet &occurring, Lowering &lowering) {
  if (const SystemModel *data = lowering.theModel().findSystem(specification)) {
    Lowered<ProgramSystem> programs = lowerSystem(*data, lowering);
    if (!programs)
      return std::unexpected(programs.error());
    return labelsOfPrograms(*programs, lowering.channelsOf(specification), occurring);
  }
  Lowered<Network> network = lowering.networkNamed(specification);
  if (!network)
    return std::unexpected(network.error());
  return network->visibleAlphabet();
}

Lowered<LtsRef> asSpecification(const Lts &behavior, StringRef specification, const ChannelNames &channels,
                                const Alphabet &occurring, Lowering &lowering) {
  Lowered<Alphabet> watched = specificationAlphabet(specification, occurring, lowering);
  if (!watched)
    return std::unexpected(watched.error());
  std::vector<LabelId> missing = watched->labels();
  erase_if(missing, [&](LabelId label) { return behavior.alphabet().contains(label); });
  Lts watcher = missing.empty() ? behavior : withBlockedLabels(behavior, missing);
  return std::make_shared<const Lts>(channels.empty() ? std::move(watcher)
                                                      : channels.expandChannels(watcher, occurring));
}

Lowered<LtsRef> lowerSpecification(const DefinitionRef &specification, const ChannelNames &channels,
                                   const Alphabet &occurring, Lowering &lowering) {
  StringRef name = lowering.theModel().definitionName(specification);
  Lowered<LtsRef> whole = lowerSpecificationToLts(specification, channels, lowering);
  if (!whole)
    return whole;
  return asSpecification(**whole, name, channels, occurring, lowering);
}

} // namespace tenon
