//===- MessageNames.cpp - How labels name the messages of a channel -------===//

#include "tenon/Front/Sema/ComponentModel.h"

using namespace llvm;

namespace tenon {

static std::optional<int64_t> parseScalarFromLabelPart(const PathPart &part, const DataType &type) {
  static const DataType Truth = DataType::enumeration("bool", {"false", "true"});
  DataType names = type.innermostElement() == DataType::boolean() ? Truth : type;
  if (!names.isEnum())
    return part.number();
  return names.findMember(part.text());
}

/// Parses the parts of a label, such as `1.red` in `c.1.red`, as the first scalars of a message on the channel. Returns
/// nothing if a part does not match its scalar's type.
static std::optional<std::vector<int64_t>> parseLeadingMessageValues(LabelPath parts, const ChannelModel &channel) {
  std::vector<int64_t> values;
  for (auto [i, part] : enumerate(parts)) {
    std::optional<int64_t> value =
        parseScalarFromLabelPart(part, channel.message ? channel.message->scalarTypes[i] : channel.type);
    if (!value)
      return std::nullopt;
    values.push_back(*value);
  }
  return values;
}

std::optional<std::vector<int64_t>> ChannelModel::valuesNamed(LabelPath suffix) const {
  if (suffix.empty() || suffix.size() != (message ? message->scalarTypes.size() : std::max(type.size(), 1U)))
    return std::nullopt;
  return parseLeadingMessageValues(suffix, *this);
}

std::optional<NamedMessage> ChannelModel::messageNamed(LabelPath suffix) const {
  if (std::optional<std::vector<int64_t>> values = valuesNamed(suffix))
    return NamedMessage{std::move(*values)};
  if (suffix.size() == 1 && suffix.back().text() == failedValuePlaceholder(message.get(), Delivery::ArgumentsFailed))
    return NamedMessage{{}, Delivery::ArgumentsFailed};
  if (isOperation() && message->result && suffix.size() == message->argumentScalarCount + 1 &&
      suffix.back().text() == failedValuePlaceholder(message.get(), Delivery::ResultFailed))
    if (std::optional<std::vector<int64_t>> arguments = parseLeadingMessageValues(suffix.drop_back(), *this))
      return NamedMessage{std::move(*arguments), Delivery::ResultFailed};
  return std::nullopt;
}

std::string ChannelModel::bufferWord(std::string word) const {
  while (valuesNamed(PathPart(word)))
    word.insert(0, "_");
  return word;
}

DynamicAPInt ChannelModel::messageCount() const {
  DynamicAPInt count(1);
  for (const DataType &scalar : message ? message->scalarTypes : type.scalarTypes())
    count *= scalar.isFinite() ? scalar.valueCount() : DynamicAPInt(0);
  return count;
}

bool ChannelModel::carries(ArrayRef<int64_t> values) const {
  auto fits = [](int64_t value, const DataType &scalar) {
    return scalar.isFinite() && scalar.low() <= value && scalar.high() >= value;
  };
  return llvm::equal(values, message ? message->scalarTypes : type.scalarTypes(), fits);
}

} // namespace tenon
