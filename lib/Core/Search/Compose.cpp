//===- Compose.cpp - Parallel composition ---------------------------------===//

#include "tenon/Core/Search/Compose.h"

#include "tenon/Core/Search/ComposedStates.h"
#include "tenon/Support/Tuning.h"

#include "Explorer.h"
#include "OrderedSearch.h"

#include <deque>

namespace tenon {

using namespace detail;

namespace {

/// Collects the rows. Transitions are kept in pieces, which are given back one by one when the rows are joined, so that
/// at no time there are two copies.
class RowCollector {
public:
  explicit RowCollector(const Product &source) : product(source) {}

  Visit expanded(unsigned, StateId s, const uint64_t *vector, const SuccessorBuffer &successors, size_t first) {
    beginRow(s, vector, successors.size() - first);
    return Visit::Continue;
  }
  void beginRow(StateId s, const uint64_t *vector, size_t length) {
    rowStart.push_back(rowStart.back() + length);
    if (length == 0 && product.isEnd(vector)) {
      ends.push_back(s);
    } else if (product.isIdle(vector)) {
      idle.resize(s);
      idle.push_back(true);
    }
  }
  void transition(unsigned, Action action, StateId target) {
    if (pieces.back().size() == tuning::ComposedTransitionsPerChunk)
      pieces.emplace_back().reserve(tuning::ComposedTransitionsPerChunk);
    pieces.back().push_back({action, target});
  }
  bool levelDone() const { return true; }

  size_t stateCount() const { return rowStart.size() - 1; }
  Lts finish(LtsBuilder::Keep keep = LtsBuilder::Keep::Reachable);

private:
  const Product &product;
  std::vector<size_t> rowStart{0};
  std::deque<std::vector<Transition>> pieces{1};
  std::vector<StateId> ends;
  std::vector<bool> idle;
};

/// Keeps the state vectors, too, and ends where there are too many.
class StateCollector {
public:
  StateCollector(const Product &source, uint64_t limit) : rows(source), product(source), maxStates(limit) {}

  Visit expanded(unsigned worker, StateId s, const uint64_t *vector, const SuccessorBuffer &successors, size_t first) {
    if (rows.stateCount() >= maxStates) {
      isTooLarge = true;
      return Visit::Stop;
    }
    for (size_t component = 0; component < product.network().components.size(); ++component)
      states.push_back(product.componentState(vector, component));
    return rows.expanded(worker, s, vector, successors, first);
  }
  void transition(unsigned worker, Action action, StateId target) { rows.transition(worker, action, target); }
  bool levelDone() const { return true; }

  RowCollector rows;
  std::vector<StateId> states;
  bool isTooLarge = false;

private:
  const Product &product;
  uint64_t maxStates;
};

} // namespace

/// Joins the rows, hides, merges the END states. The numbering stays as explored if neither changes anything.
Lts RowCollector::finish(LtsBuilder::Keep keep) {
  std::vector<Transition> transitions;
  transitions.reserve(rowStart.back());
  for (; !pieces.empty(); pieces.pop_front())
    transitions.insert(transitions.end(), pieces.front().begin(), pieces.front().end());

  const Network &network = product.network();
  Alphabet alphabet = product.alphabet();
  bool isRenumbered = false;
  if (network.hiding || !network.labelOfRenamedRule.empty()) {
    alphabet = network.visibleAlphabet();
    std::vector<Action> newAction(product.alphabet().size() + size_t(1));
    for (Action a = 1; a < newAction.size(); ++a)
      newAction[a] = *alphabet.find(product.visible(a));
    for (Transition &t : transitions)
      t.action = newAction[t.action];
    isRenumbered = true;
  }
  std::optional<StateId> end;
  if (!ends.empty())
    end = ends.front();
  if (ends.size() > 1) {
    std::vector<bool> isEnd(rowStart.size());
    for (StateId s : ends)
      isEnd[s] = true;
    for (Transition &t : transitions)
      if (t.target != ErrorState && isEnd[t.target])
        t.target = *end;
    isRenumbered = true;
  }
  return LtsBuilder::fromRows(network.name, alphabet, std::move(rowStart), std::move(transitions), end,
                              isRenumbered ? keep : LtsBuilder::Keep::All, Lts::initial(), std::move(idle));
}

/// The threads of an Explorer would number the states in another way in each run.
template <unsigned Words>
static Budget::Limit collectInOrder(const Product &product, const Budget &budget, unsigned jobs, RowCollector &rows,
                                    SearchStatistics &statistics) {
  StateTable<Words> table(product.words(), jobs);
  if (!insertInitialState(table, product.initial(), budget))
    return Budget::Limit::Memory;
  Frontier frontier;
  std::vector<StateId> numberOf;
  StateId next = 1;
  OrderedSearch<Words> search(product, table, budget, jobs, &Expander<Words>::expand);
  Budget::Limit limit =
      search.run(frontier, [&](StateId s, llvm::ArrayRef<Transition> row, llvm::ArrayRef<StateId> fresh) {
        numberOf.resize(frontier.seen.size());
        for (StateId target : fresh)
          numberOf[target] = next++;
        rows.beginRow(numberOf[s], table.vector(s), row.size());
        for (const Transition &t : row)
          rows.transition(0, t.action, t.target == ErrorState ? ErrorState : numberOf[t.target]);
        return true;
      });
  statistics = {frontier.foundCount, frontier.transitions, frontier.depth, table.bytes(), table.load()};
  return limit;
}

llvm::Expected<Lts> compose(const Network &network, const Budget &budget, SearchStatistics *statistics, unsigned jobs) {
  Product product(network);
  RowCollector rows(product);
  SearchStatistics counts;
  Budget::Limit limit = Budget::Limit::None;
  if (jobs > 1)
    limit =
        withWords(product, [&](auto words) { return collectInOrder<words()>(product, budget, jobs, rows, counts); });
  else
    withExplorer(product, budget, {}, [&](auto &explorer) {
      limit = explorer.run(rows);
      counts = explorer.statistics();
    });
  if (statistics)
    *statistics = counts;
  if (limit != Budget::Limit::None)
    return llvm::createStringError("composition of '" + network.name + "': " + budget.describe(limit));
  return rows.finish();
}

/// The reachable states in the order in which LtsBuilder numbers them.
static std::vector<StateId> breadthFirst(const Lts &lts) {
  std::vector<StateId> order{Lts::initial()};
  std::vector<bool> isKnown(lts.stateCount());
  isKnown[Lts::initial()] = true;
  for (size_t next = 0; next < order.size(); ++next)
    for (const Transition &t : lts.successors(order[next]))
      if (t.target != ErrorState && !isKnown[t.target]) {
        isKnown[t.target] = true;
        order.push_back(t.target);
      }
  return order;
}

/// With the states numbered anew, in this order.
static Lts inOrder(const Lts &lts, const std::vector<StateId> &order) {
  std::vector<StateId> numberOf(lts.stateCount(), ErrorState);
  for (size_t i = 0; i < order.size(); ++i)
    numberOf[order[i]] = static_cast<StateId>(i);
  std::vector<size_t> rowStart{0};
  std::vector<Transition> transitions;
  std::vector<bool> idle;
  for (StateId s : order) {
    idle.push_back(lts.isIdle(s));
    for (const Transition &t : lts.successors(s))
      transitions.push_back({t.action, t.target == ErrorState ? ErrorState : numberOf[t.target]});
    rowStart.push_back(transitions.size());
  }
  std::optional<StateId> end = lts.end();
  if (end)
    end = numberOf[*end] == ErrorState ? std::nullopt : std::optional(numberOf[*end]);
  return LtsBuilder::fromRows(lts.name(), lts.alphabet(), std::move(rowStart), std::move(transitions), end,
                              LtsBuilder::Keep::All, Lts::initial(), std::move(idle));
}

llvm::Expected<std::optional<ComposedStates>> composeUpTo(const Network &network, uint64_t maxStates,
                                                          const Budget &budget) {
  Product product(network);
  StateCollector collector(product, maxStates);
  Budget::Limit limit = withExplorer(product, budget, {}, [&](auto &explorer) { return explorer.run(collector); });
  if (collector.isTooLarge)
    return std::nullopt;
  if (limit != Budget::Limit::None)
    return llvm::createStringError("composition of '" + network.name + "': " + budget.describe(limit));
  Lts explored = collector.rows.finish(LtsBuilder::Keep::All);
  std::vector<StateId> order = breadthFirst(explored);
  size_t width = network.components.size();
  ComposedStates result{inOrder(explored, order), {}};
  result.componentStates.reserve(order.size() * width);
  for (StateId s : order)
    result.componentStates.insert(result.componentStates.end(), collector.states.begin() + s * width,
                                  collector.states.begin() + (s + 1) * width);
  return result;
}

} // namespace tenon
