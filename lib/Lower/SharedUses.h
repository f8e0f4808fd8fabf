//===- SharedUses.h - Whether code uses shared variables ------------------===//

#ifndef TENON_LIB_LOWER_SHAREDUSES_H
#define TENON_LIB_LOWER_SHAREDUSES_H

#include "tenon/Front/Sema/ComponentModel.h"

namespace tenon {

class Lowering;

/// The component with code that has a Touch for each access to shared data. It must have `ports`.
ComponentModel withSites(ComponentModel component, Lowering &lowering);

/// Whether a component names a shared variable in code that constants do not rule out. Its program cannot tell, because
/// a step that ranges make trivial or impossible no longer has the variable. The time is linear in its statements.
bool usesSharedVariables(const ComponentModel &component, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_LOWER_SHAREDUSES_H
