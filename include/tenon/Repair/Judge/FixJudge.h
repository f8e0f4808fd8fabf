//===- tenon/Repair/Judge/FixJudge.h - What a fix has changed in the runs -===//
//
// Goals never say everything, so the passing runs of the faulty program are a part of the specification (von Essen and
// Jobstmann, "Program Repair without Regret", 2013). One claim is proved about them, for models, C and C++ alike:
//
// - The fix adds nothing. Each of its runs does the work of some passing run, in the same order and up to the end. No
//   two pieces of work can overlap that could not before, and no thread signals at more places. After a read that has
//   led to failing runs, a thread does only what it did in passing ones.
// - The fix loses nothing. It has each passing run without preemption (Černý et al., "From Non-preemptive to Preemptive
//   Scheduling using Synchronization Synthesis", 2015). Of the others it keeps what each thread did, and the values at
//   which the variables settle. Each statement, read and synchronization of a passing run is still possible.
// - The fix avoids no hard case. Each alternative of a free choice stays, and so does the code that only failing runs
//   had, unless its own thread failed there. Its new code runs.
//
// Where that fails, the judge only states the difference. It cannot know whether the author meant it.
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
  /// `faulty` has one graph of the faulty program for each violated property, and at least one. `events` must outlive
  /// the judge.
  FixJudge(std::vector<EventGraph> faulty, PassingCriteria end, RunEvents &events);
  ~FixJudge();

  bool hasPassingRuns() const;

  struct Scope {
    /// Selects the events that do not count as work.
    llvm::function_ref<bool(const RunEvent &)> isIgnored = {};
    uint64_t maxWork = 0; ///< The limit on the steps of one trace inclusion check.
  };
  /// Returns the differences of a version whose goals hold. Takes about (threads + shared variables) × edges steps,
  /// plus the subset constructions that `scope` limits, and adds them to `work`.
  Comparison compare(const EventGraph &version, const Scope &scope, uint64_t &work);

private:
  struct Faulty;
  std::unique_ptr<Faulty> faulty;
};

} // namespace tenon

#endif // TENON_REPAIR_JUDGE_FIXJUDGE_H
