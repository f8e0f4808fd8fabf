//===- tenon/Check/Goals/ImpliedGoals.h - Checks that no goal spells out -===//

#ifndef TENON_CHECK_GOALS_IMPLIEDGOALS_H
#define TENON_CHECK_GOALS_IMPLIEDGOALS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Properties/FittingRequirements.h"

namespace tenon {

/// Whether a question asks for the default checks of a model without components, whose verdicts must match LTSA's.
inline bool keepsLtsaDefaults(const Question &question, const Model &model) {
  return !question.aim && model.components.empty();
}

/// Whether the system of a question has to be searched for ERROR as well, because no goal does that and no comment
/// allows it. Among the goals about one system, only the first does that, and the first with `every`.
bool impliesErrorCheck(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_IMPLIEDGOALS_H
