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

/// The address of a variable or of a part of one: the variable, and the positions of the members and elements on the
/// path.
struct VariableAddress {
  static constexpr uint32_t SharedLeaf = ~uint32_t(0);
  uint32_t leaf = SharedLeaf; ///< The leaf that owns the variable, or SharedLeaf.
  const ast::Identifier *name = nullptr;
  const Type *type = nullptr; ///< The type of the whole variable.
  llvm::SmallVector<uint32_t, 2> path = {};
};

/// The target of a reference parameter. It does not exist if an index was out of bounds.
struct ReferenceTarget {
  VariableAddress address;
  bool exists = true;
  bool isInContainer = false; ///< True if the enclosing list, option or union exists, even if the target does not.
};

struct Variable {
  enum class Lifetime : uint8_t {
    FspParameterOrIndex, ///< A parameter of a definition, or an index of plain FSP.
    Constant,            ///< The variable of a quantifier, or a function parameter with a constant argument.
    Scoped,              ///< Lives until its block ends.
    Persistent,          ///< Keeps its value between executions of its block.
  };
  /// The identifier in the declaration, whose address distinguishes equal names.
  const ast::Identifier *name = nullptr;
  Datum value;
  Lifetime lifetime = Lifetime::Scoped;
  std::shared_ptr<const ReferenceTarget> referenceTarget =
      {}; ///< Set for a reference. Only the type of `value` matters then.
  std::optional<size_t> bufferedMessageCount =
      {}; ///< For the items of an unshared buffer, the number of elements in use.

  bool isConstant() const { return lifetime == Lifetime::FspParameterOrIndex || lifetime == Lifetime::Constant; }
};
using Variables = std::vector<Variable>;
/// The values of the shared variables in the middle of a step. Null if the step has not written any yet.
using SharedVariablesPtr = std::shared_ptr<Variables>;

/// A value that the condition of an `assume` has read from a shared variable or a call.
struct RecordedRead {
  Datum value;
  VariableAddress address = {};
  Datum operation = {}, arguments = {};
};

struct Frame {
  /// The construct being executed. A FunctionStatement means a running call of that function, and a LabelElement means
  /// that the label's indices are being evaluated.
  using Node = std::variant<const ast::ComponentDefinition *, const ast::Statement *, const ast::SimpleStatement *,
                            const ast::Declaration *, const ast::FunctionStatement *, const ast::Expr *,
                            const ast::LabelElement *, const ast::LocalProcess *, const ast::ProcessBody *,
                            const ast::Alternative *, const ast::Action *>;
  /// Which enclosing names are visible inside a frame.
  enum class Visibility : uint8_t { All, Component, File };

  Node node;
  uint32_t phase = 0, count = 0; ///< The frame's progress. Each construct uses these in its own way.
  /// For a loop that runs on undefined values within one step: its iterations, and those whose condition was still
  /// defined. These only enforce an iteration limit, so Thread::key() omits them.
  uint32_t iterationCount = 0, definedIterationCount = 0;
  std::vector<Datum> values = {}; ///< The values of the operands evaluated so far.
  Variables locals = {};
  std::vector<RecordedRead> recordedReads = {}; ///< The values whose change a blocked `assume` waits for.
  const Type *expectedType = nullptr;           ///< The type that the context expects of an expression, or null.
  Visibility visibility = Visibility::All;
  bool isAtomic = false; ///< True if everything inside the frame is one step.
  bool isPureComputation =
      false;                   ///< True for a call that merely computes a value, and takes steps only for shared reads.
  bool isInExpression = false; ///< True for a call whose result is used.
  /// With `isIdle`, waiting forever in this frame is no deadlock. The flag is cleared after the next statement, unless
  /// `staysIdle` extends it to the end of the frame.
  bool isIdle = false, staysIdle = false;
  bool isLoopHeadIdle =
      false; ///< True for a loop that was entered under an `idle` mark, which then covers each iteration's start.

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
  uint32_t declaredCount = 0;     ///< The number of `variables` whose declarations have run.
  Variables savedLocals =
      {}; ///< Variables without initializers from blocks that the thread has left. They keep their values.
  ast::LocalProcess::Mark acceptanceMark = ast::LocalProcess::Mark::None;
  bool hasCrashed = false, hasRestarted = false;
  /// `isUnstarted` is true until a spawned thread takes its extra first step. `hasFinished` is true after the extra
  /// last step, which it takes only if its parent may join it.
  bool isUnstarted = false, hasFinished = false;
  bool isAsleep = false; ///< True if the thread sleeps on a condition variable.

  /// Saves a variable when its block ends, so that it has the same value when the block runs again.
  void saveLocal(Variable variable);
  /// Gives the uninitialized scalar at this address its initial value.
  void setInitialValue(const VariableAddress &address, const Datum &value);
  /// Serializes the thread's state, so that threads with the same key behave alike. Redundant members are omitted: the
  /// frames determine `isAsleep` and `declaredCount`, and the latter is irrelevant once there are no frames.
  std::string key() const;
};

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_THREAD_H
