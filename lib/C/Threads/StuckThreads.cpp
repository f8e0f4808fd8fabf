//===- StuckThreads.cpp - Finding stuck threads during a search -----------===//

#include "InterleavingSearch.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Describes the threads that are stuck in a terminal component of the state graph (a Trap). `nextSteps` must hold the state at the end of the path. Returns nothing if the threads only run loops without exits, or the user allows them to be stuck.
std::optional<Finding> InterleavingSearch::describeStuck(const Trap &trap,
                                                         function_ref<std::vector<ScheduledStep>()> path) {
  auto blocks = [](const Step &step) { return step.end == Step::End::Blocks; };
  if (trap.spinningThreads.empty() && none_of(nextSteps.steps(), blocks))
    return std::nullopt;
  Finding finding = describeTrap(machine, sources, path(), nextSteps, trap);
  return finding.run.leaves.empty() ? std::nullopt : std::optional(std::move(finding));
}

/// Explores up to `most` states from the end of a path, without any reduction, and looks for stuck threads among them. Gives up if the program can end in one of these states.
void InterleavingSearch::findStuckAfter(Word start, std::vector<ScheduledStep> path, size_t most) {
  struct Visit {
    Word state;
    uint32_t parent;
    ScheduledStep turn;
  };
  TransitionGraph closure;
  std::vector<Visit> visits{{start, 0, {}}};
  DenseMap<Word, uint32_t, RowKey> positions{{start, 0}};
  for (uint32_t next = 0; next < std::min(visits.size(), most); ++next) {
    nextSteps.look(visits[next].state, 1);
    chargeStepWork();
    auto stops = [](const Step &step) { return step.end == Step::End::Stops; };
    needsRestart = machine.hasRefined || nextSteps.markRaces();
    if (needsRestart || !hasExactGraph() || any_of(nextSteps.steps(), stops))
      return;
    closure.beginNode(next, nextSteps, /*hasExactChoices=*/true);
    for (const Step &step : nextSteps.steps()) {
      if (step.end != Step::End::Moves || step.isSpurious)
        continue;
      auto [entry, isNew] = positions.try_emplace(machine.successor(step), visits.size());
      if (isNew)
        visits.push_back({entry->first, next, {step.thread, step.variant}});
      closure.add(step, entry->second, step.repeats);
    }
  }
  std::vector<Trap> traps = closure.findTraps(machine.code, machine.program);
  if (traps.empty())
    return;
  size_t known = path.size();
  for (uint32_t at = traps.front().node; at != 0; at = visits[at].parent)
    path.push_back(visits[at].turn);
  std::ranges::reverse(MutableArrayRef(path).drop_front(known));
  nextSteps.look(visits[traps.front().node].state, 1);
  stuck = describeStuck(traps.front(), [&] { return path; });
}

/// Looks for a stuck thread before the search is complete. The stubborn sets may still lack accesses and so hide a step that frees the thread. A candidate is therefore confirmed without reduction.
void InterleavingSearch::findStuckEarly() {
  for (const Trap &candidate : graph.findTraps(machine.code, machine.program)) {
    nextSteps.look(nodes[candidate.node].state, 1);
    if (describeStuck(candidate, [&] { return pathTo(candidate.node); }))
      return findStuckAfter(nodes[candidate.node].state, pathTo(candidate.node), nodes.size());
  }
}

void InterleavingSearch::findStuck() {
  std::vector<Trap> traps = graph.findTraps(machine.code, machine.program);
  hasEndlessRuns = !traps.empty();
  hasNoRun = !mayEnd && !hasEndlessRuns && !isCutOff;
  for (const Trap &trap : traps) {
    if (trap.busyLoop && !busyLoop &&
        !machine.program.allows(Warning::StuckThread,
                                *trap.busyLoop == None ? SMRange() : sourceOfLoop(machine, *trap.busyLoop)))
      busyLoop = trap.busyLoop;
    nextSteps.look(nodes[trap.node].state, 1);
    // The terminal component proves nothing if an enabled thread never moves in it. The reduction may have left that thread's steps to runs that end at a false assumption, so it is unknown what the thread would release. Also, a thread at a false assumption may either be waiting or be discarding the run.
    if (any_of(nextSteps.steps(), [&](const Step &step) {
          return step.end != Step::End::Blocks && !step.isSpurious && !trap.movingThreads.contains(step.thread);
        })) {
      busyLoop = busyLoop.value_or(None);
      continue;
    }
    if (!stuck)
      stuck = describeStuck(trap, [&] { return pathTo(trap.node); });
    if (watcher)
      watcher->onTrapFound(nodes[trap.node].state, nextSteps, trap);
    else if (stuck)
      return;
  }
}

void InterleavingSearch::findAbandoned() {
  auto exits = [](const Step &step) { return step.end == Step::End::Stops && step.stop == Stop::Exit; };
  for (const Trap &trap : graph.findTraps(machine.code, machine.program, /*ignoresEnds=*/true)) {
    nextSteps.look(nodes[trap.node].state, 1);
    if (any_of(nextSteps.steps(), exits))
      watcher->abandoned(nodes[trap.node].state, nextSteps, trap);
  }
}

bool InterleavingSearch::excludesTraps() const {
  return isComplete && !machine.gap && !deadlock && !machine.mayHideDeadlock &&
         !graph.mayContainTrapImage(machine.mayStartUnboundedly);
}

} // namespace tenon::seq::threads
