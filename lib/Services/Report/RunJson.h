//===- RunJson.h - JSON for runs, shared by several outputs ---------------===//

#ifndef TENON_LIB_SERVICES_REPORT_RUNJSON_H
#define TENON_LIB_SERVICES_REPORT_RUNJSON_H

#include "tenon/Services/Report/Report.h"

namespace tenon {

/// Returns the component, file and line of each statement of a step.
llvm::json::Array sourceLocationsOf(const Run::Step &step);
/// Writes the JSON members that describe a run's final state, such as `ending`, `failure` and `stuck`. An unfinished
/// run has none.
void writeEnding(llvm::json::OStream &json, const Run &run);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_RUNJSON_H
