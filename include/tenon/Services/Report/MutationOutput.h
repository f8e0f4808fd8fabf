//===- tenon/Services/Report/MutationOutput.h - Output of repairs by mutation -===//

#ifndef TENON_SERVICES_REPORT_MUTATIONOUTPUT_H
#define TENON_SERVICES_REPORT_MUTATIONOUTPUT_H

#include "tenon/Repair/Selection/MutationReport.h"
#include "tenon/Services/Report/Report.h"

namespace tenon {

/// Writes each repair as a unified diff, followed by a summary that says whether more repairs may exist. Statistics
/// appear only in verbose output.
void writeText(const MutationReport &report, const ReportOptions &options, llvm::raw_ostream &os);
/// Writes the title and changes of the first repair without its diff, which the caller shows elsewhere. The other
/// repairs are only counted.
void writeFirstRepairWithoutDiff(const MutationReport &report, const ReportOptions &options, llvm::raw_ostream &os);

/// Writes the JSON object of docs/schema.json, with one result of kind `repair` for each report. `seconds` is the
/// duration of the run.
void writeJson(llvm::ArrayRef<MutationReport> reports, llvm::ArrayRef<PlacedDiagnostic> diagnostics, double seconds,
               llvm::raw_ostream &os);

/// Writes a report as one element of the array `results` of docs/schema.json, for embedding in other JSON.
void writeJson(const MutationReport &report, llvm::json::OStream &json);

} // namespace tenon

#endif // TENON_SERVICES_REPORT_MUTATIONOUTPUT_H
