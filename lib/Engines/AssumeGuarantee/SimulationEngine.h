//===- SimulationEngine.h - The engine of the rule `simulation` -----------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_SIMULATIONENGINE_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_SIMULATIONENGINE_H

#include "tenon/Engines/AssumeGuarantee/RuleGoals.h"

namespace tenon {

/// Creates the engine of the assume-guarantee rule `simulation`, which accepts any safety or simulation question about
/// a finite system. A system that cannot be decomposed is treated as a single side.
std::unique_ptr<Engine> simulationEngine(VerifyOptions options);

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_SIMULATIONENGINE_H
