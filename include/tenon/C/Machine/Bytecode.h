//===- tenon/C/Machine/Bytecode.h - The bytecode for C programs -----------===//
//
// A thread must be able to pause between any two memory accesses, even within an expression. So a program is compiled
// to register instructions, each with at most one access. As in LLVM's IR, an instruction carries all its types and
// sizes, a local object is a pointer in a register, and memory is untyped.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_MACHINE_BYTECODE_H
#define TENON_C_MACHINE_BYTECODE_H

#include "tenon/C/Machine/Value.h"

namespace tenon::seq::bytecode {

using Register = uint32_t;
using Address = uint32_t; ///< The position of an instruction.

/// The opcodes. The comments call the operands a, b, c and d. All sizes and offsets are in bytes.
enum class Code : uint8_t {
  Constant,
  FunctionAddress,   ///< Returns the address of the function `constant`.
  PlatformDependent, ///< Returns a platform-dependent value. `constant` is the Gap::Kind.
  Move,
  Read,    ///< Reads the variable `constant` from its register a, which may be uninitialized.
  Write,   ///< A Move to the register of the variable `constant`.
  Forget,  ///< Makes the register uninitialized.
  Input,   ///< Returns an arbitrary value of `type` for the input `constant`.
  Unknown, ///< Returns a mutant's unknown constant number `constant`.
  Compute, ///< Applies `op` to operands of `operandType`.
  Jump,
  Branch,             ///< Jumps if a is false.
  BackJump,           ///< Jumps back to start the next iteration of a loop.
  Count,              ///< Counts an entry into the body of the loop `statement`. a is the count so far.
  GlobalAddress,      ///< Returns a pointer to the global variable `constant`.
  ThreadLocalAddress, ///< Returns a pointer to the running thread's copy of a thread-local variable.
  Offset,             ///< Returns the pointer a + b * `constant`.
  Member, ///< Returns the pointer a + `constant`. Unless `size` is 0, the result may access only `size` bytes.
  Cast,   ///< Returns a as a pointer of `type`.
  /// Checks that a is aligned to `size`, and is not NULL if `constant` is 1. It need not point to an object.
  ExpectObject,
  ExpectFunction, ///< Checks that the function at a has the type hash `constant`, if it has one.
  Distance,       ///< Returns the difference of two pointers into one object, divided by `constant`.
  Load,           ///< Loads the `size` bytes at a as a value of `type`.
  Store,          ///< Stores b at a.
  Fill,           ///< Sets c bytes at a to b, or makes them uninitialized if b is NoByte. Returns a.
                  ///< Further operands start at 0 and record the progress.
  Copy,           ///< Copies c bytes from b to a. The result and further operands are as for Fill.
  Arbitrary,      ///< Fills the variable `size`, to which a points, with values of the input `constant`.
  AnyString,      ///< Fills the object from a to its end with arbitrary characters and a final 0.
  Declare,        ///< Creates an object for the variable `constant`, with `size` bytes (times a, if given).
  Release,        ///< Ends the lifetime of the local object at a, unless a is NULL.
  Allocate,       ///< Allocates a bytes for `type`, zeroed if b is true. Returns NULL if a exceeds `size`.
                  ///< The optional c and d are the alignment and the allocation form.
  Primitive,      ///< `constant` is a seq::Primitive.
  Thread,         ///< `constant` is a ThreadPrimitive. Start and Defer call the function `size`.
  Call,           ///< Calls the function `constant`.
  CallThrough,    ///< Calls the function pointer a. The other operands have the signature `constant`.
  LeaveEntry,     ///< Ends the program, unless another function has called the entry function.
  Return,
  Unwind, ///< Unwinds the stack to the innermost call that is followed by a Catch.
  /// Does nothing, but an Unwind continues at its target. There is one for each handler. `constant` is the object that
  /// describes the caught type, -1 for any type, or 0 for a cleanup.
  Catch,
  Assume,
  Assert,
  Exit,
  Unsupported, ///< Cuts the run off. Unless `constant` is 0, `lacking[constant - 1]` says why.
};

constexpr int64_t NoByte = 256;

/// The machine runs each atomic access as if it were sequentially consistent.
enum class MemoryOrder : uint8_t { Sequential, Relaxed, Acquire, Release, AcquireRelease };

struct Instruction {
  operator Operation() const { return {op, type, constant}; }

  Code code = Code::Move;
  Op op = Op::Constant;
  bool isChecked = false;       ///< Offset, Member: the result must stay within its object.
  bool usesPlusOrMinus = false; ///< Offset: the source uses `+` or `-` instead of a subscript.
  bool isFlexibleArray = false; ///< Member: a flexible array member, which extends to the end of its heap block.
  bool wraps = false;           ///< Compute: overflow is defined, as it is for atomics.
  bool isCopied = false;        ///< Read, Load, Compute: the bits are only copied, so they may be uninitialized.
  bool mayHavePadding = false;  ///< Load: some of the bytes may be uninitialized.
  bool isDiscarded = false;     ///< Calls: the callee need not return a value.
  bool isOutputOnly = false;    ///< True if only the output depends on the result. Only a search computes this flag.
  /// ThreadPrimitive::Begin: the order of the access that follows. A call has a weak order if it may pass one to
  /// libstdc++.
  MemoryOrder order = MemoryOrder::Sequential;
  Register to = None;
  Address target = None;
  llvm::SmallVector<Register, 2> from = {};
  int64_t constant = 0, size = 0;
  ScalarType type = {}, operandType = {};
  FunctionId function = None;
  llvm::SMRange range = {}; ///< The source range, which is invalid in the library.
  /// The expression and statement that the instruction comes from. Only reports use them.
  ExprId expr = None;
  StmtId statement = None; ///< Set only for instructions that implement the statement itself.
  StmtId within = None;    ///< The innermost enclosing statement.
};

struct Bytecode {
  /// The code of a function. Its parameters are in the first registers.
  struct Routine {
    Address entry = None;
    Register registers = 0;
  };
  /// A part of the initial value of a global variable. All other bytes are 0.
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
  std::vector<Routine> routines; ///< Indexed by function.
  std::vector<Storage> storage;  ///< Indexed by variable.
  std::vector<std::vector<ScalarType>> signatures;
  std::vector<std::string>
      unsupportedFeature;          ///< Descriptions of unsupported features, each as the subject of a sentence.
  Address start = 0;               ///< The program begins here, with the registers of the entry function.
  std::vector<Address> statements; ///< Where each statement begins, or None if it has no instruction.
};

/// What the bytecode is compiled for. A single Run counts loop iterations, and may use the input and output of a test.
/// A Search does neither.
enum class Purpose { Run, Search };

/// Compiles a program, in linear time. The functions that have a routine in `given` keep it.
Bytecode compile(const Program &program, Purpose purpose, Bytecode given = {});

/// Compiles a new version of a function with these mutants for Purpose::Run, and redirects all calls to it.
void recompile(Bytecode &code, const Program &program, FunctionId function, const Substitution &mutants);

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_BYTECODE_H
