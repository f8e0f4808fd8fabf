//===- Layer.h - The states at one position of a log ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LAYER_H
#define TENON_LIB_SERVICES_LOGS_LAYER_H

#include "Stepper.h"

#include "llvm/ADT/CachedHashString.h"
#include "llvm/ADT/IntrusiveRefCntPtr.h"
#include "llvm/ADT/SmallString.h"

namespace tenon::logs {

/// What tells states apart. Variables that nobody will read are left out.
struct StateKey {
  llvm::SmallString<32> bytes;
  uint32_t head = 0;  ///< The bytes from here on are those of the retired components.
  uint64_t ended = 0; ///< Those of them that have ended, by their numbers modulo 64.
};

class KeyMaker {
public:
  /// The `kept` slots count even where no step will read them. If `endsCount`, no component is retired, since one that
  /// has ended must not stand for one that has stopped, nor give way to one that goes on unseen.
  KeyMaker(const Rules &table, const llvm::BitVector &kept, bool endsCount);
  void make(const Row &row, StateKey &key);

private:
  struct AtLocation {
    std::vector<unsigned> slots;
    bool isRetired = false, hasEnded = false;
  };
  std::vector<std::vector<AtLocation>> components;
  unsigned others;
  std::vector<char> head, tail;
};

/// A rank that no event has.
constexpr uint64_t Never = UINT64_MAX;

struct Node;
using NodeRef = llvm::IntrusiveRefCntPtr<Node>;

/// A state, and the step that has led to it.
struct Node : llvm::RefCountedBase<Node> {
  explicit Node(const Row &row);
  ~Node();
  void unpack(Row &row) const;
  /// Sets `breach` for a state in which a watcher is broken.
  void noteBreach();

  NodeRef parent;
  NodeRef breach; ///< The earlier state in which its run has violated a watcher, with a past of its own.
  const FlatStep *step = nullptr; ///< It is null where a value was chosen or compared.
  Numbers message;
  uint64_t line = 0; ///< The place of the event that the step explains, if there is one.
  uint32_t column = 0, source = 0, width;
  uint64_t deadline = Never; ///< No run from here explains the event with this rank.
  uint32_t delay = 0;        ///< Its place in the queue of its Layer.
  bool isForeseen = false;   ///< All components have been asked for their deadlines.
  bool isBeforeLog = false;
  bool isPutOff = false; ///< Only steps for a later event than its first were tried.
  StateKey key;
  llvm::SmallString<32> packed;
};

/// A set of states, and a queue of those that have not been expanded.
///
/// A component that has ended can do nothing that it could not do elsewhere. So a state is covered by one that differs
/// only in components that have ended in the first: whatever run follows it can follow the other. That is why an effect
/// that is still pending is better than one that has been overwritten without a witness.
class Layer {
public:
  bool covers(const StateKey &key) const {
    return keys.contains(llvm::CachedHashStringRef(key.bytes)) || hasBetter(key);
  }
  /// It looks at a bounded number of states.
  bool hasBetter(const StateKey &key) const;
  /// Those with the least `delay` leave the queue first, in the order of their arrival.
  void add(NodeRef node);
  /// Counts a state with these locations, and returns how many have had them before.
  uint32_t countAlike(llvm::ArrayRef<int64_t> locations);
  bool isDone() const { return queue.empty(); }
  uint32_t leastDelay() const { return queue.front().first; }
  Node &takeNext();

  llvm::SmallVector<NodeRef, 4> nodes;

private:
  llvm::SmallVector<std::pair<uint32_t, uint32_t>, 4> queue; ///< A heap of delays with positions in `nodes`.
  llvm::DenseMap<uint64_t, uint32_t> alike;                  ///< By a hash of the locations.
  llvm::SmallDenseSet<llvm::CachedHashStringRef, 8> keys;
  llvm::DenseMap<llvm::CachedHashStringRef, llvm::SmallVector<std::pair<uint64_t, const StateKey *>, 1>> byHead;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LAYER_H
