//===- tenon/Repair/Judge/FixJudge.h - What a fix has changed in the runs -===//
//
// Goals are incomplete specifications, so a fix must also preserve the passing runs of the faulty program (von Essen
// and Jobstmann, "Program Repair without Regret", 2013). *Work* means the observable events: actions, stores,
// assertions and thread exits. For models, C and C++ alike, the judge proves this *claim*:
//
// - The fix adds nothing. Each of its runs has the same sequence of work as some complete passing run. Mutually
// exclusive
//   work stays so, and no thread signals at more places. After reading a value that led to failures, a thread continues
//   only as it did in passing runs.
// - The fix loses nothing. It has each passing run without preemption (Černý et al., "From Non-preemptive to Preemptive
//   Scheduling using Synchronization Synthesis", 2015). Of the runs with preemption, it keeps each thread's own events
//   and the final values. Each statement, read and synchronization of a passing run is still possible.
// - The fix does not just delete the failing case. Each alternative of a nondeterministic choice remains, as does code
//   that only failing runs reached, unless the executing thread itself failed there. All new code is reachable.
//
// If the claim fails, the judge only reports the difference, since the author may have intended it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_REPAIR_JUDGE_FIXJUDGE_H
#define TENON_REPAIR_JUDGE_FIXJUDGE_H

#include "tenon/Repair/Judge/Comparison.h"
#include "tenon/Repair/Judge/EventGraph.h"

namespace tenon {

/// Compares versions of a program with the passing runs of the faulty one.
class FixJudge {
public:
  /// `faulty` has one graph of the faulty program for each violated property, and at least one. `events` must
  /// outlive the judge.
  FixJudge(std::vector<EventGraph> faulty, PassingCriteria end, RunEvents &events);
  ~FixJudge();

  bool hasPassingRuns() const;

  struct ComparisonOptions {
    /// Selects events to hide when the order of events is compared.
    llvm::function_ref<bool(const RunEvent &)> isEventIgnored = {};
    uint64_t maxWork = 0; ///< The limit on the steps of one trace inclusion check.
  };
  /// Returns how `version`, whose goals hold, differs from the passing runs. Adds the cost to `work`: about (threads +
  /// shared variables) × edges steps, plus the subset constructions, which `scope.maxWork` limits.
  Comparison compare(const EventGraph &version, const ComparisonOptions &scope, uint64_t &work);

private:
  struct FaultyProgramFacts;
  std::unique_ptr<FaultyProgramFacts> faultyFacts;
};

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_FIXJUDGE_H
