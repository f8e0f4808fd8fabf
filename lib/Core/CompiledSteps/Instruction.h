//===- Instruction.h - The instructions of the packed machine -------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H
#define TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H

#include "tenon/Support/Scalars.h"

#include <cstdint>

namespace tenon {

/// The letters are the members of an Instruction, and `[a]` is the register with the number a. An element outside of
/// its array reads as 0, and is not written.
enum class Opcode : uint8_t {
  // These set the register `to`.
  Constant,      ///< x
  Cell,          ///< the bits x of word b, moved down by `bits`, plus y
  Element,       ///< element [a] of the x cells from cell b on
  ListedFlag,    ///< element [a] of variable b, which is a list with x possible members
  BufferElement, ///< element [a] of the x elements of buffer [b]
  Input,         ///< number b of the inputs
  InputElement,  ///< element [a] of the x numbers of the inputs from b on
  Scale,         ///< [a] * x + y
  ScaleAndAdd,   ///< [a] * x + [b] + y
  Operate,       ///< `op` of [a] and [b], which wraps around unless `bits` is 0
  SetIndex,      ///< [a], and the clock `bits` ticks
  Demand,        ///< the result of routine b, which runs only if that is not known since the clocks x have ticked
  Call,          ///< the result of routine b, which gets [a] in register x
  GiveUp,        ///< any value, and the run is not exact

  // These go on at `yes` or at `no`.
  Jump,        ///< always
  IfBitsEqual, ///< the bits x of word b are y
  IfBitsLess,  ///< they are less than y
  IfEqualTo,   ///< [a] == x
  IfLessThan,  ///< [a] < x
  IfEqual,     ///< [a] == [b]
  IfLess,      ///< [a] < [b]
  /// Scan x lets a value from [a] to [b] pass. The least one is then set as by SetIndex, [a] moves behind it, and y
  /// rounds are used up.
  IfNext,

  // These make the successor.
  Open,         ///< Another outcome begins, with the word x and a copy of the state.
  WriteBits,    ///< The bits x of word b become y.
  WriteCell,    ///< Cell b becomes [a].
  WriteElement, ///< Element [b] of the x cells from cell y on becomes [a].
  WriteFlag,    ///< Element [b] of variable y, which has x flags, becomes [a].
  ClearFlags,   ///< All flags of variable y become false.

  MoveCells,   ///< The [b] elements of variable y from [a] on become those that lie [to] further in it.
  WriteBuffer, ///< Variable y, which has its old value, becomes buffer [a].

  // These change buffer y (ArrayBuffer.h).
  BufferFills,   ///< All elements become [a].
  BufferLoads,   ///< It becomes variable b.
  BufferCopies,  ///< It becomes buffer [a].
  BufferStores,  ///< Element [b] of its x elements becomes [a].
  BufferMoves,   ///< As with MoveCells. It has x elements.
  BufferCommits, ///< It becomes the buffer behind it, which has its next value.

  Return, ///< The routine ends with the result [a].
};

/// Whether an instruction reads a buffer, or changes a buffer or a run of elements.
constexpr bool isOnArrays(Opcode code) {
  return code == Opcode::BufferElement || (code >= Opcode::MoveCells && code <= Opcode::BufferCommits);
}

struct Instruction {
  Opcode code = Opcode::Jump;
  TermOp op = TermOp::Constant;
  uint8_t bits = 0;
  uint32_t to = 0, a = 0, b = 0;
  int32_t yes = 0, no = 0; ///< These are distances from this instruction.
  int64_t x = 0, y = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H
