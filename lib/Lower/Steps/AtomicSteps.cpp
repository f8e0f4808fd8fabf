//===- AtomicSteps.cpp - Statements as one step ---------------------------===//

#include "AtomicSteps.h"

#include "../Channels/MessageRows.h"
#include "AtomicRunner.h"
#include "LoopBounds.h"

#include "tenon/Core/Program/MessageColumns.h"
#include "tenon/Core/Program/SharedMemory.h"
#include "tenon/IR/Code/LongMessages.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Passes/Stretching.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

AtomicRunner::AtomicRunner(const Frame &frame, TermContext &terms, std::optional<Diagnostic> &problem)
    : channels(frame.channels), rangeTests(frame.rules.tests), stretchable(frame.rules.stretchable),
      ignoredByBound(frame.rules.ignoredByBound), makesAttempts(frame.rules.makesAttempts),
      inColumns(frame.rules.inColumns), rangesEndLoops(frame.rangesEndLoops), allowsLoopTerms(frame.allowsLoopTerms),
      writesOutDecisions(frame.writesOutDecisions), ownVariables(frame.firstShared),
      stateVariables(frame.firstTemporary), variables(frame.variables), terms(terms), problem(problem),
      expressions(terms, variables, frame.idOf), rangeFreeExpressions(terms, variables, frame.idOf),
      dutyRecords(frame.dutyRecords) {
  rangeFreeExpressions.trustsRanges = false;
  expressions.shouldContinue = rangeFreeExpressions.shouldContinue = frame.rules.shouldContinue;
}

ComputedBody AtomicRunner::compute(const ir::Stmt &body, const DenseMap<const ir::Variable *, VariableId> &own) {
  PathState start;
  start.now.failure = falseTerm;
  Paths ways = run(body, std::move(start));
  assert((problem || ways.size() == 1) && "the function neither waits nor chooses");
  PathState way = problem ? PathState() : std::move(ways.front());
  ComputedBody result{.defined = problem ? falseTerm : terms.notOf(way.now.failure),
                      .causes = way.step.action.causes,
                      .reads = readsBeforeSync};
  // Sort by ID, so that the order in which terms are created does not depend on addresses.
  std::map<VariableId, const ir::Variable *> byId;
  for (auto [variable, id] : own)
    byId[id] = variable;
  for (auto [id, variable] : byId)
    result.values[variable] = currentValue(way, id);
  return result;
}

std::vector<AtomicStep> AtomicRunner::steps(ArrayRef<StepPath::Piece> pieces, bool withHalves, bool withConstants) {
  path = pieces;
  splitsIntoHalves = withHalves;
  unrollsChoices = withConstants;
  Paths ways(1);
  ways.front().now.failure = ways.front().before.failure = falseTerm;
  needsPartner = any_of(pieces, [](const StepPath::Piece &piece) {
    return piece.edge->action && contains(*piece.edge->action, std::mem_fn(&ir::Stmt::isSynchronization));
  });
  for (const StepPath::Piece &piece : pieces)
    for (PathState &way : std::exchange(ways, {}))
      llvm::move(runPiece(piece, std::move(way)), std::back_inserter(ways));
  std::vector<AtomicStep> all;
  for (PathState &way : concat<PathState>(ways, attempts))
    if (!problem)
      completeHalves(all.emplace_back(finishStep(way)).action);
  return all;
}

ArrayRef<ProgramVariable> AtomicRunner::trustedVariables() const {
  return rangeTests == RangeTests::Never ? ArrayRef<ProgramVariable>() : variables;
}

Term AtomicRunner::simplified(Term term) const {
  return ranges.simplified(term);
}

Diagnostic &AtomicRunner::rejectStep(SMRange where, const Twine &message) {
  return problem.emplace(Diagnostic{Severity::Error, where, message.str(), {}});
}

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

Term AtomicRunner::currentValue(const PathState &way, VariableId id) const {
  if (auto assigned = way.values.find(id); assigned != way.values.end())
    return assigned->second;
  return id < stateVariables ? terms.variable(id, variables[id].sort) : constantOf(terms, leastValue(variables[id]));
}

Term AtomicRunner::withCurrentValues(Term term, const PathState &way, DenseMap<Term, Term> &done) {
  if (term->operands().empty())
    return term->op() != TermOp::Variable ? term : currentValue(way, term->variable());
  if (Term known = done.lookup(term))
    return known;
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back(withCurrentValues(operand, way, done));
  // Turn `x + x` into `2 * x`. Sums are flattened, so repeated doubling would grow exponentially.
  if (term->op() == TermOp::Add && operands.size() == 2 && operands[0] == operands[1])
    return done[term] = terms.multiply(terms.number(term->sort(), DynamicAPInt(2)), operands[0]);
  return done[term] = term->op() == TermOp::Select ? elements.of(operands[0], operands[1])
                                                   : terms.make(term->op(), operands, term->sort());
}

void AtomicRunner::noteAccess(SharedAccess access, PathState &way) {
  Term isReached = terms.andOf(way.now.guard);
  bool isEarly = !access.isWrite && (!way.step.communication || isNameOfStep(*way.step.communication));
  if (!access.isWrite && !isEarly)
    addAttempt(way, access);
  // If the step synchronizes, record a read before the synchronization on the action too, since the partner's stores may precede that read.
  if (access.isWrite || (isEarly && needsPartner))
    addAccesses(way.step.action.accesses, access, isReached, terms);
  if (!isEarly)
    return;
  access.indices.insert(access.indices.begin(), way.step.action.choices.begin(), way.step.action.choices.end());
  Term hasFailed = terms.orOf({way.now.failure, deferredFailure, orFalse(way.deferredRangeFailure)});
  addAccesses(readsBeforeSync, access, terms.andOf({isReached, terms.notOf(hasFailed)}), terms);
}

/// Adds a partial step for race detection: a copy of the path that ends here, after its synchronization, and ignores the rest of the step.
void AtomicRunner::addAttempt(PathState way, ArrayRef<SharedAccess> reads) {
  if (!makesAttempts)
    return;
  way.now.guard.push_back(terms.notOf(orFalse(way.deferredRangeFailure)));
  way.overflow = way.deferredRangeFailure = nullptr;
  // Drop the stores to variables that may still be out of range, since no partner can see them.
  for (const OutOfRangePlace &place : std::exchange(way.outOfRangePlaces, {}))
    way.values.erase(place.variable);
  way.step.isPartialStep = true;
  ProgramAction &action = way.step.action;
  action.accesses = reads;
  // An unfinished operation gets a dummy result, which is never used.
  if (action.kind == ActionKind::Read && action.isOperation() && action.sent.empty())
    for (const DataType &type : typesOfResult(action.message.get()))
      action.sent.push_back(constantOf(terms, leastValue(variableOf({}, type))));
  attempts.push_back(std::move(way));
}

/// Adds the partial steps that end at the synchronization, for race detection. The first lets the partners reach their own reads. The second performs this path's reads so far, which may be reachable only through a partner's stores before the synchronization.
void AtomicRunner::addAttemptsAtSync(const PathState &way) {
  addAttempt(way);
  std::vector<SharedAccess> reads = way.step.action.accesses;
  erase_if(reads, std::mem_fn(&SharedAccess::isWrite));
  if (!reads.empty() && !way.step.action.isOperation())
    addAttempt(way, reads);
}

Term AtomicRunner::valueOf(const ir::Expr &expression, PathState &way) {
  DenseMap<Term, Term> done;
  return valueOf(expression, way, done);
}

/// Evaluates an expression on a path, and records its failures and accesses. `done` caches the substitutions since the
/// path's last store.
Term AtomicRunner::valueOf(const ir::Expr &expression, PathState &way, DenseMap<Term, Term> &done) {
  DefinedTerm lowered = expressions.lower(expression);
  if (!problem)
    problem = expressions.problem;
  for (Cause cause : expressions.namedFailures(expression)) {
    cause.condition = terms.andOf(
        {terms.andOf(way.now.guard), simplified(withCurrentValues(simplified(cause.condition), way, done))});
    cause.range = currentStatement;
    addCauses(way, cause);
  }
  auto withinRanges = [&](Term term) { return way.overflow ? term : simplified(term); };
  for (SharedAccess &access : expressions.accessesOf(expression)) {
    access.rewrite([&](Term term) { return withCurrentValues(withinRanges(term), way, done); });
    noteAccess(std::move(access), way);
  }
  check(way, withCurrentValues(withinRanges(lowered.defined), way, done));
  if (!way.outOfRangePlaces.empty())
    checkDespiteTypes(way, withCurrentValues(rangeFreeExpressions.lower(expression).defined, way, done));
  return withCurrentValues(withinRanges(lowered.value), way, done);
}

std::vector<Term> AtomicRunner::scalarsOf(Term value) {
  std::vector<Term> scalars;
  for (uint64_t i = 0; i < value->sort().length; ++i)
    scalars.push_back(elements.of(value, terms.integer(static_cast<int64_t>(i))));
  return scalars.empty() ? std::vector{value} : scalars;
}

ArrayRef<ir::ExprRef> AtomicRunner::partsOf(const ir::ExprRef &e) {
  return e->op == ir::Op::Tuple ? ArrayRef(e->operands) : ArrayRef(e);
}

std::vector<Term> AtomicRunner::valuesOf(const ir::ExprRef &row, PathState &way) {
  DenseMap<Term, Term> done; // The arrays and scalars that make up a container share most of their terms.
  std::vector<Term> values;
  for (const ir::ExprRef &part : partsOf(row))
    values.push_back(valueOf(*part, way, done));
  return values;
}

/// Evaluates a message whose parts have these types, and returns the terms to send.
std::vector<Term> AtomicRunner::sentOf(const ir::ExprRef &row, ArrayRef<DataType> types, PathState &way) {
  std::vector<Term> values = valuesOf(row, way);
  return row->op == ir::Op::Tuple ? sentTermsOf(values, types, inColumns, terms) : scalarsOf(values.front());
}

std::vector<DataType> AtomicRunner::typesOfResult(const MessageType *message) const {
  return message && message->result ? typesOfRow(*message->result, inColumns) : std::vector<DataType>();
}

/// Makes the path fail unless the condition holds. Under a `bound`, a failed range check is deferred until the bound is tested.
void AtomicRunner::check(PathState &way, Term condition, Cause cause) {
  Term broken = terms.notOf(simplified(condition));
  if (broken == falseTerm)
    return;
  if (rangeTest == RangeTest::AtEnd) {
    way.overflow = terms.orOf({orFalse(way.overflow), broken});
    if (!is_contained(way.outOfRangePlaces, currentStore))
      way.outOfRangePlaces.push_back(currentStore);
    return;
  }
  way.surelyFails |= isConstant(broken);
  cause.condition = terms.andOf({terms.andOf(way.now.guard), broken});
  cause.range = currentStatement;
  addCauses(way, cause);
  if (rangeTest == RangeTest::Late)
    way.overflow = terms.orOf({orFalse(way.overflow), broken});
  if (way.overflow)
    way.deferredRangeFailure = terms.orOf({orFalse(way.deferredRangeFailure), broken});
  if (rangeTest != RangeTest::Late)
    way.now.failure = terms.orOf({way.now.failure, terms.andOf({cause.condition, terms.notOf(orFalse(way.overflow))})});
}

/// Adds a check that the types would make redundant, because a variable on this path may be out of range.
void AtomicRunner::checkDespiteTypes(PathState &way, Term condition) {
  check(way, terms.implies(way.overflow, condition));
}

Term AtomicRunner::orFalse(Term condition) const {
  return condition ? condition : falseTerm;
}

/// Checks, at the end of the step, that the variables which have left their ranges are back within them.
void AtomicRunner::checkDeferredRanges(PathState &way) {
  SaveAndRestore late(rangeTest, RangeTest::Late);
  for (auto [id, index, statement] : way.outOfRangePlaces) {
    currentStatement = statement;
    const ProgramVariable &type = variables[id];
    if (index)
      checkRange(way, type,
                 terms.ifThenElse(simplified(expressions.isInside(index, type.sort)),
                                  elements.of(currentValue(way, id), index), terms.number(Sort::integer(), *type.low)));
    else if (type.sort.kind == SortKind::Array)
      storedArray(way, type, currentValue(way, id), /*checks=*/true);
    else
      checkRange(way, type, currentValue(way, id));
  }
}

/// Appends causes of failure to a path, up to tuning::MaxFailureCausesPerPath.
void AtomicRunner::addCauses(PathState &way, ArrayRef<Cause> more) {
  constexpr size_t MaxCauses = 200;
  std::vector<Cause> &causes = way.step.action.causes.all;
  append_range(causes, more.take_front(MaxCauses - causes.size()));
}

/// Returns true if the sender has checked the message against its type. Under a `bound`, a writer defers its checks, so its message may be out of range.
bool AtomicRunner::trustsInputs(const ProgramAction &action) const {
  return action.isOperation() || (action.message && action.message->parameters.front().mayHaveUnusedSlots() &&
                                  rangeTests == RangeTests::AtOnce);
}

/// Returns true if a number, or each element of an array, is known to be within the range of a type.
bool AtomicRunner::isKnownWithin(const PathState &way, const ProgramVariable &type, Term value) const {
  auto fits = [&](const auto &bounds) {
    return bounds.low && bounds.high && !(*bounds.low < *type.low) && !(*type.high < *bounds.high);
  };
  if (value->op() == TermOp::Variable && value->variable() >= FirstInput)
    return trustsInputs(way.step.action) && fits(way.step.action.inputs[value->variable() - FirstInput]);
  return value->op() == TermOp::Select ? isKnownWithin(way, type, value->operand(0)) : fits(ranges.bounds(value));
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
      variables[array->variable()].item == range)
    result = terms.boolean(true);
  else if (array->op() == TermOp::Fill)
    result = expressions.isWithinParametric(array->operand(0), range);
  else if (array->op() == TermOp::Store)
    result = both(of(array->operand(0)), expressions.isWithinParametric(array->operand(2), range));
  else if (array->op() == TermOp::Copy)
    result = both(of(array->operand(0)), of(CopyParts(array).source));
  else if (array->op() == TermOp::IfThenElse && of(array->operand(1)) && of(array->operand(2)))
    result = terms.ifThenElse(array->operand(0), of(array->operand(1)), of(array->operand(2)));
  return done[array] = result;
}

/// Checks a value against a parametric range. An array gets a single check, since one per element would take quadratic
/// time.
void AtomicRunner::checkParametricRange(PathState &way, const ProgramVariable &type, Term value) {
  DenseMap<Term, Term> done;
  Term stays = value->sort().kind == SortKind::Array ? staysInParametricRange(type.item, value, done)
                                                     : expressions.isWithinParametric(value, type.item);
  if (!stays) {
    std::vector<Term> conditions;
    for (Term scalar : scalarsOf(value))
      conditions.push_back(expressions.isWithinParametric(scalar, type.item));
    stays = terms.andOf(conditions);
  }
  check(way, stays, {.range = {}, .detail = "a value is outside of its range"});
}

void AtomicRunner::checkRange(PathState &way, const ProgramVariable &type, Term scalar) {
  if (type.item.parametricOffset())
    checkParametricRange(way, type, scalar);
  if (!type.low || rangeTests == RangeTests::Never || isKnownWithin(way, type, scalar))
    return;
  Cause cause{FailureCauses::Kind::OutOfRange, nullptr, {}, scalar, *type.low, *type.high};
  if (type.written && type.written->column == 0 && type.written->type.innermost().isSequence())
    cause.detail = type.written->type.innermost().isList() ? "the list has no room: its length "
                                                           : "the set has no room: its size ";
  check(way, withinRange(terms, type, scalar, /*element=*/true), cause);
}

/// Blocks the path until a condition holds. A path with a deferred range failure is not blocked, since it either fails or is cut off by the `bound`.
void AtomicRunner::await(PathState &way, Term condition) {
  // A path that has failed but still has to synchronize must not block either. Its guard has to stay true, because a false guard ends a Loop term, and because merging tells apart the paths that have left early by their guards.
  Term hasFailed = mayLeaveEarly && awaitsSyncPartner(way) ? way.now.failure : falseTerm;
  assume(way, terms.orOf({condition, orFalse(way.deferredRangeFailure), hasFailed}));
}

void AtomicRunner::assume(PathState &way, Term condition) {
  condition = simplified(condition);
  // If the condition does not depend on the message, test it before the communication. Otherwise a partner could fail in a step that is not enabled.
  bool isEarly = way.step.action.communicates() && way.now.guard.empty() && way.now.failure == falseTerm &&
                 !mentionsInputs(condition);
  (isEarly ? way.before : way.now).guard.push_back(condition);
}

/// Returns the term with each out-of-bounds array element defined as zero. Solvers would otherwise pick arbitrary
/// values.
Term AtomicRunner::withDefinedElements(Term term, DenseMap<Term, Term> &done) {
  if (term->operands().empty() || isBinder(term->op()) || term->sort().kind == SortKind::Array)
    return term;
  if (Term known = done.lookup(term))
    return known;
  SmallVector<Term, 4> operands;
  for (Term operand : term->operands())
    operands.push_back(withDefinedElements(operand, done));
  Term result = terms.make(term->op(), operands, term->sort());
  if (term->op() == TermOp::Select)
    result = terms.ifThenElse(simplified(expressions.isInside(operands[1], operands[0]->sort())), result,
                              terms.number(term->sort(), Rational()));
  return done[term] = result;
}

/// Evaluates a branch condition. A failed path goes to ERROR only when its synchronization partner is ready, and the branch may decide who that is. If so, moves the path's failure condition to `earlierFailure`, so that restoreFailure() can restrict it to each outcome.
Term AtomicRunner::evaluateBranch(const ir::Expr &condition, PathState &way, Term &earlierFailure,
                                  bool mayPartPartners) {
  earlierFailure = mayPartPartners && !way.step.communication ? std::exchange(way.now.failure, falseTerm) : falseTerm;
  SaveAndRestore withheld(deferredFailure, earlierFailure);
  return simplified(valueOf(condition, way));
}

/// Makes a branch condition well defined after an earlier failure, such as a bad index, so that all engines pick the
/// same branch.
Term AtomicRunner::definedAfterFailure(Term earlierFailure, Term condition) {
  DenseMap<Term, Term> done;
  return earlierFailure == falseTerm
             ? condition
             : terms.ifThenElse(earlierFailure, withDefinedElements(condition, done), condition);
}

void AtomicRunner::restoreFailure(PathState &way, Term earlierFailure, Term outcome) {
  if (earlierFailure != falseTerm)
    way.now.failure = terms.orOf({terms.andOf({earlierFailure, outcome}), way.now.failure});
}

/// Restricts a path to a condition whose negation another path covers. If the path still has to synchronize, its failure condition is restricted too.
void AtomicRunner::restrictPath(PathState &way, Term condition) {
  way.now.guard.push_back(condition);
  if (awaitsSyncPartner(way))
    way.now.failure = terms.andOf({way.now.failure, condition});
}

void AtomicRunner::assumeCondition(PathState &way, const ir::Expr &condition, bool isNegated, bool isBranch) {
  Term earlierFailure = nullptr, value = evaluateBranch(condition, way, earlierFailure, isBranch);
  value = definedAfterFailure(earlierFailure, value);
  Term outcome = isNegated ? terms.notOf(value) : value;
  restoreFailure(way, earlierFailure, outcome);
  isBranch ? assume(way, outcome) : await(way, outcome);
}

/// Returns true if an array term is built with non-constant indices, copies or loops.
bool AtomicRunner::hasComputedPositions(Term array, SmallPtrSetImpl<Term> &seen) {
  for (; array->op() == TermOp::Store; array = array->operand(0))
    if (!isConstant(array->operand(1)))
      return true;
  if (array->op() == TermOp::IfThenElse)
    return seen.insert(array).second &&
           (hasComputedPositions(array->operand(1), seen) || hasComputedPositions(array->operand(2), seen));
  return is_contained({TermOp::Copy, TermOp::Result, TermOp::Index}, array->op());
}

/// Returns a loop-free necessary condition for some element of an array to be out of range.
Term AtomicRunner::mayLeaveRange(const PathState &way, const ProgramVariable &type, Term array,
                                 DenseMap<Term, Term> &done) {
  if (Term known = done.lookup(array))
    return known;
  if (isKnownWithin(way, type, array))
    return falseTerm;
  std::vector<Term> reasons;
  auto addElement = [&](Term value) {
    if (!isKnownWithin(way, type, value))
      reasons.push_back(simplified(terms.notOf(withinRange(terms, type, value, /*element=*/true))));
  };
  auto of = [&](Term part) { return mayLeaveRange(way, type, part, done); };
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
Term AtomicRunner::lastUncheckedPosition(const PathState &way, const ProgramVariable &type, Term array,
                                         DenseMap<Term, Term> &done) {
  if (Term known = done.lookup(array))
    return known;
  Term none = terms.integer(-1), last = terms.integer(static_cast<int64_t>(array->sort().length) - 1);
  if (isKnownWithin(way, type, array))
    return none;
  auto of = [&](Term part) { return lastUncheckedPosition(way, type, part, done); };
  auto later = [&](Term a, Term b) {
    return a == none ? b : b == none ? a : terms.ifThenElse(terms.lessEqual(a, b), b, a);
  };
  Term result = none, base = array;
  for (; base->op() == TermOp::Store; base = base->operand(0))
    if (!isKnownWithin(way, type, base->operand(2)))
      result = later(result, base->operand(1));
  if (base != array) {
    result = later(result, of(base));
  } else if (array->op() == TermOp::IfThenElse) {
    result = later(of(array->operand(1)), of(array->operand(2)));
  } else if (array->op() == TermOp::Copy) {
    CopyParts copy(array);
    result = later(of(copy.array), of(copy.source) == none ? none : terms.add(terms.add(copy.at, copy.count), none));
  } else if (array->op() != TermOp::Fill || !isKnownWithin(way, type, array->operand(0))) {
    result = last;
  }
  return done[array] = result;
}

/// Checks the range of an array's elements with a binder. Skips elements from the array `tested`, which were checked
/// before.
void AtomicRunner::checkArrayRange(PathState &way, const ProgramVariable &type, Term array, Term tested) {
  if (type.item.parametricOffset())
    checkParametricRange(way, type, array);
  if (!type.low || rangeTests == RangeTests::Never)
    return;
  DenseMap<Term, Term> done, positions;
  if (tested) {
    done[tested] = falseTerm;
    positions[tested] = terms.integer(-1);
  }
  Term mayLeave = mayLeaveRange(way, type, array, done);
  if (mayLeave == falseTerm)
    return;
  Term last = terms.integer(static_cast<int64_t>(type.sort.length) - 1),
       inside = terms.number(Sort::integer(), *type.low);
  Term at = terms.index(FirstOwnIndex, DynamicAPInt(0), last->constant().numerator), element = terms.select(array, at);
  Term isOutside = simplified(terms.notOf(withinRange(terms, type, element, /*element=*/true)));
  Term doubtful = lastUncheckedPosition(way, type, array, positions);
  Term end = simplified(terms.ifThenElse(terms.lessEqual(doubtful, last), doubtful, last));
  Term outside = terms.bind(TermOp::First, at, terms.integer(0), end, isOutside, element, inside);
  checkRange(way, type, terms.ifThenElse(mayLeave, outside, inside));
}

/// Returns the term to store for a whole array, checking the range of its elements if `checks`. A short array with constant indices is rebuilt element by element. Any other array is checked by a binder.
Term AtomicRunner::storedArray(PathState &way, const ProgramVariable &type, Term array, bool checks, Term tested) {
  constexpr uint64_t Short = 64;
  if (SmallPtrSet<Term, 8> seen; type.sort.length > Short || hasComputedPositions(array, seen)) {
    if (checks)
      checkArrayRange(way, type, array, tested);
    return array;
  }
  std::vector<Term> scalars = scalarsOf(array);
  for (Term scalar : checks ? ArrayRef(scalars) : ArrayRef<Term>())
    checkRange(way, type, scalar);
  return arrayOfElements(scalars, terms);
}

/// Assigns one value to each part of the target, simultaneously. All indices are evaluated first, over the values in
/// `earlier` if that is given.
void AtomicRunner::store(PathState &way, const ir::ExprRef &target, ArrayRef<Term> values, bool checks,
                         const decltype(PathState::values) *earlier) {
  auto indexOf = [&](const ir::Expr &index) {
    if (!earlier)
      return valueOf(index, way);
    SaveAndRestore then(way.values, *earlier);
    return valueOf(index, way);
  };
  SmallVector<std::pair<VariableId, Term>, 4> places;
  for (const ir::ExprRef &part : partsOf(target)) {
    VariableId id = expressions.idOf(*rootOf(*part));
    Term index = part->op == ir::Op::Element ? indexOf(part->operand(1)) : nullptr;
    if (index && checks && part->mayFail)
      check(way, expressions.isInside(index, part->operand(0).type));
    else if (index && !way.outOfRangePlaces.empty())
      checkDespiteTypes(way, expressions.isInside(index, variables[id].sort));
    places.emplace_back(id, index);
  }
  for (auto [place, given] : zip_equal(places, values)) {
    auto [id, index] = place;
    Sort sort = index ? variables[id].sort.elementSort() : variables[id].sort;
    Term value = given->sort() == sort ? given : terms.make(TermOp::IntToReal, given, sort);
    SaveAndRestore test(rangeTest, rangeTests != RangeTests::AfterBound         ? RangeTest::Now
                                   : id < stretchable.size() && stretchable[id] ? RangeTest::AtEnd
                                                                                : RangeTest::Late);
    currentStore = {id, index, currentStatement};
    if (id >= ownVariables &&
        is_contained(map_range(way.outOfRangePlaces, std::mem_fn(&OutOfRangePlace::variable)), id))
      brieflyOutOfRange.insert(id);
    // The old elements count as checked, unless the variable's check is deferred to the end of the step.
    if (sort.kind == SortKind::Array)
      value = storedArray(way, variables[id], value, checks,
                          rangeTest == RangeTest::AtEnd ? nullptr : currentValue(way, id));
    else if (checks)
      checkRange(way, variables[id], value);
    if (id >= ownVariables && id < stateVariables && !variables[id].isLock)
      way.overwrites = terms.notOf(orFalse(way.hasRead));
    Term old = index ? currentValue(way, id) : nullptr;
    way.values[id] = !index ? value : terms.select(old, index) == value ? old : terms.store(old, index, value);
  }
}

//===----------------------------------------------------------------------===//
// Actions
//===----------------------------------------------------------------------===//

bool AtomicRunner::isBuffered(const ir::Stmt &action) const {
  return (action.kind == ir::Stmt::Kind::Receive || action.kind == ir::Stmt::Kind::Send) &&
         channels[action.channel].buffer;
}

void AtomicRunner::suggestSharedChannel(const ir::Stmt &action) {
  if (isBuffered(action))
    problem->note("a step can use any number of buffers if they are declared `shared channel`");
}

/// Ends the first half of a step (ProgramAction::halves) at its synchronization. From here on, each shared variable has a fresh value, since a partner may have changed it.
void AtomicRunner::endFirstHalf(PathState &way) {
  ProgramAction &first = way.step.action.halves.emplace_back();
  first.isCompound = true;
  first.choices = way.step.action.choices;
  first.guard = terms.andOf(way.now.guard);
  first.defined = terms.notOf(way.now.failure);
  for (VariableId id = ownVariables; id < stateVariables; ++id) {
    if (Term value = currentValue(way, id); value != terms.variable(id, value->sort()))
      first.stores.push_back({id, nullptr, value});
    way.values[id] = terms.variable(FirstResumed + id, variables[id].sort);
  }
}

/// Rejects the step if a value may be out of range at its synchronization, since the parts before and after it (ProgramAction::halves) rely on the ranges.
void AtomicRunner::refuseOverflow(const PathState &way) {
  if (!way.overflow)
    return;
  leavesRange = true;
  rejectStep(currentStatement, "a partner could see a value outside of its range");
}

void AtomicRunner::synchronize(PathState &way, const ir::Stmt &source, ActionKind kind, LabelId label) {
  if (const ir::Stmt *first = way.step.communication; first && (isNameOfStep(*first) || isNameOfStep(source))) {
    rejectStep(
        source.range,
        isNameOfStep(*first) && isNameOfStep(source)
            ? "a step can have only one name"
            : "a step with a name makes nobody wait, so it cannot communicate, call an operation or do an action")
        .note(first->range, isNameOfStep(*first) ? "it gets a name here; `atomic { … }` makes one step without a name"
                                                 : "it does that here; `atomic { … }` makes one step without a name");
    suggestSharedChannel(isBuffered(source) ? source : *first);
  } else if (first) {
    rejectStep(source.range,
               "a `when` or `atomic` step can have only one communication, call or action on each way through it")
        .note(way.step.communication->range, way.step.communication->range.Start == source.range.Start
                                                 ? "it is done more than once"
                                                 : "the first is here");
    suggestSharedChannel(isBuffered(source) ? source : *way.step.communication);
  }
  way.step.communication = &source;
  way.step.action.kind = kind;
  way.step.action.label = label;
  way.choice = ++choices;
  if (splitsIntoHalves && !isNameOfStep(source) && !(kind == ActionKind::Read && way.step.action.isOperation())) {
    refuseOverflow(way);
    endFirstHalf(way);
  }
  if (kind != ActionKind::Event)
    way.before = std::exchange(way.now, {{}, falseTerm});
}

void AtomicRunner::communicate(PathState &way, const ir::Stmt &source) {
  const ChannelModel &channel = channels[source.channel];
  ProgramAction &action = way.step.action;
  action.message = channel.message;
  bool reads = source.kind == ir::Stmt::Kind::Receive;
  const MessageType *message = channel.message.get();
  std::vector<DataType> arguments = message ? typesOfRow(message->parameters, inColumns) : std::vector{channel.type};
  if (!reads) {
    action.sent = message ? sentOf(source.value(), message->parameters, way) : valuesOf(source.value(), way);
    for (auto [value, type] : zip(action.sent, arguments))
      if (message && type.isArray())
        checkArrayRange(way, variableOf({}, type), value);
      else
        for (Term scalar : scalarsOf(value))
          checkRange(way, variableOf({}, type), scalar);
  }
  auto beforeMeeting = way.values;
  synchronize(way, source, reads ? ActionKind::Read : ActionKind::Write, channel.label);
  std::vector<Term> received;
  for (const DataType &type : reads ? arguments : typesOfResult(message)) {
    StepInput input{terms.variable(FirstInput + static_cast<VariableId>(action.inputs.size()), sortOf(type)), {}, {}};
    if (!channel.isOperation() && channel.type.innermost().isNumeric()) {
      input.narrowTo(variableOf({}, rootOf(*partsOf(source.target).front())->type));
      action.receiverBounds = input;
    }
    input.narrowTo(variableOf({}, type));
    action.inputs.push_back(input);
    append_range(received, message ? std::vector{input.name} : scalarsOf(input.name));
  }
  // Add partial steps for race detection on the side that resumes last: the caller of an operation, or the reader of a channel.
  if (reads != channel.isOperation())
    addAttemptsAtSync(way);
  if (!source.target)
    return;
  auto oldValueOf = [&](const ir::Variable &column) { return currentValue(way, expressions.idOf(column)); };
  if (source.target->type.isArray())
    received = {arrayOfElements(received, terms)};
  else if (message)
    received = rowOfInputs(received, reads ? message->parameters : std::vector{message->result.value_or(DataType())},
                           partsOf(source.target), oldValueOf, terms);
  store(way, source.target, received, /*checks=*/true, &beforeMeeting);
}

/// Executes a Pick (`choose`) as a nondeterministic choice of the step. The choice's range is never empty, since the step may fail even if there is no value to choose. The guard enforces the exact bounds.
AtomicRunner::Paths AtomicRunner::pick(const ir::Stmt &source, PathState way) {
  const ir::Expr &span = *source.value();
  Term low = valueOf(span.low(), way), high = valueOf(span.high(), way);
  StepChoice choice{nullptr, low, terms.ifThenElse(terms.less(high, low), low, high), source.text, source.type};
  auto isEarly = [&](Term bound) {
    return all_of(variablesOf(bound), [&](VariableId id) { return id < stateVariables; });
  };
  std::optional<DynamicAPInt> least, most;
  if (span.bounds) {
    choice.low = terms.number(Sort::integer(), least.emplace(span.bounds->low));
    choice.high = terms.number(Sort::integer(), most.emplace(span.bounds->high));
  } else if (!isEarly(low) || !isEarly(high)) {
    rejectStep(source.range, "after a communication, the bounds of a `choose` need types with finitely many values");
  }
  // Give each Pick its own Index term, so that unrolling the choices can tell its branches apart.
  size_t number = way.step.action.choices.size() * variables.size() + expressions.idOf(*rootOf(*source.target));
  choice.index = terms.index(FirstOwnIndex + 1 + number, least, most);
  Paths ways;
  auto take = [&](Term value) {
    PathState &one = ways.emplace_back(way);
    one.choice = ++choices;
    one.step.action.choices.push_back(choice);
    store(one, source.target, value, /*checks=*/false);
    await(one, terms.andOf({terms.lessEqual(low, value), terms.lessEqual(value, high)}));
    await(one, valueOf(span.filter(), one));
  };
  if (!unrollsChoices || !least || !most)
    take(choice.index);
  else
    for (DynamicAPInt value = *least; value <= *most && countStatement(source); ++value)
      take(choice.low = choice.high = terms.number(Sort::integer(), value));
  return withoutBlocked(std::move(ways));
}

void AtomicRunner::runFairnessMark(const ir::Stmt &s, PathState &way) {
  if (way.step.communication && !isNameOfStep(*way.step.communication))
    rejectStep(s.range, "fairness is asked for a whole step, and this one has met its partner already")
        .note(way.step.communication->range, "write the word in front of this");
  if (const DeferredDuty *duty = deferredDutyOf(s))
    recordPass(*duty, way);
  else
    addDuty(s, {}, way);
}

/// Adds a fairness obligation to a path. Its values are those that a loop has `recorded`, or else the current operands.
void AtomicRunner::addDuty(const ir::Stmt &s, std::vector<Term> recorded, PathState &way) {
  FairnessDuty duty{s.range.Start, s.kind == Kind::Strong, std::move(recorded)};
  if (duty.values.empty() && !s.operands.empty())
    duty.values = valuesOf(s.value(), way);
  way.step.action.duties.push_back(std::move(duty));
  way.choice = ++choices;
}

void AtomicRunner::noteRead(const ir::Stmt &read, PathState &way) {
  Term reads = valueOf(*read.value(), way);
  way.hasRead = terms.orOf({orFalse(way.hasRead), reads});
  way.overwrites = terms.andOf({orFalse(way.overwrites), terms.notOf(reads)});
}

AtomicRunner::Paths AtomicRunner::runSimple(const ir::Stmt &s, PathState way) {
  Paths ways;
  switch (s.kind) {
  case Kind::Weak:
  case Kind::Strong:
    runFairnessMark(s, way);
    break;
  case Kind::Action:
    way.step.action.signature = s.signature;
    if (!s.operands.empty()) {
      way.step.action.arguments = valuesOf(s.value(), way);
      way.step.action.definedAfter = terms.notOf(way.now.failure);
    }
    for (LabelId label : s.labels) {
      synchronize(ways.emplace_back(way), s, ActionKind::Event, label);
      if (!isNameOfStep(s))
        addAttemptsAtSync(ways.back());
    }
    return ways;
  case Kind::Receive:
  case Kind::Send:
  case Kind::Invoke:
    communicate(way, s);
    break;
  case Kind::Reply:
    way.step.action.sent = sentOf(s.value(), way.step.action.message->result.value_or(DataType()), way);
    break;
  case Kind::Assign:
  case Kind::Store:
    store(way, s.target, valuesOf(s.value(), way), s.kind == Kind::Assign);
    break;
  case Kind::Evaluate:
    valueOf(*s.value(), way);
    break;
  case Kind::Read:
    noteRead(s, way);
    break;
  case Kind::Assume:
  case Kind::Branch:
    // Skip the check that a long message is well formed. Add a trivial guard instead, so that addGuardToPath() does not hoist later conditions before the communication.
    if (inColumns && isMessageCheck(s) && isLongMessage(way.step.action.message.get()))
      way.now.guard.push_back(terms.boolean(true));
    else
      assumeCondition(way, *s.value(), /*isNegated=*/false, s.kind == Kind::Branch);
    break;
  case Kind::Assert:
    check(way, valueOf(*s.value(), way), causeOf(s));
    break;
  case Kind::Fail:
    check(way, falseTerm);
    break;
  default:
    assert(is_contained({Kind::Break, Kind::Continue, Kind::Return}, s.kind) && "the others are several steps");
    way.step.exit = s.kind;
  }
  ways.push_back(std::move(way));
  return ways;
}

//===----------------------------------------------------------------------===//
// Control
//===----------------------------------------------------------------------===//

/// Merges the path `other` into `path`, using conditional terms where their values differ.
void AtomicRunner::mergeInto(PathState &way, const PathState &other) {
  way.surelyFails &= other.surelyFails;
  way.hasTakenSelect |= other.hasTakenSelect;
  if (way.numbers != other.numbers)
    way.numbers = greaterOf(way.numbers, other.numbers, terms);
  std::vector<Term> &guard = way.now.guard;
  size_t common = std::ranges::mismatch(guard, other.now.guard).in1 - guard.begin();
  ArrayRef<Term> ownRest = ArrayRef(guard).drop_front(common), otherRest = ArrayRef(other.now.guard).drop_front(common);
  Term own = terms.andOf(ownRest), theirs = terms.andOf(otherRest);
  Term isOther = !ownRest.empty() && !otherRest.empty() && ownRest.front() == terms.notOf(otherRest.front())
                     ? otherRest.front()
                     : theirs;
  for (const auto &[id, value] : other.values)
    way.values.emplace(id, currentValue(way, id));
  for (auto &[id, value] : way.values)
    value = terms.ifThenElse(isOther, currentValue(other, id), value);
  for (Term PathState::*member :
       {&PathState::overflow, &PathState::deferredRangeFailure, &PathState::hasRead, &PathState::overwrites})
    if (way.*member != other.*member)
      way.*member = terms.ifThenElse(isOther, orFalse(other.*member), orFalse(way.*member));
  for (const OutOfRangePlace &place : other.outOfRangePlaces)
    if (!is_contained(way.outOfRangePlaces, place))
      way.outOfRangePlaces.push_back(place);
  guard.resize(common);
  if (own != terms.notOf(theirs))
    guard.push_back(terms.orOf({theirs, own}));
  way.now.failure = terms.orOf({other.now.failure, way.now.failure});
  ArrayRef<Cause> causes = other.step.action.causes.all;
  auto firstNew = std::ranges::mismatch(way.step.action.causes.all, causes, {}, &Cause::condition, &Cause::condition);
  addCauses(way, {firstNew.in2, causes.end()});
  addAccesses(way.step.action.accesses, other.step.action.accesses, terms.boolean(true), terms);
}

/// Merges the paths that have the same `mergeGroup` and exit kind. Paths that exit by the jump `arrived`, such as Break at the end of a loop, resume normal execution.
AtomicRunner::Paths AtomicRunner::mergePaths(Paths ways, Kind arrived) {
  Paths result;
  std::map<std::pair<unsigned, Kind>, size_t> positions;
  for (PathState &way : reverse(ways)) {
    if (way.step.exit == arrived)
      way.step.exit = Kind::Block;
    auto [position, isNew] = positions.try_emplace({way.choice, way.step.exit}, result.size());
    if (isNew)
      result.push_back(std::move(way));
    else
      mergeInto(result[position->second], way);
  }
  std::ranges::reverse(result);
  return result;
}

/// Runs a statement on each path that has not jumped out.
AtomicRunner::Paths AtomicRunner::runOnActivePaths(const ir::Stmt &statement, Paths ways) {
  Paths result;
  for (PathState &way : ways)
    if (way.step.exit == Kind::Block)
      llvm::move(run(statement, std::move(way)), std::back_inserter(result));
    else
      result.push_back(std::move(way));
  return result;
}

/// Returns true if constants and declared ranges make a condition false. A variable with a non-constant value is
/// assumed to be in its range, since the path fails otherwise. That is often tighter than the bounds of the value.
bool AtomicRunner::isRuledOut(const ir::Expr &condition, const PathState &way) {
  PathState known;
  Term value = expressions.lower(condition).value;
  for (VariableId id : variablesOf(value)) {
    Term now = currentValue(way, id);
    known.values[id] = isConstant(now) ? now : terms.variable(id, variables[id].sort);
  }
  DenseMap<Term, Term> done;
  return declaredRanges.simplified(withCurrentValues(value, known, done)) == falseTerm;
}

/// Returns true if the declared ranges make a loop's test false, although it evaluates to the non-constant term `continuing`. If the loop would continue with an out-of-range value, the path fails, since it is unknown whether the `bound` would cut the step.
bool AtomicRunner::endsByRanges(const ir::Expr &test, Term goesOn, PathState &way) {
  if (isConstant(goesOn) || (way.overflow && !rangesEndLoops) || !isRuledOut(test, way))
    return false;
  way.now.failure =
      terms.orOf({way.now.failure, terms.andOf({terms.andOf(way.now.guard), orFalse(way.overflow), goesOn})});
  return true;
}

/// Returns the paths on which the condition of an `if` or a loop holds, and adds the rest to `others`.
AtomicRunner::Paths AtomicRunner::splitOnTest(const ir::Stmt &statement, Paths ways, Paths &others) {
  Paths taken;
  const ir::Stmt &test = statement.test();
  for (PathState &way : test.children.empty() ? std::move(ways) : runOnActivePaths(test.child(0), std::move(ways))) {
    Term earlierFailure = falseTerm, condition = evaluateBranch(*test.value(), way, earlierFailure, needsPartner);
    if (!statement.isLoop())
      condition = definedAfterFailure(earlierFailure, condition);
    else if (endsByRanges(*test.value(), condition, way))
      condition = falseTerm;
    if (!isConstant(condition)) {
      others.emplace_back(way).now.guard.push_back(terms.notOf(condition));
      restoreFailure(others.back(), earlierFailure, terms.notOf(condition));
      way.now.guard.push_back(condition);
    }
    restoreFailure(way, earlierFailure, isConstant(condition) ? terms.boolean(true) : condition);
    (condition == falseTerm ? others : taken).push_back(std::move(way));
  }
  return taken;
}

//===----------------------------------------------------------------------===//
// Statements
//===----------------------------------------------------------------------===//

/// Returns the condition that the index of a label such as `a[x]` matches none of its cases. Such a label is a Select with one BranchCondition per value of the index's type, so this happens only after a value has left its range.
Term AtomicRunner::matchesNoBranch(const ir::Stmt &select, const PathState &way) {
  const ir::Stmt *first = select.children.empty() ? nullptr : &select.child(0);
  while (first && first->kind == Kind::Block && !first->children.empty())
    first = &first->child(0);
  std::vector<Term> outside;
  DenseMap<Term, Term> done;
  auto add = [&](const ir::Expr &test) {
    if (test.op != ir::Op::Equal || test.operand(0).type != DataType() || !test.operand(0).bounds)
      return;
    const ir::Interval &all = *test.operand(0).bounds;
    Term index = withCurrentValues(expressions.lower(test.operand(0)).value, way, done);
    outside.push_back(terms.less(index, terms.number(Sort::integer(), all.low)));
    outside.push_back(terms.less(terms.number(Sort::integer(), all.high), index));
  };
  if (first && first->kind == Kind::Branch && !way.step.communication)
    walk(*first->value(), {.expression = add});
  Term hasLeftRange =
      rangeTests == RangeTests::Never ? terms.boolean(true) : terms.orOf({way.now.failure, orFalse(way.overflow)});
  return simplified(terms.andOf({hasLeftRange, terms.orOf(outside)}));
}

AtomicRunner::Paths AtomicRunner::runSelect(const ir::Stmt &select, PathState way) {
  // If every branch has a label or the like, the paths cannot be merged anyway, so the `select` takes no digit of the loop's decision number.
  if (decidingLoop && !all_of(select.children, [&](const ir::StmtRef &child) { return splitsPaths(*child); }))
    return selectByDigit(select, std::move(way));
  Paths ways;
  if (Term isLost = matchesNoBranch(select, way); isLost != falseTerm) {
    PathState &alone = ways.emplace_back(way);
    alone.choice = ++choices;
    alone.now.failure = terms.andOf({alone.now.failure, isLost});
    alone.now.guard.push_back(isLost);
    alone.deferredRangeFailure = alone.overflow;
  }
  way.hasTakenSelect |= select.children.size() > 1;
  unsigned reachedOn = way.choice;
  for (const ir::StmtRef &child : select.children) {
    bool isUsual = (usualBranch == UsualBranch::First && &child == &select.children.front()) ||
                   (usualBranch == UsualBranch::Last && &child == &select.children.back());
    way.choice = isUsual ? reachedOn : ++choices;
    llvm::move(run(*child, way), std::back_inserter(ways));
  }
  return withoutBlocked(std::move(ways));
}

AtomicRunner::Paths AtomicRunner::withoutBlocked(Paths ways) const {
  erase_if(ways, [&](const PathState &one) {
    return (is_contained(one.before.guard, falseTerm) && one.before.failure == falseTerm) ||
           (is_contained(one.now.guard, falseTerm) && one.before.failure == falseTerm && one.now.failure == falseTerm);
  });
  return ways;
}

/// Counts an executed statement against the limits. Returns false if translating the step must stop.
bool AtomicRunner::countStatement(const ir::Stmt &statement) {
  if (++effort > effortLimit && !problem)
    rejectStep(currentStatement, "the loop is not worth writing out"); // unrollIfItFits() discards this error.
  if (++statements > MaxStatements && !problem)
    rejectStep(statement.range.isValid() ? statement.range : currentStatement,
               "with its loops and choices written out, this step has more than " + Twine(MaxStatements) +
                   " statements");
  // Poll after some statements too, since rerunning a path creates no new terms.
  constexpr size_t TermsBetweenPolls = 2000, StatementsBetweenPolls = 256;
  if (expressions.shouldContinue &&
      (terms.size() >= polledTerms + TermsBetweenPolls || effort % StatementsBetweenPolls == 0)) {
    polledTerms = terms.size();
    hasReachedLimit = !expressions.shouldContinue(currentStatement);
    if (hasReachedLimit)
      rejectStep(currentStatement, "the translation has reached a limit");
  }
  return !problem;
}

AtomicRunner::Paths AtomicRunner::runLocked(const ir::Stmt &locked, PathState way) {
  Paths ways;
  for (PathState &one : run(*locked.lockedBody(), std::move(way))) {
    Kind exit = std::exchange(one.step.exit, Kind::Block);
    for (PathState &released : run(*locked.release(), std::move(one)))
      ways.emplace_back(std::move(released)).step.exit = exit;
  }
  return ways;
}

AtomicRunner::Paths AtomicRunner::singlePath(PathState way) {
  Paths ways;
  ways.push_back(std::move(way));
  return ways;
}

AtomicRunner::Paths AtomicRunner::run(const ir::Stmt &statement, PathState way) {
  if (is_contained({Kind::Block, Kind::Branch, Kind::Read}, statement.kind) ? problem.has_value()
                                                                            : !countStatement(statement))
    return {};
  SaveAndRestore within(currentStatement, statement.range.isValid() ? statement.range : currentStatement);
  SaveAndRestore leaves(mayLeaveEarly, mayLeaveEarly || statement.isLoop() ||
                                           is_contained({Kind::Breakable, Kind::Body}, statement.kind));
  // Once a path has synchronized inside `decisionNumberLoop`, its decisions are separate choices instead of digits of that loop's number.
  bool followsNumber = way.step.communication == labelBeforeLoop;
  SaveAndRestore deciding(decidingLoop, followsNumber ? decidingLoop : nullptr);
  SaveAndRestore counting(decisionCount, followsNumber ? decisionCount : nullptr);
  switch (statement.kind) {
  case Kind::Block:
  case Kind::Atomic:
  case Kind::Retest:
  case Kind::Prelude:
  case Kind::Instance:
  case Kind::Arguments:
  case Kind::Breakable:
  case Kind::Body: {
    SaveAndRestore cuts(dropsEndlessPaths, dropsEndlessPaths || statement.kind == Kind::Retest);
    Paths ways = singlePath(std::move(way));
    for (const ir::StmtRef &child : statement.children)
      ways = runOnActivePaths(*child, std::move(ways));
    return mergePaths(std::move(ways), statement.kind == Kind::Body        ? Kind::Return
                                       : statement.kind == Kind::Breakable ? Kind::Break
                                                                           : Kind::Block);
  }
  case Kind::If: {
    Paths others,
        ways = runOnActivePaths(*statement.thenBranch(), splitOnTest(statement, singlePath(std::move(way)), others));
    llvm::move(runOnActivePaths(*statement.elseBranch(), std::move(others)), std::back_inserter(ways));
    return mergePaths(std::move(ways));
  }
  case Kind::While:
  case Kind::DoWhile:
    return runLoop(statement, std::move(way));
  case Kind::Select:
  case Kind::Confined:
    return runSelect(statement, std::move(way));
  case Kind::Pick:
    return decidingLoop ? pickByDigit(statement, std::move(way)) : pick(statement, std::move(way));
  case Kind::Locked:
    return runLocked(statement, std::move(way));
  default:
    break;
  }
  if (!statement.isSynchronization())
    return runSimple(statement, std::move(way));
  Paths ways;
  for (PathState &one : splitByDuties(singlePath(std::move(way))))
    llvm::move(runSimple(statement, std::move(one)), std::back_inserter(ways));
  return ways;
}

AtomicRunner::Paths AtomicRunner::runPiece(const StepPath::Piece &piece, PathState way) {
  using Wanted = StepPath::Piece::Paths;
  const ControlEdge &edge = *piece.edge;
  currentStatement = edge.range();
  Paths ways = edge.test ? singlePath(std::move(way)) : run(*edge.action, std::move(way));
  if (piece.ways != Wanted::All)
    erase_if(ways, [&](const PathState &one) {
      return (one.step.exit == Kind::Return) != (piece.ways == Wanted::Returning);
    });
  for (PathState &one : ways) {
    if (piece.ways == Wanted::Returning)
      one.step.exit = Kind::Block;
    if (edge.test)
      assumeCondition(one, *edge.test->value(), edge.isNegated, edge.isBranch);
  }
  return ways;
}

AtomicStep AtomicRunner::finishStep(PathState &way) {
  ProgramAction &action = way.step.action;
  auto unlessTrue = [&](Term condition) { return condition == terms.boolean(true) ? nullptr : condition; };
  action.isCompound = true;
  if (!action.halves.empty())
    refuseOverflow(way);
  checkDeferredRanges(way);
  action.fits = unlessTrue(terms.notOf(orFalse(way.deferredRangeFailure)));
  if ((action.label == LabelTable::Tau || action.signature) && orFalse(way.overwrites) != falseTerm)
    action.overwrites = way.overwrites;
  VariableId resumed = action.halves.empty() ? 0 : FirstResumed;
  for (auto [id, value] : way.values)
    if (id < stateVariables && value != terms.variable(id < ownVariables ? id : resumed + id, variables[id].sort))
      action.stores.push_back({id, nullptr, value});
  Term guard = terms.andOf(way.now.guard);
  if (!action.communicates()) {
    way.before = way.now;
    // For a named step, `definedAfter` is the condition that its arguments were computed, which convertStepToArgumentSend() needs. Make sure that `defined` implies it.
    if (action.definedAfter)
      action.definedAfter = unlessTrue(terms.orOf({action.definedAfter, terms.notOf(way.now.failure)}));
  } else {
    if (action.inputs.empty())
      way.before.guard.push_back(terms.orOf({guard, way.now.failure}));
    else
      action.guardAfter = unlessTrue(guard);
    action.definedAfter = unlessTrue(terms.notOf(way.now.failure));
  }
  action.guard = unlessTrue(terms.andOf(way.before.guard));
  action.defined = unlessTrue(terms.notOf(way.before.failure));
  if (action.label == LabelTable::Tau && (action.guard || !action.stores.empty()))
    action.kind = action.stores.empty() ? ActionKind::Constraint : ActionKind::Assign;
  return std::move(way.step);
}

/// Finishes an action that splitStepAtSync() has split. Stores the action as the second half, and then rewrites it to the combined effect of both halves when no partner changes a shared variable.
void AtomicRunner::completeHalves(ProgramAction &action) {
  if (action.halves.empty())
    return;
  std::vector<ProgramAction> halves = std::exchange(action.halves, {});
  halves.push_back(action);
  std::map<VariableId, Term> stored;
  for (const ProgramAction::Store &store : halves.front().stores)
    stored[store.variable] = store.value;
  PathState alone;
  for (VariableId id = ownVariables; id < stateVariables; ++id)
    alone.values[FirstResumed + id] = stored.contains(id) ? stored[id] : terms.variable(id, variables[id].sort);
  for (const StepInput &input : action.inputs)
    alone.values[input.name->variable()] = input.name;
  DenseMap<Term, Term> done;
  // Do not rewrite the message. It was computed before the split, and a list in it must stay one array term.
  std::vector<Term> sent = std::exchange(action.sent, {});
  action.rewrite([&](Term term) { return withCurrentValues(term, alone, done); });
  action.sent = std::move(sent);
  for (const ProgramAction::Store &store : std::exchange(action.stores, {}))
    stored[store.variable] = store.value;
  for (auto [id, value] : stored)
    if (value != terms.variable(id, variables[id].sort))
      action.stores.push_back({id, nullptr, value});
  if (any_of(halves, [&](const ProgramAction &half) { return !sharedVariablesOf(half, variables).empty(); }))
    action.halves = std::move(halves);
}

FailureCauses::Cause causeOf(const ir::Stmt &assertion) {
  FailureCauses::Cause cause{FailureCauses::Kind::Assertion, nullptr, assertion.range};
  cause.detail = assertion.remark;
  return cause;
}

ComputedBody computeBody(const ir::Expr &computation, DataTerms &outer) {
  std::vector<ProgramVariable> variables = outer.variables;
  auto first = static_cast<VariableId>(variables.size());
  DenseMap<const ir::Variable *, VariableId> own;
  auto add = [&](const ir::Expr &place) {
    if (const ir::Variable *root = rootOf(place); own.try_emplace(root, variables.size()).second)
      variables.push_back(variableOf(root->name, root->type));
  };
  add(computation.operand(0));
  walk(*computation.body, {[&](const ir::Stmt &s) {
    if (s.target)
      for_each(make_pointee_range(s.target->op == ir::Op::Tuple ? ArrayRef(s.target->operands) : ArrayRef(s.target)),
               add);
  }});
  auto idOf = [&](const ir::Variable &variable) {
    return own.contains(&variable) ? own.lookup(&variable) : outer.idOf(variable);
  };
  // Drop the ranges of the variables that may leave them within a step (see `bound`), since the calling step may have taken them out of range.
  walk(computation, {.expression = [&](const ir::Expr &e) {
         if (const ir::Variable *root = isStretchedValue(e) ? rootOf(e.operand(0)) : nullptr)
           variables[idOf(*root)].low = variables[idOf(*root)].high = std::nullopt;
       }});
  std::optional<Diagnostic> obstacle;
  ComputedBody result;
  for (bool allowsLoopTerms : {true, false}) {
    obstacle = outer.problem;
    AtomicRunner runner({variables,
                         first,
                         first,
                         idOf,
                         {},
                         {.shouldContinue = outer.shouldContinue},
                         /*rangesEndLoops=*/false,
                         allowsLoopTerms},
                        outer.terms, obstacle);
    result = runner.compute(*computation.body, own);
    if (!obstacle)
      break;
  }
  outer.problem = obstacle;
  return result;
}

std::vector<AtomicStep> atomicSteps(ArrayRef<StepPath::Piece> pieces, const Model &model,
                                    const ComponentModel &component, ArrayRef<ProgramVariable> variables,
                                    TermContext &terms, std::optional<Diagnostic> &problem, const StepRules &rules,
                                    StepNotes *notes) {
  auto own = static_cast<VariableId>(component.variables.size()),
       state = own + static_cast<VariableId>(component.shared.size());
  auto idOf = [=](const ir::Variable &variable) {
    uint32_t number = variable.number;
    return number < FirstShared      ? number
           : number < FirstTemporary ? own + number - FirstShared
                                     : state + number - FirstTemporary;
  };
  bool picks = any_of(pieces, [](const StepPath::Piece &piece) {
    return piece.edge->action &&
           contains(*piece.edge->action, [](const ir::Stmt &s) { return s.kind == ir::Stmt::Kind::Pick; });
  });
  // Try these fallbacks in turn, from the innermost loop below outward, until the step is valid:
  // - Unroll all loops, since one may be bounded only by the result of an earlier one.
  // - Unroll choices, since a loop may be bounded, or the label unique, only for each single value.
  // - Do not split the step at its synchronization, since loop bounds and labels may depend on the step's own stores to shared variables. The step is then valid only if its partners do not use those variables.
  // - Under a `bound`, let the declared ranges end loops.
  constexpr std::pair<bool, bool> Attempts[] = {{false, true}, {false, false}, {true, true}, {true, false}};
  bool hasLoops = any_of(pieces, [](const StepPath::Piece &piece) {
    return piece.edge->action && contains(*piece.edge->action, std::mem_fn(&ir::Stmt::isLoop));
  });
  std::vector<ProgramVariable> extended;
  AtomicRunner::DutyRecords records;
  if (hasLoops) {
    extended = variables;
    records = AtomicRunner::addDutyRecords(pieces, extended);
    variables = extended;
  }
  std::optional<Diagnostic> obstacle = problem;
  bool leavesRange = false;
  for (bool rangesEndLoops : {false, true})
    for (bool withHalves : {true, false})
      for (auto [withConstants, allowsLoopTerms] : Attempts) {
        if (problem || (withHalves && own == state) || (withConstants && !picks) || (!allowsLoopTerms && !hasLoops) ||
            (rangesEndLoops && rules.tests != RangeTests::AfterBound))
          continue;
        AtomicRunner::Frame frame{variables,
                                  own,
                                  state,
                                  idOf,
                                  model.channels,
                                  rules,
                                  rangesEndLoops,
                                  allowsLoopTerms,
                                  model.writesOutDecisions,
                                  records};
        obstacle.reset();
        AtomicRunner runner(frame, terms, obstacle);
        std::vector<AtomicStep> all = runner.steps(pieces, withHalves, withConstants);
        leavesRange |= runner.leavesRange;
        if (obstacle)
          continue;
        if (notes) {
          notes->reads = std::move(runner.readsBeforeSync);
          notes->brieflyOutOfRange.assign(runner.brieflyOutOfRange.begin(), runner.brieflyOutOfRange.end());
          if (!withHalves)
            notes->obstacle = leavesRange ? JointStep::Obstacle::Range : JointStep::Obstacle::Control;
        }
        return all;
      }
  problem = obstacle;
  return {};
}

} // namespace tenon
