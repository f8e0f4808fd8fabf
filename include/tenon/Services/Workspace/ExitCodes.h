//===- tenon/Services/Workspace/ExitCodes.h - Exit codes of results -------===//

#ifndef TENON_SERVICES_WORKSPACE_EXITCODES_H
#define TENON_SERVICES_WORKSPACE_EXITCODES_H

#include "tenon/Services/Report/MutationOutput.h"
#include "tenon/Support/ExitCode.h"

namespace tenon {

/// Returns 0 if every result is as wanted, 1 if one is not, is unexpectedly vacuous or has failed certification, and
/// otherwise 3 if one is unknown.
ExitCode exitCodeOf(llvm::ArrayRef<Answer> results);
/// Returns 0 if the input is already correct or has a repair, 1 if it has none or is vacuous, and 3 if that is unknown.
ExitCode exitCodeOf(const MutationReport &report);

/// Combines the exit codes of two parts of a run. A failure takes precedence over an unknown result.
ExitCode worseOf(ExitCode first, ExitCode second);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_EXITCODES_H
