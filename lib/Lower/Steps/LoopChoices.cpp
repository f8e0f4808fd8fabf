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

bool AtomicRunner::makesDecisions(const ir::Stmt &code) {
  return contains(code, [](const ir::Stmt &s) {
    return is_contained({Kind::Select, Kind::Confined, Kind::Pick}, s.kind);
  });
}

/// Returns true if the paths through the code may differ in a label, a fairness obligation or a reply, and so cannot be
/// merged.
bool AtomicRunner::splitsPaths(const ir::Stmt &code) const {
  return contains(code, [&](const ir::Stmt &s) {
    return s.isSynchronization() || (s.isFairnessMark() && !deferredDutyOf(s)) || s.kind == Kind::Reply;
  });
}

//===----------------------------------------------------------------------===//
// Digits
//===----------------------------------------------------------------------===//

AtomicRunner::Digits AtomicRunner::digits() const {
  ArrayRef<ir::ExprRef> parts = partsOf(decidingLoop->target);
  auto idOf = [&](size_t position) { return expressions.idOf(*rootOf(*parts[position])); };
  return {idOf(0), idOf(1), idOf(2)};
}

/// Removes the lowest digit, in the given base, from the number in a temporary, and returns that digit.
Term AtomicRunner::takeDigit(PathState &way, VariableId from, Term base) {
  Term number = currentValue(way, from);
  way.values[from] = terms.make(TermOp::Divide, {number, base}, Sort::integer());
  return terms.make(TermOp::Remainder, {number, base}, Sort::integer());
}

void AtomicRunner::takeIterationDigit(PathState &way) {
  auto [ofLaterIterations, ofIteration, unused] = digits();
  way.values[unused] = terms.add(currentValue(way, unused), currentValue(way, ofIteration));
  Term digit = takeDigit(way, ofLaterIterations, iterationBase);
  way.values[ofIteration] = digit;
}

/// Runs a `select` whose branch is determined by a digit of the enclosing loop's decision number. The branches are then mutually exclusive, and are merged like those of an `if`.
AtomicRunner::Paths AtomicRunner::selectByDigit(const ir::Stmt &select, PathState way) {
  Term branches = terms.integer(std::max<int64_t>(std::ssize(select.children), 1));
  countDecision(way, branches);
  Term digit = takeDigit(way, digits().ofIteration, branches);
  Paths ways;
  for (auto [number, child] : enumerate(select.children)) {
    PathState taking = way;
    if (&child != &select.children.back()) {
      Term isTaken = terms.equal(digit, terms.integer(static_cast<int64_t>(number)));
      restrictPath(taking, isTaken);
      restrictPath(way, terms.notOf(isTaken));
    }
    llvm::move(run(*child, std::move(taking)), std::back_inserter(ways));
  }
  return mergePaths(withoutBlocked(std::move(ways)));
}

AtomicRunner::Paths AtomicRunner::pickByDigit(const ir::Stmt &pick, PathState way) {
  const ir::Expr &span = *pick.value();
  Term one = terms.integer(1), low = valueOf(span.low(), way), high = valueOf(span.high(), way);
  Term values = greaterOf(terms.add(terms.subtract(high, low), one), one, terms);
  countDecision(way, values);
  // With a fixed or filtered range, many digit values are impossible. A separate choice would skip those, but a digit of the decision number cannot.
  if (decisionCount && (isConstant(values) || !isConstant(expressions.lower(span.filter()).value)))
    decisionCount->scalesWithMembers = false;
  store(way, pick.target, terms.add(low, takeDigit(way, digits().ofIteration, values)), /*checks=*/false);
  await(way, terms.lessEqual(low, high));
  await(way, valueOf(span.filter(), way));
  return withoutBlocked(singlePath(std::move(way)));
}

//===----------------------------------------------------------------------===//
// Counting the numbers
//===----------------------------------------------------------------------===//

void AtomicRunner::countDecision(PathState &way, Term outcomes) {
  if (!decisionCount)
    return;
  way.numbers = terms.multiply(way.numbers, outcomes);
  // Count a path even if it blocks later, because its shared reads can still take part in a data race.
  decisionCount->numbers = greaterOf(decisionCount->numbers, way.numbers, terms);
  if (!decisionCount->commonGuard)
    decisionCount->commonGuard = way.now.guard;
  erase_if(*decisionCount->commonGuard, [&](Term condition) { return !is_contained(way.now.guard, condition); });
}

/// Runs an inner loop, and counts all its `select` and `choose` statements as one decision of the enclosing iteration.
AtomicRunner::Paths AtomicRunner::countInnerLoop(const ir::Stmt &loop, PathState way) {
  if (std::optional<LoopNumbers> numbers = numbersOf(loop, way)) {
    countDecision(way, numbers->all);
    decisionCount->scalesWithMembers &= numbers->spansScaleWithMembers;
  } else {
    decisionCount->isComplete = false;
  }
  SaveAndRestore<DecisionCount *> uncounted(decisionCount, nullptr);
  return runLoop(loop, std::move(way));
}

/// Bounds the combined outcomes of a loop's `select` and `choose` statements. Returns nothing if the state before the loop does not bound its iterations or their outcomes.
std::optional<AtomicRunner::LoopNumbers> AtomicRunner::numbersOf(const ir::Stmt &loop, PathState way) {
  // While outcomes are counted, the iteration takes all its digits from one placeholder, which may have any value.
  SaveAndRestore<Term> oneIndex(iterationBase, nullptr);
  way.numbers = terms.integer(1);
  Iteration round{.spareIndices = indicesFor(loop), .countsDecisions = true};
  round.indices.emplace(digits().ofIteration, round.spareIndices.at(digits().ofIteration));
  if (loopDepth == MaxLoopDepth || !findLoopFixpoint(loop, way, round) || !round.decisions.isComplete)
    return std::nullopt;
  // Give up on an inner loop that continues after a synchronization. Only `decisionNumberLoop` itself supports that.
  if (round.hasOtherPaths && &loop != decidingLoop)
    return std::nullopt;
  LoopBounds bounds(round.test, trustedVariables(), terms);
  bounds.arbitraryIndex = round.indices.at(digits().ofIteration);
  LoopNumbers numbers{.ofIteration = bounds.upperBoundOf(round.decisions.numbers, round.values)};
  // A loop over a set that is stored as one flag per value makes decisions only for the members. The loop's operand is their count.
  Term tested = terms.andOf(round.decisions.commonGuard.value_or(std::vector<Term>()));
  numbers.rounds = loop.operands.empty() ? bounds.iterationsReaching(round.values, tested)
                                         : greaterOf(valueOf(*loop.value(), way), terms.integer(0), terms);
  if (!numbers.ofIteration || !numbers.rounds)
    return std::nullopt;
  // A message's length has no range, so cap it by the maximum iteration count, plus one iteration that fails the test.
  if (std::optional<int64_t> most =
          ranges.bounds(numbers.rounds).high ? std::nullopt : maxIterationsOf(loop, round, way))
    numbers.rounds = lesserOf(numbers.rounds, terms.integer(*most + 1), terms);
  numbers.rounds = simplified(numbers.rounds);
  numbers.all = terms.make(TermOp::Power, {numbers.ofIteration, numbers.rounds}, Sort::integer());
  numbers.spansScaleWithMembers = round.decisions.scalesWithMembers;
  return numbers;
}

//===----------------------------------------------------------------------===//
// The choice
//===----------------------------------------------------------------------===//

/// Adds to a path the choice of the number whose digits decide the loop's `select` and `choose` statements, and returns its Index term. The number is at most `most` in any state.
Term AtomicRunner::chooseNumber(const LoopNumbers &numbers, const DynamicAPInt &most, PathState &way) {
  size_t id = way.step.action.choices.size() * variables.size() + digits().ofIteration;
  // Give the index an upper bound only if that is not huge. Some engines use it to make one copy per number.
  Term index =
      terms.index(FirstOwnIndex + 1 + id, DynamicAPInt(0), most < INT32_MAX ? std::optional(most) : std::nullopt);
  chooseUpTo(index, terms.subtract(numbers.all, terms.integer(1)), most, way);
  return index;
}

/// Runs the loop with its decisions taken from the digits of `number`, and adds the paths after it to `exited`. Returns the paths that have synchronized and continue the loop, which `number` no longer decides. Returns nothing if this form does not fit the loop.
std::optional<AtomicRunner::Paths> AtomicRunner::runByNumber(const ir::Stmt &loop, Term number, PathState way,
                                                             Paths &left) {
  auto [ofLaterIterations, ofIteration, unused] = digits();
  Term zero = terms.integer(0);
  way.values[ofLaterIterations] = iterationBase ? number : zero;
  way.values[ofIteration] = iterationBase ? zero : number;
  way.values[unused] = zero;
  Paths others;
  if (splitsPaths(loop)) {
    Iteration round;
    std::optional<int64_t> rounds = allowsLoopTerms ? findUsualIteration(loop, way, round) : std::nullopt;
    if (!rounds)
      return std::nullopt;
    others = runUsualIterations(loop, std::move(round), *rounds, std::move(way), left);
    left = mergePaths(std::move(left), Kind::Break);
  } else {
    left = runLoop(loop, std::move(way));
  }
  for (PathState &one : concat<PathState>(left, others)) {
    // Require all unused digits to be 0, so that each path has one number. A failed path is exempt, since it must not block (see blockPathUntil()).
    Term hasFailed = awaitsSyncPartner(one) ? one.now.failure : falseTerm;
    for (VariableId id : {ofLaterIterations, ofIteration, unused})
      one.now.guard.push_back(terms.orOf({terms.equal(currentValue(one, id), zero), hasFailed}));
  }
  return others;
}

std::optional<AtomicRunner::CompactLoop> AtomicRunner::encodeDecisions(const ir::Stmt &loop, PathState way) {
  if (!loop.target || decidingLoop || !makesDecisions(loop) || !keepWaitsAfterMessage(loop, way))
    return std::nullopt;
  SaveAndRestore deciding(decidingLoop, &loop);
  SaveAndRestore label(labelBeforeLoop, way.step.communication);
  std::optional<LoopNumbers> numbers = numbersOf(loop, way);
  if (!numbers)
    return std::nullopt;
  std::optional<Rational> rounds = ranges.bounds(numbers->rounds).high, count = ranges.bounds(numbers->all).high;
  if (!count && mentionsInputs(numbers->all))
    return std::nullopt;
  // If the iteration count is constant, all outcomes occur in every state, so apply the step's size limit to their number.
  DynamicAPInt most = count ? count->numerator - 1 : DynamicAPInt(INT32_MAX);
  if (isConstant(numbers->rounds) && most >= MaxStatements)
    return std::nullopt;

  bool isOverFlags = !loop.operands.empty();
  CompactLoop result{.scalesWithMembers =
                         dependsOnContainer(numbers->rounds) && numbers->spansScaleWithMembers && !isOverFlags};
  if (rounds)
    result.capacity = static_cast<int64_t>(std::min(rounds->numerator, DynamicAPInt(INT32_MAX)));

  // Two kinds of loop take their digits directly from the whole number, without one digit per iteration: a loop over a set of flags, which skips iterations, and a loop whose test makes decisions before the iteration begins.
  bool hasDigitForEachRound = !isOverFlags && !makesDecisions(loop.test());
  SaveAndRestore base(iterationBase, hasDigitForEachRound ? numbers->ofIteration : nullptr);
  Term number = chooseNumber(*numbers, most, way);
  std::optional<Paths> others = runByNumber(loop, number, way, result.ways);
  // A path synchronizes at most once, so the recursion below terminates.
  auto hasGotLabel = [&](const PathState &one) { return one.step.communication != way.step.communication; };
  if (!others || !all_of(*others, hasGotLabel))
    return std::nullopt;
  decidingLoop = nullptr;
  iterationBase = nullptr;
  for (PathState &other : *others)
    llvm::move(runLoop(loop, std::move(other)), std::back_inserter(result.ways));
  return result;
}

} // namespace tenon
