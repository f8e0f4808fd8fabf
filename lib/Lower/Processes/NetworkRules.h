//===- NetworkRules.h - Rules of synchronization and transition systems ---===//

#ifndef TENON_LIB_LOWER_PROCESSES_NETWORKRULES_H
#define TENON_LIB_LOWER_PROCESSES_NETWORKRULES_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Front/Sema/SyncRules.h"

namespace tenon {

/// Returns the RestProfile, with its internal labels and external offers, of each leaf of a *server*: a nested
/// composite with hidden actions whose processes never end or idle. `processes` has the LTS of each leaf, or null for a
/// component. `images` is SyncRules::ruleLabelsByLeaf().
llvm::DenseMap<uint32_t, RestProfile> restProfilesOfServerLeaves(const SyncRules &rules, const SystemModel &system,
                                                                 llvm::ArrayRef<LtsRef> processes,
                                                                 llvm::ArrayRef<RuleLabelsByAction> images,
                                                                 const Model &model);

/// Replaces the placeholder component at index `place` by the components of `inner`, which must have no priority. The
/// placeholder encodes the wiring: its state i has a self-loop for each outer rule that includes rule i of `inner`, or
/// a silent loop if that rule is hidden. The result has the same steps as if the product of `inner` stood at that
/// index. It has the same deadlocks too, if there is no other component, or if nothing in `inner` is END or idle.
void spliceNetwork(Network &network, size_t place, const Network &inner);

} // namespace tenon

#endif // TENON_LIB_LOWER_PROCESSES_NETWORKRULES_H
