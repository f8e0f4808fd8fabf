//===- tenon/Core/Search/Compositional.h - Compositional minimization -----===//
//
// Decides deadlock and reachability of ERROR without exploring the product: components are composed two by two,
// labels that nobody else has any more are hidden, and each intermediate system is replaced by a smaller one that
// no environment can tell apart from it.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_COMPOSITIONAL_H
#define TENON_CORE_SEARCH_COMPOSITIONAL_H

#include "tenon/Core/Search/Liveness.h"

#include "llvm/Support/Error.h"

namespace tenon {

/// How large the intermediate systems were.
struct CompositionalStatistics {
  uint64_t steps = 0;              ///< Compositions carried out, those that were tried and not used included.
  uint64_t largestStates = 0;      ///< The most states that a composition had before it was minimized.
  uint64_t largestTransitions = 0; ///< Likewise.
  uint64_t restrained = 0;         ///< Compositions from which their neighbors have cut something.
  uint64_t joinedLabels = 0;       ///< Labels that have been replaced by others which mean the same to the rest.
};

/// Decides like searchSafety(), by compositional minimization (Graf, Steffen and Lüttgen, "Compositional minimisation
/// of finite state systems using interface specifications", 1996). Three orders of composition take turns by work. They
/// rate pairs by their labels and transitions, much as in Crouzen and Lang, "Smart reduction", FASE 2011. Time and
/// memory are exponential in the worst case, and linear in the number of components where each step leaves few states.
///
/// Minimization keeps the traces, ERROR, and the labels that a part can refuse where it has no silent step. These are
/// the stable failures of CSP, which composition and hiding preserve. If only ERROR is wanted, the traces suffice, and
/// what can silently go to ERROR is ERROR.
///
/// A finding has a trace of the network itself with all its steps, which replay() accepts. It is deterministic, but
/// need be neither the shortest nor the least. With `stopAtFirst` there is at most one finding.
///
/// `states` and `transitions` of the statistics are sums over all compositions and searches, and `maxStates` limits
/// that sum for each order. Fails if the method does not apply, which says why: a network with priority, or one that is
/// observed, is not determined by its parts up to equivalence. When the budget runs out, the result's limit says so, as
/// in searchSafety().
llvm::Expected<SafetySearch> searchCompositional(const Network &network, const SafetyOptions &options,
                                                 const Budget &budget, CompositionalStatistics *statistics = nullptr);

/// The behavior of a network when only some of its labels are visible.
struct ProjectedNetwork {
  /// One component that is weakly bisimilar to the network with all other labels hidden. It has a silent loop where the
  /// network can move unseen for ever. If it has ERROR, so may the network, and nothing is kept for certain but
  /// the traces up to ERROR. Unless the rule of rest has covers, it may rest where the network may: at END if the
  /// network has no idle states, and else in idle states.
  Network network;
  /// Turns a run of the projection into a run of the whole network. The result has the same visible labels, ends if the
  /// given run does, and begins its cycle in a bisimilar state. Returns nullopt if the budget ends.
  std::function<std::optional<Lasso>(const Lasso &)> lift;
  Budget::Limit limit = Budget::Limit::None; ///< If a limit was reached, there is no result.
  SearchStatistics statistics;               ///< Sums over all compositions.
};

/// Composes and minimizes as searchCompositional() does, up to `maxStates` (0: any number), but keeps `seen`.
/// The network needs components, has neither priority nor an observer, and outlives the result, as does the budget.
ProjectedNetwork project(const Network &network, llvm::ArrayRef<LabelId> seen, uint64_t maxStates,
                         const Budget &budget);

} // namespace tenon

#endif // TENON_CORE_SEARCH_COMPOSITIONAL_H
