//===- ComponentOrder.cpp - Expressions that take steps -------------------===//
//
// A step has at most one access: a read or write of a shared variable, a call or a communication. While an expression
// is typed, from left to right, each access adds its statement to the prelude, and leaves its value in a scratch
// variable. The last one needs none if the statement only computes, because it is part of the statement's own step.
// Lower then cuts the prelude into steps where a second access begins.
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
    append_range(operands, map_range(quantifier->indices, std::mem_fn(&ast::IndexSpec::setVariable)));
    operands.push_back(quantifier->operand);
  }
  return operands;
}

size_t ComponentElaborator::ownAccesses(const ast::Expr &e) {
  if (const auto *name = dyn_cast<ast::NameExpr>(&e))
    return isShared(name->name) ? 1 : 0;
  if (const auto *path = dyn_cast<ast::PathExpr>(&e))
    return isShared(path->root.name) ? 1 : 0;
  CallForm form = formOf(e);
  return form == CallForm::Operation ? 1 : form == CallForm::Reads || form == CallForm::Steps ? 2 : 0;
}

/// All operands of a quantifier but its first set are evaluated several times.
size_t ComponentElaborator::accessCount(ArrayRef<const ast::Expr *> operands) {
  size_t count = 0;
  for (const ast::Expr *e : operands)
    if (e) {
      Operands inner = operandsOf(*e);
      count += isa<ast::QuantifierExpr>(e) ? accessCount(inner.front()) + 2 * accessCount(ArrayRef(inner).drop_front())
                                           : ownAccesses(*e) + accessCount(inner);
    }
  return std::min<size_t>(count, 2);
}

/// For an access within a quantifier, which happens several times, it returns the quantifier.
const ast::Expr *ComponentElaborator::lastAccess(ArrayRef<const ast::Expr *> operands) {
  for (const ast::Expr *e : reverse(operands))
    if (const ast::Expr *found = !e || ownAccesses(*e) != 0 ? e : lastAccess(operandsOf(*e)))
      return isa<ast::QuantifierExpr>(e) && accessCount(e) > 1 ? e : found;
  return nullptr;
}

bool ComponentElaborator::hasCall(ArrayRef<const ast::Expr *> operands,
                                  function_ref<bool(const ast::CallExpr &)> isSought) {
  return any_of(operands, [&](const ast::Expr *e) {
    const auto *call = dyn_cast_or_null<ast::CallExpr>(e);
    return e && ((call && call->label && isSought(*call)) || hasCall(operandsOf(*e), isSought));
  });
}

bool ComponentElaborator::needsPrelude(ArrayRef<const ast::Expr *> operands) {
  return accessCount(operands) != 0 ||
         hasCall(operands, [&](const ast::CallExpr &call) { return formOf(call) != CallForm::Formula; });
}

const ast::CallExpr *ComponentElaborator::directCall(const ast::Expr *e) {
  CallForm form = e ? formOf(*e) : CallForm::Formula;
  if (form == CallForm::Formula || form == CallForm::Reads)
    return nullptr;
  const auto *call = cast<ast::CallExpr>(e);
  return callsMutex(*call->label) ? nullptr : call;
}

/// The use of an assignment to a variable of the component, whose value may be a directCall().
ComponentElaborator::Use ComponentElaborator::useOf(const ast::CallExpr *direct) {
  CallForm form = direct ? formOf(*direct) : CallForm::Formula;
  return form == CallForm::Steps ? Use::Call : form == CallForm::Operation ? Use::Access : Use::Local;
}

//===----------------------------------------------------------------------===//
// Preludes
//===----------------------------------------------------------------------===//

ComponentElaborator::Prelude ComponentElaborator::preludeOf(SMRange range, ArrayRef<const ast::Expr *> operands,
                                                            Use use, function_ref<void()> type) {
  Prelude result{range};
  result.callsFunction = use == Use::Call || hasCall(operands, [&](const ast::CallExpr &call) {
                           return formOf(call) == CallForm::Steps && effectsOf(*functionOf(*call.label)).acts;
                         });
  if (isAtomic) {
    result.isSplit = use == Use::Call || hasCall(operands, [&](const ast::CallExpr &call) {
                       return formOf(call) == CallForm::Steps || formOf(call) == CallForm::Operation;
                     });
    result.callsFunction |= result.isSplit; // An operation can change shared variables.
  } else {
    size_t own = use == Use::Local ? 0 : use == Use::Access || use == Use::Arguments ? 1 : 2;
    size_t count = accessCount(operands) + own;
    result.isSplit = result.marksAccesses = count > (followsAccess ? 0 : 1);
    if (const ast::Expr *last = use == Use::Local ? lastAccess(operands) : nullptr)
      result.last = last->range.Start;
  }
  SaveAndRestore own(prelude, &result);
  size_t inUse = scratchInUse.size();
  type();
  scratchInUse.resize(inUse);
  return result;
}

void ComponentElaborator::markAccess(Prelude &made) const {
  ++made.accesses;
  if (made.marksAccesses)
    made.parts.push_back(makeStatement(Statement::Kind::Access, made.range));
}

ComponentElaborator::Flow ComponentElaborator::inOrder(SMRange range, ArrayRef<const ast::Expr *> operands, Use use,
                                                       function_ref<Flow()> own) {
  Flow flow;
  Prelude made = preludeOf(range, operands, use, [&] { flow = own(); });
  if (!flow.statement)
    return flow;
  if (use == Use::Access || use == Use::Accesses)
    markAccess(made);
  if (made.after) {
    made.parts.push_back(std::exchange(flow.statement, made.after));
    markAccess(made);
  }
  // Only an atomic action can name shared variables.
  if (made.usesShared && !isAtomic)
    flow.statement = makeAction(makeAtomic(range, {flow.statement}));
  if (made.parts.empty())
    return flow;
  StatementRef before = makeStatement(isAtomic ? Statement::Kind::Block : Statement::Kind::Prelude, range, made.parts);
  return {makeStatement(Statement::Kind::Block, range, {before, flow.statement}), flow.completes};
}

//===----------------------------------------------------------------------===//
// Values
//===----------------------------------------------------------------------===//

DataTarget ComponentElaborator::newScratch(const DataType &type, SMRange range) {
  DataTarget place = wholeOf(static_cast<uint32_t>(component.variables.size()), type, range);
  for (VariableModel &variable : localVariables("_value", type, range)) {
    variable.isLocal = variable.isScratch = true;
    component.variables.push_back(std::move(variable));
  }
  initialize(component.variables, place, leastOf(type));
  return place;
}

/// Statements take turns with these variables, so that states stay short. It is none of those that have been handed out
/// since the log had the size `unusedSince`.
DataTarget ComponentElaborator::scratch(const DataType &type, SMRange range, size_t unusedSince) {
  ArrayRef<uint32_t> recent = ArrayRef(scratchLog).drop_front(std::min(unusedSince, scratchLog.size()));
  DataTarget place = wholeOf(0, type, range);
  for (; place.variable < component.variables.size(); ++place.variable)
    if (const VariableModel &variable = component.variables[place.variable];
        variable.isScratch && variable.declared == type && !is_contained(recent, place.variable) &&
        !is_contained(memories, place.variable) &&
        !is_contained(map_range(scratchInUse, std::mem_fn(&DataTarget::variable)), place.variable))
      break;
  if (place.variable == component.variables.size())
    newScratch(type, range);
  scratchLog.push_back(place.variable);
  return scratchInUse.emplace_back(place);
}

bool ComponentElaborator::mayFail(const DataExpr &value) const {
  return anyNode(value, [&](const DataExpr &part) {
    if (part.op == DataOp::Divide || part.op == DataOp::Remainder)
      return !part.operand(1).isConstant() || part.operand(1).constant.numerator == 0;
    if (part.op != DataOp::Element)
      return false;
    DataType indices;
    indices.kind = DataType::Kind::Range;
    indices.high = DynamicAPInt(int64_t(declaredType(part.variable).size) - 1);
    return !part.operand(0).isConstant() && !typer.staysWithin(part.operand(0), indices);
  });
}

bool ComponentElaborator::isProvider() const {
  return any_of(definition.items, [](const ast::Statement *item) {
    const auto *function = dyn_cast<ast::FunctionStatement>(item);
    return function && function->isOperation && function->body;
  });
}

/// The variables at the top of a component can be changed by its functions and, between steps, by its operations.
bool ComponentElaborator::mayChange(const DataExpr &value) const {
  return ((!isAtomic && isProvider()) || (prelude && prelude->callsFunction)) &&
         anyNode(value, [&](const DataExpr &part) {
           uint32_t number = part.variable.variable;
           return (part.op == DataOp::Variable || part.op == DataOp::Element) && number < FirstTemporary &&
                  !component.variable(number).isLocal;
         });
}

void ComponentElaborator::computed(const DataExprRef &value) {
  if (prelude && prelude->isSplit && mayFail(*value))
    prelude->parts.push_back(makeAssign(addTemporary("value", value->type, value->range), value, prelude->range));
}

DataExprRef ComponentElaborator::keep(const DataExprRef &value, const DataType &type) {
  if (!prelude || !prelude->isSplit)
    return value;
  if (!mayChange(*value)) {
    computed(value);
    return value;
  }
  DataTarget kept = isAtomic ? addTemporary("value", type, value->range) : scratch(type, value->range);
  prelude->parts.push_back(makeAssign(kept, value, prelude->range));
  return valueAt(kept);
}

DataExprRef ComponentElaborator::load(const DataTarget &place) {
  bool mayBeCopied = prelude && (prelude->isSplit || prelude->marksAccesses ||
                                 (isSharedPlace(place) && !isAtomic && place.range.Start != prelude->last));
  DataExprRef value = mayBeCopied ? valueAt(place) : typer.read(place);
  if (!prelude || !isSharedPlace(place))
    return keep(value, place.type);
  if (isAtomic) {
    prelude->usesShared = true;
    return keep(value, place.type);
  }
  markAccess(*prelude);
  if (noting)
    prelude->parts.push_back(notedRead(place));
  bool isLast = place.range.Start == prelude->last;
  prelude->isSplit &= !isLast;
  // Where a read is left out, the statement shares its step with an earlier access, and must not name this variable.
  if (isLast && !(prelude->isConditional && prelude->marksAccesses)) {
    prelude->usesShared = true;
    return value;
  }
  DataTarget kept = isLast ? addTemporary("value", place.type, place.range) : scratch(place.type, place.range);
  prelude->parts.push_back(makeAction(makeAtomic(prelude->range, {makeAssign(kept, value, prelude->range)})));
  return valueAt(kept);
}

DataExprRef ComponentElaborator::call(const ast::CallExpr &call, DataTyper &) {
  if (call.label && callsMutex(*call.label)) {
    refuseMutex(call.label->parts.front().name, call.range, "its calls have no value");
    return nullptr;
  }
  if (analyzer.macroNames.contains(call.callee.name)) {
    const Expression *body = analyzer.macroOf(call);
    return body ? typer.macro(call, *body) : nullptr;
  }
  CallForm form = formOf(call);
  return form == CallForm::Formula ? formula(call) : valueOfCall(call, form);
}

DataExprRef ComponentElaborator::valueOfCall(const ast::CallExpr &call, CallForm form) {
  if (!prelude) {
    diagnostics
        .error(call.callee.range,
               "'" + call.callee.name + "' takes steps, and cannot be called where a constant is needed")
        .note(definition.isAutomaton ? "call it in an action" : "call it in a statement");
    return nullptr;
  }
  const ast::FunctionStatement *function = functionOf(*call.label);
  std::optional<DataType> type;
  if (function && function->result.kind != ast::TypeName::Kind::Void && !(type = typeIn(*function, function->result)))
    return nullptr;
  if (const auto &message = function ? nullptr : analyzer.operations[call.label->parts.back().name].message)
    type = message->result;
  // An `int` would make finite data infinite, so its variable gets the range of what the function returns.
  bool isNarrowed = function && type == DataType();

  bool isLast = call.range.Start == prelude->last, outlastsStep = !isAtomic && prelude->isSplit && !isLast;
  // Without a type, the call reports that it has no value.
  DataTarget result = outlastsStep && type ? scratch(*type, call.range, isNarrowed ? 0 : SIZE_MAX)
                                           : addTemporary("result", type.value_or(DataType()), call.range);
  SaveAndRestore returned(narrowed, {isNarrowed ? &result : nullptr, std::nullopt});
  SMRange shown = isLast && !function ? prelude->range : call.range;
  StatementRef steps = invoke({*call.label, call.arguments, shown, &result, form, /*isInExpression=*/true}).statement;
  if (!steps || !type)
    return nullptr;
  if (const std::optional<DataType> &range = narrowed.second) {
    VariableModel &variable = result.variable < FirstTemporary
                                  ? component.variables[result.variable]
                                  : component.temporaries[result.variable - FirstTemporary];
    variable.declared = variable.type = *range;
    variable.initial = {leastOf(*range)->constant};
  }
  extend(call.range);
  if (form == CallForm::Operation)
    markAccess(*prelude);
  else if (form != CallForm::Computes)
    ++prelude->accesses;
  prelude->parts.push_back(steps);
  prelude->isSplit &= !isLast;
  return valueAt(result);
}

DataExprRef ComponentElaborator::onlyIf(DataExprRef &condition, bool when, function_ref<DataExprRef()> operand) {
  if (!prelude)
    return operand();
  std::vector<StatementRef> parts = std::exchange(prelude->parts, {});
  size_t inUse = scratchInUse.size(), logged = scratchLog.size(), accesses = prelude->accesses;
  SaveAndRestore conditional(prelude->isConditional, true);
  DataExprRef value = operand();
  std::swap(parts, prelude->parts);
  if (parts.empty())
    return value;
  if (condition->isConstant()) {
    // An operand that is left out may still name temporaries, and only a step of several parts has any.
    if ((condition->constant.numerator != 0) != when)
      parts = {makeAssign(addTemporary("value", condition->type, prelude->range), condition, prelude->range)};
    append_range(prelude->parts, parts);
    return value;
  }
  SMRange written = condition->range, range = written.isValid() ? written : prelude->range;
  // Old values would only make more states. So the variables of an operand that is left out are reset, and of those
  // that the condition has read only its outcome is kept.
  std::vector<StatementRef> resets;
  for (const DataTarget &place : drop_begin(scratchInUse, inUse))
    resets.push_back(makeAssign(place, leastOf(*component.variables[place.variable].declared), range));
  if (prelude->marksAccesses && prelude->accesses != accesses) {
    DataTarget kept = scratch(condition->type, range, logged);
    prelude->parts.push_back(makeAssign(kept, std::exchange(condition, valueAt(kept)), range));
  }
  std::shared_ptr<Statement> choice = makeStatement(
      Statement::Kind::If, range,
      {makeStatement(Statement::Kind::Block, range, parts), makeStatement(Statement::Kind::Block, range, resets)});
  if (!when)
    std::ranges::reverse(choice->children);
  choice->condition = DataTyper::placed(condition, written);
  prelude->parts.push_back(choice);
  return value;
}

/// Only the type of the result is of use, because the variables that it may name are taken back.
DataExprRef ComponentElaborator::withoutSteps(function_ref<DataExprRef()> expression) {
  Prelude unused;
  SaveAndRestore aside(prelude, prelude ? &unused : nullptr);
  SaveAndRestore together(component.sharedTogether);
  SaveAndRestore callSites(component.calls);
  SaveAndRestore inUse(scratchInUse);
  SaveAndRestore reported(undeclared); // The caller may take the errors back, and a later reading has to find them.
  std::function<void()> takeBack = checkpoint();
  DataExprRef value = expression();
  takeBack();
  return value;
}

} // namespace tenon
