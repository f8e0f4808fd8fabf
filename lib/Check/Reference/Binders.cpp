//===- Binders.cpp - Quantifiers, aggregates and `choose` -----------------===//

#include "UseFinder.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::reference {

SmallVector<const ast::Expr *, 2> operandsOf(const ast::IndexSpec &index) {
  if (index.high)
    return {index.low, index.high};
  if (index.setVariable())
    return {index.low};
  return {};
}

/// Returns the type of the set or list that an index ranges over. For a set in braces, it is inferred from the members.
const Type *Machine::containerTypeOf(const ast::IndexSpec &index) const {
  const auto *listed = dyn_cast<ast::ListExpr>(index.low);
  if (!listed)
    return stripOption(typeOf(*index.low));
  const Type *member = nullptr;
  bool mayBeNone = false;
  for (const ast::Expr *item : listed->items) {
    const Type *own = typeOf(*item);
    if (!own && isa<ast::NameExpr>(item))
      own = resolveLabel(evaluateStatically(*item), item->range.Start).type;
    mayBeNone |= isOption(own) || (!own && isa<ast::NameExpr>(item));
    member = member ? member : stripOption(own);
  }
  member = !member || member->kind == Type::Kind::Int ? &intType() : member;
  return &file().sequenceType(Type::Shape::SortedSet, mayBeNone ? file().optionType(*member) : *member,
                              listed->items.size());
}

/// Evaluates the bounds or the set of an index such as `[i:low..high]`, once, before the iteration. Returns true if
/// `frame.values` already holds them. Otherwise pushes a frame for the next one, and returns false.
bool Machine::evaluateIndexOperands(Frame &frame, const ast::IndexSpec &index, bool isOneStep) {
  SmallVector<const ast::Expr *, 2> operands = operandsOf(index);
  if (frame.values.size() >= operands.size()) {
    if (const Type *set = index.setVariable() && !frame.values.front().type ? containerTypeOf(index) : nullptr)
      frame.values.front() = Datum::filledWithKind(*set, Datum::Kind::Undefined);
    return true;
  }
  // Even when `ignoresValues` makes all variables unknown, constants are evaluated, including calls of pure functions.
  const ast::Expr *next = operands[frame.values.size()];
  const Type *listed = isa<ast::ListExpr>(next) ? containerTypeOf(index) : nullptr;
  if (std::optional<Datum> value = ignoresValues && !listed ? constantValueOf(*next) : std::nullopt) {
    frame.values.push_back(std::move(*value));
  } else {
    Frame &operand = push(next);
    operand.isAtomic = isOneStep;
    operand.expectedType = listed;
  }
  return false;
}

bool Machine::hasVariableBounds(const ast::IndexSpec &index) const {
  return index.high && (!constantValueOf(*index.low) || !constantValueOf(*index.high));
}

/// Returns the values of an index, which "ranges over a range, `bool`, an enumeration, all values of a record, or the
/// members of a set". A name is looked up first as a range, and then as a set.
Domain Machine::domainOf(const ast::IndexSpec &index, ArrayRef<Datum> operands) const {
  if (const Type *type = index.setVariable() ? operands.front().type : nullptr; type && type->isSequence())
    return operands.front().containsKind(Datum::Kind::Undefined) ? Domain::unknown(type->element())
                                                                 : Domain(membersIn(operands.front()));
  if (any_of(operands, [](const Datum &operand) { return operand.kind == Datum::Kind::Undefined; }))
    return Domain::unknown();
  // With `ignoresValues`, nothing ends the iteration early, so treat a long range or a large set as one unknown value.
  if (ignoresValues && index.setVariable() && std::ssize(operands[0].parts) > tuning::MaxValuesInValuelessRun &&
      operands[0].containsKind(Datum::Kind::Undefined))
    return Domain::unknown(*operands[0].type->setElementType);
  if (ignoresValues && index.high &&
      operands[1].number.numerator - operands[0].number.numerator > tuning::MaxValuesInValuelessRun)
    return Domain::unknown();
  if (index.high)
    return Domain(file().rangeType(operands[0].number.numerator, operands[1].number.numerator));
  if (index.setVariable())
    return Domain(operands.front());
  if (index.isOverBool())
    return Domain(boolType());
  if (const auto *name = dyn_cast_or_null<ast::NameExpr>(index.low))
    if (isDefinedAt(file().rangeNamed(name->name), name->range.Start) ||
        file().find<ast::StructDefinition>(name->name) || file().typedefNamed(name->name))
      return canonicalValuesOf(namedType(name->name));
  std::vector<Datum> values;
  for (const Datum &value : valuesOf(index))
    values.push_back(index.set ? asLabel(value) : value);
  return Domain(std::move(values));
}

/// Whether an index fetches its values by position from a list or a `set<T, N>`. False for braces and for the subsets
/// of a `set<T>`, whose values are enumerated directly.
bool Machine::iteratesByPosition(const ast::IndexSpec &index) const {
  const Type *whole = index.setVariable() && !isa<ast::ListExpr>(index.low) ? containerTypeOf(index) : nullptr;
  if (!whole || !whole->isSequence())
    return false;
  const ast::LabelElement *callee = calleeOf(*index.low, file());
  return !(callee && resolveBuiltin(*callee) == Builtin::Subsets && whole->element().setElementType);
}

/// Returns the bound variable of an index, with this value. A value that is fetched by position from a list does not
/// count as a constant, so testing it in a function takes a step.
Variable Machine::variableOf(const ast::IndexSpec &index, Datum value) const {
  bool isConstant = !value.containsKind(Datum::Kind::Undefined) && !iteratesByPosition(index);
  return {&*index.variable, std::move(value), isConstant ? Variable::Lifetime::Constant : Variable::Lifetime::Scoped};
}

/// Whether a value is the placeholder for a `min`, `max` or `first` over no values: an empty list without a type.
static bool isEmptyAggregate(const Datum &value) {
  return value.kind == Datum::Kind::Parts && !value.type && value.parts.empty();
}

/// Folds one more value into an aggregate. The members of a `set [i:R] (e)` are collected in a plain list.
static Datum foldIntoAggregate(ast::QuantifierExpr::Word word, Datum before, const Datum &value) {
  using Word = ast::QuantifierExpr::Word;
  if (before.kind == Datum::Kind::Undefined || isEmptyAggregate(value))
    return before;
  if (value.containsKind(Datum::Kind::Undefined))
    return {};
  if (word < Word::Min)
    return Datum::ofNumber(before.number + value.number, intType());
  if (word == Word::Set)
    append_range(before.parts, value.parts);
  else if (isEmptyAggregate(before) || std::is_lt(compareValues(value, before)) == (word == Word::Min))
    return value;
  return before;
}

/// Tests the most recently bound variable against the union tag and the filter of its index. Returns nullopt while the
/// filter is still being evaluated. `earlier` is the position in `frame.values` where the filter's result arrives.
std::optional<Datum> Machine::passesFilter(Frame &frame, const ast::IndexSpec &index, size_t earlier, bool isOneStep) {
  Datum tagged = index.tag.name.empty() ? Datum::ofBool(true) : hasTag(frame.locals.back().value, index.tag.name);
  if (!index.filter || !isTrue(tagged.number))
    return tagged;
  if (frame.values.size() > earlier)
    return unwrapOption(frame.values[earlier]);
  push(index.filter).isAtomic = isOneStep;
  return std::nullopt;
}

/// Returns the type of a quantifier's body. An integer body has the unbounded type `int`, unless it is just a variable,
/// a member or an element.
const Type *Machine::typeOfQuantifierBody(const ast::QuantifierExpr &e) const {
  Machine scope = makeNestedEvaluator();
  scope.componentVariables = componentVariables;
  scope.oldComponentVariables = oldComponentVariables;
  Frame &frame = scope.push(static_cast<const ast::Expr *>(&e));
  for (const ast::IndexSpec &index : e.indices) {
    const Type *whole = index.setVariable() ? scope.containerTypeOf(index) : nullptr;
    const Type *type = whole ? &whole->element() : index.setVariable() ? &intType() : nullptr;
    if (Domain all = type || index.high ? Domain::unknown() : domainOf(index, {}); !type && all.size() > 0)
      type = all[0].type;
    frame.locals.push_back({&*index.variable, Datum::filledWithKind(type ? *type : intType(), Datum::Kind::Undefined)});
  }
  const ast::Expr *operand = e.operand;
  while (const auto *paren = dyn_cast<ast::ParenExpr>(operand))
    operand = paren->inner;
  const Type *type = scope.typeOf(*operand);
  return !type || (type->kind == Type::Kind::Int && !isa<ast::NameExpr, ast::PathExpr>(operand)) ? &intType() : type;
}

/// Yields the result of a quantifier or aggregate once an index has taken all its values. A minimum or maximum over no
/// values fails like a division by zero, unless it has an `else`.
void Machine::finishQuantifierIndex(Frame &frame, const ast::QuantifierExpr &e, const Datum &soFar) {
  if (frame.phase == 0 && e.word == ast::QuantifierExpr::Word::Set && soFar.kind == Datum::Kind::Parts)
    return yieldValue(makeUnsizedContainer(
        Type::Shape::SortedSet,
        isContainer(frame.expectedType) ? frame.expectedType->element() : *typeOfQuantifierBody(e), soFar.parts));
  if (frame.phase > 0 || !isEmptyAggregate(soFar))
    return yieldValue(Datum(soFar));
  if (!e.otherwise)
    return yieldValue(fail());
  // `else {}` is the value nearest to zero of the expected type, or else of the operand's type.
  const auto *braces = dyn_cast<ast::ListExpr>(e.otherwise);
  bool isEmpty = braces && braces->items.empty();
  frame = {.node = e.otherwise,
           .expectedType = isOption(frame.expectedType) || (isEmpty && frame.expectedType) ? frame.expectedType
                           : isEmpty                                                       ? typeOfQuantifierBody(e)
                                                                                           : typeOf(e),
           .isAtomic = frame.isAtomic};
}

/// Evaluates a quantifier or aggregate, with its values in ascending order. Each index has its own frame: `phase` says
/// which index it is, and `count` is the position of the current value. `values` holds the index's bounds or set, the
/// result so far, the filter's result, and the body's result for the current value.
void Machine::evaluateQuantifier(Frame &frame, const ast::QuantifierExpr &e) {
  const ast::IndexSpec &index = e.indices[frame.phase];
  if (!evaluateIndexOperands(frame, index, /*isOneStep=*/false))
    return;
  size_t operands = operandsOf(index).size();
  if (frame.values.size() == operands) {
    for (const ast::Expr *operand : operandsOf(index))
      if (mayStillReachIdleOrAccept())
        recordConditionalSteps(*operand, effectsOf(*e.operand));
    frame.values.push_back(!e.isAggregate()                          ? Datum::ofBool(e.isUniversal())
                           : e.word < ast::QuantifierExpr::Word::Min ? Datum::ofInt(0)
                                                                     : Datum::ofParts({}));
  }
  Datum &soFar = frame.values[operands];
  const Type *member = isContainer(frame.expectedType) && e.word == ast::QuantifierExpr::Word::Set
                           ? &frame.expectedType->element()
                           : nullptr;
  auto goOn = [&] {
    frame.values.resize(operands + 1);
    frame.locals.clear();
    ++frame.count;
  };
  if (frame.values.size() == operands + 3) {
    Datum &given = frame.values.back();
    if (e.word == ast::QuantifierExpr::Word::First)
      return yieldValue(soFar.kind == Datum::Kind::Undefined ? Datum() : Datum(given));
    if (e.word == ast::QuantifierExpr::Word::Set && frame.phase + 1 == e.indices.size())
      given = Datum::ofParts({!member ? resolveLabel(given, e.range.Start)
                              : given.kind == Datum::Kind::Number || (isOption(given.type) && isOption(member))
                                  ? given
                                  : convertOrFail(given, *member)});
    if (!e.isAggregate() && frame.phase + 1 == e.indices.size() && mayStillReachIdleOrAccept())
      recordConditionalSteps(*e.operand, effectsOf(*e.operand));
    if (e.isAggregate())
      soFar = foldIntoAggregate(e.word, soFar, frame.values.back());
    else if (testCondition(frame.values.back()) != e.isUniversal())
      return yieldValue(Datum::ofBool(!e.isUniversal()));
    return goOn();
  }
  std::optional<Domain> domain;
  if (frame.locals.empty() &&
      frame.count == domain.emplace(domainOf(index, ArrayRef(frame.values).take_front(operands))).size())
    return finishQuantifierIndex(frame, e, soFar);
  std::optional<Datum> counts =
      domain ? domain->includesPosition(frame.count) : passesFilter(frame, index, operands + 1, /*isOneStep=*/false);
  if (!counts)
    return;
  if (e.isAggregate() && counts->kind == Datum::Kind::Undefined)
    soFar = {};
  if (!testCondition(*counts))
    return goOn();
  if (domain)
    return frame.locals.push_back(variableOf(index, (*domain)[frame.count]));
  frame.values.resize(operands + 2, *counts);
  if (uint32_t next = frame.phase + 1; next < e.indices.size()) {
    evaluate(e, frame.expectedType);
    thread.frames.back().phase = next;
  } else {
    evaluate(*e.operand, member);
  }
}

/// Whether the statement may have an `idle` or `accept` mark, directly or in a function that it calls.
static bool mayHaveIdleOrAccept(const ast::Statement &statement) {
  bool found = false;
  ast::walk(&statement, [&](ast::Node node) {
    const auto *simple = node.as<ast::SimpleStatement>();
    found |= node.is<ast::IdleStatement, ast::JumpStatement, ast::CallExpr>() ||
             (simple && simple->kind == ast::SimpleStatement::Kind::Call);
    return !found && !node.is<ast::AtomicStatement>();
  });
  return found;
}

/// Forks a copy of the machine that continues with this value for the current index of a `choose`.
void Machine::forkWithValue(const ast::IndexSpec &index, Datum value, bool isMember) {
  Machine &copy = pendingCopies->emplace_back(*this);
  copy.isInfeasible |= !isMember;
  copy.hasPassedSelectOrGuard = true;
  copy.thread.frames.back().locals.push_back(variableOf(index, std::move(value)));
}

/// Evaluates the filter of a `choose`, as a part of the statement's first step. Returns true if the most recently bound
/// variable has already been through its filter.
bool Machine::evaluateChooseFilter(Frame &frame, const ast::ChooseStatement &statement) {
  if (frame.locals.size() == frame.phase || frame.phase == statement.indices.size())
    return true;
  std::optional<Datum> counts =
      isInfeasible ? Datum::ofBool(true) : passesFilter(frame, statement.indices[frame.phase], 0, /*isOneStep=*/true);
  if (!counts)
    return false;
  frame.values.clear();
  ++frame.phase;
  if (!passOrBlock(*counts) && tryBeginStep() && !isInsideLargerStep() && mayHaveIdleOrAccept(*statement.body)) {
    status = Status::Running;
    isInfeasible = true;
  }
  return false;
}

/// Whether an expression in the header of a `for` reads shared variables or makes calls that take steps of their own.
/// `part` may be null.
bool Machine::takesSteps(const ast::Expr *part) const {
  return part && !isInsideLargerStep() && effectsOf(*part).accessCount != 0;
}

/// Runs a `for` over indices, which "takes one step to evaluate its index, one for each value with its filter, and one
/// to end". Shared reads and calls in a lower bound or a filter take extra steps. Each index has its own frame: `count`
/// is the position of the next value, and `values` holds the bounds or set, followed by placeholders that mark
/// progress.
void Machine::runForEach(Frame &frame, const ast::ForEachStatement &statement) {
  const ast::IndexSpec &index = statement.indices[frame.phase];
  size_t operands = operandsOf(index).size();
  if (frame.values.size() == operands + 3) { // The body has finished.
    frame.values.resize(operands + 1);
    endScope(frame);
  }
  if (!tryBeginStep())
    return;
  // Shared reads or calls in the lower bound take their own step. `frame.count` is 1 once that step has ended.
  if (index.high && frame.values.size() == 1 && frame.count == 0 && takesSteps(index.low)) {
    frame.count = 1;
    return endStep();
  }
  if (!evaluateIndexOperands(frame, index, /*isOneStep=*/false))
    return;
  if (frame.values.size() == operands) {
    frame.values.emplace_back();
    frame.count = 0;
    return endStep();
  }
  if (frame.locals.empty()) {
    Domain domain = domainOf(index, ArrayRef(frame.values).take_front(operands));
    if (frame.count >= domain.size()) {
      popFrame();
      return endStep();
    }
    // Skip the members with another union tag without taking a step, since a `set<T>` stores each tag's members
    // together.
    bool isSkipped = !index.tag.name.empty() && operands == 1 && frame.values.front().type->setElementType &&
                     !isOption(frame.values.front().type->setElementType) &&
                     !domain[frame.count].containsKind(Datum::Kind::Undefined) &&
                     !isTrue(hasTag(domain[frame.count], index.tag.name).number);
    if (!isSkipped && testCondition(domain.includesPosition(frame.count)))
      frame.locals.push_back({&*index.variable, domain[frame.count]});
    ++frame.count;
    return !frame.locals.empty() && takesSteps(index.filter) ? endStep() : void();
  }
  std::optional<Datum> counts = passesFilter(frame, index, operands + 1, /*isOneStep=*/false);
  if (!counts)
    return;
  bool runs = testCondition(*counts);
  frame.values.resize(operands + 3);
  endStep();
  if (uint32_t next = frame.phase + 1; runs && next < statement.indices.size())
    push(static_cast<const ast::Statement *>(&statement)).phase = next;
  else if (runs)
    push(statement.body);
}

/// Runs a `choose`, which is a `select` with one branch for each value. "Bounds and sets are evaluated as a part of the
/// first step." `frame.phase` is the number of indices that are already bound.
void Machine::choose(Frame &frame, const ast::ChooseStatement &statement) {
  if (!evaluateChooseFilter(frame, statement))
    return;
  if (frame.phase == statement.indices.size()) {
    if (frame.count == 1) // The body has finished, and its last step ends together with the `choose`.
      endStepUnlessEnded();
    return runSequence(frame, statement.body);
  }
  const ast::IndexSpec &index = statement.indices[frame.phase];
  if (!continueUnlessStepOver() || !evaluateIndexOperands(frame, index, /*isOneStep=*/true))
    return;
  std::vector<Datum> operands = std::exchange(frame.values, {});
  const Type *sequence = index.setVariable() && operands.front().type->isSequence() ? operands.front().type : nullptr;
  bool varies = sequence || hasVariableBounds(index);
  Domain domain =
      varies && hasFailed ? Domain::unknown(sequence ? sequence->element() : intType()) : domainOf(index, operands);
  branchedOnUndefined |= domain.size() > 0 && domain.includesPosition(0).kind == Datum::Kind::Undefined;
  size_t before = pendingCopies->size();
  // The `idle` and `accept` marks in the body count for every value that the types allow, even if the current bounds
  // exclude that value.
  bool hasMarks = !isInsideLargerStep() && mayHaveIdleOrAccept(*statement.body);
  if (varies && hasMarks) {
    Domain allowed = UseFinder(*this).domainByTypes(index);
    for (uint32_t i = 0; i < allowed.size(); ++i)
      forkWithValue(index, allowed[i], /*isMember=*/false);
  }
  file().hasSkippedPaths |= domain.size() > tuning::MaxInterpretedStepPaths;
  for (uint32_t i = std::min<uint32_t>(domain.size(), tuning::MaxInterpretedStepPaths); i-- > 0;) {
    Datum flag = domain.includesPosition(i);
    bool isMember = hasFailed || failsUnlessCut || flag.kind == Datum::Kind::Undefined || isTrue(flag.number);
    if (isMember || hasMarks)
      forkWithValue(index, domain[i], isMember);
  }
  // In a step that has already failed, the bounds are undefined. It is then unknown whether the step would reach a
  // communication, so it may also end here, without a partner.
  if (varies && hasFailed)
    status = Status::Done;
  else if (pendingCopies->size() != before)
    status = Status::Blocked;
  else if (tryBeginStep() && passOrBlock(Datum::ofBool(false)))
    popAndEndAtomicStep();
}

} // namespace tenon::reference
