//===- PartialState.h - What a configuration says of a state --------------===//
//
// A step is taken on a view that is extended by each member that it involves. These *guests* are found one by one: a
// case that needs a member which it lacks ends with a request, and the step is taken again on each extension.
//
// The guests answer the requests in their order. That is right only if the same real step makes the same requests each
// time. So a request may depend on the values in the real state, but never on how much is known of them, and code that
// looks at a guest before its turn makes none.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H

#include "Cases.h"
#include "ViewProof.h"

namespace tenon {

/// The places of the guests among the members of a configuration, in the order of their requests.
using Guests = llvm::SmallVector<uint8_t, 4>;

/// By field, the least and the greatest share that a member can have beside some shared codes.
using ShareBounds = std::map<FieldId, AmountBounds>;

class PartialState {
public:
  /// The views of the proof are not read.
  explicit PartialState(const ViewProof &proof);

  /// Takes a configuration, and says whether some state may have it. A ledger counts if all its shares have bounds.
  bool load(const ViewCodes &given, const Guests &invited, const ShareBounds &shares);
  /// Forgets what the last case has met.
  void beginCase();

  unsigned size() const { return codes.families.size(); }
  FamilyId familyOf(unsigned member) const { return codes.families[member]; }
  const Amount &positionOf(unsigned member) const {
    return values[slotOf(system.families[familyOf(member)].position, member)];
  }
  /// The member counts only for a column, and has to be of its family then.
  size_t slotOf(FieldId field, unsigned member) const {
    return (system.fields[field].isColumn ? member : 0) * system.fields.size() + field;
  }
  Amount valueOf(FieldId field, unsigned member);
  bool isKnownToHave(size_t slot, const Amount &value) const { return hasValue[slot] && values[slot] == value; }
  /// The element of a column. If it belongs to no member so far, it is requested if `mayRequest` and there is room for
  /// another guest. Otherwise it has any value.
  Amount elementOf(FieldId column, const Amount &index, bool mayRequest);

  /// Whether a member is of the view, or is a guest whose turn has come.
  bool hasMet(unsigned member) const { return !llvm::is_contained(llvm::drop_begin(guests, met), member); }
  bool hasMetAll() const { return met == guests.size(); }
  unsigned roomForGuests() const { return maxGuests - std::min(met, maxGuests); }
  /// The next guest. If it is missing, this notes the request and drops the case.
  std::optional<unsigned> request(FamilyId family);

  Cases cases;
  ViewCodes codes;
  Guests guests;
  unsigned maxGuests = 0;
  bool isForecast = false;                 ///< An element has any value where its guest is missing.
  llvm::SmallVector<FamilyId, 2> requests; ///< Those of all cases, until the user clears them.

private:
  void loadMembers();
  void loadRow(llvm::ArrayRef<FieldDifference> differences, llvm::ArrayRef<ViewCode> row, unsigned earlier,
               unsigned later);
  void loadLedger(const Ledger &ledger, const ShareBounds &shares);
  void set(size_t slot, const Amount &value);
  Amount anyValueOf(FieldId field);
  Amount countOf(FamilyId family) const {
    return values[FamilySystem::SizeField].plus(system.families[family].surplus);
  }

  const ViewProof &proof;
  const FamilySystem &system;
  std::vector<Amount> values; ///< By slot.
  std::vector<uint8_t> hasValue;
  std::vector<size_t> filled; ///< The slots that have a value, those of load() first.
  size_t loaded = 0;
  unsigned met = 0;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_PARTIALSTATE_H
