//===- StateSpace.h - Sets of states under one order of variables ---------===//

#ifndef TENON_LIB_DIAGRAM_STATESPACE_H
#define TENON_LIB_DIAGRAM_STATESPACE_H

#include "Orders.h"
#include "Relations.h"

#include "tenon/Diagram/Forest.h"
#include "tenon/Search/Compose.h"

#include <random>

namespace tenon::diagram {

/// The sets of states of a network, and the operations that know its events. Results mean nothing once the meter has
/// stopped. Garbage is collected only within reach(), reachBack() and path(), which keep their operands; any other set
/// that is to outlive such a call must be in `kept`.
class StateSpace {
public:
  StateSpace(std::shared_ptr<const Encoding> encoding, Order order, Meter &meter, size_t firstCollection);

  uint32_t height() const { return static_cast<uint32_t>(order.size()); }
  const Variable &variableAt(uint32_t level) const { return encoding->variables[order[level - 1]]; }
  Point initial() const { return Point(height()); }
  /// The state of each component.
  std::vector<StateId> configuration(const Point &point) const;

  /// Makes reach() end as soon as it meets a state with a step to ERROR. The result then has that state, and a way
  /// there.
  void watchForError() { isWatching = true; }
  /// The states that can be reached from a state, by saturation. After a pause of the meter, the same call finds most
  /// of its earlier work in the caches.
  Node reach(const Point &from);
  /// The states of `within` that have a path inside of it to one of `targets`.
  Node reachBack(Node targets, Node within);
  /// Some path to a state of reach(from). It is read off the order in which saturation finds the states.
  std::vector<Step> path(const Point &from, Point to);

  /// The steps, or the condition, of some events as far as priority allows them.
  RelationId relationOf(llvm::ArrayRef<Relations::Choice> singles, bool isLow,
                        Relations::Mode mode = Relations::Mode::Forward);
  /// The states of a set in which none of the events is possible.
  Node withoutSteps(Node set, llvm::function_ref<bool(const Event &)> isMeant);
  Node withoutFailures(Node set);
  Node without(Node set, llvm::ArrayRef<Conjunction> conditions);
  /// Whether the relation has a step from some state of the node.
  bool meets(uint32_t level, Node node, RelationId relation);

  /// Some state of a set that is not empty. The choice is random, but the same in each run.
  Point pick(Node set);
  /// Takes some step from a state that has one: to ERROR, or else to a state, which `point` then is.
  Step failingStep(const Point &point) const;
  Step anyStep(Point &point) const;

  const std::shared_ptr<const Encoding> encoding;
  const Order order;
  Meter &meter;
  Forest forest;
  Relations relations;
  std::vector<Node> kept;

private:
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
  /// A level with its value after a step.
  using Change = llvm::SmallVector<std::pair<uint32_t, uint32_t>, 4>;
  struct History;

  void addEvents(Relations::Mode mode);
  Node fire(uint32_t level, Request request);
  Node build(uint32_t level, const Request &request);
  void apply(uint32_t level, const Move &move, Node source, Node within, bool isOwn);
  void saturate(uint32_t level, Node within);
  void collect();
  Node without(uint32_t level, Node node, RelationId relation);
  Change undo(uint32_t level, const Request &request, History &history);
  bool holds(const Conjunction &condition, const Point &point) const;
  Step stepOf(const Event &event, const Point &target) const;

  std::vector<uint32_t> levelOf;
  std::vector<Frame> frames;
  Relations::Choice someHighEvent = Never;
  bool hasBackward = false, isWatching = false, hasSeenError = false;
  /// The images that were under way when ERROR was seen.
  llvm::DenseMap<std::tuple<Node, RelationId, Node, Node>, Node> unfinished;
  std::minstd_rand random;
};

} // namespace tenon::diagram

#endif // TENON_LIB_DIAGRAM_STATESPACE_H
