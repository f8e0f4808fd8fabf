//===- tenon/Services/Workspace/ExitCodes.h - Exit codes of results -------===//

#ifndef TENON_SERVICES_WORKSPACE_EXITCODES_H
#define TENON_SERVICES_WORKSPACE_EXITCODES_H

#include "tenon/Services/Report/MutationOutput.h"
#include "tenon/Support/ExitCode.h"

namespace tenon {

/// Returns 1 if some result has the wrong verdict, is unexpectedly vacuous or has failed certification. Otherwise
/// returns 3 if some result is unknown, and 0 if none is.
ExitCode exitCodeOf(llvm::ArrayRef<Answer> results);
/// Returns 0 if the input is already correct or has a repair, 1 if no repair exists or the goal is vacuous, and 3 if
/// the search was inconclusive.
ExitCode exitCodeOf(const MutationReport &report);

/// Combines the exit codes of two parts of a run. A failure takes precedence over an unknown result.
ExitCode worseOf(ExitCode first, ExitCode second);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_EXITCODES_H
