//===- ValueText.cpp - Values as text and as JSON -------------------------===//

#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/JSON.h"

using namespace llvm;

namespace tenon {

/// Formats a fraction as a decimal number, or as a division such as `1.0/3` if that needs too many digits.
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
    return type.memberNames()[static_cast<size_t>(static_cast<int64_t>(value.front().numerator))];
  case Kind::Queue:
    return textOfQueue(type, value);
  case Kind::Option:
    return isTrue(value.front()) ? textOf(type.element(), value.drop_front()) : "none";
  case Kind::Union:
    for (uint32_t field : type.fieldsOfAlternative(int64_t(value.front().numerator)))
      parts.push_back(textOf(type.part(field), partOfValue(type, value, field)));
    return textOf(type.part(0), value) + "{" + join(parts, ", ") + "}";
  case Kind::List:
  case Kind::SortedSet:
    for (uint32_t i = 0; i < type.size() && value.front().numerator > int64_t(i); ++i)
      parts.push_back(textOf(type.element(), partOfValue(type.part(1), value.drop_front(), i)));
    break;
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

std::string indexText(DataType index, uint64_t position) {
  return textOf(index, Rational(index.low() + int64_t(position)));
}

std::vector<std::string> memberTexts(DataType set, ArrayRef<Rational> flags) {
  std::vector<std::string> texts;
  for (auto [position, flag] : enumerate(flags))
    if (isTrue(flag))
      texts.push_back(textOf(set.element(), set.element().valueAt(DynamicAPInt(int64_t(position)))));
  return texts;
}

static json::Value jsonOfVariant(DataType type, ArrayRef<int64_t> value) {
  auto variant = static_cast<uint32_t>(value.front());
  if (type.isOption())
    return variant == 0 ? json::Value("none") : jsonOf(type.element(), value.drop_front());
  if (type.isSequence())
    return variant == 0 ? json::Array() : jsonOf(DataType::array(type.element(), variant), value.drop_front());
  DataType alternative = type.alternatives()[variant];
  json::Object members;
  for (auto [name, field] : zip(alternative.memberNames(), type.fieldsOfAlternative(variant)))
    members[name] = jsonOf(type.part(field), partOfValue(type, value, field));
  return json::Object{{alternative.name(), std::move(members)}};
}

json::Value jsonOf(DataType type, ArrayRef<int64_t> value) {
  if (type.hasVariants())
    return jsonOfVariant(type, value);
  if (type.isEnum())
    return type.memberNames()[value.front()];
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
  for (auto [name, element] : zip(type.memberNames(), elements))
    record[name] = std::move(element);
  return record;
}

} // namespace tenon
