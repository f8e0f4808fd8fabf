//===- Sets.cpp - Sets of values, aggregates and `choose` -----------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

/// "Adding a number outside [the range] is an ERROR. Removing one does nothing."
Datum Machine::withMember(Datum set, const Datum &value, bool isMember) {
  if (isMember && !convert(value, *set.type->setOf))
    return *convert(fail(), *set.type);
  if (value.has(Datum::Kind::Undefined))
    return *convert({}, *set.type);
  for (auto [flag, candidate] : zip(set.parts, file().candidatesOf(*set.type)))
    if (isTrue(apply(ast::BinaryOperator::Equal, value, candidate)->number))
      flag = Datum::ofBool(isMember);
  return set;
}

void Machine::setLiteral(Frame &frame, const ast::ListExpr &e) {
  if (frame.values.size() < e.items.size())
    return evaluate(*e.items[frame.values.size()], frame.expected->setOf);
  Datum set = Datum::filled(*frame.expected, Datum::Kind::Number);
  for (const Datum &value : frame.values)
    set = withMember(std::move(set), value, true);
  yield(std::move(set));
}

/// "`x in s`, `x in {a, b}`: whether `x` is a member."
void Machine::membership(Frame &frame, const ast::BinaryExpr &e) {
  const auto *listed = dyn_cast<ast::ListExpr>(e.rhs);
  ArrayRef<const ast::Expr *> operands = listed ? listed->items : ArrayRef(e.rhs);
  if (frame.values.empty()) {
    const Type *set = typeOf(*e.rhs);
    return evaluate(*e.lhs, set ? set->setOf : nullptr);
  }
  if (frame.values.size() <= operands.size())
    return evaluate(*operands[frame.values.size() - 1], listed ? frame.values.front().type : nullptr);
  Datum members = Datum::ofParts({frame.values.begin() + 1, frame.values.end()});
  if (const Datum &set = frame.values.back(); !listed && !set.has(Datum::Kind::Undefined)) {
    members.parts.clear();
    for (auto [flag, candidate] : zip(set.parts, file().candidatesOf(*set.type)))
      if (isTrue(flag.number))
        members.parts.push_back(candidate);
  }
  yield(*apply(e.op, frame.values.front(), members));
}

static bool hasSets(const Type &type) {
  return type.setOf || any_of(make_pointee_range(type.parts), hasSets);
}

static size_t bracesOf(const Type *type) {
  return type && type->isCompound() ? 1 + bracesOf(type->setOf ? type->setOf : &type->part(0)) : 0;
}

/// One value can stand for all elements of an array. The braces of a set mean nothing without its type, so with sets
/// that has to be known beforehand.
const Type &Machine::typeGiven(const ast::Expr &initializer, const Type &declared) const {
  if (declared.kind != Type::Kind::Array || declared.setOf || !hasSets(declared))
    return declared;
  size_t braces = 0;
  const ast::Expr *first = &initializer;
  for (; isa<ast::ListExpr>(first) && !cast<ast::ListExpr>(first)->items.empty(); ++braces)
    first = cast<ast::ListExpr>(first)->items.front();
  const Type *set = &declared;
  while (set->isCompound() && !set->setOf)
    set = &set->part(0);
  braces += bracesOf(isa<ast::ListExpr>(first) ? set : typeOf(*first));
  return braces < bracesOf(&declared) ? typeGiven(initializer, declared.part(0)) : declared;
}

/// The values of the variable of a quantifier or a `choose`. A name is looked up as "range, set".
std::vector<Datum> Machine::domainOf(const ast::IndexSpec &index) const {
  const auto *name = index.high ? nullptr : dyn_cast_or_null<ast::NameExpr>(index.low);
  std::vector<Datum> values;
  if (name && isDefinedAt(file().find<ast::RangeDefinition>(name->name), name->range.Start)) {
    for (auto [value, last] = *namedType(name->name).bounds; value <= last; ++value)
      values.push_back(Datum::ofNumber(value, intType()));
    return values;
  }
  for (const Datum &value : valuesOf(index))
    values.push_back(index.set ? asLabel(value) : value);
  return values;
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

/// "In a quantifier, `[m:s]` reads the set and then goes through its members in ascending order." Each index has a
/// frame, whose values are the result so far, the set, and what the value at hand has given.
void Machine::fold(Frame &frame, const ast::QuantifierExpr &e) {
  const ast::IndexSpec &index = e.indices[frame.phase];
  if (frame.values.empty()) {
    frame.values = {!e.isAggregate()                          ? Datum::ofBool(e.isUniversal())
                    : e.word < ast::QuantifierExpr::Word::Min ? Datum::ofInt(0)
                                                              : Datum::ofParts({})};
    return index.setVariable() ? evaluate(*index.low) : frame.values.push_back(Datum::ofParts(domainOf(index)));
  }
  if (frame.values.size() == 3) {
    if (e.isAggregate())
      frame.values[0] = accumulated(e.word, frame.values[0], frame.values[2]);
    else if (holds(frame.values[2]) != e.isUniversal())
      return yield(Datum::ofBool(!e.isUniversal()));
    frame.values.pop_back();
    frame.locals.clear();
    ++frame.count;
    return;
  }
  const Datum &all = frame.values[1];
  // "Without any `i` [a minimum or maximum] fails, like a division by zero."
  if (frame.count == all.parts.size())
    return yield(frame.phase == 0 && frame.values[0].kind == Datum::Kind::Parts ? fail() : Datum(frame.values[0]));
  if (index.setVariable() && frame.count == 0 && mayMeetMark())
    noteBranch(*index.low, effectsOf(*e.operand));
  if (index.setVariable() && !holds(all.parts[frame.count])) {
    ++frame.count;
    return;
  }
  frame.locals.push_back({&*index.variable,
                          index.setVariable() ? file().candidatesOf(*all.type)[frame.count] : all.parts[frame.count],
                          Variable::Life::Constant});
  if (uint32_t next = frame.phase + 1; next < e.indices.size())
    push(static_cast<const ast::Expr *>(&e)).phase = next;
  else
    evaluate(*e.operand);
}

/// "It is a `select` with one branch for each value." "Over a set, the first step also tests membership." The phase
/// counts the indices that have their values.
void Machine::choose(Frame &frame, const ast::ChooseStatement &statement) {
  if (frame.phase == statement.indices.size()) {
    if (frame.count == 1) // "The last step of a branch ends with the `choose`."
      endOpenStep();
    return sequence(frame, statement.body);
  }
  if (!leadsToStep())
    return;
  const ast::IndexSpec &index = statement.indices[frame.phase];
  if (index.setVariable() && frame.values.empty()) {
    push(index.low).isAtomic = true;
    return;
  }
  // "The `idle` and `accept` marks of all branches count, whatever the set holds." These statements have none of their
  // own.
  bool hasNoMarks = isWithinStep() || isa<ast::WhenStatement, ast::AtomicStatement>(statement.body);
  std::vector<Datum> listed = index.setVariable() ? std::vector<Datum>() : domainOf(index);
  ArrayRef<Datum> values = index.setVariable() ? file().candidatesOf(*frame.values.front().type) : ArrayRef(listed);
  auto isMissing = [&](size_t i) {
    const Datum *flag = index.setVariable() ? &frame.values.front().parts[i] : nullptr;
    return flag && !hasFailed && flag->kind == Datum::Kind::Number && !isTrue(flag->number);
  };
  SmallVector<size_t> ways;
  for (size_t i = 0; i < values.size(); ++i)
    if (!hasNoMarks || !isMissing(i))
      ways.push_back(i);
  if (ways.empty())
    return beginsStep() && waitsUntil(Datum::ofBool(false)) ? pop() : void();
  size_t way = ways[choose(ways.size())];
  isRuledOut |= isMissing(way);
  hasGuessed |= index.setVariable() && frame.values.front().has(Datum::Kind::Undefined);
  hasChosen = true;
  frame.locals.push_back({&*index.variable, values[way], Variable::Life::Constant});
  frame.values.clear();
  ++frame.phase;
}

} // namespace tenon::reference
