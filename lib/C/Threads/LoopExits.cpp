//===- LoopExits.cpp - Whether loops have exits ---------------------------===//

#include "LoopExits.h"

#include "ControlFlow.h"

#include "tenon/C/Read/ProgramEnds.h"
#include "tenon/C/Read/ThreadPrimitives.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;
using namespace tenon::seq::bytecode;

namespace tenon::seq::threads {

LoopExits::LoopExits(const Bytecode &code, const Program &program)
    : code(code), program(program), functionMayExit(program.functions.size()) {
  hasExceptionHandler = any_of(code.instructions, [&](const Instruction &now) {
    return now.code == Code::Catch && now.constant != 0 && program.functions[now.function].isUserCode();
  });
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (const Instruction &now : code.instructions)
      if (!functionMayExit[now.function] && mayExitInCallee(now)) {
        hasGrown = functionMayExit[now.function] = true;
        someCallbackExits |= is_contained(program.addressTakenFunctions, now.function);
      }
}

/// Returns true for a call like `exit(1)`, with a nonzero constant status, which counts as error handling. If the exit
/// status is checked, this also matches the check that runs when `main` returns such a constant.
bool LoopExits::exitsWithErrorStatus(const Instruction &now) const {
  if (now.code != Code::Call || !program.functions[now.constant].isLibrary)
    return false;
  if (StringRef callee = program.functions[now.constant].name;
      !takesExitStatus(callee) && callee != CheckStatusFunction)
    return false;
  const Instruction *status = &definitionOfOperand(code, now, 0);
  // Look through the library's check of the status, and through a negation, as in `exit(-1)`.
  auto passesOn = [&](const Instruction &step) {
    return step.code == Code::Call ? program.functions[step.constant].name == CheckStatusFunction
                                   : step.op == Op::Negate;
  };
  while (status->operands.size() == 1 && passesOn(*status))
    status = &definitionOfOperand(code, *status, 0);
  constexpr int64_t ExitStatusCount = 256; // The system keeps only the lowest byte.
  return status->code == Code::Constant && status->constant % ExitStatusCount != 0;
}

/// Returns true if the user's code throws an exception that the program may catch. Uncaught exceptions, and those that
/// the library throws for system errors, count as failures.
bool LoopExits::throwsToHandler(const Instruction &now) const {
  return hasExceptionHandler && now.code == Code::Call && program.functions[now.function].isUserCode() &&
         program.functions[now.constant].name == "__cxa_throw";
}

bool LoopExits::mayExitInCallee(const Instruction &now) const {
  switch (now.code) {
  case Code::Thread:
    return static_cast<ThreadPrimitive>(now.constant) == ThreadPrimitive::Halt;
  case Code::Exit:
    return true;
  case Code::Call:
    return throwsToHandler(now) || (functionMayExit[now.constant] && !exitsWithErrorStatus(now));
  case Code::CallIndirect:
    return someCallbackExits && !program.functions[now.function].isLibrary;
  default:
    return false;
  }
}

/// Clang routes all exits of a block through shared cleanup code, and stores a constant in an unnamed variable to
/// select where to continue. Returns the address of the store that is in effect after the instruction `at`, or None.
/// `lastWrite` is the store that was in effect before.
Address LoopExits::cleanupWriteAfter(Address at, Address lastWrite) const {
  const Instruction &now = code.instructions[at];
  if (now.code == Code::WriteVariable && program.variables[now.constant].name.empty() &&
      definitionOfOperand(code, now, 0).code == Code::Constant)
    return at;
  return lastWrite != None && now.destination == code.instructions[lastWrite].destination ? None : lastWrite;
}

/// Returns the successors of an instruction, given that a variable holds the constant that the instruction `lastWrite`
/// stored. A branch that compares that variable with a constant has only one successor.
SmallVector<Address, 2> LoopExits::successorsGivenWrite(Address at, Address lastWrite) const {
  const Instruction &now = code.instructions[at];
  if (now.code == Code::Catch)
    return {at + 1};
  if (now.code != Code::Branch || lastWrite == None)
    return successorsOf(code, at);
  const Instruction &write = code.instructions[lastWrite], &test = definitionOfOperand(code, now, 0);
  if (test.code != Code::Compute || test.op != Op::Equal)
    return successorsOf(code, at);
  const Instruction &read = definitionOfOperand(code, test, 0), &compared = definitionOfOperand(code, test, 1);
  if (read.code != Code::ReadVariable || read.operands.front() != write.destination || &read < &write ||
      compared.code != Code::Constant)
    return successorsOf(code, at);
  return {definitionOfOperand(code, write, 0).constant == compared.constant ? at + 1 : now.target};
}

/// Follows the paths from the loop head on which no exception is thrown. A path that fails within the loop ends at an
/// Unsupported instruction, since Clang knows that the preceding call does not return. Clang also emits infeasible
/// jumps out of the loop, which successorsGivenWrite() excludes.
LoopExits::Exit LoopExits::exitOf(Address backJump) const {
  Address head = code.instructions[backJump].target;
  for (Address at = backJump;
       at < code.instructions.size() && code.instructions[at].function == code.instructions[head].function; ++at)
    if (code.instructions[at].code == Code::BackJump && code.instructions[at].target == head)
      backJump = at;
  Exit found = Exit::None;
  DenseSet<std::pair<Address, Address>> seen;
  for (SmallVector<std::pair<Address, Address>> worklist{{head, None}}; !worklist.empty();) {
    auto [at, lastWrite] = worklist.pop_back_val();
    const Instruction &now = code.instructions[at];
    bool isImpossible = now.code == Code::Call && program.functions[now.constant].name == "__llvm_unreachable";
    if (!seen.insert({at, lastWrite}).second || isImpossible || (at <= backJump && exitsWithErrorStatus(now)))
      continue;
    bool isLeft = mayExitInCallee(now),
         isByLibrary = now.code == Code::Call && program.functions[now.constant].isLibrary;
    if (now.code == Code::Return || at < head || at > backJump || (isLeft && isByLibrary && !throwsToHandler(now)))
      return Exit::InLoopItself;
    if (isLeft)
      found = Exit::InCallee;
    for (Address next : successorsGivenWrite(at, lastWrite))
      worklist.emplace_back(next, cleanupWriteAfter(at, lastWrite));
  }
  return found;
}

} // namespace tenon::seq::threads
