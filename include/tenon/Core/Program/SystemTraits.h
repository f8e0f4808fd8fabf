//===- tenon/Core/Program/SystemTraits.h - Heuristics for choosing an engine -===//

#ifndef TENON_CORE_PROGRAM_SYSTEMTRAITS_H
#define TENON_CORE_PROGRAM_SYSTEMTRAITS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Returns true if the system has buffers, operations or atomic blocks. With finite data these make large terms, on
/// which solvers rarely beat an explicit-state search.
bool hasCompoundSteps(const ProgramSystem &system);

/// Returns true if the system has `spawn`, or shared variables and several instances of a component. It then usually
/// has many interleavings and few values, even if its numbers have the type `int`.
bool hasThreads(const ProgramSystem &system);

/// Returns the least number of states that an explicit-state search visits before it runs the reduction passes.
uint64_t statesBeforeReduction(const ProgramSystem &system);

} // namespace tenon

#endif // TENON_CORE_PROGRAM_SYSTEMTRAITS_H
