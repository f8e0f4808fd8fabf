//===- tenon/Lower/Properties/Probes.h - Conditions on variables as properties of actions ===//
//
// The proof rules for transition systems see only actions. So each component whose variables a condition reads gets
// *probes*: actions that reveal its current values, after which it stops forever. Whatever the other components do
// afterwards, they could also do while this one merely waits. So the revealed values together form a reachable state,
// and every reachable state can be revealed. The property reads the probes in the order of the components, and
// remembers the residual condition. Values with the same residual share a probe.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_PROPERTIES_PROBES_H
#define TENON_LOWER_PROPERTIES_PROBES_H

#include "tenon/Lower/Ranges/GuessedRanges.h"

namespace tenon {

/// Adds *probes*, actions that reveal a component's variable values, to the parts of a system, for
/// Lowering::extendedNetwork(). Returns a property over the probes that goes to ERROR where the observer's invariant is
/// violated or its target is reached. Fails if the probed variables of one component have more than 4096 combinations
/// of values.
llvm::Expected<LtsRef> addProbes(ProgramSystem &parts, const BoundObserver &observer, const SystemModel &system,
                                 const GuessedRanges &imposed, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_PROPERTIES_PROBES_H
