//===- Containers.cpp - Nodes for lists, sets, options and unions ---------===//

#include "tenon/IR/Code/Containers.h"

#include "tenon/IR/Code/Build.h"

using namespace llvm;

namespace tenon::ir {

std::optional<DataType> commonType(DataType a, DataType b) {
  if (a == b)
    return a;
  if (a.valueType() == DataType() && b.valueType() == DataType())
    return a.isFinite() && b.isFinite() ? DataType::range(std::min(a.low(), b.low()), std::max(a.high(), b.high()))
                                        : DataType();
  if (a.isOption() || b.isOption()) {
    std::optional<DataType> inner = commonType(a.isOption() ? a.element() : a, b.isOption() ? b.element() : b);
    return inner ? std::optional(DataType::option(*inner)) : std::nullopt;
  }
  if (!a.isContainer() || !b.isContainer() || a.isList() != b.isList())
    return std::nullopt;
  std::optional<DataType> element = commonType(a.element(), b.element());
  if (!element)
    return std::nullopt;
  uint32_t size = std::max(a.size(), b.size());
  if (a.isList())
    return DataType::list(*element, size);
  return (a.isSet() || b.isSet()) && element->isEnumerable() ? DataType::set(*element)
                                                             : DataType::sortedSet(*element, size);
}

ExprRef convertedContainer(const ExprRef &e, DataType type) {
  DataType own = e->type;
  if (own.isOption() && !type.isOption())
    return converted(unwrapOption(e), type);
  if (type.isOption() && !own.isOption()) {
    ExprRef value = converted(e, type.element());
    return value ? make({Op::Aggregate, type, {boolLiteral(true), value}, e->range}) : nullptr;
  }
  if ((!type.isOption() && !type.isContainer()) || !commonType(own, type) ||
      (own.element().isOption() && !type.element().isOption()) ||
      (own.isSet() && !type.isSet() && own.size() > MaxLiteralElements) ||
      !converted(newTemporaryExpr({}, own.element(), {}), type.element()))
    return nullptr;
  return make({Op::Convert, type, {e}, e->range});
}

ExprRef markCannotFail(const ExprRef &e) {
  return e->mayFail ? make({Op::CannotFail, e->type, {e}, e->range}) : e;
}

ExprRef uncheckedValueOf(const ExprRef &extreme) {
  return make({Op::CannotFail, {}, {make({Op::RequireValue, {}, {extreme}})}, extreme->range});
}

ExprRef sizeOf(const ExprRef &container) {
  return make({Op::Size, {}, {container}, container->range});
}

ExprRef lastOf(const ExprRef &list) {
  Expr last = *elementOf(list, number(0));
  last.isLastElement = true;
  return make(std::move(last));
}

ExprRef checkedVariantField(const ExprRef &whole, uint32_t field) {
  Expr member = *memberOf(whole, field);
  member.requiresVariant = any_of(seq(whole->type.variantCount()),
                                  [&](uint32_t variant) { return !whole->type.variantUsesSlot(variant, field - 1); });
  return make(std::move(member));
}

ExprRef unwrapOption(const ExprRef &e) {
  return e && e->type.isOption() ? checkedVariantField(e, 1) : e;
}

ExprRef hasVariant(const ExprRef &whole, uint32_t variant) {
  ExprRef selector = memberOf(whole, 0);
  if (whole->type.isOption())
    return variant == 0 ? negation(selector) : selector;
  return binary(Op::Equal, selector, literal(selector->type, {Rational(DynamicAPInt(variant))}));
}

ExprRef unionValueOf(DataType type, uint32_t tag, ArrayRef<ExprRef> members, SMRange range) {
  // The members must be evaluated in source order, which may differ from the order of the union's fields. So if one
  // reads a shared variable or makes a call with steps, bind the members to variables first.
  const auto *first = find_if(members, [](const ExprRef &member) {
    return member->op != Op::Constant && (member->op != Op::Variable || member->variable->storage != Storage::Bound);
  });
  if (any_of(members, [](const ExprRef &member) { return member->effects.accessCount != 0; }) &&
      !is_sorted(type.fieldsOfAlternative(tag)))
    return evaluateOnce(*first, [&](const ExprRef &kept) {
      std::vector<ExprRef> rest = members;
      rest[first - members.begin()] = kept;
      return unionValueOf(type, tag, rest, range);
    });
  std::vector<ExprRef> fields;
  append_range(fields, map_range(type.parts(), literalNearestZero));
  fields.front() = literal(type.part(0), {Rational(DynamicAPInt(tag))});
  for (auto [field, member] : zip_equal(type.fieldsOfAlternative(tag), members))
    fields[field] = member;
  return make({Op::Aggregate, type, std::move(fields), range});
}

static ExprRef scalarAt(const ExprRef &value, uint64_t scalar) {
  DataType type = value->type;
  if (type.isScalar())
    return value;
  auto part = static_cast<uint32_t>(type.hasFields() ? type.partCount() - 1 : scalar / type.part(0).scalarCount());
  while (type.offsetOf(part) > scalar)
    --part;
  return scalarAt(partOf(value, part), scalar - type.offsetOf(part));
}

ExprRef hasOnlyEnumerators(const ExprRef &value, DataType type) {
  std::vector<ExprRef> tests{boolLiteral(true)};
  for (const EnumGap &gap : gapsOf(type)) {
    ExprRef isInGap = boolLiteral(true);
    for (const auto &[scalar, low, high] : gap)
      isInGap = bothOf(isInGap, isWithin(ordinalOf(scalarAt(value, scalar)), DataType::range(low, high)));
    tests.push_back(negation(isInGap));
  }
  return joinAsBalancedTree(tests, bothOf);
}

ExprRef arbitraryValuesOf(DataType type) {
  std::vector<Rational> scalars;
  if (!type.isEnumerable()) {
    scalars.emplace_back(DynamicAPInt(std::ssize(type.enumeratorNumbers())));
    append_range(scalars, type.enumeratorNumbers());
    return literal(DataType::sortedSet(type, type.enumeratorNumbers().size()), std::move(scalars));
  }
  std::vector<EnumGap> gaps = gapsOf(type);
  for (DynamicAPInt position(0), count = type.valueCount(); position < count; ++position)
    scalars.emplace_back(DynamicAPInt(gaps.empty() || !liesInGap(type.valueAt(position), gaps)));
  return literal(DataType::set(type), std::move(scalars));
}

ExprRef evaluateOnce(const ExprRef &value, function_ref<ExprRef(const ExprRef &)> use) {
  if (value->op == Op::Constant)
    return use(value);
  VariableRef kept = newVariable("kept", storedType(*value), Storage::Bound);
  ExprRef result = use(ir::variableExpr(kept, value->range));
  return result ? let(kept, value, result) : nullptr;
}

ExprRef unionOf(const ExprRef &a, const ExprRef &b) {
  DataType type = a->type;
  return make(
      {Op::Union, type.isSet() ? type : DataType::sortedSet(type.element(), type.size() + b->type.size()), {a, b}});
}

} // namespace tenon::ir
