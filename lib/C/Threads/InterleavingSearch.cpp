//===- InterleavingSearch.cpp - The search of all interleavings -----------===//

#include "InterleavingSearch.h"

#include "tenon/Support/ExpensiveChecks.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon::seq::threads {

static constexpr Work WorkOfInstruction = 15, WorkOfStep = 300, WorkOfThread = 100;
static constexpr Work WorkOfSorting = 250;
static constexpr Work ShortSearch = 300 * WorkPerMillisecond;

InterleavingSearch::InterleavingSearch(StepMachine &machine, const SourceMgr &sources, const Budget &budget)
    : learnsByWalks(machine.isSymmetric), races(machine, sources), machine(machine), sources(sources), meter(budget),
      nextSteps(machine), stubbornSets(machine), sorter(machine), subsumption(machine) {
  restart();
}

void InterleavingSearch::restart() {
  mostStates = std::max(mostStates, nodes.size());
  nodes = {{machine.initialState(), 0, 0, 0, {}}};
  nodeOfState.clear();
  nodeOfState[nodes.front().state] = 0;
  frontier = {{0}};
  nextSteps.forget();
  sorter.forget();
  subsumption.clear();
  graph.clear();
  if (machine.hasRefined)
    examinedStates = statesWithTwins = 0;
  machine.restart();
  hasLearned = needsRestart = false;
  statistics = {};
}

void InterleavingSearch::reopen() {
  // Keep the stubborn sets: the steps now track more numbers, but access the same places as before.
  isComplete = false;
  fault = race = deadlock = stuck = std::nullopt;
  restart();
}

bool InterleavingSearch::isOver() const {
  bool isExact = machine.precision == Precision::Exact;
  bool isOpen = (wantsFault && !fault) || (wantsRace && !race) || (wantsDeadlock && !deadlock) ||
                (wantsStuck && !deadlock && !stuck);
  return isComplete || limit != Budget::Limit::None ||
         (isExact ? !isOpen && !machine.options.wantsCoverage : !isOpen || machine.gap);
}

bool InterleavingSearch::canContinue() {
  meter.spend(std::exchange(machine.instructionsRun, 0) * WorkOfInstruction);
  if (machine.store.isFull() || !meter.budget.allowsStates(nodes.size()))
    meter.stop(Budget::Limit::Memory);
  limit = meter.limit();
  return !isOver() && meter.spent() < pauseAt &&
         !(machine.options.workAfterFinding == 0 && (fault || race || deadlock || machine.gap));
}

void InterleavingSearch::chargeStepWork() {
  meter.count(WorkOfStep * (nextSteps.executedSteps() + 1) + WorkOfThread * nextSteps.threadCount());
}

/// Records the races of a state. An exact search builds a counterexample for the first race, and lists only the
/// accesses of later ones.
void InterleavingSearch::noteRaces(ArrayRef<NextSteps::Race> found, function_ref<std::vector<ScheduledStep>()> path) {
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

/// Computes the steps of a state, and records its violations. Returns false if the search must restart, because earlier steps ran past an access that is now known to race, or were too abstract.
bool InterleavingSearch::examine(Word state, ThreadId first, function_ref<std::vector<ScheduledStep>()> path) {
  ++examinedStates;
  if (machine.isSymmetric) {
    meter.count(WorkOfSorting * machine.places.lastThread());
    kinds = sorter.kindsIn(state);
    twins = twinsAmong(kinds);
    statesWithTwins += any_of(llvm::seq<ThreadId>(twins.size()),
                              [&](ThreadId thread) { return twins[thread] && machine.isAlive(state, thread); });
  }
  machine.twins = twins;
  nextSteps.look(state, first, twins);
  chargeStepWork();
  if ((needsRestart = machine.hasRefined))
    return false;
  bool isExact = machine.precision == Precision::Exact;
  for (const Step &step : nextSteps.steps()) {
    isCutOff |= step.end == Step::End::Stops && step.stop == Stop::Fault;
    mayEnd |= step.end == Step::End::Stops && step.stop == Stop::Exit;
    if (step.fault && !fault)
      fault = isExact ? describeFault(machine, sources, path(), step) : Finding();
  }
  mayEnd |= nextSteps.steps().empty();
  if ((needsRestart = nextSteps.markRaces()))
    return false;
  SmallVector<NextSteps::Race> found = nextSteps.races();
  erase_if(found, [&](const NextSteps::Race &one) { return races.isIntended(one); });
  noteRaces(found, path);
  if (!deadlock && nextSteps.isDeadlock())
    deadlock = isExact ? describeDeadlock(machine, sources, path(), nextSteps) : Finding();
  // A violation found with shared loop iterations (StepSharedLoops.cpp) may be spurious, so restart without them.
  if (((fault && wantsFault) || (race && wantsRace) || (deadlock && wantsDeadlock) || machine.gap) &&
      machine.stopSharingIterations()) {
    machine.gap.reset();
    needsRestart = true;
    return false;
  }
  // With sleeper subsumption, a sleeping thread represents an awake one too, but may fail where the awake one would not. So restart without the subsumption.
  if (fault && machine.stopPreferringSleepers()) {
    needsRestart = true;
    return false;
  }
  if (watcher)
    watcher->onStateExamined(state, nextSteps, found);
  hasLearned |= stubbornSets.learn(nextSteps);
  return true;
}

Word InterleavingSearch::canonical(Word state) {
  if (!machine.isSymmetric)
    return state;
  meter.count(WorkOfSorting * machine.places.lastThread());
  return sorter.sorted(state);
}

static bool onlyTakesLock(const Step &step, const Places &places) {
  return step.awaitedLock != None && !step.joinsAnySymmetric && all_of(step.uses, [&](const Use &used) {
           bool isAtomic = used.modes & (AtomicRead | AtomicWrite);
           return !(used.modes & (PlainRead | PlainWrite | QuietWrite)) &&
                  (!isAtomic ||
                   (places[used.place].isHidden && places[used.place].object == places[step.awaitedLock].object));
         });
}

/// Runs the next steps of a thread. Returns them if all have a successor and none fails, and otherwise returns none.
ArrayRef<Step> InterleavingSearch::faultFreeSteps(Word state, ThreadId thread, std::vector<Step> &pool) {
  size_t count = 0;
  do {
    Step &step = count < pool.size() ? pool[count] : pool.emplace_back();
    count++ ? machine.runNext(step) : machine.runFirst(state, thread, step);
    meter.count(WorkOfStep);
    if (step.end != Step::End::Moves || step.fault || step.isSpurious)
      return {};
  } while (machine.hasNext());
  return machine.hasRefined || machine.gap ? ArrayRef<Step>() : ArrayRef(pool).take_front(count);
}

/// Visits the successor states of a step. With symmetry reduction, the thread keeps running while its steps form a
/// stubborn set by themselves, and the intermediate states are not stored.
///
/// `mayWait` means that the step has decremented a semaphore, from a fully expanded state. If the thread's next step only takes a lock, the two steps are merged into one that waits for both (Lipton, "Reduction: a method of proving properties of parallel programs", 1975).
void InterleavingSearch::follow(const Step &step, size_t position, bool mayWait, size_t length, MergedSteps trail,
                                function_ref<void(Word, MergedSteps)> visit) {
  trail.hasEffect |= step.hasEffect;
  trail.repeats |= step.repeats;
  Word state = machine.successor(step);
  bool startsOrEnds = step.nextPoints.size() != 1 || !machine.isAlive(state, step.thread);
  if (!machine.isSymmetric || step.thread == 1 || startsOrEnds || length == stepsAhead.size())
    return visit(canonical(state), trail);
  for (const Use &used : step.uses)
    if (ThreadId owner = machine.places[used.place].owner; owner && used.modes & (Writes | Commutes))
      for (ThreadId changed = owner; changed < std::min<size_t>(owner + 2, twinsAhead.size()); ++changed)
        twinsAhead[changed] = 0;
  ArrayRef<Step> next = faultFreeSteps(state, step.thread, stepsAhead[length]);
  for (const Step &one : next)
    hasLearned |= stubbornSets.learn(one);
  bool waitsForBoth = mayWait && next.size() == 1 && onlyTakesLock(next.front(), machine.places) &&
                      !stubbornSets.mayRaceForLock(next.front());
  if (next.empty() || !(waitsForBoth || stubbornSets.isStubbornAlone(nextSteps, twins, position, next)))
    return visit(canonical(state), trail);
  for (const Step &one : next)
    follow(one, position, /*mayWait=*/false, length + 1, trail, visit);
}

uint32_t InterleavingSearch::add(uint32_t parent, const Step &step, Step::Repeats repeats, Word state, size_t delays) {
  ++statistics.transitions;
  meter.count(WorkOfStep);
  auto [entry, isNew] = nodeOfState.try_emplace(state, nodes.size());
  if (isNew && machine.prefersSleepers())
    entry->second = subsumption.add(entry->second, state, sorter.hashIfAwake(state));
  if (!step.isSpurious || machine.prefersSleepers())
    graph.add(step, entry->second, repeats);
  if (entry->second < nodes.size())
    return entry->second;
  uint32_t depth = nodes[parent].depth + 1;
  nodes.push_back({entry->first, parent, depth, entry->second, {step.thread, step.variant}});
  statistics.depth = std::max<uint64_t>(statistics.depth, depth);
  // Lower the priority of a long run by extra delays, so that an infinite run cannot starve the others. The first run may go further, since the stubborn sets learn the most from it.
  constexpr uint32_t LongRun = 256, StatesOfReport = 4096;
  delays += depth >= LongRun && isPowerOf2_32(depth) && !(isInFirstRun && meter.spent() < ShortSearch / 3);
  frontier.resize(std::max(frontier.size(), delays + 1));
  frontier[delays].push_back(entry->second);
  if (nodes.size() % StatesOfReport == 0) {
    meter.budget.progress({nodes.size(), statistics.transitions, statistics.depth});
    if (!meter.budget.allows(machine.store.nextGrowth()))
      meter.stop(Budget::Limit::Memory);
  }
  return entry->second;
}

/// Whether `nodeOfState` maps the state of each node to that node.
bool InterleavingSearch::findsAllNodes() const {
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
    turns.push_back(nodes[at].turn);
  std::ranges::reverse(turns);
  return turns;
}

/// Returns true if this node need not be expanded, because the search has since found a state that differs from it only in that more threads sleep on condition variables.
bool InterleavingSearch::isSubsumedBySleepers(uint32_t node) {
  if (uint32_t other = subsumption.subsumerOf(node); other != None) {
    nodes[node].provisoTarget = provisoTargetOf(other);
    graph.addSubsumption(node, other);
  }
  return nodes[node].provisoTarget != node;
}

/// Adds the successors for the threads in `stubborn`. Returns `passedOver` plus the number of threads that moved.
size_t InterleavingSearch::takeSteps(uint32_t node, const StubbornSets::StubbornSet &stubborn, size_t passedOver) {
  for (unsigned position : stubborn.threads.set_bits()) {
    // Skip a thread that is identical to the previous one, since it leads to the same states.
    if (ThreadId thread = nextSteps.stepsOf(position).front().thread;
        thread < twins.size() && twins[thread] && stubborn.key != position && stubborn.threads[position - 1])
      continue;
    size_t taken = 0;
    for (const Step &step : nextSteps.stepsOf(position)) {
      if (step.end != Step::End::Moves)
        continue;
      bool mayWait = !stubborn.key && step.counter != None && step.counting == Step::Counting::Waits &&
                     stubbornSets.conflictsOnlyOnSemaphore(nextSteps, position);
      machine.twins = twinsAhead = twins;
      follow(step, position, mayWait, 0, {}, [&](Word state, MergedSteps trail) {
        size_t delays = passedOver + (taken++ > 0) + step.isSpurious;
        // With sleeper subsumption, order the frontier only by the number of steps with visible effects. A state is then expanded after the states that subsume it, in which more threads sleep.
        uint32_t next = add(node, step, trail.repeats, state,
                            machine.prefersSleepers() && !isInFirstRun ? trail.hasEffect : delays);
        if (stubborn.key == position && !step.isSpurious && nodes[node].provisoTarget == node)
          nodes[node].provisoTarget = provisoTargetOf(next);
      });
    }
    passedOver += taken > 0;
  }
  return passedOver;
}

void InterleavingSearch::expand(uint32_t node) {
  if (isSubsumedBySleepers(node) ||
      !examine(nodes[node].state, machine.isSymmetric ? 1 : nodes[node].turn.thread, [&] { return pathTo(node); }))
    return;
  if (machine.noteKinds(nodes[node].state, kinds) && !hasLearned)
    return restart();
  graph.beginNode(node, nextSteps, /*hasExactChoices=*/!machine.isSymmetric);
  StubbornSets::StubbornSet stubborn =
      stubbornSets.choose(nextSteps, machine.precision != Precision::Exact || meter.spent() > ShortSearch / 10);
  size_t passedOver = takeSteps(node, stubborn, 0);
  // Cycle proviso: if the stubborn steps only lead back to this node, expand the other threads too.
  if (stubborn.key && nodes[node].provisoTarget == node) {
    stubborn.threads.flip();
    takeSteps(node, stubborn, passedOver);
  }
  needsRestart = machine.hasRefined;
}

/// Performs one random walk, which always runs the thread with the highest priority. Half of the walks occasionally lower that thread's priority (Burckhardt, Kothari, Musuvathi and Nagarakatte, "A randomized scheduler with probabilistic guarantees of finding bugs", 2010), and the others redraw all priorities instead. With `seeksEnd`, the walk may be long, unless it mostly revisits its own states.
void InterleavingSearch::walk(bool seeksEnd) {
  Work began = meter.spent();
  uint64_t length = uint64_t(64) << std::countr_zero(random() | 1U << 12) * 2, stay = uint64_t(1) << random() % 10;
  bool keepsPriorities = random() % 2;
  std::vector<int64_t> priorities;
  std::vector<ScheduledStep> path;
  DenseSet<Word> seen;
  Work until = began + (seeksEnd ? ShortSearch : std::max(began, ShortSearch) / 8);
  Word state = nodes.front().state;
  while (path.size() < length + 2 * seen.size() && meter.spent() < until && canContinue() &&
         examine(state, 1, [&] { return path; })) {
    if (seeksEnd)
      seen.insert(state);
    while (priorities.size() <= machine.places.lastThread())
      priorities.push_back(static_cast<int64_t>(random() >> 1));
    const Step *best = nullptr;
    for (const Step &step : nextSteps.steps())
      if (step.end == Step::End::Moves && (!step.isSpurious || random() % 16 == 0) &&
          (!best || priorities[step.thread] > priorities[best->thread] ||
           (step.thread == best->thread && random() % (step.variant + 1) == 0)))
        best = &step;
    if (!best)
      break;
    path.push_back({best->thread, best->variant});
    state = canonical(machine.successor(*best));
    if (random() % stay != 0)
      continue;
    priorities[best->thread] = -std::ssize(path);
    if (!keepsPriorities)
      priorities.clear();
  }
  // A walk that has not terminated may be in a cycle that it cannot leave, so look for stuck threads from its last state.
  if (path.size() >= length && wantsStuck && !stuck && !deadlock && !needsRestart && hasExactGraph())
    findStuckAfter(state, std::move(path), /*most=*/length);
  workOfWalks += meter.spent() - began;
}

/// Runs random walks until the stubborn sets learn no new accesses from them. This saves restarts, because a breadth-first search sees the accesses at the end of the program only when it is nearly done.
void InterleavingSearch::learnByWalks() {
  constexpr size_t IdleWalks = 8;
  for (size_t idle = 0; idle < IdleWalks && !needsRestart && meter.limit() == Budget::Limit::None;) {
    hasLearned = false;
    walk(/*seeksEnd=*/idle == 0 && machine.prefersSleepers());
    idle = hasLearned ? 0 : idle + 1;
  }
}

void InterleavingSearch::advance(Work work) {
  constexpr size_t Growth = 4, ShareOfWalks = 6;
  for (pauseAt = meter.spent() + work; canContinue();) {
    for (; !frontier.empty() && frontier.front().empty(); frontier.pop_front())
      isInFirstRun = false;
    bool isLong = meter.spent() > ShortSearch && !machine.isSymmetric, isDone = frontier.empty() && !hasLearned;
    if (needsRestart) {
      // Discard what was learned from the outdated steps, and any violation that the coarser abstraction produced.
      if (machine.hasRefined && machine.precision != Precision::Exact)
        fault = race = deadlock = stuck = std::nullopt;
      stubbornSets.clear();
      machine.forgetKinds();
      restartAt = FirstRestart;
      restart();
    } else if (hasLearned && (frontier.empty() || nodes.size() > restartAt)) {
      restartAt = std::max(restartAt, Growth * nodes.size());
      if (learnsByWalks)
        learnByWalks();
      // Forget whether the threads that sleep on each condition variable were identical. They may have differed only in runs that the reduced search omits.
      machine.forgetKinds();
      if (!needsRestart)
        restart();
    } else if ((isDone || isLong) && machine.hasSpuriousChoice && !machine.allowsSpurious &&
               machine.options.hasSpurious) {
      machine.allowsSpurious = true;
      restart();
    } else if (isDone) {
      assert((!hasExpensiveChecks() || findsAllNodes()) && "each state is stored once, under its number");
      isComplete = true;
      if (decidesStuck() && !deadlock)
        findStuck();
      if (decidesStuck() && watcher)
        findAbandoned();
      break;
    } else if (wantsStuck && !stuck && !deadlock && hasExactGraph() && meter.spent() > nextTrapCheckAt) {
      findStuckEarly();
      nextTrapCheckAt = Growth * meter.spent();
    } else if (isLong && workOfWalks * ShareOfWalks < meter.spent() - ShortSearch) {
      walk(/*seeksEnd=*/false);
    } else {
      uint32_t next = frontier.front().back();
      frontier.front().pop_back();
      expand(next);
    }
  }
  statistics.states = isComplete ? nodes.size() : std::max(nodes.size(), mostStates);
}

} // namespace tenon::seq::threads
