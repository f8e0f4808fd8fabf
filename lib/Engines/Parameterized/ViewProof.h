//===- ViewProof.h - Views, and what they keep of a state -----------------===//
//
// A view keeps differences of fields, each of them exactly within a window and only as "at most" or "at least" outside.
// That one form says that a flag is set, that a counter is near zero or near N, that a stored identity is a member of
// the view, and that a loop has passed one. Which differences are kept decides only how much can be proved.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H
#define TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H

#include "FamilySystem.h"

#include <map>

namespace tenon {

/// The value of a difference, clamped to its window.
using ViewCode = int32_t;
/// A difference has this code exactly where one of its fields is not live.
constexpr ViewCode DeadCode = INT32_MIN;

/// `left - right`. The code `low` stands for all values up to it, and `high` for all from it on.
struct FieldDifference {
  struct Operand {
    FieldId field = NoField; ///< NoField stands for zero.
    bool isOfLater = false;  ///< A column is read for the later of two members, and not for the earlier or only one.
  };
  Operand left, right;
  ViewCode low = 0, high = 0;
};

/// The differences that views keep. Members are sorted by their families, and then by their positions.
struct ViewShape {
  std::vector<FieldDifference> shared;
  std::vector<std::vector<FieldDifference>> ofMember;            ///< By family.
  std::vector<std::vector<std::vector<FieldDifference>>> ofPair; ///< By the earlier family, and the later one.
};

/// What a state and some of its members give for the differences of a shape.
struct ViewCodes {
  llvm::ArrayRef<ViewCode> shared;
  llvm::SmallVector<FamilyId, 2> families;
  llvm::SmallVector<llvm::ArrayRef<ViewCode>, 2> members;
  llvm::SmallVector<llvm::ArrayRef<ViewCode>, 1> pairs; ///< See pairNumber().
};

/// The pairs are in the order (0, 1), (0, 2), (1, 2), (0, 3) and so on.
constexpr size_t pairNumber(size_t earlier, size_t later) {
  return later * (later - 1) / 2 + earlier;
}

/// It claims that this holds in each reachable state, for each N from `leastSize` on: any choice of at most `members`
/// different members gives one of the views, and the equation of each ledger holds. That is an inductive invariant, and
/// no rule that fails is possible where it holds.
struct ViewProof {
  FamilySystem system;
  ViewShape shape;
  unsigned members = 1;
  int64_t leastSize = 1;
  std::vector<ViewCodes> views = {};      ///< Those with fewer members, or none, are among them.
  std::shared_ptr<const void> store = {}; ///< It owns the codes. Equal rows of codes have the same address.
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_VIEWPROOF_H
