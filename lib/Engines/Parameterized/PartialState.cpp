//===- PartialState.cpp - A state of which only a few threads are known ---===//

#include "PartialState.h"

using namespace llvm;

namespace tenon {

PartialState::PartialState(const ViewProof &proof) : proof(proof), system(proof.system) {}

bool PartialState::load(const ViewValues &given, const ExtraThreads &addedThreads, const ShareBounds &shares) {
  viewValues = given;
  extraThreads = addedThreads;
  loadedSlotCount = 0;
  beginCase();
  values.resize(std::max(values.size(), (knownThreadCount() + 1) * system.fields.size()));
  hasValue.resize(values.size());
  cases.reset();
  setSlot(FamilySystem::SizeField, cases.freshSymbol({.low = proof.leastSize}));
  loadThreadIndices();
  loadRow(proof.shape.sharedDifferences, viewValues.sharedValues, 0, 0);
  for (unsigned later = 0; later < knownThreadCount() && !cases.isCaseDropped(); ++later) {
    loadRow(proof.shape.threadDifferences[familyOf(later)], viewValues.threadValues[later], later, later);
    for (unsigned earlier = 0; earlier < later; ++earlier)
      loadRow(proof.shape.pairDifferences[familyOf(earlier)][familyOf(later)],
              viewValues.pairValues[pairNumber(earlier, later)], earlier, later);
  }
  for (const CounterDecomposition &decomposition : system.counterDecompositions)
    if (all_of(decomposition.shares, [&](FieldId share) { return shares.contains(share); }))
      assumeCounterEquation(decomposition, shares);
  loadedSlotCount = filledSlots.size();
  cases.saveInitialConstraints();
  return !cases.isCaseDropped();
}

void PartialState::loadThreadIndices() {
  for (unsigned member = 0; member < knownThreadCount(); ++member) {
    FamilyId family = familyOf(member);
    LinearValue position = cases.freshSymbol();
    setSlot(slotOf(system.families[family].threadIndexField, member), position);
    bool isFirst = member == 0 || familyOf(member - 1) != family;
    cases.assumeAtMost(isFirst ? LinearValue() : threadIndexOf(member - 1).plus(1), position);
    if (member + 1 == knownThreadCount() || familyOf(member + 1) != family)
      cases.assumeAtMost(position.plus(1), threadCountOf(family));
  }
}

void PartialState::loadRow(ArrayRef<FieldDifference> differences, ArrayRef<ClampedValue> row, unsigned earlier,
                           unsigned later) {
  for (size_t i = 0; i < row.size(); ++i) {
    const auto &[left, right, low, high] = differences[i];
    if (row[i] == NotLiveValue)
      continue;
    LinearValue subtracted =
        right.field == NoField ? LinearValue() : valueOf(right.field, right.isOfLaterThread ? later : earlier);
    unsigned member = left.isOfLaterThread ? later : earlier;
    if (size_t slot = slotOf(left.field, member); !hasValue[slot] && low < row[i] && row[i] < high)
      setSlot(slot, subtracted.plus(row[i]));
    else
      cases.assumeClampedDifference(valueOf(left.field, member), subtracted, row[i], low, high);
  }
}

/// Assumes that a counter, minus its base and the known threads' shares, is the sum of all other threads' shares. A
/// difference-bound matrix cannot represent multiples of N, so this also adds weaker bounds that count only the
/// negative or only the positive shares.
void PartialState::assumeCounterEquation(const CounterDecomposition &decomposition, const ShareBounds &shares) {
  LinearValue known = valueOf(decomposition.base, 0), least, most, losses, gains;
  for (FieldId share : decomposition.shares) {
    LinearValue others = threadCountOf(system.fields[share].family);
    for (unsigned member = 0; member < knownThreadCount(); ++member)
      if (familyOf(member) == system.fields[share].family) {
        known = cases.addScaled(known, valueOf(share, member), 1);
        others = others.plus(-1);
      }
    auto [low, high] = shares.at(share);
    least = cases.addScaled(least, others, low);
    most = cases.addScaled(most, others, high);
    losses = cases.addScaled(losses, others, std::min<int64_t>(low, 0));
    gains = cases.addScaled(gains, others, std::max<int64_t>(high, 0));
  }
  LinearValue counter = valueOf(decomposition.counter, 0);
  for (const LinearValue &bound : {losses, least})
    cases.assumeAtMost(cases.addScaled(known, bound, 1), counter);
  for (const LinearValue &bound : {gains, most})
    cases.assumeAtMost(counter, cases.addScaled(known, bound, 1));
}

void PartialState::beginCase() {
  for (; filledSlots.size() > loadedSlotCount; filledSlots.pop_back())
    hasValue[filledSlots.back()] = false;
  usedExtraThreadCount = 0;
}

void PartialState::setSlot(size_t slot, const LinearValue &value) {
  values[slot] = value;
  hasValue[slot] = true;
  filledSlots.push_back(slot);
}

LinearValue PartialState::freshValueFor(FieldId field) {
  const Field &type = system.fields[field];
  return cases.freshSymbol(type.low ? ValueBounds{*type.low, *type.high} : ValueBounds());
}

LinearValue PartialState::valueOf(FieldId field, unsigned member) {
  size_t slot = slotOf(field, member);
  if (!hasValue[slot])
    setSlot(slot, freshValueFor(field));
  return values[slot];
}

LinearValue PartialState::elementOf(FieldId column, const LinearValue &index, bool mayRequestExtraThread) {
  FamilyId family = system.fields[column].family;
  LinearValue position = index.plus(-system.fields[column].threadIndexOffset);
  for (unsigned member = 0; member < knownThreadCount(); ++member)
    if (familyOf(member) == family && (!mayRequestExtraThread || isInViewOrRequested(member)) &&
        cases.isEqual(position, threadIndexOf(member)))
      return valueOf(column, member);
  if (!mayRequestExtraThread || remainingExtraThreads() == 0 || (approximatesMissingThreads && usesAllExtraThreads()) ||
      !cases.isAtMost({}, position) || cases.isAtMost(threadCountOf(family), position))
    return freshValueFor(column);
  std::optional<unsigned> extraThread = requestExtraThread(family);
  if (!extraThread)
    return {};
  cases.assumeEqual(position, threadIndexOf(*extraThread));
  return valueOf(column, *extraThread);
}

std::optional<unsigned> PartialState::requestExtraThread(FamilyId family) {
  if (!usesAllExtraThreads() && familyOf(extraThreads[usedExtraThreadCount]) == family)
    return extraThreads[usedExtraThreadCount++];
  if (usesAllExtraThreads() && !cases.isCaseDropped() && !is_contained(requestedFamilies, family))
    requestedFamilies.push_back(family);
  cases.dropCase();
  return std::nullopt;
}

} // namespace tenon
