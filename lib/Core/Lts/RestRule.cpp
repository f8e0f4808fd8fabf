//===- RestRule.cpp - Telling valid end states from deadlocks -------------===//

#include "tenon/Core/Lts/RestRule.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/IntEqClasses.h"
#include "llvm/ADT/STLExtras.h"

namespace tenon {

RestProfile restProfileOf(const Lts &lts) {
  RestProfile profile;
  profile.hasEnd = lts.end().has_value();
  profile.hasIdle = lts.hasIdle();
  profile.labels = profile.awaitedLabels = lts.alphabet().labels();
  return profile;
}

/// Groups the leaves that share RestProfile::serverInternalLabels into servers, and returns for each server the clause
/// that one of its leaves offers an action to the outside. Otherwise its leaves only wait for each other, which is a
/// deadlock.
static llvm::DenseMap<unsigned, RestRule::StatusClause> clausesOfServers(llvm::ArrayRef<RestProfile> leaves) {
  llvm::IntEqClasses groups(leaves.size());
  llvm::DenseMap<LabelId, uint32_t> firstWith;
  for (uint32_t leaf = 0; leaf < leaves.size(); ++leaf)
    for (LabelId label : leaves[leaf].serverInternalLabels)
      groups.join(leaf, firstWith.try_emplace(label, leaf).first->second);
  llvm::DenseMap<unsigned, RestRule::StatusClause> servers;
  for (uint32_t leaf = 0; leaf < leaves.size(); ++leaf)
    if (!leaves[leaf].serverInternalLabels.empty())
      servers[groups.findLeader(leaf)].emplace_back(leaf, RestRule::OffersExternalAction);
  for (RestRule::StatusClause &server : llvm::make_second_range(servers))
    llvm::erase_if(server,
                   [&](auto member) { return !llvm::is_contained(leaves[member.first].offersExternalAction, true); });
  return servers;
}

RestRule::RestRule(llvm::ArrayRef<RestProfile> leaves) : mayHaveValidEndState(!leaves.empty()) {
  llvm::DenseMap<LabelId, StatusClause> endingWith;
  for (auto [number, leaf] : llvm::enumerate(leaves)) {
    hasIdleLeaf |= leaf.hasIdle;
    unsigned marks = (leaf.hasEnd ? AtEnd : 0) | (leaf.hasIdle ? Idle : 0);
    allowedStatusesOfLeaf.push_back(marks != 0 ? marks : Busy | OffersExternalAction);
    offersExternalAction.push_back(leaf.offersExternalAction);
    if (!leaf.hasEnd || !leaf.endIsTermination)
      continue;
    endingLeaves.emplace_back(number, AtEnd);
    for (LabelId label : leaf.labels)
      endingWith[label].push_back(endingLeaves.back());
  }
  for (const RestProfile &leaf : leaves) {
    if (leaf.hasEnd && leaf.endIsTermination)
      continue;
    for (LabelId label : leaf.awaitedLabels) {
      if (!mayHaveValidEndState || llvm::binary_search(leaf.serverInternalLabels, label))
        continue;
      if (leaf.hasIdle)
        idleLeavesCanEnd &= !endingWith[label].empty();
      else
        addClause(endingWith[label]);
    }
    if (!leaf.hasIdle && leaf.awaitedLabels.empty())
      addClause(endingLeaves);
    mayHaveValidEndState &= leaf.hasIdle || !leaf.needsIdleState;
  }
  for (const auto &[leader, server] : clausesOfServers(leaves))
    addClause(server);
}

void RestRule::addClause(const StatusClause &clause) {
  if (clause.empty())
    mayHaveValidEndState = false;
  else if (clause.size() == 1)
    allowedStatusesOfLeaf[clause.front().first] &= clause.front().second;
  else if (llvm::none_of(clause, [&](auto member) { return allowedStatuses(member.first) == member.second; }))
    multiLeafClauses.insert(clause);
}

bool RestRule::mayRest(llvm::function_ref<LeafStatus(size_t)> standingOf) const {
  if (!mayHaveValidEndState)
    return false;
  for (size_t leaf = 0; leaf < allowedStatusesOfLeaf.size(); ++leaf)
    if (!(allowedStatuses(leaf) & standingOf(leaf)))
      return false;
  return llvm::all_of(multiLeafClauses, [&](const StatusClause &clause) {
    return llvm::any_of(clause, [&](auto member) { return standingOf(member.first) == member.second; });
  });
}

bool RestRule::isEnd(llvm::function_ref<LeafStatus(size_t)> standingOf) const {
  return canEnd() && llvm::all_of(endingLeaves, [&](auto member) { return standingOf(member.first) == AtEnd; }) &&
         mayRest(standingOf);
}

} // namespace tenon
