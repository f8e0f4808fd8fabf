//===- StepLoops.cpp - Choosing the translation of a loop within a step ---===//
//
// A loop is either unrolled, or becomes a Loop term, whose size does not depend on the number of iterations
// (KeptLoops.cpp). Its decisions are then inputs of that term (LoopChoices.cpp), and its `weak` and `strong` statements
// are recorded in it (LoopDuties.cpp). Unrolling multiplies the paths of a branching loop. So such a loop is unrolled
// only if the step keeps few paths and no container bounds the loop, or if no Loop term can express it.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

/// Returns true if a path has certainly failed, and further iterations can change neither its synchronization partner
/// nor whether the `bound` cuts it off.
bool AtomicRunner::hasFinalFailure(const PathState &path) const {
  return path.surelyFails && !awaitsSyncPartner(path) && !path.hasOutOfRangeValue;
}

/// Runs a loop's body and its increment. Returns the paths that reach the next test, and adds the others to `exited`.
AtomicRunner::Paths AtomicRunner::runBody(const ir::Stmt &loop, Paths paths, Paths &exited) {
  for (PathState &path : mergePaths(runOnActivePaths(*loop.loopBody(), std::exchange(paths, {})), Kind::Continue))
    (path.step.exitKind == Kind::Block ? paths : exited).push_back(std::move(path));
  // A path that has definitely failed leaves the loop, so a counter's range bounds the iterations.
  for (PathState &path : runOnActivePaths(*loop.loopStep(), std::exchange(paths, {})))
    (hasFinalFailure(path) ? exited : paths).push_back(std::move(path));
  return paths;
}

/// Runs one iteration, with the test first for `while` and last for `do`. Returns the paths that continue.
AtomicRunner::Paths AtomicRunner::runIteration(const ir::Stmt &loop, PathState path, Paths &exited) {
  if (loop.kind == Kind::While)
    return mergePaths(runBody(loop, splitOnTest(loop, singlePath(std::move(path)), exited), exited));
  return mergePaths(splitOnTest(loop, runBody(loop, singlePath(std::move(path)), exited), exited));
}

/// Returns true if a loop appears to terminate without relying on a failure.
bool AtomicRunner::seemsToTerminate(const ir::Stmt &loop, PathState path) {
  SaveAndRestore branches(mainPathBranch, MainPathBranch::First);
  SymbolicIteration iteration;
  return loop.type.isFinite() || (loopDepth < MaxLoopTermDepth && findMainPathIteration(loop, path, iteration));
}

/// Returns true if further iterations of a loop can affect whether the bound cuts a failed step.
bool AtomicRunner::mayAffectBoundCheck(const ir::Stmt &loop) {
  if (!boundSlice) {
    BitVector seen(variables.size());
    seen.set(0, stateVariableCount).reset(options.variablesNotReadByBound);
    // A partner may copy any shared variable to one that the bound reads.
    auto hasPartner = [](const ir::Stmt &s) { return s.isSynchronization() && !isStepNameMarker(s); };
    for (const StepPath::Piece &piece : stepPieces)
      if (piece.edge->action && contains(*piece.edge->action, hasPartner))
        seen.set(localVariableCount, stateVariableCount);
    boundSlice.emplace(stepPieces, std::move(seen), translator.idOf);
  }
  return boundSlice->containsStatement(loop);
}

/// Returns true if an iteration may multiply the number of digits in a value, as `x = x * x` does, which soon exhausts
/// memory.
static bool mayMultiplyDigitCount(Term next, DenseSet<Term> &seen) {
  auto isCarried = [](Term operand) { return !operand->freeIndices().empty(); };
  if (!isCarried(next) || !seen.insert(next).second)
    return false;
  if (next->op() == TermOp::Power || (next->op() == TermOp::ShiftLeft && isCarried(next->operand(1))) ||
      (next->op() == TermOp::Multiply && all_of(next->operands(), isCarried)))
    return true;
  return any_of(next->operands(), [&](Term operand) { return mayMultiplyDigitCount(operand, seen); });
}

/// Runs up to MaxUnrolledIterations more iterations on a failed path, if they can form a Loop term. Returns the paths
/// that still continue.
AtomicRunner::Paths AtomicRunner::runIterationsAfterFailure(const ir::Stmt &loop, PathState path, Paths &exited) {
  // The path has already passed the test, so continue as a `do` loop.
  ir::Stmt rest = loop;
  rest.kind = Kind::DoWhile;
  SymbolicIteration iteration{.placeholderOfVariable = placeholdersForAssigned(rest)};
  if (strategy.loops == Loops::Unrolled || loopDepth == MaxLoopTermDepth || hasUnmergeablePaths(rest) ||
      containsSelectOrChoose(rest) || !findLoopFixpoint(rest, path, iteration))
    return singlePath(std::move(path));
  DenseSet<Term> seen;
  if (any_of(iteration.carriedValues,
             [&](const CarriedValue &value) { return mayMultiplyDigitCount(value.next, seen); }))
    return singlePath(std::move(path));
  iteration.exitingAndContinuingPaths = singlePath(pathAtIterationStart(iteration, path));
  Paths behind = pathsAfterLoop(std::move(iteration), MaxUnrolledIterations, path);
  return runIteration(rest, std::move(behind.front()), exited);
}

/// Moves the paths with a deferred range failure out of a loop that would not otherwise end. If the iterations that
/// remain could affect the `bound`, the path fails, since it is unknown whether the bound would cut the step.
void AtomicRunner::exitFailedPaths(const ir::Stmt &loop, Paths &paths, Paths &exited) {
  auto hasFailed = [&](const PathState &path) {
    return path.surelyFails && path.hasOutOfRangeValue && !awaitsSyncPartner(path);
  };
  const PathState *first = find_if(paths, hasFailed);
  if (first == paths.end() || (strategy.loopEnd == Strategy::LoopEnd::ByTest && seemsToTerminate(loop, *first)))
    return;
  for (PathState &path : std::exchange(paths, {})) {
    if (!hasFailed(path)) {
      paths.push_back(std::move(path));
    } else if (!mayAffectBoundCheck(loop)) {
      exited.push_back(std::move(path));
    } else {
      for (PathState &unfinished : runIterationsAfterFailure(loop, std::move(path), exited)) {
        unfinished.current.failureCondition =
            terms.orOf({unfinished.current.failureCondition, terms.andOf(unfinished.current.guardConjuncts)});
        exited.push_back(std::move(unfinished));
      }
    }
  }
}

/// Unrolls a loop. After each iteration, calls `givesUp` with the number of paths so far, and returns nothing if it
/// returns true.
std::optional<AtomicRunner::Paths> AtomicRunner::unrollStepLoop(const ir::Stmt &loop, Paths paths,
                                                                function_ref<bool(size_t paths)> givesUp) {
  Paths exited;
  if (loop.kind == Kind::While)
    paths = splitOnTest(loop, std::move(paths), exited);
  std::vector<std::map<VariableId, Term>> values;
  DynamicAPInt positions(0);
  // A loop without a known bound usually ends soon after a failure, so keep unrolling it while that is cheap.
  constexpr unsigned MaxIterationsAfterFailure = 8;
  unsigned failedIterations = 0;
  // Count only the iterations in which some path leaves the loop, since the others add no conditions to the terms.
  for (size_t iteration = 0, exits = 0; !paths.empty() && !stepError;
       iteration += std::exchange(exits, exited.size()) != exited.size() || enclosing.isRetest) {
    // If an iteration has changed nothing, the loop never ends.
    auto now = map_range(paths, std::mem_fn(&PathState::values));
    bool isEndless = iteration == MaxUnrolledIterations || equal(values, now);
    values.assign(now.begin(), now.end());
    if (isEndless && enclosing.isRetest)
      break;
    if (isEndless)
      rejectStep(loop.range, "within one step a loop needs a constant bound, of at most " +
                                 Twine(MaxUnrolledIterations) + " rounds")
          .note("count them in a variable that is set within the step: `for (int i = 0; i < N; i++)`");
    paths = splitOnTest(loop, runBody(loop, std::move(paths), exited), exited);
    ++unrolled.iterations;
    failedIterations += any_of(paths, std::mem_fn(&PathState::surelyFails));
    if (!stepError &&
        (strategy.loopEnd == Strategy::LoopEnd::ByRanges || failedIterations > MaxIterationsAfterFailure ||
         statementCount > tuning::MaxStatementsUnrolledAfterFailure))
      exitFailedPaths(loop, paths, exited);
    // The type of the loop's index variable bounds the iterations, even if a message's length has no known range. Any
    // path that would continue has already failed.
    bool keepsRanges =
        options.rangeTests != RangeTests::Never && none_of(paths, std::mem_fn(&PathState::hasOutOfRangeValue));
    if (++positions; loop.type.isFinite() && positions > loop.type.valueCount() && keepsRanges)
      llvm::move(std::exchange(paths, {}), std::back_inserter(exited));
    if (givesUp && givesUp(paths.size() + exited.size()))
      return std::nullopt;
  }
  return stepError ? Paths() : mergePaths(std::move(exited), Kind::Break);
}

/// Adds a choice of `index` from 0 to `high` to a path. `most` is the maximum of `high` over all states.
void AtomicRunner::addChoiceUpTo(Term index, Term high, const DynamicAPInt &most, PathState &path) {
  // A limit that depends on the message is unknown when the choice is made, so only the guard enforces it.
  bool isEarly = !mentionsInputs(high);
  path.step.action.choices.push_back({index, terms.integer(0), isEarly ? high : terms.number(Sort::integer(), most)});
  path.mergeGroup = ++lastMergeGroup;
  Term isInside = terms.lessEqual(index, high);
  path.current.guardConjuncts.push_back(isInside);
  if (!isEarly)
    path.current.failureCondition = terms.andOf({isInside, path.current.failureCondition});
}

/// Restores the state from before a trial translation of a loop, and discards any error that the trial reported.
void AtomicRunner::rollBack(const Checkpoint &mark) {
  if (!hasReachedLimit)
    stepError.reset();
  statementCount = mark.statementCount;
  readsBeforeSync = mark.readsBeforeSync;
  partialSteps.truncate(mark.partialStepCount);
  decisions.successor = mark.decisionSuccessor;
  unrolled = mark.unrolled;
}

/// Returns true if a test within a loop depends both on a container and on a variable that the loop changes, as
/// `i < #list` does. Most of the loop's copies would then serve unused slots.
bool AtomicRunner::isBoundedByContainer(const ir::Stmt &loop, const PathState &path) {
  std::map<VariableId, Term> changed = placeholdersForAssigned(loop);
  DenseMap<Term, Term> done;
  return contains(loop, [&](const ir::Stmt &s) {
    Term test = s.kind == Kind::Test ? translator.lower(*s.value()).value : nullptr;
    return test && any_of(variablesOf(test), [&](VariableId id) { return changed.contains(id); }) &&
           dependsOnContainer(withCurrentValues(test, path, done));
  });
}

/// Returns true if a `choose` in a loop may have so many values that no search can try them in two iterations. The step
/// is then left to the solver, which is bad at dividing a decision number into such digits.
bool AtomicRunner::hasWideChoice(const ir::Stmt &loop, const PathState &path) {
  DenseMap<Term, Term> done;
  auto boundsOf = [&](const ir::Expr &end) {
    return declaredRanges.bounds(withCurrentValues(translator.lower(end).value, path, done));
  };
  return contains(loop, [&](const ir::Stmt &s) {
    if (s.kind != Kind::Pick)
      return false;
    std::optional<Rational> low = boundsOf(s.value()->low()).low, high = boundsOf(s.value()->high()).high;
    if (!low || !high)
      return true;
    DynamicAPInt width = high->numerator - low->numerator;
    return width * width > static_cast<int64_t>(tuning::MaxInputCombinationsPerStep);
  });
}

/// Returns true if two loops with this many paths could be unrolled one after the other.
static bool areVeryFewPaths(size_t count) {
  return count * count <= tuning::MaxUnrolledLoopPaths;
}

/// Unrolls a branching loop, or returns nothing if the step would get too many paths. Its decisions become constants or
/// separate choices, which suits the solver and the reductions, and paths that are impossible or equal disappear.
/// Statements that were rolled back count too, which limits all trials of a step together.
std::optional<AtomicRunner::Paths> AtomicRunner::unrollIfSmall(const ir::Stmt &loop, const PathState &path,
                                                               bool needsVeryFewPaths) {
  Checkpoint start = makeCheckpoint();
  std::optional<Paths> paths = unrollStepLoop(loop, singlePath(path), [&](size_t pathCount) {
    size_t total = start.unrolled.paths + pathCount;
    return strategy.prefersCompactLoops() && pathCount > 1 &&
           ((needsVeryFewPaths ? !areVeryFewPaths(total) : total > tuning::MaxUnrolledLoopPaths) ||
            totalStatementCount > MaxStatements);
  });
  if (!paths || stepError) {
    rollBack(start);
    return std::nullopt;
  }
  unrolled.paths = start.unrolled.paths + std::max<size_t>(paths->size(), 1) - 1;
  return paths;
}

/// Returns true if an iteration count depends on a message, a buffer, or a list or set with a capacity. Such a loop
/// usually runs far fewer iterations than its maximum, unlike a loop over a range of numbers.
bool AtomicRunner::dependsOnContainer(Term iterationBound) const {
  return any_of(variablesOf(iterationBound), [&](VariableId id) {
    if (id >= FirstInput)
      return true;
    const ProgramVariable &variable = variables[declaredVariable(id)];
    const ColumnPath *source = variable.sourcePath.get();
    return variable.channelQueuesType ||
           (source && (ir::containsSequence(source->variableType) ||
                       source->variableType.innermostElement().is(DataType::Kind::Queue)));
  });
}

/// Translates a branching loop without unrolling it, or returns nothing. If its paths deviate from a main path only a
/// few times, the step chooses where they do (KeptLoops.cpp). A decision number (LoopChoices.cpp) fits any decisions,
/// but needs a digit for each of them.
std::optional<AtomicRunner::Paths> AtomicRunner::buildCompactLoop(const ir::Stmt &loop, const PathState &path) {
  Checkpoint start = makeCheckpoint();
  for (MainPathBranch mainBranch : {MainPathBranch::First, MainPathBranch::Last}) {
    if (std::optional<Paths> paths = buildMainPathLoops(loop, path, mainBranch); paths && !stepError)
      return paths;
    rollBack(start);
  }
  if (std::optional<Paths> paths = encodeDecisionsAsNumber(loop, path); paths && !stepError)
    return paths;
  rollBack(start);
  if (std::optional<Paths> paths = buildLoopDeferringFairness(loop, path); paths && !stepError)
    return paths;
  rollBack(start);
  return std::nullopt;
}

/// Runs a loop whose iterations have several paths. Returns nothing if it must be unrolled regardless of its size.
std::optional<AtomicRunner::Paths> AtomicRunner::runBranchingLoop(const ir::Stmt &loop, const PathState &path) {
  bool isOverContainer = strategy.prefersCompactLoops() && isBoundedByContainer(loop, path);
  if (!isOverContainer || hasWideChoice(loop, path))
    if (std::optional<Paths> paths = unrollIfSmall(loop, path, isOverContainer || strategy.loops == Loops::MoreCompact))
      return paths;
  // Each path of the earlier loops would need its own copy of this one, so leave the step to the next strategy.
  if (strategy.loops == Loops::Compact && !areVeryFewPaths(unrolled.paths)) {
    rejectStep(loop.range, "the loops of this step have too many paths");
    return Paths();
  }
  return buildCompactLoop(loop, path);
}

AtomicRunner::Paths AtomicRunner::runLoop(const ir::Stmt &loop, PathState path) {
  if (decisionCount && followsDecisionNumber(path) && containsSelectOrChoose(loop))
    return countInnerLoopOutcomes(loop, std::move(path));
  std::optional<Paths> paths;
  if (loopDepth < MaxLoopTermDepth && !hasFinalFailure(path)) {
    if (hasSinglePathBody(loop, path))
      paths = buildLoopTerm(loop, path);
    else if (!enclosing.isRetest && strategy.choices == Strategy::Choices::Symbolic)
      paths = runBranchingLoop(loop, path);
  }
  if (!paths)
    paths = unrollStepLoop(loop, singlePath(std::move(path)));
  return std::move(*paths);
}

} // namespace tenon
