//===- Hosts.h - A contract, and the systems that start its thread --------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H

#include "Premise.h"

namespace tenon::rely {

/// Returns the *hosts* of a contract: the systems of the file that spawn its definition as a thread, or supply
/// arguments that the contract leaves unspecified. Checked without a host, the definition would start with values that
/// it never really has. If the contract mentions other threads, a host must have those threads.
std::vector<const SystemModel *> hostSystemsOf(const Goal &contract, Lowering &lowering);

/// Checks that a definition satisfies its contract, for each of its instances in `system` and from their start values
/// there. If `system` is null or starts no instance, the definition gets `arguments` and the declared initial values.
/// Returns the premise that decides the verdict. May return null if the context has stopped.
std::unique_ptr<Premise> checkContractGoal(const Goal &contract, const SystemModel *system,
                                           const std::vector<Value> &arguments, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H
