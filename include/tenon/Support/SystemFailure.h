//===- tenon/Support/SystemFailure.h - The system refuses a request -------===//

#ifndef TENON_SUPPORT_SYSTEMFAILURE_H
#define TENON_SUPPORT_SYSTEMFAILURE_H

#include "llvm/ADT/Twine.h"
#include "llvm/Support/ErrorHandling.h"

#include <system_error>

namespace tenon {

/// Ends the command with exit code 2, because the system has refused something that it cannot do without, such as a
/// process or a temporary file. This is no error value, since callers would take that for a fault of the input and go
/// on: a repair would drop a good candidate. A worker passes the failure on to the process that waits for it.
[[noreturn]] inline void reportSystemFailure(const llvm::Twine &what, std::error_code cause) {
  llvm::report_fatal_error(what + ": " + cause.message(), /*gen_crash_diag=*/false);
}

} // namespace tenon

#endif // TENON_SUPPORT_SYSTEMFAILURE_H
