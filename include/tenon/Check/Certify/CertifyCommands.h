//===- tenon/Check/Certify/CertifyCommands.h - Certifying a set of states with data -===//

#ifndef TENON_CHECK_CERTIFY_CERTIFYCOMMANDS_H
#define TENON_CHECK_CERTIFY_CERTIFYCOMMANDS_H

#include "tenon/Check/Certify/CertifyDiagram.h"
#include "tenon/Core/CompiledSteps/Commands.h"

namespace tenon {

/// Checks that `set` is an inductive invariant: it contains the initial states, is closed under all guarded commands,
/// and contains no deadlock (if `isDeadlock`) or no violation (otherwise). Here, each level of the diagram holds one
/// scalar state variable, and its values are 32-bit numbers.
///
/// The check shares only the commands with the search. It partitions the set by the values of a command's terms, and
/// computes one image for each part. Returns nullopt if the budget ends or a term is very deep.
std::optional<bool> certifyCommands(const CommandSystem &system, const StateDiagram &set, bool isDeadlock,
                                    const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_CERTIFY_CERTIFYCOMMANDS_H
