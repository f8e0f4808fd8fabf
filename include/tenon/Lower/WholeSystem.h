//===- tenon/Lower/WholeSystem.h - A system with data, from outside -------===//

#ifndef TENON_LOWER_WHOLESYSTEM_H
#define TENON_LOWER_WHOLESYSTEM_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/Lowered.h"

namespace tenon {

class Lowering;

/// The plain actions that the world may see, whether or not they happen.
std::vector<LabelId> visibleEvents(const ProgramSystem &system);

/// Whether a component begins with a silent step that chooses the values of variables without an initializer.
bool choosesValues(const Component &component);

/// In a network, each component chooses its initial values in a silent step of its own, perhaps after others have
/// moved. Traces do not notice that, but simulations and refusals do. In the result, one silent step chooses all values
/// before anything else happens, as in the steps of the programs.
///
/// The states keep their numbers, and the time is linear in the components that choose. It passes on a failure, and
/// fails with Budget::Limit::States if there are many millions of initial states.
Lowered<Network> withChoiceAtStart(Lowered<Network> network, const Budget &budget);

/// Returns `composed`, which is what lowering has made of the system `name`, unless a part by itself was too large for
/// that. It then explores the compiled steps of the whole, up to the budget's limit on states or DefaultGraphStates.
/// The alphabet of that result has only those values of a channel that are sent.
LoweredLts orFromCompiledSteps(LoweredLts composed, llvm::StringRef name, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_WHOLESYSTEM_H
