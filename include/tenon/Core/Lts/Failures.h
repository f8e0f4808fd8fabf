//===- tenon/Core/Lts/Failures.h - What a system can refuse ---------------===//

#ifndef TENON_CORE_LTS_FAILURES_H
#define TENON_CORE_LTS_FAILURES_H

#include "tenon/Core/Lts/Relations.h"

namespace tenon {

/// Without `refused`, a difference is one of traces, as compareLts() tells it.
struct FailuresComparison : ComparisonResult {
  /// After the trace, only the side that `leftHas` names can be in a stable state that refuses all of these actions.
  /// They are those of the other side's stable states, so there are none if it has no such state there.
  std::optional<std::vector<std::string>> refused;
};

/// Decides stable-failures equivalence (Roscoe, "The Theory and Practice of Concurrency", chapter 8), with a shortest
/// trace as evidence. A state is stable if it has no silent step, so an endless run of silent steps refuses nothing.
/// To end is an action called `END`, which only that state offers. Nothing is told apart after a trace that can lead
/// to ERROR, and idle states are like others. Exponential in the worst case; fails when the budget ends.
llvm::Expected<FailuresComparison> compareFailures(const Lts &left, const Lts &right, const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_LTS_FAILURES_H
