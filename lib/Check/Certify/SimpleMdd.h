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
  static constexpr Set None = 0, Leaf = 1; ///< The terminal nodes: `None` is the empty set, and `Leaf` contains only the empty vector.
  using Branch = std::pair<uint32_t, Set>; ///< An edge of a node: the first element of some vectors, and the set of their suffixes.
  using Branches = llvm::SmallVector<Branch, 4>;
  /// The key of the operation cache: an operation and its operands. Callers may number their own operations from
  /// FirstCustomOperation on.
  using Key = std::tuple<uint32_t, Set, Set, Set>;
  enum Kind : uint32_t { Union, Intersection, Difference, FirstFreeKind };

  SimpleMdd(const Budget &budget, uint64_t maxSteps) : budget(budget), maxSteps(maxSteps) {}

  /// Whether the step limit or the budget is exhausted. All results are meaningless from then on.
  bool isCutOff() const { return steps > maxSteps; }
  llvm::ArrayRef<Branch> branches(Set set) const { return all[set]; }
  Set after(Set set, uint32_t value) const {
    const Branch *branch = llvm::lower_bound(all[set], Branch(value, None));
    return branch != all[set].end() && branch->first == value ? branch->second : None;
  }

  /// Returns the node with these edges. The edges may come in any order, and those with equal values are united.
  Set make(Branches given) {
    llvm::sort(given);
    Branches joined;
    for (auto [value, rest] : given)
      if (!joined.empty() && joined.back().first == value)
        joined.back().second = unite(joined.back().second, rest);
      else if (rest != None)
        joined.emplace_back(value, rest);
    if (joined.empty())
      return None;
    if (auto known = numbers.find(joined); known != numbers.end())
      return known->second;
    all.push_back(llvm::ArrayRef(joined).copy(memory));
    return numbers[all.back()] = static_cast<Set>(all.size() - 1);
  }

  template <typename Compute> Set memoized(Key key, Compute compute) {
    if (auto known = results.find(key); known != results.end())
      return known->second;
    if (++steps % 1024 == 0 &&
        (budget.exceeded() != Budget::Limit::None || !budget.allows(2 * results.getMemorySize())))
      maxSteps = 0;
    if (isCutOff())
      return None;
    Set result = compute();
    return results[key] = result;
  }

  /// Returns the node in which each edge `(value, child)` of `set` is replaced by `(value, change(value, child))`.
  template <typename Change> Set map(Set set, Change change) {
    Branches changed(branches(set));
    for (Branch &branch : changed)
      branch.second = change(branch.first, branch.second);
    return llvm::ArrayRef(changed) == branches(set) ? set : make(std::move(changed));
  }

  Set unite(Set a, Set b) {
    if (a == None || b == None || a == b)
      return std::max(a, b);
    return memoized({Union, std::min(a, b), std::max(a, b), None}, [&] {
      Branches both(branches(a));
      llvm::append_range(both, branches(b));
      return make(std::move(both));
    });
  }
  Set intersect(Set a, Set b) {
    if (a == None || b == None || a == b)
      return std::min(a, b);
    return memoized({Intersection, a, b, None},
                    [&] { return map(a, [&](uint32_t value, Set rest) { return intersect(rest, after(b, value)); }); });
  }
  Set subtract(Set a, Set b) {
    if (a == None || b == None || a == b)
      return a == b ? None : a;
    return memoized({Difference, a, b, None},
                    [&] { return map(a, [&](uint32_t value, Set rest) { return subtract(rest, after(b, value)); }); });
  }

private:
  const Budget &budget;
  uint64_t steps = 0, maxSteps;
  llvm::BumpPtrAllocator memory;
  std::vector<llvm::ArrayRef<Branch>> all{2};
  llvm::DenseMap<llvm::ArrayRef<Branch>, Set> numbers;
  llvm::DenseMap<Key, Set> results;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_CERTIFY_SIMPLEMDD_H
