//===- SourceTypes.cpp - The types of a generated model -------------------===//

#include "SourceTypes.h"

#include "SourceText.h"

#include <algorithm>
#include <iterator>

namespace tenon::test::source {

using Kind = Type::Kind;

Type Type::range(int low, int high) {
  return {Kind::Range, concat({low, "..", high}), low, high};
}

Type Type::integer() {
  return {Kind::Int, "int", -1, 3};
}

Type Type::arrayOf(const Type &element, int size) {
  return {Kind::Array, element.name, 0, size - 1, {element}};
}

bool Type::isFinite() const {
  return !contains(*this, [](const Type &part) { return part.kind == Kind::Int || part.kind == Kind::Real; });
}

int Type::valueCount() const {
  if (parts.empty())
    return high - low + 1;
  int count = 1;
  for (int i = 0; i <= (isArray() ? high : 0); ++i)
    for (const Type &part : parts)
      count = std::min(count * part.valueCount(), 1 << 12);
  return count;
}

std::string Type::sizes() const {
  return isArray() ? concat({"[", high + 1, "]", parts.front().sizes()}) : "";
}

bool contains(const Type &type, TypeTest test) {
  return test(type) ||
         std::any_of(type.parts.begin(), type.parts.end(), [&](const Type &part) { return contains(part, test); });
}

Palette::Palette(Choices &choices) : choices(choices) {
  addScalars();
  if (choices.has(Feature::Records))
    addRecord();
  if (choices.has(Feature::Arrays))
    addArrays();
}

void Palette::addScalars() {
  int low = choices.pick<int>({0, 0, 0, 0, 1, 1, 1, 2, -1, -2});
  Type range = Type::range(low, low + choices.between(1, 2));
  if (choices.uses(Feature::Constants, 30)) {
    text += concat({"range Span = ", range.name, "\n"});
    range.name = "Span";
  }
  types = {Type(), range, range};
  // A value can fit one of two ranges and not the other.
  if (choices.percent(60))
    types.push_back(choices.percent(50) ? Type::range(low, range.high + 1) : Type::range(0, choices.between(1, 3)));
  if (choices.has(Feature::Bits)) {
    int width = choices.pick<int>({1, 2, 2});
    types.insert(types.end(), 2, {Kind::Bits, concat({"bits[", width, "]"}), 0, (1 << width) - 1});
  }
  if (choices.has(Feature::Enumerations)) {
    Type color{Kind::Enum, "Color", 0, choices.between(1, 2), {}, {"red", "green", "blue"}};
    color.members.resize(color.high + 1);
    text += concat({"set Color = {", joined(color.members), "}\n"});
    types.insert(types.end(), 2, color);
  }
  if (choices.has(Feature::Ints))
    types.insert(types.end(), 2, Type::integer());
  if (choices.has(Feature::Reals))
    types.insert(types.end(), 2, {Kind::Real, "real"});
}

void Palette::addRecord() {
  Type record{Kind::Record, "Pair", 0, 0, {}, {"one", "two"}};
  std::string lines;
  for (const std::string &member : record.members) {
    Type part = small();
    record.parts.push_back(part.valueCount() <= 3 && choices.uses(Feature::Arrays, 15) ? Type::arrayOf(part, 2) : part);
    lines += concat({record.parts.back().declaring(member), ";\n"});
  }
  text += concat({"struct Pair ", braced(lines), "\n"});
  types.insert(types.end(), 2, record);
}

void Palette::addArrays() {
  Type element = pick([](const Type &type) { return type.kind != Kind::Real && type.valueCount() <= 9; });
  // The translation takes an element outside of its array for 0, which shows only in a range without that value.
  if (choices.uses(Feature::Loops, 20))
    element = types.emplace_back(Type::range(1, choices.between(2, 3)));
  Type array = Type::arrayOf(element, element.valueCount() > 4 ? 2 : choices.pick<int>({1, 2, 2, 2, 2, 3}));
  types.insert(types.end(), 2 + choices.weight(Feature::Arrays, 1), array);
  // A loop that counts up to such a number can pass the end of the array.
  if (choices.uses(Feature::Loops, 25))
    types.insert(types.end(), 2, Type::range(0, array.high + 2));
  if (array.valueCount() <= 9 && choices.percent(30))
    types.insert(types.end(), 2, Type::arrayOf(array, 2));
}

Type Palette::pick(TypeTest test) {
  std::vector<Type> fitting;
  std::copy_if(types.begin(), types.end(), std::back_inserter(fitting), test);
  return fitting.empty() ? Type() : choices.pick(fitting);
}

Type Palette::any() {
  return choices.pick(types);
}

Type Palette::enumeration() {
  return pick([](const Type &type) { return type.kind == Kind::Enum; });
}

Type Palette::small() {
  int most = choices.percent(75) ? 4 : 9;
  return pick([&](const Type &type) { return type.isFinite() && type.valueCount() <= most; });
}

std::string Palette::literal(const Type &type) {
  std::vector<std::string> items;
  switch (type.kind) {
  case Kind::Bool:
    return choices.word({"false", "true"});
  case Kind::Real:
    return choices.word({"0.5", "1", "0.0", "-1.5"});
  case Kind::Enum:
    return concat({choices.percent(15) ? "'" : "", choices.pick(type.members)});
  case Kind::Record:
    for (const Type &part : type.parts)
      items.push_back(literal(part));
    break;
  case Kind::Array:
    for (int i = 0; i <= type.high; ++i)
      items.push_back(literal(type.parts.front()));
    break;
  default:
    return concat({choices.percent(3) && type.low >= 0 ? "0x" : "",
                   choices.pick<int>({type.low, type.high, choices.between(type.low, type.high)})});
  }
  return concat({"{", joined(items), "}"});
}

std::string Palette::initializer(const Type &type) {
  return type.isArray() && choices.percent(40) ? initializer(type.parts.front()) : literal(type);
}

} // namespace tenon::test::source
