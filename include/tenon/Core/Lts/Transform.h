//===- tenon/Core/Lts/Transform.h - Operators on one LTS ------------------===//
//
// Prefixing, sharing, relabelling, hiding, completion of properties, determinization (docs/processes.md). All keep the
// alphabet beside the transitions.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_LTS_TRANSFORM_H
#define TENON_CORE_LTS_TRANSFORM_H

#include "tenon/Core/Lts/Lts.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/LabelMaps.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SmallVector.h"

#include "llvm/Support/Error.h"

#include <utility>

namespace tenon {

/// `\ set` or `@ set`.
struct Hiding {
  LabelMatcher matcher;
  bool expose = false;
  bool hides(LabelId label) const { return matcher.matches(label) != expose; }
};

/// `>> set` (listed labels are low) or `<< set` (listed labels are high). Accept labels `@X` are always low; tau is
/// unlisted.
struct Priority {
  LabelMatcher matcher;
  bool listedAreLow = false;
  /// Whether an action of this label yields to an action that is not low.
  bool isLow(LabelId label, llvm::StringRef text) const;
};

/// Replaces each visible action by the labels that `images` appends for it. An action without an image loses its
/// transitions. The alphabet also gets `blocked`. The states keep their numbers, and the time is linear in the size of
/// the result.
Lts mapLabels(const Lts &lts, llvm::function_ref<void(LabelId, llvm::SmallVectorImpl<LabelId> &)> images,
              llvm::ArrayRef<LabelId> blocked = {});
/// Every label gets `prefix.` in front.
Lts prefixed(const Lts &lts, llvm::StringRef prefix);
/// Every transition is offered under each prefix.
Lts shared(const Lts &lts, llvm::ArrayRef<std::string> prefixes);
Lts relabelled(const Lts &lts, const Relabelling &relabelling);
/// Hidden labels become tau and leave the alphabet.
Lts hidden(const Lts &lts, const Hiding &hiding);

/// Completes a property: each state gets a transition to ERROR for every label of the alphabet that it lacks; END is
/// dropped. `lts` must be deterministic and without tau. O(states × alphabet).
Lts completedProperty(const Lts &lts);

/// Determinization as `deterministic` means it: unchanged if already deterministic and without tau; otherwise tau is
/// eliminated (trace semantics), subsets are built, and the result is minimized. A subset that can move to ERROR moves
/// to ERROR; END survives only as the subset {END}. Exponential in the worst case: fails with a message if the budget
/// ends.
llvm::Expected<Lts> determinized(const Lts &lts, const Budget &budget);

/// The states reachable from the initial one, numbered breadth first in action order: the canonical numbering.
Lts reachable(const Lts &lts);

} // namespace tenon

#endif // TENON_CORE_LTS_TRANSFORM_H
