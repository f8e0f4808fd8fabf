//===- Expressions.cpp - Expressions, from left to right ------------------===//

#include "Machine.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::reference {

/// The value will be the next one of the frame that is innermost now.
void Machine::evaluate(const ast::Expr &e, const Type *expected) {
  push(&e).expected = expected;
}

static Integer numberOf(StringRef digits, unsigned radix) {
  Integer value(0);
  for (char digit : digits)
    value = compacted(value * radix + hexDigitValue(digit));
  return value;
}

/// "Decimal, octal and hexadecimal numbers look as in C."
static Datum literal(StringRef spelling) {
  bool isHexadecimal = spelling.consume_front_insensitive("0x");
  return Datum::ofNumber(numberOf(spelling, isHexadecimal ? 16 : spelling.front() == '0' ? 8 : 10), intType());
}

static Datum decimal(StringRef spelling) {
  auto [whole, fraction] = spelling.split('.');
  Integer scale = numberOf("1" + std::string(fraction.size(), '0'), 10);
  return Datum::ofNumber({numberOf((whole + fraction).str(), 10), scale}, realType());
}

void Machine::run(Frame &frame, const ast::Expr &e) {
  using Kind = ast::Expr::Kind;
  switch (e.kind()) {
  case Kind::Integer:
    return yield(literal(cast<ast::IntegerExpr>(e).spelling));
  case Kind::Decimal:
    return yield(decimal(cast<ast::DecimalExpr>(e).spelling));
  case Kind::Name:
    return read(frame, {cast<ast::NameExpr>(e).name, e.range}, {});
  case Kind::Path:
    return read(frame, cast<ast::PathExpr>(e).root, cast<ast::PathExpr>(e).steps);
  case Kind::Part:
    return part(frame, cast<ast::PartExpr>(e));
  case Kind::Paren:
    frame.node = cast<ast::ParenExpr>(e).inner;
    return;
  case Kind::Unary:
    if (frame.values.empty())
      return evaluate(*cast<ast::UnaryExpr>(e).operand);
    return yield(apply(cast<ast::UnaryExpr>(e).op, frame.values.front()));
  case Kind::Binary:
    return binary(frame, cast<ast::BinaryExpr>(e));
  case Kind::Conditional:
    return conditional(frame, cast<ast::ConditionalExpr>(e));
  case Kind::List:
    return list(frame, cast<ast::ListExpr>(e));
  case Kind::Quantifier:
    return quantifier(frame, cast<ast::QuantifierExpr>(e));
  case Kind::Call: {
    const auto &called = cast<ast::CallExpr>(e);
    if (const auto *definition = file().find<ast::MacroDefinition>(called.callee.name))
      return macro(frame, *definition, called);
    return called.label ? call(frame, *called.label, called.arguments) : conversion(frame, called);
  }
  case Kind::LabelConstant: { // "`'red` is a label as a value."
    std::vector<Datum> labels;
    expand(cast<ast::LabelConstantExpr>(e).label->parts, Datum::ofPath({}), labels);
    return yield(labels.front());
  }
  case Kind::SetSize: // "`#S` is the size of a set."
    return yield(Datum::ofInt(std::ssize(membersOf(*cast<ast::SetSizeExpr>(e).set))));
  case Kind::SetElement: { // "`@(S, i)` is its element i, counted from 0."
    const auto &element = cast<ast::SetElementExpr>(e);
    return yield(membersOf(*element.set)[static_cast<int64_t>(compute(*element.position).number.numerator)]);
  }
  }
}

/// An index of plain FSP is a label, which means the member of that name in whichever enumeration it meets.
Datum Machine::asLabel(const Datum &value) {
  if (value.kind != Datum::Kind::Number || value.type->kind != Type::Kind::Enum)
    return value;
  return Datum::ofLabel(value.type->members[static_cast<int64_t>(value.number.numerator)]);
}

/// "A component's own variable hides a shared variable of the same name. So does the member of an enumeration, where
/// such a member is expected." "A whole record or array is read in one step."
void Machine::read(Frame &frame, const ast::Identifier &root, ArrayRef<ast::PathStep> steps) {
  if (!hasQueueIndices(frame, root.name, steps) || !hasIndices(frame, steps, 0))
    return;
  const Variable *own = find(root.name);
  if (steps.empty() && (!own || own->isConstant())) {
    const Type *expected = frame.expected;
    while (expected && expected->kind == Type::Kind::Array)
      expected = &expected->part(0);
    if (own)
      return yield(own->life == Variable::Life::Index ? asLabel(own->value) : own->value);
    if (expected && expected->kind == Type::Kind::Enum && is_contained(expected->members, root.name))
      return yield(Datum::ofLabel(root.name));
    if (root.name == "true" || root.name == "false")
      return yield(Datum::ofBool(root.name == "true"));
    if (auto constant = file().source.constants.find(root.name); constant != file().source.constants.end())
      return yield(Datum::ofIndex(constant->second));
    if (!findShared(root.name))
      return yield(Datum::ofLabel(root.name));
  }
  // Only the variables of the functions that a constant calls have values.
  if (wantsConstant &&
      (!own || (!own->isConstant() && !outer->surroundings &&
                (own == outer->find(root.name) || own == outer->find(root.name, Frame::Sight::Component))))) {
    status = Status::Blocked;
    return;
  }
  if (isShared(root) && !beginsAccess())
    return;
  Place place = locate(root, steps, frame.values);
  if (std::optional<Datum> value = load(place)) {
    noteReading({*value, place.cell});
    yield(std::move(*value));
  }
}

/// "The whole value is computed first, and then the indices."
void Machine::part(Frame &frame, const ast::PartExpr &e) {
  if (frame.values.empty())
    return evaluate(*e.whole);
  if (!hasIndices(frame, e.steps, 1))
    return;
  const Type *type = typeOf(*e.whole);
  Datum value = frame.values.front();
  size_t next = 1;
  for (const ast::PathStep &step : e.steps) {
    Datum position = step.index ? frame.values[next++]
                                : Datum::ofInt(llvm::find(type->members, step.name.name) - type->members.begin());
    const Integer &number = position.number.numerator;
    if (number < 0 || number >= static_cast<int64_t>(type->partCount()))
      return yield(fail());
    if (position.kind == Datum::Kind::Undefined || value.kind == Datum::Kind::Undefined)
      return yield({});
    type = &type->part(static_cast<int64_t>(number));
    value = Datum(value.parts[static_cast<int64_t>(number)]);
  }
  yield(std::move(value));
}

/// "`&&`, `||` … stop as soon as their value is known." "A component goes to ERROR when it divides by zero."
void Machine::binary(Frame &frame, const ast::BinaryExpr &e) {
  using Op = ast::BinaryOperator;
  if (e.op == Op::In)
    return membership(frame, e);
  // A list or a label takes the type of the other side.
  bool compares = is_contained({Op::Equal, Op::NotEqual, Op::LessEqual, Op::BitOr, Op::BitAnd, Op::Subtract}, e.op);
  if (frame.values.empty() && frame.expected && frame.expected->setOf)
    return evaluate(*e.lhs, frame.expected);
  if (frame.values.empty())
    return evaluate(*e.lhs, compares ? typeOf(*e.rhs) : nullptr);
  if (frame.values.size() == 2) {
    std::optional<Datum> value = apply(e.op, frame.values[0], frame.values[1]);
    return yield(value ? std::move(*value) : fail());
  }
  if (e.op == Op::And || e.op == Op::Or) {
    bool left = holds(frame.values.front());
    if (mayMeetMark())
      noteBranch(*e.lhs, effectsOf(*e.rhs));
    // "Outside of a quantifier, `&&` and `||` are constant only if both operands are."
    if (left == (e.op == Op::Or) && (!wantsConstant || isWithinQuantifier()))
      return yield(Datum::ofBool(left));
    frame.values.front() = Datum::ofBool(left);
  }
  evaluate(*e.rhs, !compares ? nullptr : frame.values.front().type ? frame.values.front().type : typeOf(*e.lhs));
}

bool Machine::isWithinQuantifier() const {
  for (const Frame &frame : reverse(thread.frames))
    if (frame.sight != Frame::Sight::All || isa_and_nonnull<ast::QuantifierExpr>(frame.as<ast::Expr>()))
      return frame.sight == Frame::Sight::All;
  return false;
}

/// Only one side of `?:` is evaluated, but "an integer literal takes the numeric type that it is used with", which may
/// be the other's.
void Machine::conditional(Frame &frame, const ast::ConditionalExpr &e) {
  if (frame.values.empty())
    return evaluate(*e.condition);
  const Type *type = typeOf(e);
  if (frame.values.size() == 1) {
    bool isFirst = holds(frame.values.front());
    for (const ast::Expr *side : {e.whenTrue, e.whenFalse})
      if (mayMeetMark())
        noteBranch(*e.condition, effectsOf(*side));
    return evaluate(isFirst ? *e.whenTrue : *e.whenFalse, frame.expected ? frame.expected : type);
  }
  Datum value = frame.values.back();
  if (type && !type->isCompound() && value.kind == Datum::Kind::Number)
    value = wrap(value.number, *type);
  else if (type && type->kind == Type::Kind::Enum && value.kind == Datum::Kind::Label)
    value = convert(value, *type).value_or(value);
  yield(std::move(value));
}

void Machine::list(Frame &frame, const ast::ListExpr &e) {
  if (frame.expected && frame.expected->setOf)
    return setLiteral(frame, e);
  size_t next = frame.values.size();
  if (next == e.items.size())
    return yield(Datum::ofParts(frame.values));
  evaluate(*e.items[next],
           frame.expected && next < frame.expected->partCount() ? &frame.expected->part(next) : nullptr);
}

/// "One copy of its condition for each value, in order, [joined] with `&&` or `||`." Each index has a frame, whose
/// phase is the number of the index, and which counts its values.
void Machine::quantifier(Frame &frame, const ast::QuantifierExpr &e) {
  if (e.isAggregate() || any_of(e.indices, std::mem_fn(&ast::IndexSpec::setVariable)))
    return fold(frame, e);
  if (!frame.values.empty()) {
    if (frame.phase + 1 == e.indices.size() && mayMeetMark())
      noteBranch(*e.operand, effectsOf(*e.operand));
    if (holds(frame.values.front()) != e.isUniversal())
      return yield(Datum::ofBool(!e.isUniversal()));
    frame.values.clear();
    frame.locals.clear();
    ++frame.count;
  }
  const ast::IndexSpec &index = e.indices[frame.phase];
  std::vector<Datum> values = domainOf(index);
  if (frame.count == values.size())
    return yield(Datum::ofBool(e.isUniversal()));
  if (index.variable)
    frame.locals.push_back({&*index.variable, values[frame.count], Variable::Life::Constant});
  if (uint32_t next = frame.phase + 1; next < e.indices.size())
    push(static_cast<const ast::Expr *>(&e)).phase = next;
  else
    evaluate(*e.operand);
}

/// "`int(x)`, `real(x)` and `bits[8](x)` convert from integers or bits, and the last wraps around."
void Machine::conversion(Frame &frame, const ast::CallExpr &e) {
  if (frame.values.empty())
    return evaluate(*e.arguments.front());
  const Datum &value = frame.values.front();
  yield(value.kind == Datum::Kind::Undefined ? Datum() : wrap(value.number, *typeOf(e)));
}

/// A `def` is "an expression over earlier constants and defs".
void Machine::macro(Frame &frame, const ast::MacroDefinition &definition, const ast::CallExpr &e) {
  if (frame.values.size() < e.arguments.size())
    return evaluate(*e.arguments[frame.values.size()]);
  if (frame.values.size() > e.arguments.size())
    return yield(Datum(frame.values.back()));
  frame.sight = Frame::Sight::File;
  for (auto [formal, value] : zip(definition.formals, frame.values))
    frame.locals.push_back({&formal, value, Variable::Life::Index});
  evaluate(*definition.value);
}

} // namespace tenon::reference
