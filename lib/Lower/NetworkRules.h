//===- NetworkRules.h - Rules of synchronization and transition systems ---===//

#ifndef TENON_LIB_LOWER_NETWORKRULES_H
#define TENON_LIB_LOWER_NETWORKRULES_H

#include "tenon/Core/Lts/Network.h"
#include "tenon/Front/Sema/SyncRules.h"

namespace tenon {

/// Returns `inner` and `serves` for the parts of servers, by their numbers. `processes` has the LTS of each leaf, or
/// null for a component, and `images` is SyncRules::byLeaf().
llvm::DenseMap<uint32_t, RestProfile> serverParts(const SyncRules &rules, const SystemModel &system,
                                                  llvm::ArrayRef<LtsRef> processes, llvm::ArrayRef<RuleLabels> images,
                                                  const Model &model);

/// Puts the components of `inner`, which has no priority, in the place of one whose state i has a loop for each rule in
/// which rule i of `inner` takes part, or a silent loop if that is hidden. The steps are those with the product of
/// `inner` in this place. So are the deadlocks, if there is no other component, or if nothing in `inner` is END or
/// idle.
void splice(Network &network, size_t place, const Network &inner);

} // namespace tenon

#endif // TENON_LIB_LOWER_NETWORKRULES_H
