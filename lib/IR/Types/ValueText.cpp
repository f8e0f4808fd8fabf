//===- ValueText.cpp - Values as text and as JSON -------------------------===//

#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"

using namespace llvm;

namespace tenon {

/// A fraction as a decimal number, or as a division where it has no end.
static std::string textOfReal(const Rational &value) {
  constexpr int MaxDigits = 40;
  std::string sign = value.numerator < 0 ? "-" : "", digits;
  DynamicAPInt numerator = abs(value.numerator), rest = numerator % value.denominator;
  for (int i = 0; i < MaxDigits && rest != 0; ++i) {
    digits += printInteger(rest * 10 / value.denominator);
    rest = rest * 10 % value.denominator;
  }
  if (rest != 0)
    return sign + printInteger(numerator) + ".0/" + printInteger(value.denominator);
  return sign + printInteger(numerator / value.denominator) + "." + (digits.empty() ? "0" : digits);
}

template <typename Scalar> static ArrayRef<Scalar> partOfValue(DataType type, ArrayRef<Scalar> value, uint32_t part) {
  return value.slice(type.offsetOf(part), type.part(part).scalarCount());
}

static std::string textOfQueue(DataType queue, ArrayRef<Rational> value) {
  std::vector<std::string> texts;
  for (uint32_t i = 0; value.front().numerator > int64_t(i); ++i) {
    bool isDoubled = queue.traits().duplicates && isTrue(partOfValue(queue, value, 2)[i]);
    texts.insert(texts.end(), isDoubled ? 2 : 1,
                 textOf(queue.element(), partOfValue(queue.part(1), partOfValue(queue, value, 1), i)));
  }
  return "[" + join(texts, ", ") + "]";
}

std::string textOf(DataType type, ArrayRef<Rational> value) {
  using Kind = DataType::Kind;
  std::vector<std::string> parts;
  switch (type.kind()) {
  case Kind::Int:
  case Kind::Bits:
  case Kind::Range:
    return printInteger(value.front().numerator);
  case Kind::Real:
    return textOfReal(value.front());
  case Kind::Bool:
    return isTrue(value.front()) ? "true" : "false";
  case Kind::Enum:
    return type.members()[static_cast<size_t>(static_cast<int64_t>(value.front().numerator))];
  case Kind::Queue:
    return textOfQueue(type, value);
  case Kind::Set:
    parts = memberTexts(type, value);
    break;
  case Kind::Record:
  case Kind::Array:
    for (uint32_t part = 0; part < type.partCount(); ++part)
      parts.push_back(textOf(type.part(part), partOfValue(type, value, part)));
    break;
  }
  return "{" + join(parts, ", ") + "}";
}

std::vector<std::string> memberTexts(DataType set, ArrayRef<Rational> flags) {
  std::vector<std::string> texts;
  for (auto [position, flag] : enumerate(flags))
    if (isTrue(flag))
      texts.push_back(textOf(set.element(), set.element().valueAt(DynamicAPInt(int64_t(position)))));
  return texts;
}

json::Value jsonOf(DataType type, ArrayRef<int64_t> value) {
  if (type.isEnum())
    return type.members()[value.front()];
  if (type.isScalar())
    return type.is(DataType::Kind::Bool) ? json::Value(value.front() != 0) : json::Value(value.front());
  json::Array elements;
  for (uint32_t part = 0; part < type.partCount(); ++part)
    if (!type.isSet()) {
      elements.push_back(jsonOf(type.part(part), partOfValue(type, value, part)));
    } else if (value[part] != 0) {
      std::vector<int64_t> member;
      for (const Rational &scalar : type.element().valueAt(DynamicAPInt(part)))
        member.push_back(static_cast<int64_t>(scalar.numerator));
      elements.push_back(jsonOf(type.element(), member));
    }
  if (!type.hasFields())
    return elements;
  json::Object record;
  for (auto [name, element] : zip(type.members(), elements))
    record[name] = std::move(element);
  return record;
}

} // namespace tenon
