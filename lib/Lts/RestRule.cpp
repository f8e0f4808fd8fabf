//===- RestRule.cpp - Where a network may stand still ---------------------===//

#include "RestRule.h"

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLExtras.h"

namespace tenon::detail {

RestRule::RestRule(const Network &network)
    : net(network), possible(!network.components.empty()), mustEnd(network.components.size()) {
  Cover ending, dependent;
  for (uint32_t c = 0; c < net.components.size(); ++c) {
    someIdle |= lts(c).hasIdle();
    mustEnd[c] = lts(c).end() && !lts(c).hasIdle();
    if (lts(c).end() && !(net.ltsaEndRule && lts(c).end() == Lts::initial()))
      ending.push_back(c);
    else if (!lts(c).hasIdle())
      dependent.push_back(c);
  }
  if (dependent.empty())
    return;
  llvm::DenseMap<LabelId, Cover> endingWith;
  for (uint32_t c : ending)
    for (LabelId label : lts(c).alphabet().labels())
      endingWith[label].push_back(c);
  for (uint32_t c : dependent) {
    if (lts(c).alphabet().empty())
      require(ending);
    for (Action a = 1; possible && a <= lts(c).alphabet().size(); ++a)
      require(endingWith[lts(c).alphabet().label(a)]);
  }
}

void RestRule::require(const Cover &cover) {
  if (cover.empty())
    possible = false;
  else if (cover.size() == 1)
    mustEnd[cover.front()] = true;
  else if (llvm::none_of(cover, [&](uint32_t c) -> bool { return mustEnd[c]; }))
    openCovers.insert(cover);
}

} // namespace tenon::detail
