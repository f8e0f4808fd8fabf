//===- VacuousFormulas.h - Formulas that hold vacuously -------------------===//

#ifndef TENON_LIB_CHECK_REVIEW_VACUOUSFORMULAS_H
#define TENON_LIB_CHECK_REVIEW_VACUOUSFORMULAS_H

#include "SystemActions.h"

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Whether a formula only forbids actions: each action in it either must never occur, as in `[]!crash`, or must
/// eventually stop, as in `<>[]!jam`.
bool onlyForbidsActions(const FormulaQuestion &question, const Budget &budget);

/// A formula that holds for a system, with the callbacks to find out whether it does so vacuously.
struct VacuityCheck {
  const FormulaQuestion &question;
  const Alphabet &occurringActions;
  const Budget &budget;
  /// True if the system's alphabet alone decides the formula, without a search.
  bool isDecidedByAlphabet;
  /// Translates actions of the formula to the labels of the searched system, such as a channel to all its messages.
  llvm::function_ref<std::vector<LabelId>(llvm::ArrayRef<LabelId>)> toSystemLabels;
  /// Searches the system briefly for a run that violates another formula. Returns nullopt if that stays undecided.
  llvm::function_ref<std::optional<bool>(const FormulaQuestion &)> searchForViolation;

  /// If the formula holds only because the system lacks some of its actions, returns those actions. That is the case if
  /// the alphabet alone makes it hold, or if it fails once the system's similar actions are substituted. Otherwise
  /// returns none.
  std::vector<LabelId> causesOfVacuity(const SystemActions &actions) const;
  /// Whether some runs exceed a `bound`.
  bool someRunsExceedBound() const;
  /// Whether the formula is checked only on infinite runs, or only on runs within a bound, and the system has no such
  /// run.
  bool hasNoRelevantRun() const;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_VACUOUSFORMULAS_H
