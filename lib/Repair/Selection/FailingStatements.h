//===- FailingStatements.h - What all failing runs have in common ---------===//

#ifndef TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H
#define TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H

#include "FaultyModel.h"

namespace tenon {

/// Names the statements that every run to the failure of the question passes. If runs that end well can do without some
/// of these, it names only those. It returns nothing unless the system has data, fails by a finite run, and can be
/// explored whole. The time is O(edges × statements²) at worst, and nearly linear as a rule.
std::optional<std::string> describeFailingStatements(FaultyModel &faulty);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_FAILINGSTATEMENTS_H
