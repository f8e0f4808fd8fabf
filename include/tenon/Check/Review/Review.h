//===- tenon/Check/Review/Review.h - What a verdict alone would hide ------===//
//
// A verdict can be right and still mislead, because the model does not say what its author meant (docs/warnings.md).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_REVIEW_REVIEW_H
#define TENON_CHECK_REVIEW_REVIEW_H

#include "tenon/Check/Goals/Checker.h"

#include <map>

namespace tenon {

class SystemActions;

/// Looks at the results of any method once more, for the person who will read them. Warnings go to the diagnostics of
/// the lowering. The time is linear in the processes of a system, plus the searches that are named below.
class Review final : public Reviewer {
public:
  Review(Lowering &lowering, const CheckOptions &options);
  ~Review() override;

  bool refusesQuestions(llvm::ArrayRef<Question> questions, bool isWholeFile) override;
  /// Warns of the mistakes that the alphabets of a system reveal, with no more than a short search.
  void warnAbout(llvm::StringRef system) override { subjectOf(system); }
  /// Also warns of faults that a priority masks. That search is bounded by work, and runs once for each system.
  void warnWithoutAnswer(const Question &question) override;

  /// Reviews the results of one question:
  /// - A result is vacuous if its property, or one in its system, allows actions of which the system does none. Where
  ///   the alphabets leave that open, a search looks for the first such action.
  /// - A result is also vacuous if it may be due to a wrong name (WrongNames.h), or to a missing `[]`.
  /// - If no goal asks about ERROR, a full search does. Unless it rules ERROR out, its answer is added as a result.
  /// - A deadlock that the system has only without its properties is added as a result, which takes a second search.
  /// - An invariant gets a remark if its variables are never set, which takes a short search.
  /// - Steps of counterexamples get short names, and a mark if an action lacks its partner.
  void run(std::vector<Answer> &results, const Question &question) override;

  // LivenessReview.cpp
  void warnOfAbsentLabels(const CheckedFormula &formula) override;
  void warnOfAbsentLabels(const ProgressTest &test, const Question &question, const Alphabet &occurring,
                          bool isMeant) override;
  /// A formula is vacuous if the system does none of its actions, or if it holds only for want of some, or of runs.
  /// That can take a few searches, each with about twice the work of `finding`.
  void reviewFormula(Answer &result, const CheckedFormula &formula, const Finding &finding) override;
  void reviewProgress(Answer &result, llvm::ArrayRef<LabelId> watched, const Alphabet &occurring) override;

private:
  struct Subject;
  struct Watcher;
  Subject &subjectOf(llvm::StringRef system);
  /// `result` is the first answer to the question, or null.
  void warnOfMasked(const Question &question, const Answer *result);
  void addUncheckedError(std::vector<Answer> &results, const Question &question, Subject &subject);
  /// True if a search has seen all states of a system, and none of these actions. It usually meets one after a few
  /// steps. It is kept short, unless the search for `result` was long, too, or its goal expects to be vacuous.
  bool neverDoes(llvm::StringRef name, llvm::ArrayRef<LabelId> labels, const Answer *result);
  std::optional<Watcher> watcherOf(const Question &question);
  void warnOfAbsentActions(const Watcher &watcher, const SystemActions &actions);
  void markIfVacuous(Answer &result, const Watcher &watcher, const SystemActions &actions);
  void markIfNothingCompared(Answer &result, const std::string &specification, const SystemActions &actions);
  void reviewNamesOf(Answer &result, const Watcher &watcher, const SystemActions &actions);
  std::optional<Answer> hiddenDeadlock(const Subject &subject, bool mayReachError, double seconds);
  void annotate(Answer &result, Subject &subject);
  /// `formula` is null for progress tests.
  void markIfUnseen(Answer &result, llvm::ArrayRef<LabelId> watched, const Alphabet &occurring,
                    const FormulaQuestion *formula);
  /// For a formula that holds, says why nothing was checked; empty if something was.
  std::string whyBlind(const CheckedFormula &checked, const Finding &finding);

  Lowering &lowering;
  const CheckOptions &options;
  std::map<std::string, std::unique_ptr<Subject>> subjects;
  llvm::StringSet<> warned; ///< Assertions and progress tests with labels that never occur.
};

/// Says how a property, formula or target overlooks actions of a system, because it names absent ones that resemble
/// them, or leaves out those of spawned threads. The result is empty if it does not, or if a comment allows
/// `absent-action`. It compares alphabets, and searches nothing.
std::string describeWrongNames(llvm::StringRef requirement, llvm::StringRef system, Lowering &lowering);

/// This is the EngineTable::makeReviewer of the product.
std::unique_ptr<Reviewer> makeReview(Lowering &lowering, const CheckOptions &options);

} // namespace tenon

#endif // TENON_CHECK_REVIEW_REVIEW_H
