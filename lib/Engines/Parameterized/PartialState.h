//===- PartialState.h - The partial state that a configuration describes --===//
//
// A step is taken on a *configuration*: a view, extended by each further member that the step involves. These *guests*
// are found one by one: a case that needs a missing member ends with a request, and the step is retried on each
// extension.
//
// Guests answer the requests in order. That is correct only if the same concrete step makes the same requests each
// time. So a request may depend on the values in the concrete state, but never on how much is known about them, and
// code that looks at a guest before its turn must make no request.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H

#include "Cases.h"
#include "ViewProof.h"

namespace tenon {

/// The indices of the guests among the members of a configuration, in the order in which they were requested.
using Guests = llvm::SmallVector<uint8_t, 4>;

/// For each share field, the least and greatest share that a member can have, given some shared codes.
using ShareBounds = std::map<FieldId, ValueBounds>;

class PartialState {
public:
  /// Does not read the views of the proof.
  explicit PartialState(const ViewProof &proof);

  /// Loads a configuration, and returns false if no state can have it. A ledger is used only if all its shares have
  /// bounds.
  bool load(const ViewCodes &given, const Guests &invited, const ShareBounds &shares);
  /// Forgets the values and guests that the last case has encountered.
  void beginCase();

  unsigned size() const { return codes.families.size(); }
  FamilyId familyOf(unsigned member) const { return codes.families[member]; }
  const LinearValue &positionOf(unsigned member) const {
    return values[slotOf(system.families[familyOf(member)].position, member)];
  }
  /// Returns the index of a field's value. `member` matters only for a column, and must then belong to its family.
  size_t slotOf(FieldId field, unsigned member) const {
    return (system.fields[field].isColumn ? member : 0) * system.fields.size() + field;
  }
  LinearValue valueOf(FieldId field, unsigned member);
  bool isKnownToHave(size_t slot, const LinearValue &value) const { return hasValue[slot] && values[slot] == value; }
  /// Returns an element of a column. If it belongs to no member so far, requests a guest, provided that
  /// `mayRequestGuest` is set and there is room for one. Otherwise the value is arbitrary.
  LinearValue elementOf(FieldId column, const LinearValue &index, bool mayRequestGuest);

  /// Returns true if a member belongs to the view, or is a guest that has already been requested in this case.
  bool isMemberInUse(unsigned member) const {
    return !llvm::is_contained(llvm::drop_begin(guests, usedGuestCount), member);
  }
  bool usesAllGuests() const { return usedGuestCount == guests.size(); }
  unsigned remainingGuests() const { return maxGuests - std::min(usedGuestCount, maxGuests); }
  /// Returns the next guest. If there is none, records the request and drops the case.
  std::optional<unsigned> requestGuest(FamilyId family);

  Cases cases;
  ViewCodes codes;
  Guests guests;
  unsigned maxGuests = 0;
  bool isForecast = false;                 ///< If true, an element whose guest is missing has an arbitrary value.
  llvm::SmallVector<FamilyId, 2> requests; ///< The requests of all cases, until the caller clears them.

private:
  void loadMembers();
  void loadRow(llvm::ArrayRef<FieldDifference> differences, llvm::ArrayRef<ViewCode> row, unsigned earlier,
               unsigned later);
  void loadLedger(const Ledger &ledger, const ShareBounds &shares);
  void set(size_t slot, const LinearValue &value);
  LinearValue anyValueOf(FieldId field);
  LinearValue countOf(FamilyId family) const {
    return values[FamilySystem::SizeField].plus(system.families[family].sizeOffset);
  }

  const ViewProof &proof;
  const FamilySystem &system;
  std::vector<LinearValue> values; ///< Indexed by slotOf().
  std::vector<uint8_t> hasValue;
  std::vector<size_t> filledSlots; ///< The slots that have a value, starting with those that load() set.
  size_t loadedSlotCount = 0;
  unsigned usedGuestCount = 0;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H
