//===- ComponentSearch.h - Strongly connected components --------*- C++ -*-===//

#ifndef TENON_LIB_CORE_SEARCH_COMPONENTSEARCH_H
#define TENON_LIB_CORE_SEARCH_COMPONENTSEARCH_H

#include "PartialOrder.h"
#include "RowSweeps.h"

#include "tenon/Core/Search/Liveness.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/ArrayRef.h"

namespace tenon::detail {

/// The states seen, with their successors as numbers.
template <unsigned Words> class NumberedProduct {
public:
  NumberedProduct(const Product &source, const Budget &limits, const LivenessOptions &options = {})
      : product(source), budget(limits), expander(source), table(source.words(), options.jobs), buffer(source.words()),
        jobs(options.jobs), stored(jobs) {
    if (options.partialOrder)
      stubborn.emplace(source);
    insertInitialState(table, product.initial(), budget);
  }

  /// Sets successors() to those of a state; false if there is no room for them.
  bool expand(StateId s);
  llvm::ArrayRef<Transition> successors() const { return row; }
  /// The actions of a state, without the look-up of targets.
  template <typename Function> void forEachAction(StateId s, Function function);

  /// Tells the budget that so many states have been expanded in all, of so many that are known.
  Budget::Limit payUpTo(uint64_t expanded, const SearchProgress &progress) {
    // This search jumps about in memory more than one that goes level by level.
    Work due = product.setUpWork() + 2 * product.workOf(expanded, progress.transitions) + buffer.reductionWork;
    Work before = std::exchange(paid, std::max(paid, due));
    budget.progress(progress);
    return budget.spend(paid - before);
  }

  /// Lets stored rows have actions, for a search that expands states several times. They then pay even with one job.
  void storeActions() { stored = StoredRows(jobs, /*withActions=*/true); }
  /// Calls StoredRows::extend() where that pays.
  Budget::Limit storeRows(uint64_t count, uint64_t maxStates);
  /// Gives their memory back for good.
  void dropRows() {
    stored = StoredRows(jobs);
    mayStore = false;
  }
  void prefetchRow(StateId s) {
    if (const StoredRows::Segment *segment = stored.find(s))
      __builtin_prefetch(segment->data + (s - segment->first));
  }
  const StoredRows &rows() const { return stored; }
  /// As expand(), but the actions may be left out unless storeActions() was called.
  bool expandTargets(StateId s);

  /// All numbers given out are less than this. With several jobs they have gaps, and differ from run to run.
  size_t bound() const { return numberBound; }
  StateId size() const { return table.size(); }
  size_t bytes() const { return table.bytes() + stored.bytes(); }
  const uint64_t *vector(StateId s) const { return table.vector(s); }
  /// Of all expansions so far.
  uint64_t transitions() const { return transitionCount; }
  StateId observerState(StateId s) const { return product.observerState(table.vector(s)); }
  Step step(StateId from, Action action, StateId to) const {
    return product.step(table.vector(from), action, table.vector(to));
  }
  std::vector<StateId> componentStates(StateId s) const {
    std::vector<StateId> result(product.network().components.size());
    for (size_t c = 0; c < result.size(); ++c)
      result[c] = product.componentState(table.vector(s), c);
    return result;
  }

private:
  static void generate(const Product &product, std::optional<StubbornSets> &sets, Expander<Words> &all,
                       const uint64_t *vector, SuccessorBuffer &out) {
    size_t first = out.size();
    if (!sets || !sets->expand(vector, /*keepError=*/true, out))
      all.expand(vector, out);
    else if (product.network().observer)
      all.observe(vector, first, out);
  }
  /// Fills the empty buffer.
  size_t generate(const uint64_t *vector) {
    generate(product, stubborn, expander, vector, buffer);
    return buffer.size();
  }

  std::optional<StubbornSets> stubborn;
  const Product &product;
  const Budget &budget;
  Expander<Words> expander;
  StateTable<Words> table;
  SuccessorBuffer buffer;
  unsigned jobs;
  SuccessorLookup lookup;
  std::vector<Transition> row;
  size_t numberBound = 1;
  uint64_t transitionCount = 0;
  StoredRows stored;
  bool mayStore = true;
  Work paid = 0;
};

template <unsigned Words> Budget::Limit NumberedProduct<Words>::storeRows(uint64_t count, uint64_t maxStates) {
  if ((jobs == 1 && !stored.hasActions()) || !mayStore)
    return Budget::Limit::None;
  auto function = [&source = product, sets = stubborn](Expander<Words> &all, const uint64_t *vector,
                                                       SuccessorBuffer &out) mutable {
    generate(source, sets, all, vector, out);
  };
  // Rows that the search may never need are not paid for, so that its work does not depend on the jobs.
  auto pay = [&](const SearchProgress &progress) {
    return count == UINT64_MAX ? payUpTo(stored.size(), progress) : budget.exceeded();
  };
  Budget::Limit limit = stored.extend<Words>(product, table, std::move(function), budget, count, maxStates, pay);
  for (unsigned writer = 0; writer < jobs; ++writer)
    if (size_t found = table.size(writer))
      numberBound = std::max(numberBound, table.state(writer, found - 1) + size_t(1));
  return limit;
}

template <unsigned Words> bool NumberedProduct<Words>::expandTargets(StateId s) {
  const StoredRows::Segment *segment = stored.find(s);
  if (!segment)
    return expand(s);
  row.resize(segment->row(s).size());
  for (auto [t, target] : llvm::zip_first(row, segment->row(s)))
    t.target = target;
  if (const Action *action = stored.hasActions() ? segment->actions(s) : nullptr)
    for (Transition &t : row)
      t.action = *action++;
  return true;
}

template <unsigned Words> bool NumberedProduct<Words>::expand(StateId s) {
  buffer.clear();
  transitionCount += generate(table.vector(s));
  for (Room room; (room = lookup.run(table, 0, budget, buffer, row)) != Room::Enough;)
    if (room == Room::OutOfMemory || !growTable(table, jobs, budget))
      return false;
  for (const Transition &t : row)
    if (t.target != ErrorState)
      numberBound = std::max(numberBound, t.target + size_t(1));
  return true;
}

template <unsigned Words>
template <typename Function>
void NumberedProduct<Words>::forEachAction(StateId s, Function function) {
  buffer.clear();
  generate(table.vector(s));
  for (size_t i = 0; i < buffer.size(); ++i)
    function(buffer.action(i));
}

/// A component, complete or, where the search stops early, a part of one that is strongly connected itself.
struct ComponentView {
  llvm::ArrayRef<StateId> members;
  bool isTerminal = false; ///< Nothing leads out of it, nor to ERROR. Known for complete ones.
  bool hasCycle = false;
  bool isAccepting = false; ///< Some member is.
};

/// Finds the strongly connected components of what is reachable, in an order in which a component comes after all that
/// it leads to. A visitor says what they are good for:
///
///   static constexpr bool StopsEarly
///     whether it may have its answer before all states have been visited;
///   bool prove(RowSweeps &sweeps)
///     whether the sweeps show that there is nothing to find, which ends the search;
///   bool isAccepting(StateId s)
///   bool grown(const ComponentView &part)
///     when a cycle was closed; true stops the search, and the members get tag 1;
///   std::optional<uint32_t> complete(const ComponentView &component)
///     the tag of its members; nullopt stops the search, and the members get tag 1.
template <unsigned Words> class ComponentSearch {
public:
  ComponentSearch(NumberedProduct<Words> &source, const Budget &limits) : states(source), budget(limits) {}

  template <typename Visitor> Budget::Limit run(Visitor &visitor, const LivenessOptions &options);
  /// The tag of a state; 0 if its component was not completed.
  uint32_t tag(StateId s) const { return s < markCount() && (marks[s] & Done) ? marks[s] & ~Done : 0; }
  bool reachesError() const { return error; }
  SearchStatistics statistics() const { return {met, transitions, maxDepth, states.bytes() + markPages.bytes()}; }
  /// Gives back what only the search needs.
  void releaseStacks();

private:
  static constexpr uint32_t Done = uint32_t(1) << 31;
  static constexpr uint32_t Met = Done - 1;
  /// Rows are stored only after so many visits: a small search is fast as it is.
  static constexpr uint64_t StoreFrom = 8 * tuning::SccSearchPollInterval;

  /// A state on the path and how many of its successors wait on the stack of pending ones.
  struct Frame {
    StateId state;
    uint32_t pending;
  };
  /// The path's components: where on the stack of open states each begins.
  struct Root {
    uint32_t position;
    bool accepting, leaves, cyclic;
  };

  size_t markCount() const { return markPages.bytes() / sizeof(uint32_t); }
  bool growMarks();
  template <typename Visitor> Budget::Limit lookAhead(Visitor &visitor, uint64_t maxStates);
  template <typename Visitor> bool visit(StateId s, Visitor &visitor);
  template <typename Visitor> void merge(uint32_t position, Visitor &visitor);
  template <typename Visitor> void finish(Visitor &visitor);
  void stopWith(uint32_t position) {
    for (StateId s : llvm::ArrayRef<StateId>(open).drop_front(position))
      marks[s] = Done | 1;
    stopped = true;
  }
  ComponentView view(const Root &root) const {
    return {llvm::ArrayRef<StateId>(open).drop_front(root.position), !root.leaves, root.cyclic, root.accepting};
  }

  NumberedProduct<Words> &states;
  const Budget &budget;
  /// 0: unknown; Met: pending; position on the stack of open states plus 1; or Done and the tag.
  uint32_t *marks = nullptr;
  PageBuffer markPages;
  std::vector<StateId> open, pending;
  std::vector<Frame> frames;
  std::vector<Root> roots;
  uint64_t transitions = 0, visited = 0, maxDepth = 0;
  uint64_t met = 1; ///< The states with a mark. Those that only stored rows know of do not count.
  bool stopped = false, error = false, hasSwept = false;
};

template <unsigned Words>
template <typename Visitor>
void ComponentSearch<Words>::merge(uint32_t position, Visitor &visitor) {
  while (roots.back().position > position) {
    Root top = roots.back();
    roots.pop_back();
    roots.back().accepting |= top.accepting;
    roots.back().leaves |= top.leaves;
  }
  roots.back().cyclic = true;
  if (visitor.grown(view(roots.back())))
    stopWith(roots.back().position);
}

template <unsigned Words> bool ComponentSearch<Words>::growMarks() {
  size_t bytes = std::max(states.bound(), 2 * markCount()) * sizeof(uint32_t);
  if (bytes > (size_t(1) << 21) && !budget.allows(bytes))
    return false;
  PageBuffer larger(bytes);
  if (!larger)
    return false;
  std::copy_n(marks, markCount(), larger.as<uint32_t>());
  markPages = std::move(larger);
  marks = markPages.as<uint32_t>();
  return true;
}

/// Has rows stored, swept or dropped as is due, and asks the budget. Unless the sweeps end the search, its course is
/// the same with and without rows.
template <unsigned Words>
template <typename Visitor>
Budget::Limit ComponentSearch<Words>::lookAhead(Visitor &visitor, uint64_t maxStates) {
  const StoredRows &rows = states.rows();
  if (visited % StoreFrom == 0 && !hasSwept) {
    Budget::Limit limit =
        states.storeRows(Visitor::StopsEarly ? visited * tuning::SccSearchRowsPerVisit : UINT64_MAX, maxStates);
    if (limit != Budget::Limit::None) {
      met = states.size();
      return limit;
    }
    if (rows.size() == states.size() && states.size() <= maxStates) {
      RowSweeps sweeps(rows, budget);
      hasSwept = true;
      stopped = visitor.prove(sweeps);
    }
    if (stopped) {
      visited = met = rows.size();
      transitions = rows.transitions();
      error = rows.reachesError();
      return Budget::Limit::None;
    }
  }
  // The stacks, the marks and the table must be able to grow before the next call.
  size_t growing = (open.size() + pending.size() + states.size()) * sizeof(StateId) + frames.size() * sizeof(Frame) +
                   roots.size() * sizeof(Root);
  if (rows.size() != 0 && !budget.allows(2 * growing))
    states.dropRows();
  return Budget::Limit::None;
}

/// Expands a new state. What its known successors mean is settled at once; the others wait.
template <unsigned Words> template <typename Visitor> bool ComponentSearch<Words>::visit(StateId s, Visitor &visitor) {
  if (!states.expandTargets(s) || open.size() >= Met - 1 || (markCount() < states.bound() && !growMarks()))
    return false;
  for (const auto &successor : states.successors())
    if (successor.target != ErrorState)
      __builtin_prefetch(marks + successor.target);
  roots.push_back({static_cast<uint32_t>(open.size()), visitor.isAccepting(s), false, false});
  open.push_back(s);
  marks[s] = static_cast<uint32_t>(open.size());
  ++visited;
  llvm::ArrayRef<Transition> row = states.successors();
  transitions += row.size();
  size_t before = pending.size();
  for (size_t i = row.size(); i-- > 0;) {
    StateId target = row[i].target;
    if (target == ErrorState) {
      error = roots.back().leaves = true;
    } else if (marks[target] == 0 || marks[target] == Met) {
      met += std::exchange(marks[target], Met) == 0;
      pending.push_back(target);
      states.prefetchRow(target);
    } else if (marks[target] & Done) {
      roots.back().leaves = true;
    } else if (!stopped) {
      merge(marks[target] - 1, visitor);
    }
  }
  frames.push_back({s, static_cast<uint32_t>(pending.size() - before)});
  // Only the beginning counts, which is searched depth first with any number of jobs.
  if (visited <= StoreFrom)
    maxDepth = std::max<uint64_t>(maxDepth, frames.size());
  return true;
}

/// The state on top of the path has no more successors.
template <unsigned Words> template <typename Visitor> void ComponentSearch<Words>::finish(Visitor &visitor) {
  Root root = roots.back();
  StateId s = frames.back().state;
  frames.pop_back();
  if (marks[s] != root.position + 1)
    return;
  std::optional<uint32_t> tag = visitor.complete(view(root));
  if (!tag)
    return stopWith(root.position);
  for (StateId member : llvm::ArrayRef<StateId>(open).drop_front(root.position))
    marks[member] = Done | *tag;
  open.resize(root.position);
  roots.pop_back();
  if (!roots.empty())
    roots.back().leaves = true;
}

template <unsigned Words>
template <typename Visitor>
Budget::Limit ComponentSearch<Words>::run(Visitor &visitor, const LivenessOptions &options) {
  uint64_t maxStates = options.maxStates != 0 ? options.maxStates : UINT64_MAX;
  if (states.size() == 0 || !visit(Lts::initial(), visitor))
    return Budget::Limit::Memory;
  while (!frames.empty() && !stopped) {
    if (frames.back().pending == 0) {
      finish(visitor);
      continue;
    }
    --frames.back().pending;
    StateId next = pending.back();
    pending.pop_back();
    if (marks[next] & Done) {
      roots.back().leaves = true;
    } else if (marks[next] != Met) {
      merge(marks[next] - 1, visitor);
    } else {
      if (met > maxStates)
        return Budget::Limit::States;
      if (!budget.allowsStates(met))
        return Budget::Limit::Memory;
      if (visited % tuning::SccSearchPollInterval == 0) {
        Budget::Limit limit = states.payUpTo(visited, {met, transitions, frames.size()});
        if (limit == Budget::Limit::None)
          limit = lookAhead(visitor, std::min(maxStates, budget.stateLimit()));
        if (limit != Budget::Limit::None)
          return limit;
      }
      if (!stopped && !visit(next, visitor))
        return Budget::Limit::Memory;
    }
  }
  Budget::Limit limit = states.payUpTo(visited, {met, transitions, maxDepth});
  return limit == Budget::Limit::States ? limit : Budget::Limit::None;
}

template <unsigned Words> void ComponentSearch<Words>::releaseStacks() {
  states.dropRows();
  open = {};
  pending = {};
  frames = {};
  roots = {};
}

/// Breadth-first paths between numbered states: for each state the shortest, and among these least path to it. States
/// with equal traces are handled together, as a group, so that this is true where actions have a choice, too.
template <unsigned Words> class PathSearch {
public:
  PathSearch(NumberedProduct<Words> &source, const Budget &limits) : states(source), budget(limits) {}

  enum class Entry { Visit, Stop };
  /// Visits states from `start` on, which itself counts as reached only where a cycle leads back to it. `enter(s)` is
  /// asked once for each state reached, in the order of their paths; after it, last() is the position of the state.
  template <typename Function> Budget::Limit run(StateId start, Function enter);
  std::vector<bool> allowed; ///< Unless it is empty, paths pass only these states.
  size_t last() const { return order.size() - 1; }
  /// The path to a state visited, or to the one that stopped the search.
  std::vector<Step> pathTo(size_t position);

private:
  static constexpr uint32_t FirstOfGroup = uint32_t(1) << 31;
  struct Node {
    StateId state;
    uint32_t parent; ///< Position, and whether a group begins here.
  };
  struct Edge {
    Action action;
    StateId target;
    uint32_t from;
  };
  bool collectEdges(size_t first, size_t last);

  NumberedProduct<Words> &states;
  const Budget &budget;
  std::vector<Node> order;
  std::vector<bool> seen;
  std::vector<Edge> edges;
};

template <unsigned Words> bool PathSearch<Words>::collectEdges(size_t first, size_t last) {
  edges.clear();
  for (size_t k = first; k < last; ++k) {
    if (!states.expand(order[k].state))
      return false;
    for (const auto &successor : states.successors())
      if (successor.target != ErrorState &&
          (allowed.empty() || (successor.target < allowed.size() && allowed[successor.target])))
        edges.push_back({successor.action, successor.target, static_cast<uint32_t>(k)});
  }
  if (last - first > 1)
    std::stable_sort(edges.begin(), edges.end(), [](const Edge &a, const Edge &b) { return a.action < b.action; });
  return true;
}

template <unsigned Words>
template <typename Function>
Budget::Limit PathSearch<Words>::run(StateId start, Function enter) {
  for (const Node &node : order)
    seen[node.state] = false;
  order.assign(1, {start, FirstOfGroup});
  uint64_t asked = 0;
  for (size_t first = 0, last; first < order.size(); first = last) {
    last = first + 1;
    while (last < order.size() && !(order[last].parent & FirstOfGroup))
      ++last;
    if (first / 4096 >= asked) {
      ++asked;
      if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
        return limit;
    }
    if (!collectEdges(first, last) || order.size() >= FirstOfGroup || !budget.allowsStates(order.size()))
      return Budget::Limit::Memory;
    if (seen.size() < states.bound())
      seen.resize(states.bound() + states.bound() / 2);
    Action groupAction = ~Action(0);
    for (const Edge &edge : edges) {
      if (seen[edge.target])
        continue;
      order.push_back({edge.target, edge.from | (edge.action != groupAction ? FirstOfGroup : 0)});
      if (enter(edge.target) == Entry::Stop)
        return Budget::Limit::None;
      groupAction = edge.action;
      seen[edge.target] = true;
    }
  }
  return Budget::Limit::None;
}

template <unsigned Words> std::vector<Step> PathSearch<Words>::pathTo(size_t position) {
  size_t length = 0; // A long path must not be copied as it grows.
  for (size_t at = position; at != 0; at = order[at].parent & ~FirstOfGroup)
    ++length;
  std::vector<Step> steps;
  steps.reserve(length);
  for (; position != 0; position = order[position].parent & ~FirstOfGroup) {
    StateId from = order[order[position].parent & ~FirstOfGroup].state, to = order[position].state;
    states.expand(from);
    llvm::ArrayRef<Transition> row = states.successors();
    const auto *successor = std::find_if(row.begin(), row.end(), [&](const auto &s) { return s.target == to; });
    steps.push_back(states.step(from, successor->action, to));
  }
  std::reverse(steps.begin(), steps.end());
  return steps;
}

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPONENTSEARCH_H
