//===- RunJson.h - JSON for runs, shared by several outputs ---------------===//

#ifndef TENON_LIB_SERVICES_REPORT_RUNJSON_H
#define TENON_LIB_SERVICES_REPORT_RUNJSON_H

#include "tenon/Services/Report/Report.h"

namespace tenon {

/// Returns the component, file and line of each statement of a step.
llvm::json::Array sourcesOf(const Run::Step &step);
/// Writes the members that say how a run ends. An unfinished run has none.
void writeEnding(llvm::json::OStream &json, const Run &run);

} // namespace tenon

#endif // TENON_LIB_SERVICES_REPORT_RUNJSON_H
