//===- Hosts.h - A contract, and the systems that start its thread --------===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H

#include "Premise.h"

namespace tenon::rely {

/// The systems of the file that start the definition of a contract as a thread, or give it the arguments that the
/// contract leaves open. By itself, the definition would start with other values than it ever does. A contract that
/// names peers needs a system that has them.
std::vector<const SystemModel *> hostsOf(const Goal &contract, Lowering &lowering);

/// Decides the premise of a contract as a goal, for the copies in a host and from the values of their starts. If the
/// host is null or starts no copy, the definition gets these arguments and the declared values. The result may be null
/// if the context has stopped.
std::unique_ptr<Premise> checkByItself(const Goal &contract, const SystemModel *system,
                                       const std::vector<Value> &arguments, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H
