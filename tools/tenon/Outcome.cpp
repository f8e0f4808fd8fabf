//===- Outcome.cpp - The results that are known so far --------------------===//

#include "Outcome.h"

#include "OutputFiles.h"

#include "tenon/Services/Workspace/ExitCodes.h"
#include "tenon/Support/WrappedLines.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace tenon::driver {

void Outcome::beginInput(StringRef file, const DiagnosticEngine &engine) {
  std::scoped_lock lock(mutex);
  inputs.push_back({file.str(), &engine});
}

void Outcome::storeForReport(const DiagnosticEngine &engine) {
  std::vector<PlacedDiagnostic> all = toPlacedDiagnostic(engine);
  std::scoped_lock lock(mutex);
  auto input = find_if(reverse(inputs), [&](const Input &known) { return known.engine == &engine; });
  if (input == inputs.rend())
    return;
  for (PlacedDiagnostic &diagnostic : all)
    diagnostic.input = input->file;
  input->diagnostics = std::move(all);
}

void Outcome::storeForReport(PlacedDiagnostic diagnostic) {
  std::scoped_lock lock(mutex);
  // Attribute the diagnostic to the current input for `check`, which handles its files in turn. Other commands
  // attribute it to their first file.
  if (!inputs.empty()) {
    const Input &input = options.command == Command::Check ? inputs.back() : inputs.front();
    diagnostic.input = input.file;
    if (is_contained(input.diagnostics, diagnostic))
      return;
  }
  if (currentQuestionAnswer && diagnostic.severity == PlacedDiagnostic::Undecided)
    currentQuestionAnswer->reason = diagnostic.message;
  commandDiagnostics.push_back(std::move(diagnostic));
}

void Outcome::storeForReport(const FileReport &report) {
  std::scoped_lock lock(mutex);
  if (std::exchange(isLastReportPartial, false))
    reports.pop_back();
  reports.push_back(report);
  currentQuestionAnswer.reset();
  provisionalAnswers.clear();
}

void Outcome::storeForReport(StringRef file, const Question &asked, ArrayRef<Answer> answers) {
  std::scoped_lock lock(mutex);
  if (!std::exchange(isLastReportPartial, true))
    reports.push_back({file.str(), {}});
  append_range(reports.back().results, answers);
  provisionalAnswers[&asked].clear();
}

void Outcome::storeProvisional(StringRef file, const Question &asked, ArrayRef<Answer> provisional) {
  std::scoped_lock lock(mutex);
  provisionalFile = file;
  provisionalAnswers[&asked] = provisional;
}

bool Outcome::finalizeProvisionalAnswers(const std::string &reason) {
  std::scoped_lock lock(mutex);
  for (auto &[asked, provisional] : provisionalAnswers) {
    std::vector<Answer> answers = std::move(provisional);
    for (Answer &answer : answers)
      if (answer.reason.empty() && answer.verdict == Verdict::Unknown)
        answer.reason = reason;
      else if (answer.reason.empty() && answer.verdict == Verdict::Violated && !answer.counterexample)
        answer.reason = remarkOnMissingRun(reason);
    if (!answers.empty())
      storeForReport(provisionalFile, *asked, answers);
  }
  return any_of(reports, [](const FileReport &report) { return exitCodeOf(report.results) == ExitCode::Failure; });
}

void Outcome::printResultsSoFar(ArrayRef<Answer> open) {
  std::scoped_lock lock(mutex);
  if (options.command != Command::Check || options.writesDocument() || options.output != "-" || !isLastReportPartial)
    return;

  if (std::vector<Answer> &layoutAnswers = reports.back().answersForColumnWidths; layoutAnswers.empty())
    append_range(layoutAnswers, concat<const Answer>(reports.back().results, open));
  ReportOptions how = textReportOptions();
  how.hasSummary = false;
  // Ignore a write error here, since it recurs when the rest is written.
  consumeError(writeOutput("-", [&](raw_ostream &os) {
    writeUnprinted(reports, how, 0, os);
    return Error::success();
  }));
}

void Outcome::matchPrintedOrder(FileReport &report) {
  std::scoped_lock lock(mutex);
  if (!isLastReportPartial || reports.back().answersForColumnWidths.empty())
    return;
  // The results that were not stored earlier are the verdicts on controllers, at the front of the report. Move them
  // after the printed results.
  report.results.resize(report.results.size() - reports.back().results.size());
  report.results.insert(report.results.begin(), reports.back().results.begin(), reports.back().results.end());
  report.answersForColumnWidths = reports.back().answersForColumnWidths;
}

void Outcome::writeUnprinted(ArrayRef<FileReport> all, ReportOptions how, double seconds, raw_ostream &os) {
  std::scoped_lock lock(mutex);
  how.showsFileNames =
      options.command == Command::Check && !all_of(options.arguments, isCFile) && options.arguments.size() > 1;
  if (printedBytes == 0) { // Stream the text, so that a long run is not held in memory.
    uint64_t start = os.tell();
    writeText(all, how, seconds, os);
    printedBytes = os.tell() - start;
    return;
  }
  std::string text;
  raw_string_ostream whole(text);
  writeText(all, how, seconds, whole);
  os << StringRef(text).substr(std::exchange(printedBytes, text.size()));
}

void Outcome::setCurrentQuestion(CheckKind kind, StringRef system, StringRef property, StringRef method,
                                 SourcePlace source) {
  std::scoped_lock lock(mutex);
  Answer &result = currentQuestionAnswer.emplace();
  result.kind = kind;
  result.system = system;
  result.property = property;
  result.method = method;
  result.source = std::move(source);
}

bool Outcome::hasCommandDiagnostics() {
  std::scoped_lock lock(mutex);
  return !commandDiagnostics.empty();
}

size_t Outcome::warningCount() {
  return count_if(diagnostics(), [](const PlacedDiagnostic &one) { return one.severity == PlacedDiagnostic::Warning; });
}

std::vector<PlacedDiagnostic> Outcome::diagnostics() {
  std::scoped_lock lock(mutex);
  std::vector<PlacedDiagnostic> all;
  for (const Input &input : inputs)
    append_range(all, input.diagnostics);
  append_range(all, commandDiagnostics);
  return all;
}

std::vector<Alert> Outcome::alerts(ArrayRef<FileReport> all) {
  // A C program's input name joins all its files, so use the first of them.
  auto fileOf = [&](StringRef input) -> std::string {
    if (is_contained(options.arguments, input))
      return input.str();
    auto program = find_if(options.arguments, isCFile);
    if (!input.empty() && program != options.arguments.end())
      return *program;
    return options.arguments.empty() ? "." : options.arguments.front();
  };
  return alertsOf(all, diagnostics(), fileOf);
}

ReportOptions Outcome::textReportOptions(bool asSource) {
  return {.quiet = options.quiet,
          .verbose = options.verbose,
          .writesFspSource = asSource,
          .warningCount = warningCount(),
          .width = options.output == "-" && !asSource ? terminalWidth(StandardStream::Output) : 0};
}

void Outcome::redirectToStdout() {
  std::scoped_lock lock(mutex);
  isRedirectedToStdout = true;
}

Error Outcome::write(function_ref<Error(raw_ostream &)> content) {
  std::unique_lock lock(mutex);
  isOutputWritten = true;
  std::string path = isRedirectedToStdout ? "-" : options.output;
  lock.unlock();
  return writeOutput(path, content, kindOfOutput(options));
}

void Outcome::beginInteractiveOutput() {
  std::scoped_lock lock(mutex);
  isOutputWritten = true;
}

Error Outcome::print(function_ref<void(raw_ostream &)> content) {
  return write([&](raw_ostream &os) {
    content(os);
    return Error::success();
  });
}

/// Returns one report for each input, with the results so far and the name that the command would give it.
std::vector<FileReport> Outcome::reportsSoFar() const {
  std::vector<FileReport> all;
  std::vector<std::string> together;
  bool hasNames = options.command == Command::Lts || options.command == Command::Synthesize ||
                  options.command == Command::Animate ||
                  (options.command == Command::Compare && options.arguments.size() > 2);
  for (const std::string &file : ArrayRef(options.arguments).take_front(hasNames ? 1 : options.arguments.size()))
    if (options.command == Command::Check && !isCFile(file))
      all.push_back({file, {}});
    else
      together.push_back(file);
  if (!together.empty())
    all.push_back({join(together, " "), {}});
  for (auto [number, report] : enumerate(reports))
    append_range(all[std::min(number, all.size() - 1)].results, report.results);
  if (currentQuestionAnswer && !currentQuestionAnswer->reason.empty())
    all.back().results.push_back(*currentQuestionAnswer);
  return all;
}

/// Returns true if an aborted run may overwrite the file of -o. Such a run may not know all files that its model
/// includes, so it overwrites only an earlier JSON report. A report begins with `{`, and a model never does.
bool Outcome::mayReplaceOutput() const {
  if (errorToBool(checkMainOutput(options)))
    return false;
  if (!discardsContent(options.output))
    return true;
  ErrorOr<std::unique_ptr<MemoryBuffer>> old = MemoryBuffer::getFileSlice(options.output, 1, 0);
  return old && (*old)->getBuffer().starts_with('{');
}

Error Outcome::writePartialResultsAndLock(double seconds) {
  mutex.lock();
  bool hasText = options.command == Command::Check &&
                 any_of(reports, [](const FileReport &report) { return !report.results.empty(); });
  if (isOutputWritten || !(options.writesDocument() || hasText))
    return Error::success();
  if (!mayReplaceOutput())
    redirectToStdout();
  return print([&](raw_ostream &os) {
    if (options.sarif)
      writeSarif(alerts(reportsSoFar()), os);
    else if (!options.json)
      writeUnprinted(reports, textReportOptions(), seconds, os);
    else if (options.stats)
      writeStatisticsJson(options.arguments.front(), {}, diagnostics(), os);
    else
      writeJson(reportsSoFar(), diagnostics(), seconds, os);
  });
}

} // namespace tenon::driver
