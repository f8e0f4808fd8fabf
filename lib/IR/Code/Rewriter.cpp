//===- Rewriter.cpp - Rewriting the IR ------------------------------------===//

#include "tenon/IR/Code/Rewriter.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Unit.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

ExprRef mapIndices(const ExprRef &place, function_ref<ExprRef(const ExprRef &, DataType)> map) {
  if (place->op != Op::Element && place->op != Op::Member)
    return place;
  std::vector<ExprRef> operands{mapIndices(place->operands.front(), map)};
  if (place->op == Op::Element)
    operands.push_back(map(place->operands.back(), operands.front()->type));
  return withOperands(place, std::move(operands));
}

NameRef mapIndices(const NameRef &name, ExprMapper map) {
  if (!name || none_of(name->parts, [](const Name::Part &part) { return part.index != nullptr; }))
    return name;
  auto copy = std::make_shared<Name>(*name);
  for (Name::Part &part : copy->parts)
    if (part.index)
      part.index = map(part.index);
  return copy;
}

NameRef Rewriter::rewriteName(const NameRef &written) {
  return mapIndices(written, [&](const ExprRef &index) { return rewriteExpr(index); });
}

ExprRef Rewriter::rewriteParts(const ExprRef &e) {
  // Copy the node only if a part changes, since copying is costly and most nodes are unchanged.
  NameRef ownName = rewriteName(e->name);
  SmallVector<ExprRef, 4> operands;
  for (const ExprRef &operand : e->operands)
    operands.push_back(rewriteExpr(operand));
  StmtRef body;
  if (e->body) {
    SaveAndRestore within(isWithinStep,
                          isWithinStep || e->op == Op::Do || e->function->form() == Function::Form::WithinOneStep);
    body = rewriteStmt(e->body);
  }
  if (ownName == e->name && equal(operands, e->operands) && body == e->body)
    return e;
  Expr copy = *e;
  copy.name = std::move(ownName);
  llvm::move(operands, copy.operands.begin());
  copy.body = std::move(body);
  return make(std::move(copy));
}

StmtRef Rewriter::rewriteParts(const StmtRef &s) {
  Stmt copy = *s;
  copy.name = rewriteName(s->name);
  if (s->target)
    copy.target = rewriteExpr(s->target);
  // The domain of a `choose` is evaluated within its first step.
  SaveAndRestore within(isWithinStep, isWithinStep || s->kind == Stmt::Kind::Choose);
  for (ExprRef &operand : copy.operands)
    operand = rewriteExpr(operand);
  isWithinStep = within.get() || s->isAtomic();
  for (StmtRef &child : copy.children)
    child = rewriteStmt(child);
  bool isSame =
      copy.name == s->name && copy.target == s->target && copy.operands == s->operands && copy.children == s->children;
  return isSame ? s : make(std::move(copy));
}

void Rewriter::run(Unit &unit) {
  auto replace = [&](StmtRef &s) { s = s ? rewriteStmt(s) : nullptr; };
  replace(unit.body);
  for (State &state : unit.states)
    for (State::Transition &transition : state.transitions)
      replace(transition.action);
  for_each(unit.operations, replace);
  for (StmtRef *step : {&unit.restartStep, &unit.startStep, &unit.finishStep})
    replace(*step);
  SaveAndRestore within(isWithinStep, true);
  if (unit.condition)
    unit.condition = rewriteExpr(unit.condition);
}

bool isConstantArgument(const Variable &parameter, const Expr &argument) {
  return argument.constant && !parameter.isAssigned && parameter.type.isScalar() &&
         parameter.type.containsValue(*argument.constant);
}

namespace {

class Substitution final : public Rewriter {
public:
  explicit Substitution(const Bindings &values) : values(values) {}

  ExprRef rewriteExpr(const ExprRef &e) override {
    if (e->op == Op::Variable) {
      ExprRef value = values.lookup(e->variable.get());
      return !value ? e : e->range.isValid() ? withSourceRange(value, e->range) : value;
    }
    if (e->op == Op::Constant)
      return e;
    if (auto known = resultCache.find(e.get()); known != resultCache.end())
      return known->second;
    ExprRef result = substituteUncached(e);
    resultCache[e.get()] = result;
    return result;
  }

private:
  ExprRef substituteUncached(const ExprRef &e) {
    if (ExprRef first = e->foldsShortCircuit ? rewriteExpr(e->operands.front()) : nullptr; first && first->constant) {
      if (e->op == Op::Conditional)
        return rewriteExpr(e->operands[first->isConstantBool(true) ? 1 : 2]);
      if (first->isConstantBool(e->op == Op::Or))
        return withSourceRange(foldIfConstant(first), e->range);
    }
    // Respect shadowing: an inlined call such as `f(f(x))` binds the same variable twice.
    if (e->variable && values.contains(e->variable.get())) {
      Bindings others = values;
      others.erase(e->variable.get());
      return withOperands(e, {rewriteExpr(e->operands[0]), substitute(e->operands[1], others)});
    }
    ExprRef result = rewriteParts(e);
    if (e->op != Op::InlinedCall)
      return result;
    Bindings constants;
    for (auto [parameter, old, argument] : zip(e->function->parameters, e->operands, result->operands))
      if (!old->constant && isConstantArgument(*parameter, *argument))
        constants[parameter.get()] = foldIfConstant(argument);
    Expr call = *result;
    call.body = substitute(call.body, constants);
    return make(std::move(call));
  }

  const Bindings &values;
  DenseMap<const Expr *, ExprRef> resultCache;
};

} // namespace

ExprRef substitute(const ExprRef &e, const Bindings &values) {
  return values.empty() ? e : Substitution(values).rewriteExpr(e);
}

StmtRef substitute(const StmtRef &s, const Bindings &values) {
  return values.empty() ? s : Substitution(values).rewriteStmt(s);
}

void substitute(Unit &unit, const Bindings &values) {
  if (values.empty())
    return;
  Unit old = unit; // Keeps the old nodes alive, since the substitution caches them by address.
  Substitution(values).run(unit);
}

} // namespace tenon::ir
