//===- Bdd.h - Binary decision diagrams -----------------------------------===//
//
// These are reduced ordered diagrams (Bryant, "Graph-based algorithms for Boolean function manipulation", 1986). The
// diagrams of Saturation cannot be used instead: they learn transitions one value at a time, whereas a clause relates
// arbitrary pairs of states.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_BDD_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_BDD_H

#include "tenon/Support/Budget.h"

#include "llvm/ADT/APInt.h"
#include "llvm/ADT/ArrayRef.h"

#include <utility>
#include <vector>

namespace tenon::rely {

/// The position of a bit in the variable order. Levels need not be dense, so a new bit can go between any two. The
/// lowest bit of a level is its TimeFrame, which tells the value before a step from the value after it.
using Level = uint64_t;
enum TimeFrame : uint8_t { Before, After };

class BddTable;

/// A Boolean function. Equal functions compare equal. The constants belong to no table. Any other function keeps its
/// nodes alive, and must not outlive its table.
class Bdd {
public:
  Bdd() = default;
  Bdd(const Bdd &other) : Bdd(other.table, other.node) {}
  Bdd(Bdd &&other) noexcept : table(std::exchange(other.table, nullptr)), node(std::exchange(other.node, 0)) {}
  Bdd &operator=(Bdd other) noexcept {
    std::swap(table, other.table);
    std::swap(node, other.node);
    return *this;
  }
  ~Bdd();

  static Bdd constant(bool value) { return {nullptr, value}; }
  bool isFalse() const { return node == 0; }
  bool isTrue() const { return node == 1; }
  bool intersects(const Bdd &other) const;

  /// If-then-else: returns `then` where this function holds, and `otherwise` elsewhere.
  Bdd ifThenElse(const Bdd &then, const Bdd &otherwise) const;
  Bdd implies(const Bdd &other) const { return ifThenElse(other, constant(true)); }
  Bdd iff(const Bdd &other) const { return ifThenElse(other, ~other); }
  Bdd without(const Bdd &other) const { return other.ifThenElse(constant(false), *this); }
  /// Returns the conjunction of this and `other`, with the bits of the cube `bits` existentially quantified.
  Bdd andExists(const Bdd &bits, const Bdd &other = constant(true)) const;
  /// Returns a function that equals this one where `care` holds, and is usually smaller. This is the operator
  /// "restrict" of Coudert and Madre ("A unified framework for the formal verification of sequential circuits", 1990).
  Bdd restrictTo(const Bdd &care) const;
  /// Returns this function with all its bits renamed to their copies before or after a step. The function must not
  /// depend on both copies of a bit.
  Bdd movedToFrame(TimeFrame frame) const;
  /// Returns the number of satisfying assignments over `bits` bits, which must include all that it depends on.
  llvm::APInt countSatisfying(unsigned bits) const;

  Bdd operator~() const { return ifThenElse(constant(false), constant(true)); }
  Bdd operator&(const Bdd &other) const { return ifThenElse(other, constant(false)); }
  Bdd operator|(const Bdd &other) const { return ifThenElse(constant(true), other); }
  Bdd operator^(const Bdd &other) const { return ifThenElse(~other, other); }
  Bdd &operator&=(const Bdd &other) { return *this = *this & other; }
  Bdd &operator|=(const Bdd &other) { return *this = *this | other; }
  bool operator==(const Bdd &other) const { return node == other.node; }

private:
  friend class BddTable;
  friend Bdd conjunctionOf(std::vector<Bdd> parts);
  Bdd(BddTable *owner, uint32_t node);

  BddTable *table = nullptr;
  uint32_t node = 0;
};

/// Returns the conjunction of the parts. It is built from the last level up, which takes linear time if the parts do
/// not overlap.
Bdd conjunctionOf(std::vector<Bdd> parts);

/// Owns the BDD nodes, and frees unreferenced ones between operations. Once the budget has run out, all operations
/// return at once with meaningless results.
class BddTable {
public:
  explicit BddTable(const Budget &budget);
  BddTable(const BddTable &) = delete;
  BddTable &operator=(const BddTable &) = delete;

  Bdd variableAt(Level level) { return {this, makeNode(level, 0, 1)}; }
  Budget::Limit stopReason() const { return exceededLimit; }
  bool isOutOfBudget() const { return exceededLimit != Budget::Limit::None; }
  void stop(Budget::Limit why) { exceededLimit = isOutOfBudget() ? exceededLimit : why; }
  /// Charges work to the budget, and returns false if it has run out.
  bool spend(Work work);
  Work workSpent() const { return reportedWork + unreportedWork; }

private:
  friend class Bdd;
  friend Bdd conjunctionOf(std::vector<Bdd> parts);
  using NodeId = uint32_t;
  struct Node {
    Level level;
    NodeId low, high;
    bool operator==(const Node &) const = default;
  };
  enum class Operation : uint32_t { None, IfThenElse, Intersects, AndExists, Restrict, MoveToFrame };
  struct CacheKey {
    Operation operation = Operation::None;
    NodeId a = 0, b = 0, c = 0;
    bool operator==(const CacheKey &) const = default;
  };
  struct CacheEntry {
    CacheKey key;
    NodeId result = 0;
  };

  NodeId makeNode(Level level, NodeId low, NodeId high);
  /// Returns the slot of the unique table that holds the node, or else the free slot for it.
  uint32_t &uniqueTableSlotOf(const Node &node, uint32_t hash);
  void rebuildUniqueTable(size_t count);
  void grow();
  size_t nodesInUse() const { return nodes.size() - freeNodes.size(); }
  /// Wraps the result of a top-level operation in a handle. No raw NodeId is in use at that point, so garbage may be
  /// collected here.
  Bdd wrapResult(NodeId result);
  void collectGarbage();
  CacheEntry &cacheEntryFor(const CacheKey &call);
  NodeId cacheResult(const CacheKey &call, NodeId node);
  NodeId cofactor(NodeId node, Level level, bool value) const;

  NodeId ifThenElse(NodeId condition, NodeId then, NodeId otherwise);
  bool intersects(NodeId a, NodeId b);
  NodeId andExists(NodeId bits, NodeId a, NodeId b);
  NodeId restrictTo(NodeId node, NodeId care);
  NodeId moveToFrame(NodeId node, TimeFrame frame);

  const Budget &budget;
  Budget::Limit exceededLimit = Budget::Limit::None;
  Work reportedWork = 0, unreportedWork = 0;
  std::vector<Node> nodes;
  std::vector<uint32_t> handleCounts; ///< The number of Bdd objects that refer to each node.
  std::vector<NodeId> freeNodes;      ///< The free nodes. Both their branches are 0.
  size_t collectionThreshold;         ///< The number of nodes in use that triggers the next collection.
  /// Each slot of the unique table has a NodeId and, above it, some bits of the node's hash, so that a lookup need not
  /// load other nodes.
  std::vector<uint32_t> uniqueTable;
  std::vector<CacheEntry>
      operationCache; ///< A direct-mapped cache of operation results: a collision overwrites the older entry.
};

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_BDD_H
