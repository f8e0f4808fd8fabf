//===- Subsets.cpp - The subset construction ------------------------------===//

#include "tenon/Core/Lts/Subsets.h"

#include <algorithm>

namespace tenon {

Subsets::Subsets(const Lts &lts, OnError onError, llvm::BitVector silentActions)
    : lts(lts), onError(onError), silentActionFlags(std::move(silentActions)),
      status(lts.stateCount(), Status::NotMember) {
  silentActionFlags.resize(silentActionFlags.find_last() + 1);
}

void Subsets::excludeStates(const llvm::BitVector &states) {
  for (unsigned state : states.set_bits())
    status[state] = Status::Excluded;
}

void Subsets::treatAsError(const llvm::BitVector &states) {
  for (unsigned state : states.set_bits())
    status[state] = Status::Error;
}

void Subsets::beginSet() {
  members.clear();
  reachesError = false;
  latestClosureCost = {};
}

inline void Subsets::add(StateId state) {
  Status known = state == ErrorState ? Status::Error : status[state];
  if (known == Status::NotMember) {
    status[state] = Status::Member;
    members.push_back(state);
  } else if (known == Status::Error) {
    reachesError = true;
  }
}

void Subsets::followSilentSteps() {
  const Action visibleFrom = silentActionFlags.size();
  size_t followed = 0;
  for (size_t next = 0; next != members.size();)
    for (const Transition &t : lts.successors(members[next++])) {
      if (t.action >= visibleFrom)
        break;
      if (silentActionFlags[t.action]) {
        followed += t.target != ErrorState;
        add(t.target);
      }
    }
  latestClosureCost = {members, followed};
}

Subsets::Id Subsets::endSet() {
  if (!collapsesToError())
    followSilentSteps();
  for (StateId state : members)
    status[state] = Status::NotMember;
  if (collapsesToError())
    return ErrorState;
  std::sort(members.begin(), members.end());
  if (reachesError && onError == OnError::Keep) {
    members.push_back(ErrorState);
    latestClosureCost.states = llvm::ArrayRef(members).drop_back(); // push_back() may have reallocated `members`.
  }
  return sets.intern(members);
}

Subsets::Id Subsets::closureOf(llvm::ArrayRef<StateId> states) {
  beginSet();
  for (StateId state : states)
    add(state);
  return endSet();
}

Subsets::Id Subsets::successorSet(Id set, Action action) {
  beginSet();
  for (StateId state : statesOf(set)) {
    for (const Transition &t : lts.successors(state, action))
      add(t.target);
    if (collapsesToError())
      break;
  }
  return endSet();
}

llvm::ArrayRef<Subsets::Move> Subsets::movesOf(Id set) {
  steps.clear();
  for (StateId state : statesOf(set))
    for (const Transition &t : lts.successors(state))
      if (!isSilent(t.action) || (t.target == ErrorState && onError == OnError::Drop))
        steps.push_back(uint64_t(t.action) << 32 | t.target);
  if (sets[set].size() > 1) // The transitions of a single state are already sorted.
    std::sort(steps.begin(), steps.end());

  targets.resize(steps.size());
  moves.clear();
  for (size_t begin = 0, end = 0; begin < steps.size(); begin = end) {
    auto action = static_cast<Action>(steps[begin] >> 32);
    for (; end < steps.size() && steps[end] >> 32 == action; ++end)
      targets[end] = static_cast<StateId>(steps[end]);
    moves.push_back({action, llvm::ArrayRef(targets).slice(begin, end - begin)});
  }
  return moves;
}

} // namespace tenon
