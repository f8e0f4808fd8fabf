//===- tenon/C/Read/ClaimNames.h - Functions that say what holds ----------===//

#ifndef TENON_C_READ_CLAIMNAMES_H
#define TENON_C_READ_CLAIMNAMES_H

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

namespace tenon {

/// Whether C, CBMC or the tasks of SV-COMP use this function to assert or assume something. A repair leaves it and its
/// arguments alone, also if the program defines it.
inline bool isClaimName(llvm::StringRef name) {
  return llvm::is_contained({"assert", "assume", "__assert_fail", "__CPROVER_assert", "__CPROVER_assume",
                             "__VERIFIER_assert", "__VERIFIER_assume", "__VERIFIER_error", "assume_abort_if_not",
                             "reach_error"},
                            name);
}

} // namespace tenon

#endif // TENON_C_READ_CLAIMNAMES_H
