//===- tenon/Check/Goals/ImpliedGoals.h - Implicit checks -----------------===//

#ifndef TENON_CHECK_GOALS_IMPLIEDGOALS_H
#define TENON_CHECK_GOALS_IMPLIEDGOALS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Properties/FittingRequirements.h"

namespace tenon {

/// Whether a question asks for the default checks of a model without components, whose verdicts must match LTSA's.
inline bool keepsLtsaDefaults(const Question &question, const Model &model) {
  return !question.goalKind && model.components.empty();
}

/// Whether an implicit search for ERROR must accompany this question, because no goal checks its system for ERROR and
/// no source comment turns that check off. True only for the first goal about a system, and for its first goal with
/// `every`.
bool impliesErrorCheck(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_IMPLIEDGOALS_H
