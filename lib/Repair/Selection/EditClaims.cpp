//===- EditClaims.cpp - Classifying edits by kind of repair ---------------===//

#include "EditClaims.h"

#include "tenon/Lower/Processes/Participants.h"
#include "tenon/Repair/Edits/Synchronization.h"
#include "tenon/Repair/Selection/Behavior.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon {

/// If a process behaves like a lock, adds its actions to `locks` and returns true. That requires each action to be
/// synchronized with another process, and to either leave or enter the initial state.
static bool addProcessLock(const Lts &lts, const StringSet<> &jointActions, LockOperations &locks) {
  auto wordOf = [&](const Transition &step) {
    return lastWordOf(lts.alphabet().table()->path(lts.alphabet().label(step.action)));
  };
  if (lts.hasTau() || lts.hasError() || lts.deadlockCount() > 0 || lts.end())
    return false;
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &step : lts.successors(state))
      if (!jointActions.contains(wordOf(step)) || (state == Lts::initial()) == (step.target == Lts::initial()))
        return false;
  for (StateId state = 0; state < lts.stateCount(); ++state)
    for (const Transition &step : lts.successors(state)) {
      locks.allOperations.insert(wordOf(step));
      if (state == Lts::initial())
        locks.acquires.insert(wordOf(step));
    }
  return true;
}

StringSet<> actionsOfProcessLocks(StringRef system, const StringSet<> &jointActions, Lowering &lowering) {
  LockOperations locks;
  for (const Participant &who : participantsOf(system, lowering))
    if (LtsRef lts = lowering.theModel().findProcess(who.leaf.definition) ? lowering.process(who.leaf).value_or(nullptr)
                                                                          : nullptr;
        lts && lts->stateCount() == 2)
      addProcessLock(*lts, jointActions, locks);
  return std::move(locks.allOperations);
}

static bool areAllAmong(ArrayRef<std::string> actions, const StringSet<> &words) {
  return !actions.empty() && all_of(actions, [&](const std::string &action) { return words.contains(action); });
}

/// Decides which kind of repair an edit is (ModelEdit::claimedKind). If the failure is a race, each thread is correct
/// in isolation, so every edit except a synchronization is only a guess.
static void assignClaim(ModelEdit &edit, const ActionFacts &facts, const LockOperations &locks) {
  if (edit.claimedKind == RepairKind::Synchronization)
    return;
  if (!edit.condition.empty()) {
    bool holdsUpOthers = edit.kind == EditKind::UnusualRestriction;
    edit.claimedKind = facts.failureNeedsPreemption || holdsUpOthers ? RepairKind::Guess : RepairKind::Condition;
    return;
  }
  bool exchanges = edit.kind == EditKind::SwapSteps || edit.kind == EditKind::BreakSymmetry;
  // The same shared action on two objects, as in `mutex.down` and `empty.down`, may acquire a counting semaphore.
  bool isSameAction = all_equal(edit.actionNames) && areAllAmong(edit.actionNames, facts.jointActions) &&
                      !areAllAmong(edit.actionNames, locks.allOperations) &&
                      !areAllAmong(edit.actionNames, facts.operationCalls) && edit.typoEvidence.empty();
  if (exchanges && (isSameAction || areAllAmong(edit.actionNames, locks.acquires))) {
    edit.claimedKind = RepairKind::Synchronization;
    return;
  }
  if (edit.kind == EditKind::InsertStep && areAllAmong(edit.actionNames, facts.unpartneredActions)) {
    edit.kind = EditKind::InsertMissingStep;
    edit.claimedKind = RepairKind::Slip;
    edit.typoEvidence = formatv("a partner has been doing `{0}` alone", edit.actionNames.front());
  }
  // Only an edit of plain actions can count as a typo fix (a slip). An edit of a call or a store is a guess.
  auto doesWork = [&](const std::string &action) { return action.empty() || facts.operationCalls.contains(action); };
  if (facts.failureNeedsPreemption || any_of(edit.actionNames, doesWork))
    edit.claimedKind = RepairKind::Guess;
}

void assignClaims(std::vector<ModelEdit> &edits, const EditContext &words, const ActionFacts &facts, StringRef system,
                  Lowering &lowering) {
  LockOperations locks = lockOperationsOf(words);
  StringSet<> seen, processLocks;
  for (const Participant &who : participantsOf(system, lowering))
    if (lowering.theModel().findProcess(who.leaf.definition) && seen.insert(who.leaf.definition).second)
      if (LtsRef lts = lowering.process(who.leaf).value_or(nullptr);
          lts && addProcessLock(*lts, facts.jointActions, locks))
        processLocks.insert(who.leaf.definition);
  const LockOperations none; // Used for edits of a lock process, which acquires no locks itself.
  for (ModelEdit &edit : edits)
    assignClaim(edit, facts, processLocks.contains(edit.definition) ? none : locks);
  erase_if(edits, [](const ModelEdit &edit) {
    return edit.kind == EditKind::BreakSymmetry && edit.claimedKind != RepairKind::Synchronization;
  });
}

} // namespace tenon
