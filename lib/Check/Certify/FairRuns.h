//===- FairRuns.h - The weakly fair runs of one transition system ---------===//
//
// This is part of the independent checker. It shares no code with the translation of formulas to automata, or with the
// searches for accepting cycles.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_CERTIFY_FAIRRUNS_H
#define TENON_LIB_CHECK_CERTIFY_FAIRRUNS_H

#include "RunProperties.h"

namespace tenon {

/// Whether the network is a single transition system without ERROR, priority or an observer.
bool isSingleErrorFreeLts(const Network &network);

/// Whether all weakly fair runs of a network satisfy the formula. Requires isSingleErrorFreeLts(). `universalGraph`
/// generates all sequences of labels, and `valued` has the truth values that subformulas can have at its nodes. Returns
/// nullopt if the budget ends or the tables would be too large.
///
/// This is the same check as in ValuedRuns, but it stores no edges, and only 4 bytes for each pair of a network state
/// and a tableau state. The time is linear in the edges between these pairs. The SCCs are found as in Gabow,
/// "Path-Based Depth-First Search for Strong and Biconnected Components", 2000.
std::optional<bool> holdsOnFairRuns(const Network &network, const ThreadRoles &threads, const FlatFormula &formula,
                                    const RunGraph &universalGraph, const ValuedRuns &valued, const Budget &budget);

} // namespace tenon

#endif // TENON_LIB_CHECK_CERTIFY_FAIRRUNS_H
