//===- FailingStatements.h - What all failing runs have in common ---------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H
#define TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H

#include "FaultyModel.h"

namespace tenon {

/// Names the statements that every run to the question's failure executes. If passing runs can avoid some of them,
/// names only those. Returns nullopt unless the system has data, fails by a finite run, and can be explored fully.
/// Takes O(edges × statements²) time at worst, and usually nearly linear time.
std::optional<std::string> describeFailingStatements(FaultyModel &faulty);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H
