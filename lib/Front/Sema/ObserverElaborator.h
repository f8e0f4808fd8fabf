//===- ObserverElaborator.h - Properties and observers with data ----------===//

#ifndef TENON_LIB_FRONT_SEMA_OBSERVERELABORATOR_H
#define TENON_LIB_FRONT_SEMA_OBSERVERELABORATOR_H

#include "AutomatonElaborator.h"
#include "ConditionChecker.h"

namespace tenon {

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
  bool communicate(LabelId, const ast::Action &, RawAction &) override { return false; }
  bool isData(const ast::Expr &e) override {
    return hasNonFspOperator(e) ||
           (llvm::isa<ast::NameExpr>(e) && analyzer.namesSharedVariable(llvm::cast<ast::NameExpr>(e).name));
  }

  const ast::ProcessDefinition &definition;
  std::shared_ptr<UnboundObserver> result = std::make_shared<UnboundObserver>();
};

} // namespace tenon

#endif // TENON_LIB_FRONT_SEMA_OBSERVERELABORATOR_H
