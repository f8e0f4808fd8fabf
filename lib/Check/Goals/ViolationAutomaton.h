//===- ViolationAutomaton.h - Which runs of compiled steps violate a formula -===//

#ifndef TENON_LIB_CHECK_GOALS_VIOLATIONAUTOMATON_H
#define TENON_LIB_CHECK_GOALS_VIOLATIONAUTOMATON_H

#include "FormulaOverSteps.h"

#include "tenon/Core/Ltl/Tableau.h"
#include "tenon/Core/Search/RunSearch.h"

namespace tenon {

/// An automaton that accepts the runs that violate a formula, and with `usesWeakFairness` only the weakly fair ones.
/// Each thread and each until subformula needs one acceptance condition, and the automaton gives up if there are more
/// than 64. The constructor's arguments must outlive it.
class ViolationAutomaton final : public RunAutomaton {
public:
  ViolationAutomaton(const FormulaOverSteps &over, LivenessSteps &steps, bool usesWeakFairness, const Budget &budget);

  std::optional<StepKind> kindOf(Action action) override;
  uint32_t valuationOf(const uint64_t *state) override { return steps.valuationOf(state); }
  std::optional<std::vector<Move>> movesOf(uint32_t from, uint32_t letter, uint32_t valuation) override;

private:
  static constexpr unsigned MaxAcceptanceConditions = 64;

  llvm::BitVector conditionsToTableauBits(const llvm::BitVector &conditions) const;
  bool exceedsAcceptanceBits() const {
    return bitIndexOfThread.size() + acceptanceBitOfUntil.size() > MaxAcceptanceConditions;
  }
  AcceptanceMask acceptanceBitsOfThreads(const llvm::BitVector &movers);
  void assignBitsToUntils(LtlId formula, llvm::DenseSet<LtlId> &seen);

  const FormulaOverSteps &abstractFormula;
  LivenessSteps &steps;
  bool usesWeakFairness;
  StepAlphabet alphabet;
  LtlPool pool;
  LtlId negatedFormula;
  Tableau tableau;
  /// The index of each thread's acceptance bit. Threads get the lowest bits, in order of appearance.
  llvm::DenseMap<unsigned, unsigned> bitIndexOfThread;
  llvm::DenseMap<LtlId, AcceptanceMask> acceptanceBitOfUntil;
  AcceptanceMask allUntilBits = 0;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_VIOLATIONAUTOMATON_H
