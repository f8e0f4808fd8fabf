//===- Participants.cpp - Who takes part in which action ------------------===//

#include "tenon/Lower/Processes/Participants.h"

#include "../Components/ComponentBuilder.h"
#include "../Components/ComponentLabels.h"

#include "tenon/Front/Sema/SyncRules.h"
#include "tenon/Lower/ProgramLowering.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

DenseSet<LabelId> transitionLabelsOf(const Lts &lts, bool isProperty) {
  DenseSet<LabelId> labels;
  for (StateId state = 0; state < lts.stateCount() && labels.size() < lts.alphabet().size(); ++state)
    for (const Transition &transition : lts.successors(state))
      if (transition.action != TauAction && !(isProperty && transition.target == ErrorState))
        labels.insert(lts.alphabet().label(transition.action));
  return labels;
}

LabelId channelOfMessageLabel(LabelId label, const DenseSet<LabelId> &channels, const LabelTable &table) {
  if (channels.empty() || channels.contains(label))
    return label;
  for (LabelId name : table.prefixes(label))
    if (channels.contains(name))
      return name;
  return label;
}

/// Returns a participant's actions under the names in its definition, or nothing if lowering it fails.
static std::optional<std::vector<Participant::ParticipantAction>> actionsAsDefined(const Participant &participant,
                                                                                   Lowering &lowering) {
  std::vector<Participant::ParticipantAction> parts;
  DenseSet<LabelId> done;
  auto add = [&](ArrayRef<LabelId> labels, bool isChannel) {
    for (LabelId label : labels)
      parts.push_back({label, label, done.contains(label), isChannel});
  };
  if (participant.leaf.component) {
    std::optional<ComponentLabels> labels = labelsOfComponent(participant.leaf, lowering);
    if (!labels)
      return std::nullopt;
    done = labels->labelsOnTransitions;
    add(labels->events, false);
    add(labels->channels, true);
    const ComponentModel &component = *participant.leaf.component;
    const Model &model = lowering.theModel();
    for (Participant::ParticipantAction &part : parts)
      if (std::optional<uint32_t> channel = part.isChannel ? model.findChannel(part.labelInDefinition) : std::nullopt;
          channel ? model.channels[*channel].isOperation() : component.isBuffer)
        part.role = channel && binary_search(component.writes, *channel)
                        ? Participant::ParticipantAction::Role::Call
                        : Participant::ParticipantAction::Role::ProvidedOperation;
    for (const ChannelModel &step : component.steps)
      for (Participant::ParticipantAction &part : parts)
        part.isChannel |= step.message && part.labelInDefinition == step.label;
    for (LabelId channel : labels->channels)
      for (const ExtendedLabel &longer : extendedLabelsOf(channel, participant.leaf, *model.labels))
        if (model.channels[*model.findChannel(channel)].valuesNamed(longer.suffix)) {
          LabelId value = model.labels->extended(channel, longer.suffix);
          parts.push_back({value, value, done.contains(channel), /*isChannel=*/true});
        }
  } else if (LtsRef lts = lowering.process(participant.leaf).value_or(nullptr)) {
    done = transitionLabelsOf(*lts, participant.isProperty);
    add(lts->alphabet().labels(), false);
  } else {
    return std::nullopt;
  }
  return parts;
}

std::vector<Participant> participantsOf(StringRef name, Lowering &lowering) {
  const Model &model = lowering.theModel();
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager()); // Discards errors, which lowering reports later.
  Evaluator evaluator(*model.labels, unheard, lowering.theEvaluator().languageOptions());
  std::optional<SystemModel> system = flattenToProcesses(name, model, evaluator);
  if (!system)
    return {};
  std::vector<Participant> participants;
  ChannelNames known(*system, model);
  DenseSet<LabelId> channels;
  std::vector<LeafAction> actions;
  for (auto [number, leaf] : enumerate(system->leaves)) {
    if (leaf.component && leaf.component->isShared) // A shared memory has no actions.
      continue;
    Participant &participant = participants.emplace_back(Participant{leaf, leaf.isProperty, {}});
    std::optional<std::vector<Participant::ParticipantAction>> written = actionsAsDefined(participant, lowering);
    if (!written)
      return {};
    for (const Participant::ParticipantAction &part : *written)
      actions.push_back({static_cast<uint32_t>(number), part.labelInDefinition});
    for (Participant::ParticipantAction part : *written)
      for (LabelId image : labelsInSystem(part.labelInDefinition, participant.leaf, *model.labels)) {
        if (lowering.pollBudget(0) != Budget::Limit::None)
          return {};
        if (part.isChannel)
          image = known.channelOf(image);
        part.labelInSystem = image;
        if (image != LabelTable::Tau)
          participant.actions.push_back(part);
        if (part.isChannel || part.role == Participant::ParticipantAction::Role::ProvidedOperation)
          channels.insert(image);
      }
  }
  if (model.hasData(name)) // Warn here, since most engines for data never build a network.
    lowering.warnOfSlips(*system, actions);
  for (Participant &participant : participants)
    if (!participant.leaf.component)
      for (Participant::ParticipantAction &part : participant.actions)
        part.labelInSystem = channelOfMessageLabel(part.labelInSystem, channels, *model.labels);
  return participants;
}

static void collectPatterns(const BodyModel *body, std::vector<const LabelPattern *> &patterns) {
  if (!body)
    return;
  for (const BodyModel::Branch &branch : body->branches)
    collectPatterns(branch.body, patterns);
  collectPatterns(body->otherwise, patterns);
  for (const AlternativeModel *alternative : body->alternatives) {
    append_range(patterns, alternative->actions);
    collectPatterns(alternative->body, patterns);
  }
}

/// Returns true if a pattern can match the label, assuming that its indices can have any value.
static bool patternCanMatch(ArrayRef<LabelPattern::Part> pattern, LabelPath label, const LabelTable &table) {
  if (pattern.empty() || label.empty())
    return pattern.empty() && label.empty();
  auto matchesWithHead = [&](LabelPath head) {
    return startsWith(label, head) && patternCanMatch(pattern.drop_front(), label.drop_front(head.size()), table);
  };
  const LabelPattern::Part &first = pattern.front();
  if (first.kind != LabelPattern::Part::Kind::Set)
    return matchesWithHead(first.kind == LabelPattern::Part::Kind::Text ? PathPart(first.text) : label.front());
  return any_of(first.set->constant, [&](LabelId member) { return matchesWithHead(table.path(member)); }) ||
         any_of(first.set->elements, [&](const LabelPattern *member) {
           SmallVector<LabelPattern::Part, 4> joined(member->parts);
           append_range(joined, pattern.drop_front());
           return patternCanMatch(joined, label, table);
         });
}

SMRange sourceRangeOfAction(const Participant &participant, LabelId written, const Model &model) {
  const SystemLeaf &leaf = participant.leaf;
  if (leaf.component) {
    TermContext terms;
    for (const ProgramTransition &transition : lowerComponent(*leaf.component, model, terms).transitions)
      if (transition.action.label == written && transition.range.isValid())
        return transition.range;
    return leaf.component->range;
  }
  if (leaf.kind != DefinitionKind::Process)
    return leaf.range;
  const ProcessModel &process = *model.findProcess(leaf.definition);
  std::vector<const LabelPattern *> patterns;
  for (const LocalModel &local : process.locals)
    collectPatterns(local.body, patterns);
  if (process.extension)
    append_range(patterns, process.extension->elements);
  for (const LabelPattern *pattern : patterns)
    if (patternCanMatch(pattern->parts, model.labels->path(written), *model.labels))
      return pattern->range;
  return process.name.range;
}

} // namespace tenon
