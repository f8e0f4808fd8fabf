//===- tenon/Lower/Properties/FittingRequirements.h - Matching requirements to systems -===//
//
// Sema adds a goal to `check S;` for each standalone requirement whose variables S has (Sema/Requirements.h). Whether
// its actions match is decided here, because alphabets are known only after lowering. A requirement is *meant for* a
// system if no other candidate system has more of the requirement's actions. So a requirement that matches no system is
// still checked, and turns out to be vacuous.
//
// These functions lower the requirement and the processes of the systems, but compose no system.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PROPERTIES_FITTINGREQUIREMENTS_H
#define TENON_LOWER_PROPERTIES_FITTINGREQUIREMENTS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns the actions that a requirement names when it is checked on a system.
std::vector<LabelId> actionsOfRequirement(llvm::StringRef requirement, llvm::StringRef system, Lowering &lowering);

/// Returns true if `check S;` or the default checks apply the requirement to this system.
bool requirementAppliesTo(llvm::StringRef requirement, llvm::StringRef system, Lowering &lowering);

/// Returns false only for a goal of `check S;` whose requirement is meant for another system. Such a goal is skipped.
bool goalApplies(const Goal &goal, Lowering &lowering);

/// Returns the standalone properties and observers that the default checks of a system include. As in LTSA, a model
/// without components has none.
std::vector<llvm::StringRef> defaultPropertiesOf(llvm::StringRef system, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_FITTINGREQUIREMENTS_H
