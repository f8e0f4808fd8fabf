//===- Waits.cpp - Who holds what a thread waits for ----------------------===//

#include "Waits.h"

#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/Processes/StateNames.h"

#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace tenon {

/// Returns the participants of a step, each with its state after the step. Uses Run::programs if the run has them, and otherwise Run::network.
static SmallVector<std::pair<uint32_t, uint32_t>, 2> arrivalsIn(const Run &run, const Run::Step &step) {
  SmallVector<std::pair<uint32_t, uint32_t>, 2> arrivals;
  if (!run.programs) {
    for (auto [mover, target] : zip(step.inNetwork.movers, step.inNetwork.targets))
      arrivals.emplace_back(mover, target);
    return arrivals;
  }
  if (step.omitted)
    copy_if(step.arrivals, std::back_inserter(arrivals),
            [&](auto arrival) { return arrival.first < run.programs->components.size(); });
  for (auto mover : step.inPrograms.movers)
    if (const ProgramTransition &taken = transitionAt(*run.programs, mover);
        mover.first < run.programs->components.size() && !taken.onlyPassesValue)
      arrivals.emplace_back(mover.first, taken.to);
  for (uint32_t memory : memoriesOf(*run.programs, step.inPrograms.movers))
    arrivals.emplace_back(memory, 0);
  return arrivals;
}

Parties::Parties(const Run &run, const Model &model) : run(run) {
  if (run.programs)
    for (const Program &program : run.programs->components) {
      all.push_back(
          {program.name, !program.isBuffer && !program.isShared && !isDeclaredProperty(program.process, model)});
      all.back().first = all.back().last = program.initial;
    }
  for (const Component &component : run.network ? ArrayRef(run.network->components) : ArrayRef<Component>())
    if (!run.programs)
      all.push_back({component.name, !isDeclaredProperty(*component.lts, model)});
    else if (component.origin && component.origin->leaf)
      all[*component.origin->leaf].name = component.name;
  StringSet<> waiting;
  for (const Run::Leaf &leaf : run.leaves)
    if (leaf.standing == Run::Leaf::Standing::Waits || leaf.standing == Run::Leaf::Standing::Spins)
      waiting.insert(leaf.name);
  for (Party &party : all)
    party.waits = party.canHoldResources && waiting.contains(party.name);
  for (size_t step = 0; step < run.trace.size(); ++step)
    for (auto [party, state] : arrivalsIn(run, run.trace[step])) {
      all[party].moves.emplace_back(step, state);
      all[party].last = state;
    }
  for (const Run::Step &step : run.cycle)
    for (auto [party, state] : arrivalsIn(run, step))
      all[party].movesInCycle |= state != all[party].last;
}

SmallVector<uint32_t, 2> Parties::partnersIn(size_t step, uint32_t party) const {
  SmallVector<uint32_t, 2> partners;
  for (auto arrival : arrivalsIn(run, run.trace[step]))
    if (!run.trace[step].omitted && arrival.first != party && all[arrival.first].canHoldResources)
      partners.push_back(arrival.first);
  return partners;
}

void ResourceLedger::forgetHolders() {
  for (Entry &taken : outstanding)
    taken.party.reset();
}

void ResourceLedger::recordChange(Entry entry) {
  if (Rational() < entry.amount) {
    isSignal |= is_contained(unmatchedReleasers, entry.party);
    outstanding.push_back(std::move(entry));
    return;
  }
  Rational rest = -entry.amount;
  auto settle = [&](Entry &taken) {
    Rational part = std::min(rest, taken.amount);
    rest = rest - part;
    taken.amount = taken.amount - part;
  };
  for (Entry &taken : reverse(outstanding))
    if (taken.party == entry.party)
      settle(taken);
  for_each(outstanding, settle);
  erase_if(outstanding, [](const Entry &taken) { return taken.amount == Rational(); });
  if (rest != Rational() && !is_contained(unmatchedReleasers, entry.party))
    unmatchedReleasers.push_back(entry.party);
}

std::vector<Run::Wait::Holder> ResourceLedger::holders(const Parties &parties,
                                                       function_ref<bool(uint32_t, size_t)> accepts) const {
  std::vector<Run::Wait::Holder> found;
  DenseSet<uint32_t> seen;
  for (const Entry &taken : outstanding)
    if (!isSignal && taken.party && seen.insert(*taken.party).second && accepts(*taken.party, taken.step))
      found.push_back({parties.all[*taken.party].name, taken.step});
  return found;
}

/// Returns the shortest wait-for cycle through the first wait that lies on any cycle. A thread counts as waiting for
/// itself only if it is the sole holder.
static std::vector<size_t> cycleAmong(ArrayRef<Run::Wait> waits) {
  StringMap<std::vector<size_t>> waitsOf;
  for (size_t i = 0; i < waits.size(); ++i)
    waitsOf[waits[i].thread].push_back(i);
  for (size_t first = 0; first < waits.size(); ++first) {
    DenseMap<size_t, size_t> before;
    std::vector<size_t> queue{first};
    for (size_t i = 0; i < queue.size() && !before.contains(first); ++i) {
      const Run::Wait &wait = waits[queue[i]];
      for (const Run::Wait::Holder &holder : wait.holders)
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

/// Adds a wait, or merges its holders into an existing wait for the same thread, statement and resource. Several variables or actions of one resource may block the same statement.
static void addWait(std::vector<Run::Wait> &waits, const Run::Wait &wait) {
  auto same = find_if(waits, [&](const Run::Wait &other) {
    return other.statement == wait.statement && other.thread == wait.thread && other.resource == wait.resource;
  });
  if (same == waits.end())
    return waits.push_back(wait);
  for (const Run::Wait::Holder &holder : wait.holders)
    if (none_of(same->holders, [&](const Run::Wait::Holder &other) { return other.name == holder.name; }))
      same->holders.push_back(holder);
}

void findWaits(Run &run, const Model &model) {
  if (run.leaves.empty() || run.trace.empty() || run.ending == Run::Ending::Error || !run.waits.empty() ||
      (run.programs ? run.stateAfterTrace.place.empty() : !run.network))
    return;
  Parties parties(run, model);
  std::vector<Run::Wait> found = waitsForStates(parties);
  if (run.programs)
    append_range(found, waitsForValues(parties));
  for (const Run::Wait &wait : found)
    addWait(run.waits, wait);
  run.waitCycle = cycleAmong(run.waits);
}

} // namespace tenon
