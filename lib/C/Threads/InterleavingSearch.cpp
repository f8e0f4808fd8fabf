//===- InterleavingSearch.cpp - All runs of the threads -------------------===//

#include "InterleavingSearch.h"

using namespace llvm;

namespace tenon::seq::threads {

static constexpr Work WorkOfInstruction = 15, WorkOfStep = 300, WorkOfThread = 100;
/// A search that takes longer gets help from walks, and no longer leaves spurious steps to the end.
static constexpr Work ShortSearch = 300 * WorkPerMillisecond;

InterleavingSearch::InterleavingSearch(Machine &machine, const SourceMgr &sources, const Budget &budget)
    : machine(machine), sources(sources), meter(budget), outlook(machine) {
  restart();
}

void InterleavingSearch::restart() {
  mostStates = std::max(mostStates, nodes.size());
  nodes = {{machine.initialState(), 0, 0, 0, {}}};
  nodeOfState.clear();
  nodeOfState[nodes.front().state] = 0;
  open = {{0}};
  outlook.forget();
  hasLearned = isOutdated = machine.hasIgnored = machine.mayHideFault = machine.hasRefined = false;
  statistics = {};
  if (watcher)
    watcher->restarted();
}

bool InterleavingSearch::isOver() const {
  bool isExact = machine.precision == Precision::Exact;
  bool isOpen = (wantsFault && !fault) || (wantsRace && !race) || (wantsDeadlock && !deadlock);
  return isComplete || limit != Budget::Limit::None ||
         (isExact ? !isOpen && !machine.options.wantsCoverage : !isOpen || machine.gap);
}

bool InterleavingSearch::mayGoOn() {
  meter.spend(std::exchange(machine.instructionsRun, 0) * WorkOfInstruction);
  if (machine.store.isFull() || !meter.budget.allowsStates(nodes.size()))
    meter.stop(Budget::Limit::Memory);
  limit = meter.limit();
  return !isOver() && meter.spent() < pauseAt &&
         !(machine.options.workAfterFinding == 0 && (fault || race || deadlock || machine.gap));
}

/// Looks at a state, and describes what is wrong with it. Returns false if the steps so far have been too long or too
/// vague.
bool InterleavingSearch::examine(Word state, ThreadId first, function_ref<std::vector<Turn>()> path) {
  outlook.look(state, first);
  meter.count(WorkOfStep * (outlook.stepsRun() + 1) + WorkOfThread * outlook.threadCount());
  bool isExact = machine.precision == Precision::Exact;
  for (const Step &step : outlook.steps())
    if (step.fault && !fault)
      fault = isExact ? describeFault(machine, sources, path(), step) : Finding();
  std::optional<Outlook::Race> found;
  isOutdated = machine.hasRefined || outlook.markRaces(found);
  if (isOutdated)
    return false;
  if (found && !race)
    race = isExact ? describeRace(machine, sources, path(), *found) : Finding();
  if (!deadlock && outlook.isDeadlock())
    deadlock = isExact ? describeDeadlock(machine, sources, path(), outlook) : Finding();
  if (watcher)
    watcher->examined(state, outlook, found.has_value());
  hasLearned |= futures.learn(outlook);
  return true;
}

uint32_t InterleavingSearch::add(uint32_t parent, const Step &step, size_t delays) {
  ++statistics.transitions;
  meter.count(WorkOfStep);
  auto [entry, isNew] = nodeOfState.try_emplace(machine.successor(step), nodes.size());
  if (watcher)
    watcher->moved(nodes[parent].state, step, entry->first);
  if (!isNew)
    return entry->second;
  uint32_t depth = nodes[parent].depth + 1;
  nodes.push_back({entry->first, parent, depth, entry->second, {step.thread, step.variant}});
  statistics.depth = std::max<uint64_t>(statistics.depth, depth);
  // A run without end must not keep all others waiting. The first one may be longer, since it teaches the most.
  constexpr uint32_t LongRun = 256, StatesOfReport = 4096;
  delays += depth >= LongRun && isPowerOf2_32(depth) && !(isFirstRun && meter.spent() < ShortSearch / 3);
  open.resize(std::max(open.size(), delays + 1));
  open[delays].push_back(entry->second);
  if (nodes.size() % StatesOfReport == 0) {
    meter.budget.progress({nodes.size(), statistics.transitions, statistics.depth});
    if (!meter.budget.allows(machine.store.nextGrowth()))
      meter.stop(Budget::Limit::Memory);
  }
  return entry->second;
}

uint32_t InterleavingSearch::escapeOf(uint32_t node) {
  while (nodes[node].escape != node)
    node = nodes[node].escape = nodes[nodes[node].escape].escape;
  return node;
}

void InterleavingSearch::expand(uint32_t node) {
  auto path = [&] {
    std::vector<Turn> turns;
    for (uint32_t at = node; at != 0; at = nodes[at].parent)
      turns.push_back(nodes[at].turn);
    std::ranges::reverse(turns);
    return turns;
  };
  if (!examine(nodes[node].state, nodes[node].turn.thread, path))
    return;
  Futures::Stubborn stubborn =
      futures.choose(outlook, machine.precision != Precision::Exact || meter.spent() > ShortSearch / 10);
  size_t passedOver = 0;
  auto takeSteps = [&] {
    for (unsigned position : stubborn.threads.set_bits()) {
      size_t taken = 0;
      for (const Step &step : outlook.stepsOf(position)) {
        if (step.end != Step::End::Moves)
          continue;
        uint32_t next = add(node, step, passedOver + (taken++ > 0) + step.isSpurious);
        if (stubborn.key == position && nodes[node].escape == node)
          nodes[node].escape = escapeOf(next);
      }
      passedOver += taken > 0;
    }
  };
  takeSteps();
  // If the stubborn steps only lead back here, the other threads would be ignored for ever.
  if (stubborn.key && nodes[node].escape == node) {
    stubborn.threads.flip();
    takeSteps();
  }
}

/// Half of the walks run the thread with the highest priority, and lower that now and then (Burckhardt, Kothari,
/// Musuvathi and Nagarakatte, "A randomized scheduler with probabilistic guarantees of finding bugs", 2010). The others
/// then draw all priorities anew.
void InterleavingSearch::walk() {
  Work began = meter.spent();
  uint64_t length = uint64_t(64) << std::countr_zero(random() | 1U << 12) * 2, stay = uint64_t(1) << random() % 10;
  bool keepsPriorities = random() % 2;
  std::vector<int64_t> priorities;
  std::vector<Turn> path;
  for (Word state = nodes.front().state; path.size() < length && meter.spent() < began + began / 8 && mayGoOn() &&
                                         examine(state, 1, [&] { return path; });) {
    while (priorities.size() <= machine.places.lastThread())
      priorities.push_back(static_cast<int64_t>(random() >> 1));
    const Step *best = nullptr;
    for (const Step &step : outlook.steps())
      if (step.end == Step::End::Moves && (!step.isSpurious || random() % 16 == 0) &&
          (!best || priorities[step.thread] > priorities[best->thread] ||
           (step.thread == best->thread && random() % (step.variant + 1) == 0)))
        best = &step;
    if (!best)
      break;
    path.push_back({best->thread, best->variant});
    state = machine.successor(*best);
    if (random() % stay != 0)
      continue;
    priorities[best->thread] = -std::ssize(path);
    if (!keepsPriorities)
      priorities.clear();
  }
  walked += meter.spent() - began;
}

void InterleavingSearch::advance(Work work) {
  constexpr size_t Growth = 4, ShareOfWalks = 6;
  for (pauseAt = meter.spent() + work; mayGoOn();) {
    for (; !open.empty() && open.front().empty(); open.pop_front())
      isFirstRun = false;
    bool isLong = meter.spent() > ShortSearch, isDone = open.empty() && !hasLearned;
    if (isOutdated) {
      // What has been learned of the old steps would only stand in the way, and so would a violation that was not real.
      if (machine.hasRefined)
        fault = race = deadlock = std::nullopt;
      futures = {};
      restart();
    } else if (hasLearned && (open.empty() || nodes.size() > restartAt)) {
      restartAt = std::max(restartAt, Growth * nodes.size());
      restart();
    } else if ((isDone || isLong) && machine.couldBeSpurious && !machine.allowsSpurious &&
               machine.options.hasSpurious) {
      machine.allowsSpurious = true;
      restart();
    } else if (isDone) {
      isComplete = true;
      break;
    } else if (isLong && walked * ShareOfWalks < meter.spent() - ShortSearch) {
      walk();
    } else {
      uint32_t next = open.front().back();
      open.front().pop_back();
      expand(next);
    }
  }
  statistics.states = isComplete ? nodes.size() : std::max(nodes.size(), mostStates);
}

} // namespace tenon::seq::threads
