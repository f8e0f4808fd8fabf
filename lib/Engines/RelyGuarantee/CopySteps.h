//===- CopySteps.h - The combined steps of several copies -----------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_COPYSTEPS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_COPYSTEPS_H

#include "Bdd.h"

#include <map>

namespace tenon::rely {

/// The steps that some copies (Subject.h) may take, over the cells of the enclosing premise.
struct CopySteps {
  /// The copies' steps are those of this relation that lead to states with all `invariants`. These are kept separate,
  /// so that the relation stays as local as most steps are.
  Bdd relation;
  std::vector<Bdd> invariants = {}; ///< Conditions on the cells after a step.
  /// The steps of others that violate the copies' assumptions, by the text of the clause. One diagram for several
  /// clauses could have the product of their sizes.
  std::map<std::string, Bdd> assumptionViolations = {};
  Bdd mutualViolations = {}; ///< The steps of one copy that violate an assumption of another.
  Bdd mutexesAvailable =
      Bdd::of(true); ///< The states in which the copies need no mutex that another moving copy holds.

  /// Returns those of `steps` that the copies can take.
  Bdd stepsAmong(const Bdd &steps) const;
};

/// Returns the union of two sets of copies, which must be disjoint.
CopySteps unionOf(CopySteps a, CopySteps b);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_COPYSTEPS_H
