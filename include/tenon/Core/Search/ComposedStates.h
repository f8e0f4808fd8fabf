//===- tenon/Core/Search/ComposedStates.h - Compositions to look at -------===//

#ifndef TENON_CORE_SEARCH_COMPOSEDSTATES_H
#define TENON_CORE_SEARCH_COMPOSEDSTATES_H

#include "tenon/Core/Search/Compose.h"

namespace tenon {

/// A composition that remembers which component states make up each of its states.
struct ComposedStates {
  Lts lts; ///< What compose() gives.
  /// The entries for state s, one for each component, begin at index s × components. Where END states were merged, the
  /// entries are those of the first.
  std::vector<StateId> componentStates;
};

/// Builds the reachable product if it has at most `maxStates` states. Otherwise it stops soon after that number and
/// returns nullopt. Fails with the budget's message when the budget runs out.
llvm::Expected<std::optional<ComposedStates>> composeUpTo(const Network &network, uint64_t maxStates,
                                                          const Budget &budget);

/// The same for a component that was composed of `parts`, with its own labels; nullopt if it has more states, or the
/// budget runs out. Prefixes, other names and hiding leave the states as they are.
std::optional<ComposedStates> composedStates(const Lts &lts, const Network &parts, uint64_t maxStates,
                                             const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SEARCH_COMPOSEDSTATES_H
