//===- DoomedReads.cpp - Read values that lead to failures ----------------===//

#include "DoomedReads.h"

#include "llvm/ADT/DenseSet.h"

using namespace llvm;

namespace tenon {

namespace {

/// Finds the observable event (action, store or assertion) that a thread performs next after reading a value.
class ReadFollower {
public:
  /// The pseudo-event that represents a failure in the result of nextWorkEventsAfter().
  static constexpr EventId Failure = LabelTable::Tau;

  /// If `passing` is given, only runs that stay within those states are considered.
  ReadFollower(const EventGraph &graph, const RunEvents &events, const BitVector *passing = nullptr);

  /// Returns the work events (not thread-local) that the reading thread can perform first after `read`. Ignores paths that read the same location again.
  std::set<EventId> workAfter(EventId read) const;

  std::map<EventId, std::vector<EventGraph::Edge>> edgesOfReads;

private:
  bool counts(EventGraph::Edge edge) const {
    return !passing || (edge.target != ErrorState && (*passing)[edge.target]);
  }

  const EventGraph &graph;
  const RunEvents &events;
  const BitVector *passing;
};

} // namespace

ReadFollower::ReadFollower(const EventGraph &graph, const RunEvents &events, const BitVector *passing)
    : graph(graph), events(events), passing(passing) {
  for (StateId state = 0; state < graph.states.size(); ++state)
    for (const EventGraph::Edge &edge : graph.edgesOf(state))
      for (EventId id : graph.steps[edge.step].events)
        if (events[id].kind == RunEvent::Kind::Read && counts(edge) && (!passing || (*passing)[state]))
          edgesOfReads[id].push_back(edge);
}

std::set<EventId> ReadFollower::workAfter(EventId read) const {
  auto placeOf = [&](EventId id) {
    auto [place, value] = StringRef(events[id].name).split(" = ");
    return value.empty() ? StringRef(events[id].topic) : place;
  };
  std::set<EventId> found;
  DenseSet<StateId> seen;
  std::vector<StateId> open;
  auto follow = [&](EventGraph::Edge edge, ArrayRef<EventId> ownEvents, bool isOwn) {
    for (EventId id : ownEvents) {
      bool isWork = events[id].isWork() && !events[id].isLocal;
      if (isWork)
        found.insert(id);
      if (isWork || (events[id].kind == RunEvent::Kind::Read && placeOf(id) == placeOf(read)))
        return;
    }
    if (edge.target == ErrorState && isOwn)
      found.insert(Failure);
    if (edge.target != ErrorState && seen.insert(edge.target).second)
      open.push_back(edge.target);
  };
  for (const EventGraph::Edge &edge : edgesOfReads.at(read)) {
    ArrayRef<EventId> all = graph.steps[edge.step].events;
    follow(edge, all.drop_until([&](EventId id) { return id == read; }).drop_front(), /*isOwn=*/true);
  }
  while (!open.empty()) {
    StateId state = open.back();
    open.pop_back();
    for (const EventGraph::Edge &edge : graph.edgesOf(state)) {
      const EventGraph::Step &step = graph.steps[edge.step];
      bool isOwn = step.threads == events[read].threads;
      if (counts(edge))
        follow(edge, isOwn ? ArrayRef(step.events) : ArrayRef<EventId>(), isOwn);
    }
  }
  return found;
}

DoomedReads::DoomedReads(const EventGraph &faulty, const BitVector &passingStates, const RunEvents &events)
    : events(events) {
  ReadFollower all(faulty, events), passing(faulty, events, &passingStates);
  for (EventId read : make_first_range(all.edgesOfReads))
    if (!passing.edgesOfReads.contains(read))
      suspiciousReads[read] = std::nullopt;
    else if (std::set<EventId> work = passing.workAfter(read); work != all.workAfter(read))
      suspiciousReads[read] = std::move(work);
}

void DoomedReads::compare(const EventGraph &version, Comparison &comparison) const {
  ReadFollower now(version, events);
  for (const auto &[read, passingWork] : suspiciousReads)
    if (now.edgesOfReads.contains(read) && (!passingWork || !std::ranges::includes(*passingWork, now.workAfter(read))))
      return comparison.add(Difference::Kind::NewRun, events.nameOf(events[read].threads) + " can now read `" +
                                                          events[read].text +
                                                          "` and go on as it did in no passing run");
}

} // namespace tenon
