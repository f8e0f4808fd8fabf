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
  profile.labels = profile.awaited = lts.alphabet().labels();
  return profile;
}

/// Groups the leaves that share RestProfile::serverInternalLabels into servers, and returns for each server the clause that one of its leaves offers an action to the outside. Otherwise its leaves only wait for each other, which is a deadlock.
static llvm::DenseMap<unsigned, RestRule::Cover> serversOf(llvm::ArrayRef<RestProfile> leaves) {
  llvm::IntEqClasses groups(leaves.size());
  llvm::DenseMap<LabelId, uint32_t> firstWith;
  for (uint32_t leaf = 0; leaf < leaves.size(); ++leaf)
    for (LabelId label : leaves[leaf].inner)
      groups.join(leaf, firstWith.try_emplace(label, leaf).first->second);
  llvm::DenseMap<unsigned, RestRule::Cover> servers;
  for (uint32_t leaf = 0; leaf < leaves.size(); ++leaf)
    if (!leaves[leaf].inner.empty())
      servers[groups.findLeader(leaf)].emplace_back(leaf, RestRule::Serving);
  for (RestRule::Cover &server : llvm::make_second_range(servers))
    llvm::erase_if(server, [&](auto member) { return !llvm::is_contained(leaves[member.first].offersOutside, true); });
  return servers;
}

RestRule::RestRule(llvm::ArrayRef<RestProfile> leaves) : canRestAtAll(!leaves.empty()) {
  llvm::DenseMap<LabelId, Cover> endingWith;
  for (auto [number, leaf] : llvm::enumerate(leaves)) {
    hasIdleLeaf |= leaf.hasIdle;
    unsigned marks = (leaf.hasEnd ? AtEnd : 0) | (leaf.hasIdle ? Idle : 0);
    allowedStandings.push_back(marks != 0 ? marks : Busy | Serving);
    offersOutside.push_back(leaf.offersOutside);
    if (!leaf.hasEnd || !leaf.endCounts)
      continue;
    endingLeaves.emplace_back(number, AtEnd);
    for (LabelId label : leaf.labels)
      endingWith[label].push_back(endingLeaves.back());
  }
  for (const RestProfile &leaf : leaves) {
    if (leaf.hasEnd && leaf.endCounts)
      continue;
    for (LabelId label : leaf.awaited) {
      if (!canRestAtAll || llvm::binary_search(leaf.inner, label))
        continue;
      if (leaf.hasIdle)
        idleLeavesCanEnd &= !endingWith[label].empty();
      else
        require(endingWith[label]);
    }
    if (!leaf.hasIdle && leaf.awaited.empty())
      require(endingLeaves);
    canRestAtAll &= leaf.hasIdle || !leaf.needsIdleState;
  }
  for (const auto &[leader, server] : serversOf(leaves))
    require(server);
}

void RestRule::require(const Cover &cover) {
  if (cover.empty())
    canRestAtAll = false;
  else if (cover.size() == 1)
    allowedStandings[cover.front().first] &= cover.front().second;
  else if (llvm::none_of(cover, [&](auto member) { return allowed(member.first) == member.second; }))
    remainingCovers.insert(cover);
}

bool RestRule::mayRest(llvm::function_ref<Standing(size_t)> standingOf) const {
  if (!canRestAtAll)
    return false;
  for (size_t leaf = 0; leaf < allowedStandings.size(); ++leaf)
    if (!(allowed(leaf) & standingOf(leaf)))
      return false;
  return llvm::all_of(remainingCovers, [&](const Cover &cover) {
    return llvm::any_of(cover, [&](auto member) { return standingOf(member.first) == member.second; });
  });
}

bool RestRule::isEnd(llvm::function_ref<Standing(size_t)> standingOf) const {
  return canEnd() && llvm::all_of(endingLeaves, [&](auto member) { return standingOf(member.first) == AtEnd; }) &&
         mayRest(standingOf);
}

} // namespace tenon
