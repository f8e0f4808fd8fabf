//===- KeptLoops.cpp - Translating loops within a step to Loop terms ------===//
//
// One iteration is executed with a placeholder for each value that it changes, and becomes a Loop term.
//
// A Loop has only one path through its body, the *main path*. An iteration may have other paths, such as one with a label, or another branch of a `select`. The Loop then runs the iterations that follow the main path, and the first iteration that *deviates* is executed separately. A path that continues from there gets another Loop. So `if (faults < 2 && any(bool)) faults++;` needs three Loops, and chooses the two iterations in which a fault occurs.
//
//===----------------------------------------------------------------------===//

#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Symbolic iterations
//===----------------------------------------------------------------------===//

/// Returns the conditions that a path tracks besides its variables, and that a loop may have to carry too.
std::array<Term *, 5> AtomicRunner::flagsOf(PathState &way) {
  return {&way.now.failure, &way.overflow, &way.deferredRangeFailure, &way.hasRead, &way.overwrites};
}

/// Returns a placeholder for a loop-carried value. Its ID cannot collide with a free index, even a caller's, since a
/// function has more variables than its caller.
Term AtomicRunner::carriedIndex(size_t number, const Sort &sort, const IndexRange &range) {
  return terms.index(FirstCarriedIndex + number * MaxLoopDepth + loopDepth, sort, range);
}

/// Returns a placeholder with the declared range for each variable that a loop assigns.
std::map<VariableId, Term> AtomicRunner::indicesFor(const ir::Stmt &loop) {
  std::map<VariableId, Term> indices;
  auto add = [&](const ir::ExprRef &target) {
    for (const ir::ExprRef &part : partsOf(target)) {
      VariableId id = expressions.idOf(*rootOf(*part));
      const ProgramVariable &variable = variables[id];
      indices[id] =
          carriedIndex(2 * id, variable.sort,
                       variable.low ? IndexRange{variable.low->numerator, variable.high->numerator} : IndexRange());
    }
  };
  contains(loop, [&](const ir::Stmt &s) {
    if (s.target && !s.isLoop())
      add(s.target);
    if (const DeferredDuty *duty = deferredDutyOf(s)) {
      indices[duty->passes] = carriedIndex(2 * duty->passes, Sort::integer(), {});
      for (VariableId id : duty->values)
        indices[id] = carriedIndex(2 * id, variables[id].sort, {});
    }
    return false;
  });
  if (decidingLoop && makesDecisions(loop))
    add(decidingLoop->target);
  return indices;
}

/// Returns the symbolic state at the start of an iteration, with a placeholder for each value that the loop changes.
AtomicRunner::PathState AtomicRunner::pathAtIterationStart(const Iteration &round, PathState way) const {
  for (auto [id, index] : round.indices)
    way.values[id] = index;
  for (auto [flag, index] : zip(flagsOf(way), round.flagIndices))
    *flag = index ? index : *flag;
  way.outOfRangePlaces = round.outOfRangePlaces;
  return way;
}

/// Executes one symbolic iteration, and stores the results in `iteration`. Returns false unless exactly one path in the merge group of `before` continues the loop.
bool AtomicRunner::executeLoopBody(const ir::Stmt &loop, PathState &before, Iteration &round) {
  SaveAndRestore deeper(loopDepth, loopDepth + 1);
  DenseMap<Term, Term> done;
  Term firstTest = withCurrentValues(expressions.lower(*loop.test().value()).value, before, done);
  SaveAndRestore overMembers(isInLoopOverMembers, isInLoopOverMembers || dependsOnContainer(firstTest));
  round.decisions = {terms.integer(1)};
  SaveAndRestore counting(decisionCount, round.countsDecisions ? &round.decisions : nullptr);
  Checkpoint start = mark();
  readsBeforeSync.clear();
  PathState first = pathAtIterationStart(round, before);
  first.step.action.accesses.clear();
  first.hasTakenSelect = false;
  Paths &left = round.ways = {}, ways = runIteration(loop, std::move(first), left);
  bool isValid = !problem;
  // After the synchronization, each shared read ends a separate partial step for race detection.
  round.hasAttempts = attempts.size() != start.attempts && before.step.communication;
  round.reads = std::move(readsBeforeSync);
  rollBack(start);
  round.hasOtherPaths = ways.size() > 1;
  erase_if(ways, [&](const PathState &way) { return way.choice != before.choice; });
  if (!isValid || ways.size() != 1)
    return false;

  PathState &goesOn = left.emplace_back(std::move(ways.front()));
  round.accesses = goesOn.step.action.accesses;
  round.hasAccesses = round.hasAttempts || !round.reads.empty();
  for (PathState &way : left)
    round.hasAccesses |= !std::exchange(way.step.action.accesses, before.step.action.accesses).empty();
  round.hasCompetingPath = goesOn.hasTakenSelect;
  for (PathState &way : left)
    way.hasTakenSelect |= before.hasTakenSelect;
  round.test = terms.andOf(ArrayRef(goesOn.now.guard).drop_front(before.now.guard.size()));
  round.values.clear();
  for (auto [id, index] : round.indices)
    round.values.push_back({index, currentValue(before, id), std::exchange(goesOn.values[id], index)});
  for (auto [index, atFirst, next] : zip(round.flagIndices, flagsOf(before), flagsOf(goesOn)))
    if (index)
      round.values.push_back({index, orFalse(*atFirst), orFalse(*next)});
  return true;
}

/// Weakens the guessed loop invariant where the symbolic iteration has refuted it, and returns true if it changed. The guesses are that placeholders stay within their ranges, and that flags and variables without a placeholder do not change.
bool AtomicRunner::dropRefutedGuesses(PathState &before, Iteration &round) {
  bool hasChanged = false;
  LoopBounds bounds(round.test, trustedVariables(), terms);
  for (auto [index, value] : zip_first(make_second_range(round.indices), round.values))
    if (IndexRange kept = bounds.invariantRange(value); kept != index->range()) {
      index = terms.index(index->variable(), index->sort(), kept);
      hasChanged = true;
    }
  PathState &after = round.ways.back();
  for (auto [id, index] : round.spareIndices)
    if (Term first = currentValue(before, id); currentValue(after, id) != first && !round.indices.contains(id)) {
      // Guess that a counter stays within its initial bounds. It usually keeps one of them, which bounds the Loop term that follows a deviating iteration.
      auto [low, high] = !variables[id].low && first->sort() == Sort::integer() ? ranges.bounds(first) : TermBounds();
      IndexRange range = index->range();
      if (low)
        range.least = low->numerator;
      if (high)
        range.most = high->numerator;
      round.indices[id] = terms.index(index->variable(), index->sort(), range);
      hasChanged = true;
    }
  for (auto [number, index, first, next] : enumerate(round.flagIndices, flagsOf(before), flagsOf(after)))
    if (!index && orFalse(*first) != orFalse(*next)) {
      index = carriedIndex(2 * (variables.size() * round.flagIndices.size() + number) + 1, Sort::boolean(), {});
      hasChanged = true;
    }
  for (OutOfRangePlace place : after.outOfRangePlaces) {
    place.index = is_contained(before.outOfRangePlaces, place) ? place.index : nullptr;
    if (!is_contained(round.outOfRangePlaces, place)) {
      round.outOfRangePlaces.push_back(place);
      hasChanged = true;
    }
  }
  return hasChanged;
}

/// Repeats the symbolic iteration until the guessed loop invariant holds. Returns false if the path `before` does not continue the loop.
bool AtomicRunner::findLoopFixpoint(const ir::Stmt &loop, PathState &before, Iteration &round) {
  round.outOfRangePlaces = before.outOfRangePlaces;
  do
    if (!executeLoopBody(loop, before, round))
      return false;
  while (dropRefutedGuesses(before, round));
  return true;
}

/// Returns an upper bound on a loop's iterations, or nothing if none is known.
std::optional<int64_t> AtomicRunner::maxIterationsOf(const ir::Stmt &loop, const Iteration &round,
                                                     const PathState &before) {
  constexpr int64_t MostRounds = 1 << 20;
  LoopBounds bounds(round.test, trustedVariables(), terms);
  std::optional<DynamicAPInt> least = bounds.rounds(round.values);
  if (!least && loop.type.isFinite())
    least = loop.type.valueCount() - 1;
  // Assume the declared ranges. A path that leaves one has already failed, so its further iterations are irrelevant.
  if (!least && rangeTests == RangeTests::AtOnce) {
    for (auto [id, value] : concat<const std::pair<const VariableId, Term>>(before.values, round.indices))
      if (variables[id].low && !isConstant(value) && value->sort() == Sort::integer())
        bounds.assume(value, {variables[id].low, variables[id].high});
    least = bounds.rounds(round.values);
  }
  if (!least)
    least = bounds.iterationsByDistance(round.values);
  return least && *least <= MostRounds ? std::optional(static_cast<int64_t>(*least)) : std::nullopt;
}

/// Returns true if a loop should be unrolled. Each unrolled copy has a constant counter, which makes it faster and helps the reductions. That pays off if there are few iterations, if they are simple, or if all of them always run.
bool AtomicRunner::isWorthUnrolling(const Iteration &round, int64_t rounds) {
  constexpr int64_t FewRounds = 4, FewPlainRounds = 32;
  // Do not unroll around an inner Loop, since each copy would contain those of all earlier iterations.
  auto hasLoop = [](const CarriedValue &one) {
    return any_of(subtermsOf(one.next), [](Term part) { return part->op() == TermOp::Loop; });
  };
  if (rounds > 1 && any_of(round.values, hasLoop))
    return false;
  if (round.test->hasBinders() || any_of(round.values, [](const CarriedValue &one) { return one.next->hasBinders(); }))
    return rounds <= FewRounds;
  Term firstTest = round.test;
  instantiate(&firstTest, round, to_vector(map_range(round.values, std::mem_fn(&CarriedValue::first))));
  bool endsByState = round.test->hasVariables() || any_of(round.values, [&](const CarriedValue &one) {
                       return round.test->mentionsIndex(one.index) && one.first->hasVariables();
                     });
  // Use a lower limit inside a loop over a container, since nested copies multiply. An inner loop may depend on the state only through the outer loop's placeholders.
  if (isInLoopOverMembers && (endsByState || !firstTest->freeIndices().empty()))
    return rounds <= FewRounds;
  return rounds <= (endsByState ? FewPlainRounds : MaxIterations);
}

/// Builds a Loop term that carries only the `wanted` values, plus those that they or the test depend on. Stores their final values in `results`.
void AtomicRunner::addResults(const Iteration &round, Term test, int64_t rounds, ArrayRef<Term> wanted,
                              std::vector<Term> &results) {
  SmallPtrSet<Term, 16> needed(test->freeIndices().begin(), test->freeIndices().end());
  needed.insert(wanted.begin(), wanted.end());
  for (size_t known = 0; std::exchange(known, needed.size()) != needed.size();)
    for (const CarriedValue &one : round.values)
      if (needed.contains(one.index))
        needed.insert(one.next->freeIndices().begin(), one.next->freeIndices().end());
  std::vector<CarriedValue> carried;
  copy_if(round.values, std::back_inserter(carried),
          [&](const CarriedValue &one) { return needed.contains(one.index); });
  std::vector<Term> ofCarried = terms.loop(rounds, test, carried);
  for (auto next = ofCarried.begin(); auto [value, result] : zip(round.values, results))
    if (needed.contains(value.index))
      result = *next++;
}

/// Returns the final value of each carried value, for a loop that runs while `test` holds. The temporaries of `weak` and `strong` get a separate Loop term, because no other term may mention chosenExecutionPlaceholder().
std::vector<Term> AtomicRunner::allResultsOf(const Iteration &round, Term test, int64_t rounds) {
  std::vector<Term> records, others, results(round.values.size());
  for (auto [id, index] : round.indices)
    if (recordsDuty(id))
      records.push_back(index);
  for (const CarriedValue &one : round.values)
    if (!is_contained(records, one.index))
      others.push_back(one.index);
  if (!records.empty())
    addResults(round, test, rounds, records, results);
  addResults(round, test, rounds, others, results);
  return results;
}

/// Like finalCarriedValues(), but the values that outlive the loop come from a smaller Loop term, which omits the body's unneeded temporaries.
std::vector<Term> AtomicRunner::resultsOf(const Iteration &round, Term test, int64_t rounds, const PathState &before) {
  std::vector<Term> lasting(round.flagIndices.begin(), round.flagIndices.end());
  for (auto [id, index] : round.indices)
    if (id < stateVariables || (before.values.contains(id) && !recordsDuty(id)))
      lasting.push_back(index);
  std::vector<Term> results = allResultsOf(round, test, rounds);
  addResults(round, test, rounds, lasting, results);
  return results;
}

/// Substitutes `values` for the placeholders of an iteration, in each of the terms that `places` point to.
void AtomicRunner::instantiate(ArrayRef<Term *> places, const Iteration &round, ArrayRef<Term> values) {
  std::vector<Term> indices, all;
  for (const CarriedValue &value : round.values)
    indices.push_back(value.index);
  for (Term *place : places)
    all.push_back(orFalse(*place));
  terms.instantiate(all, indices, values);
  for (auto [place, term] : zip(places, all))
    *place = *place ? term : nullptr;
}

/// Returns the paths after a loop, which are those that leave its last iteration. The cause of a failure is taken from
/// the first iteration that fails.
AtomicRunner::Paths AtomicRunner::pathsAfterLoop(Iteration round, int64_t rounds, const PathState &before) {
  size_t earlierCauses = before.step.action.causes.all.size();
  std::vector<Term> isSound{round.test};
  for (const Cause &cause : drop_begin(round.ways.back().step.action.causes.all, earlierCauses))
    isSound.push_back(terms.notOf(cause.condition));
  Paths ways = mergePaths(std::move(round.ways), Kind::Break);
  std::vector<Term *> places, explanations;
  for (PathState &way : ways) {
    append_range(places, make_pointer_range(way.now.guard));
    append_range(places, flagsOf(way));
    for (auto &[id, value] : way.values)
      places.push_back(&value);
    for (OutOfRangePlace &place : way.outOfRangePlaces)
      places.push_back(&place.index);
    for (Cause &cause : drop_begin(way.step.action.causes.all, earlierCauses))
      append_range(explanations, std::array{&cause.condition, &cause.value});
  }
  instantiate(places, round, resultsOf(round, round.test, rounds, before));
  instantiate(explanations, round, allResultsOf(round, terms.andOf(isSound), rounds));
  // Conjoin the loop's failure condition with the guard for reaching the loop, so that most states need not evaluate the Loop term. If the path has yet to synchronize, a branch in the loop may have restricted an earlier failure to some of the paths.
  bool keepsEarlier = !awaitsSyncPartner(before);
  for (PathState &way : ways)
    if (Term &failure = way.now.failure; failure != before.now.failure)
      failure = terms.orOf({keepsEarlier ? before.now.failure : terms.andOf({before.now.failure, failure}),
                            terms.andOf({terms.andOf(before.now.guard), failure})});
  return ways;
}

/// Ensures that a loop's `assume` conditions are tested after the step's communication. Returns false if addGuardToPath() would hoist one before it, which is impossible from within a Loop term.
bool AtomicRunner::keepWaitsAfterMessage(const ir::Stmt &loop, PathState &way) {
  if (!way.step.action.communicates() || !way.now.guard.empty() ||
      !contains(loop, [](const ir::Stmt &s) { return s.kind == Kind::Assume; }))
    return true;
  Checkpoint start = mark();
  Paths left, ways = runIteration(loop, way, left);
  rollBack(start);
  if (any_of(ways, [](const PathState &one) { return one.now.guard.empty(); }) ||
      any_of(concat<PathState>(ways, left), [&](const PathState &one) { return one.before.guard != way.before.guard; }))
    return false;
  way.now.guard.push_back(terms.boolean(true));
  return true;
}

//===----------------------------------------------------------------------===//
// Iterations with one path
//===----------------------------------------------------------------------===//

/// Returns true if an iteration never splits into paths that cannot be merged.
bool AtomicRunner::hasSinglePathBody(const ir::Stmt &loop) const {
  return !splitsPaths(loop) && (decidingLoop || !makesDecisions(loop));
}

/// Guesses that each `int` in the loop's test stays between its initial value and the first value that fails the test.
/// An inner loop may be bounded only by such a counter, as in `for (int j = i; j > 0; j--)`.
void AtomicRunner::guessCounters(const ir::Stmt &loop, const PathState &before, Iteration &round) {
  SaveAndRestore deeper(loopDepth, loopDepth + 1);
  Checkpoint start = mark();
  Paths left, entering = splitOnTest(loop, singlePath(pathAtIterationStart(round, before)), left);
  rollBack(start);
  if (entering.size() != 1)
    return;
  Term test = terms.andOf(ArrayRef(entering.front().now.guard).drop_front(before.now.guard.size()));
  RangeSimplifier within(trustedVariables(), terms);
  within.assume(test);
  for (auto &[id, index] : round.indices) {
    if (variables[id].low || index->sort() != Sort::integer() || !test->mentionsIndex(index))
      continue;
    TermBounds first = ranges.bounds(currentValue(before, id)), tested = within.bounds(index);
    IndexRange range;
    if (first.low)
      range.least = tested.low ? std::min(first.low->numerator, tested.low->numerator - 1) : first.low->numerator;
    if (first.high)
      range.most = tested.high ? std::max(first.high->numerator, tested.high->numerator + 1) : first.high->numerator;
    index = terms.index(index->variable(), index->sort(), range);
  }
}

/// Translates a loop to a Loop term, and returns the paths after it. Returns nothing if the loop should be unrolled.
std::optional<AtomicRunner::Paths> AtomicRunner::buildLoopTerm(const ir::Stmt &loop, PathState way) {
  Iteration round{.indices = indicesFor(loop)};
  if (!allowsLoopTerms || !keepWaitsAfterMessage(loop, way))
    return std::nullopt;
  if (contains(*loop.loopBody(), std::mem_fn(&ir::Stmt::isLoop)))
    guessCounters(loop, way, round);
  if (!findLoopFixpoint(loop, way, round))
    return std::nullopt;
  std::optional<int64_t> rounds = maxIterationsOf(loop, round, way);
  // Never unroll `decisionNumberLoop` for speed, since its `select` and `choose` statements would still depend on the chosen number.
  if (!rounds || (&loop != decidingLoop && isWorthUnrolling(round, *rounds)))
    return std::nullopt;
  if (!round.hasAccesses)
    return pathsAfterLoop(std::move(round), *rounds, way);
  Paths left;
  [[maybe_unused]] Paths others = runUsualIterations(loop, std::move(round), *rounds, std::move(way), left);
  assert(others.empty() && "a plain round has one way");
  return mergePaths(std::move(left), Kind::Break);
}

//===----------------------------------------------------------------------===//
// Iterations along the main path
//===----------------------------------------------------------------------===//

/// Executes the loop's main path, on which `path` continues without splitting off, and stores it in `iteration`. Returns a bound on the number of such iterations, or nothing if they cannot form a Loop term.
std::optional<int64_t> AtomicRunner::findUsualIteration(const ir::Stmt &loop, PathState &way, Iteration &round) {
  round.spareIndices = indicesFor(loop);
  if (hasFinalFailure(way) || !keepWaitsAfterMessage(loop, way) || !findLoopFixpoint(loop, way, round))
    return std::nullopt;
  return maxIterationsOf(loop, round, way);
}

/// Records the shared accesses of the iterations on the main path, each with an index for the iteration in which it happens. `counter` counts the iterations, and `isCompleted` holds for those that the path completes.
void AtomicRunner::noteLoopAccesses(Iteration &round, int64_t rounds, Term counter, Term isCompleted, PathState &way) {
  Term number = terms.index(FirstIterationIndex + loopDepth, DynamicAPInt(0), DynamicAPInt(rounds));
  std::vector<Term> values = allResultsOf(round, terms.andOf({round.test, terms.less(counter, number)}), rounds);
  Term inState = LoopBounds(round.test, trustedVariables(), terms).iterationsInState(round.values);
  Term isRun = inState ? terms.lessEqual(number, inState) : terms.boolean(true);
  auto inSomeRound = [&](std::vector<SharedAccess> accesses, Term condition) {
    for (SharedAccess &access : accesses) {
      access.condition = terms.andOf({isRun, terms.equal(counter, number), condition, access.condition});
      access.rewrite([&](Term term) {
        instantiate(&term, round, values);
        return term;
      });
      access.indices.insert(access.indices.begin(), {number, terms.integer(0), terms.integer(rounds)});
    }
    return accesses;
  };
  Term always = terms.boolean(true);
  addAccesses(readsBeforeSync, inSomeRound(round.reads, always), always, terms);
  addAccesses(way.step.action.accesses, inSomeRound(round.accesses, isCompleted), always, terms);
}

/// Adds a choice of how many iterations follow the loop's main path before one deviates from it, and returns that choice's Index term.
Term AtomicRunner::choosePosition(const Iteration &round, int64_t rounds, PathState &way) {
  size_t id = way.step.action.choices.size() * variables.size();
  Term position = terms.index(FirstOwnIndex + 1 + id, DynamicAPInt(0), DynamicAPInt(rounds));
  Term inState = LoopBounds(round.test, trustedVariables(), terms).iterationsInState(round.values);
  chooseUpTo(position, inState ? inState : terms.integer(rounds), DynamicAPInt(rounds), way);
  return position;
}

/// Runs the iterations on the main path as a Loop term, followed by the first deviating iteration. Adds the paths that leave the loop there to `exited`, and returns those that continue.
AtomicRunner::Paths AtomicRunner::runUsualIterations(const ir::Stmt &loop, Iteration round, int64_t rounds,
                                                     PathState way, Paths &left) {
  // Only the separately executed last iteration creates partial steps for race detection. So also run a copy of the path in which any iteration may be that last one.
  if (round.hasAttempts && !round.hasCompetingPath) {
    Iteration stopping = round;
    stopping.hasCompetingPath = true;
    Paths ignored;
    runUsualIterations(loop, std::move(stopping), rounds, way, ignored);
  }
  Term counter = carriedIndex(2 * (variables.size() + 1) * round.flagIndices.size() + 1, Sort::integer(),
                              {DynamicAPInt(0), DynamicAPInt(rounds)});
  Term position = round.hasCompetingPath ? choosePosition(round, rounds, way) : nullptr;
  Term isUsual = position ? terms.less(counter, position) : terms.boolean(true);
  if (position || round.hasAccesses)
    round.values.push_back({counter, terms.integer(0), terms.add(counter, terms.integer(1))});
  if (round.hasAccesses)
    noteLoopAccesses(round, rounds, counter, terms.andOf({round.test, isUsual}), way);
  round.test = terms.andOf({isUsual, round.test});

  PathState last = pathAtIterationStart(round, way);
  for (Cause cause : drop_begin(round.ways.back().step.action.causes.all, way.step.action.causes.all.size())) {
    cause.condition = terms.andOf({isUsual, cause.condition});
    addCauses(last, cause);
  }
  if (position)
    last.now.guard.push_back(terms.equal(counter, position));
  round.ways = singlePath(std::move(last));
  last = std::move(pathsAfterLoop(std::move(round), rounds, way).front());

  Paths others;
  for (PathState &next : runIteration(loop, last, left)) {
    if (next.choice != last.choice) {
      others.push_back(std::move(next));
      continue;
    }
    // The main path cannot continue here: it blocks, or the next value of `position` covers it, or it has exhausted its iterations after a failure. Keep only its failure.
    if (position) {
      Term goesOn = terms.andOf(ArrayRef(next.now.guard).drop_front(last.now.guard.size()));
      Term hasNextPosition = terms.andOf({goesOn, terms.less(position, terms.integer(rounds))});
      next.now.failure = terms.andOf({next.now.failure, terms.notOf(hasNextPosition)});
    }
    next.now.guard.push_back(falseTerm);
    if (next.now.failure != falseTerm)
      left.push_back(std::move(next));
  }
  return others;
}

/// Translates a branching loop to Loop terms over its main path, with the deviating iterations executed separately between them. Returns nothing if a path deviates too often.
std::optional<AtomicRunner::CompactLoop> AtomicRunner::skipUsualIterations(const ir::Stmt &loop, const PathState &start,
                                                                           UsualBranch usual) {
  constexpr unsigned MostLoops = 64;
  auto decidesInRounds = [&](const ir::Stmt &s) { return &s != &loop && s.isLoop() && makesDecisions(s); };
  if (!allowsLoopTerms || (!decidingLoop && contains(loop, decidesInRounds)))
    return std::nullopt;

  SaveAndRestore branches(usualBranch, usual);
  CompactLoop result;
  Paths left;
  SmallVector<std::pair<PathState, unsigned>, 0> pending{{start, 0}};
  for (unsigned loops = 0; !pending.empty(); ++loops) {
    auto [way, deviations] = pending.pop_back_val();
    if (deviations > MostDeviations || loops == MostLoops || problem)
      return std::nullopt;
    Iteration round;
    std::optional<int64_t> rounds = findUsualIteration(loop, way, round);
    if (Term inState =
            rounds ? LoopBounds(round.test, trustedVariables(), terms).iterationsInState(round.values) : nullptr)
      result.scalesWithMembers |= dependsOnContainer(inState);
    for (PathState &next : rounds ? runUsualIterations(loop, std::move(round), *rounds, std::move(way), left)
                                  : runIteration(loop, std::move(way), left)) {
      if (next.step.communication == start.step.communication) {
        pending.emplace_back(std::move(next), deviations + 1);
        continue;
      }
      // After its synchronization, a path may need another form for the rest of the loop.
      std::optional<CompactLoop> rest = compactLoop(loop, next);
      if (!rest)
        return std::nullopt;
      result.scalesWithMembers |= rest->scalesWithMembers;
      result.capacity = std::max(result.capacity, rest->capacity);
      llvm::move(rest->ways, std::back_inserter(left));
    }
  }
  result.ways = mergePaths(std::move(left), Kind::Break);
  return result;
}

} // namespace tenon
