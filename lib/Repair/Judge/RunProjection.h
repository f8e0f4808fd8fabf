//===- RunProjection.h - Projections of runs onto some of their events ----===//

#ifndef TENON_LIB_REPAIR_JUDGE_RUNPROJECTION_H
#define TENON_LIB_REPAIR_JUDGE_RUNPROJECTION_H

#include "tenon/Repair/Judge/EventGraph.h"

namespace tenon {

/// Restricts where a run may switch from one thread to another.
enum class Schedule : uint8_t {
  Any,
  RaceFree, ///< After a racy access, a thread takes its next step at once, if it can.
  /// A thread runs until it blocks, becomes idle or spawns a thread, or until all threads are idle, ended or at their
  /// start.
  NonPreemptive,
};

/// Maps an event to its representative in a comparison, or to tau to hide it.
using EventProjection = llvm::function_ref<EventId(EventId)>;

/// The runs of a graph that stay within a subset of its states.
struct RunSet {
  const EventGraph &graph;
  llvm::BitVector states;

  bool contains(const EventGraph::Edge &edge) const { return edge.target != ErrorState && states[edge.target]; }
  /// Returns a bit set of the steps that these runs take.
  llvm::BitVector takenSteps() const;
  /// Returns a minimal LTS of the runs that `schedule` allows, projected by `view`. A step with several events becomes
  /// a chain of transitions. The event `silence` is enabled where no visible event can follow. Takes O(threads × edges
  /// × log states) time, which is added to `work`.
  Lts project(EventProjection view, Schedule schedule, EventId silence, RunEvents &events, uint64_t &work) const;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_RUNPROJECTION_H
