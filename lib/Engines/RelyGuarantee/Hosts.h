//===- Hosts.h - A contract by itself, and the system that starts its thread -===//

#ifndef TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H
#define TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H

#include "Premise.h"

namespace tenon::rely {

/// Decides the premise of a contract as a goal. If a system starts its definition as a thread, the premise begins with
/// the values of those starts. The result may be null if the context has stopped.
std::unique_ptr<Premise> checkByItself(const Goal &contract, Context &context);

} // namespace tenon::rely

#endif // TENON_LIB_ENGINES_RELYGUARANTEE_HOSTS_H
