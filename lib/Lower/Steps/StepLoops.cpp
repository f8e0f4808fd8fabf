//===- StepLoops.cpp - Choosing the translation of a loop within a step ---===//
//
// A loop is unrolled if that is cheap. Otherwise it gets a form whose size does not depend on the capacity of the
// containers that it iterates over (KeptLoops.cpp, LoopChoices.cpp, LoopDuties.cpp).
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

#include <cmath>

using namespace llvm;

namespace tenon {

namespace {

/// Foresees from the first rounds of a loop how large it gets when it is written out.
class LoopGrowth {
public:
  /// The loop has at most so many rounds.
  explicit LoopGrowth(int64_t capacity) : roundsLeft(static_cast<double>(capacity)) {}

  /// A round had so many statements on all its ways, and so many ways go on.
  void addRound(size_t ways, unsigned statements) {
    double previous = factor;
    factor = static_cast<double>(ways) / static_cast<double>(std::max<size_t>(lastWays, 1));
    isEven = isEven && factor >= previous;
    lastWays = ways;
    lastStatements = statements;
    ++rounds;
    --roundsLeft;
  }

  /// It is 0 while the ways are few. They are taken to go on multiplying only if they have done so evenly.
  double statementsToCome() const {
    // A counter that limits the decisions, as in `if (faults < 3)`, slows the growth only after some rounds.
    constexpr unsigned FewWays = 32, FewRounds = 3;
    if (lastWays <= FewWays || rounds <= FewRounds || roundsLeft <= 0)
      return 0;
    if (!isEven || factor <= 1)
      return lastStatements * roundsLeft;
    return lastStatements * factor * (std::pow(factor, roundsLeft) - 1) / (factor - 1);
  }

private:
  double roundsLeft;
  unsigned rounds = 0, lastStatements = 0;
  size_t lastWays = 1;
  double factor = 0; ///< By which the last round has multiplied the ways.
  bool isEven = true;
};

} // namespace

/// Whether a way has failed, and more rounds can change neither its partner nor whether the bound cuts it.
bool AtomicRunner::isSettled(const PathState &way) const {
  return way.surelyFails && !looksForPartner(way) && !way.overflow;
}

/// Runs the body of a loop and what follows it, and returns the ways that come to its next test.
AtomicRunner::Paths AtomicRunner::runBody(const ir::Stmt &loop, Paths ways, Paths &left) {
  if (&loop == decidingLoop && iterationBase)
    for (PathState &way : ways)
      takeIterationDigit(way);
  for (PathState &way : joined(advance(*loop.loopBody(), std::exchange(ways, {})), Kind::Continue))
    (way.step.exit == Kind::Block ? ways : left).push_back(std::move(way));
  // A way that is settled leaves, so a counter's range bounds its loop.
  for (PathState &way : advance(*loop.loopStep(), std::exchange(ways, {})))
    (isSettled(way) ? left : ways).push_back(std::move(way));
  return ways;
}

/// A round of a `while` begins with the test, and that of a `do` ends with it. The result is the ways that go on.
AtomicRunner::Paths AtomicRunner::runIteration(const ir::Stmt &loop, PathState way, Paths &left) {
  if (loop.kind == Kind::While)
    return joined(runBody(loop, branch(loop, only(std::move(way)), left), left));
  return joined(branch(loop, runBody(loop, only(std::move(way)), left), left));
}

/// Whether a loop seems to end without the help of a failure.
bool AtomicRunner::endsByItself(const ir::Stmt &loop, PathState way) {
  SaveAndRestore branches(usualBranch, UsualBranch::First);
  Iteration round;
  return loop.type.isFinite() || (loopDepth < MaxLoopDepth && findUsualIteration(loop, way, round));
}

/// Whether more rounds of a loop can change if the bound cuts a step that has failed.
bool AtomicRunner::mattersToBound(const ir::Stmt &loop) {
  if (!boundSlice) {
    BitVector seen(variables.size());
    seen.set(0, stateVariables).reset(ignoredByBound);
    // A partner may copy any shared variable to one that the bound reads.
    auto hasPartner = [](const ir::Stmt &s) { return s.isSynchronization() && !isNameOfStep(s); };
    for (const StepPath::Piece &piece : path)
      if (piece.edge->action && contains(*piece.edge->action, hasPartner))
        seen.set(ownVariables, stateVariables);
    boundSlice.emplace(path, std::move(seen), expressions.idOf);
  }
  return boundSlice->has(loop);
}

/// Whether a round may multiply the length of a number, which then soon fits into no memory.
static bool growsQuickly(Term next, DenseSet<Term> &seen) {
  auto isCarried = [](Term operand) { return !operand->freeIndices().empty(); };
  if (!isCarried(next) || !seen.insert(next).second)
    return false;
  if (next->op() == TermOp::Power || (next->op() == TermOp::ShiftLeft && isCarried(next->operand(1))) ||
      (next->op() == TermOp::Multiply && all_of(next->operands(), isCarried)))
    return true;
  return any_of(next->operands(), [&](Term operand) { return growsQuickly(operand, seen); });
}

/// Runs as many more rounds as a loop without a limit may have, if they can be a Loop. The result is the ways that
/// still go on.
AtomicRunner::Paths AtomicRunner::runFailedIterations(const ir::Stmt &loop, PathState way, Paths &left) {
  // The way has passed the test already.
  ir::Stmt rest = loop;
  rest.kind = Kind::DoWhile;
  Iteration round{.indices = indicesFor(rest)};
  if (!keepsLoops || loopDepth == MaxLoopDepth || splitsPaths(rest) || makesDecisions(rest) ||
      !findLoopFixpoint(rest, way, round))
    return only(std::move(way));
  DenseSet<Term> seen;
  if (any_of(round.values, [&](const CarriedValue &value) { return growsQuickly(value.next, seen); }))
    return only(std::move(way));
  round.ways = only(pathAtIterationStart(round, way));
  Paths behind = pathsAfterLoop(std::move(round), MaxIterations, way);
  return runIteration(rest, std::move(behind.front()), left);
}

/// A way that only the bound can still excuse leaves a loop that nothing else ends. If it is left with rounds that
/// matter, nobody can tell whether the bound would cut the step, so it fails.
void AtomicRunner::finishFailed(const ir::Stmt &loop, Paths &ways, Paths &left) {
  auto hasFailed = [&](const PathState &way) { return way.surelyFails && way.overflow && !looksForPartner(way); };
  const PathState *first = find_if(ways, hasFailed);
  if (first == ways.end() || (!rangesEndLoops && endsByItself(loop, *first)))
    return;
  for (PathState &way : std::exchange(ways, {})) {
    if (!hasFailed(way)) {
      ways.push_back(std::move(way));
    } else if (!mattersToBound(loop)) {
      left.push_back(std::move(way));
    } else {
      for (PathState &unfinished : runFailedIterations(loop, std::move(way), left)) {
        unfinished.now.failure = terms.orOf({unfinished.now.failure, terms.andOf(unfinished.now.guard)});
        left.push_back(std::move(unfinished));
      }
    }
  }
}

/// There is no result if `givesUp` says so. It is told after each round how many ways go on.
std::optional<AtomicRunner::Paths> AtomicRunner::unrollStepLoop(const ir::Stmt &loop, Paths ways,
                                                                function_ref<bool(size_t ways)> givesUp) {
  Paths left;
  if (loop.kind == Kind::While)
    ways = branch(loop, std::move(ways), left);
  std::vector<std::map<VariableId, Term>> values;
  DynamicAPInt positions(0);
  // A loop without a known limit mostly ends soon after a failure, so it is written out while that is cheap.
  constexpr unsigned MostFailedRounds = 8, CheapStatements = 2000;
  unsigned failedRounds = 0;
  // A round after which no way has left makes the terms no more conditional, and does not count.
  for (size_t round = 0, exits = 0; !ways.empty() && !problem;
       round += std::exchange(exits, left.size()) != left.size() || cutsLoops) {
    // After a round that has changed nothing, all later ones would be the same.
    auto now = map_range(ways, std::mem_fn(&PathState::values));
    bool isEndless = round == MaxIterations || equal(values, now);
    values.assign(now.begin(), now.end());
    if (isEndless && cutsLoops)
      break;
    if (isEndless)
      refuse(loop.range,
             "within one step a loop needs a constant bound, of at most " + Twine(MaxIterations) + " rounds")
          .note("count them in a variable that is set within the step: `for (int i = 0; i < N; i++)`");
    ways = branch(loop, runBody(loop, std::move(ways), left), left);
    failedRounds += any_of(ways, std::mem_fn(&PathState::surelyFails));
    if (!problem && (rangesEndLoops || failedRounds > MostFailedRounds || statements > CheapStatements))
      finishFailed(loop, ways, left);
    // The type of a cursor ends its loop also where the length of a message has no known range. A way that would go on
    // has failed.
    bool keepsRanges = rangeTests != RangeTests::Never && none_of(ways, std::mem_fn(&PathState::overflow));
    if (++positions; loop.type.isFinite() && positions > loop.type.valueCount() && keepsRanges)
      llvm::move(std::exchange(ways, {}), std::back_inserter(left));
    if (givesUp && givesUp(ways.size()))
      return std::nullopt;
  }
  return problem ? Paths() : joined(std::move(left), Kind::Break);
}

/// Adds a choice from 0 up to `high` for a loop. `most` is the greatest value of that in any state.
void AtomicRunner::chooseUpTo(Term index, Term high, const DynamicAPInt &most, PathState &way) {
  // What depends on a message is not known when the choice is made, so only the guard has it.
  bool isEarly = !mentionsInputs(high);
  way.step.action.choices.push_back({index, terms.integer(0), isEarly ? high : terms.number(Sort::integer(), most)});
  way.choice = ++choices;
  Term isInside = terms.lessEqual(index, high);
  way.now.guard.push_back(isInside);
  if (!isEarly)
    way.now.failure = terms.andOf({isInside, way.now.failure});
}

/// Takes back what the attempt at one form of a loop has left, also its refusal.
void AtomicRunner::rollBack(const Checkpoint &mark) {
  if (!hasReachedLimit && !hasManyLoops)
    problem.reset();
  statements = mark.statements;
  effortOverMembers = mark.effortOverMembers;
  earlyReads = mark.earlyReads;
  attempts.truncate(mark.attempts);
}

/// There is no result as soon as the step is expected to get more than `most` statements. That is foreseen only if the
/// most rounds of the loop are given.
std::optional<AtomicRunner::Paths> AtomicRunner::unrollIfItFits(const ir::Stmt &loop, const PathState &way,
                                                                unsigned most, int64_t capacity) {
  Checkpoint start = mark();
  LoopGrowth growth(capacity);
  // Below the limit of a step, `most` says what the attempt is worth, so the attempts at inner loops count too.
  SaveAndRestore limited(mostEffort,
                         most < MaxStatements ? std::min(mostEffort, effort + (most - statements)) : mostEffort);
  std::optional<Paths> ways = unrollStepLoop(loop, only(way), [&, before = statements](size_t goingOn) mutable {
    growth.addRound(goingOn, statements - std::exchange(before, statements));
    return statements + growth.statementsToCome() > most || effort > mostEffort;
  });
  if (ways && !problem)
    return ways;
  rollBack(start);
  return std::nullopt;
}

/// Whether a number of rounds comes from a message, a buffer, or a list or set with a capacity. A capacity is seldom
/// reached, whereas the range of a number usually is.
bool AtomicRunner::countsMembers(Term rounds) const {
  return any_of(variablesOf(rounds), [&](VariableId id) {
    if (id >= FirstInput)
      return true;
    const ProgramVariable &variable = variables[declaredVariable(id)];
    return variable.queues || (variable.written && ir::holdsSequence(variable.written->type));
  });
}

/// It is a guess from the first test, which a `for` over an index has at the beginning of its body.
bool AtomicRunner::iteratesOverMembers(const ir::Stmt &loop, const PathState &way) {
  const ir::Expr *first = nullptr;
  contains(loop, [&](const ir::Stmt &s) {
    if (s.kind == Kind::Test && !s.value()->constant)
      first = s.value().get();
    return first != nullptr;
  });
  DenseMap<Term, Term> done;
  return first && countsMembers(substituted(expressions.lower(*first).value, way, done));
}

/// The first form that suits the loop. Positions have no more values than the loop has ways, and numbers may have.
std::optional<AtomicRunner::CompactLoop> AtomicRunner::compactLoop(const ir::Stmt &loop, const PathState &way) {
  SaveAndRestore seeking(seeksCompactForm, true);
  Checkpoint start = mark();
  for (UsualBranch usual : {UsualBranch::First, UsualBranch::Last}) {
    if (std::optional<CompactLoop> form = skipUsualIterations(loop, way, usual); form && !problem)
      return form;
    rollBack(start);
  }
  if (std::optional<CompactLoop> form = numberDecisions(loop, way); form && !problem)
    return form;
  rollBack(start);
  if (std::optional<CompactLoop> form = deferDuties(loop, way); form && !problem)
    return form;
  rollBack(start);
  return std::nullopt;
}

/// How many copies other engines need for these choices.
static double copiesFor(ArrayRef<StepChoice> choices) {
  double copies = 1;
  for (const StepChoice &choice : choices) {
    const auto &[least, most] = choice.index->range();
    copies *= least && most && *most - *least < INT32_MAX ? double(int64_t(*most - *least + 1)) : INT32_MAX;
  }
  return copies;
}

/// Whether a loop goes through a few values of an index that no capacity limits. Its copies are preferred to any
/// compact form, and the search for one would run more rounds than it has.
bool AtomicRunner::hasFewFixedIterations(const ir::Stmt &loop, PathState way) {
  constexpr int64_t FewRounds = 4;
  auto isBranchingLoop = [&](const ir::Stmt &s) { return s.isLoop() && (makesDecisions(s) || splitsPaths(s)); };
  if (!keepsLoops || !loop.type.isFinite() || loop.type.valueCount() > FewRounds + 1 ||
      contains(*loop.loopBody(), isBranchingLoop))
    return false;
  SaveAndRestore branches(usualBranch, UsualBranch::First);
  Checkpoint start = mark();
  Iteration round;
  bool hasRounds = findUsualIteration(loop, way, round).has_value();
  rollBack(start);
  Term inState =
      hasRounds ? LoopBounds(round.test, trustedVariables(), terms).iterationsInState(round.values) : nullptr;
  return hasRounds && !(inState && countsMembers(inState));
}

/// Runs a loop whose rounds have several ways. There is no result if it has to be written out, however large it gets.
std::optional<AtomicRunner::Paths> AtomicRunner::runBranchingLoop(const ir::Stmt &loop, const PathState &way) {
  // So many statements or copies take about as long as the rest of a small check.
  constexpr unsigned FewStatements = 300, FewCopies = 1024;
  // The search for a compact outer loop runs this one dozens of times. Decisions as numbers would cost more than that.
  constexpr unsigned FewInnerStatements = 40;
  unsigned allowance = seeksCompactForm && !makesDecisions(loop) ? FewInnerStatements : FewStatements;
  Checkpoint start = mark();
  auto hasFewCopies = [&](const PathState &one) {
    return copiesFor(ArrayRef(one.step.action.choices).drop_front(way.step.action.choices.size())) <= FewCopies;
  };
  if (std::optional<Paths> written = unrollIfItFits(loop, way, statements + allowance);
      written && all_of(*written, hasFewCopies))
    return written;

  rollBack(start);
  if (hasFewFixedIterations(loop, way))
    if (std::optional<Paths> written = unrollIfItFits(loop, way, MaxStatements, int64_t(loop.type.valueCount()) - 1))
      return written;
  std::optional<CompactLoop> form = compactLoop(loop, way);
  if (!form)
    return std::nullopt;
  // Each way that is written out has constants for its decisions, which makes it quicker and may bound a later loop.
  bool prefersCopies = !form->followsMembers || !keepsLoops || writesOutDecisions;
  int64_t worth = prefersCopies ? MaxStatements : std::min<int64_t>(form->wastedNumbers, MaxStatements);
  if (worth <= FewStatements)
    return std::move(form->ways);

  rollBack(start);
  auto most = static_cast<unsigned>(std::min<int64_t>(statements + worth, MaxStatements));
  if (std::optional<Paths> written = unrollIfItFits(loop, way, most, form->capacity))
    return written;
  form = compactLoop(loop, way);
  return form ? std::optional(std::move(form->ways)) : std::nullopt;
}

/// A loop that is cheap to write out still multiplies the ways, on each of which the next one is then written out.
std::optional<AtomicRunner::Paths> AtomicRunner::runLoopOverMembers(const ir::Stmt &loop, const PathState &way) {
  constexpr unsigned ManyStatements = MaxStatements / 20;
  Checkpoint start = mark();
  if (memberLoops == MemberLoops::Compact) {
    // In so few rounds, the positions of all decisions would be a form too, with as many ways as the copies have.
    constexpr int64_t FewRounds = 4;
    std::optional<CompactLoop> form = numberDecisions(loop, way);
    if (!form || problem || form->capacity == 0 || form->capacity > FewRounds) {
      rollBack(start);
      form = compactLoop(loop, way);
    }
    if (form && form->followsMembers)
      return std::move(form->ways);
    rollBack(start);
  } else if (effortOverMembers > ManyStatements && !problem) {
    hasManyLoops = true;
    refuse(loop.range, "the loops are not worth writing out"); // atomicSteps() begins again.
    return Paths();
  }
  uint64_t effortBefore = effort;
  std::optional<Paths> ways = runBranchingLoop(loop, way);
  effortOverMembers = start.effortOverMembers + (effort - effortBefore);
  return ways;
}

AtomicRunner::Paths AtomicRunner::runLoop(const ir::Stmt &loop, PathState way) {
  if (counted && makesDecisions(loop))
    return countInnerLoop(loop, std::move(way));
  std::optional<Paths> ways;
  if (loopDepth < MaxLoopDepth && !isSettled(way)) {
    // With labels or fairness, a compact form has several ways too, and costs more than the copies for a short list.
    bool mayJoinWays = memberLoops != MemberLoops::BestForEach && !splitsPaths(loop) && deferredDuties.empty();
    if (hasSinglePathBody(loop))
      ways = buildLoopTerm(loop, way);
    else if (!cutsLoops && !picksConstants)
      ways =
          mayJoinWays && iteratesOverMembers(loop, way) ? runLoopOverMembers(loop, way) : runBranchingLoop(loop, way);
  }
  if (!ways)
    ways = unrollStepLoop(loop, only(std::move(way)));
  return std::move(*ways);
}

} // namespace tenon
