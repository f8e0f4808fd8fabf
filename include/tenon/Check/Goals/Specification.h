//===- tenon/Check/Goals/Specification.h - What a specification watches ---===//
//
// `refines` and `simulates` ignore the actions outside the specification's alphabet. A component's alphabet includes
// all values of its channels and operations, but its LTS has labels only for the values that it uses.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_SPECIFICATION_H
#define TENON_CHECK_GOALS_SPECIFICATION_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns the LTS with `labels` added to its alphabet, so that it blocks them. Takes linear time.
Lts withBlockedLabels(const Lts &lts, llvm::ArrayRef<LabelId> labels);

/// Returns the alphabet of a specification, independently of how it is lowered: its visible actions, and the labels in
/// `occurring` that are messages or calls on its visible channels, including failing ones. Visits no state if
/// isPlainProduct() holds.
Lowered<Alphabet> specificationAlphabet(llvm::StringRef specification, const Alphabet &occurring, Lowering &lowering);

/// Adapts the LTS `behavior` of a specification to a system with these channels and labels. The result's alphabet
/// includes specificationAlphabet(), and a channel name such as `c` is replaced by its messages `c.0`, `c.1`, …. Takes
/// linear time.
Lowered<LtsRef> asSpecification(const Lts &behavior, llvm::StringRef specification, const ChannelNames &channels,
                                const Alphabet &occurring, Lowering &lowering);

/// Composes a specification, and applies asSpecification().
Lowered<LtsRef> lowerSpecification(const DefinitionRef &specification, const ChannelNames &channels,
                                   const Alphabet &occurring, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SPECIFICATION_H
