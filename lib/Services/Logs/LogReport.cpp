//===- LogReport.cpp - Logs and tests, in text and JSON -------------------===//

#include "tenon/Services/Logs/LogReport.h"

#include "tenon/Services/Report/ReportParts.h"
#include "tenon/Services/Workspace/ExitCodes.h"
#include "tenon/Support/Printable.h"
#include "tenon/Support/WrappedLines.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::logs {

/// The names of the values of LogResult::Answer and DriveResult::Answer, in order. JSON has its own names, on which
/// scripts depend.
static constexpr StringRef LogAnswers[] = {"accepted", "rejected", "violating", "unknown", "unreadable"};
static constexpr StringRef LogAnswersInJson[] = {"run", "no run", "violating", "unknown", "unreadable"};
static constexpr StringRef TestAnswers[] = {"passed", "differs", "hangs", "dies", "nonsense", "unknown"};

ExitCode LogReport::exitCode() const {
  ExitCode code = tests ? tests->exitCode() : ExitCode::Success;
  for (const LogResult &log : logs) {
    if (log.error)
      return ExitCode::BadInput;
    code = worseOf(code, log.exitCode());
  }
  return code;
}

static std::string placedReason(const LogResult &result) {
  return (result.line == 0 ? "" : result.place() + ": ") + result.reason;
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
  answer.reason =
      (result.line == 0 ? "" : "at ") + placedReason(result) + (result.refusal.empty() ? "" : "; " + result.refusal);
  if (result.lastSteps)
    answer.counterexample = result.lastSteps->run;
  return answer;
}

/// Writes the last `most` steps of a run, with the log position of each step's event in the margin.
static void writeBesideEvents(const LoggedRun &shown, size_t most, ArrayRef<std::string> files,
                              const ReportOptions &options, raw_ostream &os) {
  std::vector<std::string> margins;
  size_t width = 0;
  for (auto [file, line] : ArrayRef(shown.events).take_back(most)) {
    margins.push_back(line == 0 ? ""
                                : (files.size() == 1 ? "log" : printable(files[file])) + ":" + std::to_string(line));
    width = std::max(width, margins.back().size());
  }
  for (std::string &margin : margins)
    margin.resize(width, ' ');
  writeSteps(shown.run, ArrayRef(shown.run.trace).take_back(most), options, os, margins);
}

static void writeExplanation(const LogResult &result, const ReportOptions &options, raw_ostream &os) {
  constexpr size_t Few = 12;
  size_t most = options.verbose ? SIZE_MAX : Few;
  auto say = [&](const std::string &sentence) { writeWrapped("  " + printable(sentence), options.width, os); };
  if (!result.reason.empty() && !result.error)
    say(placedReason(result));
  if (!result.refusal.empty())
    say(result.refusal);
  if (!result.allowedEvents.empty())
    say("the model allows: " + join(ArrayRef(result.allowedEvents).take_front(most), ", ") +
        (result.allowedEvents.size() > most ? ", ..." : ""));
  for_each(result.notes, say);
  for (const LoggedRun &shown : result.runs) {
    os << "  a run that explains " << (shown.session ? "the session '" + printable(*shown.session) + "'" : "the log")
       << ":\n";
    writeBesideEvents(shown, SIZE_MAX, result.files, options, os);
    for (const std::string &line : shown.legend)
      os << "    " << printable(line) << '\n';
  }
  if (!result.lastSteps || result.lastSteps->events.empty())
    return;
  os << "  the last steps of a run that gets that far:\n";
  writeBesideEvents(*result.lastSteps, most, result.files, options, os);
}

static std::string verdictLine(const LogResult &result, const ReportOptions &options) {
  std::string line;
  raw_string_ostream os(line);
  os << printable(result.name) << "  " << LogAnswers[static_cast<size_t>(result.answer)] << "  " << result.system
     << " explains " << countOf(result.events, "event");
  if (const std::optional<LogResult::Sessions> &sessions = result.sessions) {
    os << " in " << countOf(sessions->all, "session");
    if (sessions->refused != 0)
      os << ", " << sessions->refused << " rejected";
    if (sessions->unfinished != 0)
      os << ", " << sessions->unfinished << " unfinished";
    if (sessions->undecided != 0)
      os << ", " << sessions->undecided << " not decided";
  }
  if (result.ignored != 0)
    os << "; " << result.ignored << " ignored";
  if (result.certified)
    os << (!*result.certified         ? "; NOT CERTIFIED: the independent check disagrees"
           : result.trustsTranslation ? "; certified after translation"
                                      : "; certified");
  if (result.values && result.values->compared + result.values->nulls + result.values->incompleteEvents != 0)
    os << "; " << countOf(result.values->compared, "value") << " compared";
  if (options.verbose)
    os << formatv("; {0}; {1:F3} s", countOf(result.states, "state"), result.seconds);
  return line;
}

void writeResult(const LogResult &result, const ReportOptions &options, raw_ostream &os) {
  writeWrapped(verdictLine(result, options), options.width, os);
  writeExplanation(result, options, os);
}

void writeResult(const DriveResult &result, const ReportOptions &options, raw_ostream &os) {
  os << result.system << "  " << TestAnswers[static_cast<size_t>(result.answer)] << "  "
     << countOf(result.tests, "test") << ", " << countOf(result.calls, "call");
  if (result.transitions != 0)
    os << "; tests were aimed at " << result.testedTransitions << " of " << countOf(result.transitions, "transition");
  os << '\n';
  if (!result.test.empty()) {
    os << "  the failing test:\n";
    size_t number = 0;
    for (StringRef line : split(StringRef(result.test).rtrim(), '\n'))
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
  if (report.tests && (!options.quiet || report.exitCode() != ExitCode::Success))
    writeResult(*report.tests, options, os);
  if (report.coverage)
    writeCoverage(*report.coverage, os);
  if (report.logs.size() > 1 && !options.quiet)
    os << countOf(report.logs.size(), "log") << ": " << good << " accepted" << warningSuffix(options) << '\n';
}

static void writeMembers(const LoggedRun &shown, ArrayRef<std::string> files, json::OStream &json) {
  if (shown.session)
    json.attribute("session", toValidUtf8(*shown.session));
  if (!shown.legend.empty())
    writeTexts(json, "legend", shown.legend);
  writeCounterexample(json, shown.run, /*withFluents=*/false);
  json.attributeArray("events", [&] {
    for (auto [file, line] : shown.events)
      if (line == 0)
        json.value(nullptr);
      else
        json.value(json::Object{{"file", toValidUtf8(files[file])}, {"line", line}});
  });
}

static void writeMembers(const LogResult &result, json::OStream &json) {
  json.attribute("log", toValidUtf8(result.name));
  json.attribute("system", toValidUtf8(result.system));
  json.attribute("answer", LogAnswersInJson[static_cast<size_t>(result.answer)]);
  json.attribute("events", result.events);
  json.attribute("ignored", result.ignored);
  json.attribute("states", result.states);
  if (!result.reason.empty())
    json.attribute("reason", toValidUtf8(result.reason));
  if (result.line != 0)
    json.attributeObject("event", [&] {
      json.attribute("file", toValidUtf8(result.file));
      json.attribute("line", result.line);
      if (result.column != 0)
        json.attribute("column", result.column);
    });
  if (!result.refusal.empty())
    json.attribute("refusal", toValidUtf8(result.refusal));
  if (result.statement.line != 0)
    json.attribute("statement", json::Object{{"file", toValidUtf8(result.statement.file)}, {"line", result.statement.line}});
  if (result.values) {
    json.attribute("values", json::Object{{"compared", result.values->compared},
                                          {"nulls", result.values->nulls},
                                          {"incomplete_events", result.values->incompleteEvents}});
    writeTexts(json, "unread", result.unread);
  }
  if (const std::optional<LogResult::Sessions> &sessions = result.sessions) {
    json.attribute("sessions", json::Object{{"all", sessions->all},
                                            {"refused", sessions->refused},
                                            {"undecided", sessions->undecided},
                                            {"unfinished", sessions->unfinished}});
    if (sessions->first)
      json.attribute("session", toValidUtf8(*sessions->first));
  }
  writeTexts(json, "allowed", result.allowedEvents);
  writeTexts(json, "notes", result.notes);
  if (result.certified) {
    json.attribute("certified", *result.certified);
    json.attribute("after_translation", result.trustsTranslation);
  }
  if (!result.runs.empty())
    writeObjects(json, "runs", result.runs, [&](const LoggedRun &shown) { writeMembers(shown, result.files, json); });
  if (result.lastSteps)
    json.attributeObject("last_steps", [&] { writeMembers(*result.lastSteps, result.files, json); });
}

static void writeMembers(const DriveResult &result, json::OStream &json) {
  json.attribute("system", toValidUtf8(result.system));
  json.attribute("answer", TestAnswers[static_cast<size_t>(result.answer)]);
  json.attribute("tests", result.tests);
  json.attribute("calls", result.calls);
  json.attribute("states", result.states);
  json.attribute("transitions", result.transitions);
  json.attribute("tested_transitions", result.testedTransitions);
  if (!result.reason.empty())
    json.attribute("reason", toValidUtf8(result.reason));
  if (!result.test.empty())
    json.attribute("test", toValidUtf8(result.test));
  writeTexts(json, "notes", result.notes);
  if (result.explanation)
    json.attributeObject("explanation", [&] { writeMembers(*result.explanation, json); });
}

void writeLogJson(const LogReport &report, ArrayRef<PlacedDiagnostic> diagnostics, double seconds, raw_ostream &os) {
  writeDocument(os, [&](json::OStream &json) {
    json.attribute("model", toValidUtf8(report.model));
    if (report.tests)
      json.attributeObject("drive", [&] { writeMembers(*report.tests, json); });
    else
      writeObjects(json, "logs", report.logs, [&](const LogResult &log) { writeMembers(log, json); });
    if (report.coverage)
      json.attributeObject("coverage", [&] { writeCoverage(*report.coverage, report.model, json); });
    writeDiagnostics(diagnostics, json);
    json.attribute("run", json::Object{{"seconds", seconds}, {"memory_bytes", Budget::peakResidentBytes()}});
  });
}

} // namespace tenon::logs
