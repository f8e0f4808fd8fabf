//===- DecisivePart.cpp - Why a condition fails ---------------------------===//

#include "tenon/Front/Sema/DecisivePart.h"

#include "DataValues.h"
#include "ObserverElaborator.h"

#include "llvm/Support/SaveAndRestore.h"
#include "llvm/Support/SourceMgr.h"

using namespace llvm;

namespace tenon {

namespace {

/// Each function that narrows a part down returns nothing if no smaller part says as much.
class PartFinder {
public:
  using Part = std::optional<DecisivePart>;

  PartFinder(const UnboundConstraint &condition, const SystemModel &system, ConditionJudge judge)
      : names(&condition), system(system), judge(judge) {}

  Part find(const ast::Expr &e) {
    Part all = whole(e);
    Part less = all ? narrow(e, *all) : std::nullopt;
    return less ? less : all;
  }

  bool holds(const ast::Expr &e) {
    Part all = whole(e);
    return all && all->value == true;
  }

private:
  /// The limits of a typer are meant for one reading of a condition, so each reading gets its own.
  void withTyper(function_ref<void(DataTyper &)> use) {
    withTyperOf(*names, system, unheard, [&](DataTyper &typer) {
      typer.quantified = bound;
      typer.defersFailures = true;
      use(typer);
    });
  }

  Part whole(const ast::Expr &e);
  Part narrow(const ast::Expr &e, const DecisivePart &all);
  Part narrowJunction(const ast::BinaryExpr &e, const DecisivePart &all);
  Part narrowQuantifier(const ast::QuantifierExpr &e, ArrayRef<ast::IndexSpec> indices);
  Part narrowCall(const ast::CallExpr &call, const DecisivePart &all);

  const UnboundConstraint *names;
  const SystemModel &system;
  ConditionJudge judge;
  SourceMgr noSources;
  DiagnosticEngine unheard{noSources};
  std::vector<std::pair<StringRef, IndexValue>> bound;
};

} // namespace

static void prependIndex(DecisivePart &part, StringRef name, const IndexValue &value) {
  std::string text = value.label.str();
  if (text.empty()) {
    std::vector<Rational> scalars;
    for (const DataExprRef &scalar : scalarsOf(value.constant)) {
      if (!scalar->isConstant())
        return;
      scalars.push_back(scalar->constant);
    }
    ArrayRef<Rational> rest = scalars;
    text = takeText(value.constant->type, rest);
  }
  if (text = name.str() + " = " + text; !is_contained(part.indices, text))
    part.indices.insert(part.indices.begin(), text);
}

PartFinder::Part PartFinder::whole(const ast::Expr &e) {
  if (const auto *enclosed = dyn_cast<ast::ParenExpr>(&e))
    return whole(*enclosed->inner);
  DataExprRef typed;
  withTyper([&](DataTyper &typer) { typed = typer.condition(e, "a condition"); });
  return typed ? Part({e.range, judge(typed), typed}) : std::nullopt;
}

PartFinder::Part PartFinder::narrow(const ast::Expr &e, const DecisivePart &all) {
  if (const auto *enclosed = dyn_cast<ast::ParenExpr>(&e))
    return narrow(*enclosed->inner, all);
  if (const auto *negation = dyn_cast<ast::UnaryExpr>(&e)) {
    Part inner = whole(*negation->operand);
    return inner ? narrow(*negation->operand, *inner) : std::nullopt;
  }
  if (const auto *junction = dyn_cast<ast::BinaryExpr>(&e);
      junction && (junction->op == ast::BinaryOperator::And || junction->op == ast::BinaryOperator::Or))
    return narrowJunction(*junction, all);
  if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e); quantifier && all.value != quantifier->isUniversal())
    return narrowQuantifier(*quantifier, quantifier->indices);
  if (const auto *call = dyn_cast<ast::CallExpr>(&e))
    return narrowCall(*call, all);
  const auto *choice = dyn_cast<ast::ConditionalExpr>(&e);
  Part test = choice ? whole(*choice->condition) : std::nullopt;
  Part part = test && test->value ? find(*test->value ? *choice->whenTrue : *choice->whenFalse) : std::nullopt;
  if (part)
    part->context = all.context;
  return part;
}

PartFinder::Part PartFinder::narrowJunction(const ast::BinaryExpr &e, const DecisivePart &all) {
  bool goesOnIf = e.op == ast::BinaryOperator::And;
  Part left = whole(*e.lhs);
  if (!left)
    return std::nullopt;
  if (all.value != goesOnIf)
    return left->value == goesOnIf ? find(*e.rhs) : narrow(*e.lhs, *left).value_or(*left);
  // Both sides were needed. If only one of them has more to tell, the other is its premise.
  Part right = whole(*e.rhs);
  Part first = narrow(*e.lhs, *left), second = right ? narrow(*e.rhs, *right) : std::nullopt;
  if (first && first->indices.empty() && (!second || !second->indices.empty()))
    first.reset();
  if (first.has_value() == second.has_value())
    return std::nullopt;
  Part part = first ? first : second;
  part->context = all.context;
  return part;
}

PartFinder::Part PartFinder::narrowQuantifier(const ast::QuantifierExpr &e, ArrayRef<ast::IndexSpec> indices) {
  if (indices.empty()) {
    Part instance = whole(*e.operand);
    if (!instance || instance->value == e.isUniversal())
      return std::nullopt;
    return narrow(*e.operand, *instance).value_or(*instance);
  }
  std::optional<IndexDomain> domain;
  withTyper([&](DataTyper &typer) { domain = typer.domainOf(indices.front()); });
  if (!domain)
    return std::nullopt;
  for (DynamicAPInt value = domain->low; value <= domain->high; ++value)
    domain->listed.push_back({DataTyper::constantInt(value, {})});
  StringRef name = indices.front().variable->name;
  for (const IndexValue &value : domain->listed) {
    if (value.isMember && judge(value.isMember) != true)
      continue;
    bound.emplace_back(name, value);
    Part part = narrowQuantifier(e, indices.drop_front());
    bound.pop_back();
    if (part) {
      prependIndex(*part, name, value);
      return part;
    }
  }
  return std::nullopt;
}

PartFinder::Part PartFinder::narrowCall(const ast::CallExpr &call, const DecisivePart &all) {
  const UnboundConstraint *callee = names->callees.lookup(call.callee.name).get();
  if (!callee || !all.value || callee->function->body->items.empty())
    return std::nullopt;
  const auto *returned = dyn_cast<ast::ReturnStatement>(callee->function->body->items.front());
  if (!returned || !returned->value)
    return std::nullopt;
  std::vector<std::pair<StringRef, IndexValue>> parameters;
  withTyper([&](DataTyper &typer) {
    for (auto [argument, formal] : zip(call.arguments, callee->function->formals))
      if (DataExprRef value = typer.typeAs(*argument, callee->types.at(&formal.name), "a parameter"))
        parameters.push_back({formal.name.name, {value}});
  });
  SaveAndRestore ownNames(names, callee);
  SaveAndRestore ownValues(bound, parameters);
  Part part = narrow(*returned->value, all);
  if (part)
    for (const auto &[name, value] : reverse(parameters))
      prependIndex(*part, name, value);
  return part;
}

std::optional<DecisivePart> decisivePartOf(const ObserverModel &observer, SMLoc where, const SystemModel &system,
                                           ConditionJudge judge) {
  // The instances of an indexed fluent share their place, and one that holds is meant.
  for (const auto &condition : observer.conditions) {
    if (condition->expression->range.Start != where)
      continue;
    PartFinder finder(*condition, system, judge);
    if (observer.isInvariant || finder.holds(*condition->expression))
      return finder.find(*condition->expression);
  }
  return std::nullopt;
}

} // namespace tenon
