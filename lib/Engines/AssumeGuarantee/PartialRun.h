//===- PartialRun.h - Extends a run of a subset to more components --------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTIALRUN_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTIALRUN_H

#include "PartsSystem.h"

#include "tenon/Support/WorkMeter.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon {

/// A run of some components of a system, which is extended to the other components one by one. A component that is
/// added must perform the `fixedLabels` exactly as in the run. It may insert steps with its other labels, which are
/// fixed from then on. There is no backtracking, so a failure does not prove that the whole system lacks such a run.
class PartialRun {
public:
  /// Starts from `steps`. Each step needs its synchronization rule, but participants and target states only for the
  /// components that will not join later.
  PartialRun(const PartsSystem &system, Trace steps, llvm::DenseSet<LabelId> fixedLabels, bool allowsError,
             const Budget &budget);

  /// Extends the run to a component, by a shortest path on which it follows the run or, with `toError`, reaches ERROR
  /// on the way. The run is cut off at any ERROR. Returns false if there is no such path. O(length × transitions of the
  /// component).
  bool extendToComponent(uint32_t component, bool toError = false);
  /// Returns the components outside the subset that cannot follow the run even if their other labels are unconstrained,
  /// ordered by where they first fail.
  std::vector<uint32_t> refutingComponents(const std::vector<bool> &isInside);
  /// Extends the run to all outside components that share one of its labels. Returns an empty list on success.
  /// Otherwise the list ends with the first component that cannot follow the run or makes it too long. Each earlier
  /// entry is a component that inserted a step which needs the next entry.
  std::vector<uint32_t> extendToInvolvedComponents(std::vector<bool> isInside);

  const Trace &trace() const { return run; }
  /// Returns the budget limit that was reached, if any. In that case all results are meaningless.
  Budget::Limit reachedLimit() const { return meter.limit(); }

private:
  struct ComponentPath {
    std::optional<std::vector<Transition>> transitions;
    size_t firstRefusedStep = 0; ///< If there is no path, the first step of the run that the component cannot take.
  };
  ComponentPath findPath(uint32_t component, bool toError);
  std::vector<uint32_t> markNewlyInvolvedComponents(std::vector<bool> &isKnown);

  const PartsSystem &system;
  Trace run;
  llvm::DenseSet<LabelId> fixedLabels;
  bool allowsError;
  WorkMeter meter;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_PARTIALRUN_H
