//===- tenon/Check/Review/Review.h - Detecting misleading verdicts --------===//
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

/// Reviews the results of any method for verdicts that could mislead the user. Warnings go to the lowering's
/// diagnostics. The time is linear in the processes of a system, plus the searches that each method documents.
class Review final : public Reviewer {
public:
  Review(Lowering &lowering, const CheckOptions &options);
  ~Review() override;

  bool rejectsQuestions(llvm::ArrayRef<Question> questions, bool isWholeFile) override;
  /// Warns of the mistakes that a system's alphabets reveal. Takes at most a short search.
  void warnAboutSystem(llvm::StringRef system) override { reviewedSystemOf(system); }
  /// Warns of trivial goals, and of errors or deadlocks that an action priority hides. Finding those takes a bounded
  /// search, once for each system.
  void warnAboutUnansweredQuestion(const Question &question) override;

  /// Reviews the results of one question:
  /// - A result is vacuous if the system does none of the actions that its property, or a property within it, allows.
  ///   If the alphabets do not decide that, a search looks for the first such action.
  /// - A result is also vacuous if it may be due to a wrong name (WrongNames.h), or to a missing `[]`.
  /// - If no goal asks about ERROR, a full search looks for it. Unless that rules ERROR out, its answer is added as a
  ///   result.
  /// - A deadlock that the system has only without its properties is added as a result, which takes a second search.
  /// - An invariant gets a remark if its variables are never set, which takes a short search.
  /// - Steps of counterexamples get short names, and a mark if an action lacks its partner.
  void run(std::vector<Answer> &results, const Question &question) override;

  // These methods review formulas and progress tests (LivenessReview.cpp).
  void warnOfAbsentLabels(const CheckedFormula &formula) override;
  void warnOfAbsentLabels(const ProgressTest &test, const Question &question, const Alphabet &occurring,
                          bool isMeant) override;
  /// Marks a formula as vacuous if the system does none of its actions, or if it holds only because actions or runs are
  /// missing. This can take a few searches, each with about twice the work of `finding`.
  void reviewFormula(Answer &result, const CheckedFormula &formula, const Finding &finding) override;
  void reviewProgress(Answer &result, llvm::ArrayRef<LabelId> watched, const Alphabet &occurring) override;

private:
  struct ReviewedSystem;
  struct PropertyAlphabet;
  ReviewedSystem &reviewedSystemOf(llvm::StringRef system);
  /// Warns of errors or deadlocks that an action priority hides. `result` is the first answer to the question, or null.
  void warnOfPriorityMasking(const Question &question, const Answer *result);
  void addImplicitErrorCheck(std::vector<Answer> &results, const Question &question, ReviewedSystem &subject);
  /// Returns true if a complete search shows that the system `name` never does any of these actions. The search is kept
  /// short, unless the one for `result` was long too, or the goal has `expect vacuous`. It usually finds an action
  /// quickly.
  bool provesActionsUnreachable(llvm::StringRef name, llvm::ArrayRef<LabelId> labels, const Answer *result);
  std::optional<PropertyAlphabet> propertyAlphabetOf(const Question &question);
  void warnOfAbsentActions(const PropertyAlphabet &watcher, const SystemActions &actions);
  void markIfVacuous(Answer &result, const PropertyAlphabet &watcher, const SystemActions &actions);
  void markIfComparisonVacuous(Answer &result, const std::string &specification, const SystemActions &actions);
  void reviewPropertyActionNames(Answer &result, const PropertyAlphabet &watcher, const SystemActions &actions);
  std::optional<Answer> findHiddenDeadlock(const ReviewedSystem &subject, bool mayReachError, double seconds);
  void annotateRuns(Answer &result, ReviewedSystem &subject);
  /// Marks the result as vacuous if none of the `watched` labels occurs. `formula` is null for progress tests.
  void markVacuousIfAbsent(Answer &result, llvm::ArrayRef<LabelId> watched, const Alphabet &occurring,
                           const FormulaQuestion *formula);
  /// Returns why a formula holds vacuously, or an empty string if it does not.
  std::string whyFormulaIsVacuous(const CheckedFormula &checked, const Finding &finding);

  Lowering &lowering;
  const CheckOptions &options;
  std::map<std::string, std::unique_ptr<ReviewedSystem>> reviewedSystems;
  llvm::StringSet<> warnedRequirements; ///< The assertions and progress tests already warned about for absent labels.
};

/// Describes the actions of a system that a property, formula or target overlooks: it names similar actions that do not
/// exist, or omits the versions in spawned threads. Returns an empty string if it overlooks none, or if the model has
/// the comment `// tenon: allow absent-action`. Compares only alphabets, without a search.
std::string describeWrongNames(llvm::StringRef requirement, llvm::StringRef system, Lowering &lowering);

/// Creates a Review. This is Tenon's EngineTable::makeReviewer.
std::unique_ptr<Reviewer> makeReview(Lowering &lowering, const CheckOptions &options);

} // namespace tenon

#endif // TENON_CHECK_REVIEW_REVIEW_H
