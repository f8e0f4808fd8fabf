//===- BeyondIntervals.h - What cannot happen beyond a bound --------------===//
//
// The interval analysis has one node for each combination of component locations (a Place), so it tracks control
// exactly. As an overapproximation, it can only prove that a thread stays blocked.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_LOWER_RANGES_BEYONDINTERVALS_H
#define TENON_LIB_LOWER_RANGES_BEYONDINTERVALS_H

#include "tenon/Core/CompiledSteps/StepAccess.h"
#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/IntervalFixpoint.h"
#include "tenon/Front/Sema/SystemModel.h"
#include "tenon/Lower/Finite/FiniteProgram.h"

#include <deque>

namespace tenon {

class BeyondIntervals {
public:
  /// The system's variables are the `declared` ones without their ranges, and `isPassive` comes from
  /// passiveComponents(). The arguments must outlive this object.
  BeyondIntervals(const ProgramSystem &system, llvm::ArrayRef<ProgramVariable> declared,
                  llvm::ArrayRef<SystemLeaf> leaves, const llvm::BitVector &isPassive)
      : system(system), variablesWithRanges(declared), leaves(leaves), isPassiveComponent(isPassive), slots(system),
        liveVariablePlan(planSteps(system, {})) {}

  /// Returns the `waiting` threads that may make progress or reach an end or idle location in some run from `state`.
  /// Visits each reachable combination of locations a few times for each variable. Returns nothing if the budget runs
  /// out.
  std::optional<llvm::BitVector> possiblyUnblockedThreads(const StateMeaning &state, const llvm::BitVector &waiting,
                                                          const Budget &budget);

private:
  /// The system step from which an edge of the interval analysis was made.
  struct EdgeStep {
    SystemStep step;
    llvm::BitVector writtenSlots;
    bool assumesBlindWrite; ///< True if the edge covers only the case that the step writes shared data without reading
                            ///< any.
  };
  struct Node {
    Place place;
    bool isExpanded = false;
    std::vector<IntervalEdge> edges = {};
    std::vector<EdgeStep> stepOfEdge = {}; ///< The move of each edge.
  };

  size_t nodeOf(const Place &place);
  llvm::ArrayRef<IntervalEdge> edgesFrom(Node &node);
  void trackVariables(const StateMeaning &state, IntervalFixpoint &fixpoint) const;
  bool mayChangeSharedOrReceiverData(const EdgeStep &move, const IntervalFixpoint::Store &store,
                                     ElementIntervals before) const;
  llvm::BitVector endedOrIdleThreads(const Place &place) const;

  const ProgramSystem &system;
  llvm::ArrayRef<ProgramVariable> variablesWithRanges;
  llvm::ArrayRef<SystemLeaf> leaves;
  const llvm::BitVector &isPassiveComponent;
  StepSlots slots;
  StepPlan liveVariablePlan;
  std::deque<Node> nodes; ///< One node for each combination of locations that any query has reached so far.
  std::map<Place, size_t> nodeIndexOfPlace;
};

} // namespace tenon

#endif // TENON_LIB_LOWER_RANGES_BEYONDINTERVALS_H
