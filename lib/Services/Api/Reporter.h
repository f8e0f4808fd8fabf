//===- Reporter.h - Answers in the types of Tenon.h -----------------------===//

#ifndef TENON_LIB_SERVICES_API_REPORTER_H
#define TENON_LIB_SERVICES_API_REPORTER_H

#include "tenon/Services/Logs/LogReport.h"
#include "tenon/Services/Workspace/Workspace.h"
#include "tenon/Support/ExitCode.h"
#include "tenon/Tenon.h"

namespace tenon {

/// Collects what one call has to say, and makes its report.
class Reporter {
public:
  explicit Reporter(llvm::StringRef modelPath) : path(modelPath) {}

  /// Each adds diagnostics, behind those that are there.
  void add(const DiagnosticEngine &engine);
  void add(llvm::Error error);

  /// The report of a call without results, which has ended as its diagnostics say.
  api::Report report() const;
  /// Errors among the diagnostics outweigh the results.
  api::Report report(std::vector<Answer> answers) const;
  api::Report report(llvm::ArrayRef<MutationReport> mutations) const;
  api::Report report(const logs::LogReport &followed);

private:
  api::Report begin(ExitCode code) const;
  ReportOptions style() const;

  std::string path;
  std::vector<PlacedDiagnostic> diagnostics;
  std::string printed;
  Stopwatch watch;
};

/// An error that says that a limit has ended the call, and that the input may be right.
llvm::Error undecidedBecause(const llvm::Twine &reason);

} // namespace tenon

#endif // TENON_LIB_SERVICES_API_REPORTER_H
