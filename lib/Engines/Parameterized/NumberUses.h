//===- NumberUses.h - What the rules do with their integers ---------------===//
//
// These facts only guide the choice of differences, so a wrong one can cost a proof but never give one.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H

#include "FamilySystem.h"

namespace tenon {

/// The numbers from `low` to `high`, of which the two ends also stand for all beyond them. It may be empty.
struct NumberWindow {
  int64_t low = INT64_MAX, high = INT64_MIN;

  bool isEmpty() const { return low > high; }
  void add(NumberWindow other) { *this = {std::min(low, other.low), std::max(high, other.high)}; }
  NumberWindow shifted(int64_t by) const { return isEmpty() ? *this : NumberWindow{low + by, high + by}; }
  NumberWindow widened(int64_t by) const { return isEmpty() ? *this : NumberWindow{low - by, high + by}; }
};

/// A *holder* is something with integer values. The first ones are the fields. The indices of the columns follow, and
/// then inputs and parts of terms.
struct NumberUses {
  using Holder = uint32_t;
  /// The earlier kinds say more surely that two holders count from the same origin.
  enum class Kind : uint8_t { Index, Equal, Assign, Order };
  /// `left` meets `right + distance`. An index stands left, and so does the target of an assignment.
  struct Link {
    Kind kind;
    Holder left, right;
    int64_t distance = 0;
    bool isPartial = false; ///< Further holders are added to the right side.
  };
  /// A holder meets a constant, or N plus one. The window tells all values apart that this use can.
  struct Mark {
    Kind kind;
    Holder holder;
    bool isNearSize;
    NumberWindow window;
  };

  Holder holders = 0;
  std::vector<Link> links;
  std::vector<Mark> marks;
  std::vector<Holder> computed; ///< They are operands or results of an operator that is not linear.
};

/// That of a column with a family is the position.
inline NumberUses::Holder indexHolderOf(FieldId column, const FamilySystem &system) {
  FamilyId family = system.fields[column].family;
  return family == NoFamily ? system.fields.size() + column : system.families[family].position;
}

/// Each choice between values is linked with all that it can come to, so an index into a long array takes long. There
/// is no result if the budget ends.
std::optional<NumberUses> numberUsesOf(const FamilySystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H
