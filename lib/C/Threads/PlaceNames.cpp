//===- PlaceNames.cpp - Names of memory that survive edits ----------------===//

#include "PlaceNames.h"

#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringExtras.h"

#include <format>

using namespace llvm;

namespace tenon::seq::threads {

StringSet<> declaredNamesOf(const Program &program) {
  StringSet<> names{""};
  for (const Variable &variable : program.variables)
    if (!variable.isGenerated)
      names.insert(variable.name);
  for (const ObjectType &type : program.types) {
    names.insert(type.tag);
    for (const ObjectType::Member &member : type.members)
      names.insert(member.name);
  }
  return names;
}

/// Whether a name is reserved for the standard library, as `_M_start` is.
static bool isReservedName(StringRef name) {
  return name.size() > 1 && name[0] == '_' && (name[1] == '_' || isUpper(name[1]));
}

static size_t hashOfContents(const Bytecode::Storage &storage) {
  hash_code hash = 0;
  for (const Bytecode::InitialValue &initial : storage.initial)
    if (initial.value.kind == Value::Kind::Number)
      hash = hash_combine(hash, initial.offset, initial.value.bits);
  return hash;
}

void PlaceNames::appendMemberPath(PlaceName &name, TypeId layout, int64_t byte) const {
  const std::vector<ObjectType> &types = machine.program.types;
  auto add = [&](const std::string &part) {
    name.displayName += part;
    name.uniqueKey += part;
  };
  while (layout != None && !types[layout].isOpaque) {
    const ObjectType &type = types[layout];
    if (type.kind == ObjectType::Kind::Array && types[type.element].sizeInBytes > 0) {
      layout = type.element;
      add(std::format("[{}]", byte / types[layout].sizeInBytes));
      byte %= types[layout].sizeInBytes;
      continue;
    }
    auto members = reverse(type.members);
    auto member = find_if(members, [&](const ObjectType::Member &one) { return one.byteOffset <= byte; });
    if (member == members.end()) {
      name.type = type.scalar;
      break;
    }
    if (isReservedName(member->name)) {
      // Omit the only member of a wrapper such as `std::atomic` from the name.
      name.uniqueKey += type.members.size() > 1 ? "." + member->name : "";
    } else if (!member->name.empty()) {
      name.isDeclaredInOriginal &= originalNames.contains(member->name);
      name.nameWithoutIndices += "." + member->name;
      add("." + member->name);
    }
    layout = member->type;
    byte -= member->byteOffset;
  }
  if (byte != 0)
    name.uniqueKey += std::format("+{}", byte);
}

/// Returns a name for a heap block that stays the same when the program is edited. The ID of the block's family may
/// change, so the name numbers the families in the order in which the block's thread first allocated from them.
std::string PlaceNames::keyOfBlock(ObjectId id) const {
  const Object &block = machine.places.object(id);
  SmallSetVector<uint32_t, 4> families;
  for (ObjectId earlier = 0; earlier <= id; ++earlier)
    if (const Object &other = machine.places.object(earlier);
        other.kind == Object::Kind::Heap && other.thread == block.thread && other.layout == block.layout)
      families.insert(other.family);
  return std::format("block {}.{} of thread {}", find(families, block.family) - families.begin(),
                     block.depthOrBlockIndex, block.thread);
}

const PlaceName &PlaceNames::nameAt(Value pointer) {
  auto [entry, isNew] = nameCache.try_emplace(pointer.bits);
  PlaceName &name = entry->second;
  if (!isNew)
    return name;
  const Object &object = machine.places.object(pointer.object());
  int64_t byte = std::max<int64_t>(pointer.offset(), 0);
  name.storage = object.kind;
  if (object.variable == None) {
    const ObjectType &type = machine.program.types[object.layout];
    int64_t size = std::max<int64_t>(type.sizeInBytes, 1);
    name.isDeclaredInOriginal = originalNames.contains(type.tag);
    name.nameWithoutIndices = type.tag.empty() || isReservedName(type.tag) ? "heap" : type.tag;
    name.displayName = byte < size && !type.members.empty()
                           ? name.nameWithoutIndices
                           : std::format("{}[{}]", name.nameWithoutIndices, byte / size);
    name.uniqueKey = keyOfBlock(pointer.object()) + ": " + name.displayName;
    byte %= size;
  } else {
    const Variable &variable = machine.program.variables[object.variable];
    name.isDeclaredInOriginal = !variable.isGenerated && !variable.isLiteral && originalNames.contains(variable.name);
    name.nameWithoutIndices = name.displayName = variable.isGenerated ? "(unnamed)" : variable.name;
    name.uniqueKey = object.thread ? std::format("thread {}: {}", object.thread, name.displayName) : name.displayName;
    name.type = variable.type;
    if (variable.isLiteral && variable.isGenerated)
      name.uniqueKey = std::format("literal {:x}", hashOfContents(machine.code.storage[object.variable]));
  }
  appendMemberPath(name, object.layout, byte);
  return name;
}

std::optional<std::string> PlaceNames::textOf(Value value, ScalarType type, unsigned size) {
  using enum Value::Kind;
  if (value.isAddress())
    return value.kind == Dangling ? "a dangling pointer" : "&" + nameAt(value).uniqueKey;
  if (value.kind == Function)
    return machine.program.functions[value.bits].name;
  if (value.kind == InputInterval || value.kind == AbstractedNumber || value.kind == BigInteger)
    return std::nullopt;
  if (value.kind == Pieces) {
    std::vector<std::string> bytes;
    for (const Piece &piece : machine.pieceTable().piecesOf(value))
      if (std::optional<std::string> text = textOf(piece.sourceValue, ScalarType::character(), 1))
        bytes.push_back(std::move(*text));
      else
        return std::nullopt;
    return "{" + join(bytes, ", ") + "}";
  }
  if (value.kind != Number && value.kind != LongDouble && value.kind != PartlyInitialized)
    return "?";
  if (type.isFloat && size == sizeof(float))
    return std::format("{}", std::bit_cast<float>(static_cast<int32_t>(value.bits)));
  if (type.isFloat && size == sizeof(double))
    return std::format("{}", std::bit_cast<double>(value.bits));
  bool fitsType = type.width > 1 && type.bytes() == size && !machine.program.usesUnboundedIntegers;
  return std::to_string(fitsType ? Program::normalize(type, value.bits) : value.bits);
}

} // namespace tenon::seq::threads
