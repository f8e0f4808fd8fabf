//===- Differences.h - Chooses the differences that views track -----------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H

#include "FieldClasses.h"
#include "ViewProof.h"

namespace tenon {

/// Chooses which differences of fields a view with `members` threads records, and within which ranges it records them
/// exactly. The ranges grow with `members`, so an attempt with larger views also distinguishes more values. `system` is
/// `classified.system`, possibly extended by withCounterShares().
ViewShape viewShapeFor(const FamilySystem &system, const ClassifiedSystem &classified, unsigned members);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H
