//===- tenon/Check/WalkEngine.h - Random walks, as an engine --------------===//

#ifndef TENON_CHECK_WALKENGINE_H
#define TENON_CHECK_WALKENGINE_H

#include "tenon/Check/Engine.h"
#include "tenon/Search/Walk.h"
#include "tenon/Support/Diagnostics.h"

namespace tenon {

/// Says whether the constraints of a system's monitor are well formed, and reports those that are not. That needs a
/// solver, so it comes from above; see checkMonitorConstraints().
using ConstraintCheck = std::function<bool(const ProgramSystem &, DiagnosticEngine &, const Budget &)>;

/// Looks for deadlock, ERROR and bad prefixes of formulas by random walks, which can only refute. In a schedule it goes
/// on until its budget ends. As the named method it gives up after some seconds of work, or as soon as a small system
/// shows nothing new, and it then also takes programs with finite data.
std::unique_ptr<Engine> walkEngine(uint64_t seed = DefaultSeed, ConstraintCheck checkConstraints = {});

} // namespace tenon

#endif // TENON_CHECK_WALKENGINE_H
