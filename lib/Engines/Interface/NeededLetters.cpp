//===- NeededLetters.cpp - Shrinks the alphabet of an interface -----------===//

#include "NeededLetters.h"

#include "ExposedSystem.h"

#include "tenon/Engines/Interface/Interface.h"
#include "tenon/Support/Tuning.h"
#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/SetVector.h"

using namespace llvm;

namespace tenon {

/// Returns true if `coarse` allows every run of the system that `fine` allows. Returns false if the budget runs out.
static bool allowsAllSystemRunsOf(const Lts &coarse, const Lts &fine, const Lts &system, const Budget &budget) {
  ExposedSystem seenCoarsely(system, coarse.alphabet()), seenFinely(system, fine.alphabet());
  InterfaceTable coarseTable(coarse), fineTable(fine);
  auto after = [](const ExposedSystem &open, const InterfaceTable &table, StateId s, Action action) {
    return open.isSilent(action) ? s : table.step(s, open.letter(action));
  };
  SetVector<std::tuple<StateId, StateId, StateId>> reached;
  reached.insert({Lts::initial(), Lts::initial(), Lts::initial()});
  WorkMeter meter(budget);
  for (size_t next = 0; next < reached.size(); ++next) {
    auto [state, inCoarse, inFine] = reached[next];
    for (const Transition &t : system.successors(state)) {
      StateId coarseTarget = after(seenCoarsely, coarseTable, inCoarse, t.action);
      StateId fineTarget = after(seenFinely, fineTable, inFine, t.action);
      if (fineTarget == InterfaceTable::Forbidden)
        continue;
      if (coarseTarget == InterfaceTable::Forbidden || !meter.spend(tuning::WorkPerInterfaceInclusionStep))
        return false;
      reached.insert({t.target, coarseTarget, fineTarget});
    }
  }
  return true;
}

std::vector<LabelId> neededLetters(const Lts &system, std::vector<LabelId> letters, const Budget &budget) {
  const std::shared_ptr<LabelTable> &labels = system.alphabet().table();
  FoundInterface best = constructInterface(system, Alphabet(labels, letters), budget);
  if (!best.interface || best.interface->stateCount() == 1)
    return letters;
  // Group the letters by prefix: first whole variables, then their elements, their reads and their writes.
  SetVector<LabelId> groups;
  for (size_t length : {1, 2, 3})
    for (LabelId letter : letters)
      if (LabelPath path = labels->path(letter); length == 1 || length < path.size())
        groups.insert(labels->intern(path.take_front(length)));
  for (LabelId group : groups) {
    std::vector<LabelId> fewer = letters;
    erase_if(fewer, [&](LabelId letter) { return labels->covers(group, letter); });
    if (fewer.size() == letters.size() || budget.exceeded() != Budget::Limit::None)
      continue;
    FoundInterface found = constructInterface(system, Alphabet(labels, fewer), budget);
    if (found.interface && found.interface->stateCount() < best.interface->stateCount() &&
        allowsAllSystemRunsOf(*found.interface, *best.interface, system, budget)) {
      best = std::move(found);
      letters = std::move(fewer);
    }
  }
  return letters;
}

} // namespace tenon
