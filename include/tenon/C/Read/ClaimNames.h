//===- tenon/C/Read/ClaimNames.h - The names of assertion functions -------===//

#ifndef TENON_C_READ_CLAIMNAMES_H
#define TENON_C_READ_CLAIMNAMES_H

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

namespace tenon {

/// Returns true if C, CBMC or SV-COMP uses this function to assert or assume something. A repair never changes the
/// function or its arguments, even if the program defines it.
inline bool isAssertOrAssume(llvm::StringRef name) {
  return llvm::is_contained({"assert", "assume", "__assert_fail", "__CPROVER_assert", "__CPROVER_assume",
                             "__VERIFIER_assert", "__VERIFIER_assume", "__VERIFIER_error", "assume_abort_if_not",
                             "reach_error"},
                            name);
}

} // namespace tenon

#endif // TENON_C_READ_CLAIMNAMES_H
