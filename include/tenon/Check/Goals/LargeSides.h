//===- tenon/Check/Goals/LargeSides.h - Comparing on demand ---------------===//
//
// Two systems first differ one step after a common trace. So a comparison needs only those states of a large system
// that the traces of the other system reach. A *side* is one of the two compared systems.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_LARGESIDES_H
#define TENON_CHECK_GOALS_LARGESIDES_H

#include "tenon/Check/Goals/SimulationCheck.h"
#include "tenon/Core/Lts/Relations.h"

namespace tenon {

/// Whether a compared system is a simple product of its components, and has more than about `maxSmallSize` states or a
/// component with more transitions than that. Visits up to that many states. Errors in the model go to the diagnostics.
bool isLargeComparedSystem(const ComparedSystem &side, uint64_t maxSmallSize);

/// Whether a compared system with isPlainProduct() can do a visible action that does not lead to ERROR. Follows silent
/// steps depth first, and conservatively returns true after millions of them.
bool allowsSomeAction(const ComparedSystem &side);

/// Returns the part of a network that the traces of `guide` reach: those states with all their transitions, and the
/// whole visible alphabet. Other target states have no transitions, and no state is END or idle. Labels that the
/// network lacks move only the guide. Both must use the same label table.
///
/// The time is linear in the transitions of the visited pairs of states. Returns nullopt if the budget ends, or if
/// there are so many pairs for each state that composing the network is cheaper.
std::optional<Lts> subgraphReachedByTraces(const Network &network, const Lts &guide, const Budget &budget);

/// Returns the subgraph of lowerSpecification() that the traces of `system` reach. If a component has more than
/// `maxSmallSize` transitions, the subgraph is computed from programs. Returns nullopt if the whole specification has
/// to be composed.
std::optional<Lts> specificationReachedBy(const ComparedSystem &specification, const Lts &system,
                                          const ChannelNames &channels, uint64_t maxSmallSize);

/// Returns a shortest trace that only one of the systems has, if exactly one of them is large and
/// subgraphReachedByTraces() reveals such a trace. The trace refutes every equivalence. Nullopt proves nothing.
std::optional<ComparisonResult> findDifferenceOnTheFly(const ComparedSystem &left, const ComparedSystem &right);

} // namespace tenon

#endif // TENON_CHECK_GOALS_LARGESIDES_H
