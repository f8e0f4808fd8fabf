//===- Primitives.cpp - Executing the primitives of the C library ---------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Read/CLibraryFaults.h"
#include "tenon/C/Read/FloatingPoint.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"

#include <cerrno>

using namespace llvm;

namespace tenon::seq::bytecode {

void Machine::reportInvalidLibraryCall() {
  std::string text;
  for (const Bytecode::InitialValue &letter : code.storage[operand(0).object() - 1].initial)
    text += static_cast<char>(letter.value.bits);
  reportUndefinedBehavior("invalid call", text);
}

void Machine::checkLockLifetime() {
  Value last = operandAsPointer(0);
  bool begins = operandAsNumber(1);
  if (!checkAccess(last, sizeof(int32_t), /*isWrite=*/begins))
    return;
  Value mark = read(last, sizeof(int32_t));
  if (begins && mark == LiveLockBytes)
    reportUndefinedBehavior("invalid call", "the object has been initialized before, and has not been destroyed");
  if (begins)
    write(last, sizeof(int32_t), LiveLockBytes);
  else if (mark.kind != Kind::Number && gapKindForNonNumber(mark) == Gap::Kind::CopiedLockBytes)
    reportUndefinedBehavior("invalid call",
                            "the object is only a copy of a lock, condition variable, barrier or semaphore");
}

std::string Machine::describeMismatchedFree(ObjectInfo block) {
  int64_t allocationForm = runningInstruction->operands.size() > 1 ? operandAsNumber(1) : int64_t(Malloc),
          size = runningInstruction->operands.size() > 2 ? operandAsNumber(2) : 0;
  auto spell = [](int64_t one, StringRef plain, StringRef keyword) {
    return ((one & Aligned ? "an aligned `" : "`") + (one == Malloc ? plain : keyword) + (one & NewArray ? "[]`" : "`"))
        .str();
  };
  if (block.allocationForm != allocationForm)
    return "memory from " + spell(block.allocationForm, "malloc", "new") + " is released by " +
           spell(allocationForm, "free", "delete");
  if (size && size != block.bytes)
    return "the block has " + std::to_string(block.bytes) + " bytes, but is released as one of " +
           std::to_string(size) + ", as through a base class without a virtual destructor";
  return "";
}

void Machine::freeBlock(Value pointer) {
  if (pointer.kind == Kind::PlatformDependent || pointer.kind == Kind::Pieces)
    return cutOffRun(gapKindForNonNumber(pointer));
  ObjectInfo facts = pointer.isAddress() ? objectInfoOf(pointer, /*isAccess=*/false) : ObjectInfo();
  bool isDelete = runningInstruction->operands.size() > 1;
  const char *what = isDelete ? "invalid `delete`" : "invalid `free`";
  if (!pointer.isAddress() || facts.variable != None || pointer.offset() != 0)
    return reportUndefinedBehavior(what,
                                   Twine(isDelete ? "this form of `new`" : "`malloc`") + " has not given this pointer");
  if (!facts.isLive())
    return reportUndefinedBehavior(what, "the memory has been freed before");
  if (std::string wrong = describeMismatchedFree(facts); !wrong.empty())
    reportUndefinedBehavior(what, wrong);
  destroy(pointer);
}

void Machine::formatFloatInto(Value to) {
  double real = doubleFromBits(operandAsNumber(1));
  auto letter = static_cast<char>(operandAsNumber(2));
  auto precision = static_cast<int>(operandAsNumber(3));
  std::string format = (operandAsNumber(4) ? "%#.*" : "%.*") + std::string(1, letter), printed;
  if (isRunOver)
    return;
  raw_string_ostream(printed) << llvm::format(format.c_str(), precision, real);
  printed += '\0';
  if (checkAccess(to, std::ssize(printed), /*isWrite=*/true))
    for (auto [i, c] : enumerate(printed))
      write(to.movedBy(static_cast<int64_t>(i)), 1, {c});
}

/// Parses the floating-point number at the start of a string, and returns its length and value.
std::pair<int64_t, double> Machine::parseFloatAt(Value from, int64_t most, bool isFloat) {
  const Instruction character{.code = Code::Load, .size = 1, .type = ScalarType::character()};
  std::string word;
  for (int64_t i = 0; i < most; ++i) {
    Value letter = concretize(load(from.isAddress() ? from.movedBy(i) : from, character));
    if (letter.kind != Kind::Number)
      cutOffRun(Gap::Kind::AddressValueNeeded);
    auto c = static_cast<char>(letter.bits);
    if (letter.kind != Kind::Number || (!isAlnum(c) && !StringRef("+-.()_").contains(c)))
      break;
    word += c;
  }
  char *end = nullptr;
  errno = 0;
  double real = isFloat ? std::strtof(word.c_str(), &end) : std::strtod(word.c_str(), &end);
  if (errno && program.readsErrno)
    cutOffRun(Gap::Kind::UnsupportedLibraryUse);
  return {end - word.c_str(), real};
}

Value Machine::executePrimitive(const Instruction &now) {
  if (now.constant == ChecksUndefinedPrimitive)
    return {checksUndefined};
  if (now.constant == IsConcretePrimitive)
    return {1};
  if (now.constant == PaddingPrimitive)
    return {static_cast<int64_t>(compareWithPadding(static_cast<unsigned>(operandAsNumber(2))))};
  if (now.constant >= FirstFaultPrimitive) {
    const LibraryFault &fault = LibraryFaults[now.constant - FirstFaultPrimitive];
    std::string detail = fault.detail;
    for (size_t i = 0; i < now.operands.size(); ++i)
      detail.replace(detail.find('#'), 1, std::to_string(operandAsNumber(i)));
    reportUndefinedBehavior(fault.summary, detail);
    return {};
  }
  switch (static_cast<Primitive>(now.constant)) {
  case Primitive::Free:
    freeBlock(operandAsPointer(0));
    return {};
  case Primitive::ObjectSize:
    return {operandAsPointer(0).isAddress() ? objectInfoOf(operand(0), /*isAccess=*/false).bytes : -1};
  case Primitive::DropMemberBounds:
    return operandAsPointer(0).isAddress() ? Value{operand(0).bits, operand(0).kind} : operand(0);
  case Primitive::PointerDistance: {
    Value a = operandAsPointer(0), b = operandAsPointer(1);
    return {a.isAddress() && b.isAddress() && a.object() == b.object() ? a.bits - b.bits : DistanceBetweenObjects};
  }
  case Primitive::FormatFloat:
    formatFloatInto(operand(0));
    return {};
  case Primitive::FloatPrefixLength:
    return {parseFloatAt(operandAsPointer(0), operandAsNumber(1), /*isFloat=*/false).first};
  case Primitive::ParseFloat:
    return {bitsOf(parseFloatAt(operandAsPointer(0), operandAsNumber(1), operandAsNumber(2)).second)};
  case Primitive::CaughtType:
    return typeCaughtByHandler(operandAsNumber(0));
  default:
    return executeInSubclass(now);
  }
}

} // namespace tenon::seq::bytecode
