//===- tenon/Core/Lts/Failures.h - Stable-failures equivalence ------------===//

#ifndef TENON_CORE_LTS_FAILURES_H
#define TENON_CORE_LTS_FAILURES_H

#include "tenon/Core/Lts/Relations.h"

namespace tenon {

/// The result of compareFailures(). If `refusalSet` is not set, any difference is one of traces, as in compareLts().
struct FailuresComparison : ComparisonResult {
  /// After the distinguishing trace, only one LTS (the left one if `leftHas`) can be in a stable state that refuses all
  /// these actions. They are the actions that the stable states of the other LTS offer there, so the list is empty if
  /// it has no stable state there.
  std::optional<std::vector<std::string>> refusalSet;
};

/// Decides stable-failures equivalence (Roscoe, "The Theory and Practice of Concurrency", chapter 8), with a shortest
/// trace as evidence. A state is stable if it has no silent step, so divergence refuses nothing. Termination is an
/// action `END`, which only the END state offers. Nothing is distinguished after a trace that can lead to ERROR, and
/// idle states are treated like others. Takes exponential time in the worst case, and fails if the budget runs out.
llvm::Expected<FailuresComparison> compareFailures(const Lts &left, const Lts &right, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_LTS_FAILURES_H
