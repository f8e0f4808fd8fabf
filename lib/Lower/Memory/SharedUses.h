//===- SharedUses.h - Whether code uses shared variables ------------------===//

#ifndef TENON_LIB_LOWER_MEMORY_SHAREDUSES_H
#define TENON_LIB_LOWER_MEMORY_SHAREDUSES_H

#include "tenon/Front/Sema/ComponentModel.h"

namespace tenon {

class Lowering;

/// Returns a copy of the component whose IR marks each access to shared data with an ir::Op::RecordAccess.
/// ComponentModel::ports must be set.
ComponentModel withAccessSites(ComponentModel component, Lowering &lowering);

/// Returns true if a component mentions a shared variable in code that is reachable after constant folding. The lowered
/// program cannot tell, because simplifying by ranges may remove the variable from a step. Takes linear time.
bool usesSharedVariables(const ComponentModel &component, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_LOWER_MEMORY_SHAREDUSES_H
