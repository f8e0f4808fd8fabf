//===- CoverageReport.h - What no run reaches, in text and JSON -----------===//

#ifndef TENON_LIB_SERVICES_REPORT_COVERAGEREPORT_H
#define TENON_LIB_SERVICES_REPORT_COVERAGEREPORT_H

#include "tenon/Services/Report/Report.h"

namespace tenon {

void writeCoverage(const Coverage &coverage, llvm::raw_ostream &os);
/// Writes the members of the object `coverage` of docs/schema.json.
void writeCoverage(const Coverage &coverage, llvm::StringRef file, llvm::json::OStream &json);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_COVERAGEREPORT_H
