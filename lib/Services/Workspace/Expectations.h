//===- Expectations.h - What a file expects of a question -----------------===//

#ifndef TENON_LIB_SERVICES_WORKSPACE_EXPECTATIONS_H
#define TENON_LIB_SERVICES_WORKSPACE_EXPECTATIONS_H

#include "tenon/Repair/Selection/RepairGoals.h"

namespace tenon {

/// Returns true if a goal asks this question with `expect violated`.
inline bool isExpectedToFail(const Model &model, const RepairQuestion &question) {
  return llvm::any_of(model.goals, [&](const Goal &goal) {
    return goal.expectation == Goal::Expectation::Violated && question.hasSameGoal(RepairQuestion::of(goal));
  });
}

} // namespace tenon

#endif // TENON_LIB_SERVICES_WORKSPACE_EXPECTATIONS_H
