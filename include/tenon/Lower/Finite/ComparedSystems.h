//===- tenon/Lower/Finite/ComparedSystems.h - The sides of a comparison ---===//
//
// A system with data can become an LTS in two ways: by lowering each component and composing the results, or by
// exploring the compiled steps of the whole system. The results are strongly bisimilar, but either way can cost far
// more than the other (Memory/SharedLists.h). These functions choose, so that a comparison asks for each side only
// once.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LOWER_FINITE_COMPAREDSYSTEMS_H
#define TENON_LOWER_FINITE_COMPAREDSYSTEMS_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns true if the LTS of a component or composition is just the product of its network: it has no controller, and
/// no `property`, `deterministic` or `minimal`.
bool isPlainProduct(llvm::StringRef name, const Model &model);

/// Like Lowering::ltsNamed(), but if a component would be large in isolation, first tries to explore the whole system
/// at once. The alphabet of such a result lacks the messages that never occur.
Lowered<LtsRef> lowerToLtsForComparison(llvm::StringRef name, Lowering &lowering);

/// Returns the LTS of the system on the left of `refines`. Its components are composed, unless isBetterSearchedWhole()
/// holds. That test visits up to `maxStates` states.
Lowered<LtsRef> lowerRefiningSystem(llvm::StringRef name, Lowering &lowering, uint64_t maxStates);

/// Returns the LTS of a specification that is compared with a system with these channels.
Lowered<LtsRef> lowerSpecificationToLts(const DefinitionRef &specification, const ChannelNames &channels,
                                        Lowering &lowering);

/// Returns the network that a simulation has to explore. It is composed in advance only if a modifier changes the
/// behavior of the product, or if the system is better explored as a whole. `isWeak` says that silent steps do not
/// count.
Lowered<Network> lowerSimulatedSystem(llvm::StringRef name, Lowering &lowering, bool isWeak);

} // namespace tenon

#endif // TENON_LOWER_FINITE_COMPAREDSYSTEMS_H
