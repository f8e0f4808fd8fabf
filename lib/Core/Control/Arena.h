//===- Arena.h - A plant as a two-player game -----------------------------===//

#ifndef TENON_LIB_CORE_CONTROL_ARENA_H
#define TENON_LIB_CORE_CONTROL_ARENA_H

#include "tenon/Core/Control/Synthesis.h"
#include "tenon/Core/Search/LazyProduct.h"

#include "llvm/ADT/BitVector.h"
#include "llvm/Support/Allocator.h"

#include <map>

namespace tenon {

/// The game graph. A node is a set of plant states that the controller cannot distinguish, usually a single one. The
/// controller moves at nodes where all actions are controllable. Elsewhere the environment moves, and may ignore the
/// controllable edges. If some state of such a node would wait for the controller, a silent edge leads to a *forced
/// choice*: a controller node with the actions of that state. A player who has to move and cannot, loses.
class Arena {
public:
  using Node = uint32_t;
  static constexpr Node ErrorNode = 0;

  Arena(const ControlProblem &problem, const Budget &budget);

  /// Expands up to `count` more nodes, nearest first, skipping those that are reachable only through `lost` nodes.
  Budget::Limit explore(uint64_t count, const llvm::BitVector &lost);

  Node size() const { return static_cast<Node>(edgesOfNode.size()); }
  llvm::ArrayRef<Transition> edges(Node node) const { return edgesOfNode[node]; }
  /// Returns the edges into a node, reversed: the `target` of each is the node that the edge comes from.
  llvm::ArrayRef<Transition> incoming(Node node) const {
    return {reversedEdges.data() + firstReversedEdge[node], reversedEdges.data() + firstReversedEdge[node + 1]};
  }
  /// Returns true if the player who moves at the node can choose an edge with this action.
  bool ownerCanChoose(Node node, Action action) const {
    return isControllerNode[node] || !isActionControllable[action];
  }
  static bool isEdgeToForcedChoice(Node node, const Transition &edge) {
    return edge.action == TauAction && edge.target != node;
  }
  bool holds(const StateCondition &condition, Node node) const;
  llvm::BitVector nodesSatisfying(const StateCondition &condition) const;
  std::vector<StateId> plantState(Node node) const;
  llvm::ArrayRef<Component> components() const { return network.components; }
  /// Returns the state of a component in the first plant state of the node.
  StateId componentState(Node node, size_t component) const {
    return product.componentState(plantStatesOfNode[node].front(), component);
  }
  const Alphabet &alphabet() const { return product.alphabet(); }

  const ControlProblem &problem;
  Node initial = ErrorNode;
  /// For each node, whether the controller moves there, and whether it is still unexpanded.
  llvm::BitVector isControllerNode, isUnexplored;
  llvm::BitVector isActionControllable;
  SearchStatistics statistics;

private:
  Node addNode(llvm::ArrayRef<StateId> states, bool isDemand);
  Node nodeOf(llvm::ArrayRef<StateId> states);
  void expand(Node node);
  void loadSuccessors(StateId state) { hasEnoughMemory &= product.expand(state, successorBuffer); }
  bool hasSilentCycle(llvm::ArrayRef<StateId> states);
  void reverseEdges();

  const Budget &budget;
  Network network;
  LazyProduct product;
  bool hasTau, hasEnoughMemory = true;
  llvm::BumpPtrAllocator allocator;
  std::vector<llvm::ArrayRef<StateId>> plantStatesOfNode;
  std::vector<llvm::ArrayRef<Transition>> edgesOfNode;
  std::vector<Node> nodeOfState; ///< The node of each single state, or ErrorNode if there is none yet.
  std::map<std::vector<StateId>, Node> nodeOfSet;
  std::vector<Transition> successorBuffer, reversedEdges;
  std::vector<size_t> firstReversedEdge;
};

} // namespace tenon

#endif // TENON_LIB_CORE_CONTROL_ARENA_H
