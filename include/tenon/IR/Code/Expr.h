//===- tenon/IR/Code/Expr.h - Variables and expressions -------------------===//
//
// docs/ir.md explains the IR and its passes. Nodes are made by Build.h, which computes their attributes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_IR_CODE_EXPR_H
#define TENON_IR_CODE_EXPR_H

#include "tenon/IR/Code/Forward.h"
#include "tenon/IR/Types/MessageType.h"
#include "tenon/Support/LabelTable.h"

#include "llvm/Support/SMLoc.h"

namespace tenon::ir {

/// The scalars of a constant value. The vector is empty for the minimum or maximum of an empty domain.
using ConstantRef = std::shared_ptr<const std::vector<Rational>>;

enum class Storage {
  Own, ///< Declared in the outermost block of a component.
  Shared,
  Local,     ///< Declared in an inner block or a function, and part of the state.
  Scratch,   ///< Created by a pass, to hold a value between the steps of one statement.
  Temporary, ///< Lives for one step, and is not part of the state.
  Bound,     ///< Bound by a binder, such as a quantifier.
  Prefix, ///< A parameter that is never copied: an index of `m[i].f()` or of a reference, or a parameter in Builtins.h.
  Observed, ///< Belongs to a component of a system, and is read by a condition.
};

/// A variable is identified by its address. Its name is only for display.
struct Variable {
  std::string name;
  DataType type;
  Storage storage = Storage::Local;
  llvm::SMRange range = {};
  ConstantRef initial = {};         ///< The initial value. If null, the variable starts with any value.
  llvm::StringRef function = {};    ///< The name of the function that declares it.
  bool isAssigned = false;          ///< True if a statement other than its declaration changes it.
  bool isPassedByReference = false; ///< True if it is passed by reference, so a call can change it.
  bool isDurable = false, isMutex = false, isCond = false;
  /// True if it holds the current position of a `for` over an index, or a copy of that loop's domain.
  bool isLoopCursor = false;
  /// True for an index that visits all positions of a container, in an order that does not matter.
  bool isOrderIndependent = false;
  bool isChosen = false; ///< True if it holds the value that a `choose` has selected.
  /// True for a parameter without an argument. Its initial value is arbitrary, including its variant (see DataType).
  bool isOpen = false;
  bool linksThreads = false;             ///< True if the `threads` pass created it to start or join threads.
  VariableRef builtinCond = {};          ///< The built-in condition variable of a mutex.
  std::vector<DataType> indexTypes = {}; ///< The declared index types of a shared channel.
  /// `number` is the ID of the variable's first column (VariableModel.h), and is set if it is Observed or laid out.
  /// `leaf` is the component that owns an Observed variable.
  uint32_t number = 0, leaf = 0;
};

/// What code may do, including everything that it calls. Unreachable parts count too.
struct Effects {
  enum Kind : uint16_t {
    HasSideEffects = 1 << 0, ///< Communicates, has marks such as `idle`, or assigns an own or shared variable.
    HasSteps = 1 << 1,       ///< Has statements other than initialized declarations, assignments, `if` and `return`.
    ReadsShared = 1 << 2,
    ChecksRanges = 1 << 3, ///< Declares a variable whose type is a range or is not scalar.
    ReadsOwn = 1 << 4,
    WritesOwn = 1 << 5,
    /// May behave differently in a second run, even if shared variables and calls give the same values.
    MayVary = 1 << 6,
    Waits = 1 << 7, ///< May wait or choose.
    Loops = 1 << 8,
    Calls = 1 << 9,       ///< Has an expression that contains a call or statements.
    HasBinders = 1 << 10, ///< Has a quantifier or an aggregate.
  };
  uint16_t kinds = 0;
  /// The number of reads of shared variables and calls with steps in an expression, saturating at 2.
  uint8_t accesses = 0;

  bool has(unsigned some) const { return (kinds & some) != 0; }
  /// Returns true if the code may be part of a condition.
  bool isPure() const { return !has(HasSideEffects | Waits); }
  void add(Effects more) {
    kinds |= more.kinds;
    accesses = std::min(accesses + more.accesses, 2);
  }
};

/// Operands are evaluated from left to right. The comments name them a, b and c.
enum class Op : uint8_t {
  Constant,
  Variable,
  Element,   ///< `a[b]`, for an array, a sequence or a queue. Fails if b is out of bounds.
  Member,    ///< The field of a that has the number `field`.
  Aggregate, ///< The value whose parts are the operands.
  Fill,      ///< The array whose elements are all a.
  SetOf,     ///< The set or list of the operands. Fails if one is out of range.
  ToInt,     ///< Converts bits, a bool or an enumeration to an int.
  ToReal,
  ToBits, ///< Converts to bits, wrapping around.
  ToEnum, ///< Converts a number that is known to be in range.
  Negate,
  Not,
  Complement,
  Or, ///< Or and And evaluate b only if needed.
  And,
  BitOr, ///< BitOr, BitXor and BitAnd also take bools, and evaluate both operands.
  BitXor,
  BitAnd,
  Equal,
  NotEqual,
  Less, ///< The four orderings compare sets by inclusion, lists as prefixes, and records member by member.
  LessEqual,
  Greater,
  GreaterEqual,
  ShiftLeft, ///< The distance is an int, or has the type of a. Shifts and Power fail if b is negative.
  ShiftRight,
  Add,
  Subtract,
  Multiply,
  Divide, ///< Truncates, except for reals. Divide and Remainder fail if b is zero.
  Remainder,
  Power,
  Conditional,
  In, ///< `a in b`
  Size,
  Union,
  Intersection,
  Difference,
  Concat,
  Slice,       ///< The elements of the list a from b to c. Fails if that range is not empty and is out of bounds.
  Convert,     ///< Converts the option or container a. Only a conversion to a set of flags checks the range at once.
  Subset,      ///< The b-th subset of the sorted set a.
  Permutation, ///< The b-th permutation of the members of a, as a list.
  ValueAt,     ///< The b-th value of a type. The constant a is an option of that type, which may be a range.
  /// The array a with `a[i] = d[i + e]` for the c positions i from b on. All these positions are known to exist.
  Copy,
  Sorts, ///< Sorts and NeedsOrder are always true. They are hints for the symmetry proof (Program/OrderMarks.h).
  NeedsOrder,

  // A *binder* combines the values of b for all values of `variable` in the domain a, in ascending order. A domain is a
  // set, a Span or Every. Forall and Exists short-circuit.
  Forall,
  Exists,
  Sum,
  Min, ///< Min and Max skip a b without a value, and may have no value themselves. After the layout, they then give 0.
  Max,
  Collect,  ///< The union of sets.
  First,    ///< The first number of a Span for which b holds. Stops there, and may have no value.
  Tabulate, ///< The array of the values. Only the layout pass creates it.
  Span,     ///< The numbers from a to b. After the layout, c is a filter on them.
  Every,    ///< All values of its type.
  Lesser,   ///< The minimum of a and b, each of which may have no value.
  Larger,
  HasValue,
  Sure,     ///< The value of a, which is known not to fail.
  Succeeds, ///< True if evaluating a does not fail. Never fails itself.
  Present,  ///< The value of a. Fails if a has no value.

  Let,     ///< b, where `variable` has the value of a.
  Then,    ///< b, after evaluating a only to see whether it fails.
  Fail,    ///< Always fails. `text` may say why.
  Call,    ///< `function` with the operands as its arguments.
  Inlined, ///< A Call with its own copy of the function's `body`.
  Invoke,  ///< A call of the operation `name`.
  Do,      ///< a, after running `body`, which changes only its own temporaries and neither waits nor chooses.
  Touch,   ///< Always true. Records a read or write of the `site`, starting at the scalar with offset a.
  Tuple,   ///< Several values or places side by side. Its type is meaningless.
};

inline bool isBinder(Op op) {
  return op >= Op::Forall && op <= Op::Tabulate;
}

inline bool isComparison(Op op) {
  return op >= Op::Equal && op <= Op::GreaterEqual;
}

struct Interval {
  llvm::DynamicAPInt low, high;
};

/// The name of an action, a channel or an operation, whose indices may be data.
struct Name {
  /// One part of the name: any of the `labels`, or else the value of `index`.
  struct Part {
    std::vector<LabelId> labels;
    ExprRef index = {};
  };
  std::vector<Part> parts;
  llvm::SMRange range;
  std::shared_ptr<const MessageType> signature = {}; ///< Set for an operation or a `step`.
  uint32_t site = 0;      ///< Identifies a call of an operation. All copies of the call share the number.
  size_t prefixParts = 0; ///< The number of parts that form the prefix of a call. A shared channel ignores them.
};

struct Expr {
  Op op = Op::Constant;
  DataType type; ///< Always a DataType::valueType().
  std::vector<ExprRef> operands = {};
  llvm::SMRange range = {}; ///< Invalid for a generated expression.
  VariableRef variable = {};
  uint32_t field = 0;
  FunctionRef function = {};
  StmtRef body = {};
  NameRef name = {};
  llvm::StringRef text = {};
  /// True for an Or, And or Conditional in a quantifier, where an operand that a constant rules out is ignored.
  bool isLazy = false;
  bool requiresVariant = false; ///< True for a Member that fails unless the variant of a has that field.
  bool isLastElement = false;   ///< True for an Element that is the last one of a list.
  /// True for a file-level Constant that is treated as an int where its own type does not fit.
  bool mayFallBackToInt = false;
  /// The access site of a Variable or a Touch, set by Passes/AccessSites.h. A node with a site counts as one that may
  /// fail, so that the passes evaluate it exactly where the source does.
  std::shared_ptr<const AccessSite> site = {};

  // The attributes, which are computed from the other members, except for the value of a Constant.
  ConstantRef constant = {};           ///< The value, if the expression is constant as docs/semantics.md defines it.
  std::optional<Interval> bounds = {}; ///< The bounds of a finite scalar or a Span that follow from the types.
  Effects effects = {};
  bool mayFail = false;

  const Expr &operand(size_t i) const { return *operands[i]; }
  /// The parts of a binder.
  const Expr &domain() const { return part(isBinder(op), 0); }
  const Expr &instance() const { return part(isBinder(op), 1); }
  /// The parts of a Span. It has a filter only after the layout.
  const Expr &low() const { return part(op == Op::Span, 0); }
  const Expr &high() const { return part(op == Op::Span, 1); }
  const Expr &filter() const { return part(op == Op::Span, 2); }
  /// The parts of a Touch.
  const Expr &offset() const { return part(op == Op::Touch, 0); }
  bool isWrite() const {
    assert(op == Op::Touch && "only a Touch reads or writes");
    return field != 0;
  }
  /// Returns the value of a constant scalar other than a real.
  const llvm::DynamicAPInt &number() const { return constant->front().numerator; }
  bool isConstantBool(bool outcome) const { return constant && (number() != 0) == outcome; }

private:
  const Expr &part([[maybe_unused]] bool hasPart, size_t i) const {
    assert(hasPart && i < operands.size() && "this operator has no such part");
    return *operands[i];
  }
};

/// Returns the variable at the root of a *place*, which is a path such as `a[i].x`. Returns null for other expressions.
const Variable *rootOf(const Expr &e);

inline bool isSharedPlace(const Expr &e) {
  return rootOf(e) && rootOf(e)->storage == Storage::Shared;
}

/// Returns a small type that can hold the value: the declared type of a place or call, or else a range if possible.
DataType storedType(const Expr &e);

/// Returns true if types and constants alone show that the value fits the type.
bool staysWithin(const Expr &e, DataType type);

/// Returns the maximum number of values in a domain, if the types bound it.
std::optional<llvm::DynamicAPInt> capacityOf(const Expr &domain);

/// Returns true if a domain always has all its possible values: it is Every, or an unfiltered Span of constants.
bool hasFixedValues(const Expr &domain);

/// Returns true if an expression may have no value, like the minimum of an empty domain.
bool mayLackValue(const Expr &e);

/// Returns true if an expression may fail even when its operands do not.
bool failsByItself(const Expr &e);

/// Returns the type of the values of a domain.
DataType memberType(const Expr &domain);

/// Returns the equivalent operator on terms, if there is one.
std::optional<TermOp> termOpOf(Op op);

} // namespace tenon::ir

#endif // TENON_IR_CODE_EXPR_H
