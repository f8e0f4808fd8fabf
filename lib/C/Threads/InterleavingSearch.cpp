//===- InterleavingSearch.cpp - The search of all interleavings -----------===//

#include "InterleavingSearch.h"

#include "tenon/Support/ExpensiveChecks.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::seq::threads {

InterleavingSearch::InterleavingSearch(StepMachine &machine, const SourceMgr &sources, const Budget &budget)
    : learnsFromRandomWalks(machine.isSymmetric), races(machine, sources), machine(machine), sources(sources),
      meter(budget), nextSteps(machine), stubbornSets(machine), sorter(machine), subsumption(machine) {
  restart();
}

void InterleavingSearch::restart() {
  peakStateCount = std::max(peakStateCount, nodes.size());
  nodes = {{machine.initialState(), 0, 0, 0, {}}};
  nodeOfState.clear();
  nodeOfState[nodes.front().state] = 0;
  frontier = {{0}};
  nextSteps.clearCache();
  sorter.clearCache();
  subsumption.clear();
  graph.clear();
  if (machine.hasRefined)
    statesExamined = statesWithIdenticalThreads = 0;
  machine.restart();
  hasLearnedNewAccess = needsRestart = false;
  statistics = {};
}

void InterleavingSearch::restartAfterRefinement() {
  // Keep the stubborn sets: the steps now track more numbers, but access the same places as before.
  isComplete = false;
  fault = race = deadlock = stuckThread = std::nullopt;
  restart();
}

bool InterleavingSearch::isOver() const {
  bool isExact = machine.precision == Precision::Exact;
  bool isOpen = (checksFaults && !fault) || (checksRaces && !race) || (checksDeadlocks && !deadlock) ||
                (checksStuckThreads && !deadlock && !stuckThread);
  return isComplete || exceededLimit != Budget::Limit::None ||
         (isExact ? !isOpen && !machine.options.wantsCoverage : !isOpen || machine.gap);
}

bool InterleavingSearch::canContinue() {
  meter.spend(std::exchange(machine.instructionsRun, 0) * tuning::WorkPerSearchedInstruction);
  if (machine.store.isFull() || !meter.budget.allowsStates(nodes.size()))
    meter.stop(Budget::Limit::Memory);
  exceededLimit = meter.limit();
  return !isOver() && meter.spent() < pauseAtWork &&
         !(machine.options.workAfterFinding == 0 && (fault || race || deadlock || machine.gap));
}

void InterleavingSearch::chargeStepWork() {
  meter.count(tuning::WorkPerThreadStep * (nextSteps.uncachedStepCount() + 1) +
              tuning::WorkPerExaminedThread * nextSteps.threadCount());
}

/// Records the races of a state. An exact search builds a counterexample for the first race, and lists only the
/// accesses of later ones.
void InterleavingSearch::recordRaces(ArrayRef<NextSteps::Race> found, function_ref<std::vector<ScheduledStep>()> path) {
  for (const NextSteps::Race &one : found) {
    if (machine.precision != Precision::Exact)
      race.emplace();
    else if (!races.add(one))
      continue;
    else if (Finding finding = describeRace(machine, sources, path(), one); race)
      race->run.otherRaces.push_back(std::move(finding.run.race));
    else
      race = std::move(finding);
  }
}

/// Computes the steps of a state, and records its violations. Returns false if the search must restart, because earlier
/// steps ran past an access that is now known to race, or were too abstract.
bool InterleavingSearch::examineState(Word state, ThreadId first, function_ref<std::vector<ScheduledStep>()> path) {
  ++statesExamined;
  if (machine.isSymmetric) {
    meter.count(tuning::WorkPerSortedThread * machine.places.maxThreadId());
    threadHashes = sorter.threadHashesIn(state);
    identicalThreadsBefore = countIdenticalThreadsBefore(threadHashes);
    statesWithIdenticalThreads += any_of(llvm::seq<ThreadId>(identicalThreadsBefore.size()), [&](ThreadId thread) {
      return identicalThreadsBefore[thread] && machine.isAlive(state, thread);
    });
  }
  machine.identicalThreadsBefore = identicalThreadsBefore;
  nextSteps.compute(state, first, identicalThreadsBefore);
  chargeStepWork();
  if ((needsRestart = machine.hasRefined))
    return false;
  bool isExact = machine.precision == Precision::Exact;
  for (const Step &step : nextSteps.steps()) {
    hasRunCutByFault |= step.end == Step::End::Stopped && step.stopReason == StopReason::Fault;
    programMayEnd |= step.end == Step::End::Stopped && step.stopReason == StopReason::Exit;
    if (step.fault && !fault)
      fault = isExact ? describeFault(machine, sources, path(), step) : Finding();
  }
  programMayEnd |= nextSteps.steps().empty();
  if ((needsRestart = nextSteps.markRacyPlaces()))
    return false;
  SmallVector<NextSteps::Race> found = nextSteps.races();
  erase_if(found, [&](const NextSteps::Race &one) { return races.isIntended(one); });
  recordRaces(found, path);
  if (!deadlock && nextSteps.isDeadlock())
    deadlock = isExact ? describeDeadlock(machine, sources, path(), nextSteps) : Finding();
  // A violation found with shared loop iterations (StepSharedLoops.cpp) may be spurious, so restart without them.
  if (((fault && checksFaults) || (race && checksRaces) || (deadlock && checksDeadlocks) || machine.gap) &&
      machine.stopSharingIterations()) {
    machine.gap.reset();
    needsRestart = true;
    return false;
  }
  // With sleeper subsumption, a sleeping thread represents an awake one too, but may fail where the awake one would
  // not. So restart without the subsumption.
  if (fault && machine.stopSleeperSubsumption()) {
    needsRestart = true;
    return false;
  }
  if (watcher)
    watcher->onStateExamined(state, nextSteps, found);
  hasLearnedNewAccess |= stubbornSets.learnAccesses(nextSteps);
  return true;
}

Word InterleavingSearch::canonicalState(Word state) {
  if (!machine.isSymmetric)
    return state;
  meter.count(tuning::WorkPerSortedThread * machine.places.maxThreadId());
  return sorter.sortThreads(state);
}

static bool onlyTakesLock(const Step &step, const Places &places) {
  return step.awaitedLock != None && !step.joinsAnySymmetricThread &&
         all_of(step.accesses, [&](const PlaceAccess &used) {
           bool isAtomic = used.modes & (AtomicRead | AtomicWrite);
           return !(used.modes & (PlainRead | PlainWrite | BookkeepingWrite)) &&
                  (!isAtomic || (places[used.place].isLibraryInternal &&
                                 places[used.place].object == places[step.awaitedLock].object));
         });
}

/// Runs the next steps of a thread. Returns them if all have a successor and none fails, and otherwise returns none.
ArrayRef<Step> InterleavingSearch::faultFreeSteps(Word state, ThreadId thread, std::vector<Step> &pool) {
  size_t count = 0;
  do {
    Step &step = count < pool.size() ? pool[count] : pool.emplace_back();
    count++ ? machine.runNextStep(step) : machine.runFirstStep(state, thread, step);
    meter.count(tuning::WorkPerThreadStep);
    if (step.end != Step::End::Completed || step.fault || step.isSpurious)
      return {};
  } while (machine.hasNextStep());
  return machine.hasRefined || machine.gap ? ArrayRef<Step>() : ArrayRef(pool).take_front(count);
}

/// Visits the successor states of a step. With symmetry reduction, the thread keeps running while its steps form a
/// stubborn set by themselves, and the intermediate states are not stored.
///
/// `mayWait` means that the step has decremented a semaphore, from a fully expanded state. If the thread's next step
/// only takes a lock, the two steps are merged into one that waits for both (Lipton, "Reduction: a method of proving
/// properties of parallel programs", 1975).
void InterleavingSearch::forEachMergedSuccessor(const Step &step, size_t position, bool mayWait, size_t length,
                                                MergedSteps trail, function_ref<void(Word, MergedSteps)> visit) {
  trail.hasVisibleEffect |= step.hasVisibleEffect;
  trail.loopFlags |= step.loopFlags;
  Word state = machine.successor(step);
  bool startsOrEnds = step.nextPoints.size() != 1 || !machine.isAlive(state, step.thread);
  if (!machine.isSymmetric || step.thread == 1 || startsOrEnds || length == mergedStepBuffers.size())
    return visit(canonicalState(state), trail);
  for (const PlaceAccess &used : step.accesses)
    if (ThreadId owner = machine.places[used.place].owner; owner && used.modes & (ConflictingWrites | CommutingWrite))
      for (ThreadId changed = owner; changed < std::min<size_t>(owner + 2, stillIdenticalBefore.size()); ++changed)
        stillIdenticalBefore[changed] = 0;
  ArrayRef<Step> next = faultFreeSteps(state, step.thread, mergedStepBuffers[length]);
  for (const Step &one : next)
    hasLearnedNewAccess |= stubbornSets.learnAccesses(one);
  bool waitsForBoth = mayWait && next.size() == 1 && onlyTakesLock(next.front(), machine.places) &&
                      !stubbornSets.mayRaceForLock(next.front());
  if (next.empty() ||
      !(waitsForBoth || stubbornSets.formsStubbornSetAlone(nextSteps, identicalThreadsBefore, position, next)))
    return visit(canonicalState(state), trail);
  for (const Step &one : next)
    forEachMergedSuccessor(one, position, /*mayWait=*/false, length + 1, trail, visit);
}

uint32_t InterleavingSearch::addTransition(uint32_t parent, const Step &step, Step::LoopFlags repeats, Word state,
                                           size_t delays) {
  ++statistics.transitions;
  meter.count(tuning::WorkPerThreadStep);
  auto [entry, isNew] = nodeOfState.try_emplace(state, nodes.size());
  if (isNew && machine.usesSleeperSubsumption())
    entry->second = subsumption.addOrFindSubsumer(entry->second, state, sorter.hashIgnoringSleep(state));
  if (!step.isSpurious || machine.usesSleeperSubsumption())
    graph.addEdge(step, entry->second, repeats);
  if (entry->second < nodes.size())
    return entry->second;
  uint32_t depth = nodes[parent].depth + 1;
  nodes.push_back({entry->first, parent, depth, entry->second, {step.thread, step.variant}});
  statistics.depth = std::max<uint64_t>(statistics.depth, depth);
  // Lower the priority of a long run by extra delays, so that an infinite run cannot starve the others. The first run
  // may go further, since the stubborn sets learn the most from it.
  constexpr uint32_t StatesPerProgressReport = 4096;
  delays += depth >= tuning::MinDepthForExtraDelays && isPowerOf2_32(depth) &&
            !(isInFirstRun && meter.spent() < tuning::WorkBeforeThreadRandomWalks / 3);
  frontier.resize(std::max(frontier.size(), delays + 1));
  frontier[delays].push_back(entry->second);
  if (nodes.size() % StatesPerProgressReport == 0) {
    meter.budget.progress({nodes.size(), statistics.transitions, statistics.depth});
    if (!meter.budget.allows(machine.store.nextAllocationBytes()))
      meter.stop(Budget::Limit::Memory);
  }
  return entry->second;
}

/// Whether `nodeOfState` maps the state of each node to that node.
bool InterleavingSearch::isNodeIndexConsistent() const {
  return all_of(enumerate(nodes), [&](const auto &node) {
    auto entry = nodeOfState.find(node.value().state);
    return entry != nodeOfState.end() && entry->second == node.index();
  });
}

uint32_t InterleavingSearch::provisoTargetOf(uint32_t node) {
  while (nodes[node].provisoTarget != node)
    node = nodes[node].provisoTarget = nodes[nodes[node].provisoTarget].provisoTarget;
  return node;
}

std::vector<ScheduledStep> InterleavingSearch::pathTo(uint32_t node) const {
  std::vector<ScheduledStep> turns;
  for (uint32_t at = node; at != 0; at = nodes[at].parent)
    turns.push_back(nodes[at].stepFromParent);
  std::ranges::reverse(turns);
  return turns;
}

/// Returns true if this node need not be expanded, because the search has since found a state that differs from it only
/// in that more threads sleep on condition variables.
bool InterleavingSearch::isSubsumedBySleepers(uint32_t node) {
  if (uint32_t other = subsumption.subsumerOf(node); other != None) {
    nodes[node].provisoTarget = provisoTargetOf(other);
    graph.addSubsumption(node, other);
  }
  return nodes[node].provisoTarget != node;
}

/// Adds the successors for the threads in `stubborn`. Returns `passedOver` plus the number of threads that moved.
size_t InterleavingSearch::addStubbornSuccessors(uint32_t node, const StubbornSets::StubbornSet &stubborn,
                                                 size_t passedOver) {
  for (unsigned position : stubborn.threads.set_bits()) {
    // Skip a thread that is identical to the previous one, since it leads to the same states.
    if (ThreadId thread = nextSteps.stepsOf(position).front().thread;
        thread < identicalThreadsBefore.size() && identicalThreadsBefore[thread] && stubborn.keyThread != position &&
        stubborn.threads[position - 1])
      continue;
    size_t taken = 0;
    for (const Step &step : nextSteps.stepsOf(position)) {
      if (step.end != Step::End::Completed)
        continue;
      bool mayWait = !stubborn.keyThread && step.counterPlace != None &&
                     step.counterOperation == Step::CounterOperation::SemaphoreWait &&
                     stubbornSets.conflictsOnlyOnSemaphore(nextSteps, position);
      machine.identicalThreadsBefore = stillIdenticalBefore = identicalThreadsBefore;
      forEachMergedSuccessor(step, position, mayWait, 0, {}, [&](Word state, MergedSteps trail) {
        size_t delays = passedOver + (taken++ > 0) + step.isSpurious;
        // With sleeper subsumption, order the frontier only by the number of steps with visible effects. A state is
        // then expanded after the states that subsume it, in which more threads sleep.
        uint32_t next =
            addTransition(node, step, trail.loopFlags, state,
                          machine.usesSleeperSubsumption() && !isInFirstRun ? trail.hasVisibleEffect : delays);
        if (stubborn.keyThread == position && !step.isSpurious && nodes[node].provisoTarget == node)
          nodes[node].provisoTarget = provisoTargetOf(next);
      });
    }
    passedOver += taken > 0;
  }
  return passedOver;
}

void InterleavingSearch::expand(uint32_t node) {
  if (isSubsumedBySleepers(node) ||
      !examineState(nodes[node].state, machine.isSymmetric ? 1 : nodes[node].stepFromParent.thread,
                    [&] { return pathTo(node); }))
    return;
  if (machine.compareSleeperHashes(nodes[node].state, threadHashes) && !hasLearnedNewAccess)
    return restart();
  graph.beginNode(node, nextSteps, /*hasExactChoices=*/!machine.isSymmetric);
  StubbornSets::StubbornSet stubborn = stubbornSets.chooseSmallest(
      nextSteps, machine.precision != Precision::Exact || meter.spent() > tuning::WorkBeforeThreadRandomWalks / 10);
  size_t passedOver = addStubbornSuccessors(node, stubborn, 0);
  // Cycle proviso: if the stubborn steps only lead back to this node, expand the other threads too.
  if (stubborn.keyThread && nodes[node].provisoTarget == node) {
    stubborn.threads.flip();
    addStubbornSuccessors(node, stubborn, passedOver);
  }
  needsRestart = machine.hasRefined;
}

/// Performs one random walk, which always runs the thread with the highest priority. Half of the walks occasionally
/// lower that thread's priority (Burckhardt, Kothari, Musuvathi and Nagarakatte, "A randomized scheduler with
/// probabilistic guarantees of finding bugs", 2010), and the others redraw all priorities instead. With `seeksEnd`, the
/// walk may be long, unless it mostly revisits its own states.
void InterleavingSearch::runRandomWalk(bool seeksEnd) {
  Work began = meter.spent();
  uint64_t length = uint64_t(64) << std::countr_zero(random() | 1U << 12) * 2, stay = uint64_t(1) << random() % 10;
  bool keepsPriorities = random() % 2;
  std::vector<int64_t> priorities;
  std::vector<ScheduledStep> path;
  DenseSet<Word> seen;
  Work until = began + (seeksEnd ? tuning::WorkBeforeThreadRandomWalks
                                 : std::max(began, tuning::WorkBeforeThreadRandomWalks) / 8);
  Word state = nodes.front().state;
  while (path.size() < length + 2 * seen.size() && meter.spent() < until && canContinue() &&
         examineState(state, 1, [&] { return path; })) {
    if (seeksEnd)
      seen.insert(state);
    while (priorities.size() <= machine.places.maxThreadId())
      priorities.push_back(static_cast<int64_t>(random() >> 1));
    const Step *best = nullptr;
    for (const Step &step : nextSteps.steps())
      if (step.end == Step::End::Completed && (!step.isSpurious || random() % 16 == 0) &&
          (!best || priorities[step.thread] > priorities[best->thread] ||
           (step.thread == best->thread && random() % (step.variant + 1) == 0)))
        best = &step;
    if (!best)
      break;
    path.push_back({best->thread, best->variant});
    state = canonicalState(machine.successor(*best));
    if (random() % stay != 0)
      continue;
    priorities[best->thread] = -std::ssize(path);
    if (!keepsPriorities)
      priorities.clear();
  }
  // A walk that has not terminated may be in a cycle that it cannot leave, so look for stuck threads from its last
  // state.
  if (path.size() >= length && checksStuckThreads && !stuckThread && !deadlock && !needsRestart && hasExactGraph())
    findStuckThreadsFrom(state, std::move(path), /*most=*/length);
  randomWalkWork += meter.spent() - began;
}

/// Runs random walks until the stubborn sets learn no new accesses from them. This saves restarts, because a
/// breadth-first search sees the accesses at the end of the program only when it is nearly done.
void InterleavingSearch::learnFromRandomWalks() {
  for (size_t idle = 0;
       idle < tuning::MaxWalksWithoutNewAccess && !needsRestart && meter.limit() == Budget::Limit::None;) {
    hasLearnedNewAccess = false;
    runRandomWalk(/*seeksEnd=*/idle == 0 && machine.usesSleeperSubsumption());
    idle = hasLearnedNewAccess ? 0 : idle + 1;
  }
}

void InterleavingSearch::advance(Work work) {
  for (pauseAtWork = meter.spent() + work; canContinue();) {
    for (; !frontier.empty() && frontier.front().empty(); frontier.pop_front())
      isInFirstRun = false;
    bool isLong = meter.spent() > tuning::WorkBeforeThreadRandomWalks && !machine.isSymmetric,
         isDone = frontier.empty() && !hasLearnedNewAccess;
    if (needsRestart) {
      // Discard what was learned from the outdated steps, and any violation that the coarser abstraction produced.
      if (machine.hasRefined && machine.precision != Precision::Exact)
        fault = race = deadlock = stuckThread = std::nullopt;
      stubbornSets.clear();
      machine.clearSleeperHashes();
      restartAtStateCount = tuning::StatesAtFirstSearchRestart;
      restart();
    } else if (hasLearnedNewAccess && (frontier.empty() || nodes.size() > restartAtStateCount)) {
      restartAtStateCount = std::max(restartAtStateCount, tuning::ThreadSearchGrowthFactor * nodes.size());
      if (learnsFromRandomWalks)
        learnFromRandomWalks();
      // Forget whether the threads that sleep on each condition variable were identical. They may have differed only in
      // runs that the reduced search omits.
      machine.clearSleeperHashes();
      if (!needsRestart)
        restart();
    } else if ((isDone || isLong) && machine.hasSpuriousChoice && !machine.allowsSpuriousSteps &&
               machine.options.allowsSpuriousSteps) {
      machine.allowsSpuriousSteps = true;
      restart();
    } else if (isDone) {
      assert((!hasExpensiveChecks() || isNodeIndexConsistent()) && "each state is stored once, under its number");
      isComplete = true;
      if (decidesStuckGoal() && !deadlock)
        findStuckThreads();
      if (decidesStuckGoal() && watcher)
        findAbandonedThreads();
      break;
    } else if (checksStuckThreads && !stuckThread && !deadlock && hasExactGraph() &&
               meter.spent() > nextStuckCheckAtWork) {
      findStuckThreadsEarly();
      nextStuckCheckAtWork = tuning::ThreadSearchGrowthFactor * meter.spent();
    } else if (isLong &&
               randomWalkWork * tuning::ThreadWalkShareDivisor < meter.spent() - tuning::WorkBeforeThreadRandomWalks) {
      runRandomWalk(/*seeksEnd=*/false);
    } else {
      uint32_t next = frontier.front().back();
      frontier.front().pop_back();
      expand(next);
    }
  }
  statistics.states = isComplete ? nodes.size() : std::max(nodes.size(), peakStateCount);
}

} // namespace tenon::seq::threads
