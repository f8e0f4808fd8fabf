//===- GoodCycles.h - The actions that only a violation repeats -----------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GOODCYCLES_H
#define TENON_LIB_REPAIR_SELECTION_GOODCYCLES_H

#include "FaultyModel.h"

namespace tenon {

/// Whether it is sure that each run of the faulty model which repeats an action for ever violates a goal. That takes
/// one check for each violated formula.
bool recursOnlyInViolations(FaultyModel &faulty, LabelId action);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GOODCYCLES_H
