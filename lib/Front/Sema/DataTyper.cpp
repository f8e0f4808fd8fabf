//===- DataTyper.cpp - Expressions over data ------------------------------===//

#include "DataTyper.h"
#include "DataValues.h"

#include "DataPlaces.h"
#include "tenon/Support/NameSuggestion.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

using Kind = DataType::Kind;

static const DataType IntType{};
static DataType typeOf(Kind kind) {
  DataType type;
  type.kind = kind;
  return type;
}

/// A number may have this many digits.
static constexpr size_t MaxDigits = 100000;

//===----------------------------------------------------------------------===//
// Nodes
//===----------------------------------------------------------------------===//

DataExprRef DataTyper::constantInt(DynamicAPInt value, SMRange range) {
  auto e = std::make_shared<DataExpr>();
  e->range = range;
  e->constant.numerator = std::move(value);
  return e;
}

DataExprRef DataTyper::constantBool(bool value, SMRange range) {
  auto e = std::make_shared<DataExpr>();
  e->type = typeOf(Kind::Bool);
  e->range = range;
  e->constant.numerator = DynamicAPInt(value ? 1 : 0);
  return e;
}

DataExprRef DataTyper::variable(const VariableRef &variable, const DataType &declared, SMRange range) {
  auto e = std::make_shared<DataExpr>();
  e->op = DataOp::Variable;
  e->type = declared.valueType();
  e->range = range;
  e->variable = variable;
  return e;
}

DataExprRef DataTyper::element(const VariableRef &variable, const DataType &declared, DataExprRef index,
                               SMRange range) {
  auto e = std::make_shared<DataExpr>();
  e->op = DataOp::Element;
  e->type = declared.element().valueType();
  e->range = range;
  e->variable = variable;
  e->operands.push_back(std::move(index));
  return e;
}

DataExprRef DataTyper::make(DataOp op, const DataType &type, SMRange range, std::vector<DataExprRef> operands) {
  auto e = std::make_shared<DataExpr>();
  e->op = op;
  e->type = type;
  e->range = range;
  e->operands = std::move(operands);
  return e;
}

DataExprRef DataTyper::test(DataOp op, DataExprRef lhs, DataExprRef rhs) {
  return make(op, typeOf(Kind::Bool), {}, {std::move(lhs), std::move(rhs)});
}

DataExprRef DataTyper::retyped(const DataExprRef &e, const DataType &type) {
  auto copy = std::make_shared<DataExpr>(*e);
  copy->type = type.valueType();
  return copy;
}

DataExprRef DataTyper::placed(const DataExprRef &e, SMRange range) {
  auto copy = std::make_shared<DataExpr>(*e);
  copy->range = range;
  return copy;
}

static std::optional<DataOp> oppositeOf(DataOp op) {
  switch (op) {
  case DataOp::Equal:
    return DataOp::NotEqual;
  case DataOp::NotEqual:
    return DataOp::Equal;
  case DataOp::Less:
    return DataOp::GreaterEqual;
  case DataOp::GreaterEqual:
    return DataOp::Less;
  case DataOp::Greater:
    return DataOp::LessEqual;
  case DataOp::LessEqual:
    return DataOp::Greater;
  default:
    return std::nullopt;
  }
}

/// Of a condition; comparisons are turned around.
DataExprRef DataTyper::negation(const DataExprRef &e) {
  if (e->isConstant())
    return constantBool(e->constant.numerator == 0, e->range);
  if (e->op == DataOp::Not)
    return e->operands.front();
  if (std::optional<DataOp> opposite = oppositeOf(e->op))
    return make(*opposite, e->type, e->range, e->operands);
  return make(DataOp::Not, e->type, e->range, {e});
}

DataExprRef DataTyper::conditional(DataExprRef condition, DataExprRef whenTrue, DataExprRef whenFalse, SMRange range) {
  if (!condition || !whenTrue || !whenFalse || !unify(range, "? :", whenTrue, whenFalse))
    return nullptr;
  if (condition->isConstant())
    return condition->constant.numerator != 0 ? whenTrue : whenFalse;
  DataType type = whenTrue->type;
  DataExprRef result =
      make(DataOp::Conditional, type, range, {std::move(condition), std::move(whenTrue), std::move(whenFalse)});
  return type.isCompound() ? make(DataOp::Aggregate, type, range, scalarsOf(result)) : result;
}

//===----------------------------------------------------------------------===//
// Literals
//===----------------------------------------------------------------------===//

DynamicAPInt parseLiteral(StringRef spelling) {
  unsigned radix = 10;
  if (spelling.size() > 1 && spelling[0] == '0') {
    radix = spelling[1] == 'x' || spelling[1] == 'X' ? 16 : 8;
    spelling = spelling.drop_front(radix == 16 ? 2 : 1);
  }
  DynamicAPInt value(0);
  while (!spelling.empty()) {
    // As many digits at a time as a word holds.
    int64_t scale = 1, chunk = 0;
    size_t count = std::min<size_t>(spelling.size(), 15);
    for (char digit : spelling.take_front(count)) {
      scale *= radix;
      chunk = chunk * radix + hexDigitValue(digit);
    }
    value = value * scale + chunk;
    spelling = spelling.drop_front(count);
  }
  return value;
}

DataExprRef DataTyper::integer(const ast::IntegerExpr &e) {
  if (e.spelling.size() > MaxDigits)
    return reject(e.range, "this number has more than " + Twine(MaxDigits) + " digits");
  return constantInt(parseLiteral(e.spelling), e.range);
}

DataExprRef DataTyper::decimal(const ast::DecimalExpr &e) {
  if (e.spelling.size() > MaxDigits)
    return reject(e.range, "this number has more than " + Twine(MaxDigits) + " digits");
  auto [whole, digits] = e.spelling.split('.');
  DynamicAPInt scale(1);
  for (size_t i = 0; i < digits.size(); ++i)
    scale *= 10;
  auto value = std::make_shared<DataExpr>();
  value->type = typeOf(Kind::Real);
  value->range = e.range;
  std::string all = (whole + digits).str();
  StringRef significant = StringRef(all).ltrim('0');
  value->constant = Rational(significant.empty() ? DynamicAPInt(0) : parseLiteral(significant), scale);
  return value;
}

//===----------------------------------------------------------------------===//
// Conversions
//===----------------------------------------------------------------------===//

/// Numbers take the type that they are used with, also where a condition chooses between several.
bool DataTyper::isNumber(const DataExpr &e) {
  if (e.type.isArray() || e.type.kind != Kind::Int)
    return false;
  return e.isConstant() || (e.op == DataOp::Conditional && isNumber(e.operand(1)) && isNumber(e.operand(2)));
}

/// An int becomes a real, a number anything that it fits.
DataExprRef DataTyper::convert(DataExprRef e, const DataType &wantedType, const Twine &what, bool isNeeded) {
  if (!e)
    return nullptr;
  DataType wanted = wantedType.valueType();
  if (e->type == wanted)
    return e;
  bool sameShape = e->type.size == wanted.size;
  if (sameShape && e->op == DataOp::Conditional && isNumber(*e) && wanted.kind == Kind::Bits) {
    DataExprRef whenTrue = convert(e->operands[1], wanted, what), whenFalse = convert(e->operands[2], wanted, what);
    return whenTrue && whenFalse ? make(DataOp::Conditional, wanted, e->range, {e->operands[0], whenTrue, whenFalse})
                                 : nullptr;
  }
  if (sameShape && !wanted.isArray() && e->type.kind == Kind::Int && wanted.kind == Kind::Real) {
    if (!e->isConstant())
      return make(DataOp::IntToReal, wanted, e->range, {e});
    auto real = std::make_shared<DataExpr>(*e);
    real->type = wanted;
    return real;
  }
  if (sameShape && e->isConstant() && e->type.kind == Kind::Int && wanted.kind == Kind::Bits) {
    if (e->constant.numerator < 0 || e->constant.numerator >= powerOfTwo(wanted.width))
      return reject(e->range, "the value " + toString(e->constant, e->type) + " does not fit into " + toString(wanted) +
                                  (what.isTriviallyEmpty() ? "" : ", the type of " + what));
    auto bits = std::make_shared<DataExpr>(*e);
    bits->type = wanted;
    return bits;
  }
  Diagnostic &error =
      diagnostics.error(e->range, what + (isNeeded ? " has to be" : " is") + " of type " + toString(wantedType) +
                                      ", and this is of type " + toString(e->type));
  if (sameShape && wanted.kind == Kind::Bits && (e->type.kind == Kind::Int || e->type.kind == Kind::Bits))
    error.note("`" + toString(wanted) + "(…)` converts it, modulo 2**" + Twine(wanted.width));
  else if (sameShape && wanted.kind == Kind::Int && (e->type.kind == Kind::Bits || e->type.kind == Kind::Enum))
    error.note("`int(…)` converts it");
  else if (wanted.kind == Kind::Bool && e->type.kind != Kind::Bool && !e->type.isArray() && !e->type.named)
    error.note("a condition is a comparison or a bool: write `… != 0`");
  return nullptr;
}

DataExprRef DataTyper::typeAs(const ast::Expr &e, const DataType &wanted, const Twine &what) {
  return convert(type(e, &wanted), wanted, what);
}

DataExprRef DataTyper::condition(const ast::Expr &e, const Twine &what) {
  return convert(type(e), typeOf(Kind::Bool), what, /*isNeeded=*/true);
}

/// How many braces are open at the first value.
static size_t depthOf(const DataType &type) {
  if (type.isSet())
    return 1 + depthOf(*type.named->setOf);
  return type.isArray() ? 1 + depthOf(type.element()) : type.isCompound() ? 1 + depthOf(type.named->types.front()) : 0;
}

/// The same for the `{}` that a value of the type begins with.
static size_t depthOfEmptySet(const DataType &type) {
  return type.isSet()        ? depthOf(type)
         : type.isArray()    ? depthOfEmptySet(type.element())
         : type.isCompound() ? depthOfEmptySet(type.named->types.front())
                             : 0;
}

DataExprRef DataTyper::initializer(const ast::Expr &e, const DataType &wanted, StringRef name) {
  size_t depth = 0;
  const ast::Expr *first = &e;
  for (; isa<ast::ListExpr>(first) && !cast<ast::ListExpr>(first)->items.empty(); ++depth)
    first = cast<ast::ListExpr>(first)->items.front();
  if (isa<ast::ListExpr>(first))
    depth += depthOfEmptySet(wanted);
  if (wanted.isArray() && isa<ast::NameExpr, ast::PathExpr, ast::CallExpr>(first) && !lacksType(*first)) {
    DataExprRef value = names.withoutSteps([&] { return type(*first); });
    if (!value)
      return nullptr;
    depth += depthOf(value->type);
  }
  if (!wanted.isArray() || depth >= depthOf(wanted))
    return typeAs(e, wanted, "variable '" + name + "'");
  DataExprRef element = initializer(e, wanted.element(), name);
  if (!element)
    return nullptr;
  std::vector<DataExprRef> scalars;
  for (uint32_t i = 0; i < wanted.size; ++i)
    append_range(scalars, scalarsOf(element));
  return make(DataOp::Aggregate, wanted.valueType(), e.range, std::move(scalars));
}

bool DataTyper::checkInitial(const DataExprRef &value, const DataType &type, const ast::Declarator &item,
                             const Twine &otherwise) {
  for (auto [scalar, wanted] : zip(scalarsOf(value), type.scalars())) {
    const DynamicAPInt &number = scalar->constant.numerator;
    if (!scalar->isConstant())
      diagnostics.error(item.initial->range, "the initial value of '" + item.name.name + "' has to be a constant")
          .note(otherwise);
    else if (wanted.hasBounds() && (number < wanted.low || number > wanted.high))
      diagnostics.error(scalar->range,
                        "the initial value of '" + item.name.name + "' is outside of its range " + toString(wanted));
    else
      continue;
    return false;
  }
  return true;
}

DataExprRef DataTyper::index(const ast::Expr &e, const DataType &array, StringRef arrayName, const DataType *declared) {
  DataExprRef index = type(e, declared && lacksType(e) ? declared : nullptr);
  if (!index)
    return nullptr;
  if (!index->type.isArray() && index->type.kind == Kind::Bits)
    index = fold(make(DataOp::BitsToInt, IntType, index->range, {index}), index->range);
  if (!index->type.isArray() && index->type.kind == Kind::Enum)
    index = retyped(index, IntType);
  index = convert(index, IntType, "the index of an array", /*isNeeded=*/true);
  if (!index)
    return nullptr;
  // The array of a shared channel begins at 0 even if its indices do not, so a lower index is moved out of the array.
  int64_t lowest = declared ? static_cast<int64_t>(declared->low) : 0;
  DataExprRef position = index;
  if (lowest > 0 && !staysWithin(*index, *declared))
    position =
        choiceOf(compute(DataOp::Less, index, numberValue(lowest)), constantInt(DynamicAPInt(-1), index->range), index);
  if (!index->isConstant())
    return position;
  const DynamicAPInt &value = index->constant.numerator;
  if (value >= lowest && value < static_cast<int64_t>(array.size))
    return index;
  if (defersFailures) // It must not look like a constant, which everybody takes to be inside.
    return make(DataOp::Add, IntType, index->range, {position, constantInt(DynamicAPInt(0), index->range)});
  return reject(index->range, "there is no element " + toString(index->constant, IntType) + " in '" + arrayName +
                                  "', which has the elements " + Twine(lowest) + " to " + Twine(array.size - 1));
}

bool DataTyper::follow(DataTarget &place, ArrayRef<ast::PathStep> steps, StringRef name,
                       ArrayRef<DataType> indexTypes) {
  for (size_t i = 0; i < steps.size(); ++i)
    if (!descend(place, steps[i], name, i < indexTypes.size() ? &indexTypes[i] : nullptr))
      return false;
  return true;
}

bool DataTyper::descend(DataTarget &place, const ast::PathStep &step, StringRef name, const DataType *indexType) {
  const DataType &type = place.type;
  if (step.index && type.isArray()) {
    DataExprRef position = index(*step.index, type, name, indexType);
    if (position)
      place = elementOf(place, position);
    return position != nullptr;
  }
  if (step.index || type.isArray() || type.kind != Kind::Record || type.isSet()) {
    const char *start = place.range.Start.getPointer();
    StringRef written = StringRef(start, step.range.Start.getPointer() - start).rtrim(". ");
    diagnostics.error(step.range, "'" + written + "' is of type " + toString(type) +
                                      (type.isArray() ? ": an element is written `" + written.str() + "[i]`"
                                       : step.index   ? ", and has no elements"
                                                      : ", and has no members"));
    return false;
  }
  std::optional<uint32_t> member = type.named->find(step.name.name);
  if (member)
    place = memberOf(place, *member);
  else
    diagnostics.error(step.range, "'" + type.named->name + "' has no member '" + step.name.name + "'")
        .note("its members are " + join(type.named->members, ", "));
  return member.has_value();
}

std::optional<std::vector<DataExprRef>> DataTyper::valuesOf(const DataExpr &e, int64_t most) const {
  std::optional<Interval> all = bounds(e);
  if (e.isConstant() && e.type.kind != Kind::Real)
    all = {e.constant.numerator, e.constant.numerator};
  else if (e.type.kind == Kind::Enum)
    all = {e.type.low, e.type.high};
  else if (e.type.kind == Kind::Bool || (e.type.kind == Kind::Bits && e.type.width < 32))
    all = {DynamicAPInt(0), DynamicAPInt((int64_t(1) << std::max(e.type.width, 1U)) - 1)};
  if (!all || e.type.isArray() || all->high - all->low >= most)
    return std::nullopt;
  std::vector<DataExprRef> values;
  for (DynamicAPInt value = all->low; value <= all->high; ++value)
    values.push_back(retyped(constantInt(value, e.range), e.type));
  return values;
}

bool DataTyper::staysWithin(const DataExpr &e, const DataType &type) const {
  if (type.kind != Kind::Range)
    return true;
  std::optional<Interval> all = bounds(e);
  return all && all->low >= type.low && all->high <= type.high;
}

DataType DataTyper::rangeOf(const DataExpr &e, const std::optional<DataType> &others) const {
  std::optional<Interval> all = bounds(e);
  if (!all || (others && !others->hasBounds()))
    return IntType;
  DataType range = typeOf(Kind::Range);
  range.low = others ? std::min(others->low, all->low) : all->low;
  range.high = others ? std::max(others->high, all->high) : all->high;
  return range;
}

std::optional<DynamicAPInt> DataTyper::constant(const ast::Expr &e, const Twine &what) {
  DataExprRef value = convert(type(e), IntType, what, /*isNeeded=*/true);
  if (!value)
    return std::nullopt;
  if (!value->isConstant()) {
    diagnostics.error(e.range, what + " must be known when the model is compiled")
        .note("use numbers, constants and parameters");
    return std::nullopt;
  }
  return value->constant.numerator;
}

/// `int(e)`, `real(e)`, `bits[8](e)`.
DataExprRef DataTyper::conversion(const ast::CallExpr &e) {
  StringRef word = e.callee.name;
  if (e.arguments.size() != 1)
    return reject(e.callee.range, "the conversion '" + word + "' takes one value");
  DataType wanted = typeOf(word == "int" ? Kind::Int : word == "real" ? Kind::Real : Kind::Bits);
  if (wanted.kind == Kind::Bits) {
    std::optional<DynamicAPInt> width = e.width ? constant(*e.width, "the width of 'bits'") : std::nullopt;
    if (!width)
      return nullptr;
    if (*width < 1 || *width > 4096)
      return reject(e.width->range, "the width of 'bits' is a number from 1 to 4096");
    wanted.width = static_cast<unsigned>(int64fromDynamicAPInt(*width));
  }
  DataExprRef operand = type(*e.arguments.front());
  if (!operand)
    return nullptr;
  if (operand->type == wanted)
    return operand;
  bool isScalar = !operand->type.isArray();
  if (isScalar && operand->type.kind == Kind::Enum)
    operand = retyped(operand, IntType);
  Kind from = operand->type.kind;
  if (isScalar && from == Kind::Bits && wanted.kind != Kind::Bool) {
    operand = fold(make(DataOp::BitsToInt, IntType, e.range, {operand}), e.range);
    from = Kind::Int;
  }
  if (isScalar && from == Kind::Int && wanted.kind == Kind::Bits)
    return fold(make(DataOp::IntToBits, wanted, e.range, {operand}), e.range);
  if (isScalar && from == Kind::Int)
    return convert(operand, wanted, "the result");
  return reject(e.arguments.front()->range,
                "a value of type " + toString(operand->type) + " cannot be converted to " + toString(wanted));
}

//===----------------------------------------------------------------------===//
// Operands
//===----------------------------------------------------------------------===//

DataExprRef DataTyper::member(StringRef name, SMRange range, const DataType *expected) {
  if (!expected || expected->kind != Kind::Enum || expected->isArray())
    return reject(range, "a label is data only where a member of a set is expected");
  const NamedType &set = *expected->named;
  if (std::optional<uint32_t> number = set.find(name))
    return retyped(constantInt(DynamicAPInt(*number), range), *expected);
  diagnostics
      .wrongName(range, "'" + name + "' is no member of '" + set.name + "'",
                 nearestName(diagnostics, name, set.members))
      .note("its members are " + join(set.members, ", "));
  return nullptr;
}

DataExprRef DataTyper::list(const ast::ListExpr &e, const DataType *expected) {
  if (expected && expected->isSet())
    return setLiteral(e, *expected);
  if (!expected || (!expected->isArray() && !expected->isCompound()))
    return reject(e.range, "values in braces are a record or an array, and " +
                               (expected ? "a value of type " + toString(*expected) : "none") + " is expected here");
  bool isArray = expected->isArray();
  size_t count = isArray ? expected->size : expected->named->members.size();
  if (!isArray && e.items.size() < count)
    return reject(e.range, "the member '" + expected->named->members[e.items.size()] + "' of '" + toString(*expected) +
                               "' is missing");
  if (e.items.size() != count)
    return reject(e.range, "'" + toString(*expected) + "' has " + Twine(count) + (isArray ? " elements" : " members") +
                               ", and this has " + Twine(e.items.size()));
  std::vector<DataExprRef> scalars;
  for (auto [i, item] : enumerate(e.items)) {
    DataExprRef value = isArray
                            ? typeAs(*item, expected->element(), "an element")
                            : typeAs(*item, expected->named->types[i], "member '" + expected->named->members[i] + "'");
    if (!value)
      return nullptr;
    append_range(scalars, scalarsOf(value));
  }
  return make(DataOp::Aggregate, expected->valueType(), e.range, std::move(scalars));
}

bool DataTyper::lacksType(const ast::Expr &e) {
  if (const auto *paren = dyn_cast<ast::ParenExpr>(&e))
    return lacksType(*paren->inner);
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e))
    return lacksType(*choice->whenTrue) && lacksType(*choice->whenFalse);
  if (const auto *name = dyn_cast<ast::NameExpr>(&e)) {
    const IndexValue *value = findQuantified(name->name);
    return value ? !value->constant : name->name != "true" && name->name != "false" && names.member(name->name);
  }
  return isa<ast::ListExpr, ast::LabelConstantExpr>(e);
}

/// Each of two that belong together is expected to have the type of the other. If something `chooses`, only one of them
/// is evaluated.
std::pair<DataExprRef, DataExprRef> DataTyper::typeBoth(const ast::Expr &first, const ast::Expr &second,
                                                        const DataType *expected, DataExprRef *chooses) {
  auto typed = [&](const ast::Expr &e, const DataType *wanted) {
    // An arm that a constant rules out cannot fail.
    SaveAndRestore deferred(defersFailures,
                            defersFailures || (chooses && *chooses && isSurely(&e != &first, *chooses)));
    return chooses ? names.onlyIf(*chooses, &e == &first, [&] { return type(e, wanted); }) : type(e, wanted);
  };
  auto isShared = [&](const ast::Expr &e) {
    return isa<ast::NameExpr>(e) && names.isShared(cast<ast::NameExpr>(e).name);
  };
  bool isReversed = !expected && lacksType(first) && (!lacksType(second) || (isShared(second) && !isShared(first)));
  const ast::Expr &later = isReversed ? first : second;
  // A list or a shared variable can take steps, which come before those of the operand that gives it its type.
  if (isReversed && (isShared(first) || !isa<ast::NameExpr, ast::LabelConstantExpr>(first)))
    if (DataExprRef model = names.withoutSteps([&] { return type(second); })) {
      DataExprRef left = typed(first, &model->type);
      return {left, typed(second, nullptr)};
    }
  DataExprRef one = typed(isReversed ? second : first, expected);
  DataExprRef other = one ? typed(later, &one->type) : lacksType(later) ? nullptr : type(later);
  return isReversed ? std::pair(other, one) : std::pair(one, other);
}

DataExprRef DataTyper::type(const ast::Expr &expr, const DataType *expected) {
  switch (expr.kind()) {
  case ast::Expr::Kind::Integer:
    return integer(cast<ast::IntegerExpr>(expr));
  case ast::Expr::Kind::Decimal:
    return decimal(cast<ast::DecimalExpr>(expr));
  case ast::Expr::Kind::Paren:
    return type(*cast<ast::ParenExpr>(expr).inner, expected);
  case ast::Expr::Kind::Name:
    return named(cast<ast::NameExpr>(expr), expected);
  case ast::Expr::Kind::Path:
    if (const IndexValue *value = findQuantified(cast<ast::PathExpr>(expr).root.name);
        value && value->constant && (value->constant->type.isArray() || value->constant->type.isCompound()))
      return partOf(value->constant, cast<ast::PathExpr>(expr));
    return names.path(cast<ast::PathExpr>(expr), *this);
  case ast::Expr::Kind::Call: {
    const auto &call = cast<ast::CallExpr>(expr);
    StringRef word = call.callee.name;
    bool converts = word == "int" || word == "real" || call.width;
    return converts ? conversion(call) : names.call(call, *this);
  }
  case ast::Expr::Kind::Unary:
    return unary(cast<ast::UnaryExpr>(expr));
  case ast::Expr::Kind::Binary: {
    const auto &e = cast<ast::BinaryExpr>(expr);
    if (e.op == ast::BinaryOperator::And || e.op == ast::BinaryOperator::Or)
      return junction(e);
    if (e.op == ast::BinaryOperator::In)
      return membership(e);
    auto [lhs, rhs] = typeBoth(*e.lhs, *e.rhs, expected && expected->isSet() ? expected : nullptr);
    DataExprRef value = lhs && rhs ? binary(e.op, e.opRange, lhs, rhs) : nullptr;
    if (value && (value->op == DataOp::Divide || value->op == DataOp::Remainder))
      names.computed(value);
    return value;
  }
  case ast::Expr::Kind::Conditional:
    return choice(cast<ast::ConditionalExpr>(expr), expected);
  case ast::Expr::Kind::Quantifier:
    return quantifier(cast<ast::QuantifierExpr>(expr), cast<ast::QuantifierExpr>(expr).indices);
  case ast::Expr::Kind::List:
    return list(cast<ast::ListExpr>(expr), expected);
  case ast::Expr::Kind::LabelConstant: {
    ArrayRef<ast::LabelPart> parts = cast<ast::LabelConstantExpr>(expr).label->parts;
    return member(parts.front().name, expr.range, parts.size() == 1 ? expected : nullptr);
  }
  case ast::Expr::Kind::SetSize:
    if (const ast::LabelSet &set = *cast<ast::SetSizeExpr>(expr).set; set.kind == ast::LabelSet::Kind::Named)
      return names.sizeOf(cast<ast::SetSizeExpr>(expr));
    [[fallthrough]];
  case ast::Expr::Kind::SetElement:
    return reject(expr.range, "labels and sets are not data: they can stand in indices and guards only");
  }
  llvm_unreachable("all kinds of expression are covered");
}

DataExprRef DataTyper::named(const ast::NameExpr &e, const DataType *expected) {
  if (const IndexValue *value = findQuantified(e.name)) {
    if (!value->constant)
      return member(value->label, e.range, expected);
    auto placed = std::make_shared<DataExpr>(*value->constant);
    placed->range = e.range;
    return placed;
  }
  if (std::optional<StringRef> label = expected && expected->kind == Kind::Enum ? names.member(e.name) : std::nullopt;
      label && (expected->named->find(*label) || *label != e.name || !names.isShared(e.name)))
    return member(*label, e.range, expected);
  if (e.name == "true" || e.name == "false")
    return constantBool(e.name == "true", e.range);
  return names.name({e.name, e.range});
}

/// Within a quantifier, an operand that a constant rules out is not read, so `i == N-1 || a[i] < a[i+1]` is legal.
DataExprRef DataTyper::junction(const ast::BinaryExpr &e) {
  bool goesOnIf = e.op == ast::BinaryOperator::And;
  DataExprRef lhs = type(*e.lhs);
  bool isCondition = lhs && lhs->type == typeOf(Kind::Bool);
  if (isCondition && !quantified.empty() && lhs->isConstant() && (lhs->constant.numerator != 0) != goesOnIf)
    return constantBool(!goesOnIf, e.range);
  // Elsewhere such an operand must have a type, but cannot fail.
  SaveAndRestore deferred(defersFailures, defersFailures || (isCondition && isSurely(!goesOnIf, lhs)));
  DataExprRef rhs = isCondition         ? names.onlyIf(lhs, goesOnIf, [&] { return type(*e.rhs); })
                    : lhs               ? type(*e.rhs, &lhs->type)
                    : lacksType(*e.rhs) ? nullptr
                                        : type(*e.rhs);
  return lhs && rhs ? binary(e.op, e.opRange, lhs, rhs) : nullptr;
}

DataExprRef DataTyper::choice(const ast::ConditionalExpr &e, const DataType *expected) {
  DataExprRef chooses = condition(*e.condition, "what stands before '?'");
  if (chooses && !quantified.empty() && chooses->isConstant()) {
    const ast::Expr &chosen = chooses->constant.numerator != 0 ? *e.whenTrue : *e.whenFalse;
    if (expected || !lacksType(chosen)) {
      DataExprRef value = type(chosen, expected);
      if (!value || value->type.isArray() || value->type.kind != Kind::Int)
        return value;
      // The other arm need not make sense for this value of the index. If it does, it can widen an integer.
      size_t mark = diagnostics.all().size();
      SaveAndRestore deferred(defersFailures, true);
      DataExprRef other = names.withoutSteps([&] { return type(&chosen == e.whenTrue ? *e.whenFalse : *e.whenTrue); });
      diagnostics.takeSince(mark);
      bool isWider = other && !other->type.isArray() &&
                     (other->type.kind == Kind::Real || (other->type.kind == Kind::Bits && value->isConstant()));
      return isWider ? convert(value, other->type, "this side of ':'", /*isNeeded=*/true) : value;
    }
  }
  auto [whenTrue, whenFalse] = typeBoth(*e.whenTrue, *e.whenFalse, expected, chooses ? &chooses : nullptr);
  return conditional(chooses, whenTrue, whenFalse, e.range);
}

DataExprRef DataTyper::unary(const ast::UnaryExpr &e) {
  DataExprRef operand = e.op == ast::UnaryOperator::Size ? sizeOfSet(e) : type(*e.operand);
  if (!operand)
    return nullptr;
  SMRange sign(e.range.Start, SMLoc::getFromPointer(e.range.Start.getPointer() + 1));
  Kind kind = operand->type.kind;
  bool isArray = operand->type.isArray();
  switch (e.op) {
  case ast::UnaryOperator::Plus:
  case ast::UnaryOperator::Minus:
    if (isArray || kind == Kind::Bool || operand->type.named)
      return reject(sign, Twine("'") + (e.op == ast::UnaryOperator::Plus ? "+" : "-") +
                              "' needs a number, and this is of type " + toString(operand->type));
    if (e.op == ast::UnaryOperator::Plus)
      return operand;
    return fold(make(DataOp::Negate, operand->type, e.range, {operand}), sign);
  case ast::UnaryOperator::Not: {
    if (isArray || kind != Kind::Bool) {
      diagnostics.error(sign, "'!' needs a condition, and this is of type " + toString(operand->type))
          .note("write `… == 0`");
      return nullptr;
    }
    auto negated = std::make_shared<DataExpr>(*negation(operand));
    negated->range = e.range;
    return negated;
  }
  case ast::UnaryOperator::Size:
    return operand;
  case ast::UnaryOperator::Complement:
    if (isArray || kind != Kind::Bits)
      return reject(sign, "'~' needs bits, and this is of type " + toString(operand->type));
    return fold(make(DataOp::Complement, operand->type, e.range, {operand}), sign);
  }
  llvm_unreachable("all operators are covered");
}

//===----------------------------------------------------------------------===//
// Expressions over data: operators
//===----------------------------------------------------------------------===//

static DataType boolType() {
  DataType type;
  type.kind = Kind::Bool;
  return type;
}

/// Powers of constants may have this many bits.
static constexpr unsigned MaxPowerBits = 1 << 18;
/// A power of a bounded variable is written out as a product of so many factors at most.
static constexpr int64_t MaxFactors = 64;

static StringRef spellingOf(DataOp op) {
  switch (op) {
  case DataOp::Or:
    return "||";
  case DataOp::And:
    return "&&";
  case DataOp::BitOr:
    return "|";
  case DataOp::BitXor:
    return "^";
  case DataOp::BitAnd:
    return "&";
  case DataOp::Equal:
    return "==";
  case DataOp::NotEqual:
    return "!=";
  case DataOp::Less:
    return "<";
  case DataOp::LessEqual:
    return "<=";
  case DataOp::Greater:
    return ">";
  case DataOp::GreaterEqual:
    return ">=";
  case DataOp::ShiftLeft:
    return "<<";
  case DataOp::ShiftRight:
    return ">>";
  case DataOp::Add:
    return "+";
  case DataOp::Subtract:
    return "-";
  case DataOp::Multiply:
    return "*";
  case DataOp::Divide:
    return "/";
  case DataOp::Remainder:
    return "%";
  default:
    return "";
  }
}

static SMRange spanOf(const DataExpr &lhs, const DataExpr &rhs) {
  return {lhs.range.Start, rhs.range.End};
}

DataExprRef DataTyper::binary(ast::BinaryOperator op, SMRange opRange, DataExprRef lhs, DataExprRef rhs) {
  using Ast = ast::BinaryOperator;
  if ((lhs->type.isSet() || rhs->type.isSet()) && op != Ast::Equal && op != Ast::NotEqual)
    return setOperation(op, opRange, lhs, rhs);
  if (const DataType &type = lhs->type.named ? lhs->type : rhs->type;
      type.named && op != Ast::Equal && op != Ast::NotEqual)
    return reject(opRange, "values of type " + toString(type) + " can only be compared, with `==` and `!=`");
  switch (op) {
  case Ast::Or:
    return logical(DataOp::Or, opRange, lhs, rhs);
  case Ast::And:
    return logical(DataOp::And, opRange, lhs, rhs);
  case Ast::BitOr:
    return bitOperation(DataOp::BitOr, opRange, lhs, rhs);
  case Ast::BitXor:
    return bitOperation(DataOp::BitXor, opRange, lhs, rhs);
  case Ast::BitAnd:
    return bitOperation(DataOp::BitAnd, opRange, lhs, rhs);
  case Ast::Equal:
    return comparison(DataOp::Equal, opRange, lhs, rhs);
  case Ast::NotEqual:
    return comparison(DataOp::NotEqual, opRange, lhs, rhs);
  case Ast::Less:
    return comparison(DataOp::Less, opRange, lhs, rhs);
  case Ast::LessEqual:
    return comparison(DataOp::LessEqual, opRange, lhs, rhs);
  case Ast::Greater:
    return comparison(DataOp::Greater, opRange, lhs, rhs);
  case Ast::GreaterEqual:
    return comparison(DataOp::GreaterEqual, opRange, lhs, rhs);
  case Ast::ShiftLeft:
    return shift(DataOp::ShiftLeft, opRange, lhs, rhs);
  case Ast::ShiftRight:
    return shift(DataOp::ShiftRight, opRange, lhs, rhs);
  case Ast::Add:
    return arithmetic(DataOp::Add, opRange, lhs, rhs);
  case Ast::Subtract:
    return arithmetic(DataOp::Subtract, opRange, lhs, rhs);
  case Ast::Multiply:
    return arithmetic(DataOp::Multiply, opRange, lhs, rhs);
  case Ast::Divide:
    return arithmetic(DataOp::Divide, opRange, lhs, rhs);
  case Ast::Remainder:
    return arithmetic(DataOp::Remainder, opRange, lhs, rhs);
  case Ast::Power:
    return power(opRange, lhs, rhs);
  case Ast::In: // membership() types the operands itself.
    break;
  }
  llvm_unreachable("all operators are covered");
}

/// Gives both operands one type; the caret of a mismatch is under the operator.
bool DataTyper::unify(SMRange opRange, StringRef spelling, DataExprRef &lhs, DataExprRef &rhs) {
  if (lhs->type == rhs->type)
    return true;
  auto adapts = [](const DataExpr &from, const DataType &to) {
    if (from.type.isArray() || to.isArray() || from.type.kind != Kind::Int)
      return false;
    return to.kind == Kind::Real || (to.kind == Kind::Bits && isNumber(from));
  };
  if (adapts(*lhs, rhs->type)) {
    lhs = convert(lhs, rhs->type, "");
    return lhs != nullptr;
  }
  if (adapts(*rhs, lhs->type)) {
    rhs = convert(rhs, lhs->type, "");
    return rhs != nullptr;
  }
  Diagnostic &error = diagnostics.error(opRange, "'" + spelling + "' cannot be applied to the types " +
                                                     toString(lhs->type) + " and " + toString(rhs->type));
  Kind left = lhs->type.kind, right = rhs->type.kind;
  if (lhs->type.isArray() || rhs->type.isArray())
    return false;
  if ((left == Kind::Bits && right == Kind::Int) || (left == Kind::Int && right == Kind::Bits))
    error.note("`int(…)` and `" + toString(left == Kind::Bits ? lhs->type : rhs->type) + "(…)` convert");
  else if (left == Kind::Bits && right == Kind::Bits)
    error.note("`" + toString(lhs->type) + "(…)` converts the other");
  return false;
}

DataExprRef DataTyper::logical(DataOp op, SMRange opRange, DataExprRef lhs, DataExprRef rhs) {
  for (const DataExprRef &operand : {lhs, rhs}) {
    if (!operand->type.isArray() && operand->type.kind == Kind::Bool)
      continue;
    diagnostics
        .error(operand->range,
               "'" + spellingOf(op) + "' needs conditions, and this is of type " + toString(operand->type))
        .note("write `… != 0`");
    return nullptr;
  }
  return fold(make(op, boolType(), spanOf(*lhs, *rhs), {lhs, rhs}), opRange);
}

DataExprRef DataTyper::comparison(DataOp op, SMRange opRange, DataExprRef lhs, DataExprRef rhs) {
  if (!unify(opRange, spellingOf(op), lhs, rhs))
    return nullptr;
  bool isOrder = op != DataOp::Equal && op != DataOp::NotEqual;
  if (isOrder && (lhs->type.isArray() || lhs->type.kind == Kind::Bool))
    return reject(opRange, "'" + spellingOf(op) + "' compares numbers, and these are of type " + toString(lhs->type));
  if (lhs->op == DataOp::Aggregate || rhs->op == DataOp::Aggregate) {
    std::vector<DataExprRef> parts;
    for (auto [left, right] : zip(scalarsOf(lhs), scalarsOf(rhs)))
      parts.push_back(compute(op, left, right));
    for (size_t i = 0; i + 1 < parts.size(); i += 2) // The tree is balanced.
      parts.push_back(compute(op == DataOp::Equal ? DataOp::BitAnd : DataOp::BitOr, parts[i], parts[i + 1]));
    return placed(parts.back(), spanOf(*lhs, *rhs));
  }
  return fold(make(op, boolType(), spanOf(*lhs, *rhs), {lhs, rhs}), opRange);
}

DataExprRef DataTyper::bitOperation(DataOp op, SMRange opRange, DataExprRef lhs, DataExprRef rhs) {
  if (!unify(opRange, spellingOf(op), lhs, rhs))
    return nullptr;
  Kind kind = lhs->type.kind;
  bool isConstant = lhs->isConstant() && rhs->isConstant() && kind == Kind::Int;
  if (lhs->type.isArray() || (kind != Kind::Bits && kind != Kind::Bool && !isConstant)) {
    Diagnostic &error = diagnostics.error(
        opRange, "'" + spellingOf(op) + "' needs bits or bools, and these are of type " + toString(lhs->type));
    if (kind == Kind::Int)
      error.note("declare the variables as `bits[N]`" + Twine(op == DataOp::BitAnd  ? "; conditions are joined by `&&`"
                                                              : op == DataOp::BitOr ? "; conditions are joined by `||`"
                                                                                    : "; a power is written `**`"));
    return nullptr;
  }
  return fold(make(op, lhs->type, spanOf(*lhs, *rhs), {lhs, rhs}), opRange);
}

DataExprRef DataTyper::shift(DataOp op, SMRange opRange, DataExprRef lhs, DataExprRef rhs) {
  SMRange range = spanOf(*lhs, *rhs);
  if (!lhs->type.isArray() && lhs->type.kind == Kind::Int) {
    bool known = rhs->isConstant() && rhs->type.kind == Kind::Int && rhs->constant.numerator >= 0 &&
                 rhs->constant.numerator <= static_cast<int64_t>(MaxPowerBits);
    bool isLeft = op == DataOp::ShiftLeft;
    if (!known || (!isLeft && !lhs->isConstant())) {
      diagnostics
          .error(opRange, isLeft ? "an int can be shifted by a constant only (from 0 to " + Twine(MaxPowerBits) + ")"
                                 : Twine("'>>' needs bits, and this is an int"))
          .note(isLeft ? "with `bits[N]` the distance may vary"
                       : "divide by a power of two, or declare it as `bits[N]`");
      return nullptr;
    }
    DynamicAPInt scale = powerOfTwo(static_cast<unsigned>(int64fromDynamicAPInt(rhs->constant.numerator)));
    if (isLeft)
      return arithmetic(DataOp::Multiply, opRange, lhs, constantInt(scale, rhs->range));
    return constantInt(floorDiv(lhs->constant.numerator, scale), range);
  }
  if (lhs->type.isArray() || lhs->type.kind != Kind::Bits)
    return reject(opRange, "'" + spellingOf(op) + "' needs bits, and this is of type " + toString(lhs->type));
  if (!unify(opRange, spellingOf(op), lhs, rhs))
    return nullptr;
  return fold(make(op, lhs->type, range, {lhs, rhs}), opRange);
}

DataExprRef DataTyper::power(SMRange opRange, DataExprRef lhs, DataExprRef rhs) {
  SMRange range = spanOf(*lhs, *rhs);
  if (lhs->type.isArray() || lhs->type.kind == Kind::Bool || rhs->type.isArray() || rhs->type.kind != Kind::Int)
    return reject(opRange, "'**' needs a number and an int, and these are of type " + toString(lhs->type) + " and " +
                               toString(rhs->type));
  if (!rhs->isConstant()) {
    diagnostics.error(opRange, "the solver cannot decide powers with an exponent that varies")
        .note("the exponent has to be a constant");
    return nullptr;
  }
  const DynamicAPInt &exponent = rhs->constant.numerator;
  if (exponent < 0)
    return reject(rhs->range, "the exponent is negative: " + toString(rhs->constant, rhs->type));
  bool isTrivial = lhs->isConstant() && lhs->constant.numerator >= -1 && lhs->constant.numerator <= 1 &&
                   lhs->constant.denominator == 1;
  int64_t most = lhs->isConstant() ? MaxPowerBits : MaxFactors;
  if (exponent > most && !isTrivial)
    return reject(rhs->range, "this exponent is too large: the largest here is " + Twine(most));
  int64_t count = exponent > most ? (exponent % 2 == 0 ? 2 : 1) : int64fromDynamicAPInt(exponent);
  DataExprRef one = convert(constantInt(DynamicAPInt(1), range), lhs->type, "");
  if (lhs->isConstant()) {
    // By squaring, within the limit.
    DataExprRef result = one, square = lhs;
    for (; count != 0; count /= 2) {
      if (count % 2 != 0)
        result = arithmetic(DataOp::Multiply, opRange, result, square);
      if (count > 1)
        square = arithmetic(DataOp::Multiply, opRange, square, square);
      if (!result || !square)
        return nullptr;
    }
    auto placed = std::make_shared<DataExpr>(*result);
    placed->range = range;
    return placed;
  }
  // The base is evaluated even where its value does not matter.
  DataExprRef result =
      count == 0 ? make(DataOp::Conditional, one->type, range, {test(DataOp::Equal, lhs, lhs), one, one}) : lhs;
  for (int64_t i = 1; i < count && result; ++i)
    result = arithmetic(DataOp::Multiply, opRange, result, lhs);
  return result;
}

//===----------------------------------------------------------------------===//
// Arithmetic
//===----------------------------------------------------------------------===//

DataExprRef DataTyper::arithmetic(DataOp op, SMRange opRange, DataExprRef lhs, DataExprRef rhs) {
  if (!unify(opRange, spellingOf(op), lhs, rhs))
    return nullptr;
  if (lhs->type.isArray() || lhs->type.kind == Kind::Bool)
    return reject(opRange, "'" + spellingOf(op) + "' needs numbers, and these are of type " + toString(lhs->type));
  if (op == DataOp::Remainder && lhs->type.kind == Kind::Real)
    return reject(opRange, "'%' needs ints or bits, and these are reals");
  bool divides = op == DataOp::Divide || op == DataOp::Remainder;
  if (divides && rhs->isConstant() && rhs->constant.numerator == 0)
    return defersFailures ? make(op, lhs->type, spanOf(*lhs, *rhs), {lhs, rhs})
                          : reject(rhs->range, "division by zero");
  if (!checkDecidable(op, opRange, *lhs, *rhs))
    return nullptr;
  return fold(make(op, lhs->type, spanOf(*lhs, *rhs), {lhs, rhs}), opRange);
}

/// Products and divisions of unbounded variables are beyond the solvers; sums are not, nor is anything finite.
bool DataTyper::checkDecidable(DataOp op, SMRange opRange, const DataExpr &lhs, const DataExpr &rhs) {
  if (lhs.type.kind == Kind::Bits || op == DataOp::Add || op == DataOp::Subtract || rhs.isConstant())
    return true;
  bool divides = op != DataOp::Multiply;
  if (!divides && lhs.isConstant())
    return true;
  if (isBounded(lhs) && isBounded(rhs))
    return true;
  StringRef what = !divides         ? "products of unbounded variables"
                   : isBounded(rhs) ? "divisions of an unbounded value by a variable"
                                    : "divisions by an unbounded variable";
  diagnostics.error(opRange, "the solver cannot decide " + what)
      .note(Twine(divides ? "the divisor has to be a constant" : "one of the factors has to be a constant") +
            (lhs.type.kind == Kind::Real ? Twine() : ", or both operands be computed from `bits[N]` or ranges"));
  return false;
}

std::optional<DataTyper::Interval> DataTyper::bounds(const DataExpr &e) const {
  if (e.type.kind != Kind::Int || e.type.isArray())
    return std::nullopt;
  auto both = [&](auto &&combine) -> std::optional<Interval> {
    std::optional<Interval> a = bounds(e.operand(0)), b = bounds(e.operand(1));
    return a && b ? std::optional<Interval>(combine(*a, *b)) : std::nullopt;
  };
  auto largest = [](const Interval &i) { return abs(i.low) < abs(i.high) ? abs(i.high) : abs(i.low); };
  switch (e.op) {
  case DataOp::Constant:
    return Interval{e.constant.numerator, e.constant.numerator};
  case DataOp::Variable:
  case DataOp::Element: {
    const DataType &type = names.declaredType(e.variable);
    if (!type.hasBounds())
      return std::nullopt;
    return Interval{type.low, type.high};
  }
  case DataOp::BitsToInt:
    return Interval{DynamicAPInt(0), powerOfTwo(e.operand(0).type.width) - 1};
  case DataOp::Negate: {
    std::optional<Interval> a = bounds(e.operand(0));
    return a ? std::optional<Interval>(Interval{-a->high, -a->low}) : std::nullopt;
  }
  case DataOp::Add:
    return both([](const Interval &a, const Interval &b) { return Interval{a.low + b.low, a.high + b.high}; });
  case DataOp::Subtract:
    return both([](const Interval &a, const Interval &b) { return Interval{a.low - b.high, a.high - b.low}; });
  case DataOp::Multiply:
    return both([&](const Interval &a, const Interval &b) {
      auto [least, most] = std::minmax({a.low * b.low, a.low * b.high, a.high * b.low, a.high * b.high});
      return Interval{least, most};
    });
  case DataOp::Divide: {
    std::optional<Interval> a = bounds(e.operand(0));
    if (const DynamicAPInt &by = e.operand(1).constant.numerator; a && e.operand(1).isConstant() && by > 0)
      return Interval{a->low / by, a->high / by};
    return a ? std::optional<Interval>(Interval{-largest(*a), largest(*a)}) : std::nullopt;
  }
  case DataOp::Remainder: {
    // Bounded by the divisor as well as by the dividend.
    std::optional<Interval> a = bounds(e.operand(0)), b = bounds(e.operand(1));
    if (!a && !b)
      return std::nullopt;
    DynamicAPInt most = b ? largest(*b) - 1 : largest(*a);
    most = std::max(most, DynamicAPInt(0)); // A divisor that is always zero leaves no value.
    return Interval{a && a->low >= 0 ? DynamicAPInt(0) : -most, a ? std::min(most, largest(*a)) : most};
  }
  case DataOp::Conditional: {
    std::optional<Interval> a = bounds(e.operand(1)), b = e.operands[1] == e.operands[2] ? a : bounds(e.operand(2));
    if (!a || !b)
      return std::nullopt;
    return Interval{a->low < b->low ? a->low : b->low, a->high < b->high ? b->high : a->high};
  }
  default:
    return std::nullopt;
  }
}

//===----------------------------------------------------------------------===//
// Constants
//===----------------------------------------------------------------------===//

static Rational valueOf(DataOp op, const Sort &sort, const Rational &a, const Rational &b) {
  switch (op) {
  case DataOp::Subtract:
    return valueOf(DataOp::Add, sort, a, -b);
  case DataOp::NotEqual:
    return DynamicAPInt(a != b);
  case DataOp::Greater:
    return valueOf(DataOp::Less, sort, b, a);
  case DataOp::GreaterEqual:
    return valueOf(DataOp::LessEqual, sort, b, a);
  default:
    return applyScalar(*termOpOf(op), sort, {&a, &b});
  }
}

/// The value of an operator whose operands are constants; otherwise the expression itself.
DataExprRef DataTyper::fold(DataExprRef e, SMRange opRange) {
  if (!all_of(e->operands, std::mem_fn(&DataExpr::isConstant)))
    return e;
  const Rational &a = e->operands.front()->constant, &b = e->operands.back()->constant;
  if (is_contained({DataOp::BitOr, DataOp::BitXor, DataOp::BitAnd}, e->op) && (a.numerator < 0 || b.numerator < 0))
    return reject(opRange, "bit operations on constants need numbers that are not negative");
  auto constant = std::make_shared<DataExpr>();
  constant->type = e->type;
  constant->range = e->range;
  constant->constant = valueOf(e->op, sortOf(e->type), a, b);
  return constant;
}

} // namespace tenon
