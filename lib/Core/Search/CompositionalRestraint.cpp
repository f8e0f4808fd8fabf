//===- CompositionalRestraint.cpp - Restricting a product by its neighbors -===//

#include "CompositionalRestraint.h"

#include "tenon/Support/StrongComponents.h"

#include "llvm/ADT/STLExtras.h"

#include <limits>

namespace tenon::detail {

NeighborConstraint::NeighborConstraint(const Group &group, const Neighbors &neighbors, const CommonAlphabet &common,
                                       WorkMeter &meter) {
  if (neighbors.groups.empty())
    return;
  firstAction = group.labelMappings.front().label;
  for (const LabelMapping &fate : group.labelMappings)
    if (fate.label != common.endMark() && fate.newLabel != TauAction && fate.newLabel != Blocked) {
      effects.emplace_back();
      effectOf.resize(fate.label - firstAction + 1);
      effectOf.back() = effects.size();
    }
  meter.spend(30 * effects.size() + effectOf.size() / 4);
  for (const Group *neighbor : neighbors.groups) {
    meter.spend(500 + 25 * neighbor->size());
    add(*neighbor, *neighbors.blocked);
  }
}

void NeighborConstraint::add(const Group &neighbor, const llvm::BitVector &blocked) {
  const Lts &lts = neighbor.lts;
  auto effectOn = [&](Action action) {
    uint32_t index = action - firstAction;
    return index < effectOf.size() && effectOf[index] != 0 ? &effects[effectOf[index] - 1] : nullptr;
  };
  auto isSilent = [&](const Transition &t) {
    return t.target != ErrorState && !effectOn(t.action) && !blocked[t.action];
  };
  Components cycles = findComponents(lts.stateCount(), [&](StateId s, size_t i) -> std::optional<uint32_t> {
    llvm::ArrayRef<Transition> row = lts.successors(s);
    if (i >= row.size())
      return std::nullopt;
    return isSilent(row[i]) ? row[i].target : s;
  });
  if (cycles.count() == 1 || placeCount + cycles.count() > std::numeric_limits<Places>::digits)
    return;

  auto bitOf = [&](uint32_t place) { return Places(1) << (placeCount + place); };
  llvm::SmallVector<Places, 16> closure(cycles.count());
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      if (isSilent(t))
        closure[cycles.of[s]] |= bitOf(cycles.of[t.target]);
  Places all = 0;
  for (uint32_t place = 0; place < cycles.count(); ++place) {
    all |= bitOf(place);
    closure[place] |= bitOf(place);
    // Silent steps lead only to abstract states with lower numbers, whose closures are already complete.
    for (uint32_t lower = 0; lower < place; ++lower)
      if ((closure[place] & bitOf(lower)) != 0)
        closure[place] |= closure[lower];
  }

  for (const Group::Label &label : neighbor.labels)
    if (Effect *effect = effectOn(label.action)) {
      effect->affectedPlaces |= all;
      effect->enablingPlaces.push_back(0);
    }
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      if (Effect *effect = effectOn(t.action)) {
        Places from = bitOf(cycles.of[s]);
        if ((effect->enablingPlaces.back() & from) == 0)
          effect->steps.emplace_back(from, 0);
        effect->enablingPlaces.back() |= from;
        if (t.target != ErrorState)
          llvm::find_if(llvm::reverse(effect->steps), [&](const auto &step) { return step.first == from; })->second |=
              closure[cycles.of[t.target]];
      }
  start |= closure[cycles.of[Lts::initial()]];
  placeCount += cycles.count();
}

void NeighborConstraint::apply(Effect &effect, Places before) {
  effect.lastBefore = before;
  effect.lastAfter = llvm::all_of(effect.enablingPlaces, [&](Places places) { return (places & before) != 0; }) ? 1 : 0;
  if (effect.lastAfter != 0)
    for (auto [from, to] : effect.steps)
      if ((before & from) != 0)
        effect.lastAfter |= to;
}

} // namespace tenon::detail
