//===- tenon/Core/Program/ElementIntervals.h - Intervals of array elements ===//
//
// This is the abstract domain of IntervalFixpoint.h. It has an interval for each element of an array, and treats a
// scalar as an array of length 1. Adjacent elements with equal intervals share one segment, so the unused capacity of a
// list costs nothing. Each operation takes time linear in the number of segments.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_PROGRAM_ELEMENTINTERVALS_H
#define TENON_CORE_PROGRAM_ELEMENTINTERVALS_H

#include "tenon/Core/Program/Clean.h"

namespace tenon {

/// The integers from `low` to `high`. INT64_MIN and INT64_MAX mean unbounded, so the default holds all numbers.
struct ValueInterval {
  int64_t low = INT64_MIN, high = INT64_MAX;

  static ValueInterval none() { return {INT64_MAX, INT64_MIN}; }
  /// Converts the bounds of a term to an interval. A bound that is not a 64-bit integer becomes unbounded.
  static ValueInterval fromBounds(const TermBounds &bounds);
  TermBounds bounds() const;

  bool isEmpty() const { return low > high; }
  bool isSingleton() const { return low == high; }
  ValueInterval joined(ValueInterval other) const { return {std::min(low, other.low), std::max(high, other.high)}; }
  friend bool operator==(const ValueInterval &, const ValueInterval &) = default;
};

class ElementIntervals {
public:
  struct Element {
    ValueInterval values;
    unsigned growthCount =
        0; ///< The number of iterations in which `values` has grown, which determines how it is widened.
    friend bool operator==(const Element &, const Element &) = default;
  };

  /// Gives all elements the same interval.
  explicit ElementIntervals(ValueInterval values, int64_t length = 1) : segments{{length, {values}}} {}
  /// Gives each element the singleton interval of its concrete value.
  explicit ElementIntervals(const DataValue &value);

  int64_t length() const { return segments.back().end; }
  /// Returns the least interval that covers the elements at these positions. It is empty if there is no such element.
  ValueInterval hull(ValueInterval positions = {}) const;
  /// Returns true if each element has only one value.
  bool hasOnlySingletons() const;
  /// Returns a copy if `newLength` is the current length. Otherwise returns an array of `newLength` elements that all
  /// have the interval hull().
  ElementIntervals resized(int64_t newLength) const;

  /// Replaces the interval at one position, if the array has that position (a strong update).
  void replace(int64_t position, ValueInterval values);
  /// Joins `values` into the interval of each element whose index lies in `positions` (a weak update).
  void joinAt(ValueInterval positions, ValueInterval values);
  /// Adds the values of each element of `other`. Returns true if an interval has grown.
  bool join(const ElementIntervals &other);
  /// Calls `update` on each element, together with the interval at the same position of `other`, which must have the
  /// same length. Returns true if an interval has changed.
  bool updateElementwise(const ElementIntervals &other, llvm::function_ref<void(Element &, ValueInterval)> update);

private:
  struct Segment {
    int64_t end; ///< The position after its last element. It starts where the previous segment ends.
    Element element;
  };

  ElementIntervals() = default;
  void extendTo(int64_t end, Element element);
  ElementIntervals emptyExcept(ValueInterval positions, ValueInterval values) const;

  llvm::SmallVector<Segment, 1> segments;
};

} // namespace tenon

#endif // TENON_CORE_PROGRAM_ELEMENTINTERVALS_H
