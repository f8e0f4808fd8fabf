//===- ComponentOrder.cpp - Expressions that take steps -------------------===//
//
// A read of a shared variable and a call are steps. While an expression is typed, from left to right, each of them adds
// its step to the prelude of the statement, and leaves its value in a scratch variable. The last one needs none if the
// statement only computes, because it can be part of the statement's own step. Within an `atomic` block, all are.
//
//===----------------------------------------------------------------------===//

#include "ComponentElaborator.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Accesses
//===----------------------------------------------------------------------===//

ComponentElaborator::Operands ComponentElaborator::indicesOf(const ast::LabelElement *label) {
  Operands indices;
  for (const ast::LabelPart &part : label ? label->parts : ArrayRef<ast::LabelPart>())
    if (part.kind == ast::LabelPart::Kind::Index && part.index.kind == ast::IndexSpec::Kind::Expression)
      indices.push_back(part.index.low);
  return indices;
}

/// In the order of evaluation. Some may be null.
ComponentElaborator::Operands ComponentElaborator::operandsOf(const ast::Expr &e) {
  Operands operands;
  if (const auto *call = dyn_cast<ast::CallExpr>(&e)) {
    operands = indicesOf(call->label);
    append_range(operands, call->arguments);
  } else if (const auto *path = dyn_cast<ast::PathExpr>(&e)) {
    append_range(operands, map_range(path->steps, std::mem_fn(&ast::PathStep::index)));
  } else if (const auto *list = dyn_cast<ast::ListExpr>(&e)) {
    append_range(operands, list->items);
  } else if (const auto *binary = dyn_cast<ast::BinaryExpr>(&e)) {
    operands = {binary->lhs, binary->rhs};
  } else if (const auto *choice = dyn_cast<ast::ConditionalExpr>(&e)) {
    operands = {choice->condition, choice->whenTrue, choice->whenFalse};
  } else if (const auto *unary = dyn_cast<ast::UnaryExpr>(&e)) {
    operands = {unary->operand};
  } else if (const auto *paren = dyn_cast<ast::ParenExpr>(&e)) {
    operands = {paren->inner};
  } else if (const auto *quantifier = dyn_cast<ast::QuantifierExpr>(&e)) {
    operands = {quantifier->operand};
  }
  return operands;
}

bool ComponentElaborator::isAccess(const ast::Expr &e) {
  if (const auto *name = dyn_cast<ast::NameExpr>(&e))
    return isShared(name->name);
  if (const auto *path = dyn_cast<ast::PathExpr>(&e))
    return isShared(path->root.name);
  return statementCall(e) != nullptr;
}

/// For an access within a quantifier, which happens several times, it returns the quantifier.
const ast::Expr *ComponentElaborator::lastAccess(ArrayRef<const ast::Expr *> operands) {
  for (const ast::Expr *e : reverse(operands))
    if (const ast::Expr *found = !e || isAccess(*e) ? e : lastAccess(operandsOf(*e)))
      return isa<ast::QuantifierExpr>(e) ? e : found;
  return nullptr;
}

/// The call that begins last, of those that take steps. With `ofComponent`, only its own functions count.
const ast::Expr *ComponentElaborator::lastCall(ArrayRef<const ast::Expr *> operands, bool ofComponent) {
  for (const ast::Expr *e : reverse(operands)) {
    if (const ast::Expr *inner = e ? lastCall(operandsOf(*e), ofComponent) : nullptr)
      return inner;
    if (const ast::CallExpr *call = e ? statementCall(*e) : nullptr;
        call && (!ofComponent || functions.contains(call->label->parts.back().name)))
      return call;
  }
  return nullptr;
}

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

ComponentElaborator::Prelude ComponentElaborator::preludeOf(SMRange range, ArrayRef<const ast::Expr *> operands,
                                                            bool isLocal, function_ref<void()> type) {
  Prelude result{range};
  result.quantifiers = typer.quantified.size();
  // A list is typed after what it is compared with, so the order of the text is not the order of the steps.
  auto isReordered = [&](const ast::Expr *e) {
    return e && anyPart(*e, [&](const ast::Expr &part) {
             return &part != e && isa<ast::ListExpr>(part) && hasAccess(&part);
           });
  };
  if (const ast::Expr *last = lastAccess(operands)) {
    if (isLocal && none_of(operands, isReordered))
      result.last = last->range.Start;
    if (const ast::Expr *call = lastCall(operands, /*ofComponent=*/true))
      result.lastCall = call->range.Start;
  }
  SaveAndRestore own(prelude, &result);
  size_t inUse = scratchInUse.size();
  type();
  scratchInUse.resize(inUse);
  return result;
}

ComponentElaborator::Flow ComponentElaborator::inOrder(SMRange range, ArrayRef<const ast::Expr *> operands,
                                                       bool isLocal, function_ref<Flow()> own) {
  Flow flow;
  Prelude made = preludeOf(range, operands, isLocal, [&] { flow = own(); });
  if (!flow.statement)
    return flow;
  if (!made.within.empty() || (made.usesShared && !isAtomic)) {
    made.within.push_back(flow.statement);
    flow.statement = makeAction(makeAtomic(range, made.within));
  }
  if (made.steps.empty() && !made.after)
    return flow;
  if (isIdleCall && flow.statement->kind == Statement::Kind::Action)
    made.steps.push_back(makeStatement(Statement::Kind::Idle, range));
  made.steps.insert(made.steps.end(), {flow.statement, made.after});
  return {makeStatement(Statement::Kind::Block, range, made.steps), flow.completes};
}

void ComponentElaborator::addStep(StatementRef step) {
  ++spread;
  if (isIdleCall && step && step->kind == Statement::Kind::Action)
    prelude->steps.push_back(makeStatement(Statement::Kind::Idle, step->range));
  prelude->steps.push_back(std::move(step));
}

/// Statements take turns with these variables, so that states stay short. It is none of those that have been handed out
/// since the log had the size `unusedSince`.
DataTarget ComponentElaborator::scratch(const DataType &type, SMRange range, size_t unusedSince) {
  ArrayRef<uint32_t> recent = ArrayRef(scratchLog).drop_front(std::min(unusedSince, scratchLog.size()));
  DataTarget place = wholeOf(0, type, range);
  for (; place.variable < component.variables.size(); ++place.variable)
    if (const VariableModel &variable = component.variables[place.variable];
        variable.isScratch && variable.declared == type && !is_contained(recent, place.variable) &&
        !is_contained(map_range(scratchInUse, std::mem_fn(&DataTarget::variable)), place.variable))
      break;
  if (place.variable == component.variables.size()) {
    for (VariableModel &variable : variablesFor(freshName("_value"), type, range)) {
      variable.isLocal = variable.isScratch = true;
      component.variables.push_back(std::move(variable));
    }
    initialize(component.variables, place, leastOf(type));
  }
  extend(range);
  scratchLog.push_back(place.variable);
  return scratchInUse.emplace_back(place);
}

DataExprRef ComponentElaborator::load(const DataTarget &place) {
  DataExprRef value = valueAt(place);
  if (!prelude)
    return value;
  if (isSharedPlace(place) && (isAtomic || place.range.Start == prelude->last)) {
    prelude->usesShared = true;
    spread += isAtomic ? 0 : 1;
    if (place.range.Start == prelude->last)
      prelude->lastCall = {};
    return value;
  }
  auto mayChange = [&](const Symbol &symbol) {
    return !symbol.isValue &&
           component.variable(symbol.variable).range.Start == component.variable(place.variable).range.Start;
  };
  if (!isSharedPlace(place) &&
      (!prelude->lastCall.isValid() || none_of(ArrayRef(symbols).take_front(outermostSymbols), mayChange)))
    return value;
  DataTarget kept = isAtomic ? addTemporary("value", place.type, place.range) : scratch(place.type, place.range);
  StatementRef copy = makeAssign(kept, value, prelude->range);
  if (isAtomic)
    prelude->within.push_back(copy);
  else
    addStep(makeAction(makeAtomic(prelude->range, {copy})));
  return valueAt(kept);
}

DataExprRef ComponentElaborator::valueOfCall(const ast::CallExpr &call) {
  if (!prelude) {
    diagnostics
        .error(call.callee.range,
               "'" + call.callee.name + "' takes steps, and cannot be called where a constant is needed")
        .note(definition.isAutomaton ? "call it in an action" : "call it in a statement");
    return nullptr;
  }
  const ast::FunctionStatement *function = functionOf(*call.label);
  std::optional<DataType> type;
  if (function && function->result.kind != ast::TypeName::Kind::Void &&
      !(type = analyzer.resolveType(function->result, typer)))
    return nullptr;
  if (const auto &message = function ? nullptr : analyzer.operations[call.label->parts.back().name].message)
    type = message->result;
  bool isLast = call.range.Start == prelude->last, isWithin = isAtomic || (isLast && !function);
  if (isLast || (call.range.Start == prelude->lastCall && typer.quantified.size() == prelude->quantifiers))
    if (!lastCall(operandsOf(call), /*ofComponent=*/true))
      prelude->lastCall = {};
  // Without a type, the call reports that it has no value.
  size_t variables = component.variables.size();
  DataTarget result =
      isWithin || !type ? addTemporary("result", type.value_or(DataType()), call.range) : scratch(*type, call.range);
  // An `int` would make finite data infinite, so its variable gets the range of what the function returns.
  bool isNarrowed = function && type == DataType() && result.variable == variables;
  SaveAndRestore returned(narrowed, {isNarrowed ? &result : nullptr, std::nullopt});
  StatementRef steps =
      invoke(*call.label, call.arguments, isWithin && !isAtomic ? prelude->range : call.range, &result).statement;
  if (!steps || !type)
    return nullptr;
  if (const std::optional<DataType> &range = narrowed.second) {
    VariableModel &variable = component.variables[result.variable];
    variable.declared = variable.type = *range;
    variable.initial = {leastOf(*range)->constant};
  }
  extend(call.range);
  if (isWithin)
    prelude->within.push_back(steps);
  else
    addStep(steps);
  return valueAt(result);
}

static StatementRef makeIf(const DataExprRef &condition, bool when, std::vector<StatementRef> statements,
                           DataAction first = {}) {
  std::shared_ptr<Statement> result =
      makeStatement(Statement::Kind::If, condition->range,
                    {makeStatement(Statement::Kind::Block, condition->range, std::move(statements))});
  if (!when)
    result->children.insert(result->children.begin(), makeStatement(Statement::Kind::Block, condition->range));
  result->condition = condition;
  result->action = std::move(first);
  return result;
}

DataExprRef ComponentElaborator::onlyIf(DataExprRef &condition, bool when, function_ref<DataExprRef()> operand) {
  if (!prelude)
    return operand();
  std::vector<StatementRef> steps = std::exchange(prelude->steps, {}), within = std::exchange(prelude->within, {});
  size_t inUse = scratchInUse.size(), logged = scratchLog.size();
  DataExprRef value = operand();
  std::swap(steps, prelude->steps);
  std::swap(within, prelude->within);
  if (steps.empty() && within.empty())
    return value;
  SMRange range = condition->range.isValid() ? condition->range : prelude->range;
  // Where the operand is left out, its variables must not keep values of an earlier round, which would be more states.
  std::vector<StatementRef> resets;
  for (const DataTarget &place : drop_begin(scratchInUse, inUse))
    resets.push_back(makeAssign(place, leastOf(*component.variables[place.variable].declared), range));
  DataTarget kept =
      steps.empty() ? addTemporary("condition", condition->type, range) : scratch(condition->type, range, logged);
  resets.insert(resets.begin(), makeAssign(kept, condition, range));
  condition = valueAt(kept);
  if (steps.empty())
    prelude->within.push_back(resets.front());
  else
    addStep(makeIf(condition, when, std::move(steps), makeAtomic(range, resets)));
  if (!within.empty())
    prelude->within.push_back(makeIf(condition, when, std::move(within)));
  return value;
}

DataExprRef ComponentElaborator::withoutSteps(function_ref<DataExprRef()> expression) {
  Prelude unused;
  SaveAndRestore aside(prelude, prelude ? &unused : nullptr);
  SaveAndRestore atomic(isAtomic, true);
  return expression();
}

//===----------------------------------------------------------------------===//
// Conditions
//===----------------------------------------------------------------------===//

static bool onlyComputes(const Statement &test) {
  return test.kind == Statement::Kind::Test && !test.before && !test.action.body;
}

std::optional<bool> ComponentElaborator::outcomeOf(const Statement &test) {
  return onlyComputes(test) && test.condition->isConstant() ? std::optional(test.condition->constant.numerator != 0)
                                                            : std::nullopt;
}

void ComponentElaborator::setTest(Statement &statement, const StatementRef &test) {
  const Statement *last = test.get();
  while (last->kind != Statement::Kind::Test)
    last = last->children.back().get();
  statement.condition = last->condition;
  if (last == test.get() && !test->before)
    statement.action = test->action;
  else
    statement.test = test;
}

/// The same steps with another condition, which the source has at `range`.
static StatementRef withCondition(const Statement &test, const DataExprRef &condition, SMRange range) {
  auto result = std::make_shared<Statement>(test);
  auto placed = std::make_shared<DataExpr>(*condition);
  result->range = result->action.range = placed->range = range;
  result->condition = placed;
  return result;
}

static StatementRef constantTest(bool outcome, SMRange range) {
  return withCondition(*makeStatement(Statement::Kind::Test, range), DataTyper::constantBool(outcome, range), range);
}

StatementRef ComponentElaborator::singleTest(const ast::Expr &e, const Twine &what) {
  std::shared_ptr<Statement> result = makeStatement(Statement::Kind::Test, e.range);
  Prelude made = preludeOf(e.range, &e, /*isLocal=*/true, [&] { result->condition = typer.condition(e, what); });
  if (!made.steps.empty())
    result->before = makeStatement(Statement::Kind::Block, e.range, made.steps);
  if (!made.within.empty() || (made.usesShared && !isAtomic))
    result->action = makeAtomic(e.range, made.within);
  return result->condition ? result : nullptr;
}

/// A part that only computes shares the step of its neighbor, where that changes nothing.
static StatementRef joinTests(Statement::Kind kind, const StatementRef &lhs, const StatementRef &rhs) {
  SMRange range(lhs->range.Start, rhs->range.End);
  auto onlyReads = [](const Statement &test) {
    return test.kind == Statement::Kind::Test && !test.before &&
           (!test.action.body || test.action.body->children.empty());
  };
  if ((lhs->kind == Statement::Kind::Test && onlyComputes(*rhs)) || (onlyComputes(*lhs) && onlyReads(*rhs)))
    return withCondition(
        onlyComputes(*rhs) ? *lhs : *rhs,
        DataTyper::test(kind == Statement::Kind::All ? DataOp::And : DataOp::Or, lhs->condition, rhs->condition),
        range);
  if (lhs->kind != kind || lhs->children.back()->range.End != lhs->range.End)
    return makeStatement(kind, range, {lhs, rhs});
  std::vector<StatementRef> parts = lhs->children;
  StatementRef last = parts.back(), both = last->kind == Statement::Kind::Test ? joinTests(kind, last, rhs) : nullptr;
  if (both && both->kind == Statement::Kind::Test)
    parts.back() = both;
  else
    parts.push_back(rhs);
  return makeStatement(kind, range, std::move(parts));
}

StatementRef ComponentElaborator::junctionTest(const ast::BinaryExpr &e, const Twine &what) {
  bool needsAll = e.op == ast::BinaryOperator::And;
  StatementRef lhs = test(*e.lhs, what);
  std::optional<bool> known = lhs ? outcomeOf(*lhs) : std::nullopt;
  if (known == !needsAll && !typer.quantified.empty())
    return lhs;
  StatementRef rhs = test(*e.rhs, what);
  if (!lhs || !rhs)
    return nullptr;
  return known ? (*known == needsAll ? rhs : lhs)
               : joinTests(needsAll ? Statement::Kind::All : Statement::Kind::Any, lhs, rhs);
}

StatementRef ComponentElaborator::quantifierTest(const ast::QuantifierExpr &e, const Twine &what) {
  std::vector<StatementRef> parts;
  bool good = typer.forEachInstance(e, [&] {
    StatementRef part = test(*e.operand, what);
    if (part && outcomeOf(*part) == e.universal)
      return true;
    parts.push_back(part);
    return part && !outcomeOf(*part);
  });
  if (!good || (!parts.empty() && !parts.back()))
    return nullptr;
  if (parts.empty() || (parts.size() == 1 && outcomeOf(*parts.front())))
    return constantTest(parts.empty() == e.universal, e.range);
  return makeStatement(e.universal ? Statement::Kind::All : Statement::Kind::Any, e.range, std::move(parts));
}

/// The operators that can stop early become control, so that `a && b` is two steps and keeps no value between them.
StatementRef ComponentElaborator::test(const ast::Expr &e, const Twine &what) {
  const ast::Expr *inner = &e;
  bool isNegated = false;
  while (isa<ast::ParenExpr>(inner) ||
         (isa<ast::UnaryExpr>(inner) && cast<ast::UnaryExpr>(inner)->op == ast::UnaryOperator::Not)) {
    isNegated ^= isa<ast::UnaryExpr>(inner);
    inner = operandsOf(*inner).front();
  }
  const auto *binary = dyn_cast<ast::BinaryExpr>(inner);
  bool isJunction = binary && (binary->op == ast::BinaryOperator::And || binary->op == ast::BinaryOperator::Or);
  if (isAtomic || (!isJunction && !isa<ast::QuantifierExpr>(inner)) || !hasAccess(inner))
    return singleTest(e, what);
  StatementRef parts =
      isJunction ? junctionTest(*binary, what) : quantifierTest(*cast<ast::QuantifierExpr>(inner), what);
  if (!parts || inner == &e)
    return parts;
  if (parts->kind == Statement::Kind::Test)
    return withCondition(*parts, isNegated ? DataTyper::negation(parts->condition) : parts->condition, e.range);
  return makeStatement(isNegated ? Statement::Kind::Not : Statement::Kind::All, e.range, {parts});
}

} // namespace tenon
