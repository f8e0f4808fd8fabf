//===- StepLoops.cpp - Choosing the translation of a loop within a step ---===//
//
// A loop is either unrolled, or gets a compact form whose size does not depend on the number of iterations
// (KeptLoops.cpp, LoopChoices.cpp, LoopDuties.cpp). If an iteration has several paths, a loop over the members of a
// container gets a compact form at every capacity if it has one, since unrolling would multiply these paths.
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

/// Predicts the unrolled size of a loop from its first iterations.
class LoopGrowth {
public:
  /// `capacity` is the maximum number of iterations.
  explicit LoopGrowth(int64_t capacity) : roundsLeft(static_cast<double>(capacity)) {}

  /// Records an iteration: the number of paths that continue, and the statements executed on all paths.
  void addRound(size_t ways, unsigned statements) {
    double previous = factor;
    factor = static_cast<double>(ways) / static_cast<double>(std::max<size_t>(lastWays, 1));
    isEven = isEven && factor >= previous;
    lastWays = ways;
    lastStatements = statements;
    ++rounds;
    --roundsLeft;
  }

  /// Estimates the remaining statements, or 0 while there are few paths. Assumes exponential growth only if the growth
  /// factor has never decreased.
  double statementsToCome() const {
    // Wait a few iterations, since a counter that limits decisions, as in `if (faults < 3)`, slows the growth only
    // later.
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
  double factor = 0; ///< The factor by which the last iteration has multiplied the paths.
  bool isEven = true;
};

} // namespace

/// Returns true if a path has certainly failed, and further iterations can change neither its synchronization partner nor whether the `bound` cuts it off.
bool AtomicRunner::hasFinalFailure(const PathState &way) const {
  return way.surelyFails && !awaitsSyncPartner(way) && !way.overflow;
}

/// Runs a loop's body and its increment. Returns the paths that reach the next test, and adds the others to `exited`.
AtomicRunner::Paths AtomicRunner::runBody(const ir::Stmt &loop, Paths ways, Paths &left) {
  if (&loop == decidingLoop && iterationBase)
    for (PathState &way : ways)
      takeIterationDigit(way);
  for (PathState &way : mergePaths(runOnActivePaths(*loop.loopBody(), std::exchange(ways, {})), Kind::Continue))
    (way.step.exit == Kind::Block ? ways : left).push_back(std::move(way));
  // A path that has definitely failed leaves the loop, so a counter's range bounds the iterations.
  for (PathState &way : runOnActivePaths(*loop.loopStep(), std::exchange(ways, {})))
    (hasFinalFailure(way) ? left : ways).push_back(std::move(way));
  return ways;
}

/// Runs one iteration, with the test first for `while` and last for `do`. Returns the paths that continue.
AtomicRunner::Paths AtomicRunner::runIteration(const ir::Stmt &loop, PathState way, Paths &left) {
  if (loop.kind == Kind::While)
    return mergePaths(runBody(loop, splitOnTest(loop, singlePath(std::move(way)), left), left));
  return mergePaths(splitOnTest(loop, runBody(loop, singlePath(std::move(way)), left), left));
}

/// Returns true if a loop appears to terminate without relying on a failure.
bool AtomicRunner::seemsToTerminate(const ir::Stmt &loop, PathState way) {
  SaveAndRestore branches(usualBranch, UsualBranch::First);
  Iteration round;
  return loop.type.isFinite() || (loopDepth < MaxLoopDepth && findUsualIteration(loop, way, round));
}

/// Returns true if further iterations of a loop can affect whether the bound cuts a failed step.
bool AtomicRunner::affectsBound(const ir::Stmt &loop) {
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

/// Returns true if an iteration may multiply the number of digits in a value, as `x = x * x` does, which soon exhausts
/// memory.
static bool growsQuickly(Term next, DenseSet<Term> &seen) {
  auto isCarried = [](Term operand) { return !operand->freeIndices().empty(); };
  if (!isCarried(next) || !seen.insert(next).second)
    return false;
  if (next->op() == TermOp::Power || (next->op() == TermOp::ShiftLeft && isCarried(next->operand(1))) ||
      (next->op() == TermOp::Multiply && all_of(next->operands(), isCarried)))
    return true;
  return any_of(next->operands(), [&](Term operand) { return growsQuickly(operand, seen); });
}

/// Runs up to MaxUnrolledIterations more iterations on a failed path, if they can form a Loop term. Returns the paths that still continue.
AtomicRunner::Paths AtomicRunner::runFailedIterations(const ir::Stmt &loop, PathState way, Paths &left) {
  // The path has already passed the test, so continue as a `do` loop.
  ir::Stmt rest = loop;
  rest.kind = Kind::DoWhile;
  Iteration round{.indices = indicesFor(rest)};
  if (!allowsLoopTerms || loopDepth == MaxLoopDepth || splitsPaths(rest) || makesDecisions(rest) ||
      !findLoopFixpoint(rest, way, round))
    return singlePath(std::move(way));
  DenseSet<Term> seen;
  if (any_of(round.values, [&](const CarriedValue &value) { return growsQuickly(value.next, seen); }))
    return singlePath(std::move(way));
  round.ways = singlePath(pathAtIterationStart(round, way));
  Paths behind = pathsAfterLoop(std::move(round), MaxIterations, way);
  return runIteration(rest, std::move(behind.front()), left);
}

/// Moves the paths with a deferred range failure out of a loop that would not otherwise end. If the iterations that remain could affect the `bound`, the path fails, since it is unknown whether the bound would cut the step.
void AtomicRunner::exitFailedPaths(const ir::Stmt &loop, Paths &ways, Paths &left) {
  auto hasFailed = [&](const PathState &way) { return way.surelyFails && way.overflow && !awaitsSyncPartner(way); };
  const PathState *first = find_if(ways, hasFailed);
  if (first == ways.end() || (!rangesEndLoops && seemsToTerminate(loop, *first)))
    return;
  for (PathState &way : std::exchange(ways, {})) {
    if (!hasFailed(way)) {
      ways.push_back(std::move(way));
    } else if (!affectsBound(loop)) {
      left.push_back(std::move(way));
    } else {
      for (PathState &unfinished : runFailedIterations(loop, std::move(way), left)) {
        unfinished.now.failure = terms.orOf({unfinished.now.failure, terms.andOf(unfinished.now.guard)});
        left.push_back(std::move(unfinished));
      }
    }
  }
}

/// Unrolls a loop. After each iteration, calls `givesUp` with the number of continuing paths, and returns nothing if it
/// returns true.
std::optional<AtomicRunner::Paths> AtomicRunner::unrollStepLoop(const ir::Stmt &loop, Paths ways,
                                                                function_ref<bool(size_t ways)> givesUp) {
  Paths left;
  if (loop.kind == Kind::While)
    ways = splitOnTest(loop, std::move(ways), left);
  std::vector<std::map<VariableId, Term>> values;
  DynamicAPInt positions(0);
  // A loop without a known bound usually ends soon after a failure, so keep unrolling it while that is cheap.
  constexpr unsigned MostFailedRounds = 8, CheapStatements = 2000;
  unsigned failedRounds = 0;
  // Count only the iterations in which some path leaves the loop, since the others add no conditions to the terms.
  for (size_t round = 0, exits = 0; !ways.empty() && !problem;
       round += std::exchange(exits, left.size()) != left.size() || dropsEndlessPaths) {
    // If an iteration has changed nothing, the loop never ends.
    auto now = map_range(ways, std::mem_fn(&PathState::values));
    bool isEndless = round == MaxIterations || equal(values, now);
    values.assign(now.begin(), now.end());
    if (isEndless && dropsEndlessPaths)
      break;
    if (isEndless)
      rejectStep(loop.range,
                 "within one step a loop needs a constant bound, of at most " + Twine(MaxIterations) + " rounds")
          .note("count them in a variable that is set within the step: `for (int i = 0; i < N; i++)`");
    ways = splitOnTest(loop, runBody(loop, std::move(ways), left), left);
    failedRounds += any_of(ways, std::mem_fn(&PathState::surelyFails));
    if (!problem && (rangesEndLoops || failedRounds > MostFailedRounds || statements > CheapStatements))
      exitFailedPaths(loop, ways, left);
    // The type of the loop's index variable bounds the iterations, even if a message's length has no known range. Any path that would continue has already failed.
    bool keepsRanges = rangeTests != RangeTests::Never && none_of(ways, std::mem_fn(&PathState::overflow));
    if (++positions; loop.type.isFinite() && positions > loop.type.valueCount() && keepsRanges)
      llvm::move(std::exchange(ways, {}), std::back_inserter(left));
    if (givesUp && givesUp(ways.size()))
      return std::nullopt;
  }
  return problem ? Paths() : mergePaths(std::move(left), Kind::Break);
}

/// Adds a choice of `index` from 0 to `high` to a path. `most` is the maximum of `high` over all states.
void AtomicRunner::chooseUpTo(Term index, Term high, const DynamicAPInt &most, PathState &way) {
  // A limit that depends on the message is unknown when the choice is made, so only the guard enforces it.
  bool isEarly = !mentionsInputs(high);
  way.step.action.choices.push_back({index, terms.integer(0), isEarly ? high : terms.number(Sort::integer(), most)});
  way.choice = ++choices;
  Term isInside = terms.lessEqual(index, high);
  way.now.guard.push_back(isInside);
  if (!isEarly)
    way.now.failure = terms.andOf({isInside, way.now.failure});
}

/// Restores the state from before a trial translation of a loop, and discards any error that the trial reported.
void AtomicRunner::rollBack(const Checkpoint &mark) {
  if (!hasReachedLimit)
    problem.reset();
  statements = mark.statements;
  readsBeforeSync = mark.readsBeforeSync;
  attempts.truncate(mark.attempts);
}

/// Unrolls a loop, or returns nothing once the step is expected to exceed `most` statements. Growth is predicted only
/// if `capacity` gives the maximum number of iterations.
std::optional<AtomicRunner::Paths> AtomicRunner::unrollIfItFits(const ir::Stmt &loop, const PathState &way,
                                                                unsigned most, int64_t capacity) {
  Checkpoint start = mark();
  LoopGrowth growth(capacity);
  // If `most` is below the step's limit, it limits translation time rather than size, so rolled-back trials of inner loops count too.
  SaveAndRestore limited(effortLimit,
                         most < MaxStatements ? std::min(effortLimit, effort + (most - statements)) : effortLimit);
  std::optional<Paths> ways = unrollStepLoop(loop, singlePath(way), [&, before = statements](size_t goingOn) mutable {
    growth.addRound(goingOn, statements - std::exchange(before, statements));
    return statements + growth.statementsToCome() > most || effort > effortLimit;
  });
  if (ways && !problem)
    return ways;
  rollBack(start);
  return std::nullopt;
}

/// Returns true if an iteration count depends on a message, a buffer, or a list or set with a capacity. Such a loop usually runs far fewer iterations than its maximum, unlike a loop over a range of numbers.
bool AtomicRunner::dependsOnContainer(Term rounds) const {
  return any_of(variablesOf(rounds), [&](VariableId id) {
    if (id >= FirstInput)
      return true;
    const ProgramVariable &variable = variables[declaredVariable(id)];
    return variable.queues || (variable.written && ir::holdsSequence(variable.written->type));
  });
}

/// Guesses whether a loop iterates over a container's members, from its first non-constant test. A `for` over an index
/// has that test at the start of its body.
bool AtomicRunner::iteratesOverMembers(const ir::Stmt &loop, const PathState &way) {
  const ir::Expr *first = nullptr;
  contains(loop, [&](const ir::Stmt &s) {
    if (s.kind == Kind::Test && !s.value()->constant)
      first = s.value().get();
    return first != nullptr;
  });
  DenseMap<Term, Term> done;
  return first && dependsOnContainer(withCurrentValues(expressions.lower(*first).value, way, done));
}

/// Returns the first form that translates the loop without unrolling it. Loop terms over the main path (KeptLoops.cpp) are tried before a decision number (LoopChoices.cpp), since some values of that number may encode no path.
std::optional<AtomicRunner::CompactLoop> AtomicRunner::compactLoop(const ir::Stmt &loop, const PathState &way) {
  Checkpoint start = mark();
  for (UsualBranch usual : {UsualBranch::First, UsualBranch::Last}) {
    if (std::optional<CompactLoop> form = skipUsualIterations(loop, way, usual); form && !problem)
      return form;
    rollBack(start);
  }
  if (std::optional<CompactLoop> form = encodeDecisions(loop, way); form && !problem)
    return form;
  rollBack(start);
  if (std::optional<CompactLoop> form = deferDuties(loop, way); form && !problem)
    return form;
  rollBack(start);
  return std::nullopt;
}

/// Encodes a loop's `select` and `choose` outcomes as one number, if its container is so small that every iteration could deviate from the main path. buildCompactLoop() would then choose the position of each deviation, which gives as many paths as unrolling.
std::optional<AtomicRunner::Paths> AtomicRunner::encodeShortLoop(const ir::Stmt &loop, const PathState &way) {
  if (splitsPaths(loop) || !deferredDuties.empty())
    return std::nullopt;
  Checkpoint start = mark();
  std::optional<CompactLoop> form = encodeDecisions(loop, way);
  if (form && !problem && form->scalesWithMembers && form->capacity != 0 && form->capacity <= MostDeviations + 1)
    return std::move(form->ways);
  rollBack(start);
  return std::nullopt;
}

/// Runs a loop whose iterations have several paths. Returns nothing if it must be unrolled regardless of its size.
std::optional<AtomicRunner::Paths> AtomicRunner::runBranchingLoop(const ir::Stmt &loop, const PathState &way) {
  constexpr unsigned FewStatements = 300;
  bool mayStayCompact = allowsLoopTerms && !writesOutDecisions;
  std::optional<Paths> ways = mayStayCompact && iteratesOverMembers(loop, way)
                                  ? encodeShortLoop(loop, way)
                                  : unrollIfItFits(loop, way, statements + FewStatements);
  if (ways)
    return ways;

  Checkpoint start = mark();
  std::optional<CompactLoop> form = compactLoop(loop, way);
  if (!form)
    return std::nullopt;
  if (mayStayCompact && form->scalesWithMembers)
    return std::move(form->ways);

  // Unrolled paths have constant decisions, which makes them faster and may bound a later loop.
  rollBack(start);
  if (std::optional<Paths> unrolled = unrollIfItFits(loop, way, MaxStatements, form->capacity))
    return unrolled;
  form = compactLoop(loop, way);
  return form ? std::optional(std::move(form->ways)) : std::nullopt;
}

AtomicRunner::Paths AtomicRunner::runLoop(const ir::Stmt &loop, PathState way) {
  if (decisionCount && makesDecisions(loop))
    return countInnerLoop(loop, std::move(way));
  std::optional<Paths> ways;
  if (loopDepth < MaxLoopDepth && !hasFinalFailure(way)) {
    if (hasSinglePathBody(loop))
      ways = buildLoopTerm(loop, way);
    else if (!dropsEndlessPaths && !unrollsChoices)
      ways = runBranchingLoop(loop, way);
  }
  if (!ways)
    ways = unrollStepLoop(loop, singlePath(std::move(way)));
  return std::move(*ways);
}

} // namespace tenon
