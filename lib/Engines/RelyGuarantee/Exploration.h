//===- Exploration.h - The reachable states of a premise ------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H

#include "SymbolicSystem.h"

#include <deque>

namespace tenon::rely {

/// The explicit part of a state: the control locations and the running copies. The values are a BDD.
struct Situation {
  Place place;
  std::vector<uint32_t> running; ///< The copies that have started and have not been joined, in ascending order.

  bool operator<(const Situation &other) const {
    return place != other.place ? place < other.place : running < other.running;
  }
};

/// A set of steps from one Situation to another.
struct Edge {
  enum class Kind {
    Start,       ///< The edge into the initial situation, which changes nothing.
    Test,        ///< A check of a state. It has no steps, and its faults are the forbidden states.
    Program,     ///< A step of the programs.
    Copy,        ///< A copy does what its guarantees allow.
    Environment, ///< The environment does what the subject's assumptions allow.
  };
  Kind kind;
  /// The edge's steps are those of `relation` that lead into `targets`. If both were one diagram, the size of an
  /// invariant after the step would multiply with that of the same invariant before it.
  Bdd relation = {}, targets = Bdd::of(true);
  Bdd faults = {};
  /// The edge's steps in any of these sets are faults too. They are computed only for reached states.
  llvm::SmallVector<Bdd, 2> forbidden = {};
  const Move *move = nullptr;
  Bdd overflowsList = {}; ///< The states in which the edge may lack steps that make a list too long for its cells.
};

/// One step on an edge, with a value for each cell before and after it.
struct PathStep {
  Situation from;
  Edge edge;
  Bdd values;
};
/// A path, whose first step is the Start edge.
using Path = std::vector<PathStep>;

/// A roughly breadth-first search. If `mayFail`, it ends at the first fault; otherwise it skips faults.
class Exploration {
public:
  using EdgeList = std::function<std::vector<Edge>(const Situation &)>;
  Exploration(const SymbolicSystem &symbolic, Context &context, bool mayFail, EdgeList edgesFrom);

  /// Returns a path whose last step is a fault, if it finds one. Stops after more than `most` situations.
  std::optional<Path> run(const Situation &first, const Bdd &states, const Edge &start, size_t most);
  bool isComplete() const { return queue.empty() && deferred.empty(); }
  /// Returns true if it has skipped a fault after which the real system continues, which is any fault but ERROR.
  bool hasSkippedViolation() const { return skippedViolation; }
  Bdd after(const Bdd &states, const Edge &edge) const;

  struct Node;
  using Entry = std::pair<const Situation, Node>;
  /// Records that `states` were first reached by `edge` from the `sources` of another situation.
  struct Arrival {
    Bdd states, sources;
    const Entry *from;
    const Edge *edge;
  };
  struct Node {
    Bdd reached, pending;
    std::vector<Edge> edges;
    std::vector<Arrival> arrivals;
  };
  const std::map<Situation, Node> &situations() const { return nodes; }

private:
  Bdd imageOf(const Bdd &steps, const Edge &edge) const;
  void arrive(const Situation &situation, Arrival arrival);
  Path pathTo(const Entry *entry, const Edge &last, const Bdd &steps, const Edge &start) const;

  const SymbolicSystem &symbolic;
  Context &context;
  bool mayFail;
  bool skippedViolation = false;
  EdgeList edgesFrom;
  Bdd bitsBefore;
  std::map<Situation, Node> nodes;
  std::deque<Entry *> queue;
  /// Situations that were reached by starting or joining a thread. They wait until `queue` is empty, so that their
  /// states are processed together.
  std::deque<Entry *> deferred;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H
