//===- SharedUses.h - Whether code uses shared variables ------------------===//

#ifndef TENON_LIB_LOWER_MEMORY_SHAREDUSES_H
#define TENON_LIB_LOWER_MEMORY_SHAREDUSES_H

#include "tenon/Front/Sema/ComponentModel.h"

namespace tenon {

class Lowering;

/// Returns the component with a Touch in its code for each access to shared data. The component must have `ports`.
ComponentModel withAccessSites(ComponentModel component, Lowering &lowering);

/// Returns true if a component names a shared variable in code that constants do not make dead. Its program does not
/// show this, because a step that ranges make trivial or impossible loses the variable. Takes linear time.
bool usesSharedVariables(const ComponentModel &component, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_LOWER_MEMORY_SHAREDUSES_H
