//===- ComponentElaborator.h - One component with its parameters' values --===//

#ifndef TENON_LIB_SEMA_COMPONENTELABORATOR_H
#define TENON_LIB_SEMA_COMPONENTELABORATOR_H

#include "AutomatonElaborator.h"
#include "DataTyper.h"

#include "DataPlaces.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SetVector.h"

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
  std::optional<IndexDomain> domain(const ast::IndexSpec &index) override { return analyzer.domainOf(index); }
  DataExprRef onlyIf(DataExprRef &condition, bool when, llvm::function_ref<DataExprRef()> operand) override;
  DataExprRef withoutSteps(llvm::function_ref<DataExprRef()> expression) override;
  std::optional<llvm::StringRef> member(llvm::StringRef name) override {
    return findSymbol(name) ? std::nullopt : analyzer.memberNamed(name);
  }

private:
  /// A name in scope: a variable or, within a function, the value that stands for it.
  struct Symbol {
    llvm::StringRef name;
    llvm::SMRange range;
    uint32_t variable = 0;
    DataExprRef value; ///< Null for a variable.
    DataType type;     ///< As declared.
    bool isValue = false;
    bool isBroken = false;   ///< Its declaration has an error; what is said of it is not.
    bool isArgument = false; ///< Its value stands in statements, whose texts show the name.
  };
  /// Restores what is in scope when it ends.
  class Block {
  public:
    explicit Block(ComponentElaborator &owner) : owner(owner), mark(owner.symbols.size()) {}
    ~Block() { owner.symbols.resize(mark); }
    Block(const Block &) = delete;
    Block &operator=(const Block &) = delete;

  private:
    ComponentElaborator &owner;
    size_t mark;
  };
  /// What `break`, `continue` and `return` refer to.
  struct Loop {
    bool left = false; ///< There is a `break`.
  };
  struct Call {
    const ast::FunctionStatement *function;
    const DataTarget *result; ///< What takes the value; null if it is dropped.
    bool returned = false;
  };
  /// What has to happen before the step of a statement can use the values of its expressions.
  struct Prelude {
    llvm::SMRange range;       ///< What its steps show.
    llvm::SMLoc last = {};     ///< Where the read or call begins that can be part of the statement's own step.
    llvm::SMLoc lastCall = {}; ///< Up to this call of a function, the component's variables can change.
    size_t quantifiers = 0;    ///< How many variables of quantifiers are bound around it.
    std::vector<StatementRef> steps = {};  ///< Before the statement's own step.
    std::vector<StatementRef> within = {}; ///< At the beginning of that step.
    StatementRef after = {};
    bool usesShared = false; ///< Its own step does.
  };
  using Operands = llvm::SmallVector<const ast::Expr *, 4>;
  /// A statement, and whether what stands behind it can be reached through it.
  struct Flow {
    StatementRef statement;
    bool completes = true;
  };

  // ComponentElaborator.cpp: declarations, names, actions.
  const Symbol *findSymbol(llvm::StringRef name) const;
  bool isShared(llvm::StringRef name) const {
    return analyzer.isShared(name) && !findSymbol(name) && !typer.findQuantified(name);
  }
  /// As findSymbol(), but it also finds shared variables.
  std::optional<Symbol> findVariable(const ast::Identifier &name);
  bool declareSymbol(const Symbol &symbol);
  /// No type: the declaration has an error.
  DataTarget addVariable(const void *declaration, const ast::Identifier &name, const std::optional<DataType> &type,
                         bool isLocal);
  std::optional<DataType> declaredType(const ast::Declaration &declaration, const ast::Declarator &item);
  void declareGlobal(const ast::Declaration &declaration);
  DataTarget addTemporary(const std::string &name, const DataType &type, llvm::SMRange range);

  void extend(llvm::SMRange where) {
    if (!component.extended.isValid())
      component.extended = where;
  }
  std::string freshName(llvm::StringRef name);
  void addSymbol(const Symbol &symbol);
  void declareFunctions();
  void finishAlphabet();
  /// `type`: of the values that it should hold, if that is known.
  void reportUnknownName(llvm::StringRef name, llvm::SMRange range, llvm::StringRef what,
                         const DataType *type = nullptr);
  void refuseOthers(const ast::LabelElement &label);
  /// What is changed; `wanted`: of what type it has to be, if that is known before.
  std::optional<DataTarget> place(const ast::LabelElement &label, const DataType *wanted = nullptr);

  std::string nameOfPlace(const DataTarget &target) const;
  std::optional<uint32_t> channel(LabelId label, llvm::SMRange range);
  /// `same` is the action for another value of an index, if the place or value must not be evaluated once more.
  bool read(uint32_t channel, const ast::LabelElement &where, DataAction &action, const DataAction *same = nullptr);
  bool write(uint32_t channel, const ast::Expr &value, DataAction &action, const DataAction *same = nullptr);
  void warnIfOfChannel(llvm::StringRef action, llvm::SMRange range);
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
  /// The action of an automaton is one step, unless it uses shared variables or has calls within expressions.
  DataAction actionOf(const ast::Action &action, llvm::function_ref<Flow()> body);

  // ComponentStatements.cpp
  Flow block(llvm::ArrayRef<const ast::Statement *> items, llvm::SMRange range, bool isOutermost = false);
  Flow statement(const ast::Statement &statement);
  Flow declare(const ast::Declaration &declaration);
  Flow assignInitial(const ast::Declarator &item, const DataTarget &target);
  Flow conditional(const ast::IfStatement &statement);
  Flow loop(const ast::LoopStatement &statement);
  Flow select(const ast::SelectStatement &statement);
  Flow jump(const ast::JumpStatement &statement);
  Flow returns(const ast::ReturnStatement &statement);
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
  std::vector<LabelCase> casesOf(const ast::LabelElement &label);
  Flow oneOf(llvm::ArrayRef<LabelCase> cases, llvm::SMRange range,
             llvm::function_ref<bool(llvm::ArrayRef<LabelId>, DataAction &)> describe);
  Flow atomically(llvm::SMRange range, llvm::function_ref<Flow()> body);
  /// Waits for a condition, within a step.
  StatementRef assumption(const ast::Expr &e, const llvm::Twine &what);
  Flow guarded(const ast::WhenStatement &statement);
  Flow mark(Statement::Kind kind, llvm::SMRange range);
  void offer(const ast::FunctionStatement &operation);
  std::optional<uint32_t> operationChannel(LabelId label, llvm::StringRef name, llvm::SMRange range);
  bool isOperation(const ast::LabelElement &callee) const;
  Flow callOperation(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments, llvm::SMRange range,
                     const DataTarget *result);
  void receive(const DataTarget &target);

  // ComponentOrder.cpp: expressions that take steps.
  static Operands indicesOf(const ast::LabelElement *label);
  static Operands operandsOf(const ast::Expr &e);
  /// Whether the outermost part is a read of a shared variable, or a call that takes steps.
  bool isAccess(const ast::Expr &e);
  const ast::Expr *lastAccess(llvm::ArrayRef<const ast::Expr *> operands);
  bool hasAccess(llvm::ArrayRef<const ast::Expr *> operands) { return lastAccess(operands) != nullptr; }
  const ast::Expr *lastCall(llvm::ArrayRef<const ast::Expr *> operands, bool ofComponent);
  /// Runs `type`, which types the operands. With `isLocal`, their user only computes, and so can share its step with
  /// the last access.
  Prelude preludeOf(llvm::SMRange range, llvm::ArrayRef<const ast::Expr *> operands, bool isLocal,
                    llvm::function_ref<void()> type);
  /// The statement that `own` makes, behind its prelude.
  Flow inOrder(llvm::SMRange range, llvm::ArrayRef<const ast::Expr *> operands, bool isLocal,
               llvm::function_ref<Flow()> own);
  void addStep(StatementRef step);
  DataTarget scratch(const DataType &type, llvm::SMRange range, size_t unusedSince = SIZE_MAX);
  /// The value of a place at this point of an expression.
  DataExprRef load(const DataTarget &place);
  DataExprRef valueOfCall(const ast::CallExpr &call);
  /// A Statement::Kind::Test, or a tree of them; null after an error.
  StatementRef test(const ast::Expr &e, const llvm::Twine &what);
  StatementRef singleTest(const ast::Expr &e, const llvm::Twine &what);
  StatementRef junctionTest(const ast::BinaryExpr &e, const llvm::Twine &what);
  StatementRef quantifierTest(const ast::QuantifierExpr &e, const llvm::Twine &what);
  static std::optional<bool> outcomeOf(const Statement &test);
  /// Gives an If or a Loop its condition.
  static void setTest(Statement &statement, const StatementRef &test);

  // ComponentFunctions.cpp

  const ast::FunctionStatement *functionOf(const ast::LabelElement &callee) const;
  const ast::FunctionStatement *findFunction(const ast::LabelElement &callee);
  /// How many of the symbols its body sees.
  size_t visibleIn(const ast::FunctionStatement &function) const {
    return functions.lookup(function.name.name) == &function ? outermostSymbols : 0;
  }
  bool checkArguments(const ast::Identifier &callee, size_t wanted, llvm::SMRange where, size_t count);
  bool checkResult(const ast::Identifier &callee, const std::optional<DataType> &type, llvm::SMRange where,
                   const DataTarget &target);
  /// Of a function or an operation.
  Flow invoke(const ast::LabelElement &callee, llvm::ArrayRef<const ast::Expr *> arguments, llvm::SMRange range,
              const DataTarget *result);
  /// The statements of a function whose parameters are in scope.
  Flow bodyOf(const ast::FunctionStatement &function, const DataTarget *result, bool mustReturn);
  bool isSingleNumber(const ast::TypeName &type) const;
  /// The statements of a call. The function's actions get the prefixes `owners`.
  Flow callStatement(const ast::FunctionStatement &function, llvm::ArrayRef<const ast::Expr *> arguments,
                     llvm::SMRange range, const DataTarget *result, std::vector<LabelCase> owners);
  /// The parameters that are `substituted` stand for their values. The others are variables.
  Flow inlineBody(const ast::FunctionStatement &function, llvm::ArrayRef<DataExprRef> values,
                  llvm::ArrayRef<bool> substituted, llvm::SMRange range, const DataTarget *result);
  Flow writeOut(const ast::FunctionStatement &function, llvm::ArrayRef<DataExprRef> values, llvm::SMRange range,
                const DataTarget *result);
  bool canSubstitute(const ast::Formal &formal, const DataExpr &value);
  /// Returns a function that takes back what is added to the component from now on.
  std::function<void()> checkpoint();
  const ast::CallExpr *statementCall(const ast::Expr &e);
  bool isExpression(const ast::FunctionStatement &function);
  bool isExpression(llvm::ArrayRef<const ast::Statement *> items);
  DataExprRef evaluate(llvm::ArrayRef<const ast::Statement *> items, const ast::FunctionStatement &function,
                       const DataType &result);
  void checkFunction(const ast::FunctionStatement &function);
  bool enter(const ast::FunctionStatement &function, const ast::Identifier &where);

  const ast::ComponentDefinition &definition;
  ComponentModel &component;
  DiagnosticEngine &diagnostics;
  DataTyper typer;

  std::vector<Symbol> symbols;
  llvm::StringSet<> symbolNames;                     ///< Of all that addSymbol() has added, in scope or not.
  llvm::StringMap<size_t> variableNamed;             ///< The variable that freshName() last gave a name to.
  llvm::DenseMap<const void *, uint32_t> variableOf; ///< Of declarations that are read more than once, in functions.
  llvm::StringSet<> undeclared;                      ///< Names that were reported.
  llvm::StringMap<const ast::FunctionStatement *> functions;
  llvm::DenseMap<const ast::FunctionStatement *, bool> expressionFunctions;
  llvm::SmallVector<const ast::FunctionStatement *, 4> active; ///< Being inlined.
  llvm::SmallVector<Loop *, 4> loops;
  llvm::SmallVector<Call *, 4> calls;
  size_t outermostSymbols = 0;          ///< Those that functions see too.
  std::vector<DataExprRef> constraints; ///< Of the automaton, by number.
  std::vector<Prelude> constraintPreludes;
  Prelude *prelude = nullptr; ///< Of the statement at work. It is null where only constants can stand.
  std::vector<DataTarget> scratchInUse;
  std::vector<uint32_t> scratchLog;     ///< Each scratch variable that was handed out, in order.
  size_t spread = 0;                    ///< Counts the accesses and nested calls that were not within one step.
  std::optional<uint32_t> sharedInStep; ///< The first shared variable that the atomic step at work uses.
  /// The variable that takes the `int` of a call within an expression, and the range of what has been returned.
  std::pair<const DataTarget *, std::optional<DataType>> narrowed;
  std::vector<LabelId> labels;
  llvm::DenseSet<const char *> assigned; ///< Where the variables are declared that the call at work changes.
  llvm::SMRange ownCall;                 ///< The innermost call at work that the user has written.
  bool substitutesArguments = true;
  bool isIdleCall = false;
  bool isAtomic = false, isOffering = false;                ///< Within one step; within an operation.
  std::vector<LabelCase> prefixes;                          ///< Within `m.f()`: of all actions of the function.
  llvm::SetVector<const ast::FunctionStatement *> borrowed; ///< The functions of the file that it calls.
  size_t inlined = 0;                                       ///< Statements of functions so far.
  std::vector<llvm::SMLoc> uninitialized;                   ///< The names in declaring statements that give no value.
};

} // namespace tenon

#endif // TENON_LIB_SEMA_COMPONENTELABORATOR_H
