//===- tenon/Lower/Finite/LivenessSteps.h - Compiled steps for liveness searches -===//

#ifndef TENON_LOWER_FINITE_LIVENESSSTEPS_H
#define TENON_LOWER_FINITE_LIVENESSSTEPS_H

#include "tenon/Core/CompiledSteps/CompiledSteps.h"
#include "tenon/Lower/Finite/SystemGraph.h"
#include <map>

namespace tenon {

/// Returns the label of a step's rule, extended by the values of its message.
LabelId ruleLabelWithMessage(const ProgramSystem &system, const NamedStep &named);

/// The externally visible label of a step, and its channel. The two are equal unless the step has a message.
struct VisibleStepLabel {
  LabelId label, channel;
};
VisibleStepLabel visibleLabelOfStep(const ProgramSystem &system, const NamedStep &named);
/// An overload for a caller that has already computed ruleLabelWithMessage().
VisibleStepLabel visibleLabelOfStep(const ProgramSystem &system, const NamedStep &named, LabelId rule);

/// Returns the set of components that are buffers, properties or providers of shared variables.
llvm::BitVector passiveComponents(const ProgramSystem &system, llvm::ArrayRef<SystemLeaf> leaves, const Model &model);

/// Returns which threads take part in a step and which make progress in it, ignoring fairness. `isPassive`
/// comes from passiveComponents().
ThreadRoles::Role threadRolesIgnoringFairness(const NamedStep &named, const ProgramSystem &system,
                                              llvm::ArrayRef<SystemLeaf> leaves, const llvm::BitVector &isPassive);

/// Adds to ProgramSystem::observed the shared variables that are written but never read, if only their value shows
/// whether a write is progress or busy waiting. Skips a variable that has too many initial values.
void observeWriteOnlyVariables(ProgramSystem &system);

/// The compiled steps of a system after the reductions that a GraphOptions allows, with their effect on threads and
/// conditions. Both lowerToGraph() and the on-the-fly search use them. Only `compiledSteps` is safe to share among
/// threads.
class LivenessSteps {
public:
  /// `programs` is lowerSystem() of `source`, and both must outlive this object. If `proofs` gives a budget for proving
  /// symmetries, a search for stuck threads uses symmetry reduction, and each NamedStep records its permutation of the
  /// components. `room` is the space that states reserve for list elements.
  LivenessSteps(const ProgramSystem &programs, const SystemModel &source, const Model &model, const GraphOptions &view,
                ReservedCapacity room, const Budget *proofs = nullptr);

  ThreadRoles::Role threadRolesOf(const NamedStep &named) const;
  /// Returns the index in `conditionValuations` of the set of conditions that hold in a state. Index 0 is the empty
  /// set.
  uint32_t valuationOf(const uint64_t *state);

  const ProgramSystem &system;
  std::shared_ptr<const CompiledSteps> compiledSteps; ///< The compiled steps, with their names.
  llvm::BitVector isPassiveComponent;                 ///< The result of passiveComponents().
  bool usesSymmetryReduction = false;
  std::vector<llvm::BitVector> conditionValuations;
  /// One bit per leaf, then one per `weak` or `strong` obligation that threadRolesOf() has met. A bit is set
  /// if the fairness is strong.
  mutable llvm::BitVector hasStrongFairness;

private:
  bool canBlockOthers(uint32_t component) const;
  StepPlan planReductions(const GraphOptions &view, const Budget *proofs);
  void addFairnessObligations(const NamedStep &named, ThreadRoles::Role &role) const;

  llvm::ArrayRef<SystemLeaf> leaves;
  bool assumesThreadFairness;
  std::optional<ProgramSystem> plannedSystem; ///< The copy of the system, with a monitor for the observations, on which
                                              ///< reductions and symmetries were planned.
  mutable std::map<std::tuple<uint32_t, const char *, std::string>, unsigned> bitOfFairnessObligation;
  std::vector<Term> conditions;
  std::vector<std::function<bool(const uint64_t *)>> conditionTests;
  /// A binary decision tree with one level per condition, stored as two entries per node. An entry on the last level is
  /// an index into `conditionValuations`. Any other entry is the index of a node.
  std::vector<std::optional<uint32_t>> valuationTree;
};

} // namespace tenon

#endif // TENON_LOWER_FINITE_LIVENESSSTEPS_H
