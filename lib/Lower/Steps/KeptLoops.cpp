//===- KeptLoops.cpp - Translating loops within a step to Loop terms ------===//
//
// One iteration is executed with a placeholder for each value that it changes, and becomes a Loop term.
//
// A Loop has only one path through its body, the *main path*. An iteration may have other paths, such as one with a
// label, or another branch of a `select`. The Loop then runs the iterations that follow the main path, and the first
// iteration that *deviates* is executed separately. A path that continues from there gets another Loop. So `if (faults
// < 2 && any(bool)) faults++;` needs three Loops, and chooses the two iterations in which a fault occurs.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/IR/Code/Walk.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Symbolic iterations
//===----------------------------------------------------------------------===//

/// Returns the conditions that a path tracks besides its variables, and that a loop may have to carry too.
std::array<Term *, AtomicRunner::HiddenValue::FlagCount> AtomicRunner::loopCarriedFlagsOf(PathState &path) {
  return {&path.current.failureCondition, &path.hasOutOfRangeValue, &path.deferredRangeFailure, &path.hasReadShared,
          &path.hasWrittenSharedBlindly};
}

/// Returns a placeholder for a loop-carried value. Its ID cannot collide with a free index, even a caller's, since a
/// function has more variables than its caller.
Term AtomicRunner::makeCarriedPlaceholder(size_t number, const Sort &sort, const IndexRange &range) {
  return terms.index(FirstPlaceholderIndexId + number * MaxLoopTermDepth + loopDepth, sort, range);
}

/// Returns the placeholder of a loop-carried value that is not a variable. These take the odd numbers, and the
/// variables the even ones.
Term AtomicRunner::makeHiddenPlaceholder(size_t value, const Sort &sort, const IndexRange &range) {
  return makeCarriedPlaceholder(2 * (variables.size() * HiddenValue::FlagCount + value) + 1, sort, range);
}

/// Returns a placeholder with the declared range for each variable that a loop assigns.
std::map<VariableId, Term> AtomicRunner::placeholdersForAssigned(const ir::Stmt &loop) {
  std::map<VariableId, Term> indices;
  auto add = [&](const ir::ExprRef &target) {
    for (const ir::ExprRef &part : tupleElementsOf(target)) {
      VariableId id = translator.idOf(*rootVariableOf(*part));
      const ProgramVariable &variable = variables[id];
      indices[id] = makeCarriedPlaceholder(2 * id, variable.sort,
                                           variable.low ? IndexRange{variable.low->numerator, variable.high->numerator}
                                                        : IndexRange());
    }
  };
  contains(loop, [&](const ir::Stmt &s) {
    if (s.target && !s.isLoop())
      add(s.target);
    if (const DeferredFairnessMark *duty = findDeferredFairnessMark(s)) {
      indices[duty->executionCounter] = makeCarriedPlaceholder(2 * duty->executionCounter, Sort::integer(), {});
      for (VariableId id : duty->operandVariables)
        indices[id] = makeCarriedPlaceholder(2 * id, variables[id].sort, {});
    }
    return false;
  });
  if (decisions.loop && containsSelectOrChoose(loop))
    add(decisions.loop->target);
  return indices;
}

/// Returns the symbolic state at the start of an iteration, with a placeholder for each value that the loop changes.
AtomicRunner::PathState AtomicRunner::pathAtIterationStart(const SymbolicIteration &iteration, PathState path) const {
  for (auto [id, index] : iteration.placeholderOfVariable)
    path.values[id] = index;
  for (auto [flag, index] : zip(loopCarriedFlagsOf(path), iteration.flagPlaceholders))
    *flag = index ? index : *flag;
  path.outOfRangePlaces = iteration.outOfRangePlaces;
  return path;
}

/// Executes one symbolic iteration, and stores the results in `iteration`. Returns false unless exactly one path in the
/// merge group of `before` continues the loop.
bool AtomicRunner::executeLoopBody(const ir::Stmt &loop, PathState &before, SymbolicIteration &iteration) {
  CarriedValue &successor = iteration.decisionSuccessor = {};
  if (decisions.successor && followsDecisionNumber(before) && containsSelectOrChoose(loop))
    successor = {makeHiddenPlaceholder(HiddenValue::DecisionSuccessor, Sort::integer(), {}), decisions.successor,
                 nullptr};
  SaveAndRestore deeper(loopDepth, loopDepth + 1);
  DenseMap<Term, Term> done;
  Term firstTest = withCurrentValues(translator.lower(*loop.test().value()).value, before, done);
  SaveAndRestore overMembers(enclosing.isLoopOverMembers, enclosing.isLoopOverMembers || dependsOnContainer(firstTest));
  iteration.decisions = {terms.integer(1)};
  SaveAndRestore counting(decisionCount, iteration.countsDecisions ? &iteration.decisions : nullptr);
  Checkpoint start = makeCheckpoint();
  readsBeforeSync.clear();
  if (successor.index)
    decisions.successor = successor.index;
  PathState first = pathAtIterationStart(iteration, before);
  first.step.action.accesses.clear();
  first.hasTakenSelect = false;
  Paths &exited = iteration.exitingAndContinuingPaths = {}, paths = runIteration(loop, std::move(first), exited);
  bool isValid = !stepError;
  if (successor.index)
    successor.next = decisions.successor;
  // After the synchronization, each shared read ends a separate partial step for race detection.
  iteration.hasPartialSteps = partialSteps.size() != start.partialStepCount && before.step.communication;
  iteration.sharedReadsBeforeSync = std::move(readsBeforeSync);
  iteration.innerIterationCount = unrolled.iterations - start.unrolled.iterations;
  rollBack(start);
  iteration.hasOtherContinuingPaths = paths.size() > 1;
  erase_if(paths, [&](const PathState &path) { return path.mergeGroup != before.mergeGroup; });
  if (!isValid || paths.size() != 1)
    return false;

  PathState &continuing = exited.emplace_back(std::move(paths.front()));
  iteration.continuingPathAccesses = continuing.step.action.accesses;
  iteration.hasSharedAccesses = iteration.hasPartialSteps || !iteration.sharedReadsBeforeSync.empty();
  for (PathState &path : exited)
    iteration.hasSharedAccesses |= !std::exchange(path.step.action.accesses, before.step.action.accesses).empty();
  iteration.hasNondeterministicBranch = continuing.hasTakenSelect;
  for (PathState &path : exited)
    path.hasTakenSelect |= before.hasTakenSelect;
  iteration.continueCondition =
      terms.andOf(ArrayRef(continuing.current.guardConjuncts).drop_front(before.current.guardConjuncts.size()));
  iteration.carriedValues.clear();
  for (auto [id, index] : iteration.placeholderOfVariable)
    iteration.carriedValues.push_back({index, currentValue(before, id), std::exchange(continuing.values[id], index)});
  for (auto [index, atFirst, next] :
       zip(iteration.flagPlaceholders, loopCarriedFlagsOf(before), loopCarriedFlagsOf(continuing)))
    if (index)
      iteration.carriedValues.push_back({index, falseIfNull(*atFirst), falseIfNull(*next)});
  if (successor.index)
    iteration.carriedValues.push_back(successor);
  return true;
}

/// Weakens the guessed loop invariant where the symbolic iteration has refuted it, and returns true if it changed. The
/// guesses are that placeholders stay within their ranges, and that flags and variables without a placeholder do not
/// change.
bool AtomicRunner::weakenLoopInvariantGuesses(PathState &before, SymbolicIteration &iteration) {
  bool hasChanged = false;
  LoopBounds bounds(iteration.continueCondition, variablesWithTrustedRanges(), terms);
  for (auto [index, value] : zip_first(make_second_range(iteration.placeholderOfVariable), iteration.carriedValues))
    if (IndexRange kept = bounds.invariantRange(value); kept != index->range()) {
      index = terms.index(index->variable(), index->sort(), kept);
      hasChanged = true;
    }
  PathState &after = iteration.exitingAndContinuingPaths.back();
  for (auto [id, index] : iteration.candidatePlaceholders)
    if (Term first = currentValue(before, id);
        currentValue(after, id) != first && !iteration.placeholderOfVariable.contains(id)) {
      // Guess that a counter stays within its initial bounds. It usually keeps one of them, which bounds the Loop term
      // that follows a deviating iteration.
      auto [low, high] =
          !variables[id].low && first->sort() == Sort::integer() ? trustedRanges.bounds(first) : TermBounds();
      IndexRange range = index->range();
      if (low)
        range.least = low->numerator;
      if (high)
        range.most = high->numerator;
      iteration.placeholderOfVariable[id] = terms.index(index->variable(), index->sort(), range);
      hasChanged = true;
    }
  for (auto [number, index, first, next] :
       enumerate(iteration.flagPlaceholders, loopCarriedFlagsOf(before), loopCarriedFlagsOf(after)))
    if (!index && falseIfNull(*first) != falseIfNull(*next)) {
      index = makeHiddenPlaceholder(number, Sort::boolean(), {});
      hasChanged = true;
    }
  for (OutOfRangePlace place : after.outOfRangePlaces) {
    place.index = is_contained(before.outOfRangePlaces, place) ? place.index : nullptr;
    if (!is_contained(iteration.outOfRangePlaces, place)) {
      iteration.outOfRangePlaces.push_back(place);
      hasChanged = true;
    }
  }
  return hasChanged;
}

/// Repeats the symbolic iteration until the guessed loop invariant holds. Returns false if the path `before` does not
/// continue the loop.
bool AtomicRunner::findLoopFixpoint(const ir::Stmt &loop, PathState &before, SymbolicIteration &iteration) {
  iteration.outOfRangePlaces = before.outOfRangePlaces;
  do
    if (!executeLoopBody(loop, before, iteration))
      return false;
  while (weakenLoopInvariantGuesses(before, iteration));
  return true;
}

/// Returns an upper bound on a loop's iterations, or nothing if none is known.
std::optional<int64_t> AtomicRunner::maxIterationsOf(const ir::Stmt &loop, const SymbolicIteration &iteration,
                                                     const PathState &before) {
  LoopBounds bounds(iteration.continueCondition, variablesWithTrustedRanges(), terms);
  std::optional<DynamicAPInt> least = bounds.maxIterationsByCounters(iteration.carriedValues);
  if (!least && loop.type.isFinite())
    least = loop.type.valueCount() - 1;
  // Assume the declared ranges. A path that leaves one has already failed, so its further iterations are irrelevant.
  if (!least && options.rangeTests == RangeTests::AtOnce) {
    for (auto [id, value] :
         concat<const std::pair<const VariableId, Term>>(before.values, iteration.placeholderOfVariable))
      if (variables[id].low && !isConstant(value) && value->sort() == Sort::integer())
        bounds.assume(value, {variables[id].low, variables[id].high});
    least = bounds.maxIterationsByCounters(iteration.carriedValues);
  }
  if (!least)
    least = bounds.maxIterationsByDistance(iteration.carriedValues);
  return least && *least <= tuning::MaxLoopTermIterations ? std::optional(static_cast<int64_t>(*least)) : std::nullopt;
}

/// Returns true if a loop should be unrolled. Each unrolled copy has a constant counter, which makes it faster and
/// helps the reductions. That pays off if there are few iterations, if they are simple, or if all of them always run.
bool AtomicRunner::isWorthUnrolling(const SymbolicIteration &iteration, int64_t iterationBound) {
  // Do not unroll around an inner Loop, since each copy would contain those of all earlier iterations.
  auto hasLoop = [](const CarriedValue &one) {
    return any_of(subtermsOf(one.next), [](Term part) { return part->op() == TermOp::Loop; });
  };
  if (iterationBound > 1 && any_of(iteration.carriedValues, hasLoop))
    return false;
  // The copies of nested loops multiply.
  if (iterationBound > 1 && iterationBound * iteration.innerIterationCount > MaxUnrolledIterations)
    return false;
  if (iteration.continueCondition->hasBinders() ||
      any_of(iteration.carriedValues, [](const CarriedValue &one) { return one.next->hasBinders(); }))
    return iterationBound <= tuning::MaxUnrolledComplexIterations;
  Term firstTest = iteration.continueCondition;
  substitutePlaceholders(&firstTest, iteration,
                         to_vector(map_range(iteration.carriedValues, std::mem_fn(&CarriedValue::first))));
  bool endsByState =
      iteration.continueCondition->hasVariables() || any_of(iteration.carriedValues, [&](const CarriedValue &one) {
        return iteration.continueCondition->mentionsIndex(one.index) && one.first->hasVariables();
      });
  // Use a lower limit inside a loop over a container, since nested copies multiply. An inner loop may depend on the
  // state only through the outer loop's placeholders.
  if (enclosing.isLoopOverMembers && (endsByState || !firstTest->freeIndices().empty()))
    return iterationBound <= tuning::MaxUnrolledComplexIterations;
  return iterationBound <= (endsByState ? tuning::MaxUnrolledStateDependentIterations : MaxUnrolledIterations);
}

static std::vector<Term> placeholdersOf(ArrayRef<CarriedValue> values) {
  auto indices = map_range(values, std::mem_fn(&CarriedValue::index));
  return {indices.begin(), indices.end()};
}

/// Builds a Loop term that carries only the `wanted` values, plus those that they or the test depend on. Stores their
/// final values in `results`.
void AtomicRunner::buildLoopForValues(const SymbolicIteration &iteration, Term test, int64_t iterationBound,
                                      ArrayRef<Term> wanted, std::vector<Term> &results) {
  SmallPtrSet<Term, 16> needed(test->freeIndices().begin(), test->freeIndices().end());
  needed.insert(wanted.begin(), wanted.end());
  for (size_t known = 0; std::exchange(known, needed.size()) != needed.size();)
    for (const CarriedValue &one : iteration.carriedValues)
      if (needed.contains(one.index))
        needed.insert(one.next->freeIndices().begin(), one.next->freeIndices().end());
  std::vector<CarriedValue> carried;
  copy_if(iteration.carriedValues, std::back_inserter(carried),
          [&](const CarriedValue &one) { return needed.contains(one.index); });
  std::vector<Term> ofCarried = terms.loop(iterationBound, test, carried);
  for (auto next = ofCarried.begin(); auto [value, result] : zip(iteration.carriedValues, results))
    if (needed.contains(value.index))
      result = *next++;
}

/// Returns the final value of each carried value, for a loop that runs while `test` holds. The temporaries of `weak`
/// and `strong` get a separate Loop term, because no other term may mention chosenExecutionPlaceholder().
std::vector<Term> AtomicRunner::finalCarriedValues(const SymbolicIteration &iteration, Term test,
                                                   int64_t iterationBound) {
  std::vector<Term> records, others, results = placeholdersOf(iteration.carriedValues);
  for (auto [id, index] : iteration.placeholderOfVariable)
    if (isFairnessTemporary(id))
      records.push_back(index);
  for (const CarriedValue &one : iteration.carriedValues)
    if (!is_contained(records, one.index) && one.index != iteration.decisionSuccessor.index)
      others.push_back(one.index);
  if (!records.empty())
    buildLoopForValues(iteration, test, iterationBound, records, results);
  buildLoopForValues(iteration, test, iterationBound, others, results);
  return results;
}

/// Like finalCarriedValues(), but the values that outlive the loop come from a smaller Loop term, which omits the
/// body's unneeded temporaries.
std::vector<Term> AtomicRunner::finalValuesWithSlicedLoop(const SymbolicIteration &iteration, Term test,
                                                          int64_t iterationBound, const PathState &before) {
  std::vector<Term> lasting(iteration.flagPlaceholders.begin(), iteration.flagPlaceholders.end());
  for (auto [id, index] : iteration.placeholderOfVariable)
    if (id < stateVariableCount || (before.values.contains(id) && !isFairnessTemporary(id)))
      lasting.push_back(index);
  std::vector<Term> results = finalCarriedValues(iteration, test, iterationBound);
  buildLoopForValues(iteration, test, iterationBound, lasting, results);
  return results;
}

/// Substitutes `values` for the placeholders of an iteration, in each of the terms that `places` point to.
void AtomicRunner::substitutePlaceholders(ArrayRef<Term *> places, const SymbolicIteration &iteration,
                                          ArrayRef<Term> values) {
  std::vector<Term> all;
  for (Term *place : places)
    all.push_back(falseIfNull(*place));
  terms.instantiate(all, placeholdersOf(iteration.carriedValues), values);
  for (auto [place, term] : zip(places, all))
    *place = *place ? term : nullptr;
}

/// Advances the successor of the decision number past all decisions of a loop, including those of its last iteration.
void AtomicRunner::finishDecisionSuccessor(const SymbolicIteration &iteration, int64_t iterationBound,
                                           const PathState &before) {
  std::vector<Term> results = placeholdersOf(iteration.carriedValues);
  Term after = iteration.decisionSuccessor.next;
  buildLoopForValues(iteration, iteration.continueCondition, iterationBound, iteration.decisionSuccessor.index,
                     results);
  substitutePlaceholders(&after, iteration, results);
  decisions.successor = terms.ifThenElse(terms.andOf(before.current.guardConjuncts), after, decisions.successor);
}

/// Returns the paths after a loop, which are those that leave its last iteration. The cause of a failure is taken from
/// the first iteration that fails.
AtomicRunner::Paths AtomicRunner::pathsAfterLoop(SymbolicIteration iteration, int64_t iterationBound,
                                                 const PathState &before) {
  if (iteration.decisionSuccessor.index)
    finishDecisionSuccessor(iteration, iterationBound, before);
  size_t earlierCauses = before.step.action.failureCauses.causes.size();
  std::vector<Term> isSound{iteration.continueCondition};
  for (const Cause &cause :
       drop_begin(iteration.exitingAndContinuingPaths.back().step.action.failureCauses.causes, earlierCauses))
    isSound.push_back(terms.notOf(cause.condition));
  Paths paths = mergePaths(std::move(iteration.exitingAndContinuingPaths), Kind::Break);
  std::vector<Term *> places, explanations;
  for (PathState &path : paths) {
    append_range(places, make_pointer_range(path.current.guardConjuncts));
    append_range(places, loopCarriedFlagsOf(path));
    for (auto &[id, value] : path.values)
      places.push_back(&value);
    for (OutOfRangePlace &place : path.outOfRangePlaces)
      places.push_back(&place.index);
    for (Cause &cause : drop_begin(path.step.action.failureCauses.causes, earlierCauses))
      append_range(explanations, std::array{&cause.condition, &cause.value});
  }
  substitutePlaceholders(places, iteration,
                         finalValuesWithSlicedLoop(iteration, iteration.continueCondition, iterationBound, before));
  substitutePlaceholders(explanations, iteration, finalCarriedValues(iteration, terms.andOf(isSound), iterationBound));
  // Conjoin the loop's failure condition with the guard for reaching the loop, so that most states need not evaluate
  // the Loop term. If the path has yet to synchronize, a branch in the loop may have restricted an earlier failure to
  // some of the paths.
  bool keepsEarlier = !awaitsSyncPartner(before);
  for (PathState &path : paths)
    if (Term &failure = path.current.failureCondition; failure != before.current.failureCondition)
      failure = terms.orOf(
          {keepsEarlier ? before.current.failureCondition : terms.andOf({before.current.failureCondition, failure}),
           terms.andOf({terms.andOf(before.current.guardConjuncts), failure})});
  return paths;
}

/// Ensures that a loop's `assume` conditions are tested after the step's communication. Returns false if
/// addGuardToPath() would hoist one before it, which is impossible from within a Loop term.
bool AtomicRunner::preventAssumeHoisting(const ir::Stmt &loop, PathState &path) {
  if (!path.step.action.communicates() || !path.current.guardConjuncts.empty() ||
      !contains(loop, [](const ir::Stmt &s) { return s.kind == Kind::Assume; }))
    return true;
  Checkpoint start = makeCheckpoint();
  Paths exited, paths = runIteration(loop, path, exited);
  rollBack(start);
  if (any_of(paths, [](const PathState &one) { return one.current.guardConjuncts.empty(); }) ||
      any_of(concat<PathState>(paths, exited),
             [&](const PathState &one) { return one.beforeSync.guardConjuncts != path.beforeSync.guardConjuncts; }))
    return false;
  path.current.guardConjuncts.push_back(terms.boolean(true));
  return true;
}

//===----------------------------------------------------------------------===//
// Iterations with one path
//===----------------------------------------------------------------------===//

/// Returns true if an iteration never splits into paths that cannot be merged.
bool AtomicRunner::hasSinglePathBody(const ir::Stmt &loop, const PathState &path) const {
  return !hasUnmergeablePaths(loop) && (followsDecisionNumber(path) || !containsSelectOrChoose(loop));
}

/// Guesses that each `int` in the loop's test stays between its initial value and the first value that fails the test.
/// An inner loop may be bounded only by such a counter, as in `for (int j = i; j > 0; j--)`.
void AtomicRunner::guessCounterRanges(const ir::Stmt &loop, const PathState &before, SymbolicIteration &iteration) {
  SaveAndRestore deeper(loopDepth, loopDepth + 1);
  Checkpoint start = makeCheckpoint();
  Paths exited, entering = splitOnTest(loop, singlePath(pathAtIterationStart(iteration, before)), exited);
  rollBack(start);
  if (entering.size() != 1)
    return;
  Term test =
      terms.andOf(ArrayRef(entering.front().current.guardConjuncts).drop_front(before.current.guardConjuncts.size()));
  RangeSimplifier within(variablesWithTrustedRanges(), terms);
  within.assume(test);
  for (auto &[id, index] : iteration.placeholderOfVariable) {
    if (variables[id].low || index->sort() != Sort::integer() || !test->mentionsIndex(index))
      continue;
    TermBounds first = trustedRanges.bounds(currentValue(before, id)), tested = within.bounds(index);
    IndexRange range;
    if (first.low)
      range.least = tested.low ? std::min(first.low->numerator, tested.low->numerator - 1) : first.low->numerator;
    if (first.high)
      range.most = tested.high ? std::max(first.high->numerator, tested.high->numerator + 1) : first.high->numerator;
    index = terms.index(index->variable(), index->sort(), range);
  }
}

/// Translates a loop to a Loop term, and returns the paths after it. Returns nothing if the loop should be unrolled.
std::optional<AtomicRunner::Paths> AtomicRunner::buildLoopTerm(const ir::Stmt &loop, PathState path) {
  SymbolicIteration iteration{.placeholderOfVariable = placeholdersForAssigned(loop)};
  if (strategy.loops == Loops::Unrolled || !preventAssumeHoisting(loop, path))
    return std::nullopt;
  if (contains(*loop.loopBody(), std::mem_fn(&ir::Stmt::isLoop)))
    guessCounterRanges(loop, path, iteration);
  if (!findLoopFixpoint(loop, path, iteration))
    return std::nullopt;
  std::optional<int64_t> iterationBound = maxIterationsOf(loop, iteration, path);
  // Never unroll the loop of a decision number for speed, since its decisions would still depend on that number.
  if (!iterationBound || (&loop != decisions.loop && isWorthUnrolling(iteration, *iterationBound)))
    return std::nullopt;
  if (!iteration.hasSharedAccesses)
    return pathsAfterLoop(std::move(iteration), *iterationBound, path);
  Paths exited;
  [[maybe_unused]] Paths others =
      runMainPathIterations(loop, std::move(iteration), *iterationBound, std::move(path), exited);
  assert(others.empty() && "an iteration without decisions has one path");
  return mergePaths(std::move(exited), Kind::Break);
}

//===----------------------------------------------------------------------===//
// Iterations along the main path
//===----------------------------------------------------------------------===//

/// Executes the loop's main path, on which `path` continues without splitting off, and stores it in `iteration`.
/// Returns a bound on the number of such iterations, or nothing if they cannot form a Loop term.
std::optional<int64_t> AtomicRunner::findMainPathIteration(const ir::Stmt &loop, PathState &path,
                                                           SymbolicIteration &iteration) {
  iteration.candidatePlaceholders = placeholdersForAssigned(loop);
  if (hasFinalFailure(path) || !preventAssumeHoisting(loop, path) || !findLoopFixpoint(loop, path, iteration))
    return std::nullopt;
  return maxIterationsOf(loop, iteration, path);
}

/// Records the shared accesses of the iterations on the main path, each with an index for the iteration in which it
/// happens. `counter` counts the iterations, and `isCompleted` holds for those that the path completes.
void AtomicRunner::recordLoopAccesses(SymbolicIteration &iteration, int64_t iterationBound, Term counter,
                                      Term isCompleted, PathState &path) {
  Term number = terms.index(FirstIterationIndexId + loopDepth, DynamicAPInt(0), DynamicAPInt(iterationBound));
  std::vector<Term> values = finalCarriedValues(
      iteration, terms.andOf({iteration.continueCondition, terms.less(counter, number)}), iterationBound);
  Term inState = LoopBounds(iteration.continueCondition, variablesWithTrustedRanges(), terms)
                     .symbolicIterationBound(iteration.carriedValues);
  Term isRun = inState ? terms.lessEqual(number, inState) : terms.boolean(true);
  auto inSomeIteration = [&](std::vector<SharedAccess> accesses, Term condition) {
    for (SharedAccess &access : accesses) {
      access.condition = terms.andOf({isRun, terms.equal(counter, number), condition, access.condition});
      access.rewrite([&](Term term) {
        substitutePlaceholders(&term, iteration, values);
        return term;
      });
      access.indices.insert(access.indices.begin(), {number, terms.integer(0), terms.integer(iterationBound)});
    }
    return accesses;
  };
  Term always = terms.boolean(true);
  addAccesses(readsBeforeSync, inSomeIteration(iteration.sharedReadsBeforeSync, always), always, terms);
  addAccesses(path.step.action.accesses, inSomeIteration(iteration.continuingPathAccesses, isCompleted), always, terms);
}

/// Adds a choice of how many iterations follow the loop's main path before one deviates from it, and returns that
/// choice's Index term.
Term AtomicRunner::chooseDeviatingIteration(const SymbolicIteration &iteration, int64_t iterationBound,
                                            PathState &path) {
  size_t id = path.step.action.choices.size() * variables.size();
  Term position = terms.index(FirstGeneratedIndexId + 1 + id, DynamicAPInt(0), DynamicAPInt(iterationBound));
  Term inState = LoopBounds(iteration.continueCondition, variablesWithTrustedRanges(), terms)
                     .symbolicIterationBound(iteration.carriedValues);
  addChoiceUpTo(position, inState ? inState : terms.integer(iterationBound), DynamicAPInt(iterationBound), path);
  return position;
}

/// Runs the iterations on the main path as a Loop term, followed by the first deviating iteration. Adds the paths that
/// leave the loop there to `exited`, and returns those that continue.
AtomicRunner::Paths AtomicRunner::runMainPathIterations(const ir::Stmt &loop, SymbolicIteration iteration,
                                                        int64_t iterationBound, PathState path, Paths &exited) {
  // Only the separately executed last iteration creates partial steps for race detection. So also run a copy of the
  // path in which any iteration may be that last one.
  if (iteration.hasPartialSteps && !iteration.hasNondeterministicBranch) {
    SymbolicIteration stopping = iteration;
    stopping.hasNondeterministicBranch = true;
    Paths ignored;
    runMainPathIterations(loop, std::move(stopping), iterationBound, path, ignored);
  }
  Term counter = makeHiddenPlaceholder(HiddenValue::IterationCounter, Sort::integer(),
                                       {DynamicAPInt(0), DynamicAPInt(iterationBound)});
  Term position =
      iteration.hasNondeterministicBranch ? chooseDeviatingIteration(iteration, iterationBound, path) : nullptr;
  Term isMainPath = position ? terms.less(counter, position) : terms.boolean(true);
  if (position || iteration.hasSharedAccesses)
    iteration.carriedValues.push_back({counter, terms.integer(0), terms.add(counter, terms.integer(1))});
  if (iteration.hasSharedAccesses)
    recordLoopAccesses(iteration, iterationBound, counter, terms.andOf({iteration.continueCondition, isMainPath}),
                       path);
  iteration.continueCondition = terms.andOf({isMainPath, iteration.continueCondition});

  PathState last = pathAtIterationStart(iteration, path);
  for (Cause cause : drop_begin(iteration.exitingAndContinuingPaths.back().step.action.failureCauses.causes,
                                path.step.action.failureCauses.causes.size())) {
    cause.condition = terms.andOf({isMainPath, cause.condition});
    addFailureCauses(last, cause);
  }
  if (position)
    last.current.guardConjuncts.push_back(terms.equal(counter, position));
  iteration.exitingAndContinuingPaths = singlePath(std::move(last));
  last = std::move(pathsAfterLoop(std::move(iteration), iterationBound, path).front());

  Paths others;
  for (PathState &next : runIteration(loop, last, exited)) {
    if (next.mergeGroup != last.mergeGroup) {
      others.push_back(std::move(next));
      continue;
    }
    // The main path cannot continue here: it blocks, or the next value of `position` covers it, or it has exhausted its
    // iterations after a failure. Keep only its failure.
    if (position) {
      Term continuing =
          terms.andOf(ArrayRef(next.current.guardConjuncts).drop_front(last.current.guardConjuncts.size()));
      Term hasNextPosition = terms.andOf({continuing, terms.less(position, terms.integer(iterationBound))});
      next.current.failureCondition = terms.andOf({next.current.failureCondition, terms.notOf(hasNextPosition)});
    }
    next.current.guardConjuncts.push_back(falseTerm);
    if (next.current.failureCondition != falseTerm)
      exited.push_back(std::move(next));
  }
  return others;
}

/// Translates a branching loop to Loop terms over its main path, with the deviating iterations executed separately
/// between them. Returns nothing if a path deviates too often, or if the main path is so short that all its decisions
/// could deviate, which would give as many paths as unrolling.
std::optional<AtomicRunner::Paths> AtomicRunner::buildMainPathLoops(const ir::Stmt &loop, const PathState &start,
                                                                    MainPathBranch mainBranch) {
  auto isInnerLoopWithDecisions = [&](const ir::Stmt &s) {
    return &s != &loop && s.isLoop() && containsSelectOrChoose(s);
  };
  bool hasOpenDecisions = !followsDecisionNumber(start) && containsSelectOrChoose(loop);
  if (strategy.loops == Loops::Unrolled || (hasOpenDecisions && contains(loop, isInnerLoopWithDecisions)))
    return std::nullopt;

  SaveAndRestore branches(mainPathBranch, mainBranch);
  Paths exited;
  SmallVector<std::pair<PathState, unsigned>, 0> pending{{start, 0}};
  for (unsigned loops = 0; !pending.empty(); ++loops) {
    auto [path, deviations] = pending.pop_back_val();
    if (deviations > tuning::MaxLoopMainPathDeviations || loops == tuning::MaxMainPathLoopTerms || stepError)
      return std::nullopt;
    SymbolicIteration iteration;
    std::optional<int64_t> iterationBound = findMainPathIteration(loop, path, iteration);
    if (hasOpenDecisions && deviations == 0 && strategy.prefersCompactLoops() &&
        iterationBound.value_or(0) <= tuning::MaxLoopMainPathDeviations + 1)
      return std::nullopt;
    for (PathState &next :
         iterationBound ? runMainPathIterations(loop, std::move(iteration), *iterationBound, std::move(path), exited)
                        : runIteration(loop, std::move(path), exited)) {
      if (next.step.communication == start.step.communication) {
        pending.emplace_back(std::move(next), deviations + 1);
        continue;
      }
      // After its synchronization, a path may need another form for the rest of the loop.
      std::optional<Paths> rest = buildCompactLoop(loop, next);
      if (!rest)
        return std::nullopt;
      llvm::move(*rest, std::back_inserter(exited));
    }
  }
  return mergePaths(std::move(exited), Kind::Break);
}

} // namespace tenon
