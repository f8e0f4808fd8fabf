//===- tenon/Lower/Probes.h - Conditions on variables as properties of actions ===//
//
// The rules for transition systems see only actions. So each component whose variables a condition reads gets probes:
// at any time it may show its values by an action, and then stops for ever. What the others do afterwards they could
// also do beside a component that merely waits. So the values that all have shown are those of one reachable state, and
// each such state can be shown. The property reads the probes in the order of the components, and keeps what is left of
// the condition. Values that leave the same share a probe.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PROBES_H
#define TENON_LOWER_PROBES_H

#include "tenon/Lower/GuessedRanges.h"

namespace tenon {

/// Gives the parts of a system their probes, for Lowering::extendedNetwork(). Returns the property that goes to ERROR
/// where a constraint of the observer, which is an invariant or a target, can be taken. It fails with a clause if the
/// variables that one component shows have more than 4096 values together.
llvm::Expected<LtsRef> addProbes(ProgramSystem &parts, const BoundObserver &observer, const SystemModel &system,
                                 const GuessedRanges &imposed, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_PROBES_H
