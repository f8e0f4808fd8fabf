//===- Walk.cpp - Traversing the IR ---------------------------------------===//

#include "tenon/IR/Code/Walk.h"

#include "tenon/IR/Code/Unit.h"

#include "llvm/ADT/SmallPtrSet.h"

using namespace llvm;

namespace tenon::ir {

static ExprList indicesOfName(const NameRef &name) {
  ExprList all;
  for (const Name::Part &part : name ? ArrayRef(name->parts) : ArrayRef<Name::Part>())
    if (part.index)
      all.push_back(part.index);
  return all;
}

ExprList expressionsOf(const Expr &e) {
  ExprList all = indicesOfName(e.name);
  append_range(all, e.operands);
  return all;
}

ExprList expressionsOf(const Stmt &s) {
  ExprList all = indicesOfName(s.name);
  if (s.target)
    all.push_back(s.target);
  append_range(all, s.operands);
  return all;
}

ExprList indicesOf(const Expr &place) {
  ExprList all;
  for (const ExprRef &part : place.op == Op::Tuple ? ArrayRef(place.operands) : ArrayRef(place.operands).take_front())
    append_range(all, indicesOf(*part));
  if (place.op == Op::Element)
    all.push_back(place.operands.back());
  return all;
}

ExprList evaluatedExpressionsOf(const Stmt &s) {
  ExprList all = s.usesQueue() ? indicesOf(*s.value()) : indicesOfName(s.name);
  if (s.target)
    append_range(all, indicesOf(*s.target));
  append_range(all, drop_begin(s.operands, s.usesQueue() ? 1 : 0));
  return all;
}

namespace {

struct NodeWalker {
  void visit(const Expr &e) {
    if (!seen.insert(&e).second || (!visitor.expression && !e.effects.has(Effects::HasCalls)))
      return;
    if (visitor.expression)
      visitor.expression(e);
    for (const ExprRef &part : indicesOfName(e.name))
      visit(*part);
    for (const ExprRef &part : e.operands)
      visit(*part);
    if (e.body || (e.function && visitor.entersCalls))
      visit(e.body ? *e.body : *e.function->body);
  }

  void visit(const Stmt &s) {
    if (!seen.insert(&s).second)
      return;
    if (visitor.statement)
      visitor.statement(s);
    for (const ExprRef &part : expressionsOf(s))
      visit(*part);
    for (const StmtRef &child : s.children)
      visit(*child);
  }

  const Visitor &visitor;
  SmallPtrSet<const void *, 16> seen = {};
};

} // namespace

void walk(const Expr &e, const Visitor &visitor) {
  NodeWalker{visitor}.visit(e);
}

void walk(const Stmt &s, const Visitor &visitor) {
  NodeWalker{visitor}.visit(s);
}

void walk(const Unit &unit, const Visitor &visitor) {
  NodeWalker walker{visitor};
  for (const StmtRef &s : statementsOf(unit))
    walker.visit(*s);
  if (unit.condition)
    walker.visit(*unit.condition);
}

bool mentionsVariable(const Expr &e, function_ref<bool(const Variable &)> isSought) {
  bool found = false;
  walk(e, {.expression = [&](const Expr &part) {
         found = found || (part.op == Op::Variable && isSought(*part.variable));
       }});
  return found;
}

bool contains(const Stmt &s, function_ref<bool(const Stmt &)> isSought) {
  return isSought(s) || any_of(s.children, [&](const StmtRef &child) { return contains(*child, isSought); });
}

std::vector<StmtRef> statementsOf(const Unit &unit) {
  std::vector<StmtRef> all{unit.body};
  for (const State &state : unit.states)
    for (const State::Transition &transition : state.transitions)
      all.push_back(transition.action);
  append_range(all, unit.operations);
  all.insert(all.end(), {unit.restartStep, unit.startStep, unit.finishStep});
  llvm::erase(all, nullptr);
  return all;
}

} // namespace tenon::ir
