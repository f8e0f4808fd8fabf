//===- CheckStepMarks.cpp - The names, fairness and guards of steps -------===//

#include "StatementChecker.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SourceMgr.h"

using namespace llvm;

namespace tenon {

ir::StmtRef StatementChecker::checkStepName(const ast::AtomicStatement &written) {
  if (exprChecker.checkContext.isInOperation) {
    diagnostics.error(written.name->range, "an operation is one step, and has its name already")
        .note("leave `step` and this name out");
    return nullptr;
  }
  std::shared_ptr<ir::Name> name = exprChecker.withCallPrefix(exprChecker.resolveLabelName(*written.name));
  std::vector<ir::ExprRef> arguments;
  std::vector<DataType> types;
  for (const ast::Expr *argument : written.arguments) {
    ir::ExprRef value = exprChecker.check(*argument);
    if (value && !value->effects.isPure())
      value = exprChecker.operatorChecker().reject(
          argument->range, "an argument of a step is only shown, so it cannot change, choose or wait for anything",
          "do that in the statement of the step, or in a `choose` before it");
    if (!value)
      return nullptr;
    arguments.push_back(value);
    types.push_back(value->type);
  }
  if (!name)
    return nullptr;
  name->signature = std::make_shared<const MessageType>(false, std::move(types), std::nullopt);
  return ir::make(ir::Stmt{.kind = Kind::Action, .range = written.name->range, .operands = arguments, .name = name});
}

/// Appends numbers that uniquely identify a place: the source position of its variable, and then its members and
/// indices.
static void appendPlaceIdentifier(const ir::Expr &place, const SourceMgr &sources, std::vector<ir::ExprRef> &numbers) {
  if (place.op != ir::Op::Variable) {
    appendPlaceIdentifier(place.operand(0), sources, numbers);
    return numbers.push_back(place.op == ir::Op::Member ? ir::number(place.field) : place.operands.back());
  }
  SMLoc declaration = place.variable->range.Start;
  unsigned file = sources.FindBufferContainingLoc(declaration);
  numbers.push_back(ir::number(file));
  if (file != 0)
    numbers.push_back(ir::number(declaration.getPointer() - sources.getMemoryBuffer(file)->getBufferStart()));
}

StatementChecker::CheckedStatement StatementChecker::checkFairnessStatement(const ast::FairStatement &written) {
  SMRange word(written.range.Start, SMLoc::getFromPointer(written.range.Start.getPointer() + written.word().size()));
  if (exprChecker.checkContext.isInOperation) {
    diagnostics.error(word, "an operation runs when it is called, so it has no fairness of its own")
        .note("write `" + written.word() + "` in front of the call");
    return {};
  }
  ir::Stmt duty{written.isStrong ? Kind::StrongFairness : Kind::WeakFairness, word};
  for (const DataSymbol &symbol : exprChecker.symbolsInScope) {
    bool isParameter = currentFunction && symbol.kind == DataSymbol::Kind::Variable &&
                       any_of(currentFunction->formals, [&](const ast::Formal &formal) {
                         return formal.name.range.Start == symbol.name.range.Start;
                       });
    if (symbol.variable && (isParameter || symbol.kind == DataSymbol::Kind::ChooseIndex))
      duty.operands.push_back(symbol.value ? symbol.value : ir::variableExpr(symbol.variable));
    else if (symbol.kind == DataSymbol::Kind::Reference && symbol.value && rootVariableOf(*symbol.value))
      appendPlaceIdentifier(*symbol.value, diagnostics.sourceManager(), duty.operands);
  }
  CheckedStatement body = checkInNewScope(*written.body);
  if (body.statement)
    body.statement = withHeadInFirstStep(written.range, ir::make(std::move(duty)), body.statement,
                                         exprChecker.checkContext.isWithinStep);
  return body;
}

bool callsFunctionWithSteps(const ir::Stmt &simple) {
  if (simple.isAtomic())
    return false;
  // A call that is a whole statement runs the function's body as separate steps, even if the function only computes.
  const ir::Function *called = simple.kind == ir::Stmt::Kind::Evaluate ? simple.value()->function.get() : nullptr;
  bool isFound = called && !called->isPartOfStatement;
  walk(simple, {.expression = [&](const ir::Expr &e) { isFound |= e.function && e.function->hasOwnSteps(); }});
  return isFound;
}

/// Whether an expression changes a shared variable or a component's own variable, or synchronizes. ir::Effects is too
/// coarse to tell, because it treats every function with a reference parameter as having effects.
static bool changesState(const ir::Expr &whole) {
  bool isFound = false;
  auto visit = [&](const ir::Stmt &s) {
    const ir::Variable *changed = s.target ? rootVariableOf(*s.target) : nullptr;
    isFound |= s.name || s.isSynchronization() || s.usesQueue() || s.isFairnessMark() ||
               s.kind == ir::Stmt::Kind::Spawn ||
               (changed && (changed->storage == ir::Storage::Shared || changed->storage == ir::Storage::Own));
  };
  walk(whole, {visit, [&](const ir::Expr &e) { isFound |= e.name != nullptr; }, /*entersCalls=*/true});
  return isFound;
}

/// Returns a call in a guard whose function changes the state and may take several steps, or null. Library functions
/// that return a value take only one step.
static const ir::Expr *findMultiStepCallInGuard(const ir::Expr &guard) {
  const ir::Expr *found = nullptr;
  auto visit = [&](const ir::Expr &e) {
    if (found || !e.function || !e.function->hasOwnSteps() || e.function->isLibrary)
      return;
    ArrayRef<ir::StmtRef> body = e.function->body->children;
    if ((body.size() != 1 || !body.front()->isAtomic()) && changesState(e))
      found = &e;
  };
  walk(guard, {.expression = visit});
  return found;
}

ir::StmtRef guardedStatement(SMRange range, const ir::ExprRef &guard, const ir::StmtRef &body, bool isOneStep,
                             DiagnosticEngine &diagnostics) {
  if (const ir::Expr *call = findMultiStepCallInGuard(*guard)) {
    diagnostics
        .error(call->range,
               "a guard is one step, but '" + call->function->name + "' changes the state in steps of its own")
        .note("wait with `assume(…);` to keep these steps, or merge them with `atomic { when (…) … }`");
    return nullptr;
  }
  if (isOneStep)
    return ir::atomic(range, {assume(guard), body});
  if (!changesState(*guard))
    return withHeadInFirstStep(range, assume(guard), body, /*isWithinStep=*/false);
  diagnostics.error(guard->range, "a `when` before several steps cannot change anything, or call an operation")
      .note("write it in front of each branch of a `select`, or as a step of its own: `when (…) ;`")
      .note("`when (…) atomic { … }` makes one step of several");
  return nullptr;
}

StatementChecker::CheckedStatement StatementChecker::checkWhen(const ast::WhenStatement &written) {
  const ast::Statement &inner = *written.step;
  if (isa<ast::IdleStatement, ast::DeclareStatement>(inner)) {
    bool isIdle = isa<ast::IdleStatement>(inner);
    diagnostics
        .error({written.range.Start, inner.range.Start},
               Twine("'when' cannot stand before ") + (isIdle ? "`idle`" : "a declaration"))
        .note(isIdle ? "`idle` comes first: `idle when (…) …`" : "declare the variable before it");
    return {};
  }
  ExprChecker::ScopeGuard region(exprChecker);
  bool isWithinStep = std::exchange(exprChecker.checkContext.isWithinStep, true);
  ir::ExprRef guard = exprChecker.checkAsCondition(*written.condition, "the condition of 'when'");
  // Check the guarded statement as if it were outside a step, to learn whether its calls take steps. If they take none,
  // the resulting code is also valid as a part of the guard's step.
  exprChecker.checkContext.isWithinStep = isWithinStep || isa<ast::JumpStatement>(inner);
  exprChecker.checkContext.defersFailuresToRunTime |= alwaysEvaluatesTo(false, guard);
  CheckedStatement body = checkStatement(inner);
  if (!guard || !body.statement)
    return {nullptr, body.canFallThrough};
  if (isWithinStep)
    return {ir::atomic(written.range, {assume(guard), body.statement}), body.canFallThrough};
  bool isOneStep = body.statement->isAtomic() || (!isa<ast::WhenStatement>(inner) && written.guardsSimpleStatement() &&
                                                  !callsFunctionWithSteps(*body.statement));
  return {guardedStatement(written.range, guard, body.statement, isOneStep, diagnostics), body.canFallThrough};
}

} // namespace tenon
