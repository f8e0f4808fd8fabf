//===- ControlFlow.cpp - Control flow and definitions in bytecode ---------===//

#include "ControlFlow.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq::threads {

SmallVector<Address, 2> successorsOf(const Bytecode &code, Address at) {
  const Instruction &instruction = code.instructions[at];
  SmallVector<Address, 2> next;
  if (instruction.target != None)
    next.push_back(instruction.target);
  if (!is_contained({Code::Jump, Code::BackJump, Code::Return, Code::Unwind, Code::Unsupported}, instruction.code))
    next.push_back(at + 1);
  return next;
}

const Instruction &definitionOfOperand(const Bytecode &code, const Instruction &user, size_t position) {
  static const Instruction Unknown;
  for (const Instruction &source : reverse(ArrayRef(&code.instructions[code.routines[user.function].entry], &user)))
    if (source.destination == user.operands[position])
      return source;
  return Unknown;
}

} // namespace tenon::seq::threads
