//===- ViolationAutomaton.h - Which runs of compiled steps violate a formula -===//

#ifndef TENON_LIB_CHECK_GOALS_VIOLATIONAUTOMATON_H
#define TENON_LIB_CHECK_GOALS_VIOLATIONAUTOMATON_H

#include "FormulaOverSteps.h"

#include "tenon/Core/Ltl/Tableau.h"
#include "tenon/Core/Search/RunSearch.h"

namespace tenon {

/// An automaton that accepts the runs that violate a formula, and with `usesWeakFairness` only the weakly fair ones. Each thread and each until subformula
/// needs one acceptance condition, and the automaton gives up if there are more than 64. The constructor's arguments must outlive it.
class ViolationAutomaton final : public RunAutomaton {
public:
  ViolationAutomaton(const FormulaOverSteps &over, LivenessSteps &steps, bool isWeak, const Budget &budget);

  std::optional<StepKind> kindOf(Action action) override;
  uint32_t valuationOf(const uint64_t *state) override { return steps.valuationOf(state); }
  std::optional<std::vector<Move>> movesOf(uint32_t from, uint32_t letter, uint32_t valuation) override;

private:
  static constexpr unsigned DutyCount = 64;

  llvm::BitVector trackedConditions(const llvm::BitVector &conditions) const;
  bool hasTooManyDuties() const { return threads.size() + untils.size() > DutyCount; }
  Duties dutiesOf(const llvm::BitVector &movers);
  void addUntils(LtlId formula, llvm::DenseSet<LtlId> &seen);

  const FormulaOverSteps &over;
  LivenessSteps &steps;
  bool isWeak;
  StepAlphabet alphabet;
  LtlPool pool;
  LtlId negation;
  Tableau tableau;
  /// The index of each thread's acceptance bit. Threads get the lowest bits, in order of appearance.
  llvm::DenseMap<unsigned, unsigned> threads;
  llvm::DenseMap<LtlId, Duties> untils;
  Duties dutiesOfUntils = 0;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_VIOLATIONAUTOMATON_H
