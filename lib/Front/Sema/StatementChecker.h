//===- StatementChecker.h - The statements of one body --------------------===//

#ifndef TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H
#define TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H

#include "ExprChecker.h"

namespace tenon {

/// Checks the statements of a component or of one function.
class StatementChecker {
public:
  /// A statement, and whether what stands behind it can be reached through it.
  struct Flow {
    ir::StmtRef statement;
    bool completes = true;
  };
  using Declarer = llvm::function_ref<ir::StmtRef(const ast::Declaration &)>;

  explicit StatementChecker(ExprChecker &values, bool isInAutomaton = false)
      : values(values), isInAutomaton(isInAutomaton) {}

  // CheckStatements.cpp
  /// The first parameters are given, and those of the source follow. The references among these stand for `places`.
  ir::FunctionRef function(const ast::FunctionStatement &written, std::vector<ir::VariableRef> parameters,
                           llvm::ArrayRef<ir::ExprRef> places);
  /// The same for a function whose parameters are in scope.
  ir::FunctionRef body(const ast::FunctionStatement &written, ir::Function head);
  /// They stand in the present scope. The outermost block of a component has its own way to declare.
  Flow sequence(llvm::ArrayRef<const ast::Statement *> items, llvm::SMRange range, Declarer declareOwn = {});
  /// It has a scope of its own.
  Flow nested(const ast::Statement &statement);
  std::optional<DataType> declaredType(const ast::Declaration &declaration, const ast::Declarator &item);

  /// Gives a `const` its value, if that is a constant. It then needs no variable. Returns false after an error.
  bool markConst(DataSymbol &symbol, const ir::ExprRef &value, const ast::Declarator &item);

  // CheckSteps.cpp
  ir::StmtRef step(const ast::SimpleStatement &written, llvm::SMRange range);
  /// A read or a write on the channel that has this name.
  ir::StmtRef communication(const ast::SimpleStatement &written, const ir::NameRef &name);

private:
  using Kind = ir::Stmt::Kind;

  // CheckStatements.cpp
  Flow statement(const ast::Statement &statement, Declarer declareOwn = {});
  ir::StmtRef declare(const ast::Declaration &declaration);
  Flow conditional(llvm::ArrayRef<ast::IfStatement::Branch> branches, const ast::Statement *otherwise);
  Flow loop(const ast::LoopStatement &statement);
  Flow select(const ast::SelectStatement &statement);
  Flow choose(const ast::ChooseStatement &statement, llvm::ArrayRef<ast::IndexSpec> indices);
  std::vector<ir::Values> domainsOf(const ast::IndexSpec &index, llvm::StringRef word);
  bool openIndex(const ast::IndexSpec &index, DataSymbol symbol, ir::Loop &loop);
  Flow forEach(const ast::ForEachStatement &written);
  Flow jump(const ast::JumpStatement &statement);
  ir::StmtRef returns(const ast::ReturnStatement &statement);
  ir::StmtRef claim(const ast::ClaimStatement &statement);
  Flow oneStep(const ast::AtomicStatement &statement);
  Flow marked(const ast::Statement &statement, Kind kind, Flow inner);
  void warnUnreachable(llvm::SMRange range, llvm::StringRef why);

  // CheckSteps.cpp
  ir::StmtRef action(const ast::SimpleStatement &written);
  ir::StmtRef assignment(const ast::SimpleStatement &written);
  ir::StmtRef changeMember(const ast::SimpleStatement &written, const ir::ExprRef &set);
  /// Gives a communication its target or its value.
  ir::StmtRef withMessage(ir::Stmt use, const ast::SimpleStatement &written, const ChannelModel &channel);
  ir::StmtRef useQueue(const ast::SimpleStatement &written);

  // CheckStepMarks.cpp
  ir::StmtRef nameOfStep(const ast::AtomicStatement &statement);
  Flow fair(const ast::FairStatement &statement);
  Flow guarded(const ast::WhenStatement &statement);

  // CheckSwitch.cpp
  Flow dispatch(const ast::SwitchStatement &statement);
  std::vector<ir::ExprRef> conditionsOfCases(const ast::SwitchStatement &statement, const ir::ExprRef &whole,
                                             const ir::ExprRef &tested);
  std::vector<Flow> bodiesOfCases(const ast::SwitchStatement &statement);

  // CheckLocks.cpp
  ir::ExprRef mutexAt(const ast::LabelElement &label);
  ir::StmtRef callMutex(const ast::SimpleStatement &written, llvm::SMRange range);
  bool checkLockOperation(const ast::SynchronizedStatement &statement, llvm::StringRef word);
  ir::NameRef providerOf(const ast::SynchronizedStatement &statement);
  Flow synchronize(const ast::SynchronizedStatement &statement);

  ExprChecker &values;
  bool isInAutomaton;
  UnitChecker &unit = values.unit;
  Analyzer &analyzer = values.analyzer;
  DiagnosticEngine &diagnostics = values.diagnostics;
  const ast::FunctionStatement *owner = nullptr; ///< The function whose body this is.
  std::optional<DataType> result;
  std::vector<bool> loops; ///< For each loop and `switch` around the statement at work, whether it has a `break`.
  size_t switches = 0;     ///< So many of these are no loops.
};

/// The declaration of a variable with this initializer, which may be null.
ir::StmtRef declarationOf(const ir::VariableRef &variable, const ast::Declarator &item, const ir::ExprRef &value);

/// Whether a simple statement calls a function that takes steps of its own. An `atomic` block does not.
bool callsSteps(const ir::Stmt &simple);

/// The statement behind a guard, which is one step with all of it, or else with its first step. The guard must not act
/// in the second case. The result is null after an error.
ir::StmtRef behindGuard(llvm::SMRange range, const ir::ExprRef &guard, const ir::StmtRef &body, bool isOneStep,
                        DiagnosticEngine &diagnostics);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_STATEMENTCHECKER_H
