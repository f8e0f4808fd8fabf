//===- StepCases.h - Evaluating terms by case splitting -------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H

#include "tenon/Core/CompiledSteps/StepAccess.h"

namespace tenon {

/// Evaluates the terms of a step where only some slots have values, and splits on the others as needed. The slots of
/// the step's inputs follow those of the system. The results only guide guesses at symmetries, so hard cases are
/// skipped.
class StepCases {
public:
  /// A slot with more values is not split.
  static constexpr uint64_t MaxCases = 64;
  /// A slot and its value.
  using Case = std::pair<unsigned, int64_t>;
  /// A Boolean term, and the value that it must have.
  using Condition = std::pair<Term, bool>;
  using Visitor = llvm::function_ref<void(int64_t value, llvm::ArrayRef<Case> cases)>;

  /// The arguments must outlive this object. `all` has the domain of each slot of the system.
  StepCases(const StepSlots &numbers, llvm::ArrayRef<SmallDomain> all, const StaticStep &given)
      : slots(numbers), domains(all), step(given) {}

  /// Visits each value of a scalar with the cases that lead to it, except where a condition clearly fails.
  void forEachCase(Term term, llvm::ArrayRef<Condition> conditions, Visitor visit);
  /// Returns the distinct values of a scalar in the order of the cases, if it depends on at most one slot.
  llvm::SmallVector<int64_t, 4> valuesOf(Term term);

  uint64_t work = 0; ///< Counts the visited terms.

private:
  /// A number, or else a slot to split on next, if there is one.
  struct Value {
    std::optional<int64_t> number = {};
    std::optional<unsigned> splitSlot = {};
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
  /// The variables whose slots may have been split. Such sets have the bit `id % 64` for each member.
  uint64_t splitVariables = 0;
  llvm::SmallDenseMap<Term, uint64_t, 16> variableMasks;
  Values globalCache, caseCache; ///< The cached values of the terms that do not depend on `path`, and of those that do.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H
