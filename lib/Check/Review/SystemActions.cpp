//===- SystemActions.cpp - The actions of a system, and those like them ---===//

#include "SystemActions.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool isIndex(StringRef part) {
  return part.ltrim("-0123456789").empty();
}

std::string withoutIndices(StringRef label) {
  SmallVector<StringRef, 8> parts;
  label.split(parts, '.');
  erase_if(parts, isIndex);
  return join(parts, ".");
}

/// What is left of a label without some neighboring parts. The last name stays, because it says what is done.
static std::vector<std::string> shorteningsOf(StringRef label) {
  constexpr int MaxParts = 12; // The work is cubic in them.
  SmallVector<StringRef, 8> parts;
  label.split(parts, '.', MaxParts);
  size_t verb = parts.size() - 1;
  while (verb > 0 && isIndex(parts[verb]))
    --verb;
  std::vector<std::string> shorter;
  for (size_t first = 0; first < parts.size(); ++first)
    for (size_t last = first; last < parts.size() && last != verb; ++last) {
      SmallVector<StringRef, 8> rest = parts;
      rest.erase(rest.begin() + first, rest.begin() + last + 1);
      shorter.push_back(join(rest, "."));
    }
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
      else if (part.isDone)
        known.back().part = &part;
      if (part.isChannel)
        channels.insert(part.label);
    }
  constexpr size_t MaxCompared = 50'000;
  if (uses.size() > MaxCompared)
    return;
  for (LabelId label : make_first_range(uses)) {
    spelling.add(nameOf(label));
    byName[nameOf(label)].push_back(label);
    for (const std::string &shorter : shorteningsOf(nameOf(label)))
      byShortening[shorter].push_back(label);
  }
}

ArrayRef<SystemActions::Use> SystemActions::usesOf(LabelId label) const {
  const auto *found = uses.find(label);
  if (found == uses.end())
    found = uses.find(withoutValue(label, channels, table));
  return found == uses.end() ? ArrayRef<Use>() : found->second;
}

bool SystemActions::isDone(LabelId label) const {
  return any_of(usesOf(label), [](const Use &use) { return use.part->isDone; });
}

ArrayRef<LabelId> SystemActions::named(StringRef name) const {
  auto found = byName.find(name);
  return found == byName.end() ? ArrayRef<LabelId>() : found->second;
}

std::vector<std::pair<LabelSpelling::Likeness, LabelId>> SystemActions::respelt(StringRef name) const {
  std::vector<std::pair<LabelSpelling::Likeness, LabelId>> found;
  for (auto [likeness, text] : spelling.respellings(name))
    for (LabelId label : named(text))
      found.emplace_back(likeness, label);
  return found;
}

std::vector<LabelId> SystemActions::reprefixed(StringRef name) const {
  std::vector<LabelId> found;
  append_range(found, byShortening.lookup(name));
  if (!byName.empty())
    for (const std::string &shorter : shorteningsOf(name))
      append_range(found, named(shorter));
  return found;
}

std::vector<LabelId> SystemActions::meantBy(LabelId absent) const {
  std::vector<LabelId> found = reprefixed(nameOf(absent));
  if (!found.empty())
    return found;
  if (auto near = respelt(nameOf(absent)); !near.empty() && near.front().first == LabelSpelling::Likeness::Typo)
    found.push_back(near.front().second);
  return found;
}

std::vector<LabelId> SystemActions::shifted(StringRef name) const {
  std::vector<LabelId> found;
  for (StringRef part : split(name, '.')) {
    size_t at = part.begin() - name.begin();
    if (int32_t index = 0; to_integer(part, index, 10))
      for (int64_t step : {-1, 1})
        append_range(found, named((name.take_front(at) + Twine(index + step) + name.substr(at + part.size())).str()));
  }
  return found;
}

std::string SystemActions::describeLikely(ArrayRef<LabelId> absent) const {
  constexpr size_t MaxNamed = 3;
  std::vector<LabelId> hidden;
  MapVector<StringRef, std::vector<LabelId>> likely; // By the last name in the absent label.
  StringSet<> verbs;
  auto verbOf = [&](LabelId label) {
    std::string names = withoutIndices(nameOf(label));
    return verbs.insert(names.substr(names.rfind('.') + 1)).first->getKey();
  };
  for (LabelId label : absent) {
    append_range(hidden, named(nameOf(label)));
    std::vector<LabelId> &found = likely[verbOf(label)];
    append_range(found, reprefixed(nameOf(label)));
    if (auto near = respelt(nameOf(label)); !near.empty())
      found.push_back(near.front().second);
  }
  if (!hidden.empty())
    return "the system hides " + describe(hidden);
  if (byVerb.empty())
    for (LabelId label : make_first_range(uses))
      byVerb[verbOf(label)].push_back(label);
  std::vector<std::string> sets;
  for (const auto &[verb, found] : likely)
    if (const std::vector<LabelId> &labels = found.empty() ? byVerb[verb] : found;
        !labels.empty() && sets.size() < MaxNamed)
      sets.push_back(describe(labels));
  return sets.empty() ? "" : "the system does " + join(sets, ", ");
}

static bool hasMarks(const Participant &who) {
  const ComponentModel *component = who.leaf.component;
  return component && (component->hasAccept || !all_of(component->states, std::mem_fn(&ComponentState::accepting)));
}

std::string SystemActions::describeUnseen(const std::string &property, ArrayRef<LabelId> watched) const {
  std::vector<LabelId> absent;
  copy_if(watched, std::back_inserter(absent), [&](LabelId label) { return usesOf(label).empty(); });
  std::string likely = describeLikely(absent);
  bool mayBeRejected = any_of(participants, hasMarks) && any_of(watched, [&](LabelId label) { return isDone(label); });
  std::string never = mayBeRejected ? "does in no run that it accepts" : "never does";
  return property + " watches " + describe(watched) +
         (likely.empty() ? ", which the system " + never : ", but " + likely);
}

} // namespace tenon
