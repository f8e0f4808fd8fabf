//===- Suite.h - The files of tenon test, and what became of them ---------===//

#ifndef TENON_TOOLS_TENON_SUITE_H
#define TENON_TOOLS_TENON_SUITE_H

#include "tenon/Services/Report/Alerts.h"
#include "tenon/Support/ExitCode.h"
#include "tenon/Support/PlacedDiagnostic.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/Support/Error.h"
#include "llvm/Support/raw_ostream.h"

#include <string>
#include <vector>

namespace tenon::driver {

/// A file of a suite, or a folder that yields none. Its texts may hold any bytes.
struct TestCase {
  /// The first four are the exit codes of `tenon check`.
  enum class Status { Passed, Failed, Error, Undecided, Skipped, Unchecked };

  std::string path;
  Status status = Status::Unchecked;
  std::string summary = {};  ///< One line: the tally of the goals, or the reason for the status.
  std::string details = {};  ///< The messages, and the results that are not as expected.
  std::string report = {};   ///< The JSON of `tenon check`, if it was asked for and the check came to its end.
  std::string includer = {}; ///< A file of the suite that includes this one, and that no other includes.
  double seconds = 0;
  std::string output = {};        ///< What JUnit shows if the case has passed.
  std::vector<Alert> alerts = {}; ///< They are there if SARIF was asked for and the check came to its end.
};

/// Returns the files among `paths`, and the models and C programs below the folders in the order of their names. Each
/// comes once, and is Unchecked unless there is a reason not to check it. What matches one of the patterns in
/// `excluded` is left out. Only a malformed pattern is an error.
/// Files of C++ in a folder count only with `takesCxx`, since suites of models have adapters in that language.
llvm::Expected<std::vector<TestCase>> findTests(llvm::ArrayRef<std::string> paths, llvm::ArrayRef<std::string> excluded,
                                                bool takesCxx);

/// The exit code that `tenon check` has for several files.
ExitCode exitCodeOf(llvm::ArrayRef<TestCase> tests);

/// Writes the line of a file, and its details. `withTime` adds how long it took.
void writeTestText(const TestCase &test, bool withTime, llvm::raw_ostream &os);
/// Writes the closing line, which counts the files of each status.
void writeSuiteTally(llvm::ArrayRef<TestCase> tests, llvm::raw_ostream &os);
/// Writes the object `suite` of docs/schema.json.
void writeSuiteJson(llvm::ArrayRef<TestCase> tests, llvm::ArrayRef<PlacedDiagnostic> diagnostics, double seconds,
                    llvm::raw_ostream &os);
/// Returns the alerts of all files, and one for each file that has not passed and has no alert to say why.
std::vector<Alert> alertsOfSuite(llvm::ArrayRef<TestCase> tests);
/// Writes JUnit's XML with one test case for each file. It is well-formed whatever the names and texts are.
void writeJUnit(llvm::ArrayRef<TestCase> tests, double seconds, llvm::raw_ostream &os);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_SUITE_H
