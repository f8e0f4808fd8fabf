//===- tenon/Check/Goals/ImpliedGoals.h - Implicit checks -----------------===//

#ifndef TENON_CHECK_GOALS_IMPLIEDGOALS_H
#define TENON_CHECK_GOALS_IMPLIEDGOALS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Properties/FittingRequirements.h"

namespace tenon {

/// Whether a question asks for the default checks of a model without components, whose verdicts must match LTSA's.
inline bool keepsLtsaDefaults(const Question &question, const Model &model) {
  return !question.aim && model.components.empty();
}

/// Whether the question's system must also be searched for ERROR, because no goal asks for that and no comment turns
/// the check off. Among the goals about one system, this is true only for the first, and for the first with `every`.
bool impliesErrorCheck(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_IMPLIEDGOALS_H
