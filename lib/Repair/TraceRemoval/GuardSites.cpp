//===- GuardSites.cpp - The steps in the source that can get a guard ------===//

#include "GuardSites.h"

#include "tenon/Front/Sema/Effects.h"
#include "tenon/Front/Syntax/Walk.h"
#include "tenon/Lower/Processes/StateNames.h"
#include "tenon/Repair/Edits/ModelEdits.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

std::vector<SourceEdit> insertionsAround(StringRef part, std::string front, std::string back, StringRef file) {
  auto offset = static_cast<size_t>(part.data() - file.data());
  return {{offset, 0, std::move(front)}, {offset + part.size(), 0, std::move(back)}};
}

bool hasAtLeastAndPrecedence(const ast::Expr &e) {
  if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e))
    return binary->op != ast::BinaryOperator::Or;
  return !isa<ast::ConditionalExpr, ast::QuantifierExpr>(e);
}

std::vector<SourceEdit> GuardSite::editsAddingGuard(const std::string &condition, bool isDisjunction,
                                                    StringRef file) const {
  if (form == Form::Receive)
    return insertionsAround(guardedText, "atomic { ", " assume(" + condition + "); }", file);
  return editsAddingWhen(condition, isDisjunction, file);
}

std::vector<SourceEdit> GuardSite::editsAddingWhen(const std::string &condition, bool isDisjunction,
                                                   StringRef file) const {
  if (guard) {
    const ast::Expr &old = withoutParentheses(*guard);
    std::string more = isDisjunction ? " && (" + condition + ")" : " && " + condition;
    return insertionsAround(spellingOf(old.range), hasAtLeastAndPrecedence(old) ? "" : "(",
                            hasAtLeastAndPrecedence(old) ? more : ")" + more, file);
  }
  std::string when = "when (" + condition + ") ";
  if (form == Form::LaterAction)
    return insertionsAround(guardedText, "(" + when, ")", file);
  return insertionsAround(guardedText, when, "", file);
}

std::vector<SourceEdit> GuardSite::editsMakingAtomic(StringRef file) const {
  return insertionsAround(guardedText, "atomic { ", " }", file);
}

std::string GuardSite::name() const {
  StringRef shown = operation ? operation->name.name : code.rtrim(';');
  return "`" + shortSourceText({SMLoc::getFromPointer(shown.begin()), SMLoc::getFromPointer(shown.end())}) + "`";
}

static bool hasCallWithin(const ast::Statement &statement) {
  bool isFound = false;
  ast::walk(&statement, [&](ast::Node node) {
    const auto *simple = node.as<ast::SimpleStatement>();
    isFound |= node.is<ast::CallExpr>() || (simple && simple->kind == ast::SimpleStatement::Kind::Call);
    return !isFound && !node.is<ast::AtomicStatement>();
  });
  return isFound;
}

static std::optional<GuardSite> siteOfStatement(const ast::Statement &statement) {
  using Form = GuardSite::Form;
  StringRef text = spellingOf(statement.range);
  GuardSite site{Form::Statement, nullptr, text, text};
  const ast::Statement *step = &statement;
  if (const auto *when = dyn_cast<ast::WhenStatement>(step); when && when->guardsSimpleStatement()) {
    site.guard = when->condition;
    step = when->step;
  }
  if (const auto *function = dyn_cast<ast::FunctionStatement>(step);
      function && function->isOperation && function->body)
    return GuardSite{Form::Operation, nullptr, text, spellingOf(function->body->range), function->guard, function};
  if (const auto *section = dyn_cast<ast::SynchronizedStatement>(step); section)
    return GuardSite{Form::Lock, nullptr, spellingOf(section->head), text};
  if (const auto *simple = dyn_cast<ast::StepStatement>(step)) {
    site.isCall = simple->step.kind == ast::SimpleStatement::Kind::Call;
    if (simple->step.kind == ast::SimpleStatement::Kind::Read)
      site.form = Form::Receive;
  }
  // A guarded statement is one step, unless it calls a function.
  site.isOneStep = isa<ast::AtomicStatement>(step) || (site.guard && !hasCallWithin(*step));
  const auto *claim = dyn_cast<ast::ClaimStatement>(step);
  if (claim ? !claim->isAssert : site.guard || isa<ast::AtomicStatement, ast::StepStatement>(step))
    return site;
  return std::nullopt;
}

static void addSitesOfChoice(const ast::ChoiceBody &choice, std::vector<GuardSite> &sites) {
  // With an `[else]` alternative, the first actions get no guard. A false guard would enable the `[else]`, and so add
  // traces.
  bool hasElse = any_of(choice.alternatives, [](const ast::Alternative *alternative) {
    return alternative->actions.front()->kind == ast::Action::Kind::Else;
  });
  for (const ast::Alternative *alternative : choice.alternatives) {
    StringRef first = spellingOf({alternative->range.Start, alternative->actions.front()->range.End});
    if (!hasElse)
      sites.push_back({GuardSite::Form::FirstAction, nullptr, first, first, alternative->guard});
    for (const ast::Action *action : alternative->actions.drop_front())
      sites.push_back({GuardSite::Form::LaterAction, nullptr, spellingOf(action->range),
                       spellingOf({action->range.Start, alternative->range.End})});
  }
}

static bool bindsIndices(ast::Node node) {
  if (const auto *function = node.as<ast::FunctionStatement>())
    return !function->formals.empty() &&
           none_of(function->formals, [](const ast::Formal &formal) { return formal.isReference; });
  return node.is<ast::ChooseStatement>();
}

static void addSitesOf(ast::Node node, bool hasIndices, std::vector<GuardSite> &sites) {
  if (const auto *choice = node.as<ast::ChoiceBody>())
    addSitesOfChoice(*choice, sites);
  const auto *statement = node.as<ast::Statement>();
  std::optional<GuardSite> site = statement ? siteOfStatement(*statement) : std::nullopt;
  if (site)
    sites.emplace_back(*site).hasIndices = hasIndices;
  if (site ? site->form == GuardSite::Form::Lock : !node.is<ast::Action>())
    ast::forEachChild(node, [&](ast::Node child) { addSitesOf(child, hasIndices || bindsIndices(node), sites); });
}

std::vector<GuardSite> guardSitesOf(const ast::SourceFile &file, StringRef component) {
  std::vector<GuardSite> sites;
  for (const ast::Definition *definition : file.definitions) {
    bool isOwn = isa<ast::ComponentDefinition>(definition) && definition->name.name == component;
    if (definition->given || !(isOwn || isa<ast::FunctionDefinition>(definition)))
      continue;
    size_t earlier = sites.size();
    addSitesOf(definition, /*hasIndices=*/false, sites);
    for (GuardSite &site : drop_begin(sites, earlier))
      site.definition = definition;
  }
  return sites;
}

std::string textPreservingIndexValues(ArrayRef<GuardSite> sites, StringRef file) {
  std::vector<SourceEdit> edits;
  for (const GuardSite &site : sites)
    if (site.hasIndices)
      append_range(edits, insertionsAround(site.guardedText, "weak ", "", file));
  return applyEdits(file, std::move(edits));
}

} // namespace tenon
