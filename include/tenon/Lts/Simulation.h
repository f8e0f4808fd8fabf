//===- tenon/Lts/Simulation.h - Simulation --------------------------------===//
//
// A state q simulates a state p if it answers every move of p by a move with the same label to a state that simulates
// the one p has moved to (Milner, "An algebraic definition of simulation between programs", 1971). ERROR simulates
// ERROR and nothing else, and only END simulates END.
//
// For finite systems, p is simulated by q if and only if q simulates every finite tree that p does (Chaki, Clarke,
// Sinha and Thati, CAV 2005, (1)). A tree that only p does is the evidence that q does not simulate it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LTS_SIMULATION_H
#define TENON_LTS_SIMULATION_H

#include "tenon/Lts/Compose.h"
#include "tenon/Lts/Minimize.h"
#include "tenon/Lts/Tree.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

//===----------------------------------------------------------------------===//
// All states of one system
//===----------------------------------------------------------------------===//

/// The greatest simulation on the states of an LTS: a preorder. Its classes are the states that simulate each other.
class SimulationPreorder {
public:
  const Partition &classes() const { return partition; }
  /// Whether `greater` simulates `less`. ERROR is no state here. O(log n).
  bool simulates(StateId greater, StateId less) const;
  size_t bytes() const { return bits.size() * sizeof(uint64_t); }

private:
  friend class SimulationRefiner;
  bool related(uint32_t less, uint32_t greater) const;

  /// Nodes are blocks of bisimilar states. A node can only be simulated by nodes that offer all it offers; its row has
  /// bits for these alone. Nodes with the same offer are a group.
  struct Candidates {
    uint32_t group;
    uint32_t offset; ///< Where the group's bits begin in the row.
  };
  std::vector<uint32_t> nodeOf;                    ///< By state.
  std::vector<uint32_t> groupOf, rankOf;           ///< By node.
  std::vector<std::vector<Candidates>> candidates; ///< By group, sorted by group.
  std::vector<size_t> rowOf;                       ///< By node: the first word of its row.
  std::vector<uint64_t> bits;
  Partition partition;
};

/// Computes the preorder; tau is an action like others. It first builds the quotient by strong bisimilarity, and then
/// refines a relation on its blocks, following Henzinger, Henzinger and Kopke ("Computing simulations on finite and
/// infinite graphs", FOCS 1995) without counters: where a successor no longer simulates, the others of the same action
/// are looked at. It takes O(b·m·d) time for b blocks and at most d successors of a state and an action, and one bit
/// for each pair of blocks of which one offers all that the other does. It fails if the budget runs out.
llvm::Expected<SimulationPreorder> simulationPreorder(const Lts &lts, const Budget &budget);

/// The smallest LTS that simulates the given one and is simulated by it: one state for each class, without transitions
/// to a state that another one with the same source and label simulates (Bustan and Grumberg, "Simulation-based
/// minimization", 2003). Reachable states only, canonically numbered; the alphabet is unchanged.
llvm::Expected<Lts> minimizedBySimulation(const Lts &lts, const Budget &budget);

//===----------------------------------------------------------------------===//
// One system by another
//===----------------------------------------------------------------------===//

struct SimulationOptions {
  /// Silent steps of the left need no answer, and a label may be answered with silent steps before it (weak
  /// simulation). Otherwise tau is an action like others.
  bool weak = false;
  /// Labels of the left that the right does not have are silent; the right stays where it is. Otherwise it has no
  /// answer.
  bool ignoreForeign = false;
};

/// A tree with its letters spelled: labels, `tau`, and at the end of branches `ERROR` or `END`, for the state itself.
struct SpelledTree {
  TreeDag store;
  TreeId root = TreeDag::Empty;
  std::vector<std::string> letters;
};

/// What a check for simulation has found.
struct SimulationSearch {
  bool simulated = true;
  /// If the simulation fails, this is a tree with short branches that the left can do and the right cannot.
  SpelledTree tree;
  Budget::Limit limit = Budget::Limit::None;
  /// States are pairs: a state of the left with one of the right that may have to simulate it.
  SearchStatistics statistics;
};

/// Whether the initial state of `right` simulates that of `left`, on the fly: the pairs that matter are explored
/// breadth first, with the states of the left as packed vectors, and those that fail are propagated backwards by sweeps
/// over all pairs, which recompute their successors, so that nothing is stored for a transition. Where a few sweeps do
/// not settle it, the moves of the undecided pairs count the answers that they have left.
///
/// The search takes O(m) time for m moves of pairs and their answers. A pair takes 8 bytes for each word of its vector,
/// 5 to 7 in the table and, once any pair has failed, 4 to record how it fails. The total is below 24 bytes for one
/// word and below 64 for up to six. Hard cases take 12 more bytes for each answer of an undecided pair. If that memory
/// is not available, the search sweeps more often instead, at worst once for each pair.
SimulationSearch searchSimulation(const Network &left, const Lts &right, const SimulationOptions &options,
                                  const Budget &budget);
SimulationSearch searchSimulation(const LtsRef &left, const Lts &right, const SimulationOptions &options,
                                  const Budget &budget);

} // namespace tenon

#endif // TENON_LTS_SIMULATION_H
