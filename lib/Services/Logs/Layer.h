//===- Layer.h - The states at one position of a log ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LAYER_H
#define TENON_LIB_SERVICES_LOGS_LAYER_H

#include "Stepper.h"

#include "llvm/ADT/CachedHashString.h"
#include "llvm/ADT/IntrusiveRefCntPtr.h"
#include "llvm/ADT/SmallString.h"

namespace tenon::logs {

/// The key that identifies a state, without its dead variables. A component is *retired* if it will take part in no
/// more events.
struct StateKey {
  llvm::SmallString<32> bytes;
  uint32_t activeBytes = 0; ///< The offset in `bytes` where the retired components begin.
  uint64_t endedMask = 0;   ///< A bit for each retired component that has ended, by its index modulo 64.
};

class StateKeyBuilder {
public:
  /// The `keptSlots` slots are part of the key even where they are dead. With `endsCount`, no component is retired,
  /// since one that has ended must not stand for one that is blocked, nor be subsumed by one that continues with
  /// unlogged steps.
  StateKeyBuilder(const Rules &table, const llvm::BitVector &keptSlots, bool endsCount);
  void make(const Row &row, StateKey &key);

private:
  struct LocationInfo {
    std::vector<unsigned> slots;
    bool isRetired = false, hasEnded = false;
  };
  std::vector<std::vector<LocationInfo>> components;
  unsigned others;
  std::vector<char> activeBytes, tail;
};

/// A sentinel rank that no event has.
constexpr uint64_t NoRank = UINT64_MAX;

struct Node;
using NodeRef = llvm::IntrusiveRefCntPtr<Node>;

/// A state of the search, with the step that led to it.
struct Node : llvm::RefCountedBase<Node> {
  explicit Node(const Row &row);
  ~Node();
  void unpack(Row &row) const;
  /// Sets `violationNode` for a state that violates a monitored goal.
  void noteViolation();

  NodeRef parent;
  NodeRef
      violationNode; ///< The earlier state in which this run violated a monitored goal, with its own copy of the past.
  const FlatStep *step = nullptr; ///< Null if a value was chosen or compared instead of a step.
  Numbers message;
  uint64_t line = 0; ///< The line of the event that the step explains, if any.
  uint32_t column = 0, source = 0, width;
  uint64_t failingRank = NoRank; ///< The rank of an event that no run from this state explains, if one is known.
  uint32_t queueDelay = 0;       ///< The node's priority in the queue of its Layer, the least first.
  bool hasLookahead = false;     ///< True if `failingRank` includes the lookahead of all components.
  bool isBeforeLog = false;
  bool skippedFirstEvent =
      false; ///< True if the node was expanded only for an event other than its first unexplained one.
  StateKey key;
  llvm::SmallString<32> packedRow;
};

/// The states at one log position, with a queue of those that have not been expanded.
///
/// A component that has ended can do nothing that it could not do elsewhere. So a state is *subsumed* by one that
/// differs only in components that have ended in the first: any run from it is also possible from the other. Thus an
/// effect that is still pending is better than one that has been overwritten unobserved.
class Layer {
public:
  bool subsumes(const StateKey &key) const {
    return keys.contains(llvm::CachedHashStringRef(key.bytes)) || hasSubsumingState(key);
  }
  /// Returns true if another state subsumes `key`. Examines only a bounded number of states.
  bool hasSubsumingState(const StateKey &key) const;
  /// Adds a node. Those with the least `queueDelay` leave the queue first, in the order of their arrival.
  void add(NodeRef node);
  /// Counts a state with these locations, and returns how many earlier states had them.
  uint32_t countSameLocations(llvm::ArrayRef<int64_t> locations);
  bool isDone() const { return queue.empty(); }
  uint32_t leastDelay() const { return queue.front().first; }
  Node &takeNext();

  llvm::SmallVector<NodeRef, 4> nodes;

private:
  llvm::SmallVector<std::pair<uint32_t, uint32_t>, 4> queue; ///< A heap of delays with positions in `nodes`.
  llvm::DenseMap<uint64_t, uint32_t> sameLocationCount;      ///< State counts, by a hash of the locations.
  llvm::SmallDenseSet<llvm::CachedHashStringRef, 8> keys;
  llvm::DenseMap<llvm::CachedHashStringRef, llvm::SmallVector<std::pair<uint64_t, const StateKey *>, 1>> byActivePart;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LAYER_H
