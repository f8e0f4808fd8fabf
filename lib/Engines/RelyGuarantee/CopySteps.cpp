//===- CopySteps.cpp - The steps that contracts allow ---------------------===//

#include "CopySteps.h"

using namespace llvm;

namespace tenon::rely {

Bdd CopySteps::allowedSubsetOf(const Bdd &steps) const {
  if (any_of(invariants, [&](const Bdd &invariant) { return !invariant.intersects(steps); }))
    return {};
  Bdd among = relation & steps;
  for (const Bdd &invariant : invariants)
    among &= invariant;
  return among;
}

/// Prepares a set of steps for a union with `other`. Removes the steps that need a mutex held by an instance in
/// `other`, records the steps that violate the assumptions of `other`, and conjoins to the relation the invariants that
/// `other` lacks.
static void prepareForUnion(CopySteps &copySteps, const CopySteps &other) {
  copySteps.relation &= other.noMutexConflict;
  copySteps.mutualViolations &= other.noMutexConflict;
  for (const Bdd &against : make_second_range(other.assumptionViolations))
    copySteps.mutualViolations |= copySteps.allowedSubsetOf(against);
  for (const Bdd &invariant : std::exchange(copySteps.invariants, {}))
    if (is_contained(other.invariants, invariant))
      copySteps.invariants.push_back(invariant);
    else
      copySteps.relation &= invariant;
}

CopySteps unionOf(CopySteps a, CopySteps b) {
  prepareForUnion(a, b);
  prepareForUnion(b, a);
  a.relation |= b.relation;
  a.mutualViolations |= b.mutualViolations;
  a.noMutexConflict &= b.noMutexConflict;
  for (const auto &[clause, against] : b.assumptionViolations)
    a.assumptionViolations[clause] |= against;
  return a;
}

} // namespace tenon::rely
