//===- ViewProof.h - Views, and what they record of a state ---------------===//
//
// A view records differences of fields, each exactly within a window and only as "at most" or "at least" outside it.
// That one form can say that a flag is set, that a counter is near zero or near N, that a stored thread ID is a member
// of the view, and that a loop has passed a member. The choice of differences affects only precision, not soundness.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H

#include "FamilySystem.h"

#include <map>

namespace tenon {

/// The value of a difference, clamped to its window.
using ViewCode = int32_t;
/// The code of a difference in which a field is not live.
constexpr ViewCode DeadCode = INT32_MIN;

/// The difference `left - right`. The code `low` stands for all values up to `low`, and `high` for all from `high` on.
struct FieldDifference {
  struct Operand {
    FieldId field = NoField; ///< NoField stands for zero.
    /// True if a column is read at the later of two members, rather than the earlier or only one.
    bool isOfLaterMember = false;
  };
  Operand left, right;
  ViewCode low = 0, high = 0;
};

/// The differences that views record. Members are sorted by family, and then by position.
struct ViewShape {
  std::vector<FieldDifference> shared;
  std::vector<std::vector<FieldDifference>> perMember; ///< Indexed by family.
  std::vector<std::vector<std::vector<FieldDifference>>>
      perPair; ///< Indexed by the earlier family, then the later one.
};

/// The codes of a shape's differences in one state, for some of its members.
struct ViewCodes {
  llvm::ArrayRef<ViewCode> shared;
  llvm::SmallVector<FamilyId, 2> families;
  llvm::SmallVector<llvm::ArrayRef<ViewCode>, 2> members;
  llvm::SmallVector<llvm::ArrayRef<ViewCode>, 1> pairs; ///< Indexed by pairNumber().
};

/// Returns the index of a pair of members in the order (0, 1), (0, 2), (1, 2), (0, 3) and so on.
constexpr size_t pairNumber(size_t earlier, size_t later) {
  return later * (later - 1) / 2 + earlier;
}

/// An inductive invariant that disables all failure rules, for each N from `leastSize` on. It says that any choice of
/// at most `members` distinct members gives one of the views, and that the equation of each ledger holds.
struct ViewProof {
  FamilySystem system;
  ViewShape shape;
  unsigned members = 1;
  int64_t leastSize = 1;
  std::vector<ViewCodes> views = {};      ///< All views, including those with fewer members or none.
  std::shared_ptr<const void> store = {}; ///< Owns the codes. Equal rows of codes have the same address.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H
