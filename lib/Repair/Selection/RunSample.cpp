//===- RunSample.cpp - How far a version is from some passing runs --------===//
//
// An unverified repair ranks last if some thread can no longer perform its sequence of actions from a sampled run.
// Otherwise it is ranked by edit distance: the number of events to insert into or delete from the runs. If fewer than a
// quarter of the random runs pass, they say little about the intended behavior, and the ranking ignores them.
//
//===----------------------------------------------------------------------===//

#include "RunSample.h"

#include "tenon/Support/Tuning.h"

#include <queue>

using namespace llvm;

namespace tenon {

namespace {

using Edge = StateSpace::Edge;
using Event = RunSample::Event;
using Events = RunSample::Events;

class PassingRunSampler {
public:
  PassingRunSampler(const EffectSpace &faulty, PassingCriteria ending, bool isTooLarge)
      : faulty(faulty), space(*faulty.space), passingCriteria(ending) {
    if (std::optional<StateId> count = isTooLarge ? std::nullopt : exploreAllStates(space, FullExplorationWork))
      passingStates = passingStatesOf(graphWithoutEvents(space, *count), ending);
  }

  /// Returns random passing runs in which a thread is preempted after `meanStepsPerTurn` steps on average. Returns none
  /// if most runs fail, since the rest then pass only by luck.
  std::vector<Events> sample(unsigned meanStepsPerTurn) {
    constexpr size_t MaxAttempts = 4 * tuning::SampledPassingRunCount;
    std::vector<Events> runs;
    for (size_t attempt = 0; attempt < MaxAttempts && runs.size() < tuning::SampledPassingRunCount; ++attempt)
      if (Events run = sampleOneRun(meanStepsPerTurn); !run.empty())
        runs.push_back(std::move(run));
    return runs.size() == tuning::SampledPassingRunCount ? runs : std::vector<Events>();
  }

private:
  bool hasFailed(StateId state) {
    if (state != ErrorState && passingStates)
      return !passingStates->test(state);
    return state == ErrorState || space.violatesInvariant(state) ||
           (!passingCriteria.mayDeadlock && space.isDeadlock(state));
  }

  /// Keeps only the preferred steps, if there are any. With probability 1/`times`, keeps all steps instead.
  void filterToPreferredSteps(std::vector<const Edge *> &steps, unsigned times,
                              function_ref<bool(const Edge *)> isPreferred) {
    if (random() % times != 0 && any_of(steps, isPreferred))
      erase_if(steps, std::not_fn(isPreferred));
  }

  /// Returns the events of one random run, or none if it fails.
  Events sampleOneRun(unsigned meanStepsPerTurn) {
    constexpr unsigned MaxSteps = 4 * tuning::MaxEventsPerSampledRun;
    Events run;
    StateId state = 0;
    uint64_t running = 0;
    for (unsigned step = 0; step < MaxSteps && run.size() < tuning::MaxEventsPerSampledRun; ++step) {
      std::vector<const Edge *> steps;
      append_range(steps, make_pointer_range(space.edges(state)));
      if (steps.empty())
        break;
      filterToPreferredSteps(steps, tuning::MaxEventsPerSampledRun, [](const Edge *edge) { return !edge->isCrash; });
      filterToPreferredSteps(steps, meanStepsPerTurn,
                             [&](const Edge *edge) { return (edge->threadMask & running) != 0; });
      const Edge &edge = *steps[random() % steps.size()];
      if (hasFailed(edge.target))
        return {};
      for (LabelId action = faulty.actionOf(edge); LabelId effect : faulty.effectsOf(edge))
        run.push_back({effect, std::exchange(action, LabelTable::Tau), edge.threadMask});
      running = edge.threadMask;
      state = edge.target;
    }
    return run;
  }

  const EffectSpace &faulty;
  StateSpace &space;
  PassingCriteria passingCriteria;
  std::optional<BitVector> passingStates;
  std::mt19937 random;
};

/// Matches a step's `effects`, in any order, against the first events of `next`. Removes the matched effects, and
/// returns their number.
size_t matchEvents(ArrayRef<Event> next, SmallVectorImpl<LabelId> &effects) {
  size_t matched = 0;
  for (; matched < next.size() && is_contained(effects, next[matched].label); ++matched)
    effects.erase(find(effects, next[matched].label));
  return matched;
}

/// Returns how many events must be inserted into or deleted from `run` for the version to do it. The shortest-path
/// search visits only a few states per event, so the result is an upper bound.
unsigned editDistance(const EffectSpace &version, const Events &run) {
  StateSpace &space = *version.space;
  struct Position {
    unsigned editCount;
    size_t remainingEventCount;    ///< The number of events of the run that remain.
    unsigned otherThreadStepCount; ///< A tie-breaker: the steps since the last matched event that do not involve the
                                   ///< next event's thread.
    StateId state;

    auto operator<=>(const Position &) const = default;
  };
  std::priority_queue<Position, std::vector<Position>, std::greater<>> open;
  std::vector<DenseSet<StateId>> seen(run.size() + 1);
  auto isSettled = [&](size_t left, StateId state) {
    return seen[left].size() >= tuning::EditDistanceStatesPerEvent || seen[left].contains(state);
  };
  open.push({0, run.size(), 0, 0});
  while (open.top().remainingEventCount > 0) {
    auto [edits, left, detours, state] = open.top();
    open.pop();
    if (isSettled(left, state))
      continue;
    seen[left].insert(state);
    const Event &next = run[run.size() - left];
    open.push({edits + 1, left - 1, detours, state});
    for (const Edge &edge : space.edges(state)) {
      ++space.work;
      if (edge.target == ErrorState)
        continue;
      SmallVector<LabelId, 4> extra = version.effectsOf(edge);
      size_t matched = matchEvents(ArrayRef(run).take_back(left), extra);
      unsigned further = matched > 0 ? 0 : detours + unsigned(!(edge.threadMask & next.threadMask));
      if ((matched > 0 || !edge.isCrash) && !isSettled(left - matched, edge.target))
        open.push({edits + static_cast<unsigned>(extra.size()), left - matched, further, edge.target});
    }
  }
  return open.top().editCount;
}

/// Returns true if no run of the version starts with `actions`, when only the edges that `counts` selects are visible.
/// Returns false if the work runs out.
bool lacksActionSequence(const EffectSpace &version, ArrayRef<LabelId> actions, function_ref<bool(const Edge &)> counts,
                         uint64_t maxWork) {
  StateSpace &space = *version.space;
  using Position = std::pair<size_t, StateId>; // The number of matched actions, and a state. The furthest comes first.
  std::priority_queue<Position> open;
  DenseSet<Position> seen;
  for (open.emplace(0, 0); !open.empty();) {
    auto [done, state] = open.top();
    open.pop();
    if (done == actions.size() || space.work > maxWork)
      return false;
    for (const Edge &edge : space.edges(state)) {
      ++space.work;
      bool isSeen = counts(edge);
      if (edge.target == ErrorState || (isSeen && version.actionOf(edge) != actions[done]))
        continue;
      if (Position next{done + size_t(isSeen), edge.target}; seen.insert(next).second)
        open.push(next);
    }
  }
  return true;
}

std::vector<LabelId> actionsIn(const Events &run, uint64_t threads) {
  std::vector<LabelId> actions;
  for (const Event &event : run)
    if (event.action != LabelTable::Tau && (event.threadMask & threads))
      actions.push_back(event.action);
  return actions;
}

} // namespace

RunSample::RunSample(const EffectSpace &faulty, PassingCriteria ending, bool isTooLarge)
    : threads(faulty.space->threadNames) {
  PassingRunSampler walker(faulty, ending, isTooLarge);
  fewSwitchRuns = walker.sample(tuning::MeanStepsPerSampledTurn);
  anySwitchRuns = walker.sample(1);
  for (const Events &run : concat<Events>(fewSwitchRuns, anySwitchRuns))
    for (const Event &event : run)
      if (event.action != LabelTable::Tau)
        threadsOfAction[event.action] |= event.threadMask;
}

RunDistance RunSample::runDistanceOf(const EffectSpace &version) const {
  StateSpace &space = *version.space;
  std::map<Events, unsigned> distances;
  std::vector<const Events *> changed;
  unsigned sum = 0;
  for (const Events &run : fewSwitchRuns) {
    auto [entry, isNew] = distances.try_emplace(run);
    if (isNew)
      entry->second = editDistance(version, run);
    if (isNew && entry->second > 0)
      changed.push_back(&run);
    sum += entry->second;
  }
  // Round the mean down, since the sample is too small for fractions to be meaningful.
  RunDistance runDistance{false, sum / fewSwitchRuns.size()};
  if (space.threadNames != threads)
    return runDistance;
  uint64_t maxWork = space.work + tuning::MaxActionSequenceWork;
  for (size_t number = 0; number < threads.size() && !runDistance.changesThreadBehavior; ++number) {
    uint64_t thread = uint64_t(1) << number;
    auto isOwn = [&](const Edge &edge) {
      return (edge.threadMask & thread & threadsOfAction.lookup(version.actionOf(edge))) != 0;
    };
    runDistance.changesThreadBehavior = any_of(changed, [&](const Events *run) {
      return lacksActionSequence(version, actionsIn(*run, thread), isOwn, maxWork);
    });
  }
  return runDistance;
}

size_t RunSample::countLostInterleavings(const EffectSpace &version) const {
  StateSpace &space = *version.space;
  auto isKnown = [&](const Edge &edge) {
    return (edge.threadMask & threadsOfAction.lookup(version.actionOf(edge))) != 0;
  };
  return count_if(anySwitchRuns, [&](const Events &run) {
    return lacksActionSequence(version, actionsIn(run, UINT64_MAX), isKnown,
                               space.work + tuning::MaxActionSequenceWork / 4);
  });
}

} // namespace tenon
