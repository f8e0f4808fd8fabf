//===- CounterpartEdits.cpp - Unmatched unlocks, signals and joins --------===//

#include "Proposals.h"

using namespace llvm;

namespace tenon::seq::sync {

/// Proposes releasing a lock on each exit from its critical section that does not release it.
static void proposeMissingUnlocks(Proposer &proposer, const StatementNode &acquirer) {
  std::optional<Lock> lock = proposer.locks.lockOf(acquirer);
  if (!lock || acquirer.parent->kind != StmtSyntaxKind::Block)
    return;
  auto addProposal = [&](const StatementNode &last, unsigned total) {
    Rewriter rewriter(proposer.outline);
    StatementRange section{&acquirer, &last};
    for (const StatementNode *node : section.statementsAndDescendants())
      if (section.isExitedBy(*node) && acquirerOf(*node, lock->objectKey))
        releaseBefore(*node, lock->releaseCode, rewriter);
    if (!last.isJump() && !last.isSyncCall(ReleasesLockOrSemaphore, lock->objectKey))
      rewriter.insertAfter(last, lock->releaseCode);
    bool endsEarly = last.next && !last.isJump() && !last.isSyncCall(ReleasesLockOrSemaphore, lock->objectKey) &&
                     !last.next->isJump();
    std::string where = endsEarly ? " before " + quote(last.next->text) : " on every way out";
    proposer.addProposal(rewriter, total, "release " + lock->name + where, acquirer);
  };
  if (const StatementNode *releaser = releaserOf(acquirer))
    return addProposal(*releaser, price::ObviousOmission);
  // Propose nothing more if another function releases the lock without taking it, since that may be intended.
  if (any_of(proposer.editableStatements, [&](const StatementNode *node) {
        return node->isSyncCall(ReleasesLockOrSemaphore, lock->objectKey) && node->function != acquirer.function &&
               !acquirerOf(*node, lock->objectKey);
      }))
    return;
  unsigned total = acquirer.isSyncCall(Locks) ? price::ObviousOmission : price::ReuseForSamePurpose;
  for (const StatementNode *last = &acquirer; last; last = last->next) {
    bool isEnd = !last->next || last->isJump() || last->next->isSyncCall(AcquiresLockOrSemaphore, lock->objectKey);
    // Also try to release the lock before a statement that blocks or fails, since that statement may need it to be
    // free, as `pthread_mutex_destroy` does.
    if (isEnd || last->next->syncRoles & (AcquiresLockOrSemaphore | WaitsForOthers) ||
        proposer.containsAnySite(proposer.safetyViolationSites, *last->next))
      addProposal(*last, total + !isEnd);
    if (isEnd && last->next && last->next->isSyncCall(Locks)) {
      Rewriter rewriter(proposer.outline);
      rewriter.replace(*last->next, lock->releaseCode);
      proposer.addProposal(rewriter, total, "release " + lock->name + " instead of taking it again", acquirer);
    }
    if (isEnd)
      return;
  }
}

/// Proposes the missing acquisition for an unlock without a lock, or for a semaphore post that nobody waits for.
static void proposeMissingAcquire(Proposer &proposer, const StatementNode &releaser) {
  const SyncOperation &giving = releaser.syncOperation;
  auto known = std::ranges::find(proposer.locks.programLocks, giving.objectKey, &Lock::objectKey);
  std::string acquireCode;
  if (known != proposer.locks.programLocks.end())
    acquireCode = known->acquireCode;
  else if (!giving.objectArgumentText.empty())
    acquireCode = proposer.locks.callInProgramStyle(
        releaser.isSyncCall(PostsSemaphore) ? "sem_wait" : giving.libraryFunction.rsplit('_').first.str() + "_lock",
        giving.objectArgumentText);
  bool isTakenHere = false, isTaken = false, isGivenBack = false;
  for (const StatementNode &node : proposer.outline.nodes) {
    isTaken |= node.isSyncCall(AcquiresLockOrSemaphore, giving.objectKey);
    isTakenHere |= node.isSyncCall(AcquiresLockOrSemaphore, giving.objectKey) && node.function == releaser.function;
    isGivenBack |= node.isSyncCall(AcquiresLockOrSemaphore, giving.objectKey) && releaserOf(node);
  }
  // Add no wait if the semaphore is used to signal another thread and not as a lock, since a new wait would consume the
  // signal.
  if (releaser.isSyncCall(PostsSemaphore) && isTaken && !isGivenBack)
    return;
  if (acquireCode.empty() || isTakenHere ||
      (releaser.isSyncCall(Unlocks) && !proposer.containsAnySite(proposer.safetyViolationSites, releaser)))
    return;
  for (const StatementNode *node : proposer.editableStatements) {
    bool isWrong = proposer.containsAnySite(proposer.raceSites, *node) ||
                   proposer.containsAnySite(proposer.safetyViolationSites, *node);
    bool opensSection =
        node->parent == releaser.parent && node->text.begin() < releaser.text.begin() && node->effects & UsesMemory;
    bool awaitsPost = releaser.isSyncCall(PostsSemaphore) && !isTaken && node->function != releaser.function &&
                      (isWrong || node->isSyncCall(AcquiresLockOrSemaphore));
    if (!opensSection && !awaitsPost)
      continue;
    Rewriter rewriter(proposer.outline);
    rewriter.insertBefore(*node, acquireCode);
    proposer.addProposal(rewriter, isWrong ? price::ObviousOmission : price::ReuseForSamePurpose,
                         "add " + quote(acquireCode) + " before " + quote(node->text), *node);
  }
}

/// Proposes fixes for a thread that locks what it already holds, or unlocks what it does not hold.
static void proposeRemovingLockOrUnlock(Proposer &proposer, const StatementNode &node) {
  if (!proposer.containsAnySite(node.isSyncCall(Locks) ? proposer.deadlockSites : proposer.safetyViolationSites, node))
    return;
  if (node.isSyncCall(Unlocks) || acquirerOf(node, node.syncOperation.objectKey)) {
    Rewriter rewriter(proposer.outline);
    rewriter.remove(node);
    proposer.addProposal(rewriter, price::ReuseForSamePurpose + price::WiderCriticalSection,
                         "remove " + quote(node.text), node);
  }
  std::optional<Lock> lock = node.isSyncCall(Locks) ? proposer.locks.lockOf(node) : std::nullopt;
  if (!lock || !releaserOf(node))
    return;
  for (const SymptomSite &site : proposer.deadlockSites) {
    if (!is_contained(site.callStack, &node) || !site.holdsLock(*lock))
      continue;
    Rewriter inner(proposer.outline);
    for (const StatementNode *part : StatementRange{&node, releaserOf(node)}.statementsAndDescendants())
      if (part->isSyncCall(Locks | Unlocks, lock->objectKey))
        inner.remove(*part);
    proposer.addProposal(inner, price::ReuseForSamePurpose + 1, "do not take " + lock->name + " a second time", node);
  }
}

/// Returns the variables that the condition around a `pthread_cond_wait` depends on, including those in functions that
/// the condition calls. Names in the wait's own arguments are omitted.
static Names namesInWaitCondition(const StatementNode &wait, const CodeOutline &outline) {
  const StatementNode *test = wait.parent;
  while (test && test->kind == StmtSyntaxKind::Block)
    test = test->parent;
  if (!test)
    return {};
  // If the condition names no variable, as in `while (1)`, use the tests inside the loop.
  Names names = namesIn(test->syntax->expr);
  for (const StatementNode *part : names.empty() ? test->selfAndDescendants() : std::vector{test}) {
    if (part->children.empty())
      continue;
    names.merge(namesIn(part->syntax->expr));
    for (ExprId call : part->calls)
      if (const StatementNode *body = outline.bodyOf(outline.program.expr(call).callee))
        names.merge(outline.namesMentionedInCalls(*body));
  }
  std::erase_if(names, [&](StringRef name) { return wait.mentionedNames.contains(name); });
  return names;
}

static std::string signalOrBroadcastCode(const Proposer &proposer, const SyncOperation &other, bool wakesAll) {
  return proposer.locks.callInProgramStyle(
      other.libraryFunction.rsplit('_').first.str() + (wakesAll ? "_broadcast" : "_signal"), other.objectArgumentText);
}

static void proposeMissingSignals(Proposer &proposer, const StatementNode &wait) {
  Names awaited = namesInWaitCondition(wait, proposer.outline);
  for (const StatementNode *node : proposer.editableStatements)
    for (bool wakesAll : {false, true}) {
      std::string call = signalOrBroadcastCode(proposer, wait.syncOperation, wakesAll);
      Rewriter rewriter(proposer.outline);
      if (node->isSyncCall(wakesAll ? Broadcasts : Signals) &&
          node->syncOperation.objectKey != wait.syncOperation.objectKey) {
        rewriter.replaceText(node->syncOperation.callText, StringRef(call).drop_back().str());
        proposer.addProposal(rewriter, price::ReuseForSamePurpose,
                             "write " + quote(call) + " for " + quote(node->syncOperation.callText), *node);
      } else if (node->children.empty() && !node->isJump() && haveCommonName(node->assignedNames, awaited)) {
        rewriter.insertAfter(*node, call);
        proposer.addProposal(rewriter, price::ReuseForSamePurpose + 1,
                             "add " + quote(call) + " behind " + quote(node->text), *node);
      }
    }
}

static void proposeBroadcastForSignal(Proposer &proposer, const StatementNode &signal) {
  Rewriter one(proposer.outline), all(proposer.outline);
  std::string call = signalOrBroadcastCode(proposer, signal.syncOperation, /*wakesAll=*/true);
  call.pop_back();
  one.replaceText(signal.syncOperation.callText, call);
  proposer.addProposal(one, price::ObviousOmission, "wake all threads with " + quote(call), signal);
  for (const StatementNode *node : proposer.editableStatements)
    if (node->isSyncCall(Signals, signal.syncOperation.objectKey))
      all.replaceText(node->syncOperation.callText, call);
  proposer.addProposal(all, price::ReuseForSamePurpose, "always wake all threads with " + quote(call));
}

/// Proposes a `sem_post` for the semaphore that `wait` blocks on, at the end of each block and after each release in
/// the other functions.
static void proposeMissingPosts(Proposer &proposer, const StatementNode &wait) {
  std::optional<Lock> semaphore = proposer.locks.lockOf(wait);
  if (!semaphore)
    return;
  for (const StatementNode *node : proposer.editableStatements) {
    bool isLast = node->parent->kind == StmtSyntaxKind::Block && (!node->next || node->next->isJump());
    if (node->function == wait.function || node->isJump() || node->alwaysLeadsToFailure() ||
        !(isLast || node->isSyncCall(ReleasesLockOrSemaphore)))
      continue;
    Rewriter rewriter(proposer.outline);
    rewriter.insertAfter(*node, semaphore->releaseCode);
    proposer.addProposal(rewriter, price::ReuseForSamePurpose + 1,
                         "add " + quote(semaphore->releaseCode) + " behind " + quote(node->text), *node);
  }
}

/// Returns the code that joins the threads that a statement or its loop starts, or an empty string if the function
/// already joins them.
static std::string missingJoinCode(const Proposer &proposer, const StatementNode &start, const Rewriter &rewriter) {
  StringRef pointer = start.syncOperation.objectArgumentText;
  const StatementNode *loop = start.enclosingLoop();
  if (pointer.empty() || (loop && (loop->kind != StmtSyntaxKind::For || loop->enclosingLoop())))
    return "";
  std::string handle = pointer.starts_with("&") ? pointer.drop_front().str() : "*(" + pointer.str() + ")";
  for (const StatementNode *node : proposer.editableStatements)
    if (node->function == start.function && node->isSyncCall(JoinsThread) &&
        node->syncOperation.objectArgumentText == handle)
      return "";
  std::string call = start.syncOperation.libraryFunction.rsplit('_').first.str() + "_join(" + handle + ", NULL);";
  if (!loop)
    return call;
  StringRef head = textBetween(loop->text.begin(), loop->children.front()->text.begin());
  return head.rtrim().str() + "\n" + rewriter.indented(call, start);
}

/// Returns where to insert a join that must precede `node`: before the earliest of the directly preceding read-only
/// statements that may use the threads' results too, such as a `printf`.
static const StatementNode *firstReaderOfThreadResults(const StatementNode &node) {
  const StatementNode *first = &node;
  for (const StatementNode *at = node.previous;
       at && !(at->effects & WritesMemory) && !(at->syncRoles & (CreatesThread | WaitsForOthers)); at = at->previous)
    if (at->effects & CallsUserCode || haveCommonName(at->mentionedNames, node.mentionedNames))
      first = at;
  return first;
}

static void proposeMissingJoins(Proposer &proposer, const StatementNode &next) {
  Rewriter all(proposer.outline);
  unsigned total = next.effects & WritesMemory ? price::LastResort : price::ObviousOmission;
  for (const StatementNode *start : proposer.editableStatements) {
    if (!start->isSyncCall(CreatesThread) || start->function != next.function)
      continue;
    if (start->text.end() > next.text.begin() ||
        (start->enclosingLoop() && encloses(start->enclosingLoop()->text, next.text)))
      return;
    std::string code = missingJoinCode(proposer, *start, all);
    if (code.empty())
      continue;
    Rewriter one(proposer.outline);
    one.insertBefore(next, code);
    all.insertBefore(next, code);
    proposer.addProposal(
        one, total + 1,
        "join " + quote(start->syncOperation.objectArgumentText.ltrim('&')) + " before " + quote(next.text), next);
  }
  proposer.addProposal(all, total, "join what has been started before " + quote(next.text), next);
}

static void proposeExtraBarrierWaits(Proposer &proposer, const StatementNode &meeting) {
  for (const StatementNode *node : meeting.parent->children) {
    if (!proposer.containsAnySite(proposer.raceSites, *node))
      continue;
    Rewriter rewriter(proposer.outline);
    rewriter.insertAfter(*node, meeting.syncOperation.statementText());
    proposer.addProposal(rewriter, price::ReuseForSamePurpose,
                         "add " + quote(meeting.syncOperation.callText) + " behind " + quote(node->text), *node);
  }
}

void proposeMatchingOperations(Proposer &proposer) {
  for (const StatementNode &node : proposer.outline.nodes) {
    if (node.isSyncCall(WaitsOnCondition) && !node.syncOperation.objectArgumentText.empty() &&
        proposer.containsAnySite(proposer.deadlockSites, node))
      proposeMissingSignals(proposer, node);
    if (node.isSyncCall(WaitsOnSemaphore) && !releaserOf(node) &&
        proposer.containsAnySite(proposer.deadlockSites, node))
      proposeMissingPosts(proposer, node);
  }
  for (const StatementNode *node : proposer.editableStatements) {
    if ((node->isSyncCall(AcquiresLockOrSemaphore) && !proposer.deadlockSites.empty()) ||
        (node->isSyncCall(Locks) && !proposer.safetyViolationSites.empty()))
      proposeMissingUnlocks(proposer, *node);
    if (node->isSyncCall(ReleasesLockOrSemaphore))
      proposeMissingAcquire(proposer, *node);
    if (node->isSyncCall(Locks | Unlocks))
      proposeRemovingLockOrUnlock(proposer, *node);
    if (node->isSyncCall(Signals) && !node->syncOperation.objectArgumentText.empty() && !proposer.deadlockSites.empty())
      proposeBroadcastForSignal(proposer, *node);
    if (node->isSyncCall(WaitsAtBarrier))
      proposeExtraBarrierWaits(proposer, *node);
    if (proposer.containsAnySite(proposer.raceSites, *node) ||
        proposer.containsAnySite(proposer.safetyViolationSites, *node) ||
        (node->isJump() && !proposer.safetyViolationSites.empty()))
      for (const StatementNode *next : {firstReaderOfThreadResults(*node), node})
        proposeMissingJoins(proposer, *next);
  }
}

} // namespace tenon::seq::sync
