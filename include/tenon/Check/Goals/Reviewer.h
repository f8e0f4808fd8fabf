//===- tenon/Check/Goals/Reviewer.h - The interface for reviewing results -===//
//
// The library Review implements this interface. It asks questions of its own, so it depends on the checker, and the
// checker gets it indirectly, from EngineTable::makeReviewer.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_REVIEWER_H
#define TENON_CHECK_GOALS_REVIEWER_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

class FormulaOverValues;
struct LivenessSystem;

/// What the reviewer gets to see of a formula check: the question, the assertion, the lowered system and the rewritten
/// formula.
struct CheckedFormula {
  const Question &userQuestion;
  const AssertionModel &assertion;
  const LivenessSystem &system;
  const FormulaQuestion &formulaQuestion;    ///< The formula over the labels of `system`.
  const FormulaOverValues *rewrittenFormula; ///< Null if the system uses the assertion's own labels.
  const Alphabet &visibleLabels;
  bool hasConditions; ///< True if one of the formula's fluents is a condition on variables.
};

/// Inspects the checker's questions and results. A reviewer reports warnings and remarks to the lowering's diagnostics,
/// and may mark results as vacuous. This base class does nothing. Unless CheckOptions::reviewsResults is set, the
/// checker calls only warnOfAbsentLabels().
class Reviewer {
public:
  virtual ~Reviewer() = default;

  /// Called with all questions before any is answered. Reports an error for each requirement or restriction of the file
  /// that the questions would ignore, and returns whether there is one. Unused requirements are errors only if
  /// `isWholeFile`.
  virtual bool rejectsQuestions(llvm::ArrayRef<Question> /*questions*/, bool /*isWholeFile*/) { return false; }
  /// Called before any search of a system.
  virtual void warnAboutSystem(llvm::StringRef /*system*/) {}
  /// Called instead of run() for a question that will not be answered.
  virtual void warnAboutUnansweredQuestion(const Question & /*question*/) {}
  /// Reviews all results of a question, and may change them or add more.
  virtual void run(std::vector<Answer> & /*results*/, const Question & /*question*/) {}

  // The remaining functions are called during a liveness check, while its lowered system still exists.

  /// Warns of labels that a formula or progress test names, but the system lacks. Called before the search. `isMeant`
  /// is true if the test was written for this system.
  virtual void warnOfAbsentLabels(const CheckedFormula & /*formula*/) {}
  virtual void warnOfAbsentLabels(const ProgressTest & /*test*/, const Question & /*question*/,
                                  const Alphabet & /*occurring*/, bool /*isMeant*/) {}
  /// reviewFormula() reviews the result of a formula, and reviewProgress() that of progress tests about the labels
  /// `watched`.
  virtual void reviewFormula(Answer & /*result*/, const CheckedFormula & /*formula*/, const Finding & /*finding*/) {}
  virtual void reviewProgress(Answer & /*result*/, llvm::ArrayRef<LabelId> /*watched*/,
                              const Alphabet & /*occurring*/) {}
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_REVIEWER_H
