//===- NumberUses.h - How the rules use their integers --------------------===//
//
// Collects which integers are compared with, assigned to, or used to index each other. The result only guides which
// differences of fields the views record. A mistake here can make a proof fail, but never makes one unsound.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H

#include "FamilySystem.h"

namespace tenon {

/// A possibly empty range to which values are clamped: `low` represents all values up to `low`, and `high` all values
/// from `high` on.
struct NumberWindow {
  int64_t low = INT64_MAX, high = INT64_MIN;

  bool isEmpty() const { return low > high; }
  void extendToInclude(NumberWindow other) { *this = {std::min(low, other.low), std::max(high, other.high)}; }
  NumberWindow shifted(int64_t by) const { return isEmpty() ? *this : NumberWindow{low + by, high + by}; }
  NumberWindow widened(int64_t by) const { return isEmpty() ? *this : NumberWindow{low - by, high + by}; }
};

/// How the integer-valued *quantities* of a system are compared and assigned. The quantities are numbered: first the
/// fields, then the index of each per-thread array, then inputs and subterms.
struct NumberUses {
  using Quantity = uint32_t;
  /// How two quantities are used together. Earlier kinds are stronger evidence that both count from the same base, such
  /// as 0 or 1.
  enum class Kind : uint8_t { Index, Equal, Assign, Inequality };
  /// A comparison, assignment or array access that relates `left` to `right + distance`. `left` is the target of an
  /// assignment, or the index of the accessed array.
  struct Link {
    Kind kind;
    Quantity left, right;
    int64_t distance = 0;
    bool hasMoreSummands = false; ///< True if the right side has further summands, as in `left = right + other`.
  };
  /// A comparison, assignment or array access that relates a quantity to a constant, or to N plus a constant. `window`
  /// covers all values that this use distinguishes.
  struct ConstantUse {
    Kind kind;
    Quantity quantity;
    bool isRelativeToN;
    NumberWindow window;
  };

  Quantity quantityCount = 0;
  std::vector<Link> links;
  std::vector<ConstantUse> constantUses;
  std::vector<Quantity> nonlinearQuantities; ///< The operands and results of nonlinear operators.
};

/// Returns the quantity for the index of a per-thread array. If the array already has a thread family, that is the
/// family's ThreadIndex field.
inline NumberUses::Quantity indexQuantityOf(FieldId column, const FamilySystem &system) {
  FamilyId family = system.fields[column].family;
  return family == NoFamily ? system.fields.size() + column : system.families[family].threadIndexField;
}

/// Collects how the rules use their integers, or returns nullopt if the budget runs out. A conditional value is linked
/// with each of its branches, so this is slow for rules that index a long array.
std::optional<NumberUses> numberUsesOf(const FamilySystem &system, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_NUMBERUSES_H
