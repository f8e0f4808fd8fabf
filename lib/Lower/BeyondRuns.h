//===- BeyondRuns.h - Runs beyond a bound ---------------------------------===//
//
// This is a breadth-first search of the system without its bound. It takes two states for the same if they differ only
// in variables that decide no step, so a clock that nobody looks at does not keep it from ending. A thread
// whose only way out is to change such a variable gets a second search, which compares them too.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_BEYONDRUNS_H
#define TENON_LIB_LOWER_BEYONDRUNS_H

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Search/ThreadSearch.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/FiniteProgram.h"

namespace tenon {

class BeyondRuns {
public:
  /// FiniteStates::canEnumerate() holds of the system, whose variables are the `declared` ones without their ranges.
  /// `passive` is as in ViewedSteps. The arguments must outlive this.
  BeyondRuns(const ProgramSystem &system, llvm::ArrayRef<ProgramVariable> declared, llvm::ArrayRef<SystemLeaf> leaves,
             const llvm::BitVector &passive);

  /// Which of the `waiting` threads act or come to rest in some run from a state. The search stops when all have, or
  /// after `maxSteps`, and takes at most a few hundred thousand. There is no result if the budget ends.
  std::optional<ThreadRoles::Freed> freed(const StateMeaning &state, const llvm::BitVector &waiting,
                                          const Budget &budget, uint64_t maxSteps = UINT64_MAX);

private:
  class Search;

  /// Whether the value of a variable at this place can decide which steps are possible, then or later.
  bool decidesSteps(const Place &place, VariableId variable) const;
  /// Whether the lowered code means what the source does in this state (TrustedRanges.h).
  bool isFaithful(const FiniteStates::Loose &state) const;

  const ProgramSystem &system;
  llvm::ArrayRef<ProgramVariable> declared;
  llvm::ArrayRef<SystemLeaf> leaves;
  const llvm::BitVector &passive;
  FiniteStates states;
  RowLayout layout;
  StepPlan needed;
  std::vector<VariableId> trusted;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_BEYONDRUNS_H
