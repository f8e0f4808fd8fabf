//===- tenon/Services/Logs/LogReport.h - Logs and tests, in text and JSON -===//

#ifndef TENON_SERVICES_LOGS_LOGREPORT_H
#define TENON_SERVICES_LOGS_LOGREPORT_H

#include "tenon/Services/Logs/Drive.h"
#include "tenon/Services/Report/Report.h"

namespace tenon::logs {

/// What one call of `follow` or `drive` has found.
struct LogReport {
  std::string modelPath;
  std::vector<LogResult> logs;
  std::optional<DriveResult> driveResult;
  std::optional<Coverage> coverage;

  ExitCode exitCode() const;
};

void writeResult(const LogResult &result, const ReportOptions &options, llvm::raw_ostream &os);
void writeResult(const DriveResult &result, const ReportOptions &options, llvm::raw_ostream &os);
void writeLogText(const LogReport &report, const ReportOptions &options, llvm::raw_ostream &os);
/// Writes the object `conformance` of docs/schema.json.
void writeLogJson(const LogReport &report, llvm::ArrayRef<PlacedDiagnostic> diagnostics, double seconds,
                  llvm::raw_ostream &os);

/// Formats LogResult::error as one line.
std::string errorText(const PlacedDiagnostic &error);
/// Converts a result to an Answer, for the HTML page and the library API. The log takes the place of the property.
Answer answerOf(const LogResult &result);

} // namespace tenon::logs

#endif // TENON_SERVICES_LOGS_LOGREPORT_H
