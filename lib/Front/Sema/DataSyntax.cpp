//===- DataSyntax.cpp - Recognizing data in the syntax tree ---------------===//

#include "DataSyntax.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

bool hasNonFspOperator(const ast::Expr &e) {
  if (const auto *name = dyn_cast<ast::NameExpr>(&e))
    return name->name == "true" || name->name == "false";
  if (const auto *unary = dyn_cast<ast::UnaryExpr>(&e))
    return unary->op == ast::UnaryOperator::Complement || unary->op == ast::UnaryOperator::Size;
  if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e))
    return binary->op == ast::BinaryOperator::Power || binary->op == ast::BinaryOperator::In;
  if (const auto *call = dyn_cast<ast::CallExpr>(&e))
    return !llvm::isUpper(call->callee.name.front()); // An upper-case callee is a `def`, which plain FSP has.
  return isa<ast::PathExpr, ast::PartExpr, ast::DecimalExpr, ast::ConditionalExpr, ast::ListExpr, ast::QuantifierExpr,
             ast::ContainerExpr>(e);
}

bool refuseDataIn(const ast::Expr &e, function_ref<bool(const ast::Expr &)> isData, StringRef what, StringRef note,
                  DiagnosticEngine &diagnostics) {
  return anySubexpression(e, [&](const ast::Expr &part) {
    if (!isData(part))
      return false;
    diagnostics.error(part.range, what + " cannot depend on data: it is decided when the model is compiled").note(note);
    return true;
  });
}

namespace {

class ConstraintFinder {
public:
  explicit ConstraintFinder(function_ref<bool(StringRef)> isShared) : isShared(isShared) {}

  bool hasConstraint(const ast::LocalProcess &local) {
    indexVariablesInScope.clear();
    for (const ast::IndexSpec &index : local.indices)
      declareIndexVariable(index);
    return hasConstraint(local.body);
  }

private:
  void declareIndexVariable(const ast::IndexSpec &index) {
    if (index.variable)
      indexVariablesInScope.insert(index.variable->name);
  }

  bool hasConstraint(const ast::Expr &e) const {
    return anySubexpression(e, [&](const ast::Expr &part) {
      const auto *name = dyn_cast<ast::NameExpr>(&part);
      return hasNonFspOperator(part) || (name && isShared(name->name) && !indexVariablesInScope.contains(name->name));
    });
  }

  bool hasConstraint(const ast::Action &action) {
    if (action.kind != ast::Action::Kind::Label)
      return action.kind == ast::Action::Kind::Else;
    for (const ast::LabelPart &part : action.label->parts)
      declareIndexVariable(part.index);
    const ast::LabelPart &part = action.label->parts.front();
    return action.label->parts.size() == 1 && part.kind == ast::LabelPart::Kind::Index &&
           part.index.kind == ast::IndexSpec::Kind::Expression && !part.index.variable &&
           hasConstraint(*part.index.low);
  }

  bool hasConstraint(const ast::ProcessBody *body) {
    if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body))
      return hasConstraint(conditional->otherwise) ||
             any_of(conditional->branches,
                    [&](const ast::IfBody::Branch &branch) { return hasConstraint(branch.body); });
    const auto *choice = dyn_cast_or_null<ast::ChoiceBody>(body);
    return choice && any_of(choice->alternatives, [&](const ast::Alternative *alternative) {
             SaveAndRestore outer(indexVariablesInScope);
             return (alternative->guard && hasConstraint(*alternative->guard)) ||
                    any_of(alternative->actions, [&](const ast::Action *action) { return hasConstraint(*action); }) ||
                    hasConstraint(alternative->body);
           });
  }

  function_ref<bool(StringRef)> isShared;
  StringSet<> indexVariablesInScope; ///< The index variables in scope, which hide shared variables.
};

} // namespace

bool usesNonFspFeatures(const ast::ProcessDefinition &process, function_ref<bool(StringRef)> isShared) {
  ConstraintFinder constraints(isShared);
  return any_of(process.locals, [&](const ast::LocalProcess &local) {
    return local.mark != ast::LocalProcess::Mark::None || constraints.hasConstraint(local);
  });
}

} // namespace tenon
