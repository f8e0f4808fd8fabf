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
  Own, ///< An *own* variable: declared in the outermost block of a component, and not shared.
  Shared,
  Local,                ///< Declared in an inner block or a function, and part of the state.
  Scratch,              ///< Created by a pass, to hold a value between the steps of one statement.
  Temporary,            ///< Lives for one step, and is not part of the state.
  Bound,                ///< Bound by a binder, such as a quantifier.
  SubstitutedParameter, ///< A parameter that is replaced by its argument and never copied, such as the index i of
                        ///< `m[i].f()` or of a reference argument `a[i]`. Builtins.h uses it too.
  Observed,             ///< A variable of some component, as read by a condition on the system, such as an invariant.
};

/// A variable is identified by its address. Its name is only for display.
struct Variable {
  std::string name;
  DataType type;
  Storage storage = Storage::Local;
  llvm::SMRange range = {};
  ConstantRef initial = {};               ///< The initial value. If null, the variable starts with any value.
  llvm::StringRef declaringFunction = {}; ///< The name of the function that declares the variable.
  bool isAssigned = false;                ///< True if a statement other than its declaration changes the variable.
  bool isPassedByReference = false; ///< True if the variable is passed by reference, so that a call can change it.
  bool isDurable = false, isMutex = false, isCond = false;
  /// True if the variable holds the current position of a `for [x:s]`, or a copy of that loop's domain.
  bool isLoopCursor = false;
  /// True for an index that visits all positions of a container, in an order that does not matter.
  bool isOrderIndependent = false;
  bool isChooseVariable = false; ///< True if the variable holds the value that a `choose` has selected.
  /// True if the initial value is arbitrary, even the length of a list or the tag of a union, as for a component's
  /// parameter that gets no argument.
  bool hasArbitraryInitialValue = false;
  bool isThreadLink = false;             ///< True if the `threads` pass created the variable to start or join threads.
  VariableRef builtinCond = {};          ///< The built-in condition variable of a mutex.
  std::vector<DataType> indexTypes = {}; ///< The declared index types of a shared channel.
  /// `firstColumnId` is the ID of the variable's first column (VariableModel.h). It is set for an Observed variable,
  /// and after the `layout` pass. `ownerLeaf` is the number of the component that owns an Observed variable.
  uint32_t firstColumnId = 0, ownerLeaf = 0;
};

/// What code may do, including everything that it calls. Unreachable parts count too.
struct Effects {
  enum Kind : uint16_t {
    HasSideEffects =
        1 << 0,        ///< Communicates, has a marker such as `idle`, or assigns a component-level or shared variable.
    HasSteps = 1 << 1, ///< Has statements other than initialized declarations, assignments, `if` and `return`.
    ReadsShared = 1 << 2,
    ChecksRanges = 1 << 3, ///< Declares a variable whose type is a range or is not scalar.
    ReadsOwnVariable = 1 << 4,
    WritesOwnVariable = 1 << 5,
    /// May behave differently if executed again, even if shared variables and calls give the same values.
    MayDifferWhenRepeated = 1 << 6,
    MayWaitOrChoose = 1 << 7, ///< May block, or make a nondeterministic choice.
    HasLoops = 1 << 8,
    HasCalls = 1 << 9,    ///< Has an expression that contains a call or statements.
    HasBinders = 1 << 10, ///< Has a quantifier or an aggregate.
  };
  uint16_t kinds = 0;
  /// The number of reads of shared variables and calls with steps in an expression, saturating at 2.
  uint8_t accessCount = 0;

  bool has(unsigned some) const { return (kinds & some) != 0; }
  /// Returns true if the code has no side effects and neither blocks nor chooses, so that a condition may contain it.
  bool isPure() const { return !has(HasSideEffects | MayWaitOrChoose); }
  void add(Effects more) {
    kinds |= more.kinds;
    accessCount = std::min(accessCount + more.accessCount, 2);
  }
};

/// The operator of an expression. Operands are evaluated from left to right. The comments call them a, b, c and so on.
enum class Op : uint8_t {
  Constant,
  Variable,
  Element,   ///< `a[b]`, for an array, a sequence or a queue. Fails if b is out of bounds.
  Member,    ///< The field of a that has the number `field`.
  Aggregate, ///< The record or array whose fields or elements are the operands.
  Fill,      ///< The array whose elements are all a.
  SetOf,     ///< The set or list literal of the operands. Fails if one is outside the member type.
  ToInt,     ///< Converts bits, a bool or an enumeration to an int.
  ToReal,
  ToBits, ///< Converts to bits, wrapping around.
  ToEnum, ///< Converts a number to an enumeration. The number is known to be in range.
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
  ShiftLeft, ///< Shifts a by b, which is an int or has the type of a. Shifts and Power fail if b is negative.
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
  Convert,     ///< Converts the option or container a. Only a conversion to a `set<T>` checks the range at once.
  Subset,      ///< The b-th subset of the sorted set a.
  Permutation, ///< The b-th permutation of the members of a, as a list.
  ValueAt, ///< The b-th value of a type T. The constant a has the type `T?`, and only carries T, which may be a range.
  /// A block copy: the array a after `a[i] = d[i + e]` for each i from b to b + c - 1. No index is out of bounds.
  Copy,
  KeepsSorted, ///< KeepsSorted and NeedsOrder are always true. They show the symmetry proof where the order within
               ///< sorted sets is maintained, and where it matters (Program/OrderMarks.h).
  NeedsOrder,

  // A *binder* (a quantifier or aggregate) combines the values of its body b for all values of `variable` in the domain
  // a, in ascending order. A domain is a set, a Span or AllValues. Forall and Exists short-circuit.
  Forall,
  Exists,
  Sum,
  Min, ///< Min and Max skip a b that has no value, and have none themselves if no b is left. After the `layout` pass,
       ///< they then give 0.
  Max,
  UnionOver, ///< The union of the sets b over the domain, as in a set comprehension.
  First, ///< The first number in the Span a for which b holds. Evaluation stops there. Has no value if there is no such
         ///< number.
  Tabulate,  ///< The array whose elements are the values of b over the domain. Only the layout pass creates it.
  Span,      ///< The numbers from a to b. After the `layout` pass, only those for which the filter c holds.
  AllValues, ///< The domain of all values of the expression's type.
  MinOfTwo,  ///< The minimum of a and b, each of which may have no value.
  MaxOfTwo,
  HasValue,
  CannotFail,   ///< The value of a, which is known not to fail.
  Succeeds,     ///< True if evaluating a does not fail. Never fails itself.
  RequireValue, ///< The value of a. Fails if a has no value.

  Let,             ///< b, where `variable` has the value of a.
  AfterEvaluating, ///< The value of b, after evaluating a only to see whether a fails.
  Fail,            ///< Always fails. `failureMessage` may say why.
  Call,            ///< A call of `function`, with the operands as its arguments.
  InlinedCall,     ///< A Call with its own copy of the function's `body`.
  Invoke,          ///< A call of the operation `name`.
  Do, ///< The value of a after running the statement `body`, which changes only its own temporaries and neither blocks
      ///< nor chooses.
  RecordAccess, ///< Always true. Records a read or write at `accessSite` for race detection. a is the offset of the
                ///< first accessed scalar.
  Tuple,        ///< A list of values, or of assignment targets. The node's type is meaningless.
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
  /// One part of the name, such as `c` or `[i]` in `c[i]`: a choice among `labels`, or else the value of `index`.
  struct Part {
    std::vector<LabelId> labels;
    ExprRef index = {};
  };
  std::vector<Part> parts;
  llvm::SMRange range;
  std::shared_ptr<const MessageType> signature =
      {}; ///< The parameter and result types, if the name is that of an operation or a named `step`.
  uint32_t callSiteId =
      0; ///< Identifies a call of an operation in the source. Inlined and unrolled copies of the call share the ID.
  size_t prefixPartCount = 0; ///< The number of leading parts that form a call's prefix, as `m[i]` does in `m[i].f()`.
                              ///< A shared channel ignores them.
};

struct Expr {
  Op op = Op::Constant;
  DataType type; ///< Always a DataType::valueType(), so `int` instead of a range.
  std::vector<ExprRef> operands = {};
  llvm::SMRange range = {}; ///< Invalid for a generated expression.
  VariableRef variable = {};
  uint32_t field = 0;
  FunctionRef function = {};
  StmtRef body = {};
  NameRef name = {};
  llvm::StringRef failureMessage = {};
  /// True for an Or, And or Conditional that a quantifier generates. If its first operand is constant, the operand that
  /// is not evaluated is ignored, so that `false && x` counts as a constant.
  bool foldsShortCircuit = false;
  bool requiresVariant =
      false; ///< True for a Member of a union or an option that fails unless the current tag has that field.
  bool isLastElement = false; ///< True for an Element that is written `list.last`.
  /// True for a Constant declared at file level that is treated as an int where its declared type causes a type error.
  bool mayFallBackToInt = false;
  /// For race detection, the source access that a Variable or a RecordAccess belongs to (Passes/AccessSites.h). A node
  /// with a site counts as able to fail, so that the passes neither drop nor move its evaluation.
  std::shared_ptr<const AccessSite> accessSite = {};

  // The following attributes are computed by make() from the members above. Only a Constant's `constant` is given.
  ConstantRef constant = {};           ///< The value, if the expression is constant as docs/semantics.md defines it.
  std::optional<Interval> bounds = {}; ///< The bounds of a finite scalar or a Span that follow from the types.
  Effects effects = {};
  bool mayFail = false;

  const Expr &operand(size_t i) const { return *operands[i]; }
  /// domain() and binderBody() return the domain and the body of a quantifier or aggregate.
  const Expr &domain() const { return checkedOperand(isBinder(op), 0); }
  const Expr &binderBody() const { return checkedOperand(isBinder(op), 1); }
  /// low(), high() and filter() return the operands of a Span. The filter exists only after the `layout` pass.
  const Expr &low() const { return checkedOperand(op == Op::Span, 0); }
  const Expr &high() const { return checkedOperand(op == Op::Span, 1); }
  const Expr &filter() const { return checkedOperand(op == Op::Span, 2); }
  /// offset() and isWrite() describe the access that a RecordAccess records.
  const Expr &offset() const { return checkedOperand(op == Op::RecordAccess, 0); }
  bool isWrite() const {
    assert(op == Op::RecordAccess && "only a Touch reads or writes");
    return field != 0;
  }
  /// Returns the value of a constant scalar other than a real.
  const llvm::DynamicAPInt &constantInteger() const { return constant->front().numerator; }
  bool isConstantBool(bool outcome) const { return constant && (constantInteger() != 0) == outcome; }

private:
  const Expr &checkedOperand([[maybe_unused]] bool hasPart, size_t i) const {
    assert(hasPart && i < operands.size() && "this operator has no such part");
    return *operands[i];
  }
};

/// Returns the variable at the root of a *place*, which is a path such as `a[i].x`. Returns null for other expressions.
const Variable *rootVariableOf(const Expr &e);

inline bool isSharedPlace(const Expr &e) {
  return rootVariableOf(e) && rootVariableOf(e)->storage == Storage::Shared;
}

/// Returns a small type for a variable that stores `e`: the declared type of a place or call, or else the range of the
/// expression's bounds if it has any.
DataType storedType(const Expr &e);

/// Returns true if types and constants alone show that the value fits the type.
bool isKnownToFit(const Expr &e, DataType type);

/// Returns the maximum number of values in a domain, if the types bound it.
std::optional<llvm::DynamicAPInt> capacityOf(const Expr &domain);

/// Returns true if a domain's values do not depend on the state: it is AllValues, or an unfiltered Span of constants.
bool hasFixedValues(const Expr &domain);

/// Returns true if an expression may have no value, like the minimum of an empty domain.
bool mayLackValue(const Expr &e);

/// Returns true if an expression may fail even when its operands do not.
bool operatorMayFail(const Expr &e);

/// Returns the type of the values of a domain.
DataType memberType(const Expr &domain);

/// Returns the TermOp with the same meaning as `op`, if there is one.
std::optional<TermOp> termOpOf(Op op);

} // namespace tenon::ir

#endif // TENON_IR_CODE_EXPR_H
