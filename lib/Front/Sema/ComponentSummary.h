//===- ComponentSummary.h - Summarizing a compiled component --------------===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H
#define TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/IR/Code/Unit.h"

namespace tenon {

/// Stores fully lowered code in a component, together with the state layout of its own, shared and temporary variables.
void storeLoweredCode(ComponentModel &component, ir::Unit unit);

/// Fills in the fields of ComponentModel that summarize its code: which of `accept`, `unfair` and fairness it has, its
/// operations, the values that it receives, and the shared variables that one step uses together.
void computeComponentSummary(ComponentModel &component, Model &model);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H
