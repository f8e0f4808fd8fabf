//===- tenon/Lower/Finite/WholeSystem.h - The external behavior of a system with data -===//

#ifndef TENON_LOWER_FINITE_WHOLESYSTEM_H
#define TENON_LOWER_FINITE_WHOLESYSTEM_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/Lowered.h"

namespace tenon {

class Lowering;

/// Returns the plain actions that are externally visible, whether or not they can happen.
std::vector<LabelId> visibleEvents(const ProgramSystem &system);

/// Returns true if a component begins with a silent step that chooses values for its uninitialized variables.
bool hasInitialChoice(const Component &component);

/// Returns a network in which one silent step chooses all initial values before anything else happens, as in the
/// programs. Normally each component chooses its values in a silent step of its own, possibly after others have moved.
/// That makes no difference to traces, but does to simulations and refusals.
///
/// The states keep their numbers, and the time is linear in the components that choose. Propagates a failure of
/// `network`, and fails with Budget::Limit::States if there are many millions of initial states.
Lowered<Network> withInitialChoiceFirst(Lowered<Network> network, const Budget &budget);

/// Returns `composed`, the LTS of the system `name`, unless building it failed because one part was too large in
/// isolation. In that case, explores the whole system at once, up to the budget's state limit or DefaultMaxGraphStates.
/// The alphabet then has only the messages that are actually sent.
Lowered<LtsRef> fallBackToWholeSystemLts(Lowered<LtsRef> composed, llvm::StringRef name, Lowering &lowering);

} // namespace tenon

#endif // TENON_LOWER_FINITE_WHOLESYSTEM_H
