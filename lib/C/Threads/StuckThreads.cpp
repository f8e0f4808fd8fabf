//===- StuckThreads.cpp - What a search concludes from its traps ----------===//

#include "InterleavingSearch.h"

using namespace llvm;

namespace tenon::seq::threads {

/// The outlook has to be that of the node. There is no result if the threads only serve, or the user allows the rest.
std::optional<Finding> InterleavingSearch::describeStuck(const Trap &trap, uint32_t node) {
  auto blocks = [](const Step &step) { return step.end == Step::End::Blocks; };
  if (trap.spinners.empty() && none_of(outlook.steps(), blocks))
    return std::nullopt;
  Finding finding = describeTrap(machine, sources, pathTo(node), outlook, trap);
  return finding.run.leaves.empty() ? std::nullopt : std::optional(std::move(finding));
}

/// Follows all steps from a node, without any reduction, and returns the trap that it lies in. That takes at most as
/// many states as the search has.
std::optional<Trap> InterleavingSearch::confirmTrap(uint32_t node) {
  TransitionGraph closure;
  std::vector<Word> states{nodes[node].state};
  DenseMap<Word, uint32_t, RowKey> positions{{states.front(), 0}};
  for (uint32_t next = 0; next < states.size(); ++next) {
    outlook.look(states[next], 1);
    auto stops = [](const Step &step) { return step.end == Step::End::Stops; };
    isOutdated = machine.hasRefined || outlook.markRaces();
    if (isOutdated || !hasExactGraph() || states.size() > nodes.size() || any_of(outlook.steps(), stops))
      return std::nullopt;
    closure.beginNode(next, outlook, /*hasExactChoices=*/true);
    for (const Step &step : outlook.steps()) {
      if (step.end != Step::End::Moves || step.isSpurious)
        continue;
      auto [entry, isNew] = positions.try_emplace(machine.successor(step), states.size());
      if (isNew)
        states.push_back(entry->first);
      closure.add(step, entry->second, step.repeats);
    }
  }
  std::vector<Trap> traps = closure.findTraps(machine.code, machine.program);
  return !traps.empty() && traps.front().node == 0 ? std::optional(traps.front()) : std::nullopt;
}

/// The stubborn sets of a search that is still learning may leave a way out of a trap unseen.
void InterleavingSearch::findStuckEarly() {
  for (const Trap &candidate : graph.findTraps(machine.code, machine.program)) {
    outlook.look(nodes[candidate.node].state, 1);
    if (!describeStuck(candidate, candidate.node))
      continue;
    if (std::optional<Trap> trap = confirmTrap(candidate.node)) {
      outlook.look(nodes[candidate.node].state, 1);
      stuck = describeStuck(*trap, candidate.node);
    }
    return;
  }
}

void InterleavingSearch::findStuck() {
  std::vector<Trap> traps = graph.findTraps(machine.code, machine.program);
  hasEndlessRuns = !traps.empty();
  hasNoRun = !mayEnd && !hasEndlessRuns && !isCutOff;
  for (const Trap &trap : traps) {
    if (trap.busyLoop && !busyLoop &&
        !machine.program.allows(Warning::StuckThread,
                                *trap.busyLoop == None ? SMRange() : sourceOfRound(machine, *trap.busyLoop)))
      busyLoop = trap.busyLoop;
    outlook.look(nodes[trap.node].state, 1);
    // The search may have put a thread off to the runs that are refuted, and then does not know what that one frees.
    // Neither is it known whether a thread that stands before a false assumption waits, or rules the run out.
    if (any_of(outlook.steps(), [&](const Step &step) {
          return step.end != Step::End::Blocks && !step.isSpurious && !trap.movers.contains(step.thread);
        })) {
      busyLoop = busyLoop.value_or(None);
      continue;
    }
    if (!stuck)
      stuck = describeStuck(trap, trap.node);
    if (watcher)
      watcher->trapped(nodes[trap.node].state, outlook, trap);
    else if (stuck)
      return;
  }
}

void InterleavingSearch::findAbandoned() {
  auto exits = [](const Step &step) { return step.end == Step::End::Stops && step.stop == Stop::Exit; };
  for (const Trap &trap : graph.findTraps(machine.code, machine.program, /*ignoresEnds=*/true)) {
    outlook.look(nodes[trap.node].state, 1);
    if (any_of(outlook.steps(), exits))
      watcher->abandoned(nodes[trap.node].state, outlook, trap);
  }
}

bool InterleavingSearch::excludesTraps() const {
  return isComplete && !machine.gap && !deadlock && !machine.mayHideDeadlock &&
         !graph.mayHideTrap(machine.startsWithoutBound);
}

} // namespace tenon::seq::threads
