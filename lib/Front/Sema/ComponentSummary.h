//===- ComponentSummary.h - Summarizing a compiled component --------------===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H
#define TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/IR/Code/Unit.h"

namespace tenon {

/// Stores the fully lowered code, and its columns, in a component.
void adoptCode(ComponentModel &component, ir::Unit unit);

/// Computes the members of ComponentModel that describe the marks, operations and shared variables in its code.
void summarize(ComponentModel &component, Model &model);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H
