//===- SystemActions.cpp - A system's actions, and lookup of similar names -===//

#include "SystemActions.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

/// Returns the labels that result from removing consecutive parts of a label, such as `p.enter` from `p.1.enter`. The last
/// word that is not an index always stays, because it says what the action does.
static std::vector<PathBuffer> shorteningsOf(LabelPath label) {
  constexpr size_t MaxParts = 12; // The work is cubic in the number of parts.
  size_t verb = std::max<size_t>(upToLastWord(label).size(), 1) - 1, count = std::min(label.size(), MaxParts);
  std::vector<PathBuffer> shorter;
  for (size_t first = 0; first < count; ++first)
    for (size_t last = first; last < count && last != verb; ++last)
      shorter.push_back(joinedPath(label.take_front(first), label.drop_front(last + 1)));
  return shorter;
}

SystemActions::SystemActions(StringRef system, Lowering &lowering)
    : system(system), participants(participantsOf(system, lowering)), table(*lowering.theModel().labels) {
  for (const Participant &who : participants)
    for (const Participant::Part &part : who.parts) {
      if (who.isProperty)
        break;
      Uses &known = uses[part.label];
      if (known.empty() || known.back().who != &who)
        known.push_back({&who, &part});
      else if (part.hasTransition)
        known.back().part = &part;
      if (part.isChannel)
        channels.insert(part.label);
    }
  constexpr size_t MaxCompared = 50'000;
  if (uses.size() > MaxCompared)
    return;
  for (LabelId label : make_first_range(uses)) {
    spelling.add(pathOf(label));
    for (const Use &use : usesOf(label))
      bySourceLabel[use.part->written].push_back(label);
    byName[nameOf(label)].push_back(label);
    for (const PathBuffer &shorter : shorteningsOf(pathOf(label)))
      byShortenedName[dottedText(shorter)].push_back(label);
  }
}

ArrayRef<SystemActions::Use> SystemActions::usesOf(LabelId label) const {
  const auto *found = uses.find(label);
  if (found == uses.end())
    found = uses.find(withoutValue(label, channels, table));
  return found == uses.end() ? ArrayRef<Use>() : found->second;
}

bool SystemActions::hasTransition(LabelId label) const {
  return any_of(usesOf(label), [](const Use &use) { return use.part->hasTransition; });
}

ArrayRef<LabelId> SystemActions::named(LabelPath name) const {
  auto found = byName.find(dottedText(name));
  return found == byName.end() ? ArrayRef<LabelId>() : found->second;
}

std::vector<std::pair<LabelSpelling::Likeness, LabelId>> SystemActions::similarlySpelled(LabelPath name) const {
  std::vector<std::pair<LabelSpelling::Likeness, LabelId>> found;
  for (auto [likeness, text] : spelling.respellings(name))
    for (LabelId label : byName.lookup(text))
      found.emplace_back(likeness, label);
  return found;
}

std::vector<LabelId> SystemActions::withOtherPrefix(LabelPath name) const {
  std::vector<LabelId> found;
  append_range(found, byShortenedName.lookup(dottedText(name)));
  if (!byName.empty())
    for (const PathBuffer &shorter : shorteningsOf(name))
      append_range(found, named(shorter));
  return found;
}

ArrayRef<LabelId> SystemActions::renamedFrom(LabelId written) const {
  auto found = bySourceLabel.find(written);
  return found == bySourceLabel.end() ? ArrayRef<LabelId>() : found->second;
}

ArrayRef<LabelId> SystemActions::withLastName(StringRef verb) const {
  if (byLastName.empty())
    for (LabelId label : make_first_range(uses))
      byLastName[lastWordOf(pathOf(label))].push_back(label);
  return byLastName[verb];
}

std::vector<LabelId> SystemActions::withKnownPrefix(LabelPath name) const {
  if (upToLastWord(name).size() < 2 || !hasSimilarityIndex())
    return {};
  LabelPath prefix = upToLastWord(name).drop_back(), rest = name.drop_front(prefix.size());
  if (spelling.matches(prefix) ||
      any_of(participants, [&](const Participant &who) { return startsWith(who.leaf.prefix, prefix); }))
    return {};
  std::vector<LabelId> found;
  copy_if(withLastName(lastWordOf(name)), std::back_inserter(found), [&](LabelId label) {
    return endsWith(pathOf(label), rest) || (channels.contains(label) && pathOf(label).back() == rest.front());
  });
  return found;
}

std::vector<LabelId> SystemActions::likelyIntended(LabelId absent) const {
  std::vector<LabelId> found = withOtherPrefix(pathOf(absent));
  if (!found.empty())
    return found;
  if (auto near = similarlySpelled(pathOf(absent));
      !near.empty() && near.front().first == LabelSpelling::Likeness::Typo)
    found.push_back(near.front().second);
  return found;
}

std::vector<LabelId> SystemActions::withIndexOffByOne(LabelPath name) const {
  std::vector<LabelId> found;
  for (auto [at, part] : enumerate(name))
    if (std::optional<int64_t> index = part.number())
      for (int64_t step : {-1, 1}) {
        std::string next = std::to_string(*index + step);
        PathBuffer other(name);
        other[at] = PathPart(next);
        append_range(found, named(other));
      }
  return found;
}

std::string SystemActions::describeLikelyIntended(ArrayRef<LabelId> absent) const {
  constexpr size_t MaxNamed = 3;
  std::vector<LabelId> hidden;
  MapVector<StringRef, std::vector<LabelId>> likely; // Keyed by the absent label's last word that is not an index.
  for (LabelId label : absent) {
    append_range(hidden, named(pathOf(label)));
    std::vector<LabelId> &found = likely[lastWordOf(pathOf(label))];
    append_range(found, withOtherPrefix(pathOf(label)));
    if (auto near = similarlySpelled(pathOf(label)); !near.empty())
      found.push_back(near.front().second);
  }
  if (!hidden.empty())
    return "the system hides " + describe(hidden);
  std::vector<std::string> sets;
  for (const auto &[verb, found] : likely)
    if (ArrayRef<LabelId> labels = found.empty() ? withLastName(verb) : ArrayRef(found);
        !labels.empty() && sets.size() < MaxNamed)
      sets.push_back(describe(labels));
  return sets.empty() ? "" : "the system does " + join(sets, ", ");
}

static bool hasMarks(const Participant &who) {
  const ComponentModel *component = who.leaf.component;
  return component && component->rejects;
}

std::string SystemActions::explainVacuity(const std::string &property, ArrayRef<LabelId> watched) const {
  std::vector<LabelId> absent;
  copy_if(watched, std::back_inserter(absent), [&](LabelId label) { return usesOf(label).empty(); });
  std::string likely = describeLikelyIntended(absent);
  bool mayBeRejected =
      any_of(participants, hasMarks) && any_of(watched, [&](LabelId label) { return hasTransition(label); });
  std::string never = mayBeRejected ? "does in no run that it accepts" : "never does";
  return property + " watches " + describe(watched) +
         (likely.empty() ? ", which the system " + never : ", but " + likely);
}

} // namespace tenon
