//===- LoopExits.h - Whether loops have exits -----------------------------===//
//
// A loop without an exit is meant to run forever, like that of a server. A failure does not count as an exit.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_LOOPEXITS_H
#define TENON_LIB_C_THREADS_LOOPEXITS_H

#include "tenon/C/Machine/Bytecode.h"

namespace tenon::seq::threads {

class LoopExits {
public:
  /// Finds the functions that can end a thread or the program. The time is linear in the instructions, times the depth
  /// of calls.
  LoopExits(const bytecode::Bytecode &code, const Program &program);

  enum class Exit : uint8_t {
    None,
    InCallee,     ///< The loop may throw, or call a function of the program that ends the thread or the program.
    InLoopItself, ///< The loop itself jumps out, returns, or calls the library to end the thread or the program.
  };
  /// Returns the kind of exit of the loop that has a back jump at this address.
  Exit exitOf(bytecode::Address backJump) const;

private:
  bool exitsWithErrorStatus(const bytecode::Instruction &now) const;
  bool throwsToHandler(const bytecode::Instruction &now) const;
  bool mayExitInCallee(const bytecode::Instruction &now) const;
  bytecode::Address cleanupWriteAfter(bytecode::Address at, bytecode::Address lastWrite) const;
  llvm::SmallVector<bytecode::Address, 2> successorsGivenWrite(bytecode::Address at, bytecode::Address lastWrite) const;

  const bytecode::Bytecode &code;
  const Program &program;
  std::vector<bool> functionMayExit; ///< For each function, true if a call may end the thread or the program, or throw,
                                     ///< without a failure.
  bool someCallbackExits = false;
  bool hasExceptionHandler = false; ///< True if the program catches some exception.
};

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_LOOPEXITS_H
