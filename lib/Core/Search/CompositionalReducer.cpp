//===- CompositionalReducer.cpp - Which groups to compose -----------------===//

#include "CompositionalReducer.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/STLExtras.h"

#include <algorithm>

namespace tenon::detail {

CompositionalReducer::CompositionalReducer(GroupBuilder &groupBuilder)
    : builder(groupBuilder), slots(builder.commonAlphabet.network().components.size()),
      slotsByAction(builder.commonAlphabet.actionCount()), effectHashes(slotsByAction.size()),
      blockedActions(slotsByAction.size()),
      compositionCache(std::make_shared<decltype(compositionCache)::element_type>()) {
  for (uint32_t slot = 0; slot < slots.size() && !builder.meter.isStopped(); ++slot) {
    addGroup(slot, builder.groupOfComponent(slot));
    staleSlots.insert(slot);
  }
  reminimizeStaleGroups();
}

std::vector<const Group *> CompositionalReducer::groups() const {
  std::vector<const Group *> result;
  for (const Slot &slot : slots)
    if (slot.group)
      result.push_back(slot.group.get());
  return result;
}

//===----------------------------------------------------------------------===//
// Labels
//===----------------------------------------------------------------------===//

static uint64_t labelEffectHash(uint32_t slot, const Group::Label &label) {
  return hashForSums(packStatePair(slot, label.equivalentLabel));
}

/// Turns a hash into a DenseMap key, avoiding the two largest values, which DenseMap reserves.
static uint64_t keyOf(uint64_t hash) {
  return hash >> 1;
}

bool CompositionalReducer::canHide(Action a) const {
  return a != builder.commonAlphabet.endMark() &&
         !(builder.activeGoals.keepsInfiniteRuns() && builder.activeGoals.neverHiddenActions[a]);
}

bool CompositionalReducer::areEquivalentOutside(Action a, Action b, uint32_t left, uint32_t right) const {
  auto outside = [&](Action action) {
    return llvm::make_filter_range(slotsByAction[action], [=](uint32_t slot) { return slot != left && slot != right; });
  };
  builder.meter.spend(40 * slotsByAction[a].size());
  return llvm::equal(outside(a), outside(b)) && llvm::all_of(outside(a), [&](uint32_t slot) {
           return slots[slot].group->label(a).equivalentLabel == slots[slot].group->label(b).equivalentLabel;
         });
}

/// Decides how the composition of two slots relabels each of their labels. A label that no other group has is hidden.
/// Labels with the same effect on all other groups are merged, which lets minimization merge states that differ only in
/// who acts, such as which client holds a lock.
std::vector<LabelMapping> CompositionalReducer::labelMappingsOf(uint32_t left, uint32_t right) {
  llvm::ArrayRef<Group::Label> ofLeft = slots[left].group->labels, ofRight;
  if (right != NoSlot)
    ofRight = slots[right].group->labels;
  builder.meter.spend(200 + 50 * (ofLeft.size() + ofRight.size()));
  std::vector<LabelMapping> labelMappings;
  llvm::SmallDenseMap<uint64_t, Action, 32> firstWithEffect;
  while (!ofLeft.empty() || !ofRight.empty()) {
    Action a = std::min(ofLeft.empty() ? Blocked : ofLeft[0].action, ofRight.empty() ? Blocked : ofRight[0].action);
    uint64_t effect = effectHashes[a];
    size_t inside = 0;
    for (auto [slot, labels] : {std::pair(left, &ofLeft), std::pair(right, &ofRight)})
      if (!labels->empty() && labels->front().action == a) {
        effect -= labelEffectHash(slot, labels->front());
        *labels = labels->drop_front();
        ++inside;
      }
    Action newLabel = a;
    if (blockedActions[a])
      newLabel = Blocked;
    else if (canHide(a) && slotsByAction[a].size() == inside)
      newLabel = TauAction;
    else if (canHide(a))
      if (Action first = firstWithEffect.try_emplace(keyOf(effect), a).first->second;
          first != a && areEquivalentOutside(first, a, left, right))
        newLabel = first;
    labelMappings.push_back({a, newLabel, inside == 2});
  }
  return labelMappings;
}

/// Puts a group into a slot, and registers its labels. If the group has no stable state, deadlock is impossible, and
/// that goal is dropped.
void CompositionalReducer::addGroup(uint32_t slot, GroupRef group) {
  slots[slot] = {std::move(group), composedGroups.size()};
  const Group &entered = *slots[slot].group;
  ++liveGroupCount;
  errorGroupCount += entered.hasError;
  builder.meter.spend(100 * entered.labels.size());
  for (const Group::Label &label : entered.labels)
    if (!blockedActions[label.action]) {
      slotsByAction[label.action].insert(llvm::lower_bound(slotsByAction[label.action], slot), slot);
      effectHashes[label.action] += labelEffectHash(slot, label);
      ++slots[slot].liveLabelCount;
    }
  for (const Group::Label &label : entered.labels)
    if (label.equivalentLabel == Blocked)
      block(label.action);
  if (!entered.hasStableState && !builder.activeGoals.keepsInfiniteRuns())
    builder.activeGoals.deadlock = false;
}

void CompositionalReducer::removeGroup(uint32_t slot) {
  GroupRef group = std::exchange(slots[slot].group, nullptr);
  --liveGroupCount;
  errorGroupCount -= group->hasError;
  staleSlots.erase(slot);
  for (const Group::Label &label : group->labels)
    if (!blockedActions[label.action]) {
      slotsByAction[label.action].erase(llvm::lower_bound(slotsByAction[label.action], slot));
      effectHashes[label.action] -= labelEffectHash(slot, label);
    }
  builder.meter.spend(10 * oversizedPairs.size());
  std::erase_if(oversizedPairs, [&](const auto &pair) { return pair.first == slot || pair.second == slot; });
}

/// Marks an action as impossible in all groups. A group is minimized again only once it has lost about a quarter of its
/// labels, so that this happens only a few times.
void CompositionalReducer::block(Action action) {
  blockedActions.set(action);
  for (uint32_t slot : std::exchange(slotsByAction[action], {})) {
    Slot &holder = slots[slot];
    --holder.liveLabelCount;
    if (holder.group->label(action).transitionCount != 0 && 3 * ++holder.blockedLabelCount >= holder.liveLabelCount)
      staleSlots.insert(slot);
  }
}

void CompositionalReducer::replaceGroups(uint32_t left, uint32_t right, GroupRef group) {
  removeGroup(left);
  if (right != NoSlot)
    removeGroup(right);
  for (const LabelMapping &fate : group->labelMappings)
    if (fate.newLabel != fate.label && fate.newLabel != TauAction && fate.newLabel != Blocked) {
      block(fate.label);
      ++builder.statistics.joinedLabels;
    }
  composedGroups.push_back(group);
  addGroup(left, std::move(group));
  if (errorGroupCount == 0 && !builder.activeGoals.keepsInfiniteRuns())
    builder.activeGoals.error = false;
  if (workUntilRerating != 0)
    addCandidatesWith(left, /*onlyEarlier=*/false);
}

void CompositionalReducer::reminimizeStaleGroups() {
  // Visit the stale slots in round-robin order, so that a group with many neighbors is minimized once after all of
  // them.
  for (uint32_t slot = 0; !staleSlots.empty() && !builder.meter.isStopped(); ++slot) {
    auto next = staleSlots.lower_bound(slot);
    slot = next != staleSlots.end() ? *next : *staleSlots.begin();
    if (GroupRef group = builder.combine(slots[slot].group, nullptr, labelMappingsOf(slot, NoSlot), {}, SIZE_MAX / 2))
      replaceGroups(slot, NoSlot, std::move(group));
  }
}

//===----------------------------------------------------------------------===//
// Order
//===----------------------------------------------------------------------===//

/// Measures how closely two groups are coupled, by the labels that they share or that their composition would merge.
struct CompositionalReducer::Link {
  /// The strength of the link. A label in h groups adds 1/(h - 1)^2, so a global `reset` hardly counts.
  double weight = 0;
  double savedLabels = 0; ///< How many fewer labels the product has than the two groups together.
  /// An upper bound on the product's transitions with shared labels, and the number of transitions that these labels
  /// would have if they interleaved instead of synchronizing.
  double synchronizedStepCount = 0, interleavedStepCount = 0;
};

/// Rates the composition of two slots by the strategy's order. A lower score is better.
double CompositionalReducer::scoreOf(uint32_t left, uint32_t right, const Link &link) const {
  auto [fewer, more] = std::minmax<double>({double(slots[left].liveLabelCount), double(slots[right].liveLabelCount)});
  if (strategy.order == Strategy::Order::MostSharedLabels)
    return -link.weight / std::max(fewer, 1.0);
  const Lts &l = slots[left].group->lts, &r = slots[right].group->lts;
  double labels = std::max(0.0, fewer + more - link.savedLabels) + 1, closeness = std::min(1.0, link.weight);
  if (strategy.order == Strategy::Order::FewestStates)
    return double(l.stateCount()) * r.stateCount() * labels / closeness;
  double freeSteps = double(l.transitionCount()) * r.stateCount() + double(r.transitionCount()) * l.stateCount();
  double steps = std::max(0.0, freeSteps - link.interleavedStepCount) + link.synchronizedStepCount + 1;
  // Visible labels cannot be minimized away, and make all later products larger. So the growth of the interface counts
  // with its eighth power: a tenth more labels is as bad as twice as many transitions.
  double growth = labels / (more + 1);
  for (int i = 0; i < 3; ++i)
    growth *= growth;
  return steps * growth / closeness;
}

void CompositionalReducer::addCandidatesWith(uint32_t slot, bool onlyEarlier) {
  const Group &group = *slots[slot].group;
  llvm::SmallMapVector<uint32_t, Link, 8> links;
  Work work = 0;
  for (const Group::Label &label : group.labels) {
    Action a = label.action;
    if (blockedActions[a] || a == builder.commonAlphabet.endMark())
      continue;
    llvm::ArrayRef<uint32_t> linked = slotsByAction[a];
    auto others = static_cast<double>(linked.size() - 1);
    if (linked.size() > tuning::MaxGroupsLinkedByLabel) {
      size_t before = std::max<size_t>(llvm::lower_bound(linked, slot) - linked.begin(), 1) - 1;
      linked = linked.drop_front(before).take_front(3);
    }
    work += 50 + 40 * linked.size();
    for (uint32_t other : linked) {
      if (other == slot || (onlyEarlier && other > slot))
        continue;
      Link &link = links[other];
      const Group &partner = *slots[other].group;
      double mine = label.transitionCount, theirs = partner.label(a).transitionCount;
      link.savedLabels += others == 1 && canHide(a) ? 2 : 1;
      link.weight += 1 / (others * others);
      link.synchronizedStepCount += mine * theirs;
      link.interleavedStepCount += mine * partner.lts.stateCount() + theirs * group.lts.stateCount();
    }
    if (!canHide(a))
      continue;
    uint32_t &last =
        lastSlotOfEffectHash.try_emplace(keyOf(effectHashes[a] - labelEffectHash(slot, label)), slot).first->second;
    if (uint32_t other = std::exchange(last, slot); other != slot && slots[other].group) {
      links[other].savedLabels += 1;
      links[other].weight += 1;
    }
  }
  for (const auto &[other, link] : links)
    candidates.insert(
        {scoreOf(slot, other, link), std::min(slot, other), std::max(slot, other), composedGroups.size()});
  builder.meter.spend(work + 300 * links.size());
}

/// Scores all pairs of groups with related labels from scratch. Each composition changes the scores of other pairs a
/// little, so this is repeated whenever its cost is small compared to that of the compositions.
void CompositionalReducer::findCandidates() {
  Work before = builder.meter.spent();
  candidates.clear();
  lastSlotOfEffectHash.clear();
  std::vector<uint32_t> bySize;
  for (uint32_t slot = 0; slot < slots.size() && builder.meter.spend(5); ++slot)
    if (slots[slot].group) {
      addCandidatesWith(slot, /*onlyEarlier=*/true);
      bySize.push_back(slot);
    }
  if (candidates.empty()) {
    llvm::stable_sort(bySize, [&](uint32_t a, uint32_t b) { return slots[a].group->size() < slots[b].group->size(); });
    for (size_t i = 1; i < bySize.size(); i += 2)
      candidates.insert(
          {double(i), std::min(bySize[i - 1], bySize[i]), std::max(bySize[i - 1], bySize[i]), composedGroups.size()});
    builder.meter.spend(200 * bySize.size());
  }
  workUntilRerating = 8 * (builder.meter.spent() - before);
}

/// Returns the other groups that should constrain the product of two slots, those with the most shared labels first. A
/// group that is far larger than the two would cost more than it saves, and is skipped.
Neighbors CompositionalReducer::neighborsOf(uint32_t left, uint32_t right, llvm::ArrayRef<LabelMapping> labelMappings) {
  double product = double(slots[left].group->size()) * slots[right].group->lts.stateCount();
  if (!strategy.prunesByNeighbors)
    return {};
  llvm::SmallMapVector<uint32_t, size_t, 8> common;
  for (const LabelMapping &fate : labelMappings)
    if (fate.label != builder.commonAlphabet.endMark())
      for (uint32_t other : llvm::ArrayRef(slotsByAction[fate.label]).take_front(tuning::MaxGroupsLinkedByLabel))
        if (other != left && other != right &&
            slots[other].group->size() <= std::min<double>(product + 256, strategy.maxProductSize))
          ++common[other];
  builder.meter.spend(40 * labelMappings.size() + 40 * common.size());
  auto sorted = common.takeVector();
  llvm::stable_sort(sorted, [](const auto &a, const auto &b) { return a.second > b.second; });
  Neighbors neighbors{{}, &blockedActions};
  for (auto [other, count] : llvm::ArrayRef(sorted).take_front(tuning::MaxPruningNeighbors))
    neighbors.groups.push_back(slots[other].group.get());
  return neighbors;
}

/// Composes the groups in two slots, or returns null if the product exceeds Strategy::maxProductSize. The result is
/// cached for all copies of the reducer. A product that neighbors have constrained is not cached, because another copy
/// may have merged different labels in the neighbors.
GroupRef CompositionalReducer::tryCompose(uint32_t left, uint32_t right) {
  if (oversizedPairs.contains({left, right}))
    return nullptr;
  std::vector<LabelMapping> labelMappings = labelMappingsOf(left, right);
  std::weak_ptr<const Group> &shared = (*compositionCache)[{slots[left].group.get(), slots[right].group.get()}];
  if (GroupRef group = shared.lock(); group && group->labelMappings == labelMappings)
    return group;
  Neighbors neighbors = neighborsOf(left, right, labelMappings);
  GroupRef group = builder.combine(slots[left].group, slots[right].group, std::move(labelMappings), neighbors,
                                   strategy.maxProductSize);
  if (!group)
    oversizedPairs.insert({left, right});
  else if (!group->isPrunedByNeighbors)
    shared = group;
  return group;
}

void CompositionalReducer::raiseMaxProductSize() {
  strategy.maxProductSize = 4 * std::min(strategy.maxProductSize, SIZE_MAX / 64);
  oversizedPairs.clear();
}

/// Only the few best candidates are tried. Going further down the list would be expensive, and would find pairs that
/// only postpone the large product and make it larger.
bool CompositionalReducer::composeTwo() {
  auto isCurrent = [&](const Candidate &c) {
    return slots[c.left].group && slots[c.right].group &&
           std::max(slots[c.left].historySizeWhenFilled, slots[c.right].historySizeWhenFilled) <=
               c.historySizeWhenScored;
  };
  auto currentFrom = [&](std::set<Candidate>::iterator next) {
    while (next != candidates.end() && !isCurrent(*next))
      next = candidates.erase(next);
    return next;
  };
  if (workUntilRerating == 0 || currentFrom(candidates.begin()) == candidates.end())
    findCandidates();
  auto next = candidates.begin();
  for (unsigned failures = 0;
       failures < tuning::MaxOversizedCompositionTries && next != candidates.end() && !builder.meter.isStopped();
       ++failures) {
    Work before = builder.meter.spent();
    GroupRef group = tryCompose(next->left, next->right);
    workUntilRerating -= std::min(workUntilRerating, builder.meter.spent() - before);
    if (group) {
      replaceGroups(next->left, next->right, std::move(group));
      reminimizeStaleGroups();
      return true;
    }
    next = currentFrom(std::next(next));
  }
  return false;
}

} // namespace tenon::detail
