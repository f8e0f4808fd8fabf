//===- ConditionChecker.h - Conditions over the variables of a system -----===//

#ifndef TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H
#define TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H

#include "Analyzer.h"

#include "tenon/IR/Code/Expr.h"

namespace tenon {

/// A condition with the scope needed to resolve its names, except for names of components, which depend on the system.
struct UnboundConstraint {
  const ast::Expr *expression = nullptr;
  std::shared_ptr<Declarations> declarations;
  std::shared_ptr<LabelTable> labels;
  LanguageOptions language;
  size_t order = 0;
  Scope scope;
  Environment environment;
  bool allowsOld = false;
  bool isClause = false; ///< True if it is a bracketed clause of a contract.
  bool hasOwner = false; ///< True if it can name the variables of the first leaf without qualification.
  std::vector<ast::Identifier> sharedUses = {};
  /// True for a `bound`, which is tested before ranges are, so its variables may be out of range.
  bool isBound = false;
  bool namesPeers = false; ///< True for a clause that names other parts of a system (ContractScope.h).
};

struct CheckedCondition {
  ir::ExprRef value;                       ///< Null after an error.
  std::vector<ast::Identifier> sharedUses; ///< The shared variables that it or its callees name.
};

/// Resolves and type-checks a condition against a system. `what` names the condition in messages.
CheckedCondition checkCondition(const UnboundConstraint &condition, const SystemModel &system,
                                DiagnosticEngine &diagnostics, llvm::StringRef what = "a condition");

/// Like checkCondition(), for a value of any type, or of the `wanted` type.
CheckedCondition checkValue(const UnboundConstraint &value, const SystemModel &system, DiagnosticEngine &diagnostics,
                            std::optional<DataType> wanted, llvm::StringRef what);
/// Returns true if the system has the variables of a condition. Otherwise reports what is missing.
bool fitsSystem(const UnboundConstraint &condition, const SystemModel &system, DiagnosticEngine &diagnostics);
/// Runs the passes on a condition, which may be null. Returns null after an error.
ir::ExprRef compileCondition(const ir::ExprRef &checked, DiagnosticEngine &diagnostics);

/// Returns true if the paths to the variables of a leaf begin with this name.
bool isRootOf(const SystemLeaf &leaf, llvm::StringRef name);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H
