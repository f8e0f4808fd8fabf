//===- Neighbors.cpp - Which definitions have actions in common -----------===//

#include "Neighbors.h"

#include "tenon/Repair/Selection/Behavior.h"

using namespace llvm;

namespace tenon {

namespace {

/// The actions of all copies of a definition, by their last words.
struct Neighborhood {
  std::set<StringRef> words, alone;
  std::set<StringRef> neighbors; ///< These are definitions.
};

std::map<StringRef, Neighborhood> neighborhoodsOf(ArrayRef<Participant> participants, const LabelTable &labels) {
  std::map<StringRef, Neighborhood> all;
  std::map<LabelId, std::multiset<StringRef>> doers;
  for (const Participant &who : participants)
    for (const Participant::Part &part : who.isProperty ? ArrayRef<Participant::Part>() : ArrayRef(who.parts)) {
      doers[part.label].insert(who.leaf.definition);
      for (LabelId label : {part.written, part.label})
        all[who.leaf.definition].words.insert(lastWordOf(labels.path(label)));
    }
  for (const auto &[label, copies] : doers) {
    std::set<StringRef> definitions(copies.begin(), copies.end());
    for (StringRef definition : definitions)
      if (copies.size() == 1)
        all[definition].alone.insert(lastWordOf(labels.path(label)));
      else
        all[definition].neighbors.insert(definitions.begin(), definitions.end());
  }
  return all;
}

} // namespace

void weighByNeighbors(std::vector<ModelEdit> &edits, ArrayRef<Participant> participants, const ActionFacts &facts,
                      const LabelTable &labels) {
  const std::map<StringRef, Neighborhood> all = neighborhoodsOf(participants, labels);
  for (ModelEdit &edit : edits) {
    auto own = all.find(edit.definition);
    if (edit.kind != EditKind::Insert || edit.claim == RepairKind::Synchronization || edit.actions.size() != 1 ||
        own == all.end() || own->second.words.contains(edit.actions.front()))
      continue;
    StringRef word = edit.actions.front();
    auto hasIt = [&](StringRef other) { return all.at(other).words.contains(word); };
    auto doesOnlyItAlone = [&](StringRef other) { return all.at(other).alone == std::set{word}; };
    auto lacksPartner = [&](StringRef other) {
      const std::set<StringRef> &alone = all.at(other).alone;
      auto isExplained = [&](StringRef action) { return action == word || facts.watched.contains(action); };
      return alone.contains(word) && !facts.watched.contains(word) && all_of(alone, isExplained);
    };
    if (!facts.areValuesWatched && facts.failing.contains(word) && any_of(own->second.neighbors, lacksPartner))
      edit.ownWeight = weightOf(EditKind::Partner);
    if (any_of(own->second.neighbors, doesOnlyItAlone))
      ++edit.familiarity;
    else if (any_of(make_first_range(all), hasIt) && none_of(own->second.neighbors, hasIt))
      --edit.familiarity;
  }
}

} // namespace tenon
