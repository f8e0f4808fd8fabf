//===- CopySteps.h - The steps that contracts allow -----------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_COPYSTEPS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_COPYSTEPS_H

#include "Bdd.h"

#include <map>

namespace tenon::rely {

/// The steps that the contracts of some instances (ContractCopy) allow, over the variables of the enclosing premise.
struct CopySteps {
  /// The allowed steps are those of this relation that lead to states satisfying all `invariants`. The invariants are
  /// not conjoined, so that the relation constrains few variables and stays small.
  Bdd relation;
  std::vector<Bdd> invariants = {}; ///< Conditions on the state after a step.
  /// Maps the text of each assumption of these instances to the steps of other threads that violate it. One diagram for
  /// several clauses could have the product of their sizes.
  std::map<std::string, Bdd> assumptionViolations = {};
  Bdd mutualViolations = {}; ///< The steps of one of these instances that violate an assumption of another.
  Bdd noMutexConflict = Bdd::constant(true); ///< The states in which the mutexes that these instances must hold are not
                                             ///< held by another instance that takes a step.

  /// Returns the subset of `steps` that these instances can take.
  Bdd allowedSubsetOf(const Bdd &steps) const;
};

/// Returns the combined steps of two disjoint sets of instances.
CopySteps unionOf(CopySteps a, CopySteps b);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_COPYSTEPS_H
