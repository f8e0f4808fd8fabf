//===- LogReport.cpp - Logs and tests, in text and JSON -------------------===//

#include "tenon/Services/Logs/LogReport.h"

#include "tenon/Services/Report/ReportParts.h"
#include "tenon/Services/Workspace/ExitCodes.h"
#include "tenon/Support/FileEncoding.h"
#include "tenon/Support/Printable.h"
#include "tenon/Support/WrappedLines.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::logs {

/// The names of the values of LogResult::Answer and DriveResult::Answer, in order. JSON has its own names, on which
/// scripts depend.
static constexpr StringRef LogAnswerNames[] = {"accepted", "rejected", "violating", "unknown", "unreadable"};
static constexpr StringRef LogAnswerJsonNames[] = {"run", "no run", "violating", "unknown", "unreadable"};
static constexpr StringRef TestAnswerNames[] = {"passed", "differs", "hangs", "dies", "nonsense", "unknown"};

ExitCode LogReport::exitCode() const {
  ExitCode code = driveResult ? driveResult->exitCode() : ExitCode::Success;
  for (const LogResult &log : logs) {
    if (log.error)
      return ExitCode::BadInput;
    code = worseOf(code, log.exitCode());
  }
  return code;
}

static std::string reasonWithLocation(const LogResult &result) {
  return (result.line == 0 ? "" : result.eventLocationText() + ": ") + result.reason;
}

std::string errorText(const PlacedDiagnostic &error) {
  if (error.file.empty())
    return "tenon: " + printable(error.message) + "\n";
  return formatv("{0}:{1}:{2}: error: {3}\n", printable(error.file), error.begin.line, error.begin.column,
                 printable(error.message));
}

Answer answerOf(const LogResult &result) {
  Answer answer;
  answer.kind = CheckKind::Safety;
  answer.method = "follow";
  answer.system = result.system;
  answer.property = result.name;
  ExitCode code = result.exitCode();
  answer.verdict = code == ExitCode::Success   ? Verdict::Holds
                   : code == ExitCode::Failure ? Verdict::Violated
                                               : Verdict::Unknown;
  answer.reason = (result.line == 0 ? "" : "at ") + reasonWithLocation(result) +
                  (result.blockingReason.empty() ? "" : "; " + result.blockingReason);
  if (result.lastSteps)
    answer.counterexample = result.lastSteps->run;
  return answer;
}

/// Writes the last `most` steps of a run, with the log position of each step's event in the margin.
static void writeStepsWithLogLines(const LoggedRun &shown, size_t most, ArrayRef<std::string> files,
                                   const ReportOptions &options, raw_ostream &os) {
  std::vector<std::string> margins;
  size_t width = 0;
  for (auto [file, line] : ArrayRef(shown.eventPositionOfStep).take_back(most)) {
    margins.push_back(line == 0 ? ""
                                : (files.size() == 1 ? "log" : printable(files[file])) + ":" + std::to_string(line));
    width = std::max(width, margins.back().size());
  }
  for (std::string &margin : margins)
    margin.resize(width, ' ');
  writeSteps(shown.run, ArrayRef(shown.run.trace).take_back(most), options, os, margins);
}

static void writeExplanation(const LogResult &result, const ReportOptions &options, raw_ostream &os) {
  constexpr size_t MaxShownItems = 12;
  size_t most = options.verbose ? SIZE_MAX : MaxShownItems;
  auto say = [&](const std::string &sentence) { writeWrapped("  " + printable(sentence), options.width, os); };
  if (!result.reason.empty() && !result.error)
    say(reasonWithLocation(result));
  if (!result.blockingReason.empty())
    say(result.blockingReason);
  if (!result.allowedEvents.empty())
    say("the model allows: " + join(ArrayRef(result.allowedEvents).take_front(most), ", ") +
        (result.allowedEvents.size() > most ? ", ..." : ""));
  for_each(result.notes, say);
  for (const LoggedRun &shown : result.explainingRuns) {
    os << "  a run that explains " << (shown.session ? "the session '" + printable(*shown.session) + "'" : "the log")
       << ":\n";
    writeStepsWithLogLines(shown, SIZE_MAX, result.files, options, os);
    for (const std::string &line : shown.numberLegend)
      os << "    " << printable(line) << '\n';
  }
  if (!result.lastSteps || result.lastSteps->eventPositionOfStep.empty())
    return;
  os << "  the last steps of a run that gets that far:\n";
  writeStepsWithLogLines(*result.lastSteps, most, result.files, options, os);
}

static std::string verdictLine(const LogResult &result, const ReportOptions &options) {
  std::string line;
  raw_string_ostream os(line);
  os << printable(result.name) << "  " << LogAnswerNames[static_cast<size_t>(result.answer)] << "  " << result.system
     << " explains " << countWithNoun(result.explainedEventCount, "event");
  if (const std::optional<LogResult::SessionCounts> &sessions = result.sessionCounts) {
    os << " in " << countWithNoun(sessions->total, "session");
    if (sessions->rejected != 0)
      os << ", " << sessions->rejected << " rejected";
    if (sessions->unfinished != 0)
      os << ", " << sessions->unfinished << " unfinished";
    if (sessions->undecided != 0)
      os << ", " << sessions->undecided << " not decided";
  }
  if (result.ignoredEventCount != 0)
    os << "; " << result.ignoredEventCount << " ignored";
  if (result.certified)
    os << (!*result.certified                 ? "; NOT CERTIFIED: the independent check disagrees"
           : result.certifiesOnlyLoweredModel ? "; certified after translation"
                                              : "; certified");
  if (result.valueCounts && result.valueCounts->comparedValueCount + result.valueCounts->wildcardNullCount +
                                    result.valueCounts->incompleteEventCount !=
                                0)
    os << "; " << countWithNoun(result.valueCounts->comparedValueCount, "value") << " compared";
  if (options.verbose)
    os << formatv("; {0}; {1:F3} s", countWithNoun(result.searchedStateCount, "state"), result.seconds);
  return line;
}

void writeResult(const LogResult &result, const ReportOptions &options, raw_ostream &os) {
  writeWrapped(verdictLine(result, options), options.width, os);
  writeExplanation(result, options, os);
}

void writeResult(const DriveResult &result, const ReportOptions &options, raw_ostream &os) {
  os << result.system << "  " << TestAnswerNames[static_cast<size_t>(result.answer)] << "  "
     << countWithNoun(result.testCount, "test") << ", " << countWithNoun(result.callCount, "call");
  if (result.transitionCount != 0)
    os << "; tests were aimed at " << result.testedTransitionCount << " of "
       << countWithNoun(result.transitionCount, "transition");
  os << '\n';
  if (!result.failingTestLog.empty()) {
    os << "  the failing test:\n";
    size_t number = 0;
    for (StringRef line : split(StringRef(result.failingTestLog).rtrim(), '\n'))
      os << formatv("    {0,4}  {1}\n", ++number, printable(line));
  }
  if (result.explanation)
    writeExplanation(*result.explanation, options, os);
  else if (!result.reason.empty())
    os << "  " << printable(result.reason) << '\n';
  for (const std::string &note : result.notes)
    os << "  " << printable(note) << '\n';
}

void writeLogText(const LogReport &report, const ReportOptions &options, raw_ostream &os) {
  size_t good = 0;
  for (const LogResult &log : report.logs) {
    good += log.exitCode() == ExitCode::Success;
    if (!options.quiet || log.exitCode() != ExitCode::Success)
      writeResult(log, options, os);
  }
  if (report.driveResult && (!options.quiet || report.exitCode() != ExitCode::Success))
    writeResult(*report.driveResult, options, os);
  if (report.coverage)
    writeCoverage(*report.coverage, os);
  if (report.logs.size() > 1 && !options.quiet)
    os << countWithNoun(report.logs.size(), "log") << ": " << good << " accepted" << warningSuffix(options) << '\n';
}

static void writeMembers(const LoggedRun &shown, ArrayRef<std::string> files, json::OStream &json) {
  if (shown.session)
    json.attribute("session", toValidUtf8(*shown.session));
  if (!shown.numberLegend.empty())
    writeStringArray(json, "legend", shown.numberLegend);
  writeCounterexample(json, shown.run, /*withFluents=*/false);
  json.attributeArray("events", [&] {
    for (auto [file, line] : shown.eventPositionOfStep)
      if (line == 0)
        json.value(nullptr);
      else
        json.value(json::Object{{"file", toValidUtf8(files[file])}, {"line", line}});
  });
}

static void writeMembers(const LogResult &result, json::OStream &json) {
  json.attribute("log", toValidUtf8(result.name));
  json.attribute("system", toValidUtf8(result.system));
  json.attribute("answer", LogAnswerJsonNames[static_cast<size_t>(result.answer)]);
  json.attribute("events", result.explainedEventCount);
  json.attribute("ignored", result.ignoredEventCount);
  json.attribute("states", result.searchedStateCount);
  if (!result.reason.empty())
    json.attribute("reason", toValidUtf8(result.reason));
  if (result.line != 0)
    json.attributeObject("event", [&] {
      json.attribute("file", toValidUtf8(result.file));
      json.attribute("line", result.line);
      if (result.column != 0)
        json.attribute("column", result.column);
    });
  if (!result.blockingReason.empty())
    json.attribute("refusal", toValidUtf8(result.blockingReason));
  if (result.blockingStatement.line != 0)
    json.attribute("statement", json::Object{{"file", toValidUtf8(result.blockingStatement.file)},
                                             {"line", result.blockingStatement.line}});
  if (result.valueCounts) {
    json.attribute("values", json::Object{{"compared", result.valueCounts->comparedValueCount},
                                          {"nulls", result.valueCounts->wildcardNullCount},
                                          {"incomplete_events", result.valueCounts->incompleteEventCount}});
    writeStringArray(json, "unread", result.unreadFields);
  }
  if (const std::optional<LogResult::SessionCounts> &sessions = result.sessionCounts) {
    json.attribute("sessions", json::Object{{"all", sessions->total},
                                            {"refused", sessions->rejected},
                                            {"undecided", sessions->undecided},
                                            {"unfinished", sessions->unfinished}});
    if (sessions->reportedSession)
      json.attribute("session", toValidUtf8(*sessions->reportedSession));
  }
  writeStringArray(json, "allowed", result.allowedEvents);
  writeStringArray(json, "notes", result.notes);
  if (result.certified) {
    json.attribute("certified", *result.certified);
    json.attribute("after_translation", result.certifiesOnlyLoweredModel);
  }
  if (!result.explainingRuns.empty())
    writeObjects(json, "runs", result.explainingRuns,
                 [&](const LoggedRun &shown) { writeMembers(shown, result.files, json); });
  if (result.lastSteps)
    json.attributeObject("last_steps", [&] { writeMembers(*result.lastSteps, result.files, json); });
}

static void writeMembers(const DriveResult &result, json::OStream &json) {
  json.attribute("system", toValidUtf8(result.system));
  json.attribute("answer", TestAnswerNames[static_cast<size_t>(result.answer)]);
  json.attribute("tests", result.testCount);
  json.attribute("calls", result.callCount);
  json.attribute("states", result.stateCount);
  json.attribute("transitions", result.transitionCount);
  json.attribute("tested_transitions", result.testedTransitionCount);
  if (!result.reason.empty())
    json.attribute("reason", toValidUtf8(result.reason));
  if (!result.failingTestLog.empty())
    json.attribute("test", toValidUtf8(result.failingTestLog));
  writeStringArray(json, "notes", result.notes);
  if (result.explanation)
    json.attributeObject("explanation", [&] { writeMembers(*result.explanation, json); });
}

void writeLogJson(const LogReport &report, ArrayRef<PlacedDiagnostic> diagnostics, double seconds, raw_ostream &os) {
  writeDocument(os, [&](json::OStream &json) {
    json.attribute("model", toValidUtf8(report.modelPath));
    if (report.driveResult)
      json.attributeObject("drive", [&] { writeMembers(*report.driveResult, json); });
    else
      writeObjects(json, "logs", report.logs, [&](const LogResult &log) { writeMembers(log, json); });
    if (report.coverage)
      json.attributeObject("coverage", [&] { writeCoverage(*report.coverage, report.modelPath, json); });
    writeDiagnostics(diagnostics, json);
    json.attribute("run", json::Object{{"seconds", seconds}, {"memory_bytes", Budget::peakResidentBytes()}});
  });
}

} // namespace tenon::logs
