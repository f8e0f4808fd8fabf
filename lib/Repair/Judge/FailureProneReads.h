//===- FailureProneReads.h - Read values that lead to failures ------------===//
//
// A bug may produce a wrong value that the program only tests or dereferences, and never stores. A fix that ignores or
// clamps the value then has the same actions and stores as a passing run. So the values of reads are compared too.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_JUDGE_FAILUREPRONEREADS_H
#define TENON_LIB_REPAIR_JUDGE_FAILUREPRONEREADS_H

#include "tenon/Repair/Judge/Comparison.h"
#include "tenon/Repair/Judge/EventGraph.h"

#include <set>

namespace tenon {

/// Finds the reads (with their values) that lead to failure in the faulty program, and checks an edited version for
/// them. Each takes O(threads × memory locations × edges) time, if a state has few possible values for a thread's last
/// read.
class FailureProneReads {
public:
  FailureProneReads(const EventGraph &faulty, const llvm::BitVector &passingStates, const RunEvents &events);

  /// Adds a difference if `version` reads a value that only failing runs read. Also adds one if, after a read that
  /// could lead to failure, the thread's next action or store is one that no passing run had there.
  void checkVersion(const EventGraph &version, Comparison &comparison) const;

private:
  const RunEvents &events;
  /// The reads that occur in failing runs and may cause the failure. Each maps to the work events that can come next in
  /// passing runs, or to nullopt if no passing run has the read.
  std::map<EventId, std::optional<std::set<EventId>>> suspiciousReads;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_FAILUREPRONEREADS_H
