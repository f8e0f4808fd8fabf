//===- ComponentSummary.h - What the rest of Tenon asks about a component -===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H
#define TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H

#include "tenon/Front/Sema/Model.h"
#include "tenon/IR/Code/Unit.h"

namespace tenon {

/// Gives a component its code after all passes, and the columns of that.
void adoptCode(ComponentModel &component, ir::Unit unit);

/// Reads the members of ComponentModel off its code that tell of marks, operations and shared variables.
void summarize(ComponentModel &component, Model &model);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTSUMMARY_H
