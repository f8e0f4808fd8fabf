//===- Primitives.cpp - Executing the primitives of the C library ---------===//

#include "tenon/C/Machine/Machine.h"

#include "tenon/C/Read/CLibraryFaults.h"
#include "tenon/C/Read/FloatingPoint.h"

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Format.h"

#include <cerrno>

using namespace llvm;

namespace tenon::seq::bytecode {

void Machine::reportMisuse() {
  std::string text;
  for (const Bytecode::InitialValue &letter : code.storage[operand(0).object() - 1].initial)
    text += static_cast<char>(letter.value.bits);
  undefined("invalid call", text);
}

void Machine::checkLockLifetime() {
  Value last = pointerAt(0);
  bool begins = number(1);
  if (!checkAccess(last, sizeof(int32_t), /*isWrite=*/begins))
    return;
  Value mark = read(last, sizeof(int32_t));
  if (begins && mark == LiveLockBytes)
    undefined("invalid call", "the object has been initialized before, and has not been destroyed");
  if (begins)
    write(last, sizeof(int32_t), LiveLockBytes);
  else if (mark.kind != Kind::Number && gapOfNonNumber(mark) == Gap::Kind::CopiedLockBytes)
    undefined("invalid call", "the object is only a copy of a lock, condition variable, barrier or semaphore");
}

std::string Machine::describeWrongRelease(ObjectFacts block) {
  int64_t allocationForm = running->from.size() > 1 ? number(1) : int64_t(Malloc),
          size = running->from.size() > 2 ? number(2) : 0;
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
    return cut(gapOfNonNumber(pointer));
  ObjectFacts facts = pointer.isAddress() ? factsOf(pointer, /*isAccess=*/false) : ObjectFacts();
  bool isDelete = running->from.size() > 1;
  const char *what = isDelete ? "invalid `delete`" : "invalid `free`";
  if (!pointer.isAddress() || facts.variable != None || pointer.offset() != 0)
    return undefined(what, Twine(isDelete ? "this form of `new`" : "`malloc`") + " has not given this pointer");
  if (!facts.lives())
    return undefined(what, "the memory has been freed before");
  if (std::string wrong = describeWrongRelease(facts); !wrong.empty())
    undefined(what, wrong);
  destroy(pointer);
}

void Machine::printReal(Value to) {
  double real = realOf(number(1));
  auto letter = static_cast<char>(number(2));
  auto precision = static_cast<int>(number(3));
  std::string format = (number(4) ? "%#.*" : "%.*") + std::string(1, letter), printed;
  if (isOver)
    return;
  raw_string_ostream(printed) << llvm::format(format.c_str(), precision, real);
  printed += '\0';
  if (checkAccess(to, std::ssize(printed), /*isWrite=*/true))
    for (auto [i, c] : enumerate(printed))
      write(to.movedBy(static_cast<int64_t>(i)), 1, {c});
}

/// Parses the floating-point number at the start of a string, and returns its length and value.
std::pair<int64_t, double> Machine::readReal(Value from, int64_t most, bool isFloat) {
  const Instruction character{.code = Code::Load, .size = 1, .type = ScalarType::character()};
  std::string word;
  for (int64_t i = 0; i < most; ++i) {
    Value letter = decide(load(from.isAddress() ? from.movedBy(i) : from, character));
    if (letter.kind != Kind::Number)
      cut(Gap::Kind::Address);
    auto c = static_cast<char>(letter.bits);
    if (letter.kind != Kind::Number || (!isAlnum(c) && !StringRef("+-.()_").contains(c)))
      break;
    word += c;
  }
  char *end = nullptr;
  errno = 0;
  double real = isFloat ? std::strtof(word.c_str(), &end) : std::strtod(word.c_str(), &end);
  if (errno && program.readsErrno)
    cut(Gap::Kind::Library);
  return {end - word.c_str(), real};
}

Value Machine::primitive(const Instruction &now) {
  if (now.constant == IsStrictPrimitive)
    return {checksUndefined};
  if (now.constant == IsKnownPrimitive)
    return {1};
  if (now.constant == PaddingPrimitive)
    return {static_cast<int64_t>(comparePadded(static_cast<unsigned>(number(2))))};
  if (now.constant >= FirstFaultPrimitive) {
    const LibraryFault &fault = LibraryFaults[now.constant - FirstFaultPrimitive];
    std::string detail = fault.detail;
    for (size_t i = 0; i < now.from.size(); ++i)
      detail.replace(detail.find('#'), 1, std::to_string(number(i)));
    undefined(fault.what, detail);
    return {};
  }
  switch (static_cast<Primitive>(now.constant)) {
  case Primitive::Free:
    freeBlock(pointerAt(0));
    return {};
  case Primitive::Extent:
    return {pointerAt(0).isAddress() ? factsOf(operand(0), /*isAccess=*/false).bytes : -1};
  case Primitive::Whole:
    return pointerAt(0).isAddress() ? Value{operand(0).bits, operand(0).kind} : operand(0);
  case Primitive::Gap: {
    Value a = pointerAt(0), b = pointerAt(1);
    return {a.isAddress() && b.isAddress() && a.object() == b.object() ? a.bits - b.bits : UnrelatedDistance};
  }
  case Primitive::Digits:
    printReal(operand(0));
    return {};
  case Primitive::Span:
    return {readReal(pointerAt(0), number(1), /*isFloat=*/false).first};
  case Primitive::Real:
    return {bitsOf(readReal(pointerAt(0), number(1), number(2)).second)};
  case Primitive::Catches:
    return handledType(number(0));
  default:
    return perform(now);
  }
}

} // namespace tenon::seq::bytecode
