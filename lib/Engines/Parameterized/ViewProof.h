//===- ViewProof.h - Views, and what they record of a state ---------------===//
//
// A view records differences of fields, such as `count - N`. Each is recorded exactly within a range (its *window*),
// and only as "at most" or "at least" outside it. This one form can say that a flag is set, that a counter is near zero
// or near N, that a stored thread ID is that of a thread in the view, and that a loop over the threads has passed one
// of them. The choice of differences affects only precision, not soundness.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H

#include "FamilySystem.h"

#include <map>

namespace tenon {

/// The value of a FieldDifference in a view, clamped to the range from `low` to `high`. It is also called a *code*.
using ClampedValue = int32_t;
/// The value that a view records for a difference if one of its two fields is not live.
constexpr ClampedValue NotLiveValue = INT32_MIN;

/// The difference `left - right`, which views record clamped: `low` represents all values up to `low`, and `high` all
/// values from `high` on.
struct FieldDifference {
  struct Operand {
    FieldId field = NoField; ///< NoField means the constant 0.
    /// In a difference between two threads, true if this operand is read at the later thread. False for the earlier or
    /// only thread.
    bool isOfLaterThread = false;
  };
  Operand left, right;
  ClampedValue low = 0, high = 0;
};

/// Which differences of fields the views record. The threads of a view are sorted by family, and then by index.
struct ViewShape {
  std::vector<FieldDifference> sharedDifferences;
  std::vector<std::vector<FieldDifference>>
      threadDifferences; ///< The differences that involve one thread, indexed by its family.
  std::vector<std::vector<std::vector<FieldDifference>>>
      pairDifferences; ///< The differences between two threads, indexed by the earlier thread's family and then the
                       ///< later one's.
};

/// One view, as the clamped value of each difference that the ViewShape lists.
struct ViewValues {
  llvm::ArrayRef<ClampedValue> sharedValues;
  llvm::SmallVector<FamilyId, 2> threadFamilies;
  llvm::SmallVector<llvm::ArrayRef<ClampedValue>, 2> threadValues;
  llvm::SmallVector<llvm::ArrayRef<ClampedValue>, 1>
      pairValues; ///< The values for each pair of threads, indexed by pairNumber().
};

/// Returns the index of a pair of threads in the order (0, 1), (0, 2), (1, 2), (0, 3) and so on.
constexpr size_t pairNumber(size_t earlier, size_t later) {
  return later * (later - 1) / 2 + earlier;
}

/// An inductive invariant that excludes all failures, for each N from `leastSize` on. It says that projecting the state
/// onto any `threadsPerView` or fewer distinct threads gives one of `views`, and that each decomposed counter equals
/// its base plus the threads' shares.
struct ViewProof {
  FamilySystem system;
  ViewShape shape;
  unsigned threadsPerView = 1;
  int64_t leastSize = 1;
  std::vector<ViewValues> views = {}; ///< All views, including those with fewer threads or none.
  std::shared_ptr<const void> rowStorage =
      {}; ///< Owns the rows of values that `views` refer to. Equal rows have the same address.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H
