//===- TriedChanges.h - The changes in a fix that the user supplies -------===//

#ifndef TENON_LIB_REPAIR_SELECTION_TRIEDCHANGES_H
#define TENON_LIB_REPAIR_SELECTION_TRIEDCHANGES_H

#include "tenon/Repair/Judge/Comparison.h"
#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

/// Describes the lines in which a text differs from the original.
std::vector<FoundRepair::Change> describeTriedChanges(const LoadedModel &original, const LoadedModel &given);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_TRIEDCHANGES_H
