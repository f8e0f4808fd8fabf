//===- SleeperSubsumption.cpp - Subsuming states with fewer sleepers ------===//

#include "SleeperSubsumption.h"

using namespace llvm;

namespace tenon::seq::threads {

void SleeperSubsumption::clear() {
  members.clear();
  replacements.clear();
}

uint32_t SleeperSubsumption::add(uint32_t node, Word state, uint64_t key) {
  constexpr size_t MostMembers = 16;
  // Drop one bit, because DenseMap reserves the two largest keys.
  SmallVector<Member, 2> &alike = members[key >> 1];
  for (Member member : alike)
    if (machine.hasMoreSleepers(member.state, state))
      return member.node;
  replacements.resize(node + 1, None);
  erase_if(alike, [&](Member member) {
    bool isReplaced = machine.hasMoreSleepers(state, member.state);
    if (isReplaced)
      replacements[member.node] = node;
    return isReplaced;
  });
  if (alike.size() == MostMembers)
    alike.erase(alike.begin());
  alike.push_back({node, state});
  return node;
}

} // namespace tenon::seq::threads
