//===- tenon/C/Read/SequentialProgram.h - A C program, checked ------------===//
//
// This is a program of the C subset (docs/c-subset.md), with names resolved and conversions made explicit: functions
// over a flat table of variables, statements, and expressions in one table. It is what is compiled for the machine,
// what the bounded checker unwinds, and what mutation repair changes.
//
// Sites. An expression is a tree of nodes; the number of a node (ExprId) is stable and is a *site* of mutation: an
// operator, a constant, a variable, an index, a call. A mutant is a Substitution: site -> node that stands in its
// place. Nodes for this are added at the end of the table (`addExpr`, `cloneExpr`) and may share operands with the
// original ones; what is added never changes what is there.
//
// Units. A unit is what one repair changes as a whole: one assignment, one argument, one returned value or one
// condition. Every node belongs to one. An operand of `&&`, `||` or `?:` is a unit of its own if there is a call in its
// right side (the branches): these operands are evaluated one by one.
//
// Memory. Arrays, structs, variables whose address is taken and what `malloc` gives are *objects*: rows of *cells*,
// each of which holds one number or pointer. A pointer is the number of an object times 2^32 plus the position of a
// cell; NULL is 0, and the object of the global variable v has the number v + 1. Locals and parameters are in the flat
// table too; a recursive call puts those of its function aside until it returns.
//
// Cells are the typed view that formulas and proofs take. What a program means is decided by the machine, whose memory
// has bytes (C/Machine/Machine.h). The two agree until a pointer is used as a type that its object does not have there.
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
constexpr uint32_t None = ~0U; ///< Stands for a missing id of any of the kinds above.

/// No object has more cells, and no pointer moves further in one step.
constexpr int64_t MostCells = int64_t(1) << 28;
/// No larger object takes arbitrary values, since each of them is an input.
constexpr int64_t MostArbitraryCells = 65536;
/// No object has so many bytes.
constexpr int64_t FarApart = int64_t(1) << 33;
/// The stack of a thread has so many bytes, unless the program asks for another size.
constexpr int64_t UsualStack = 8 << 20;
/// No address space has room for a block of so many bytes, so `malloc` is sure to fail.
constexpr int64_t ImpossibleBlock = int64_t(1) << 47;
constexpr int64_t pointerTo(int64_t object) {
  return object << 32;
}
constexpr int64_t objectOf(int64_t pointer) {
  return ((pointer >> 31) + 1) >> 1;
}
constexpr int64_t cellOf(int64_t pointer) {
  return static_cast<int32_t>(pointer);
}

/// A type with one value. Under `--int=math` integers are mathematical, and widths matter for `nondet_…()` only.
struct ScalarType {
  uint8_t width = 32; ///< 8 to 128; 1: `_Bool`; 0: a truth value, that no variable has.
  bool isSigned = true;
  bool isStruct = false; ///< The value of a struct is handed around as a pointer to it.
  bool isFloat = false;  ///< Its values are those of C/Read/FloatingPoint.h.
  TypeId pointee = None; ///< What a pointer points to.

  static constexpr ScalarType truth() { return {0, false}; }
  static constexpr ScalarType boolean() { return {1, false}; }
  static constexpr ScalarType integer() { return {32, true}; }
  static constexpr ScalarType character() { return {8, true}; }
  static constexpr ScalarType wide() { return {64, true}; }
  static constexpr ScalarType pointer(TypeId pointee) { return {64, true, false, false, pointee}; }
  static constexpr ScalarType floating(uint8_t width = 64) { return {width, true, false, true}; }
  bool isPointer() const { return pointee != None; }
  /// Whether a cell of this type may be read and written as one of the other.
  bool isLike(ScalarType other) const {
    return width == other.width && isFloat == other.isFloat && isPointer() == other.isPointer();
  }
  /// Whether a compiled call that passes this type gives a parameter of the other the value that a conversion would.
  bool arrivesAs(ScalarType parameter) const {
    if (isFloat || parameter.isFloat || parameter.width == 1)
      return width == parameter.width && isFloat == parameter.isFloat;
    return parameter.width <= width;
  }
  bool isTruth() const { return width == 0; }
  unsigned bytes() const { return (width + 7U) / 8; }
  friend bool operator==(const ScalarType &, const ScalarType &) = default;
};

/// Any type of C.
struct ObjectType {
  enum class Kind : uint8_t { Void, Scalar, Array, Struct, Function };
  struct Member {
    std::string name;
    TypeId type = None;
    int64_t cell = 0; ///< An array is followed by a cell that belongs to no member, so that running over it is seen.
    int64_t byte = 0;
    llvm::SMRange range = {}; ///< Of its name.
    bool sharesBytes = false; ///< Other members have some of its bytes too, as in a union.
  };
  Kind kind = Kind::Void;
  ScalarType scalar;
  bool isAtomic = false;
  bool isOpaque = false;       ///< It is a mutex or the like, whose members only the library knows.
  TypeId element = None;       ///< Of an array; the result of a function.
  int64_t length = 0;          ///< It is 0 if the length is not declared, or not constant.
  VarId lengthVariable = None; ///< Holds a length that is not constant.
  std::string tag;
  std::vector<Member> members;
  int64_t cells = 0, bytes = 0, alignment = 1; ///< The sizes are 0 unless they are known and constant.
};

/// The library and the operations on structs are built from these primitives. Counts are in bytes, and have 64 bits.
/// The type to which the first pointer or the result points says which cells these are expected to be.
enum class Primitive : uint8_t {
  /// (count, is filled with zeros) gives a new object, or NULL if that would have more than MostCells. For the machine,
  /// an alignment and the form of a `new` may follow.
  Allocate,
  Free,     ///< (pointer) For the machine, the form of a `delete` and the size that it is told may follow.
  Extent,   ///< (pointer) gives the count of its object.
  Whole,    ///< (pointer) gives the same pointer without the bounds of a member.
  Fill,     ///< (pointer, byte, count) gives the pointer.
  Copy,     ///< (to, from, count) gives `to`. Bytes without a value may be copied; the two may overlap.
  Gap,      ///< (a, b) gives how far a lies behind b, or FarApart if they point into different objects.
  MayReuse, ///< () gives whether the reuse of freed blocks is being tried. Only a search does that.
  /// (n) gives the type that the handler number n of the running calls catches, from the innermost on. That is NULL for
  /// any type. Beyond the last handler, the exception is uncaught. Only the machine has it.
  Catches,
  Text,   ///< () gives the standard input of a test as a string, or NULL.
  Digits, ///< (string, real, letter, precision, has `#`) puts what `printf` writes into the string.
  Span,   ///< (string, most) gives how many characters `strtod` takes for a number.
  Real,   ///< (string, most, is for a `float`) gives that number.
  Put,    ///< (character) writes to the standard output of a test.
};

enum class Op : uint8_t {
  Constant, ///< `constant`
  Unknown,  ///< A constant still to be found, number `constant`: only in mutants.
  Variable, ///< A scalar's value.
  Element,  ///< Of an array: operand 0 is the index. Outside the array: 0.
  Input,    ///< An arbitrary value of the type, a new one at each evaluation.
  Not,      ///< of a truth value
  Negate,
  Complement,
  Convert, ///< To `type`; a truth value becomes 0 or 1.
  Add,     ///< Operands have the type of the result, except those of shifts and comparisons.
  Subtract,
  Multiply,
  Divide, ///< Truncates; by zero: 0.
  Remainder,
  BitAnd,
  BitOr,
  BitXor,
  ShiftLeft, ///< The type is that of operand 0. If a wide count has widened it, `constant` is its width in C.
  ShiftRight,
  Less, ///< Both operands have one type; the result is a truth value.
  LessEqual,
  Greater,
  GreaterEqual,
  Equal,
  NotEqual,
  And, ///< Of truth values; the right operand only if the left is true.
  Or,
  Conditional, ///< Condition (a truth value), then, else.
  Call,        ///< Operands are the arguments.
  Assign,      ///< Operand 0 is the value; an element's index is operand 1. The result is the value, see `isPostfix`.
  Comma,       ///< The value of operand 1, after operand 0.
  Address,     ///< Points to the first cell of `variable`.
  Offset,      ///< The pointer operand 0, moved by operand 1 times `constant` cells.
  Distance,    ///< Of two pointers, in steps of `constant` cells.
  /// The value of operand 0, which has to be at least 0 and less than operand 1. That is the length plus `constant`.
  Index,
  Load,      ///< The cell that operand 0 points to.
  Store,     ///< As Assign, to the cell that operand 1 points to.
  Primitive, ///< `constant` says which.
  Math,      ///< A function of math.h; `constant` says which.
  // A formula cannot express the rest.
  CallThrough, ///< Operand 0 points to a function, and the others are converted to the types of its parameters.
  Statements,  ///< It runs the statement `constant`, and gives 0.
  Thread,      ///< `constant` is a ThreadPrimitive.
};

/// An operator with the type of its result. `constant` is as in a node.
struct Operation {
  Op op = Op::Constant;
  ScalarType type;
  int64_t constant = 0;
};

struct Expr {
  operator Operation() const { return {op, type, constant}; }

  Op op = Op::Constant;
  ScalarType type; ///< Of the result.
  /// Not in the text: a conversion, or the `!= 0` of an integer that is used as a condition (then also its 0).
  bool isImplicit = false;
  bool isPostfix = false; ///< Assign: the result is the value before (`i++`).
  /// Whether the operator is written as part of its assignment, as in `+=` or `++`, to which `mark` then points. The 1
  /// of `++` is implicit. Operand 0 is the target of the assignment, possibly below a conversion. The way to the target
  /// is evaluated first, then operand 1, and only then is the target read (C11 6.5.16.2).
  bool isCompound = false;
  bool isMember = false;    ///< Offset: it leads to the part of an aggregate that begins at the cell operand 1.
  bool isDiscarded = false; ///< Call: there need not be a result, mostly because nothing uses it.
  bool isAtomic = false;    ///< It reads or writes an `_Atomic` place. A compound assignment does both at once.
  UnitId unit = None;
  /// A Constant's value, normalized for its type. An unsigned 64-bit value is stored as its bit pattern.
  int64_t constant = 0;
  VarId variable = None;    ///< Variable, Element, Assign, Address: which.
  FunctionId callee = None; ///< Call
  InputId input = None;     ///< Input
  SourceSpan source;        ///< All of it, with the parentheses around it.
  SourceSpan mark;          ///< The operator, the constant, the name.
  llvm::SmallVector<ExprId, 2> operands;
};

enum class StmtKind : uint8_t {
  Evaluate,        ///< `expr`, for what it does
  If,              ///< `expr`, then `first`, else `second` (None)
  Loop,            ///< while `expr` (None: for ever) do `first`, then `second` (None); see isDoWhile
  Block,           ///< `items`
  Break,           ///
  Continue,        ///< To `second` of the loop.
  Return,          ///< `expr` (None), which `variable` of the function takes
  Assume,          ///< Executions in which `expr` is false end here, without an error.
  Assert,          ///< `expr`
  Arbitrary,       ///< `variable` takes arbitrary values (`input`).
  ArbitraryString, ///< The array that `expr` points into takes arbitrary values from there on, its last element 0.
  /// `variable` lives from here to the end of the block, and has no value; `expr` (None) counts its cells. Where
  /// undefined behavior is ignored, it takes those of `input` (None).
  Declare,
  Goto, ///< To `label`, which is an item of a block around it.
  Label,
  Exit,        ///< The program ends.
  Unsupported, ///< The library cannot say what happens next, so the execution is cut off.
};

struct Stmt {
  StmtKind kind = StmtKind::Block;
  bool isDoWhile = false;   ///< The body comes before the first test.
  bool isUnbounded = false; ///< Loop: of a library function, which ends by itself.
  bool leadsBack = false;   ///< Goto: its label comes before it.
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
  ScalarType type;          ///< Of the elements, for an array.
  uint64_t length = 0;      ///< The cells of an array or a struct, if their number is constant.
  TypeId layout = None;     ///< The whole type of an array or a struct.
  bool isArray = false;     ///< It has one dimension and scalar elements, which Element and Assign reach.
  bool isAggregate = false; ///< It is another array or a struct, which only Address reaches.
  bool isAddressed = false; ///< Address may be applied to it.
  bool isAtomic = false, isThreadLocal = false;
  bool isByThread = false;      ///< It is a table of the library, whose index is the number of a thread.
  bool isLiteral = false;       ///< It must not be written to.
  bool isHidden = false;        ///< Made by Tenon: a literal's text, a function's result.
  FunctionId function = None;   ///< None: global, and 0 unless `initial` says another value.
  FunctionId owner = None;      ///< If a global's name is visible in only one function, this is that function.
  std::vector<int64_t> initial; ///< Globals, one for each element; empty: all 0.
  llvm::SMRange range;          ///< Of the name where it is declared.
  /// For a global, these are the places of its name in each declaration outside of functions.
  llvm::SmallVector<llvm::SMRange, 1> declared;

  bool isScalar() const { return !isArray && !isAggregate; }
  bool isObject() const { return !isScalar() || isAddressed; }
  int64_t cells() const { return isScalar() ? 1 : static_cast<int64_t>(length); }
};

struct Function {
  std::string name;
  std::vector<VarId> parameters;    ///< In order.
  std::optional<ScalarType> result; ///< None: void.
  VarId resultVariable = None;      ///< Holds what is returned.
  StmtId body = None;
  bool isAtomic = false;  ///< No other thread runs during a call of it.
  bool isLibrary = false; ///< Provided by Tenon: no sites, loops without a bound of unwinding.
  bool isSystem = false;  ///< It comes from a header of the system, or from the compiler.
  /// It is a function of the library of C++ that takes a memory order or reveals a count of references.
  bool passesOrderOn = false;
  /// It belongs to that library, so the weak memory orders that it chooses are no concern of the user.
  bool isSynchronized = false;
  bool managesLifetime = false;                 ///< It is a constructor or a destructor of C++.
  int64_t typeHash = 0;                         ///< It is 0 unless Clang has given its type one.
  llvm::SMRange range;                          ///< Of the name.
  llvm::SmallVector<llvm::SMRange, 1> declared; ///< The name, in each declaration.

  /// Whether reports show its statements. What the others do is shown at their calls.
  bool isOwn() const { return !isLibrary && !isSystem; }
};

enum class UnitKind : uint8_t { Assignment, Argument, Returned, Condition, Operand, Effect };

struct RepairUnit {
  UnitKind kind = UnitKind::Assignment;
  FunctionId function = None; ///< None: an initializer of a global.
  bool isFixed = false;       ///< Units of assume, assert and library functions are never mutated.
  llvm::SMRange range;
};

/// Something that the program takes from outside.
struct Input {
  std::string name; ///< Of the variable that takes it, or `nondet_int`.
  ScalarType type;
  /// The array that takes arbitrary values, if any. Its elements are consecutive values of the input.
  VarId array = None;
  llvm::SMRange range;              ///< The call, or the variable's name.
  std::optional<int64_t> most = {}; ///< If this is set, its values are those from 0 to here.
  bool isSample = false;            ///< This integer stands for a floating point number, so runs with it prove nothing.
};

/// Mutants: for each mutated site the node that stands there instead. It is looked up once for a node: the replacement
/// itself is not replaced, its operands are. So a replacement with the original inside needs a clone of that.
using Substitution = llvm::DenseMap<ExprId, ExprId>;

/// How often loops may be entered whatever the bound is, because that number does not depend on inputs.
using LoopRounds = llvm::DenseMap<StmtId, unsigned>;

/// A reason why a goal that holds for what has been read need not hold for the user's program.
struct Doubt {
  Warning kind; ///< A comment that allows this removes the doubt.
  llvm::SMRange range;
  std::string reason;
};

struct Program {
  bool isTask = false;         ///< It follows the conventions of SV-COMP (ProgramEnds.h), and need not end.
  bool isMath = false;         ///< `--int=math`
  bool hasThreads = false;     ///< It speaks of threads or atomics, so races and deadlocks are among its goals.
  bool startsThreads = false;  ///< It names a function that starts one.
  bool takesArguments = false; ///< `main` gets the words that were given for it.
  bool readsErrno = false;
  bool hasPointerCasts = false; ///< Some pointer may have a type that its object does not have.
  bool hasMemberArrays = false; ///< It uses an array in a struct.
  bool hasStructsInMemberArrays = false;
  /// So many conversions of pointers have no cast although C asks for one. Compilers only warn of them.
  unsigned missingCasts = 0;
  /// The constant `pointerTo(-1 - i)` points to the function at the position i.
  std::vector<FunctionId> pointedFunctions;
  std::vector<Expr> exprs;
  std::vector<Stmt> stmts;
  std::vector<Variable> variables;
  std::vector<Function> functions;
  std::vector<ObjectType> types;
  std::vector<RepairUnit> units;
  std::vector<Input> inputs;
  FunctionId entry = None;
  StmtId start = None;              ///< Comes before the entry, and gives arbitrary values to its parameters.
  std::vector<llvm::SMRange> files; ///< The texts; empty if it is not one of C files.
  llvm::SMRange floating;           ///< The first use of floating point, if any. Such a program has no formula.
  llvm::SMRange weakOrder;          ///< The first weak memory order that the text shows and does not allow.
  /// If this is set, another reader has made the bytecode (C/Clang/ClangReader.h). Only the library then has trees, and
  /// the statements of the program are nothing but places in its text. So only a search can check it.
  std::shared_ptr<const bytecode::Bytecode> translated;
  /// If the user's build defines NDEBUG, this is the program without its assertions. It has the same source texts.
  std::shared_ptr<const Program> release;
  /// If both readers have accepted the texts, this is the reading of the other one, which sees some faults that this
  /// one does not. Its violations, or else its proofs, count only if `trustsSecondReading` says so, which may start
  /// Clang.
  const Program *secondReading = nullptr;
  enum class Evidence : uint8_t { Violation, Proof };
  std::function<bool(Evidence)> trustsSecondReading = [](Evidence) { return true; };
  std::vector<Doubt> doubts;
  /// Whether a comment `// tenon: allow NAME` covers a place. It is valid for as long as the source texts are.
  std::function<bool(Warning, llvm::SMRange)> allows = [](Warning, llvm::SMRange) { return false; };

  /// A search needs no trees, so it takes Clang's reading if there is one with the same inputs.
  const Program &readingToSearch() const;

  const Expr &expr(ExprId id) const { return exprs[id]; }
  const Stmt &stmt(StmtId id) const { return stmts[id]; }
  /// Adds a node. This invalidates references to other nodes.
  ExprId addExpr(Expr expr);
  /// A copy of one node, with the same operands.
  ExprId cloneExpr(ExprId id) { return addExpr(Expr(exprs[id])); }
  std::optional<FunctionId> findFunction(llvm::StringRef name) const;
  /// Whether it asks for an arbitrary value anywhere. Variables that lack an initializer do not count.
  bool takesInput() const;
  /// Whether it depends on the standard input or on an arbitrary value that the user has asked for. Unlike that of
  /// takesInput(), the result ignores `rand`, parameters that are not used, and functions that are not called.
  /// This and the next two need the trees. The variable `ignored` does not count.
  bool hasInput(VarId ignored = None) const;
  /// Whether it uses a variable or a string that is arbitrary as a whole.
  bool hasArbitraryVariables(VarId ignored = None) const;
  /// By function: whether a call of `caller` may lead to a call of it. The time is linear in the program.
  std::vector<bool> calledFrom(FunctionId caller) const;
  /// The most cells that a local array of varying length has if it fits on the stack.
  int64_t mostCellsOf(const Variable &array) const;
  /// Whether a place comes after one of the declarations, in the same file.
  bool isDeclared(llvm::ArrayRef<llvm::SMRange> declarations, llvm::SMLoc place) const;
  /// What remains of a type without the dimensions of arrays.
  TypeId innermost(TypeId type) const;
  /// The type of a cell in a row of objects of a type; a truth value if the cell belongs to no member.
  ScalarType cellType(TypeId type, int64_t cell) const;
  ScalarType cellType(const Variable &variable, int64_t cell) const {
    return variable.isAggregate ? cellType(variable.layout, cell) : variable.type;
  }
  /// Where that cell begins, and the last cell of a member that begins at a byte or before it. Neither number may be
  /// negative.
  int64_t byteOfCell(TypeId type, int64_t cell) const;
  int64_t cellAtByte(TypeId type, int64_t byte) const;
  /// Whether an access that finds no cell can still reach bytes of its object. Only the machine can follow that, so the
  /// proofs have to notice such an access even if it is no error.
  bool hasBytesBesideCells() const { return hasPointerCasts || hasMemberArrays; }
  /// Whether a pointer to a struct may lead to cells that are no such struct, as one to the end of a member array does.
  bool mayMissStructs() const { return hasPointerCasts || hasStructsInMemberArrays; }
  /// Whether a node leads from a pointer through last members to an array of one element. That is the old way to write
  /// a flexible array member, and compilers support it.
  bool isOpenEnd(const Expr &node) const;
  /// Whether the innermost elements of two types have like cells at the same bytes.
  bool isLaidOutAlike(TypeId a, TypeId b) const;
  /// Whether that cell is within a mutex or the like. The type may be None.
  bool isOpaqueCell(TypeId type, int64_t cell) const;
  /// How many bytes a block with such elements can have.
  int64_t largestBlock(TypeId element) const {
    return (MostCells / types[element].cells + 1) * types[element].bytes - 1;
  }
  /// Whether a block is larger than that, although the platform may have room for it.
  bool isOversized(TypeId element, int64_t bytes) const {
    return bytes > largestBlock(element) && bytes < ImpossibleBlock;
  }
  /// Returns the name of a cell, such as `grid[1][2].x`.
  std::string cellName(const Variable &variable, int64_t cell) const;
  /// `value` as a variable of that type holds it.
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
