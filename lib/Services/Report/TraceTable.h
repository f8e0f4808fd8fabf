//===- TraceTable.h - The layout of a trace -------------------------------===//

#ifndef TENON_LIB_SERVICES_REPORT_TRACETABLE_H
#define TENON_LIB_SERVICES_REPORT_TRACETABLE_H

#include "TraceRows.h"

#include "tenon/Services/Report/Report.h"

namespace tenon {

/// Returns the number of columns that the steps of a trace may take.
inline size_t widthOfTrace(const ReportOptions &options) {
  return options.width == 0 ? 80 : options.width;
}

/// Writes rows of a run in columns. A row begins with the margin of its step, or else with its number.
void writeRows(const Run &run, std::vector<TraceRow> rows, const ReportOptions &options, llvm::raw_ostream &os,
               llvm::ArrayRef<std::string> margins = {});

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_TRACETABLE_H
