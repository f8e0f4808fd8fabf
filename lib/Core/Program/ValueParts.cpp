//===- ValueParts.cpp - Decomposing values for display --------------------===//

#include "tenon/Core/Program/ValueParts.h"

#include "tenon/IR/Types/Primitives.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

std::optional<ContainerMembers> membersOfValue(DataType type, ArrayRef<Rational> value) {
  ContainerMembers members;
  if (type.is(DataType::Kind::Set)) {
    for (uint32_t flag = 0; flag < value.size(); ++flag)
      if (isTrue(value[flag]))
        members.members.push_back({type.element().valueAt(DynamicAPInt(flag)), flag});
    return members;
  }
  if (!type.is(DataType::Kind::Queue) && !type.isSequence())
    return std::nullopt;
  // A queue or sequence is stored as its length, followed by its members.
  members.isOrdered = !type.isSortedSet();
  uint64_t width = type.element().scalarCount();
  for (uint32_t i = 0; i < type.size() && value.front().numerator > int64_t(i); ++i)
    members.members.push_back({value.slice(1 + i * width, width), 1 + i * width,
                               type.traits().duplicates && isTrue(value[type.offsetOf(2) + i])});
  return members;
}

void removeMember(DataType type, MutableArrayRef<Rational> value, size_t position) {
  std::vector<ContainerMembers::Member> members = membersOfValue(type, value)->members;
  if (type.is(DataType::Kind::Set)) {
    value[members[position].offset] = {};
    return;
  }
  members.push_back({type.element().valueNearestZero()});
  for (size_t i = position; i + 1 < members.size(); ++i) {
    llvm::copy(members[i + 1].value, value.begin() + members[i].offset);
    if (type.traits().duplicates)
      value[type.offsetOf(2) + i] = DynamicAPInt(members[i + 1].isDuplicated);
  }
  value.front().numerator -= 1;
}

std::optional<NamedParts> namedPartsOfValue(DataType type, ArrayRef<Rational> value) {
  if (type.isOption() && isTrue(value.front()))
    return NamedParts{"", "", {{"", type.element(), value.drop_front()}}};
  if (std::optional<uint32_t> shown = isLibraryPrimitive(type) ? type.findMember(DisplayedMemberName) : std::nullopt)
    return NamedParts{
        "", "", {{"", type.part(*shown), value.slice(type.offsetOf(*shown), type.part(*shown).scalarCount())}}};
  if (type.isUnion()) {
    auto tag = static_cast<uint32_t>(int64_t(value.front().numerator));
    NamedParts parts{type.alternatives()[tag].name() + "{"};
    for (auto [name, field] : zip(type.alternatives()[tag].memberNames(), type.fieldsOfAlternative(tag)))
      parts.parts.push_back(
          {name, type.part(field), value.slice(type.offsetOf(field), type.part(field).scalarCount())});
    return parts;
  }
  if (!type.is(DataType::Kind::Record) && !type.isArray())
    return std::nullopt;
  NamedParts parts;
  for (uint32_t i = 0; i < type.partCount(); ++i)
    parts.parts.push_back({type.isArray() ? "" : type.memberNames()[i], type.part(i),
                           value.slice(type.offsetOf(i), type.part(i).scalarCount())});
  return parts;
}

std::vector<std::string> namedTextsOf(DataType container, const ContainerMembers &members) {
  std::vector<std::string> texts;
  for (const ContainerMembers::Member &member : members.members)
    texts.insert(texts.end(), member.isDuplicated ? 2 : 1, namedTextOf(container.element(), member.value));
  return texts;
}

std::string namedTextOf(DataType type, ArrayRef<Rational> value) {
  if (std::optional<ContainerMembers> members = membersOfValue(type, value)) {
    std::string text = join(namedTextsOf(type, *members), ", ");
    return members->isOrdered ? "[" + text + "]" : "{" + text + "}";
  }
  std::optional<NamedParts> parts = namedPartsOfValue(type, value);
  if (!parts)
    return textOf(type, value);
  std::vector<std::string> texts;
  for (const NamedParts::Part &part : parts->parts)
    texts.push_back((part.name.empty() ? "" : part.name + ": ") + namedTextOf(part.type, part.value));
  return parts->opening + join(texts, ", ") + parts->closing;
}

} // namespace tenon
