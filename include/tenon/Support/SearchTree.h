//===- tenon/Support/SearchTree.h - The queue of a breadth-first search ---===//

#ifndef TENON_SUPPORT_SEARCHTREE_H
#define TENON_SUPPORT_SEARCHTREE_H

#include "llvm/ADT/DenseSet.h"

#include <algorithm>
#include <vector>

namespace tenon {

/// The states that a search has found, each once, with the step by which it was first reached. Nodes are numbered in
/// the order in which they are found, from the root 0 on, so to expand them in that order is to search breadth first.
template <typename State, typename Step, typename Set = llvm::DenseSet<State>> class SearchTree {
public:
  explicit SearchTree(State root) { add(std::move(root), 0, Step()); }

  size_t size() const { return nodes.size(); }
  /// Returns a copy, because add() moves the nodes.
  State operator[](size_t node) const { return nodes[node].state; }
  /// Adds a state that `step` reaches from the node `parent`, unless the state is already known.
  void add(State state, size_t parent, Step step) {
    if (seen.insert(state).second)
      nodes.push_back({std::move(state), static_cast<uint32_t>(parent), step});
  }
  /// Returns the steps from the root to the node, followed by `rest`.
  std::vector<Step> pathTo(size_t node, std::initializer_list<Step> rest = {}) const {
    std::vector<Step> path;
    for (; node != 0; node = nodes[node].parent)
      path.push_back(nodes[node].step);
    std::reverse(path.begin(), path.end());
    path.insert(path.end(), rest);
    return path;
  }

private:
  struct Node {
    State state;
    uint32_t parent;
    Step step;
  };
  std::vector<Node> nodes;
  Set seen;
};

/// A search tree for the product of two automata, whose states and letters are numbers.
using PairSearchTree = SearchTree<std::pair<uint32_t, uint32_t>, uint32_t>;

} // namespace tenon

#endif // TENON_SUPPORT_SEARCHTREE_H
