//===- ImpliedGoals.cpp - Checks that no goal spells out ------------------===//

#include "tenon/Check/Goals/ImpliedGoals.h"

using namespace llvm;

namespace tenon {

/// Whether a goal asks for safety. Such a goal also checks for ERROR, which violates every safety property.
static bool asksForSafety(Goal::Kind kind, StringRef property, const Model &model) {
  const AssertionModel *formula = model.findAssertion(property);
  if (kind != Goal::Kind::Satisfies && kind != Goal::Kind::Repair)
    return kind == Goal::Kind::ErrorFree;
  return formula ? formula->property : model.findDefinition(property) || model.findObserver(property);
}

bool impliesErrorCheck(const Question &question, Lowering &lowering) {
  const Model &model = lowering.theModel();
  const DiagnosticEngine &diagnostics = lowering.theDiagnostics();
  bool hasSizes = question.goal && question.goal->every;
  auto goals = make_filter_range(model.goalsAbout(question.system), [&](const Goal *goal) {
    return systemOf(*goal) == question.system && (goal->every || !hasSizes);
  });
  bool isFirst = question.goal ? !goals.empty() && *goals.begin() == question.goal : question.replacesGoals;
  if (!isFirst || !question.goalKind || asksForSafety(*question.goalKind, question.property, model) ||
      diagnostics.allows(Warning::UncheckedError, {}))
    return false;
  return none_of(goals, [&](const Goal *goal) {
    // If the user's question replaces the file's goals, they are not answered. One of them then suppresses the implicit
    // check only if it expects a violation that ERROR can cause, as in `refines`.
    bool isToFail = goal->expectation == Goal::Expectation::Violated;
    return ((question.goal || isToFail) && asksForSafety(goal->kind, goal->property.text, model)) ||
           (isToFail && goal->kind == Goal::Kind::Refines) ||
           diagnostics.allows(Warning::UncheckedError, goal->subject.range);
  });
}

} // namespace tenon
