//===- tenon/Check/Goals/Specification.h - What a specification watches ---===//
//
// `refines` and `simulates` pass over the actions that their specification does not have. A component has all values of
// its channels and operations, but its transition system has labels only for those that it uses.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_SPECIFICATION_H
#define TENON_CHECK_GOALS_SPECIFICATION_H

#include "tenon/Lower/Lower.h"

namespace tenon {

/// Returns the same LTS with more labels in its alphabet, which it never does. It takes linear time.
Lts blocking(const Lts &lts, llvm::ArrayRef<LabelId> labels);

/// Whether the transition system of a component or composition is just the product of its network.
bool isPlainProduct(llvm::StringRef name, const Model &model);

/// The alphabet of a specification, whatever form an algorithm gives it: its visible actions, and those of `occurring`
/// that are messages or calls on its visible channels, also if they fail. No state of a plain product is visited.
Lowered<Alphabet> watchedLabels(llvm::StringRef specification, const Alphabet &occurring, Lowering &lowering);

/// Makes the `behavior` of a specification watch a system with these channels and labels. The result has all of its
/// watchedLabels(), and a plain `c` is replaced by the values of `c`. It takes linear time.
LoweredLts asSpecification(const Lts &behavior, llvm::StringRef specification, const ChannelNames &channels,
                           const Alphabet &occurring, Lowering &lowering);

/// Composes a specification, and applies asSpecification().
LoweredLts lowerSpecification(const DefinitionRef &specification, const ChannelNames &channels,
                              const Alphabet &occurring, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SPECIFICATION_H
