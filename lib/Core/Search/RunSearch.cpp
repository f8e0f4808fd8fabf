//===- RunSearch.cpp - On-the-fly search for accepting runs ---------------===//

#include "tenon/Core/Search/RunSearch.h"

#include "AutomatonProduct.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

namespace {

class AcceptingRunSearch {
public:
  AcceptingRunSearch(const NextState &source, RunAutomaton &judge, const RunSearchOptions &options,
                     const Budget &budget)
      : product(source, judge, options, budget), budget(budget) {}

  RunSearch run();

private:
  using Pair = detail::AutomatonProduct::Pair;
  using Edge = detail::AutomatonProduct::Edge;
  static constexpr AcceptanceMask AllDuties = UINT64_MAX;
  /// The mark of a product state whose SCC is complete. Any other visited product state is marked with its index in
  /// `sccStack` plus 1.
  static constexpr uint32_t Finished = UINT32_MAX;

  struct Frame {
    uint32_t mark, pendingCount;
  };
  /// The root of a strongly connected set on the search path.
  struct Root {
    uint32_t mark;
    AcceptanceMask pendingOnEntry; ///< The acceptance conditions that the edge into this SCC leaves pending.
    AcceptanceMask pendingInside;  ///< The acceptance conditions that all edges within this SCC leave pending.
  };

  bool pollBudget();
  void mergeSccs(uint32_t mark, AcceptanceMask open);
  bool visit(Edge edge);
  void backtrack();
  void search(Pair start);
  bool isInFoundSet(Pair pair) { return product.markOf(pair) != Finished && product.markOf(pair) >= roots.back().mark; }
  bool extendPathTo(std::vector<Edge> &path, function_ref<bool(const Edge &)> isGoal);
  std::vector<StateId> statesOfRun(Pair start);

  detail::AutomatonProduct product;
  const Budget &budget;
  std::vector<Pair> sccStack;
  std::vector<Edge> unexploredEdges;
  std::vector<Frame> frames;
  std::vector<Root> roots;
  AcceptanceMask neglectedDuties =
      AllDuties; ///< The acceptance conditions that all recent steps of the search have left pending.
  SearchStatistics counts;
  bool isFound = false;
};

} // namespace

/// Returns false once a limit is reached. Periodically charges the budget, and lets all threads precompute successor
/// lists, in proportion to the product states visited so far.
bool AcceptingRunSearch::pollBudget() {
  if (!budget.allowsStates(counts.states) || sccStack.size() + 1 == Finished)
    product.limit = Budget::Limit::Memory;
  if (counts.states % tuning::RunSearchPollInterval != 0 || product.limit != Budget::Limit::None)
    return product.limit == Budget::Limit::None;
  detail::NumberedProduct<0> &states = product.states();
  product.limit = states.payUpTo(counts.states, {counts.states, counts.transitions, counts.depth});
  if (product.limit == Budget::Limit::None && has_single_bit(counts.states))
    product.limit = states.storeRows(counts.states * tuning::RunSearchRowsPerVisit, budget.stateLimit());
  size_t stacks = sccStack.size() * sizeof(Pair) + unexploredEdges.size() * sizeof(Edge) +
                  frames.size() * sizeof(Frame) + roots.size() * sizeof(Root);
  if (states.rows().size() != 0 && !budget.allows(stacks + product.bytes()))
    states.dropRows();
  return product.limit == Budget::Limit::None;
}

/// Merges the SCCs on the cycle that an edge to the product state with this mark has closed. `open` has the acceptance
/// conditions that this edge leaves pending.
void AcceptingRunSearch::mergeSccs(uint32_t mark, AcceptanceMask open) {
  for (; roots.back().mark > mark; roots.pop_back())
    open &= roots.back().pendingOnEntry & roots.back().pendingInside;
  roots.back().pendingInside &= open;
  isFound |= roots.back().pendingInside == 0;
}

/// Pushes a new product state and its edges. The edge that best fulfills `neglectedDuties` is tried first, so that the
/// model's threads move in turn. A fixed order would explore all states of the other threads before the last one moves.
bool AcceptingRunSearch::visit(Edge edge) {
  ++counts.states;
  std::optional<ArrayRef<Edge>> edges = pollBudget() ? product.edgesOf(edge.target) : std::nullopt;
  if (!edges)
    return false;
  sccStack.push_back(edge.target);
  auto mark = static_cast<uint32_t>(sccStack.size());
  product.markOf(edge.target) = mark;
  roots.emplace_back() = {mark, edge.pendingDuties, AllDuties};
  AcceptanceMask still = neglectedDuties & edge.pendingDuties;
  neglectedDuties = still == 0 || still == neglectedDuties ? AllDuties : still;
  counts.transitions += edges->size();
  size_t before = unexploredEdges.size(), best = before;
  for (const Edge &next : reverse(*edges)) {
    if (uint32_t known = product.markOf(next.target); known == 0) {
      unexploredEdges.push_back(next);
      product.states().prefetchRow(next.target.state);
      if ((next.pendingDuties & neglectedDuties) <= (unexploredEdges[best].pendingDuties & neglectedDuties))
        best = unexploredEdges.size() - 1;
    } else if (known != Finished) {
      mergeSccs(known, next.pendingDuties);
    }
  }
  if (best + 1 < unexploredEdges.size())
    std::swap(unexploredEdges[best], unexploredEdges.back());
  frames.push_back({mark, static_cast<uint32_t>(unexploredEdges.size() - before)});
  counts.depth = std::max<uint64_t>(counts.depth, frames.size());
  return true;
}

void AcceptingRunSearch::backtrack() {
  uint32_t mark = frames.back().mark;
  frames.pop_back();
  if (roots.back().mark != mark)
    return;
  roots.pop_back();
  for (; sccStack.size() >= mark; sccStack.pop_back())
    product.markOf(sccStack.back()) = Finished;
}

void AcceptingRunSearch::search(Pair start) {
  unexploredEdges.push_back({start, AllDuties});
  frames.push_back({0, 1});
  while (!isFound && (frames.size() > 1 || !unexploredEdges.empty())) {
    if (frames.back().pendingCount == 0) {
      backtrack();
      continue;
    }
    --frames.back().pendingCount;
    Edge edge = unexploredEdges.back();
    unexploredEdges.pop_back();
    uint32_t mark = product.markOf(edge.target);
    if (mark == 0 && !visit(edge))
      return;
    if (mark != 0 && mark != Finished)
      mergeSccs(mark, edge.pendingDuties);
  }
}

/// Extends `path` by a short path whose last edge satisfies `isGoal`. Such an edge must be reachable through the states
/// on `sccStack`, and some unvisited states are tried as shortcuts. Returns false if a limit is reached.
bool AcceptingRunSearch::extendPathTo(std::vector<Edge> &path, function_ref<bool(const Edge &)> isGoal) {
  std::vector<Edge> queue{path.back()};
  DenseMap<uint64_t, uint32_t> parents{{path.back().target.key(), 0}};
  for (size_t next = 0, shortcuts = 0; product.limit == Budget::Limit::None; ++next) {
    // The goal is unreachable only if the system has hit a limit, and now omits successors that it had before.
    if (next == queue.size()) {
      product.limit = Budget::Limit::States;
      break;
    }
    Pair from = queue[next].target;
    if (next % tuning::LassoSearchPollInterval == 0)
      product.limit = budget.exceeded();
    ArrayRef<Edge> edges = product.edgesOf(from).value_or(ArrayRef<Edge>());
    for (const Edge &edge : edges) {
      if (isGoal(edge)) {
        auto known = std::ssize(path);
        path.push_back(edge);
        for (size_t at = next; at != 0; at = parents[queue[at].target.key()])
          path.push_back(queue[at]);
        std::reverse(path.begin() + known, path.end());
        return true;
      }
      uint32_t mark = product.markOf(edge.target);
      if (mark == Finished || (mark == 0 && shortcuts == tuning::MaxLassoShortcutStates) ||
          !parents.try_emplace(edge.target.key(), next).second)
        continue;
      shortcuts += mark == 0;
      queue.push_back(edge);
    }
  }
  return false;
}

/// Returns the states of an accepting lasso. It leads to the accepting SCC, then repeatedly to the nearest edge that
/// fulfills a pending acceptance condition, and finally back to the start of the cycle.
std::vector<StateId> AcceptingRunSearch::statesOfRun(Pair start) {
  std::vector<Edge> path{{start, AllDuties}};
  if (!isInFoundSet(start) && !extendPathTo(path, [&](const Edge &edge) { return isInFoundSet(edge.target); }))
    return {};
  size_t entry = path.size() - 1;
  for (AcceptanceMask open = AllDuties; open != 0;) {
    if (!extendPathTo(path,
                      [&](const Edge &edge) { return (open & ~edge.pendingDuties) != 0 && isInFoundSet(edge.target); }))
      return {};
    for (const Edge &edge : drop_begin(path, entry + 1))
      open &= edge.pendingDuties;
  }
  uint64_t first = path[entry].target.key();
  if (path.back().target.key() != first &&
      !extendPathTo(path, [&](const Edge &edge) { return edge.target.key() == first; }))
    return {};
  std::vector<StateId> states;
  states.reserve(path.size());
  for (const Edge &edge : path)
    states.push_back(edge.target.state);
  return states;
}

RunSearch AcceptingRunSearch::run() {
  std::optional<Pair> start = product.initial();
  if (start)
    search(*start);
  RunSearch result;
  result.reachesError = product.reachesError;
  result.exploredAllStates = product.hasExpandedAll();
  result.statistics = counts;
  result.statistics.storageBytes = product.bytes();
  std::vector<StateId> states = start && isFound ? statesOfRun(*start) : std::vector<StateId>();
  result.limit = product.limit;
  result.isFound = isFound && result.limit == Budget::Limit::None;
  if (result.isFound)
    result.runSubgraph = product.subgraphOf(states);
  return result;
}

RunSearch searchRun(const NextState &source, RunAutomaton &judge, const RunSearchOptions &options,
                    const Budget &budget) {
  return AcceptingRunSearch(source, judge, options, budget).run();
}

} // namespace tenon
