//===- ShortLoops.h - Loops that are quicker without the loop -------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H

#include "tenon/Core/Program/ProgramSystem.h"

namespace tenon {

/// Writes out the binders of a step that go over a few numbers, and not over a set. Constant indices pick their
/// elements at once, and instances can share their parts. The terms grow by a small factor at most.
void unrollShortLoops(SystemStep &step, const ProgramSystem &system);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SHORTLOOPS_H
