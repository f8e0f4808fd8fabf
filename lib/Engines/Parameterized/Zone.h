//===- Zone.h - Bounds on the differences of unknown integers -------------===//
//
// This is a difference-bound matrix that is always closed (Miné, "A New Numerical Abstract Domain Based on
// Difference-Bound Matrices", 2001).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_ZONE_H
#define TENON_LIB_ENGINES_PARAMETERIZED_ZONE_H

#include <algorithm>
#include <cstdint>
#include <vector>

namespace tenon {

class Zone {
public:
  using Symbol = uint32_t;
  static constexpr Symbol Zero = 0;
  static constexpr int64_t Unbounded = INT64_MAX / 4;

  /// Removes all symbols except Zero.
  void clear() {
    symbolCount = 0;
    bounds.clear();
    addSymbol();
  }

  Symbol size() const { return symbolCount; }

  /// Adds an unconstrained symbol.
  Symbol addSymbol() {
    if (symbolCount == stride)
      growStride();
    bounds.resize(size_t(symbolCount + 1) * stride, Unbounded);
    bounds[symbolCount * stride + symbolCount] = 0;
    return symbolCount++;
  }

  /// Returns the upper bound of a - b.
  int64_t upperBound(Symbol a, Symbol b) const { return bounds[a * stride + b]; }

  /// Adds the constraint a - b <= bound in O(size²) time. Returns false and changes nothing if that would leave no
  /// solution.
  bool addBound(Symbol a, Symbol b, int64_t bound) {
    if (upperBound(a, b) <= bound)
      return true;
    if (upperBound(b, a) < -bound)
      return false;
    const int64_t *fromB = &bounds[b * stride];
    for (Symbol i = 0; i < symbolCount; ++i) {
      int64_t *row = &bounds[i * stride];
      int64_t toB = row[a] + bound;
      if (row[a] == Unbounded || row[b] <= toB)
        continue;
      for (Symbol j = 0; j < symbolCount; ++j)
        if (fromB[j] != Unbounded)
          row[j] = std::min(row[j], toB + fromB[j]);
    }
    return true;
  }

private:
  void growStride() {
    Symbol wider = stride + 4;
    std::vector<int64_t> rows(size_t(symbolCount) * wider, Unbounded);
    for (Symbol i = 0; i < symbolCount; ++i)
      std::copy_n(&bounds[i * stride], symbolCount, &rows[i * wider]);
    bounds = std::move(rows);
    stride = wider;
  }

  Symbol symbolCount = 0, stride = 12;
  std::vector<int64_t> bounds;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_ZONE_H
