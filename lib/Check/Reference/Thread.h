//===- Thread.h - Where a component stands --------------------------------===//
//
// The state of a component is its variables and a stack with a frame for each construct that it has begun and not
// finished. A step can end in the middle of an expression, so expressions have frames, too.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_THREAD_H
#define TENON_LIB_CHECK_REFERENCE_THREAD_H

#include "tenon/Check/Reference/Datum.h"
#include "tenon/Front/Syntax/Ast.h"

#include <memory>
#include <variant>

namespace tenon::reference {

/// A part of a variable, by the positions of the members and elements that lead to it.
struct Cell {
  static constexpr uint32_t Shared = ~uint32_t(0);
  uint32_t leaf = Shared; ///< The component that has the variable.
  const ast::Identifier *name = nullptr;
  const Type *type = nullptr; ///< Of the whole variable.
  llvm::SmallVector<uint32_t, 2> path = {};
};

/// What a parameter by reference stands for. It does not exist if an index was outside of its array.
struct Referent {
  Cell cell;
  bool exists = true;
  bool isInContainer = false; ///< Its list, option or union exists, even if it does not itself.
};

struct Variable {
  enum class Life : uint8_t {
    Index,    ///< A parameter of a definition, or an index of plain FSP.
    Constant, ///< The variable of a quantifier, or a parameter of a function that stands for a constant.
    Scoped,   ///< It ends with its block.
    Kept,     ///< It keeps its value between the executions of its block.
  };
  const ast::Identifier *name = nullptr; ///< In its declaration, which tells it from others of that name.
  Datum value;
  Life life = Life::Scoped;
  std::shared_ptr<const Referent> referent = {}; ///< If there is one, only the type of `value` counts.
  std::optional<size_t> messages = {};           ///< The items of an unshared buffer have only so many elements.

  bool isConstant() const { return life == Life::Index || life == Life::Constant; }
};
using Variables = std::vector<Variable>;
/// The shared variables in the middle of a step. It is null as long as nobody has stored one.
using Memory = std::shared_ptr<Variables>;

/// A value that the condition of an `assume` has got from a shared variable, or else from a call.
struct Reading {
  Datum value;
  Cell cell = {};
  Datum operation = {}, arguments = {};
};

struct Frame {
  /// A FunctionStatement stands for a call of it, and a LabelElement for working out its words.
  using Node = std::variant<const ast::ComponentDefinition *, const ast::Statement *, const ast::SimpleStatement *,
                            const ast::Declaration *, const ast::FunctionStatement *, const ast::Expr *,
                            const ast::LabelElement *, const ast::LocalProcess *, const ast::ProcessBody *,
                            const ast::Alternative *, const ast::Action *>;
  /// The names around a frame that can be used within it.
  enum class Sight : uint8_t { All, Component, File };

  Node node;
  uint32_t phase = 0, count = 0; ///< They say how far it has got. Each construct uses them in its own way.
  /// The rounds of a loop within a step that has failed, and those of them that a test with a value has begun. They
  /// only enforce its limit, and so are no part of a key.
  uint32_t rounds = 0, testedRounds = 0;
  std::vector<Datum> values = {}; ///< What its operands have given so far.
  Variables locals = {};
  std::vector<Reading> readings = {}; ///< Of an `assume` that waits for one of them to change.
  const Type *expected = nullptr;     ///< An expression is used as a value of this type, if that is known.
  Sight sight = Sight::All;
  bool isAtomic = false;       ///< All that happens within it is one step.
  bool onlyComputes = false;   ///< Its statements are no steps, but its reads of shared variables are.
  bool isInExpression = false; ///< It is a call whose value is used.
  /// Waiting within it is no deadlock: until the next statement is done, or for as long as the frame lasts.
  bool isIdle = false, staysIdle = false;
  bool hasIdleHead = false; ///< It is a loop that was entered at an idle place.

  template <typename Kind> const Kind *as() const {
    const Kind *const *held = std::get_if<const Kind *>(&node);
    return held ? *held : nullptr;
  }
  template <typename Kind> const Kind *asStatement() const {
    return llvm::dyn_cast_if_present<Kind>(as<ast::Statement>());
  }
};

struct Thread {
  std::vector<Frame> frames = {}; ///< There are none at its end.
  Variables variables = {};       ///< Those at the top of the component.
  uint32_t declared = 0;          ///< Control has got past the declarations of so many of them.
  Variables kept = {};            ///< Those of blocks that it has left.
  ast::LocalProcess::Mark mark = ast::LocalProcess::Mark::None;
  bool hasCrashed = false, hasRestarted = false;
  /// A thread of a `spawn` has a step before its statements, and one behind them if its parent may join it.
  bool isUnstarted = false, hasFinished = false;
  bool isAsleep = false; ///< It needs a signal.

  /// Remembers the variable of a block that ends.
  void keep(Variable variable);
  /// Gives a value to a cell that has none.
  void set(const Cell &cell, const Datum &value);
  /// Two threads have the same key if and only if they are equal.
  std::string key() const;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_THREAD_H
