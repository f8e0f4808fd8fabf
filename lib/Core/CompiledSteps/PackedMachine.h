//===- PackedMachine.h - The interpreter of packed code -------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMACHINE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMACHINE_H

#include "ArrayBuffer.h"
#include "PackedCode.h"

#include "tenon/Support/Budget.h"

#include <array>
#include <atomic>

namespace tenon {

/// Runs PackedCode, and records which bits it reads or writes. Whatever does not fit its 64-bit registers falls back to
/// evaluate(), so the results are exact. Each thread needs its own machine.
class PackedMachine : MachineFrame {
public:
  explicit PackedMachine(const PackedLayout &fields)
      : MachineFrame{.interpret = interpretOneInstruction}, touchedBits(fields.words()), layout(fields) {}

  /// Selects the code, the source state and the inputs for later evaluations. They must not change until the next call.
  void load(const PackedCode &source, const uint64_t *before, const int64_t *sent);
  /// Changes the inputs, and keeps the cached results that do not depend on them.
  void replaceInputs(const int64_t *sent) {
    inputs = sent;
    epochOfClockChange[0] = ++epoch;
  }
  bool holds(PackedCode::CompiledTerm condition);
  /// Sets the variable in `after`, where it must still have its old value. Returns false if the new value does not fit.
  bool assign(VariableId variable, PackedCode::CompiledTerm value, uint64_t *after);
  /// Like assign(), but also returns false if the machine cannot compute the value in 64 bits.
  bool assignFast(PackedCode::CompiledTerm value, uint64_t *after);
  /// Writes the header word and the successor of each enabled command to `outcomes`, which must have room for all, and
  /// returns the end of the output. Returns null if the machine cannot compute them in 64 bits, or a value does not
  /// fit. Stops at the `enough`-th enabled command, for which only the header is valid.
  uint64_t *runCommands(uint32_t routine, uint64_t *outcomes, size_t enough);
  /// Appends a key for the term's value to `bytes`. Two keys are equal only if the values are.
  void appendKey(PackedCode::CompiledTerm value, llvm::SmallVectorImpl<char> &bytes);
  /// Returns the value of a scalar term, or nullopt if the machine cannot compute it in 64 bits.
  std::optional<int64_t> evaluateFast(PackedCode::CompiledTerm value);
  /// Returns an element of an array term, or nullopt if it needs more than 64 bits. The position must be in range.
  std::optional<int64_t> evaluateFast(PackedCode::CompiledTerm array, int64_t position);
  DataValue evaluateExactly(Term term);
  DataValue variableIn(VariableId variable, const uint64_t *from);
  /// Returns the least value from `from` to `last` that a CandidateScan accepts, or else a number above `last`. The
  /// magnitudes of `from` and `last` must not exceed `MaxIndex`.
  int64_t nextCandidateValue(uint32_t scan, int64_t from, int64_t last);

  /// The greatest magnitude of a loop index that the machine supports.
  static constexpr int64_t MaxIndex = int64_t(1) << 60;
  int64_t read(const BitField &field, const uint64_t *from) {
    touchedBits[field.word] |= field.mask;
    return field.get(from);
  }

  llvm::SmallVector<uint64_t, 8> touchedBits;
  /// If not null, a number or a loop that is too large to compute sets this flag, and gets an arbitrary value.
  std::atomic<bool> *isIncomplete = nullptr;
  /// True if `touchedBits` must record every state bit that is read or written. Otherwise it may miss some.
  bool recordsAccesses = true;
  using MachineFrame::work;

private:
  int64_t run(uint32_t routine);
  template <bool IsSingle> int64_t interpretFrom(const Instruction *next);
  static bool interpretOneInstruction(MachineFrame *frame, const Instruction *instruction);
  int64_t cachedResultOf(uint32_t routine);
  void runRareInstruction(const Instruction &instruction);
  bool advanceLoop(const Instruction &next);
  void beginOutcome(uint64_t head);
  int64_t add(int64_t a, int64_t b) { return __builtin_add_overflow(a, b, &a) ? giveUp() : a; }
  int64_t multiply(int64_t a, int64_t b) { return __builtin_mul_overflow(a, b, &a) ? giveUp() : a; }
  int64_t applyOperator(TermOp op, unsigned width, int64_t a, int64_t b);
  void write(const BitField &field, int64_t value) {
    touchedBits.data()[field.word] |= field.mask;
    if (value < field.domain.low || value > field.domain.high)
      giveUp();
    else
      field.set(successor, value);
  }
  void writeElement(VariableId variable, int64_t index, int64_t value);
  int64_t nextTrueElement(VariableId variable, int64_t from, int64_t last);

  // Ranges of elements, and buffers (PackedArrays.cpp)
  void runArrayInstruction(const Instruction &instruction);
  bool moveWithinWord(VariableId variable, int64_t at, int64_t count, int64_t shift);
  int64_t readElementInState(const uint64_t *from, VariableId variable, int64_t position);
  int64_t readElementInBuffer(const ArrayBuffer *buffer, int64_t position);
  int64_t nextTrueInBuffer(const ArrayBuffer &buffer, int64_t from, int64_t last);
  void writeBuffer(VariableId variable, const ArrayBuffer &buffer);

  int64_t nextCandidateOfLeafScan(const PackedCode::CandidateScan &scan, int64_t from, int64_t last);
  /// Marks the result as invalid, so that the caller falls back to exact evaluation. The routine continues with an
  /// arbitrary value, but its loops end and it computes no more cached results.
  int64_t giveUp() {
    isExact = false;
    return 0;
  }

  const PackedLayout &layout;
  const PackedCode *code = nullptr;
  std::vector<int64_t> registerFile;
  std::vector<CachedResult> resultCache;
  std::vector<ArrayBuffer> buffers;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMACHINE_H
