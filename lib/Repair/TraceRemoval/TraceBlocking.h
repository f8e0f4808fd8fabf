//===- TraceBlocking.h - A constraint for an error trace ------------------===//

#ifndef TENON_LIB_REPAIR_TRACEREMOVAL_TRACEBLOCKING_H
#define TENON_LIB_REPAIR_TRACEREMOVAL_TRACEBLOCKING_H

#include "tenon/Repair/TraceRemoval/Abduction.h"
#include "tenon/Repair/TraceRemoval/AssumeGuaranteeRepair.h"

#include <map>

namespace tenon {

/// Makes error traces of a component impossible, one after the other, by constraints.
class TraceBlocker {
public:
  /// `repair` is the component as it is at the time of each call, and is changed.
  TraceBlocker(const ProgramSystem &system, uint32_t component, const AgrOptions &options, ComponentRepair &repair,
               const Budget &budget)
      : system(system), component(component), options(options), repair(repair), context(*system.terms), budget(budget) {
  }

  /// Says in `step` what was done. False if no constraint blocks the run.
  bool block(llvm::ArrayRef<SystemStep> run, RepairStep &step);

  std::vector<Term> considered; ///< The conditions among which the last call has chosen.

private:
  struct Site : AbducedConstraint {
    Location location = 0;
    std::optional<uint32_t> next = {}; ///< The component's next transition on the run.
    bool isEnd = false;                ///< The component has done its part, and is to accept no more.
    bool isWritable = true;
  };
  Site siteOf(llvm::ArrayRef<SystemStep> run, const AbducedConstraint &constraint) const;
  ComponentRepair with(const Site &site);
  Verdict glanceAt(const Program &program) const;
  bool isPassed(const Site &site);
  std::optional<Site> sufficient(llvm::ArrayRef<Site> sites);

  const ProgramSystem &system;
  uint32_t component;
  const AgrOptions &options;
  ComponentRepair &repair;
  SmtContext context;
  const Budget &budget;
  std::map<Location, std::vector<Term>> excluded; ///< What was not enough to exclude at an original location.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_TRACEREMOVAL_TRACEBLOCKING_H
