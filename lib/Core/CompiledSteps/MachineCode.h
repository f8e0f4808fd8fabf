//===- MachineCode.h - JIT compilation of packed code ---------------------===//
//
// The host library implements this: X86/ with AsmJit, or else NoMachineCode/.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_MACHINECODE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_MACHINECODE_H

#include "Instruction.h"
#include "PackedLayout.h"

#include "tenon/Support/Budget.h"

namespace tenon {

/// A clock records when a value last changed, which invalidates cached results. The inputs have the first clock, and
/// the loop indices share the others.
constexpr unsigned ClockCount = 32;
constexpr Work WorkOfInstruction = 3, WorkOfRoutine = 3;

/// The cached result of a routine, valid unless something that it depends on has changed since `epoch`.
struct CachedResult {
  uint64_t epoch = 0;
  int64_t value = 0;
};

/// The part of a PackedMachine that machine code works on.
struct MachineFrame {
  int64_t *registers = nullptr;
  const uint64_t *state = nullptr;
  uint64_t *successor = nullptr, *nextOutcome = nullptr;
  const int64_t *inputs = nullptr;
  uint64_t *accessedBits = nullptr; ///< The bits that have been read or written.
  CachedResult *known = nullptr;
  uint64_t epoch = 0, loadedAt = 0;
  /// For each clock, the epoch of its last change. No result depends on the last clock.
  uint64_t changedAt[ClockCount + 1] = {};
  size_t outcomesLeft = 0;
  int64_t iterationsLeft = 0;
  Work work = 0; ///< The machine adds its work here.
  bool isExact = true;
  /// Runs an instruction that has no machine code. It returns the outcome of a test.
  bool (*interpret)(MachineFrame *, const Instruction *) = nullptr;
};

/// Native routines that do what the machine would. Code that records no accessed bits counts only one unit of work for
/// each instruction.
struct MachineCode {
  std::vector<int64_t (*)(MachineFrame *)> routines;
  std::shared_ptr<void> memory;
};

/// Translates the routines that begin at these positions, in linear time. The instructions and the layout must outlive
/// the result. It has no routines if the host has no machine code, or the system gives no executable memory.
MachineCode makeMachineCode(llvm::ArrayRef<Instruction> instructions, llvm::ArrayRef<uint32_t> starts,
                            const PackedLayout &layout, bool recordsAccesses);

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_MACHINECODE_H
