//===- OrderEdits.cpp - Edits that reorder synchronization ----------------===//

#include "Proposals.h"

using namespace llvm;

namespace tenon::seq::sync {

/// Returns true if a loop assigns a variable that its condition tests, as with `i++`.
static bool advancesItself(const Node &loop) {
  return haveCommonName(loop.assignedNames, namesIn(loop.syntax->expr));
}

/// Returns true if a repair may move this statement: a synchronization call, an atomic access (which may publish nearby writes), or a loop whose only synchronization is to start threads, join them or initialize locks.
static bool isMovable(const Node &node) {
  if (node.isLoop())
    return node.roles == Joins || node.roles == Creates || node.roles == Initializes;
  return node.is(~EndsThread) ||
         (node.form == Form::Expression && node.roles == IsAtomic && !(node.effects & (CallsUserCode | Asserts)));
}

/// Returns true if `moved` can be swapped with `other` without changing what the thread computes or serializing other
/// threads.
static bool mayPass(const Node &moved, const Node &other) {
  if (other.isJump() || other.form == Form::Label || other.form == Form::Case)
    return false;
  if ((moved.roles & Joins && other.roles & Creates) || (moved.roles & Creates && other.roles & Joins))
    return false;
  if (moved.is(AcquiresAny | ReleasesAny) && other.is(AcquiresAny | ReleasesAny, moved.operation.object))
    return false;
  if (moved.roles == IsAtomic)
    return !haveCommonName(moved.mentionedNames, other.mentionedNames) &&
           !haveCommonName(moved.mentionedNames, other.assignedNames) && !(other.effects & Asserts);
  Names used = moved.mentionedNames, set = moved.assignedNames;
  // Two `for` loops may share a counter, since each initializes it.
  if (moved.form == Form::For && other.form == Form::For)
    for (StringRef counter : namesIn(moved.syntax->step)) {
      used.erase(counter);
      set.erase(counter);
    }
  return !haveCommonName(used, other.assignedNames) && !haveCommonName(set, other.mentionedNames);
}

/// Returns the heuristic cost of moving `moved` past `other`. It is positive if `other` then no longer runs in parallel with a thread, or no longer under a lock.
static unsigned priceOfPassing(const Proposer &proposer, const Node &moved, const Node &other, bool isForward) {
  bool works = other.effects & WritesMemory || other.roles & ~(Joins | Initializes);
  // If a racing read is in a polling loop, its thread must run in parallel with the writer, so serializing them is costly.
  bool isPolled = any_of(proposer.races, [](const SymptomSite &site) {
    return any_of(site.nodes,
                  [](const Node *node) { return node->form == Form::While || node->form == Form::DoWhile; }) &&
           !site.symptom->isWrite;
  });
  if (isPolled && moved.roles == (isForward ? Creates : Joins))
    return price::LastResort;
  if (moved.roles == Joins && !isForward && works)
    return price::LastResort;
  if (moved.roles == Creates && isForward && works) {
    auto writesElsewhere = [&](const SymptomSite &site) {
      return site.symptom->isWrite && site.nodes.back()->function != other.function;
    };
    return other.roles & ~Initializes || any_of(proposer.races, writesElsewhere) ? price::LastResort : 0;
  }
  return moved.is(isForward ? Locks : Unlocks) && other.effects & UsesMemory && !other.roles ? price::WiderSection : 0;
}

static void moveStatement(Proposer &proposer, const Node &first, const Node &last, bool isForward) {
  constexpr unsigned MostPassed = 6;
  unsigned total = price::ExistingPurpose, passed = 0;
  auto addProposal = [&](const Node &other) {
    Rewriter rewriter(proposer.outline);
    for (const Node *moved = &first; moved != last.next; moved = moved->next) {
      rewriter.remove(*moved);
      if (isForward)
        rewriter.after(other, rewriter.codeOf(*moved));
      else
        rewriter.before(other, rewriter.codeOf(*moved));
    }
    std::string what = &first == &last ? quote(first.text) : "the joins";
    proposer.addProposal(rewriter, total + passed / 2,
                         "move " + what + (isForward ? " behind " : " before ") + quote(other.text), first);
  };
  auto beyond = [&](const Node *node) { return isForward ? node->next : node->previous; };
  const Node *other = beyond(isForward ? &last : &first);
  for (; other && passed < MostPassed && mayPass(first, *other) && mayPass(last, *other); other = beyond(other)) {
    // Stop before the move would leave a critical section empty.
    if (first.is(isForward ? AcquiresAny : ReleasesAny) && beyond(other) &&
        beyond(other)->is(AcquiresAny | ReleasesAny, first.operation.object))
      return;
    total += priceOfPassing(proposer, first, *other, isForward);
    if (other->roles || proposer.has(proposer.races, *other) || proposer.has(proposer.faults, *other) ||
        (first.roles == Joins && other->effects & UsesMemory)) {
      addProposal(*other);
      ++passed;
    }
  }
  const Node *outer = first.parent->parent;
  // Do not hoist a `sem_wait` out of a loop that waits there for its next job, since the loop would then spin.
  bool pacesLoop =
      outer && outer->isLoop() && !advancesItself(*outer) && first.is(WaitsOnSemaphore) && !releaserOf(first);
  if (!other && outer && !pacesLoop && first.is(AcquiresAny | ReleasesAny | Wakes) &&
      first.parent->children.size() > 1 && first.parent->form == Form::Block)
    addProposal(*outer);
}

static void orderByAddress(const Node &first, const Node &second, Rewriter &rewriter) {
  auto numberOf = [](StringRef pointer) {
    bool isSum = pointer.find_first_of("+?") != StringRef::npos && !pointer.starts_with("&");
    return "(uintptr_t)" + (isSum ? "(" + pointer.str() + ")" : pointer.str());
  };
  auto both = [&](const Node &a, const Node &b) {
    return rewriter.indented(rewriter.codeOf(a) + "\n" + rewriter.codeOf(b), first);
  };
  rewriter.include(*first.function, "stdint.h");
  rewriter.replace(first, "if (" + numberOf(first.operation.argument) + " < " + numberOf(second.operation.argument) +
                              ") {\n" + both(first, second) + "\n} else {\n" + both(second, first) + "\n}");
  rewriter.remove(second);
}

static void orderLocks(Proposer &proposer, const Node &first) {
  for (const Node *second = first.next; second && !second->is(ReleasesAny, first.operation.object);
       second = second->next) {
    if (!second->is(AcquiresAny) || !proposer.has(proposer.waits, *second) ||
        !all_of(Region{&first, second->previous}.all(), [&](const Node *node) { return mayPass(*second, *node); }))
      continue;
    std::string both = quote(first.operation.call) + " and " + quote(second->operation.call);
    if (!(Region{&first, second}.effects() & WritesMemory)) {
      Rewriter exchange(proposer.outline);
      exchange.replace(first, exchange.codeOf(*second));
      exchange.replace(*second, exchange.codeOf(first));
      proposer.addProposal(exchange, price::ObviousOmission, "exchange " + both, first);
    }
    // Ordering the locks by address costs more if they are fixed globals, since that is needed only to agree with other code that does so.
    bool isComputed = any_of(proposer.outline.program.variables, [&](const Variable &variable) {
      return encloses(textAt(first.function->range), textAt(variable.range)) &&
             first.mentionedNames.contains(variable.name);
    });
    if (first.operation.argument.empty() || second->operation.argument.empty() ||
        first.operation.primitive != second->operation.primitive)
      continue;
    Rewriter sorting(proposer.outline);
    orderByAddress(first, *second, sorting);
    proposer.addProposal(sorting, price::ExistingPurpose + (isComputed ? 0 : price::WiderSection),
                         "do " + both + " in the order of the addresses", first);
  }
}

/// Proposes releasing a held lock around a statement that waits.
static void pauseSection(Proposer &proposer, const Node &waiting) {
  for (const Lock &lock : proposer.locks.known) {
    if (!acquirerOf(waiting, lock.object) || waiting.is(AcquiresAny, lock.object) || waiting.is(Waits) ||
        waiting.isJump())
      continue;
    Rewriter rewriter(proposer.outline);
    rewriter.before(waiting, lock.releaseCode);
    rewriter.after(waiting, lock.acquireCode);
    proposer.addProposal(rewriter, price::LastResort, "release " + lock.name + " during " + quote(waiting.text),
                         waiting);
  }
}

void proposeReorderings(Proposer &proposer) {
  // Visit later statements first, since the earlier code is taken to define the lock order.
  for (const Node *node : reverse(proposer.nodes))
    if (node->is(AcquiresAny))
      orderLocks(proposer, *node);
  for (const Node *node : proposer.nodes) {
    if (node->children.empty() && proposer.has(proposer.waits, *node))
      pauseSection(proposer, *node);
    if (!isMovable(*node))
      continue;
    const Node *last = node;
    while (last->is(Joins) && last->next && last->next->is(Joins))
      last = last->next;
    for (bool isForward : {false, true}) {
      moveStatement(proposer, *node, *node, isForward);
      if (last != node)
        moveStatement(proposer, *node, *last, isForward);
    }
  }
}

} // namespace tenon::seq::sync
