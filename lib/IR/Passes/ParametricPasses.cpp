//===- ParametricPasses.cpp - The order of the passes for a symbolic N ----===//

#include "ParametricPassList.h"

#include "tenon/IR/Code/Verifier.h"
#include "tenon/Support/ExpensiveChecks.h"

using namespace llvm;

namespace tenon::ir {

DataType ParametricContext::raiseMinSizeFor(DataType range, int64_t count) {
  minSize = std::max({minSize, count - sizeOffsetOf(range), -range.parametricOffset().value_or(0)});
  return range;
}

std::vector<VariableRef> variablesChangedBy(const Stmt &s) {
  std::vector<VariableRef> all;
  auto add = [&](ExprRef place) {
    while (place->op == Op::Element || place->op == Op::Member)
      place = ExprRef(place->operands.front());
    if (place->variable && !is_contained(all, place->variable))
      all.push_back(place->variable);
  };
  auto note = [&](const Stmt &part) {
    if (part.target && !(part.kind == Kind::Declare && part.operands.empty()))
      add(part.target);
    if (part.usesQueue())
      add(part.value());
  };
  walk(s, {.statement = note, .entersCalls = true});
  return all;
}

bool containsInCallees(const Stmt &s, function_ref<bool(const Stmt &)> isSought) {
  bool found = false;
  walk(s, {.statement = [&](const Stmt &part) { found = found || isSought(part); }, .entersCalls = true});
  return found;
}

std::vector<StmtRef> flattenBlocks(const StmtRef &s) {
  if (s->kind != Kind::Block)
    return {s};
  std::vector<StmtRef> all;
  for (const StmtRef &child : s->children)
    append_range(all, flattenBlocks(child));
  return all;
}

ExprRef buildCallOf(Function function, std::vector<ExprRef> arguments) {
  Expr call{Op::Call, function.resultType.value_or(DataType()), std::move(arguments), function.range};
  call.function = make(std::move(function));
  return make(std::move(call));
}

VariableRef newHiddenLocal(StringRef name, DataType type, SMRange range) {
  std::shared_ptr<Variable> helper = newVariable(name, type, Storage::Local, range);
  helper->initial = literalNearestZero(type)->constant;
  helper->isAssigned = helper->isLoopCursor = true;
  return helper;
}

ExprRef CallRewriter::rewriteExpr(const ExprRef &e) {
  ExprRef result = rewriteParts(e);
  if (e->op != Op::Call)
    return result;
  FunctionRef &known = rewrittenFunctions[{e->function, isWithinStep}];
  if (!known) {
    Function copy = *e->function;
    copy.body = rewriteStmt(copy.body);
    known = e->function;
    if (copy.body != e->function->body)
      known = make(std::move(copy));
  }
  if (known == e->function)
    return result;
  Expr call = *result;
  call.function = known;
  return make(std::move(call));
}

/// Returns true if anything in a unit may depend on N or on the thread's position.
static bool variesWithSymbols(const Unit &unit, const ParametricUnit &own) {
  bool mayDependOnSymbols = !own.possibleConstants.empty();
  auto note = [&](const Stmt &s) {
    mayDependOnSymbols = mayDependOnSymbols || s.kind == Kind::Spawn ||
                         any_of(make_pointee_range(ArrayRef<ExprRef>(expressionsOf(s))), dependsOnSymbols);
  };
  Unit code = unit;
  code.startStep = code.finishStep = nullptr;
  walk(code, {.statement = note, .entersCalls = true});
  return mayDependOnSymbols;
}

bool runParametricPasses(Unit &unit, const PassContext &context, ParametricContext &open, ParametricUnit &own) {
  own.mayDependOnSymbols = variesWithSymbols(unit, own);
  erase_if(unit.sharedVariables, std::mem_fn(&Variable::isCond)); // Drop the condition variables. The `layout` pass
                                                                  // adds back those whose indices are checked.
  for (const Pass &pass : allPasses()) {
    if (pass.stage == Stage::Threads) {
      checkParametricUses(unit, open, own);
      collectIndexRanges(unit, own);
      lowerParametricThreads(unit, open, own);
      lowerParametricSteps(unit, open);
    } else if (pass.stage == Stage::Inline) {
      lowerParametricReads(unit, open);
    } else if (pass.stage == Stage::Labels) {
      if (context.labels)
        lowerParametricNames(unit, *context.labels, open, own);
      checkParametricContainers(unit, open);
    }
    if (context.diagnostics.hasErrors() || !pass.run(unit, context))
      return false;
    unit.stage = pass.stage;
    assert(!hasExpensiveChecks() || isValid(unit));
  }
  return true;
}

} // namespace tenon::ir
