//===- tenon/IR/Code/Stmt.h - Statements and functions --------------------===//

#ifndef TENON_IR_CODE_STMT_H
#define TENON_IR_CODE_STMT_H

#include "tenon/IR/Code/Expr.h"

namespace tenon::ir {

/// A statement of the IR. It evaluates the indices of its name or queue, then those of its target, and then its
/// operands. The comments below call its first operand a, and its children x, y and z.
struct Stmt {
  enum class Kind : uint8_t {
    Block,
    Declare, ///< Brings the variable `target` into scope, with the optional initializer a.
    Assign,  ///< `target = a`. Fails if a is out of range.
    Store,   ///< `target = a` without checks: the target is known to exist, and a is known to fit.
    Update,  ///< `target op= a`
    Reset,   ///< Sets the target to the value nearest to zero.
    Insert,  ///< `target += a` for a set.
    Remove,
    Evaluate, ///< Evaluates a and drops the value.
    /// An action without a message. It has a `name`, which the `labels` pass replaces by `labels`. The action of a
    /// named `step` also has a signature and arguments.
    Action,
    Send, ///< Send, Receive and Invoke have a `name`, which the `labels` pass replaces by a `channel`.
    Receive,
    Invoke,  ///< Calls an operation. The target is null if the result is dropped.
    Reply,   ///< Returns an operation's result to its caller. The operation began with a Receive of its parameters.
    Enqueue, ///< Appends the second operand to the queue a.
    Dequeue,
    Clear,
    Lock, ///< The target is a mutex.
    Unlock,
    Assume,
    BranchCondition, ///< Assumes a, like Assume, but only to select one of several paths through a step, such as the
                     ///< label for an index value.
    Assert,
    Fail,
    If, ///< `if (x) y else z`, where x is a test.
    /// `while (x) y`, where x is a test. z runs after the body, even after `continue`. If a loop within an atomic step
    /// makes nondeterministic choices, `target` holds temporaries that track them, and a may bound the number of
    /// iterations.
    While,
    DoWhile,
    Select,
    Choose, ///< Runs x with the variable `target` set to any value in the domain a.
    Break,
    Continue,
    Return, ///< Leaves the innermost function, with the optional value a, or else ends the component.
    Atomic,
    Idle,
    Unfair,
    WeakFairness, ///< Makes the step that contains this statement weakly fair, separately for each combination of
                  ///< operand values.
    StrongFairness,
    Accept,
    Synchronized, ///< Runs x while holding the mutex `target`, or the lock that the operation `name` takes. An optional
                  ///< y returns the function's value after the release.

    Switch, ///< In one step, assigns a to the variable `target` and enters the one Case child whose condition then
            ///< holds.
    Case,   ///< A case of a Switch, with the condition a and the body x. A Break leaves the Switch.
    /// Starts a thread of the component named `text`, and returns its handle. `target` is a Tuple with a variable for
    /// each parameter, of Storage::Bound if the parameter is a constant. The Tuple's source range identifies this
    /// `spawn`.
    Spawn,
    Join, ///< Waits for the thread a to end or, without an operand, for all threads that this one started.
    // The following kinds are *tests*: conditions whose evaluation may take several steps.
    Test,    ///< The condition a, evaluated after running the children.
    AndTest, ///< The short-circuit conjunction of the children.
    OrTest,
    NotTest,

    // Only passes create the following kinds, except that withHeadInFirstStep() and forEach() create a ConfinedSelect
    // or a Prelude.
    Await,  ///< Blocks until the test x passes. At each point where x can block, the optional step y, an atomic retest,
            ///< can pass instead.
    Retest, ///< An Atomic that tests a condition again in one step. It drops the paths on which a loop has too many
            ///< iterations.
    RetryLoop,      ///< Runs y and then the test x. If x turns out false after its first step, runs z and starts over.
    RememberRead,   ///< Tells the enclosing RetryLoop to remember the value of the shared place `target`.
    ConfinedSelect, ///< A Select whose last atomic step ends with it: the following code cannot join that step.
    Breakable,      ///< A block that a Break leaves.
    UnrolledChoice, ///< One copy of the body of an unrolled `choose`. `text` shows the chosen value, as in `i = 2`.
    Pick, ///< Sets `target` to any value of the domain a. After the `layout` pass, the value is a position among those
          ///< of `type`, unless `type` is int.
    Prelude,      ///< Runs the children as the beginning of the following statement. Finishing a child does not end an
                  ///< atomic step.
    AccessMarker, ///< Precedes an access (a use of a shared variable, a call or a communication). If the current step
                  ///< already has an access, it ends here.
    ReadMarker,   ///< If a holds, the enclosing atomic step counts as reading a shared variable, even if a later pass
                  ///< removes the read.
    Unreached,    ///< The children never run, and only contribute to the alphabet.
    Call, ///< Calls `function`, whose inlined body is x. The operands are the arguments, and an optional `target` takes
          ///< the result.
    PassArguments, ///< A block that passes a call's arguments, not all of them constant, to the FunctionBody that is
                   ///< its last child.
    FunctionBody,  ///< Runs x, the inlined body of `function`.
    LockedBlock, ///< Runs x, and the lock's release y on every exit from x. After a Return, the optional z then returns
                 ///< the value.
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
  std::string text = {};            ///< The text that a trace shows for an UnrolledChoice, a Pick or an `[else]`.
  llvm::StringRef traceRemark = {}; ///< A string literal that a trace shows beside the step, such as "takes the lock".

  bool takesStep = false; ///< For a Test: true if evaluating it is a step even when its condition is constant.
  /// For an Atomic: true if it wakes a thread that sleeps on a condition variable. The thread cannot crash while it
  /// waits for this step.
  bool endsSleep = false;
  /// For an Atomic: true if it reacquires the mutex after a wait on a condition variable. A thread that is blocked at
  /// this step no longer counts as `idle`.
  bool endsIdle = false;
  bool isSpuriousWakeup = false;     ///< For an Atomic: true if it is a spurious wakeup, which fairness never forces.
  bool wrapsNonAtomicAccess = false; ///< For an Atomic: true if it wraps a single shared access that the source does
                                     ///< not make atomic, and so can race.
  bool waitsForChange = false; ///< For a RetryLoop: true if it retries only after a value that it read has changed.
  bool isInExpression = false; ///< For a Call or an Invoke: true if it is inside an expression, whose evaluation
                               ///< continues in the call's last step.
  bool runsInPrelude = false;  ///< For a Call or a FunctionBody: true if the function's statements are part of the
                               ///< enclosing Prelude, and not steps of their own.
  /// For a Declare or a Block: true if it only stores a constant, and so can join a step that has already branched.
  bool isConstantInit = false;
  /// For an Evaluate, a Call or a FunctionBody: true if an `idle` before the statement applies to the whole called
  /// function.
  bool inheritsIdle = false;

  Effects effects = {}; ///< Computed from the other members.

  const Stmt &child(size_t i) const { return *children[i]; }
  const ExprRef &value() const { return operands.front(); }
  /// Returns the condition of an If, a loop, an Await or a RetryLoop.
  const Stmt &test() const {
    return *checkedChild(kind == Kind::If || isLoop() || kind == Kind::Await || kind == Kind::RetryLoop, 0);
  }
  const StmtRef &thenBranch() const { return checkedChild(kind == Kind::If, 1); }
  const StmtRef &elseBranch() const { return checkedChild(kind == Kind::If, 2); }
  const StmtRef &loopBody() const { return checkedChild(isLoop(), 1); }
  /// Returns what runs after the body of a loop, even after `continue`, such as the `i++` of a `for`.
  const StmtRef &loopStep() const { return checkedChild(isLoop(), 2); }
  const StmtRef &lockedBody() const { return checkedChild(kind == Kind::LockedBlock, 0); }
  const StmtRef &lockRelease() const { return checkedChild(kind == Kind::LockedBlock, 1); }
  bool isAtomic() const { return kind == Kind::Atomic || kind == Kind::Retest; }
  bool isLoop() const { return kind == Kind::While || kind == Kind::DoWhile; }
  bool isSynchronization() const { return kind >= Kind::Action && kind <= Kind::Invoke; }
  bool isFairnessMark() const { return kind == Kind::WeakFairness || kind == Kind::StrongFairness; }
  bool usesQueue() const { return kind >= Kind::Enqueue && kind <= Kind::Clear; }
  /// Returns true for a test that always has this outcome and takes no step.
  bool isConstantTest(bool outcome) const {
    return kind == Kind::Test && !takesStep && value()->isConstantBool(outcome);
  }

private:
  const StmtRef &checkedChild([[maybe_unused]] bool hasPart, size_t i) const {
    assert(hasPart && i < children.size() && "this kind of statement has no such part");
    return children[i];
  }
};

struct Function {
  /// How a call of the function inside an expression is divided into atomic steps.
  enum class Form {
    Formula, ///< The call becomes a plain expression, which is constant if the arguments and all variables that it
             ///< reads are.
    WithinOneStep,       ///< The function's statements are part of one step.
    SharedReadsAreSteps, ///< Only the function's reads of shared variables are steps.
    StatementsAreSteps,  ///< The function's statements are steps.
  };

  llvm::StringRef name;
  llvm::SMRange range;
  std::vector<VariableRef> parameters = {};
  std::optional<DataType> resultType = {};
  StmtRef body = {};
  bool mayReturn = true;  ///< True if control can return from the function.
  bool isLibrary = false; ///< True for a library function, whose steps are shown at the call.
  bool isPartOfStatement =
      false; ///< True for a built-in function, such as `cas`, whose steps count as part of the statement that calls it.
  Effects effects = {}; ///< Computed from the other members.

  Form form() const {
    return effects.has(Effects::HasSideEffects | Effects::HasSteps) ? Form::StatementsAreSteps
           : effects.has(Effects::ReadsShared)                      ? Form::SharedReadsAreSteps
           : effects.has(Effects::ChecksRanges)                     ? Form::WithinOneStep
                                                                    : Form::Formula;
  }
  /// Returns true if other threads can move during a call inside an expression, unless it is within an atomic step.
  bool hasOwnSteps() const { return !isPartOfStatement && form() >= Form::SharedReadsAreSteps; }
};

} // namespace tenon::ir

#endif // TENON_IR_CODE_STMT_H
