//===- Session.cpp - What every command needs -----------------------------===//

#include "Session.h"

#include "IgnoredOptions.h"
#include "OutputFiles.h"

#include "tenon/C/Run/BoundedChecker.h"
#include "tenon/Lower/ModelFeatures.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Lower/ProgramLowering.h"
#include "tenon/Lower/Ranges/UnboundedData.h"
#include "tenon/Repair/Selection/HoleRepair.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Characters.h"
#include "tenon/Support/Host/Supervisor.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Input.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/PrintedDiagnostics.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Process.h"
#include "llvm/Support/raw_ostream.h"

#include <algorithm>
#include <cstdlib>
#include <mutex>

using namespace llvm;

namespace tenon::driver {

namespace {

/// A line on the terminal that shows how far a long run is; nothing in the first second. A log gets whole lines, at
/// intervals that grow to a minute.
class ProgressLine {
public:
  void show(const SearchProgress &p) {
    std::unique_lock lock(mutex, std::try_to_lock);
    if (!lock)
      return;
    // Fewer states than before belong to another search.
    if (p.states != 0 && p.states < std::exchange(latestStates, p.states))
      takeRate(p.states);
    if (!isDue())
      return;
    auto [first, others] = StringRef(p.text).split('\n');
    std::string line = first.str();
    if (line.empty())
      line = formatv("{0} states, {1} transitions, depth {2}", amountOf(p.states), amountOf(p.transitions), p.depth);
    if (p.states != 0)
      line += formatv(", {0:F0} states/s", takeRate(p.states));
    if (p.queued != 0)
      line += formatv(", {0} in the queue", p.queued);
    if (unsigned slow = p.states != 0 ? Activity::latestLine() : 0)
      line += formatv(", mostly in line {0}", slow);
    print(line, others);
  }
  void show(const ProofProgress &p) {
    if (std::unique_lock lock(mutex, std::try_to_lock); lock && isDue())
      print(formatv("assumption of {0} states over {1} actions, {2} conjectures{3}", p.assumptionStates, p.actions,
                    p.conjectures, p.queries ? ", " + std::to_string(p.queries) + " queries" : std::string()));
  }
  /// Says what the program is doing, if nothing else has been heard of it for a while.
  void showActivity() {
    std::unique_lock lock(mutex, std::try_to_lock);
    if (!lock || sinceHeard.seconds() < 1)
      return;
    Stopwatch silence = sinceHeard;
    if (std::string activity = Activity::describeLatest(); !activity.empty() && isDue())
      print(activity);
    sinceHeard = silence;
  }

private:
  using Time = Budget::Clock::time_point;
  static std::string amountOf(uint64_t count) {
    return count < 10'000 ? std::to_string(count) : formatv("{0:F2} M", double(count) / 1e6).str();
  }
  double elapsed() const { return std::chrono::duration<double>(last - begin).count(); }
  bool isDue() {
    sinceHeard = {};
    auto now = Budget::Clock::now();
    if (now - last < std::chrono::duration<double>(isTerminal ? 0.2 : std::clamp(elapsed() / 4, 1.0, 60.0)))
      return false;
    last = now;
    return true;
  }
  /// Returns the new states in a second since the last call.
  double takeRate(uint64_t states) {
    double added = double(states) - double(std::exchange(ratedStates, states));
    return std::max(added, 0.0) / std::max(std::exchange(sinceRate, {}).seconds(), 1e-3);
  }
  /// Each engine has a line. A terminal cuts long lines, so that the cursor finds its way back to the first.
  void print(const Twine &progress, StringRef others = "") const {
    std::string text =
        (progress + formatv(", {0:F2} GiB, {1:F0} s", Budget::residentBytes() / 1073741824.0, elapsed())).str();
    if (!others.empty())
      text += "\n" + others.str();
    size_t breaks = StringRef(text).count('\n');
    if (!isTerminal)
      errs() << "tenon: " + join(split(text, '\n'), "; ") + "\n";
    else
      errs() << "\r\033[J\033[?7l" + text + "\033[?7h" + (breaks == 0 ? "" : "\r\033[" + std::to_string(breaks) + "A");
    errs().flush();
  }

  bool isTerminal = sys::Process::StandardErrIsDisplayed();
  Time begin = Budget::Clock::now();
  Time last = begin + std::chrono::milliseconds(800);
  uint64_t latestStates = 0, ratedStates = 0;
  Stopwatch sinceRate, sinceHeard;
  std::mutex mutex; ///< Nobody waits for it, since a worker process may never see it released.
};

} // namespace

/// The result is to be called now and then.
static std::function<void()> showProgress(Budget &budget) {
  auto line = std::make_shared<ProgressLine>();
  budget.onProgress = [line](const SearchProgress &p) { line->show(p); };
  budget.onProofProgress = [line](const ProofProgress &p) { line->show(p); };
  return [line] { line->showActivity(); };
}

void Session::clearProgressLine() const {
  if (messages.is_displayed())
    messages << "\r\033[J";
}

void Session::logProgress(void (*listener)(const SearchProgress &)) {
  limits.onProgress = [this, listener, line = std::make_shared<ProgressLine>()](const SearchProgress &p) {
    listener(p);
    if (!settings.quiet)
      line->show(p);
  };
}

/// Nobody waits for the mutex, since a worker process or a thread without memory may never see it released.
std::function<std::string()> Session::rememberProgress() {
  struct Latest {
    std::mutex mutex;
    SearchProgress progress;
  };
  auto latest = std::make_shared<Latest>();
  limits.onProgress = [latest, show = limits.onProgress](const SearchProgress &now) {
    if (std::unique_lock lock(latest->mutex, std::try_to_lock); lock)
      latest->progress = now;
    if (show)
      show(now);
  };
  return [latest]() -> std::string {
    std::unique_lock lock(latest->mutex, std::try_to_lock);
    const SearchProgress &last = latest->progress;
    if (!lock || (last.text.empty() && last.states == 0))
      return "";
    return "; in the last search, " +
           (last.text.empty() ? countWithNoun(last.states, "state") : join(split(last.text, '\n'), "; "));
  };
}

Session::Session(const Options &options, raw_ostream &messages)
    : settings(options), messages(messages), known(options) {
  if (options.timeout > 0 && options.command != Command::Lsp) // There it is that of each check.
    limits.setTimeout(options.timeout);
  limits.setMaxMemory(options.maxMemory > 0 ? options.maxMemory : defaultMaxMemory());
  if (options.command != Command::View) // There it limits the graphs, and leaves the verdicts alone.
    limits.setMaxStates(options.searchStates);
  if (messages.is_displayed() || (options.verbose && &messages == &errs()))
    showActivity = showProgress(limits);
}

void Session::exit(ExitCode code) const {
  Activity::logTotals();
  if (Error error = known.writePartialResultsAndLock(seconds()))
    fail(std::move(error));
  // Freeing a large model piece by piece would take longer than some checks.
  std::_Exit(static_cast<int>(code));
}

void supervise(Session &session, ExitCode (*command)(Session &)) {
  auto run = [&] {
    remarkOnIgnoredOptions(session);
    ExitCode code = session.withWarnings(command(session));
    outs().flush();
    if (std::error_code error = outs().error())
      code = session.fail(createStringError(error, "cannot write standard output: " + error.message()));
    session.exit(code);
  };
  auto cancel = [&] {
    if (session.onInterrupt)
      session.onInterrupt();
    session.cancel();
  };
  const Options &options = session.options();
  std::function<std::string()> progress;
  if (is_contained({Command::Check, Command::Verify, Command::Compare}, options.command))
    progress = session.rememberProgress();
  std::atomic<bool> hasFailed = false;
  auto giveUp = [&](const std::string &limit) {
    std::string reason = limit;
    if (std::string activity = Activity::describeLatest(); !activity.empty())
      reason += "; it was " + activity;
    if (auto *report = session.onGiveUp.load())
      session.exit(report(session, reason));
    hasFailed = options.command == Command::Check && session.outcome().finalizeProvisionalAnswers(limit);
    ExitCode undecided = session.undecided(progress ? reason + progress() : reason);
    session.exit(hasFailed ? ExitCode::Failure : undecided);
  };
  auto fail = [&](const std::string &cause) {
    if (options.command == Command::Check)
      session.outcome().finalizeProvisionalAnswers(cause);
    session.exit(session.fail(problem(cause)));
  };
  // A server has nothing to tell before its end, and its limits are those of each check.
  runSupervised({run, cancel, giveUp, fail, &session.budget(), options.timeout,
                 /*watchesLimitsAndSignals=*/options.command != Command::Lsp,
                 /*readsTerminal=*/options.command == Command::Animate, session.showActivity,
                 [&] { return hasFailed.load(); }});
}

void Session::tell(PlacedDiagnostic::Level severity, Warning kind, const std::string &message) const {
  messages << "tenon: " << severityName(severity) << ": " << message << " [" << warningName(kind) << "]\n";
  known.storeForReport(PlacedDiagnostic{.severity = severity, .message = message, .name = warningName(kind).str()});
}

void Session::warn(Warning kind, const std::string &message) const {
  tell(PlacedDiagnostic::Warning, kind, message);
}

void Session::remark(Warning kind, const std::string &message) const {
  tell(PlacedDiagnostic::Remark, kind, message);
}

ExitCode Session::withWarnings(ExitCode code) const {
  size_t count = settings.strict && code != ExitCode::BadInput && code != ExitCode::Failure ? known.warningCount() : 0;
  if (count == 0)
    return code;
  messages << "tenon: --strict: the run fails because of " << countWithNoun(count, "warning") << '\n';
  return ExitCode::Failure;
}

WorkspaceOptions Session::workspaceOptions() const {
  WorkspaceOptions how{
      .check = {.engines = standardEngines(settings.engines),
                .semantics = settings.meaning,
                .jobs = settings.jobs,
                .certify = settings.certify,
                .checksEachDefinition = settings.each,
                .showsInvariants = settings.verbose || settings.json || settings.command != Command::Check},
      .maxStates = settings.maxStates};
  if (settings.method)
    how.check.method.engine = how.check.engines->findMethod(settings.method->name)->engine;
  how.sema.language = {settings.ltsa};
  for (const auto &[name, value] : settings.definitions)
    how.sema.overrides[canonicalName(name)] = value;
  how.check.defaultSizes = settings.every;
  return how;
}

seq::ProgramOptions Session::programOptions() const {
  return {{settings.unwind, settings.checkBounds, settings.certify, settings.checkUndefined, settings.isUnwindGiven},
          {.checkUndefined = settings.checkUndefined,
           .checkBounds = settings.checkBounds,
           .maxThreads = settings.maxThreads,
           .maxBlocks = settings.maxBlocks,
           .allowsSpuriousSteps = settings.hasSpurious,
           .wantsCoverage = settings.coverage,
           .alwaysReportsStuckGoal = settings.stuckfree},
          settings.timeout > 0};
}

void Session::reportUnread(StringRef file, const Workspace &workspace) const {
  if (isCFile(file))
    fail(problem("'" + file + "' is a C program, and a model is needed here; check, test, repair and view read C"));
  else
    printDiagnostics(workspace);
}

std::unique_ptr<Workspace> Session::open(StringRef file, WorkspaceOptions how) const {
  auto workspace = std::make_unique<Workspace>(std::move(how), limits);
  known.beginInput(file, workspace->diagnostics());
  // A small C program can also be read as a model, which then has only functions.
  bool isGood = workspace->load(file) && !(isCFile(file) && workspace->model().definitions.empty());
  if (isGood)
    known.storeForReport(workspace->diagnostics());
  else if (settings.command == Command::Repair && hasHoles(workspace->frontend()))
    isGood = true;
  else
    reportUnread(file, *workspace);
  return checkOutputs() && isGood ? std::move(workspace) : nullptr;
}

bool Session::checkOutputs() const {
  Error error = checkOutputFiles(settings);
  if (!error)
    return true;
  if (errorToBool(checkMainOutput(settings)))
    known.redirectToStdout();
  fail(std::move(error));
  return false;
}

seq::ReaderOptions Session::readerOptions() const {
  return {.reader = settings.reader,
          .macros = settings.definitions,
          .includeFolders = settings.headerFolders,
          .flags = settings.compilerFlags,
          .database = settings.database,
          .arguments = settings.programArguments,
          .usesMathIntegers = settings.isMath,
          .needsSyntaxTrees = settings.command == Command::Repair || settings.isUnwindGiven};
}

const seq::Program *Session::load(seq::ProgramReader &reader, ArrayRef<std::string> files) const {
  const seq::Program *program = reader.read(files, limits);
  DiagnosticEngine &diagnostics = reader.diagnostics();
  known.beginInput(join(files, " "), diagnostics);
  if (program && settings.command != Command::Test)
    remarkOnOptionsOfProgram(*this, *program);
  if (program && !program->hasThreads && !settings.tests && settings.command == Command::Repair &&
      reader.builtInFrontendIfChosen() && seq::rejectFloatingPoint(*program, diagnostics))
    program = nullptr;
  // Every construct outside the subset is shown, in files of any sensible size.
  constexpr unsigned MaxErrors = 2000;
  diagnostics.print(messages, MaxErrors);
  known.storeForReport(diagnostics);
  return checkOutputs() ? program : nullptr;
}

std::optional<std::string> Session::limitOfLoad(seq::ProgramReader &reader) const {
  Budget::Limit limit = limits.exceeded();
  if (limit == Budget::Limit::None || reader.diagnostics().hasErrors() || known.hasCommandDiagnostics())
    return std::nullopt;
  return limits.describe(limit) + "; it was reading the program with Clang";
}

ExitCode Session::failToLoad(seq::ProgramReader &reader) const {
  std::optional<std::string> limit = limitOfLoad(reader);
  return limit ? undecided(*limit) : ExitCode::BadInput;
}

bool Session::printDiagnostics(const Workspace &workspace) const {
  clearProgressLine();
  workspace.diagnostics().print(messages);
  known.storeForReport(workspace.diagnostics());
  return workspace.diagnostics().hasErrors();
}

void Session::printRemarks(const DiagnosticEngine &remarks) const {
  if (remarks.all().empty())
    return;
  clearProgressLine();
  remarks.print(messages);
  for (const PlacedDiagnostic &remark : toPlacedDiagnostic(remarks))
    known.storeForReport(remark);
}

ExitCode Session::fail(Error error, ExitCode code) const {
  clearProgressLine();
  handleAllErrors(
      std::move(error),
      [&](const PrintedDiagnostics &e) {
        messages << e.message() << '\n';
        for (const PlacedDiagnostic &diagnostic : e.all())
          known.storeForReport(diagnostic);
      },
      [&](const ErrorInfoBase &e) {
        messages << "tenon: " << e.message() << '\n';
        if (e.convertToErrorCode() == std::errc::operation_canceled) // A limit is no mistake in the input.
          code = ExitCode::Undecided;
        known.storeForReport(PlacedDiagnostic{
            code == ExitCode::Undecided ? PlacedDiagnostic::Undecided : PlacedDiagnostic::Error, e.message()});
      });
  return code;
}

ExitCode Session::undecided(const std::string &reason, StringRef what) const {
  clearProgressLine();
  messages << "tenon: " << what << (what.empty() ? "" : " is ") << "undecided: " << reason << '\n';
  known.storeForReport(PlacedDiagnostic{PlacedDiagnostic::Undecided, reason});
  return ExitCode::Undecided;
}

void reportDroppedAcceptance(Lowering &lowering, StringRef name, bool isForVerdict) {
  const SystemModel *system = lowering.theModel().findSystem(name);
  if (!system || !featuresOf(*system).contains(Feature::Acceptance) || !whyUnbounded(*system, lowering).empty())
    return;
  std::string text =
      "'" + name.str() + "' does not accept everywhere, which a transition system cannot say: all runs count";
  if (isForVerdict)
    lowering.theDiagnostics()
        .refuse(Warning::DroppedAcceptance, system->range, text)
        .note("to compare where runs are accepted, put an action of its own beside each `accept`");
  else
    lowering.theDiagnostics().warning(Warning::DroppedAcceptance, system->range, text);
}

Error writeReport(const Session &session, ArrayRef<FileReport> reports, bool asSource) {
  const Options &options = session.options();
  return session.outcome().print([&](raw_ostream &os) {
    if (options.json)
      writeJson(reports, session.outcome().diagnostics(), session.seconds(), os);
    else if (options.sarif)
      writeSarif(session.outcome().alerts(reports), os);
    else
      session.outcome().writeUnprinted(reports, session.outcome().textReportOptions(asSource), session.seconds(), os);
  });
}

ExitCode conclude(const Session &session, const FileReport &report, bool asSource) {
  return session.finish(writeReport(session, report, asSource), exitCodeOf(report.results));
}

ExitCode writeWithFiles(const Session &session, ExitCode code, function_ref<Error()> report,
                        function_ref<Error()> files) {
  // JSON tells of a file that could not be written, so it comes last, unless something follows it on standard output.
  bool isReportLast = session.options().writesDocument() && session.options().emitAssumption != "-" &&
                      session.options().emitContracts != "-";
  if (Error error = isReportLast ? files() : Error::success())
    code = session.fail(std::move(error));
  if (Error error = report())
    return session.fail(std::move(error));
  return isReportLast ? code : session.finish(files(), code);
}

Error writeInSavedEncoding(StringRef path, StringRef source, StringRef text) {
  return writeNewVersion(path, source, encodedText(text, path == "-" ? FileEncoding::Bytes : savedEncodingOf(source)));
}

Error writeSource(const Options &options, StringRef path, StringRef text) {
  StringRef source = options.arguments.front();
  std::string saved = withSavedLineEnds(source, text);
  if (path == "-")
    saved = encodedText(saved, withoutUtf16(savedEncodingOf(source)));
  return path.empty() ? Error::success() : writeInSavedEncoding(path, source, saved);
}

} // namespace tenon::driver
