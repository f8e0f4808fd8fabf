//===- RunInclusion.cpp - Trace inclusion between two versions ------------===//

#include "RunInclusion.h"

#include "tenon/Core/Lts/Subsets.h"
#include "tenon/Support/SearchTree.h"
#include "tenon/Support/Tuning.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

/// An on-the-fly subset construction of an LTS whose labels are events.
class EventSubsets {
public:
  EventSubsets(const Lts &lts, uint64_t &work) : lts(lts), sets(lts, Subsets::OnError::Drop), work(work) {
    sets.initial();
  }

  /// Returns the events that are enabled in a set of states. The initial set has ID 0.
  const std::vector<EventId> &enabledEventsIn(Subsets::Id set) {
    auto [entry, isNew] = enabledEventCache.try_emplace(set);
    for (const Subsets::Move &move : isNew ? sets.movesOf(set) : ArrayRef<Subsets::Move>())
      entry->second.push_back(lts.alphabet().label(move.action));
    return entry->second;
  }

  std::optional<Subsets::Id> successorSet(Subsets::Id set, EventId event) {
    ++work;
    auto [entry, isNew] = successorCache.try_emplace({set, event});
    if (std::optional<Action> action = isNew ? lts.alphabet().find(event) : std::nullopt) {
      if (Subsets::Id reached = sets.successorSet(set, *action); !sets[reached].empty())
        entry->second = reached;
      // The unit of work is one edge of a state space, which costs about as much as 8 set members.
      work += (sets[set].size() + sets.lastClosureCost().silentSteps) / 8;
    }
    return entry->second;
  }

private:
  const Lts &lts;
  Subsets sets;
  uint64_t &work;
  std::map<Subsets::Id, std::vector<EventId>> enabledEventCache;
  DenseMap<std::pair<Subsets::Id, EventId>, std::optional<Subsets::Id>> successorCache;
};

/// The state of an LTS after it has matched a prefix of a run, possibly by performing some events ahead of their
/// position in the run.
struct MatchConfiguration {
  struct EarlyEvent {
    EventId event;
    unsigned overtakenCount = 0; ///< The number of events of the same thread that this one has overtaken.
    auto operator<=>(const EarlyEvent &) const = default;
  };
  Subsets::Id stateSet = 0;
  std::vector<EarlyEvent> earlyEvents =
      {}; ///< The events that the LTS has already performed, and that must still appear later in the run.

  auto operator<=>(const MatchConfiguration &) const = default;
};

class RunMatcher {
public:
  RunMatcher(const Lts &lts, const RunEvents &events, ThreadSet reordering, uint64_t &work, uint64_t maxWork)
      : sets(lts, work), events(events), reorderableThreads(reordering), work(work), maxWork(maxWork) {}

  std::set<MatchConfiguration> configurationsAfter(const std::set<MatchConfiguration> &configurations, EventId event) {
    std::set<MatchConfiguration> next;
    for (const MatchConfiguration &configuration : configurations)
      matchEvent(configuration, event, next);
    return next;
  }

  std::vector<EventId> nextEventsOf(const std::set<MatchConfiguration> &configurations) {
    std::set<EventId> next;
    for (const MatchConfiguration &configuration : configurations)
      if (configuration.earlyEvents.empty())
        next.insert_range(sets.enabledEventsIn(configuration.stateSet));
      else
        next.insert(configuration.earlyEvents.front().event);
    return {next.begin(), next.end()};
  }

private:
  bool shareThread(EventId one, EventId other) const { return (events[one].threads & events[other].threads) != 0; }

  /// Returns true if the matching LTS may perform `early` before `passed`, although the run has them in the opposite
  /// order.
  bool mayOvertake(EventId early, EventId passed) const {
    using enum RunEvent::Kind;
    const RunEvent &a = events[early], &b = events[passed];
    if (a.objectName == b.objectName || a.kind >= ThreadEnd || b.kind >= ThreadEnd)
      return false;
    if (!shareThread(early, passed))
      return a.kind == Store || a.kind == Handshake;
    if (a.kind == Assertion || b.kind == Assertion)
      return false;
    return a.kind == Handshake || b.kind == Handshake || (a.kind == Store && b.kind == Store);
  }

  void matchEvent(MatchConfiguration configuration, EventId event, std::set<MatchConfiguration> &next) {
    for (auto early = configuration.earlyEvents.begin(); early != configuration.earlyEvents.end(); ++early) {
      if (early->event == event) {
        configuration.earlyEvents.erase(early);
        next.insert(std::move(configuration));
        return;
      }
      early->overtakenCount += shareThread(early->event, event);
      if (early->overtakenCount > tuning::MaxEventReorderDistance || !mayOvertake(early->event, event))
        return;
    }
    matchWithEarlyEvents(event, configuration, next);
  }

  void matchWithEarlyEvents(EventId event, const MatchConfiguration &configuration,
                            std::set<MatchConfiguration> &next) {
    if (std::optional<Subsets::Id> reached = sets.successorSet(configuration.stateSet, event))
      next.insert({*reached, configuration.earlyEvents});
    if (!(events[event].threads & reorderableThreads) ||
        configuration.earlyEvents.size() >= tuning::MaxEventReorderDistance || work > maxWork)
      return;
    for (EventId other : sets.enabledEventsIn(configuration.stateSet))
      if ((events[other].threads & events[event].threads & reorderableThreads) && mayOvertake(other, event)) {
        MatchConfiguration further{*sets.successorSet(configuration.stateSet, other), configuration.earlyEvents};
        further.earlyEvents.push_back({other});
        matchWithEarlyEvents(event, further, next);
      }
  }

  EventSubsets sets;
  const RunEvents &events;
  ThreadSet reorderableThreads;
  uint64_t &work, maxWork;
};

} // namespace

RunInclusion findLostRun(ArrayRef<const Lts *> leaders, const Lts &follower, const RunEvents &events,
                         ThreadSet reordering, uint64_t &work, uint64_t maxWork) {
  std::deque<EventSubsets> leading;
  for (const Lts *lts : leaders)
    leading.emplace_back(*lts, work);
  RunMatcher following(follower, events, reordering, work, maxWork);
  using Position = std::pair<std::vector<Subsets::Id>, std::set<MatchConfiguration>>;
  SearchTree<Position, EventId, std::set<Position>> tree(
      {std::vector<Subsets::Id>(leaders.size()), {MatchConfiguration()}});
  for (size_t node = 0; node < tree.size(); ++node) {
    auto [sets, configurations] = tree[node];
    for (EventId event : leading.front().enabledEventsIn(sets.front())) {
      std::vector<Subsets::Id> reached;
      for (auto [leader, set] : zip(leading, sets))
        if (std::optional<Subsets::Id> next = leader.successorSet(set, event))
          reached.push_back(*next);
      if (reached.size() < leaders.size())
        continue;
      std::set<MatchConfiguration> followed = following.configurationsAfter(configurations, event);
      work += followed.size();
      if (work > maxWork)
        return {/*isDecided=*/false};
      if (followed.empty())
        return {/*isDecided=*/true, tree.pathTo(node, {event}), following.nextEventsOf(configurations)};
      tree.add({std::move(reached), std::move(followed)}, node, event);
    }
  }
  return {};
}

bool canDoRun(const Lts &lts, ArrayRef<EventId> run, function_ref<bool(EventId)> isShown) {
  std::vector<bool> isHidden{true};
  for (LabelId event : lts.alphabet().labels())
    isHidden.push_back(!isShown(event));
  std::vector<StateId> states{Lts::initial()};
  for (EventId event : run) {
    std::optional<Action> next = lts.alphabet().find(event);
    std::vector<bool> isSeen(lts.stateCount());
    for (std::vector<StateId> pending = std::exchange(states, {}); !pending.empty();) {
      StateId state = pending.back();
      pending.pop_back();
      if (state == ErrorState || isSeen[state])
        continue;
      isSeen[state] = true;
      for (const Transition &step : lts.successors(state))
        if (step.action == next)
          states.push_back(step.target);
        else if (isHidden[step.action])
          pending.push_back(step.target);
    }
  }
  return !states.empty();
}

std::vector<EventId> simplifyLostRun(ArrayRef<EventId> run, const Lts &follower, const RunEvents &events) {
  std::set<StringRef> hidden, tried{events[run.back()].objectName};
  auto isShown = [&](EventId id) {
    return events[id].kind != RunEvent::Kind::Store || !hidden.contains(events[id].objectName);
  };
  auto shownPart = [&] { return to_vector(make_filter_range(run, isShown)); };
  for (EventId event : run)
    if (events[event].kind == RunEvent::Kind::Store && tried.insert(events[event].objectName).second) {
      hidden.insert(events[event].objectName);
      if (canDoRun(follower, shownPart(), isShown))
        hidden.erase(events[event].objectName);
    }
  return ArrayRef(shownPart()).vec();
}

} // namespace tenon
