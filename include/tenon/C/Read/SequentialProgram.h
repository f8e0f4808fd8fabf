//===- tenon/C/Read/SequentialProgram.h - An analyzed C program -----------===//
//
// A program of the C subset (docs/c-subset.md), with names resolved and conversions made explicit. Its functions,
// variables, statements and expressions are stored in flat tables. The bytecode compiler, the bounded model checker and
// mutation repair all work on this form.
//
// A *site* of mutation is any expression node, such as an operator, constant, variable, index or call. Its ID (ExprId)
// is stable. A mutant is a Substitution, which maps sites to replacement nodes. These are appended to the table
// (`addExpr`, `cloneExpr`) and may share operands with the originals, which never change.
//
// A *unit* is what one repair changes as a whole: an assignment, an argument, a returned value or a condition. Every
// node belongs to one. The operands of `&&`, `||` or `?:` are separate units if a conditionally evaluated one contains
// a call, since they are then evaluated one by one.
//
// Arrays, structs, variables whose address is taken and heap blocks are *objects*: sequences of *cells*, each of which
// holds one number or pointer. A pointer is an object's number times 2^32, plus the index of a cell. NULL is 0, and the
// global variable v has the object number v + 1. Locals and parameters are in the variable table too, and a recursive
// call saves those of its function until it returns.
//
// Cells are the typed model of memory that formulas and proofs use. The reference semantics is that of the machine,
// whose memory consists of bytes (C/Machine/Machine.h). The two agree until a pointer accesses an object as the wrong
// type.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_READ_SEQUENTIALPROGRAM_H
#define TENON_C_READ_SEQUENTIALPROGRAM_H

#include "tenon/C/Read/SourceSpan.h"
#include "tenon/Support/Warnings.h"

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/SMLoc.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tenon::seq {

namespace bytecode {
struct Bytecode;
} // namespace bytecode

using ExprId = uint32_t;
using StmtId = uint32_t;
using UnitId = uint32_t;
using VarId = uint32_t;
using FunctionId = uint32_t;
using InputId = uint32_t;
using TypeId = uint32_t;
constexpr uint32_t None = ~0U; ///< The invalid value of each of the ID types ExprId, StmtId, TypeId and so on.

/// The maximum number of cells (scalar slots) in an object, which also limits a single pointer offset.
constexpr int64_t MaxObjectCells = int64_t(1) << 28;
/// The maximum number of cells (scalar slots) in an object with arbitrary contents, since each cell is a separate
/// input.
constexpr int64_t MaxArbitraryCells = 65536;
/// The distance in bytes that is reported for pointers into different objects. It exceeds the size of any object.
constexpr int64_t DistanceBetweenObjects = int64_t(1) << 33;
/// The default stack size of a thread, in bytes.
constexpr int64_t DefaultStackSize = 8 << 20;
/// A block size that fits into no address space, so that `malloc` is sure to fail.
constexpr int64_t ImpossibleBlockSize = int64_t(1) << 47;
constexpr int64_t pointerTo(int64_t object) {
  return object << 32;
}
constexpr int64_t objectOf(int64_t pointer) {
  return ((pointer >> 31) + 1) >> 1;
}
constexpr int64_t cellOf(int64_t pointer) {
  return static_cast<int32_t>(pointer);
}

/// An integer, floating-point or pointer type. Under `--int=math`, integers are unbounded, and widths matter only for
/// `nondet_…()`.
struct ScalarType {
  uint8_t width = 32; ///< 8 to 128 bits, 1 for `_Bool`, or 0 for the truth value of a condition, which no variable has.
  bool isSigned = true;
  bool isStruct = false; ///< True for a struct value, which is passed around as a pointer to it.
  bool isFloat = false;  ///< True for a floating-point type (C/Read/FloatingPoint.h).
  TypeId pointee = None; ///< What a pointer points to.

  static constexpr ScalarType truthValue() { return {0, false}; }
  static constexpr ScalarType boolean() { return {1, false}; }
  static constexpr ScalarType integer() { return {32, true}; }
  static constexpr ScalarType character() { return {8, true}; }
  static constexpr ScalarType int64() { return {64, true}; }
  static constexpr ScalarType pointer(TypeId pointee) { return {64, true, false, false, pointee}; }
  static constexpr ScalarType floating(uint8_t width = 64) { return {width, true, false, true}; }
  bool isPointer() const { return pointee != None; }
  /// Returns true if memory that holds this type may be read and written as `other`. Signedness and pointee types may
  /// differ.
  bool hasSameRepresentation(ScalarType other) const {
    return width == other.width && isFloat == other.isFloat && isPointer() == other.isPointer();
  }
  /// Returns true if an argument of this type reaches a parameter of type `parameter` with the right value even if
  /// compiled code does not convert it, as in a call without a prototype.
  bool passesUnchangedAs(ScalarType parameter) const {
    if (isFloat || parameter.isFloat || parameter.width == 1)
      return width == parameter.width && isFloat == parameter.isFloat;
    return parameter.width <= width;
  }
  bool isTruthValue() const { return width == 0; }
  unsigned bytes() const { return (width + 7U) / 8; }
  friend bool operator==(const ScalarType &, const ScalarType &) = default;
};

/// Any type of C.
struct ObjectType {
  enum class Kind : uint8_t { Void, Scalar, Array, Struct, Function };
  struct Member {
    std::string name;
    TypeId type = None;
    int64_t cellOffset = 0; ///< The member's offset in cells (scalar slots). One unused cell follows each array member,
                            ///< so that overruns are detected.
    int64_t byteOffset = 0;
    llvm::SMRange range = {};          ///< The location of its name.
    bool overlapsOtherMembers = false; ///< True if the member overlaps other members, as in a union.
  };
  Kind kind = Kind::Void;
  ScalarType scalar;
  bool isAtomic = false;
  bool isOpaque = false;       ///< True for a mutex or similar type, whose members only the library knows.
  TypeId element = None;       ///< The element type of an array, or the result type of a function.
  int64_t length = 0;          ///< The length of an array, or 0 if it is undeclared or not constant.
  VarId lengthVariable = None; ///< The variable that holds the length of a variable-length array.
  std::string tag;
  std::vector<Member> members;
  int64_t sizeInCells = 0, sizeInBytes = 0,
          alignment = 1; ///< Both sizes are 0 unless they are known and constant. A cell holds one scalar.
};

/// The built-in operations that implement the C library and the copying of structs. Each enumerator's comment lists its
/// operands. Counts are 64-bit numbers of bytes. The type that the first pointer operand or the result points to gives
/// the expected layout of the memory.
enum class Primitive : uint8_t {
  /// (count, zeroed) returns a new heap block, or NULL if it would exceed MaxObjectCells. In bytecode, two more
  /// operands may follow: an alignment, and which form of C++ `new` allocates.
  Allocate,
  Free,       ///< (pointer) frees a heap block. In bytecode, the form of C++ `delete` and its size argument may follow.
  ObjectSize, ///< (pointer) returns the size of the object that it points into.
  DropMemberBounds, ///< (pointer) returns the same address, but no longer restricted to the struct member that it came
                    ///< from.
  Fill,             ///< (pointer, byte, count) is `memset`.
  Copy,             ///< (to, from, count) is `memmove`. Uninitialized bytes may be copied.
  PointerDistance,  ///< (a, b) returns a - b, or DistanceBetweenObjects if they point into different objects.
  MayReuseFreedBlocks, ///< () returns true if a new block may get the address of a freed one. Only the explicit-state
                       ///< search explores that.
  /// (n) returns the type that the nth active C++ exception handler catches, counted from the innermost, or NULL for
  /// `catch (...)`. Beyond the last handler, the exception is uncaught. Only the bytecode interpreter supports it.
  CaughtType,
  TestInput,         ///< () returns the standard input of a test as a string, or NULL.
  FormatFloat,       ///< (string, real, letter, precision, has `#`) formats a number into the string, as `printf` does.
  FloatPrefixLength, ///< (string, limit) returns how many characters `strtod` would consume.
  ParseFloat,        ///< (string, limit, is for a `float`) returns the number that `strtod` would read.
  PutCharacter,      ///< (character) writes to the standard output of a test.
};

enum class Op : uint8_t {
  Constant,        ///< `constant`
  UnknownConstant, ///< A constant whose value the solver has to find. `constant` is its index. It occurs only in the
                   ///< mutants of a repair.
  Variable,        ///< A scalar's value.
  Element, ///< Reads the element of `variable` whose index is operand 0. The result is 0 if the index is out of bounds.
  Input,   ///< An arbitrary value of the type, a new one at each evaluation.
  Not,     ///< Negates a truth value.
  Negate,
  Complement,
  Convert, ///< Converts to `type`. A truth value becomes 0 or 1.
  Add, ///< For this and the following operators, the operands have the result's type, except in shifts and comparisons.
  Subtract,
  Multiply,
  Divide, ///< Truncates. Division by zero gives 0.
  Remainder,
  BitAnd,
  BitOr,
  BitXor,
  ShiftLeft, ///< Has the type of operand 0. If that was widened to the type of the count, `constant` is its original
             ///< width.
  ShiftRight,
  Less, ///< Both operands have one type; the result is a truth value.
  LessEqual,
  Greater,
  GreaterEqual,
  Equal,
  NotEqual,
  And, ///< Operands are truth values. The right one is evaluated only if the left is true.
  Or,
  Conditional, ///< Condition (a truth value), then, else.
  Call,        ///< Operands are the arguments.
  Assign,  ///< Stores operand 0 in `variable`, at the index operand 1 if it is an array. Yields the new value, or the
           ///< old one with `isPostfix`.
  Comma,   ///< The value of operand 1, after operand 0.
  Address, ///< The address of `variable`.
  Offset,  ///< Pointer arithmetic: operand 0 plus operand 1 elements, each of `constant` cells (scalar slots).
  PointerDifference, ///< The difference of two pointers, in elements of `constant` cells (scalar slots) each.
  /// A bounds check. Returns operand 0, which must be at least 0 and less than operand 1. That limit is the array's
  /// length plus `constant`, which is 1 if the index may be one past the end.
  CheckedIndex,
  Load,      ///< Reads the scalar that operand 0 points to.
  Store,     ///< Like Assign, but stores operand 0 where operand 1 points.
  Primitive, ///< Calls the Primitive `constant`.
  Math,      ///< Calls the math.h function at index `constant` of mathFunctions().
  // The bounded model checker cannot express the remaining operators.
  IndirectCall,        ///< Operand 0 points to a function, and the others are converted to the types of its parameters.
  StatementExpression, ///< Runs the statement whose StmtId is `constant`, and returns 0.
  ThreadOperation,     ///< Calls the ThreadPrimitive `constant`.
};

/// An operator with its result type. `constant` means the same as in Expr.
struct Operation {
  Op op = Op::Constant;
  ScalarType type;
  int64_t constant = 0;
};

struct Expr {
  operator Operation() const { return {op, type, constant}; }

  Op op = Op::Constant;
  ScalarType type; ///< The result type.
  /// True if the node is not in the source: a conversion, or the `!= 0` (and its 0) of an integer used as a condition.
  bool isImplicit = false;
  bool isPostfix = false; ///< For an Assign node, true if the result is the old value, as in `i++`.
  /// True if the node is the operator of a compound assignment such as `+=` or `++`, to which `mainToken` then points.
  /// Operand 0 is the assignment's target, possibly converted, and operand 1 is the right side, or an implicit 1. The
  /// target's address is evaluated first, then operand 1, and only then is the target read (C11 6.5.16.2).
  bool isInCompoundAssignment = false;
  bool isMemberAccess = false; ///< For an Offset node, true if it selects a member or element of an aggregate. Operand
                               ///< 1 is then its offset in cells.
  bool isResultDiscarded =
      false; ///< For a Call node, true if the callee need not return a value, usually because nothing uses it.
  bool isAtomic = false; ///< True if the node accesses an `_Atomic` object. A compound assignment then reads and writes
                         ///< in one step.
  UnitId repairUnit = None;
  /// A Constant's value, normalized for its type. An unsigned 64-bit value is stored as its bit pattern.
  int64_t constant = 0;
  VarId variable = None;    ///< The variable of a Variable, Element, Assign or Address node.
  FunctionId callee = None; ///< The function of a Call node.
  InputId input = None;     ///< The input of an Input node.
  SourceSpan source;        ///< The whole expression, including enclosing parentheses.
  SourceSpan mainToken;     ///< The operator, constant or name that identifies the node.
  llvm::SmallVector<ExprId, 2> operands;
};

enum class StmtKind : uint8_t {
  Evaluate,  ///< Evaluates `expr` for its side effects.
  If,        ///< `if (expr) first else second`, where `second` may be None.
  Loop,      ///< `for (; expr; second) first`, where `expr` and `second` may be None. See also isDoWhile.
  Block,     ///< Runs `items` in order.
  Break,     ///
  Continue,  ///< Jumps to the step statement (`second`) of the innermost loop.
  Return,    ///< Stores `expr`, unless it is None, in the function's result variable `variable`, and returns.
  Assume,    ///< Executions in which `expr` is false end here, without an error.
  Assert,    ///< Fails if `expr` is false.
  Arbitrary, ///< `variable` takes arbitrary values (`input`).
  /// Fills the array from the pointer `expr` on with arbitrary values, and sets its last element to 0.
  ArbitraryString,
  /// Creates the uninitialized `variable`, which lives until the end of the block. For a variable-length array, `expr`
  /// is its size in cells. If undefined behavior is ignored, the variable gets the arbitrary values of `input`, if that
  /// is set.
  Declare,
  Goto, ///< Jumps to `label`, which is an item of an enclosing block.
  Label,
  Exit,        ///< The program ends.
  Unsupported, ///< Cuts the execution off, because Tenon's library does not model what happens next.
};

struct Stmt {
  StmtKind kind = StmtKind::Block;
  bool isDoWhile = false; ///< True for a `do` loop, whose body runs before the first test.
  bool ignoresUnwindingBound =
      false; ///< True for a loop of the library that is known to terminate, and so is exempt from the unwinding bound.
  bool isBackwardGoto = false; ///< True for a Goto whose label precedes it.
  ExprId expr = None;
  StmtId first = None, second = None;
  StmtId label = None;
  std::vector<StmtId> items;
  VarId variable = None;
  InputId input = None;
  llvm::SMRange range;
};

struct Variable {
  std::string name;
  ScalarType type;     ///< The variable's type, or the element type of an array.
  uint64_t length = 0; ///< The size of an array or a struct in cells (scalar slots), or 0 if that is not constant.
  TypeId aggregateType = None; ///< The complete type of an array or a struct, or None for a scalar.
  bool isArray = false;        ///< True for a one-dimensional array of scalars, which Element and Assign access.
  bool isAggregate =
      false; ///< True for a struct, or an array of arrays or structs. It is accessed only through Op::Address.
  bool isAddressTaken = false;
  bool isAtomic = false, isThreadLocal = false;
  bool isIndexedByThread = false; ///< True for a library table that is indexed by thread number.
  bool isLiteral = false;         ///< True for a string literal, which is read-only.
  bool isGenerated = false; ///< True if Tenon generated the variable, such as for a literal or a function's result.
  FunctionId function =
      None; ///< The function of a local. It is None for a global, which starts with `initialValues` or 0.
  FunctionId functionOfStaticLocal = None; ///< The function that declares a static local.
  std::vector<int64_t> initialValues;      ///< The initial value of each element of a global. Empty means all 0.
  llvm::SMRange range;                     ///< The location of its name in the declaration.
  /// The locations of a global's name in all its file-scope declarations.
  llvm::SmallVector<llvm::SMRange, 1> declarationRanges;

  bool isScalar() const { return !isArray && !isAggregate; }
  bool isObject() const { return !isScalar() || isAddressTaken; }
  int64_t sizeInCells() const { return isScalar() ? 1 : static_cast<int64_t>(length); }
};

struct Function {
  std::string name;
  std::vector<VarId> parameters;        ///< In order.
  std::optional<ScalarType> resultType; ///< The result type, or nothing for `void`.
  VarId resultVariable = None;          ///< The variable that holds the return value.
  StmtId body = None;
  bool isAtomic = false;  ///< True if no other thread runs during a call of this function.
  bool isLibrary = false; ///< True if Tenon provides the function. Repairs never mutate it, and most library loops have
                          ///< no unwinding bound.
  bool isFromSystemHeader = false; ///< True if the function comes from a system header or from the compiler.
  /// True for a C++ library function that takes a memory order or reveals a reference count.
  bool forwardsMemoryOrder = false;
  /// True for a C++ library function whose internal use of weak memory orders is not reported to the user.
  bool ignoresWeakOrders = false;
  bool isConstructorOrDestructor = false;
  int64_t typeHash = 0; ///< Clang's hash of the function's type, or 0 if there is none.
  llvm::SMRange range;  ///< The location of its name.
  llvm::SmallVector<llvm::SMRange, 1> declarationRanges; ///< The locations of its name in all declarations.

  /// Returns true if the user wrote the function. Traces show the statements of such functions, and only the calls of
  /// others.
  bool isUserCode() const { return !isLibrary && !isFromSystemHeader; }
};

enum class RepairUnitKind : uint8_t { Assignment, Argument, ReturnValue, Condition, Operand, ExpressionStatement };

struct RepairUnit {
  RepairUnitKind kind = RepairUnitKind::Assignment;
  FunctionId function = None; ///< The enclosing function, or None in the initializer of a global.
  bool isProtected =
      false; ///< True if repairs never mutate the unit, as in assumptions, assertions and library functions.
  llvm::SMRange range;
};

/// A source of arbitrary values, such as a `nondet_int()` call or a parameter of the entry function.
struct Input {
  std::string name; ///< The name of the variable that receives it, or of a function such as `nondet_int`.
  ScalarType type;
  /// The array that takes arbitrary values, if any. Its elements are consecutive values of the input.
  VarId array = None;
  llvm::SMRange range;                  ///< The call, or the variable's name.
  std::optional<int64_t> maxValue = {}; ///< If set, the input ranges from 0 to this value.
  bool samplesFloatingPoint = false; ///< True if this integer input replaces a floating-point one. It covers only some
                                     ///< values, so it allows no proof.
};

/// Maps each mutated node to its replacement. The lookup happens once per node: the replacement itself is not replaced,
/// but its operands are. So a replacement that contains the original must use a clone of it.
using Substitution = llvm::DenseMap<ExprId, ExprId>;

/// For each loop, the number of iterations that do not count against the unwinding bound, because they do not depend on
/// inputs.
using LoopIterations = llvm::DenseMap<StmtId, unsigned>;

/// A reason why a proof for the program as Tenon read it may not carry over to the user's build.
struct Doubt {
  Warning warning; ///< The warning that a `// tenon: allow` comment must name to remove the doubt.
  llvm::SMRange range;
  std::string reason;
};

struct Program {
  bool isSvCompTask =
      false; ///< True if the program follows the conventions of SV-COMP (ProgramEnds.h), so it need not terminate.
  bool usesUnboundedIntegers = false; ///< True under `--int=math`, where integers are unbounded.
  bool hasThreads =
      false; ///< True if the program mentions threads or atomics, so it is checked for races and deadlocks.
  bool startsThreads = false;  ///< True if the program mentions a function that starts a thread.
  bool takesArguments = false; ///< True if `main` receives the arguments that the user gave.
  bool readsErrno = false;
  bool hasPointerCasts = false; ///< True if a pointer's type may differ from that of its object.
  bool hasMemberArrays = false; ///< True if the program uses an array that is a member of a struct.
  bool hasStructsInMemberArrays = false;
  /// The number of pointer conversions that lack a cast that C requires. Compilers only warn about them.
  unsigned missingCastCount = 0;
  /// The functions whose address is taken. The constant `pointerTo(-1 - i)` points to the one at index i.
  std::vector<FunctionId> addressTakenFunctions;
  std::vector<Expr> exprs;
  std::vector<Stmt> stmts;
  std::vector<Variable> variables;
  std::vector<Function> functions;
  std::vector<ObjectType> types;
  std::vector<RepairUnit> repairUnits;
  std::vector<Input> inputs;
  FunctionId entry = None;
  /// The statement that runs before the entry function, and gives arbitrary values to its parameters.
  StmtId startupStatement = None;
  std::vector<llvm::SMRange> files;    ///< The source texts, or empty if the program does not come from C files.
  llvm::SMRange firstFloatingPointUse; ///< The first use of floating point, if any. The bounded model checker cannot
                                       ///< encode such a program.
  llvm::SMRange
      firstWeakMemoryOrder; ///< The first weak memory order in the source that no `// tenon: allow` comment covers.
  /// The bytecode, if Clang has read the program (C/Clang/ClangReader.h). Only library functions then have syntax
  /// trees, and the user's statements are mere source ranges, so only the explicit-state search can check the program.
  std::shared_ptr<const bytecode::Bytecode> clangBytecode;
  /// If the user's build defines NDEBUG, this is the program without its assertions. It has the same source texts.
  std::shared_ptr<const Program> ndebugVersion;
  /// The same program as read by the other front end (built-in or Clang), if both accepted it. Each version reveals
  /// some faults that the other hides. A violation or proof for that version counts only if `trustsOtherReaderVersion`
  /// returns true, which may run Clang.
  const Program *otherReaderVersion = nullptr;
  enum class Evidence : uint8_t { Violation, Proof };
  std::function<bool(Evidence)> trustsOtherReaderVersion = [](Evidence) { return true; };
  std::vector<Doubt> doubts;
  /// Returns true if a comment `// tenon: allow NAME` covers a range. Valid for as long as the source texts are.
  std::function<bool(Warning, llvm::SMRange)> isWarningAllowed = [](Warning, llvm::SMRange) { return false; };

  /// Returns the version for the explicit-state search, which needs no syntax trees: the one read by Clang if it exists
  /// and has the same inputs, or else this one.
  const Program &versionToSearch() const;

  const Expr &expr(ExprId id) const { return exprs[id]; }
  const Stmt &stmt(StmtId id) const { return stmts[id]; }
  /// Adds a node. This invalidates references to other nodes.
  ExprId addExpr(Expr expr);
  /// Adds a copy of one node, with the same operands.
  ExprId cloneExpr(ExprId id) { return addExpr(Expr(exprs[id])); }
  std::optional<FunctionId> findFunction(llvm::StringRef name) const;
  /// Returns true if the program asks for an arbitrary value anywhere. Uninitialized variables do not count.
  bool mentionsArbitraryValues() const;
  /// Returns true if the program depends on the standard input or on an arbitrary value that the user asked for. Unlike
  /// mentionsArbitraryValues(), this ignores `rand`, unused parameters, uncalled functions and the variable `ignored`.
  /// Like hasArbitraryVariables() and transitiveCalleesOf(), it needs the syntax trees.
  bool dependsOnInput(VarId ignored = None) const;
  /// Returns true if the program uses a variable or a string whose whole contents are arbitrary.
  bool hasArbitraryVariables(VarId ignored = None) const;
  /// Returns, for each function, whether `caller` may call it, directly or not. Takes linear time.
  std::vector<bool> transitiveCalleesOf(FunctionId caller) const;
  /// Returns the largest size, in cells (scalar slots), at which a variable-length array still fits on the stack.
  int64_t maxCellsOnStack(const Variable &array) const;
  /// Returns true if `place` comes after one of the declarations, in the same file.
  bool isDeclaredBefore(llvm::ArrayRef<llvm::SMRange> declarations, llvm::SMLoc place) const;
  /// Strips all array dimensions from a type: `int[2][3]` gives `int`.
  TypeId innermostElementType(TypeId type) const;
  /// Returns the type of the scalar at offset `cell` in an array of `type`, or ScalarType::truthValue() for the unused
  /// cell after a member array.
  ScalarType cellType(TypeId type, int64_t cell) const;
  ScalarType cellType(const Variable &variable, int64_t cell) const {
    return variable.isAggregate ? cellType(variable.aggregateType, cell) : variable.type;
  }
  /// These two convert between offsets in cells (scalar slots) and in bytes, within an array of `type`. cellAtByte()
  /// returns the last scalar member that begins at or before the byte. Offsets may not be negative.
  int64_t byteOfCell(TypeId type, int64_t cell) const;
  int64_t cellAtByte(TypeId type, int64_t byte) const;
  /// Returns true if an access may stay within its object's bytes without matching one of its scalars, as after a
  /// pointer cast. Only the bytecode interpreter models that, so provers must detect such an access even if it is not
  /// an error.
  bool mayAccessRawBytes() const { return hasPointerCasts || hasMemberArrays; }
  /// Returns true if a struct pointer may point to memory that does not hold such a struct, as after a cast or past the
  /// end of a member array.
  bool mayHaveInvalidStructs() const { return hasPointerCasts || hasStructsInMemberArrays; }
  /// Returns true if `node` is an access like `p->a.b`, where each member is the last of its struct and `b` is an array
  /// of length 1. Compilers treat this old idiom as a flexible array member.
  bool isFlexibleArray(const Expr &node) const;
  /// Returns true if two types, ignoring array dimensions, have scalars of the same representation at the same offsets.
  bool hasCompatibleLayout(TypeId a, TypeId b) const;
  /// Returns true if the scalar at offset `cell` in `type` is part of a mutex or similar object. `type` may be None.
  bool isOpaqueCell(TypeId type, int64_t cell) const;
  /// Returns the size in bytes of the largest heap block with this element type that Tenon supports.
  int64_t maxHeapBlockBytes(TypeId element) const {
    return (MaxObjectCells / types[element].sizeInCells + 1) * types[element].sizeInBytes - 1;
  }
  /// Returns true if a heap block exceeds maxHeapBlockBytes(), although a real platform may have room for it.
  bool isOversizedBlock(TypeId element, int64_t bytes) const {
    return bytes > maxHeapBlockBytes(element) && bytes < ImpossibleBlockSize;
  }
  /// Returns the source name of the scalar at offset `cell` in a variable, such as `grid[1][2].x`.
  std::string cellName(const Variable &variable, int64_t cell) const;
  /// Converts `value` to what a variable of that type would hold.
  static int64_t normalize(ScalarType type, int64_t value) {
    if (type.width <= 1)
      return value != 0;
    if (type.isFloat)
      return value;
    unsigned unused = 64U - type.width;
    uint64_t high = static_cast<uint64_t>(value) << unused;
    return type.isSigned ? static_cast<int64_t>(high) >> unused : static_cast<int64_t>(high >> unused);
  }
};

} // namespace tenon::seq

#endif // TENON_C_READ_SEQUENTIALPROGRAM_H
