//===- Saturator.h - Sets of states under one order of variables ----------===//

#ifndef TENON_LIB_ENGINES_SATURATION_SATURATOR_H
#define TENON_LIB_ENGINES_SATURATION_SATURATOR_H

#include "Orders.h"
#include "Relations.h"

#include "tenon/Engines/Saturation/Forest.h"

#include <random>

namespace tenon::diagram {

/// The operations on sets of states that need only relations. Results mean nothing once the meter has stopped. Garbage
/// is collected only within closure() and changesTo(), which keep their operands; any other set that is to outlive such
/// a call must be in `kept`.
class Saturator {
public:
  /// The levels that a step changes, with their values after it.
  using Change = llvm::SmallVector<std::pair<uint32_t, uint32_t>, 4>;

  virtual ~Saturator() = default;

  uint32_t height() const { return static_cast<uint32_t>(order.size()); }
  /// No node of the level has a value as great as this.
  size_t valueCount(uint32_t level) const { return frames[level].slots.size(); }

  /// Makes closure() end as soon as it meets a state with a step to ERROR. The result then has that state, and a way
  /// there.
  void watchForError() { isWatching = true; }
  /// The closure() of the initial states.
  virtual Node reachAll() = 0;
  /// The states that can be reached from a set, by saturation. With `within`, they are those of that set which have a
  /// path inside of it to `from`. After a pause of the meter, the same call finds most of its earlier work in the
  /// caches.
  Node closure(Node from, Node within = Empty);
  /// Some path to a state of closure(from), which is replaced by the first state of the path. It is read off the order
  /// in which saturation finds the states.
  std::vector<Change> changesTo(Point &point, Node from);

  /// Whether the relation has a step from some state of the node.
  bool meets(uint32_t level, Node node, RelationId relation);
  /// The states of the node from which it has none.
  Node lacking(uint32_t level, Node node, RelationId relation);
  /// Some state of a set that is not empty. The choice is random, but the same in each run.
  Point pick(Node set);

  const Order order;
  const std::vector<uint32_t> levelOf; ///< For each variable.
  Meter &meter;
  Forest forest;
  RelationTable &table;
  std::vector<Node> kept;

protected:
  /// The table need not be constructed yet.
  Saturator(Order order, RelationTable &table, Meter &meter, size_t firstCollection);

  /// What is asked of fire(): the least saturated set that has `base` and the image of `node`. The base is saturated.
  struct Request {
    Node node;
    RelationId relation; ///< Never stands for Same where the node may not be saturated yet.
    Node base = Empty;
    Node within = Empty; ///< If it is not Empty, events fire backward, and states outside of it are left out.

    ImageEntry key() const { return {node, relation, base, within}; }
  };
  /// A move that has added states below `to` while a node was built.
  struct Firing {
    Move move;
    Node source, before, after;
    bool isOwn; ///< The event begins at this level. Otherwise it is the one that the node is an image of.
  };
  /// The node that is being built at a level. The recursion never has two of them.
  struct Frame {
    struct Slot {
      Node child = Empty;
      bool isQueued = false;
    };
    std::vector<Slot> slots; ///< For each value.
    std::vector<uint32_t> used, queue;
    std::vector<Node>
        former; ///< Earlier children. They are kept, so that the caches can repeat the work after a pause.
    std::vector<Firing> *log = nullptr;
    /// The relations whose top is this level.
    llvm::SmallVector<RelationId, 2> forward, backward, failing;
  };

  std::vector<Frame> frames;
  bool hasSeenError = false;

private:
  struct History;

  Node fire(uint32_t level, Request request);
  Node build(uint32_t level, const Request &request);
  void apply(uint32_t level, const Move &move, Node source, Node within, bool isOwn);
  void saturate(uint32_t level, Node within);
  void collect();
  Change undo(uint32_t level, const Request &request, History &history);

  bool isWatching = false;
  /// The images that were under way when ERROR was seen.
  llvm::DenseMap<std::tuple<Node, RelationId, Node, Node>, Node> unfinished;
  std::minstd_rand random;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_SATURATOR_H
