//===- Expressions.cpp - Expressions, from left to right ------------------===//
//
// Component code has typed arithmetic. Integers are divided as integers, so a half is `1.0/2`. `const real Dose = 3;`
// means the same at the top of the file as within a component, also with a value from `-D`.
//
// FSP has untyped arithmetic: integers wrap around at 32 bits, `/` rounds, and a member of an `enum` equals no number.
// It applies in `const N = e`, ranges, sets, processes, compositions, the defaults of parameters, and labels without
// variables. Tenon reports an error where it sees that the difference changes a component's label or argument.
//
// A record, union or array in braces can be compared even if its numbers are out of range. `{}` has the expected type,
// or else the type of the other operand.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::reference {

/// Starts to evaluate an expression. Its value will be appended to the values of the current innermost frame.
void Machine::evaluate(const ast::Expr &e, const Type *expected) {
  push(&e).expectedType = expected;
}

static Integer parseDigits(StringRef digits, unsigned radix) {
  Integer value(0);
  for (char digit : digits)
    value = compacted(value * radix + hexDigitValue(digit));
  return value;
}

/// Parses an integer literal. Decimal, octal and hexadecimal numbers are written as in C.
static Datum parseIntegerLiteral(StringRef spelling) {
  bool isHexadecimal = spelling.consume_front_insensitive("0x");
  return Datum::ofNumber(parseDigits(spelling, isHexadecimal ? 16 : spelling.front() == '0' ? 8 : 10), intType());
}

static Datum parseRealLiteral(StringRef spelling) {
  auto [whole, fraction] = spelling.split('.');
  Integer scale = parseDigits("1" + std::string(fraction.size(), '0'), 10);
  return Datum::ofNumber({parseDigits((whole + fraction).str(), 10), scale}, realType());
}

void Machine::run(Frame &frame, const ast::Expr &e) {
  using Kind = ast::Expr::Kind;
  switch (e.kind()) {
  case Kind::Integer:
    return yieldValue(parseIntegerLiteral(cast<ast::IntegerExpr>(e).spelling));
  case Kind::Decimal:
    return yieldValue(parseRealLiteral(cast<ast::DecimalExpr>(e).spelling));
  case Kind::Name:
    return evaluateNameOrPath(frame, {cast<ast::NameExpr>(e).name, e.range}, {});
  case Kind::Path:
    return evaluateNameOrPath(frame, cast<ast::PathExpr>(e).root, cast<ast::PathExpr>(e).steps);
  case Kind::Part:
    return evaluatePartOfValue(frame, cast<ast::PartExpr>(e));
  case Kind::Paren:
    frame.node = cast<ast::ParenExpr>(e).inner;
    return;
  case Kind::Unary:
    return evaluateUnary(frame, cast<ast::UnaryExpr>(e));
  case Kind::Binary:
    return evaluateBinary(frame, cast<ast::BinaryExpr>(e));
  case Kind::Conditional:
    return evaluateConditional(frame, cast<ast::ConditionalExpr>(e));
  case Kind::List:
    return evaluateBraceList(frame, cast<ast::ListExpr>(e));
  case Kind::Container:
    return evaluateContainerExpr(frame, cast<ast::ContainerExpr>(e));
  case Kind::Quantifier:
    return evaluateQuantifier(frame, cast<ast::QuantifierExpr>(e));
  case Kind::Call: {
    const auto &called = cast<ast::CallExpr>(e);
    if (const auto *definition = file().find<ast::MacroDefinition>(called.callee.name))
      return evaluateMacroCall(frame, *definition, called);
    if (!instance->component && file().isOldCall(e))
      return evaluateOld(frame, called);
    return called.label ? runCall(frame, *called.label, called.arguments) : evaluateConversion(frame, called);
  }
  case Kind::LabelConstant: { // A quoted label such as `'red` is a value.
    std::vector<Datum> labels;
    expandLabelParts(cast<ast::LabelConstantExpr>(e).label->parts, Datum::ofLabelWords({}), labels);
    return yieldValue(labels.front());
  }
  case Kind::SetSize: // `#S` is the size of the set S.
    if (StringRef name = cast<ast::SetSizeExpr>(e).set->name.name;
        !file().source.sets.contains(name) && file().source.ranges.contains(name))
      return yieldValue(Datum::ofInt(canonicalValuesOf(namedType(name)).size()));
    return yieldValue(Datum::ofInt(std::ssize(membersOf(*cast<ast::SetSizeExpr>(e).set))));
  case Kind::SetElement: { // `@(S, i)` is element i of the set S, counted from 0.
    const auto &element = cast<ast::SetElementExpr>(e);
    return yieldValue(
        membersOf(*element.set)[static_cast<int64_t>(evaluateStatically(*element.position).number.numerator)]);
  }
  }
}

/// Converts a member of an enumeration to its name, as an untyped label. FSP indices hold such labels, which match the
/// member of that name in any enumeration.
Datum Machine::asLabel(const Datum &value) {
  if (value.kind != Datum::Kind::Number || value.type->kind != Type::Kind::Enum)
    return value;
  return Datum::ofLabel(value.type->memberNames[static_cast<int64_t>(value.number.numerator)]);
}

/// Gives a value this type, without checking the type's bounds.
static Datum withTypeUnchecked(Datum value, const Type &type) {
  if (isOption(&type) && !isOption(value.type))
    return withTypeUnchecked(value, type.part(1));
  if (value.kind == Datum::Kind::Number && !type.isCompound())
    return castUnchecked(value.number, type);
  if (value.kind == Datum::Kind::Label && type.kind == Type::Kind::Enum)
    return convert(value, type).value_or(value);
  if (value.kind == Datum::Kind::Parts && !value.type && value.parts.size() == type.partCount()) {
    value.type = &type;
    for (auto [position, part] : enumerate(value.parts))
      part = withTypeUnchecked(part, type.part(position));
  }
  return value;
}

/// Gives a type to an untyped label or value in braces, namely the type of `other`, with which it is compared. If
/// `other` has no type, a label becomes a member of the first visible enumeration that contains it.
Datum Machine::resolveLabel(const Datum &value, SMLoc place, const Datum &other) const {
  if (value.kind == Datum::Kind::Parts && !value.type && other.type)
    return convert(value, *stripOption(other.type)).value_or(value);
  if (value.kind != Datum::Kind::Label)
    return value;
  if (other.type)
    return convert(value, *other.type).value_or(value);
  for (const ast::Definition *definition : file().source.definitions) {
    if (definition != file().setNamed(definition->name.name) || !isDefinedAt(definition, place))
      continue;
    ArrayRef<LabelWords> set = file().source.sets.at(definition->name.name);
    if (!is_contained(set, value.label) || (other.kind == Datum::Kind::Label && !is_contained(set, other.label)))
      continue;
    if (Datum member = file().membersOf(set)[llvm::find(set, value.label) - set.begin()]; member.type)
      return member;
  }
  return value;
}

/// Whether a label is a member of an `enum`, which is stored as a constant whose value is its own name.
static bool isEnumerator(const LabelWords &value, const Definitions &file) {
  return file.source.constants.lookup(value.front()) == value;
}

/// Whether a top-level constant of type `own`, which is bool or bits, should be read as a plain integer, because the
/// enclosing expression expects another type.
bool Machine::readsConstantAsInteger(const Type &own) const {
  const Frame &frame = thread.frames.back();
  const Type *expected = frame.expectedType ? stripOption(&frame.expectedType->innermostElement()) : nullptr;
  if (!expected || expected == &own || (own.kind != Type::Kind::Bits && own.kind != Type::Kind::Bool))
    return false;
  if (own.kind == Type::Kind::Bool || thread.frames.size() == 1)
    return true;
  const Frame &user = thread.frames.end()[-2];
  const auto *both = dyn_cast_or_null<ast::BinaryExpr>(user.as<ast::Expr>());
  if (!both)
    return !isa_and_nonnull<ast::UnaryExpr>(user.as<ast::Expr>());
  // Keep the constant's bits type if the other operand is a constant int, since that int is converted to bits.
  return !isShiftOrPower(both->op) &&
         (expected->kind != Type::Kind::Int || !constantValueOf(user.values.empty() ? *both->rhs : *both->lhs));
}

/// Evaluates a name or an access path. A component's own variable hides a shared variable of the same name. So does an
/// enumeration's member, where such a member is expected. A whole record or array is read in one step.
void Machine::evaluateNameOrPath(Frame &frame, const ast::Identifier &root, ArrayRef<ast::PathStep> steps) {
  if (!evaluateQueueIndices(frame, root.name, steps) || !evaluateIndices(frame, steps, 0))
    return;
  const Variable *own = findVariable(root.name);
  if (steps.empty() && (!own || own->isConstant())) {
    const Type *expected = frame.expectedType;
    while (expected && expected->kind == Type::Kind::Array)
      expected = &expected->part(0);
    if (own)
      return yieldValue(own->lifetime == Variable::Lifetime::FspParameterOrIndex ? asLabel(own->value) : own->value);
    if (const Type *plain = stripOption(expected);
        plain && plain->kind == Type::Kind::Enum && is_contained(plain->memberNames, root.name))
      return yieldValue(Datum::ofLabel(root.name));
    if (root.name == "true" || root.name == "false")
      return yieldValue(Datum::ofBool(root.name == "true"));
    if (auto typed = file().typedConstants.find(root.name); typed != file().typedConstants.end())
      return yieldValue(readsConstantAsInteger(*typed->second.type) ? castUnchecked(typed->second.number, intType())
                                                                    : typed->second);
    if (auto constant = file().source.constants.find(root.name); constant != file().source.constants.end())
      return yieldValue(isEnumerator(constant->second, file())
                            ? resolveLabel(Datum::ofNumberOrLabel(constant->second), root.range.Start)
                            : Datum::ofNumberOrLabel(constant->second));
    if (!findShared(root.name) || file().isReadableBuffer(root.name))
      return yieldValue(valueOfUndeclared(root, frame.expectedType));
  }
  // A constant expression may read only the local variables of the functions that it calls. Give up at any other
  // variable.
  if (isEvaluatingConstant &&
      (!own || (!own->isConstant() && !enclosingMachine->componentVariables &&
                (own == enclosingMachine->findVariable(root.name) ||
                 own == enclosingMachine->findVariable(root.name, Frame::Visibility::Component))))) {
    status = Status::Blocked;
    return;
  }
  if (isShared(root) && !tryBeginAccess())
    return;
  Lvalue place = locate(root, steps, frame.values);
  if (!place.variable) // A path such as `c[9].x` fails if there is no such component.
    return yieldValue(fail());
  if (std::optional<Datum> value = load(place)) {
    recordRead({*value, place.address});
    yieldValue(std::move(*value));
  }
}

/// Evaluates a member or element of a computed value, as in `f().x[i]`. The value comes first, and then the indices.
void Machine::evaluatePartOfValue(Frame &frame, const ast::PartExpr &e) {
  if (frame.values.empty())
    return evaluate(*e.whole);
  if (const Type *type = frame.values.front().type ? nullptr : typeOf(*e.whole)) // A value in braces has no type yet.
    frame.values.front() = withTypeUnchecked(frame.values.front(), *type);
  // An index that is out of bounds fails before the next one is evaluated.
  Variable whole{nullptr, frame.values.front(), Variable::Lifetime::Constant};
  Lvalue place{&whole, {.leaf = 0}, whole.value.type, whole.value.kind != Datum::Kind::Undefined};
  size_t next = 1;
  for (const ast::PathStep &step : e.steps) {
    if (!place.exists || (step.index && next == frame.values.size()))
      break;
    selectPart(place, step, step.index ? frame.values[next++] : Datum());
  }
  if (!place.exists)
    frame.values.front() = {};
  if (evaluateIndices(frame, e.steps, 1))
    yieldValue(place.exists ? *load(place) : Datum());
}

/// Converts an integer to bits if those are expected, and fails if it does not fit. Integer literals and FSP indices
/// take the numeric type of their context in this way, also as the operand of `~` or the left operand of `<<`.
Datum Machine::toBitsIfExpected(const Type *expected, const Datum &value) {
  while (expected && expected->kind == Type::Kind::Array)
    expected = &expected->part(0);
  bool adapts = expected && expected->kind == Type::Kind::Bits && value.type && value.type->kind == Type::Kind::Int;
  return adapts ? convertOrFail(value, *expected) : value;
}

void Machine::evaluateUnary(Frame &frame, const ast::UnaryExpr &e) {
  const Type *expected = e.op == ast::UnaryOperator::Complement ? frame.expectedType : nullptr;
  if (frame.values.empty())
    return evaluate(*e.operand, expected);
  yieldValue(apply(e.op, toBitsIfExpected(expected, frame.values.front())));
}

bool isShiftOrPower(ast::BinaryOperator op) {
  using Op = ast::BinaryOperator;
  return op == Op::ShiftLeft || op == Op::ShiftRight || op == Op::Power;
}

static bool isResultTooLarge(ast::BinaryOperator op, const Datum &left, const Datum &right) {
  using Op = ast::BinaryOperator;
  if (!is_contained({Op::Multiply, Op::ShiftLeft, Op::Power}, op) || !left.type || left.type->kind == Type::Kind::Bits)
    return false;
  TermOp same = op == Op::Multiply ? TermOp::Multiply : op == Op::Power ? TermOp::Power : TermOp::ShiftLeft;
  return !isComputable(same, Sort::integer(), {&left.number, &right.number});
}

/// Applies a binary operator. A division by zero makes the step fail. If the result would be too large to compute, this
/// path through the step is dropped, and Definitions::hasSkippedPaths is set.
Datum Machine::applyBinary(ast::BinaryOperator op, const Datum &left, const Datum &right) {
  bool isEquality = op == ast::BinaryOperator::Equal || op == ast::BinaryOperator::NotEqual;
  if ((isOption(left.type) || isOption(right.type)) &&
      (op < ast::BinaryOperator::Equal || op > ast::BinaryOperator::GreaterEqual))
    return applyBinary(op, unwrapOption(left), unwrapOption(right));
  if (!isEquality && isContainer(left.type) && (left.type->isSequence() || left.type != right.type))
    return applyToContainers(op, left, unwrapOption(right));
  if (pendingCopies && isResultTooLarge(op, left, right)) {
    file().hasSkippedPaths = isInfeasible = true;
    return {};
  }
  if (op >= ast::BinaryOperator::Add && op != ast::BinaryOperator::In &&
      (promotedType(left.type) != left.type || promotedType(right.type) != right.type))
    return applyBinary(op, {left.kind, promotedType(left.type), left.number},
                       {right.kind, promotedType(right.type), right.number});
  const Type *type = isShiftOrPower(op) ? nullptr : commonType(left.type, right.type);
  std::optional<Datum> value = apply(op, toBitsIfExpected(type, left), toBitsIfExpected(type, right));
  return value ? std::move(*value) : fail();
}

/// Widens the integer range of a set or list type to include the elements of `other`. Returns any other type unchanged.
const Type *Machine::widenedToElementsOf(const Type *other, const Type *type) const {
  if (!isContainer(type) || !isContainer(other = stripOption(other)))
    return type;
  const Type &own = type->element(), &more = other->element();
  if (&own == &more || own.kind != Type::Kind::Int || more.kind != Type::Kind::Int || !own.bounds)
    return type;
  const Type &both = more.bounds ? file().rangeType(std::min(own.bounds->first, more.bounds->first),
                                                    std::max(own.bounds->second, more.bounds->second))
                                 : more;
  return &both == &own ? type
                       : &file().sequenceType(type->setElementType ? Type::Shape::SortedSet : type->shape, both, 0);
}

/// Returns the type to expect for `operand`, which is normally `type`. If the operand is an untyped `{}`, as in
/// `x == {}`, it takes the declared type of `neighbor` instead.
const Type *Machine::typeFromOtherOperand(const ast::Expr &operand, const ast::Expr &neighbor, const Type *type) const {
  auto isEmpty = [](const ast::Expr &e) { return isa<ast::ListExpr>(e) && cast<ast::ListExpr>(e).items.empty(); };
  if (!type || type->kind != Type::Kind::Int || !anySubexpression(operand, isEmpty))
    return type;
  if (typeOf(operand))
    return nullptr;
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&neighbor))
    return typeFromOtherOperand(operand, *paren->inner, type);
  const auto *name = dyn_cast<ast::NameExpr>(&neighbor);
  if (const auto *constant =
          name && !findVariable(name->name) ? file().find<ast::ConstDefinition>(name->name) : nullptr)
    return constant->type ? &Machine(file().globalScope).typeOf(*constant->type) : type;
  const Type *declared = isa<ast::UnaryExpr, ast::BinaryExpr>(neighbor) ? nullptr : typeOf(neighbor);
  return declared ? stripOption(declared) : &intType();
}

/// Evaluates a binary expression from left to right. `&&` and `||` short-circuit.
void Machine::evaluateBinary(Frame &frame, const ast::BinaryExpr &e) {
  using Op = ast::BinaryOperator;
  if (e.op == Op::In)
    return evaluateMembership(frame, e);
  if (parsesAsSetComparison(e)) {
    frame.node = static_cast<const ast::Expr *>(e.overSets);
    return;
  }
  // A value in braces, a label or a literal takes the type of the other operand.
  bool orders = e.op >= Op::Less && e.op <= Op::GreaterEqual;
  bool sharesType = !isShiftOrPower(e.op) && e.op != Op::And && e.op != Op::Or;
  const Type *whole = stripOption(frame.expectedType);
  if (frame.values.empty() && isContainer(whole))
    return evaluate(*e.lhs, widenedToElementsOf(typeOf(*e.rhs), whole));
  if (frame.values.empty() && frame.expectedType && e.op == Op::ShiftLeft)
    return evaluate(*e.lhs, frame.expectedType);
  if (frame.values.empty())
    return evaluate(*e.lhs, sharesType ? typeFromOtherOperand(*e.lhs, *e.rhs, typeOf(*e.rhs)) : nullptr);
  if (frame.values.size() == 2) {
    for (size_t side = 0; side < 2; ++side) {
      Datum &own = frame.values[side], &other = frame.values[1 - side];
      // FSP indices and parameters hold an `enum` member as a label. Convert it to its number if the other operand is
      // an integer.
      if (own.kind == Datum::Kind::Label && isEnumerator(own.label, file()) && other.type &&
          other.type->kind == Type::Kind::Int)
        own = resolveLabel(own, e.range.Start);
      else if (orders)
        own = resolveLabel(own, e.range.Start, other);
    }
    if (e.op == Op::ShiftLeft)
      frame.values[0] = toBitsIfExpected(frame.expectedType, frame.values[0]);
    return yieldValue(applyBinary(e.op, frame.values[0], frame.values[1]));
  }
  if (e.op == Op::And || e.op == Op::Or) {
    bool left = testCondition(frame.values.front());
    if (mayStillReachIdleOrAccept())
      recordConditionalSteps(*e.lhs, effectsOf(*e.rhs));
    // When testing for a constant, do not short-circuit: outside a quantifier, both operands must be constant.
    if (left == (e.op == Op::Or) && (!isEvaluatingConstant || isWithinQuantifier()))
      return yieldValue(Datum::ofBool(left));
    if (!hasFailed) // If the left operand has failed, the result stays undefined.
      frame.values.front() = Datum::ofBool(left);
  }
  const Type *left = frame.values.front().type ? frame.values.front().type : typeOf(*e.lhs);
  evaluate(*e.rhs, sharesType ? widenedToElementsOf(whole, typeFromOtherOperand(*e.rhs, *e.lhs, left)) : nullptr);
}

/// Whether the current expression is inside `e % 1`. That is always 0, so it does not count as reading e's variables.
/// For example, `i = (i + 1) % N` with N = 1 is a plain write.
bool Machine::isWithinRemainderByOne() const {
  auto isCall = [](const ast::Expr &part) { return isa<ast::CallExpr>(part); };
  for (const Frame &frame : reverse(thread.frames)) {
    if (!frame.as<ast::Expr>())
      break;
    const auto *e = dyn_cast<ast::BinaryExpr>(frame.as<ast::Expr>());
    if (!e || e->op != ast::BinaryOperator::Remainder || anySubexpression(*e, isCall))
      continue;
    if (std::optional<Datum> divisor = constantValueOf(*e->rhs); divisor && divisor->number == Rational(Integer(1)))
      return true;
  }
  return false;
}

bool Machine::isWithinQuantifier() const {
  for (const Frame &frame : reverse(thread.frames))
    if (frame.visibility != Frame::Visibility::All || isa_and_nonnull<ast::QuantifierExpr>(frame.as<ast::Expr>()))
      return frame.visibility == Frame::Visibility::All;
  return false;
}

/// Evaluates `?:`. Only one branch is evaluated, but an integer literal in it may take the numeric type of the other.
void Machine::evaluateConditional(Frame &frame, const ast::ConditionalExpr &e) {
  if (frame.values.empty())
    return evaluate(*e.condition);
  const Type *type = typeOf(e);
  if (frame.values.size() == 1) {
    bool isFirst = testCondition(frame.values.front());
    for (const ast::Expr *side : {e.whenTrue, e.whenFalse})
      if (mayStillReachIdleOrAccept())
        recordConditionalSteps(*e.condition, effectsOf(*side));
    const ast::Expr &taken = isFirst ? *e.whenTrue : *e.whenFalse, &other = isFirst ? *e.whenFalse : *e.whenTrue;
    return evaluate(taken, frame.expectedType ? frame.expectedType : typeFromOtherOperand(taken, other, type));
  }
  Datum value = toBitsIfExpected(type, frame.values.back());
  yieldValue(type ? withTypeUnchecked(value, *commonType(type, value.type)) : value);
}

/// Fails if the item just evaluated within braces is a set or list that does not fit the type `part`. Unlike a number,
/// such an item is checked at once, and not only when it is stored.
void Machine::checkLastItemFits(Frame &frame, const Type &part) {
  if (isContainer(stripOption(&part)) && !convert(frame.values.back(), part))
    frame.values.back() = *convert(fail(), part);
}

void Machine::evaluateBraceList(Frame &frame, const ast::ListExpr &e) {
  if (frame.expectedType && e.items.empty()) // `{}` is the expected type's value nearest to zero.
    return yieldValue(Datum::filledWithKind(*frame.expectedType, Datum::Kind::Number));
  frame.expectedType = stripOption(frame.expectedType);
  if (isContainer(frame.expectedType))
    return evaluateSetLiteral(frame, e);
  size_t next = frame.values.size();
  if (next > 0 && frame.expectedType && next <= frame.expectedType->partCount())
    checkLastItemFits(frame, frame.expectedType->part(next - 1));
  if (next == e.items.size())
    return yieldValue(Datum::ofParts(frame.values));
  evaluate(*e.items[next],
           frame.expectedType && next < frame.expectedType->partCount() ? &frame.expectedType->part(next) : nullptr);
}

/// Evaluates a conversion: `int(x)`, `real(x)` or `bits[8](x)`. The conversion to bits wraps around.
void Machine::evaluateConversion(Frame &frame, const ast::CallExpr &e) {
  if (frame.values.empty())
    return evaluate(*e.arguments.front());
  Datum value = resolveLabel(frame.values.front(), e.range.Start);
  yieldValue(value.kind == Datum::Kind::Undefined ? Datum() : castUnchecked(value.number, *typeOf(e)));
}

/// Evaluates a call of a `def` macro, whose body is an expression over its parameters, earlier constants and other
/// macros.
void Machine::evaluateMacroCall(Frame &frame, const ast::MacroDefinition &definition, const ast::CallExpr &e) {
  if (frame.values.size() < e.arguments.size())
    return evaluate(*e.arguments[frame.values.size()], &intType());
  if (frame.values.size() > e.arguments.size())
    return yieldValue(Datum(frame.values.back()));
  frame.visibility = Frame::Visibility::File;
  for (auto [formal, value] : zip(definition.formals, frame.values))
    frame.locals.push_back({&formal, value, Variable::Lifetime::FspParameterOrIndex});
  evaluate(*definition.value);
}

} // namespace tenon::reference
