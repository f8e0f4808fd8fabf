//===- FlatMemory.cpp - The memory of a single run ------------------------===//

#include "FlatMemory.h"

#include "tenon/Support/Tuning.h"

#include "llvm/Support/Endian.h"

using namespace llvm;
using support::endian::read64le, support::endian::write64le;

namespace tenon::seq::bytecode {

/// The eight byte tags of a stored 64-bit number, and of a stored pointer, each packed into one word.
static constexpr uint64_t NumberTags = 0x0101010101010101, PointerTags = 0x0f0e0d0c0b0a0908;

static uint64_t maskOfBytes(unsigned size) {
  return ~uint64_t(0) >> (64 - 8 * size);
}

FlatMemory::FlatMemory(const Program &program, const Bytecode &code, PieceTable &pieces, const Budget &budget,
                       std::function<void()> onOutOfMemory)
    : code(code), pieces(pieces), budget(budget), onOutOfMemory(std::move(onOutOfMemory)),
      objects(program.variables.size() + 1), globalObjectCount(objects.size()) {
  for (auto [id, variable] : enumerate(program.variables))
    if (variable.function == None)
      objects[id + 1] = {{code.storage[id].bytes, static_cast<VarId>(id), variable.aggregateType}, 0, true};
}

void FlatMemory::reset() {
  objects.resize(globalObjectCount);
  for (ObjectId id : usedGlobals)
    objects[id] = {objects[id].info, 0, true};
  usedGlobals.clear();
  sideTable.clear();
  pageBytes = 0;
  isOverBudget = false;
}

/// Accounts for memory that is about to be allocated. The budget is checked only once per
/// tuning::BytesPerRunMemoryCheck, since a check costs a system call.
void FlatMemory::accountForAllocation(size_t bytes) {
  bytesSinceCheck += bytes;
  if (bytesSinceCheck < tuning::BytesPerRunMemoryCheck || budget.allows(std::exchange(bytesSinceCheck, 0)))
    return;
  isOverBudget = true;
  onOutOfMemory();
}

Value FlatMemory::create(ObjectInfo facts, int byte) {
  accountForAllocation(objects.size() == objects.capacity() ? objects.size_in_bytes() : sizeof(Object));
  objects.push_back({facts, byte});
  return Value::pointer(static_cast<ObjectId>(objects.size() - 1));
}

void FlatMemory::dropPages(Object &object) {
  for (const std::unique_ptr<uint8_t[]> &page : object.pages)
    pageBytes -= page ? static_cast<size_t>(object.pageSize()) : 0;
  object.pages.clear();
}

void FlatMemory::destroy(ObjectId id) {
  dropPages(objects[id]);
  objects[id].info.bytes = -1;
}

/// Allocates a page, with slack at its end so that eight bytes or tags can always be accessed at once.
void FlatMemory::addPage(ObjectId id, size_t number) {
  Object &object = objects[id];
  if (id < globalObjectCount && object.pages.empty())
    usedGlobals.push_back(id);
  auto size = static_cast<size_t>(object.pageSize());
  size_t pageCount = std::max(object.pages.size(), number + 1);
  accountForAllocation(2 * size + MaxValueBytes + (pageCount - object.pages.size()) * sizeof(void *));
  object.pages.resize(pageCount);
  pageBytes += size;
  uint8_t *page = new uint8_t[2 * size + MaxValueBytes];
  object.pages[number].reset(page);
  std::fill_n(page, size, object.fillByte);
  std::fill_n(page + size, size + MaxValueBytes, object.fillByte == UninitializedByte ? UninitializedTag : NumberTag);
  if (!object.hasInitialValues)
    return;
  int64_t first = static_cast<int64_t>(number) * tuning::CRunPageBytes;
  const std::vector<Bytecode::InitialValue> &all = code.storage[object.info.variable].initial;
  for (auto next = partition_point(all, [&](const auto &initial) { return initial.offset < first; });
       next != all.end() && next->offset < first + tuning::CRunPageBytes; ++next)
    writeWithoutSplitting(Value::pointer(id, next->offset), next->size, next->value);
}

FlatMemory::Span FlatMemory::spanAt(Value pointer) {
  Object &object = objects[pointer.object()];
  auto number = static_cast<size_t>(pointer.offset()) / tuning::CRunPageBytes,
       within = static_cast<size_t>(pointer.offset()) % tuning::CRunPageBytes;
  if (number >= object.pages.size() || !object.pages[number])
    addPage(pointer.object(), number);
  uint8_t *bytes = object.pages[number].get() + within;
  return {bytes, bytes + object.pageSize(), object.pageSize() - static_cast<int64_t>(within)};
}

/// Returns the value that begins at a byte, with its size. Numbers are returned one byte at a time.
FlatMemory::SizedValue FlatMemory::valueStartingAt(Value start) {
  Span span = spanAt(start);
  if (*span.tags == SideTableTag)
    return sideTable.lookup(start.bits);
  if (*span.tags != PointerTag)
    return {*span.tags == UninitializedTag ? Value{0, Value::Kind::Uninitialized} : Value{lowBytes(*span.bytes, 1)}, 1};
  uint64_t bits = 0;
  for (unsigned i = 0; i < MaxValueBytes; ++i)
    bits |= uint64_t(*spanAt(start.movedBy(i)).bytes) << 8 * i;
  return {{static_cast<int64_t>(bits), Value::Kind::Pointer}, MaxValueBytes};
}

Value FlatMemory::readPieces(Value pointer, unsigned size) {
  uint8_t tag = *spanAt(pointer).tags;
  unsigned before = tag < PointerTag ? 0 : tag % MaxValueBytes;
  Pieces all;
  while (all.size() < before + size) {
    SizedValue stored = valueStartingAt(pointer.movedBy(std::ssize(all) - before));
    if (all.empty() && before == 0 && stored.size == size)
      return stored.value;
    pieces.split(stored.value, stored.size, all);
  }
  return pieces.join(ArrayRef(all).slice(before, size));
}

Value FlatMemory::read(Value pointer, unsigned size) {
  if (Span span = spanAt(pointer); size <= span.bytesLeftInPage) {
    uint64_t tags = read64le(span.tags) & maskOfBytes(size);
    auto bits = static_cast<int64_t>(read64le(span.bytes));
    if (tags == (NumberTags & maskOfBytes(size)))
      return {lowBytes(bits, size)};
    if (tags == PointerTags)
      return {bits, Value::Kind::Pointer};
  }
  return readPieces(pointer, size);
}

/// Stores a value. No existing value may straddle either end of these bytes.
void FlatMemory::writeWithoutSplitting(Value pointer, unsigned size, Value value) {
  uint64_t tags = PointerTags + PointerTag * NumberTags;
  if (value.kind == Value::Kind::Number && value.bits == lowBytes(value.bits, size))
    tags = NumberTags;
  else if (value.kind == Value::Kind::Uninitialized)
    tags = UninitializedTag;
  else if (value.kind == Value::Kind::Pointer && !value.boundsEnd && size == MaxValueBytes)
    tags = PointerTags;
  else
    sideTable[pointer.bits] = {value, size};
  auto bits = static_cast<uint64_t>(value.bits);
  if (Span span = spanAt(pointer); size <= span.bytesLeftInPage) {
    uint64_t mask = maskOfBytes(size);
    write64le(span.bytes, (read64le(span.bytes) & ~mask) | (bits & mask));
    write64le(span.tags, (read64le(span.tags) & ~mask) | (tags & mask));
    return;
  }
  for (unsigned i = 0; i < size; ++i) {
    Span span = spanAt(pointer.movedBy(i));
    *span.bytes = static_cast<uint8_t>(bits >> 8 * i);
    *span.tags = static_cast<uint8_t>(tags >> 8 * i);
  }
}

/// Splits into single bytes any value that straddles either end of the `count` bytes at `pointer`.
void FlatMemory::splitStraddlingValues(Value pointer, int64_t count) {
  for (Value edge : {pointer, pointer.movedBy(count)}) {
    uint8_t tag = edge.offset() < objects[edge.object()].info.bytes ? *spanAt(edge).tags : uint8_t(UninitializedTag);
    if (tag < PointerTag || tag % MaxValueBytes == 0)
      continue;
    Value start = edge.movedBy(-int64_t(tag % MaxValueBytes));
    SizedValue stored = valueStartingAt(start);
    for (unsigned i = 0; i < stored.size; ++i)
      writeWithoutSplitting(start.movedBy(i), 1, pieces.slice(stored.value, stored.size, i, 1));
  }
}

void FlatMemory::write(Value pointer, unsigned size, Value value) {
  Span span = spanAt(pointer);
  uint64_t tags = read64le(span.tags) & maskOfBytes(size);
  if (size > span.bytesLeftInPage || ((tags & ~NumberTags) && tags != PointerTags))
    splitStraddlingValues(pointer, size);
  writeWithoutSplitting(pointer, size, value);
}

void FlatMemory::fill(Value to, int byte, int64_t count) {
  if (Object &object = objects[to.object()]; count == object.info.bytes && count > tuning::CRunPageBytes) {
    dropPages(object);
    if (std::exchange(object.hasInitialValues, false))
      usedGlobals.push_back(to.object());
    object.fillByte = byte;
    return;
  }
  splitStraddlingValues(to, count);
  for (int64_t done = 0; done < count && !isExhausted();) {
    Span span = spanAt(to.movedBy(done));
    int64_t part = std::min(span.bytesLeftInPage, count - done);
    std::fill_n(span.bytes, part, byte);
    std::fill_n(span.tags, part, NumberTag);
    done += part;
  }
}

void FlatMemory::copy(Value to, Value from, int64_t count) {
  splitStraddlingValues(from, count);
  splitStraddlingValues(to, count);
  copiedBytes.clear();
  copiedTags.clear();
  accountForAllocation(2 * static_cast<size_t>(count));
  while (std::ssize(copiedBytes) < count) {
    if (isOverBudget)
      return;
    Span span = spanAt(from.movedBy(std::ssize(copiedBytes)));
    int64_t part = std::min(span.bytesLeftInPage, count - std::ssize(copiedBytes));
    copiedBytes.insert(copiedBytes.end(), span.bytes, span.bytes + part);
    copiedTags.insert(copiedTags.end(), span.tags, span.tags + part);
  }
  SmallVector<std::pair<int64_t, SizedValue>> copiedOthers;
  for (int64_t i = 0; i < count && !sideTable.empty(); ++i)
    if (copiedTags[i] == SideTableTag)
      copiedOthers.emplace_back(to.bits + i, sideTable.lookup(from.bits + i));
  for (const auto &[start, stored] : copiedOthers)
    sideTable[start] = stored;
  for (int64_t done = 0; done < count && !isOverBudget;) {
    Span span = spanAt(to.movedBy(done));
    int64_t part = std::min(span.bytesLeftInPage, count - done);
    std::copy_n(&copiedBytes[done], part, span.bytes);
    std::copy_n(&copiedTags[done], part, span.tags);
    done += part;
  }
}

} // namespace tenon::seq::bytecode
