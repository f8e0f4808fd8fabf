//===- Binders.cpp - Quantifiers, aggregates and `choose` -----------------===//

#include "UseFinder.h"

using namespace llvm;

namespace tenon::reference {

SmallVector<const ast::Expr *, 2> operandsOf(const ast::IndexSpec &index) {
  if (index.high)
    return {index.low, index.high};
  if (index.setVariable())
    return {index.low};
  return {};
}

/// "An index evaluates its bounds or its set once, before it takes its values." This says whether the frame has their
/// values. If not, the next one is evaluated.
bool Machine::hasOperands(Frame &frame, const ast::IndexSpec &index, bool isOneStep) {
  SmallVector<const ast::Expr *, 2> operands = operandsOf(index);
  if (frame.values.size() >= operands.size()) {
    if (const Type *set = index.setVariable() && !frame.values.front().type ? typeOf(*index.low) : nullptr)
      frame.values.front() = Datum::filled(*set, Datum::Kind::Undefined);
    return true;
  }
  // A blind machine knows a constant, even if a function has computed it with variables of its own.
  const ast::Expr *next = operands[frame.values.size()];
  if (std::optional<Datum> value = isBlind ? constant(*next) : std::nullopt)
    frame.values.push_back(std::move(*value));
  else
    push(next).isAtomic = isOneStep;
  return false;
}

bool Machine::hasVariableBounds(const ast::IndexSpec &index) const {
  return index.high && (!constant(*index.low) || !constant(*index.high));
}

/// "An index ranges over a range, `bool`, an enumeration, all values of a record, or the members of a set." A name is
/// looked up as "range, set".
Domain Machine::domainOf(const ast::IndexSpec &index, ArrayRef<Datum> operands) const {
  if (any_of(operands, [](const Datum &operand) { return operand.kind == Datum::Kind::Undefined; }))
    return Domain::unknown();
  // Nothing stops a blind machine early, so it does not go through a long range, nor guess each member of a large set.
  constexpr int64_t MaxBlindValues = 64;
  if (isBlind && index.setVariable() && std::ssize(operands[0].parts) > MaxBlindValues &&
      operands[0].has(Datum::Kind::Undefined))
    return Domain::unknown(*operands[0].type->setOf);
  if (isBlind && index.high && operands[1].number.numerator - operands[0].number.numerator > MaxBlindValues)
    return Domain::unknown();
  if (index.high)
    return Domain(file().rangeType(operands[0].number.numerator, operands[1].number.numerator));
  if (index.setVariable())
    return Domain(operands.front());
  if (index.isOverBool())
    return Domain(boolType());
  if (const auto *name = dyn_cast_or_null<ast::NameExpr>(index.low))
    if (isDefinedAt(file().rangeNamed(name->name), name->range.Start) || file().find<ast::StructDefinition>(name->name))
      return Domain(namedType(name->name));
  std::vector<Datum> values;
  for (const Datum &value : valuesOf(index))
    values.push_back(index.set ? asLabel(value) : value);
  return Domain(std::move(values));
}

static Variable variableOf(const ast::IndexSpec &index, Datum value) {
  Variable::Life life = value.has(Datum::Kind::Undefined) ? Variable::Life::Scoped : Variable::Life::Constant;
  return {&*index.variable, std::move(value), life};
}

/// A value without parts stands for the least or the greatest of nothing.
static Datum accumulated(ast::QuantifierExpr::Word word, const Datum &before, const Datum &value) {
  using Word = ast::QuantifierExpr::Word;
  if (before.kind == Datum::Kind::Undefined || value.kind == Datum::Kind::Parts)
    return before;
  if (before.kind == Datum::Kind::Parts || value.kind == Datum::Kind::Undefined)
    return value;
  return Datum::ofNumber(word == Word::Min   ? std::min(before.number, value.number)
                         : word == Word::Max ? std::max(before.number, value.number)
                                             : before.number + value.number,
                         intType());
}

/// "It goes through the values in ascending order." Each index has a frame, whose phase is the number of the index, and
/// which counts its candidates. Its values are the operands of the index, the result so far, and what the candidate at
/// hand has given.
void Machine::quantifier(Frame &frame, const ast::QuantifierExpr &e) {
  const ast::IndexSpec &index = e.indices[frame.phase];
  if (!hasOperands(frame, index, /*isOneStep=*/false))
    return;
  size_t operands = operandsOf(index).size();
  if (frame.values.size() == operands) {
    for (const ast::Expr *operand : operandsOf(index))
      if (mayMeetMark())
        noteBranch(*operand, effectsOf(*e.operand));
    frame.values.push_back(!e.isAggregate()                          ? Datum::ofBool(e.isUniversal())
                           : e.word < ast::QuantifierExpr::Word::Min ? Datum::ofInt(0)
                                                                     : Datum::ofParts({}));
  }
  Datum &soFar = frame.values[operands];
  if (frame.values.size() == operands + 2) {
    if (!e.isAggregate() && frame.phase + 1 == e.indices.size() && mayMeetMark())
      noteBranch(*e.operand, effectsOf(*e.operand));
    if (e.isAggregate())
      soFar = accumulated(e.word, soFar, frame.values.back());
    else if (holds(frame.values.back()) != e.isUniversal())
      return yield(Datum::ofBool(!e.isUniversal()));
    frame.values.pop_back();
    frame.locals.clear();
    ++frame.count;
    return;
  }
  Domain domain = domainOf(index, ArrayRef(frame.values).take_front(operands));
  // "Without any `i` [a minimum or maximum] fails, like a division by zero."
  if (frame.count == domain.size())
    return yield(frame.phase == 0 && soFar.kind == Datum::Kind::Parts ? fail() : Datum(soFar));
  Datum isMember = domain.has(frame.count);
  if (e.isAggregate() && isMember.kind == Datum::Kind::Undefined)
    soFar = {};
  if (!holds(isMember)) {
    ++frame.count;
    return;
  }
  if (index.variable)
    frame.locals.push_back(variableOf(index, domain[frame.count]));
  if (uint32_t next = frame.phase + 1; next < e.indices.size())
    push(static_cast<const ast::Expr *>(&e)).phase = next;
  else
    evaluate(*e.operand);
}

/// Whether a mark stands in the statement, or could in a function that it calls.
static bool mayHaveMarks(const ast::Statement &statement) {
  bool found = false;
  ast::walk(&statement, [&](ast::Node node) {
    const auto *simple = node.as<ast::SimpleStatement>();
    found |= node.is<ast::IdleStatement, ast::JumpStatement, ast::CallExpr>() ||
             (simple && simple->kind == ast::SimpleStatement::Kind::Call);
    return !found && !node.is<ast::WhenStatement, ast::AtomicStatement>();
  });
  return found;
}

/// A copy of the machine goes on with this value for the index of the `choose` at hand.
void Machine::branchOff(const ast::IndexSpec &index, Datum value, bool isMember) {
  Machine &copy = others->emplace_back(*this);
  copy.isRuledOut |= !isMember;
  copy.hasChosen = true;
  copy.thread.frames.back().locals.push_back(variableOf(index, std::move(value)));
  ++copy.thread.frames.back().phase;
}

/// "It is a `select` with one branch for each value." "Bounds and sets are evaluated as a part of the first step."
/// The phase counts the indices that have their values.
void Machine::choose(Frame &frame, const ast::ChooseStatement &statement) {
  if (frame.phase == statement.indices.size()) {
    if (frame.count == 1) // "The last step of a branch ends with the `choose`."
      endOpenStep();
    return sequence(frame, statement.body);
  }
  const ast::IndexSpec &index = statement.indices[frame.phase];
  if (!leadsToStep() || !hasOperands(frame, index, /*isOneStep=*/true))
    return;
  std::vector<Datum> operands = std::exchange(frame.values, {});
  bool varies = hasVariableBounds(index);
  Domain domain = varies && hasFailed ? Domain::unknown() : domainOf(index, operands);
  hasGuessed |= domain.size() > 0 && domain.has(0).kind == Datum::Kind::Undefined;
  size_t before = others->size();
  // "The … marks of the branches count for all values that the types allow."
  bool hasMarks = !isWithinStep() && mayHaveMarks(*statement.body);
  if (varies && hasMarks) {
    Domain allowed = UseFinder(*this).allowedBy(index);
    for (uint32_t i = 0; i < allowed.size(); ++i)
      branchOff(index, allowed[i], /*isMember=*/false);
  }
  file().isPartial |= domain.size() > MaxWays;
  for (uint32_t i = std::min<uint32_t>(domain.size(), MaxWays); i-- > 0;) {
    Datum flag = domain.has(i);
    bool isMember = hasFailed || flag.kind == Datum::Kind::Undefined || isTrue(flag.number);
    if (isMember || hasMarks)
      branchOff(index, domain[i], isMember);
  }
  // The bounds would have decided whether a step that has failed needs a partner.
  if (varies && hasFailed)
    status = Status::Done;
  else if (others->size() != before)
    status = Status::Blocked;
  else if (beginsStep() && waitsUntil(Datum::ofBool(false)))
    pop();
}

} // namespace tenon::reference
