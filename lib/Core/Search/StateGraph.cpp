//===- StateGraph.cpp - All states of a source ----------------------------===//

#include "tenon/Core/Search/StateGraph.h"

#include "OrderedSearch.h"

using namespace llvm;

namespace tenon {

StateGraph exploreAll(const NextState &source, uint64_t maxStates, unsigned jobs, const Budget &budget) {
  detail::Product product(source);
  StateGraph graph;
  graph.words = product.words();
  detail::StateTable<0> table(product.words(), jobs);
  if (!detail::startTable(table, product.initial(), budget)) {
    graph.limit = Budget::Limit::Memory;
    return graph;
  }
  detail::Frontier frontier;
  std::vector<StateId> numberOf;
  StateId next = 1;
  detail::OrderedSearch<0> search(product, table, budget, jobs, &detail::Expander<0>::expand);
  graph.limit = search.run(frontier, [&](StateId s, ArrayRef<Transition> row, ArrayRef<StateId> fresh) {
    numberOf.resize(frontier.seen.size());
    for (StateId target : fresh)
      numberOf[target] = next++;
    graph.vectors.insert(graph.vectors.end(), table.vector(s), table.vector(s) + graph.words);
    for (const Transition &t : row)
      graph.transitions.push_back({t.action, t.target == ErrorState ? ErrorState : numberOf[t.target]});
    graph.rowStart.push_back(graph.transitions.size());
    return next <= maxStates;
  });
  if (graph.limit == Budget::Limit::None && next > maxStates)
    graph.limit = Budget::Limit::States;
  return graph;
}

} // namespace tenon
