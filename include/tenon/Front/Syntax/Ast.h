//===- tenon/Front/Syntax/Ast.h - The abstract syntax of a model ----------===//
//
// The AST holds what the user wrote (docs/syntax.md), with source ranges, before any name is resolved. Nodes are
// allocated in an AstContext, are never destroyed one by one, and hold only trivially destructible members. Whether an
// upper-case name is a set, a range, a constant or a parameter is decided in Sema, not here.
//
// Node families use LLVM's isa/cast/dyn_cast. Definitions are here; what they are made of is in AstExpr.h,
// AstProcess.h, AstComponent.h and AstFormula.h, which this header includes.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_FRONT_SYNTAX_AST_H
#define TENON_FRONT_SYNTAX_AST_H

#include "tenon/Front/Syntax/AstComponent.h"
#include "tenon/Front/Syntax/AstExpr.h"
#include "tenon/Front/Syntax/AstFormula.h"
#include "tenon/Front/Syntax/AstProcess.h"

#include "llvm/Support/Allocator.h"

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace tenon::ast {

/// Owns the nodes of one or more source files. Strings in nodes point into the source buffers, so the
/// llvm::SourceMgr that holds them must outlive the context.
class AstContext {
public:
  template <typename NodeType, typename... Args> NodeType *create(Args &&...args) {
    return new (allocator.Allocate<NodeType>()) NodeType(std::forward<Args>(args)...);
  }
  template <typename T> llvm::ArrayRef<T> copy(const std::vector<T> &items) {
    return llvm::ArrayRef<T>(items).copy(allocator);
  }
  template <typename T> llvm::ArrayRef<T> copy(llvm::ArrayRef<T> items) { return items.copy(allocator); }
  llvm::StringRef copy(llvm::StringRef text) { return text.copy(allocator); }

private:
  llvm::BumpPtrAllocator allocator;
};

//===----------------------------------------------------------------------===//
// Definitions
//===----------------------------------------------------------------------===//

class Definition {
public:
  enum class Kind {
    Const,
    Range,
    Set,
    Process,
    Composite,
    Progress,
    Menu,
    Animation,
    Fluent,
    Formula,
    Import,
    Include,
    Goal,
    Channel,
    Component,
    Struct,
    Function,
    Macro,
    Spec,
    Shared,
    Invariant,
    Restriction,
    Typedef,
  };
  Kind kind() const { return nodeKind; }
  llvm::SMRange range;       ///< From the first modifier to the last token, a final `.`, `;` or `}` included.
  Identifier name;           ///< Empty for `include`, `channel`, `shared` and goals.
  bool given = false;        ///< Written with `given`.
  bool hasSemicolon = false; ///< It ends in a `;` that could be left out.
  /// It is a `struct`, `union` or `enum` within a `typedef`. If it has a name of its own, the new name is `next`.
  bool isInTypedef = false;
  /// One text can define several names, as `const int A = 1, B = 2;` does. Each has a definition in the file, with the
  /// range of the whole text. All but the first are marked with `continues`.
  const Definition *next = nullptr;
  bool continues = false;

protected:
  Definition(Kind kind, llvm::SMRange range, Identifier name) : range(range), name(name), nodeKind(kind) {}

private:
  Kind nodeKind;
};

class ConstDefinition : public Definition {
public:
  ConstDefinition(llvm::SMRange range, Identifier name, const Expr *value)
      : Definition(Kind::Const, range, name), value(value) {}
  const Expr *value;
  const TypeName *type = nullptr; ///< `const int N = 2;`
  bool isDirective = false;       ///< `#define N 2`
  static bool classof(const Definition *d) { return d->kind() == Kind::Const; }
};

class RangeDefinition : public Definition {
public:
  RangeDefinition(llvm::SMRange range, Identifier name, const Expr *low, const Expr *high)
      : Definition(Kind::Range, range, name), low(low), high(high) {}
  const Expr *low;
  const Expr *high;
  static bool classof(const Definition *d) { return d->kind() == Kind::Range; }
};

/// `set S = {a, b}`, or `enum S { A, B }`, whose members are also constants.
class SetDefinition : public Definition {
public:
  SetDefinition(llvm::SMRange range, Identifier name, const LabelSet *value)
      : Definition(Kind::Set, range, name), value(value) {}
  const LabelSet *value;
  llvm::ArrayRef<const Expr *> numbers; ///< An `enum` has one for each member, which is null unless it is written.
  /// An `enum` without a name, or with numbers, has integers as its members. Its name is that of a range.
  bool isNumbered = false;
  bool isEnum() const { return !numbers.empty(); }
  static bool classof(const Definition *d) { return d->kind() == Kind::Set; }
};

/// `deterministic minimal compose property`, in this order. `observer` stands in place of `property`.
struct Modifiers {
  bool deterministic = false;
  bool minimal = false;
  bool compose = false;
  bool property = false;
  bool observer = false;
};

/// `N=e`, or for a component also `int n`. One of the two pointers is null.
struct Parameter {
  Identifier name;
  const Expr *defaultValue = nullptr;
  const Formal *variable = nullptr;
};

class ProcessDefinition : public Definition {
public:
  ProcessDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Process, range, name) {}
  Modifiers modifiers;
  llvm::ArrayRef<Parameter> parameters;
  llvm::ArrayRef<LocalProcess> locals; ///< The first is the start and bears the definition's name.
  const LabelSet *extension = nullptr; ///< `+ set`
  llvm::ArrayRef<const RelabelClause *> relabels;
  bool hasRelabels = false;
  std::optional<HidingClause> hiding;
  static bool classof(const Definition *d) { return d->kind() == Kind::Process; }
};

/// `>> set` (low) or `<< set` (high)
struct PriorityClause {
  llvm::SMRange range;
  bool low = false;
  const LabelSet *set = nullptr;
};

/// `! set ~{SPEC} | set`; the sets may be null.
struct SpecUse {
  Identifier name;
  const LabelSet *before = nullptr, *after = nullptr;
};

class CompositeDefinition : public Definition {
public:
  CompositeDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Composite, range, name) {}
  Modifiers modifiers;
  llvm::ArrayRef<Parameter> parameters;
  const CompositeBody *body = nullptr;
  std::optional<PriorityClause> priority;
  Identifier control; ///< `controller`, `heuristic` and so on; empty without such a word.
  std::optional<SpecUse> spec;
  std::optional<HidingClause> hiding;
  static bool classof(const Definition *d) { return d->kind() == Kind::Composite; }
};

/// `progress P[i:R] = labels` or `progress P = if labels then labels`
class ProgressDefinition : public Definition {
public:
  ProgressDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Progress, range, name) {}
  llvm::ArrayRef<IndexSpec> indices;
  const LabelElement *condition = nullptr; ///< Null without `if`.
  const LabelElement *labels = nullptr;
  static bool classof(const Definition *d) { return d->kind() == Kind::Progress; }
};

class MenuDefinition : public Definition {
public:
  MenuDefinition(llvm::SMRange range, Identifier name, const LabelElement *labels)
      : Definition(Kind::Menu, range, name), labels(labels) {}
  const LabelElement *labels;
  static bool classof(const Definition *d) { return d->kind() == Kind::Menu; }
};

/// `animation A = "file" [target T] [compose {A/{…} || B}] [actions {…}] [controls {…}]`
class AnimationDefinition : public Definition {
public:
  struct Part {
    Identifier name;
    llvm::ArrayRef<const RelabelClause *> relabels;
    bool hasRelabels = false;
  };
  AnimationDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Animation, range, name) {}
  Identifier file; ///< The text between the quotes; the range includes them.
  std::optional<Identifier> target;
  bool hasParts = false, hasActions = false, hasControls = false;
  llvm::ArrayRef<Part> parts;
  llvm::ArrayRef<const RelabelClause *> actions;
  llvm::ArrayRef<const RelabelClause *> controls;
  static bool classof(const Definition *d) { return d->kind() == Kind::Animation; }
};

/// `fluent F[i:R] = <labels, labels> initially e` or `fluent F[i:R] = [condition]`
class FluentDefinition : public Definition {
public:
  FluentDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Fluent, range, name) {}
  llvm::ArrayRef<IndexSpec> indices;
  const LabelElement *starting = nullptr;
  const LabelElement *ending = nullptr;
  const Expr *initially = nullptr;
  const Expr *condition = nullptr; ///< If there is one, the three members above are null.
  static bool classof(const Definition *d) { return d->kind() == Kind::Fluent; }
};

/// `invariant I = condition;`
class InvariantDefinition : public Definition {
public:
  InvariantDefinition(llvm::SMRange range, Identifier name, const Expr *condition)
      : Definition(Kind::Invariant, range, name), condition(condition) {}
  const Expr *condition;
  static bool classof(const Definition *d) { return d->kind() == Kind::Invariant; }
};

/// `initially condition;` or `bound condition;`
class RestrictionDefinition : public Definition {
public:
  RestrictionDefinition(llvm::SMRange range, bool isBound, const Expr *condition)
      : Definition(Kind::Restriction, range, Identifier()), isBound(isBound), condition(condition) {}
  llvm::StringRef word() const { return isBound ? "bound" : "initially"; }
  bool isBound;
  const Expr *condition;
  static bool classof(const Definition *d) { return d->kind() == Kind::Restriction; }
};

/// `assert A(N=e) = f + set` or `constraint C = f`
class FormulaDefinition : public Definition {
public:
  FormulaDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Formula, range, name) {}
  bool constraint = false;
  bool property = false; ///< `ltl_property`, which is a process as well, so `constraint` is set too.
  llvm::ArrayRef<Parameter> parameters;
  const FormulaNode *formula = nullptr;
  const LabelSet *extension = nullptr;
  static bool classof(const Definition *d) { return d->kind() == Kind::Formula; }
};

/// `def F(p, q) = e`
class MacroDefinition : public Definition {
public:
  MacroDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Macro, range, name) {}
  bool isDirective = false; ///< `#define F(p, q) e`
  llvm::ArrayRef<Identifier> formals;
  const Expr *value = nullptr;
  static bool classof(const Definition *d) { return d->kind() == Kind::Macro; }
};

/// `controllerSpec G = { liveness = {A, B} controllable = {a} nonblocking }`
class SpecDefinition : public Definition {
public:
  struct Member {
    enum class Form { Flag, Number, Pair, Names, Labels };
    Identifier word;
    Form form = Form::Flag;
    llvm::ArrayRef<Identifier> items; ///< Names or numbers.
    const LabelSet *labels = nullptr;
  };
  SpecDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Spec, range, name) {}
  llvm::ArrayRef<Member> members;
  static bool classof(const Definition *d) { return d->kind() == Kind::Spec; }
};

/// `import P = "file.aut"`
class ImportDefinition : public Definition {
public:
  ImportDefinition(llvm::SMRange range, Identifier name, Identifier file)
      : Definition(Kind::Import, range, name), file(file) {}
  Identifier file; ///< The text between the quotes; the range includes them.
  static bool classof(const Definition *d) { return d->kind() == Kind::Import; }
};

/// `include "file"` or `include <name>`
class IncludeDefinition : public Definition {
public:
  IncludeDefinition(llvm::SMRange range, Identifier file)
      : Definition(Kind::Include, range, Identifier()), file(file) {}
  Identifier file;
  bool isLibrary = false;
  static bool classof(const Definition *d) { return d->kind() == Kind::Include; }
};

/// A goal, which ends in `;`:
///   check S satisfies P [fair weak];   check S reaches TARGET;
///   check deadlockfree S;   check errorfree S;     check stuckfree S;   check racefree S;
///   check P refines Q;      check Q simulates P;   interface M for P;   repair M in S for P;
///   contract M[(I=1)] [follows L(I)] [assumes A, B(I)] [guarantees G, H(I+1)];
/// each with an optional `using METHOD`, and then `expect holds`, `expect violated` or `expect vacuous`.
class GoalDefinition : public Definition {
public:
  enum class GoalKind {
    Satisfies,
    DeadlockFree,
    Refines,
    Simulates,
    Interface,
    Repair,
    Reaches,
    ErrorFree,
    StuckFree,
    Contract,
    RaceFree
  };
  enum class Expectation { None, Holds, Violated, Vacuous };
  GoalDefinition(llvm::SMRange range, GoalKind goal) : Definition(Kind::Goal, range, Identifier()), goal(goal) {}
  GoalKind goal;
  bool asksForAll = false;            ///< `check S;` stands for several goals, of which ErrorFree is the first.
  Identifier subject;                 ///< S, P, Q or M above: the first name.
  Identifier system;                  ///< Repair: S.
  Identifier property;                ///< The last name; empty for the goals that name only S.
  std::optional<Identifier> method;   ///< As written: `asym-learn`.
  std::optional<Identifier> fairness; ///< `weak`, `on` or `off`.
  std::optional<Identifier> every;    ///< The constant of `every N`.
  const Expr *everyFrom = nullptr;    ///< The 2 of `every N=2..`.
  const Expr *everyTo = nullptr;      ///< The 8 of `every N=2..8`.
  /// Reaches has one of these: a NameFormula or an ActionFormula, or what stands in brackets.
  const FormulaNode *target = nullptr;
  const Expr *condition = nullptr;
  Expectation expectation = Expectation::None;
  /// `for [i:R] x[i] = e;` in the braces of `refines Q with { … }`.
  struct Mapped {
    llvm::ArrayRef<IndexSpec> indices;
    const Expr *target, *value;
  };
  llvm::ArrayRef<Mapped> mapping;
  /// A property, a formula or an invariant that a contract lists, or a condition in brackets.
  struct Clause {
    Identifier name; ///< For a condition, it has no text, and the range of the brackets.
    llvm::ArrayRef<const Expr *> arguments;
    const Expr *condition = nullptr;
  };
  llvm::ArrayRef<Parameter> parameters; ///< Only a contract has these four.
  llvm::ArrayRef<Clause> assumptions, guarantees, followed;
  static bool classof(const Definition *d) { return d->kind() == Kind::Goal; }
};

/// `channel read, enc[1..3] : int;`
class ChannelDefinition : public Definition {
public:
  explicit ChannelDefinition(llvm::SMRange range) : Definition(Kind::Channel, range, Identifier()) {}
  llvm::ArrayRef<const LabelElement *> names;
  TypeName type;
  const Expr *capacity = nullptr; ///< `buffer 3`; null without a buffer.
  bool lossy = false, duplicating = false, reordering = false;
  bool isShared = false;
  static bool classof(const Definition *d) { return d->kind() == Kind::Channel; }
};

/// `shared bool flag[2] = false;`
class SharedDefinition : public Definition {
public:
  SharedDefinition(llvm::SMRange range, const Declaration &declaration)
      : Definition(Kind::Shared, range, Identifier()), declaration(declaration) {}
  Declaration declaration;
  bool isMutex = false; ///< `shared mutex m;`. Its type is Bool, with the range of that word.
  static bool classof(const Definition *d) { return d->kind() == Kind::Shared; }
};

/// `struct Packet { 0..9 id; Kind kind; }`
class StructDefinition : public Definition {
public:
  StructDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Struct, range, name) {}
  llvm::ArrayRef<Declaration> members;
  struct Alternative {
    Identifier tag;
    llvm::ArrayRef<Declaration> members;
  };
  llvm::ArrayRef<Alternative> alternatives; ///< A `union` divides the members among these.
  static bool classof(const Definition *d) { return d->kind() == Kind::Struct; }
};

/// `typedef list<Key, 4> Log;` or `typedef int Row[3];`
class TypedefDefinition : public Definition {
public:
  TypedefDefinition(llvm::SMRange range, Identifier name, const TypeName *type)
      : Definition(Kind::Typedef, range, name), type(type) {}
  const TypeName *type;
  llvm::ArrayRef<const Expr *> sizes; ///< They stand behind the name, the outermost first.
  /// Whether it only gives another name to a type that has one.
  bool isSynonym() const {
    return type->kind == TypeName::Kind::Named && !type->isOptional && type->sizes.empty() && sizes.empty();
  }
  /// Whether it defines nothing, as `typedef struct Node Node;` does.
  bool repeatsName() const { return isSynonym() && type->name.name == name.name; }
  static bool classof(const Definition *d) { return d->kind() == Kind::Typedef; }
};

/// A function that all components can call, or the signature of an operation: `operation bool swap(Ref, Ref);`
class FunctionDefinition : public Definition {
public:
  FunctionDefinition(llvm::SMRange range, const FunctionStatement *function)
      : Definition(Kind::Function, range, function->name), function(function) {}
  const FunctionStatement *function;
  static bool classof(const Definition *d) { return d->kind() == Kind::Function; }
};

/// `component C(N=1) { items }`, with ` = body, locals + extension.` behind it in the automaton form.
class ComponentDefinition : public Definition {
public:
  ComponentDefinition(llvm::SMRange range, Identifier name) : Definition(Kind::Component, range, name) {}
  llvm::ArrayRef<Parameter> parameters;
  bool hasEmptyList = false, saysVoid = false; ///< `C()` and `C(void)`
  llvm::SMRange braces;
  llvm::ArrayRef<const Statement *> items; ///< Automaton: declarations and functions.
  bool isAutomaton = false;
  llvm::SMRange crash; ///< Of `or crash` or `or restart`; invalid without them.
  bool restarts = false;
  llvm::ArrayRef<LocalProcess> locals; ///< Automaton: the first is the start, under the component's name.
  const LabelSet *extension = nullptr;
  static bool classof(const Definition *d) { return d->kind() == Kind::Component; }
};

/// A comment with its delimiters.
struct Comment {
  llvm::SMRange range;
  bool block = false; ///< `/* … */`
};

/// One source file as written.
struct SourceFile {
  unsigned bufferId = 0;                       ///< In the llvm::SourceMgr.
  std::vector<const Definition *> definitions; ///< In textual order.
  std::vector<Comment> comments;               ///< In textual order.
  bool isLibrary = false;                      ///< It was included as `<name>`.
};

} // namespace tenon::ast

#endif // TENON_FRONT_SYNTAX_AST_H
