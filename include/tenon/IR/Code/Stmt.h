//===- tenon/IR/Code/Stmt.h - Statements and functions --------------------===//

#ifndef TENON_IR_CODE_STMT_H
#define TENON_IR_CODE_STMT_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// A statement evaluates the indices of its name or queue, then those of its target, and then its operands. The
/// comments call its first operand a, and its children x, y and z.
struct Stmt {
  enum class Kind : uint8_t {
    Block,
    Declare, ///< Brings the variable `target` into scope, with the optional initializer a.
    Assign,  ///< `target = a`. Fails if a is out of range.
    Store,   ///< An assignment whose target is known to exist, and whose value is known to fit.
    Update,  ///< `target op= a`
    Reset,   ///< Sets the target to the value nearest to zero.
    Insert,  ///< `target += a` for a set.
    Remove,
    Evaluate, ///< Evaluates a and drops the value.
    /// A plain action with a `name`, and later `labels`. The name of a `step` also has a signature and arguments.
    Action,
    Send, ///< Send, Receive and Invoke have a `name`, and later a `channel`.
    Receive,
    Invoke,  ///< Calls an operation. The target is null if the result is dropped.
    Reply,   ///< Returns the result of an operation, which began with a Receive of its parameters.
    Enqueue, ///< The queue is a, and the message the second operand.
    Dequeue,
    Clear,
    Lock, ///< The target is a mutex.
    Unlock,
    Assume,
    Branch, ///< An assumption that only distinguishes this path through a step from the others.
    Assert,
    Fail,
    If, ///< x is a test, y and z are the branches.
    /// x is a test and y the body. z runs after the body, even after `continue`. If a loop within a step makes choices,
    /// `target` holds temporaries for them, and a may bound the number of iterations.
    While,
    DoWhile,
    Select,
    Choose, ///< x, for any value of the variable `target` in the domain a.
    Break,
    Continue,
    Return, ///< Leaves the innermost function, with the optional value a, or else ends the component.
    Atomic,
    Idle,
    Unfair,
    Weak, ///< Makes the step that runs it weakly fair, separately for each combination of operand values.
    Strong,
    Accept,
    Synchronized, ///< x, under the mutex `target` or with the operation `name`. y has the role of z in Locked.

    Switch, ///< In one step, assigns a to the variable `target` and enters the one Case that then holds.
    Case,   ///< x, if a holds. A Break leaves the Switch.
    /// Starts the component `text`, and returns its handle. The Tuple `target` has a variable for each parameter, which
    /// is Bound for a constant. The Tuple's source range identifies this `spawn`.
    Spawn,
    Join, ///< Waits for the thread a to end or, without an operand, for all threads that this one started.
    // Tests.
    Test, ///< The condition a, evaluated after running the children.
    All,  ///< The short-circuit conjunction of the children.
    Any,
    Not,

    // Only passes create the following, except that withHeadInFirstStep() and forEach() create a Confined or a Prelude.
    Await,     ///< Waits for the test x. Wherever it waits, it can also take the optional step y.
    Retest,    ///< An Atomic that drops the paths on which a loop has too many iterations.
    Rounds,    ///< A retry loop: runs y and the test x. If x is false after its first step, runs z and starts over.
    Note,      ///< Tells the enclosing Rounds to remember the value of the shared place `target`.
    Confined,  ///< A Select whose last step does not extend beyond it.
    Breakable, ///< A block that a Break leaves.
    Instance,  ///< The copy of an unrolled `choose` for the value that `text` names.
    Pick, ///< Stores any value of the domain a. After the layout, that is a position in `type`, unless `type` is int.
    Prelude, ///< Runs the children as part of the steps that follow. They end no step.
    Access,  ///< Precedes an access (a shared variable, call or communication). A step that has had one ends here.
    Read, ///< Records that the enclosing atomic step reads a shared variable if a holds, even if the read is dropped.
    Unreached, ///< The children never run, and only contribute to the alphabet.
    Call,      ///< x is the body of `function`, the operands are its arguments, and `target` may take its result.
    Arguments, ///< A block that passes arguments, not all of them constant, to the Body at its end.
    Body,      ///< x is the body of `function`.
    Locked,    ///< x, followed by y on every exit. A Return continues with z, if there is one.
  };

  Kind kind = Kind::Block;
  llvm::SMRange range = {}; ///< For a statement with a body, covers only the head, as in `while (x < 3)`.
  std::vector<StmtRef> children = {};
  std::vector<ExprRef> operands = {};
  ExprRef target = {};
  Op op = Op::Add;
  DataType type = {};
  NameRef name = {};
  std::vector<LabelId> labels = {};
  uint32_t channel = 0;
  std::shared_ptr<const MessageType> signature = {}; ///< For an Invoke or an Action, the signature of its name.
  FunctionRef function = {};
  std::string text = {};       ///< What a trace shows for an Instance, a Pick or an `[else]`.
  llvm::StringRef remark = {}; ///< A literal that a trace shows beside the step.

  bool takesStep = false; ///< Test: true if it is a step even when its condition is constant.
  /// Atomic: true if it wakes a sleeping thread. A thread that waits for this step cannot crash.
  bool endsSleep = false;
  /// Atomic: true if it reacquires the lock after a wait. A thread that waits for this step is no longer `idle`.
  bool endsIdle = false;
  bool isSpurious = false;     ///< Atomic: true if it ends a wait without a signal. Fairness never forces such a step.
  bool isPlain = false;        ///< Atomic: true if it has one access, which is not atomic in the source.
  bool waitsForChange = false; ///< Rounds: true if the loop retries only after a value that it read has changed.
  bool isInExpression = false; ///< Call, Invoke: true if its last step continues with the enclosing expression.
  bool onlyComputes = false;   ///< Call, Body: true if its statements are part of the enclosing Prelude.
  /// Declare, Block: true if it only stores a constant, and so can join a step that has already branched.
  bool isConstantInit = false;
  /// Evaluate, Call, Body: true if an `idle` before the statement covers the whole called function.
  bool inheritsIdle = false;

  Effects effects = {}; ///< Computed from the other members.

  const Stmt &child(size_t i) const { return *children[i]; }
  const ExprRef &value() const { return operands.front(); }
  /// Returns the condition of an If, a loop, an Await or Rounds.
  const Stmt &test() const {
    return *part(kind == Kind::If || isLoop() || kind == Kind::Await || kind == Kind::Rounds, 0);
  }
  const StmtRef &thenBranch() const { return part(kind == Kind::If, 1); }
  const StmtRef &elseBranch() const { return part(kind == Kind::If, 2); }
  const StmtRef &loopBody() const { return part(isLoop(), 1); }
  /// Returns what runs after the body of a loop, even after `continue`, such as the `i++` of a `for`.
  const StmtRef &loopStep() const { return part(isLoop(), 2); }
  const StmtRef &lockedBody() const { return part(kind == Kind::Locked, 0); }
  const StmtRef &release() const { return part(kind == Kind::Locked, 1); }
  bool isAtomic() const { return kind == Kind::Atomic || kind == Kind::Retest; }
  bool isLoop() const { return kind == Kind::While || kind == Kind::DoWhile; }
  bool isSynchronization() const { return kind >= Kind::Action && kind <= Kind::Invoke; }
  bool isFairnessMark() const { return kind == Kind::Weak || kind == Kind::Strong; }
  bool usesQueue() const { return kind >= Kind::Enqueue && kind <= Kind::Clear; }
  /// Returns true for a test that always has this outcome and takes no step.
  bool isDecided(bool outcome) const { return kind == Kind::Test && !takesStep && value()->isConstantBool(outcome); }

private:
  const StmtRef &part([[maybe_unused]] bool hasPart, size_t i) const {
    assert(hasPart && i < children.size() && "this kind of statement has no such part");
    return children[i];
  }
};

struct Function {
  /// How a call inside an expression is translated.
  enum class Form {
    Formula,  ///< The call is an expression, which is constant if the arguments and all that it reads are.
    Computes, ///< The function's statements are part of one step.
    Reads,    ///< Only the function's reads of shared variables are steps.
    Steps,    ///< The function's statements are steps.
  };

  llvm::StringRef name;
  llvm::SMRange range;
  std::vector<VariableRef> parameters = {};
  std::optional<DataType> result = {};
  StmtRef body = {};
  bool mayReturn = true;  ///< True if control can return from the function.
  bool isLibrary = false; ///< True for a library function, whose steps are shown at the call.
  bool isPartOfStatement =
      false;            ///< True for a built-in function that counts as part of the simple statement that calls it.
  Effects effects = {}; ///< Computed from the other members.

  Form form() const {
    return effects.has(Effects::HasSideEffects | Effects::HasSteps) ? Form::Steps
           : effects.has(Effects::ReadsShared)                      ? Form::Reads
           : effects.has(Effects::ChecksRanges)                     ? Form::Computes
                                                                    : Form::Formula;
  }
  /// Returns true if other threads can move during a call inside an expression, unless it is within an atomic step.
  bool hasOwnSteps() const { return !isPartOfStatement && form() >= Form::Reads; }
};

} // namespace tenon::ir

#endif // TENON_IR_CODE_STMT_H
