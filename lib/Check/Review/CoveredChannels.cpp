//===- CoveredChannels.cpp - A plain channel that stands for no value -----===//

#include "CoveredChannels.h"

using namespace llvm;

namespace tenon {

static void remarkOnCovered(const Participant &who, LabelId written, Lowering &lowering) {
  const Model &model = lowering.theModel();
  SMRange place = placeOfAction(who, written, model);
  if (!lowering.isFirstWarningAt(place))
    return;
  std::string name = sourceName(model.labels->path(written));
  lowering.theDiagnostics()
      .remark(Warning::UnmatchedLabel, place,
              "this plain '" + name + "' matches no message, because " + who.leaf.definition +
                  " names every value of that channel elsewhere")
      .note("a plain name stands only for the values that its process does not name; write the values here, too");
}

void remarkOnCoveredChannels(ArrayRef<Participant> participants, StringRef system, Lowering &lowering) {
  const ChannelNames &channels = lowering.channelsOf(system);
  LabelTable &labels = *lowering.theModel().labels;
  for (const Participant &who : participants) {
    if (channels.empty() || who.leaf.kind != DefinitionKind::Process)
      continue;
    MapVector<LabelId, LabelId> writtenNames;
    DenseMap<LabelId, DenseSet<LabelId>> namedValues;
    for (const Participant::Part &part : who.parts)
      for (LabelId label : labelsInSystem(part.written, who.leaf, labels)) {
        if (part.isDone && channels.find(label))
          writtenNames[label] = part.written;
        if (std::optional<ChannelNames::Suffix> suffix = channels.suffixOf(label);
            suffix && suffix->isWhole() && suffix->channel->carries(suffix->message->values))
          namedValues[suffix->name].insert(label);
      }
    for (auto [name, written] : writtenNames)
      if (size_t named = namedValues[name].size();
          named != 0 && channels.find(name)->messageCount() == static_cast<int64_t>(named))
        remarkOnCovered(who, written, lowering);
  }
}

} // namespace tenon
