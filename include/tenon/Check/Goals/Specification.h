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

/// Returns the labels in `occurring` that are messages or calls on the visible channels and operations of a
/// specification's components.
std::vector<LabelId> watchedMessages(llvm::StringRef specification, const Alphabet &occurring, Lowering &lowering);

/// Lowers a specification as Lowering::property() does, with all of its watchedMessages() in the alphabet.
LoweredLts lowerSpecification(const DefinitionRef &specification, const ChannelNames &channels,
                              const Alphabet &occurring, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_GOALS_SPECIFICATION_H
