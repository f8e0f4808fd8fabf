//===- ForbiddenTargets.cpp - What no run may reach -----------------------===//

#include "tenon/Repair/Selection/ForbiddenTargets.h"

using namespace llvm;

namespace tenon {

bool hasForbiddenTarget(const RepairQuestion &question, const Model &model) {
  if (question.kind != Goal::Kind::Reaches)
    return false;
  auto goals =
      make_filter_range(model.goals, [&](const Goal &goal) { return question.hasSameGoal(RepairQuestion::of(goal)); });
  return !goals.empty() &&
         all_of(goals, [](const Goal &goal) { return goal.expectation == Goal::Expectation::Violated; });
}

bool mustAvoidTarget(const RepairQuestion &asked, const RepairQuestion &other, const Model &model) {
  return hasForbiddenTarget(other, model) && !hasForbiddenTarget(asked, model);
}

} // namespace tenon
