//===- LoopChoices.cpp - The decisions of a loop as one choice ------------===//
//
// Unrolled, `for [m:net] if (any(bool)) net -= m;` has one path for each subset of the set's slots. So such a loop
// instead chooses one decision number (Program/DecisionNumbers.h), and each `select` or `choose` in it takes a digit of
// that. The loop then has one path. It is executed three times: to bound the number, to compute the number's successor,
// and for the step itself.
//
// The number determines the decisions of a path as long as that stays in one merge group, where the guards exclude each
// other. After a label, for example, the rest of the loop needs choices of its own.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/Core/Program/DecisionNumbers.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

bool AtomicRunner::containsSelectOrChoose(const ir::Stmt &code) {
  return contains(code, [](const ir::Stmt &s) {
    return is_contained({Kind::Select, Kind::ConfinedSelect, Kind::Pick}, s.kind);
  });
}

/// Returns true if the paths through the code may differ in a label, a fairness obligation or a reply, and so cannot be
/// merged.
bool AtomicRunner::hasUnmergeablePaths(const ir::Stmt &code) const {
  return contains(code, [&](const ir::Stmt &s) {
    return s.isSynchronization() || (s.isFairnessMark() && !findDeferredFairnessMark(s)) || s.kind == Kind::Reply;
  });
}

//===----------------------------------------------------------------------===//
// Digits
//===----------------------------------------------------------------------===//

AtomicRunner::DecisionVariables AtomicRunner::decisionVariables() const {
  ArrayRef<ir::ExprRef> parts = tupleElementsOf(decisions.loop->target);
  auto idOf = [&](size_t position) { return translator.idOf(*rootVariableOf(*parts[position])); };
  return {idOf(0), idOf(1)};
}

/// Returns the outcome of a decision with `base` outcomes, which is the lowest digit that the path has not taken yet.
/// Where `isForced` holds, the caller knows the outcome, and the digit is left to the next decision.
Term AtomicRunner::takeDecisionDigit(PathState &path, Term base, Term isForced) {
  countDecisionOutcomes(path, base);
  DecisionVariables ids = decisionVariables();
  Term rest = currentValue(path, ids.rest), digit = terms.make(TermOp::Remainder, {rest, base}, Sort::integer());
  path.values[ids.rest] = terms.ifThenElse(isForced, rest, terms.make(TermOp::Divide, {rest, base}, Sort::integer()));
  if (!decisions.successor)
    return digit;

  // The successor belongs to no path, since the decisions of a path that blocks later have other outcomes too.
  Term weight = currentValue(path, ids.weight), nextDigit = terms.add(digit, terms.integer(1));
  Term earlierDigits = terms.subtract(decisions.index, terms.multiply(rest, weight));
  // After a failure, a decision matters only if it can affect the step's partner.
  Term isSettled = awaitsSyncPartner(path) ? falseTerm : path.current.failureCondition;
  Term hasOtherOutcome = terms.andOf({terms.andOf(path.current.guardConjuncts), terms.notOf(isSettled),
                                      terms.notOf(isForced), terms.less(nextDigit, base)});
  decisions.successor = terms.ifThenElse(hasOtherOutcome, terms.add(earlierDigits, terms.multiply(nextDigit, weight)),
                                         decisions.successor);
  path.values[ids.weight] = terms.ifThenElse(isForced, weight, terms.multiply(weight, base));
  return digit;
}

/// Returns the first statement of the code that is neither a block nor a marker, or null.
static const ir::Stmt *firstStatementOf(const ir::Stmt &code) {
  using enum ir::Stmt::Kind;
  if (!is_contained({Block, Atomic, Prelude, ReadMarker}, code.kind))
    return &code;
  for (const ir::StmtRef &child : code.children)
    if (const ir::Stmt *first = firstStatementOf(*child))
      return first;
  return nullptr;
}

/// Returns the condition that all branches of a `select` but one block at their first statement, and the number of that
/// one. Such a `select` decides nothing, so a long loop of them needs no long decision number.
std::pair<Term, Term> AtomicRunner::findForcedBranch(const ir::Stmt &select, const PathState &path) {
  Term branch = terms.integer(0), hasOpenBranch = falseTerm;
  // Saved runs number their moves with a digit for every `select`.
  if (strategy.loops == Loops::UnrolledIfTheyDecide)
    return {falseTerm, branch};
  // A path that has failed is not blocked by a guard.
  std::vector<Term> obstacles{path.current.failureCondition, falseIfNull(path.deferredRangeFailure),
                              falseIfNull(path.hasOutOfRangeValue)};
  for (auto [number, child] : enumerate(select.children)) {
    Term isOpen = terms.boolean(true);
    if (const ir::Stmt *first = firstStatementOf(*child); first && first->kind == Kind::Assume) {
      // The evaluation records the guard's shared reads, which can race even if the branch is not taken.
      PathState testing = path;
      isOpen = simplified(valueOf(*first->value(), testing));
      append_range(obstacles, std::array{testing.current.failureCondition, falseIfNull(testing.deferredRangeFailure)});
    }
    obstacles.push_back(terms.andOf({hasOpenBranch, isOpen}));
    hasOpenBranch = terms.orOf({hasOpenBranch, isOpen});
    branch = terms.ifThenElse(isOpen, terms.integer(static_cast<int64_t>(number)), branch);
  }
  return {terms.notOf(terms.orOf(obstacles)), branch};
}

/// Runs a `select` whose branch is determined by a digit of the enclosing loop's decision number. The branches are then
/// mutually exclusive, and are merged like those of an `if`.
AtomicRunner::Paths AtomicRunner::runSelectByDecisionDigit(const ir::Stmt &select, PathState path) {
  auto [isForced, forcedBranch] = findForcedBranch(select, path);
  Term base = terms.integer(std::max<int64_t>(std::ssize(select.children), 1));
  Term digit = terms.ifThenElse(isForced, forcedBranch, takeDecisionDigit(path, base, isForced));
  Paths paths;
  for (auto [number, child] : enumerate(select.children)) {
    PathState taking = path;
    if (&child != &select.children.back()) {
      Term isTaken = terms.equal(digit, terms.integer(static_cast<int64_t>(number)));
      restrictPath(taking, isTaken);
      restrictPath(path, terms.notOf(isTaken));
    }
    llvm::move(run(*child, std::move(taking)), std::back_inserter(paths));
  }
  return mergePaths(withoutBlockedPaths(std::move(paths)));
}

AtomicRunner::Paths AtomicRunner::runChooseByDecisionDigit(const ir::Stmt &pick, PathState path) {
  const ir::Expr &span = *pick.value();
  Term one = terms.integer(1), low = valueOf(span.low(), path), high = valueOf(span.high(), path);
  Term values = maximumTerm(terms.add(terms.subtract(high, low), one), one, terms);
  store(path, pick.target, terms.add(low, takeDecisionDigit(path, values, falseTerm)), /*checks=*/false);
  blockPathUntil(path, terms.lessEqual(low, high));
  blockPathUntil(path, valueOf(span.filter(), path));
  return withoutBlockedPaths(singlePath(std::move(path)));
}

//===----------------------------------------------------------------------===//
// Counting the numbers
//===----------------------------------------------------------------------===//

void AtomicRunner::countDecisionOutcomes(PathState &path, Term outcomes) {
  if (!decisionCount)
    return;
  path.decisionOutcomeCount = terms.multiply(path.decisionOutcomeCount, outcomes);
  // Count a path even if it blocks later, because its shared reads can still take part in a data race.
  decisionCount->maxOutcomeCount = maximumTerm(decisionCount->maxOutcomeCount, path.decisionOutcomeCount, terms);
  if (!decisionCount->commonGuard)
    decisionCount->commonGuard = path.current.guardConjuncts;
  erase_if(*decisionCount->commonGuard,
           [&](Term condition) { return !is_contained(path.current.guardConjuncts, condition); });
}

/// Runs an inner loop, and counts all its `select` and `choose` statements as one decision of the enclosing iteration.
AtomicRunner::Paths AtomicRunner::countInnerLoopOutcomes(const ir::Stmt &loop, PathState path) {
  if (Term outcomes = countLoopOutcomes(loop, path))
    countDecisionOutcomes(path, outcomes);
  else
    decisionCount->coversAllInnerLoops = false;
  SaveAndRestore<DecisionCount *> uncounted(decisionCount, nullptr);
  return runLoop(loop, std::move(path));
}

/// Returns an upper bound on the combined outcomes of a loop's decisions, as a term over the values before the loop.
/// Returns null if these do not bound the iterations or their outcomes.
Term AtomicRunner::countLoopOutcomes(const ir::Stmt &loop, PathState path) {
  path.decisionOutcomeCount = terms.integer(1);
  SymbolicIteration iteration{.candidatePlaceholders = placeholdersForAssigned(loop), .countsDecisions = true};
  if (loopDepth == MaxLoopTermDepth || !findLoopFixpoint(loop, path, iteration) ||
      !iteration.decisions.coversAllInnerLoops)
    return nullptr;
  // The bound is needed when the number is chosen, so it can depend neither on that nor on the step's message.
  auto independent = [&](Term bound) -> Term {
    if (!bound || !(bound->mentionsIndex(decisions.index) || mentionsInputs(bound)))
      return bound;
    std::optional<Rational> most = trustedRanges.bounds(bound).high;
    return most ? terms.number(Sort::integer(), *most) : nullptr;
  };
  LoopBounds bounds(iteration.continueCondition, variablesWithTrustedRanges(), terms);
  Term perIteration = independent(bounds.upperBoundOf(iteration.decisions.maxOutcomeCount, iteration.carriedValues));
  // A loop over a set that is stored as one flag per value makes decisions only for the members. The loop's operand is
  // their count.
  Term tested = terms.andOf(iteration.decisions.commonGuard.value_or(std::vector<Term>()));
  Term iterationCount = loop.operands.empty() ? bounds.iterationBoundForReaching(iteration.carriedValues, tested)
                                              : maximumTerm(valueOf(*loop.value(), path), terms.integer(0), terms);
  // A message's length has no range, so cap it by the maximum iteration count, plus one iteration that fails the test.
  if (!iterationCount || !trustedRanges.bounds(iterationCount).high)
    if (std::optional<int64_t> most = maxIterationsOf(loop, iteration, path)) {
      Term cap = terms.integer(*most + 1);
      iterationCount = iterationCount ? minimumTerm(iterationCount, cap, terms) : cap;
    }
  iterationCount = independent(iterationCount);
  if (!perIteration || !iterationCount)
    return nullptr;
  return terms.make(TermOp::Power, {perIteration, simplified(iterationCount)}, Sort::integer());
}

//===----------------------------------------------------------------------===//
// The choice
//===----------------------------------------------------------------------===//

/// Lets `index` determine the decisions of a path from here on.
void AtomicRunner::startDecisionNumber(Term index, PathState &path) {
  decisions.index = index;
  decisions.mergeGroup = path.mergeGroup;
  path.values[decisionVariables().rest] = index;
  path.values[decisionVariables().weight] = terms.integer(1);
}

/// Runs the loop with its decisions taken from the decision number, and adds the paths after it to `exited`. Returns
/// the paths that continue the loop but no longer follow the number. Returns nothing if this form does not fit the
/// loop.
std::optional<AtomicRunner::Paths> AtomicRunner::runLoopByDecisionNumber(const ir::Stmt &loop, PathState path,
                                                                         Paths &exited) {
  Paths others;
  if (hasUnmergeablePaths(loop)) {
    SymbolicIteration iteration;
    std::optional<int64_t> iterationBound =
        strategy.loops != Loops::Unrolled ? findMainPathIteration(loop, path, iteration) : std::nullopt;
    if (!iterationBound)
      return std::nullopt;
    others = runMainPathIterations(loop, std::move(iteration), *iterationBound, std::move(path), exited);
    exited = mergePaths(std::move(exited), Kind::Break);
  } else {
    exited = runLoop(loop, std::move(path));
  }
  for (PathState &one : concat<PathState>(exited, others)) {
    // Require all unused digits to be 0, so that each path has one number. A failed path is exempt, since it must not
    // block (see blockPathUntil()).
    Term hasFailed = awaitsSyncPartner(one) ? one.current.failureCondition : falseTerm;
    Term isLeastNumber = terms.equal(currentValue(one, decisionVariables().rest), terms.integer(0));
    one.current.guardConjuncts.push_back(terms.orOf({isLeastNumber, hasFailed}));
  }
  return others;
}

/// Returns the successor of the decision number `index`, or null if the loop cannot take its decisions from it.
Term AtomicRunner::computeDecisionSuccessor(const ir::Stmt &loop, Term index, PathState path) {
  Checkpoint start = makeCheckpoint();
  SaveAndRestore noRaces(options.generatesPartialSteps, false);
  // The guard before the loop does not affect the successor. One conjunct remains, as preventAssumeHoisting() requires.
  path.current.guardConjuncts = {terms.boolean(true)};
  startDecisionNumber(index, path);
  decisions.successor = terms.integer(0);
  Paths exited;
  bool fits = runLoopByDecisionNumber(loop, std::move(path), exited) && !stepError;
  Term successor = fits ? decisions.successor : nullptr;
  rollBack(start);
  return successor;
}

std::optional<AtomicRunner::Paths> AtomicRunner::encodeDecisionsAsNumber(const ir::Stmt &loop, PathState path) {
  if (!loop.target || followsDecisionNumber(path) || !containsSelectOrChoose(loop) ||
      !preventAssumeHoisting(loop, path))
    return std::nullopt;
  SaveAndRestore deciding(decisions, DecisionNumber{&loop});
  SaveAndRestore<DecisionCount *> uncounted(decisionCount, nullptr);
  unsigned serial = ++lastMergeGroup;
  startDecisionNumber(makeDecisionNumber(serial, std::nullopt, terms), path);
  Term outcomes = countLoopOutcomes(loop, path);
  if (!outcomes)
    return std::nullopt;
  Term high = terms.subtract(outcomes, terms.integer(1));
  std::optional<Rational> most = trustedRanges.bounds(high).high;
  // Give the index an upper bound only if that is not huge. Some engines use it to make one copy per number.
  bool isSmall = most && most->numerator < INT32_MAX;
  Term index = makeDecisionNumber(serial, isSmall ? std::optional(most->numerator) : std::nullopt, terms);
  Term successor = computeDecisionSuccessor(loop, index, path);
  if (!successor)
    return std::nullopt;

  path.step.action.choices.push_back({index, terms.integer(0), high});
  path.mergeGroup = serial;
  Term mark = markSuccessor(index, successor, terms);
  path.current.guardConjuncts.push_back(mark);
  path.current.failureCondition = terms.andOf({mark, path.current.failureCondition});
  startDecisionNumber(index, path);
  Paths exited;
  std::optional<Paths> others = runLoopByDecisionNumber(loop, path, exited);
  // A path synchronizes at most once, so the recursion below terminates.
  auto hasGotLabel = [&](const PathState &one) { return one.step.communication != path.step.communication; };
  if (!others || !all_of(*others, hasGotLabel))
    return std::nullopt;
  decisions = {};
  for (PathState &other : *others)
    llvm::move(runLoop(loop, std::move(other)), std::back_inserter(exited));
  return exited;
}

} // namespace tenon
