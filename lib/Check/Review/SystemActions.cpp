//===- SystemActions.cpp - A system's actions, and lookup of similar names -===//

#include "SystemActions.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns the labels that result from removing consecutive parts of a label, such as `p.enter` from `p.1.enter`. The
/// last word that is not an index always stays, because it says what the action does.
static std::vector<PathBuffer> labelsWithPartsRemoved(LabelPath label) {
  size_t verb = std::max<size_t>(upToLastWord(label).size(), 1) - 1,
         count = std::min(label.size(), tuning::MaxLabelPartsForSimilarity);
  std::vector<PathBuffer> shorter;
  for (size_t first = 0; first < count; ++first)
    for (size_t last = first; last < count && last != verb; ++last)
      shorter.push_back(joinedPath(label.take_front(first), label.drop_front(last + 1)));
  return shorter;
}

SystemActions::SystemActions(StringRef system, Lowering &lowering)
    : system(system), participants(participantsOf(system, lowering)), table(*lowering.theModel().labels) {
  for (const Participant &who : participants)
    for (const Participant::ParticipantAction &part : who.actions) {
      if (who.isProperty)
        break;
      ActionUses &known = usesOfLabel[part.labelInSystem];
      if (known.empty() || known.back().participant != &who)
        known.push_back({&who, &part});
      else if (part.hasTransition)
        known.back().action = &part;
      if (part.isChannel)
        channels.insert(part.labelInSystem);
    }
  if (usesOfLabel.size() > tuning::MaxLabelsForSimilarity)
    return;
  for (LabelId label : make_first_range(usesOfLabel)) {
    spellingIndex.add(pathOf(label));
    for (const ActionUse &use : usesOf(label))
      labelsBySourceLabel[use.action->labelInDefinition].push_back(label);
    labelsByName[nameOf(label)].push_back(label);
    for (const PathBuffer &shorter : labelsWithPartsRemoved(pathOf(label)))
      labelsByShortenedName[dottedText(shorter)].push_back(label);
  }
}

ArrayRef<SystemActions::ActionUse> SystemActions::usesOf(LabelId label) const {
  const auto *found = usesOfLabel.find(label);
  if (found == usesOfLabel.end())
    found = usesOfLabel.find(channelOfMessageLabel(label, channels, table));
  return found == usesOfLabel.end() ? ArrayRef<ActionUse>() : found->second;
}

bool SystemActions::hasTransition(LabelId label) const {
  return any_of(usesOf(label), [](const ActionUse &use) { return use.action->hasTransition; });
}

ArrayRef<LabelId> SystemActions::labelsWithName(LabelPath name) const {
  auto found = labelsByName.find(dottedText(name));
  return found == labelsByName.end() ? ArrayRef<LabelId>() : found->second;
}

std::vector<std::pair<LabelSpelling::Likeness, LabelId>> SystemActions::similarlySpelled(LabelPath name) const {
  std::vector<std::pair<LabelSpelling::Likeness, LabelId>> found;
  for (auto [likeness, text] : spellingIndex.similarLabels(name))
    for (LabelId label : labelsByName.lookup(text))
      found.emplace_back(likeness, label);
  return found;
}

std::vector<LabelId> SystemActions::labelsWithOtherPrefix(LabelPath name) const {
  std::vector<LabelId> found;
  append_range(found, labelsByShortenedName.lookup(dottedText(name)));
  if (!labelsByName.empty())
    for (const PathBuffer &shorter : labelsWithPartsRemoved(name))
      append_range(found, labelsWithName(shorter));
  return found;
}

ArrayRef<LabelId> SystemActions::labelsRenamedFrom(LabelId written) const {
  auto found = labelsBySourceLabel.find(written);
  return found == labelsBySourceLabel.end() ? ArrayRef<LabelId>() : found->second;
}

ArrayRef<LabelId> SystemActions::labelsWithLastWord(StringRef verb) const {
  if (labelsByLastWord.empty())
    for (LabelId label : make_first_range(usesOfLabel))
      labelsByLastWord[lastWordOf(pathOf(label))].push_back(label);
  return labelsByLastWord[verb];
}

std::vector<LabelId> SystemActions::labelsWithExistingPrefix(LabelPath name) const {
  if (upToLastWord(name).size() < 2 || !hasSimilarityIndex())
    return {};
  LabelPath prefix = upToLastWord(name).drop_back(), rest = name.drop_front(prefix.size());
  if (spellingIndex.matches(prefix) ||
      any_of(participants, [&](const Participant &who) { return startsWith(who.leaf.prefix, prefix); }))
    return {};
  std::vector<LabelId> found;
  copy_if(labelsWithLastWord(lastWordOf(name)), std::back_inserter(found), [&](LabelId label) {
    return endsWith(pathOf(label), rest) || (channels.contains(label) && pathOf(label).back() == rest.front());
  });
  return found;
}

std::vector<LabelId> SystemActions::likelyIntendedLabels(LabelId absent) const {
  std::vector<LabelId> found = labelsWithOtherPrefix(pathOf(absent));
  if (!found.empty())
    return found;
  if (auto near = similarlySpelled(pathOf(absent));
      !near.empty() && near.front().first == LabelSpelling::Likeness::Typo)
    found.push_back(near.front().second);
  return found;
}

std::vector<LabelId> SystemActions::labelsWithIndexOffByOne(LabelPath name) const {
  std::vector<LabelId> found;
  for (auto [at, part] : enumerate(name))
    if (std::optional<int64_t> index = part.number())
      for (int64_t step : {-1, 1}) {
        std::string next = std::to_string(*index + step);
        PathBuffer other(name);
        other[at] = PathPart(next);
        append_range(found, labelsWithName(other));
      }
  return found;
}

std::string SystemActions::describeLikelyIntended(ArrayRef<LabelId> absent) const {
  constexpr size_t MaxSuggestions = 3;
  std::vector<LabelId> hidden;
  MapVector<StringRef, std::vector<LabelId>> likely; // Keyed by the absent label's last word that is not an index.
  for (LabelId label : absent) {
    append_range(hidden, labelsWithName(pathOf(label)));
    std::vector<LabelId> &found = likely[lastWordOf(pathOf(label))];
    append_range(found, labelsWithOtherPrefix(pathOf(label)));
    if (auto near = similarlySpelled(pathOf(label)); !near.empty())
      found.push_back(near.front().second);
  }
  if (!hidden.empty())
    return "the system hides " + describe(hidden);
  std::vector<std::string> sets;
  for (const auto &[verb, found] : likely)
    if (ArrayRef<LabelId> labels = found.empty() ? labelsWithLastWord(verb) : ArrayRef(found);
        !labels.empty() && sets.size() < MaxSuggestions)
      sets.push_back(describe(labels));
  return sets.empty() ? "" : "the system does " + join(sets, ", ");
}

static bool hasRejectingStates(const Participant &who) {
  const ComponentModel *component = who.leaf.component;
  return component && component->rejects;
}

std::string SystemActions::explainVacuity(const std::string &property, ArrayRef<LabelId> watched) const {
  std::vector<LabelId> absent;
  copy_if(watched, std::back_inserter(absent), [&](LabelId label) { return usesOf(label).empty(); });
  std::string likely = describeLikelyIntended(absent);
  bool mayBeRejected =
      any_of(participants, hasRejectingStates) && any_of(watched, [&](LabelId label) { return hasTransition(label); });
  std::string never = mayBeRejected ? "does in no run that it accepts" : "never does";
  return property + " watches " + describe(watched) +
         (likely.empty() ? ", which the system " + never : ", but " + likely);
}

} // namespace tenon
