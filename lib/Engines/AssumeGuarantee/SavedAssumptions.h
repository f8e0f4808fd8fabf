//===- SavedAssumptions.h - The assumptions of earlier format versions ----===//
//
// A file of assumptions does not say how the system was divided. Up to the format version a8fe1ae5, the flags that
// start and join threads were components like any other, and so could be sides of their own. Since 52b0e742 they go
// with the parent thread, and the assumptions about threads use ActionNames.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_SAVEDASSUMPTIONS_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_SAVEDASSUMPTIONS_H

#include "MonitoredSystem.h"

#include "tenon/Engines/AssumeGuarantee/ActionNames.h"

namespace tenon {

/// Returns operands that decompose() divides as the earlier format versions did. Returns nothing if the options give no
/// assumption that could be of those versions, or if the division would be the same.
std::optional<std::vector<Operand>> operandsOfSavedAssumptions(const MonitoredSystem &system,
                                                               const VerifyOptions &options, const ActionNames &names);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_SAVEDASSUMPTIONS_H
