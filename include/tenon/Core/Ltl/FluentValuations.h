//===- tenon/Core/Ltl/FluentValuations.h - Reachable valuations of fluents -===//

#ifndef TENON_CORE_LTL_FLUENTVALUATIONS_H
#define TENON_CORE_LTL_FLUENTVALUATIONS_H

#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/DenseSet.h"

#include <vector>

namespace tenon {

/// The combinations of truth values that the tracked fluents of a StepAlphabet can have in one system, including the
/// initial one. An LTL translation that is given this set builds no states for other valuations. A sequence of steps
/// *strays* if it leads to a valuation outside the set.
class FluentValuations {
public:
  explicit FluentValuations(std::vector<llvm::BitVector> possible) : valuations(std::move(possible)) {}

  /// Returns true if some valuation agrees with `values` on the fluents in `support`. The first call for each support
  /// is linear in the valuations, and later calls take one lookup.
  bool hasMatchingValuation(llvm::BitVector values, const llvm::BitVector &support);

private:
  std::vector<llvm::BitVector> valuations;
  llvm::DenseMap<llvm::BitVector, llvm::DenseSet<llvm::BitVector>> projectionsBySupport;
};

} // namespace tenon

#endif // TENON_CORE_LTL_FLUENTVALUATIONS_H
