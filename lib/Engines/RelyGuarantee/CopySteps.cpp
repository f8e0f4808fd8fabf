//===- CopySteps.cpp - The steps that contracts allow ---------------------===//

#include "CopySteps.h"

using namespace llvm;

namespace tenon::rely {

Bdd CopySteps::stepsAmong(const Bdd &steps) const {
  if (any_of(invariants, [&](const Bdd &invariant) { return !invariant.intersects(steps); }))
    return {};
  Bdd among = relation & steps;
  for (const Bdd &invariant : invariants)
    among &= invariant;
  return among;
}

/// Prepares a set of steps for a union with `other`. Removes the steps that need a mutex held by an instance in `other`, records the steps that violate the assumptions of `other`, and conjoins to the relation the invariants that `other` lacks.
static void fitBeside(CopySteps &crowd, const CopySteps &other) {
  crowd.relation &= other.mutexesAvailable;
  crowd.mutualViolations &= other.mutexesAvailable;
  for (const Bdd &against : make_second_range(other.assumptionViolations))
    crowd.mutualViolations |= crowd.stepsAmong(against);
  for (const Bdd &invariant : std::exchange(crowd.invariants, {}))
    if (is_contained(other.invariants, invariant))
      crowd.invariants.push_back(invariant);
    else
      crowd.relation &= invariant;
}

CopySteps unionOf(CopySteps a, CopySteps b) {
  fitBeside(a, b);
  fitBeside(b, a);
  a.relation |= b.relation;
  a.mutualViolations |= b.mutualViolations;
  a.mutexesAvailable &= b.mutexesAvailable;
  for (const auto &[clause, against] : b.assumptionViolations)
    a.assumptionViolations[clause] |= against;
  return a;
}

} // namespace tenon::rely
