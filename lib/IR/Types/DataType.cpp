//===- DataType.cpp - The types of data -----------------------------------===//

#include "tenon/IR/Types/DataType.h"
#include "tenon/Support/Numbers.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"

#include <algorithm>
#include <mutex>

using namespace llvm;

namespace tenon {

struct DataType::Node {
  Kind kind = Kind::Int;
  std::string name = "int";
  unsigned width = 0;
  DynamicAPInt low = DynamicAPInt(0), high = DynamicAPInt(0);
  uint32_t size = 0;
  std::optional<DataType> element = {};
  QueueTraits traits = {};
  std::vector<std::string> members = {};
  std::vector<DataType> fields = {};
  std::optional<DataType> index = {}; ///< An array's index type, unless that is `0..size-1`.
  std::vector<DataType> alternatives = {};
  std::vector<std::vector<uint32_t>> fieldsByTag = {};
  std::vector<DynamicAPInt> enumeratorNumbers = {};
  std::optional<int64_t> parametricOffset = {};

  // The remaining members are computed from those above.
  size_t id = 0;
  uint64_t scalarCount = 1;
  std::vector<Column> columns = {};
  bool isParametric = false;
};

/// The placeholder size() of an array or a set whose real size depends on N. It is too large for any pass to unroll.
static constexpr uint32_t ParametricPlaceholderSize = 67;

static DataType::Node parametricArrayNode(DataType element, DataType index, uint32_t size) {
  std::string name = element.name(),
              rows = size == ParametricPlaceholderSize ? "" : " by " + std::to_string(size / ParametricPlaceholderSize);
  name.insert(element.innermostElement().name().size(), "[" + index.name() + rows + "]");
  return {.kind = DataType::Kind::Array, .name = name, .size = size, .element = element, .index = index};
}

static std::vector<Column> computeColumns(DataType type) {
  if (type.isScalar())
    return {{type, type, {}}};
  if (type.isSet())
    return {{DataType::array(DataType::boolean(), type.size()), type, {}}};
  std::vector<Column> all;
  for (uint32_t part = 0; part < (type.isArray() ? 1 : type.partCount()); ++part)
    for (Column column : type.part(part).columns()) {
      if (type.isArray())
        column.type = DataType::array(column.type.innermostElement(), column.length() * type.size());
      column.pathSteps.insert(column.pathSteps.begin(), type.isArray() ? PartStep{{}, type.size(), type.index()}
                                                                       : PartStep{type.memberNames()[part]});
      column.isInVariant |= type.hasVariants();
      all.push_back(std::move(column));
    }
  return all;
}

DataType::DataType(Node described) {
  // The table is never destroyed, because other threads may still use types when the process ends.
  static auto &known = *new StringMap<Node>;
  static auto &lock = *new std::recursive_mutex;
  std::string key = described.name + ":" + join(described.members, ",");
  for (DataType field : concat<DataType>(described.fields, described.alternatives))
    key += ":" + std::to_string(field.node->id);
  for (const DynamicAPInt &member : described.enumeratorNumbers)
    key += "," + printInteger(member);
  for (const std::optional<DataType> &inner : {described.element, described.index})
    if (inner)
      key += ":" + std::to_string(inner->node->id);

  std::lock_guard guard(lock);
  auto [entry, isNew] = known.try_emplace(key, std::move(described));
  Node &stored = entry->second;
  node = &stored;
  if (!isNew)
    return;
  stored.id = known.size();
  stored.scalarCount = isScalar() ? 1 : offsetOf(partCount());
  stored.columns = computeColumns(*this);
  std::optional<DataType> over = isSet() ? stored.element : stored.index;
  stored.isParametric = stored.parametricOffset || (over && over->isParametric()) ||
                        (stored.element && stored.element->isParametric()) ||
                        any_of(stored.fields, std::mem_fn(&DataType::isParametric));
  if (over && over->parametricOffset())
    for (Column &column : stored.columns)
      column.type = DataType(parametricArrayNode(column.type.innermostElement(), *over, column.length()));
}

DataType::DataType() {
  static const DataType Integer{Node()};
  node = Integer.node;
}

DataType DataType::real() {
  return DataType({Kind::Real, "real"});
}

DataType DataType::boolean() {
  static const DataType Boolean({.kind = Kind::Bool, .name = "bool", .high = DynamicAPInt(1)});
  return Boolean;
}

DataType DataType::bits(unsigned width) {
  return DataType({Kind::Bits, "bits[" + std::to_string(width) + "]", width, DynamicAPInt(0), powerOfTwo(width) - 1});
}

DataType DataType::range(const DynamicAPInt &low, const DynamicAPInt &high) {
  assert(low <= high && "a type has values");
  return DataType({Kind::Range, printInteger(low) + ".." + printInteger(high), 0, low, high});
}

DataType DataType::rangeWithGaps(std::vector<DynamicAPInt> numbers) {
  llvm::sort(numbers);
  numbers.erase(llvm::unique(numbers), numbers.end());
  DataType all = range(numbers.front(), numbers.back());
  if (all.valueCount() == std::ssize(numbers))
    return all;
  return DataType({.kind = Kind::Range,
                   .name = all.name(),
                   .low = all.low(),
                   .high = all.high(),
                   .enumeratorNumbers = std::move(numbers)});
}

/// The range's high() is its value nearest to zero, not its real upper bound. ParametricContext::raiseMinSizeFor()
/// makes N large enough for the range to include that value.
DataType DataType::parametricRange(int64_t low, int64_t offset) {
  std::string name =
      std::to_string(low) + "..N" + (offset > 0 ? "+" : "") + (offset == 0 ? "" : std::to_string(offset));
  return DataType({.name = name,
                   .low = DynamicAPInt(low),
                   .high = DynamicAPInt(std::max<int64_t>(low, 0)),
                   .parametricOffset = offset});
}

bool DataType::isParametric() const {
  return node->isParametric;
}

std::optional<int64_t> DataType::parametricOffset() const {
  return node->parametricOffset;
}

DataType DataType::zeroBasedRange(uint64_t count) {
  return range(DynamicAPInt(0), DynamicAPInt(static_cast<int64_t>(count) - 1));
}

DataType DataType::enumeration(StringRef name, std::vector<std::string> members) {
  DynamicAPInt last(std::ssize(members) - 1);
  return DataType({.kind = Kind::Enum, .name = name.str(), .high = last, .members = std::move(members)});
}

DataType DataType::record(StringRef name, std::vector<std::string> members, std::vector<DataType> types) {
  return DataType(
      {.kind = Kind::Record, .name = name.str(), .members = std::move(members), .fields = std::move(types)});
}

DataType DataType::array(DataType element, uint32_t size) {
  std::string name = element.name();
  name.insert(element.innermostElement().name().size(), "[" + std::to_string(size) + "]");
  return DataType({.kind = Kind::Array, .name = name, .size = size, .element = element});
}

DataType DataType::array(DataType element, DataType index) {
  if (index.parametricOffset())
    return DataType(parametricArrayNode(element, index, ParametricPlaceholderSize));
  auto size = static_cast<uint32_t>(static_cast<int64_t>(index.valueCount()));
  if (index == zeroBasedRange(size))
    return array(element, size);
  std::string name = element.name();
  name.insert(element.innermostElement().name().size(), "[" + index.name() + "]");
  return DataType({.kind = Kind::Array, .name = name, .size = size, .element = element, .index = index});
}

static DataType::Node sequenceNode(DataType::Kind kind, const std::string &word, DataType element, uint32_t capacity) {
  return {.kind = kind,
          .name = word + "<" + element.name() + ", " + std::to_string(capacity) + ">",
          .size = capacity,
          .element = element,
          .members = {"length", "item"},
          .fields = {DataType::zeroBasedRange(capacity + 1), DataType::array(element, capacity)}};
}

DataType DataType::list(DataType element, uint32_t capacity) {
  return DataType(sequenceNode(Kind::List, "list", element, capacity));
}

DataType DataType::sortedSet(DataType member, uint32_t capacity) {
  return DataType(sequenceNode(Kind::SortedSet, "set", member, capacity));
}

DataType DataType::option(DataType value) {
  return DataType({.kind = Kind::Option,
                   .name = value.name() + "?",
                   .size = 1,
                   .element = value,
                   .members = {"some", "value"},
                   .fields = {boolean(), value}});
}

DataType DataType::unionOf(StringRef name, std::vector<DataType> alternatives) {
  Node all{.kind = Kind::Union, .name = name.str(), .members = {"tag"}, .fields = {DataType()}};
  std::vector<std::string> tags;
  std::vector<std::pair<std::string, DataType>> known(1);
  for (DataType record : alternatives) {
    tags.push_back(record.name());
    std::vector<uint32_t> &own = all.fieldsByTag.emplace_back();
    for (auto [member, type] : zip(record.memberNames(), record.parts())) {
      if (own.emplace_back(llvm::find(known, std::pair(member, type)) - known.begin()) < known.size())
        continue;
      known.emplace_back(member, type);
      all.fields.push_back(type);
      std::string unique = member;
      while (is_contained(all.members, unique))
        unique.insert(0, record.name() + "_");
      all.members.push_back(unique);
    }
  }
  all.fields.front() = enumeration("tag of " + all.name, std::move(tags));
  all.alternatives = std::move(alternatives);
  return DataType(std::move(all));
}

DataType DataType::set(DataType member) {
  auto size = member.parametricOffset() ? ParametricPlaceholderSize
                                        : static_cast<uint32_t>(static_cast<int64_t>(member.valueCount()));
  return DataType({.kind = Kind::Set, .name = "set<" + member.name() + ">", .size = size, .element = member});
}

DataType DataType::queue(DataType message, uint32_t capacity, QueueTraits traits) {
  Node queue{.kind = Kind::Queue, .size = capacity, .element = message, .traits = traits};
  queue.name = "channel<" + message.name() + " buffer " + std::to_string(capacity) + (traits.loses ? " lossy" : "") +
               (traits.duplicates ? " duplicating" : "") + (traits.reorders ? " reordering" : "") + ">";
  queue.members = {"length", "item"};
  queue.fields = {zeroBasedRange(capacity + 1), array(message, capacity)};
  if (traits.duplicates) {
    queue.members.emplace_back("twice");
    queue.fields.push_back(array(boolean(), capacity));
  }
  return DataType(std::move(queue));
}

DataType::Kind DataType::kind() const {
  return node->kind;
}

const std::string &DataType::name() const {
  return node->name;
}

unsigned DataType::width() const {
  return node->width;
}

const DynamicAPInt &DataType::low() const {
  return node->low;
}

const DynamicAPInt &DataType::high() const {
  return node->high;
}

ArrayRef<DynamicAPInt> DataType::enumeratorNumbers() const {
  return node->enumeratorNumbers;
}

DataType DataType::element() const {
  assert(node->element && "the type is a container");
  return node->element.value_or(*this);
}

uint32_t DataType::size() const {
  return node->size;
}

DataType DataType::index() const {
  return node->index.value_or(zeroBasedRange(size()));
}

ArrayRef<DataType> DataType::alternatives() const {
  return node->alternatives;
}

ArrayRef<uint32_t> DataType::fieldsOfAlternative(uint32_t tag) const {
  return node->fieldsByTag[tag];
}

uint32_t DataType::variantCount() const {
  return isUnion() ? alternatives().size() : hasVariants() ? size() + 1 : 0;
}

bool DataType::variantUsesSlot(uint32_t variant, uint32_t slot) const {
  return isUnion() ? is_contained(fieldsOfAlternative(variant), slot + 1) : slot < variant;
}

uint32_t DataType::maxSortedSetCapacity() const {
  if (isArray())
    return element().maxSortedSetCapacity();
  uint32_t most = isSortedSet() ? size() : 0;
  if (mayHaveUnusedSlots())
    for (DataType inner : parts())
      most = std::max(most, inner.maxSortedSetCapacity());
  return most;
}

bool DataType::mayHaveUnusedSlots() const {
  return any_of(columns(), std::mem_fn(&Column::isInVariant));
}

bool DataType::hasGaps() const {
  if (isScalar())
    return !enumeratorNumbers().empty();
  return hasFields() ? any_of(node->fields, std::mem_fn(&DataType::hasGaps)) : element().hasGaps();
}

QueueTraits DataType::traits() const {
  return node->traits;
}

ArrayRef<std::string> DataType::memberNames() const {
  return node->members;
}

std::optional<uint32_t> DataType::findMember(StringRef member) const {
  const auto *found = llvm::find(memberNames(), member);
  return found == memberNames().end() ? std::nullopt
                                      : std::optional(static_cast<uint32_t>(found - memberNames().begin()));
}

uint32_t DataType::partCount() const {
  return hasFields() ? static_cast<uint32_t>(node->fields.size()) : size();
}

DataType DataType::part(uint32_t number) const {
  return hasFields() ? node->fields[number] : isSet() ? boolean() : element();
}

std::vector<DataType> DataType::parts() const {
  return isArray() || isSet() ? std::vector(size(), part(0)) : node->fields;
}

uint64_t DataType::offsetOf(uint32_t number) const {
  if (!hasFields())
    return number * part(0).scalarCount();
  uint64_t offset = 0;
  for (DataType field : ArrayRef(node->fields).take_front(number))
    offset += field.scalarCount();
  return offset;
}

uint64_t DataType::scalarCount() const {
  return node->scalarCount;
}

std::vector<DataType> DataType::scalarTypes() const {
  if (columns().size() == 1)
    return std::vector(static_cast<size_t>(scalarCount()), columns().front().type.innermostElement());
  std::vector<DataType> all, ofPart;
  for (uint32_t number = 0; number < partCount(); ++number) {
    if (number == 0 || hasFields())
      ofPart = part(number).scalarTypes();
    append_range(all, ofPart);
  }
  return all;
}

ArrayRef<Column> DataType::columns() const {
  return node->columns;
}

uint32_t DataType::firstColumnOfField(uint32_t field) const {
  uint32_t column = 0;
  for (DataType earlier : ArrayRef(node->fields).take_front(field))
    column += earlier.columns().size();
  return column;
}

bool DataType::isFinite() const {
  return none_of(columns(), [](const Column &column) {
    return column.sourceType.is(Kind::Int) || column.sourceType.is(Kind::Real);
  });
}

bool DataType::containsValue(ArrayRef<Rational> value) const {
  return equal(scalarTypes(), value, [](DataType type, const Rational &scalar) {
    return (!type.isFinite() && !type.isParametric()) ||
           (type.low() <= scalar.numerator && scalar.numerator <= type.high());
  });
}

std::vector<Rational> DataType::valueNearestZero() const {
  auto hasZero = [](const Column &column) {
    return column.type.innermostElement().low() <= 0 && column.type.innermostElement().high() >= 0;
  };
  if (all_of(columns(), hasZero))
    return std::vector<Rational>(static_cast<size_t>(scalarCount()));
  std::vector<Rational> value;
  for (DataType scalar : scalarTypes())
    value.emplace_back(std::clamp(DynamicAPInt(0), scalar.low(), scalar.high()));
  return value;
}

DataType DataType::valueType() const {
  if (!innermostElement().is(Kind::Range) && !innermostElement().parametricOffset())
    return *this;
  if (node->index && node->index->parametricOffset())
    return DataType(parametricArrayNode(element().valueType(), index(), size()));
  return isArray() ? array(element().valueType(), index()) : DataType();
}

static void distributeScalars(DataType type, MutableArrayRef<std::vector<uint32_t>> columns, uint32_t &next) {
  if (type.isScalar())
    return columns.front().push_back(next++);
  if (type.hasFields()) {
    for (uint32_t part = 0; part < type.partCount(); ++part)
      distributeScalars(type.part(part), columns.drop_front(type.firstColumnOfField(part)), next);
    return;
  }
  uint32_t count = type.partCount(), first = next;
  if (count == 0)
    return;
  // All elements have the same layout, so shift the positions of the first one.
  distributeScalars(type.part(0), columns, next);
  uint32_t stride = next - first;
  for (auto [column, positions] : zip_first(type.part(0).columns(), columns)) {
    size_t own = column.length(), known = positions.size();
    positions.resize(known + own * (count - 1));
    for (size_t i = known; i < positions.size(); ++i)
      positions[i] = positions[i - own] + stride;
  }
  next = first + stride * count;
}

std::vector<std::vector<uint32_t>> scalarsByColumn(DataType type) {
  std::vector<std::vector<uint32_t>> columns(type.columns().size());
  uint32_t next = 0;
  distributeScalars(type, columns, next);
  return columns;
}

Sort sortOf(DataType type) {
  assert(type.isFlat() && "the layout has taken other types apart");
  return type.isArray()                  ? Sort::array(sortOf(type.element()), type.size())
         : type.is(DataType::Kind::Real) ? Sort::real()
         : type.is(DataType::Kind::Bool) ? Sort::boolean()
         : type.is(DataType::Kind::Bits) ? Sort::bits(type.width())
                                         : Sort::integer();
}

} // namespace tenon
