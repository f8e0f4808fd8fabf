//===- LogCommands.cpp - tenon follow and tenon drive ---------------------===//

#include "ChildProgram.h"
#include "RejectedEvents.h"
#include "Session.h"
#include "Suite.h"

#include "tenon/Services/Logs/LogReport.h"
#include "tenon/Services/View/ModelPage.h"
#include "tenon/Support/Activity.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/Process.h"

#include <mutex>

using namespace llvm;

namespace tenon::driver {

template <typename Result> static TestCase testCaseOf(const std::string &name, const Result &result, double seconds) {
  TestCase test{name, static_cast<TestCase::Status>(result.exitCode()), result.reason};
  raw_string_ostream details(test.details);
  logs::writeResult(result, {}, details);
  test.seconds = seconds;
  if (!result.notes.empty())
    test.junitSystemOut = test.details;
  return test;
}

static Error writeLogsAsJUnit(const Session &session, const logs::LogReport &report, raw_ostream &os) {
  std::vector<TestCase> tests;
  for (const logs::LogResult &log : report.logs)
    tests.push_back(testCaseOf(log.name, log, log.seconds));
  if (report.driveResult)
    tests.push_back(testCaseOf(report.modelPath, *report.driveResult, session.seconds()));
  writeJUnit(tests, session.seconds(), os);
  return Error::success();
}

static Error writeLogsAsPage(Workspace &workspace, const logs::LogReport &report, raw_ostream &os) {
  std::vector<Answer> answers;
  append_range(answers, map_range(report.logs, logs::answerOf));
  if (report.driveResult && report.driveResult->explanation)
    answers.push_back(logs::answerOf(*report.driveResult->explanation));
  ModelPageOptions how;
  how.withRepairs = false;
  how.rejections = rejectedEventsOf(report.logs);
  how.maxComponentTransitions = how.maxStates = tuning::MaxLogPageGraphSize;
  std::optional<Page> page = modelPage(workspace, report.modelPath, answers, how);
  if (!page)
    return problem("there is no HTML report, because the model has errors that `tenon view` shows");
  writePage(*page, os);
  return Error::success();
}

/// Writes all requested reports, and the failing test. The HTML page is skipped if `workspace` is null.
static ExitCode writeLogReport(const Session &session, Workspace *workspace, const logs::LogReport &report) {
  const Options &options = session.options();
  ExitCode code = report.exitCode();
  auto writeFile = [&](StringRef path, FileKind kind, function_ref<Error(raw_ostream &)> content) {
    if (!path.empty())
      code = session.finish(writeOutput(path, content, kind), code);
  };
  writeFile(options.junit, FileKind::Report, [&](raw_ostream &os) { return writeLogsAsJUnit(session, report, os); });
  if (workspace)
    writeFile(options.page, FileKind::Report, [&](raw_ostream &os) { return writeLogsAsPage(*workspace, report, os); });
  if (report.driveResult && !report.driveResult->failingTestLog.empty())
    writeFile(options.save, FileKind::Log, [&](raw_ostream &os) {
      os << report.driveResult->failingTestLog;
      return Error::success();
    });
  session.clearProgressLine();
  Error written = session.outcome().print([&](raw_ostream &os) {
    if (options.json)
      logs::writeLogJson(report, session.outcome().diagnostics(), session.seconds(), os);
    else
      logs::writeLogText(report, session.outcome().textReportOptions(), os);
  });
  return session.finish(std::move(written), code);
}

/// The verdicts so far, which are reported if `follow` overruns a limit and has to be abandoned.
static struct {
  std::recursive_mutex mutex; ///< Recursive, since the out-of-memory handler may run in the thread that holds it.
  std::vector<logs::LogResult> results;
} partialLogResults;

static ExitCode writePartialLogReport(const Session &session, const std::string &reason) {
  partialLogResults.mutex.lock(); // Never unlocked, so that the command cannot write a second report.
  if (partialLogResults.results.empty())
    return session.undecided(reason);
  logs::LogReport report;
  report.modelPath = session.options().arguments.front();
  report.logs = std::exchange(partialLogResults.results, {});
  for (logs::LogResult &log : report.logs)
    if (log.answer == logs::LogResult::Answer::Unknown && log.reason.empty())
      log.reason = reason;
  return writeLogReport(session, nullptr, report);
}

static void setPartialLogResults(std::vector<logs::LogResult> results) {
  std::scoped_lock lock(partialLogResults.mutex);
  partialLogResults.results = std::move(results);
}

static ExitCode runWithLogFollower(Session &session, function_ref<Error(logs::Follower &, logs::LogReport &)> work) {
  const Options &options = session.options();
  logs::LogReport report;
  report.modelPath = options.arguments.front();
  std::unique_ptr<Workspace> workspace = session.open(report.modelPath);
  if (!workspace)
    return ExitCode::BadInput;
  logs::FollowOptions wanted = options.follow;
  if (options.command == Command::Follow)
    if (Error error = logs::addOptionsFromComments(workspace->frontend(), wanted))
      return session.fail(std::move(error));
  auto follower = logs::Follower::create(workspace->lowering(), wanted, options.command == Command::Drive);
  // Drop the warnings about the model unless they make Tenon refuse its goals, since a model for logs deliberately has
  // channels without a partner.
  DiagnosticEngine &diagnostics = workspace->lowering().theDiagnostics();
  if (size_t mark = diagnostics.all().size();
      follower && options.command == Command::Follow && !workspace->rejectsGoals(wanted.system))
    diagnostics.takeSince(mark);
  if (session.printDiagnostics(*workspace)) {
    consumeError(follower.takeError());
    return ExitCode::BadInput;
  }
  if (Error error = follower ? work(**follower, report) : follower.takeError())
    return session.fail(std::move(error));
  report.coverage = (*follower)->coverage();
  setPartialLogResults({});
  return writeLogReport(session, workspace.get(), report);
}

ExitCode runFollow(Session &session) {
  return runWithLogFollower(session, [&](logs::Follower &follower, logs::LogReport &report) {
    std::vector<logs::LogSource> sources;
    for (const std::string &file : drop_begin(session.options().arguments))
      sources.push_back({file});
    setPartialLogResults(logs::placeholderResults(sources, follower.options()));
    session.onGiveUp = writePartialLogReport;
    // Show no progress line while the user types events at the terminal, since it would erase them.
    std::optional<Activity> activity;
    if (!is_contained(session.options().arguments, "-") || !sys::Process::StandardInIsUserInput())
      activity.emplace("following a log");
    report.logs = follower.followAll(sources, [&](size_t position, const logs::LogResult &result) {
      std::scoped_lock lock(partialLogResults.mutex);
      partialLogResults.results[position] = result;
      if (result.error) {
        session.clearProgressLine();
        errs() << logs::errorText(*result.error);
        session.outcome().storeForReport(*result.error);
      }
    });
    return Error::success();
  });
}

ExitCode runDrive(Session &session) {
  const Options &options = session.options();
  return runWithLogFollower(session, [&](logs::Follower &follower, logs::LogReport &report) -> Error {
    ChildProgram program(ArrayRef(options.arguments).drop_front(), options.replySeconds, session.budget());
    if (Error error = logs::drive(follower, program, options.drive).moveInto(report.driveResult))
      return error;
    if (!report.driveResult->failingTestLog.empty() && options.drive.repeatFile.empty())
      report.driveResult->notes.push_back(options.save.empty()
                                              ? "--save=FILE writes the test to a file, and --repeat=FILE runs it again"
                                              : "--repeat=" + options.save + " runs the test again");
    return Error::success();
  });
}

} // namespace tenon::driver
