//===- ComponentChecker.h - Checking one instance of a component ----------===//

#ifndef TENON_LIB_FRONT_SEMA_COMPONENTCHECKER_H
#define TENON_LIB_FRONT_SEMA_COMPONENTCHECKER_H

#include "ComponentPorts.h"
#include "StatementChecker.h"

namespace tenon {

class ComponentChecker final : public UnitChecker {
public:
  /// The parameters must be in the analyzer's scope, and their values in its environment.
  ComponentChecker(Analyzer &analyzer, const ast::ComponentDefinition &definition, ComponentModel &component)
      : UnitChecker(analyzer, analyzer.diagnostics), definition(definition), component(component),
        ownPorts(analyzer, component) {}

  /// Checks the component, and sets ComponentModel::checked unless there is an error.
  void run();
  /// Runs the passes and completes the component. All definitions must have been checked. Returns false after an error.
  bool compile();

  const DataSymbol *ownVariable(llvm::StringRef name) const override;
  const ast::FunctionStatement *ownFunction(llvm::StringRef name) const override { return functions.lookup(name); }
  ir::ExprRef useSharedVariable(const ast::Identifier &name, const CheckContext &checkContext) override;
  ComponentPorts *ports() override { return &ownPorts; }
  bool checkDurableAfterFirstStep(const ast::Identifier &name) override;

  // ComponentMistakes.cpp
  ir::ExprRef checkPathIntoComponent(const ast::PathExpr &path, ExprChecker &checker) override;
  void refuseStoreIntoComponent(llvm::SMRange where, llvm::StringRef owner) override;
  void reportUnknown(const ast::Identifier &name, llvm::StringRef what, const ExprChecker &checker,
                     std::optional<DataType> type) override;
  void reportUnknownFunction(const ast::LabelElement &callee, const ExprChecker &checker) override;

private:
  void declareParameters(const ast::FunctionStatement &function) override;
  void recordSharedVariableUse(const ir::VariableRef &variable, const CheckContext &checkContext);
  /// Returns the value of `c.length` or `c.item[i]` for an unshared buffer (CheckPeeks.cpp).
  ir::ExprRef peekIntoBuffer(const ast::PathExpr &path, ExprChecker &checker);
  /// Returns the names of the unshared variables in scope (ComponentMistakes.cpp).
  std::vector<llvm::StringRef> visibleVariables(const ExprChecker &checker) const;
  /// Returns the mutex, condition variable or thread that a call misspells, such as `door` for `dor.lock()`, or an
  /// empty string (ComponentMistakes.cpp).
  std::string misspelledObjectOf(const ast::LabelElement &callee, const ExprChecker &checker);
  void declareFunctions();
  bool declareTypedParameters();
  /// Returns the context with the checks for constant values relaxed, if a typed parameter of the component has a
  /// constant argument.
  CheckContext adjustedForFixedParameters(CheckContext checkContext) const;
  ir::StmtRef checkBody();
  /// Declares a variable in the component's outermost block. `isAtBeginning` is true while no statement and no
  /// non-constant initializer has occurred, and this function updates it.
  ir::StmtRef declareOwnVariable(const ast::Declaration &declaration, const ast::Declarator &item, bool &isAtBeginning);
  bool checkProvidedOperation(const ast::FunctionStatement &operation);
  bool checkFunctions();
  bool addCrashOrRestartAction();

  const ast::ComponentDefinition &definition;
  ComponentModel &component;
  ComponentPorts ownPorts;
  ir::Unit unit{component.name};
  llvm::StringMap<DataSymbol> variables;
  std::vector<ir::VariableRef>
      parameters; ///< The variable for each parameter of the component, or null if the parameter is a constant.
  bool hasFixedParameter = false;
  llvm::StringMap<const ast::FunctionStatement *> functions;
  llvm::StringSet<> reportedUnknownNames; ///< The unknown names that have already been reported.
};

/// Checks a component that is written as an automaton, and returns its states, or nothing after an error in an action.
std::optional<std::vector<ir::State>> checkAutomaton(const ast::ComponentDefinition &definition, UnitChecker &unit);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_COMPONENTCHECKER_H
