//===- Differences.h - Chooses the differences that views track -----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H

#include "FieldClasses.h"
#include "ViewProof.h"

namespace tenon {

/// Returns the shape for views with this many members. The windows grow with that number, so a later attempt also
/// distinguishes more values. `system` is the system of `classified`, possibly with ledgers added.
ViewShape viewShapeFor(const FamilySystem &system, const ClassifiedSystem &classified, unsigned members);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H
