//===- MacroText.cpp - Macros that C would read differently ---------------===//

#include "MacroText.h"

#include "tenon/Front/Syntax/OperatorOrder.h"
#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

/// How tightly the outermost operator of an expression binds, if it has one between its operands.
static std::optional<unsigned> tightnessOf(const ast::Expr &e) {
  // These follow the order of ast::BinaryOperator.
  constexpr unsigned Levels[] = {1, 2, 3, 4, 5, 6, 6, 7, 7, 7, 7, 8, 8, 9, 9, 10, 10, 10, PowerPrecedence, 7};
  static_assert(std::size(Levels) == static_cast<size_t>(ast::BinaryOperator::In) + 1);
  if (const auto *both = dyn_cast<ast::BinaryExpr>(&e))
    return Levels[static_cast<size_t>(both->op)];
  return isa<ast::ConditionalExpr>(e) ? std::optional(0U) : std::nullopt;
}

/// Whether `a op (text)` is `a op text`, where the operators of both bind equally.
static bool associatesWith(ast::BinaryOperator op, const ast::BinaryExpr &text) {
  if (op != ast::BinaryOperator::Multiply)
    return op <= ast::BinaryOperator::BitAnd || op == ast::BinaryOperator::Add;
  return text.op == op &&
         (tightnessOf(*text.lhs) != tightnessOf(text) || associatesWith(op, *cast<ast::BinaryExpr>(text.lhs)));
}

/// Whether `user` gets another value if `text` stands for its `operand` without parentheses.
static bool regroups(const ast::Expr &user, const ast::Expr &operand, const ast::Expr &text) {
  std::optional<unsigned> inner = tightnessOf(text);
  if (!inner)
    return false;
  const auto *own = dyn_cast<ast::BinaryExpr>(&text);
  if (const auto *unary = dyn_cast<ast::UnaryExpr>(&user)) {
    bool isProduct = own && own->op >= ast::BinaryOperator::Multiply;
    bool isWritten = unary->range.Start != operand.range.Start; // The `!` that `==>` stands for is not.
    return isWritten && unary->op != ast::UnaryOperator::Plus && (unary->op != ast::UnaryOperator::Minus || !isProduct);
  }
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&user))
    return &operand == choice->condition && !own;
  const auto *both = dyn_cast<ast::BinaryExpr>(&user);
  return both && !both->premise &&
         (inner < tightnessOf(user) ||
          (inner == tightnessOf(user) && &operand == both->rhs && !associatesWith(both->op, *own)));
}

namespace {

class MacroUses {
public:
  explicit MacroUses(DiagnosticEngine &diagnostics) : diagnostics(diagnostics) {}

  void run(ArrayRef<const ast::Definition *> definitions) {
    for (const ast::Definition *definition : definitions)
      collect(*definition);
    if (directives.empty())
      return;
    for (const ast::Definition *definition : definitions)
      ast::walk(definition, [&](ast::Node node) {
        if (const auto *e = node.as<ast::Expr>())
          visit(*e, isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition));
        return true;
      });
  }

private:
  void collect(const ast::Definition &definition) {
    const auto *constant = dyn_cast<ast::ConstDefinition>(&definition);
    const auto *macro = dyn_cast<ast::MacroDefinition>(&definition);
    if ((constant && constant->isDirective) || (macro && macro->isDirective))
      directives[definition.name.name] = &definition;
    if (const auto *variables = dyn_cast<ast::SharedDefinition>(&definition))
      for (const ast::Declarator &item : variables->declaration.items)
        shared.insert(item.name.name);
  }

  /// The `#define` that an expression names or calls, or null.
  const ast::Definition *directiveOf(const ast::Expr &e) const {
    if (const auto *call = dyn_cast<ast::CallExpr>(&e))
      return dyn_cast_or_null<ast::MacroDefinition>(directives.lookup(call->callee.name));
    const auto *name = dyn_cast<ast::NameExpr>(&e);
    return name ? dyn_cast_or_null<ast::ConstDefinition>(directives.lookup(name->name)) : nullptr;
  }

  static bool isFormal(const ast::Expr &e, const ast::Identifier &formal) {
    return isa<ast::NameExpr>(e) && cast<ast::NameExpr>(e).name == formal.name;
  }

  /// The expression whose operator is outermost once C has replaced the macros.
  const ast::Expr &replaced(const ast::Expr &e) const {
    const ast::Definition *directive = directiveOf(e);
    const auto *macro = dyn_cast_or_null<ast::MacroDefinition>(directive);
    if (!macro)
      return directive ? replaced(*cast<ast::ConstDefinition>(directive)->value) : e;
    for (auto [formal, argument] : zip(macro->formals, cast<ast::CallExpr>(e).arguments))
      if (isFormal(*macro->value, formal))
        return replaced(*argument);
    return replaced(*macro->value);
  }

  /// Whether the body of a macro, or of one that it passes the parameter on to, regroups this text for it.
  bool regroupsArgument(const ast::MacroDefinition &macro, const ast::Identifier &formal, const ast::Expr &text) const {
    return ast::anyPart(*macro.value, [&](const ast::Expr &user) {
      if (const auto *inner = dyn_cast_or_null<ast::MacroDefinition>(directiveOf(user)))
        return any_of(zip(inner->formals, cast<ast::CallExpr>(user).arguments), [&](const auto &passed) {
          return isFormal(*std::get<1>(passed), formal) && regroupsArgument(*inner, std::get<0>(passed), text);
        });
      return any_of(ast::subexpressionsOf(user), [&](const ast::Expr *operand) {
        return isFormal(*operand, formal) && regroups(user, *operand, text);
      });
    });
  }

  /// Whether it reads a shared variable, changes a variable, or chooses.
  bool dependsOnWhen(const ast::Expr &argument) const {
    return ast::anyPart(argument, [&](const ast::Expr &part) {
      if (const auto *call = dyn_cast<ast::CallExpr>(&part))
        return call->type || (call->label && call->label->form != ast::CallForm::Plain);
      if (const auto *path = dyn_cast<ast::PathExpr>(&part))
        return shared.contains(path->root.name);
      return isa<ast::NameExpr>(part) && shared.contains(cast<ast::NameExpr>(part).name);
    });
  }

  static bool isUsedAgain(const ast::MacroDefinition &macro, const ast::Identifier &formal) {
    unsigned uses = 0;
    return ast::anyPart(*macro.value, [&](const ast::Expr &part) { return isFormal(part, formal) && ++uses > 1; });
  }

  void visit(const ast::Expr &e, bool takesSteps) {
    for (const ast::Expr *operand : ast::subexpressionsOf(e))
      if (const ast::Definition *directive = directiveOf(*operand);
          directive && regroups(e, *operand, replaced(*operand)))
        remark(*directive, *operand, "puts its text in place, where the operators around it take it apart",
               "put the text in parentheses, so that both read it alike");
    const auto *macro = dyn_cast_or_null<ast::MacroDefinition>(directiveOf(e));
    if (!macro)
      return;
    for (auto [formal, argument] : zip(macro->formals, cast<ast::CallExpr>(e).arguments))
      if (regroupsArgument(*macro, formal, replaced(*argument)))
        remark(*macro, *argument, "puts the text of this argument in place, where operators take it apart",
               "write `(" + formal.name + ")` in the text, so that both read it alike");
      else if (takesSteps && isUsedAgain(*macro, formal) && dependsOnWhen(*argument))
        remark(*macro, *argument, "evaluates this argument each time that the text names it",
               "here it is evaluated once; write the text out to get the steps of C");
  }

  void remark(const ast::Definition &directive, const ast::Expr &use, StringRef difference, const Twine &advice) {
    if (remarked.insert(&directive).second)
      diagnostics
          .remark(Warning::MacroText, use.range,
                  "'" + directive.name.name + "' is a " +
                      (isa<ast::MacroDefinition>(directive) ? "function" : "constant") + " here, but C " + difference)
          .note(directive.name.range, advice);
  }

  DiagnosticEngine &diagnostics;
  StringMap<const ast::Definition *> directives;
  StringSet<> shared;
  DenseSet<const ast::Definition *> remarked;
};

} // namespace

void remarkOnMacroText(Lowering &lowering) {
  MacroUses(lowering.theDiagnostics()).run(lowering.theModel().source.definitions);
}

} // namespace tenon
