//===- ProgramQuestion.cpp - What a patch may not change ------------------===//

#include "ProgramQuestion.h"

using namespace llvm;

namespace tenon::seq::sync {

bool isAssertion(const Node &node) {
  // The handling of a lock's error comes and goes with the lock.
  for (const Node *outer = &node; outer; outer = outer->parent)
    if (outer->operation.role)
      return false;
  if (node.fails || node.asserts)
    return true;
  return node.form == Form::Expression && node.effects & Asserts && !(node.effects & WritesMemory) &&
         !(node.roles & (Creates | NeedsOthers));
}

bool passesOver(const Node &jump, const Node &node) {
  if (jump.form != Form::Break && jump.form != Form::Continue)
    return jump.isJump() || jump.exits;
  const Node *left = jump.parent;
  while (left && !left->isLoop() && (left->form != Form::Switch || jump.form == Form::Continue))
    left = left->parent;
  return left && encloses(left->text, node.text);
}

std::vector<Guard> guardsOf(const Node &node) {
  std::vector<Guard> guards;
  for (const Node *test : bodyAround(node).all()) {
    bool isIf = test->form == Form::If;
    if (!test->precedes(node) || !test->syntax->expr || (!isIf && !test->isLoop() && test->form != Form::Switch))
      continue;
    for (auto [position, branch] : enumerate(test->children)) {
      bool value = !isIf || position == 0;
      auto skips = [&](const Node *jump) { return passesOver(*jump, node); };
      if (encloses(branch->text, node.text) && test->form != Form::DoWhile)
        guards.push_back({test, value});
      else if (isIf && !encloses(test->text, node.text) && any_of(branch->all(), skips))
        guards.push_back({test, !value});
    }
  }
  return guards;
}

/// What has to be true, so that `while (c)` and `if (!(c)) break;` are alike. The constants of a loop are its bounds,
/// which are compared as terms.
static std::pair<std::string, bool> demandOf(Guard guard, Detail detail) {
  const ast::CExpr *condition = guard.test->syntax->expr;
  for (; condition->kind == ExprForm::Unary && condition->unaryOp == ast::UnaryOperator::Not; guard.value ^= true)
    condition = condition->operands.front();
  return {keyOf(*condition, detail), guard.value};
}

std::vector<Guard> newGuardsOf(const Node &now, const ProgramVersions &versions) {
  std::vector<Guard> guards = guardsOf(now), earlier = guardsOf(*versions.twinOf(now));
  erase_if(guards, [&](Guard guard) {
    const ast::CExpr &condition = *guard.test->syntax->expr;
    if (condition.kind == ExprForm::Integer && (condition.value != 0) == guard.value)
      return true;
    // The handling of a lock's error is never entered.
    if (guard.test->operation.role)
      return true;
    Detail detail = guard.test->isLoop() ? Detail::Shape : Detail::Exact;
    return any_of(earlier, [&](Guard other) { return demandOf(other, detail) == demandOf(guard, detail); });
  });
  return guards;
}

static std::function<void(Rewriter &)> undoingOf(Guard guard, const ProgramVersions &versions) {
  StringRef condition = guard.test->condition();
  const Node *old = versions.counterpartOf(*guard.test);
  std::string text;
  if (old && old->syntax->expr && old->condition() != condition)
    text = old->condition();
  else if (guard.test->form == Form::If)
    text = "(" + condition.str() + (guard.value ? ") || 1" : ") && 0");
  else
    return {};
  return [=](Rewriter &rewriter) { rewriter.replaceText(condition, text); };
}

ChangeOfQuestion changeOf(Guard guard, ChangeOfQuestion::Effect effect, const std::string &consequence,
                          const ProgramVersions &versions) {
  return {effect, consequence + " by the test " + quote(guard.test->condition()), undoingOf(guard, versions),
          guard.test};
}

std::function<void(Rewriter &)> restoringOf(const Node &old, const std::string &code, const ProgramVersions &versions) {
  const Node *body = versions.otherBodyOf(old);
  if (!body)
    return {};
  // A neighbor in the same block keeps the statement in its loop or branch.
  for (const Node *at = old.previous; at; at = at->previous)
    if (const Node *twin = versions.twinOf(*at); twin && !at->operation.role)
      return [=](Rewriter &rewriter) { rewriter.after(*twin, code); };
  const Node *outer = old.parent->form == Form::Block ? old.parent->parent : old.parent;
  if (const Node *twin = outer ? versions.counterpartOf(*outer) : nullptr; twin && twin->children.size() == 1)
    body = twin->children.front();
  else if (const Node *next = versions.successorOf(old); outer && next)
    return [=](Rewriter &rewriter) { rewriter.before(*next, code); };
  if (body->form != Form::Block)
    return [=](Rewriter &rewriter) { rewriter.before(*body, code); };
  return [=](Rewriter &rewriter) { rewriter.replaceText(body->text.substr(1, 0), code + "\n"); };
}

ChangesOfQuestion changesOfQuestion(const ProgramVersions &versions) {
  ChangesOfQuestion changes;
  for (auto *find : {findChangedTerms, findChangedGhosts, findChangedScenario})
    find(versions, changes);
  // The first sentence about a condition stays, with the strictest effect that any has.
  ChangesOfQuestion distinct;
  for (ChangeOfQuestion &change : changes) {
    auto same = std::ranges::find(distinct, change.test, &ChangeOfQuestion::test);
    if (change.test && same != distinct.end())
      same->effect = std::min(same->effect, change.effect);
    else
      distinct.push_back(std::move(change));
  }
  return distinct;
}

} // namespace tenon::seq::sync
