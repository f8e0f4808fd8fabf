//===- Messages.cpp - Channels, and the labels of what they pass ----------===//
//
// If computing a message fails, the step has the label `c.undefined`. If an operation fails, the label has the
// arguments and the word `failed`, as in `take[2].failed`.
//
//===----------------------------------------------------------------------===//

#include "Messages.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::reference {

static void appendScalarTypes(const Type *type, std::vector<const Type *> &all) {
  if (type && !type->isCompound())
    all.push_back(type);
  for (size_t i = 0; type && i < type->partCount(); ++i)
    appendScalarTypes(&type->part(i), all);
}

std::vector<const Type *> Channel::scalarTypes() const {
  std::vector<const Type *> all;
  appendScalarTypes(type, all);
  appendScalarTypes(resultType, all);
  return all;
}

static std::optional<int64_t> parseScalar(StringRef word, const Type &type) {
  static constexpr StringRef Truths[] = {"false", "true"};
  ArrayRef<StringRef> names = type.kind == Type::Kind::Bool ? ArrayRef(Truths) : ArrayRef(type.memberNames);
  int64_t number = find(names, word) - names.begin();
  if (names.empty() ? word.getAsInteger(10, number) : number == std::ssize(names))
    return std::nullopt;
  return number;
}

/// Returns the part of a label that represents a message. A failure ends in `undefined` or `failed`, with `_` prepended
/// as long as the enumeration at that position has a member of the same name.
LabelWords Channel::formatMessage(const Message &message) const {
  if (message.failure == Message::Failure::None)
    return message.values;
  std::string word = message.failure == Message::Failure::Undefined ? "undefined" : "failed";
  std::vector<const Type *> types = scalarTypes();
  while (message.values.size() < types.size() && is_contained(types[message.values.size()]->memberNames, word))
    word.insert(0, "_");
  return concatLabels(message.values, word);
}

std::optional<Message> Channel::parseMessage(LabelWordsRef words) const {
  std::vector<const Type *> types = scalarTypes(), arguments;
  appendScalarTypes(type, arguments);
  size_t fitting = 0;
  while (fitting < std::min(words.size(), types.size()) && parseScalar(words[fitting], *types[fitting]))
    ++fitting;
  if (fitting == types.size() && fitting == words.size())
    return Message{words};
  if (Message failed{{}, Message::Failure::Undefined}; words.equals(formatMessage(failed)))
    return failed;
  if (Message failed{words.take_front(fitting), Message::Failure::NoResult};
      resultType && fitting == arguments.size() && words.equals(formatMessage(failed)))
    return failed;
  return std::nullopt;
}

Datum Channel::valueOf(const Message &message) const {
  Datum value = Datum::filledWithKind(*type, Datum::Kind::Number);
  std::vector<Datum *> parts;
  value.appendScalars(parts);
  for (auto [part, word] : zip(parts, message.values))
    part->number = Integer(*parseScalar(word, *part->type));
  return value;
}

bool Channel::isCoveredBy(ArrayRef<Message> messages) const {
  std::vector<const Type *> types = scalarTypes();
  Integer count(1);
  for (const Type *scalar : types) {
    if (!scalar->bounds)
      return false;
    count *= scalar->bounds->second - scalar->bounds->first + 1;
  }
  auto fits = [](const std::string &word, const Type *scalar) {
    return convert(Datum::ofInt(*parseScalar(word, *scalar)), *scalar).has_value();
  };
  return count == count_if(messages, [&](const Message &one) { return std::ranges::equal(one.values, types, fits); });
}

Label splitLabel(LabelWordsRef words, const Channels &channels) {
  for (LabelWords path = words; !path.empty() && !channels.empty(); path.pop_back()) {
    auto channel = channels.find(path);
    if (channel == channels.end())
      continue;
    if (path.size() == words.size())
      return {path, channel->second};
    if (std::optional<Message> message = channel->second->parseMessage(words.drop_front(path.size())))
      return {path, channel->second, message};
  }
  return {words};
}

} // namespace tenon::reference
