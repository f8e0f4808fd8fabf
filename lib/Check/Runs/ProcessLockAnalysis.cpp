//===- ProcessLockAnalysis.cpp - Locks that are states of a process -------===//

#include "Recorder.h"
#include "Waits.h"

#include <set>

using namespace llvm;

namespace tenon {

namespace {

class ProcessLockAnalysis {
public:
  explicit ProcessLockAnalysis(const RunParticipants &parties);
  std::vector<Run::ResourceWait> findResourceWaits();

private:
  /// An action, or one end of a channel.
  using Port = std::pair<LabelId, ActionKind>;
  struct Move {
    Port port;
    uint32_t target;
    SMLoc statement = {};
    Term guard = nullptr;
  };
  static constexpr int64_t Unreachable = -1;

  static Port matchingPort(Port port) {
    auto [label, kind] = port;
    return {label, kind == ActionKind::Read ? ActionKind::Write : kind == ActionKind::Write ? ActionKind::Read : kind};
  }
  std::vector<Move> movesAt(uint32_t party, uint32_t state) const;
  bool offers(uint32_t party, uint32_t state, Port port) const {
    return any_of(movesAt(party, state), [&](const Move &move) { return move.port == port; });
  }
  bool isContended(uint32_t party, uint32_t state);
  ArrayRef<int64_t> distancesTo(uint32_t party, uint32_t goal);
  std::optional<uint32_t> freeStateOf(uint32_t resource, Port wanted);
  std::vector<Run::ResourceWait::Holder> holdersOf(uint32_t resource, Port wanted, uint32_t thread);

  const RunParticipants &parties;
  const Run &run;
  std::map<Port, std::set<uint32_t>> usersOfPort;
  std::map<std::pair<uint32_t, uint32_t>, std::vector<int64_t>> distanceCache;
};

} // namespace

ProcessLockAnalysis::ProcessLockAnalysis(const RunParticipants &parties) : parties(parties), run(parties.run) {
  for (uint32_t party = 0; party < parties.all.size(); ++party) {
    if (!parties.all[party].canHoldResources)
      continue;
    for (LabelId label : run.programs ? run.programs->components[party].events
                                      : run.network->components[party].lts->alphabet().labels())
      usersOfPort[{label, ActionKind::Event}].insert(party);
    if (run.programs)
      for (const ProgramTransition &t : run.programs->components[party].transitions)
        if (t.action.communicates())
          usersOfPort[{t.action.label, t.action.kind}].insert(party);
  }
}

std::vector<ProcessLockAnalysis::Move> ProcessLockAnalysis::movesAt(uint32_t party, uint32_t state) const {
  std::vector<Move> moves;
  if (run.programs) {
    for (const ProgramTransition &t : run.programs->components[party].transitionsFrom(state))
      if (t.to != ErrorLocation && !t.onlyPassesValue && !t.isRestart)
        moves.push_back({{t.action.label, t.action.kind}, t.to, t.range.Start, t.action.guard});
    return moves;
  }
  const Lts &lts = *run.network->components[party].lts;
  for (const Transition &t : lts.successors(state))
    if (t.target != ErrorState)
      moves.push_back({{lts.alphabet().label(t.action), ActionKind::Event}, t.target});
  return moves;
}

/// Returns true if different partners compete to synchronize with the process `party` in this state. Actions have no
/// direction, so only this distinguishes a resource, such as a philosopher's fork, from its users.
bool ProcessLockAnalysis::isContended(uint32_t party, uint32_t state) {
  std::set<std::set<uint32_t>> groups;
  for (const Move &move : movesAt(party, state)) {
    std::set<uint32_t> partners = usersOfPort[matchingPort(move.port)];
    partners.erase(party);
    if (move.port.second != ActionKind::Event && partners.size() > 1)
      return true;
    if (!partners.empty())
      groups.insert(std::move(partners));
  }
  return groups.size() > 1;
}

ArrayRef<int64_t> ProcessLockAnalysis::distancesTo(uint32_t party, uint32_t goal) {
  std::vector<int64_t> &distance = distanceCache[{party, goal}];
  if (!distance.empty())
    return distance;
  size_t count = run.programs ? run.programs->components[party].locations.size()
                              : run.network->components[party].lts->stateCount();
  std::vector<SmallVector<uint32_t, 2>> sources(count);
  for (uint32_t state = 0; state < count; ++state)
    for (const Move &move : movesAt(party, state))
      sources[move.target].push_back(state);
  distance.assign(count, Unreachable);
  distance[goal] = 0;
  std::vector<uint32_t> queue{goal};
  for (size_t i = 0; i < queue.size(); ++i)
    for (uint32_t source : sources[queue[i]])
      if (distance[source] == Unreachable) {
        distance[source] = distance[queue[i]] + 1;
        queue.push_back(source);
      }
  return distance;
}

/// Returns the state in which a resource process is free: the first one on the run in which it offered the action
/// `wanted`, and several partners competed for it.
std::optional<uint32_t> ProcessLockAnalysis::freeStateOf(uint32_t resource, Port wanted) {
  std::vector<uint32_t> visited{parties.all[resource].initialState};
  append_range(visited, make_second_range(parties.all[resource].moves));
  for (uint32_t state : visited)
    if (offers(resource, state, wanted) && isContended(resource, state))
      return state;
  return std::nullopt;
}

/// Returns the processes that hold a resource for which `thread` waits. The amount held is measured as the number of
/// steps that the resource process needs to become free again.
std::vector<Run::ResourceWait::Holder> ProcessLockAnalysis::holdersOf(uint32_t resource, Port wanted, uint32_t thread) {
  const RunParticipants::RunParticipant &own = parties.all[resource];
  std::optional<uint32_t> free =
      own.movesInCycle || offers(resource, own.finalState, wanted) ? std::nullopt : freeStateOf(resource, wanted);
  if (!free)
    return {};
  ArrayRef<int64_t> distance = distancesTo(resource, *free);
  std::set<uint32_t> givers;
  for (const Move &move : movesAt(resource, own.finalState))
    if (distance[move.target] != Unreachable && distance[move.target] < distance[own.finalState])
      givers.insert(usersOfPort[matchingPort(move.port)].begin(), usersOfPort[matchingPort(move.port)].end());
  ResourceLedger ledger;
  uint32_t state = own.initialState;
  bool wasFree = false;
  for (auto [step, next] : own.moves) {
    wasFree |= state == *free;
    if (run.trace[step].omittedSteps)
      ledger.forgetHolders();
    std::optional<uint32_t> actor;
    for (uint32_t partner : parties.partnersIn(step, resource))
      if (!actor || (!givers.contains(*actor) && givers.contains(partner)))
        actor = partner;
    if (wasFree)
      ledger.recordChange({actor, step, DynamicAPInt(distance[next] - distance[state])});
    state = next;
  }
  // A process counts as a holder if it can release the resource. It also counts if it acquires the resource by the same
  // action as `thread`, and `thread` can release it.
  return ledger.holders(parties, [&](uint32_t party, size_t) {
    return givers.contains(party) || (givers.contains(thread) && usersOfPort[matchingPort(wanted)].contains(party));
  });
}

std::vector<Run::ResourceWait> ProcessLockAnalysis::findResourceWaits() {
  std::vector<Run::ResourceWait> found;
  for (uint32_t thread = 0; thread < parties.all.size(); ++thread) {
    const RunParticipants::RunParticipant &own = parties.all[thread];
    for (const Move &move : own.isWaiting ? movesAt(thread, own.finalState) : std::vector<Move>())
      for (uint32_t resource : usersOfPort[matchingPort(move.port)])
        if (resource != thread && holdsIn(run.stateAfterTrace, move.guard))
          if (auto holders = holdersOf(resource, matchingPort(move.port), thread); !holders.empty())
            found.push_back({own.name, parties.all[resource].name, std::move(holders), move.statement});
  }
  return found;
}

std::vector<Run::ResourceWait> findWaitsForProcesses(const RunParticipants &parties) {
  return ProcessLockAnalysis(parties).findResourceWaits();
}

} // namespace tenon
