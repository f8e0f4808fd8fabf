//===- tenon/Front/Syntax/AstExpr.h - Expressions, labels and sets of a source -===//

#ifndef TENON_FRONT_SYNTAX_ASTEXPR_H
#define TENON_FRONT_SYNTAX_ASTEXPR_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Casting.h"
#include "llvm/Support/SMLoc.h"

#include <cstdint>
#include <optional>

namespace tenon::ast {

/// A name with its place.
struct Identifier {
  llvm::StringRef name;
  llvm::SMRange range;
};

class Expr;
struct LabelElement;
class LabelSet;
struct TypeName;

//===----------------------------------------------------------------------===//
// Expressions
//===----------------------------------------------------------------------===//

enum class UnaryOperator { Plus, Minus, Not, Complement, Size, Address };
enum class BinaryOperator {
  Or,
  And,
  BitOr,
  BitXor,
  BitAnd,
  Equal,
  NotEqual,
  Less,
  LessEqual,
  Greater,
  GreaterEqual,
  ShiftLeft,
  ShiftRight,
  Add,
  Subtract,
  Multiply,
  Divide,
  Remainder,
  Power, ///< Only over data.
  In,    ///< Only over data.
};

class Expr {
public:
  enum class Kind {
    Integer,
    Name,
    LabelConstant,
    SetSize,
    SetElement,
    Unary,
    Binary,
    Paren,
    // Only over data: in components and in constraints. FSP has calls of a `def` and conditionals too.
    Decimal,
    Path,
    Call,
    Conditional,
    List,
    Quantifier,
    Part,
    Container,
  };
  Kind kind() const { return nodeKind; }
  llvm::SMRange range;

protected:
  Expr(Kind kind, llvm::SMRange range) : range(range), nodeKind(kind) {}

private:
  Kind nodeKind;
};

/// A literal. `spelling` is what the user wrote (decimal, octal `017`, hexadecimal `0x1f`). Over data it may have any
/// length. If it is too large, `fits` is false and `value` is 0.
class IntegerExpr : public Expr {
public:
  IntegerExpr(llvm::SMRange range, llvm::StringRef spelling, int32_t value, bool fits = true)
      : Expr(Kind::Integer, range), spelling(spelling), value(value), fits(fits) {}
  llvm::StringRef spelling;
  int32_t value;
  bool fits;
  static bool classof(const Expr *e) { return e->kind() == Kind::Integer; }
};

/// A variable (lower case), or a parameter, constant, range or set (upper case).
class NameExpr : public Expr {
public:
  explicit NameExpr(Identifier name) : Expr(Kind::Name, name.range), name(name.name) {}
  /// Whether it is `??`, which a repair fills. The parser reports a hole as an error, and then reads it as a name.
  bool isHole() const { return name == "??"; }
  /// Whether it can name the values of an index. A variable cannot, and neither can a constant in lower case.
  bool mayNameType() const { return isDeclaredType || (name.front() >= 'A' && name.front() <= 'Z'); }
  llvm::StringRef name;
  bool isDeclaredType = false; ///< The parser knows it as an `enum` or a `struct` in lower case.
  static bool classof(const Expr *e) { return e->kind() == Kind::Name; }
};

/// `'label`
class LabelConstantExpr : public Expr {
public:
  LabelConstantExpr(llvm::SMRange range, const LabelElement *label) : Expr(Kind::LabelConstant, range), label(label) {}
  const LabelElement *label;
  static bool classof(const Expr *e) { return e->kind() == Kind::LabelConstant; }
};

/// `#set`
class SetSizeExpr : public Expr {
public:
  SetSizeExpr(llvm::SMRange range, const LabelSet *set) : Expr(Kind::SetSize, range), set(set) {}
  const LabelSet *set;
  static bool classof(const Expr *e) { return e->kind() == Kind::SetSize; }
};

/// `@(set, e)`: the element of a set at a position, from 0.
class SetElementExpr : public Expr {
public:
  SetElementExpr(llvm::SMRange range, const LabelSet *set, const Expr *position)
      : Expr(Kind::SetElement, range), set(set), position(position) {}
  const LabelSet *set;
  const Expr *position;
  static bool classof(const Expr *e) { return e->kind() == Kind::SetElement; }
};

class UnaryExpr : public Expr {
public:
  UnaryExpr(llvm::SMRange range, UnaryOperator op, const Expr *operand)
      : Expr(Kind::Unary, range), op(op), operand(operand) {}
  UnaryOperator op;
  const Expr *operand;
  static bool classof(const Expr *e) { return e->kind() == Kind::Unary; }
};

class BinaryExpr : public Expr {
public:
  BinaryExpr(llvm::SMRange range, BinaryOperator op, llvm::SMRange opRange, const Expr *lhs, const Expr *rhs)
      : Expr(Kind::Binary, range), op(op), opRange(opRange), lhs(lhs), rhs(rhs) {}
  BinaryOperator op;
  llvm::SMRange opRange;
  const Expr *lhs;
  const Expr *rhs;
  /// `a ==> b` is `!a || b`, whose `!` has no text. This is a then, and otherwise null.
  const Expr *premise = nullptr;
  /// On sets, `|` and `&` bind more tightly than a comparison. For `a == b | c`, this is `a == (b | c)`.
  const BinaryExpr *overSets = nullptr;
  /// The operand whose type tells whether `overSets` is meant.
  const Expr &besideComparison() const {
    return overSets->opRange.Start.getPointer() < opRange.Start.getPointer() ? *rhs : *lhs;
  }
  bool compares() const {
    return op == BinaryOperator::In || (op >= BinaryOperator::Equal && op <= BinaryOperator::GreaterEqual);
  }
  static bool classof(const Expr *e) { return e->kind() == Kind::Binary; }
};

/// `( e )`, kept so that the printer gives back what was written.
class ParenExpr : public Expr {
public:
  ParenExpr(llvm::SMRange range, const Expr *inner) : Expr(Kind::Paren, range), inner(inner) {}
  const Expr *inner;
  static bool classof(const Expr *e) { return e->kind() == Kind::Paren; }
};

/// `1.25`
class DecimalExpr : public Expr {
public:
  DecimalExpr(llvm::SMRange range, llvm::StringRef spelling) : Expr(Kind::Decimal, range), spelling(spelling) {}
  llvm::StringRef spelling;
  static bool classof(const Expr *e) { return e->kind() == Kind::Decimal; }
};

/// `.name` or `[index]` behind a name, a call or parentheses.
struct PathStep {
  llvm::SMRange range;         ///< With the dot or the brackets.
  Identifier name;             ///< Empty for an index.
  const Expr *index = nullptr; ///< Null for a name.
};

/// `a[i]`, `Client.pw`, `c[1].buffer[i]`
class PathExpr : public Expr {
public:
  PathExpr(llvm::SMRange range, Identifier root, llvm::ArrayRef<PathStep> steps)
      : Expr(Kind::Path, range), root(root), steps(steps) {}
  Identifier root;
  llvm::ArrayRef<PathStep> steps; ///< At least one.
  static bool classof(const Expr *e) { return e->kind() == Kind::Path; }
};

/// `get().b`, `row(1)[i]`, `(c ? p : q).a`: a member or an element of a value that is no variable.
class PartExpr : public Expr {
public:
  PartExpr(llvm::SMRange range, const Expr *whole, llvm::ArrayRef<PathStep> steps)
      : Expr(Kind::Part, range), whole(whole), steps(steps) {}
  const Expr *whole;              ///< A CallExpr, a ParenExpr or a slice.
  llvm::ArrayRef<PathStep> steps; ///< At least one.
  static bool classof(const Expr *e) { return e->kind() == Kind::Part; }
};

/// How a call is written. All but the first are built in, and no definition can hide them.
enum class CallForm : uint8_t {
  Plain,
  Spawn,   ///< `spawn Worker(i)`. The callee is the component.
  Prefix,  ///< `++x` within an expression. The callee is the operator, and x the argument.
  Postfix, ///< `x++`, likewise.
  Store,   ///< The `y = 1` of `x = y = 1`. The callee is the operator, and the arguments are both sides.
  Any,     ///< `any(0..n)`, whose arguments are the bounds, or `any(bool)`, which has a type instead.
};

/// `f(x, y)`; also the conversions `int(x)`, `real(x)` and `bits[8](x)`.
class CallExpr : public Expr {
public:
  CallExpr(llvm::SMRange range, Identifier callee, const Expr *width, llvm::ArrayRef<const Expr *> arguments)
      : Expr(Kind::Call, range), callee(callee), width(width), arguments(arguments) {}
  Identifier callee;
  const LabelElement *label = nullptr; ///< The callee with its prefixes, `m[i].swap`; null for a conversion.
  const Expr *width;                   ///< Of `bits[8]`; otherwise null.
  const TypeName *type = nullptr; ///< Of `any(bool)`. In `any(Kind)`, it is what the one argument would be as a type.
  llvm::ArrayRef<const Expr *> arguments;
  static bool classof(const Expr *e) { return e->kind() == Kind::Call; }
};

/// `{3, ack}`: a record or an array.
class ListExpr : public Expr {
public:
  ListExpr(llvm::SMRange range, llvm::ArrayRef<const Expr *> items) : Expr(Kind::List, range), items(items) {}
  llvm::ArrayRef<const Expr *> items;
  static bool classof(const Expr *e) { return e->kind() == Kind::List; }
};

class ContainerExpr : public Expr {
public:
  enum class Form {
    Slice,  ///< `l[a..b]`
    Is,     ///< `m is tag`
    Tagged, ///< `tag{a, b}`
  };
  ContainerExpr(llvm::SMRange range, Form form, Identifier tag, llvm::ArrayRef<const Expr *> operands)
      : Expr(Kind::Container, range), form(form), tag(tag), operands(operands) {}
  Form form;
  Identifier tag;
  llvm::ArrayRef<const Expr *> operands;
  static bool classof(const Expr *e) { return e->kind() == Kind::Container; }
};

/// `c ? a : b`
class ConditionalExpr : public Expr {
public:
  ConditionalExpr(llvm::SMRange range, const Expr *condition, const Expr *whenTrue, const Expr *whenFalse)
      : Expr(Kind::Conditional, range), condition(condition), whenTrue(whenTrue), whenFalse(whenFalse) {}
  const Expr *condition;
  const Expr *whenTrue;
  const Expr *whenFalse;
  static bool classof(const Expr *e) { return e->kind() == Kind::Conditional; }
};

//===----------------------------------------------------------------------===//
// Labels, indices and sets
//===----------------------------------------------------------------------===//

/// What stands between brackets: `e`, `lo..hi`, a set, each possibly with a variable: `i:0..3`.
/// A bare upper-case name is an Expression here; Sema finds out whether it is a set, range, parameter or constant.
struct IndexSpec {
  enum class Kind { Expression, Range, Set };
  llvm::SMRange range;                ///< Without the brackets.
  std::optional<Identifier> variable; ///< The bound variable, if declared.
  Kind kind = Kind::Expression;
  const Expr *low = nullptr;     ///< The expression, or the range's lower bound.
  const Expr *high = nullptr;    ///< The range's upper bound.
  const LabelSet *set = nullptr; ///< Kind::Set: an explicit set `{…}` or a difference.
  Identifier tag = {};           ///< Of `[tag m:s]`; otherwise it is empty.
  const Expr *filter = nullptr;  ///< Of `[i:R if c]`.

  /// Whether its variable ranges over `false` and `true`, as in `[b:bool]`.
  bool isOverBool() const {
    const auto *name = kind == Kind::Expression && variable ? llvm::dyn_cast<NameExpr>(low) : nullptr;
    return name && name->name == "bool";
  }

  /// The expression over whose members its variable ranges, as in `[m:net]` or `[m:a | b]`, or else null. That is any
  /// expression but a bare upper-case name and `bool`. Sema checks that it is a container.
  const Expr *setVariable() const {
    if (kind != Kind::Expression || !variable || isOverBool())
      return nullptr;
    const auto *name = llvm::dyn_cast<NameExpr>(low);
    return name && name->mayNameType() ? nullptr : low;
  }
};

/// `forall [i:R] (e)`, and likewise `exists`, `count`, `sum`, `min`, `max` and `set`. The operand of `first [i:R]`
/// is its variable, and is not written.
class QuantifierExpr : public Expr {
public:
  enum class Word { Forall, Exists, Count, Sum, Min, Max, Set, First };
  static constexpr llvm::StringLiteral Spellings[] = {"forall", "exists", "count", "sum", "min", "max", "set", "first"};
  QuantifierExpr(llvm::SMRange range, Word word, llvm::ArrayRef<IndexSpec> indices, const Expr *operand)
      : Expr(Kind::Quantifier, range), word(word), indices(indices), operand(operand) {}
  llvm::StringRef spelling() const { return Spellings[static_cast<size_t>(word)]; }
  bool isUniversal() const { return word == Word::Forall; }
  /// Whether its value is more than an answer.
  bool isAggregate() const { return word >= Word::Count; }
  Word word;
  llvm::ArrayRef<IndexSpec> indices;
  const Expr *operand;
  const Expr *otherwise = nullptr; ///< `… else d`
  static bool classof(const Expr *e) { return e->kind() == Kind::Quantifier; }
};

/// One part of a label: a name, a set (of labels, so it denotes several), or an index.
struct LabelPart {
  enum class Kind { Name, Set, Index };
  Kind kind = Kind::Name;
  llvm::SMRange range;           ///< For an index: with its brackets.
  llvm::StringRef name;          ///< Kind::Name
  const LabelSet *set = nullptr; ///< Kind::Set
  IndexSpec index;               ///< Kind::Index
  bool dotBefore = false;        ///< Written after a dot (an index may be: `a.[1]`).
};

/// `a.b[i].{c,d}`: denotes one label or, with sets and ranges, several.
struct LabelElement {
  llvm::SMRange range;
  llvm::ArrayRef<LabelPart> parts;
  CallForm form = CallForm::Plain; ///< It matters only for a callee.
};

/// A set of labels: `NAME`, `{ a, b[1..2] }`, or a difference `S \ {a}`.
class LabelSet {
public:
  enum class Kind { Named, Explicit, Difference };
  Kind kind;
  llvm::SMRange range;
  Identifier name;                               ///< Kind::Named
  llvm::ArrayRef<const LabelElement *> elements; ///< Kind::Explicit
  const LabelSet *left = nullptr;                ///< Kind::Difference
  const LabelSet *right = nullptr;

  LabelSet(llvm::SMRange range, Identifier name) : kind(Kind::Named), range(range), name(name) {}
  LabelSet(llvm::SMRange range, llvm::ArrayRef<const LabelElement *> elements)
      : kind(Kind::Explicit), range(range), elements(elements) {}
  LabelSet(llvm::SMRange range, const LabelSet *left, const LabelSet *right)
      : kind(Kind::Difference), range(range), left(left), right(right) {}
};

/// One member of `/{ … }`: `new/old`, or `forall[i:R] { … }` (composites only).
struct RelabelClause {
  llvm::SMRange range;
  const LabelElement *newLabel = nullptr; ///< Null for a forall clause.
  const LabelElement *oldLabel = nullptr;
  llvm::ArrayRef<IndexSpec> indices;             ///< forall
  llvm::ArrayRef<const RelabelClause *> clauses; ///< forall
  bool isForall() const { return newLabel == nullptr; }
};

/// `\ set` or `@ set`
struct HidingClause {
  llvm::SMRange range;
  bool expose = false; ///< `@`: hide everything else.
  const LabelSet *set = nullptr;
};

} // namespace tenon::ast

#endif // TENON_FRONT_SYNTAX_ASTEXPR_H
