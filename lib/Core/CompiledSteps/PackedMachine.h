//===- PackedMachine.h - The machine that runs flat code ------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMACHINE_H
#define TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMACHINE_H

#include "ArrayBuffer.h"
#include "PackedCode.h"

#include "tenon/Support/Budget.h"

#include <array>
#include <atomic>

namespace tenon {

/// Runs code, and notes which bits it looks at or changes. Whatever does not fit its registers is left to evaluate(),
/// so the results are exact. Each thread needs its own.
class PackedMachine : MachineFrame {
public:
  explicit PackedMachine(const PackedLayout &fields)
      : MachineFrame{.interpret = runOne}, touched(fields.words()), layout(fields) {}

  /// The arguments must stay as they are until the next call.
  void load(const PackedCode &source, const uint64_t *before, const int64_t *sent);
  /// Gives the inputs other values, and keeps what does not depend on them.
  void resend(const int64_t *sent) {
    inputs = sent;
    changedAt[0] = ++epoch;
  }
  bool holds(PackedCode::Root condition);
  /// Sets the variable in `after`, where it must still have its old value. It is false if the new one does not fit.
  bool assign(VariableId variable, PackedCode::Root value, uint64_t *after);
  /// The same, but it is also false if the machine cannot compute the value with its own numbers.
  bool assignQuickly(PackedCode::Root value, uint64_t *after);
  /// Writes the head and the successor of each enabled command to `outcomes`, which has room for all, and returns their
  /// end. It returns null if the machine cannot compute them with its own numbers, or a value does not fit.
  /// It stops at outcome number `enough`, counted from 1, of which only the head is right.
  uint64_t *runCommands(uint32_t routine, uint64_t *outcomes, size_t enough);
  /// Appends bytes that are the same only for the same value.
  void spell(PackedCode::Root value, llvm::SmallVectorImpl<char> &bytes);
  /// The value of a term that is no array, unless the machine cannot compute it with its own numbers.
  std::optional<int64_t> quickly(PackedCode::Root value);
  /// The same for an element, which must be inside of its array.
  std::optional<int64_t> quickly(PackedCode::Root array, int64_t position);
  DataValue slowly(Term term);
  DataValue variableIn(VariableId variable, const uint64_t *from);
  /// The least value from `from` to `last` that a scan lets pass, or else a greater number. Both are within Reach.
  int64_t nextCandidate(uint32_t scan, int64_t from, int64_t last);

  /// The machine keeps the values of indices between this number and its negative.
  static constexpr int64_t Reach = int64_t(1) << 60;
  int64_t read(const BitField &field, const uint64_t *from) {
    touched[field.word] |= field.mask;
    return field.get(from);
  }

  llvm::SmallVector<uint64_t, 8> touched;
  /// If it is set, the machine raises it and goes on with any value where a number or a loop is too long to compute.
  std::atomic<bool> *isIncomplete = nullptr;
  /// Without this, `touched` may be incomplete.
  bool notesBits = true;
  using MachineFrame::work;

private:
  int64_t run(uint32_t routine);
  template <bool IsSingle> int64_t runFrom(const Instruction *next);
  static bool runOne(MachineFrame *frame, const Instruction *instruction);
  int64_t demand(uint32_t routine);
  void runRare(const Instruction &instruction);
  bool advanceLoop(const Instruction &next);
  void openOutcome(uint64_t head);
  int64_t add(int64_t a, int64_t b) { return __builtin_add_overflow(a, b, &a) ? giveUp() : a; }
  int64_t multiply(int64_t a, int64_t b) { return __builtin_mul_overflow(a, b, &a) ? giveUp() : a; }
  int64_t combine(TermOp op, unsigned width, int64_t a, int64_t b);
  void write(const BitField &field, int64_t value) {
    touched.data()[field.word] |= field.mask;
    if (value < field.domain.low || value > field.domain.high)
      giveUp();
    else
      field.set(successor, value);
  }
  void writeElement(VariableId variable, int64_t index, int64_t value);
  int64_t nextFlag(VariableId variable, int64_t from, int64_t last);

  // Runs of elements, and buffers (PackedArrays.cpp)
  void runOnArrays(const Instruction &instruction);
  bool moveWithinWord(VariableId variable, int64_t at, int64_t count, int64_t shift);
  int64_t elementIn(const uint64_t *from, VariableId variable, int64_t position);
  int64_t elementOf(const ArrayBuffer *buffer, int64_t position);
  int64_t nextInBuffer(const ArrayBuffer &buffer, int64_t from, int64_t last);
  void writeBuffer(VariableId variable, const ArrayBuffer &buffer);

  int64_t nextOfLeaf(const PackedCode::Scan &scan, int64_t from, int64_t last);
  /// The routine goes on with any value, but its loops end and it demands nothing more.
  int64_t giveUp() {
    isExact = false;
    return 0;
  }

  const PackedLayout &layout;
  const PackedCode *code = nullptr;
  std::vector<int64_t> registerFile;
  std::vector<KnownResult> results;
  std::vector<ArrayBuffer> buffers;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_PACKEDMACHINE_H
