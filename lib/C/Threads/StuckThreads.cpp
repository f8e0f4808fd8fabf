//===- StuckThreads.cpp - Finding stuck threads during a search -----------===//

#include "InterleavingSearch.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Describes the threads that are stuck in a terminal component of the state graph (a Trap). `nextSteps` must hold the
/// state at the end of the path. Returns nothing if the threads only run loops without exits, or the user allows them
/// to be stuck.
std::optional<Finding> InterleavingSearch::describeStuckThreads(const Trap &trap,
                                                                function_ref<std::vector<ScheduledStep>()> path) {
  auto blocks = [](const Step &step) { return step.end == Step::End::Blocked; };
  if (trap.spinningThreads.empty() && none_of(nextSteps.steps(), blocks))
    return std::nullopt;
  Finding finding = describeTrap(machine, sources, path(), nextSteps, trap);
  return finding.run.componentStatuses.empty() ? std::nullopt : std::optional(std::move(finding));
}

/// Explores up to `most` states from the end of a path, without any reduction, and looks for stuck threads among them.
/// Gives up if the program can end in one of these states.
void InterleavingSearch::findStuckThreadsFrom(Word start, std::vector<ScheduledStep> path, size_t most) {
  struct Visit {
    Word state;
    uint32_t parent;
    ScheduledStep stepFromParent;
  };
  TransitionGraph closure;
  std::vector<Visit> visits{{start, 0, {}}};
  DenseMap<Word, uint32_t, RowHashInfo> positions{{start, 0}};
  for (uint32_t next = 0; next < std::min(visits.size(), most); ++next) {
    nextSteps.compute(visits[next].state, 1);
    chargeStepWork();
    auto stops = [](const Step &step) { return step.end == Step::End::Stopped; };
    needsRestart = machine.hasRefined || nextSteps.markRacyPlaces();
    if (needsRestart || !hasExactGraph() || any_of(nextSteps.steps(), stops))
      return;
    closure.beginNode(next, nextSteps, /*hasExactChoices=*/true);
    for (const Step &step : nextSteps.steps()) {
      if (step.end != Step::End::Completed || step.isSpurious)
        continue;
      auto [entry, isNew] = positions.try_emplace(machine.successor(step), visits.size());
      if (isNew)
        visits.push_back({entry->first, next, {step.thread, step.variant}});
      closure.addEdge(step, entry->second, step.loopFlags);
    }
  }
  std::vector<Trap> traps = closure.findTraps(machine.code, machine.program);
  if (traps.empty())
    return;
  size_t known = path.size();
  for (uint32_t at = traps.front().firstNode; at != 0; at = visits[at].parent)
    path.push_back(visits[at].stepFromParent);
  std::ranges::reverse(MutableArrayRef(path).drop_front(known));
  nextSteps.compute(visits[traps.front().firstNode].state, 1);
  stuckThread = describeStuckThreads(traps.front(), [&] { return path; });
}

/// Looks for a stuck thread before the search is complete. The stubborn sets may still lack accesses and so hide a step
/// that frees the thread. A candidate is therefore confirmed without reduction.
void InterleavingSearch::findStuckThreadsEarly() {
  for (const Trap &candidate : graph.findTraps(machine.code, machine.program)) {
    nextSteps.compute(nodes[candidate.firstNode].state, 1);
    if (describeStuckThreads(candidate, [&] { return pathTo(candidate.firstNode); }))
      return findStuckThreadsFrom(nodes[candidate.firstNode].state, pathTo(candidate.firstNode), nodes.size());
  }
}

void InterleavingSearch::findStuckThreads() {
  std::vector<Trap> traps = graph.findTraps(machine.code, machine.program);
  hasEndlessRuns = !traps.empty();
  allRunsFailAssumption = !programMayEnd && !hasEndlessRuns && !hasRunCutByFault;
  for (const Trap &trap : traps) {
    if (trap.possiblyHangingLoop && !possiblyHangingLoop &&
        !machine.program.isWarningAllowed(Warning::StuckThread, *trap.possiblyHangingLoop == None
                                                                    ? SMRange()
                                                                    : sourceOfLoop(machine, *trap.possiblyHangingLoop)))
      possiblyHangingLoop = trap.possiblyHangingLoop;
    nextSteps.compute(nodes[trap.firstNode].state, 1);
    // The terminal component proves nothing if an enabled thread never moves in it. The reduction may have left that
    // thread's steps to runs that end at a false assumption, so it is unknown what the thread would release. Also, a
    // thread at a false assumption may either be waiting or be discarding the run.
    if (any_of(nextSteps.steps(), [&](const Step &step) {
          return step.end != Step::End::Blocked && !step.isSpurious && !trap.movingThreads.contains(step.thread);
        })) {
      possiblyHangingLoop = possiblyHangingLoop.value_or(None);
      continue;
    }
    if (!stuckThread)
      stuckThread = describeStuckThreads(trap, [&] { return pathTo(trap.firstNode); });
    if (watcher)
      watcher->onTrapFound(nodes[trap.firstNode].state, nextSteps, trap);
    else if (stuckThread)
      return;
  }
}

void InterleavingSearch::findAbandonedThreads() {
  auto exits = [](const Step &step) { return step.end == Step::End::Stopped && step.stopReason == StopReason::Exit; };
  for (const Trap &trap : graph.findTraps(machine.code, machine.program, /*ignoresEnds=*/true)) {
    nextSteps.compute(nodes[trap.firstNode].state, 1);
    if (any_of(nextSteps.steps(), exits))
      watcher->onThreadsAbandoned(nodes[trap.firstNode].state, nextSteps, trap);
  }
}

bool InterleavingSearch::provesNoStuckThread() const {
  return isComplete && !machine.gap && !deadlock && !machine.mayHideDeadlock &&
         !graph.mayAbstractRealTrap(machine.mayStartUnboundedThreads);
}

} // namespace tenon::seq::threads
