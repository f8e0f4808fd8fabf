//===- ComponentChecker.h - One component with its parameters' values -----===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTCHECKER_H
#define TENON_LIB_FRONT_SEMA_COMPONENTCHECKER_H

#include "ComponentPorts.h"
#include "StatementChecker.h"

namespace tenon {

class ComponentChecker final : public UnitChecker {
public:
  /// The parameters are in the analyzer's scope, and their values in its environment.
  ComponentChecker(Analyzer &analyzer, const ast::ComponentDefinition &definition, ComponentModel &component)
      : UnitChecker(analyzer, analyzer.diagnostics), definition(definition), component(component),
        ownPorts(analyzer, component) {}

  /// Sets ComponentModel::checked, unless there is a mistake.
  void run();
  /// Runs the passes, which need all definitions to be checked, and completes the component. It is false after an
  /// error.
  bool compile();

  const DataSymbol *ownVariable(llvm::StringRef name) const override;
  const ast::FunctionStatement *ownFunction(llvm::StringRef name) const override { return functions.lookup(name); }
  ir::ExprRef sharedVariable(const ast::Identifier &name, const Situation &situation) override;
  ComponentPorts *ports() override { return &ownPorts; }
  bool allowsLateDurable(const ast::Identifier &name) override;

  // ComponentMistakes.cpp
  ir::ExprRef foreignValue(const ast::PathExpr &path, ExprChecker &checker) override;
  void refuseForeignChange(llvm::SMRange where, llvm::StringRef owner) override;
  void reportUnknown(const ast::Identifier &name, llvm::StringRef what, const ExprChecker &checker,
                     std::optional<DataType> type) override;
  void reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &checker) override;

private:
  void declareParameters(const ast::FunctionStatement &function) override;
  void noteShared(const ir::VariableRef &variable, const Situation &situation);
  /// The value of `c.length` or `c.item[i]`, for a buffer that is not shared (CheckLooks.cpp).
  ir::ExprRef lookIntoBuffer(const ast::PathExpr &path, ExprChecker &checker);
  /// The names of the variables that code can use, without the shared ones (ComponentMistakes.cpp).
  std::vector<llvm::StringRef> visibleVariables(const ExprChecker &checker) const;
  /// The mutex, condition variable or thread that a call misspells, as `dor.lock()` does `door`. It is empty if there
  /// is none (ComponentMistakes.cpp).
  std::string meantObjectOf(const ast::LabelElement &callee, const ExprChecker &checker);
  void declareFunctions();
  bool declareTypedParameters();
  /// The same, for code that may use a fixed parameter.
  Situation within(Situation situation) const;
  ir::StmtRef checkBody();
  /// `isAtBeginning` says that only constants have been declared so far, and is kept up to date.
  ir::StmtRef declareOwn(const ast::Declaration &declaration, const ast::Declarator &item, bool &isAtBeginning);
  bool offer(const ast::FunctionStatement &operation);
  bool checkFunctions();
  bool addCrash();

  const ast::ComponentDefinition &definition;
  ComponentModel &component;
  ComponentPorts ownPorts;
  ir::Unit unit{component.name};
  llvm::StringMap<DataSymbol> variables;
  std::vector<ir::VariableRef> parameters; ///< It has null for those that are constants.
  bool hasFixedParameter = false;
  llvm::StringMap<const ast::FunctionStatement *> functions;
  llvm::StringSet<> undeclared; ///< The names that have been reported.
};

/// The states of the automaton form. There are none after a mistake in an action.
std::optional<std::vector<ir::State>> checkAutomaton(const ast::ComponentDefinition &definition, UnitChecker &unit);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTCHECKER_H
