//===- SlotFormulas.h - Proving that terms over slots are equal -----------===//
//
// A formula is a term without arrays, in a form that does not depend on the order of operands, and in which all that
// depends on one small slot is a table of its cases. So most equal terms are the same formula. Where two differ, they
// are split into the cases of a slot, until they are the same or constant.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SLOTFORMULAS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SLOTFORMULAS_H

#include "tenon/Core/CompiledSteps/StepAccess.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/Support/Allocator.h"

#include <map>

namespace tenon {

/// Owns formulas, which are numbers. After hasGivenUp(), they mean nothing, and none agree.
class SlotFormulas {
public:
  using Formula = uint32_t;
  /// A slot with more values cannot be split into cases.
  static constexpr uint64_t MaxCases = 64;

  /// It spends its work from the budget, and gives up when that ends.
  explicit SlotFormulas(const Budget &limits);

  Formula constant(int64_t value);
  /// The value of a slot, which must be in the domain. Values outside `bounds` are taken for the least within.
  Formula slot(unsigned number, SmallDomain domain, SmallDomain bounds);
  /// The entry at `index - low`, or 0 if there is none.
  Formula pick(Formula index, int64_t low, llvm::ArrayRef<Formula> entries);
  /// A permutation of all numbers. It lists those that it moves, each with its image.
  using Renaming = std::map<int64_t, int64_t>;
  /// The image of a value. Comparisons and indices see through it, also for slots that cannot be split.
  Formula rename(Formula value, const Renaming &renaming);
  /// An operator on numbers. The width is that of a result that wraps around.
  Formula apply(TermOp op, llvm::ArrayRef<Formula> operands, unsigned width = 0);

  /// Whether the two are equal wherever the condition holds. No may also mean that it takes too much work to tell.
  bool agree(Formula condition, Formula a, Formula b);
  /// The different values in the order of the cases, if it depends on one slot at most.
  llvm::SmallVector<int64_t, 4> valuesOf(Formula formula) const;

  /// A slot, and a value that counts from its least.
  using Case = std::pair<unsigned, uint32_t>;
  using CaseVisitor = llvm::function_ref<void(int64_t value, llvm::ArrayRef<Case>)>;
  /// Splits a formula until it is constant, and visits each value with the cases that lead to it, which are appended
  /// to `path` meanwhile. It leaves out those in which the condition is plainly false, or a slot is too large to split.
  void forEachCase(Formula condition, Formula formula, llvm::SmallVectorImpl<Case> &path, CaseVisitor visit);

  void giveUp() { work = limit; }
  bool hasGivenUp() const { return work >= limit; }
  /// Allows as much work again as at the start, unless it has given up. The total stays bounded.
  void allowMore() { limit = hasGivenUp() ? limit : std::min(work + FirstWork, MaxWork); }

private:
  static constexpr uint64_t FirstWork = 4'000'000, MaxWork = 4 * FirstWork;
  enum class Kind : uint8_t { Constant, Slot, Cases, Pick, Renamed, Operator };
  /// The number is the constant, the slot, the least index, the position of the renaming or the width. Cases has an
  /// operand for each value of a slot.
  using Head = std::tuple<uint8_t, uint8_t, int64_t>;
  using Key = std::pair<Head, llvm::ArrayRef<Formula>>;
  struct Node {
    Kind kind;
    TermOp op;
    int64_t number;
    llvm::ArrayRef<Formula> operands;
  };

  void spend(uint64_t operations);
  Formula make(Node node);
  Formula store(Node node);
  Formula simplify(Node node);
  int64_t imageUnder(int64_t renaming, int64_t value) const;
  std::optional<Formula> withoutRenaming(Node node);
  Formula junction(TermOp op, llvm::ArrayRef<Formula> operands);
  Formula fold(Node node);
  Formula distribute(Node node, size_t count);
  Formula restrict(Formula formula, Case given);
  Formula confine(Formula formula, Formula slot, SmallDomain values, llvm::DenseMap<Formula, Formula> &done);
  std::optional<Formula> firstWidePick(Formula formula, llvm::DenseSet<Formula> &seen) const;
  bool agreeForEachIndex(Formula pick, Formula condition, Formula a, Formula b);
  std::optional<Formula> firstCases(Formula formula, llvm::DenseSet<Formula> &seen) const;
  std::optional<Formula> differingCases(Formula a, Formula b) const;

  llvm::BumpPtrAllocator memory;
  std::vector<Node> nodes;
  std::vector<Renaming> renamings;
  llvm::DenseMap<Key, Formula> made;
  llvm::DenseSet<std::tuple<Formula, Formula, Formula>> proved;
  llvm::DenseMap<std::pair<Formula, Case>, Formula> restricted;
  const Budget &budget;
  uint64_t work = 0, paid = 0, limit = FirstWork;
};

/// Makes formulas of the terms of a step. The slots of its inputs follow those of the system.
class TermFormulas {
public:
  using Formula = SlotFormulas::Formula;

  TermFormulas(SlotFormulas &owner, const StepSlots &numbers, std::function<Formula(unsigned slot)> given)
      : valueOf(std::move(given)), formulas(owner), slots(numbers) {}

  /// A number, or an element of an array.
  Formula of(Term term, int64_t element = 0);

  const std::function<Formula(unsigned slot)> valueOf;

private:
  Formula translate(Term term, int64_t element);

  SlotFormulas &formulas;
  const StepSlots &slots;
  llvm::SmallDenseMap<std::pair<Term, int64_t>, Formula, 32> known;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SLOTFORMULAS_H
