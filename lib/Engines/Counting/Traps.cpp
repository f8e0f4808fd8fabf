//===- Traps.cpp - Traps: sets of state classes that never empty ----------===//

#include "Traps.h"

using namespace llvm;

namespace tenon::counting {

TrapFinder::TrapFinder(const QuotientNet &net, WorkMeter &meter)
    : net(net), meter(meter), incomingMoves(net.stateClasses.size()), exitCounts(net.participants.size()),
      isClassRemoved(net.stateClasses.size()), initialClassCount(net.components.size()) {
  for (uint32_t participant = 0; participant < net.participants.size(); ++participant)
    for (auto [source, target] : net.participants[participant].moves)
      incomingMoves[target].push_back({participant, source});
  for (const std::vector<uint32_t> &participants : net.participantsOfRule)
    nonExitingCounts.push_back(participants.size());
}

void TrapFinder::removeFromCandidate(StateClassId stateClass) {
  if (isClassRemoved[stateClass])
    return;
  isClassRemoved[stateClass] = true;
  removedClasses.push_back(stateClass);
  initialClassCount -= isInitial(stateClass);
}

void TrapFinder::removeSourcesOfExits(uint32_t rule) {
  for (uint32_t participant : net.participantsOfRule[rule]) {
    meter.count(15 * net.participants[participant].moves.size());
    for (auto [source, target] : net.participants[participant].moves)
      if (isClassRemoved[target])
        removeFromCandidate(source);
  }
}

/// Removes state classes from the candidate set until it is the greatest trap within it. Returns false if there is
/// none.
bool TrapFinder::shrinkToTrap() {
  for (; processedRemovalCount < removedClasses.size() && initialClassCount != 0; ++processedRemovalCount) {
    StateClassId stateClass = removedClasses[processedRemovalCount];
    if (isClassNeeded[stateClass])
      return false;
    meter.count(20 + 10 * incomingMoves[stateClass].size());
    for (auto [participant, source] : incomingMoves[stateClass]) {
      uint32_t rule = net.participants[participant].rule;
      if (exitCounts[participant]++ == 0 && --nonExitingCounts[rule] == 0)
        removeSourcesOfExits(rule);
      else if (nonExitingCounts[rule] == 0)
        removeFromCandidate(source);
    }
  }
  return initialClassCount != 0;
}

/// Puts all removed state classes back into the candidate trap, except the first `count`.
void TrapFinder::undoRemovals(size_t count) {
  for (; processedRemovalCount > count; --processedRemovalCount)
    for (IncomingMove arrival : incomingMoves[removedClasses[processedRemovalCount - 1]])
      if (--exitCounts[arrival.participant] == 0)
        ++nonExitingCounts[net.participants[arrival.participant].rule];
  for (; removedClasses.size() > count; removedClasses.pop_back()) {
    isClassRemoved[removedClasses.back()] = false;
    initialClassCount += isInitial(removedClasses.back());
  }
}

std::vector<StateClassId> TrapFinder::findTrapAvoiding(ArrayRef<StateClassId> occupied) {
  undoRemovals(0);
  isClassNeeded.assign(net.stateClasses.size(), false);
  for (StateClassId stateClass : occupied)
    removeFromCandidate(stateClass);
  if (!shrinkToTrap())
    return {};
  // Minimize the trap, because a smaller one excludes more solutions.
  for (StateClassId stateClass = 0; stateClass < net.stateClasses.size() && meter.spend(10); ++stateClass) {
    size_t before = removedClasses.size();
    removeFromCandidate(stateClass);
    if (!shrinkToTrap()) {
      undoRemovals(before);
      isClassNeeded[stateClass] = true;
    }
  }
  std::vector<StateClassId> trap;
  for (StateClassId stateClass = 0; stateClass < net.stateClasses.size(); ++stateClass)
    if (!isClassRemoved[stateClass])
      trap.push_back(stateClass);
  return trap;
}

} // namespace tenon::counting
