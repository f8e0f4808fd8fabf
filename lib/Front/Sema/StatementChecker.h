//===- StatementChecker.h - The statements of one body --------------------===//

#ifndef TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H
#define TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H

#include "ExprChecker.h"

namespace tenon {

/// Checks the statements of a component or of one function.
class StatementChecker {
public:
  /// A checked statement, and whether control can fall through it.
  struct CheckedStatement {
    ir::StmtRef statement;
    bool canFallThrough = true;
  };
  using DeclarationHandler = llvm::function_ref<ir::StmtRef(const ast::Declaration &)>;

  explicit StatementChecker(ExprChecker &values, bool isInAutomaton = false)
      : exprChecker(values), isInAutomaton(isInAutomaton) {}

  // CheckStatements.cpp
  /// Checks a function definition. Its declared by-value parameters are appended to `parameters`, and its reference
  /// parameters are bound to `places`.
  ir::FunctionRef checkFunction(const ast::FunctionStatement &written, std::vector<ir::VariableRef> parameters,
                                llvm::ArrayRef<ir::ExprRef> places);
  /// Checks the body of a function whose parameters are already in scope.
  ir::FunctionRef checkFunctionBody(const ast::FunctionStatement &written, ir::Function head);
  /// Checks statements in the current scope. `declareOwnVariable` handles the declarations of a component's outermost
  /// block.
  CheckedStatement checkSequence(llvm::ArrayRef<const ast::Statement *> items, llvm::SMRange range,
                                 DeclarationHandler declareOwnVariable = {});
  /// Checks a statement in a new scope.
  CheckedStatement checkInNewScope(const ast::Statement &statement);
  std::optional<DataType> declaredType(const ast::Declaration &declaration, const ast::Declarator &item);

  /// Marks a symbol as `const`. If its initializer is a constant scalar, stores that value in the symbol, so that no
  /// variable is needed. Returns false after an error.
  bool markConst(DataSymbol &symbol, const ir::ExprRef &value, const ast::Declarator &item);

  // CheckSteps.cpp
  ir::StmtRef checkSimpleStatement(const ast::SimpleStatement &written, llvm::SMRange range);
  /// Checks a read or a write on the channel with this name.
  ir::StmtRef checkSendOrReceive(const ast::SimpleStatement &written, const ir::NameRef &name);

private:
  using Kind = ir::Stmt::Kind;

  // CheckStatements.cpp
  CheckedStatement checkStatement(const ast::Statement &statement, DeclarationHandler declareOwnVariable = {});
  ir::StmtRef checkDeclaration(const ast::Declaration &declaration);
  CheckedStatement checkIf(llvm::ArrayRef<ast::IfStatement::Branch> branches, const ast::Statement *otherwise);
  CheckedStatement checkLoop(const ast::LoopStatement &statement);
  CheckedStatement checkSelect(const ast::SelectStatement &statement);
  CheckedStatement checkChoose(const ast::ChooseStatement &statement, llvm::ArrayRef<ast::IndexSpec> indices);
  std::vector<ir::IterationDomain> domainsOf(const ast::IndexSpec &index, llvm::StringRef word);
  bool declareIndex(const ast::IndexSpec &index, DataSymbol symbol, ir::LoopIndex &loop);
  CheckedStatement checkForEach(const ast::ForEachStatement &written);
  CheckedStatement checkJump(const ast::JumpStatement &statement);
  ir::StmtRef checkReturn(const ast::ReturnStatement &statement);
  ir::StmtRef checkAssertOrAssume(const ast::ClaimStatement &statement);
  CheckedStatement checkAtomic(const ast::AtomicStatement &statement);
  CheckedStatement withIdleUnfairOrAcceptMark(const ast::Statement &statement, Kind kind, CheckedStatement inner);
  void warnUnreachable(llvm::SMRange range, llvm::StringRef why);

  // CheckSteps.cpp
  ir::StmtRef checkActionStatement(const ast::SimpleStatement &written);
  ir::StmtRef checkAssignment(const ast::SimpleStatement &written);
  ir::StmtRef checkInsertOrRemove(const ast::SimpleStatement &written, const ir::ExprRef &set);
  /// Completes a send with its value, or a receive with its target variable, after checking that against the channel's
  /// type.
  ir::StmtRef withMessageOperand(ir::Stmt use, const ast::SimpleStatement &written, const ChannelModel &channel);
  ir::StmtRef checkSharedChannelUse(const ast::SimpleStatement &written);

  // CheckStepMarks.cpp
  ir::StmtRef checkStepName(const ast::AtomicStatement &statement);
  CheckedStatement checkFairnessStatement(const ast::FairStatement &statement);
  CheckedStatement checkWhen(const ast::WhenStatement &statement);

  // CheckSwitch.cpp
  CheckedStatement checkSwitch(const ast::SwitchStatement &statement);
  std::vector<ir::ExprRef> conditionsOfCases(const ast::SwitchStatement &statement, const ir::ExprRef &whole,
                                             const ir::ExprRef &tested);
  std::vector<CheckedStatement> bodiesOfCases(const ast::SwitchStatement &statement);

  // CheckLocks.cpp
  ir::ExprRef resolveMutex(const ast::LabelElement &label);
  ir::StmtRef checkLockOrUnlock(const ast::SimpleStatement &written, llvm::SMRange range);
  bool checkLockOperation(const ast::SynchronizedStatement &statement, llvm::StringRef word);
  ir::NameRef resolveLockOperationName(const ast::SynchronizedStatement &statement);
  CheckedStatement checkSynchronized(const ast::SynchronizedStatement &statement);

  ExprChecker &exprChecker;
  bool isInAutomaton;
  UnitChecker &unit = exprChecker.unit;
  Analyzer &analyzer = exprChecker.analyzer;
  DiagnosticEngine &diagnostics = exprChecker.diagnostics;
  const ast::FunctionStatement *currentFunction = nullptr; ///< The function whose body this is.
  std::optional<DataType> resultType;
  std::vector<bool> enclosingLoopHasBreak; ///< For each enclosing loop and `switch`, whether it has a `break`.
  size_t enclosingSwitchCount = 0;         ///< The number of entries in `enclosingLoopHasBreak` that are switches.
};

/// Returns the declaration of a variable with this initializer, which may be null.
ir::StmtRef declarationOf(const ir::VariableRef &variable, const ast::Declarator &item, const ir::ExprRef &value);

/// Returns true if a simple statement calls a function that takes steps of its own. False for an `atomic` block.
bool callsFunctionWithSteps(const ir::Stmt &simple);

/// Returns the code for `when (guard) body`. If `isOneStep`, the guard and the whole body form one atomic step.
/// Otherwise the guard becomes part of the body's first step, and must have no side effects. Returns null after an
/// error.
ir::StmtRef guardedStatement(llvm::SMRange range, const ir::ExprRef &guard, const ir::StmtRef &body, bool isOneStep,
                             DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H
