//===- Reporter.h - Converts results to the public API's types ------------===//

#ifndef TENON_LIB_SERVICES_API_REPORTER_H
#define TENON_LIB_SERVICES_API_REPORTER_H

#include "tenon/Services/Logs/LogReport.h"
#include "tenon/Services/Workspace/Workspace.h"
#include "tenon/Support/ExitCode.h"
#include "tenon/Tenon.h"

namespace tenon {

/// Collects the diagnostics and results of one API call, and builds its report.
class Reporter {
public:
  explicit Reporter(llvm::StringRef modelPath) : inputPath(modelPath) {}

  /// Appends the engine's diagnostics to the report.
  void add(const DiagnosticEngine &engine);
  void add(llvm::Error error);

  /// Returns the report of a call without results, whose status follows from its diagnostics.
  api::Report report() const;
  /// Returns the report with these results. If a diagnostic is an error, the status says so whatever the results are.
  api::Report report(std::vector<Answer> answers) const;
  api::Report report(llvm::ArrayRef<MutationReport> mutations) const;
  api::Report report(const logs::LogReport &followed);

private:
  api::Report reportWithDiagnostics(ExitCode code) const;
  ReportOptions textOptions() const;

  std::string inputPath;
  std::vector<PlacedDiagnostic> diagnostics;
  std::string diagnosticsText;
  Stopwatch stopwatch;
};

/// Returns an error that means "stopped by a resource limit", as opposed to "the input is invalid".
llvm::Error makeUndecidedError(const llvm::Twine &reason);

} // namespace tenon

#endif // TENON_LIB_SERVICES_API_REPORTER_H
