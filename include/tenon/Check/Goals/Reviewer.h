//===- tenon/Check/Goals/Reviewer.h - Who looks at results once more ------===//
//
// The library Review implements this interface, and asks questions of its own. So it stands above the checker, which
// gets it from EngineTable::makeReviewer.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_REVIEWER_H
#define TENON_CHECK_GOALS_REVIEWER_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

class FormulaOverValues;
struct LiveSystem;

/// A temporal formula, in the forms that it takes while it is checked.
struct CheckedFormula {
  const Question &asked;
  const AssertionModel &assertion;
  const LiveSystem &system;
  const FormulaQuestion &question; ///< It has the labels of `system`.
  const FormulaOverValues *over;   ///< It is null if these are the labels of the assertion.
  const Alphabet &occurring;
  bool hasConditions; ///< One of its fluents is about variables.
};

/// The checker shows its work to a reviewer, which reports warnings and remarks to the diagnostics of the lowering, and
/// may mark results as vacuous. This base class has nothing to say. Unless CheckOptions::review is set, the checker
/// calls only the two functions about absent labels.
class Reviewer {
public:
  virtual ~Reviewer() = default;

  /// Gets the questions of a run before any is answered. It reports an error for each requirement or restriction of the
  /// file that they would pass over, and returns whether there is one. Unless they are those of the whole file, a
  /// requirement may go unused.
  virtual bool refusesQuestions(llvm::ArrayRef<Question> /*questions*/, bool /*isWholeFile*/) { return false; }
  /// Comes before any search of a system.
  virtual void warnAbout(llvm::StringRef /*system*/) {}
  /// Takes the place of run() for a question that is not going to be answered.
  virtual void warnWithoutAnswer(const Question & /*question*/) {}
  /// Gets all results of a question. It may change them, and add others.
  virtual void run(std::vector<Answer> & /*results*/, const Question & /*question*/) {}

  // The rest is called while the system of a question about liveness is at hand.

  /// These come before the search. `isMeant` says that the test was written for this system.
  virtual void warnOfAbsentLabels(const CheckedFormula & /*formula*/) {}
  virtual void warnOfAbsentLabels(const ProgressTest & /*test*/, const Question & /*question*/,
                                  const Alphabet & /*occurring*/, bool /*isMeant*/) {}
  /// These get the result of a formula, or of progress tests that watch these labels.
  virtual void reviewFormula(Answer & /*result*/, const CheckedFormula & /*formula*/, const Finding & /*finding*/) {}
  virtual void reviewProgress(Answer & /*result*/, llvm::ArrayRef<LabelId> /*watched*/,
                              const Alphabet & /*occurring*/) {}
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_REVIEWER_H
