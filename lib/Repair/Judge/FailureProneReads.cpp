//===- FailureProneReads.cpp - Read values that lead to failures ----------===//

#include "FailureProneReads.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon {

namespace {

/// Finds the observable event (action, store or assertion) that a thread performs next after reading a value.
class ReadSuccessorFinder {
public:
  /// The pseudo-event that represents a failure in the result of nextWorkEventsAfter().
  static constexpr EventId FailureEvent = LabelTable::Tau;

  /// If `passing` is given, only runs that stay within those states are considered.
  ReadSuccessorFinder(const EventGraph &graph, const RunEvents &events, const BitVector *passing = nullptr);

  /// Returns the work events (not thread-local) that the reading thread can perform first after `read`. Ignores paths
  /// that read the same location again.
  std::set<EventId> nextWorkEventsAfter(EventId read) const;

  std::map<EventId, std::vector<EventGraph::Edge>> edgesOfReads;

private:
  bool isEdgeIncluded(EventGraph::Edge edge) const {
    return !passingStates || (edge.target != ErrorState && (*passingStates)[edge.target]);
  }

  const EventGraph &graph;
  const RunEvents &events;
  const BitVector *passingStates;
};

} // namespace

ReadSuccessorFinder::ReadSuccessorFinder(const EventGraph &graph, const RunEvents &events, const BitVector *passing)
    : graph(graph), events(events), passingStates(passing) {
  for (StateId state = 0; state < graph.states.size(); ++state)
    for (const EventGraph::Edge &edge : graph.edgesOf(state))
      for (EventId id : graph.steps[edge.step].events)
        if (events[id].kind == RunEvent::Kind::Read && isEdgeIncluded(edge) && (!passing || (*passing)[state]))
          edgesOfReads[id].push_back(edge);
}

std::set<EventId> ReadSuccessorFinder::nextWorkEventsAfter(EventId read) const {
  auto placeOf = [&](EventId id) {
    auto [place, value] = StringRef(events[id].name).split(" = ");
    return value.empty() ? StringRef(events[id].objectName) : place;
  };
  std::set<EventId> found;
  DenseSet<StateId> seen;
  std::vector<StateId> worklist;
  auto follow = [&](EventGraph::Edge edge, ArrayRef<EventId> ownEvents, bool isOwn) {
    for (EventId id : ownEvents) {
      bool isWork = events[id].isObservableWork() && !events[id].isThreadLocal;
      if (isWork)
        found.insert(id);
      if (isWork || (events[id].kind == RunEvent::Kind::Read && placeOf(id) == placeOf(read)))
        return;
    }
    if (edge.target == ErrorState && isOwn)
      found.insert(FailureEvent);
    if (edge.target != ErrorState && seen.insert(edge.target).second)
      worklist.push_back(edge.target);
  };
  for (const EventGraph::Edge &edge : edgesOfReads.at(read)) {
    ArrayRef<EventId> all = graph.steps[edge.step].events;
    follow(edge, all.drop_until([&](EventId id) { return id == read; }).drop_front(), /*isOwn=*/true);
  }
  while (!worklist.empty()) {
    StateId state = worklist.back();
    worklist.pop_back();
    for (const EventGraph::Edge &edge : graph.edgesOf(state)) {
      const EventGraph::Step &step = graph.steps[edge.step];
      bool isOwn = step.threads == events[read].threads;
      if (isEdgeIncluded(edge))
        follow(edge, isOwn ? ArrayRef(step.events) : ArrayRef<EventId>(), isOwn);
    }
  }
  return found;
}

FailureProneReads::FailureProneReads(const EventGraph &faulty, const BitVector &passingStates, const RunEvents &events)
    : events(events) {
  ReadSuccessorFinder all(faulty, events), passing(faulty, events, &passingStates);
  for (EventId read : make_first_range(all.edgesOfReads))
    if (!passing.edgesOfReads.contains(read))
      suspiciousReads[read] = std::nullopt;
    else if (std::set<EventId> work = passing.nextWorkEventsAfter(read); work != all.nextWorkEventsAfter(read))
      suspiciousReads[read] = std::move(work);
}

void FailureProneReads::checkVersion(const EventGraph &version, Comparison &comparison) const {
  ReadSuccessorFinder now(version, events);
  for (const auto &[read, passingWork] : suspiciousReads)
    if (now.edgesOfReads.contains(read) &&
        (!passingWork || !std::ranges::includes(*passingWork, now.nextWorkEventsAfter(read))))
      return comparison.addDifference(Difference::Kind::NewRun, events.describeThreads(events[read].threads) +
                                                                    " can now read `" + events[read].displayText +
                                                                    "` and go on as it did in no passing run");
}

} // namespace tenon
