//===- tenon/Core/Program/SystemTraits.h - What engines choose their way by -===//

#ifndef TENON_CORE_PROGRAM_SYSTEMTRAITS_H
#define TENON_CORE_PROGRAM_SYSTEMTRAITS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Whether the system has buffers, operations or atomic blocks. Finite data in these makes large terms, on which the
/// solvers are rarely faster than single states.
bool hasCompoundSteps(const ProgramSystem &system);

/// Whether the system has `spawn`, or shared variables and several copies of a component. It then mostly has many
/// orders of steps and few values, also if its numbers are of the type `int`.
bool hasThreads(const ProgramSystem &system);

/// A search of single states visits at least so many before it runs the passes that reduce them.
uint64_t statesBeforePasses(const ProgramSystem &system);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_SYSTEMTRAITS_H
