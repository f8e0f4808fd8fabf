//===- TraceBlocking.h - A constraint for an error trace ------------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_TRACEBLOCKING_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_TRACEBLOCKING_H

#include "tenon/Repair/TraceRemoval/Abduction.h"
#include "tenon/Repair/TraceRemoval/AssumeGuaranteeRepair.h"

#include <map>

namespace tenon {

/// Blocks the error traces of a component one at a time, by adding constraints.
class TraceBlocker {
public:
  /// `repair` holds the component with the constraints added so far, and each call of block() updates it.
  TraceBlocker(const ProgramSystem &system, uint32_t component, const AgrOptions &options, ComponentRepair &repair,
               const Budget &budget)
      : system(system), component(component), options(options), repair(repair), context(*system.terms), budget(budget) {
  }

  /// Adds a constraint that blocks the error trace `run`, and describes it in `step`. Returns false if no constraint
  /// can block the trace.
  bool block(llvm::ArrayRef<SystemStep> run, RepairStep &step);

  std::vector<Term> candidateConditions; ///< The conditions that the last call of block() considered.

private:
  struct Site : AbducedConstraint {
    Location location = 0;
    std::optional<uint32_t> nextTransition = {};     ///< The component's next transition on the run.
    std::optional<uint32_t> previousTransition = {}; ///< The component's transition that leads to `location`.
    bool isAfterLastStep = false; ///< True if the constraint comes after the component's last step in the run, so it
                                  ///< can only make the final state non-accepting.
    bool isExpressibleInSource = true;
  };
  Site siteOf(llvm::ArrayRef<SystemStep> run, const AbducedConstraint &constraint) const;
  ComponentRepair withConstraintAt(const Site &site);
  Verdict quickCheck(const Program &program) const;
  bool canSomeRunPass(const Site &site);
  std::optional<Site> findSufficientSite(llvm::ArrayRef<Site> sites);

  const ProgramSystem &system;
  uint32_t component;
  const AgrOptions &options;
  ComponentRepair &repair;
  SmtContext context;
  const Budget &budget;
  /// For each location of the original component, the sets of valuations that earlier constraints excluded without
  /// making the property hold.
  std::map<Location, std::vector<Term>> excludedRegions;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_TRACEBLOCKING_H
