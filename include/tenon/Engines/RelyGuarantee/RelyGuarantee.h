//===- tenon/Engines/RelyGuarantee/RelyGuarantee.h - Contracts of threads -===//

#ifndef TENON_ENGINES_RELYGUARANTEE_RELYGUARANTEE_H
#define TENON_ENGINES_RELYGUARANTEE_RELYGUARANTEE_H

#include "tenon/Check/Goals/Engine.h"

namespace tenon {

/// Creates the engine `contracts`. It uses rely/guarantee reasoning (Jones, "Tentative steps toward a development
/// method for interfering programs", 1983) if clauses or the goal mention variables, or a part with a contract shares
/// variables or is spawned by the system. Other tasks are delegated to `engineForActions`. The evidence includes a
/// ContractReport.
///
/// Each definition is checked once for each argument list. Control states are enumerated and values are binary decision
/// diagrams, so the time depends on the sizes of the types and on the parts without a contract. If a premise fails, a
/// short search of the whole system runs: the goal is violated if it finds a counterexample, and unknown otherwise.
///
/// A mistake in a clause is reported as a diagnostic. The engine declines real numbers, and unbounded integers that a
/// system starts with or receives from outside.
std::unique_ptr<Engine> relyGuaranteeEngine(std::unique_ptr<Engine> engineForActions);

} // namespace tenon

#endif // TENON_ENGINES_RELYGUARANTEE_RELYGUARANTEE_H
