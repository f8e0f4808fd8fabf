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
    Declare, ///< The variable `target` comes into scope, with the initializer a if it has one.
    Assign,  ///< It fails if a does not fit.
    Store,   ///< An assignment whose target is known to exist, and whose value is known to fit.
    Update,  ///< `target op= a`
    Reset,   ///< The target gets the value nearest to zero.
    Insert,  ///< `target += a` for a set.
    Remove,
    Evaluate, ///< It drops the value of a.
    Action,   ///< It has a `name`, and later `labels`. The name of a `step` has a signature, and arguments.
    Send,     ///< This, Receive and Invoke have a `name`, and later a `channel`.
    Receive,
    Invoke,  ///< It calls an operation. The target is null if the result is dropped.
    Reply,   ///< An operation gives its result. It has begun with a Receive of its parameters.
    Enqueue, ///< The queue is a, and the message the second operand.
    Dequeue,
    Clear,
    Lock, ///< The target is a mutex.
    Unlock,
    Assume,
    Branch, ///< An assumption that only tells this way through a step from the others.
    Assert,
    Fail,
    If, ///< x is a test, y and z are the branches.
    /// x is a test and y the body. z follows the body, also after `continue`. If a loop within a step decides, `target`
    /// has temporaries for that, and a may say how often the body runs at most.
    While,
    DoWhile,
    Select,
    Choose, ///< x, for any value of the variable `target` in the domain a.
    Break,
    Continue,
    Return, ///< It leaves the innermost function, with the value a if there is one, or else the component.
    Atomic,
    Idle,
    Unfair,
    Weak, ///< The step that runs it is owed fairness, apart for each row of values of the operands.
    Strong,
    Accept,
    Synchronized, ///< x, under the mutex `target` or with the operation `name`. y is as z in Locked.

    Switch, ///< One step gives the variable `target` the value a, and enters the one Case that holds then.
    Case,   ///< x, if a holds. A Break leaves the Switch.
    /// It starts the component `text`, and returns the handle. The Tuple `target` has a variable for each parameter,
    /// which is Bound for a constant, and its range tells this `spawn` from others.
    Spawn,
    Join, ///< It waits for the end of the thread a, or else of all that this one has started.
    // Tests.
    Test, ///< The condition a, after the children.
    All,  ///< The children, as far as they hold.
    Any,
    Not,

    // Only passes make these, except that withHead() and forEach() make a Confined or a Prelude.
    Await,     ///< It waits for the test x. Wherever it does so, it can also take the step y, if it has that.
    Retest,    ///< An Atomic that leaves out the ways on which a loop has too many rounds.
    Rounds,    ///< It runs y and the test x. If that fails after its first step, it runs z and starts over.
    Note,      ///< The Rounds around it are to remember the shared place `target`.
    Confined,  ///< A Select whose last step ends with it.
    Breakable, ///< A block that a Break leaves.
    Instance,  ///< The copy of a `choose` for the value that `text` names.
    Pick,      ///< It stores any value of the domain a. After the layout, that is a position in `type`, unless int.
    Prelude,   ///< The children end no step. They are a part of the steps of what follows.
    Access,    ///< An access follows, so a step that has had one ends here.
    Read,      ///< The atomic step around it reads a shared variable if a holds, even if no later code shows that.
    Unreached, ///< The children never run, and only count for the alphabet.
    Call,      ///< x is the body of `function`, the operands are its arguments, and `target` may take its result.
    Arguments, ///< A block that passes arguments which are not all constant to the Body at its end.
    Body,      ///< x is the body of `function`.
    Locked,    ///< x, and then y on each way out. A Return goes on with z, if there is one.
  };

  Kind kind = Kind::Block;
  llvm::SMRange range = {}; ///< A statement with a body has only its head here, as in `while (x < 3)`.
  std::vector<StmtRef> children = {};
  std::vector<ExprRef> operands = {};
  ExprRef target = {};
  Op op = Op::Add;
  DataType type = {};
  NameRef name = {};
  std::vector<LabelId> labels = {};
  uint32_t channel = 0;
  std::shared_ptr<const MessageType> signature = {}; ///< An Invoke and an Action keep that of their name.
  FunctionRef function = {};
  std::string text = {};       ///< What a trace shows of an Instance, a Pick or an `[else]`.
  llvm::StringRef remark = {}; ///< A literal that a trace shows beside the step.

  bool takesStep = false;      ///< Test: it is a step even if its condition is constant.
  bool endsSleep = false;      ///< Atomic: a thread that waits for this step has to wake before it can crash.
  bool endsIdle = false;       ///< Atomic: a thread that waits for this step has been woken, so no `idle` covers it.
  bool isSpurious = false;     ///< Atomic: it ends a wait without a signal, which no fairness asks for.
  bool isPlain = false;        ///< Atomic: it has one access, which the source does not ask to be atomic.
  bool notesReads = false;     ///< Rounds: they start over only when something that they have read has changed.
  bool isInExpression = false; ///< Call, Invoke: its last step goes on with the expression around it.
  bool onlyComputes = false;   ///< Call, Body: its statements are a part of the Prelude around it.
  bool joinsBranch = false;    ///< Declare, Block: it stores a constant, and ends no step that has taken a branch.
  bool takesIdle = false;      ///< Evaluate, Call, Body: an `idle` in front of it covers the whole function.

  Effects effects = {}; ///< It follows from the rest.

  const Stmt &child(size_t i) const { return *children[i]; }
  const ExprRef &value() const { return operands.front(); }
  /// The condition of an If, a loop, an Await or Rounds.
  const Stmt &test() const {
    return *part(kind == Kind::If || isLoop() || kind == Kind::Await || kind == Kind::Rounds, 0);
  }
  const StmtRef &thenBranch() const { return part(kind == Kind::If, 1); }
  const StmtRef &elseBranch() const { return part(kind == Kind::If, 2); }
  const StmtRef &loopBody() const { return part(isLoop(), 1); }
  /// What follows the body of a loop, also after `continue`.
  const StmtRef &loopStep() const { return part(isLoop(), 2); }
  const StmtRef &lockedBody() const { return part(kind == Kind::Locked, 0); }
  const StmtRef &release() const { return part(kind == Kind::Locked, 1); }
  bool isAtomic() const { return kind == Kind::Atomic || kind == Kind::Retest; }
  bool isLoop() const { return kind == Kind::While || kind == Kind::DoWhile; }
  bool meetsPartner() const { return kind >= Kind::Action && kind <= Kind::Invoke; }
  bool asksFairness() const { return kind == Kind::Weak || kind == Kind::Strong; }
  bool usesQueue() const { return kind >= Kind::Enqueue && kind <= Kind::Clear; }
  /// Whether it is a test that has this outcome without a step.
  bool isDecided(bool outcome) const { return kind == Kind::Test && !takesStep && value()->isSurely(outcome); }

private:
  const StmtRef &part([[maybe_unused]] bool hasPart, size_t i) const {
    assert(hasPart && i < children.size() && "this kind of statement has no such part");
    return children[i];
  }
};

struct Function {
  /// What a call within an expression amounts to.
  enum class Form {
    Formula,  ///< It is an expression, and constant if its arguments and what it reads are.
    Computes, ///< Its statements are a part of one step.
    Reads,    ///< Its statements are no steps, but its reads of shared variables are.
    Steps,    ///< Its statements are steps.
  };

  llvm::StringRef name;
  llvm::SMRange range;
  std::vector<VariableRef> parameters = {};
  std::optional<DataType> result = {};
  StmtRef body = {};
  bool mayReturn = true;  ///< Control can come back from it.
  bool isLibrary = false; ///< Its steps are shown where it is called.
  bool isSimple = false;  ///< It is built in, and counts as a part of the simple statement that calls it.
  Effects effects = {};   ///< It follows from the rest.

  Form form() const {
    return effects.has(Effects::Acts | Effects::HasSteps) ? Form::Steps
           : effects.has(Effects::ReadsShared)            ? Form::Reads
           : effects.has(Effects::ChecksRanges)           ? Form::Computes
                                                          : Form::Formula;
  }
  /// Whether other threads can move during a call within an expression, unless an atomic step is around it.
  bool hasOwnSteps() const { return !isSimple && form() >= Form::Reads; }
};

} // namespace tenon::ir

#endif // TENON_IR_CODE_STMT_H
