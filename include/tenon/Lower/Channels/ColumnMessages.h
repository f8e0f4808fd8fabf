//===- tenon/Lower/Channels/ColumnMessages.h - Passing long lists as arrays -===//
//
// When lowerSystem() keeps choices as loops, it also passes long lists in *columns*: a few array terms instead of one
// term per element (Program/MessageColumns.h). So no term grows with the capacity of a list. Columns are not used if
// the environment sends such a list, or if a relabeling names its values or changes its type.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_CHANNELS_COLUMNMESSAGES_H
#define TENON_LOWER_CHANNELS_COLUMNMESSAGES_H

#include "tenon/Lower/ProgramLowering.h"

namespace tenon {

/// Lowers the parts of a system, passing long lists as arrays where possible, and caches them for the next search.
/// Returns false if lowerParts() fails.
bool lowerAndCacheParts(const SystemModel &system, Lowering &lowering);

/// Lowers a component only to report the errors that Lowering::program() would report. Long lists are passed as arrays,
/// which is cheaper.
void reportLoweringErrors(const ComponentModel &component, Lowering &lowering);

/// Applies matchMessageEvents() to the monitor of a system that may pass long lists as arrays.
void matchMessagesInMonitor(ProgramSystem &programs, const SystemModel &system, const Model &model);

} // namespace tenon

#endif // TENON_LOWER_CHANNELS_COLUMNMESSAGES_H
