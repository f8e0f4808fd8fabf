//===- LoopChoices.cpp - The decisions of a loop as one choice ------------===//
//
// Unrolled, `for [m:net] if (any(bool)) net -= m;` has one path for each subset of the set's slots. So such a loop
// instead chooses one number, whose digits encode its decisions. Each iteration consumes one digit, starting with the
// lowest, and each `select` or `choose` in it consumes a smaller digit of that. Unused digits must be 0, so each path
// has exactly one number. A copy of the step for one number has constant decisions, but still tests where the loop
// ends.
//
// One large choice slows down saturation and the solver. So this form is preferred only for a loop over a list, a
// buffer or a `set<T, N>`. Any other loop is unrolled if it fits into a step. If each iteration has its own
// fairness obligation, the step has one transition per such iteration, and all of them lead to the same state.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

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

AtomicRunner::DecisionDigitVariables AtomicRunner::decisionDigitVariables() const {
  ArrayRef<ir::ExprRef> parts = tupleElementsOf(decisionNumberLoop->target);
  auto idOf = [&](size_t position) { return translator.idOf(*rootVariableOf(*parts[position])); };
  return {idOf(0), idOf(1), idOf(2)};
}

/// Removes the lowest digit, in the given base, from the number in a temporary, and returns that digit.
Term AtomicRunner::popLowestDigit(PathState &path, VariableId from, Term base) {
  Term number = currentValue(path, from);
  path.values[from] = terms.make(TermOp::Divide, {number, base}, Sort::integer());
  return terms.make(TermOp::Remainder, {number, base}, Sort::integer());
}

void AtomicRunner::popDigitForIteration(PathState &path) {
  auto [ofLaterIterations, ofIteration, unused] = decisionDigitVariables();
  path.values[unused] = terms.add(currentValue(path, unused), currentValue(path, ofIteration));
  Term digit = popLowestDigit(path, ofLaterIterations, iterationDigitBase);
  path.values[ofIteration] = digit;
}

/// Runs a `select` whose branch is determined by a digit of the enclosing loop's decision number. The branches are then
/// mutually exclusive, and are merged like those of an `if`.
AtomicRunner::Paths AtomicRunner::runSelectByDecisionDigit(const ir::Stmt &select, PathState path) {
  Term branches = terms.integer(std::max<int64_t>(std::ssize(select.children), 1));
  countDecisionOutcomes(path, branches);
  Term digit = popLowestDigit(path, decisionDigitVariables().currentIterationDigit, branches);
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
  countDecisionOutcomes(path, values);
  // With a fixed or filtered range, many digit values are impossible. A separate choice would skip those, but a digit
  // of the decision number cannot.
  if (decisionCount && (isConstant(values) || !isConstant(translator.lower(span.filter()).value)))
    decisionCount->costScalesWithMemberCount = false;
  store(path, pick.target, terms.add(low, popLowestDigit(path, decisionDigitVariables().currentIterationDigit, values)),
        /*checks=*/false);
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
  if (std::optional<LoopOutcomeCounts> numbers = countLoopOutcomes(loop, path)) {
    countDecisionOutcomes(path, numbers->totalOutcomes);
    decisionCount->costScalesWithMemberCount &= numbers->costScalesWithMemberCount;
  } else {
    decisionCount->coversAllInnerLoops = false;
  }
  SaveAndRestore<DecisionCount *> uncounted(decisionCount, nullptr);
  return runLoop(loop, std::move(path));
}

/// Bounds the combined outcomes of a loop's `select` and `choose` statements. Returns nothing if the state before the
/// loop does not bound its iterations or their outcomes.
std::optional<AtomicRunner::LoopOutcomeCounts> AtomicRunner::countLoopOutcomes(const ir::Stmt &loop, PathState path) {
  // While outcomes are counted, the iteration takes all its digits from one placeholder, which may have any value.
  SaveAndRestore<Term> oneIndex(iterationDigitBase, nullptr);
  path.decisionOutcomeCount = terms.integer(1);
  SymbolicIteration iteration{.candidatePlaceholders = placeholdersForAssigned(loop), .countsDecisions = true};
  iteration.placeholderOfVariable.emplace(
      decisionDigitVariables().currentIterationDigit,
      iteration.candidatePlaceholders.at(decisionDigitVariables().currentIterationDigit));
  if (loopDepth == MaxLoopTermDepth || !findLoopFixpoint(loop, path, iteration) ||
      !iteration.decisions.coversAllInnerLoops)
    return std::nullopt;
  // Give up on an inner loop that continues after a synchronization. Only `decisionNumberLoop` itself supports that.
  if (iteration.hasOtherContinuingPaths && &loop != decisionNumberLoop)
    return std::nullopt;
  LoopBounds bounds(iteration.continueCondition, variablesWithTrustedRanges(), terms);
  bounds.unconstrainedPlaceholder = iteration.placeholderOfVariable.at(decisionDigitVariables().currentIterationDigit);
  LoopOutcomeCounts numbers{.outcomesPerIteration =
                                bounds.upperBoundOf(iteration.decisions.maxOutcomeCount, iteration.carriedValues)};
  // A loop over a set that is stored as one flag per value makes decisions only for the members. The loop's operand is
  // their count.
  Term tested = terms.andOf(iteration.decisions.commonGuard.value_or(std::vector<Term>()));
  numbers.iterationCount = loop.operands.empty() ? bounds.iterationBoundForReaching(iteration.carriedValues, tested)
                                                 : maximumTerm(valueOf(*loop.value(), path), terms.integer(0), terms);
  if (!numbers.outcomesPerIteration || !numbers.iterationCount)
    return std::nullopt;
  // A message's length has no range, so cap it by the maximum iteration count, plus one iteration that fails the test.
  if (std::optional<int64_t> most =
          trustedRanges.bounds(numbers.iterationCount).high ? std::nullopt : maxIterationsOf(loop, iteration, path))
    numbers.iterationCount = minimumTerm(numbers.iterationCount, terms.integer(*most + 1), terms);
  numbers.iterationCount = simplified(numbers.iterationCount);
  numbers.totalOutcomes =
      terms.make(TermOp::Power, {numbers.outcomesPerIteration, numbers.iterationCount}, Sort::integer());
  numbers.costScalesWithMemberCount = iteration.decisions.costScalesWithMemberCount;
  return numbers;
}

//===----------------------------------------------------------------------===//
// The choice
//===----------------------------------------------------------------------===//

/// Adds to a path the choice of the number whose digits decide the loop's `select` and `choose` statements, and returns
/// its Index term. The number is at most `most` in any state.
Term AtomicRunner::chooseDecisionNumber(const LoopOutcomeCounts &numbers, const DynamicAPInt &most, PathState &path) {
  size_t id = path.step.action.choices.size() * variables.size() + decisionDigitVariables().currentIterationDigit;
  // Give the index an upper bound only if that is not huge. Some engines use it to make one copy per number.
  Term index = terms.index(FirstGeneratedIndexId + 1 + id, DynamicAPInt(0),
                           most < INT32_MAX ? std::optional(most) : std::nullopt);
  addChoiceUpTo(index, terms.subtract(numbers.totalOutcomes, terms.integer(1)), most, path);
  return index;
}

/// Runs the loop with its decisions taken from the digits of `number`, and adds the paths after it to `exited`. Returns
/// the paths that have synchronized and continue the loop, which `number` no longer decides. Returns nothing if this
/// form does not fit the loop.
std::optional<AtomicRunner::Paths> AtomicRunner::runLoopByDecisionNumber(const ir::Stmt &loop, Term number,
                                                                         PathState path, Paths &exited) {
  auto [ofLaterIterations, ofIteration, unused] = decisionDigitVariables();
  Term zero = terms.integer(0);
  path.values[ofLaterIterations] = iterationDigitBase ? number : zero;
  path.values[ofIteration] = iterationDigitBase ? zero : number;
  path.values[unused] = zero;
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
    for (VariableId id : {ofLaterIterations, ofIteration, unused})
      one.current.guardConjuncts.push_back(terms.orOf({terms.equal(currentValue(one, id), zero), hasFailed}));
  }
  return others;
}

std::optional<AtomicRunner::CompactLoop> AtomicRunner::encodeDecisionsAsNumber(const ir::Stmt &loop, PathState path) {
  if (!loop.target || decisionNumberLoop || !containsSelectOrChoose(loop) || !preventAssumeHoisting(loop, path))
    return std::nullopt;
  SaveAndRestore deciding(decisionNumberLoop, &loop);
  SaveAndRestore label(communicationBeforeLoop, path.step.communication);
  std::optional<LoopOutcomeCounts> numbers = countLoopOutcomes(loop, path);
  if (!numbers)
    return std::nullopt;
  std::optional<Rational> iterationBound = trustedRanges.bounds(numbers->iterationCount).high,
                          count = trustedRanges.bounds(numbers->totalOutcomes).high;
  if (!count && mentionsInputs(numbers->totalOutcomes))
    return std::nullopt;
  // If the iteration count is constant, all outcomes occur in every state, so apply the step's size limit to their
  // number.
  DynamicAPInt most = count ? count->numerator - 1 : DynamicAPInt(INT32_MAX);
  if (isConstant(numbers->iterationCount) && most >= MaxStatements)
    return std::nullopt;

  bool isOverFlags = !loop.operands.empty();
  CompactLoop result{.costScalesWithMemberCount = dependsOnContainer(numbers->iterationCount) &&
                                                  numbers->costScalesWithMemberCount && !isOverFlags};
  if (iterationBound)
    result.maxBranchingIterations = static_cast<int64_t>(std::min(iterationBound->numerator, DynamicAPInt(INT32_MAX)));

  // Two kinds of loop take their digits directly from the whole number, without one digit per iteration: a loop over a
  // set of flags, which skips iterations, and a loop whose test makes decisions before the iteration begins.
  bool hasDigitPerIteration = !isOverFlags && !containsSelectOrChoose(loop.test());
  SaveAndRestore base(iterationDigitBase, hasDigitPerIteration ? numbers->outcomesPerIteration : nullptr);
  Term number = chooseDecisionNumber(*numbers, most, path);
  std::optional<Paths> others = runLoopByDecisionNumber(loop, number, path, result.exitPaths);
  // A path synchronizes at most once, so the recursion below terminates.
  auto hasGotLabel = [&](const PathState &one) { return one.step.communication != path.step.communication; };
  if (!others || !all_of(*others, hasGotLabel))
    return std::nullopt;
  decisionNumberLoop = nullptr;
  iterationDigitBase = nullptr;
  for (PathState &other : *others)
    llvm::move(runLoop(loop, std::move(other)), std::back_inserter(result.exitPaths));
  return result;
}

} // namespace tenon
