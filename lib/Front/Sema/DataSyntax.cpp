//===- DataSyntax.cpp - Recognizing data in the syntax tree ---------------===//

#include "DataSyntax.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

bool isDataOnly(const ast::Expr &e) {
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

  bool isIn(const ast::LocalProcess &local) {
    indices.clear();
    for (const ast::IndexSpec &index : local.indices)
      declare(index);
    return isIn(local.body);
  }

private:
  void declare(const ast::IndexSpec &index) {
    if (index.variable)
      indices.insert(index.variable->name);
  }

  bool isIn(const ast::Expr &e) const {
    return anySubexpression(e, [&](const ast::Expr &part) {
      const auto *name = dyn_cast<ast::NameExpr>(&part);
      return isDataOnly(part) || (name && isShared(name->name) && !indices.contains(name->name));
    });
  }

  bool isIn(const ast::Action &action) {
    if (action.kind != ast::Action::Kind::Label)
      return action.kind == ast::Action::Kind::Else;
    for (const ast::LabelPart &part : action.label->parts)
      declare(part.index);
    const ast::LabelPart &part = action.label->parts.front();
    return action.label->parts.size() == 1 && part.kind == ast::LabelPart::Kind::Index &&
           part.index.kind == ast::IndexSpec::Kind::Expression && !part.index.variable && isIn(*part.index.low);
  }

  bool isIn(const ast::ProcessBody *body) {
    if (const auto *conditional = dyn_cast_or_null<ast::IfBody>(body))
      return isIn(conditional->otherwise) ||
             any_of(conditional->branches, [&](const ast::IfBody::Branch &branch) { return isIn(branch.body); });
    const auto *choice = dyn_cast_or_null<ast::ChoiceBody>(body);
    return choice && any_of(choice->alternatives, [&](const ast::Alternative *alternative) {
             SaveAndRestore outer(indices);
             return (alternative->guard && isIn(*alternative->guard)) ||
                    any_of(alternative->actions, [&](const ast::Action *action) { return isIn(*action); }) ||
                    isIn(alternative->body);
           });
  }

  function_ref<bool(StringRef)> isShared;
  StringSet<> indices; ///< The index variables in scope, which hide shared variables.
};

} // namespace

bool hasData(const ast::ProcessDefinition &process, function_ref<bool(StringRef)> isShared) {
  ConstraintFinder constraints(isShared);
  return any_of(process.locals, [&](const ast::LocalProcess &local) {
    return local.mark != ast::LocalProcess::Mark::None || constraints.isIn(local);
  });
}

} // namespace tenon
