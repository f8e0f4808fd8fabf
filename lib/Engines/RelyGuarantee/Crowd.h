//===- Crowd.h - The steps of several copies ------------------------------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_CROWD_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_CROWD_H

#include "Bdd.h"

#include <map>

namespace tenon::rely {

/// What some copies may do together, over the cells of the premise around them.
struct Crowd {
  /// Their steps are those of this relation that lead to states with all `invariants`. With these in it, the relation
  /// could not stay as local as most steps are.
  Bdd relation;
  std::vector<Bdd> invariants = {}; ///< They are over the cells after a step.
  /// The steps of others that break their assumptions, by the text of the clause. One diagram for several clauses could
  /// have the product of their sizes.
  std::map<std::string, Bdd> disturbances = {};
  Bdd clashes = {};           ///< The steps of one that break an assumption of another.
  Bdd spares = Bdd::of(true); ///< Where this holds, they need none of the mutexes that another mover holds.

  /// Their steps among these.
  Bdd stepsAmong(const Bdd &steps) const;
};

/// The two must have no copy in common.
Crowd unionOf(Crowd a, Crowd b);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_CROWD_H
