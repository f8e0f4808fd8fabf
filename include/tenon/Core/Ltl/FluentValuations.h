//===- tenon/Core/Ltl/FluentValuations.h - The values that fluents take together -===//

#ifndef TENON_CORE_LTL_FLUENTVALUATIONS_H
#define TENON_CORE_LTL_FLUENTVALUATIONS_H

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseSet.h"

#include <vector>

namespace tenon {

/// The combinations of values that the tracked fluents of a StepAlphabet can have in some system, the initial one
/// included. A translation that is given these builds no states for any other. A sequence of steps *strays* if it leads
/// to another.
class FluentValuations {
public:
  explicit FluentValuations(std::vector<llvm::BitVector> possible) : all(std::move(possible)) {}

  /// Whether some combination agrees with `values` on the fluents in `support`. The first call for each support takes
  /// time linear in the combinations, and later ones a look-up.
  bool admits(llvm::BitVector values, const llvm::BitVector &support);

private:
  std::vector<llvm::BitVector> all;
  llvm::DenseMap<llvm::BitVector, llvm::DenseSet<llvm::BitVector>> bySupport;
};

} // namespace tenon

#endif // TENON_CORE_LTL_FLUENTVALUATIONS_H
