//===- tenon/Support/SystemFailure.h - The system refuses a request -------===//

#ifndef TENON_SUPPORT_SYSTEMFAILURE_H
#define TENON_SUPPORT_SYSTEMFAILURE_H

#include "llvm/ADT/Twine.h"
#include "llvm/Support/ErrorHandling.h"

#include <system_error>

namespace tenon {

/// Ends the command with exit code 2, because the operating system has refused something essential, such as a process
/// or a temporary file. Returning an error would be wrong, since callers would blame the input and continue: a repair,
/// for example, would drop a good candidate. A worker process passes the failure on to its parent.
[[noreturn]] inline void reportSystemFailure(const llvm::Twine &what, std::error_code cause) {
  llvm::report_fatal_error(what + ": " + cause.message(), /*gen_crash_diag=*/false);
}

} // namespace tenon

#endif // TENON_SUPPORT_SYSTEMFAILURE_H
