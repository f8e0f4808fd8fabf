//===- LoopExits.cpp - The ways out of loops ------------------------------===//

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
    : code(code), program(program), leaves(program.functions.size()) {
  hasHandler = any_of(code.instructions, [&](const Instruction &now) {
    return now.code == Code::Catch && now.constant != 0 && program.functions[now.function].isOwn();
  });
  for (bool hasGrown = true; std::exchange(hasGrown, false);)
    for (const Instruction &now : code.instructions)
      if (!leaves[now.function] && mayLeave(now)) {
        hasGrown = leaves[now.function] = true;
        someCallbackLeaves |= is_contained(program.pointedFunctions, now.function);
      }
}

/// Whether this is a call of `exit` or the like with a constant other than 0, which is how programs handle errors. If
/// the exit status is checked, the check also shows where `main` returns such a constant.
bool LoopExits::endsWithFailure(const Instruction &now) const {
  if (now.code != Code::Call || !program.functions[now.constant].isLibrary)
    return false;
  if (StringRef callee = program.functions[now.constant].name; !takesExitStatus(callee) && callee != CheckOfStatus)
    return false;
  const Instruction *status = &sourceOf(code, now, 0);
  // The library may check the status first, and `-1` is the negation of a constant.
  while (status->from.size() == 1 &&
         (status->code == Code::Call ? program.functions[status->constant].isLibrary : status->op == Op::Negate))
    status = &sourceOf(code, *status, 0);
  return status->code == Code::Constant && status->constant != 0;
}

/// An exception that the program cannot catch is a failure. One of the library stands for an error of the system.
bool LoopExits::throwsToHandler(const Instruction &now) const {
  return hasHandler && now.code == Code::Call && program.functions[now.function].isOwn() &&
         program.functions[now.constant].name == "__cxa_throw";
}

bool LoopExits::mayLeave(const Instruction &now) const {
  switch (now.code) {
  case Code::Thread:
    return static_cast<ThreadPrimitive>(now.constant) == ThreadPrimitive::Halt;
  case Code::Exit:
    return true;
  case Code::Call:
    return throwsToHandler(now) || (leaves[now.constant] && !endsWithFailure(now));
  case Code::CallThrough:
    return someCallbackLeaves && !program.functions[now.function].isLibrary;
  default:
    return false;
  }
}

/// The paths from the head of the loop are followed as long as no exception is thrown. One that fails within the loop
/// ends at an Unsupported instruction, since Clang knows that the call before does not return. Clang also has jumps out
/// of the loop that it knows to be impossible.
LoopExits::Exit LoopExits::exitOf(Address round) const {
  Address head = code.instructions[round].target;
  for (Address at = round;
       at < code.instructions.size() && code.instructions[at].function == code.instructions[head].function; ++at)
    if (code.instructions[at].code == Code::Round && code.instructions[at].target == head)
      round = at;
  Exit found = Exit::None;
  DenseSet<Address> seen;
  for (SmallVector<Address> open{head}; !open.empty();) {
    Address at = open.pop_back_val();
    const Instruction &now = code.instructions[at];
    bool isImpossible = now.code == Code::Call && program.functions[now.constant].name == "__llvm_unreachable";
    if (!seen.insert(at).second || isImpossible || (at <= round && endsWithFailure(now)))
      continue;
    bool isLeft = mayLeave(now), isByLibrary = now.code == Code::Call && program.functions[now.constant].isLibrary;
    if (now.code == Code::Return || at < head || at > round || (isLeft && isByLibrary && !throwsToHandler(now)))
      return Exit::Own;
    if (isLeft)
      found = Exit::InCallee;
    append_range(open, now.code == Code::Catch ? SmallVector<Address, 2>{at + 1} : successorsOf(code, at));
  }
  return found;
}

} // namespace tenon::seq::threads
