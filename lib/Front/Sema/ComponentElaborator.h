//===- ComponentElaborator.h - One component with its parameters' values --===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTELABORATOR_H
#define TENON_LIB_FRONT_SEMA_COMPONENTELABORATOR_H

#include "AutomatonElaborator.h"
#include "DataTyper.h"

#include "DataValues.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/Support/SaveAndRestore.h"

namespace tenon {

/// The parameters are in the analyzer's scope, their values in its environment.
class ComponentElaborator final : public AutomatonElaborator, public DataNames {
public:
  ComponentElaborator(Analyzer &analyzer, const ast::ComponentDefinition &definition, ComponentModel &result)
      : AutomatonElaborator(analyzer, definition.name), definition(definition), component(result),
        diagnostics(analyzer.diagnostics), typer(*this, analyzer.diagnostics) {}

  void run();

  // DataNames
  DataExprRef name(const ast::Identifier &name) override;
  DataExprRef path(const ast::PathExpr &path, DataTyper &typer) override;
  DataExprRef call(const ast::CallExpr &call, DataTyper &typer) override;
  const DataType &declaredType(const VariableRef &variable) const override {
    return component.variable(variable.variable).type;
  }
  std::optional<IndexDomain> domain(const ast::IndexSpec &index) override;
  DataExprRef onlyIf(DataExprRef &condition, bool when, llvm::function_ref<DataExprRef()> operand) override;
  DataExprRef withoutSteps(llvm::function_ref<DataExprRef()> expression) override;
  void computed(const DataExprRef &value) override;
  std::optional<llvm::StringRef> member(llvm::StringRef name) override {
    return findSymbol(name) && !isIndex(name) ? std::nullopt : analyzer.memberNamed(name);
  }
  bool isShared(llvm::StringRef name) const override {
    return analyzer.isShared(name) && !findSymbol(name) && !typer.findQuantified(name);
  }
  DataExprRef sizeOf(const ast::SetSizeExpr &size) override { return analyzer.sizeOf(size); }

private:
  /// A name in scope: a variable or, within a function, the value that stands for it.
  struct Symbol {
    llvm::StringRef name;
    llvm::SMRange range;
    uint32_t variable = 0;
    DataExprRef value; ///< Null for a variable.
    DataType type;     ///< As declared.
    bool isValue = false;
    bool isBroken = false; ///< Its declaration has an error; what is said of it is not.
    bool isChosen = false; ///< It is the variable of a `choose`.
  };
  /// Restores what is in scope when it ends.
  class Block {
  public:
    explicit Block(ComponentElaborator &owner) : owner(owner), mark(owner.symbols.size()) { ++owner.blockDepth; }
    ~Block() {
      owner.symbols.resize(mark);
      --owner.blockDepth;
    }
    Block(const Block &) = delete;
    Block &operator=(const Block &) = delete;

  private:
    ComponentElaborator &owner;
    size_t mark;
  };
  /// While it lasts, names mean what they do where a function is defined, and not where it is called.
  class FunctionScope {
  public:
    FunctionScope(ComponentElaborator &owner, const ast::FunctionStatement &function);

  private:
    llvm::SaveAndRestore<std::vector<Symbol>> symbols;
    llvm::SaveAndRestore<decltype(DataTyper::quantified)> quantified;
    llvm::SaveAndRestore<Scope> indices;
    llvm::SaveAndRestore<Environment> values;
    llvm::SaveAndRestore<size_t> order;
    llvm::SaveAndRestore<llvm::SmallVector<const ast::FunctionStatement *, 4>> active;
  };
  /// What `break`, `continue` and `return` refer to.
  struct Loop {
    bool left = false; ///< There is a `break`.
  };
  /// How a call within an expression is translated.
  enum class CallForm {
    Formula,   ///< It becomes an expression.
    Computes,  ///< Its statements are a part of one step.
    Reads,     ///< Its statements are no steps, but its reads of shared variables are.
    Steps,     ///< Its statements are steps.
    Operation, ///< It is one access.
  };
  struct Call {
    const ast::FunctionStatement *function;
    const DataTarget *result; ///< What takes the value; null if it is dropped.
    CallForm form = CallForm::Steps;
    bool isInExpression = false;
    bool takesIdle = false; ///< An `idle` in front of it covers all of it.
    bool returned = false;
    bool isUnderLock = false; ///< The `result` only keeps the value until the locks are released.
  };
  /// What has to happen before a statement can use the values of its expressions.
  struct Prelude {
    llvm::SMRange range;   ///< What its steps show.
    llvm::SMLoc last = {}; ///< Where the read or call begins that shares its step with the statement itself.
    /// Something can still happen between the operand at work and its use: the end of a step or, within one, a call.
    bool isSplit = false;
    bool marksAccesses = false; ///< It is not the only access of its step, so each has to be marked.
    bool callsFunction = false; ///< It calls a function that may change the variables of the component.
    bool isConditional = false; ///< The operand at work may be left out.
    std::vector<StatementRef> parts = {};
    size_t accesses = 0;     ///< How many of them there are in the parts.
    StatementRef after = {}; ///< The write of a shared variable that a value is received for.
    bool usesShared = false; ///< The statement itself does.
  };
  /// What a statement does beside computing its operands.
  enum class Use {
    Local,     ///< It only computes, and so shares its step with the last access.
    Access,    ///< It is one access.
    Accesses,  ///< It reads or receives a value, and writes that to a shared variable.
    Arguments, ///< It passes its operands to a function.
    Call,      ///< It calls a function, and needs an operand again during that call or after it.
  };
  /// What a function does, with all that it calls.
  struct Effects {
    bool acts = false;           ///< It communicates, has marks, or assigns a variable that is not its own.
    bool hasSteps = false;       ///< It has more than initialized declarations, assignments, `if` and `return`.
    bool readsShared = false;    ///< It reads a shared variable.
    bool needsVariables = false; ///< It has ranges, arrays or records of its own.
    bool readsOwn = false, writesOwn = false; ///< It does so with a variable at the top of the component.
    bool mayVary =
        false; ///< A second run may differ although the same shared variables and calls give the same values.
    unsigned accesses =
        0; ///< Of an expression: its reads of shared variables and its calls. Above 1, it means several.
  };
  /// A read of a shared variable or a call, which an `assume` repeats to see whether it should start over.
  struct Reading {
    StatementRef forget; ///< It resets the variables that remember the reading.
    StatementRef repeat; ///< This step is possible if the reading was done, and gives another value now.
  };
  class EffectFinder;
  struct Remainder;
  using Operands = llvm::SmallVector<const ast::Expr *, 4>;
  /// A statement, and whether what stands behind it can be reached through it.
  struct Flow {
    StatementRef statement;
    bool completes = true;
  };

  // ComponentElaborator.cpp: declarations, names, actions.
  const Symbol *findSymbol(llvm::StringRef name) const;
  /// Whether it is a parameter, or an index of the automaton form. That hides a variable where a value is read.
  bool isIndex(llvm::StringRef name) const {
    Slot slot;
    return analyzer.scope.find(name, slot);
  }
  /// As findSymbol(), but it also finds shared variables.
  std::optional<Symbol> findVariable(const ast::Identifier &name);
  bool declareSymbol(const Symbol &symbol);
  /// No type: the declaration has an error.
  DataTarget addVariable(const void *declaration, const ast::Identifier &name, const std::optional<DataType> &type,
                         bool isLocal);
  std::optional<DataType> declaredType(const ast::Declaration &declaration, const ast::Declarator &item);
  void declareGlobal(const ast::Declaration &declaration, const ast::Declarator &item);
  DataTarget addTemporary(const std::string &name, const DataType &type, llvm::SMRange range);

  void extend(llvm::SMRange where) {
    if (!component.extended.isValid())
      component.extended = where;
  }
  void reserveNames();
  /// The variables for a local, under a name that no other variable of the component has.
  std::vector<VariableModel> localVariables(llvm::StringRef name, const DataType &type, llvm::SMRange range);
  void addSymbol(const Symbol &symbol);
  void declareFunctions();
  void finishAlphabet();
  /// `type`: of the values that it should hold, if that is known.
  void reportUnknownName(llvm::StringRef name, llvm::SMRange range, llvm::StringRef what,
                         const DataType *type = nullptr);
  void refuseOthers(const ast::LabelElement &label);
  /// What is changed; `wanted`: of what type it has to be, if that is known before.
  std::optional<DataTarget> place(const ast::LabelElement &label, const DataType *wanted = nullptr);
  /// The same without its `parts`, of which a set has thousands.
  std::optional<DataTarget> locate(const ast::LabelElement &label, const DataType *wanted = nullptr);

  std::string nameOfPlace(const DataTarget &target) const;
  std::optional<uint32_t> channel(LabelId label, llvm::SMRange range);
  /// `same` is the action for another value of an index, if the place or value must not be evaluated once more.
  bool read(uint32_t channel, const ast::LabelElement &where, DataAction &action, const DataAction *same = nullptr);
  bool write(uint32_t channel, const ast::Expr &value, DataAction &action, const DataAction *same = nullptr);
  void warnIfOfChannel(LabelPath action, llvm::SMRange range);
  void warnOutside(const DataExprRef &value, const DataType &type);

  // AutomatonElaborator
  bool isConstraint(const ast::Expr &e) override;
  size_t constraint(const ast::Expr &e) override;
  bool checkLabel(LabelId label, const ast::LabelElement &element) override;
  bool communicate(LabelId label, const ast::Action &action, DataAction &result) override;
  bool assign(const ast::Action &action, DataAction &result) override;
  bool compound(const ast::Action &action, DataAction &result) override;
  bool isData(const ast::Expr &e) override;
  void takeStates();
  StatementRef requirement(const Transition &transition, const State &state);
  /// The action of an automaton takes the steps of its statement, unless it stands behind a `when` over data.
  DataAction actionOf(const ast::Action &action, llvm::function_ref<Flow()> body);

  // ComponentStatements.cpp
  Flow block(llvm::ArrayRef<const ast::Statement *> items, llvm::SMRange range, bool isOutermost = false);
  Flow idle(const ast::IdleStatement &statement);
  Flow statement(const ast::Statement &statement);
  Flow declare(const ast::Declaration &declaration);
  bool takesSteps(const ast::Declaration &declaration, const ast::Declarator &item);
  Flow assignInitial(const ast::Declarator &item, const DataTarget &target, bool isKnownAtStart);
  Flow conditional(const ast::IfStatement &statement);
  Flow loop(const ast::LoopStatement &statement);
  Flow select(const ast::SelectStatement &statement);
  Flow jump(const ast::JumpStatement &statement);
  Flow returns(const ast::ReturnStatement &statement);
  /// Gives a value to the innermost call, whose function has this type, and leaves it.
  StatementRef returnValue(const DataExprRef &value, const DataType &type, llvm::SMRange range);
  Flow claim(const ast::ClaimStatement &statement);
  Flow simple(const ast::SimpleStatement &step, llvm::SMRange range);
  Flow plainLabel(const ast::SimpleStatement &step);
  Flow communication(const ast::SimpleStatement &step);
  /// `call` is the whole value, if it stores its result by itself.
  Flow assignment(const ast::SimpleStatement &step, const ast::CallExpr *call);

  // ComponentSteps.cpp: what is one step although it does several things.
  /// The labels that a statement names where the condition holds; null is always.
  struct LabelCase {
    std::vector<LabelId> labels;
    DataExprRef condition;
  };
  bool isDataIndex(const ast::LabelPart &part);
  std::vector<LabelCase> casesOf(const ast::LabelElement &label, bool isPrefix = false);
  Flow oneOf(llvm::ArrayRef<LabelCase> cases, llvm::SMRange range,
             llvm::function_ref<bool(llvm::ArrayRef<LabelId>, DataAction &)> describe);
  Flow atomically(llvm::SMRange range, llvm::function_ref<Flow()> body);
  /// Waits for a condition, within a step.
  StatementRef assumption(const ast::Expr &e, const llvm::Twine &what);
  Flow guarded(const ast::WhenStatement &statement);
  void checkMark(llvm::StringRef word, llvm::SMRange range);
  void offer(const ast::FunctionStatement &operation);
  std::optional<uint32_t> operationChannel(LabelId label, llvm::StringRef name, llvm::SMRange range);
  bool isOperation(const ast::LabelElement &callee) const;
  Flow callOperation(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments, llvm::SMRange range,
                     const DataTarget *result);
  void receive(const DataTarget &target);

  // ComponentAssumptions.cpp: an `assume` that takes several steps.
  StatementRef retest(const ast::ClaimStatement &statement, const llvm::Twine &what);
  bool needsOldValues(const ast::Expr &condition);
  StatementRef assumeInRounds(const ast::ClaimStatement &statement, const llvm::Twine &what);
  DataTarget memory(const DataType &type, std::vector<StatementRef> &resets);
  /// The statement that notes what a shared place holds.
  StatementRef notedRead(const DataTarget &place);
  /// The call, with the statements that note its arguments and its result.
  StatementRef notedCall(DataAction call, const MessageType &message);

  // ComponentLocks.cpp: mutexes and `synchronized`.
  /// The steps are null after an error.
  struct LockSteps {
    StatementRef take, release;
    std::optional<DataTarget> which; ///< If data selects the lock, this variable remembers it between the two.
  };
  bool isMutex(llvm::StringRef name) const { return isShared(name) && analyzer.shared->find(name)->second.isMutex; }
  bool callsMutex(const ast::LabelElement &callee) const {
    return callee.parts.size() > 1 && isMutex(callee.parts.front().name);
  }
  /// Reports a use of a mutex that neither takes nor releases it.
  void refuseMutex(llvm::StringRef name, llvm::SMRange range, llvm::StringRef problem);
  bool checkBetweenSteps(llvm::SMRange range);
  std::optional<DataTarget> mutexAt(const ast::LabelElement &label);
  Flow callMutex(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments, llvm::SMRange range);
  LockSteps mutexSteps(const ast::SynchronizedStatement &statement);
  bool checkLockOperation(const ast::SynchronizedStatement &statement, const ast::LabelElement &callee);
  StatementRef callProvider(const ast::SynchronizedStatement &statement, llvm::ArrayRef<LabelCase> cases,
                            llvm::StringRef name, const std::optional<DataTarget> &which);
  LockSteps providerSteps(const ast::SynchronizedStatement &statement);
  Flow lockedBody(const ast::SynchronizedStatement &statement, StatementRef &handOver);
  Flow synchronize(const ast::SynchronizedStatement &statement);

  // ComponentChoices.cpp: `choose`, `unfair` and the statements of sets.
  Flow choose(const ast::ChooseStatement &statement);
  Flow chooseFrom(const ast::ChooseStatement &statement, llvm::ArrayRef<ast::IndexSpec> indices);
  /// `before` gets what has to be done before the tests of membership. There are no values after an error.
  std::optional<std::vector<IndexValue>> choicesOf(const ast::IndexSpec &index, std::vector<StatementRef> &before);
  llvm::StringRef chosenValues();
  /// Whether the variable of a `choose` is among its operands, at any depth.
  bool namesChosen(const ast::Expr &e) const;
  /// The step that tests a condition whose outcome the chosen values decide.
  StatementRef decidedTest(llvm::SMRange range);
  Flow unfair(const ast::UnfairStatement &statement);
  /// Whether it is `s += x` or `s -= x`.
  bool changesMember(const ast::SimpleStatement &step);
  StatementRef changeMember(const ast::SimpleStatement &step, const DataTarget &set);

  // ComponentQueues.cpp: shared channels with buffers.
  bool isQueue(const ast::LabelElement &label) const {
    return isShared(label.parts.front().name) && analyzer.shared->at(label.parts.front().name).channel;
  }
  std::optional<DataTarget> queueAt(const ast::LabelElement &label, std::vector<StatementRef> &parts);
  Flow useQueue(const ast::SimpleStatement &step);

  // ComponentRestart.cpp
  void noteDurable(const ast::Declaration &declaration, const ast::Declarator &item, bool isAtBeginning);
  void addRestart();

  // ComponentOrder.cpp: expressions that take steps.
  static Operands indicesOf(const ast::LabelElement *label);
  static Operands operandsOf(const ast::Expr &e);
  /// How many accesses the outermost part is by itself: 0, 1, or 2 for any number.
  size_t ownAccesses(const ast::Expr &e);
  /// The same for all parts of the operands. Any number above 1 means several.
  size_t accessCount(llvm::ArrayRef<const ast::Expr *> operands);
  const ast::Expr *lastAccess(llvm::ArrayRef<const ast::Expr *> operands);
  bool hasCall(llvm::ArrayRef<const ast::Expr *> operands, llvm::function_ref<bool(const ast::CallExpr &)> isSought);
  /// Whether the operands access something, or call a function that is no formula.
  bool needsPrelude(llvm::ArrayRef<const ast::Expr *> operands);
  /// The expression, if it is a call that can store its result in a variable of the component by itself; else null.
  const ast::CallExpr *directCall(const ast::Expr *e);
  Use useOf(const ast::CallExpr *direct);
  /// Runs `type`, which types the operands.
  Prelude preludeOf(llvm::SMRange range, llvm::ArrayRef<const ast::Expr *> operands, Use use,
                    llvm::function_ref<void()> type);
  /// The statement that `own` makes, behind its prelude.
  Flow inOrder(llvm::SMRange range, llvm::ArrayRef<const ast::Expr *> operands, Use use,
               llvm::function_ref<Flow()> own);
  void markAccess(Prelude &made) const;
  DataTarget scratch(const DataType &type, llvm::SMRange range, size_t unusedSince = SIZE_MAX);
  DataTarget newScratch(const DataType &type, llvm::SMRange range);
  bool isProvider() const;
  bool mayFail(const DataExpr &value) const;
  bool mayChange(const DataExpr &value) const;
  /// The value as it is at this point of an expression, for a use at a later one.
  DataExprRef keep(const DataExprRef &value, const DataType &type);
  /// The value of a place at this point of an expression.
  DataExprRef load(const DataTarget &place);
  DataExprRef valueOfCall(const ast::CallExpr &call, CallForm form);

  // ComponentTests.cpp: conditions that take steps.
  /// A Statement::Kind::Test, or a tree of them; null after an error.
  StatementRef test(const ast::Expr &e, const llvm::Twine &what);
  StatementRef singleTest(const ast::Expr &e, const llvm::Twine &what);
  StatementRef junctionTest(const ast::BinaryExpr &e, const llvm::Twine &what);
  StatementRef quantifierTest(const ast::QuantifierExpr &e, const llvm::Twine &what);
  static std::optional<bool> outcomeOf(const Statement &test);
  /// Whether constants keep a test from having any other outcome, even if it takes steps. The test may be null.
  static bool alwaysGives(bool outcome, const StatementRef &test);
  static bool alwaysGives(bool outcome, const DataExprRef &condition);
  /// Gives an If or a Loop its condition.
  static void setTest(Statement &statement, const StatementRef &test);

  // ComponentEffects.cpp
  Effects effectsOf(const ast::FunctionStatement &function);
  Effects effectsOf(const ast::Expr &e);
  /// It is Formula for anything but a call.
  CallForm formOf(const ast::Expr &e);

  // ComponentFormulas.cpp
  DataExprRef formula(const ast::CallExpr &call);
  DataExprRef after(const DataExprRef &earlier, const DataExprRef &value) const;
  DataExprRef evaluate(const Remainder &statements, const ast::FunctionStatement &function, const DataType &result);
  DataExprRef evaluate(const ast::IfStatement &statement, const Remainder &rest, const ast::FunctionStatement &function,
                       const DataType &result);
  DataExprRef evaluate(const ast::SimpleStatement &step);

  // ComponentFunctions.cpp
  /// The function of the component that has this name, if the text at work can see it.
  const ast::FunctionStatement *innerFunction(llvm::StringRef name) const;
  /// A type in the signature of a function.
  std::optional<DataType> typeIn(const ast::FunctionStatement &function, const ast::TypeName &type);
  const ast::FunctionStatement *functionOf(const ast::LabelElement &callee) const;
  const ast::FunctionStatement *findFunction(const ast::LabelElement &callee);
  /// How many of the symbols its body sees.
  size_t visibleIn(const ast::FunctionStatement &function) const {
    return functions.lookup(function.name.name) == &function ? std::min(outermostSymbols, symbols.size()) : 0;
  }
  bool checkArguments(const ast::Identifier &callee, size_t wanted, llvm::SMRange where, size_t count);
  bool checkResult(const ast::Identifier &callee, const std::optional<DataType> &type, llvm::SMRange where,
                   const DataTarget &target);
  /// A call as it is written, and what becomes of it.
  struct Invocation {
    const ast::LabelElement &callee;
    llvm::ArrayRef<const ast::Expr *> arguments;
    llvm::SMRange range;
    const DataTarget *result = nullptr; ///< What takes the value; null if it is dropped.
    CallForm form = CallForm::Steps;
    bool isInExpression = false; ///< The step of its `return` goes on with the expression around the call.
  };
  /// Of a function or an operation.
  Flow invoke(const Invocation &call);
  /// The statements of a function whose parameters are in scope.
  Flow bodyOf(Call context, bool mustReturn);
  /// The statements of a call. The function's actions get the prefixes `owners`.
  Flow callStatement(const ast::FunctionStatement &function, const Invocation &call, std::vector<LabelCase> owners);
  /// The parameters that are `substituted` stand for their values. The others are variables.
  Flow inlineBody(const ast::FunctionStatement &function, const Invocation &call, llvm::ArrayRef<DataExprRef> values,
                  llvm::ArrayRef<bool> substituted);
  Flow writeOut(const ast::FunctionStatement &function, const Invocation &call, llvm::ArrayRef<DataExprRef> values);
  bool canSubstitute(const ast::FunctionStatement &function, const ast::Formal &formal, const DataExpr &value);
  /// Returns a function that takes back what is added to the component from now on.
  std::function<void()> checkpoint();
  void checkFunction(const ast::FunctionStatement &function);
  bool canInline(const ast::FunctionStatement &function, const ast::Identifier &where);
  bool checkInlined(llvm::SMRange where);

  const ast::ComponentDefinition &definition;
  ComponentModel &component;
  DiagnosticEngine &diagnostics;
  DataTyper typer;

  std::vector<Symbol> symbols;
  llvm::StringSet<> symbolNames;   ///< Of all that addSymbol() has added, in scope or not.
  llvm::StringSet<> reservedNames; ///< Of the variables at the top, which goals can name.
  llvm::StringMap<std::pair<size_t, std::string>> variableNamed; ///< The first variable that last got a fresh name.
  llvm::DenseMap<const void *, uint32_t> variableOf; ///< Of declarations that are read more than once, in functions.
  llvm::StringSet<> undeclared;                      ///< Names that were reported.
  llvm::StringMap<const ast::FunctionStatement *> functions;
  /// By a function, and the number of the symbols that it sees.
  llvm::DenseMap<std::pair<const ast::FunctionStatement *, size_t>, Effects> functionEffects;
  llvm::SmallVector<const ast::FunctionStatement *, 4> active; ///< Being inlined.
  llvm::SmallVector<Loop *, 4> loops;
  llvm::SmallVector<Call *, 4> calls;
  size_t outermostSymbols = 0;          ///< Those that functions see too.
  std::vector<DataExprRef> constraints; ///< Of the automaton, by number.
  std::vector<Prelude> constraintPreludes;
  Prelude *prelude = nullptr; ///< Of the statement at work. It is null where only constants can stand.
  std::vector<DataTarget> scratchInUse;
  std::vector<uint32_t> scratchLog;     ///< Each scratch variable that was handed out, in order.
  std::optional<uint32_t> sharedInStep; ///< The first shared variable that the atomic step at work uses.
  /// The variable that takes the `int` of a call within an expression, and the range of what has been returned.
  std::pair<const DataTarget *, std::optional<DataType>> narrowed;
  const ast::ClaimStatement *noting = nullptr; ///< The `assume` at work, if it notes its readings,
  std::vector<Reading> readings;               ///< which are these so far.
  std::vector<uint32_t> memories;              ///< The scratch variables that hold readings. Nothing else may use them.
  std::vector<LabelId> labels;
  llvm::DenseSet<const char *> assigned; ///< Where the variables are declared that the call at work changes.
  llvm::SMRange ownCall;                 ///< The innermost call at work that the user has written.
  bool substitutesArguments = true;
  bool isWithoutCaller = false; ///< Within checkFunction(), where the prefix of a call is not known.
  llvm::SMLoc lockName;         ///< The name of a mutex may stand here, because it is being taken or released.
  const ast::LabelElement *idleCallee = nullptr; ///< That of the call which stands right behind an `idle`.
  bool followsAccess = false; ///< The step of the statement at work may have had an access before it.
  bool isDeclaring = true;    ///< So far, the component has only declared variables with constant values.
  size_t choices = 1;         ///< The product of the numbers of values of the `choose` statements at work.
  size_t instancesBeforeChoice = 0, flagsBeforeChoice = 0;
  bool joinsAllShared = false;      ///< It is not known which shared variables some step uses together.
  std::vector<llvm::SMLoc> durable; ///< The names in their declarations.
  size_t blockDepth = 0;
  bool isAtomic = false, isOffering = false;                ///< Within one step; within an operation.
  std::vector<LabelCase> prefixes;                          ///< Within `m.f()`: of all actions of the function.
  llvm::SetVector<const ast::FunctionStatement *> borrowed; ///< The functions of the file that it calls.
  size_t inlined = 0;                                       ///< Statements of functions so far.
  std::vector<llvm::SMLoc> uninitialized;                   ///< The names in declaring statements that give no value.
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTELABORATOR_H
