//===- Hosts.h - A contract, and the systems that start its thread --------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H

#include "Premise.h"

namespace tenon::rely {

/// Returns the *hosts* of a contract: the systems of the file that start its definition as a thread, or supply the
/// arguments that the contract leaves unspecified. In isolation, the definition would start with values that it never
/// really has. A contract that names peers needs a system that has them.
std::vector<const SystemModel *> hostsOf(const Goal &contract, Lowering &lowering);

/// Decides the premise of a contract that is itself the goal, for the instances in the host `system` and from their
/// start values. If the host is null or starts no instance, the definition gets `arguments` and the declared values.
/// May return null if the context has stopped.
std::unique_ptr<Premise> checkContractGoal(const Goal &contract, const SystemModel *system,
                                           const std::vector<Value> &arguments, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H
