//===- Differences.h - What views keep ------------------------------------===//

#ifndef TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H
#define TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H

#include "FieldClasses.h"
#include "ViewProof.h"

namespace tenon {

/// The shape for views of so many members. Windows grow with that number, so a later attempt also tells more values
/// apart. `system` is that of `classified`, with any ledgers.
ViewShape shapeFor(const FamilySystem &system, const ClassifiedSystem &classified, unsigned members);

} // namespace tenon

#endif // TENON_LIB_ENGINES_PARAMETERIZED_DIFFERENCES_H
