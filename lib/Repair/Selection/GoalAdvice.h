//===- GoalAdvice.h - Suggesting a goal that the model lacks --------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_GOALADVICE_H
#define TENON_LIB_REPAIR_SELECTION_GOALADVICE_H

#include "FaultyModel.h"

namespace tenon {

/// Returns advice on adding a goal that would detect how the model text `version` differs from the faulty model. Quotes
/// a concrete goal only if `version` violates it, which takes one or two short checks.
std::string adviceOn(const MissingGoal &goal, FaultyModel &faulty, llvm::StringRef version);

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_GOALADVICE_H
