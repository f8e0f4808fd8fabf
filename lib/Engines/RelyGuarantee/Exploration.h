//===- Exploration.h - The reachable states of a premise ------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H

#include "SymbolicSystem.h"

#include <deque>

namespace tenon::rely {

/// The explicitly enumerated part of a state: the control locations and the running threads. The values of variables
/// are kept in a BDD.
struct ControlState {
  Place locations;
  std::vector<uint32_t> runningCopies; ///< The instances with contracts (ContractCopy) that have started and have not
                                       ///< been joined, in ascending order.

  bool operator<(const ControlState &other) const {
    return locations != other.locations ? locations < other.locations : runningCopies < other.runningCopies;
  }
};

/// A set of steps from one ControlState to another.
struct Edge {
  enum class Kind {
    Start,          ///< The edge into the initial control state, which changes nothing.
    InvariantCheck, ///< The check of an invariant. The edge has no steps, and its `violations` are the forbidden
                    ///< states.
    Program,        ///< A step of the code that is not replaced by a contract.
    Guarantee,      ///< An instance that is replaced by its contract takes any step that its guarantees allow.
    Environment,    ///< The environment takes any step that the checked assumptions allow.
  };
  Kind kind;
  /// The edge's steps are those of `relation` that lead into `allowedTargets`. If both were one diagram, the size of an
  /// invariant after the step would multiply with that of the same invariant before it.
  Bdd relation = {}, allowedTargets = Bdd::constant(true);
  Bdd violations = {};
  /// Further sets of violating steps. To save time, they are intersected with `relation` only for reached states.
  llvm::SmallVector<Bdd, 2> forbiddenStepSets = {};
  const SymbolicStep *programStep = nullptr;
  Bdd listOverflowStates =
      {}; ///< The states in which the edge may lack steps, because these would make a list exceed its encoded length.
};

/// One step on an edge, with a value for each scalar before and after the step.
struct PathStep {
  ControlState from;
  Edge edge;
  Bdd values;
};
/// A path, whose first step is the Start edge.
using Path = std::vector<PathStep>;

/// A roughly breadth-first search of a premise's states. If `stopsAtViolation`, it ends at the first violation;
/// otherwise it skips violating steps.
class Exploration {
public:
  using EdgeGenerator = std::function<std::vector<Edge>(const ControlState &)>;
  Exploration(const SymbolicSystem &symbolic, Context &context, bool mayFail, EdgeGenerator edgesFrom);

  /// Returns a path whose last step is a violation, if there is one. Gives up after more than `most` control states.
  std::optional<Path> run(const ControlState &first, const Bdd &states, const Edge &start, size_t most);
  bool isComplete() const { return queue.empty() && deferredQueue.empty(); }
  /// Returns true if the search has skipped a violation after which the real system continues, which is any violation
  /// but ERROR.
  bool hasSkippedViolation() const { return skippedViolation; }
  Bdd successorsOf(const Bdd &states, const Edge &edge) const;

  struct Node;
  using Entry = std::pair<const ControlState, Node>;
  /// Records that `states` were first reached by `edge` from the states `sourceStates` of the control state `from`.
  struct PredecessorRecord {
    Bdd states, sourceStates;
    const Entry *from;
    const Edge *edge;
  };
  struct Node {
    Bdd reachedStates, frontierStates;
    std::vector<Edge> edges;
    std::vector<PredecessorRecord> predecessorRecords;
  };
  const std::map<ControlState, Node> &controlStates() const { return nodes; }

private:
  Bdd imageOf(const Bdd &steps, const Edge &edge) const;
  void addReachedStates(const ControlState &controlState, PredecessorRecord arrival);
  Path pathTo(const Entry *entry, const Edge &last, const Bdd &steps, const Edge &start) const;

  const SymbolicSystem &symbolicSystem;
  Context &context;
  bool stopsAtViolation;
  bool skippedViolation = false;
  EdgeGenerator edgesFrom;
  Bdd currentStateCube;
  std::map<ControlState, Node> nodes;
  std::deque<Entry *> queue;
  /// Control states that were reached by starting or joining a thread. They wait until `queue` is empty, so that all
  /// their value sets are expanded at once.
  std::deque<Entry *> deferredQueue;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H
