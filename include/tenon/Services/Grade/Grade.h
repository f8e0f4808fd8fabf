//===- tenon/Services/Grade/Grade.h - Grading of submissions --------------===//

#ifndef TENON_SERVICES_GRADE_GRADE_H
#define TENON_SERVICES_GRADE_GRADE_H

#include "tenon/Check/Goals/Question.h"
#include "tenon/Front/Sema/Sema.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/PlacedDiagnostic.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// How much feedback a student gets. Results never contain more detail than the chosen level, so no output format can
/// leak any.
enum class HintLevel { VerdictsOnly, Counterexample, LineToEdit, SuggestedEdit };

/// Alternative grading modes (docs/teaching.md). The command line or the exercise may enable each.
struct GradeModes {
  bool lenient = false, partialCredit = false, byStudent = false;
};

struct GradeOptions {
  GradeModes modes;
  HintLevel hintLevel = HintLevel::Counterexample;
  double secondsPerSubmission =
      10; ///< The processor time for grading each submission. The search for its hints gets the same amount again.
  double memoryLimitGiB = 1;               ///< The memory limit for each submission, in GiB.
  uint64_t maxComponentStates = 0;         ///< The state limit for a component with data.
  std::optional<uint64_t> maxSystemStates; ///< The state limit for a system.
  unsigned jobs = 1;
  CheckOptions checkOptions; ///< The options for checking the exercise's goals.
  SemaOptions sema;
  /// Called after the submissions are found and registered as input files. If it returns an error, nothing is graded.
  std::function<llvm::Error()> beforeGrading;
};

/// Something that earns points: a goal of the exercise, or the requirement to behave like the reference solution.
struct Criterion {
  std::string name;
  double points = 1;
};

/// A submission's result on one criterion.
struct Mark {
  enum class Verdict { Holds, Violated, Vacuous, Unknown };

  Verdict verdict = Verdict::Unknown;
  std::vector<std::string> trace = {}, cycle = {};
  std::string reason = {}; ///< What is wrong at the end of `trace`.
  bool reasonDescribesFinalState =
      false; ///< True if `reason` describes the state after the trace, such as "it is stuck", and not the last step.

  bool holds() const { return verdict == Verdict::Holds; }
  /// Sets `reason` to a description of the state after the trace, such as "it is stuck".
  void setFinalStateReason(std::string state) {
    reason = std::move(state);
    reasonDescribesFinalState = true;
  }
  /// Returns `reason` as reports print it after the trace, such as "then it is stuck".
  std::string shownReason() const { return reasonDescribesFinalState ? "then " + reason : reason; }
  /// Returns "holds", "violated", "vacuous" or "unknown".
  std::string verdictText() const;
};

/// A suggested edit of the student's text. With all its hints applied, a submission passes.
struct GradeHint {
  int line = 0;
  std::string edit;
};

struct Submission {
  enum class Status { Passed, Failed, Error, Undecided };

  std::string file;
  std::string student, id; ///< Set only when grading by student. `id` comes only from a Moodle or Canvas export.
  Status status = Status::Error;
  std::string reason; ///< Why the submission is undecided.
  double points = 0;
  std::vector<Mark>
      marks; ///< One result for each criterion of the exercise. Empty if the submission could not be checked.
  std::vector<GradeHint> hints;
  std::string diff;
  std::vector<PlacedDiagnostic> diagnostics;
  std::vector<std::string> assumptions; ///< The assumptions that lenient grading has made.
  std::vector<std::string> remarks;     ///< Notes on partial credit, and on anything else that the grade depends on.

  std::string text; ///< The source, in UTF-8.
  std::map<std::string, std::vector<int>>
      linesOfAction;                  ///< Maps each action of the counterexamples to the source lines that mention it.
  std::string groupingKey;            ///< Submissions with the same status and key are reported as one group.
  std::vector<std::string> includes;  ///< The included files, as real paths or paths within an archive.
  std::vector<std::string> filesRead; ///< All files that the grading process has read.
  bool lacksGradedSystem = false;

  /// Returns "passed", "failed", "error" or "undecided".
  std::string statusText() const;
};

/// Why a file or folder is not graded.
struct SkippedFile {
  std::string reason;
  bool mayBeSubmission = false; ///< True if a student's grade may be missing or wrong as a result.
};

struct Gradebook {
  std::string exercise, system;
  HintLevel hintLevel = HintLevel::Counterexample;
  std::vector<Criterion>
      criteria; ///< The exercise's goals, followed by the criterion `behavior` (matching the reference solution).
  /// The submissions, grouped so that a group has the same verdicts and the same traces of graded actions, or the same
  /// error. The largest group comes first.
  std::vector<std::vector<Submission>> submissionGroups;
  std::map<std::string, SkippedFile> skippedFiles;
  std::vector<std::string> notes; ///< Notes for the teacher on which goals and possible submissions are not graded.
  GradeModes modes;
  std::string stopReason =
      {}; ///< Why grading ended early, if it did. Submissions without a grade by then are undecided.

  /// Records a skipped file. An entry that is marked as a possible submission is never overwritten.
  void recordSkippedFile(llvm::StringRef path, llvm::StringRef reason, bool mayBeSubmission = false) {
    if (SkippedFile &file = skippedFiles[path.str()]; !file.mayBeSubmission)
      file = {reason.str(), mayBeSubmission};
  }
};

/// Grades files, and the models in folders and ZIP archives (docs/teaching.md). Each submission is loaded in its own
/// process, and its systems are substituted for the exercise's reference solutions. Fails if the exercise is invalid or
/// there are no submissions. If the budget runs out, the result has the grades that were finished.
llvm::Expected<Gradebook> grade(llvm::StringRef exercise, llvm::ArrayRef<std::string> paths,
                                const GradeOptions &options, const Budget &budget);

/// Writes the grades as text. `quiet` leaves out the submissions that passed.
void writeGradeText(const Gradebook &book, bool quiet, llvm::raw_ostream &os);
/// Writes the grades as CSV, in such a way that a spreadsheet reads no cell as a formula.
void writeGradeCsv(const Gradebook &book, llvm::raw_ostream &os);
/// Writes the object `grades` of docs/schema.json.
void writeGradeJson(const Gradebook &book, llvm::raw_ostream &os);
/// Creates the folder for the HTML pages. Fails if they could not be written there.
llvm::Error prepareGradePages(llvm::StringRef folder);
/// Writes `index.html` and `group-N.html`, or a page for each student, replacing those of an earlier run. Fails rather
/// than overwrite other files, or pages that someone has edited.
llvm::Error writeGradePages(const Gradebook &book, llvm::StringRef folder);

} // namespace tenon

#endif // TENON_SERVICES_GRADE_GRADE_H
