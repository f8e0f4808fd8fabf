//===- Exploration.h - The reachable states of a premise ------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H

#include "Scene.h"

#include <deque>

namespace tenon::rely {

/// The part of a state that is no diagram.
struct Situation {
  Place place;
  std::vector<uint32_t> running; ///< The copies that have begun and have not been joined, in ascending order.

  bool operator<(const Situation &other) const {
    return place != other.place ? place < other.place : running < other.running;
  }
};

/// Steps from one situation to another.
struct Edge {
  enum class Kind {
    Start,       ///< It changes nothing, and leads to the initial situation.
    Test,        ///< It only has faults, which are states that must not be reached.
    Program,     ///< A step of the programs.
    Copy,        ///< A copy does what its guarantees allow.
    Environment, ///< The environment does what the subject's assumptions allow.
  };
  Kind kind;
  /// Its steps are those of the relation that lead to `targets`. In one diagram with the relation, an invariant after
  /// the step would be multiplied by the same invariant in the states before it.
  Bdd relation = {}, targets = Bdd::of(true);
  Bdd faults = {};
  /// Its steps among these are faults, too. They are only looked for from the states that are reached.
  llvm::SmallVector<Bdd, 2> forbidden = {};
  const Move *move = nullptr;
  Bdd outgrowsRoom = {}; ///< In these states, it may lack steps after which a list is too long for its cells.
};

/// One step on an edge, with a value for each cell in both rows.
struct PathStep {
  Situation from;
  Edge edge;
  Bdd values;
};
/// It begins with the start.
using Path = std::vector<PathStep>;

/// A search that is about breadth-first. It ends at the first fault if it `mayFail`, and otherwise leaves faults out.
class Exploration {
public:
  using EdgeList = std::function<std::vector<Edge>(const Situation &)>;
  Exploration(const Scene &scene, Context &context, bool mayFail, EdgeList edgesFrom);

  /// Returns a path whose last step is a fault. It also ends after more than `most` situations.
  std::optional<Path> run(const Situation &first, const Bdd &states, const Edge &start, size_t most);
  bool isComplete() const { return queue.empty() && later.empty(); }
  /// Whether it has left out a fault after which the real system goes on. ERROR is no such fault.
  bool hasLeftOutBreach() const { return leftOutBreach; }
  Bdd after(const Bdd &states, const Edge &edge) const;

  struct Node;
  using Entry = std::pair<const Situation, Node>;
  /// Some states were first reached by this edge from those of another situation.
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

  const Scene &scene;
  Context &context;
  bool mayFail;
  bool leftOutBreach = false;
  EdgeList edgesFrom;
  Bdd bitsBefore;
  std::map<Situation, Node> nodes;
  std::deque<Entry *> queue;
  /// These have other running threads. They wait until the queue is empty, and then get all their states at once.
  std::deque<Entry *> later;
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_EXPLORATION_H
