//===- UnreachableCode.cpp - Unreachable statements, which a page dims ----===//

#include "UnreachableCode.h"

#include "tenon/Check/Goals/Coverage.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

std::vector<SMRange> findUnreachableCode(ArrayRef<Answer> results, Lowering &lowering) {
  // The work limit suffices only for small systems, so skip a system that is known to have too many states.
  for (const Answer &result : results)
    if (result.verdict == Verdict::Unknown || result.sizeReport ||
        result.statistics.states > (result.verdict == Verdict::Violated ? tuning::MaxViolationStatesForDeadCode
                                                                        : tuning::MaxStatesForUnreachableCode))
      return {};
  Budget budget;
  budget.inherit(lowering.theBudget());
  budget.limitWork(tuning::MaxWorkForUnreachableCode);
  DiagnosticEngine unheard(lowering.theDiagnostics().sourceManager());
  Lowering limited(lowering.theModel(), unheard, budget, lowering.language());
  Coverage coverage = findCoverage(results, limited);
  std::vector<SMRange> ranges;
  if (coverage.incompleteSearchNotes.empty() && budget.exceeded() == Budget::Limit::None)
    for (const Coverage::Gap &gap : coverage.gaps)
      ranges.push_back(gap.source.range);
  return ranges;
}

} // namespace tenon
