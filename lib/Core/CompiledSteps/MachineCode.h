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

/// The number of change clocks. Each records when some values last changed, which invalidates the cached results that
/// depend on them. The step's inputs use the first clock, and the loop indices share the others.
constexpr unsigned ChangeClockCount = 32;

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
  CachedResult *cachedResults = nullptr;
  uint64_t epoch = 0, epochOfLoad = 0;
  /// For each change clock, the epoch at which it last advanced. The extra last clock is a dummy that invalidates
  /// nothing.
  uint64_t epochOfClockChange[ChangeClockCount + 1] = {};
  size_t outcomesLeft = 0;
  int64_t iterationsLeft = 0;
  Work work = 0; ///< The machine adds its work here.
  bool isExact = true;
  /// The callback that interprets an instruction without native code. For a branch, it returns whether the test held.
  bool (*interpret)(MachineFrame *, const Instruction *) = nullptr;
};

/// JIT-compiled routines, equivalent to interpreting them in PackedMachine. If the code does not record accessed bits,
/// it counts only one unit of work for each instruction.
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
