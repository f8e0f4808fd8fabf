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
  FunctionAddress,   ///< Returns the address of the function whose ID is in `constant`.
  PlatformDependent, ///< Returns a platform-dependent value. `constant` is the Gap::Kind.
  Move,
  ReadVariable,      ///< Returns register a, which holds the variable with the ID `constant`, checking that it is
                     ///< initialized.
  WriteVariable,     ///< Like Move, but into the register of the variable with the ID `constant`.
  MakeUninitialized, ///< Makes the destination register uninitialized.
  Input,             ///< Returns an arbitrary value of `type` for the program input with the ID `constant`.
  UnknownConstant,   ///< Returns the value chosen for a constant that a repair leaves open. `constant` is its index.
  Compute,           ///< Applies `op` to operands of `operandType`.
  Jump,
  Branch,             ///< Jumps to `target` if operand a is false.
  BackJump,           ///< Jumps back to start the next iteration of a loop.
  CountIteration,     ///< Returns operand a + 1, the new iteration count of the loop `statement`.
  GlobalAddress,      ///< Returns a pointer to the global variable `constant`.
  ThreadLocalAddress, ///< Returns a pointer to the running thread's copy of a thread-local variable.
  Offset,             ///< Returns the pointer a + b * `constant`.
  Member, ///< Returns the pointer a + `constant`. Unless `size` is 0, the result may access only `size` bytes.
  Cast,   ///< Returns operand a as a pointer of `type`.
  /// Checks that the pointer in operand a is aligned to `size`, and is not NULL if `constant` is 1. The pointer need
  /// not point to an object.
  CheckPointer,
  CheckFunctionType, ///< Checks that the function at a has the type hash `constant`, if it has one.
  PointerDifference, ///< Returns the difference of two pointers into one object, divided by `constant`.
  Load,              ///< Loads the `size` bytes at a as a value of `type`.
  Store,             ///< Stores operand b at the address in operand a.
  Fill, ///< Like `memset(a, b, c)`, but b = UninitializedByte makes the bytes uninitialized. Further operands start at
        ///< 0, and record the progress of an interrupted fill.
  Copy, ///< Like `memmove(a, b, c)`. Further operands record the progress, as for Fill.
  FillWithInputs, ///< Fills the variable at a with arbitrary values. `size` holds the variable's ID, and `constant` the
                  ///< input's.
  FillWithArbitraryString, ///< Fills the object from a to its end with arbitrary characters and a final 0.
  Declare,                 ///< Creates an object for the variable `constant`, with `size` bytes (times a, if given).
  Release,                 ///< Ends the lifetime of the local object at a, unless a is NULL.
  Allocate,  ///< Allocates a heap block for `type`. The operands are the size, whether to zero it, and optionally the
             ///< alignment and the AllocationForm. Returns NULL if the size exceeds `size`.
  Primitive, ///< Executes the library primitive in `constant`, a seq::Primitive.
  Thread,    ///< Executes the ThreadPrimitive in `constant`. For Start and Defer, `size` holds the callee's ID.
  Call,      ///< Calls the function `constant`.
  CallIndirect, ///< Calls the function pointer a with the other operands, whose types are `signatures[constant]`.
  ExitIfOutermostCall, ///< Precedes a return of the entry function, and ends the program if this is the outermost call.
  Return,
  Unwind, ///< Unwinds the stack to the innermost call that is followed by a Catch.
  /// Marks an exception handler of the preceding call. Executing it does nothing, but an Unwind jumps to its `target`.
  /// `constant` is the object ID of the caught `type_info`, -1 for any type, or 0 for a cleanup.
  Catch,
  Assume,
  Assert,
  Exit,
  Unsupported, ///< Ends the run as unsupported. If `constant` is not 0, `unsupportedFeatures[constant - 1]` says why.
};

constexpr int64_t UninitializedByte = 256;

/// The machine runs each atomic access as if it were sequentially consistent.
enum class MemoryOrder : uint8_t { Sequential, Relaxed, Acquire, Release, AcquireRelease };

struct Instruction {
  operator Operation() const { return {op, type, constant}; }

  Code code = Code::Move;
  Op op = Op::Constant;
  bool mustStayInObject = false; ///< For Offset and Member: the result must stay within its object.
  bool usesPlusOrMinus = false;  ///< For Offset: the source uses `+` or `-` instead of a subscript.
  bool isFlexibleArray = false;  ///< For Member: a flexible array member, which extends to the end of its heap block.
  bool overflowWraps = false;    ///< For Compute: overflow is defined, as it is for atomics.
  bool isOnlyCopied = false;     ///< For reads and Compute: the bits are only copied, so they may be uninitialized.
  bool mayHavePadding = false;   ///< For Load: some of the bytes may be uninitialized.
  bool isResultUnused = false;   ///< For calls: the callee need not return a value.
  bool isOutputOnly = false;     ///< True if the result affects only printed output. Only a search computes this flag.
  /// For ThreadPrimitive::BeginAtomic, the memory order of the atomic access that follows. For a call, Relaxed if the
  /// call may pass a weak order to libstdc++.
  MemoryOrder order = MemoryOrder::Sequential;
  Register destination = None;
  Address target = None;
  llvm::SmallVector<Register, 2> operands = {};
  int64_t constant = 0, size = 0;
  ScalarType type = {}, operandType = {};
  FunctionId function = None;
  llvm::SMRange range = {}; ///< The source range, or an invalid range for library code.
  /// The expression and statement that the instruction comes from. Only reports use them.
  ExprId expr = None;
  StmtId statement =
      None; ///< Set only if the instruction is the statement's own action, such as the branch of an `if`.
  StmtId enclosingStatement = None; ///< The innermost enclosing statement.
};

struct Bytecode {
  /// The code of a function. Its parameters are in the first registers.
  struct Routine {
    Address entry = None;
    Register registerCount = 0;
  };
  /// A part of the initial value of a global variable. All other bytes are 0.
  struct InitialValue {
    int64_t offset;
    unsigned size;
    Value value;
  };
  struct Storage {
    int64_t bytes = 0, alignment = 1;
    std::vector<InitialValue> initial = {}; ///< Sorted by offset.
  };

  std::vector<Instruction> instructions;
  std::vector<Routine> routines; ///< Indexed by function.
  std::vector<Storage> storage;  ///< Indexed by variable.
  std::vector<std::vector<ScalarType>> signatures;
  std::vector<std::string> unsupportedFeatures; ///< Noun phrases for messages, such as "the operation on a vector".
  Address start = 0;                            ///< The program begins here, with the registers of the entry function.
  std::vector<Address> addressOfStatement;      ///< The first instruction of each statement, or None if it has none.
};

/// What the bytecode is compiled for. Code for a single Run counts loop iterations, and may use a test's standard input
/// and output. Code for a state-space Search does neither.
enum class CompilationPurpose { Run, Search };

/// Compiles a program, in linear time. Functions that already have code in `given` are not compiled again.
Bytecode compile(const Program &program, CompilationPurpose purpose, Bytecode given = {});

/// Compiles a function again for a single run, with the expression replacements in `mutants`, and redirects all calls
/// to the new code.
void recompile(Bytecode &code, const Program &program, FunctionId function, const Substitution &mutants);

} // namespace tenon::seq::bytecode

#endif // TENON_C_MACHINE_BYTECODE_H
