//===- Layer.h - The states at one position of a log ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LAYER_H
#define TENON_LIB_SERVICES_LOGS_LAYER_H

#include "Stepper.h"

#include "llvm/ADT/CachedHashString.h"
#include "llvm/ADT/IntrusiveRefCntPtr.h"
#include "llvm/ADT/SmallString.h"

namespace tenon::logs {

/// The key by which the log search identifies a state. It omits dead variables. The *retired* components, which will
/// take part in no more logged events, come last.
struct StateKey {
  llvm::SmallString<32> bytes;
  uint32_t retiredPartOffset = 0;  ///< The offset in `bytes` where the retired components begin.
  uint64_t endedComponentMask = 0; ///< A bit for each retired component that has ended, by its index modulo 64.
};

class StateKeyBuilder {
public:
  /// The slots in `keptSlots` are part of the key even where they are dead. With `endsCount`, it matters whether a
  /// component has ended. No component is then treated as retired (see StateKey), so a state with an ended component is
  /// never subsumed by one in which that component is blocked or still takes unlogged steps.
  StateKeyBuilder(const Rules &table, const llvm::BitVector &keptSlots, bool endsCount);
  void buildKey(const Row &row, StateKey &key);

private:
  struct LocationInfo {
    std::vector<unsigned> keySlots;
    bool isRetired = false, hasEnded = false;
  };
  std::vector<std::vector<LocationInfo>> locationsOfComponent;
  unsigned firstExtraSlot;
  std::vector<char> activePartBuffer, retiredPartBuffer;
};

/// A value of Event::rank (the position in the log's order) that means "no event".
constexpr uint64_t NoRank = UINT64_MAX;

struct Node;
using NodeRef = llvm::IntrusiveRefCntPtr<Node>;

/// A state of the search, with the step that led to it.
struct Node : llvm::RefCountedBase<Node> {
  explicit Node(const Row &row);
  ~Node();
  void unpack(Row &row) const;
  /// Sets `violationNode` for a state that violates a monitored goal.
  void recordViolation();

  NodeRef parent;
  NodeRef violationNode; ///< The node at which this run first violated a monitored goal, with its own copy of its
                         ///< recent ancestors.
  const FlatStep *step = nullptr; ///< The step from the parent. Null if the search only fixed an unspecified value or
                                  ///< compared a logged state.
  ScalarValues message;
  uint64_t line = 0; ///< The line of the event that the step explains, if any.
  uint32_t column = 0, sourceIndex = 0, slotCount;
  uint64_t unexplainableRank = NoRank; ///< The position (Event::rank) of an event that no run from this state can
                                       ///< match, or NoRank if none is known.
  uint32_t queueDelay =
      0; ///< The node's priority in the queue of its Layer. Nodes with smaller values are expanded first.
  bool isLookaheadApplied = false; ///< True if `unexplainableRank` already reflects the Lookahead of every component.
  bool precedesLogStart = false;
  bool skippedFirstEvent =
      false; ///< True if the node was expanded only for an event other than its first unexplained one.
  StateKey key;
  llvm::SmallString<32> packedRow;
};

/// The search states at one log position, with a queue of those that have not been expanded.
///
/// A state A is *subsumed* by a state B if they differ only in components that have ended in A and have only unlogged
/// steps left in B. Every run from A is then also possible from B. For example, a state in which a write is still
/// pending subsumes one in which it has happened and was overwritten unobserved.
class Layer {
public:
  bool containsOrSubsumes(const StateKey &key) const {
    return keys.contains(llvm::CachedHashStringRef(key.bytes)) || hasSubsumingState(key);
  }
  /// Returns true if another state subsumes `key`. Examines only a bounded number of states.
  bool hasSubsumingState(const StateKey &key) const;
  /// Adds a node. Nodes leave the queue in ascending order of `queueDelay`, and then in the order of their arrival.
  void add(NodeRef node);
  /// Registers a state with these component locations, and returns how many earlier states of the layer had the same.
  uint32_t countSameLocations(llvm::ArrayRef<int64_t> locations);
  bool isQueueEmpty() const { return queue.empty(); }
  uint32_t leastDelay() const { return queue.front().first; }
  Node &popNextNode();

  llvm::SmallVector<NodeRef, 4> nodes;

private:
  llvm::SmallVector<std::pair<uint32_t, uint32_t>, 4>
      queue; ///< A min-heap of pairs of a Node::queueDelay and that node's index in `nodes`.
  llvm::DenseMap<uint64_t, uint32_t> sameLocationCount; ///< State counts, by a hash of the locations.
  llvm::SmallDenseSet<llvm::CachedHashStringRef, 8> keys;
  llvm::DenseMap<llvm::CachedHashStringRef, llvm::SmallVector<std::pair<uint64_t, const StateKey *>, 1>>
      keysByActivePart;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LAYER_H
