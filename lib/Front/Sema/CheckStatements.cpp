//===- CheckStatements.cpp - Blocks, functions and control ----------------===//

#include "ParametricAnalysis.h"
#include "StatementChecker.h"

#include "tenon/Front/Syntax/Polling.h"
#include "tenon/IR/Code/Walk.h"

#include "tenon/IR/Passes/Builtins.h"

using namespace llvm;

namespace tenon {

using ir::ExprRef;
using ir::StmtRef;

/// Returns a compound statement, or null if any child has an error.
static StmtRef compoundUnlessError(ir::Stmt::Kind kind, SMRange range, std::vector<StmtRef> children) {
  return is_contained(children, nullptr) ? nullptr : ir::compoundStmt(kind, range, std::move(children));
}

static StmtRef statementWithCondition(ir::Stmt::Kind kind, SMRange range, const ExprRef &condition) {
  return condition ? simpleStmt(kind, range, nullptr, condition) : nullptr;
}

ir::FunctionRef StatementChecker::checkFunction(const ast::FunctionStatement &written,
                                                std::vector<ir::VariableRef> parameters, ArrayRef<ExprRef> places) {
  ir::Function head{written.name.name, written.range, std::move(parameters)};
  if (written.result.kind != ast::TypeName::Kind::Void) {
    head.resultType = analyzer.resolveType(written.result, exprChecker);
    if (!head.resultType)
      return nullptr;
  }
  std::vector<DataSymbol> formals;
  for (const ast::Formal &formal : written.formals) {
    if (exprChecker.isReference(formal)) {
      formals.push_back(exprChecker.referenceParameterSymbol(
          formal, places.empty() ? nullptr : std::exchange(places, places.drop_front()).front()));
      head.effects = ir::ReferenceCallEffects;
    } else {
      std::optional<DataType> type = analyzer.resolveType(formal.type, exprChecker);
      formals.push_back({formal.name, type ? unit.localVariable(formal.name, *type) : nullptr});
    }
    formals.back().isConst = formal.isConst;
  }
  bool isGood = true;
  for (const DataSymbol &formal : formals) {
    isGood &= exprChecker.declare(formal);
    if (formal.variable && formal.kind != DataSymbol::Kind::Reference)
      head.parameters.push_back(formal.variable);
  }
  ir::FunctionRef whole = checkFunctionBody(written, std::move(head));
  return isGood ? whole : nullptr;
}

ir::FunctionRef StatementChecker::checkFunctionBody(const ast::FunctionStatement &written, ir::Function head) {
  currentFunction = &written;
  resultType = head.resultType;
  CheckedStatement flow = checkSequence(written.body->items, written.body->range);
  if (!flow.statement)
    return nullptr;
  head.body = flow.statement;
  head.isLibrary = analyzer.isInLibrary(written.range);
  head.mayReturn =
      flow.canFallThrough || contains(*head.body, [](const ir::Stmt &s) { return s.kind == Kind::Return; });
  if (resultType && flow.canFallThrough) {
    // The end of the function may still be unreachable, depending on the values of a `choose` or on constant
    // arguments in a condition. In these cases, a missing `return` fails only at run time.
    bool mayReturn =
        contains(*head.body, [&](const ir::Stmt &s) { return s.kind == (unit.ports() ? Kind::Choose : Kind::Return); });
    if (!mayReturn || (!unit.ports() && head.parameters.empty())) {
      diagnostics.error(written.name.range, "'" + written.name.name + "' can reach its end without a `return`");
      return nullptr;
    }
    ExprRef missing = ir::failingExpr(*resultType, "a function ends without a `return`");
    head.body =
        ir::block(written.body->range, {head.body, simpleStmt(Kind::Return, written.name.range, nullptr, missing)});
  }
  return ir::make(std::move(head));
}

void StatementChecker::warnUnreachable(SMRange range, StringRef why) {
  if (!exprChecker.checkContext.mayDependOnChosenValue && unit.ports())
    diagnostics.warning(Warning::UnreachableCode, range, "this statement cannot be reached" + why);
}

StatementChecker::CheckedStatement StatementChecker::checkSequence(ArrayRef<const ast::Statement *> items,
                                                                   SMRange range,
                                                                   DeclarationHandler declareOwnVariable) {
  std::vector<StmtRef> children;
  bool completes = true, hasWarned = false;
  for (const ast::Statement *item : items) {
    if (declareOwnVariable && isa<ast::FunctionStatement>(item))
      continue;
    if (!completes && !isa<ast::EmptyStatement>(item) && !std::exchange(hasWarned, true))
      warnUnreachable(item->range, "");
    CheckedStatement flow = checkStatement(*item, declareOwnVariable);
    completes &= flow.canFallThrough;
    children.push_back(flow.statement);
  }
  return {compoundUnlessError(Kind::Block, range, std::move(children)), completes};
}

StatementChecker::CheckedStatement StatementChecker::checkInNewScope(const ast::Statement &written) {
  ExprChecker::ScopeGuard region(exprChecker);
  return checkStatement(written);
}

/// Whether a statement of this kind performs an action, waits or chooses, so that a condition or a constant cannot run
/// it. False for assignments and calls, whose operands are checked separately.
static bool isOnlyValidInThread(const ast::Statement &statement) {
  if (const auto *claim = dyn_cast<ast::ClaimStatement>(&statement))
    return !claim->isAssert;
  if (const auto *jump = dyn_cast<ast::JumpStatement>(&statement))
    return jump->word == ast::JumpStatement::Word::Accept;
  if (const auto *atomic = dyn_cast<ast::AtomicStatement>(&statement))
    return atomic->name != nullptr;
  return isa<ast::SelectStatement, ast::ChooseStatement, ast::FairStatement, ast::WhenStatement, ast::IdleStatement,
             ast::UnfairStatement, ast::SynchronizedStatement>(statement);
}

/// Whether control can continue after a statement. False only for a call of a function that never returns.
static bool mayContinueAfter(const StmtRef &s) {
  return !s || s->operands.empty() || !s->value()->function || s->value()->function->mayReturn;
}

StatementChecker::CheckedStatement StatementChecker::checkStatement(const ast::Statement &written,
                                                                    DeclarationHandler declareOwnVariable) {
  using Syntax = ast::Statement::Kind;
  if (!unit.ports() && isOnlyValidInThread(written)) {
    unit.refuseSideEffect(written.range);
    return {};
  }
  switch (written.kind()) {
  case Syntax::Block: {
    ExprChecker::ScopeGuard region(exprChecker);
    return checkSequence(cast<ast::BlockStatement>(written).items, written.range);
  }
  case Syntax::Function:
    diagnostics.error(cast<ast::FunctionStatement>(written).name.range,
                      "a function has to be defined directly in the component, not within a block");
    return {};
  case Syntax::Declare: {
    const ast::Declaration &declaration = cast<ast::DeclareStatement>(written).declaration;
    return {declareOwnVariable ? declareOwnVariable(declaration) : checkDeclaration(declaration)};
  }
  case Syntax::If:
    return checkIf(cast<ast::IfStatement>(written).branches, cast<ast::IfStatement>(written).otherwise);
  case Syntax::Loop:
    return checkLoop(cast<ast::LoopStatement>(written));
  case Syntax::Select:
    return checkSelect(cast<ast::SelectStatement>(written));
  case Syntax::Switch:
    return checkSwitch(cast<ast::SwitchStatement>(written));
  case Syntax::Jump:
    return checkJump(cast<ast::JumpStatement>(written));
  case Syntax::Return:
    return {checkReturn(cast<ast::ReturnStatement>(written)), false};
  case Syntax::Claim:
    return {checkAssertOrAssume(cast<ast::ClaimStatement>(written))};
  case Syntax::Step: {
    StmtRef checked = checkSimpleStatement(cast<ast::StepStatement>(written).step, written.range);
    return {checked, mayContinueAfter(checked)};
  }
  case Syntax::Synchronized:
    return checkSynchronized(cast<ast::SynchronizedStatement>(written));
  case Syntax::Fair:
    return checkFairnessStatement(cast<ast::FairStatement>(written));
  case Syntax::When:
    return checkWhen(cast<ast::WhenStatement>(written));
  case Syntax::Atomic:
    return checkAtomic(cast<ast::AtomicStatement>(written));
  case Syntax::Idle:
    return withIdleUnfairOrAcceptMark(written, Kind::Idle,
                                      checkStatement(*cast<ast::IdleStatement>(written).marked, declareOwnVariable));
  case Syntax::Unfair:
    return withIdleUnfairOrAcceptMark(written, Kind::Unfair,
                                      checkInNewScope(*cast<ast::UnfairStatement>(written).body));
  case Syntax::Choose:
    return checkChoose(cast<ast::ChooseStatement>(written), cast<ast::ChooseStatement>(written).indices);
  case Syntax::ForEach:
    return checkForEach(cast<ast::ForEachStatement>(written));
  case Syntax::Empty:
    return {ir::block(written.range)};
  }
  llvm_unreachable("all kinds of statement are covered");
}

std::optional<DataType> StatementChecker::declaredType(const ast::Declaration &declaration,
                                                       const ast::Declarator &item) {
  return analyzer.recorder.recordDeclarationType(
      item.name.range,
      analyzer.resolveArrayType(analyzer.resolveType(declaration.type, exprChecker), item.sizes, exprChecker));
}

StmtRef declarationOf(const ir::VariableRef &variable, const ast::Declarator &item, const ExprRef &value) {
  SMRange name = item.name.range;
  ir::Stmt declaration = *simpleStmt(ir::Stmt::Kind::Declare, {name.Start, value ? item.initial->range.End : name.End},
                                     variableExpr(variable, name), value);
  declaration.isConstantInit = variable->storage == ir::Storage::Local && value && value->constant &&
                               variable->type.containsValue(*value->constant);
  return ir::make(std::move(declaration));
}

bool StatementChecker::markConst(DataSymbol &symbol, const ExprRef &value, const ast::Declarator &item) {
  symbol.isConst = true;
  if (!item.initial)
    diagnostics.error(item.name.range, "the constant '" + item.name.name + "' needs a value");
  if (value && value->constant && value->type.isScalar() && symbol.variable->type.containsValue(*value->constant))
    symbol.value = foldIfConstant(value);
  if (value && analyzer.parametric && value->type.isScalar() &&
      ParametricAnalysis::fitsForAllSizes(*value, symbol.variable->type))
    symbol.value = value;
  return item.initial != nullptr;
}

StmtRef StatementChecker::checkDeclaration(const ast::Declaration &declaration) {
  std::vector<StmtRef> all;
  for (const ast::Declarator &item : declaration.items) {
    std::optional<DataType> type = declaredType(declaration, item);
    ExprRef value = type && item.initial ? exprChecker.checkInitializer(*item.initial, *type, item.name.name) : nullptr;
    exprChecker.warnIfOutOfRange(value, type.value_or(DataType()));
    DataSymbol symbol{item.name, type ? unit.localVariable(item.name, *type) : nullptr};
    bool isGood = !declaration.isConst || markConst(symbol, value, item);
    isGood &= exprChecker.declare(symbol) && (value || !item.initial) &&
              (!declaration.isDurable || unit.checkDurableAfterFirstStep(item.name));
    all.push_back(!isGood ? nullptr : symbol.value ? ir::block({}) : declarationOf(symbol.variable, item, value));
  }
  return compoundUnlessError(Kind::Block, declaration.range, std::move(all));
}

StatementChecker::CheckedStatement StatementChecker::checkIf(ArrayRef<ast::IfStatement::Branch> branches,
                                                             const ast::Statement *otherwise) {
  ExprChecker::ScopeGuard region(exprChecker);
  bool &defers = exprChecker.checkContext.defersFailuresToRunTime;
  std::vector<std::pair<ExprRef, CheckedStatement>> checked;
  for (const ast::IfStatement::Branch &branch : branches) {
    ExprRef condition = exprChecker.checkAsCondition(*branch.condition, "the condition of 'if'");
    bool isRuledOut = std::exchange(defers, defers || alwaysEvaluatesTo(false, condition));
    checked.emplace_back(condition, checkInNewScope(*branch.body));
    defers = isRuledOut || alwaysEvaluatesTo(true, condition);
  }
  // Look for variables of a `choose` in the syntax tree, because the IR omits the body of a quantifier over an
  // empty range.
  auto isChosen = [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    const auto *path = dyn_cast<ast::PathExpr>(&part);
    const DataSymbol *symbol = name   ? exprChecker.findSymbol(name->name)
                               : path ? exprChecker.findSymbol(path->root.name)
                                      : nullptr;
    return symbol && symbol->kind == DataSymbol::Kind::ChooseIndex;
  };
  CheckedStatement rest = otherwise ? checkInNewScope(*otherwise) : CheckedStatement{ir::block({})};
  for (size_t i = branches.size(); i-- > 0;) {
    const auto &[condition, body] = checked[i];
    if (!condition)
      return {};
    StmtRef test = ir::make(ir::Stmt{.kind = Kind::Test,
                                     .range = branches[i].head,
                                     .operands = {condition},
                                     .takesStep = exprChecker.checkContext.mayDependOnChosenValue &&
                                                  anySubexpression(*branches[i].condition, isChosen)});
    rest = {compoundUnlessError(Kind::If, branches[i].head, {test, body.statement, rest.statement}),
            (body.canFallThrough && !condition->isConstantBool(false)) ||
                (rest.canFallThrough && !condition->isConstantBool(true))};
  }
  return rest;
}

/// Whether some path through a statement certainly takes no step. False for a `choose` and for a call with
/// arguments, where that depends on values. So an endless loop around one of these is not reported, even if it spins.
static bool canCompleteWithoutStep(const ir::Stmt &s) {
  using Kind = ir::Stmt::Kind;
  switch (s.kind) {
  case Kind::Block:
  case Kind::Idle:
  case Kind::Unfair: {
    auto jump = find_if(s.children, [](const StmtRef &child) { return child->kind == Kind::Continue; });
    return all_of(make_pointee_range(make_range(s.children.begin(), jump)), canCompleteWithoutStep);
  }
  case Kind::Select:
    return any_of(make_pointee_range(s.children), canCompleteWithoutStep);
  case Kind::If:
    return s.child(0).value()->constant && canCompleteWithoutStep(s.child(s.child(0).isConstantTest(true) ? 1 : 2));
  case Kind::While:
    return s.child(0).isConstantTest(false);
  case Kind::Evaluate:
    return s.value()->function && s.value()->operands.empty() && !s.inheritsIdle &&
           canCompleteWithoutStep(*s.value()->function->body);
  default:
    return s.kind == Kind::Accept || s.kind == Kind::Continue || (s.kind == Kind::Declare && s.operands.empty());
  }
}

StatementChecker::CheckedStatement StatementChecker::checkLoop(const ast::LoopStatement &written) {
  using Form = ast::LoopStatement::Form;
  ExprChecker::ScopeGuard region(exprChecker);
  StmtRef start = written.declaration ? checkDeclaration(*written.declaration)
                  : written.initial   ? checkSimpleStatement(*written.initial, written.initial->range)
                                      : ir::block({});
  StringRef what = written.form == Form::For ? "the condition of 'for'" : "the condition of 'while'";
  ExprRef condition =
      written.condition ? exprChecker.checkAsCondition(*written.condition, what) : ir::boolLiteral(true);
  bool testsFirst = written.form != Form::DoWhile, isEndless = condition && condition->isConstantBool(true);
  exprChecker.checkContext.defersFailuresToRunTime |= testsFirst && alwaysEvaluatesTo(false, condition);
  enclosingLoopHasBreak.push_back(false);
  StmtRef body = checkInNewScope(*written.body).statement;
  bool isLeft = enclosingLoopHasBreak.back();
  enclosingLoopHasBreak.pop_back();
  StmtRef next = written.step ? checkSimpleStatement(*written.step, written.step->range) : ir::block({});
  if (testsFirst && condition && condition->isConstantBool(false))
    warnUnreachable(written.body->range, ": the condition never holds");
  if (isEndless && body && !written.step && !exprChecker.checkContext.defersFailuresToRunTime &&
      canCompleteWithoutStep(*body)) {
    diagnostics.error(written.head, "this loop can go round for ever without a step")
        .note("each round needs an action, an assignment or a condition");
    body = nullptr;
  }
  StmtRef whole = compoundUnlessError(testsFirst ? Kind::While : Kind::DoWhile, written.head,
                                      {statementWithCondition(Kind::Test, written.head, condition), body, next});
  return {compoundUnlessError(Kind::Block, written.range, {start, whole}), !isEndless || isLeft};
}

StatementChecker::CheckedStatement StatementChecker::checkSelect(const ast::SelectStatement &written) {
  unit.nonblockingCalls.insert_range(ast::nonblockingCallsOf(written));
  std::vector<StmtRef> children;
  bool completes = false;
  for (ArrayRef<const ast::Statement *> branch : written.branches) {
    ExprChecker::ScopeGuard region(exprChecker);
    CheckedStatement flow = checkSequence(
        branch, branch.empty() ? written.range : SMRange(branch.front()->range.Start, branch.back()->range.End));
    completes |= flow.canFallThrough;
    children.push_back(flow.statement);
  }
  return {compoundUnlessError(Kind::Select, written.range, std::move(children)), completes};
}

StatementChecker::CheckedStatement StatementChecker::withIdleUnfairOrAcceptMark(const ast::Statement &written,
                                                                                Kind kind, CheckedStatement inner) {
  if (exprChecker.checkContext.isWithinStep) {
    StringRef word = kind == Kind::Idle ? "idle" : kind == Kind::Unfair ? "unfair" : "accept";
    diagnostics.error(written.range, "'" + word + "' marks a place between steps, and this is within one")
        .note("write it in front of the step");
    return {nullptr, inner.canFallThrough};
  }
  if (kind == Kind::Accept)
    return {ir::compoundStmt(kind, written.range)};
  if (kind == Kind::Idle && inner.statement && inner.statement->kind == Kind::Evaluate) {
    ir::Stmt call = *inner.statement;
    call.inheritsIdle = true;
    inner.statement = ir::make(std::move(call));
  }
  return {compoundUnlessError(kind, written.range, {inner.statement}), inner.canFallThrough};
}

StatementChecker::CheckedStatement StatementChecker::checkJump(const ast::JumpStatement &written) {
  if (written.word == ast::JumpStatement::Word::Accept)
    return withIdleUnfairOrAcceptMark(written, Kind::Accept, {});
  bool isBreak = written.word == ast::JumpStatement::Word::Break;
  if (enclosingLoopHasBreak.size() == (isBreak ? 0 : enclosingSwitchCount)) {
    diagnostics.error(written.range, Twine(isBreak ? "'break'" : "'continue'") + " stands outside of any loop");
    return {};
  }
  enclosingLoopHasBreak.back() = enclosingLoopHasBreak.back() || isBreak;
  return {ir::compoundStmt(isBreak ? Kind::Break : Kind::Continue, written.range), false};
}

StmtRef StatementChecker::checkReturn(const ast::ReturnStatement &written) {
  std::string name = currentFunction ? "'" + currentFunction->name.name.str() + "'" : "";
  if (!currentFunction && isInAutomaton)
    diagnostics.error(written.range, "'return' stands outside of any function; the automaton form ends by `-> END`");
  else if (!resultType && !written.value)
    return ir::compoundStmt(Kind::Return, written.range);
  else if (!currentFunction)
    diagnostics.error(written.value->range, "a component returns no value");
  else if (!resultType)
    diagnostics.error(written.value->range, name + " is `void` and returns no value")
        .note(currentFunction->name.range, "it is defined here");
  else if (!written.value)
    diagnostics.error(written.range, name + " has to return a value here")
        .note(currentFunction->result.range, "it is defined with this type");
  else if (ExprRef value = exprChecker.checkAs(*written.value, *resultType, "the result of " + name))
    return simpleStmt(Kind::Return, written.range, nullptr, value);
  return nullptr;
}

StmtRef StatementChecker::checkAssertOrAssume(const ast::ClaimStatement &written) {
  return statementWithCondition(written.isAssert ? Kind::Assert : Kind::Assume, written.range,
                                exprChecker.checkAsCondition(*written.condition, written.isAssert
                                                                                     ? "the condition of 'assert'"
                                                                                     : "what 'assume' is given"));
}

StatementChecker::CheckedStatement StatementChecker::checkAtomic(const ast::AtomicStatement &written) {
  ExprChecker::ScopeGuard region(exprChecker);
  exprChecker.checkContext.isWithinStep = true;
  std::vector<StmtRef> parts;
  if (written.name)
    parts.push_back(checkStepName(written));
  CheckedStatement body = checkStatement(*written.body);
  parts.push_back(body.statement);
  return {compoundUnlessError(Kind::Atomic, written.range, std::move(parts)), body.canFallThrough};
}

} // namespace tenon
