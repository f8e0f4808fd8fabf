//===- Thread.h - The execution state of a component ----------------------===//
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

/// A part of a variable, identified by the indices of the members and elements on the path to it.
struct Cell {
  static constexpr uint32_t Shared = ~uint32_t(0);
  uint32_t leaf = Shared; ///< The component that has the variable.
  const ast::Identifier *name = nullptr;
  const Type *type = nullptr; ///< The type of the whole variable.
  llvm::SmallVector<uint32_t, 2> path = {};
};

/// The target of a reference parameter. It does not exist if an index was out of bounds.
struct Referent {
  Cell cell;
  bool exists = true;
  bool isInContainer = false; ///< True if the enclosing list, option or union exists, even if the target does not.
};

struct Variable {
  enum class Lifetime : uint8_t {
    Index,    ///< A parameter of a definition, or an index of plain FSP.
    Constant, ///< The variable of a quantifier, or a parameter of a function that stands for a constant.
    Scoped,   ///< Lives until its block ends.
    Kept,     ///< Keeps its value between executions of its block.
  };
  /// The identifier in the declaration, whose address distinguishes equal names.
  const ast::Identifier *name = nullptr;
  Datum value;
  Lifetime lifetime = Lifetime::Scoped;
  std::shared_ptr<const Referent> referent = {}; ///< Set for a reference. Only the type of `value` matters then.
  std::optional<size_t> messages = {}; ///< For the items of an unshared buffer, the number of elements in use.

  bool isConstant() const { return lifetime == Lifetime::Index || lifetime == Lifetime::Constant; }
};
using Variables = std::vector<Variable>;
/// The shared variables in the middle of a step, or null if none has been written yet.
using Memory = std::shared_ptr<Variables>;

/// A value that the condition of an `assume` has read from a shared variable or a call.
struct RecordedRead {
  Datum value;
  Cell cell = {};
  Datum operation = {}, arguments = {};
};

struct Frame {
  /// The construct being executed. A FunctionStatement stands for a call of it, and a LabelElement for evaluating the
  /// label.
  using Node = std::variant<const ast::ComponentDefinition *, const ast::Statement *, const ast::SimpleStatement *,
                            const ast::Declaration *, const ast::FunctionStatement *, const ast::Expr *,
                            const ast::LabelElement *, const ast::LocalProcess *, const ast::ProcessBody *,
                            const ast::Alternative *, const ast::Action *>;
  /// Which enclosing names are visible inside a frame.
  enum class Visibility : uint8_t { All, Component, File };

  Node node;
  uint32_t phase = 0, count = 0; ///< The frame's progress. Each construct uses these in its own way.
  /// The iterations of a loop within a step that has failed, and how many of them began with a defined condition. They
  /// only enforce the iteration limit, so Thread::key() omits them.
  uint32_t rounds = 0, testedIterations = 0;
  std::vector<Datum> values = {}; ///< The values of the operands evaluated so far.
  Variables locals = {};
  std::vector<RecordedRead> recordedReads = {}; ///< The values whose change a blocked `assume` waits for.
  const Type *expected = nullptr;               ///< The type that the context expects of an expression, or null.
  Visibility visibility = Visibility::All;
  bool isAtomic = false;       ///< True if everything inside the frame is one step.
  bool onlyComputes = false;   ///< True if only the frame's shared reads are steps, and its statements are not.
  bool isInExpression = false; ///< True for a call whose result is used.
  /// Waiting in this frame is no deadlock: until the next statement is done (`isIdle`), or until the frame ends
  /// (`staysIdle`).
  bool isIdle = false, staysIdle = false;
  bool hasIdleHead = false; ///< True for a loop that was entered at an idle location.

  template <typename Kind> const Kind *as() const {
    const Kind *const *held = std::get_if<const Kind *>(&node);
    return held ? *held : nullptr;
  }
  template <typename Kind> const Kind *asStatement() const {
    return llvm::dyn_cast_if_present<Kind>(as<ast::Statement>());
  }
};

struct Thread {
  std::vector<Frame> frames = {}; ///< The stack, which is empty once the thread has ended.
  Variables variables = {};       ///< The component's top-level variables.
  uint32_t declared = 0;          ///< The number of `variables` whose declarations have been executed.
  Variables kept = {};            ///< The preserved variables of blocks that the thread has left.
  ast::LocalProcess::Mark mark = ast::LocalProcess::Mark::None;
  bool hasCrashed = false, hasRestarted = false;
  /// A spawned thread has an extra step before its statements, and one after them if its parent may join it.
  bool isUnstarted = false, hasFinished = false;
  bool isAsleep = false; ///< True if the thread waits for a signal.

  /// Preserves a variable of a block that ends.
  void keep(Variable variable);
  /// Initializes a cell that is still unset.
  void set(const Cell &cell, const Datum &value);
  /// Serializes the state, so that threads with the same key behave alike. The key omits what follows from the rest.
  /// The frames determine `isAsleep`, and also `declared`, which has no effect once there are none.
  std::string key() const;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_THREAD_H
