//===- Machine.h - Executing one step of one component --------------------===//
//
// This is docs/semantics.md as code. A machine repeatedly advances the innermost frame of its thread, until the step is
// over or needs a partner. At a nondeterministic choice, the machine is copied, and each copy follows one *path*
// through the step.
//
// The class is split into several files: step boundaries (Machine.cpp), statements (Statements.cpp), `assume`
// (Assumptions.cpp), the automaton form (Automata.cpp), expressions (Expressions.cpp), calls (Calls.cpp), locks
// (Locks.cpp), labels and sets (Labels.cpp), names and types (Names.cpp), `set<T>` (Sets.cpp), quantifiers and `choose`
// (Binders.cpp), shared channels (Queues.cpp), and static analysis (Forms.cpp, UseFinder.h).
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CHECK_REFERENCE_MACHINE_H
#define TENON_LIB_CHECK_REFERENCE_MACHINE_H

#include "Containers.h"
#include "Definitions.h"
#include "Domain.h"

#include "tenon/Check/Reference/System.h"
#include "tenon/Front/Syntax/Walk.h"

namespace tenon::reference {

class Machine;

/// The action, message or call for which a step needs a partner.
struct Communication {
  enum class Kind { Action, Write, Read, Call };
  Kind kind = Kind::Action;
  Datum label;                        ///< The label. Undefined if one of its indices is undefined.
  Datum message = {};                 ///< The value that is written, or the arguments.
  const Type *receivedType = nullptr; ///< The type of the variable that a Read fills.
};

/// A read or write of a shared variable, or of a part of one.
struct Access {
  VariableAddress address;
  bool isWrite = false, isAtomic = false;
};

/// The results of running a machine along all its paths.
struct StepPaths {
  std::vector<Machine> finishedMachines; ///< The machines that have finished the step, or have failed in it.
  std::vector<Machine> waitingMachines;  ///< The machines that have reached their communication.
  /// An uninitialized variable that the step reads. If set, the other members are meaningless, and the caller must
  /// choose its value first.
  std::optional<VariableAddress> addressToInitialize;
  bool isBlocked = false;          ///< True if some path has to wait.
  bool isIdle = false;             ///< True if the step begins where an `idle` mark allows waiting forever.
  bool isAtStop = false;           ///< True if the thread is at STOP.
  bool beginsAtAccept = false;     ///< True if the step begins at an `accept`.
  bool usesShared = false;         ///< True if some path reads or writes a shared variable.
  std::vector<Access> sharedReads; ///< With `recordsAccesses`, the shared reads of all paths before they wait or fail.
};

/// Access to the variables of other components, for properties and conditions.
class ComponentVariableLookup {
public:
  virtual ~ComponentVariableLookup() = default;
  /// Returns the top-level variable `name` of the component that `key` names, such as `t.0`, and that component's leaf
  /// index. An empty string within `key` is a wildcard.
  virtual std::optional<std::pair<Variable *, uint32_t>> find(const LabelWords &key, llvm::StringRef name) const = 0;
};

class Machine {
public:
  Machine(const Instance &instance, Thread thread = {}, std::shared_ptr<Variables> shared = nullptr)
      : thread(std::move(thread)), sharedVariables(std::move(shared)), instance(&instance) {}

  /// Creates the thread's variables, and advances it to the beginning of its first step.
  void start();
  /// Runs the next step of the thread up to its communication, or to its end if it has none.
  StepPaths step() &&;
  /// Runs the rest of a step, given the value that its communication has delivered.
  StepPaths resume(Datum value, const SharedVariablesPtr &memory = nullptr) const;
  /// Runs the body of an operation for a caller. Each finished machine holds the return value in `result`.
  StepPaths runOperation(const ast::FunctionStatement &operation, const Datum &arguments) &&;
  /// Runs the extra step in which a spawned thread starts, or the one in which it signals its end to `join`.
  StepPaths runThreadStartOrFinish() &&;
  /// Returns the type of the internal shared variable that holds the status and arguments of a spawned thread.
  const Type &threadRecordTypeOf(const ast::ComponentDefinition &component) const;
  /// Evaluates a condition in one step. Each finished machine holds the condition's value in `result`.
  StepPaths evaluateCondition(const ast::Expr &condition, const Type *expected = nullptr) &&;

  /// Collects the actions, channels and shared variables that the instance mentions, plus the alphabet extension if it
  /// is not null. May call Definitions::giveUp().
  MentionedNames collectMentionedNames(const ast::LabelSet *extension) &&;

  /// Evaluates an expression without variables. It may call any function that uses only its own variables.
  Datum evaluateStatically(const ast::Expr &e, const Type *expected = nullptr) const;
  /// Returns the values that an index ranges over.
  std::vector<Datum> valuesOf(const ast::IndexSpec &index) const;
  /// Returns the effects of a function or operation. `around` is the stack of calls that lead to it.
  Effects effectsOf(const ast::FunctionStatement &function,
                    llvm::ArrayRef<const ast::FunctionStatement *> around = {}) const;
  /// Returns a variable with the value that its declaration gives it before the first step.
  Variable makeInitialVariable(const ast::TypeName &type, const ast::Declarator &item) const;
  /// Returns the variable of a shared channel, with empty queues.
  Variable makeInitialVariable(const SharedChannel &channel) const;
  /// Returns the parameter types of a function or operation as a record type.
  const Type &parameterRecordTypeOf(const ast::FunctionStatement &function) const;
  const Type &typeOf(const ast::TypeName &name, llvm::ArrayRef<const ast::Expr *> sizes = {}) const;
  /// Returns the result type, or null for `void`.
  const Type *resultTypeOf(const ast::FunctionStatement &function) const;

  Thread thread;
  std::shared_ptr<Variables> sharedVariables; ///< Copied on write, since other machines may share the vector.
  const ComponentVariableLookup *componentVariables = nullptr;
  /// The shared variables and the components' variables before the step, which `old(e)` reads.
  SharedVariablesPtr oldSharedVariables;
  const ComponentVariableLookup *oldComponentVariables = nullptr;
  /// If true, the machine treats all variables as unknown, and takes every path that constants allow.
  bool ignoresValues = false;
  bool recordsStatements = false, recordsAccesses = false;

  Communication communication; ///< The communication that the machine waits for.
  Datum result;                ///< The result of runOperation() or evaluateCondition().
  bool hasFailed = false;      ///< True if the step goes to ERROR.
  bool entersError = false;    ///< True if the step completes, and the local process after it is ERROR.
  /// `branchedOnUndefined` is true if an undefined value has decided a branch. `isFailureUncertain` is true if such a
  /// branch has also decided the partner, so that it is unspecified whether the failed step reaches ERROR or waits.
  bool branchedOnUndefined = false, isFailureUncertain = false;
  bool hasReadShared = false, hasWrittenShared = false;
  bool isUnfair = false; ///< True if the step enters an `unfair` statement, or begins within one.
  std::vector<llvm::SMRange>
      executedRanges;            ///< With `recordsStatements`, the statements and actions that the step has run.
  bool isExplicitlyFair = false; ///< True if only the step's `fairnessConstraints` apply, and no default fairness.
  std::vector<FairnessConstraint> fairnessConstraints;
  std::vector<Access> accesses; ///< With `recordsAccesses`, the step's accesses so far.
  /// In a system with a `bound`, a step continues after a value has left its range, which sets `hasOverflowed`. With
  /// `failsUnlessCut`, the step goes to ERROR, unless it violates the bound and so is dropped from the search.
  bool hasOverflowed = false, failsUnlessCut = false;
  /// Whether some top-level or shared variable currently holds a value outside its range.
  bool hasVariableOutOfRange() const;
  bool hasOutOfRangeArgument = false; ///< True if a value had left its range on entry to a function that takes steps.
  bool isSpuriousWakeup = false;      ///< True if the step is a spurious wakeup.

private:
  enum class Status { Running, Done, Waiting, Blocked };
  /// How control leaves a statement.
  enum class Exit : uint32_t { End, Break, Continue, Return, ReturnValue };
  using AccessPath = llvm::SmallVector<ast::PathStep, 4>;
  /// An lvalue: a variable or a part of one. It does not exist if an index is out of bounds.
  struct Lvalue {
    Variable *variable = nullptr;
    VariableAddress address = {};
    const Type *type = nullptr;
    bool exists = true;
    bool isInContainer = false; ///< True if the access path reached a list, option or union without failing.
  };

  // Frames, choices and step boundaries (Machine.cpp).
  StepPaths runAllPaths() &&;
  void advance();
  Frame &push(Frame::Node node);
  void popAndEndAtomicStep();
  void popFrame();
  void endScope(Frame &frame);
  void yieldValue(Datum value);
  void recordExecution(const Frame &frame);
  size_t choose(size_t count);
  bool testCondition(const Datum &condition);
  bool passOrBlock(const Datum &condition);
  Datum fail();
  bool isAtomic() const;
  bool isInsideLargerStep() const;
  bool isIdle() const;
  bool isInNonblockingCall() const;
  bool continueUnlessStepOver();
  bool tryBeginStep();
  bool tryBeginAccess();
  void endStep();
  void consumeIdleMarks();
  void markUncertainFailures(StepPaths &paths) const;
  std::optional<Datum> communicate(Communication wanted);

  // Statements (Statements.cpp).
  void run(Frame &frame, const ast::ComponentDefinition &component);
  void run(Frame &frame, const ast::Statement &statement);
  void run(Frame &frame, const ast::SimpleStatement &simple);
  void run(Frame &frame, const ast::Declaration &declaration);
  void runSequence(Frame &frame, llvm::ArrayRef<const ast::Statement *> items);
  std::optional<bool> evaluateBranchCondition(Frame &frame, const ast::Expr &condition);
  void runIf(Frame &frame, const ast::IfStatement &statement);
  void runLoop(Frame &frame, const ast::LoopStatement &statement);
  bool tryPassLoopHead(Frame &frame, const ast::LoopStatement &statement);
  void runSelect(Frame &frame, const ast::SelectStatement &statement);
  void runSwitch(Frame &frame, const ast::SwitchStatement &statement);
  void runJump(const ast::JumpStatement &statement);
  void unwindTo(Exit exit);
  void runAssertOrAssume(Frame &frame, const ast::ClaimStatement &statement);
  void runWhen(Frame &frame, const ast::WhenStatement &statement);
  void runIdle(Frame &frame, const ast::IdleStatement &statement);
  void endStepUnlessEnded();
  bool mentionsChooseVariable(const ast::Expr &e, llvm::ArrayRef<llvm::StringRef> hidden = {}) const;
  void runUnfair(Frame &frame, const ast::UnfairStatement &statement);
  void runAssignment(Frame &frame, const ast::SimpleStatement &simple);
  void runSend(Frame &frame, const ast::SimpleStatement &simple);
  void runReceive(Frame &frame, const ast::SimpleStatement &simple);
  void runAction(Frame &frame, const ast::SimpleStatement &simple);

  // Step names, fairness, guards, `old` and deferred range checks (StepMarks.cpp).
  bool emitStepName(Frame &frame, const ast::AtomicStatement &statement);
  void runFairnessStatement(Frame &frame, const ast::FairStatement &statement);
  bool evaluateGuard(Frame &frame, const ast::Expr &condition);
  void evaluateOld(Frame &frame, const ast::CallExpr &e);
  bool defersRangeChecks() const;
  bool mayLeaveRangeInStep(const Lvalue &place) const;
  Datum convertWithOverflow(const Datum &value, const Type &type);

  // The `assume` statement (Assumptions.cpp).
  void runAssume(Frame &frame, const ast::Expr &condition);
  bool hasMultiAccessConjunct(const ast::Expr &condition) const;
  void recordRead(RecordedRead reading);
  void awaitChangeOfRecordedRead(Frame &frame);
  void restartAssume(Frame &frame);
  void retestAssume(StepPaths &paths) const;

  // Components and properties that are written as automata (Automata.cpp).
  void run(Frame &frame, const ast::LocalProcess &local);
  void run(Frame &frame, const ast::ProcessBody &body);
  void run(Frame &frame, const ast::Alternative &alternative);
  void run(Frame &frame, const ast::Action &action);
  void jumpToLocalProcess(const ast::ReferenceBody &reference);
  void clearAcceptMark();
  void runStopProcess();
  void runElseAction(Frame &frame);
  const ast::Expr *constraintOf(const ast::Action &action) const;

  // Expressions (Expressions.cpp).
  void evaluate(const ast::Expr &e, const Type *expected = nullptr);
  void run(Frame &frame, const ast::Expr &e);
  bool readsConstantAsInteger(const Type &own) const;
  void evaluateNameOrPath(Frame &frame, const ast::Identifier &root, llvm::ArrayRef<ast::PathStep> steps);
  void evaluatePartOfValue(Frame &frame, const ast::PartExpr &e);
  Datum toBitsIfExpected(const Type *expected, const Datum &value);
  void evaluateUnary(Frame &frame, const ast::UnaryExpr &e);
  Datum applyBinary(ast::BinaryOperator op, const Datum &left, const Datum &right);
  const Type *widenedToElementsOf(const Type *other, const Type *type) const;
  const Type *typeFromOtherOperand(const ast::Expr &operand, const ast::Expr &neighbor, const Type *type) const;
  void evaluateBinary(Frame &frame, const ast::BinaryExpr &e);
  bool isWithinQuantifier() const;
  bool isWithinRemainderByOne() const;
  void evaluateConditional(Frame &frame, const ast::ConditionalExpr &e);
  void checkLastItemFits(Frame &frame, const Type &part);
  void evaluateBraceList(Frame &frame, const ast::ListExpr &e);
  Datum resolveLabel(const Datum &value, llvm::SMLoc place, const Datum &other = {}) const;
  static Datum asLabel(const Datum &value);
  void evaluateConversion(Frame &frame, const ast::CallExpr &e);
  void evaluateMacroCall(Frame &frame, const ast::MacroDefinition &definition, const ast::CallExpr &e);

  // Calls of functions and operations (Calls.cpp).
  void runCall(Frame &frame, const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments);
  void run(Frame &frame, const ast::FunctionStatement &function);
  void runReturn(Frame &frame, const ast::ReturnStatement &statement);
  void returnFromCall(Datum value);
  const Frame *innermostCall() const;
  bool mayStillReachIdleOrAccept() const;
  void recordConditionalSteps(const ast::Expr &condition, const Effects &dependent);
  void enterFunction(Frame &frame, const ast::FunctionStatement &function, llvm::ArrayRef<const ast::Expr *> arguments);
  llvm::SmallVector<bool, 4> constantArgumentFlags(llvm::ArrayRef<const ast::Expr *> arguments,
                                                   const ast::FunctionStatement &function) const;
  llvm::SmallVector<const ast::FunctionStatement *, 4> callers() const;
  const ast::FunctionStatement *resolveFunction(const ast::LabelElement &callee) const;

  // Lvalues and reference parameters (References.cpp).
  using Operands = llvm::SmallVector<std::pair<const ast::Expr *, const Type *>, 4>;
  /// A variable or a part of one, as written in the source.
  struct LvalueSyntax {
    ast::Identifier root;
    AccessPath steps;
  };
  static LvalueSyntax lvalueOf(const ast::Expr &argument);
  LvalueSyntax replaceLastByIndex(const LvalueSyntax &written) const;
  LvalueSyntax referenceTargetOf(const ast::Expr &argument) const;
  Datum packWithIndices(const Datum &old, const LvalueSyntax &written, llvm::ArrayRef<Datum> indices);
  Lvalue locatePackedLvalue(const LvalueSyntax &written, const Datum &read);
  static void appendIndexOperands(const LvalueSyntax &place, Operands &operands);
  Lvalue locateConsumingIndices(const LvalueSyntax &place, llvm::ArrayRef<Datum> &indices);
  std::optional<Variable> referenceTo(const LvalueSyntax &place, const ast::Identifier &name,
                                      llvm::ArrayRef<Datum> &indices);
  const Variable *variableAt(const VariableAddress &address) const;
  Operands operandsOfCall(const ast::FunctionStatement &function, llvm::ArrayRef<const ast::Expr *> arguments) const;

  // Built-in functions (Builtins.cpp).
  enum class Builtin {
    None,
    CompareAndSwap,
    Exchange,
    FetchAdd,
    NestedAssignment,
    IncrementOrDecrement,
    Any,
    Spawn,
    Join,
    JoinAll,
    Wait,
    Signal,
    Broadcast,
    MinOrMax, ///< This and the following functions have no effects. The following ones return lists.
    Subsets,
    Permutations
  };
  Builtin resolveBuiltin(const ast::LabelElement &callee) const;
  const Type *resultTypeOf(Builtin builtin, const ast::CallExpr &call) const;
  void callBuiltin(Frame &frame, const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments);
  std::optional<Datum> atomicUpdate(Builtin builtin, const Lvalue &place, llvm::ArrayRef<Datum> operands);
  std::optional<Datum> incrementOrDecrement(Frame &frame, const ast::LabelElement &sign, const LvalueSyntax &written);
  std::optional<Datum> chooseArbitraryValue(const ast::CallExpr *call, llvm::ArrayRef<Datum> bounds);

  // Spawning, joining and condition variables (Threads.cpp).
  void declareParameters();
  Lvalue locateThreadStatus(const ast::Identifier &record);
  Datum spawn(const ast::LabelElement &callee, llvm::ArrayRef<Datum> arguments);
  bool joinThreads(const Datum *handle);
  Lvalue locateConditionVariable(const Lvalue &object);
  bool waitOnConditionVariable(Frame &frame, const Lvalue &cond, const Lvalue &mutex);
  void wakeSleepers(const Lvalue &cond, bool wakesAll);

  // Mutexes and `synchronized` (Locks.cpp).
  bool isMutex(const ast::LabelElement &lock) const;
  bool callsMutex(const ast::LabelElement &callee) const {
    return callee.parts.size() > 1 && isMutex(callee) &&
           llvm::is_contained({"lock", "unlock"}, callee.parts.back().name);
  }
  bool lockOrUnlockMutex(Frame &frame, const ast::LabelElement &mutex, bool takes);
  void runMutexCall(Frame &frame, const ast::LabelElement &callee);
  bool acquireOrReleaseLock(Frame &frame, const ast::LabelElement *lock, bool takes);
  void runSynchronized(Frame &frame, const ast::SynchronizedStatement &statement);
  bool deferJumpUntilUnlock(Exit exit);
  bool deferReturnUntilUnlock(const Datum &value);

  // Recording accesses for race detection (Races.cpp).
  void recordAccess(const Lvalue &place, bool isWrite);

  // Operations on `set<T>` (Sets.cpp).
  Datum addOrRemoveMember(Datum set, const Datum &value, bool isMember);
  void evaluateSetLiteral(Frame &frame, const ast::ListExpr &e);
  void evaluateMembership(Frame &frame, const ast::BinaryExpr &e);
  const Type &initializerType(const ast::Expr &initializer, const Type &declared) const;

  // Operations on lists, options and unions (ContainerOperators.cpp).
  Datum unwrapOption(const Datum &value);
  bool contextAcceptsOption() const;
  Datum makeUnsizedContainer(Type::Shape shape, const Type &element, std::vector<Datum> members) const;
  Datum applyToContainers(ast::BinaryOperator op, const Datum &left, const Datum &right) const;
  Datum addOrRemoveElement(const Datum &sequence, const Datum &value, bool adds);
  const Type *unionTypeWithTag(llvm::StringRef tag, const Type *expected) const;
  Datum valueOfUndeclared(const ast::Identifier &name, const Type *expected) const;
  static Datum hasTag(const Datum &value, llvm::StringRef tag);
  void evaluateContainerExpr(Frame &frame, const ast::ContainerExpr &e);
  void evaluatePureBuiltin(Frame &frame, const ast::CallExpr &e);
  void selectPart(Lvalue &place, const ast::PathStep &step, const Datum &index);

  // Quantifiers, `for` over indices, and `choose` (Binders.cpp).
  std::optional<Datum> passesFilter(Frame &frame, const ast::IndexSpec &index, size_t earlier, bool isOneStep);
  void finishQuantifierIndex(Frame &frame, const ast::QuantifierExpr &e, const Datum &soFar);
  const Type *typeOfQuantifierBody(const ast::QuantifierExpr &e) const;
  bool evaluateChooseFilter(Frame &frame, const ast::ChooseStatement &statement);
  bool takesSteps(const ast::Expr *part) const;
  void runForEach(Frame &frame, const ast::ForEachStatement &statement);
  bool evaluateIndexOperands(Frame &frame, const ast::IndexSpec &index, bool isOneStep);
  bool hasVariableBounds(const ast::IndexSpec &index) const;
  bool iteratesByPosition(const ast::IndexSpec &index) const;
  Variable variableOf(const ast::IndexSpec &index, Datum value) const;
  Domain domainOf(const ast::IndexSpec &index, llvm::ArrayRef<Datum> operands) const;
  void evaluateQuantifier(Frame &frame, const ast::QuantifierExpr &e);
  void choose(Frame &frame, const ast::ChooseStatement &statement);
  void forkWithValue(const ast::IndexSpec &index, Datum value, bool isMember);

  // Shared channels with buffers (Queues.cpp).
  const SharedChannel *sharedChannelNamedBy(const ast::LabelElement &label) const;
  bool evaluateQueueIndices(Frame &frame, llvm::StringRef name, llvm::ArrayRef<ast::PathStep> steps);
  Lvalue locateQueue(const SharedChannel &channel, llvm::ArrayRef<ast::PathStep> steps, llvm::ArrayRef<Datum> indices);
  bool isBeyondQueueLength(const Lvalue &place) const;
  void runSharedChannelStatement(Frame &frame, const ast::SimpleStatement &simple, const SharedChannel &channel);
  void enqueue(const Lvalue &place, const Datum &value, const ast::ChannelDefinition &channel);
  void dequeue(const Lvalue &place, const Lvalue &target, const ast::ChannelDefinition &channel);

  // Labels and sets of labels (Labels.cpp).
  void run(Frame &frame, const ast::LabelElement &label);
  bool isSetOrRange(const ast::IndexSpec &index) const;
  std::vector<Datum> valuesOf(const ast::LabelPart &part) const;
  std::vector<Datum> membersOf(const ast::LabelSet &set) const;
  void expandLabelParts(llvm::ArrayRef<ast::LabelPart> parts, const Datum &before, std::vector<Datum> &labels) const;
  static Datum joinLabels(const Datum &before, const Datum &after);

  // Name lookup, loads, stores and types (Names.cpp).
  Machine makeNestedEvaluator() const;
  Machine signatureScopeOf(const ast::FunctionStatement &function) const;
  const Variable *findVariable(llvm::StringRef name, Frame::Visibility visibility = Frame::Visibility::All) const;
  bool isDefinedAt(const ast::Definition *sought, llvm::SMLoc place) const;
  uint32_t visibleVariableCount() const;
  const Variable *findShared(llvm::StringRef name) const;
  static AccessPath pathOf(const ast::LabelElement &place);
  bool evaluateIndices(Frame &frame, llvm::ArrayRef<ast::PathStep> steps, size_t first);
  Lvalue locate(const ast::Identifier &root, llvm::ArrayRef<ast::PathStep> steps, llvm::ArrayRef<Datum> indices);
  Lvalue locateRootVariable(const ast::Identifier &root, llvm::ArrayRef<ast::PathStep> &steps,
                            llvm::ArrayRef<Datum> &indices) const;
  bool isShared(const ast::Identifier &root) const;
  /// Returns a declared variable as a constant, if it is a scalar `const` whose initializer needs no variable.
  std::optional<Variable> asConstant(const ast::Declaration &declaration, const ast::Declarator &item) const;
  std::optional<Datum> load(const Lvalue &place);
  void store(const Lvalue &place, const Datum &value);
  Datum convertOrFail(const Datum &value, const Type &type);
  const Type &namedType(llvm::StringRef name) const;
  /// Returns the range or enumeration with this name, or null if the name is that of a value.
  const Type *rangeOrEnumTypeNamed(const ast::Identifier &name) const;
  bool parsesAsSetComparison(const ast::BinaryExpr &e) const;
  const Type *containerTypeOf(const ast::IndexSpec &index) const;
  const Type *typeOf(const ast::Expr &e) const;
  const Type *typeOf(const ast::Identifier &root, llvm::ArrayRef<ast::PathStep> steps) const;

  // Static analysis of constants and effects (Forms.cpp).
  class EffectFinder;
  class UseFinder;
  std::optional<Datum> constantValueOf(const ast::Expr &e, const Type *expected = nullptr) const;
  bool isPlainFsp(const ast::Expr &e) const;
  bool isPlainFsp(const ast::LabelElement &label) const;
  Effects effectsOfCode(ast::Node code) const;
  Effects effectsOf(const ast::Expr &e) const { return effectsOfCode(&e); }
  bool isOneStep(const ast::WhenStatement &statement) const;
  bool sharesStepWithBranch(const ast::Expr &initializer, const Type &type) const;

  Definitions &file() const { return *instance->file; }

  const Instance *instance;
  const Machine *enclosingMachine = nullptr; ///< The enclosing machine, if this one only evaluates a constant for it.
  Status status = Status::Running;
  StepPaths *foundPaths = nullptr;
  std::vector<Machine> *pendingCopies = nullptr; ///< The worklist of copies that have yet to run.
  llvm::StringSet<> *undefinedBranchStates =
      nullptr;                        ///< The program points at which some copy has branched on an undefined value.
  std::optional<size_t> forcedChoice; ///< The alternative that this copy takes at the choice where it was forked.
  std::optional<Datum> receivedValue;
  size_t baseDepth = 0; ///< The machine stops when the stack shrinks to this depth, and never runs deeper frames.
  size_t outermostAssumeDepth = SIZE_MAX; ///< The depth of the outermost `assume` that has begun in this step.

  bool isStepOver =
      false; ///< True once the step has done its work, while control advances to the start of the next step.
  bool hasMadeAccess =
      false; ///< True once the step has made its one shared access, call or communication outside `atomic`.
  bool hasPassedSelectOrGuard = false; ///< True if the step has taken a branch of a `select`, or passed a guard.
  bool hasConditionalSteps =
      false; ///< True if a non-constant condition, like `a` in `a && f()`, has guarded code with steps.
  bool isInLeadingDeclarations =
      false;                 ///< True until the component does anything but declare variables with constant values.
  bool isInfeasible = false; ///< True if this path is infeasible, and continues only to find `idle` and `accept` marks.
  bool isInOperation = false;    ///< True while the machine runs an operation.
  bool isInAtomicUpdate = false; ///< True while the machine runs `cas`, `exchange` or `fetchAdd`.
  /// True while the machine creates a reference, whose target need not exist until it is used.
  bool isBindingReference = false;
  bool isEvaluatingConstant =
      false; ///< True if the machine tests whether an expression is constant, and so stops at a variable.
  bool hasCommunicated = false; ///< True if the step is past its communication, or cannot have one.
  llvm::SmallVector<const ast::LoopStatement *, 2>
      loopsEnteredSinceLastStep; ///< The loops whose heads control has passed since the last step ended.
};

/// Returns the function that a call refers to, or null if it refers to an operation. `callers` is the stack of
/// enclosing calls, with the innermost last.
const ast::FunctionStatement *functionCalled(const ast::LabelElement &callee,
                                             llvm::ArrayRef<const ast::FunctionStatement *> callers,
                                             const Instance &instance);

/// Returns the expressions that an index of a quantifier or `choose` evaluates: its two bounds, its set, or none.
llvm::SmallVector<const ast::Expr *, 2> operandsOf(const ast::IndexSpec &index);
/// Returns the type to which a value is promoted in arithmetic: int for a bool or enum, and T for an option `T?`. A
/// null type stays null.
inline const Type *promotedType(const Type *type) {
  return type && (type->kind == Type::Kind::Bool || type->kind == Type::Kind::Enum) ? &intType() : stripOption(type);
}
/// Whether the operator is a shift or a power, whose right operand is a count and does not affect the result type.
bool isShiftOrPower(ast::BinaryOperator op);
/// Returns the callee if the expression calls a function or an operation, and otherwise null.
const ast::LabelElement *calleeOf(const ast::Expr &e, const Definitions &file);
/// Converts an action of an automaton to the equivalent simple statement: a plain action, send, receive or assignment.
ast::SimpleStatement statementOf(const ast::Action &action);

} // namespace tenon::reference

#endif // TENON_LIB_CHECK_REFERENCE_MACHINE_H
