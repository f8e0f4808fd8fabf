//===- Bytecode.h - A program that can pause anywhere ---------------------===//
//
// A thread has to stop between any two accesses, also within an expression. So the trees of a program become
// instructions over registers, each of which has at most one access.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_THREADS_BYTECODE_H
#define TENON_LIB_C_THREADS_BYTECODE_H

#include "tenon/C/Read/SequentialProgram.h"

namespace tenon::seq::threads {

using Register = uint32_t;
using Address = uint32_t; ///< The position of an instruction.

/// The comments call the operands a, b and c.
enum class Code : uint8_t {
  Constant,
  Move,
  Read,    ///< a is the register of a variable, which may have no value.
  Write,   ///< A Move to the register of a variable.
  Forget,  ///< The register has no value from here on.
  Input,   ///< Any value of `type`, for the input `constant`.
  Compute, ///< The operator of `expr`.
  Jump,
  Branch,   ///< It jumps unless a holds.
  Round,    ///< It jumps back.
  Locate,   ///< A pointer to the variable `constant`.
  Offset,   ///< a, moved by b times `constant` cells.
  Adopt,    ///< a, converted to the pointer `type`. An unused block of bytes becomes one of that type.
  Load,     ///< The cell at a, which has `type`. With the type of truth values, it may have any type and no value.
  Store,    ///< It writes b there.
  FillCell, ///< It fills the cell at a with the byte b.
  Sweep,    ///< It counts c up to b, and then jumps. It gives c, or counts from the end if a lies behind d.
  FillNew,  ///< If a is a whole object of c cells that this step has made, it fills it with b and jumps.
  Declare,  ///< The local object `constant` begins to live, with a cells if that is given.
  Release,
  Primitive, ///< `constant` is a seq::Primitive.
  Thread,    ///< `constant` is a ThreadPrimitive.
  Call,      ///< It calls the function `constant`.
  CallThrough,
  LeaveEntry, ///< It ends the program unless the entry function has been called by another.
  Return,
  Assume,
  Assert,
  Exit,
  Unsupported,
};

struct Instruction {
  Code code = Code::Move;
  Register to = None;
  llvm::SmallVector<Register, 2> from = {};
  int64_t constant = 0;
  Address target = None;
  ScalarType type = {};
  bool needsAllValues = false; ///< It divides by a variable, and so can fail in the middle of an interval.
  bool isFaint = false;        ///< Its result is never stored or tested, as when it is only printed.
  FunctionId function = None;
  ExprId expr = None;
  StmtId statement = None; ///< Only the instructions that stand for a statement itself have it.
  StmtId within = None;    ///< The innermost statement that it is a part of.
};

struct Bytecode {
  /// The parameters are in the first registers.
  struct Routine {
    Address entry = None;
    Register registers = 0;
  };
  std::vector<Instruction> instructions;
  std::vector<Routine> routines;                    ///< By function.
  Address start = 0;                                ///< `main` begins here, with the registers of the entry function.
  std::vector<llvm::SmallVector<Register, 4>> live; ///< By address: the registers whose values may still be read.
  std::vector<Address> statements;                  ///< Where each statement begins, or None if it has no instruction.
};

Bytecode compile(const Program &program);
/// Fills Bytecode::live and Instruction::isFaint.
void analyzeRegisters(Bytecode &code);

} // namespace tenon::seq::threads

#endif // TENON_LIB_C_THREADS_BYTECODE_H
