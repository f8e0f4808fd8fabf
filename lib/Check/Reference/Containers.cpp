//===- Containers.cpp - The values of lists, sets, options and unions -----===//
//
// The rules that this file implements are in docs/data.md.
//
//===----------------------------------------------------------------------===//

#include "Containers.h"

#include "Domain.h"

using namespace llvm;

namespace tenon::reference {

std::vector<Datum> membersIn(const Datum &container) {
  if (container.type->isSequence())
    return container.type->isUnsized()
               ? container.parts
               : ArrayRef(container.parts.back().parts).take_front(tagOrLengthOf(container)).vec();
  std::vector<Datum> members;
  for (auto [position, flag] : enumerate(container.parts))
    if (isTrue(flag.number))
      members.push_back(Domain(container)[position]);
  return members;
}

std::strong_ordering compareValues(const Datum &a, const Datum &b) {
  if (isNone(a) || isNone(b))
    return isNone(b) <=> isNone(a);
  const Datum &left = payloadOf(a), &right = payloadOf(b);
  if (left.kind != Datum::Kind::Parts)
    return (right.number < left.number) <=> (left.number < right.number);
  if (left.parts.size() != right.parts.size())
    return left.parts.size() <=> right.parts.size();
  return std::lexicographical_compare_three_way(left.parts.begin(), left.parts.end(), right.parts.begin(),
                                                right.parts.end(), compareValues);
}

void sortAsSet(std::vector<Datum> &members) {
  stable_sort(members, [](const Datum &a, const Datum &b) { return std::is_lt(compareValues(a, b)); });
  members.erase(llvm::unique(members, areEqual), members.end());
}

bool areEqual(const Datum &left, const Datum &right) {
  if (isNone(left) || isNone(right))
    return isNone(left) && isNone(right);
  if (isOption(left.type) || isOption(right.type))
    return areEqual(payloadOf(left), payloadOf(right));
  if (left.type != right.type && isContainer(left.type) && isContainer(right.type))
    return left.type->shape == Type::Shape::List
               ? std::ranges::equal(membersIn(left), membersIn(right), areEqual)
               : std::ranges::is_permutation(membersIn(left), membersIn(right), areEqual);
  if (left.kind == Datum::Kind::Parts)
    return std::ranges::equal(left.parts, right.parts, areEqual);
  if (left.kind == Datum::Kind::Label || right.kind == Datum::Kind::Label)
    return left.text() == right.text();
  return left.number == right.number;
}

/// The unused slots beyond a list's length get the value nearest to zero, so that they never distinguish two states.
std::optional<Datum> convertContainer(const Datum &value, const Type &type,
                                      function_ref<std::optional<Datum>(const Datum &, const Type &)> fit) {
  if (value.containsKind(Datum::Kind::Undefined))
    return Datum::filledWithKind(type, Datum::Kind::Undefined);
  Datum result = Datum::filledWithKind(type, Datum::Kind::Number);
  bool fits = true;
  auto put = [&](Datum &place, const Datum &part, const Type &wanted) {
    std::optional<Datum> fitted = fit(part, wanted);
    fits &= fitted.has_value();
    place = fitted.value_or(place);
  };
  if (isOption(&type) && !isNone(value)) {
    result.parts.front() = Datum::ofBool(true);
    put(result.parts.back(), payloadOf(value), type.part(1));
  } else if (type.shape == Type::Shape::Union) {
    result.parts.front() = value.parts.front();
    for (uint32_t field : type.partsOfUnionTag[tagOrLengthOf(value)])
      put(result.parts[field], value.parts[field], type.part(field));
  } else if (isContainer(&type)) {
    std::vector<Datum> members = membersIn(value);
    for (Datum &member : members)
      put(member, member, type.element());
    if (type.shape == Type::Shape::SortedSet)
      sortAsSet(members);
    if (type.isUnsized()) {
      result.parts = members;
    } else if (type.setElementType) {
      for (auto [position, flag] : enumerate(result.parts))
        flag = Datum::ofBool(any_of(members, std::bind_front(areEqual, Domain(*type.setElementType)[position])));
    } else {
      put(result.parts.front(), Datum::ofInt(std::ssize(members)), type.part(0));
      for (auto [place, member] : zip(result.parts.back().parts, members))
        place = member;
    }
  }
  return fits ? std::optional(result) : std::nullopt;
}

const Type *typeOfPathStep(const Type *whole, const ast::PathStep &step) {
  const Type *type = stripOption(whole);
  if (!type || type->isSequence())
    return type && (step.index || step.name.name == "last") ? &type->element() : nullptr;
  if (step.index ? type->kind != Type::Kind::Array
                 : type->kind != Type::Kind::Record || !is_contained(type->memberNames, step.name.name))
    return nullptr;
  return &type->part(step.index ? 0 : find(type->memberNames, step.name.name) - type->memberNames.begin());
}

} // namespace tenon::reference
