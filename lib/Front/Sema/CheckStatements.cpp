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
static StmtRef ifAllChecked(ir::Stmt::Kind kind, SMRange range, std::vector<StmtRef> children) {
  return is_contained(children, nullptr) ? nullptr : ir::compound(kind, range, std::move(children));
}

static StmtRef onCondition(ir::Stmt::Kind kind, SMRange range, const ExprRef &condition) {
  return condition ? simple(kind, range, nullptr, condition) : nullptr;
}

ir::FunctionRef StatementChecker::function(const ast::FunctionStatement &written,
                                           std::vector<ir::VariableRef> parameters, ArrayRef<ExprRef> places) {
  ir::Function head{written.name.name, written.range, std::move(parameters)};
  if (written.result.kind != ast::TypeName::Kind::Void) {
    head.result = analyzer.resolveType(written.result, values);
    if (!head.result)
      return nullptr;
  }
  std::vector<DataSymbol> formals;
  for (const ast::Formal &formal : written.formals) {
    if (values.isReference(formal)) {
      formals.push_back(
          values.referenceFor(formal, places.empty() ? nullptr : std::exchange(places, places.drop_front()).front()));
      head.effects = ir::ReferenceCallEffects;
    } else {
      std::optional<DataType> type = analyzer.resolveType(formal.type, values);
      formals.push_back({formal.name, type ? unit.localVariable(formal.name, *type) : nullptr});
    }
    formals.back().isConst = formal.isConst;
  }
  bool isGood = true;
  for (const DataSymbol &formal : formals) {
    isGood &= values.declare(formal);
    if (formal.variable && formal.kind != DataSymbol::Kind::Reference)
      head.parameters.push_back(formal.variable);
  }
  ir::FunctionRef whole = body(written, std::move(head));
  return isGood ? whole : nullptr;
}

ir::FunctionRef StatementChecker::body(const ast::FunctionStatement &written, ir::Function head) {
  owner = &written;
  result = head.result;
  Flow flow = sequence(written.body->items, written.body->range);
  if (!flow.statement)
    return nullptr;
  head.body = flow.statement;
  head.isLibrary = analyzer.isInLibrary(written.range);
  head.mayReturn = flow.completes || contains(*head.body, [](const ir::Stmt &s) { return s.kind == Kind::Return; });
  if (result && flow.completes) {
    // The end of the function may still be unreachable, depending on the values of a `choose` or on constant arguments in a condition. In these cases, a missing `return` fails only at run time.
    bool mayReturn =
        contains(*head.body, [&](const ir::Stmt &s) { return s.kind == (unit.ports() ? Kind::Choose : Kind::Return); });
    if (!mayReturn || (!unit.ports() && head.parameters.empty())) {
      diagnostics.error(written.name.range, "'" + written.name.name + "' can reach its end without a `return`");
      return nullptr;
    }
    ExprRef missing = ir::failure(*result, "a function ends without a `return`");
    head.body = ir::block(written.body->range, {head.body, simple(Kind::Return, written.name.range, nullptr, missing)});
  }
  return ir::make(std::move(head));
}

void StatementChecker::warnUnreachable(SMRange range, StringRef why) {
  if (!values.checkContext.isInChoose && unit.ports())
    diagnostics.warning(Warning::UnreachableCode, range, "this statement cannot be reached" + why);
}

StatementChecker::Flow StatementChecker::sequence(ArrayRef<const ast::Statement *> items, SMRange range,
                                                  Declarer declareOwnVariable) {
  std::vector<StmtRef> children;
  bool completes = true, hasWarned = false;
  for (const ast::Statement *item : items) {
    if (declareOwnVariable && isa<ast::FunctionStatement>(item))
      continue;
    if (!completes && !isa<ast::EmptyStatement>(item) && !std::exchange(hasWarned, true))
      warnUnreachable(item->range, "");
    Flow flow = statement(*item, declareOwnVariable);
    completes &= flow.completes;
    children.push_back(flow.statement);
  }
  return {ifAllChecked(Kind::Block, range, std::move(children)), completes};
}

StatementChecker::Flow StatementChecker::nested(const ast::Statement &written) {
  ExprChecker::ScopeGuard region(values);
  return statement(written);
}

/// Whether a statement of this kind performs an action, waits or chooses, so that a condition or a constant cannot run it. False for assignments and calls, whose operands are checked separately.
static bool needsThread(const ast::Statement &statement) {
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
static bool comesBack(const StmtRef &s) {
  return !s || s->operands.empty() || !s->value()->function || s->value()->function->mayReturn;
}

StatementChecker::Flow StatementChecker::statement(const ast::Statement &written, Declarer declareOwnVariable) {
  using Syntax = ast::Statement::Kind;
  if (!unit.ports() && needsThread(written)) {
    unit.refuseEffect(written.range);
    return {};
  }
  switch (written.kind()) {
  case Syntax::Block: {
    ExprChecker::ScopeGuard region(values);
    return sequence(cast<ast::BlockStatement>(written).items, written.range);
  }
  case Syntax::Function:
    diagnostics.error(cast<ast::FunctionStatement>(written).name.range,
                      "a function has to be defined directly in the component, not within a block");
    return {};
  case Syntax::Declare: {
    const ast::Declaration &declaration = cast<ast::DeclareStatement>(written).declaration;
    return {declareOwnVariable ? declareOwnVariable(declaration) : declare(declaration)};
  }
  case Syntax::If:
    return conditional(cast<ast::IfStatement>(written).branches, cast<ast::IfStatement>(written).otherwise);
  case Syntax::Loop:
    return loop(cast<ast::LoopStatement>(written));
  case Syntax::Select:
    return select(cast<ast::SelectStatement>(written));
  case Syntax::Switch:
    return checkSwitch(cast<ast::SwitchStatement>(written));
  case Syntax::Jump:
    return jump(cast<ast::JumpStatement>(written));
  case Syntax::Return:
    return {checkReturn(cast<ast::ReturnStatement>(written)), false};
  case Syntax::Claim:
    return {claim(cast<ast::ClaimStatement>(written))};
  case Syntax::Step: {
    StmtRef checked = step(cast<ast::StepStatement>(written).step, written.range);
    return {checked, comesBack(checked)};
  }
  case Syntax::Synchronized:
    return checkSynchronized(cast<ast::SynchronizedStatement>(written));
  case Syntax::Fair:
    return fair(cast<ast::FairStatement>(written));
  case Syntax::When:
    return checkWhen(cast<ast::WhenStatement>(written));
  case Syntax::Atomic:
    return checkAtomic(cast<ast::AtomicStatement>(written));
  case Syntax::Idle:
    return marked(written, Kind::Idle, statement(*cast<ast::IdleStatement>(written).marked, declareOwnVariable));
  case Syntax::Unfair:
    return marked(written, Kind::Unfair, nested(*cast<ast::UnfairStatement>(written).body));
  case Syntax::Choose:
    return choose(cast<ast::ChooseStatement>(written), cast<ast::ChooseStatement>(written).indices);
  case Syntax::ForEach:
    return forEach(cast<ast::ForEachStatement>(written));
  case Syntax::Empty:
    return {ir::block(written.range)};
  }
  llvm_unreachable("all kinds of statement are covered");
}

std::optional<DataType> StatementChecker::declaredType(const ast::Declaration &declaration,
                                                       const ast::Declarator &item) {
  return analyzer.recorder.declaration(
      item.name.range, analyzer.arrayOf(analyzer.resolveType(declaration.type, values), item.sizes, values));
}

StmtRef declarationOf(const ir::VariableRef &variable, const ast::Declarator &item, const ExprRef &value) {
  SMRange name = item.name.range;
  ir::Stmt declaration = *simple(ir::Stmt::Kind::Declare, {name.Start, value ? item.initial->range.End : name.End},
                                 use(variable, name), value);
  declaration.isConstantInit =
      variable->storage == ir::Storage::Local && value && value->constant && variable->type.holds(*value->constant);
  return ir::make(std::move(declaration));
}

bool StatementChecker::markConst(DataSymbol &symbol, const ExprRef &value, const ast::Declarator &item) {
  symbol.isConst = true;
  if (!item.initial)
    diagnostics.error(item.name.range, "the constant '" + item.name.name + "' needs a value");
  if (value && value->constant && value->type.isScalar() && symbol.variable->type.holds(*value->constant))
    symbol.value = folded(value);
  if (value && analyzer.parametric && value->type.isScalar() &&
      ParametricAnalysis::fitsForAllSizes(*value, symbol.variable->type))
    symbol.value = value;
  return item.initial != nullptr;
}

StmtRef StatementChecker::declare(const ast::Declaration &declaration) {
  std::vector<StmtRef> all;
  for (const ast::Declarator &item : declaration.items) {
    std::optional<DataType> type = declaredType(declaration, item);
    ExprRef value = type && item.initial ? values.initializer(*item.initial, *type, item.name.name) : nullptr;
    values.warnOutside(value, type.value_or(DataType()));
    DataSymbol symbol{item.name, type ? unit.localVariable(item.name, *type) : nullptr};
    bool isGood = !declaration.isConst || markConst(symbol, value, item);
    isGood &= values.declare(symbol) && (value || !item.initial) &&
              (!declaration.isDurable || unit.checkLateDurable(item.name));
    all.push_back(!isGood ? nullptr : symbol.value ? ir::block({}) : declarationOf(symbol.variable, item, value));
  }
  return ifAllChecked(Kind::Block, declaration.range, std::move(all));
}

StatementChecker::Flow StatementChecker::conditional(ArrayRef<ast::IfStatement::Branch> branches,
                                                     const ast::Statement *otherwise) {
  ExprChecker::ScopeGuard region(values);
  bool &defers = values.checkContext.defersFailures;
  std::vector<std::pair<ExprRef, Flow>> checked;
  for (const ast::IfStatement::Branch &branch : branches) {
    ExprRef condition = values.condition(*branch.condition, "the condition of 'if'");
    bool isRuledOut = std::exchange(defers, defers || alwaysEvaluatesTo(false, condition));
    checked.emplace_back(condition, nested(*branch.body));
    defers = isRuledOut || alwaysEvaluatesTo(true, condition);
  }
  // Look for variables of a `choose` in the syntax tree, because the IR omits the body of a quantifier over an empty range.
  auto isChosen = [&](const ast::Expr &part) {
    const auto *name = dyn_cast<ast::NameExpr>(&part);
    const auto *path = dyn_cast<ast::PathExpr>(&part);
    const DataSymbol *symbol = name ? values.find(name->name) : path ? values.find(path->root.name) : nullptr;
    return symbol && symbol->kind == DataSymbol::Kind::Chosen;
  };
  Flow rest = otherwise ? nested(*otherwise) : Flow{ir::block({})};
  for (size_t i = branches.size(); i-- > 0;) {
    const auto &[condition, body] = checked[i];
    if (!condition)
      return {};
    StmtRef test = ir::make(
        ir::Stmt{.kind = Kind::Test,
                 .range = branches[i].head,
                 .operands = {condition},
                 .takesStep = values.checkContext.isInChoose && anySubexpression(*branches[i].condition, isChosen)});
    rest = {ifAllChecked(Kind::If, branches[i].head, {test, body.statement, rest.statement}),
            (body.completes && !condition->isConstantBool(false)) ||
                (rest.completes && !condition->isConstantBool(true))};
  }
  return rest;
}

/// Whether some path through a statement certainly takes no step. False for a `choose` and for a call with arguments, where that depends on values. So an endless loop around one of these is not reported, even if it spins.
static bool takesNoStep(const ir::Stmt &s) {
  using Kind = ir::Stmt::Kind;
  switch (s.kind) {
  case Kind::Block:
  case Kind::Idle:
  case Kind::Unfair: {
    auto jump = find_if(s.children, [](const StmtRef &child) { return child->kind == Kind::Continue; });
    return all_of(make_pointee_range(make_range(s.children.begin(), jump)), takesNoStep);
  }
  case Kind::Select:
    return any_of(make_pointee_range(s.children), takesNoStep);
  case Kind::If:
    return s.child(0).value()->constant && takesNoStep(s.child(s.child(0).isDecided(true) ? 1 : 2));
  case Kind::While:
    return s.child(0).isDecided(false);
  case Kind::Evaluate:
    return s.value()->function && s.value()->operands.empty() && !s.inheritsIdle &&
           takesNoStep(*s.value()->function->body);
  default:
    return s.kind == Kind::Accept || s.kind == Kind::Continue || (s.kind == Kind::Declare && s.operands.empty());
  }
}

StatementChecker::Flow StatementChecker::loop(const ast::LoopStatement &written) {
  using Form = ast::LoopStatement::Form;
  ExprChecker::ScopeGuard region(values);
  StmtRef start = written.declaration ? declare(*written.declaration)
                  : written.initial   ? step(*written.initial, written.initial->range)
                                      : ir::block({});
  StringRef what = written.form == Form::For ? "the condition of 'for'" : "the condition of 'while'";
  ExprRef condition = written.condition ? values.condition(*written.condition, what) : ir::truth(true);
  bool testsFirst = written.form != Form::DoWhile, isEndless = condition && condition->isConstantBool(true);
  values.checkContext.defersFailures |= testsFirst && alwaysEvaluatesTo(false, condition);
  loops.push_back(false);
  StmtRef body = nested(*written.body).statement;
  bool isLeft = loops.back();
  loops.pop_back();
  StmtRef next = written.step ? step(*written.step, written.step->range) : ir::block({});
  if (testsFirst && condition && condition->isConstantBool(false))
    warnUnreachable(written.body->range, ": the condition never holds");
  if (isEndless && body && !written.step && !values.checkContext.defersFailures && takesNoStep(*body)) {
    diagnostics.error(written.head, "this loop can go round for ever without a step")
        .note("each round needs an action, an assignment or a condition");
    body = nullptr;
  }
  StmtRef whole = ifAllChecked(testsFirst ? Kind::While : Kind::DoWhile, written.head,
                               {onCondition(Kind::Test, written.head, condition), body, next});
  return {ifAllChecked(Kind::Block, written.range, {start, whole}), !isEndless || isLeft};
}

StatementChecker::Flow StatementChecker::select(const ast::SelectStatement &written) {
  unit.polls.insert_range(ast::nonblockingCallsOf(written));
  std::vector<StmtRef> children;
  bool completes = false;
  for (ArrayRef<const ast::Statement *> branch : written.branches) {
    ExprChecker::ScopeGuard region(values);
    Flow flow = sequence(branch, branch.empty() ? written.range
                                                : SMRange(branch.front()->range.Start, branch.back()->range.End));
    completes |= flow.completes;
    children.push_back(flow.statement);
  }
  return {ifAllChecked(Kind::Select, written.range, std::move(children)), completes};
}

StatementChecker::Flow StatementChecker::marked(const ast::Statement &written, Kind kind, Flow inner) {
  if (values.checkContext.isWithinStep) {
    StringRef word = kind == Kind::Idle ? "idle" : kind == Kind::Unfair ? "unfair" : "accept";
    diagnostics.error(written.range, "'" + word + "' marks a place between steps, and this is within one")
        .note("write it in front of the step");
    return {nullptr, inner.completes};
  }
  if (kind == Kind::Accept)
    return {ir::compound(kind, written.range)};
  if (kind == Kind::Idle && inner.statement && inner.statement->kind == Kind::Evaluate) {
    ir::Stmt call = *inner.statement;
    call.inheritsIdle = true;
    inner.statement = ir::make(std::move(call));
  }
  return {ifAllChecked(kind, written.range, {inner.statement}), inner.completes};
}

StatementChecker::Flow StatementChecker::jump(const ast::JumpStatement &written) {
  if (written.word == ast::JumpStatement::Word::Accept)
    return marked(written, Kind::Accept, {});
  bool isBreak = written.word == ast::JumpStatement::Word::Break;
  if (loops.size() == (isBreak ? 0 : switches)) {
    diagnostics.error(written.range, Twine(isBreak ? "'break'" : "'continue'") + " stands outside of any loop");
    return {};
  }
  loops.back() = loops.back() || isBreak;
  return {ir::compound(isBreak ? Kind::Break : Kind::Continue, written.range), false};
}

StmtRef StatementChecker::checkReturn(const ast::ReturnStatement &written) {
  std::string name = owner ? "'" + owner->name.name.str() + "'" : "";
  if (!owner && isInAutomaton)
    diagnostics.error(written.range, "'return' stands outside of any function; the automaton form ends by `-> END`");
  else if (!result && !written.value)
    return ir::compound(Kind::Return, written.range);
  else if (!owner)
    diagnostics.error(written.value->range, "a component returns no value");
  else if (!result)
    diagnostics.error(written.value->range, name + " is `void` and returns no value")
        .note(owner->name.range, "it is defined here");
  else if (!written.value)
    diagnostics.error(written.range, name + " has to return a value here")
        .note(owner->result.range, "it is defined with this type");
  else if (ExprRef value = values.checkAs(*written.value, *result, "the result of " + name))
    return simple(Kind::Return, written.range, nullptr, value);
  return nullptr;
}

StmtRef StatementChecker::claim(const ast::ClaimStatement &written) {
  return onCondition(
      written.isAssert ? Kind::Assert : Kind::Assume, written.range,
      values.condition(*written.condition, written.isAssert ? "the condition of 'assert'" : "what 'assume' is given"));
}

StatementChecker::Flow StatementChecker::checkAtomic(const ast::AtomicStatement &written) {
  ExprChecker::ScopeGuard region(values);
  values.checkContext.isWithinStep = true;
  std::vector<StmtRef> parts;
  if (written.name)
    parts.push_back(nameOfStep(written));
  Flow body = statement(*written.body);
  parts.push_back(body.statement);
  return {ifAllChecked(Kind::Atomic, written.range, std::move(parts)), body.completes};
}

} // namespace tenon
