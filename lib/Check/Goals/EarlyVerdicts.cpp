//===- EarlyVerdicts.cpp - Reporting a verdict before explaining it -------===//
//
// Replaying, shortening and reviewing a long run can exhaust the time or the memory. The process then reports only what
// its listener has received, so the listener is notified of a violation as soon as a search finds it.
//
//===----------------------------------------------------------------------===//

#include "tenon/Check/Goals/Checker.h"

using namespace llvm;

namespace tenon {

/// Returns how much of a run to store. A repair needs the whole counterexample, since it replays every step.
Run::Detail Checker::runDetailFor(const Question &question) const {
  return question.goalKind == Goal::Kind::Repair ? Run::Detail::AllSteps : runDetail;
}

void Checker::announceViolation(const Question &question, CheckKind kind, StringRef property) const {
  if (!onViolation)
    return;
  std::vector<Answer> known = results;
  Answer &violation = known.emplace_back(placeholderFor(question));
  violation.kind = kind;
  if (!property.empty())
    violation.property = property;
  violation.verdict = Verdict::Violated;
  violation.expectation = question.expectation;
  onViolation(known);
}

/// Whether a run to ERROR also counts as a violation of the invariant. True only if a goal asks for just this
/// invariant.
static bool countsErrorAgainstInvariant(const Question &question) {
  return question.goal && question.goal->kind == Goal::Kind::Satisfies && !question.isErrorCheckedSeparately();
}

void Checker::announceDeadlockOrError(const Question &question, bool isDeadlock) const {
  if (!onViolation)
    return;
  CheckKind kind = question.goalKind ? placeholderFor(question).kind
                   : isDeadlock      ? CheckKind::Deadlock
                                     : CheckKind::Safety;
  // For other kinds, only the run tells whether the goal has failed or the system has reached ERROR.
  bool isOwnFault = countsErrorAgainstInvariant(question) || errorFreeSystems.contains(question.system);
  if (is_contained({CheckKind::Deadlock, CheckKind::Safety, CheckKind::Race}, kind) ||
      (kind == CheckKind::Invariant && isOwnFault))
    announceViolation(question, kind);
}

void Checker::setViolationCallback(Task &task) const {
  if (!onViolation || task.question->goalKind == Goal::Kind::Repair)
    return;
  // Engines pass on copies of the task with abstractions or products of the programs. Ignore violations of those.
  task.safetyAim().onViolation = [this, &question = *task.question, programs = task.programs,
                                  isDeadlock = task.safetyAim().wantDeadlock](const ProgramSystem &violated) {
    if (&violated != programs)
      return false;
    announceDeadlockOrError(question, isDeadlock);
    return placeholderFor(question).kind != CheckKind::Invariant || countsErrorAgainstInvariant(question) ||
           errorFreeSystems.contains(question.system);
  };
}

} // namespace tenon
