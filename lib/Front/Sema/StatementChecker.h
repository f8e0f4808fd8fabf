//===- StatementChecker.h - The statements of one body --------------------===//

#ifndef TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H
#define TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H

#include "ExprChecker.h"

namespace tenon {

/// Checks the statements of a component or of one function.
class StatementChecker {
public:
  /// A checked statement, and whether control can fall through it.
  struct Flow {
    ir::StmtRef statement;
    bool completes = true;
  };
  using Declarer = llvm::function_ref<ir::StmtRef(const ast::Declaration &)>;

  explicit StatementChecker(ExprChecker &values, bool isInAutomaton = false)
      : values(values), isInAutomaton(isInAutomaton) {}

  // CheckStatements.cpp
  /// Checks a function definition. Its declared by-value parameters are appended to `parameters`, and its reference parameters are bound to `places`.
  ir::FunctionRef function(const ast::FunctionStatement &written, std::vector<ir::VariableRef> parameters,
                           llvm::ArrayRef<ir::ExprRef> places);
  /// Checks the body of a function whose parameters are already in scope.
  ir::FunctionRef body(const ast::FunctionStatement &written, ir::Function head);
  /// Checks statements in the current scope. `declareOwnVariable` handles the declarations of a component's outermost
  /// block.
  Flow sequence(llvm::ArrayRef<const ast::Statement *> items, llvm::SMRange range, Declarer declareOwnVariable = {});
  /// Checks a statement in a new scope.
  Flow nested(const ast::Statement &statement);
  std::optional<DataType> declaredType(const ast::Declaration &declaration, const ast::Declarator &item);

  /// Marks a symbol as `const`. If its initializer is a constant scalar, stores that value in the symbol, so that no variable is needed. Returns false after an error.
  bool markConst(DataSymbol &symbol, const ir::ExprRef &value, const ast::Declarator &item);

  // CheckSteps.cpp
  ir::StmtRef step(const ast::SimpleStatement &written, llvm::SMRange range);
  /// Checks a read or a write on the channel with this name.
  ir::StmtRef communication(const ast::SimpleStatement &written, const ir::NameRef &name);

private:
  using Kind = ir::Stmt::Kind;

  // CheckStatements.cpp
  Flow statement(const ast::Statement &statement, Declarer declareOwnVariable = {});
  ir::StmtRef declare(const ast::Declaration &declaration);
  Flow conditional(llvm::ArrayRef<ast::IfStatement::Branch> branches, const ast::Statement *otherwise);
  Flow loop(const ast::LoopStatement &statement);
  Flow select(const ast::SelectStatement &statement);
  Flow choose(const ast::ChooseStatement &statement, llvm::ArrayRef<ast::IndexSpec> indices);
  std::vector<ir::Values> domainsOf(const ast::IndexSpec &index, llvm::StringRef word);
  bool declareIndex(const ast::IndexSpec &index, DataSymbol symbol, ir::Loop &loop);
  Flow forEach(const ast::ForEachStatement &written);
  Flow jump(const ast::JumpStatement &statement);
  ir::StmtRef checkReturn(const ast::ReturnStatement &statement);
  ir::StmtRef claim(const ast::ClaimStatement &statement);
  Flow checkAtomic(const ast::AtomicStatement &statement);
  Flow marked(const ast::Statement &statement, Kind kind, Flow inner);
  void warnUnreachable(llvm::SMRange range, llvm::StringRef why);

  // CheckSteps.cpp
  ir::StmtRef action(const ast::SimpleStatement &written);
  ir::StmtRef assignment(const ast::SimpleStatement &written);
  ir::StmtRef changeMember(const ast::SimpleStatement &written, const ir::ExprRef &set);
  /// Completes a send with its value, or a receive with its target variable, after checking that against the channel's type.
  ir::StmtRef withMessage(ir::Stmt use, const ast::SimpleStatement &written, const ChannelModel &channel);
  ir::StmtRef useQueue(const ast::SimpleStatement &written);

  // CheckStepMarks.cpp
  ir::StmtRef nameOfStep(const ast::AtomicStatement &statement);
  Flow fair(const ast::FairStatement &statement);
  Flow checkWhen(const ast::WhenStatement &statement);

  // CheckSwitch.cpp
  Flow checkSwitch(const ast::SwitchStatement &statement);
  std::vector<ir::ExprRef> conditionsOfCases(const ast::SwitchStatement &statement, const ir::ExprRef &whole,
                                             const ir::ExprRef &tested);
  std::vector<Flow> bodiesOfCases(const ast::SwitchStatement &statement);

  // CheckLocks.cpp
  ir::ExprRef mutexAt(const ast::LabelElement &label);
  ir::StmtRef callMutex(const ast::SimpleStatement &written, llvm::SMRange range);
  bool checkLockOperation(const ast::SynchronizedStatement &statement, llvm::StringRef word);
  ir::NameRef providerOf(const ast::SynchronizedStatement &statement);
  Flow checkSynchronized(const ast::SynchronizedStatement &statement);

  ExprChecker &values;
  bool isInAutomaton;
  UnitChecker &unit = values.unit;
  Analyzer &analyzer = values.analyzer;
  DiagnosticEngine &diagnostics = values.diagnostics;
  const ast::FunctionStatement *owner = nullptr; ///< The function whose body this is.
  std::optional<DataType> result;
  std::vector<bool> loops; ///< For each enclosing loop and `switch`, whether it has a `break`.
  size_t switches = 0;     ///< The number of entries in `enclosingLoopHasBreak` that are switches.
};

/// Returns the declaration of a variable with this initializer, which may be null.
ir::StmtRef declarationOf(const ir::VariableRef &variable, const ast::Declarator &item, const ir::ExprRef &value);

/// Returns true if a simple statement calls a function that takes steps of its own. False for an `atomic` block.
bool callsSteps(const ir::Stmt &simple);

/// Returns the code for `when (guard) body`. If `isOneStep`, the guard and the whole body form one atomic step. Otherwise the guard becomes part of the body's first step, and must have no side effects. Returns null after an error.
ir::StmtRef guardedStatement(llvm::SMRange range, const ir::ExprRef &guard, const ir::StmtRef &body, bool isOneStep,
                             DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H
