//===- WatchedVariables.h - Variables that are mistaken for actions -------===//

#ifndef TENON_LIB_CHECK_GOALS_WATCHEDVARIABLES_H
#define TENON_LIB_CHECK_GOALS_WATCHEDVARIABLES_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Reports an error where a formula, fluent, progress test or property names a variable of the system as if it were an
/// action, and returns whether there is one. It looks at all that the question asks. A name that is an action of any
/// definition of the model stays an action. Nothing is composed.
bool refuseWatchedVariables(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_WATCHEDVARIABLES_H
