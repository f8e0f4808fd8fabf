//===- MacroText.cpp - Macros that C would read differently ---------------===//

#include "Misreadings.h"

#include "tenon/Front/Sema/BuiltinWords.h"
#include "tenon/Front/Syntax/OperatorOrder.h"
#include "tenon/Front/Syntax/Walk.h"

using namespace llvm;

namespace tenon {

/// Returns the precedence of an expression's outermost operator, if that is an infix operator.
static std::optional<unsigned> precedenceOf(const ast::Expr &e) {
  // One precedence for each ast::BinaryOperator, in the order of that enumeration.
  constexpr unsigned PrecedenceByOperator[] = {1, 2, 3, 4, 5, 6, 6, 7, 7, 7, 7, 8, 8, 9, 9, 10, 10, 10, PowerPrecedence,
                                               7};
  static_assert(std::size(PrecedenceByOperator) == static_cast<size_t>(ast::BinaryOperator::In) + 1);
  if (const auto *both = dyn_cast<ast::BinaryExpr>(&e))
    return PrecedenceByOperator[static_cast<size_t>(both->op)];
  return isa<ast::ConditionalExpr>(e) ? std::optional(0U) : std::nullopt;
}

/// Whether `a op (text)` equals `a op text`, given that both operators have the same precedence.
static bool associatesWith(ast::BinaryOperator op, const ast::BinaryExpr &text) {
  if (op != ast::BinaryOperator::Multiply)
    return op <= ast::BinaryOperator::BitAnd || op == ast::BinaryOperator::Add;
  return text.op == op &&
         (precedenceOf(*text.lhs) != precedenceOf(text) || associatesWith(op, *cast<ast::BinaryExpr>(text.lhs)));
}

/// Whether the operators of the expression `user` group differently if its `operand` is replaced by `text` without
/// parentheses, as in `2 * X` with `a + b` for X.
static bool substitutionChangesGrouping(const ast::Expr &user, const ast::Expr &operand, const ast::Expr &text) {
  std::optional<unsigned> inner = precedenceOf(text);
  if (!inner)
    return false;
  const auto *own = dyn_cast<ast::BinaryExpr>(&text);
  if (const auto *unary = dyn_cast<ast::UnaryExpr>(&user)) {
    bool isProduct = own && own->op >= ast::BinaryOperator::Multiply;
    bool isWritten = unary->range.Start != operand.range.Start; // False for the `!` that is generated for `==>`.
    return isWritten && unary->op != ast::UnaryOperator::Plus && (unary->op != ast::UnaryOperator::Minus || !isProduct);
  }
  if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&user))
    return &operand == choice->condition && !own;
  const auto *both = dyn_cast<ast::BinaryExpr>(&user);
  return both && !both->premise &&
         (inner < precedenceOf(user) ||
          (inner == precedenceOf(user) && &operand == both->rhs && !associatesWith(both->op, *own)));
}

namespace {

class MacroUseChecker {
public:
  explicit MacroUseChecker(DiagnosticEngine &diagnostics) : diagnostics(diagnostics) {}

  void run(ArrayRef<const ast::Definition *> definitions) {
    for (const ast::Definition *definition : definitions)
      indexDefinition(*definition);
    if (defineDirectives.empty())
      return;
    for (const ast::Definition *definition : definitions)
      visitAll(definition, isa<ast::ComponentDefinition, ast::FunctionDefinition>(definition));
  }

private:
  void indexDefinition(const ast::Definition &definition) {
    const auto *constant = dyn_cast<ast::ConstDefinition>(&definition);
    const auto *macro = dyn_cast<ast::MacroDefinition>(&definition);
    if ((constant && constant->isDirective) || (macro && macro->isDirective))
      defineDirectives[definition.name.name] = &definition;
    if (const auto *variables = dyn_cast<ast::SharedDefinition>(&definition))
      for (const ast::Declarator &item : variables->declaration.items)
        sharedVariableNames.insert(item.name.name);
    if (const auto *global = dyn_cast<ast::FunctionDefinition>(&definition))
      functions[definition.name.name] = global->function;
    if (const auto *component = dyn_cast<ast::ComponentDefinition>(&definition))
      for (const ast::Statement *item : component->items)
        if (const auto *function = dyn_cast<ast::FunctionStatement>(item))
          functions[function->name.name] = function;
  }

  /// Returns the `#define` that an expression names or calls, or null.
  const ast::Definition *defineDirectiveUsedBy(const ast::Expr &e) const {
    if (const auto *call = dyn_cast<ast::CallExpr>(&e))
      return dyn_cast_or_null<ast::MacroDefinition>(defineDirectives.lookup(call->callee.name));
    const auto *name = dyn_cast<ast::NameExpr>(&e);
    return name ? dyn_cast_or_null<ast::ConstDefinition>(defineDirectives.lookup(name->name)) : nullptr;
  }

  static bool isFormal(const ast::Expr &e, const ast::Identifier &formal) {
    return isa<ast::NameExpr>(e) && cast<ast::NameExpr>(e).name == formal.name;
  }

  /// Returns the expression whose operator would be outermost after C's macro substitution.
  const ast::Expr &outermostAfterSubstitution(const ast::Expr &e) const {
    const ast::Definition *directive = defineDirectiveUsedBy(e);
    const auto *macro = dyn_cast_or_null<ast::MacroDefinition>(directive);
    if (!macro)
      return directive ? outermostAfterSubstitution(*cast<ast::ConstDefinition>(directive)->value) : e;
    for (auto [formal, argument] : zip(macro->formals, cast<ast::CallExpr>(e).arguments))
      if (isFormal(*macro->value, formal))
        return outermostAfterSubstitution(*argument);
    return outermostAfterSubstitution(*macro->value);
  }

  /// Whether substituting `text` for this parameter without parentheses changes the grouping in the macro's body, or in
  /// a macro that it calls.
  bool argumentChangesGrouping(const ast::MacroDefinition &macro, const ast::Identifier &formal,
                               const ast::Expr &text) const {
    return ast::anySubexpression(*macro.value, [&](const ast::Expr &user) {
      if (const auto *inner = dyn_cast_or_null<ast::MacroDefinition>(defineDirectiveUsedBy(user)))
        return any_of(zip(inner->formals, cast<ast::CallExpr>(user).arguments), [&](const auto &passed) {
          return isFormal(*std::get<1>(passed), formal) && argumentChangesGrouping(*inner, std::get<0>(passed), text);
        });
      return any_of(ast::subexpressionsOf(user), [&](const ast::Expr *operand) {
        return isFormal(*operand, formal) && substitutionChangesGrouping(user, *operand, text);
      });
    });
  }

  bool readsShared(const ast::Expr &e) const {
    if (const auto *path = dyn_cast<ast::PathExpr>(&e))
      return sharedVariableNames.contains(path->root.name);
    return isa<ast::NameExpr>(e) && sharedVariableNames.contains(cast<ast::NameExpr>(e).name);
  }

  /// Whether an expression is a call that may change a variable, wait or choose. A call of the model's own function
  /// counts as one, unless the function only computes a result from unshared variables.
  bool hasEffect(const ast::Expr &e) const {
    const auto *call = dyn_cast<ast::CallExpr>(&e);
    if (!call)
      return false;
    if (call->type || (call->label && call->label->form != ast::CallForm::Plain))
      return true;
    const ast::FunctionStatement *function = functions.lookup(call->callee.name);
    if (!function)
      return findBuiltin(BuiltinWord::Kind::FunctionWithEffect, call->callee.name) != nullptr;
    bool mayAct = function->isOperation;
    ast::walk(function, [&](ast::Node node) {
      const auto *part = node.as<ast::Expr>();
      mayAct |= node.is<ast::SimpleStatement, ast::CallExpr>() || (part && readsShared(*part));
      return !mayAct;
    });
    return mayAct;
  }

  /// The least and greatest number of times that C evaluates a macro's argument. Both saturate at 2.
  struct EvaluationCountRange {
    unsigned minCount = 0, maxCount = 0;
  };

  EvaluationCountRange countEvaluations(const ast::Identifier &formal, const ast::Expr &text) const {
    if (isFormal(text, formal))
      return {1, 1};
    EvaluationCountRange total;
    auto add = [&](const ast::Expr &part, EvaluationCountRange times) {
      EvaluationCountRange each = countEvaluations(formal, part);
      total = {std::min(total.minCount + times.minCount * each.minCount, 2U),
               std::min(total.maxCount + times.maxCount * each.maxCount, 2U)};
    };
    if (const auto *inner = dyn_cast_or_null<ast::MacroDefinition>(defineDirectiveUsedBy(text))) {
      for (auto [passed, argument] : zip(inner->formals, cast<ast::CallExpr>(text).arguments))
        add(*argument, countEvaluations(passed, *inner->value));
      return total;
    }
    const auto *both = dyn_cast<ast::BinaryExpr>(&text);
    bool shortCircuits = isa<ast::ConditionalExpr>(text) || (both && both->op <= ast::BinaryOperator::And);
    for (auto [position, operand] : enumerate(ast::subexpressionsOf(text)))
      add(*operand, {shortCircuits && position > 0 ? 0U : 1U, 1});
    return total;
  }

  /// Whether C's repeated or skipped evaluation of a macro argument (`times`) behaves differently from evaluating it
  /// once. `interleaves` says whether other threads can run between two reads.
  bool reevaluationChangesSteps(const ast::Expr &argument, EvaluationCountRange times, bool interleaves) const {
    return ast::anySubexpression(argument, [&](const ast::Expr &part) {
      return (interleaves && times.maxCount > 1 && readsShared(part)) ||
             ((times.minCount != 1 || times.maxCount != 1) && hasEffect(part));
    });
  }

  void visitAll(ast::Node node, bool interleaves) {
    if (const auto *e = node.as<ast::Expr>())
      visit(*e, interleaves);
    const auto *function = node.as<ast::FunctionStatement>();
    const auto *guarded = node.as<ast::WhenStatement>();
    bool isOneStep = node.is<ast::AtomicStatement, ast::LocalProcess>() || (function && function->isOperation);
    ast::forEachChild(node, [&](ast::Node child) {
      bool isGuard = guarded && child.as<ast::Expr>() == guarded->condition;
      visitAll(child, interleaves && !isOneStep && !isGuard);
    });
  }

  void visit(const ast::Expr &e, bool interleaves) {
    for (const ast::Expr *operand : ast::subexpressionsOf(e))
      if (const ast::Definition *directive = defineDirectiveUsedBy(*operand);
          directive && substitutionChangesGrouping(e, *operand, outermostAfterSubstitution(*operand)))
        reportDifferenceFromC(*directive, *operand,
                              "puts its text in place, where the operators around it take it apart",
                              "put the text in parentheses, so that both read it alike");
    const auto *macro = dyn_cast_or_null<ast::MacroDefinition>(defineDirectiveUsedBy(e));
    if (!macro)
      return;
    for (auto [formal, argument] : zip(macro->formals, cast<ast::CallExpr>(e).arguments))
      if (argumentChangesGrouping(*macro, formal, outermostAfterSubstitution(*argument)))
        reportDifferenceFromC(*macro, *argument,
                              "puts the text of this argument in place, where operators take it apart",
                              "write `(" + formal.name + ")` in the text, so that both read it alike");
      else if (reevaluationChangesSteps(*argument, countEvaluations(formal, *macro->value), interleaves))
        reportDifferenceFromC(
            *macro, *argument, "evaluates this argument as often as the text uses it",
            "write the text out to get the steps of C, or define it with `def` to evaluate each argument once");
  }

  void reportDifferenceFromC(const ast::Definition &directive, const ast::Expr &use, StringRef difference,
                             const Twine &advice) {
    if (!diagnostics.allows(Warning::MacroText, use.range) &&
        !diagnostics.allows(Warning::MacroText, directive.range) && reportedDirectives.insert(&directive).second)
      diagnostics
          .refuse(Warning::MacroText, use.range,
                  "'" + directive.name.name + "' is a " +
                      (isa<ast::MacroDefinition>(directive) ? "function" : "constant") + " here, but C " + difference)
          .note(directive.name.range, advice);
  }

  DiagnosticEngine &diagnostics;
  StringMap<const ast::Definition *> defineDirectives;
  StringMap<const ast::FunctionStatement *> functions;
  StringSet<> sharedVariableNames;
  DenseSet<const ast::Definition *> reportedDirectives;
};

} // namespace

void refuseMacrosThatDifferFromC(ArrayRef<const ast::Definition *> definitions, DiagnosticEngine &diagnostics) {
  MacroUseChecker(diagnostics).run(definitions);
}

} // namespace tenon
