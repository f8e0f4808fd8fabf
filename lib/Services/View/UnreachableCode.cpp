//===- UnreachableCode.cpp - Unreachable statements, which a page dims ----===//

#include "UnreachableCode.h"

#include "tenon/Check/Goals/Coverage.h"
#include "tenon/Lower/Lower.h"

using namespace llvm;

namespace tenon {

std::vector<SMRange> findUnreachableCode(ArrayRef<Answer> results, Lowering &lowering) {
  // The work limit suffices only for small systems, so skip a system that is known to have too many states.
  constexpr Work MaxWork = 200 * WorkPerMillisecond;
  constexpr uint64_t MaxStates = 10'000;
  constexpr uint64_t MaxStatesToViolation = 2000;
  for (const Answer &result : results)
    if (result.verdict == Verdict::Unknown || result.every ||
        result.statistics.states > (result.verdict == Verdict::Violated ? MaxStatesToViolation : MaxStates))
      return {};
  Budget budget;
  budget.inherit(lowering.theBudget());
  budget.limitWork(MaxWork);
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  Lowering limited(lowering.theModel(), unheard, budget, lowering.language());
  Coverage coverage = findCoverage(results, limited);
  std::vector<SMRange> ranges;
  if (coverage.obstacles.empty() && budget.exceeded() == Budget::Limit::None)
    for (const Coverage::Gap &gap : coverage.gaps)
      ranges.push_back(gap.source.range);
  return ranges;
}

} // namespace tenon
