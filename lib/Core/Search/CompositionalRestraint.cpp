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
      effectIndexOfAction.resize(fate.label - firstAction + 1);
      effectIndexOfAction.back() = effects.size();
    }
  meter.spend(30 * effects.size() + effectIndexOfAction.size() / 4);
  for (const Group *neighbor : neighbors.groups) {
    meter.spend(500 + 25 * neighbor->size());
    addNeighbor(*neighbor, *neighbors.blockedActions);
  }
}

void NeighborConstraint::addNeighbor(const Group &neighbor, const llvm::BitVector &blocked) {
  const Lts &lts = neighbor.lts;
  auto effectOn = [&](Action action) {
    uint32_t index = action - firstAction;
    return index < effectIndexOfAction.size() && effectIndexOfAction[index] != 0
               ? &effects[effectIndexOfAction[index] - 1]
               : nullptr;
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
  if (cycles.count() == 1 || abstractStateCount + cycles.count() > std::numeric_limits<AbstractStateSet>::digits)
    return;

  auto bitOf = [&](uint32_t place) { return AbstractStateSet(1) << (abstractStateCount + place); };
  llvm::SmallVector<AbstractStateSet, 16> closure(cycles.count());
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      if (isSilent(t))
        closure[cycles.componentOfNode[s]] |= bitOf(cycles.componentOfNode[t.target]);
  AbstractStateSet all = 0;
  for (uint32_t place = 0; place < cycles.count(); ++place) {
    all |= bitOf(place);
    closure[place] |= bitOf(place);
    // Silent steps lead only to abstract states with lower numbers, whose closures are already complete.
    for (uint32_t lower = 0; lower < place; ++lower)
      if ((closure[place] & bitOf(lower)) != 0)
        closure[place] |= closure[lower];
  }

  for (const Group::Label &label : neighbor.labels)
    if (ActionEffect *effect = effectOn(label.action)) {
      effect->affectedStates |= all;
      effect->enablingStates.push_back(0);
    }
  for (StateId s = 0; s < lts.stateCount(); ++s)
    for (const Transition &t : lts.successors(s))
      if (ActionEffect *effect = effectOn(t.action)) {
        AbstractStateSet from = bitOf(cycles.componentOfNode[s]);
        if ((effect->enablingStates.back() & from) == 0)
          effect->steps.emplace_back(from, 0);
        effect->enablingStates.back() |= from;
        if (t.target != ErrorState)
          llvm::find_if(llvm::reverse(effect->steps), [&](const auto &step) { return step.first == from; })->second |=
              closure[cycles.componentOfNode[t.target]];
      }
  initialStates |= closure[cycles.componentOfNode[Lts::initial()]];
  abstractStateCount += cycles.count();
}

void NeighborConstraint::cacheSuccessors(ActionEffect &effect, AbstractStateSet before) {
  effect.cachedSources = before;
  effect.cachedSuccessors =
      llvm::all_of(effect.enablingStates, [&](AbstractStateSet places) { return (places & before) != 0; }) ? 1 : 0;
  if (effect.cachedSuccessors != 0)
    for (auto [from, to] : effect.steps)
      if ((before & from) != 0)
        effect.cachedSuccessors |= to;
}

} // namespace tenon::detail
