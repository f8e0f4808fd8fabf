//===- tenon/Front/Syntax/AstComponent.h - Types and statements of components -===//

#ifndef TENON_FRONT_SYNTAX_ASTCOMPONENT_H
#define TENON_FRONT_SYNTAX_ASTCOMPONENT_H

#include "tenon/Front/Syntax/AstProcess.h"

namespace tenon::ast {

/// `int`, `bits[8]`, `0..3`, the name of a range; for a channel perhaps with the size of an array behind it.
struct TypeName {
  enum class Kind { Int, Real, Bool, Bits, Named, Range, Void, Set, List };
  Kind kind = Kind::Int;
  llvm::SMRange range;
  const Expr *width = nullptr; ///< Bits
  Identifier name;             ///< Named
  const Expr *low = nullptr;   ///< Range
  const Expr *high = nullptr;
  const TypeName *member = nullptr; ///< Set, List
  const Expr *capacity = nullptr;
  bool isOptional = false;
  llvm::ArrayRef<const Expr *> sizes; ///< Of an array, the outermost first.
};

/// `x[3] = {1, 2, 3}`
struct Declarator {
  Identifier name;
  llvm::ArrayRef<const Expr *> sizes; ///< Of an array, the outermost first.
  const Expr *initial = nullptr;      ///< `= e`
};

/// `int x, y = 2` without its semicolon.
struct Declaration {
  llvm::SMRange range;
  TypeName type;
  llvm::ArrayRef<Declarator> items;
  bool isDurable = false, isConst = false;
};

/// The names of the built-in types for threads. A definition of the model hides them.
constexpr llvm::StringLiteral ThreadWord = "thread", MutexWord = "mutex", CondWord = "cond";

/// A parameter with a type.
struct Formal {
  TypeName type;
  Identifier name;
  bool isConst = false;
  bool isReference = false; ///< `int &x`
};

class Statement {
public:
  enum class Kind {
    Block,
    Function,
    Declare,
    If,
    Loop,
    Select,
    Jump,
    Return,
    Claim,
    Step,
    Empty,
    Atomic,
    When,
    Idle,
    Synchronized,
    Choose,
    Unfair,
    Switch,
    Fair,
    ForEach,
  };
  Kind kind() const { return nodeKind; }
  llvm::SMRange range; ///< With its semicolon.

protected:
  Statement(Kind kind, llvm::SMRange range) : range(range), nodeKind(kind) {}

private:
  Kind nodeKind;
};

/// `{ … }`
class BlockStatement : public Statement {
public:
  BlockStatement(llvm::SMRange range, llvm::ArrayRef<const Statement *> items)
      : Statement(Kind::Block, range), items(items) {}
  llvm::ArrayRef<const Statement *> items;
  static bool classof(const Statement *s) { return s->kind() == Kind::Block; }
};

/// `int f(int x) { … }`, or `operation int f(int x) when (e) { … }`
class FunctionStatement : public Statement {
public:
  explicit FunctionStatement(llvm::SMRange range) : Statement(Kind::Function, range) {}
  TypeName result;
  Identifier name;
  llvm::ArrayRef<Formal> formals;
  bool isOperation = false;
  bool saysVoid = false;                ///< `f(void)`
  const Expr *guard = nullptr;          ///< Of an operation; may be null.
  const BlockStatement *body = nullptr; ///< Null where an operation is only declared; its formals may lack names then.
  static bool classof(const Statement *s) { return s->kind() == Kind::Function; }
};

class DeclareStatement : public Statement {
public:
  DeclareStatement(llvm::SMRange range, const Declaration &declaration)
      : Statement(Kind::Declare, range), declaration(declaration) {}
  Declaration declaration;
  static bool classof(const Statement *s) { return s->kind() == Kind::Declare; }
};

/// `if (c) s else if (c2) s2 else s3`
class IfStatement : public Statement {
public:
  struct Branch {
    llvm::SMRange head; ///< From `if` to the closing parenthesis.
    const Expr *condition;
    const Statement *body;
  };
  IfStatement(llvm::SMRange range, llvm::ArrayRef<Branch> branches, const Statement *otherwise)
      : Statement(Kind::If, range), branches(branches), otherwise(otherwise) {}
  llvm::ArrayRef<Branch> branches;
  const Statement *otherwise; ///< May be null.
  static bool classof(const Statement *s) { return s->kind() == Kind::If; }
};

/// A statement that changes something or communicates, without its semicolon.
struct SimpleStatement {
  enum class Kind {
    Label,  ///< `target;`: a plain action
    Read,   ///< `target?place`
    Write,  ///< `target!value`
    Assign, ///< `target = value`, `target := value`; with `op`, `target += value`
    Step,   ///< `target++`, `target--`, or the same with the operator in front
    Call,   ///< `target(arguments)`, or `spawn target(arguments)`
  };
  Kind kind = Kind::Label;
  llvm::SMRange range;
  const LabelElement *target = nullptr;
  const LabelElement *place = nullptr;
  const Expr *value = nullptr;
  std::optional<BinaryOperator> op; ///< Assign: of `+=` and the like. Step: Add or Subtract.
  llvm::SMRange opRange;            ///< The operator.
  bool colon = false;               ///< Assign: written `:=`.
  llvm::ArrayRef<const Expr *> arguments;
};

class StepStatement : public Statement {
public:
  StepStatement(llvm::SMRange range, const SimpleStatement &step) : Statement(Kind::Step, range), step(step) {}
  SimpleStatement step;
  static bool classof(const Statement *s) { return s->kind() == Kind::Step; }
};

/// `while (c) s`, `do s while (c);`, `for (init; c; step) s`
class LoopStatement : public Statement {
public:
  enum class Form { While, DoWhile, For };
  LoopStatement(llvm::SMRange range, Form form) : Statement(Kind::Loop, range), form(form) {}
  Form form;
  llvm::SMRange head;              ///< `while (c)`, or all of `for (…)`.
  const Expr *condition = nullptr; ///< For: may be null.
  const Statement *body = nullptr;
  std::optional<Declaration> declaration; ///< For: of the first part.
  std::optional<SimpleStatement> initial; ///< For: the first part, if it is no declaration.
  std::optional<SimpleStatement> step;    ///< For: the third part.
  static bool classof(const Statement *s) { return s->kind() == Kind::Loop; }
};

/// `select { … or … }`
class SelectStatement : public Statement {
public:
  SelectStatement(llvm::SMRange range, llvm::ArrayRef<llvm::ArrayRef<const Statement *>> branches)
      : Statement(Kind::Select, range), branches(branches) {}
  llvm::ArrayRef<llvm::ArrayRef<const Statement *>> branches;
  static bool classof(const Statement *s) { return s->kind() == Kind::Select; }
};

/// `switch (e) { case 1: … default: … }`
class SwitchStatement : public Statement {
public:
  struct Case {
    llvm::SMRange head;
    const Expr *value;          ///< It is null for `default`.
    const BlockStatement *body; ///< It has the statements up to the next case, without braces.
  };
  SwitchStatement(llvm::SMRange range, llvm::SMRange head, const Expr *value, llvm::ArrayRef<Case> cases)
      : Statement(Kind::Switch, range), head(head), value(value), cases(cases) {}
  llvm::SMRange head;
  const Expr *value;
  llvm::ArrayRef<Case> cases;
  static bool classof(const Statement *s) { return s->kind() == Kind::Switch; }
};

/// `break;`, `continue;` and `accept;`
class JumpStatement : public Statement {
public:
  enum class Word { Break, Continue, Accept };
  JumpStatement(llvm::SMRange range, Word word) : Statement(Kind::Jump, range), word(word) {}
  Word word;
  static bool classof(const Statement *s) { return s->kind() == Kind::Jump; }
};

class ReturnStatement : public Statement {
public:
  ReturnStatement(llvm::SMRange range, const Expr *value) : Statement(Kind::Return, range), value(value) {}
  const Expr *value; ///< May be null.
  static bool classof(const Statement *s) { return s->kind() == Kind::Return; }
};

/// `assume(e);` and `assert(e);`
class ClaimStatement : public Statement {
public:
  ClaimStatement(llvm::SMRange range, bool isAssert, const Expr *condition)
      : Statement(Kind::Claim, range), isAssert(isAssert), condition(condition) {}
  bool isAssert;
  const Expr *condition;
  static bool classof(const Statement *s) { return s->kind() == Kind::Claim; }
};

/// `atomic { … }`, or `step name(e, …) statement`
class AtomicStatement : public Statement {
public:
  AtomicStatement(llvm::SMRange range, const BlockStatement *body) : Statement(Kind::Atomic, range), body(body) {}
  const BlockStatement *body;
  const LabelElement *name = nullptr; ///< It has one part. It is null for `atomic`.
  llvm::ArrayRef<const Expr *> arguments;
  bool hasParentheses = false;
  bool hasBraces = true; ///< Otherwise the body is a single statement.
  static bool classof(const Statement *s) { return s->kind() == Kind::Atomic; }
};

/// `when (e) statement`
class WhenStatement : public Statement {
public:
  WhenStatement(llvm::SMRange range, const Expr *condition, const Statement *step)
      : Statement(Kind::When, range), condition(condition), step(step) {}
  const Expr *condition;
  const Statement *step;
  /// Whether it guards one simple statement or `atomic` block, perhaps through further guards. That is one step with
  /// the test, unless the simple statement calls a function with steps. Any other statement has the test in its first
  /// step.
  bool guardsSimpleStatement() const {
    if (step->kind() == Kind::When)
      return static_cast<const WhenStatement *>(step)->guardsSimpleStatement();
    return step->kind() == Kind::Step || step->kind() == Kind::Jump || step->kind() == Kind::Return ||
           step->kind() == Kind::Claim || step->kind() == Kind::Empty || step->kind() == Kind::Atomic;
  }
  static bool classof(const Statement *s) { return s->kind() == Kind::When; }
};

/// `idle statement`
class IdleStatement : public Statement {
public:
  IdleStatement(llvm::SMRange range, const Statement *marked) : Statement(Kind::Idle, range), marked(marked) {}
  const Statement *marked;
  static bool classof(const Statement *s) { return s->kind() == Kind::Idle; }
};

/// `synchronized (m[i]) statement`, or `synchronized { … }`
class SynchronizedStatement : public Statement {
public:
  SynchronizedStatement(llvm::SMRange range, llvm::SMRange head, const LabelElement *lock, const Statement *body)
      : Statement(Kind::Synchronized, range), head(head), lock(lock), body(body) {}
  llvm::SMRange head;       ///< All that stands before the body.
  const LabelElement *lock; ///< A mutex, or the prefix of a provider; null if there are no parentheses.
  const Statement *body;
  static bool classof(const Statement *s) { return s->kind() == Kind::Synchronized; }
};

/// `choose [i:R][m:net] statement`
class ChooseStatement : public Statement {
public:
  ChooseStatement(llvm::SMRange range, llvm::ArrayRef<IndexSpec> indices, const Statement *body)
      : Statement(Kind::Choose, range), indices(indices), body(body) {}
  llvm::ArrayRef<IndexSpec> indices;
  const Statement *body;
  static bool classof(const Statement *s) { return s->kind() == Kind::Choose; }
};

/// `weak statement` or `strong statement`
class FairStatement : public Statement {
public:
  FairStatement(llvm::SMRange range, bool isStrong, const Statement *body)
      : Statement(Kind::Fair, range), isStrong(isStrong), body(body) {}
  llvm::StringRef word() const { return isStrong ? "strong" : "weak"; }
  bool isStrong;
  const Statement *body;
  static bool classof(const Statement *s) { return s->kind() == Kind::Fair; }
};

/// `for [i:R][m:net] statement`
class ForEachStatement : public Statement {
public:
  ForEachStatement(llvm::SMRange range, llvm::SMRange head, llvm::ArrayRef<IndexSpec> indices, const Statement *body)
      : Statement(Kind::ForEach, range), head(head), indices(indices), body(body) {}
  llvm::SMRange head;
  llvm::ArrayRef<IndexSpec> indices;
  const Statement *body;
  static bool classof(const Statement *s) { return s->kind() == Kind::ForEach; }
};

/// `unfair statement`
class UnfairStatement : public Statement {
public:
  UnfairStatement(llvm::SMRange range, const Statement *body) : Statement(Kind::Unfair, range), body(body) {}
  const Statement *body;
  static bool classof(const Statement *s) { return s->kind() == Kind::Unfair; }
};

/// `;`
class EmptyStatement : public Statement {
public:
  explicit EmptyStatement(llvm::SMRange range) : Statement(Kind::Empty, range) {}
  static bool classof(const Statement *s) { return s->kind() == Kind::Empty; }
};

} // namespace tenon::ast

#endif // TENON_FRONT_SYNTAX_ASTCOMPONENT_H
