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
  /// `repair` holds the component's current state, and each call of block() updates it.
  TraceBlocker(const ProgramSystem &system, uint32_t component, const AgrOptions &options, ComponentRepair &repair,
               const Budget &budget)
      : system(system), component(component), options(options), repair(repair), context(*system.terms), budget(budget) {
  }

  /// Blocks a run, and describes the change in `step`. Returns false if no constraint blocks it.
  bool block(llvm::ArrayRef<SystemStep> run, RepairStep &step);

  std::vector<Term> candidateConditions; ///< The candidate conditions of the last call.

private:
  struct Site : AbducedConstraint {
    Location location = 0;
    std::optional<uint32_t> next = {}; ///< The component's next transition on the run.
    bool isEnd = false; ///< True if the component has finished its part of the run, and must stop accepting.
    bool isWritable = true;
  };
  Site siteOf(llvm::ArrayRef<SystemStep> run, const AbducedConstraint &constraint) const;
  ComponentRepair withConstraintAt(const Site &site);
  Verdict quickCheck(const Program &program) const;
  bool isPassable(const Site &site);
  std::optional<Site> findSufficientSite(llvm::ArrayRef<Site> sites);

  const ProgramSystem &system;
  uint32_t component;
  const AgrOptions &options;
  ComponentRepair &repair;
  SmtContext context;
  const Budget &budget;
  /// The regions already excluded at each original location, without success.
  std::map<Location, std::vector<Term>> excludedRegions;
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_TRACEBLOCKING_H
