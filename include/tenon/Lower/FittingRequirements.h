//===- tenon/Lower/FittingRequirements.h - The system of a requirement ----===//
//
// Sema gives `check S;` a part for each standalone requirement whose variables S has (Sema/Requirements.h). Whether the
// actions fit is decided here, because an alphabet is known only after lowering. A requirement is meant for a system if
// no other system on which it could be checked has more of its actions. So one that fits nowhere is still checked, and
// turns out vacuous.
//
// These functions lower the requirement and the processes of the systems, but compose no system.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_FITTINGREQUIREMENTS_H
#define TENON_LOWER_FITTINGREQUIREMENTS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// The actions that a requirement names when it is checked on a system.
std::vector<LabelId> actionsOfRequirement(llvm::StringRef requirement, llvm::StringRef system, Lowering &lowering);

/// Whether `check S;` or the default checks take a requirement to be about this system.
bool isMeantFor(llvm::StringRef requirement, llvm::StringRef system, Lowering &lowering);

/// False only for a part of `check S;` whose requirement is meant for another system. Such a goal has no answer.
bool isAsked(const Goal &goal, Lowering &lowering);

/// The standalone properties and observers that the default checks of a system include. A model without components has
/// none, as in LTSA.
std::vector<llvm::StringRef> defaultPropertiesOf(llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_FITTINGREQUIREMENTS_H
