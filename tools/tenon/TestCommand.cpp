//===- TestCommand.cpp - tenon test ---------------------------------------===//

#include "IgnoredOptions.h"
#include "OptionChecks.h"
#include "TestWorkers.h"

#include "tenon/Support/Input.h"
#include "tenon/Support/Output.h"
#include "tenon/Support/Problem.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon::driver {

//===----------------------------------------------------------------------===//
// In a worker
//===----------------------------------------------------------------------===//

/// Parses a test file, so that the worker's result lists the files that it includes. Pipes and devices are not read.
static void readIncludes(Session &session, TestCase &test) {
  if (isCFile(test.path)) {
    CFrontend(session.options().definitions, session.options().headerFolders).parse(test.path);
    return;
  }
  Frontend frontend;
  frontend.overlay = [](StringRef path) { return fileIdentity(path) ? std::nullopt : std::optional<std::string>(""); };
  frontend.parse(test.path);
}

/// Returns true if an included file is also a test by itself: it compiles alone, and has goals or defines `main`.
static bool isStandaloneTest(const Session &session, const std::string &path) {
  if (!isCFile(path)) {
    Workspace workspace(session.workspaceOptions(), session.budget());
    return workspace.load(path) && !workspace.model().goals.empty();
  }
  seq::ProgramReader reader(session.readerOptions());
  const seq::Program *program = reader.read(path, session.budget());
  if (!program || program->functions[program->entry].name != "main")
    return false;
  const SourceMgr &sources = reader.diagnostics().sourceManager();
  return sources.FindBufferContainingLoc(program->functions[program->entry].range.Start) == sources.getMainFileID();
}

static std::string reportText(const Session &session, ArrayRef<FileReport> reports, bool quiet, bool verbose) {
  std::string text;
  raw_string_ostream os(text);
  ReportOptions style = session.outcome().textReportOptions();
  style.quiet = quiet;
  style.verbose = verbose;
  writeText(reports, style, session.seconds(), os);
  return text;
}

static void checkTest(Session &session, TestCase &test) {
  if (!test.includingFile.empty() && !isStandaloneTest(session, test.path)) {
    test.status = TestCase::Status::Skipped;
    test.summary = "it is a part of " + test.includingFile;
    return;
  }
  std::vector<FileReport> reports;
  test.status = static_cast<TestCase::Status>(session.withWarnings(checkArgumentFiles(session, reports)));
  std::vector<PlacedDiagnostic> diagnostics = session.outcome().diagnostics();
  std::vector<const PlacedDiagnostic *> errors;
  for (const PlacedDiagnostic &diagnostic : diagnostics)
    if (diagnostic.severity == PlacedDiagnostic::Error)
      errors.push_back(&diagnostic);
  if (errors.size() == 1 && errors.front()->cause == ErrorCause::NoEntry) {
    test = {test.path, TestCase::Status::Skipped, "it has no `main`, and no single function to start with"};
    return;
  }
  ArrayRef<Answer> results = reports.front().results;
  test.summary = errors.empty() ? summaryLine(reports, {.warningCount = session.outcome().warningCount()})
                                : errors.front()->message;
  // Write the full report if a certificate is wrong, since a quiet one would omit a verdict that is as expected.
  bool isWhole = session.options().verbose || any_of(results, [](const Answer &one) { return one.certified == false; });
  if (!results.empty())
    test.details += reportText(session, reports, !isWhole, session.options().verbose);
  // Drop the details if they only repeat the summary, which is a single input error without a location.
  if (results.empty() && diagnostics.size() == 1 && !errors.empty() && errors.front()->file.empty() &&
      errors.front()->notes.empty() && !session.outcome().hasCommandDiagnostics())
    test.details.clear();
  if (raw_string_ostream os(test.jsonReport); session.options().json)
    writeJson(reports, diagnostics, session.seconds(), os);
  if (session.options().sarif)
    test.alerts = session.outcome().alerts(reports);
}

//===----------------------------------------------------------------------===//
// Outputs
//===----------------------------------------------------------------------===//

/// Registers a file that a worker has read as an input, if an output would overwrite it. Other files are not
/// registered, because each later worker would inherit them and report them as its own inputs.
static void protectFromOutputs(const Options &options, const std::string &input) {
  for (const std::string *output : {&options.output, &options.junit})
    if (*output != "-" && !output->empty() && sys::fs::equivalent(input, *output))
      recordInputFile(input);
}

//===----------------------------------------------------------------------===//
// The suite
//===----------------------------------------------------------------------===//

/// Warms up the parsers, so that forked workers inherit their tables. Building these takes longer than checking a small
/// model.
static void warmUpParsers(ArrayRef<TestCase> tests) {
  Frontend().parseText(
      "const N = 2 range R = 1..N P = Q[0], Q[i:0..N] = (when (i < N) a[i] -> b -> Q[i + 1] | c -> P) + {d, e}. "
      "property A = (p[i:R].b -> p[i].c -> A). ||S = (p[R]:P || p[1..N]::P) / {x/y}. "
      "check deadlockfree S; check S satisfies A expect violated;",
      "<sample>");
  if (any_of(tests, [](const TestCase &test) { return isCFile(test.path); }))
    CFrontend().parseText("int main(void) { int x = 1; assert(x > 0); return 0; }", "<sample>");
}

/// Returns true if the test is a regular file that contains the word "include". A pipe is not examined, since it can be
/// read only once.
static bool mayHaveIncludeDirective(const TestCase &test) {
  if (test.status != TestCase::Status::Unchecked || !sys::fs::is_regular_file(test.path))
    return false;
  // Avoid readInput(), which would record the file, so that each worker would report it among its includes.
  ErrorOr<std::unique_ptr<MemoryBuffer>> saved = MemoryBuffer::getFile(test.path);
  ErrorOr<DecodedText> decoded = saved ? decodedText((*saved)->getBuffer()) : saved.getError();
  return decoded && decoded->text.contains("include");
}

/// Sets TestCase::includingFile for each test that another includes. Only a file that is not included itself counts as
/// an includer, so that files that include each other are not all skipped.
static void findIncluders(const Session &session, MutableArrayRef<TestCase> tests) {
  std::vector<size_t> numbers;
  for (size_t number = 0; number < tests.size(); ++number)
    if (mayHaveIncludeDirective(tests[number]))
      numbers.push_back(number);
  std::map<std::string, std::set<size_t>> includers; // The tests that include each file, by its real path.
  runWorkers(session, tests, numbers, readIncludes, "reading", [&](size_t number, const TestResult &result) {
    std::string own = realPathOf(tests[number].path);
    for (const std::string &input : result.inputs) {
      protectFromOutputs(session.options(), input);
      if (std::string real = realPathOf(input); real != own)
        includers[real].insert(number);
    }
  });
  for (TestCase &test : tests)
    for (size_t number : includers[realPathOf(test.path)])
      if (test.includingFile.empty() && includers[realPathOf(tests[number].path)].empty())
        test.includingFile = tests[number].path;
}

static void writeTestLines(const Options &options, ArrayRef<TestCase> tests, raw_ostream &os) {
  using enum TestCase::Status;
  for (const TestCase &test : tests)
    if (test.status != Unchecked && !(options.quiet && (test.status == Passed || test.status == Skipped)))
      writeTestText(test, options.verbose, os);
}

/// Checks the files, and prints each result to standard output as soon as all earlier files are done. Returns the
/// number of results printed this way.
static size_t checkTests(Session &session, MutableArrayRef<TestCase> tests) {
  const Options &options = session.options();
  std::vector<size_t> numbers;
  for (size_t number = 0; number < tests.size(); ++number)
    if (tests[number].status == TestCase::Status::Unchecked)
      numbers.push_back(number);
  size_t shown = 0;
  runWorkers(session, tests, numbers, checkTest, "checking", [&](size_t number, TestResult result) {
    tests[number] = std::move(result.test);
    for (const std::string &input : result.inputs)
      protectFromOutputs(options, input);
    if (options.writesDocument() || options.output != "-")
      return;
    ArrayRef<TestCase> done = tests.drop_front(shown).take_while(
        [](const TestCase &test) { return test.status != TestCase::Status::Unchecked; });
    if (!done.empty())
      session.clearProgressLine();
    // Ignore a write error here, since it recurs and is reported when the rest is written.
    if (!errorToBool(session.outcome().print([&](raw_ostream &os) { writeTestLines(options, done, os); })))
      shown += done.size();
  });
  return shown;
}

ExitCode runTest(Session &session) {
  const Options &options = session.options();
  std::vector<TestCase> tests;
  if (Error error = findTests(options.arguments, options.excluded, !options.database.empty()).moveInto(tests))
    return session.fail(std::move(error));
  std::vector<std::string> files;
  for (const TestCase &test : tests) {
    protectFromOutputs(options, test.path);
    if (test.status == TestCase::Status::Unchecked)
      files.push_back(test.path);
  }
  if (!checkConditions({options, files}))
    return ExitCode::BadInput;
  remarkOnIgnoredOptions(session, {options, files});
  if (!session.checkOutputs())
    return ExitCode::BadInput;
  warmUpParsers(tests);
  findIncluders(session, tests);
  if (!session.checkOutputs())
    return ExitCode::BadInput;
  size_t shown = checkTests(session, tests);

  ExitCode code = exitCodeOf(tests);
  if (all_of(tests, [](const TestCase &test) { return test.status == TestCase::Status::Skipped; }))
    code = session.fail(problem("there is nothing to check: every file is skipped or excluded"));
  for (TestCase &test : tests)
    if (test.status == TestCase::Status::Unchecked)
      test.summary = "the run was interrupted before its turn";
  if (!options.junit.empty())
    code = session.finish(writeOutput(options.junit,
                                      [&](raw_ostream &os) {
                                        writeJUnit(tests, session.seconds(), os);
                                        return Error::success();
                                      }),
                          code);
  if (isInput(options.output) && !session.checkOutputs()) // A model may have imported the output file.
    code = ExitCode::BadInput;
  Error written = session.outcome().print([&](raw_ostream &os) {
    if (options.json)
      return writeSuiteJson(tests, session.outcome().diagnostics(), session.seconds(), os);
    if (options.sarif) {
      std::vector<Alert> alerts = alertsOfSuite(tests);
      append_range(alerts, session.outcome().alerts({}));
      return writeSarif(alerts, os);
    }
    writeTestLines(options, ArrayRef(tests).drop_front(shown), os);
    if (!tests.empty() && (!options.quiet || code != ExitCode::Success))
      writeSuiteSummary(tests, os);
  });
  return session.finish(std::move(written), code);
}

} // namespace tenon::driver
