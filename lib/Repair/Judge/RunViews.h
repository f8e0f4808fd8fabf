//===- RunViews.h - Some runs of a graph, with some of their events -------===//

#ifndef TENON_LIB_REPAIR_JUDGE_RUNVIEWS_H
#define TENON_LIB_REPAIR_JUDGE_RUNVIEWS_H

#include "tenon/Repair/Judge/EventGraph.h"

namespace tenon {

/// Says where a run may change from one thread to another.
enum class Schedule : uint8_t {
  Any,
  RaceFree, ///< A thread that has made a racy access takes its next step at once, if it can.
  /// A thread goes on until it has to wait, rests or starts another, or until all threads are between two iterations.
  NonPreemptive,
};

/// Says as what an event counts in a comparison. It is tau for one that does not count.
using EventView = llvm::function_ref<EventId(EventId)>;

/// The runs of a graph that stay among some of its states.
struct RunSet {
  const EventGraph &graph;
  llvm::BitVector states;

  bool contains(const EventGraph::Edge &edge) const { return edge.target != ErrorState && states[edge.target]; }
  /// Has a bit for each step that these runs take.
  llvm::BitVector takenSteps() const;
  /// Returns the runs of a schedule as a minimal transition system. A step with several events becomes a chain, and
  /// `silence` is possible where the view can show nothing more. The time is O(threads × edges × log states), and is
  /// added to `work`.
  Lts project(EventView view, Schedule schedule, EventId silence, RunEvents &events, uint64_t &work) const;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_JUDGE_RUNVIEWS_H
