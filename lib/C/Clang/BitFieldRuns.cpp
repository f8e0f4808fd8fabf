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

/// What Clang prints of one struct.
struct RecordDump {
  StringRef declaration; ///< The syntax tree, with a line for each node.
  StringRef layout;      ///< The type of LLVM, and a line for each bit field whose width is not 0.
};

/// For a struct and the offset of a unit in it, the bytes that lie between the start of its run and that unit.
using DistancesInRuns = DenseMap<std::pair<StructType *, uint64_t>, int64_t>;

} // namespace

/// LLVM quotes a name that has unusual characters, and writes some of them as a backslash and two hexadecimal digits.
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

/// The offset of the unit of each bit field, in the order of their declarations.
static std::vector<int64_t> unitsOf(const RecordDump &record) {
  std::vector<int64_t> units;
  for (StringRef rest : drop_begin(split(record.layout, " StorageOffset:")))
    (void)rest.consumeInteger(10, units.emplace_back());
  return units;
}

static std::vector<RecordDump> recordsWithSeveralUnits(StringRef layouts) {
  std::vector<RecordDump> records;
  for (StringRef text : drop_begin(split(layouts, "*** Dumping IRgen Record Layout\n"))) {
    auto [declaration, rest] = text.split("\nLayout: <CGRecordLayout\n");
    if (RecordDump record{declaration, rest.split("\n]>").first}; !all_equal(unitsOf(record)))
      records.push_back(record);
  }
  return records;
}

/// For each bit field whose width is not 0, whether it begins a run.
static std::vector<bool> beginningsOfRuns(const RecordDump &record) {
  SmallVector<StringRef> lines(split(record.declaration, '\n'));
  std::vector<bool> beginnings;
  bool isInRun = false;
  for (auto [i, line] : enumerate(lines)) {
    // The lines of the members have one character before their dash. A width is the first child of its member.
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

static void addDistances(const RecordDump &record, LLVMContext &context, DistancesInRuns &distances) {
  std::vector<int64_t> units = unitsOf(record);
  std::vector<bool> beginnings = beginningsOfRuns(record);
  // An initializer that calls a `consteval` function looks like a width. One run for the whole struct misses no race.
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

/// The bytes from the start of a run to the unit that `pointer` leads to. It is 0 if that is no later unit of a run.
static int64_t distanceInRun(llvm::Value *pointer, const DistancesInRuns &distances, const DataLayout &layout) {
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

/// A store writes the byte back as it was, as it does with the neighbors of a bit field within its unit.
static void touchStartOfRun(llvm::Instruction &access, int64_t distance) {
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
  std::vector<RecordDump> records = recordsWithSeveralUnits(layouts);
  if (!module || records.empty())
    return module;

  // The reader renames a type whose name an earlier module has, so only a copy that stands alone has Clang's names.
  LLVMContext alone;
  Expected<std::unique_ptr<Module>> copy = parseBitcodeFile(bitcode, alone);
  if (!copy)
    return copy.takeError();
  DistancesInRuns distances;
  for (const RecordDump &record : records)
    addDistances(record, alone, distances);
  for (auto [function, copied] : zip_equal(**module, **copy))
    for (auto [instruction, same] : zip(instructions(function), instructions(copied)))
      if (llvm::Value *pointer = getLoadStorePointerOperand(&same))
        if (int64_t distance = distanceInRun(pointer, distances, (*copy)->getDataLayout()))
          touchStartOfRun(instruction, distance);
  return module;
}

} // namespace tenon::seq::bitcode
