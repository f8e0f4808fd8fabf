//===- NumberUses.h - How the rules use their integers --------------------===//
//
// These facts only guide which differences of fields the views track. A wrong one can lose a proof, but never makes one
// unsound.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H

#include "FamilySystem.h"

namespace tenon {

/// A possibly empty range from `low` to `high`, whose two ends also stand for all numbers beyond them.
struct NumberWindow {
  int64_t low = INT64_MAX, high = INT64_MIN;

  bool isEmpty() const { return low > high; }
  void add(NumberWindow other) { *this = {std::min(low, other.low), std::max(high, other.high)}; }
  NumberWindow shifted(int64_t by) const { return isEmpty() ? *this : NumberWindow{low + by, high + by}; }
  NumberWindow widened(int64_t by) const { return isEmpty() ? *this : NumberWindow{low - by, high + by}; }
};

/// The relations between *holders*, which are all things with integer values. Holders are numbered: first the fields,
/// then the indices of the columns, then inputs and subterms.
struct NumberUses {
  using Holder = uint32_t;
  /// Earlier kinds are stronger evidence that two holders count from the same origin.
  enum class Kind : uint8_t { Index, Equal, Assign, Order };
  /// A use that relates `left` to `right + distance`. An index is on the left, and so is the target of an assignment.
  struct Link {
    Kind kind;
    Holder left, right;
    int64_t distance = 0;
    bool isPartial = false; ///< True if further holders are added to the right side.
  };
  /// A use that relates a holder to a constant, or to N plus a constant. The window covers all values that this use
  /// distinguishes.
  struct ConstantUse {
    Kind kind;
    Holder holder;
    bool isNearSize;
    NumberWindow window;
  };

  Holder holders = 0;
  std::vector<Link> links;
  std::vector<ConstantUse> constantUses;
  std::vector<Holder> nonlinearHolders; ///< The operands and results of nonlinear operators.
};

/// Returns the holder for the index of a column. If the column has a family, that is the family's position field.
inline NumberUses::Holder indexHolderOf(FieldId column, const FamilySystem &system) {
  FamilyId family = system.fields[column].family;
  return family == NoFamily ? system.fields.size() + column : system.families[family].position;
}

/// Collects the uses, or returns nullopt if the budget runs out. A conditional value is linked with all its
/// alternatives, so indexing a long array is slow.
std::optional<NumberUses> numberUsesOf(const FamilySystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H
