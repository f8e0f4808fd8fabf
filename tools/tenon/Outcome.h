//===- Outcome.h - The results that are known so far ----------------------===//

#ifndef TENON_TOOLS_TENON_OUTCOME_H
#define TENON_TOOLS_TENON_OUTCOME_H

#include "Options.h"

#include "tenon/Services/Report/Report.h"
#include "tenon/Services/Report/SarifReport.h"

#include "llvm/ADT/MapVector.h"

#include <mutex>

namespace tenon {
struct Question;
} // namespace tenon

namespace tenon::driver {

/// Collects diagnostics and results as they arise, so that they can be reported even if the command is stopped before
/// it writes its report. The command fills it, and any thread may call writePartialResultsAndLock().
class Outcome {
public:
  explicit Outcome(const Options &call) : options(call) {}

  /// Starts a new input file, whose diagnostics `engine` collects.
  void beginInput(llvm::StringRef file, const DiagnosticEngine &engine);
  /// Copies the engine's current diagnostics, in place of those that were copied from it before.
  void storeForReport(const DiagnosticEngine &engine);
  void storeForReport(PlacedDiagnostic diagnostic);
  /// Stores a complete report, in place of the partial results that were stored since the last one.
  void storeForReport(const FileReport &report);
  /// Stores the answers to one question, as partial results of the next report.
  void storeForReport(llvm::StringRef file, const Question &asked, llvm::ArrayRef<Answer> answers);
  /// Stores provisional answers to a question, for the case that the run ends before it has the final ones. Each is
  /// unknown, or is a violation without a counterexample.
  void storeProvisional(llvm::StringRef file, const Question &asked, llvm::ArrayRef<Answer> provisional);
  /// Keeps an object that the results refer to alive until the process ends.
  void keepAlive(std::shared_ptr<const void> owner) { keptAlive.push_back(std::move(owner)); }
  /// Makes the provisional answers final, because the run ends for `reason`. Returns whether a goal has failed.
  bool finalizeProvisionalAnswers(const std::string &reason);
  /// Prints the results so far, if `check` writes text to standard output. `open` has the answers that are pending.
  void printResultsSoFar(llvm::ArrayRef<Answer> open);
  /// Puts the results of `report` into the order in which printResultsSoFar() has printed them, if it has printed any.
  void matchPrintedOrder(FileReport &report);
  /// Writes the part of the text report that printResultsSoFar() has not printed yet.
  void writeUnprinted(llvm::ArrayRef<FileReport> all, ReportOptions how, double seconds, llvm::raw_ostream &os);
  /// Records the question that is being checked. If the run is stopped before a report is stored, the question is
  /// reported as unknown.
  void setCurrentQuestion(CheckKind kind, llvm::StringRef system, llvm::StringRef property, llvm::StringRef method,
                          SourcePlace source = {});
  std::vector<PlacedDiagnostic> diagnostics();
  /// Returns the SARIF alerts for these reports and for the stored diagnostics.
  std::vector<Alert> alerts(llvm::ArrayRef<FileReport> all);
  size_t warningCount();
  /// Returns true if a diagnostic was stored directly, rather than copied from an input's DiagnosticEngine.
  bool hasCommandDiagnostics();
  /// Returns the options for writing a text report.
  ReportOptions textReportOptions(bool asSource = false);

  /// Redirects the output to standard output, because the file of -o must not be replaced.
  void redirectToStdout();
  /// Writes the output of the command, after which writePartialResultsAndLock() writes nothing.
  llvm::Error write(llvm::function_ref<llvm::Error(llvm::raw_ostream &)> content);
  /// Like write(), for content whose generation cannot fail.
  llvm::Error print(llvm::function_ref<void(llvm::raw_ostream &)> content);
  /// Declares that the command writes to standard output interactively, so that writePartialResultsAndLock() writes
  /// nothing.
  void beginInteractiveOutput();
  /// Writes the results so far, unless the command has written its output. It never releases the lock, so any other
  /// thread that uses the outcome afterwards blocks until the process ends.
  llvm::Error writePartialResultsAndLock(double seconds);

private:
  struct Input {
    std::string file;
    const DiagnosticEngine *engine; ///< Never dereferenced, since the engine may be destroyed.
    std::vector<PlacedDiagnostic> diagnostics = {};
  };

  std::vector<FileReport> reportsSoFar() const;
  bool mayReplaceOutput() const;

  const Options &options;
  std::recursive_mutex mutex; ///< Recursive, since the out-of-memory handler may run in the thread that holds it.
  std::vector<Input> inputs;
  std::vector<PlacedDiagnostic> commandDiagnostics;
  std::vector<FileReport> reports;
  bool isLastReportPartial = false; ///< True if the last report still lacks some results.
  std::string provisionalFile;
  /// The provisional answers to each question. The keys are never dereferenced.
  llvm::MapVector<const Question *, std::vector<Answer>> provisionalAnswers;
  std::vector<std::shared_ptr<const void>> keptAlive;
  size_t printedBytes = 0;
  std::optional<Answer> currentQuestionAnswer;
  bool isOutputWritten = false, isRedirectedToStdout = false;
};

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OUTCOME_H
