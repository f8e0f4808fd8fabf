//===- CounterpartEdits.cpp - Unmatched unlocks, signals and joins --------===//

#include "Proposals.h"

using namespace llvm;

namespace tenon::seq::sync {

/// Proposes releasing a lock on each exit from its critical section that does not release it.
static void addUnlocks(Proposer &proposer, const Node &taker) {
  std::optional<Lock> lock = proposer.locks.lockOf(taker);
  if (!lock || taker.parent->form != Form::Block)
    return;
  auto addProposal = [&](const Node &last, unsigned total) {
    Rewriter rewriter(proposer.outline);
    Region section{&taker, &last};
    for (const Node *node : section.all())
      if (section.isLeftBy(*node) && acquirerOf(*node, lock->object))
        releaseBefore(*node, lock->releaseCode, rewriter);
    if (!last.isJump() && !last.is(ReleasesAny, lock->object))
      rewriter.after(last, lock->releaseCode);
    bool endsEarly = last.next && !last.isJump() && !last.is(ReleasesAny, lock->object) && !last.next->isJump();
    std::string where = endsEarly ? " before " + quote(last.next->text) : " on every way out";
    proposer.addProposal(rewriter, total, "release " + lock->name + where, taker);
  };
  if (const Node *giver = releaserOf(taker))
    return addProposal(*giver, price::ObviousOmission);
  // Propose nothing more if another function releases the lock without taking it, since that may be intended.
  if (any_of(proposer.nodes, [&](const Node *node) {
        return node->is(ReleasesAny, lock->object) && node->function != taker.function &&
               !acquirerOf(*node, lock->object);
      }))
    return;
  unsigned total = taker.is(Locks) ? price::ObviousOmission : price::ExistingPurpose;
  for (const Node *last = &taker; last; last = last->next) {
    bool isEnd = !last->next || last->isJump() || last->next->is(AcquiresAny, lock->object);
    // Also try to release the lock before a statement that blocks or fails, since that statement may need it to be free, as `pthread_mutex_destroy` does.
    if (isEnd || last->next->roles & (AcquiresAny | WaitsForOthers) || proposer.has(proposer.faults, *last->next))
      addProposal(*last, total + !isEnd);
    if (isEnd && last->next && last->next->is(Locks)) {
      Rewriter rewriter(proposer.outline);
      rewriter.replace(*last->next, lock->releaseCode);
      proposer.addProposal(rewriter, total, "release " + lock->name + " instead of taking it again", taker);
    }
    if (isEnd)
      return;
  }
}

/// Proposes the missing acquisition for an unlock without a lock, or for a semaphore post that nobody waits for.
static void addTakers(Proposer &proposer, const Node &giver) {
  const Operation &giving = giver.operation;
  auto known = std::ranges::find(proposer.locks.known, giving.object, &Lock::object);
  std::string acquireCode;
  if (known != proposer.locks.known.end())
    acquireCode = known->acquireCode;
  else if (!giving.argument.empty())
    acquireCode = proposer.locks.callOf(
        giver.is(PostsSemaphore) ? "sem_wait" : giving.primitive.rsplit('_').first.str() + "_lock", giving.argument);
  bool isTakenHere = false, isTaken = false, isGivenBack = false;
  for (const Node &node : proposer.outline.nodes) {
    isTaken |= node.is(AcquiresAny, giving.object);
    isTakenHere |= node.is(AcquiresAny, giving.object) && node.function == giver.function;
    isGivenBack |= node.is(AcquiresAny, giving.object) && releaserOf(node);
  }
  // Add no wait if the semaphore is used to signal another thread and not as a lock, since a new wait would consume the signal.
  if (giver.is(PostsSemaphore) && isTaken && !isGivenBack)
    return;
  if (acquireCode.empty() || isTakenHere || (giver.is(Unlocks) && !proposer.has(proposer.faults, giver)))
    return;
  for (const Node *node : proposer.nodes) {
    bool isWrong = proposer.has(proposer.races, *node) || proposer.has(proposer.faults, *node);
    bool opensSection =
        node->parent == giver.parent && node->text.begin() < giver.text.begin() && node->effects & UsesMemory;
    bool awaitsPost =
        giver.is(PostsSemaphore) && !isTaken && node->function != giver.function && (isWrong || node->is(AcquiresAny));
    if (!opensSection && !awaitsPost)
      continue;
    Rewriter rewriter(proposer.outline);
    rewriter.before(*node, acquireCode);
    proposer.addProposal(rewriter, isWrong ? price::ObviousOmission : price::ExistingPurpose,
                         "add " + quote(acquireCode) + " before " + quote(node->text), *node);
  }
}

/// Proposes fixes for a thread that locks what it already holds, or unlocks what it does not hold.
static void removeSurplus(Proposer &proposer, const Node &node) {
  if (!proposer.has(node.is(Locks) ? proposer.waits : proposer.faults, node))
    return;
  if (node.is(Unlocks) || acquirerOf(node, node.operation.object)) {
    Rewriter rewriter(proposer.outline);
    rewriter.remove(node);
    proposer.addProposal(rewriter, price::ExistingPurpose + price::WiderSection, "remove " + quote(node.text), node);
  }
  std::optional<Lock> lock = node.is(Locks) ? proposer.locks.lockOf(node) : std::nullopt;
  if (!lock || !releaserOf(node))
    return;
  for (const SymptomSite &site : proposer.waits) {
    if (!is_contained(site.nodes, &node) || !site.holds(*lock))
      continue;
    Rewriter inner(proposer.outline);
    for (const Node *part : Region{&node, releaserOf(node)}.all())
      if (part->is(Locks | Unlocks, lock->object))
        inner.remove(*part);
    proposer.addProposal(inner, price::ExistingPurpose + 1, "do not take " + lock->name + " a second time", node);
  }
}

/// Returns the variables that the condition around a `pthread_cond_wait` depends on, including those in functions that the condition calls. Names in the wait's own arguments are omitted.
static Names awaitedBy(const Node &wait, const CodeOutline &outline) {
  const Node *test = wait.parent;
  while (test && test->form == Form::Block)
    test = test->parent;
  if (!test)
    return {};
  // If the condition names no variable, as in `while (1)`, use the tests inside the loop.
  Names names = namesIn(test->syntax->expr);
  for (const Node *part : names.empty() ? test->all() : std::vector{test}) {
    if (part->children.empty())
      continue;
    names.merge(namesIn(part->syntax->expr));
    for (ExprId call : part->calls)
      if (const Node *body = outline.bodyOf(outline.program.expr(call).callee))
        names.merge(outline.namesMentionedInCalls(*body));
  }
  std::erase_if(names, [&](StringRef name) { return wait.mentionedNames.contains(name); });
  return names;
}

static std::string wakingCall(const Proposer &proposer, const Operation &other, bool wakesAll) {
  return proposer.locks.callOf(other.primitive.rsplit('_').first.str() + (wakesAll ? "_broadcast" : "_signal"),
                               other.argument);
}

static void addSignals(Proposer &proposer, const Node &wait) {
  Names awaited = awaitedBy(wait, proposer.outline);
  for (const Node *node : proposer.nodes)
    for (bool wakesAll : {false, true}) {
      std::string call = wakingCall(proposer, wait.operation, wakesAll);
      Rewriter rewriter(proposer.outline);
      if (node->is(wakesAll ? Broadcasts : Signals) && node->operation.object != wait.operation.object) {
        rewriter.replaceText(node->operation.call, StringRef(call).drop_back().str());
        proposer.addProposal(rewriter, price::ExistingPurpose,
                             "write " + quote(call) + " for " + quote(node->operation.call), *node);
      } else if (node->children.empty() && !node->isJump() && haveCommonName(node->assignedNames, awaited)) {
        rewriter.after(*node, call);
        proposer.addProposal(rewriter, price::ExistingPurpose + 1,
                             "add " + quote(call) + " behind " + quote(node->text), *node);
      }
    }
}

static void broadcast(Proposer &proposer, const Node &signal) {
  Rewriter one(proposer.outline), all(proposer.outline);
  std::string call = wakingCall(proposer, signal.operation, /*wakesAll=*/true);
  call.pop_back();
  one.replaceText(signal.operation.call, call);
  proposer.addProposal(one, price::ObviousOmission, "wake all threads with " + quote(call), signal);
  for (const Node *node : proposer.nodes)
    if (node->is(Signals, signal.operation.object))
      all.replaceText(node->operation.call, call);
  proposer.addProposal(all, price::ExistingPurpose, "always wake all threads with " + quote(call));
}

/// Proposes a `sem_post` for the semaphore that `wait` blocks on, at the end of each block and after each release in the other functions.
static void addPosts(Proposer &proposer, const Node &wait) {
  std::optional<Lock> semaphore = proposer.locks.lockOf(wait);
  if (!semaphore)
    return;
  for (const Node *node : proposer.nodes) {
    bool isLast = node->parent->form == Form::Block && (!node->next || node->next->isJump());
    if (node->function == wait.function || node->isJump() || node->alwaysLeadsToFailure() ||
        !(isLast || node->is(ReleasesAny)))
      continue;
    Rewriter rewriter(proposer.outline);
    rewriter.after(*node, semaphore->releaseCode);
    proposer.addProposal(rewriter, price::ExistingPurpose + 1,
                         "add " + quote(semaphore->releaseCode) + " behind " + quote(node->text), *node);
  }
}

/// Returns the code that joins the threads that a statement or its loop starts, or an empty string if the function
/// already joins them.
static std::string missingJoin(const Proposer &proposer, const Node &start, const Rewriter &rewriter) {
  StringRef pointer = start.operation.argument;
  const Node *loop = start.loop();
  if (pointer.empty() || (loop && (loop->form != Form::For || loop->loop())))
    return "";
  std::string handle = pointer.starts_with("&") ? pointer.drop_front().str() : "*(" + pointer.str() + ")";
  for (const Node *node : proposer.nodes)
    if (node->function == start.function && node->is(Joins) && node->operation.argument == handle)
      return "";
  std::string call = start.operation.primitive.rsplit('_').first.str() + "_join(" + handle + ", NULL);";
  if (!loop)
    return call;
  StringRef head = between(loop->text.begin(), loop->children.front()->text.begin());
  return head.rtrim().str() + "\n" + rewriter.indented(call, start);
}

/// Returns where to insert a join that must precede `node`: before the earliest of the directly preceding read-only statements that may use the threads' results too, such as a `printf`.
static const Node *firstReader(const Node &node) {
  const Node *first = &node;
  for (const Node *at = node.previous; at && !(at->effects & WritesMemory) && !(at->roles & (Creates | WaitsForOthers));
       at = at->previous)
    if (at->effects & CallsUserCode || haveCommonName(at->mentionedNames, node.mentionedNames))
      first = at;
  return first;
}

static void addJoins(Proposer &proposer, const Node &next) {
  Rewriter all(proposer.outline);
  unsigned total = next.effects & WritesMemory ? price::LastResort : price::ObviousOmission;
  for (const Node *start : proposer.nodes) {
    if (!start->is(Creates) || start->function != next.function)
      continue;
    if (start->text.end() > next.text.begin() || (start->loop() && encloses(start->loop()->text, next.text)))
      return;
    std::string code = missingJoin(proposer, *start, all);
    if (code.empty())
      continue;
    Rewriter one(proposer.outline);
    one.before(next, code);
    all.before(next, code);
    proposer.addProposal(one, total + 1,
                         "join " + quote(start->operation.argument.ltrim('&')) + " before " + quote(next.text), next);
  }
  proposer.addProposal(all, total, "join what has been started before " + quote(next.text), next);
}

static void addMeetings(Proposer &proposer, const Node &meeting) {
  for (const Node *node : meeting.parent->children) {
    if (!proposer.has(proposer.races, *node))
      continue;
    Rewriter rewriter(proposer.outline);
    rewriter.after(*node, meeting.operation.statement());
    proposer.addProposal(rewriter, price::ExistingPurpose,
                         "add " + quote(meeting.operation.call) + " behind " + quote(node->text), *node);
  }
}

void proposeCounterparts(Proposer &proposer) {
  for (const Node &node : proposer.outline.nodes) {
    if (node.is(Waits) && !node.operation.argument.empty() && proposer.has(proposer.waits, node))
      addSignals(proposer, node);
    if (node.is(WaitsOnSemaphore) && !releaserOf(node) && proposer.has(proposer.waits, node))
      addPosts(proposer, node);
  }
  for (const Node *node : proposer.nodes) {
    if ((node->is(AcquiresAny) && !proposer.waits.empty()) || (node->is(Locks) && !proposer.faults.empty()))
      addUnlocks(proposer, *node);
    if (node->is(ReleasesAny))
      addTakers(proposer, *node);
    if (node->is(Locks | Unlocks))
      removeSurplus(proposer, *node);
    if (node->is(Signals) && !node->operation.argument.empty() && !proposer.waits.empty())
      broadcast(proposer, *node);
    if (node->is(WaitsAtBarrier))
      addMeetings(proposer, *node);
    if (proposer.has(proposer.races, *node) || proposer.has(proposer.faults, *node) ||
        (node->isJump() && !proposer.faults.empty()))
      for (const Node *next : {firstReader(*node), node})
        addJoins(proposer, *next);
  }
}

} // namespace tenon::seq::sync
