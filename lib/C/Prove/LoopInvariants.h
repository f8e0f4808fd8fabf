//===- LoopInvariants.h - A proof in the terms of C -----------------------===//

#ifndef TENON_LIB_C_PROVE_LOOPINVARIANTS_H
#define TENON_LIB_C_PROVE_LOOPINVARIANTS_H

#include "tenon/Engines/Provers/ProgramCertificate.h"

#include "llvm/Support/SourceMgr.h"

namespace tenon::seq {

/// A line for the head of each loop at which the invariant says something: `(sum.c:4:3): i <= n, s == 2 * i`. With
/// threads, there is one for each combination of their places in which some are at such a head.
std::vector<std::string> describeLoopInvariants(const ProgramSystem &system, const ProgramInvariant &invariant,
                                                const llvm::SourceMgr &sources);

} // namespace tenon::seq

#endif // TENON_LIB_C_PROVE_LOOPINVARIANTS_H
