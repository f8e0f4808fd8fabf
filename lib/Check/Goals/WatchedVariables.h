//===- WatchedVariables.h - Variables that are mistaken for actions -------===//

#ifndef TENON_LIB_CHECK_GOALS_WATCHEDVARIABLES_H
#define TENON_LIB_CHECK_GOALS_WATCHEDVARIABLES_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// Reports an error wherever a formula, fluent, progress test or property of the question uses a variable of the system
/// as an action, and returns true if there is one. A name that is an action of any definition in the model is accepted.
/// Composes nothing.
bool rejectVariablesUsedAsActions(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_LIB_CHECK_GOALS_WATCHEDVARIABLES_H
