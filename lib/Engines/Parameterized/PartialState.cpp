//===- PartialState.cpp - A state of which only a few threads are known ---===//

#include "PartialState.h"

using namespace llvm;

namespace tenon {

PartialState::PartialState(const ViewProof &proof) : proof(proof), system(proof.system) {}

bool PartialState::load(const ViewCodes &given, const Guests &invited, const ShareBounds &shares) {
  codes = given;
  guests = invited;
  loadedSlotCount = 0;
  beginCase();
  values.resize(std::max(values.size(), (size() + 1) * system.fields.size()));
  hasValue.resize(values.size());
  cases.reset();
  set(FamilySystem::SizeField, cases.freshSymbol({.low = proof.leastSize}));
  loadMembers();
  loadRow(proof.shape.shared, codes.shared, 0, 0);
  for (unsigned later = 0; later < size() && !cases.isDropped(); ++later) {
    loadRow(proof.shape.perMember[familyOf(later)], codes.members[later], later, later);
    for (unsigned earlier = 0; earlier < later; ++earlier)
      loadRow(proof.shape.perPair[familyOf(earlier)][familyOf(later)], codes.pairs[pairNumber(earlier, later)], earlier,
              later);
  }
  for (const Ledger &ledger : system.ledgers)
    if (all_of(ledger.shares, [&](FieldId share) { return shares.contains(share); }))
      loadLedger(ledger, shares);
  loadedSlotCount = filledSlots.size();
  cases.saveStart();
  return !cases.isDropped();
}

void PartialState::loadMembers() {
  for (unsigned member = 0; member < size(); ++member) {
    FamilyId family = familyOf(member);
    LinearValue position = cases.freshSymbol();
    set(slotOf(system.families[family].position, member), position);
    bool isFirst = member == 0 || familyOf(member - 1) != family;
    cases.assumeAtMost(isFirst ? LinearValue() : positionOf(member - 1).plus(1), position);
    if (member + 1 == size() || familyOf(member + 1) != family)
      cases.assumeAtMost(position.plus(1), countOf(family));
  }
}

void PartialState::loadRow(ArrayRef<FieldDifference> differences, ArrayRef<ViewCode> row, unsigned earlier,
                           unsigned later) {
  for (size_t i = 0; i < row.size(); ++i) {
    const auto &[left, right, low, high] = differences[i];
    if (row[i] == DeadCode)
      continue;
    LinearValue subtracted =
        right.field == NoField ? LinearValue() : valueOf(right.field, right.isOfLaterMember ? later : earlier);
    unsigned member = left.isOfLaterMember ? later : earlier;
    if (size_t slot = slotOf(left.field, member); !hasValue[slot] && low < row[i] && row[i] < high)
      set(slot, subtracted.plus(row[i]));
    else
      cases.assumeClamped(valueOf(left.field, member), subtracted, row[i], low, high);
  }
}

/// Assumes that a counter, minus its base and the known threads' shares, is the sum of all other threads' shares. A difference-bound matrix cannot represent multiples of N, so this also adds weaker bounds that count only the negative or only the positive shares.
void PartialState::loadLedger(const Ledger &ledger, const ShareBounds &shares) {
  LinearValue known = valueOf(ledger.base, 0), least, most, losses, gains;
  for (FieldId share : ledger.shares) {
    LinearValue others = countOf(system.fields[share].family);
    for (unsigned member = 0; member < size(); ++member)
      if (familyOf(member) == system.fields[share].family) {
        known = cases.combine(known, valueOf(share, member), 1);
        others = others.plus(-1);
      }
    auto [low, high] = shares.at(share);
    least = cases.combine(least, others, low);
    most = cases.combine(most, others, high);
    losses = cases.combine(losses, others, std::min<int64_t>(low, 0));
    gains = cases.combine(gains, others, std::max<int64_t>(high, 0));
  }
  LinearValue counter = valueOf(ledger.counter, 0);
  for (const LinearValue &bound : {losses, least})
    cases.assumeAtMost(cases.combine(known, bound, 1), counter);
  for (const LinearValue &bound : {gains, most})
    cases.assumeAtMost(counter, cases.combine(known, bound, 1));
}

void PartialState::beginCase() {
  for (; filledSlots.size() > loadedSlotCount; filledSlots.pop_back())
    hasValue[filledSlots.back()] = false;
  usedGuestCount = 0;
}

void PartialState::set(size_t slot, const LinearValue &value) {
  values[slot] = value;
  hasValue[slot] = true;
  filledSlots.push_back(slot);
}

LinearValue PartialState::anyValueOf(FieldId field) {
  const Field &type = system.fields[field];
  return cases.freshSymbol(type.low ? ValueBounds{*type.low, *type.high} : ValueBounds());
}

LinearValue PartialState::valueOf(FieldId field, unsigned member) {
  size_t slot = slotOf(field, member);
  if (!hasValue[slot])
    set(slot, anyValueOf(field));
  return values[slot];
}

LinearValue PartialState::elementOf(FieldId column, const LinearValue &index, bool mayRequestGuest) {
  FamilyId family = system.fields[column].family;
  LinearValue position = index.plus(-system.fields[column].offset);
  for (unsigned member = 0; member < size(); ++member)
    if (familyOf(member) == family && (!mayRequestGuest || isMemberInUse(member)) &&
        cases.isEqual(position, positionOf(member)))
      return valueOf(column, member);
  if (!mayRequestGuest || remainingGuests() == 0 || (isForecast && usesAllGuests()) || !cases.isAtMost({}, position) ||
      cases.isAtMost(countOf(family), position))
    return anyValueOf(column);
  std::optional<unsigned> guest = requestGuest(family);
  if (!guest)
    return {};
  cases.assumeEqual(position, positionOf(*guest));
  return valueOf(column, *guest);
}

std::optional<unsigned> PartialState::requestGuest(FamilyId family) {
  if (!usesAllGuests() && familyOf(guests[usedGuestCount]) == family)
    return guests[usedGuestCount++];
  if (usesAllGuests() && !cases.isDropped() && !is_contained(requests, family))
    requests.push_back(family);
  cases.drop();
  return std::nullopt;
}

} // namespace tenon
