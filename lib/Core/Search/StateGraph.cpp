//===- StateGraph.cpp - The explicit state graph of a system --------------===//

#include "tenon/Core/Search/StateGraph.h"

#include "OrderedSearch.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon {

static StateGraph subgraphOfExpandedStates(StateGraph graph) {
  graph.isPartial = true;
  for (Transition &t : graph.transitions)
    if (t.target >= graph.size())
      t.target = ErrorState;
  return graph;
}

StateGraph exploreAll(const NextState &source, uint64_t maxStates, unsigned jobs, const Budget &budget,
                      uint64_t firstPart, function_ref<bool(StateGraph)> isEnough) {
  detail::Product product(source);
  StateGraph graph;
  graph.wordsPerState = product.words();
  detail::StateTable<0> table(product.words(), jobs);
  if (!detail::insertInitialState(table, product.initial(), budget)) {
    graph.limit = Budget::Limit::Memory;
    return graph;
  }
  detail::Frontier frontier;
  std::vector<StateId> numberOf;
  StateId next = 1;
  uint64_t nextPart = firstPart;
  auto record = [&](StateId s, ArrayRef<Transition> row, ArrayRef<StateId> fresh) {
    numberOf.resize(frontier.seen.size());
    for (StateId target : fresh)
      numberOf[target] = next++;
    graph.vectors.insert(graph.vectors.end(), table.vector(s), table.vector(s) + graph.wordsPerState);
    for (const Transition &t : row)
      graph.transitions.push_back({t.action, t.target == ErrorState ? ErrorState : numberOf[t.target]});
    graph.rowStart.push_back(graph.transitions.size());
    return next <= maxStates && next <= nextPart;
  };
  while (graph.limit == Budget::Limit::None && !frontier.queue.empty()) {
    graph.limit =
        detail::OrderedSearch<0>(product, table, budget, jobs, &detail::Expander<0>::expand).run(frontier, record);
    if (graph.limit == Budget::Limit::None &&
        (next > maxStates || (!frontier.queue.empty() && isEnough(subgraphOfExpandedStates(graph)))))
      graph.limit = Budget::Limit::States;
    nextPart = tuning::PartialStateGraphGrowthFactor * next;
  }
  return graph;
}

} // namespace tenon
