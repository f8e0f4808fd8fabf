//===- Saturator.h - Sets of states under one order of variables ----------===//

#ifndef TENON_LIB_ENGINES_SATURATION_SATURATOR_H
#define TENON_LIB_ENGINES_SATURATION_SATURATOR_H

#include "Orders.h"
#include "Relations.h"

#include "tenon/Engines/Saturation/Forest.h"

#include <random>

namespace tenon::diagram {

/// The operations on sets of states that need only a RelationTable, and nothing else about the system. Results are
/// meaningless once the meter has stopped. Garbage is collected only within closure() and pathTo(), which protect their
/// operands; any other set that must survive such a call has to be in `gcRoots`.
class Saturator {
public:
  /// One step, as (level, new value) pairs for the levels that it changes.
  using LevelChanges = llvm::SmallVector<std::pair<uint32_t, uint32_t>, 4>;

  virtual ~Saturator() = default;

  uint32_t levelCount() const { return static_cast<uint32_t>(order.size()); }
  /// Returns an exclusive upper bound on the values in the nodes of a level.
  size_t valueCount(uint32_t level) const { return frames[level].slots.size(); }

  /// Makes closure() stop as soon as it meets a state with a step to ERROR. The result then contains that state, and
  /// all states of some path to it.
  void enableStopOnError() { stopsOnError = true; }
  /// Returns the closure() of the initial states.
  virtual Node computeReachableStates() = 0;
  /// Returns the states that are reachable from `from`, by saturation. If `within` is given, searches backward instead,
  /// and returns the states of `within` that have a path inside it to `from`. If the meter has interrupted a call,
  /// repeating the call finds most of the earlier work in the caches.
  Node closure(Node from, Node within = Empty);
  /// Returns some path to `point`, a state of closure(from), and sets `point` to the first state of the path. The path
  /// is reconstructed from the order in which saturation finds the states.
  std::vector<LevelChanges> pathTo(StateVector &point, Node from);

  /// Returns true if the relation has a step from some state of the node.
  bool hasStepFrom(uint32_t level, Node node, RelationId relation);
  /// Returns the states of the node from which the relation has no step.
  Node statesWithoutStep(uint32_t level, Node node, RelationId relation);
  /// Returns some state of a nonempty set. The choice is pseudo-random, and the same in each run.
  StateVector pickState(Node set);

  const VariableOrder order;
  const std::vector<uint32_t> levelOf; ///< The level of each variable.
  Meter &meter;
  Forest forest;
  RelationTable &relationTable;
  std::vector<Node> gcRoots;

protected:
  /// Only stores the reference to `table`, which need not be constructed yet.
  Saturator(VariableOrder order, RelationTable &table, Meter &meter, size_t firstCollectionBytes);

  /// The arguments of computeImage(), which returns the least saturated set that contains `base` and the image of
  /// `node` under `relation`. `base` must be saturated.
  struct ImageRequest {
    Node node;
    RelationId relation; ///< EmptyRelation has a special meaning here: apply the identity, and saturate `node`, which
                         ///< may be unsaturated.
    Node base = Empty;
    Node within = Empty; ///< If not Empty, events fire backward, and states outside this set are left out.

    ImageEntry key() const { return {node, relation, base, within}; }
  };
  /// A log entry for one application of a move that has added states while a node was built. The child of `move.to`
  /// grew from `childBefore` to `childAfter`.
  struct Firing {
    Move move;
    Node source, childBefore, childAfter;
    bool isSaturationStep; ///< True if the move saturates the node, with an event whose top is this level. False if it
                           ///< belongs to the relation whose image is being computed.
  };
  /// The node that is being built at a level. The recursion never builds two at one level.
  struct LevelFrame {
    struct Slot {
      Node child = Empty;
      bool isQueued = false;
    };
    std::vector<Slot> slots; ///< Indexed by value.
    std::vector<uint32_t> usedValues, worklist;
    std::vector<Node> formerChildren; ///< Children that have been replaced by larger sets. They are protected from
                                      ///< garbage collection, so that cached results survive an interruption.
    std::vector<Firing> *firingLog = nullptr;
    /// The relations whose top is this level.
    llvm::SmallVector<RelationId, 2> forwardRelations, backwardRelations, failureRelations;
  };

  std::vector<LevelFrame> frames;
  bool hasSeenError = false;

private:
  struct TraceBackState;

  Node computeImage(uint32_t level, ImageRequest request);
  Node computeImageUncached(uint32_t level, const ImageRequest &request);
  void applyMove(uint32_t level, const Move &move, Node source, Node within, bool isLevelEvent);
  void saturate(uint32_t level, Node within);
  void collectGarbage();
  LevelChanges traceBack(uint32_t level, const ImageRequest &request, TraceBackState &history);

  bool stopsOnError = false;
  /// The partial results of the image computations that were in progress when ERROR was seen.
  llvm::DenseMap<std::tuple<Node, RelationId, Node, Node>, Node> interruptedImages;
  std::minstd_rand random;
};

} // namespace tenon::diagram

#endif // TENON_LIB_ENGINES_SATURATION_SATURATOR_H
