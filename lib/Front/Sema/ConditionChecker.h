//===- ConditionChecker.h - Conditions over the variables of a system -----===//

#ifndef TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H
#define TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H

#include "Analyzer.h"

#include "tenon/IR/Code/Expr.h"

namespace tenon {

/// A condition with what its names mean, except for those of components, which depend on the system.
struct UnboundConstraint {
  const ast::Expr *expression = nullptr;
  std::shared_ptr<Declarations> declarations;
  std::shared_ptr<LabelTable> labels;
  LanguageOptions language;
  size_t order = 0;
  Scope scope;
  Environment environment;
  bool allowsOld = false;
  bool isClause = false; ///< It stands in the brackets of a contract.
  bool hasOwner = false; ///< It sees the variables of the first leaf by their own names.
  std::vector<ast::Identifier> sharedUses = {};
  bool isBound = false;    ///< It is tested before the ranges are, so its variables may be outside of them.
  bool namesPeers = false; ///< It is a clause that needs the other parts of a system (ContractScope.h).
};

struct CheckedCondition {
  ir::ExprRef value;                       ///< It is null after an error.
  std::vector<ast::Identifier> sharedUses; ///< The shared variables that it names, with those of its callees.
};

/// `what` names it in a message.
CheckedCondition checkCondition(const UnboundConstraint &condition, const SystemModel &system,
                                DiagnosticEngine &diagnostics, llvm::StringRef what = "a condition");

/// The same for a value of any type, or of the one that is `wanted`.
CheckedCondition checkValue(const UnboundConstraint &value, const SystemModel &system, DiagnosticEngine &diagnostics,
                            std::optional<DataType> wanted, llvm::StringRef what);
/// Whether the system has the variables of a condition. If not, it reports why.
bool fitsSystem(const UnboundConstraint &condition, const SystemModel &system, DiagnosticEngine &diagnostics);
/// Runs the passes. The argument may be null, and the result is null after an error.
ir::ExprRef compileCondition(const ir::ExprRef &checked, DiagnosticEngine &diagnostics);

/// Whether the paths to the variables of a leaf begin with this name.
bool isRootOf(const SystemLeaf &leaf, llvm::StringRef name);

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_CONDITIONCHECKER_H
