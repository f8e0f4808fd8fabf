//===- DebugTypes.cpp - The types of the source, from debug information ---===//

#include "DebugTypes.h"

#include "llvm/BinaryFormat/Dwarf.h"
#include "llvm/IR/Constants.h"

using namespace llvm;

namespace tenon::seq::bitcode {

/// The length assumed for an array of unknown length, so that all bytes after its start have names.
static constexpr int64_t AssumedUnknownArrayLength = 1 << 24;

/// Returns the type itself if it is a typedef or a qualified type, and otherwise null.
static const DIDerivedType *asTypedefOrQualifier(const DIType *type) {
  using namespace dwarf;
  const auto *derived = dyn_cast_or_null<DIDerivedType>(type);
  bool isSynonym = derived && is_contained({DW_TAG_typedef, DW_TAG_const_type, DW_TAG_volatile_type,
                                            DW_TAG_restrict_type, DW_TAG_atomic_type},
                                           derived->getTag());
  return isSynonym ? derived : nullptr;
}

static const DIType *stripTypedefsAndQualifiers(const DIType *type) {
  while (const DIDerivedType *synonym = asTypedefOrQualifier(type))
    type = synonym->getBaseType();
  return type;
}

static int64_t bytesOf(const DIType *type) {
  type = stripTypedefsAndQualifiers(type);
  return type ? static_cast<int64_t>(type->getSizeInBits() / 8) : 0;
}

static bool isPointerType(const DIType *type) {
  return is_contained({dwarf::DW_TAG_pointer_type, dwarf::DW_TAG_reference_type, dwarf::DW_TAG_rvalue_reference_type},
                      type->getTag());
}

/// Returns the members and base classes that have a fixed offset in a record.
static SmallVector<const DIDerivedType *> membersAndBasesOf(const DICompositeType &record) {
  SmallVector<const DIDerivedType *> parts;
  for (const DINode *element : record.getElements())
    if (const auto *part = dyn_cast<DIDerivedType>(element);
        part && is_contained({dwarf::DW_TAG_member, dwarf::DW_TAG_inheritance}, part->getTag()) &&
        !part->isStaticMember() && !part->isVirtual())
      parts.push_back(part);
  return parts;
}

static bool occupiesStorage(const DIDerivedType *part) {
  const auto *inner = dyn_cast_or_null<DICompositeType>(stripTypedefsAndQualifiers(part->getBaseType()));
  return !inner || is_contained({dwarf::DW_TAG_array_type, dwarf::DW_TAG_enumeration_type}, inner->getTag()) ||
         DebugTypes::hasDataOrVtable(*inner);
}

bool DebugTypes::hasDataOrVtable(const DICompositeType &record) {
  return any_of(membersAndBasesOf(record), occupiesStorage);
}

std::optional<int64_t> DebugTypes::offsetOfLaterMembers(const DICompositeType &record, int64_t byte, bool isMember) {
  std::optional<int64_t> start;
  int64_t lastInUse = -1;
  bool isFound = false;
  // Members and bases are listed in declaration order, which may differ from the order of their offsets.
  for (const DIDerivedType *part : membersAndBasesOf(record)) {
    if (part->isArtificial())
      continue;
    auto offset = static_cast<int64_t>(part->getOffsetInBits() / 8);
    // An empty member that overlaps another is addressed without a member GEP, like a base class, so it matches even if
    // `isMember` is false.
    bool isDestroyed =
        offset == byte && (isMember || part->getTag() == dwarf::DW_TAG_inheritance || !occupiesStorage(part));
    if (isDestroyed || !isFound || offset <= lastInUse) {
      isFound |= isDestroyed;
      lastInUse = occupiesStorage(part) ? std::max(lastInUse, offset) : lastInUse;
      start.reset();
    } else if (!start && occupiesStorage(part)) {
      start = offset;
    }
  }
  return start;
}

const DIType *DebugTypes::scalarAt(const DIType *type, int64_t byte) {
  type = stripTypedefsAndQualifiers(type);
  if (!type || byte < 0)
    return nullptr;
  if (type->getTag() == dwarf::DW_TAG_array_type)
    return scalarAt(cast<DICompositeType>(type)->getBaseType(), byte);
  if (bytesOf(type) == 0 || type->getTag() == dwarf::DW_TAG_union_type)
    return nullptr;
  byte %= bytesOf(type);
  if (isa<DIBasicType>(type) || isPointerType(type) || type->getTag() == dwarf::DW_TAG_enumeration_type)
    return byte == 0 ? type : nullptr;
  if (const auto *record = dyn_cast<DICompositeType>(type))
    for (const DIDerivedType *part : membersAndBasesOf(*record))
      if (int64_t within = byte - static_cast<int64_t>(part->getOffsetInBits() / 8);
          !part->isBitField() && within < bytesOf(part->getBaseType()))
        if (const DIType *found = scalarAt(part->getBaseType(), within))
          return found;
  return nullptr;
}

const DIType *DebugTypes::pointeeOf(const DIType *type) {
  type = stripTypedefsAndQualifiers(type);
  const DIType *pointee = type && isPointerType(type) ? cast<DIDerivedType>(type)->getBaseType() : nullptr;
  return bytesOf(pointee) ? pointee : nullptr;
}

DebugTypes::DebugTypes(Program &program, SourceMap &sources)
    : program(program), sources(sources), charType(addScalarType(ScalarType::character(), 1)) {}

TypeId DebugTypes::addType(ObjectType type) {
  program.types.push_back(std::move(type));
  return static_cast<TypeId>(program.types.size() - 1);
}

TypeId DebugTypes::addScalarType(ScalarType type, int64_t size) {
  ObjectType made;
  made.kind = ObjectType::Kind::Scalar;
  made.scalar = type;
  made.sizeInCells = 1;
  made.sizeInBytes = size;
  return addType(std::move(made));
}

TypeId DebugTypes::addArrayType(TypeId element, int64_t length) {
  ObjectType made;
  made.kind = ObjectType::Kind::Array;
  made.element = element;
  made.length =
      std::clamp<int64_t>(length, 1, std::max<int64_t>(DistanceBetweenObjects / program.types[element].sizeInBytes, 1));
  made.sizeInCells = made.length * program.types[element].sizeInCells;
  made.sizeInBytes = made.length * program.types[element].sizeInBytes;
  return addType(std::move(made));
}

TypeId DebugTypes::translateArray(const DICompositeType &array) {
  TypeId type = layoutOf(array.getBaseType());
  for (unsigned i = array.getElements().size(); i-- > 0;) {
    const auto *range = dyn_cast<DISubrange>(array.getElements()[i]);
    const auto *count = range ? dyn_cast_if_present<ConstantInt *>(range->getCount()) : nullptr;
    type = addArrayType(type, count && count->getSExtValue() > 0 ? count->getSExtValue() : AssumedUnknownArrayLength);
  }
  return type;
}

/// Builds a record type. If several members begin at the same byte, only the largest is kept.
TypeId DebugTypes::addRecordType(std::vector<ObjectType::Member> members, int64_t size) {
  members.push_back({"", addScalarType(ScalarType::truthValue(), 1)});
  std::ranges::stable_sort(members, {}, [&](const ObjectType::Member &member) {
    return std::pair(member.byteOffset, -program.types[member.type].sizeInBytes);
  });
  ObjectType made;
  made.kind = ObjectType::Kind::Struct;
  made.sizeInBytes = size;
  for (ObjectType::Member &member : members) {
    if (!made.members.empty() && made.members.back().byteOffset == member.byteOffset) {
      made.members.back().overlapsOtherMembers |= !member.name.empty();
      continue;
    }
    member.cellOffset = made.sizeInCells;
    made.sizeInCells += program.types[member.type].sizeInCells;
    made.sizeInBytes = std::max(made.sizeInBytes, member.byteOffset + program.types[member.type].sizeInBytes);
    made.members.push_back(std::move(member));
  }
  return addType(std::move(made));
}

static bool hasVirtualBase(const DIType *type) {
  const auto *record = dyn_cast_or_null<DICompositeType>(stripTypedefsAndQualifiers(type));
  return record && any_of(record->getElements(), [](const DINode *element) {
           const auto *part = dyn_cast<DIDerivedType>(element);
           return part && part->getTag() == dwarf::DW_TAG_inheritance &&
                  (part->isVirtual() || hasVirtualBase(part->getBaseType()));
         });
}

TypeId DebugTypes::translateRecord(const DICompositeType &record) {
  std::vector<ObjectType::Member> members;
  SmallVector<const DIDerivedType *> parts = membersAndBasesOf(record);
  // A virtual base can lie in the padding of any member that is a class.
  bool mayFillPadding = hasVirtualBase(&record);
  bool isOfDebugMode = record.getScope() && record.getScope()->getName() == "__gnu_debug";
  for (const DIDerivedType *part : parts) {
    bool isShown = !part->isArtificial() && (sources.has(part->getFile()) || !part->getName().starts_with("_"));
    TypeId type = layoutOf(part->getBaseType());
    // Hide references and the internal pointers of containers from traces, by giving them the type
    // ScalarType::truthValue(), which traces never show.
    const DIType *own = stripTypedefsAndQualifiers(part->getBaseType());
    bool isInner =
        !isShown && (parts.size() > 1 || isOfDebugMode) && program.types[type].kind == ObjectType::Kind::Scalar;
    if (part->isBitField() || isInner || (own && isPointerType(own) && own->getTag() != dwarf::DW_TAG_pointer_type))
      type = addScalarType(ScalarType::truthValue(), part->isBitField() ? 1 : program.types[type].sizeInBytes);
    bool sharesBytes = part->isBitField() || record.getTag() == dwarf::DW_TAG_union_type ||
                       (mayFillPadding && program.types[type].kind == ObjectType::Kind::Struct);
    // Give an unnamed member, such as an anonymous union, no source location. Its first line may also declare one of
    // its inner members.
    SMRange name = part->getName().empty() ? SMRange() : sources.startOfLine(part->getFile(), part->getLine());
    members.push_back({isShown ? part->getName().str() : "", type, 0, static_cast<int64_t>(part->getOffsetInBits() / 8),
                       name, sharesBytes});
  }
  return addRecordType(std::move(members), bytesOf(&record));
}

/// Returns the type stored in one of libstdc++'s aligned buffers, as used by `make_shared` and container nodes, or
/// null.
static const DIType *typeInAlignedBuffer(const DIType &type) {
  const auto *record = dyn_cast<DICompositeType>(&type);
  bool isBuffer = type.getName().starts_with("__aligned_buffer<") || type.getName().starts_with("__aligned_membuf<");
  return record && isBuffer && record->getTemplateParams().size() == 1 ? record->getTemplateParams()[0]->getType()
                                                                       : nullptr;
}

TypeId DebugTypes::translate(const DIType *type) {
  static constexpr StringLiteral Opaque[] = {"pthread_mutex_t",
                                             "pthread_spinlock_t",
                                             "pthread_cond_t",
                                             "pthread_rwlock_t",
                                             "pthread_barrier_t",
                                             "pthread_attr_t",
                                             "sem_t",
                                             "mtx_t",
                                             "cnd_t"};
  int64_t size = bytesOf(type);
  if (size && is_contained(Opaque, type->getName()) && !sources.has(type->getFile())) {
    TypeId made = addRecordType({{"", addArrayType(addScalarType(ScalarType::integer(), 4), size / 4)}}, size);
    program.types[made].isOpaque = true;
    program.types[made].tag = type->getName();
    return made;
  }
  if (const DIDerivedType *synonym = asTypedefOrQualifier(type))
    return layoutOf(synonym->getBaseType());
  if (isPointerType(type))
    return addScalarType(genericPointerType(), 8);
  if (const DIType *content = typeInAlignedBuffer(*type); content && bytesOf(content) == size)
    return layoutOf(content);
  if (const auto *composite = dyn_cast<DICompositeType>(type)) {
    if (type->getTag() == dwarf::DW_TAG_enumeration_type)
      return composite->getBaseType() ? layoutOf(composite->getBaseType()) : byteArrayType(size);
    return type->getTag() == dwarf::DW_TAG_array_type ? translateArray(*composite) : translateRecord(*composite);
  }
  const auto *basic = dyn_cast<DIBasicType>(type);
  auto width = static_cast<uint8_t>(8 * size);
  if (basic && basic->getEncoding() == dwarf::DW_ATE_float)
    return addScalarType(ScalarType::floating(width), size);
  if (!basic || size < 1 || size > 8)
    return byteArrayType(size);
  if (basic->getEncoding() == dwarf::DW_ATE_boolean)
    return addScalarType(ScalarType::boolean(), size);
  return addScalarType({width, basic->getSignedness() == DIBasicType::Signedness::Signed}, size);
}

TypeId DebugTypes::layoutOf(const DIType *type) {
  if (!type)
    return charType;
  if (auto found = translatedTypeCache.find(type); found != translatedTypeCache.end())
    return found->second;
  TypeId made = translate(type);
  return translatedTypeCache[type] = made;
}

} // namespace tenon::seq::bitcode
