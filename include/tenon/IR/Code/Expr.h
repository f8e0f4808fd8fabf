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

/// The scalars of a value. There are none for the minimum or maximum of nothing.
using ConstantRef = std::shared_ptr<const std::vector<Rational>>;

enum class Storage {
  Own, ///< It is declared in the outermost block of a component.
  Shared,
  Local,     ///< It belongs to an inner block or a function, and is a part of the state.
  Scratch,   ///< A pass has made it, to hold a value between the steps of one statement.
  Temporary, ///< It lasts for one step.
  Bound,     ///< A binder gives it its value.
  Prefix,    ///< A parameter that is never copied: an index of `m[i].f()` or of a reference, or one of Builtins.h.
  Observed,  ///< A condition reads it from a leaf of a system.
};

/// A variable is known by its address. Its name is for people.
struct Variable {
  std::string name;
  DataType type;
  Storage storage = Storage::Local;
  llvm::SMRange range = {};
  ConstantRef initial = {};      ///< Without one, it starts with any value.
  llvm::StringRef function = {}; ///< The name of the function that declares it.
  bool isAssigned = false;       ///< A statement other than its declaration changes it.
  bool isLent = false;           ///< It is passed by reference, so a call can change it.
  bool isDurable = false, isMutex = false, isCond = false;
  bool isCursor = false;                 ///< A `for` over an index keeps its position or its values in it.
  bool isAnyPosition = false;            ///< A quantifier or a `choose` gives it each position in a container.
  bool isChosen = false;                 ///< A `choose` keeps the value of its index in it.
  bool isOpen = false;                   ///< It is a parameter without an argument, so even its variants are arbitrary.
  bool linksThreads = false;             ///< The pass `threads` has made it.
  VariableRef waiters = {};              ///< A mutex has this condition variable of its own.
  std::vector<DataType> indexTypes = {}; ///< A shared channel declares the types of its indices.
  /// The number of its first column (VariableModel.h), if it is Observed or laid out, and the leaf that has it.
  uint32_t number = 0, leaf = 0;
};

/// What code may do, with all that it calls. Parts that never run count too.
struct Effects {
  enum Kind : uint16_t {
    Acts = 1 << 0,     ///< It communicates, has marks, or assigns an own or shared variable.
    HasSteps = 1 << 1, ///< It has more than initialized declarations, assignments, `if` and `return`.
    ReadsShared = 1 << 2,
    ChecksRanges = 1 << 3, ///< It declares a variable whose type is a range, or no scalar.
    ReadsOwn = 1 << 4,
    WritesOwn = 1 << 5,
    MayVary = 1 << 6, ///< A second run may differ, although shared variables and calls give the same values.
    Waits = 1 << 7,   ///< It may wait or choose.
    Loops = 1 << 8,
    Calls = 1 << 9,  ///< An expression in it calls something, or has statements.
    Binds = 1 << 10, ///< It has a quantifier or an aggregate.
  };
  uint16_t kinds = 0;
  /// How many reads of shared variables and calls with steps an expression has. The number 2 stands for several.
  uint8_t accesses = 0;

  bool has(unsigned some) const { return (kinds & some) != 0; }
  /// Whether it can be a part of a condition.
  bool isPure() const { return !has(Acts | Waits); }
  void add(Effects more) {
    kinds |= more.kinds;
    accesses = std::min(accesses + more.accesses, 2);
  }
};

/// Operands are evaluated from left to right. The comments name them a, b and c.
enum class Op : uint8_t {
  Constant,
  Variable,
  Element,   ///< `a[b]`, for an array, a sequence or a queue. It fails if b is outside.
  Member,    ///< The field of a that has the number `field`.
  Aggregate, ///< The value whose parts are the operands.
  Fill,      ///< The array whose elements are all a.
  SetOf,     ///< The set or the list of the operands. It fails if one does not fit.
  ToInt,     ///< From bits, a bool or an enumeration.
  ToReal,
  ToBits, ///< It wraps around.
  ToEnum, ///< The number is known to fit.
  Negate,
  Not,
  Complement,
  Or, ///< It evaluates b only if needed, and so does And.
  And,
  BitOr, ///< This and the next two also take bools, and evaluate both.
  BitXor,
  BitAnd,
  Equal,
  NotEqual,
  Less, ///< This and the next three compare sets by inclusion, lists as prefixes, and records member by member.
  LessEqual,
  Greater,
  GreaterEqual,
  ShiftLeft, ///< The distance is an int, or has the type of a. Shifts and Power fail if b is negative.
  ShiftRight,
  Add,
  Subtract,
  Multiply,
  Divide, ///< It truncates, except for reals. It fails if b is zero, and so does Remainder.
  Remainder,
  Power,
  Conditional,
  In, ///< `a in b`
  Size,
  Union,
  Intersection,
  Difference,
  Concat,
  Slice,       ///< The elements of the list a from b to c. It fails if there are some, and one is outside.
  Convert,     ///< The option or container a with another type. Only a set of flags tests at once that it fits.
  Subset,      ///< The subset of the sorted set a that has the number b.
  Permutation, ///< Likewise, a list of all that a holds.
  ValueAt,     ///< The value with the position b. The constant a is an option of its type, which may be a range.
  /// The array a, in which each of the c positions from b on has the element that lies e further in the array d. It is
  /// known that all of these exist.
  Copy,
  Sorts, ///< This and the next are true. Program/OrderMarks.h says what they tell the proof of symmetry.
  NeedsOrder,

  // A binder joins the values of b for all values of `variable` in the domain a, in ascending order. A domain is a set,
  // a Span or Every. Forall and Exists stop as soon as they know their value.
  Forall,
  Exists,
  Sum,
  Min, ///< Min and Max may have no value, and pass over a b that has none. After the layout, they give 0 then.
  Max,
  Collect,  ///< The union of sets.
  First,    ///< The first number of a Span for which b holds. It stops there, and may have no value.
  Tabulate, ///< The array of the values. Only the layout makes it.
  Span,     ///< The numbers from a to b. After the layout, c says which of them count.
  Every,    ///< All values of its type.
  Lesser,   ///< The minimum of a and b, each of which may have no value.
  Larger,
  HasValue,
  Sure,     ///< The value of a, which is known not to fail.
  Succeeds, ///< Whether a can be computed. It does not fail itself.
  Present,  ///< The value of a. It fails if that has none.

  Let,     ///< b, where `variable` has the value of a.
  Then,    ///< b, after a has been evaluated for the sake of its failure.
  Fail,    ///< It fails, and `text` may say why.
  Call,    ///< `function` with the operands as its arguments.
  Inlined, ///< The same, with a `body` of its own.
  Invoke,  ///< A call of the operation `name`.
  Do,      ///< a, after `body` has run. That changes only temporaries of its own, and neither waits nor chooses.
  Touch,   ///< It is true, and says that the `site` is read or written, from its scalar at an offset on.
  Tuple,   ///< Several values or places side by side. Its type means nothing.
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
  /// Any of the labels, or else the value of the index.
  struct Part {
    std::vector<LabelId> labels;
    ExprRef index = {};
  };
  std::vector<Part> parts;
  llvm::SMRange range;
  std::shared_ptr<const MessageType> signature = {}; ///< Of an operation or a `step`.
  uint32_t site = 0;                                 ///< The copies of one call of an operation have the same number.
  size_t prefixParts = 0; ///< So many parts are the prefix of a call, which a shared channel does not take.
};

struct Expr {
  Op op = Op::Constant;
  DataType type; ///< It is a DataType::valueType().
  std::vector<ExprRef> operands = {};
  llvm::SMRange range = {}; ///< It is invalid if nobody has written the expression.
  VariableRef variable = {};
  uint32_t field = 0;
  FunctionRef function = {};
  StmtRef body = {};
  NameRef name = {};
  llvm::StringRef text = {};
  /// This Or, And or Conditional stands in a quantifier, where an operand that a constant rules out does not count.
  bool isLazy = false;
  bool mayBeAbsent = false; ///< This Member fails unless the variant of a has it.
  bool isFromEnd = false;   ///< This Element is the last one of a list.
  bool mayBeNumber = false; ///< This Constant is one of the file, which is an int where its own type does not fit.
  /// Passes/AccessSites.h gives one to a Variable or a Touch. The node then counts as one that may fail, so that the
  /// passes evaluate it exactly where the source does.
  std::shared_ptr<const AccessSite> site = {};

  // The attributes follow from the rest, except for the value of a Constant.
  ConstantRef constant = {};           ///< Its value, if it is constant as docs/semantics.md defines that.
  std::optional<Interval> bounds = {}; ///< What the types of its variables say about a finite scalar or a Span.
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
  /// The value of a constant scalar that is no real.
  const llvm::DynamicAPInt &number() const { return constant->front().numerator; }
  bool isSurely(bool outcome) const { return constant && (number() != 0) == outcome; }

private:
  const Expr &part([[maybe_unused]] bool hasPart, size_t i) const {
    assert(hasPart && i < operands.size() && "this operator has no such part");
    return *operands[i];
  }
};

/// The variable of which a path of elements and members names a part. It is null if the expression is no such *place*.
const Variable *rootOf(const Expr &e);

inline bool isSharedPlace(const Expr &e) {
  return rootOf(e) && rootOf(e)->storage == Storage::Shared;
}

/// A small type that is sure to hold the value: the declared one of a place or a call, or else a range if possible.
DataType storedType(const Expr &e);

/// Whether types and constants alone show that the value fits.
bool staysWithin(const Expr &e, DataType type);

/// How many values a domain can have, if the types bound that.
std::optional<llvm::DynamicAPInt> capacityOf(const Expr &domain);

/// Whether a domain always has all the values that it can have.
bool isFixed(const Expr &domain);

/// Whether a part of a minimum or maximum may have no value.
bool mayLackValue(const Expr &e);

/// Whether an expression may fail although its operands do not.
bool failsByItself(const Expr &e);

/// The type of the values of a domain.
DataType memberType(const Expr &domain);

/// The operator of terms that computes the same from the same numbers, if there is one.
std::optional<TermOp> termOpOf(Op op);

} // namespace tenon::ir

#endif // TENON_IR_CODE_EXPR_H
