//===- ForcedValues.cpp - Statements that only force a value --------------===//

#include "ForcedValues.h"

using namespace llvm;

namespace tenon {

std::optional<ItemAssignment> assignmentOf(const CodeItem &item, const CodeItems &version) {
  if (const auto *declare = dyn_cast_or_null<ast::DeclareStatement>(item.statement)) {
    ArrayRef<ast::Declarator> variables = declare->declaration.items;
    if (variables.size() != 1 || !variables.front().initial)
      return std::nullopt;
    const ast::Expr *value = variables.front().initial;
    return ItemAssignment{variables.front().name.name, version.variablesIn(value->range), value};
  }
  StringRef variable = nameStoredBy(item, version);
  if (variable.empty())
    return std::nullopt;
  const ast::SimpleStatement &step = cast<ast::StepStatement>(item.statement)->step;
  if (step.kind == ast::SimpleStatement::Kind::Assign && !step.op)
    return ItemAssignment{variable, version.variablesIn(step.value->range), step.value};
  return ItemAssignment{variable, version.variablesIn(item.range)};
}

static bool readsOnly(const StringSet<> &reads, StringRef variable) {
  return reads.size() == 1 && reads.contains(variable);
}

static bool choosesValue(const CodeItem &store) {
  bool found = false;
  ast::walk(store.statement, [&](ast::Node node) {
    const auto *call = node.as<ast::CallExpr>();
    found |= node.is<ast::ConditionalExpr>() ||
             (call && call->label && is_contained({"min", "max"}, call->label->parts.back().name));
    return !found;
  });
  return found;
}

/// Whether an item is all that stands under a new test of one variable.
static bool standsUnderNewTestOf(StringRef variable, const CodeItem &now, const CodeAlignment &versions) {
  const CodeItem *test = now.parent;
  return test && test->condition && !versions.counterpartOf(*test) &&
         readsOnly(versions.after.variablesIn(test->range), variable) &&
         none_of(versions.after.all, [&](const CodeItem &other) { return &other != &now && other.wayIn(*test); });
}

static bool isAssertedWith(const ItemAssignment &copy, const CodeItems &version) {
  return any_of(version.all, [&](const CodeItem &check) {
    if (check.kind != CodeItem::Kind::Assertion)
      return false;
    StringSet<> asserted = version.variablesIn(check.range);
    return asserted.contains(copy.variable) &&
           all_of(copy.reads.keys(), [&](StringRef name) { return asserted.contains(name); });
  });
}

bool forcesValue(const CodeItem &now, const CodeAlignment &versions, const GhostCode &ghosts) {
  std::optional<ItemAssignment> given = versions.sameAs(now) ? std::nullopt : assignmentOf(now, versions.after);
  if (!given || !ghosts.trustsRecords)
    return false;
  bool isJudged = ghosts.isJudged(given->variable), isConstant = given->reads.empty() && !now.hasCall();
  const CodeItem *old = versions.counterpartOf(now);
  std::optional<ItemAssignment> was = old ? assignmentOf(*old, versions.before) : std::nullopt;
  if (!was || was->variable != given->variable)
    return isJudged && isConstant && standsUnderNewTestOf(given->variable, now, versions);
  if (isConstant)
    return !was->reads.empty() || old->hasCall();
  if (choosesValue(now) && !choosesValue(*old))
    return isJudged && readsOnly(given->reads, given->variable);
  return isa_and_nonnull<ast::NameExpr>(given->value) && isAssertedWith(*given, versions.after);
}

} // namespace tenon
