//===- tenon/Check/Certify/CertifyDiagram.h - Certifying a symbolic set of states -===//
//
// A search on decision diagrams exports its set of reachable states as plain data. These functions check that set by
// computing its images under the synchronization rules, which they derive from the components. They have their own
// diagram operations, and share with the search only the rule for when a state without steps is no deadlock.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_CERTIFY_CERTIFYDIAGRAM_H
#define TENON_CHECK_CERTIFY_CERTIFYDIAGRAM_H

#include "tenon/Core/Search/Liveness.h"

namespace tenon {

/// A set of network states as a decision diagram. Each path from the first node of the first level through all levels
/// is one state.
struct StateDiagram {
  struct Level {
    std::vector<uint32_t> components; ///< The components of this level. Each component belongs to exactly one level.
    /// The values that edges of this level can carry. Each value lists one state for each of the level's `components`.
    std::vector<std::vector<StateId>> values;
    /// The edges of each node, as pairs of an index into `values` and a node of the next level (0 at the last level).
    std::vector<std::vector<std::pair<uint32_t, uint32_t>>> nodes;
  };
  std::vector<Level> levels;
  /// A network state that lies in some terminal set, or empty. This hint only speeds up the check of progress.
  std::vector<StateId> terminalSetState = {};
};

/// Checks that the set contains the initial state, is closed under all steps, and has none of the `faults` (Deadlock or
/// Error). Computes one image per synchronization rule. Returns nullopt if the budget ends.
std::optional<bool> certifyInvariant(const Network &network, const StateDiagram &set,
                                     llvm::ArrayRef<ReplayOutcome> faults, const Budget &budget);

/// Checks that the set is an inductive invariant without ERROR, and that each terminal set in it meets the
/// requirements. Iterates images to a fixpoint, and returns nullopt if that takes more than a few seconds of work or
/// the budget ends.
std::optional<bool> certifyProgress(const Network &network, const StateDiagram &set,
                                    llvm::ArrayRef<ProgressRequirement> requirements, const Budget &budget);

} // namespace tenon

#endif // TENON_CHECK_CERTIFY_CERTIFYDIAGRAM_H
