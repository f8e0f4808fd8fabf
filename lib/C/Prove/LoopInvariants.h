//===- LoopInvariants.h - Printing an invariant in terms of the C source --===//

#ifndef TENON_LIB_C_PROVE_LOOPINVARIANTS_H
#define TENON_LIB_C_PROVE_LOOPINVARIANTS_H

#include "tenon/Engines/Provers/ProgramCertificate.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon::seq {

/// Returns a line for each loop head with a nontrivial invariant, such as `(sum.c:4:3): i <= n, s == 2 * i`. With
/// threads, there is a line for each combination of thread locations in which some thread is at a loop head.
std::vector<std::string> describeLoopInvariants(const ProgramSystem &system, const ProgramInvariant &invariant,
                                                const llvm::SourceMgr &sources);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROVE_LOOPINVARIANTS_H
