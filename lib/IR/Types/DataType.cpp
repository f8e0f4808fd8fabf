//===- DataType.cpp - The types of data and messages ----------------------===//

#include "tenon/IR/Types/DataType.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/raw_ostream.h"

namespace tenon {

bool operator==(const DataType &a, const DataType &b) {
  bool areEqualSets = a.named && b.named && a.named->setOf && a.named->setOf == b.named->setOf;
  return a.kind == b.kind && a.size == b.size && a.innerSizes == b.innerSizes && (a.named == b.named || areEqualSets) &&
         (a.kind != DataType::Kind::Bits || a.width == b.width) &&
         (a.kind != DataType::Kind::Range || (a.low == b.low && a.high == b.high));
}

Sort sortOf(const DataType &type) {
  Sort sort;
  switch (type.kind) {
  case DataType::Kind::Int:
  case DataType::Kind::Range:
  case DataType::Kind::Enum:
    sort = Sort::integer();
    break;
  case DataType::Kind::Record:
    llvm_unreachable("Sema has taken records apart");
  case DataType::Kind::Real:
    sort = Sort::real();
    break;
  case DataType::Kind::Bool:
    sort = Sort::boolean();
    break;
  case DataType::Kind::Bits:
    sort = Sort::bits(type.width);
    break;
  }
  return type.isArray() ? Sort::array(sort, type.size) : sort;
}

DataType DataType::element() const {
  DataType result = *this;
  result.size = innerSizes.empty() ? 0 : innerSizes.front();
  if (!innerSizes.empty())
    result.innerSizes.erase(result.innerSizes.begin());
  return result;
}

bool DataType::isSet() const {
  return kind == Kind::Record && !isArray() && named->setOf;
}

DataType DataType::arrayOf(uint32_t length) const {
  DataType result = *this;
  if (isArray())
    result.innerSizes.insert(result.innerSizes.begin(), size);
  result.size = length;
  return result;
}

std::vector<DataType> DataType::scalars() const {
  if (!isArray() && kind != Kind::Record)
    return {*this};
  std::vector<DataType> all;
  for (const DataType &part : isArray() ? std::vector(size, element()) : named->types)
    llvm::append_range(all, part.scalars());
  return all;
}

std::optional<uint32_t> NamedType::find(llvm::StringRef member) const {
  auto found = llvm::find(members, member);
  return found == members.end() ? std::nullopt : std::optional(static_cast<uint32_t>(found - members.begin()));
}

MessageType::MessageType(bool isOperation, std::vector<DataType> parameterTypes, std::optional<DataType> resultType)
    : isOperation(isOperation), parameters(std::move(parameterTypes)), result(std::move(resultType)) {
  for (const DataType &parameter : parameters)
    llvm::append_range(scalars, parameter.scalars());
  argumentScalars = scalars.size();
  if (result)
    llvm::append_range(scalars, result->scalars());
}

std::string failureName(const MessageType *message, Delivery delivery) {
  assert(delivery != Delivery::Whole);
  std::string name = delivery == Delivery::Undefined ? "undefined" : "failed";
  size_t place = message && delivery == Delivery::Failed ? message->argumentScalars : 0;
  const NamedType *members = message && place < message->scalars.size() ? message->scalars[place].named.get() : nullptr;
  while (members && members->find(name))
    name.insert(0, "_");
  return name;
}

DataType DataType::valueType() const {
  DataType result = *this;
  if (kind == Kind::Range) {
    result.kind = Kind::Int;
    result.low = result.high = llvm::DynamicAPInt(0);
  }
  return result;
}

static std::string toString(const llvm::DynamicAPInt &value) {
  std::string text;
  llvm::raw_string_ostream(text) << value;
  return text;
}

std::string toString(const DataType &type) {
  std::string text;
  switch (type.kind) {
  case DataType::Kind::Int:
    text = "int";
    break;
  case DataType::Kind::Real:
    text = "real";
    break;
  case DataType::Kind::Bool:
    text = "bool";
    break;
  case DataType::Kind::Bits:
    text = "bits[" + std::to_string(type.width) + "]";
    break;
  case DataType::Kind::Range:
    text = toString(type.low) + ".." + toString(type.high);
    break;
  case DataType::Kind::Enum:
  case DataType::Kind::Record:
    text = type.named->name;
    break;
  }
  for (DataType rest = type; rest.isArray(); rest = rest.element())
    text += "[" + std::to_string(rest.size) + "]";
  return text;
}

/// A fraction as a decimal number, or as a division where it has no end.
static std::string realToString(const Rational &value) {
  std::string sign = value.numerator < 0 ? "-" : "";
  llvm::DynamicAPInt numerator = abs(value.numerator), denominator = value.denominator;
  std::string whole = toString(numerator / denominator);
  llvm::DynamicAPInt rest = numerator % denominator;
  std::string digits;
  for (int i = 0; i < 40 && rest != 0; ++i) {
    rest = rest * 10;
    digits += toString(rest / denominator);
    rest = rest % denominator;
  }
  if (rest != 0)
    return sign + toString(numerator) + ".0/" + toString(denominator);
  return sign + whole + "." + (digits.empty() ? "0" : digits);
}

std::string toString(const Rational &value, const DataType &type) {
  if (type.kind == DataType::Kind::Enum)
    return type.named->members[static_cast<size_t>(static_cast<int64_t>(value.numerator))];
  if (type.kind == DataType::Kind::Bool)
    return value.numerator != 0 ? "true" : "false";
  return type.kind == DataType::Kind::Real ? realToString(value) : toString(value.numerator);
}

std::string takeText(const DataType &type, llvm::ArrayRef<Rational> &scalars) {
  if (!type.isArray() && !type.isCompound())
    return toString(std::exchange(scalars, scalars.drop_front()).front(), type);
  std::vector<std::string> parts;
  if (size_t size = type.isSet() ? type.named->types.front().size : 0)
    parts = memberTexts(*type.named, std::exchange(scalars, scalars.drop_front(size)).take_front(size));
  else
    for (const DataType &part : type.isArray() ? std::vector(type.size, type.element()) : type.named->types)
      parts.push_back(takeText(part, scalars));
  return "{" + llvm::join(parts, ", ") + "}";
}

llvm::DynamicAPInt valueCountOf(const DataType &scalar) {
  return scalar.hasBounds() ? scalar.high - scalar.low + 1 : powerOfTwo(std::max(scalar.width, 1U));
}

std::vector<Rational> memberAt(const NamedType &set, uint32_t flag) {
  std::vector<DataType> types = set.setOf->scalars();
  std::vector<Rational> scalars(types.size());
  llvm::DynamicAPInt rest(flag);
  for (size_t i = types.size(); i-- > 0; rest /= valueCountOf(types[i]))
    scalars[i] = types[i].low + rest % valueCountOf(types[i]);
  return scalars;
}

std::vector<std::string> memberTexts(const NamedType &set, llvm::ArrayRef<Rational> flags) {
  std::vector<std::string> texts;
  for (auto [flag, value] : llvm::enumerate(flags))
    if (isTrue(value)) {
      std::vector<Rational> scalars = memberAt(set, flag);
      llvm::ArrayRef<Rational> rest = scalars;
      texts.push_back(takeText(*set.setOf, rest));
    }
  return texts;
}

} // namespace tenon
