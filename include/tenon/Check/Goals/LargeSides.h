//===- tenon/Check/Goals/LargeSides.h - Comparing on demand ---------------===//
//
// Two systems first differ one step after a trace that both have. So of a large system, only the states matter that the
// traces of the other lead to.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_LARGESIDES_H
#define TENON_CHECK_GOALS_LARGESIDES_H

#include "tenon/Check/Goals/SimulationCheck.h"
#include "tenon/Core/Lts/Relations.h"

namespace tenon {

/// Whether a side is a plain composition with more than about `few` states, or has a component with more transitions.
/// It takes the time to visit that many. Errors in the model go to the diagnostics.
bool isLargeSide(const SimulationSide &side, uint64_t few);

/// Whether a plain product can do a visible action that does not lead to ERROR. It follows silent steps depth first,
/// and also says yes if there are millions of these.
bool allowsSomeAction(const SimulationSide &side);

/// The states of a network that traces of `guide` lead to, with all their transitions and the whole visible alphabet.
/// Other targets have no transitions, and no state is END or idle. Labels that the network lacks move the guide alone.
/// Both must have the same table of labels.
///
/// The time is linear in the transitions of the pairs of states that are met. There is no result if the budget ends, or
/// if there are so many pairs for each state that it is cheaper to compose the network.
std::optional<Lts> partAlong(const Network &network, const Lts &guide, const Budget &budget);

/// That part of lowerSpecification() which the traces of a system with these channels lead to. It comes from the steps
/// of the programs if a component has more than `few` transitions. Without a result, the whole has to be composed.
std::optional<Lts> specificationAlong(const SimulationSide &specification, const Lts &system,
                                      const ChannelNames &channels, uint64_t few);

/// Lowering::ltsNamed(), unless a component is large by itself. The compiled steps of the whole are then tried first.
/// The result is strongly bisimilar, but its alphabet lacks the values that never occur.
LoweredLts behaviorOfSide(const SimulationSide &side);

/// A shortest trace that only one side has, if just one of them is large and partAlong() shows such a trace. It refutes
/// every equivalence. Without a result, nothing is known.
std::optional<ComparisonResult> differenceOnDemand(const SimulationSide &left, const SimulationSide &right);

} // namespace tenon

#endif // TENON_CHECK_GOALS_LARGESIDES_H
