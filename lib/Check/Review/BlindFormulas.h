//===- BlindFormulas.h - Formulas that hold because they see nothing ------===//

#ifndef TENON_LIB_CHECK_REVIEW_BLINDFORMULAS_H
#define TENON_LIB_CHECK_REVIEW_BLINDFORMULAS_H

#include "SystemActions.h"

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Whether each action that a formula looks at violates it (`[]!crash`), or has to cease (`<>[]!jam`).
bool onlyForbids(const FormulaQuestion &question, const Budget &budget);

/// A formula that holds of a system, and the means to find out why.
struct HeldFormula {
  const FormulaQuestion &question;
  const Alphabet &occurring;
  const Budget &budget;
  /// It took no search, because the alphabet of the system decides it.
  bool isSettled;
  /// The labels of the searched system that stand for these actions.
  llvm::function_ref<std::vector<LabelId>(llvm::ArrayRef<LabelId>)> labelsOf;
  /// Searches the system briefly for a run that violates another formula. It is nullopt if that stays open.
  llvm::function_ref<std::optional<bool>(const FormulaQuestion &)> isViolated;

  /// The actions that the system lacks, if the formula holds only because of that: it would hold whatever the system
  /// did with its own actions, or it fails with the actions that the system has in their place. Otherwise none.
  std::vector<LabelId> absentCauses(const SystemActions &actions) const;
  /// Whether some runs pass a `bound`.
  bool isBounded() const;
  /// Whether only infinite runs count, or only those within a bound, and the system has none.
  bool hasNoRun() const;
};

} // namespace tenon

#endif // TENON_LIB_CHECK_REVIEW_BLINDFORMULAS_H
