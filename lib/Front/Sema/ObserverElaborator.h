//===- ObserverElaborator.h - Properties and observers with data ----------===//

#ifndef TENON_LIB_FRONT_SEMA_OBSERVERELABORATOR_H
#define TENON_LIB_FRONT_SEMA_OBSERVERELABORATOR_H

#include "AutomatonElaborator.h"
#include "DataTyper.h"

namespace tenon {

/// A constraint before its qualified names are bound to a system, and what its other names stand for.
struct UnboundConstraint {
  const ast::Expr *expression = nullptr;
  std::vector<std::pair<std::string, int32_t>> values;         ///< Of constants, parameters and index variables.
  llvm::StringMap<llvm::StringRef> members;                    ///< As DataNames::member() has them.
  llvm::DenseMap<const ast::IndexSpec *, IndexDomain> domains; ///< As DataNames::domain() has them.
  llvm::DenseMap<const ast::SetSizeExpr *, DataExprRef> sizes; ///< As DataNames::sizeOf() has them.
  std::shared_ptr<const SharedDeclarations> shared;
  llvm::DenseMap<const ast::CallExpr *, const Expression *> macros; ///< The bodies of the `def`s that it calls.
  llvm::StringMap<std::shared_ptr<const UnboundConstraint>> callees;
  /// For a callee, which has no expression: its text, and the types of its result, parameters and variables.
  const ast::FunctionStatement *function = nullptr;
  llvm::DenseMap<const ast::Identifier *, DataType> types;
  std::vector<ast::Identifier> sharedUses; ///< The shared variables that it names, with those of its callees.
};

/// The value of a call in a condition, or null after an error. The names of `typer` are those of `current`, which is
/// the callee while its body is read. `statements` counts the work.
DataExprRef callInCondition(const ast::CallExpr &call, const UnboundConstraint *&current, DataTyper &typer,
                            size_t &statements, DiagnosticEngine &diagnostics);

/// Whether the paths to the variables of a leaf begin with this name.
bool isRootOf(const SystemLeaf &leaf, llvm::StringRef name);

/// Lends out a typer in which the names of the condition stand for the variables of the system.
void withTyperOf(const UnboundConstraint &condition, const SystemModel &system, DiagnosticEngine &diagnostics,
                 llvm::function_ref<void(DataTyper &)> use);

struct UnboundObserver {
  std::vector<RawState> states;
  std::vector<UnboundConstraint> constraints;
  std::vector<LabelId> alphabet; ///< Sorted.
};

class ObserverElaborator final : public AutomatonElaborator {
public:
  ObserverElaborator(Analyzer &analyzer, const ast::ProcessDefinition &definition)
      : AutomatonElaborator(analyzer, definition.name), definition(definition) {}

  std::shared_ptr<const UnboundObserver> run();

private:
  bool isConstraint(const ast::Expr &e) override;
  size_t constraint(const ast::Expr &e) override;
  bool checkLabel(LabelId label, const ast::LabelElement &) override {
    result->alphabet.push_back(label);
    return true;
  }
  // Refused by the parser.
  bool communicate(LabelId, const ast::Action &, DataAction &) override { return false; }
  bool assign(const ast::Action &, DataAction &) override { return false; }
  bool isData(const ast::Expr &e) override {
    return isDataOnly(e) || (llvm::isa<ast::NameExpr>(e) && analyzer.isShared(llvm::cast<ast::NameExpr>(e).name));
  }

  const ast::ProcessDefinition &definition;
  std::shared_ptr<UnboundObserver> result = std::make_shared<UnboundObserver>();
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_OBSERVERELABORATOR_H
