//===- Intervals.h - Interval arithmetic ----------------------------------===//

#ifndef TENON_LIB_C_THREADS_INTERVALS_H
#define TENON_LIB_C_THREADS_INTERVALS_H

#include "tenon/C/Machine/Bytecode.h"

#include "llvm/ADT/DynamicAPInt.h"

namespace tenon::seq::threads {

/// A range of integers, or of floating-point numbers between two integers. It is empty by default.
struct Interval {
  llvm::DynamicAPInt low{1}, high{0};

  static Interval ofType(ScalarType type, bool isMath);
  /// Returns the interval for the number in a register.
  static Interval ofNumber(int64_t bits, ScalarType type, bool isMath);
  bool isEmpty() const { return low > high; }
  bool contains(const Interval &other) const { return other.isEmpty() || (low <= other.low && other.high <= high); }
  bool hasZero() const { return low <= 0 && high >= 0; }
  /// Returns false if the interval contains only 0, true if it excludes 0, and otherwise nothing.
  std::optional<bool> truthValue() const;
  /// Extends the interval to contain another, and returns true if it changed.
  bool include(const Interval &other);
};

struct IntervalResult {
  Interval values;
  bool mayFail = false; ///< True if the operator is undefined for some operands.
};

/// Returns the possible results of a Compute instruction. For a unary operator, pass the operand twice.
IntervalResult computeOnIntervals(const bytecode::Instruction &now, Interval a, Interval b, bool isMath);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_INTERVALS_H
