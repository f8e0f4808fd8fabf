//===- FailingStatements.h - What all failing runs have in common ---------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H
#define TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H

#include "FaultyModel.h"

namespace tenon {

/// Returns a sentence that lists the statements executed by every failing run. If passing runs can avoid some of these,
/// lists only the avoidable ones. Returns nullopt unless the system has data, fails by a finite run, and can be
/// explored fully. Takes O(edges × statements²) time at worst, and usually nearly linear time.
std::optional<std::string> describeFailingStatements(FaultyModel &faulty);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H
