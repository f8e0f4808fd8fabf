//===- Reporter.cpp - Converts results to the public API's types ----------===//

#include "Reporter.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Services/Workspace/ExitCodes.h"
#include "tenon/Support/PrintedDiagnostics.h"

using namespace llvm;

namespace tenon {

static api::Diagnostic toApi(const PlacedDiagnostic &diagnostic) {
  api::Diagnostic result;
  result.severity = diagnostic.severity == PlacedDiagnostic::Error     ? api::Severity::Error
                    : diagnostic.severity == PlacedDiagnostic::Warning ? api::Severity::Warning
                                                                       : api::Severity::Note;
  result.message = diagnostic.message;
  result.name = diagnostic.name;
  result.begin = {diagnostic.file, diagnostic.begin.line, diagnostic.begin.column};
  result.end = {diagnostic.file, diagnostic.end.line, diagnostic.end.column};
  for (const PlacedDiagnostic &note : diagnostic.notes)
    result.notes.push_back(toApi(note));
  return result;
}

static api::Values toApi(ArrayRef<Valuation> values) {
  api::Values result;
  for (const Valuation &value : values)
    if (!value.isScratch)
      result[value.variable] = value.text();
  return result;
}

static std::vector<api::Step> toApi(ArrayRef<Run::Step> steps) {
  std::vector<api::Step> result;
  for (const Run::Step &step : steps) {
    result.push_back({step.action, step.movers, {}, toApi(step.values)});
    for (const Run::Statement &statement : step.statements)
      if (statement.source.line != 0)
        result.back().statements.push_back({statement.source.file, statement.source.line});
  }
  return result;
}

static api::Verdict toApi(Verdict verdict) {
  return verdict == Verdict::Holds      ? api::Verdict::Holds
         : verdict == Verdict::Violated ? api::Verdict::Violated
                                        : api::Verdict::Unknown;
}

static api::Result toApi(const Answer &answer) {
  api::Result result;
  result.kind = checkKindName(answer.kind);
  result.system = unqualifiedName(answer.system);
  result.property = answer.property;
  result.verdict = toApi(answer.verdict);
  result.isVacuous = answer.vacuous;
  result.isAsWanted = answer.meetsExpectation();
  result.reason = answer.reason;
  if (const std::optional<Run> &run = answer.counterexample; run && run->visibleLabels)
    result.trace = {{}, toApi(runOfWord(*run->visibleLabels).trace), {}};
  else if (run)
    result.trace = {toApi(run->initialValues), toApi(run->trace), toApi(run->cycle)};
  for (const AssumptionReport &assumption : answer.assumptions)
    result.assumptions.push_back(assumption.automaton.source);
  return result;
}

static api::Result toApi(const MutationReport &report) {
  api::Result result;
  result.kind = checkKindName(CheckKind::Repair);
  result.system = report.system;
  result.property = report.property;
  result.verdict = toApi(report.verdict);
  result.isVacuous = report.isVacuous;
  result.isAsWanted = exitCodeOf(report) == ExitCode::Success;
  result.reason = (report.repairs.empty() ? "" : countWithNoun(report.repairs.size(), "repair")) + report.summary;
  return result;
}

Error makeUndecidedError(const Twine &reason) {
  return createStringError(std::make_error_code(std::errc::operation_canceled), reason);
}

void Reporter::add(const DiagnosticEngine &engine) {
  raw_string_ostream os(diagnosticsText);
  engine.print(os);
  for (PlacedDiagnostic &diagnostic : toPlacedDiagnostic(engine)) {
    diagnostic.input = inputPath;
    diagnostics.push_back(std::move(diagnostic));
  }
}

void Reporter::add(Error error) {
  auto keep = [this](PlacedDiagnostic diagnostic) {
    diagnostic.input = inputPath;
    if (!is_contained(diagnostics, diagnostic))
      diagnostics.push_back(std::move(diagnostic));
  };
  handleAllErrors(
      std::move(error),
      [&](const PrintedDiagnostics &others) {
        diagnosticsText += others.message() + '\n';
        for_each(others.all(), keep);
      },
      [&](const ErrorInfoBase &other) {
        PlacedDiagnostic::Level severity = other.convertToErrorCode() == std::errc::operation_canceled
                                               ? PlacedDiagnostic::Undecided
                                               : PlacedDiagnostic::Error;
        diagnosticsText += severityName(severity).str() + ": " + other.message() + '\n';
        keep({severity, other.message()});
      });
}

ReportOptions Reporter::textOptions() const {
  auto isWarning = [](const PlacedDiagnostic &diagnostic) { return diagnostic.severity == PlacedDiagnostic::Warning; };
  return {.warningCount = static_cast<size_t>(count_if(diagnostics, isWarning))};
}

api::Report Reporter::reportWithDiagnostics(ExitCode code) const {
  api::Report result;
  for (const PlacedDiagnostic &diagnostic : diagnostics) {
    result.diagnostics.push_back(toApi(diagnostic));
    if (diagnostic.severity == PlacedDiagnostic::Error)
      code = ExitCode::BadInput;
    else if (diagnostic.severity == PlacedDiagnostic::Undecided)
      code = worseOf(code, ExitCode::Undecided);
  }
  result.status = static_cast<api::Status>(code);
  result.text = diagnosticsText;
  return result;
}

api::Report Reporter::report() const {
  return report(std::vector<Answer>());
}

api::Report Reporter::report(std::vector<Answer> answers) const {
  FileReport file{inputPath, std::move(answers)};
  api::Report result = reportWithDiagnostics(exitCodeOf(file.results));
  for (const Answer &answer : file.results)
    result.results.push_back(toApi(answer));
  raw_string_ostream text(result.text), json(result.json);
  if (!file.results.empty())
    writeText(file, textOptions(), stopwatch.seconds(), text);
  writeJson(file, diagnostics, stopwatch.seconds(), json);
  return result;
}

api::Report Reporter::report(ArrayRef<MutationReport> mutations) const {
  ExitCode code = ExitCode::Success;
  for (const MutationReport &mutation : mutations)
    code = worseOf(code, exitCodeOf(mutation));
  api::Report result = reportWithDiagnostics(code);
  raw_string_ostream text(result.text), json(result.json);
  for (const MutationReport &mutation : mutations) {
    result.results.push_back(toApi(mutation));
    writeText(mutation, textOptions(), text);
  }
  writeJson(mutations, diagnostics, stopwatch.seconds(), json);
  return result;
}

api::Report Reporter::report(const logs::LogReport &followed) {
  for (const logs::LogResult &log : followed.logs)
    if (log.error) {
      diagnosticsText += logs::errorText(*log.error);
      diagnostics.push_back(*log.error);
    }
  api::Report result = reportWithDiagnostics(followed.exitCode());
  for (const logs::LogResult &log : followed.logs)
    result.results.emplace_back(toApi(logs::answerOf(log))).kind = "log";
  raw_string_ostream text(result.text), json(result.json);
  logs::writeLogText(followed, textOptions(), text);
  logs::writeLogJson(followed, diagnostics, stopwatch.seconds(), json);
  return result;
}

} // namespace tenon
