//===- TraceTable.h - The layout of a trace -------------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_TRACETABLE_H
#define TENON_LIB_SERVICES_REPORT_TRACETABLE_H

#include "TraceRows.h"

#include "tenon/Services/Report/Report.h"

namespace tenon {

/// Returns the line width for printing a trace, in terminal columns.
inline size_t widthOfTrace(const ReportOptions &options) {
  return options.width == 0 ? 80 : options.width;
}

/// Returns the remark in parentheses that tells whether `--verbose` shows the steps that a trace leaves out.
std::string adviceOnHiddenSteps(const Run &run, const ReportOptions &options);

/// Writes the rows of a trace as a table. Each row begins with its step number, or with `margins[row.step]` if
/// `margins` is not empty.
void writeRows(const Run &run, std::vector<TraceRow> rows, const ReportOptions &options, llvm::raw_ostream &os,
               llvm::ArrayRef<std::string> margins = {});

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_TRACETABLE_H
