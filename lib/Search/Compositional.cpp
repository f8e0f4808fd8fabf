//===- Compositional.cpp - Verdicts by compositional minimization ---------===//
//
// The last two groups are searched. What is found there is a run of hidden labels; it says for each part which labels
// it has to do and how it has to end, and a run of the part is searched in turn, down to the components.
//
//===----------------------------------------------------------------------===//

#include "CompositionalReducer.h"

#include "llvm/ADT/STLExtras.h"

#include <algorithm>

namespace tenon {

using namespace detail;

namespace {

/// What a run of a group must be like.
struct RunGoal {
  enum class Ending {
    Any,
    Stable, ///< No silent step is possible, and no label but those in `offers`.
    Error,
    InState, ///< In `state` of the group's LTS.
  };
  /// Done from first to last, hidden ones between them. The divergence mark stands for at least one hidden step.
  std::vector<Action> labels;
  Ending ending = Ending::Any;
  std::vector<Action> offers; ///< Ascending.
  StateId state = 0;
};

/// A step of some components.
struct Event {
  Action action;
  llvm::SmallVector<std::pair<uint32_t, StateId>, 2> targets; ///< The components that move, and where to.
};

/// A step of a group's two parts, or of a component.
struct Move {
  Action action = TauAction;
  bool left = false, right = false;
  StateId toLeft = 0, toRight = 0;
  bool toError() const { return toLeft == ErrorState || toRight == ErrorState; }
};

class RunFinder {
public:
  RunFinder(const CommonAlphabet &labels, const Budget &limits)
      : states(labels.network().components.size()), common(labels), budget(limits) {}

  /// A run of the components of a group, or nothing if there is none. Whether the budget has run out: limit().
  std::optional<std::vector<Event>> find(const Group &group, const RunGoal &goal);
  Budget::Limit limit() const { return reached; }
  uint64_t stateCount() const { return visited; }

  std::vector<StateId> states; ///< Of the components. Runs begin here, and those that preserve cycles move them on.

private:
  struct Run {
    std::vector<Move> moves;
    StateId left = 0, right = 0;
  };
  struct Node {
    StateId left, right;
    uint32_t position, parent;
    Move move;
  };
  template <typename Expand> std::optional<Run> search(const Group &group, const RunGoal &goal, Expand expand);
  std::pair<StateId, StateId> startOf(const Group &group) const {
    auto stateOf = [&](const Group &part) {
      return part.stateOf.empty() ? Lts::initial() : part.stateOf.at(std::apply(pairOf, startOf(part)));
    };
    return group.component ? std::pair(states[*group.component], StateId(0))
                           : std::pair(stateOf(*group.left), stateOf(*group.right));
  }
  template <typename Expand>
  bool isStable(const Node &node, const llvm::BitVector &hidden, const RunGoal &goal, Expand expand) const;
  std::vector<Event> eventsOf(uint32_t component, const Run &run) const;
  RunGoal goalOfPart(const Group &part, const Run &run, const RunGoal &goal, bool isLeft) const;
  std::vector<Event> interleaved(const Run &run, const std::vector<Event> &left, const std::vector<Event> &right) const;

  const CommonAlphabet &common;
  const Budget &budget;
  Budget::Limit reached = Budget::Limit::None;
  uint64_t visited = 0;
};

template <typename Expand>
bool RunFinder::isStable(const Node &node, const llvm::BitVector &hidden, const RunGoal &goal, Expand expand) const {
  bool stable = true;
  expand(node.left, node.right, [&](const Move &move) {
    stable &= move.action != TauAction && move.action != common.divergenceMark() && !hidden[move.action] &&
              llvm::binary_search(goal.offers, move.action);
  });
  return stable;
}

/// Breadth first over states and how many labels of the goal have been done.
template <typename Expand>
std::optional<RunFinder::Run> RunFinder::search(const Group &group, const RunGoal &goal, Expand expand) {
  constexpr size_t CheckInterval = 4096;
  using Ending = RunGoal::Ending;
  const llvm::BitVector &hidden = group.hidden;
  auto [startLeft, startRight] = startOf(group);
  std::vector<Node> nodes{{startLeft, startRight, 0, 0, {}}};
  llvm::DenseMap<std::pair<uint64_t, uint32_t>, bool> seen;
  seen[{pairOf(startLeft, startRight), 0}] = true;
  auto pathTo = [&](size_t at) {
    Run run;
    run.left = nodes[at].left;
    run.right = nodes[at].right;
    for (; at != 0; at = nodes[at].parent)
      run.moves.push_back(nodes[at].move);
    std::reverse(run.moves.begin(), run.moves.end());
    return run;
  };
  for (size_t next = 0; next < nodes.size(); ++next, ++visited) {
    if (next % CheckInterval == CheckInterval - 1) {
      reached = budget.spend(400 * CheckInterval);
      if (reached != Budget::Limit::None)
        return std::nullopt;
    }
    Node node = nodes[next];
    bool isDone = node.position == goal.labels.size();
    if (isDone && (goal.ending == Ending::Any ||
                   (goal.ending == Ending::InState && group.stateOf.at(pairOf(node.left, node.right)) == goal.state) ||
                   (goal.ending == Ending::Stable && isStable(node, hidden, goal, expand))))
      return pathTo(next);
    std::optional<Move> intoError;
    expand(node.left, node.right, [&](const Move &move) {
      uint32_t position = node.position;
      if (move.action == common.endMark())
        return;
      if (move.action != TauAction && !hidden[move.action]) {
        if (isDone || goal.labels[position] != move.action)
          return;
        ++position;
      } else if (!isDone && goal.labels[position] == common.divergenceMark() &&
                 (move.action != TauAction || group.component)) {
        ++position;
      }
      if (move.toError()) {
        // The other part has its way as soon as the whole is in ERROR.
        if ((goal.ending == Ending::Any || goal.ending == Ending::Error) && position == goal.labels.size() &&
            !intoError)
          intoError = move;
        return;
      }
      if (seen.try_emplace({pairOf(move.toLeft, move.toRight), position}, true).second)
        nodes.push_back({move.toLeft, move.toRight, position, static_cast<uint32_t>(next), move});
    });
    if (intoError) {
      Run run = pathTo(next);
      run.moves.push_back(*intoError);
      run.left = intoError->toLeft;
      run.right = intoError->toRight;
      return run;
    }
  }
  return std::nullopt;
}

std::optional<std::vector<Event>> RunFinder::find(const Group &group, const RunGoal &goal) {
  if (group.component) {
    Lts lts = common.component(*group.component);
    std::optional<Run> run = search(group, goal, [&](StateId s, StateId, auto visit) {
      for (const Transition &t : lts.successors(s))
        visit(Move{t.action, true, false, t.target, 0});
    });
    if (!run)
      return std::nullopt;
    if (!group.stateOf.empty())
      states[*group.component] = run->left;
    return eventsOf(*group.component, *run);
  }
  const Group &left = *group.left, &right = *group.right;
  llvm::BitVector shared = sharedLabels(left, right, common.markCount());
  std::optional<Run> run = search(group, goal, [&](StateId l, StateId r, auto visit) {
    expandPair(left.lts, right.lts, shared, l, r,
               [&](Action action, bool leftMoves, bool rightMoves, StateId toLeft, StateId toRight) {
                 visit(Move{action, leftMoves, rightMoves, toLeft, toRight});
               });
  });
  if (!run)
    return std::nullopt;
  std::optional<std::vector<Event>> leftEvents = find(left, goalOfPart(left, *run, goal, true));
  if (!leftEvents)
    return std::nullopt;
  std::optional<std::vector<Event>> rightEvents = find(right, goalOfPart(right, *run, goal, false));
  if (!rightEvents)
    return std::nullopt;
  return interleaved(*run, *leftEvents, *rightEvents);
}

RunGoal RunFinder::goalOfPart(const Group &part, const Run &run, const RunGoal &goal, bool isLeft) const {
  RunGoal result;
  for (const Move &move : run.moves)
    if (move.action != TauAction && (isLeft ? move.left : move.right))
      result.labels.push_back(move.action);
  StateId last = isLeft ? run.left : run.right;
  if (last == ErrorState) {
    result.ending = RunGoal::Ending::Error;
  } else if (goal.ending == RunGoal::Ending::InState) {
    result.ending = goal.ending;
    result.state = last;
  } else if (goal.ending == RunGoal::Ending::Stable) {
    result.ending = RunGoal::Ending::Stable;
    for (const Transition &t : part.lts.successors(last))
      result.offers.push_back(t.action);
  }
  return result;
}

std::vector<Event> RunFinder::eventsOf(uint32_t component, const Run &run) const {
  std::vector<Event> events;
  for (const Move &move : run.moves)
    events.push_back({move.action, {{component, move.toLeft}}});
  return events;
}

/// Merges the runs of the parts along the run of the group: before each label, what a part does on its own until then.
/// A label of the group is in a part's run, where it may be between labels that are hidden in the part.
std::vector<Event> RunFinder::interleaved(const Run &run, const std::vector<Event> &left,
                                          const std::vector<Event> &right) const {
  std::vector<Event> events;
  auto advance = [&](const std::vector<Event> &from, size_t &next, Action upTo) {
    while (from[next].action != upTo)
      events.push_back(from[next++]);
    return from[next++];
  };
  size_t nextLeft = 0, nextRight = 0;
  for (const Move &move : run.moves) {
    if (move.action == TauAction || move.action == common.divergenceMark())
      continue;
    Event event{move.action, {}};
    if (move.left)
      llvm::append_range(event.targets, advance(left, nextLeft, move.action).targets);
    if (move.right)
      llvm::append_range(event.targets, advance(right, nextRight, move.action).targets);
    events.push_back(event);
  }
  events.insert(events.end(), left.begin() + nextLeft, left.end());
  events.insert(events.end(), right.begin() + nextRight, right.end());
  return events;
}

SafetySearch::Finding findingOf(const CommonAlphabet &common, const std::vector<Event> &events) {
  SafetySearch::Finding finding;
  const Network &network = common.network();
  for (Event event : events) {
    Step &step = finding.trace.steps.emplace_back();
    if (event.action != TauAction)
      step.visibleLabel = common.label(event.action);
    step.label = network.visible(step.visibleLabel);
    llvm::sort(event.targets);
    for (auto [component, target] : event.targets) {
      step.movers.push_back(component);
      step.targets.push_back(target);
      if (target == ErrorState && !finding.culprit)
        finding.culprit = component;
    }
    if (finding.culprit)
      break;
  }
  return finding;
}

void keepShorter(SafetySearch &result) {
  if (!result.error || !result.deadlock)
    return;
  if (result.deadlock->trace.size() < result.error->trace.size())
    result.error.reset();
  else
    result.deadlock.reset();
}

SafetySearch reduceAndSearch(const CommonAlphabet &common, const SafetyOptions &options, const ReductionGoals &goals,
                             const Budget &budget, CompositionalStatistics *statistics) {
  CompositionalReducer reducer(common, goals, budget);
  reducer.stateLimit = options.maxStates;
  std::shared_ptr<const Group> root = reducer.run();
  SafetySearch result;
  result.limit = reducer.limit();
  RunFinder finder(common, budget);
  auto findTo = [&](RunGoal::Ending ending, std::optional<SafetySearch::Finding> &finding) {
    RunGoal goal;
    goal.ending = ending;
    if (std::optional<std::vector<Event>> events = finder.find(*root, goal))
      finding = findingOf(common, *events);
    if (result.limit == Budget::Limit::None)
      result.limit = finder.limit();
  };
  if (root && reducer.errorPossible())
    findTo(RunGoal::Ending::Error, result.error);
  if (root && reducer.deadlockPossible())
    findTo(RunGoal::Ending::Stable, result.deadlock);
  result.statistics.states = reducer.totalStates + finder.stateCount();
  result.statistics.transitions = reducer.totalTransitions;
  if (statistics)
    *statistics = reducer.statistics;
  return result;
}

/// The cycle is done again and again, until the components are where they have been before.
std::optional<Lasso> liftLasso(const CommonAlphabet &common, const Group &root, const Lasso &run,
                               const Budget &budget) {
  RunFinder finder(common, budget);
  Lasso result;
  std::vector<Step> &steps = result.prefix.steps;
  auto follow = [&](const RunGoal &goal) {
    std::optional<std::vector<Event>> events = finder.find(root, goal);
    assert((events || finder.limit() != Budget::Limit::None) && "bisimilar systems have the same runs");
    if (events)
      llvm::append_range(steps, findingOf(common, *events).trace.steps);
    result.entry = finder.states;
    return events && budget.exceeded() == Budget::Limit::None;
  };
  auto along = [&](llvm::ArrayRef<Step> seen) {
    RunGoal goal{{}, RunGoal::Ending::InState, {}, run.entry.front()};
    for (const Step &step : seen)
      if (step.label != LabelTable::Tau)
        goal.labels.push_back(*common.action(step.visibleLabel));
    return goal;
  };
  if (!follow(along(run.prefix.steps)))
    return std::nullopt;
  if (run.cycle.empty() || run.cycle.front().movers.empty()) {
    result.cycle = run.cycle;
    return follow({{}, RunGoal::Ending::Stable, {common.endMark()}}) ? std::optional(result) : std::nullopt;
  }
  RunGoal round = along(run.cycle);
  if (round.labels.empty())
    round.labels.push_back(common.divergenceMark());
  std::map<std::vector<StateId>, size_t> reachedAfter;
  while (reachedAfter.try_emplace(result.entry, steps.size()).second)
    if (!follow(round))
      return std::nullopt;
  result.cycle = llvm::ArrayRef(steps).drop_front(reachedAfter[result.entry]);
  steps.resize(reachedAfter[result.entry]);
  return result;
}

} // namespace

ProjectedNetwork project(const Network &network, llvm::ArrayRef<LabelId> seen, uint64_t maxStates,
                         const Budget &budget) {
  auto common = std::make_shared<const CommonAlphabet>(network);
  ReductionGoals goals;
  goals.seen.resize(common->markCount());
  llvm::DenseSet<LabelId> wanted(seen.begin(), seen.end());
  for (Action action = 1; action < common->endMark(); ++action)
    goals.seen[action] = wanted.contains(network.visible(common->label(action)));
  CompositionalReducer reducer(*common, goals, budget);
  reducer.stateLimit = maxStates;
  std::shared_ptr<const Group> root = reducer.run();
  ProjectedNetwork result{{}, {}, reducer.limit(), {reducer.totalStates, reducer.totalTransitions}};
  if (!root)
    return result;
  LtsBuilder builder(network.table);
  builder.reserveStates(root->lts.stateCount());
  RestRule rule = network.restRule();
  for (StateId s = 0; s < root->lts.stateCount(); ++s)
    for (const Transition &t : root->lts.successors(s))
      if (t.action != common->endMark())
        builder.add(s, t.action == common->divergenceMark() ? LabelTable::Tau : common->label(t.action), t.target);
      else if (rule.hasIdle())
        builder.setIdle(s);
      else if (rule.canEnd() && root->lts.successors(s).size() == 1)
        builder.setEnd(s);
  result.network.table = network.table;
  result.network.seenAs = network.seenAs;
  result.network.components.push_back(
      {network.name, std::make_shared<const Lts>(builder.build(network.name, LtsBuilder::Keep::All))});
  result.lift = [common, root, &budget](const Lasso &run) { return liftLasso(*common, *root, run, budget); };
  return result;
}

namespace detail {

SafetySearch searchCompositional(const Network &network, const SafetyOptions &options, ReductionGoals goals,
                                 const Budget &budget, CompositionalStatistics *statistics) {
  SafetySearch result = reduceAndSearch(CommonAlphabet(network), options, goals, budget, statistics);
  // The end mark tells of one condition for a rest, so each further one takes a search of its own.
  RestRule rule = network.restRule();
  goals.error = false;
  for (const RestRule::Cover &cover : rule.covers()) {
    if (!goals.deadlock || !rule.isPossible() || result.deadlock || result.limit != Budget::Limit::None)
      break;
    SafetySearch more = reduceAndSearch(CommonAlphabet(network, cover), options, goals, budget, nullptr);
    result.deadlock = std::move(more.deadlock);
    result.limit = more.limit;
    result.statistics.states += more.statistics.states;
    result.statistics.transitions += more.statistics.transitions;
  }
  if (options.stopAtFirst)
    keepShorter(result);
  return result;
}

} // namespace detail

llvm::Expected<SafetySearch> searchCompositional(const Network &network, const SafetyOptions &options,
                                                 const Budget &budget, CompositionalStatistics *statistics) {
  if (network.priority)
    return llvm::createStringError("compositional minimization does not apply to a system with action priority");
  if (network.observer)
    return llvm::createStringError("compositional minimization does not apply to a system that is observed");
  if (network.components.empty()) {
    SafetySearch result;
    if (options.wantDeadlock)
      result.deadlock.emplace();
    return result;
  }
  return detail::searchCompositional(network, options, {options.wantDeadlock, options.wantError, true}, budget,
                                     statistics);
}

} // namespace tenon
