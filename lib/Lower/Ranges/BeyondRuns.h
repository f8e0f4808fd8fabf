//===- BeyondRuns.h - Runs beyond a bound ---------------------------------===//
//
// This is a breadth-first search of the system without its bound. It merges states that differ only in variables that
// control no step, so a clock that is never read does not prevent termination. If a thread can only make progress by
// changing such a variable, a second search compares these variables too.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_RANGES_BEYONDRUNS_H
#define TENON_LIB_LOWER_RANGES_BEYONDRUNS_H

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/ThreadSearch.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Finite/FiniteProgram.h"

namespace tenon {

class BeyondRuns {
public:
  /// The system must satisfy FiniteStates::canEnumerate(), and its variables are the `declared` ones without
  /// their ranges. `isPassive` comes from passiveComponents(). The arguments must outlive this object.
  BeyondRuns(const ProgramSystem &system, llvm::ArrayRef<ProgramVariable> declared, llvm::ArrayRef<SystemLeaf> leaves,
             const llvm::BitVector &isPassive);

  /// Returns which of the `waiting` threads make progress or reach an end or idle location in some run from a state.
  /// The search stops when all have, or after a few hundred thousand steps. Returns nothing if the budget runs out.
  std::optional<ThreadRoles::FreedThreads> unblockedThreads(const StateMeaning &state, const llvm::BitVector &waiting,
                                                            const Budget &budget);

private:
  class Search;

  /// Returns true if the variable's value at these locations can affect which steps are enabled, now or later.
  bool affectsEnabledness(const Place &place, VariableId variable) const;
  /// Returns true if each live variable whose range the lowered code relies on (TrustedRanges.h) is within that range.
  bool areCriticalRangesRespected(const FiniteStates::UnstoredState &state) const;

  const ProgramSystem &system;
  llvm::ArrayRef<ProgramVariable> variablesWithRanges;
  llvm::ArrayRef<SystemLeaf> leaves;
  const llvm::BitVector &isPassiveComponent;
  FiniteStates states;
  RowLayout layout;
  StepPlan liveVariablePlan;
  std::vector<VariableId> rangeCriticalVariableIds;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_RANGES_BEYONDRUNS_H
