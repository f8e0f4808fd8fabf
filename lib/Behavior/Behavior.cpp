//===- Behavior.cpp - What a change of a system costs ---------------------===//

#include "tenon/Behavior/Behavior.h"

#include "llvm/ADT/SCCIterator.h"
#include "llvm/ADT/StringExtras.h"

#include <deque>
#include <random>

using namespace llvm;

namespace tenon {
/// A state that has been looked at, as LLVM's search for strongly connected components wants it.
struct SeenState {
  ArrayRef<StateSpace::Edge> edges;
  MutableArrayRef<SeenState *> next; ///< For each edge; the state itself for one that does not count.
  uint32_t component = 0;
  bool isQueued = false, isExpanded = false;
};
} // namespace tenon

// NOLINTBEGIN(readability-identifier-naming): LLVM chooses these names.
template <> struct llvm::GraphTraits<tenon::SeenState *> {
  using NodeRef = tenon::SeenState *;
  using ChildIteratorType = NodeRef *;
  static NodeRef getEntryNode(NodeRef node) { return node; }
  static ChildIteratorType child_begin(NodeRef node) { return node->next.begin(); }
  static ChildIteratorType child_end(NodeRef node) { return node->next.end(); }
};
// NOLINTEND(readability-identifier-naming)

namespace tenon {
namespace {

class BehaviorSearch {
public:
  BehaviorSearch(StateSpace &space, const DenseSet<LabelId> &avoided) : space(space), avoided(avoided) {}

  Behavior run(uint64_t maxWork, const Budget &budget) {
    uint64_t start = space.work;
    size_t next = 0;
    for (; next < queue.size() && space.work - start <= maxWork &&
           (next % 1024 != 1023 || budget.exceeded() == Budget::Limit::None);
         ++next)
      visit(queue[next]);
    if (isStuck)
      result.deadlock = findBadRun(space, /*isDeadlock=*/true, 0);
    result.isComplete = next == queue.size();
    if (!result.isComplete)
      walk(std::min(maxWork, ThoroughWork / 100));
    findCycles();
    result.partners = space.partners;
    result.isSampled = space.isSampled;
    return std::move(result);
  }

private:
  bool counts(const StateSpace::Edge &edge) const {
    return edge.target != ErrorState && !avoided.contains(edge.label) && !avoided.contains(edge.action);
  }

  const SeenState &visit(StateId number) {
    SeenState &state = states[number];
    if (std::exchange(state.isExpanded, true))
      return state;
    state.edges = space.edges(number);
    state.next = {arena.Allocate<SeenState *>(state.edges.size()), state.edges.size()};
    if (state.edges.empty() && !isStuck)
      (space.isDeadlock(number) ? isStuck : result.canEnd) = true;
    for (auto [edge, next] : zip(state.edges, state.next)) {
      result.reachesError |= edge.target == ErrorState;
      if (counts(edge) && edge.target >= states.size())
        states.resize(edge.target + size_t(1));
      next = counts(edge) ? &states[edge.target] : &state;
      if (!next->isExpanded && !std::exchange(next->isQueued, true))
        queue.push_back(edge.target);
    }
    return state;
  }

  /// Long runs reach what lies deep, and show what recurs although a counter grows.
  void walk(uint64_t maxWork) {
    constexpr unsigned MaxSteps = 2000, Repeatedly = 8;
    std::minstd_rand random;
    for (uint64_t end = space.work + maxWork; space.work < end;) {
      BadRun run{true, {}};
      DenseMap<LabelId, unsigned> seen;
      StateId state = 0;
      for (unsigned step = 0; step < MaxSteps && ++space.work < end && !visit(state).edges.empty(); ++step) {
        const StateSpace::Edge &edge = states[state].edges[random() % states[state].edges.size()];
        if (!counts(edge))
          break;
        state = edge.target;
        if (edge.action != LabelTable::Tau && ++seen[run.steps.emplace_back(edge.action)] >= Repeatedly)
          ++result.recurring[edge.action];
      }
      if (!result.deadlock && space.isDeadlock(state))
        result.deadlock = run;
    }
  }

  void findCycles() {
    uint32_t number = 0, terminalSets = 0;
    for (auto component = scc_begin(&states.front()); !component.isAtEnd(); ++component) {
      ++number;
      for (SeenState *state : *component)
        state->component = number;
      SmallDenseMap<LabelId, uint64_t, 8> inside;
      bool isTerminal = result.isComplete;
      for (const SeenState *state : *component)
        for (auto [edge, next] : zip(state->edges, state->next)) {
          isTerminal &= next->component == number && edge.target != ErrorState;
          if (counts(edge) && edge.action != LabelTable::Tau)
            ++(next->component == number ? inside[edge.action] : result.possible[edge.action]);
        }
      terminalSets += isTerminal;
      for (auto [action, count] : inside) {
        result.possible[action] += count;
        result.recurring[action] += count;
        result.lasting[action] += isTerminal;
      }
    }
    std::erase_if(result.lasting, [&](const auto &entry) { return entry.second < std::max(terminalSets, 1U); });
  }

  StateSpace &space;
  const DenseSet<LabelId> &avoided;
  std::deque<SeenState> states{1};
  std::vector<StateId> queue{0};
  BumpPtrAllocator arena;
  bool isStuck = false;
  Behavior result;
};

} // namespace

Behavior behaviorOf(StateSpace &space, uint64_t maxWork, const Budget &budget, const DenseSet<LabelId> &avoided) {
  return BehaviorSearch(space, avoided).run(maxWork, budget);
}

RunCounts compareRuns(StateSpace &before, StateSpace &after, unsigned length) {
  constexpr size_t MaxEdges = 10'000;
  using Sets = std::array<std::vector<StateId>, 2>; // Where each can be after a run.
  std::array spaces{&before, &after};
  std::map<Sets, double> level{{{{{0}, {0}}}, 1}};
  RunCounts counts;
  for (size_t edges = 0; length-- > 0 && edges < MaxEdges;)
    for (const auto &[sets, runs] : std::exchange(level, {})) {
      std::map<LabelId, Sets> next;
      for (size_t side : {0, 1}) {
        std::vector<StateId> states = sets[side];
        closeSilently(*spaces[side], states);
        for (StateId state : states)
          for (const StateSpace::Edge &edge : state == ErrorState ? std::nullopt : spaces[side]->edges(state)) {
            edges += side == 0; // The first decides, so that all versions are measured alike.
            ++after.work;
            if (edge.label != LabelTable::Tau && edge.target != ErrorState)
              next[edge.label][side].push_back(edge.target);
          }
      }
      for (auto &[label, reached] : next) {
        (reached[0].empty() ? counts.added : reached[1].empty() ? counts.lost : counts.kept) += runs;
        if (level.size() < MaxEdges / 10 || level.contains(reached))
          level[std::move(reached)] += runs;
      }
    }
  return counts;
}

BehaviorChange compare(const Behavior &before, const Behavior &after) {
  // What was rare may have been missed by chance where not all states were seen.
  uint64_t often = after.isComplete ? 1 : 32;
  BehaviorChange change;
  for (LabelId action : make_first_range(before.possible)) {
    auto isGone = [&](auto list) {
      return (before.*list).contains(action) && (before.*list).at(action) >= often && !(after.*list).contains(action);
    };
    if (isGone(&Behavior::possible))
      change.impossible.push_back(action);
    else if (isGone(&Behavior::recurring))
      change.ceasing.push_back(action);
    else if (after.partners.lookup(action) < before.partners.lookup(action))
      change.abandoned.push_back(action);
    else if (after.isComplete && !after.deadlock && isGone(&Behavior::lasting))
      change.endangered.push_back(action);
  }
  if (!before.deadlock)
    change.deadlock = after.deadlock;
  change.reachesError = after.reachesError && !before.reachesError;
  change.isCertain = before.isComplete && after.isComplete && !before.isSampled && !after.isSampled;
  return change;
}

std::string describeRun(const BadRun &run, const LabelTable &labels) {
  constexpr ptrdiff_t AtEachEnd = 6;
  std::vector<StringRef> steps;
  for (LabelId label : run.steps)
    steps.push_back(labels.text(label).split('#').first);
  if (std::ssize(steps) > 2 * AtEachEnd + 1)
    *steps.erase(steps.begin() + AtEachEnd, steps.end() - AtEachEnd - 1) = "...";
  return steps.empty() ? "no action" : join(steps, ", ");
}

std::vector<std::string> BehaviorChange::describe(const LabelTable &labels) const {
  std::vector<std::string> sentences;
  for (auto [actions, words] : {std::pair(&impossible, "this can no longer happen: "),
                                {&ceasing, "this can no longer happen again and again: "},
                                {&abandoned, "fewer take part in this than before: "},
                                {&endangered, "after some runs this can never happen again, as it always could: "}})
    if (!actions->empty())
      sentences.push_back(words + describeActions(*actions, labels));
  if (deadlock)
    sentences.push_back("the system can deadlock, as it could not before, after " + describeRun(*deadlock, labels));
  if (reachesError)
    sentences.emplace_back("the system can reach ERROR, as it could not before");
  return sentences;
}

} // namespace tenon
