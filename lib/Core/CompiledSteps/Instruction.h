//===- Instruction.h - The instructions of the packed machine -------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H
#define TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H

#include "tenon/Support/Scalars.h"

#include <cstdint>

namespace tenon {

/// In the comments, the letters are the members of Instruction, and `[a]` is register number a. An element outside its
/// array reads as 0, and writing it has no effect.
enum class Opcode : uint8_t {
  // These set the register `to`.
  Constant,      ///< The constant x.
  Cell,          ///< The bits x of state word b, shifted right by `bits`, plus y.
  Element,       ///< Element [a] of the x cells from cell b on.
  ListedFlag,    ///< Element [a] of variable b, a set of x flags that is stored as a list.
  BufferElement, ///< Element [a] of the x elements of buffer [b].
  Input,         ///< The input scalar with index b.
  InputElement,  ///< Element [a] of the x input scalars from index b on.
  Scale,         ///< [a] * x + y
  ScaleAndAdd,   ///< [a] * x + [b] + y
  Operate,       ///< The result of `op` on [a] and [b], truncated to `bits` bits unless that is 0.
  SetIndex,      ///< The value [a]. Advances the clock number `bits`, which invalidates cached results (MachineCode.h).
  Demand,        ///< The result of routine b, which is cached until one of the clocks in the mask x advances.
  Call,          ///< The result of routine b, which gets [a] in register x.
  GiveUp,        ///< An arbitrary value. Marks the run as not exact.

  // These branch to `yes` if their condition holds, and otherwise to `no`.
  Jump,        ///< Always branches to `yes`.
  IfBitsEqual, ///< The bits x of state word b equal y.
  IfBitsLess,  ///< The bits x of state word b are less than y.
  IfEqualTo,   ///< [a] == x
  IfLessThan,  ///< [a] < x
  IfEqual,     ///< [a] == [b]
  IfLess,      ///< [a] < [b]
  /// Scan x accepts a value from [a] to [b]. The least such value is then set as by SetIndex, [a] advances past it, and
  /// y iterations are counted.
  IfNext,

  // These build the successor.
  BeginOutcome, ///< Begins another outcome, with the head word x and a copy of the state.
  WriteBits,    ///< The bits x of word b become y.
  WriteCell,    ///< Cell b becomes [a].
  WriteElement, ///< Element [b] of the x cells from cell y on becomes [a].
  WriteFlag,    ///< Element [b] of variable y, which has x flags, becomes [a].
  ClearFlags,   ///< All flags of variable y become false.

  MoveCells,   ///< Copies to the [b] elements of variable y from [a] on the elements that are [to] positions further.
  WriteBuffer, ///< Variable y, which must still have its old value, becomes buffer [a].

  // These change buffer y (ArrayBuffer.h).
  BufferFills,   ///< All elements become [a].
  BufferLoads,   ///< The buffer becomes variable b.
  BufferCopies,  ///< The buffer becomes buffer [a].
  BufferStores,  ///< Element [b] of its x elements becomes [a].
  BufferMoves,   ///< Like MoveCells, in a buffer of x elements.
  BufferCommits, ///< The buffer takes over the following buffer, which holds its next value.

  Return, ///< The routine ends with the result [a].
};

/// Returns true if an instruction reads a buffer, or changes a buffer or a range of elements.
constexpr bool isOnArrays(Opcode code) {
  return code == Opcode::BufferElement || (code >= Opcode::MoveCells && code <= Opcode::BufferCommits);
}

struct Instruction {
  Opcode code = Opcode::Jump;
  TermOp op = TermOp::Constant;
  uint8_t bits = 0;
  uint32_t to = 0, a = 0, b = 0;
  int32_t yes = 0, no = 0; ///< The branch targets, relative to this instruction.
  int64_t x = 0, y = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H
