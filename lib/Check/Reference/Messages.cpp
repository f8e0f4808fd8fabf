//===- Messages.cpp - Channels, and the labels of what they pass ----------===//
//
// If computing a message fails, the step has the label `c.undefined`. If an operation fails, the label has the arguments
// and the word `failed`, as in `take[2].failed`.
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

std::vector<const Type *> Channel::scalars() const {
  std::vector<const Type *> all;
  appendScalarTypes(type, all);
  appendScalarTypes(result, all);
  return all;
}

static std::optional<int64_t> scalarNamed(StringRef word, const Type &type) {
  static constexpr StringRef Truths[] = {"false", "true"};
  ArrayRef<StringRef> names = type.kind == Type::Kind::Bool ? ArrayRef(Truths) : ArrayRef(type.members);
  int64_t number = find(names, word) - names.begin();
  if (names.empty() ? word.getAsInteger(10, number) : number == std::ssize(names))
    return std::nullopt;
  return number;
}

/// Returns the part of a label that represents a message. A failure ends in `undefined` or `failed`, with `_` prepended
/// as long as the enumeration at that position has a member of the same name.
Words Channel::spell(const Message &message) const {
  if (message.failure == Message::Failure::None)
    return message.values;
  std::string word = message.failure == Message::Failure::Undefined ? "undefined" : "failed";
  std::vector<const Type *> types = scalars();
  while (message.values.size() < types.size() && is_contained(types[message.values.size()]->members, word))
    word.insert(0, "_");
  return followedBy(message.values, word);
}

std::optional<Message> Channel::read(WordsRef words) const {
  std::vector<const Type *> types = scalars(), arguments;
  appendScalarTypes(type, arguments);
  size_t fitting = 0;
  while (fitting < std::min(words.size(), types.size()) && scalarNamed(words[fitting], *types[fitting]))
    ++fitting;
  if (fitting == types.size() && fitting == words.size())
    return Message{words};
  if (Message failed{{}, Message::Failure::Undefined}; words.equals(spell(failed)))
    return failed;
  if (Message failed{words.take_front(fitting), Message::Failure::NoResult};
      result && fitting == arguments.size() && words.equals(spell(failed)))
    return failed;
  return std::nullopt;
}

Datum Channel::valueOf(const Message &message) const {
  Datum value = Datum::filled(*type, Datum::Kind::Number);
  std::vector<Datum *> parts;
  value.appendScalars(parts);
  for (auto [part, word] : zip(parts, message.values))
    part->number = Integer(*scalarNamed(word, *part->type));
  return value;
}

bool Channel::isCoveredBy(ArrayRef<Message> messages) const {
  std::vector<const Type *> types = scalars();
  Integer count(1);
  for (const Type *scalar : types) {
    if (!scalar->bounds)
      return false;
    count *= scalar->bounds->second - scalar->bounds->first + 1;
  }
  auto fits = [](const std::string &word, const Type *scalar) {
    return convert(Datum::ofInt(*scalarNamed(word, *scalar)), *scalar).has_value();
  };
  return count == count_if(messages, [&](const Message &one) { return std::ranges::equal(one.values, types, fits); });
}

Label labelOf(WordsRef words, const Channels &channels) {
  for (Words path = words; !path.empty() && !channels.empty(); path.pop_back()) {
    auto channel = channels.find(path);
    if (channel == channels.end())
      continue;
    if (path.size() == words.size())
      return {path, channel->second};
    if (std::optional<Message> message = channel->second->read(words.drop_front(path.size())))
      return {path, channel->second, message};
  }
  return {words};
}

} // namespace tenon::reference
