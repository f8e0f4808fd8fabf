//===- Session.h - What every command needs -------------------------------===//

#ifndef TENON_TOOLS_TENON_SESSION_H
#define TENON_TOOLS_TENON_SESSION_H

#include "Options.h"
#include "Outcome.h"

#include "tenon/C/Check/ProgramCheck.h"
#include "tenon/C/Read/CFrontend.h"
#include "tenon/Services/Workspace/ExitCodes.h"
#include "tenon/Services/Workspace/GivenNames.h"

#include <atomic>

namespace tenon::driver {

/// Options, budget and clock of one run of the tool.
class Session {
public:
  /// Diagnostics and progress go to `messages`.
  explicit Session(const Options &options, llvm::raw_ostream &messages = llvm::errs());
  Session(const Session &) = delete;
  Session &operator=(const Session &) = delete;

  const Options &options() const { return settings; }
  const Budget &budget() const { return limits; }
  /// What the command line says of reading and asking.
  WorkspaceOptions workspaceOptions() const;
  seq::ProgramOptions programOptions() const;
  seq::ReaderOptions readerOptions() const;
  double seconds() const { return watch.seconds(); }
  Outcome &outcome() const { return known; }
  void cancel() { limits.cancel(); }
  bool isCancelled() const { return limits.exceeded() == Budget::Limit::Cancelled; }
  /// Shows the progress of searches also where standard error is no terminal, and passes it on to `listener`.
  void logProgress(void (*listener)(const SearchProgress &));
  /// From now on, remembers how far the searches get. Any thread may call the result, which tells that in a clause.
  std::function<std::string()> rememberProgress();
  /// Called by the supervisor as soon as an ending signal has come; may be null.
  void (*onInterrupt)() = nullptr;
  /// Called by the supervisor now and then. It is empty unless progress is shown.
  std::function<void()> showActivity;
  /// Called by the supervisor when it gives up on the command. It writes what is known, and returns the exit code.
  std::atomic<ExitCode (*)(const Session &, const std::string &reason)> onGiveUp = nullptr;

  /// Loads one file; null, with the diagnostics printed, if that fails. For a repair, the file may have holes, and the
  /// workspace then has no model.
  std::unique_ptr<Workspace> open(llvm::StringRef file) const { return open(file, workspaceOptions()); }
  std::unique_ptr<Workspace> open(llvm::StringRef file, WorkspaceOptions how) const;
  /// Parses and analyzes files that are one C program; null, if that fails. Prints the diagnostics, whatever they are.
  const seq::Program *load(seq::ProgramReader &reader, llvm::ArrayRef<std::string> files) const;
  /// Why load() has failed, if it is a limit and no error.
  std::optional<std::string> limitOfLoad(seq::ProgramReader &reader) const;
  /// How a command ends after load() has failed.
  ExitCode failToLoad(seq::ProgramReader &reader) const;
  /// Returns false, with an error printed, if an output would replace a file that has been read so far.
  bool checkOutputs() const;
  /// Prints the diagnostics to standard error; whether there were errors.
  bool printDiagnostics(const Workspace &workspace) const;
  /// Prints what a check has found beside its answers, after the diagnostics of reading.
  void printRemarks(const DiagnosticEngine &remarks) const;
  /// Says why a file could not be read as a model. For a C program, the errors of syntax would only mislead.
  void reportUnread(llvm::StringRef file, const Workspace &workspace) const;
  /// Prints and keeps a warning that is about the run, and not about an input.
  void warn(Warning kind, const std::string &message) const;
  /// The same for a remark.
  void remark(Warning kind, const std::string &message) const;
  /// Applies --strict to the exit code of a command.
  ExitCode withWarnings(ExitCode code) const;
  /// Prints `tenon: message` to standard error, and keeps it for the JSON.
  ExitCode fail(llvm::Error error, ExitCode code = ExitCode::BadInput) const;
  /// Returns `code` if the output was written, and else fails.
  ExitCode finish(llvm::Error written, ExitCode code = ExitCode::Success) const {
    return written ? fail(std::move(written)) : code;
  }
  /// The end of a run whose only answer did not fit the budget.
  ExitCode undecided(const std::string &reason, llvm::StringRef what = "") const;
  /// Writes what is known, if the command has written nothing, and ends the process. Any thread may call it.
  [[noreturn]] void exit(ExitCode code) const;

  void clearProgressLine() const;

private:
  void tell(PlacedDiagnostic::Level severity, Warning kind, const std::string &message) const;

  const Options &settings;
  llvm::raw_ostream &messages;
  Budget limits;
  mutable Outcome known;
  Stopwatch watch;
};

/// Runs a command and ends the process, also if the command does not notice an interrupt or a limit.
[[noreturn]] void supervise(Session &session, ExitCode (*command)(Session &));

ExitCode runCheck(Session &session);
ExitCode runTest(Session &session);
ExitCode runInterface(Session &session);
ExitCode runRepairProgram(Session &session);
ExitCode runRepair(Session &session);
ExitCode runSynthesize(Session &session);
ExitCode runVerify(Session &session);
ExitCode runLts(Session &session);
ExitCode runCompare(Session &session);
ExitCode runFmt(Session &session);
ExitCode runAnimate(Session &session);
ExitCode runLsp(Session &session);
ExitCode runView(Session &session);
ExitCode runFollow(Session &session);
ExitCode runDrive(Session &session);
ExitCode runGrade(Session &session);
ExitCode runCompletion(Session &session);
ExitCode runGuide(Session &session);
ExitCode runHelp(Session &session);
ExitCode runMan(Session &session);

/// The work of `tenon check`, without writing the reports. The result is its exit code apart from --strict.
ExitCode checkArgumentFiles(Session &session, std::vector<FileReport> &reports);

/// Prints what was found by mutation. 0 if everything is repaired, 1 if something is not, 3 if it is not known.
ExitCode writeMutations(const Session &session, llvm::ArrayRef<MutationReport> reports);

/// In the format that was asked for, to where the output goes.
llvm::Error writeReport(const Session &session, llvm::ArrayRef<FileReport> reports, bool asSource = false);
/// Writes the report, and returns the exit code for its results.
ExitCode conclude(const Session &session, const FileReport &report, bool asSource = false);
/// Writes a report and the files that options ask for beside it. The result is `code`, unless one of the two fails.
ExitCode writeWithFiles(const Session &session, ExitCode code, llvm::function_ref<llvm::Error()> report,
                        llvm::function_ref<llvm::Error()> files);
/// Writes a new version of the file `source`. A file gets the encoding of the source, and standard output no UTF-16.
llvm::Error writeInSavedEncoding(llvm::StringRef path, llvm::StringRef source, llvm::StringRef text);
/// Writes a repaired version of the first file of the call, with its line ends, unless `path` is empty.
llvm::Error writeSource(const Options &options, llvm::StringRef path, llvm::StringRef text);

/// Warns if the transition system of a definition loses the `accept` and `reject` marks of its components.
/// If a verdict would rest on that system, this is a refusal.
void reportDroppedAcceptance(Lowering &lowering, llvm::StringRef name, bool isForVerdict);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_SESSION_H
