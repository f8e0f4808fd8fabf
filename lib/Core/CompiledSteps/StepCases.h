//===- StepCases.h - The values of a term, case by case -------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H

#include "tenon/Core/CompiledSteps/StepAccess.h"

namespace tenon {

/// Computes the terms of a step where only some slots have values, and splits on the others as needed. The slots of the
/// step's inputs follow those of the system. It only guides guesses, so it leaves out what is too hard.
class StepCases {
public:
  /// A slot with more values is not split.
  static constexpr uint64_t MaxCases = 64;
  /// A slot and its value.
  using Case = std::pair<unsigned, int64_t>;
  /// A truth value, and whether it holds.
  using Condition = std::pair<Term, bool>;
  using Visitor = llvm::function_ref<void(int64_t value, llvm::ArrayRef<Case> cases)>;

  /// The arguments must outlive it. `all` has the values of each slot of the system.
  StepCases(const StepSlots &numbers, llvm::ArrayRef<SmallDomain> all, const StaticStep &given)
      : slots(numbers), domains(all), step(given) {}

  /// Visits each value of a scalar with the cases that lead to it, except where a condition is plainly not met.
  void forEachCase(Term term, llvm::ArrayRef<Condition> conditions, Visitor visit);
  /// The different values of a scalar in the order of the cases, if it depends on one slot at most.
  llvm::SmallVector<int64_t, 4> valuesOf(Term term);

  uint64_t work = 0; ///< It grows with each term that is visited.

private:
  /// A number, or else a slot that it waits for, if one can be split.
  struct Value {
    std::optional<int64_t> number = {};
    std::optional<unsigned> awaited = {};
  };
  using Values = llvm::SmallDenseMap<std::pair<Term, int64_t>, Value, 16>;

  std::optional<SmallDomain> domainOf(unsigned slot) const;
  uint64_t variablesIn(Term term);
  Value of(Term term, int64_t element = 0);
  Value compute(Term term, int64_t element);
  Value apply(Term term);
  void split(unsigned slot, llvm::function_ref<void()> visit);

  const StepSlots &slots;
  llvm::ArrayRef<SmallDomain> domains;
  const StaticStep &step;
  llvm::SmallVector<Case, 4> path;
  /// Sets of variables have the bit `id % 64` for each member. This one has those whose slots may have been split.
  uint64_t asked = 0;
  llvm::SmallDenseMap<Term, uint64_t, 16> mentioned;
  Values anywhere, here; ///< Of the terms that do not depend on the path, and of the others.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H
