//===- ConditionChecker.h - Conditions over the variables of a system -----===//

#ifndef TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H
#define TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H

#include "Analyzer.h"

#include "tenon/IR/Code/Expr.h"

namespace tenon {

/// A condition that has not yet been resolved against a system, with the scope of its definition. Paths such as
/// `Client.x` can be resolved only once the system is known.
struct UnboundConstraint {
  const ast::Expr *expression = nullptr;
  std::shared_ptr<Declarations> declarations;
  std::shared_ptr<LabelTable> labels;
  LanguageOptions language;
  size_t sourceOrder = 0;
  Scope scope;
  Environment environment;
  bool allowsOldCalls = false;
  bool isContractClause = false; ///< True for a condition `[e]` in a contract, which may use `holds(…)`.
  bool seesVariablesOfFirstLeaf =
      false; ///< True if the condition can name the variables of the system's first leaf without a component name.
  std::vector<ast::Identifier> sharedVariableUses = {};
  /// True for the condition of a `bound`. That is evaluated before the range checks of a step, so its variables may be
  /// out of range.
  bool isBoundRestriction = false;
  bool namesOtherComponents = false; ///< True for a contract's condition that names variables of other components in
                                     ///< the system (ContractScope.h).
};

struct CheckedCondition {
  ir::ExprRef value; ///< Null after an error.
  std::vector<ast::Identifier>
      sharedVariableUses; ///< The shared variables that the condition, or a function that it calls, names.
};

/// Resolves and type-checks a condition against a system. `what` names the condition in messages.
CheckedCondition checkCondition(const UnboundConstraint &condition, const SystemModel &system,
                                DiagnosticEngine &diagnostics, llvm::StringRef what = "a condition");

/// Like checkCondition(), for a value of any type, or of the `wanted` type.
CheckedCondition checkValue(const UnboundConstraint &value, const SystemModel &system, DiagnosticEngine &diagnostics,
                            std::optional<DataType> wanted, llvm::StringRef what);
/// Returns true if the system has the variables of a condition. Otherwise reports what is missing.
bool systemHasVariablesOf(const UnboundConstraint &condition, const SystemModel &system, DiagnosticEngine &diagnostics);
/// Runs the passes on a condition, which may be null. Returns null after an error.
ir::ExprRef compileCondition(const ir::ExprRef &checked, DiagnosticEngine &diagnostics);

/// Returns true if a path to a variable of this leaf begins with `name`: the leaf's first prefix, or else the name of
/// its definition.
bool leafPathStartsWith(const SystemLeaf &leaf, llvm::StringRef name);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H
