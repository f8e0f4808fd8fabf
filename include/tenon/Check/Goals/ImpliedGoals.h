//===- tenon/Check/Goals/ImpliedGoals.h - Checks that no goal spells out -===//
//
// Sema gives `check S;` a part for each standalone requirement whose variables S has (Sema/Requirements.h). Whether the
// actions fit is decided here, because an alphabet is known only after lowering. A requirement is meant for a system if
// no other system on which it could be checked has more of its actions. So one that fits nowhere is still checked, and
// turns out vacuous.
//
// These functions lower the requirement and the processes of the systems, but compose no system.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_IMPLIEDGOALS_H
#define TENON_CHECK_GOALS_IMPLIEDGOALS_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

/// The actions that a requirement names when it is checked on a system.
std::vector<LabelId> actionsOfRequirement(llvm::StringRef requirement, llvm::StringRef system, Lowering &lowering);

/// Whether `check S;` or the default checks take a requirement to be about this system.
bool isMeantFor(llvm::StringRef requirement, llvm::StringRef system, Lowering &lowering);

/// False only for a part of `check S;` whose requirement is meant for another system. Such a goal has no answer.
bool isAsked(const Goal &goal, Lowering &lowering);

/// The standalone properties and observers that the default checks of a system include. A model without components has
/// none, as in LTSA.
std::vector<llvm::StringRef> defaultPropertiesOf(llvm::StringRef system, Lowering &lowering);

/// Whether a question is for the default checks of a model without components, which have the verdicts of LTSA.
inline bool keepsLtsaDefaults(const Question &question, const Model &model) {
  return !question.aim && model.components.empty();
}

/// Whether the system of a question has to be searched for ERROR as well, because no goal does that and no comment
/// allows it. Among the goals about one system, only the first does that, and the first with `every`.
bool impliesErrorCheck(const Question &question, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_IMPLIEDGOALS_H
