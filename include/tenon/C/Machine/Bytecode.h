//===- tenon/C/Machine/Bytecode.h - What the machine runs -----------------===//
//
// A thread has to stop between any two accesses, also within an expression. So the trees of a program become
// instructions over registers, each of which has at most one access. As in LLVM's IR, an instruction has all its types
// and sizes, a local object is a pointer in a register, and memory has no types.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_MACHINE_BYTECODE_H
#define TENON_C_MACHINE_BYTECODE_H

#include "tenon/C/Machine/Value.h"

namespace tenon::seq::bytecode {

using Register = uint32_t;
using Address = uint32_t; ///< The position of an instruction.

/// The comments call the operands a, b and c. All sizes and offsets are in bytes.
enum class Code : uint8_t {
  Constant,
  FunctionAddress, ///< Of the function `constant`.
  Open,            ///< A value that the platform decides, for the Gap::Kind `constant`.
  Move,
  Read,    ///< a is the register of the variable `constant`, which may have no value.
  Write,   ///< A Move to the register of that variable.
  Forget,  ///< The register has no value from here on.
  Input,   ///< Any value of `type`, for the input `constant`.
  Unknown, ///< The constant of a mutant that has the number `constant`.
  Compute, ///< `op`, on operands of `operandType`.
  Jump,
  Branch,    ///< It jumps unless a holds.
  Round,     ///< It jumps back.
  Count,     ///< The body of the loop `statement` is entered, which it has been a times.
  Locate,    ///< A pointer to the global variable `constant`.
  LocateOwn, ///< A pointer to the running thread's copy of it.
  Offset,    ///< a, moved by b times `constant`.
  Member,    ///< a, moved by `constant`. Unless `size` is 0, the result may access only so many bytes from there.
  Cast,      ///< a, as a pointer of `type`.
  /// a has to be a multiple of `size`, and must not be NULL if `constant` is 1. It need not point to an object.
  ExpectObject,
  ExpectFunction, ///< If a points to a function that has a hash of its type, that has to be `constant`.
  Distance,       ///< Of two pointers into one object, in steps of `constant`.
  Load,           ///< The `size` bytes at a, as a value of `type`.
  Store,          ///< It writes b there.
  Fill, ///< It gives c bytes at a the value b, or none for NoByte. The operands behind c are 0 at first, and keep its
        ///< progress.
  Copy, ///< It copies c bytes from b to a, with such operands. Both give a.
  Arbitrary, ///< The variable `size`, to which a points, takes values of the input `constant`.
  AnyString, ///< Likewise for the characters from a to the end of its object, of which the last is 0.
  Declare,   ///< A pointer to a new object for the variable `constant`, with `size` bytes, times a if that is given.
  Release,   ///< The local object of a dies, unless a is NULL.
  Allocate,  ///< A new block of a bytes for `type`, with zeros if b holds. It is NULL if a is above `size`. c may align
             ///< it, and d be its form.
  Primitive, ///< `constant` is a seq::Primitive.
  Thread,    ///< `constant` is a ThreadPrimitive. Start and Defer call the function `size`.
  Call,      ///< It calls the function `constant`.
  CallThrough, ///< It calls a. The types of the other operands are the signature `constant`.
  LeaveEntry,  ///< It ends the program unless the entry function has been called by another.
  Return,
  Unwind, ///< It leaves this call, and all others up to the first that a Catch follows.
  /// It does nothing, but an Unwind goes on at its target. There is one for each handler, whose `constant` is the
  /// object that describes its type, or -1 for any type. With 0, it only cleans up.
  Catch,
  Assume,
  Assert,
  Exit,
  Unsupported, ///< Unless `constant` is 0, it is the position of a name in `lacking`, plus 1.
};

constexpr int64_t NoByte = 256;

/// The machine runs each atomic access as if it were sequentially consistent.
enum class MemoryOrder : uint8_t { Sequential, Relaxed, Acquire, Release, AcquireRelease };

struct Instruction {
  operator Operation() const { return {op, type, constant}; }

  Code code = Code::Move;
  Op op = Op::Constant;
  bool isChecked = false;      ///< Offset, Member: the result has to stay within its object.
  bool isWritten = false;      ///< Offset: the program says `+` or `-`, and not an index.
  bool isOpenEnd = false;      ///< Member: on the heap it takes the rest of its block.
  bool wraps = false;          ///< Compute: an overflow is defined, as it is for atomics.
  bool isCopied = false;       ///< Read, Load, Compute: the bits are only copied, so they need not have values.
  bool mayHavePadding = false; ///< Load: some of the bytes need not have values.
  bool isDiscarded = false;    ///< Of a call: there need not be a result.
  bool isFaint = false;        ///< Nothing but the output depends on its result. Only a search finds that out.
  /// Of the access that a ThreadPrimitive::Begin stands before. A call has a weak one if it may pass one to libstdc++.
  MemoryOrder order = MemoryOrder::Sequential;
  Register to = None;
  Address target = None;
  llvm::SmallVector<Register, 2> from = {};
  int64_t constant = 0, size = 0;
  ScalarType type = {}, operandType = {};
  FunctionId function = None;
  llvm::SMRange range = {}; ///< It is invalid in the library.
  /// Reports tell by these which part of a tree the instruction stands for. The machine does not look at them.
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
  /// A value that a global variable has at the start. All other bytes are 0.
  struct InitialValue {
    int64_t offset;
    unsigned size;
    Value value;
  };
  struct Storage {
    int64_t bytes = 0, alignment = 1;
    std::vector<InitialValue> initial = {}; ///< In order.
  };

  std::vector<Instruction> instructions;
  std::vector<Routine> routines; ///< By function.
  std::vector<Storage> storage;  ///< By variable.
  std::vector<std::vector<ScalarType>> signatures;
  std::vector<std::string> lacking; ///< What is not modelled, each as the subject of a sentence.
  Address start = 0;                ///< The program begins here, with the registers of the entry function.
  std::vector<Address> statements;  ///< Where each statement begins, or None if it has no instruction.
};

/// A single run counts the rounds of its loops, and may have the input and output of a test. A search has neither.
enum class Purpose { Run, Search };

/// Compiles a program, in linear time. The functions that have a routine in `given` keep it.
Bytecode compile(const Program &program, Purpose purpose, Bytecode given = {});

/// Adds a new version of a function for a run, with these mutants, and has all calls go there.
void recompile(Bytecode &code, const Program &program, FunctionId function, const Substitution &mutants);

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_BYTECODE_H
