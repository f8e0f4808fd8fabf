//===- DoomedReads.h - Values that only failing runs have read ------------===//
//
// A wrong value may only be tested or dereferenced. A fix that overlooks such a value, or clamps what it computes from
// it, can have the work of a passing run, and only its reads give it away.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_DOOMEDREADS_H
#define TENON_LIB_REPAIR_JUDGE_DOOMEDREADS_H

#include "tenon/Repair/Judge/Comparison.h"
#include "tenon/Repair/Judge/EventGraph.h"

#include <set>

namespace tenon {

/// Both functions take time O(threads × places × edges), if a state has few values that a thread has last read.
class DoomedReads {
public:
  DoomedReads(const EventGraph &faulty, const llvm::BitVector &passingStates, const RunEvents &events);

  /// Adds a difference if a version does a read that only failing runs did, or if it goes on to other work than the
  /// passing runs after a read that has led to work of failing runs, or straight to a failure.
  void compare(const EventGraph &version, Comparison &comparison) const;

private:
  const RunEvents &events;
  /// These reads have come in failing runs. Each has what followed it in the passing runs, if it has come in those too.
  std::map<EventId, std::optional<std::set<EventId>>> doomed;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_DOOMEDREADS_H
