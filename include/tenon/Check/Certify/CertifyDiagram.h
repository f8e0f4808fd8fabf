//===- tenon/Check/Certify/CertifyDiagram.h - Checks of a set of states ---===//
//
// A search on decision diagrams hands over the set that it has found, as plain data. These functions check it by images
// under the rules of the network, which they read off the components. They have a few operations on diagrams of their
// own, and share only the rule of rest with the search.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_CERTIFY_CERTIFYDIAGRAM_H
#define TENON_CHECK_CERTIFY_CERTIFYDIAGRAM_H

#include "tenon/Core/Search/Liveness.h"

namespace tenon {

/// A set of states of a network. Each path from the first node of the first level through all levels is one of them.
struct StateDiagram {
  struct Level {
    std::vector<uint32_t> components;         ///< Each component belongs to one level.
    std::vector<std::vector<StateId>> values; ///< Each value gives a state to each of these components.
    /// The edges of each node: a value, and a node of the next level, which is 0 after the last one.
    std::vector<std::vector<std::pair<uint32_t, uint32_t>>> nodes;
  };
  std::vector<Level> levels;
  /// A state of a terminal set, if one is known. It only makes the check of progress faster.
  std::vector<StateId> recurring = {};
};

/// Whether the set has the initial state, no step leads from it to a state outside, and it has none of the faults,
/// which are Deadlock and Error. It takes one image under each rule. Returns nullopt if the budget ends.
std::optional<bool> certifyInvariant(const Network &network, const StateDiagram &set,
                                     llvm::ArrayRef<ReplayOutcome> faults, const Budget &budget);

/// Whether the set is such an invariant without ERROR, and each terminal set in it meets the requirements. It repeats
/// images until nothing is added, and returns nullopt if that takes more than some seconds' work or the budget ends.
std::optional<bool> certifyProgress(const Network &network, const StateDiagram &set,
                                    llvm::ArrayRef<ProgressRequirement> requirements, const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_CERTIFY_CERTIFYDIAGRAM_H
