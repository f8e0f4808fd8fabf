//===- DoomedReads.h - Values that only failing runs have read ------------===//
//
// A wrong value may only be tested or dereferenced, and never stored. A fix that ignores or clamps such a value can
// then do the same work as a passing run. Only its reads reveal that the value is still wrong.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_DOOMEDREADS_H
#define TENON_LIB_REPAIR_JUDGE_DOOMEDREADS_H

#include "tenon/Repair/Judge/Comparison.h"
#include "tenon/Repair/Judge/EventGraph.h"

#include <set>

namespace tenon {

/// Finds the reads that lead to failure in the faulty program, and checks a version for them. Both functions take
/// O(threads × places × edges) time, if a state has few possible values for a thread's last read.
class DoomedReads {
public:
  DoomedReads(const EventGraph &faulty, const llvm::BitVector &passingStates, const RunEvents &events);

  /// Adds a difference if the version has a read that only failing runs had. Also adds one if a read that could lead to
  /// a failure is now followed by work that followed it in no passing run.
  void compare(const EventGraph &version, Comparison &comparison) const;

private:
  const RunEvents &events;
  /// The suspicious reads of failing runs. A read that passing runs have too maps to the work that followed it there.
  std::map<EventId, std::optional<std::set<EventId>>> suspiciousReads;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_DOOMEDREADS_H
