//===- OrderEdits.cpp - Edits that reorder synchronization ----------------===//

#include "Proposals.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::seq::sync {

/// Returns true if a loop assigns a variable that its condition tests, as with `i++`.
static bool updatesOwnCondition(const StatementNode &loop) {
  return haveCommonName(loop.assignedNames, namesIn(loop.syntax->expr));
}

/// Returns true if a repair may move this statement: a synchronization call, an atomic access (which may publish nearby
/// writes), or a loop whose only synchronization is to start threads, join them or initialize locks.
static bool isMovable(const StatementNode &node) {
  if (node.isLoop())
    return node.syncRoles == JoinsThread || node.syncRoles == CreatesThread || node.syncRoles == InitializesSyncObject;
  return node.isSyncCall(~EndsThread) || (node.kind == StmtSyntaxKind::Expression && node.syncRoles == IsAtomic &&
                                          !(node.effects & (CallsUserCode | Asserts)));
}

/// Returns true if `moved` can be swapped with `other` without changing what the thread computes or serializing other
/// threads.
static bool mayMovePast(const StatementNode &moved, const StatementNode &other) {
  if (other.isJump() || other.kind == StmtSyntaxKind::Label || other.kind == StmtSyntaxKind::Case)
    return false;
  if ((moved.syncRoles & JoinsThread && other.syncRoles & CreatesThread) ||
      (moved.syncRoles & CreatesThread && other.syncRoles & JoinsThread))
    return false;
  if (moved.isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore) &&
      other.isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore, moved.syncOperation.objectKey))
    return false;
  if (moved.syncRoles == IsAtomic)
    return !haveCommonName(moved.mentionedNames, other.mentionedNames) &&
           !haveCommonName(moved.mentionedNames, other.assignedNames) && !(other.effects & Asserts);
  Names used = moved.mentionedNames, set = moved.assignedNames;
  // Two `for` loops may share a counter, since each initializes it.
  if (moved.kind == StmtSyntaxKind::For && other.kind == StmtSyntaxKind::For)
    for (StringRef counter : namesIn(moved.syntax->step)) {
      used.erase(counter);
      set.erase(counter);
    }
  return !haveCommonName(used, other.assignedNames) && !haveCommonName(set, other.mentionedNames);
}

/// Returns the heuristic cost of moving `moved` past `other`. It is positive if `other` then no longer runs in parallel
/// with a thread, or no longer under a lock.
static unsigned priceOfMovingPast(const Proposer &proposer, const StatementNode &moved, const StatementNode &other,
                                  bool isForward) {
  bool works = other.effects & WritesMemory || other.syncRoles & ~(JoinsThread | InitializesSyncObject);
  // If a racing read is in a polling loop, its thread must run in parallel with the writer, so serializing them is
  // costly.
  bool isPolled = any_of(proposer.raceSites, [](const SymptomSite &site) {
    return any_of(site.callStack,
                  [](const StatementNode *node) {
                    return node->kind == StmtSyntaxKind::While || node->kind == StmtSyntaxKind::DoWhile;
                  }) &&
           !site.symptom->isWrite;
  });
  if (isPolled && moved.syncRoles == (isForward ? CreatesThread : JoinsThread))
    return price::LastResort;
  if (moved.syncRoles == JoinsThread && !isForward && works)
    return price::LastResort;
  if (moved.syncRoles == CreatesThread && isForward && works) {
    auto writesElsewhere = [&](const SymptomSite &site) {
      return site.symptom->isWrite && site.callStack.back()->function != other.function;
    };
    return other.syncRoles & ~InitializesSyncObject || any_of(proposer.raceSites, writesElsewhere) ? price::LastResort
                                                                                                   : 0;
  }
  return moved.isSyncCall(isForward ? Locks : Unlocks) && other.effects & UsesMemory && !other.syncRoles
             ? price::WiderCriticalSection
             : 0;
}

static void proposeMovingStatements(Proposer &proposer, const StatementNode &first, const StatementNode &last,
                                    bool isForward) {
  unsigned total = price::ReuseForSamePurpose, passed = 0;
  auto addProposal = [&](const StatementNode &other) {
    Rewriter rewriter(proposer.outline);
    for (const StatementNode *moved = &first; moved != last.next; moved = moved->next) {
      rewriter.remove(*moved);
      if (isForward)
        rewriter.insertAfter(other, rewriter.codeOf(*moved));
      else
        rewriter.insertBefore(other, rewriter.codeOf(*moved));
    }
    std::string what = &first == &last ? quote(first.text) : "the joins";
    proposer.addProposal(rewriter, total + passed / 2,
                         "move " + what + (isForward ? " behind " : " before ") + quote(other.text), first);
  };
  auto beyond = [&](const StatementNode *node) { return isForward ? node->next : node->previous; };
  const StatementNode *other = beyond(isForward ? &last : &first);
  for (;
       other && passed < tuning::MaxMoveTargetsPerStatement && mayMovePast(first, *other) && mayMovePast(last, *other);
       other = beyond(other)) {
    // Stop before the move would leave a critical section empty.
    if (first.isSyncCall(isForward ? AcquiresLockOrSemaphore : ReleasesLockOrSemaphore) && beyond(other) &&
        beyond(other)->isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore, first.syncOperation.objectKey))
      return;
    total += priceOfMovingPast(proposer, first, *other, isForward);
    if (other->syncRoles || proposer.containsAnySite(proposer.raceSites, *other) ||
        proposer.containsAnySite(proposer.safetyViolationSites, *other) ||
        (first.syncRoles == JoinsThread && other->effects & UsesMemory)) {
      addProposal(*other);
      ++passed;
    }
  }
  const StatementNode *outer = first.parent->parent;
  // Do not hoist a `sem_wait` out of a loop that waits there for its next job, since the loop would then spin.
  bool pacesLoop = outer && outer->isLoop() && !updatesOwnCondition(*outer) && first.isSyncCall(WaitsOnSemaphore) &&
                   !releaserOf(first);
  if (!other && outer && !pacesLoop &&
      first.isSyncCall(AcquiresLockOrSemaphore | ReleasesLockOrSemaphore | SignalsOrBroadcasts) &&
      first.parent->children.size() > 1 && first.parent->kind == StmtSyntaxKind::Block)
    addProposal(*outer);
}

static void orderByAddress(const StatementNode &first, const StatementNode &second, Rewriter &rewriter) {
  auto numberOf = [](StringRef pointer) {
    bool isSum = pointer.find_first_of("+?") != StringRef::npos && !pointer.starts_with("&");
    return "(uintptr_t)" + (isSum ? "(" + pointer.str() + ")" : pointer.str());
  };
  auto both = [&](const StatementNode &a, const StatementNode &b) {
    return rewriter.indented(rewriter.codeOf(a) + "\n" + rewriter.codeOf(b), first);
  };
  rewriter.insertInclude(*first.function, "stdint.h");
  rewriter.replace(first, "if (" + numberOf(first.syncOperation.objectArgumentText) + " < " +
                              numberOf(second.syncOperation.objectArgumentText) + ") {\n" + both(first, second) +
                              "\n} else {\n" + both(second, first) + "\n}");
  rewriter.remove(second);
}

static void proposeLockOrderings(Proposer &proposer, const StatementNode &first) {
  for (const StatementNode *second = first.next;
       second && !second->isSyncCall(ReleasesLockOrSemaphore, first.syncOperation.objectKey); second = second->next) {
    if (!second->isSyncCall(AcquiresLockOrSemaphore) || !proposer.containsAnySite(proposer.deadlockSites, *second) ||
        !all_of(StatementRange{&first, second->previous}.statementsAndDescendants(),
                [&](const StatementNode *node) { return mayMovePast(*second, *node); }))
      continue;
    std::string both = quote(first.syncOperation.callText) + " and " + quote(second->syncOperation.callText);
    if (!(StatementRange{&first, second}.effects() & WritesMemory)) {
      Rewriter exchange(proposer.outline);
      exchange.replace(first, exchange.codeOf(*second));
      exchange.replace(*second, exchange.codeOf(first));
      proposer.addProposal(exchange, price::ObviousOmission, "exchange " + both, first);
    }
    // Ordering the locks by address costs more if they are fixed globals, since that is needed only to agree with other
    // code that does so.
    bool isComputed = any_of(proposer.outline.program.variables, [&](const Variable &variable) {
      return encloses(textAt(first.function->range), textAt(variable.range)) &&
             first.mentionedNames.contains(variable.name);
    });
    if (first.syncOperation.objectArgumentText.empty() || second->syncOperation.objectArgumentText.empty() ||
        first.syncOperation.libraryFunction != second->syncOperation.libraryFunction)
      continue;
    Rewriter sorting(proposer.outline);
    orderByAddress(first, *second, sorting);
    proposer.addProposal(sorting, price::ReuseForSamePurpose + (isComputed ? 0 : price::WiderCriticalSection),
                         "do " + both + " in the order of the addresses", first);
  }
}

/// Proposes releasing a held lock around a statement that waits.
static void proposeUnlockAroundWait(Proposer &proposer, const StatementNode &waiting) {
  for (const Lock &lock : proposer.locks.programLocks) {
    if (!acquirerOf(waiting, lock.objectKey) || waiting.isSyncCall(AcquiresLockOrSemaphore, lock.objectKey) ||
        waiting.isSyncCall(WaitsOnCondition) || waiting.isJump())
      continue;
    Rewriter rewriter(proposer.outline);
    rewriter.insertBefore(waiting, lock.releaseCode);
    rewriter.insertAfter(waiting, lock.acquireCode);
    proposer.addProposal(rewriter, price::LastResort, "release " + lock.name + " during " + quote(waiting.text),
                         waiting);
  }
}

void proposeReorderings(Proposer &proposer) {
  // Visit later statements first, since the earlier code is taken to define the lock order.
  for (const StatementNode *node : reverse(proposer.editableStatements))
    if (node->isSyncCall(AcquiresLockOrSemaphore))
      proposeLockOrderings(proposer, *node);
  for (const StatementNode *node : proposer.editableStatements) {
    if (node->children.empty() && proposer.containsAnySite(proposer.deadlockSites, *node))
      proposeUnlockAroundWait(proposer, *node);
    if (!isMovable(*node))
      continue;
    const StatementNode *last = node;
    while (last->isSyncCall(JoinsThread) && last->next && last->next->isSyncCall(JoinsThread))
      last = last->next;
    for (bool isForward : {false, true}) {
      proposeMovingStatements(proposer, *node, *node, isForward);
      if (last != node)
        proposeMovingStatements(proposer, *node, *last, isForward);
    }
  }
}

} // namespace tenon::seq::sync
