//===- Behavior.cpp - Comparing behavior before and after an edit ---------===//

#include "tenon/Repair/Selection/Behavior.h"

#include "tenon/Support/StrongComponents.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/SCCIterator.h"
#include "llvm/ADT/StringExtras.h"

#include <deque>

using namespace llvm;

namespace tenon {
/// A visited state, in the form that LLVM's SCC iterator needs.
struct SeenState {
  ArrayRef<StateSpace::Edge> edges;
  MutableArrayRef<SeenState *> successors; ///< The successor for each edge. An ignored edge points back to this state.
  uint32_t sccNumber = 0;
  StateId number = 0;
  uint32_t dfsColor = 0; ///< The DFS color in hasBusyLoop(). Each call uses two fresh values.
  bool isQueued = false, isExpanded = false;
};
} // namespace tenon

// NOLINTBEGIN(readability-identifier-naming): LLVM chooses these names.
template <> struct llvm::GraphTraits<tenon::SeenState *> {
  using NodeRef = tenon::SeenState *;
  using ChildIteratorType = NodeRef *;
  static NodeRef getEntryNode(NodeRef node) { return node; }
  static ChildIteratorType child_begin(NodeRef node) { return node->successors.begin(); }
  static ChildIteratorType child_end(NodeRef node) { return node->successors.end(); }
};
// NOLINTEND(readability-identifier-naming)

namespace tenon {
namespace {

class BehaviorSearch {
public:
  BehaviorSearch(StateSpace &space, const DenseSet<LabelId> &avoided) : space(space), avoidedActions(avoided) {}

  Behavior run(uint64_t maxWork, const Budget &budget) {
    uint64_t start = space.work;
    size_t next = 0;
    for (; next < queue.size() && space.work - start <= maxWork &&
           (next % 1024 != 1023 || budget.exceeded() == Budget::Limit::None);
         ++next)
      visit(queue[next]);
    if (hasFoundDeadlock)
      result.deadlock = findBadRun(space, /*isDeadlock=*/true, 0);
    result.isComplete = next == queue.size();
    if (!result.isComplete)
      sampleRandomRuns(std::min(maxWork, ThoroughComparisonWork / 100));
    analyzeSccs();
    if (result.isComplete && !space.isSampled()) {
      for (std::string &variable : space.varyingVariableNames())
        result.varyingVariables.insert(std::move(variable));
    }
    result.unreachedLocationCount = space.unvisitedLocationCount();
    result.participantCountOfAction = space.participantCountOfAction;
    result.isSampled = space.isSampled();
    return std::move(result);
  }

private:
  bool isEdgeIncluded(const StateSpace::Edge &edge) const {
    return edge.target != ErrorState && !avoidedActions.contains(edge.label) && !avoidedActions.contains(edge.action);
  }

  void visit(StateId number) {
    SeenState &state = states[number];
    if (std::exchange(state.isExpanded, true))
      return;
    state.number = number;
    state.edges = space.edges(number);
    state.successors = {arena.Allocate<SeenState *>(state.edges.size()), state.edges.size()};
    hasFoundDeadlock |= state.edges.empty() && space.isDeadlock(number);
    for (auto [edge, next] : zip(state.edges, state.successors)) {
      result.reachesError |= edge.target == ErrorState;
      if (isEdgeIncluded(edge) && edge.target >= states.size())
        states.resize(edge.target + size_t(1));
      next = isEdgeIncluded(edge) ? &states[edge.target] : &state;
      if (!next->isExpanded && !std::exchange(next->isQueued, true))
        queue.push_back(edge.target);
    }
  }

  /// Samples long random runs. They reach deep states, and reveal recurring actions even if a growing counter prevents
  /// cycles.
  void sampleRandomRuns(uint64_t maxWork) {
    auto isAllowed = [&](const StateSpace::Edge &edge) { return isEdgeIncluded(edge); };
    space.sampleRuns(maxWork, tuning::MaxStepsPerBehaviorSample, isAllowed,
                     [&](StateSpace::EdgePath edges, StateId last) {
                       BadRun run{true, {}};
                       DenseMap<LabelId, unsigned> seen;
                       for (const StateSpace::Edge *edge : edges) {
                         visit(edge->target);
                         if (edge->action != LabelTable::Tau && ++seen[run.visibleLabels.emplace_back(edge->action)] >=
                                                                    tuning::MinRepeatsOfRecurringAction)
                           ++result.recurringActions[edge->action];
                       }
                       if (!result.deadlock && space.isDeadlock(last))
                         result.deadlock = run;
                       return true;
                     });
  }

  void analyzeSccs() {
    uint32_t number = 0, terminalSets = 0;
    for (auto component = scc_begin(&states.front()); !component.isAtEnd(); ++component) {
      ++number;
      for (SeenState *state : *component)
        state->sccNumber = number;
      SmallDenseMap<LabelId, uint64_t, 8> inside;
      bool isTerminal = result.isComplete;
      uint64_t quiet = 0, acting = 0;
      for (const SeenState *state : *component)
        for (auto [edge, next] : zip(state->edges, state->successors)) {
          isTerminal &= next->sccNumber == number && edge.target != ErrorState;
          if (isEdgeIncluded(edge) && next->sccNumber == number)
            (edge.isInternalOrCall ? quiet : acting) |= edge.threadMask;
          if (isEdgeIncluded(edge) && edge.action != LabelTable::Tau)
            ++(next->sccNumber == number ? inside[edge.action] : result.possibleActions[edge.action]);
        }
      terminalSets += isTerminal;
      uint64_t halting = isTerminal ? threadsStuckUntilRestart(*component) : 0;
      for (auto [thread, name] : enumerate(space.threadNames)) {
        uint64_t bit = uint64_t(1) << thread;
        if ((quiet & bit & ~space.actionlessThreads) && !result.spinningThreads.contains(name) &&
            hasBusyLoop(*component, bit))
          result.spinningThreads.insert(name);
        if ((halting & bit) ||
            (isTerminal && !(acting & bit) && !result.stuckThreads.contains(name) && makesNoProgress(*component, bit)))
          result.stuckThreads.insert(name);
      }
      for (auto [action, count] : inside) {
        result.possibleActions[action] += count;
        result.recurringActions[action] += count;
        result.persistentActions[action] += isTerminal;
      }
    }
    std::erase_if(result.persistentActions,
                  [&](const auto &entry) { return entry.second < std::max(terminalSets, 1U); });
  }

  /// Returns true if one thread can loop within a strongly connected component by computation, shared accesses and
  /// calls alone. Spurious wakeups do not count, since the thread is then just waiting.
  bool hasBusyLoop(ArrayRef<SeenState *> component, uint64_t thread) {
    uint32_t open = ++lastDfsColor, closed = ++lastDfsColor;
    std::vector<std::pair<SeenState *, size_t>> path;
    for (SeenState *root : component)
      for (path.assign(root->dfsColor != closed, {root, 0}); !path.empty();) {
        auto [state, position] = path.back();
        state->dfsColor = position == state->edges.size() ? closed : open;
        if (position == state->edges.size()) {
          path.pop_back();
          continue;
        }
        ++path.back().second;
        const StateSpace::Edge &edge = state->edges[position];
        SeenState *next = state->successors[position];
        if (!edge.isInternalOrCall || edge.isSpurious || edge.threadMask != thread || !isEdgeIncluded(edge) ||
            next->sccNumber != state->sccNumber)
          continue;
        if (next->dfsColor == open)
          return true;
        if (next->dfsColor != closed)
          path.emplace_back(next, 0);
      }
    return false;
  }

  /// Returns the threads that, in a bottom strongly connected component, keep moving only because they restart: they
  /// are never idle there, and have no cycle without a restart.
  uint64_t threadsStuckUntilRestart(ArrayRef<SeenState *> set) const {
    uint64_t halting = 0;
    for (const SeenState *state : set)
      for (const StateSpace::Edge &edge : state->edges)
        halting |= edge.isCrash && isEdgeIncluded(edge) ? edge.threadMask : 0;
    if (halting == 0)
      return 0;
    DenseMap<const SeenState *, uint32_t> positions;
    for (auto [position, state] : enumerate(set))
      positions[state] = position;
    Components cycles = findComponents(set.size(), [&](uint32_t from, size_t i) -> std::optional<uint32_t> {
      if (i == set[from]->edges.size())
        return std::nullopt;
      return set[from]->edges[i].isCrash ? from : positions.at(set[from]->successors[i]);
    });
    for (auto [position, state] : enumerate(set)) {
      halting &= ~space.endedOrIdleThreads(state->number);
      for (auto [edge, next] : zip(state->edges, state->successors))
        if (!edge.isCrash && cycles.componentOfNode[positions.at(next)] == cycles.componentOfNode[position])
          halting &= ~edge.threadMask;
    }
    return halting;
  }

  /// Returns true if a thread is never idle in a bottom strongly connected component, and never changes shared
  /// variables or the state behind an operation. The caller has checked that the thread has no action there.
  bool makesNoProgress(ArrayRef<SeenState *> set, uint64_t thread) const {
    return !set.front()->edges.empty() && none_of(set, [&](const SeenState *state) {
      return (space.endedOrIdleThreads(state->number) & thread) ||
             any_of(state->edges, [&](const StateSpace::Edge &edge) {
               return edge.threadMask == thread && space.changedProviders(state->number, edge.target) != 0;
             });
    });
  }

  StateSpace &space;
  const DenseSet<LabelId> &avoidedActions;
  uint32_t lastDfsColor = 0;
  std::deque<SeenState> states{1};
  std::vector<StateId> queue{0};
  BumpPtrAllocator arena;
  bool hasFoundDeadlock = false;
  Behavior result;
};

} // namespace

Behavior behaviorOf(StateSpace &space, uint64_t maxWork, const Budget &budget, const DenseSet<LabelId> &avoided) {
  return BehaviorSearch(space, avoided).run(maxWork, budget);
}

/// The states that each of two spaces can be in after the same run.
using StateSets = std::array<std::vector<StateId>, 2>;

/// Returns the successor sets for each visible label. Adds the number of edges visited in the first space to `edges`.
static std::map<LabelId, StateSets> successorsOf(const StateSets &sets, std::array<StateSpace *, 2> spaces,
                                                 size_t &edges) {
  std::map<LabelId, StateSets> next;
  for (size_t side : {0, 1}) {
    std::vector<StateId> states = sets[side];
    closeUnderSilentSteps(*spaces[side], states);
    for (StateId state : states)
      for (const StateSpace::Edge &edge :
           state == ErrorState ? ArrayRef<StateSpace::Edge>() : spaces[side]->edges(state)) {
        edges += side == 0;
        ++spaces[1]->work;
        if (edge.label != LabelTable::Tau && edge.target != ErrorState)
          next[edge.label][side].push_back(edge.target);
      }
  }
  return next;
}

RunCounts compareRuns(StateSpace &before, StateSpace &after, unsigned length) {
  // Only the edges of `before` count toward this limit, so that all versions are compared to the same depth.
  std::map<StateSets, double> level{{{{{0}, {0}}}, 1}};
  RunCounts counts;
  for (size_t edges = 0; length-- > 0 && edges < tuning::MaxEdgesForRunCounts;)
    for (const auto &[sets, runs] : std::exchange(level, {}))
      for (auto &[label, reached] : successorsOf(sets, {&before, &after}, edges)) {
        (reached[0].empty()   ? counts.addedRunCount
         : reached[1].empty() ? counts.lostRunCount
                              : counts.keptRunCount) += runs;
        if (level.size() < tuning::MaxEdgesForRunCounts / 10 || level.contains(reached))
          level[std::move(reached)] += runs;
      }
  return counts;
}

std::optional<RunDifference> shortestDifference(StateSpace &first, StateSpace &second, uint64_t maxWork) {
  struct SearchNode {
    const StateSets *sets;
    size_t parent;
    LabelId label;
  };
  std::set<StateSets> seen{{{{0}, {0}}}};
  std::vector<SearchNode> pairs{{&*seen.begin(), 0, LabelTable::Tau}};
  maxWork += second.work;
  for (size_t at = 0, edges = 0; at < pairs.size() && second.work < maxWork; ++at) {
    // Order the labels by text, since their IDs depend on what was parsed earlier.
    std::map<StringRef, std::pair<LabelId, StateSets>> next;
    for (auto &[label, reached] : successorsOf(*pairs[at].sets, {&first, &second}, edges))
      next[first.labels->text(label)] = {label, std::move(reached)};
    for (auto &[label, reached] : make_second_range(next)) {
      if (reached[0].empty() || reached[1].empty()) {
        RunDifference difference{reached[1].empty(), {label}};
        for (; at != 0; at = pairs[at].parent)
          difference.steps.push_back(pairs[at].label);
        std::ranges::reverse(difference.steps);
        return difference;
      }
      for (std::vector<StateId> &states : reached) {
        llvm::sort(states);
        states.erase(llvm::unique(states), states.end());
      }
      if (auto [entry, isNew] = seen.insert(std::move(reached)); isNew)
        pairs.push_back({&*entry, at, label});
    }
  }
  return std::nullopt;
}

BehaviorChange compare(const Behavior &before, const Behavior &after) {
  // An incomplete search of the edited system may miss a rare action by chance. In that case, count an action as lost
  // only if it was frequent before.
  uint64_t often = after.isComplete ? 1 : 32;
  BehaviorChange change;
  for (LabelId action : make_first_range(before.possibleActions)) {
    auto isGone = [&](auto list) {
      return (before.*list).contains(action) && (before.*list).at(action) >= often && !(after.*list).contains(action);
    };
    if (isGone(&Behavior::possibleActions))
      change.noLongerPossible.push_back(action);
    else if (isGone(&Behavior::recurringActions))
      change.noLongerRecurring.push_back(action);
    else if (after.participantCountOfAction.lookup(action) < before.participantCountOfAction.lookup(action))
      change.actionsWithFewerPartners.push_back(action);
    else if (after.isComplete && !after.deadlock && isGone(&Behavior::persistentActions))
      change.noLongerPersistent.push_back(action);
  }
  if (!before.deadlock)
    change.newDeadlock = after.deadlock;
  change.newlyReachesError = after.reachesError && !before.reachesError;
  change.isExhaustive = before.isComplete && after.isComplete && !before.isSampled && !after.isSampled;
  return change;
}

std::string describeRun(const BadRun &run, const LabelTable &labels) {
  std::vector<StringRef> steps;
  for (LabelId label : run.visibleLabels)
    steps.push_back(labels.plainText(label));
  return describeSteps(std::move(steps));
}

std::string describeSteps(std::vector<StringRef> steps) {
  constexpr ptrdiff_t ShownStepsAtEachEnd = 6;
  if (std::ssize(steps) > 2 * ShownStepsAtEachEnd + 1)
    *steps.erase(steps.begin() + ShownStepsAtEachEnd, steps.end() - ShownStepsAtEachEnd - 1) = "...";
  return steps.empty() ? "no action" : join(steps, ", ");
}

std::vector<std::string> BehaviorChange::describe(const LabelTable &labels) const {
  std::vector<std::string> sentences;
  for (auto [actions, words] :
       {std::pair(&noLongerPossible, "this can no longer happen: "),
        {&noLongerRecurring, "this can no longer happen again and again: "},
        {&actionsWithFewerPartners, "fewer take part in this than before: "},
        {&noLongerPersistent, "after some runs this can never happen again, as it always could: "}})
    if (!actions->empty())
      sentences.push_back(words + describeActions(*actions, labels));
  // An incomplete comparison may have missed the same fault in the earlier version, so use weaker wording.
  std::string novelty = isExhaustive ? "as it could not before" : "which was not seen before";
  if (newDeadlock)
    sentences.push_back("the system can deadlock, " + novelty + ", after " + describeRun(*newDeadlock, labels));
  if (newlyReachesError)
    sentences.push_back("the system can reach ERROR, " + novelty);
  return sentences;
}

} // namespace tenon
