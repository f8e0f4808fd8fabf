//===- StepDeferral.cpp - Deferred lock acquisition -----------------------===//
//
// In `lock(m); while (full) wait(c, m);` a woken thread has the same future as one that has not begun: it takes the
// mutex, and then tests. To give both the same state, a thread continues without its mutex for as long as it touches
// only its registers, and then pauses with a call on its stack that takes the mutex. For n symmetric threads, that
// leaves n + 1 waiting states instead of about half the square of that.
//
//===----------------------------------------------------------------------===//

#include "StepMachine.h"

using namespace llvm;

namespace tenon::seq::threads {

/// Returns the function that takes a deferred lock, or None to disable deferral. Deferral costs an extra step per lock,
/// which pays only for symmetric threads that can sleep.
FunctionId StepMachine::findDeferredLockFunction() const {
  auto findCall = [&](ThreadPrimitive primitive) {
    return find_if(code.instructions, [&](const Instruction &now) {
      return now.code == Code::Thread && static_cast<ThreadPrimitive>(now.constant) == primitive;
    });
  };
  if (!isSymmetric || findCall(ThreadPrimitive::Sleep) == code.instructions.end())
    return None;
  auto deferral = findCall(ThreadPrimitive::Defer);
  return deferral == code.instructions.end() ? None : static_cast<FunctionId>(deferral->size);
}

bool StepMachine::deferLock(const Instruction &now) {
  if (now.size != deferredLockFunction || atomicDepth)
    return false;
  deferredLock = operand(0);
  isInstructionHookOn = true;
  return true;
}

/// Returns true if an instruction commutes with taking a lock: it accesses no memory, makes no choice, and cannot end
/// the run.
bool StepMachine::commutesWithLock(const Instruction &next) const {
  auto isNumber = [&](size_t position) { return operand(position).kind == Kind::Number; };
  switch (next.code) {
  case Code::Constant:
  case Code::Move:
  case Code::WriteVariable:
  case Code::MakeUninitialized:
  case Code::Jump:
  case Code::BackJump:
  case Code::Call:
  case Code::Catch:
  case Code::Return:
    return true;
  case Code::ReadVariable:
  case Code::Branch:
    return isNumber(0);
  case Code::Assert:
    return isNumber(0) && operand(0).bits != 0;
  case Code::Compute:
    return next.op != Op::CheckedIndex && !next.operandType.isFloat && isNumber(0) &&
           isNumber(next.operands.size() - 1);
  default:
    return false;
  }
}

void StepMachine::pushDeferredLockCall() {
  Frame frame = newFrame(deferredLockFunction);
  registers[frame.firstRegister] = *std::exchange(deferredLock, std::nullopt);
  frames.push_back(frame);
}

} // namespace tenon::seq::threads
