//===- Outcome.h - What a run has found so far ----------------------------===//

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

/// Keeps diagnostics and results, so that they can be told also where a command does not come to its report. The
/// command fills it, and any thread may close it.
class Outcome {
public:
  explicit Outcome(const Options &call) : options(call) {}

  /// What follows is about this file of the call, which is read with these diagnostics.
  void beginInput(llvm::StringRef file, const DiagnosticEngine &engine);
  /// Replaces what was kept of the engine before.
  void keep(const DiagnosticEngine &engine);
  void keep(PlacedDiagnostic diagnostic);
  /// Replaces the answers that were kept since the last report.
  void keep(const FileReport &report);
  /// Some results of the report that comes next.
  void keep(llvm::StringRef file, const Question &asked, llvm::ArrayRef<Answer> answers);
  /// A question of that report, with the results that it has until its answers are kept. They are unknown, or have a
  /// violation that is not explained yet.
  void expect(llvm::StringRef file, const Question &asked, llvm::ArrayRef<Answer> provisional);
  /// Holds something that the results refer to, until the process ends.
  void keepAlive(std::shared_ptr<const void> owner) { owners.push_back(std::move(owner)); }
  /// The run ends now for this reason, so the provisional results are kept. Returns whether a goal has failed.
  bool abandon(const std::string &reason);
  /// Writes the text of the results that are kept, if it goes to standard output. `open` has those that are to come.
  void printKnown(llvm::ArrayRef<Answer> open);
  /// If printKnown() has begun the text of this report, its results are put in the order in which they were kept.
  void continueIn(FileReport &report);
  /// Writes a report in text, as far as printKnown() has not.
  void writeRest(llvm::ArrayRef<FileReport> all, ReportOptions how, double seconds, llvm::raw_ostream &os);
  /// The question that is worked on. It is unknown if the run ends undecided before the next report is kept.
  void ask(CheckKind kind, llvm::StringRef system, llvm::StringRef property, llvm::StringRef method,
           SourcePlace source = {});
  std::vector<PlacedDiagnostic> diagnostics();
  /// What is wrong according to these reports and the diagnostics that are kept.
  std::vector<Alert> alerts(llvm::ArrayRef<FileReport> all);
  size_t warningCount();
  /// Whether a diagnostic has been kept by itself, and not with the engine of an input.
  bool hasFailures();
  /// How a report in text is to be written now.
  ReportOptions style(bool asSource = false);

  /// The file of -o has turned out to be an input, so standard output takes its place.
  void protectOutput();
  /// Writes the output of the command, after which close() adds nothing.
  llvm::Error write(llvm::function_ref<llvm::Error(llvm::raw_ostream &)> content);
  /// The same for output that can fail only in being written.
  llvm::Error print(llvm::function_ref<void(llvm::raw_ostream &)> content);
  /// The command answers on standard output bit by bit from now on, and close() adds nothing.
  void beginDialog();
  /// Tells what is known, if the command has not. Every other thread that comes here later waits for ever.
  llvm::Error close(double seconds);

private:
  struct Input {
    std::string file;
    const DiagnosticEngine *engine; ///< It is only compared, since it may be gone.
    std::vector<PlacedDiagnostic> diagnostics = {};
  };

  std::vector<FileReport> knownReports() const;
  bool mayReplaceOutput() const;

  const Options &options;
  std::recursive_mutex mutex; ///< Memory can run out in the thread that holds it.
  std::vector<Input> inputs;
  std::vector<PlacedDiagnostic> failures;
  std::vector<FileReport> reports;
  bool isLastOpen = false; ///< The last report lacks some results.
  std::string expectedFile;
  llvm::MapVector<const Question *, std::vector<Answer>> expected; ///< The keys are only compared.
  std::vector<std::shared_ptr<const void>> owners;
  size_t printedBytes = 0;
  std::optional<Answer> question;
  bool isWritten = false, isOutputRead = false;
};

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_OUTCOME_H
