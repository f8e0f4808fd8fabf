//===- Races.h - Data races -----------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_RACES_H
#define TENON_LIB_CHECK_REFERENCE_RACES_H

#include "Steps.h"

namespace tenon::reference {

/// For each path that has stopped at the name of a `step`, runs the body and adds its reads to StepPaths::sharedReads.
/// The name needs no partner, so the thread can always make those reads.
void addReadsOfNamedSteps(StepPaths &paths);

/// Whether the state with these offers and steps has a data race. The time is quadratic in their accesses.
bool hasDataRace(llvm::ArrayRef<LeafOffers> leafOffers, const CombinedSteps &jointSteps);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_RACES_H
