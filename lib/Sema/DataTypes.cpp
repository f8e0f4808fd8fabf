//===- DataTypes.cpp - Types and values of data ---------------------------===//

#include "tenon/Sema/ComponentModel.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/raw_ostream.h"

namespace tenon {

bool operator==(const DataType &a, const DataType &b) {
  return a.kind == b.kind && a.size == b.size && a.innerSizes == b.innerSizes && a.named == b.named &&
         (a.kind != DataType::Kind::Bits || a.width == b.width) &&
         (a.kind != DataType::Kind::Range || (a.low == b.low && a.high == b.high));
}

bool operator==(const ScalarValue &a, const ScalarValue &b) {
  return a.numerator == b.numerator && a.denominator == b.denominator;
}

DataType DataType::element() const {
  DataType result = *this;
  result.size = innerSizes.empty() ? 0 : innerSizes.front();
  if (!innerSizes.empty())
    result.innerSizes.erase(result.innerSizes.begin());
  return result;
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

std::optional<std::vector<int64_t>> ChannelModel::valuesNamed(llvm::StringRef suffix) const {
  static const NamedType Truth{"bool", {"false", "true"}, {}};
  llvm::SmallVector<llvm::StringRef, 4> parts;
  suffix.split(parts, '.');
  if (parts.size() != (message ? message->scalars.size() : std::max(type.size, 1U)))
    return std::nullopt;
  std::vector<int64_t> values;
  for (auto [i, part] : llvm::enumerate(parts)) {
    const DataType &scalar = message ? message->scalars[i] : type;
    const NamedType *names = scalar.kind == DataType::Kind::Bool ? &Truth : scalar.named.get();
    if (names && names->find(part))
      values.push_back(*names->find(part));
    else if (names || part.getAsInteger(10, values.emplace_back()))
      return std::nullopt;
  }
  return values;
}

MessageType::MessageType(bool isOperation, std::vector<DataType> parameterTypes, std::optional<DataType> resultType)
    : isOperation(isOperation), parameters(std::move(parameterTypes)), result(std::move(resultType)) {
  for (const DataType &parameter : parameters)
    llvm::append_range(scalars, parameter.scalars());
  argumentScalars = scalars.size();
  if (result)
    llvm::append_range(scalars, result->scalars());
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
static std::string realToString(const ScalarValue &value) {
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

std::string toString(const ScalarValue &value, const DataType &type) {
  if (type.kind == DataType::Kind::Enum)
    return type.named->members[static_cast<size_t>(static_cast<int64_t>(value.numerator))];
  if (type.kind == DataType::Kind::Bool)
    return value.numerator != 0 ? "true" : "false";
  return type.kind == DataType::Kind::Real ? realToString(value) : toString(value.numerator);
}

} // namespace tenon
