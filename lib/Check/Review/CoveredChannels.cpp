//===- CoveredChannels.cpp - Channel names that match no message ----------===//

#include "CoveredChannels.h"

#include "tenon/Front/Sema/Conditions.h"

using namespace llvm;

namespace tenon {

/// Returns the channels `c` for which the labels include `c[v]` for every value v.
static DenseSet<LabelId> channelsWithAllValuesNamed(ArrayRef<LabelId> named, const ChannelNames &channels) {
  DenseMap<LabelId, DenseSet<LabelId>> values;
  for (LabelId label : named)
    if (std::optional<ChannelNames::SplitLabel> suffix = channels.splitAtChannel(label);
        suffix && suffix->isDeliveredMessage() && suffix->channel->carries(suffix->message->values))
      values[suffix->channelName].insert(label);
  DenseSet<LabelId> covered;
  for (const auto &[name, all] : values)
    if (channels.find(name)->messageCount() == static_cast<int64_t>(all.size()))
      covered.insert(name);
  return covered;
}

/// Reports a plain channel name that matches no message. In a requirement it is a remark, since it can only cause a
/// violation. In the system it is an error, since it would block the message.
static void reportUnmatchedChannelName(LabelId written, StringRef process, bool isRequirement, SMRange place,
                                       Lowering &lowering) {
  DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  std::string text = "this plain '" + sourceName(lowering.theModel().labels->path(written)) +
                     "' matches no message, because " + process.str() + " names every value of that channel elsewhere";
  Diagnostic &finding = isRequirement ? diagnostics.remark(Warning::UnmatchedLabel, place, text)
                                      : diagnostics.refuse(Warning::UnmatchedLabel, place, text);
  finding.note("a plain name stands only for the values that its process does not name; write the values here, too");
}

static void reportUnmatchedNamesIn(ArrayRef<Participant> participants, bool areRequirements, StringRef system,
                                   Lowering &lowering) {
  const ChannelNames &channels = lowering.channelsOf(system);
  const Model &model = lowering.theModel();
  for (const Participant &who : participants) {
    if (channels.empty() || who.leaf.kind != DefinitionKind::Process)
      continue;
    std::vector<LabelId> named;
    for (const Participant::ParticipantAction &part : who.actions)
      append_range(named, labelsInSystem(part.labelInDefinition, who.leaf, *model.labels));
    DenseSet<LabelId> covered = channelsWithAllValuesNamed(named, channels);
    auto isCovered = [&](LabelId label) { return covered.contains(label); };
    for (const Participant::ParticipantAction &part : who.actions)
      if (part.hasTransition && any_of(labelsInSystem(part.labelInDefinition, who.leaf, *model.labels), isCovered))
        reportUnmatchedChannelName(part.labelInDefinition, who.leaf.definition, areRequirements || who.isProperty,
                                   sourceRangeOfAction(who, part.labelInDefinition, model), lowering);
  }
}

void reviewUnmatchedChannelNames(ArrayRef<Participant> participants, StringRef system, Lowering &lowering) {
  reportUnmatchedNamesIn(participants, /*areRequirements=*/false, system, lowering);
}

static void reportUnmatchedNamesIn(const BoundObserver &observer, const ChannelNames &channels, Lowering &lowering) {
  DenseSet<LabelId> covered = channelsWithAllValuesNamed(observer.alphabet, channels);
  for (const ObserverState &state : observer.states)
    for (const ObserverTransition &transition : state.transitions)
      for (LabelId label : transition.labels)
        if (transition.target != ErrorTarget && covered.erase(label))
          reportUnmatchedChannelName(label, observer.name, observer.isProperty, transition.range, lowering);
}

void reviewUnmatchedChannelNames(const Question &question, Lowering &lowering) {
  bool isReversed = question.goalKind == Goal::Kind::Simulates;
  const std::string &system = isReversed ? question.property : question.system;
  if (lowering.channelsOf(system).empty())
    return;
  if (question.observer())
    reportUnmatchedNamesIn(*question.observer(), lowering.channelsOf(system), lowering);
  std::vector<StringRef> watchers{isReversed ? question.system : question.property};
  if (const ContractModel *contract = question.goal ? question.goal->contract.get() : nullptr) {
    watchers.clear();
    for (const auto &clause :
         concat<const ContractModel::Clause>(contract->assumptions, contract->guarantees, contract->followed))
      if (clause.arguments.empty()) // Skip clauses with arguments, since this review would use the default values.
        watchers.push_back(clause.name.text);
  }
  for (StringRef name : watchers)
    if (lowering.theModel().findDefinition(name) && !isTarget(name))
      reportUnmatchedNamesIn(participantsOf(name, lowering), /*areRequirements=*/true, system, lowering);
}

} // namespace tenon
