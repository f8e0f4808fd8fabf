//===- SleeperSubsumption.cpp - Subsuming states with fewer sleepers ------===//

#include "SleeperSubsumption.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::threads {

void SleeperSubsumption::clear() {
  maximalStatesByKey.clear();
  subsumerOfNode.clear();
}

uint32_t SleeperSubsumption::addOrFindSubsumer(uint32_t node, Word state, uint64_t key) {
  // Drop one bit, because DenseMap reserves the two largest keys.
  SmallVector<MaximalState, 2> &alike = maximalStatesByKey[key >> 1];
  for (MaximalState member : alike)
    if (machine.hasMoreSleepers(member.state, state))
      return member.node;
  subsumerOfNode.resize(node + 1, None);
  erase_if(alike, [&](MaximalState member) {
    bool isReplaced = machine.hasMoreSleepers(state, member.state);
    if (isReplaced)
      subsumerOfNode[member.node] = node;
    return isReplaced;
  });
  if (alike.size() == tuning::MaxSleeperStatesPerKey)
    alike.erase(alike.begin());
  alike.push_back({node, state});
  return node;
}

} // namespace tenon::seq::threads
