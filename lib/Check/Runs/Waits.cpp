//===- Waits.cpp - Who holds what a thread waits for ----------------------===//

#include "Waits.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

/// Returns the participants of a step, each with its state after the step. Uses Run::programs if the run has them, and
/// otherwise Run::network.
static SmallVector<std::pair<uint32_t, uint32_t>, 2> participantStatesAfter(const Run &run, const Run::Step &step) {
  SmallVector<std::pair<uint32_t, uint32_t>, 2> arrivals;
  if (!run.programs) {
    for (auto [mover, target] : zip(step.networkStep.movers, step.networkStep.targets))
      arrivals.emplace_back(mover, target);
    return arrivals;
  }
  if (step.omittedSteps)
    copy_if(step.newLocations, std::back_inserter(arrivals),
            [&](auto arrival) { return arrival.first < run.programs->components.size(); });
  for (auto mover : step.programMove.movers)
    if (const ProgramTransition &taken = transitionAt(*run.programs, mover);
        mover.first < run.programs->components.size() && !taken.onlyPassesValue)
      arrivals.emplace_back(mover.first, taken.to);
  for (uint32_t memory : memoriesOf(*run.programs, step.programMove.movers))
    arrivals.emplace_back(memory, 0);
  return arrivals;
}

RunParticipants::RunParticipants(const Run &run, const Model &model) : run(run) {
  if (run.programs)
    for (const Program &program : run.programs->components) {
      all.push_back(
          {program.name, !program.isBuffer && !program.isShared && !isDeclaredProperty(program.sourceLtsName, model)});
      all.back().initialState = all.back().finalState = program.initial;
    }
  for (const Component &component : run.network ? ArrayRef(run.network->components) : ArrayRef<Component>())
    if (!run.programs)
      all.push_back({component.name, !isDeclaredProperty(*component.lts, model)});
    else if (component.origin && component.origin->leaf)
      all[*component.origin->leaf].name = component.name;
  StringSet<> waiting;
  for (const Run::ComponentStatus &leaf : run.componentStatuses)
    if (leaf.kind == Run::ComponentStatus::Kind::Waits || leaf.kind == Run::ComponentStatus::Kind::Spins)
      waiting.insert(leaf.name);
  for (RunParticipant &party : all)
    party.isWaiting = party.canHoldResources && waiting.contains(party.name);
  for (size_t step = 0; step < run.trace.size(); ++step)
    for (auto [party, state] : participantStatesAfter(run, run.trace[step])) {
      all[party].moves.emplace_back(step, state);
      all[party].finalState = state;
    }
  for (const Run::Step &step : run.cycle)
    for (auto [party, state] : participantStatesAfter(run, step))
      all[party].movesInCycle |= state != all[party].finalState;
}

SmallVector<uint32_t, 2> RunParticipants::partnersIn(size_t step, uint32_t party) const {
  SmallVector<uint32_t, 2> partners;
  for (auto arrival : participantStatesAfter(run, run.trace[step]))
    if (!run.trace[step].omittedSteps && arrival.first != party && all[arrival.first].canHoldResources)
      partners.push_back(arrival.first);
  return partners;
}

void ResourceLedger::forgetHolders() {
  for (Entry &taken : unreleasedAcquisitions)
    taken.participant.reset();
}

void ResourceLedger::recordChange(Entry entry) {
  if (Rational() < entry.amount) {
    isSignal |= is_contained(unmatchedReleasers, entry.participant);
    unreleasedAcquisitions.push_back(std::move(entry));
    return;
  }
  Rational rest = -entry.amount;
  auto settle = [&](Entry &taken) {
    Rational part = std::min(rest, taken.amount);
    rest = rest - part;
    taken.amount = taken.amount - part;
  };
  for (Entry &taken : reverse(unreleasedAcquisitions))
    if (taken.participant == entry.participant)
      settle(taken);
  for_each(unreleasedAcquisitions, settle);
  erase_if(unreleasedAcquisitions, [](const Entry &taken) { return taken.amount == Rational(); });
  if (rest != Rational() && !is_contained(unmatchedReleasers, entry.participant))
    unmatchedReleasers.push_back(entry.participant);
}

std::vector<Run::ResourceWait::Holder> ResourceLedger::holders(const RunParticipants &parties,
                                                               function_ref<bool(uint32_t, size_t)> accepts) const {
  std::vector<Run::ResourceWait::Holder> found;
  DenseSet<uint32_t> seen;
  for (const Entry &taken : unreleasedAcquisitions)
    if (!isSignal && taken.participant && seen.insert(*taken.participant).second &&
        accepts(*taken.participant, taken.step))
      found.push_back({parties.all[*taken.participant].name, taken.step});
  return found;
}

/// Returns the shortest wait-for cycle through the first wait that lies on any cycle. A thread counts as waiting for
/// itself only if it is the sole holder.
static std::vector<size_t> findWaitCycle(ArrayRef<Run::ResourceWait> waits) {
  StringMap<std::vector<size_t>> waitsOf;
  for (size_t i = 0; i < waits.size(); ++i)
    waitsOf[waits[i].thread].push_back(i);
  for (size_t first = 0; first < waits.size(); ++first) {
    DenseMap<size_t, size_t> before;
    std::vector<size_t> queue{first};
    for (size_t i = 0; i < queue.size() && !before.contains(first); ++i) {
      const Run::ResourceWait &wait = waits[queue[i]];
      for (const Run::ResourceWait::Holder &holder : wait.holders)
        for (size_t next : waitsOf[holder.name])
          if ((holder.name != wait.thread || wait.holders.size() == 1) && before.try_emplace(next, queue[i]).second)
            queue.push_back(next);
    }
    if (!before.contains(first))
      continue;
    std::vector<size_t> cycle{before[first]};
    while (cycle.back() != first)
      cycle.push_back(before[cycle.back()]);
    return {cycle.rbegin(), cycle.rend()};
  }
  return {};
}

/// Adds a wait, or merges its holders into an existing wait for the same thread, statement and resource. Several
/// variables or actions of one resource may block the same statement.
static void addWait(std::vector<Run::ResourceWait> &waits, const Run::ResourceWait &wait) {
  auto same = find_if(waits, [&](const Run::ResourceWait &other) {
    return other.statement == wait.statement && other.thread == wait.thread && other.resource == wait.resource;
  });
  if (same == waits.end())
    return waits.push_back(wait);
  for (const Run::ResourceWait::Holder &holder : wait.holders)
    if (none_of(same->holders, [&](const Run::ResourceWait::Holder &other) { return other.name == holder.name; }))
      same->holders.push_back(holder);
}

void findResourceWaits(Run &run, const Model &model) {
  if (run.componentStatuses.empty() || run.trace.empty() || run.ending == Run::Ending::Error ||
      !run.resourceWaits.empty() || (run.programs ? run.stateAfterTrace.place.empty() : !run.network))
    return;
  RunParticipants parties(run, model);
  std::vector<Run::ResourceWait> found = findWaitsForProcesses(parties);
  if (run.programs)
    append_range(found, findWaitsForVariables(parties));
  for (const Run::ResourceWait &wait : found)
    addWait(run.resourceWaits, wait);
  run.waitCycle = findWaitCycle(run.resourceWaits);
}

} // namespace tenon
