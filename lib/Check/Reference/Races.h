//===- Races.h - Data races -----------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_RACES_H
#define TENON_LIB_CHECK_REFERENCE_RACES_H

#include "Steps.h"

namespace tenon::reference {

/// Adds the reads after the name of a `step` to StepPaths::reads, since such a name needs no partner.
void addReadsOfNamedSteps(StepPaths &ways);

/// Whether the state with these offers and steps has a data race. The time is quadratic in their accesses.
bool isRace(llvm::ArrayRef<LeafOffers> leafOffers, const CombinedSteps &meetings);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_RACES_H
