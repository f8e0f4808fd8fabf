//===- StepCases.h - Evaluating terms by case splitting -------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H
#define TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H

#include "tenon/Core/CompiledSteps/StepAccess.h"

namespace tenon {

/// Evaluates the terms of a step by case splitting: where a term needs a slot without a value, it tries each value of
/// that slot. The step's inputs count as further slots after those of the system. The results only guide guesses at
/// symmetries, so hard cases are skipped.
class StepCases {
public:
  using SlotValue = std::pair<unsigned, int64_t>;
  /// A Boolean term, and the value that it must have.
  using Condition = std::pair<Term, bool>;
  using Visitor = llvm::function_ref<void(int64_t value, llvm::ArrayRef<SlotValue> cases)>;

  /// The arguments must outlive this object. `all` has the domain of each slot of the system.
  StepCases(const StepSlots &numbers, llvm::ArrayRef<SmallDomain> all, const StaticStep &given)
      : slots(numbers), domains(all), step(given) {}

  /// Visits each value that a scalar term can have, with the slot values that produce it. Skips slot values under which
  /// one of the `conditions` evaluates to the wrong result.
  void forEachCase(Term term, llvm::ArrayRef<Condition> conditions, Visitor visit);
  /// Returns the distinct values of a scalar term that depends on at most one slot, in the order of that slot's values.
  /// Returns nothing for any other term.
  llvm::SmallVector<int64_t, 4> valuesOf(Term term);

  uint64_t visitedTermCount = 0;

private:
  /// The result of evaluating a term: a number, or a slot whose value is needed first, or neither if the term is too
  /// hard.
  struct ValueOrSplit {
    std::optional<int64_t> number = {};
    std::optional<unsigned> splitSlot = {};
  };
  using ValueCache = llvm::SmallDenseMap<std::pair<Term, int64_t>, ValueOrSplit, 16>;

  std::optional<SmallDomain> domainOf(unsigned slot) const;
  uint64_t variableMaskOf(Term term);
  ValueOrSplit evaluateCached(Term term, int64_t element = 0);
  ValueOrSplit evaluateUncached(Term term, int64_t element);
  ValueOrSplit evaluateOperator(Term term);
  void forEachValueOfSlot(unsigned slot, llvm::function_ref<void()> visit);

  const StepSlots &slots;
  llvm::ArrayRef<SmallDomain> domains;
  const StaticStep &step;
  llvm::SmallVector<SlotValue, 4> assumedSlotValues;
  /// The variables whose slots may be in `assumedSlotValues`, as a mask with the bit `id % 64` for each.
  uint64_t splitVariableMask = 0;
  llvm::SmallDenseMap<Term, uint64_t, 16> variableMasks;
  ValueCache caseIndependentCache,
      caseCache; ///< The cached values of terms that do not depend on `assumedSlotValues`, and of terms that do.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_STEPCASES_H
