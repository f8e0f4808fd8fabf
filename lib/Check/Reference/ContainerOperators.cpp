//===- ContainerOperators.cpp - Computing with lists, options and unions --===//
//
// The rules that this file implements are in docs/data.md.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

#include <numeric>

using namespace llvm;

namespace tenon::reference {

/// Unwraps an option, and returns any other value unchanged. Unwrapping `none` makes the step fail.
Datum Machine::unwrapOption(const Datum &value) {
  return isNone(value) ? *convert(fail(), value.type->part(1)) : payloadOf(value);
}

/// Whether the expression being evaluated is used where an option is allowed, as in `x == none`. Elsewhere, an option
/// is unwrapped implicitly.
bool Machine::contextAcceptsOption() const {
  const Frame &own = thread.frames.back();
  if (!own.as<ast::Expr>() || thread.frames.size() == baseDepth + 1 ||
      (own.expectedType && isOption(&own.expectedType->innermostElement())))
    return true;
  const Frame &user = thread.frames.end()[-2];
  const auto *e = user.as<ast::Expr>();
  if (const auto *both = dyn_cast_or_null<ast::BinaryExpr>(e))
    return both->compares();
  if (const auto *test = dyn_cast_or_null<ast::ContainerExpr>(e))
    return test->form == ast::ContainerExpr::Form::Is;
  if (const auto *call = dyn_cast_or_null<ast::CallExpr>(e))
    return file().isOldCall(*e) || (call->label && resolveBuiltin(*call->label) == Builtin::MinOrMax);
  if (const auto *all = dyn_cast_or_null<ast::QuantifierExpr>(e))
    return all->word >= ast::QuantifierExpr::Word::Min &&
           user.values.size() > operandsOf(all->indices[user.phase]).size();
  return e ? isa<ast::ConditionalExpr>(e) && !user.values.empty() : user.asStatement<ast::AtomicStatement>() != nullptr;
}

Datum Machine::makeUnsizedContainer(Type::Shape shape, const Type &element, std::vector<Datum> members) const {
  if (shape == Type::Shape::SortedSet)
    sortAsSet(members);
  return {Datum::Kind::Parts, &file().sequenceType(shape, element, 0), {}, {}, std::move(members)};
}

static Type::Shape shapeOfResult(const Type &container) {
  return container.setElementType ? Type::Shape::SortedSet : container.shape;
}

/// Applies a binary operator to lists or sets. `l + m` concatenates two lists, and `l <= m` tests for a prefix.
Datum Machine::applyToContainers(ast::BinaryOperator op, const Datum &left, const Datum &right) const {
  using Op = ast::BinaryOperator;
  if (left.containsKind(Datum::Kind::Undefined) || right.containsKind(Datum::Kind::Undefined))
    return {};
  if (op == Op::Greater || op == Op::GreaterEqual)
    return applyToContainers(op == Op::Greater ? Op::Less : Op::LessEqual, right, left);
  std::vector<Datum> own = membersIn(left), others = membersIn(right);
  auto isInOther = [&](const Datum &member) { return any_of(others, std::bind_front(areEqual, member)); };
  if (op == Op::Less || op == Op::LessEqual)
    return Datum::ofBool(own.size() + (op == Op::Less) <= others.size() &&
                         (left.type->shape == Type::Shape::List
                              ? std::equal(own.begin(), own.end(), others.begin(), areEqual)
                              : all_of(own, isInOther)));
  if (op != Op::Add)
    llvm::erase_if(own, [&](const Datum &member) { return isInOther(member) == (op != Op::BitAnd); });
  if (op == Op::Add || op == Op::BitOr)
    append_range(own, others);
  const Type *element = &left.type->element(), &other = right.type->element();
  if (element->kind == Type::Kind::Int && element->bounds && other.kind == Type::Kind::Int)
    element = !other.bounds ? &other
                            : &file().rangeType(std::min(element->bounds->first, other.bounds->first),
                                                std::max(element->bounds->second, other.bounds->second));
  else if (isOption(&other) && !isOption(element))
    element = &other;
  return makeUnsizedContainer(shapeOfResult(*left.type), *element, std::move(own));
}

/// Returns a list or sorted set after `l += x`, which appends x, or after `l -= x`, which removes the first x.
Datum Machine::addOrRemoveElement(const Datum &sequence, const Datum &value, bool adds) {
  const Type &element = sequence.type->element();
  Datum given = adds ? convertOrFail(value, element) : value;
  if (sequence.containsKind(Datum::Kind::Undefined) || given.containsKind(Datum::Kind::Undefined))
    return {};
  std::vector<Datum> members = membersIn(sequence);
  if (adds)
    members.push_back(given);
  else if (auto first = find_if(members, std::bind_front(areEqual, given)); first != members.end())
    members.erase(first);
  return makeUnsizedContainer(sequence.type->shape, element, std::move(members));
}

const Type *Machine::unionTypeWithTag(StringRef tag, const Type *expected) const {
  if (const Type *type = stripOption(expected); type && type->shape == Type::Shape::Union)
    return is_contained(type->part(0).memberNames, tag) ? type : nullptr;
  for (const ast::Definition *definition : file().source.definitions)
    if (const auto *record = dyn_cast<ast::StructDefinition>(definition))
      if (any_of(record->alternatives, [&](const auto &one) { return one.tag.name == tag; }))
        return &namedType(record->name.name);
  return nullptr;
}

static Datum unionValueWithTag(const Type &type, StringRef tag) {
  Datum value = Datum::filledWithKind(type, Datum::Kind::Number);
  value.parts.front().number = Integer(find(type.part(0).memberNames, tag) - type.part(0).memberNames.begin());
  return value;
}

/// Evaluates a name that is not a variable or constant. It can be `none`, a union tag, the set of all values of a range
/// or enumeration, or a plain label.
Datum Machine::valueOfUndeclared(const ast::Identifier &name, const Type *expected) const {
  Datum label = Datum::ofLabel(name.name);
  const Type *tagged = unionTypeWithTag(name.name, expected);
  if ((tagged || name.name == "none") && !isOption(expected) && tagged != expected &&
      resolveLabel(label, name.range.Start).type)
    return label;
  if (tagged && (expected || !resolveLabel(label, name.range.Start).type))
    return unionValueWithTag(*tagged, name.name);
  if (name.name == "none" && expected)
    return Datum::filledWithKind(file().optionType(*stripOption(expected)), Datum::Kind::Number);
  const Type *values = rangeOrEnumTypeNamed(name);
  if (!values)
    return label;
  Datum all = Datum::filledWithKind(file().setType(*values), Datum::Kind::Number);
  for (auto [flag, candidate] : zip(all.parts, file().possibleMembersOf(*all.type)))
    flag = Datum::ofBool(hasOnlyValidEnumValues(candidate));
  return all;
}

Datum Machine::hasTag(const Datum &value, StringRef tag) {
  if (value.containsKind(Datum::Kind::Undefined))
    return {};
  return Datum::ofBool(!isNone(value) && payloadOf(value).parts.front().text() == tag);
}

void Machine::evaluateContainerExpr(Frame &frame, const ast::ContainerExpr &e) {
  using Form = ast::ContainerExpr::Form;
  ArrayRef<Datum> values = frame.values;
  if (e.form == Form::Tagged) {
    const Type &type = *unionTypeWithTag(e.tag.name, frame.expectedType);
    Datum result = unionValueWithTag(type, e.tag.name);
    ArrayRef<uint32_t> fields = type.partsOfUnionTag[tagOrLengthOf(result)];
    if (!values.empty())
      checkLastItemFits(frame, type.part(fields[values.size() - 1]));
    if (values.size() < fields.size())
      return evaluate(*e.operands[values.size()], &type.part(fields[values.size()]));
    // As with a record in braces, the range of a union's member is checked only when the value is stored.
    for (auto [field, value] : zip(fields, values))
      result.parts[field] = convert(value, type.part(field)).value_or(value);
    return yieldValue(std::move(result));
  }
  if (values.size() < e.operands.size())
    return evaluate(*e.operands[values.size()]);
  if (e.form == Form::Is)
    return yieldValue(hasTag(values.front(), e.tag.name));
  if (any_of(values, [](const Datum &value) { return value.containsKind(Datum::Kind::Undefined); }))
    return yieldValue({});
  // The slice `l[a..b]` has the elements a to b, and is empty if b < a.
  std::vector<Datum> all = membersIn(values[0]), part;
  for (Integer at = values[1].number.numerator; at <= values[2].number.numerator; ++at) {
    if (at < 0 || at >= std::ssize(all))
      return yieldValue(fail());
    part.push_back(all[static_cast<int64_t>(at)]);
  }
  yieldValue(makeUnsizedContainer(Type::Shape::List, values[0].type->element(), std::move(part)));
}

/// Evaluates `min(a, b)`, `max(a, b)`, `subsets(s)` or `permutations(s)`. The last two give a list that is allowed
/// only as the range of an index.
void Machine::evaluatePureBuiltin(Frame &frame, const ast::CallExpr &e) {
  if (size_t next = frame.values.size(); next < e.arguments.size())
    return evaluate(*e.arguments[next], typeOf(*e.arguments[e.arguments.size() - 1 - next]));
  const Datum &first = frame.values.front(), &last = frame.values.back();
  if (first.containsKind(Datum::Kind::Undefined) || last.containsKind(Datum::Kind::Undefined))
    return yieldValue({});
  if (resolveBuiltin(*e.label) == Builtin::MinOrMax) {
    Datum a = resolveLabel(first, e.range.Start, last), b = resolveLabel(last, e.range.Start, first);
    const Datum &extreme = std::is_lt(compareValues(a, b)) == (e.callee.name == "min") ? a : b;
    // If one argument is an integer and the other has bits or is real, the result has the type of the latter.
    bool areNumbers = a.kind == Datum::Kind::Number && b.kind == Datum::Kind::Number;
    const Type *type = areNumbers ? commonType(a.type, b.type) : nullptr;
    return yieldValue(type && type->kind != Type::Kind::Int ? castUnchecked(extreme.number, *type) : Datum(extreme));
  }
  std::vector<Datum> members = membersIn(first), all;
  std::vector<size_t> order(members.size());
  std::iota(order.begin(), order.end(), 0);
  bool permutes = resolveBuiltin(*e.label) == Builtin::Permutations;
  do {
    std::vector<Datum> some;
    for (size_t i : order)
      if (permutes || (all.size() >> (members.size() - 1 - i)) % 2 != 0)
        some.push_back(members[i]);
    all.push_back(makeUnsizedContainer(permutes ? Type::Shape::List : Type::Shape::SortedSet, first.type->element(),
                                       std::move(some)));
    if (!permutes && first.type->setElementType)
      all.back() = convertOrFail(all.back(), *first.type);
  } while (permutes ? std::ranges::next_permutation(order).found : all.size() >> members.size() == 0);
  yieldValue(makeUnsizedContainer(Type::Shape::List, *all.front().type, all));
}

/// Narrows an lvalue to one of its members or elements. The step fails if the index is outside the list, or if the
/// member belongs to another tag of the union.
void Machine::selectPart(Lvalue &place, const ast::PathStep &step, const Datum &index) {
  const Datum *value =
      place.exists && (!ignoresValues || place.variable->isConstant()) ? &place.variable->value : nullptr;
  for (uint32_t position : place.address.path)
    value = value && position < value->parts.size() ? &value->parts[position] : nullptr;
  if (place.type->shape == Type::Shape::Plain || (value && value->containsKind(Datum::Kind::Undefined)))
    value = nullptr;
  place.exists &= place.type->shape == Type::Shape::Plain || value;
  place.isInContainer |= value && !hasFailed;
  auto enter = [&](size_t position, bool isThere) {
    if (!isThere)
      fail();
    place.exists &= isThere;
    place.address.path.push_back(position);
    place.type = &place.type->part(position);
  };
  const Type &type = *place.type;
  if (isOption(&type)) {
    enter(1, !value || isBindingReference || !isNone(*value));
    return selectPart(place, step, index);
  }
  if (!step.index && !type.isSequence()) {
    for (uint32_t field : value ? ArrayRef(type.partsOfUnionTag[tagOrLengthOf(*value)]) : ArrayRef<uint32_t>())
      if (type.memberNames[field] == step.name.name)
        return enter(field, true);
    return enter(llvm::find(type.memberNames, step.name.name) - type.memberNames.begin(), !value || isBindingReference);
  }
  int64_t length = value && !isBindingReference ? std::ssize(membersIn(*value)) : type.size;
  Datum given =
      step.index ? resolveLabel(index, step.range.Start, Datum{.type = type.indexType}) : Datum::ofInt(length - 1);
  Integer position = given.number.numerator - (type.indexType ? type.indexType->bounds->first : Integer(0));
  bool isKnown = given.kind == Datum::Kind::Number && (value || !type.isSequence()),
       isInside = position >= 0 && position < length;
  place.exists &= isKnown;
  if (type.isSequence() && !type.isUnsized())
    enter(1, true);
  enter(place.exists && isInside ? static_cast<int64_t>(position) : 0, isInside || !isKnown);
}

} // namespace tenon::reference
