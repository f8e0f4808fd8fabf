//===- Intervals.h - Operators on intervals -------------------------------===//

#ifndef TENON_LIB_C_THREADS_INTERVALS_H
#define TENON_LIB_C_THREADS_INTERVALS_H

#include "tenon/C/Machine/Bytecode.h"

#include "llvm/ADT/DynamicAPInt.h"

namespace tenon::seq::threads {

/// Some integers, or the floating point numbers between two integers. It is empty at first.
struct Interval {
  llvm::DynamicAPInt low{1}, high{0};

  static Interval ofType(ScalarType type, bool isMath);
  /// The number of a register.
  static Interval ofNumber(int64_t bits, ScalarType type, bool isMath);
  bool isEmpty() const { return low > high; }
  bool contains(const Interval &other) const { return other.isEmpty() || (low <= other.low && other.high <= high); }
  bool hasZero() const { return low <= 0 && high >= 0; }
  /// Whether its numbers are all 0, or all other than 0.
  std::optional<bool> truth() const;
  /// Widens it to contain another, and returns whether that has changed it.
  bool include(const Interval &other);
};

struct Results {
  Interval values;
  bool mayFail = false; ///< The operator is undefined for some operands.
};

/// What a Compute instruction can give. One with a single operand takes it twice.
Results computeOnIntervals(const bytecode::Instruction &now, Interval a, Interval b, bool isMath);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_INTERVALS_H
