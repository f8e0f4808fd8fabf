//===- Instruction.h - The instructions of the packed machine -------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H
#define TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H

#include "tenon/Support/Scalars.h"

#include <cstdint>

namespace tenon {

/// The operations of PackedMachine. In their comments, a, b, x and y are the operands in Instruction, and `[a]` is
/// register number a. An element outside its array reads as 0, and writing it has no effect.
enum class Opcode : uint8_t {
  // These instructions store their result in the register `to`.
  Constant,             ///< Loads the constant x.
  ReadField,            ///< Loads a state field: `((state[b] & x) >> bits) + y`.
  ReadElement,          ///< Loads element [a] of the array whose x fields begin at field number b.
  ReadSparseSetElement, ///< Loads element [a] of variable b, a Boolean array of length x that is stored as a list of
                        ///< its true positions.
  BufferElement,        ///< Loads element [a] of the ArrayBuffer number [b], which has x elements.
  Input,                ///< Loads the input scalar with index b.
  InputElement,         ///< Loads element [a] of the array input whose x scalars begin at index b.
  Scale,                ///< Computes `[a] * x + y` from register a and two constants.
  ScaleAndAdd,          ///< Computes `[a] * x + [b] + y` from the registers a and b and two constants.
  ApplyOperator, ///< Applies `op` to the registers a and b, and truncates the result to `bits` bits unless that is 0.
  SetLoopIndex,  ///< Sets a loop index to [a], and advances clock number `bits` to invalidate cached results
                 ///< (MachineCode.h).
  CallCached, ///< Calls routine b, or reuses its cached result unless a change clock in the mask x has advanced since.
  Call,       ///< Calls routine b, passing [a] in register x.
  GiveUp,     ///< Marks the machine's result as invalid, so that the caller falls back to exact evaluation.

  // These instructions branch by `trueOffset` if their condition holds, and otherwise by `falseOffset`.
  Jump,            ///< Always branches by `trueOffset`.
  IfBitsEqual,     ///< Tests `(state[b] & x) == y`.
  IfBitsLess,      ///< Tests `(state[b] & x) < y`.
  IfEqualConstant, ///< Tests whether register a equals the constant x.
  IfLessConstant,  ///< Tests whether register a is less than the constant x.
  IfEqual,         ///< Tests whether register a equals register b.
  IfLess,          ///< Tests whether register a is less than register b.
  /// Tests whether CandidateScan number x accepts a value from [a] to [b]. If so, sets the loop index to the least such
  /// value as SetLoopIndex does, advances [a] past it, and counts y iterations.
  IfNextIteration,

  // These instructions build the successor state.
  BeginOutcome,          ///< Starts the next successor: writes the header word x, followed by a copy of the state.
  WriteBits,             ///< Sets the bits of the mask x in word b of the successor to y.
  WriteField,            ///< Sets field number b to [a].
  WriteElement,          ///< Sets element [b] of the array whose x fields begin at field number y to [a].
  WriteSparseSetElement, ///< Sets element [b] of variable y to [a]. The variable has length x, and is stored as a list
                         ///< of true positions.
  ClearSet,              ///< Sets all elements of the Boolean array variable y to false.

  MoveElements, ///< Moves [b] elements within variable y, from position [a] + [to] to position [a], like memmove().
  WriteBuffer,  ///< Copies ArrayBuffer number [a] into variable y, which must still have its old value.

  // These instructions change the ArrayBuffer number y.
  FillBuffer,    ///< Sets all elements of the buffer to [a].
  LoadBuffer,    ///< Sets the buffer to the value of variable b.
  CopyBuffer,    ///< Sets the buffer to the value of buffer number [a].
  StoreInBuffer, ///< Sets element [b] of the buffer, which has x elements, to [a].
  MoveInBuffer,  ///< Like MoveElements, within a buffer of x elements.
  CommitBuffer,  ///< Ends an iteration: buffer y takes the value that was built in buffer y + 1.

  Return, ///< The routine ends with the result [a].
};

/// Returns true if an instruction reads a buffer, or changes a buffer or a range of elements.
constexpr bool isArrayInstruction(Opcode code) {
  return code == Opcode::BufferElement || (code >= Opcode::MoveElements && code <= Opcode::CommitBuffer);
}

struct Instruction {
  Opcode code = Opcode::Jump;
  TermOp op = TermOp::Constant;
  uint8_t bits = 0;
  uint32_t to = 0, a = 0, b = 0;
  int32_t trueOffset = 0, falseOffset = 0; ///< The branch targets, relative to this instruction.
  int64_t x = 0, y = 0;
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_INSTRUCTION_H
