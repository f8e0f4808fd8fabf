//===- tenon/Core/Search/Reduce.h - Searching a reduced product -----------===//
//
// This search finds ERROR and deadlock in a part of the reachable product: partial-order reduction leaves out
// interleavings, symmetry reduction leaves out states that differ only in the names of replicated components.
// lib/Core/Search/PartialOrder.h and Symmetry.h explain how they work and why they miss nothing.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_SEARCH_REDUCE_H
#define TENON_CORE_SEARCH_REDUCE_H

#include "tenon/Core/Search/Compose.h"

#include <string>
#include <vector>

namespace tenon {

/// Which reductions to use, where they apply.
struct Reductions {
  bool partialOrder = true;
  bool symmetry = true;
};

/// What a reduced search found. The traces are runs of the network itself.
struct ReducedSearch : SafetySearch {
  /// For each reduction a sentence: what it uses, or why it is off.
  std::vector<std::string> notes;
};

/// Breadth-first search of a part of the product that contains a deadlock if the product has one, and a move to ERROR
/// if the product has one. Verdicts are those of searchSafety(); traces are deterministic, but not always shortest, and
/// with `stopAtFirst` the search ends with whatever it finds first. Where no reduction applies, this is searchSafety().
///
/// Partial-order reduction uses strong stubborn sets (Valmari, "Stubborn sets for reduced state space generation",
/// 1990), for ERROR with a condition against ignored actions that depends on the two states of a step only. It is off
/// if the network has priority. Symmetry reduction uses permutations of index values that are proven to be
/// automorphisms; a state is replaced by one of its orbit (Ip and Dill, "Better verification through symmetry", 1996).
/// It is off if no permutation is found. Both are off with an observer.
///
/// For each state, partial-order reduction takes time linear in the component transitions that it examines, and
/// symmetry reduction in the components that it moves. The search needs the space of searchSafety(), plus 4 bytes a
/// state for links to parents.
ReducedSearch searchReduced(const Network &network, const SafetyOptions &options, const Budget &budget,
                            const Reductions &reductions = {});

} // namespace tenon

#endif // TENON_CORE_SEARCH_REDUCE_H
