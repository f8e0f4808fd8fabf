//===- tenon/Check/Certify/CertifyCommands.h - Checks of a set of states with data -===//

#ifndef TENON_CHECK_CERTIFY_CERTIFYCOMMANDS_H
#define TENON_CHECK_CERTIFY_CERTIFYCOMMANDS_H

#include "tenon/Check/Certify/CertifyDiagram.h"
#include "tenon/Core/CompiledSteps/Commands.h"

namespace tenon {

/// Whether the set has the initial states, no command leads out of it, and it has no deadlock, or else no violation.
/// Each level of the set has one cell in the place of its components, and 32-bit numbers in the place of their states.
///
/// It shares only the commands with the search. It splits the set by the values of their terms, and takes one image
/// under each. Returns nullopt if the budget ends or a term is very deep.
std::optional<bool> certifyCommands(const CommandSystem &system, const StateDiagram &set, bool isDeadlock,
                                    const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_CERTIFY_CERTIFYCOMMANDS_H
