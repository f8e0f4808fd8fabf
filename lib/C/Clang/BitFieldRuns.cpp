//===- BitFieldRuns.cpp - Adjacent bit fields are one memory location -----===//

#include "BitFieldRuns.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Bitcode/BitcodeReader.h"
#include "llvm/IR/GetElementPtrTypeIterator.h"
#include "llvm/IR/IRBuilder.h"
#include "llvm/IR/InstIterator.h"
#include "llvm/IR/Operator.h"

using namespace llvm;

namespace tenon::seq::bitcode {

namespace {

/// Clang's layout dump for one struct.
struct RecordDump {
  StringRef declaration; ///< The syntax tree, with a line for each node.
  StringRef layout;      ///< The LLVM type, and a line for each bit field of nonzero width.
};

/// Maps a struct and the offset of a bit field storage unit in it to the distance in bytes from the start of the unit's
/// run of adjacent bit fields.
using UnitOffsetsInBitFieldRuns = DenseMap<std::pair<StructType *, uint64_t>, int64_t>;

} // namespace

/// Returns the name of a record's LLVM type, undoing LLVM's quoting and its hexadecimal escapes.
static std::string typeNameOf(const RecordDump &record) {
  StringRef printed = record.layout.split("LLVMType:%").second.split(" = type ").first.trim('"');
  std::string name;
  while (!printed.empty()) {
    bool isEscaped = printed.consume_front("\\") && !printed.starts_with("\\");
    name += isEscaped ? fromHex(printed.take_front(2)) : printed.take_front().str();
    printed = printed.substr(isEscaped ? 2 : 1);
  }
  return name;
}

/// Returns the byte offset of each bit field's storage unit, in declaration order.
static std::vector<int64_t> storageUnitOffsetsOf(const RecordDump &record) {
  std::vector<int64_t> units;
  for (StringRef rest : drop_begin(split(record.layout, " StorageOffset:")))
    (void)rest.consumeInteger(10, units.emplace_back());
  return units;
}

static std::vector<RecordDump> recordsWithSeveralStorageUnits(StringRef layouts) {
  std::vector<RecordDump> records;
  for (StringRef text : drop_begin(split(layouts, "*** Dumping IRgen Record Layout\n"))) {
    auto [declaration, rest] = text.split("\nLayout: <CGRecordLayout\n");
    if (RecordDump record{declaration, rest.split("\n]>").first}; !all_equal(storageUnitOffsetsOf(record)))
      records.push_back(record);
  }
  return records;
}

/// Returns, for each bit field of nonzero width, whether it is the first in a run of adjacent bit fields.
static std::vector<bool> markBitFieldRunStarts(const RecordDump &record) {
  SmallVector<StringRef> lines(split(record.declaration, '\n'));
  std::vector<bool> beginnings;
  bool isInRun = false;
  for (auto [i, line] : enumerate(lines)) {
    // In the syntax tree dump, the line of a direct member starts with `|-FieldDecl` or `` `-FieldDecl ``. A bit
    // field's width is the first child of that node.
    if (!line.substr(1).starts_with("-FieldDecl "))
      continue;
    bool hasBits = i + 2 < lines.size() && lines[i + 1].substr(3).starts_with("-ConstantExpr ") &&
                   !lines[i + 2].ends_with("-value: Int 0");
    if (hasBits)
      beginnings.push_back(!isInRun);
    isInRun = hasBits;
  }
  return beginnings;
}

static void addUnitOffsetsInRuns(const RecordDump &record, LLVMContext &context, UnitOffsetsInBitFieldRuns &distances) {
  std::vector<int64_t> units = storageUnitOffsetsOf(record);
  std::vector<bool> beginnings = markBitFieldRunStarts(record);
  // The dump shows a `consteval` initializer like a bit field width, which can make the two counts differ. Then treat
  // all bit fields of the struct as one run, so that no race is missed.
  if (beginnings.size() != units.size())
    beginnings.assign(units.size(), false);
  StructType *type = StructType::getTypeByName(context, typeNameOf(record));
  int64_t first = units.front();
  for (auto [unit, begins] : zip_equal(units, beginnings)) {
    if (begins)
      first = unit;
    if (type && unit != first)
      distances[{type, unit}] = unit - first;
  }
}

/// If `pointer` addresses a bit field storage unit, returns its distance in bytes from the start of its run of adjacent
/// bit fields. Otherwise returns 0.
static int64_t offsetInBitFieldRun(llvm::Value *pointer, const UnitOffsetsInBitFieldRuns &distances,
                                   const DataLayout &layout) {
  while (auto *conversion = dyn_cast<BitCastOperator>(pointer))
    pointer = conversion->getOperand(0);
  auto *path = dyn_cast<GEPOperator>(pointer);
  if (!path || !path->hasIndices())
    return 0;
  auto last = std::next(gep_type_begin(path), path->getNumIndices() - 1);
  StructType *record = last.getStructTypeOrNull();
  if (!record)
    return 0;
  uint64_t position = cast<ConstantInt>(last.getOperand())->getZExtValue();
  return distances.lookup({record, layout.getStructLayout(record)->getElementOffset(position)});
}

/// Inserts a load of the first byte of the bit field run, which lies `distance` bytes before the address of `access`.
/// If `access` is a store, that byte is also written back unchanged.
static void insertAccessToRunStart(llvm::Instruction &access, int64_t distance) {
  IRBuilder<> builder(&access);
  llvm::Value *start = builder.Insert(GetElementPtrInst::Create(
      builder.getInt8Ty(), getLoadStorePointerOperand(&access), {builder.getInt64(-distance)}));
  llvm::Value *byte = builder.CreateLoad(builder.getInt8Ty(), start, "bf.load");
  if (isa<StoreInst>(access))
    builder.CreateStore(byte, start);
}

Expected<std::unique_ptr<Module>> parseWithBitFieldRuns(MemoryBufferRef bitcode, StringRef layouts,
                                                        LLVMContext &context) {
  Expected<std::unique_ptr<Module>> module = parseBitcodeFile(bitcode, context);
  std::vector<RecordDump> records = recordsWithSeveralStorageUnits(layouts);
  if (!module || records.empty())
    return module;

  // Parse a copy in a fresh context to get Clang's type names, since LLVM renames types that clash with an earlier
  // module.
  LLVMContext alone;
  Expected<std::unique_ptr<Module>> copy = parseBitcodeFile(bitcode, alone);
  if (!copy)
    return copy.takeError();
  UnitOffsetsInBitFieldRuns distances;
  for (const RecordDump &record : records)
    addUnitOffsetsInRuns(record, alone, distances);
  for (auto [function, copied] : zip_equal(**module, **copy))
    for (auto [instruction, same] : zip(instructions(function), instructions(copied)))
      if (llvm::Value *pointer = getLoadStorePointerOperand(&same))
        if (int64_t distance = offsetInBitFieldRun(pointer, distances, (*copy)->getDataLayout()))
          insertAccessToRunStart(instruction, distance);
  return module;
}

} // namespace tenon::seq::bitcode
