//===- PlainActions.h - Actions that look like calls ----------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_PLAINACTIONS_H
#define TENON_LIB_CHECK_REVIEW_PLAINACTIONS_H

#include "SystemActions.h"

namespace tenon {

/// Remarks on plain actions such as `wait;` that have the name of a well-known function, and so look like calls.
/// Actions that another definition shares or mentions are exempt. A name that is hardly ever an action, such as
/// `panic`, is an error. The source is scanned once for each model.
void reviewPlainActions(const SystemActions &actions, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_PLAINACTIONS_H
