//===- StepValues.cpp - Values, checks and stores within a step -----------===//

#include "../Channels/MessageRows.h"
#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/Core/Program/Calls.h"
#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Stretching.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

Term AtomicRunner::currentValue(const PathState &path, VariableId id) const {
  if (auto assigned = path.values.find(id); assigned != path.values.end())
    return assigned->second;
  return id < stateVariableCount ? terms.variable(id, variables[id].sort)
                                 : constantOf(terms, valueNearestZero(variables[id]));
}

Term AtomicRunner::withCurrentValues(Term term, const PathState &path, DenseMap<Term, Term> &done) {
  if (term->operands().empty())
    return term->op() != TermOp::Variable ? term : currentValue(path, term->variable());
  if (Term known = done.lookup(term))
    return known;
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back(withCurrentValues(operand, path, done));
  // Turn `x + x` into `2 * x`. Sums are flattened, so repeated doubling would grow exponentially.
  if (term->op() == TermOp::Add && operands.size() == 2 && operands[0] == operands[1])
    return done[term] = terms.multiply(terms.number(term->sort(), DynamicAPInt(2)), operands[0]);
  return done[term] = term->op() == TermOp::Select ? arrayElements.elementAt(operands[0], operands[1])
                                                   : terms.make(term->op(), operands, term->sort());
}

void AtomicRunner::recordSharedAccess(SharedAccess access, PathState &path) {
  Term isReached = terms.andOf(path.current.guardConjuncts);
  bool isEarly = !access.isWrite && (!path.step.communication || isStepNameMarker(*path.step.communication));
  if (!access.isWrite && !isEarly)
    addPartialStep(path, access);
  // If the step synchronizes, record a read before the synchronization on the action too, since the partner's stores
  // may precede that read.
  if (access.isWrite || (isEarly && needsPartner))
    addAccesses(path.step.action.accesses, access, isReached, terms);
  if (!isEarly)
    return;
  access.indices.insert(access.indices.begin(), path.step.action.choices.begin(), path.step.action.choices.end());
  Term hasFailed =
      terms.orOf({path.current.failureCondition, failureBeforeBranch, falseIfNull(path.deferredRangeFailure)});
  addAccesses(readsBeforeSync, access, terms.andOf({isReached, terms.notOf(hasFailed)}), terms);
}

/// Adds a partial step for race detection: a copy of the path that ends here, after its synchronization, and ignores
/// the rest of the step.
void AtomicRunner::addPartialStep(PathState path, ArrayRef<SharedAccess> reads) {
  if (!options.generatesPartialSteps)
    return;
  path.current.guardConjuncts.push_back(terms.notOf(falseIfNull(path.deferredRangeFailure)));
  path.hasOutOfRangeValue = path.deferredRangeFailure = nullptr;
  // Drop the stores to variables that may still be out of range, since no partner can see them.
  for (const OutOfRangePlace &place : std::exchange(path.outOfRangePlaces, {}))
    path.values.erase(place.variable);
  path.step.isPartialStep = true;
  ProgramAction &action = path.step.action;
  action.accesses = reads;
  // An unfinished operation gets a dummy result, which is never used.
  if (action.kind == ActionKind::Read && action.isOperation() && action.sentValues.empty())
    for (const DataType &type : typesOfResult(action.message.get()))
      action.sentValues.push_back(constantOf(terms, valueNearestZero(programVariableOfType({}, type))));
  partialSteps.push_back(std::move(path));
}

/// Adds the partial steps that end at the synchronization, for race detection. The first lets the partners reach their
/// own reads. The second performs this path's reads so far, which may be reachable only through a partner's stores
/// before the synchronization.
void AtomicRunner::addPartialStepsAtSync(const PathState &path) {
  addPartialStep(path);
  std::vector<SharedAccess> reads = path.step.action.accesses;
  erase_if(reads, std::mem_fn(&SharedAccess::isWrite));
  if (!reads.empty() && !path.step.action.isOperation())
    addPartialStep(path, reads);
}

Term AtomicRunner::valueOf(const ir::Expr &expression, PathState &path) {
  DenseMap<Term, Term> done;
  return valueOf(expression, path, done);
}

/// Evaluates an expression on a path, and records its failures and accesses. `done` caches the substitutions since the
/// path's last store.
Term AtomicRunner::valueOf(const ir::Expr &expression, PathState &path, DenseMap<Term, Term> &done) {
  DefinedTerm lowered = translator.lower(expression);
  if (!stepError)
    stepError = translator.unboundedLoopError;
  for (Cause cause : translator.failureCausesOf(expression)) {
    cause.condition = terms.andOf({terms.andOf(path.current.guardConjuncts),
                                   simplified(withCurrentValues(simplified(cause.condition), path, done))});
    cause.range = currentStatement;
    addFailureCauses(path, cause);
  }
  auto withinRanges = [&](Term term) { return path.hasOutOfRangeValue ? term : simplified(term); };
  for (SharedAccess &access : translator.accessesOf(expression)) {
    access.rewrite([&](Term term) { return withCurrentValues(withinRanges(term), path, done); });
    recordSharedAccess(std::move(access), path);
  }
  failPathUnless(path, withCurrentValues(withinRanges(lowered.defined), path, done));
  if (!path.outOfRangePlaces.empty())
    checkIfValueLeftRange(path, withCurrentValues(rangeFreeTranslator.lower(expression).defined, path, done));
  return withCurrentValues(withinRanges(lowered.value), path, done);
}

std::vector<Term> AtomicRunner::scalarsOf(Term value) {
  std::vector<Term> scalars;
  for (uint64_t i = 0; i < value->sort().length; ++i)
    scalars.push_back(arrayElements.elementAt(value, terms.integer(static_cast<int64_t>(i))));
  return scalars.empty() ? std::vector{value} : scalars;
}

ArrayRef<ir::ExprRef> AtomicRunner::tupleElementsOf(const ir::ExprRef &e) {
  return e->op == ir::Op::Tuple ? ArrayRef(e->operands) : ArrayRef(e);
}

std::vector<Term> AtomicRunner::valuesOf(const ir::ExprRef &row, PathState &path) {
  DenseMap<Term, Term> done; // The arrays and scalars that make up a container share most of their terms.
  std::vector<Term> values;
  for (const ir::ExprRef &part : tupleElementsOf(row))
    values.push_back(valueOf(*part, path, done));
  return values;
}

/// Evaluates a message whose parts have these types, and returns the terms to send.
std::vector<Term> AtomicRunner::evaluateSentMessage(const ir::ExprRef &row, ArrayRef<DataType> types, PathState &path) {
  std::vector<Term> values = valuesOf(row, path);
  return row->op == ir::Op::Tuple ? sentTermsOf(values, types, options.passesListsAsArrays, terms)
                                  : scalarsOf(values.front());
}

std::vector<DataType> AtomicRunner::typesOfResult(const MessageType *message) const {
  return message && message->result ? typesOfMessageValues(*message->result, options.passesListsAsArrays)
                                    : std::vector<DataType>();
}

/// Makes the path fail unless the condition holds. Under a `bound`, a failed range check is deferred until the bound is
/// tested.
void AtomicRunner::failPathUnless(PathState &path, Term condition, Cause cause) {
  Term broken = terms.notOf(simplified(condition));
  if (broken == falseTerm)
    return;
  if (rangeCheckTiming == RangeCheckTiming::RecheckAtStepEnd) {
    path.hasOutOfRangeValue = terms.orOf({falseIfNull(path.hasOutOfRangeValue), broken});
    if (!is_contained(path.outOfRangePlaces, currentStoreTarget))
      path.outOfRangePlaces.push_back(currentStoreTarget);
    return;
  }
  path.surelyFails |= isConstant(broken);
  cause.condition = terms.andOf({terms.andOf(path.current.guardConjuncts), broken});
  cause.range = currentStatement;
  addFailureCauses(path, cause);
  if (rangeCheckTiming == RangeCheckTiming::FailUnlessBoundCuts)
    path.hasOutOfRangeValue = terms.orOf({falseIfNull(path.hasOutOfRangeValue), broken});
  if (path.hasOutOfRangeValue)
    path.deferredRangeFailure = terms.orOf({falseIfNull(path.deferredRangeFailure), broken});
  if (rangeCheckTiming != RangeCheckTiming::FailUnlessBoundCuts)
    path.current.failureCondition =
        terms.orOf({path.current.failureCondition,
                    terms.andOf({cause.condition, terms.notOf(falseIfNull(path.hasOutOfRangeValue))})});
}

/// Adds a check that the types would make redundant, because a variable on this path may be out of range.
void AtomicRunner::checkIfValueLeftRange(PathState &path, Term condition) {
  failPathUnless(path, terms.implies(path.hasOutOfRangeValue, condition));
}

Term AtomicRunner::falseIfNull(Term condition) const {
  return condition ? condition : falseTerm;
}

/// Checks, at the end of the step, that the variables which have left their ranges are back within them.
void AtomicRunner::checkDeferredRanges(PathState &path) {
  SaveAndRestore late(rangeCheckTiming, RangeCheckTiming::FailUnlessBoundCuts);
  for (auto [id, index, statement] : path.outOfRangePlaces) {
    currentStatement = statement;
    const ProgramVariable &type = variables[id];
    if (index)
      checkRange(path, type,
                 terms.ifThenElse(simplified(translator.indexInBoundsCondition(index, type.sort)),
                                  arrayElements.elementAt(currentValue(path, id), index),
                                  terms.number(Sort::integer(), *type.low)));
    else if (type.sort.kind == SortKind::Array)
      checkedArrayToStore(path, type, currentValue(path, id), /*checks=*/true);
    else
      checkRange(path, type, currentValue(path, id));
  }
}

/// Appends causes of failure to a path, up to tuning::MaxFailureCausesPerPath.
void AtomicRunner::addFailureCauses(PathState &path, ArrayRef<Cause> more) {
  std::vector<Cause> &causes = path.step.action.failureCauses.causes;
  append_range(causes, more.take_front(tuning::MaxFailureCausesPerPath - causes.size()));
}

/// Returns true if the sender has checked the message against its type. Under a `bound`, a writer defers its checks, so
/// its message may be out of range.
bool AtomicRunner::areInputsCheckedBySender(const ProgramAction &action) const {
  return action.isOperation() || (action.message && action.message->parameters.front().mayHaveUnusedSlots() &&
                                  options.rangeTests == RangeTests::AtOnce);
}

/// Returns true if a number, or each element of an array, is known to be within the range of a type.
bool AtomicRunner::isKnownInRange(const PathState &path, const ProgramVariable &type, Term value) const {
  auto fits = [&](const auto &bounds) {
    return bounds.low && bounds.high && !(*bounds.low < *type.low) && !(*type.high < *bounds.high);
  };
  if (value->op() == TermOp::Variable && value->variable() >= FirstInput)
    return areInputsCheckedBySender(path.step.action) && fits(path.step.action.inputs[value->variable() - FirstInput]);
  return value->op() == TermOp::Select ? isKnownInRange(path, type, value->operand(0))
                                       : fits(trustedRanges.bounds(value));
}

/// Returns a compact condition that all elements of an array are within a parametric range. Returns null unless the
/// array is built from single values and from variables with that range.
Term AtomicRunner::staysInParametricRange(DataType range, Term array, DenseMap<Term, Term> &done) {
  if (auto known = done.find(array); known != done.end())
    return known->second;
  auto of = [&](Term part) { return staysInParametricRange(range, part, done); };
  auto both = [&](Term a, Term b) { return a && b ? terms.andOf({a, b}) : nullptr; };
  Term result = nullptr;
  if (array->op() == TermOp::Variable && array->variable() < variables.size() &&
      variables[array->variable()].elementType == range)
    result = terms.boolean(true);
  else if (array->op() == TermOp::Fill)
    result = translator.inParametricRangeCondition(array->operand(0), range);
  else if (array->op() == TermOp::Store)
    result = both(of(array->operand(0)), translator.inParametricRangeCondition(array->operand(2), range));
  else if (array->op() == TermOp::Copy)
    result = both(of(array->operand(0)), of(CopyParts(array).source));
  else if (array->op() == TermOp::IfThenElse && of(array->operand(1)) && of(array->operand(2)))
    result = terms.ifThenElse(array->operand(0), of(array->operand(1)), of(array->operand(2)));
  return done[array] = result;
}

/// Checks a value against a parametric range. An array gets a single check, since one per element would take quadratic
/// time.
void AtomicRunner::checkParametricRange(PathState &path, const ProgramVariable &type, Term value) {
  DenseMap<Term, Term> done;
  Term stays = value->sort().kind == SortKind::Array ? staysInParametricRange(type.elementType, value, done)
                                                     : translator.inParametricRangeCondition(value, type.elementType);
  if (!stays) {
    std::vector<Term> conditions;
    for (Term scalar : scalarsOf(value))
      conditions.push_back(translator.inParametricRangeCondition(scalar, type.elementType));
    stays = terms.andOf(conditions);
  }
  failPathUnless(path, stays, {.range = {}, .detail = "a value is outside of its range"});
}

void AtomicRunner::checkRange(PathState &path, const ProgramVariable &type, Term scalar) {
  if (type.elementType.parametricOffset())
    checkParametricRange(path, type, scalar);
  if (!type.low || options.rangeTests == RangeTests::Never || isKnownInRange(path, type, scalar))
    return;
  Cause cause{FailureCauses::Kind::OutOfRange, nullptr, {}, scalar, *type.low, *type.high};
  if (type.sourcePath && type.sourcePath->columnIndex == 0 &&
      type.sourcePath->variableType.innermostElement().isSequence())
    cause.detail = type.sourcePath->variableType.innermostElement().isList() ? "the list has no room: its length "
                                                                             : "the set has no room: its size ";
  failPathUnless(path, withinRange(terms, type, scalar, /*element=*/true), cause);
}

/// Blocks the path until a condition holds. A path with a deferred range failure is not blocked, since it either fails
/// or is cut off by the `bound`.
void AtomicRunner::blockPathUntil(PathState &path, Term condition) {
  // A path that has failed but still has to synchronize must not block either. Its guard has to stay true, because a
  // false guard ends a Loop term, and because merging tells apart the paths that have left early by their guards.
  Term hasFailed = enclosing.canBeLeftEarly && awaitsSyncPartner(path) ? path.current.failureCondition : falseTerm;
  addGuardToPath(path, terms.orOf({condition, falseIfNull(path.deferredRangeFailure), hasFailed}));
}

void AtomicRunner::addGuardToPath(PathState &path, Term condition) {
  condition = simplified(condition);
  // If the condition does not depend on the message, test it before the communication. Otherwise a partner could fail
  // in a step that is not enabled. But an operation runs before the rest of its caller's step, so it may fail there.
  const ProgramAction &action = path.step.action;
  bool isEarly = action.communicates() && !isCall(action) && path.current.guardConjuncts.empty() &&
                 path.current.failureCondition == falseTerm && !mentionsInputs(condition);
  (isEarly ? path.beforeSync : path.current).guardConjuncts.push_back(condition);
}

/// Returns the term with each out-of-bounds array element defined as zero. Solvers would otherwise pick arbitrary
/// values.
Term AtomicRunner::withOutOfBoundsAsZero(Term term, DenseMap<Term, Term> &done) {
  if (term->operands().empty() || isBinder(term->op()) || term->sort().kind == SortKind::Array)
    return term;
  if (Term known = done.lookup(term))
    return known;
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back(withOutOfBoundsAsZero(operand, done));
  Term result = terms.make(term->op(), operands, term->sort());
  if (term->op() == TermOp::Select)
    result = terms.ifThenElse(simplified(translator.indexInBoundsCondition(operands[1], operands[0]->sort())), result,
                              terms.number(term->sort(), Rational()));
  return done[term] = result;
}

/// Evaluates a branch condition. A failed path goes to ERROR only when its synchronization partner is ready, and the
/// branch may decide who that is. If so, moves the path's failure condition to `earlierFailure`, so that
/// restoreFailure() can restrict it to each outcome.
Term AtomicRunner::evaluateBranch(const ir::Expr &condition, PathState &path, Term &earlierFailure,
                                  bool maySelectPartner) {
  earlierFailure = maySelectPartner && !path.step.communication
                       ? std::exchange(path.current.failureCondition, falseTerm)
                       : falseTerm;
  SaveAndRestore withheld(failureBeforeBranch, earlierFailure);
  return simplified(valueOf(condition, path));
}

/// Makes a branch condition well defined after an earlier failure, such as a bad index, so that all engines pick the
/// same branch.
Term AtomicRunner::branchConditionAfterFailure(Term earlierFailure, Term condition) {
  DenseMap<Term, Term> done;
  return earlierFailure == falseTerm
             ? condition
             : terms.ifThenElse(earlierFailure, withOutOfBoundsAsZero(condition, done), condition);
}

void AtomicRunner::restoreFailure(PathState &path, Term earlierFailure, Term outcome) {
  if (earlierFailure != falseTerm)
    path.current.failureCondition = terms.orOf({terms.andOf({earlierFailure, outcome}), path.current.failureCondition});
}

/// Restricts a path to a condition whose negation another path covers. If the path still has to synchronize, its
/// failure condition is restricted too.
void AtomicRunner::restrictPath(PathState &path, Term condition) {
  path.current.guardConjuncts.push_back(condition);
  if (awaitsSyncPartner(path))
    path.current.failureCondition = terms.andOf({path.current.failureCondition, condition});
}

void AtomicRunner::assumeCondition(PathState &path, const ir::Expr &condition, bool isNegated, bool isBranch) {
  Term earlierFailure = nullptr, value = evaluateBranch(condition, path, earlierFailure, isBranch);
  value = branchConditionAfterFailure(earlierFailure, value);
  Term outcome = isNegated ? terms.notOf(value) : value;
  restoreFailure(path, earlierFailure, outcome);
  isBranch ? addGuardToPath(path, outcome) : blockPathUntil(path, outcome);
}

/// Returns true if an array term is built with non-constant indices, copies or loops.
bool AtomicRunner::hasNonConstantIndices(Term array, SmallPtrSetImpl<Term> &seen) {
  for (; array->op() == TermOp::Store; array = array->operand(0))
    if (!isConstant(array->operand(1)))
      return true;
  if (array->op() == TermOp::IfThenElse)
    return seen.insert(array).second &&
           (hasNonConstantIndices(array->operand(1), seen) || hasNonConstantIndices(array->operand(2), seen));
  return is_contained({TermOp::Copy, TermOp::Result, TermOp::Index}, array->op());
}

/// Returns a loop-free necessary condition for some element of an array to be out of range.
Term AtomicRunner::arrayOutOfRangePrecondition(const PathState &path, const ProgramVariable &type, Term array,
                                               DenseMap<Term, Term> &done) {
  if (Term known = done.lookup(array))
    return known;
  if (isKnownInRange(path, type, array))
    return falseTerm;
  std::vector<Term> reasons;
  auto addElement = [&](Term value) {
    if (!isKnownInRange(path, type, value))
      reasons.push_back(simplified(terms.notOf(withinRange(terms, type, value, /*element=*/true))));
  };
  auto of = [&](Term part) { return arrayOutOfRangePrecondition(path, type, part, done); };
  Term base = array;
  for (; base->op() == TermOp::Store; base = base->operand(0))
    addElement(base->operand(2));
  if (base != array)
    reasons.push_back(of(base));
  else if (array->op() == TermOp::Fill)
    addElement(array->operand(0));
  else if (array->op() == TermOp::IfThenElse)
    reasons = {of(array->operand(1)), of(array->operand(2))};
  else if (array->op() == TermOp::Copy)
    reasons = {of(array->operand(0)), of(CopyParts(array).source)};
  else
    reasons = {terms.boolean(true)};
  return done[array] = terms.orOf(reasons);
}

/// Returns a position after which all elements of an array are known to be in range, so a check can skip unused slots.
Term AtomicRunner::lastUncheckedPosition(const PathState &path, const ProgramVariable &type, Term array,
                                         DenseMap<Term, Term> &done) {
  if (Term known = done.lookup(array))
    return known;
  Term none = terms.integer(-1), last = terms.integer(static_cast<int64_t>(array->sort().length) - 1);
  if (isKnownInRange(path, type, array))
    return none;
  auto of = [&](Term part) { return lastUncheckedPosition(path, type, part, done); };
  auto later = [&](Term a, Term b) {
    return a == none ? b : b == none ? a : terms.ifThenElse(terms.lessEqual(a, b), b, a);
  };
  Term result = none, base = array;
  for (; base->op() == TermOp::Store; base = base->operand(0))
    if (!isKnownInRange(path, type, base->operand(2)))
      result = later(result, base->operand(1));
  if (base != array) {
    result = later(result, of(base));
  } else if (array->op() == TermOp::IfThenElse) {
    result = later(of(array->operand(1)), of(array->operand(2)));
  } else if (array->op() == TermOp::Copy) {
    CopyParts copy(array);
    result = later(of(copy.array), of(copy.source) == none ? none : terms.add(terms.add(copy.at, copy.count), none));
  } else if (array->op() != TermOp::Fill || !isKnownInRange(path, type, array->operand(0))) {
    result = last;
  }
  return done[array] = result;
}

/// Checks the range of an array's elements with a binder. Skips elements from the array `tested`, which were checked
/// before.
void AtomicRunner::checkArrayRange(PathState &path, const ProgramVariable &type, Term array, Term tested) {
  if (type.elementType.parametricOffset())
    checkParametricRange(path, type, array);
  if (!type.low || options.rangeTests == RangeTests::Never)
    return;
  DenseMap<Term, Term> done, positions;
  if (tested) {
    done[tested] = falseTerm;
    positions[tested] = terms.integer(-1);
  }
  Term mayLeave = arrayOutOfRangePrecondition(path, type, array, done);
  if (mayLeave == falseTerm)
    return;
  Term last = terms.integer(static_cast<int64_t>(type.sort.length) - 1),
       inside = terms.number(Sort::integer(), *type.low);
  Term at = terms.index(FirstGeneratedIndexId, DynamicAPInt(0), last->constant().numerator),
       element = terms.select(array, at);
  Term isOutside = simplified(terms.notOf(withinRange(terms, type, element, /*element=*/true)));
  Term doubtful = lastUncheckedPosition(path, type, array, positions);
  Term end = simplified(terms.ifThenElse(terms.lessEqual(doubtful, last), doubtful, last));
  Term outside = terms.bind(TermOp::First, at, terms.integer(0), end, isOutside, element, inside);
  checkRange(path, type, terms.ifThenElse(mayLeave, outside, inside));
}

/// Returns the term to store for a whole array, checking the range of its elements if `checks`. A short array with
/// constant indices is rebuilt element by element. Any other array is checked by a binder.
Term AtomicRunner::checkedArrayToStore(PathState &path, const ProgramVariable &type, Term array, bool checks,
                                       Term tested) {
  if (SmallPtrSet<Term, 8> seen;
      type.sort.length > tuning::MaxElementwiseStoredArray || hasNonConstantIndices(array, seen)) {
    if (checks)
      checkArrayRange(path, type, array, tested);
    return array;
  }
  std::vector<Term> scalars = scalarsOf(array);
  for (Term scalar : checks ? ArrayRef(scalars) : ArrayRef<Term>())
    checkRange(path, type, scalar);
  return arrayOfElements(scalars, terms);
}

/// Assigns one value to each part of the target, simultaneously. All indices are evaluated first, over the values in
/// `earlier` if that is given.
void AtomicRunner::store(PathState &path, const ir::ExprRef &target, ArrayRef<Term> values, bool checks,
                         const decltype(PathState::values) *earlier) {
  auto indexOf = [&](const ir::Expr &index) {
    if (!earlier)
      return valueOf(index, path);
    SaveAndRestore then(path.values, *earlier);
    return valueOf(index, path);
  };
  SmallVector<std::pair<VariableId, Term>, 4> places;
  for (const ir::ExprRef &part : tupleElementsOf(target)) {
    VariableId id = translator.idOf(*rootVariableOf(*part));
    Term index = part->op == ir::Op::Element ? indexOf(part->operand(1)) : nullptr;
    if (index && checks && part->mayFail)
      failPathUnless(path, translator.indexInBoundsCondition(index, part->operand(0).type));
    else if (index && !path.outOfRangePlaces.empty())
      checkIfValueLeftRange(path, translator.indexInBoundsCondition(index, variables[id].sort));
    places.emplace_back(id, index);
  }
  for (auto [place, given] : zip_equal(places, values)) {
    auto [id, index] = place;
    Sort sort = index ? variables[id].sort.elementSort() : variables[id].sort;
    Term value = given->sort() == sort ? given : terms.make(TermOp::IntToReal, given, sort);
    SaveAndRestore test(rangeCheckTiming, options.rangeTests != RangeTests::AfterBound ? RangeCheckTiming::FailAtOnce
                                          : id < options.mayLeaveRangeInStep.size() && options.mayLeaveRangeInStep[id]
                                              ? RangeCheckTiming::RecheckAtStepEnd
                                              : RangeCheckTiming::FailUnlessBoundCuts);
    currentStoreTarget = {id, index, currentStatement};
    if (id >= localVariableCount &&
        is_contained(map_range(path.outOfRangePlaces, std::mem_fn(&OutOfRangePlace::variable)), id))
      temporarilyOutOfRangeVariables.insert(id);
    // The old elements count as checked, unless the variable's check is deferred to the end of the step.
    if (sort.kind == SortKind::Array)
      value = checkedArrayToStore(path, variables[id], value, checks,
                                  rangeCheckTiming == RangeCheckTiming::RecheckAtStepEnd ? nullptr
                                                                                         : currentValue(path, id));
    else if (checks)
      checkRange(path, variables[id], value);
    if (id >= localVariableCount && id < stateVariableCount && !variables[id].isLock)
      path.hasWrittenSharedBlindly = terms.notOf(falseIfNull(path.hasReadShared));
    Term old = index ? currentValue(path, id) : nullptr;
    path.values[id] = !index ? value : terms.select(old, index) == value ? old : terms.store(old, index, value);
  }
}

} // namespace tenon
