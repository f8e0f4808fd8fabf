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
  Constant,      ///< x
  Cell,          ///< the bits x of word b, shifted right by `bits`, plus y
  Element,       ///< element [a] of the x cells from cell b on
  ListedFlag,    ///< element [a] of variable b, a set of x flags that is stored as a list
  BufferElement, ///< element [a] of the x elements of buffer [b]
  Input,         ///< number b of the inputs
  InputElement,  ///< element [a] of the x numbers of the inputs from b on
  Scale,         ///< [a] * x + y
  ScaleAndAdd,   ///< [a] * x + [b] + y
  Operate,       ///< `op` of [a] and [b], which wraps around unless `bits` is 0
  SetIndex,      ///< [a], and the clock `bits` ticks (MachineCode.h)
  Demand,        ///< the result of routine b, which is cached until one of the clocks x ticks
  Call,          ///< the result of routine b, which gets [a] in register x
  GiveUp,        ///< any value, and the run is marked as not exact

  // These branch to `yes` or `no`.
  Jump,        ///< always
  IfBitsEqual, ///< the bits x of word b are y
  IfBitsLess,  ///< the bits x of word b are less than y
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
