//===- Suite.h - The files of `tenon test`, and their results -------------===//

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

/// One file of a suite, or a folder that has no test files. The strings need not be valid UTF-8.
struct TestCase {
  /// The first four values equal the exit codes of `tenon check`.
  enum class Status { Passed, Failed, Error, Undecided, Skipped, Unchecked };

  std::string path;
  Status status = Status::Unchecked;
  std::string summary = {};       ///< One line: the number of goals with each verdict, or the reason for the status.
  std::string details = {};       ///< The messages, and the results that are not as expected.
  std::string jsonReport = {};    ///< The JSON of `tenon check`, if it was requested and the check finished.
  std::string includingFile = {}; ///< A file of the suite that includes this one, and is not included itself.
  double seconds = 0;
  std::string junitSystemOut = {}; ///< The `system-out` text of a passed case in the JUnit report.
  std::vector<Alert> alerts = {};  ///< The SARIF alerts, if they were requested and the check finished.
};

/// Returns the files among `paths`, and the models and C programs below the folders, sorted by name. Each appears once,
/// and is Unchecked unless there is a reason to skip it. Paths that match a pattern in `excluded` are omitted. Only a
/// malformed pattern is an error. C++ files in a folder count only with `takesCxx`, since a suite of models may have
/// C++ adapters for `tenon drive`.
llvm::Expected<std::vector<TestCase>> findTests(llvm::ArrayRef<std::string> paths, llvm::ArrayRef<std::string> excluded,
                                                bool takesCxx);

/// Returns the exit code of the suite, which combines those of its files as `tenon check` does.
ExitCode exitCodeOf(llvm::ArrayRef<TestCase> tests);

/// Writes the line of a file, and its details. `withTime` adds how long it took.
void writeTestText(const TestCase &test, bool withTime, llvm::raw_ostream &os);
/// Writes the closing line, which counts the files of each status.
void writeSuiteSummary(llvm::ArrayRef<TestCase> tests, llvm::raw_ostream &os);
/// Writes the object `suite` of docs/schema.json.
void writeSuiteJson(llvm::ArrayRef<TestCase> tests, llvm::ArrayRef<PlacedDiagnostic> diagnostics, double seconds,
                    llvm::raw_ostream &os);
/// Returns the alerts of all files, and one for each file that has not passed and has no alert to say why.
std::vector<Alert> alertsOfSuite(llvm::ArrayRef<TestCase> tests);
/// Writes JUnit XML with one test case for each file. It is well-formed whatever the names and texts are.
void writeJUnit(llvm::ArrayRef<TestCase> tests, double seconds, llvm::raw_ostream &os);

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_SUITE_H
