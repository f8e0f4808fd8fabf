//===- tenon/Services/Workspace/ExitCodes.h - How a run has ended, in one word -===//

#ifndef TENON_SERVICES_WORKSPACE_EXITCODES_H
#define TENON_SERVICES_WORKSPACE_EXITCODES_H

#include "tenon/Services/Report/MutationOutput.h"
#include "tenon/Support/ExitCode.h"

namespace tenon {

/// 0 if every result is as wanted, 1 if one is not or was not certified, 3 if one is unknown.
ExitCode exitCodeOf(llvm::ArrayRef<Answer> results);
/// 0 if the input is correct as it is or has a repair, 1 if it has none or is vacuous, 3 if that is not known.
ExitCode exitCodeOf(const MutationReport &report);

/// The code of a run with two such parts. A failure counts before what is not known.
ExitCode worseOf(ExitCode first, ExitCode second);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_EXITCODES_H
