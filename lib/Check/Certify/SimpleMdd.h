//===- SimpleMdd.h - Simple decision diagrams for the certifier -----------===//

#ifndef TENON_LIB_CHECK_CERTIFY_SIMPLEMDD_H
#define TENON_LIB_CHECK_CERTIFY_SIMPLEMDD_H

#include "tenon/Support/Budget.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/Allocator.h"

namespace tenon {

/// Hash-consed decision diagrams for sets of vectors of equal length. Equal sets have equal IDs. Nothing is ever freed.
class SimpleMdd {
public:
  using Set = uint32_t;
  static constexpr Set
      None = 0,
      Leaf = 1; ///< The terminal nodes: `None` is the empty set, and `Leaf` contains only the empty vector.
  using Branch = std::pair<uint32_t, Set>; ///< An edge of a node: the first element of some vectors, and the set of
                                           ///< their suffixes.
  using Branches = llvm::SmallVector<Branch, 4>;
  /// The key of the operation cache: an operation and its operands. Callers may number their own operations from
  /// FirstCustomOperation on.
  using CacheKey = std::tuple<uint32_t, Set, Set, Set>;
  enum Operation : uint32_t { Union, Intersection, Difference, FirstCustomOperation };

  SimpleMdd(const Budget &budget, uint64_t maxSteps) : budget(budget), maxSteps(maxSteps) {}

  /// Whether the step limit or the budget is exhausted. All results are meaningless from then on.
  bool isLimitExceeded() const { return stepCount > maxSteps; }
  llvm::ArrayRef<Branch> branches(Set set) const { return branchesOfNode[set]; }
  Set childAt(Set set, uint32_t value) const {
    const Branch *branch = llvm::lower_bound(branchesOfNode[set], Branch(value, None));
    return branch != branchesOfNode[set].end() && branch->first == value ? branch->second : None;
  }

  /// Returns the node with these edges. The edges may come in any order, and those with equal values are united.
  Set makeNode(Branches given) {
    llvm::sort(given);
    Branches joined;
    for (auto [value, rest] : given)
      if (!joined.empty() && joined.back().first == value)
        joined.back().second = unite(joined.back().second, rest);
      else if (rest != None)
        joined.emplace_back(value, rest);
    if (joined.empty())
      return None;
    if (auto known = uniqueTable.find(joined); known != uniqueTable.end())
      return known->second;
    branchesOfNode.push_back(llvm::ArrayRef(joined).copy(allocator));
    return uniqueTable[branchesOfNode.back()] = static_cast<Set>(branchesOfNode.size() - 1);
  }

  template <typename Compute> Set memoized(CacheKey key, Compute compute) {
    if (auto known = operationCache.find(key); known != operationCache.end())
      return known->second;
    if (++stepCount % 1024 == 0 &&
        (budget.exceeded() != Budget::Limit::None || !budget.allows(2 * operationCache.getMemorySize())))
      maxSteps = 0;
    if (isLimitExceeded())
      return None;
    Set result = compute();
    return operationCache[key] = result;
  }

  /// Returns the node in which each edge `(value, child)` of `set` is replaced by `(value, change(value, child))`.
  template <typename Change> Set mapChildren(Set set, Change change) {
    Branches changed(branches(set));
    for (Branch &branch : changed)
      branch.second = change(branch.first, branch.second);
    return llvm::ArrayRef(changed) == branches(set) ? set : makeNode(std::move(changed));
  }

  Set unite(Set a, Set b) {
    if (a == None || b == None || a == b)
      return std::max(a, b);
    return memoized({Union, std::min(a, b), std::max(a, b), None}, [&] {
      Branches both(branches(a));
      llvm::append_range(both, branches(b));
      return makeNode(std::move(both));
    });
  }
  Set intersect(Set a, Set b) {
    if (a == None || b == None || a == b)
      return std::min(a, b);
    return memoized({Intersection, a, b, None}, [&] {
      return mapChildren(a, [&](uint32_t value, Set rest) { return intersect(rest, childAt(b, value)); });
    });
  }
  Set subtract(Set a, Set b) {
    if (a == None || b == None || a == b)
      return a == b ? None : a;
    return memoized({Difference, a, b, None}, [&] {
      return mapChildren(a, [&](uint32_t value, Set rest) { return subtract(rest, childAt(b, value)); });
    });
  }

private:
  const Budget &budget;
  uint64_t stepCount = 0, maxSteps;
  llvm::BumpPtrAllocator allocator;
  std::vector<llvm::ArrayRef<Branch>> branchesOfNode{2};
  llvm::DenseMap<llvm::ArrayRef<Branch>, Set> uniqueTable;
  llvm::DenseMap<CacheKey, Set> operationCache;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_CERTIFY_SIMPLEMDD_H
