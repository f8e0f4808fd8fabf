//===- OrderExpressions.cpp - The prelude of one statement ----------------===//

#include "Order.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

namespace {

class CallToDoRewriter final : public Rewriter {
public:
  ExprRef rewriteExpr(const ExprRef &e) override {
    if (e->constant || (e->operands.empty() && !e->body))
      return foldIfConstant(e);
    if (auto known = resultCache.find(e.get()); known != resultCache.end())
      return known->second;
    ExprRef result = rewriteUncached(e);
    resultCache[e.get()] = result;
    return result;
  }

private:
  ExprRef rewriteUncached(const ExprRef &e) {
    if (e->op == Op::Conditional && e->operand(0).constant)
      return rewriteExpr(e->operands[e->operand(0).isConstantBool(true) ? 1 : 2]);
    if (e->op == Op::Let) {
      ExprRef value = rewriteExpr(e->operands[0]);
      return withSourceRange(
          afterEvaluating(value, substitute(rewriteExpr(e->operands[1]), {{e->variable.get(), value}})), e->range);
    }
    if (e->op != Op::InlinedCall)
      return rewriteParts(e);
    ExprRef result = newTemporaryExpr("result", storedType(*e), e->range);
    Stmt call{Kind::Call, e->range, {orderStatement(e->body, {.isWithinStep = true})}, {}, result};
    for (const ExprRef &argument : e->operands)
      call.operands.push_back(rewriteExpr(argument));
    call.function = e->function;
    call.isInExpression = true;
    return make(
        Expr{.op = Op::Do, .type = e->type, .operands = {result}, .range = e->range, .body = make(std::move(call))});
  }

  DenseMap<const Expr *, ExprRef> resultCache;
};

} // namespace

ExprRef withCallsAsDo(const ExprRef &e) {
  return CallToDoRewriter().rewriteExpr(e);
}

static bool hasCall(ArrayRef<ExprRef> values, function_ref<bool(const Expr &)> isSought) {
  return any_of(values, [&](const ExprRef &e) {
    return e->effects.has(Effects::HasCalls) && (isSought(*e) || hasCall(expressionsOf(*e), isSought));
  });
}

static size_t countWithAccesses(ArrayRef<ExprRef> values) {
  return count_if(values, [](const ExprRef &e) { return e->effects.accessCount != 0; });
}

PreludeBuilder::PreludeBuilder(SMRange range, ArrayRef<ExprRef> values, ValueUse use, const StatementContext &around,
                               std::vector<StmtRef> &unreached)
    : range(range), valueUse(use), context(around), unreachableCode(unreached),
      pendingValueCount(countWithAccesses(values)) {
  bool callsActing = use == ValueUse::NeededAcrossCall || hasCall(values, [](const Expr &e) {
                       return e.function && e.function->effects.has(Effects::HasSideEffects);
                     });
  if (callsActing || (around.offersOperations && !around.isWithinStep))
    changeableVariableKinds = Effects::ReadsOwnVariable;
  size_t count = use == ValueUse::NoAccess                                          ? 0
                 : use == ValueUse::OneAccess || use == ValueUse::PassedAsArguments ? 1
                                                                                    : 2;
  for (const ExprRef &value : values)
    count += value->effects.accessCount;
  if (around.isWithinStep) {
    if (StmtRef read = around.isInNonAtomicAccess ? nullptr : readMarkerFor(values))
      statements.push_back(read);
    changeableVariableKinds |= Effects::ReadsShared;
    mayBeInterrupted = use == ValueUse::NeededAcrossCall || hasCall(values, [](const Expr &e) {
                         return e.name || (e.function && e.function->form() == Function::Form::StatementsAreSteps);
                       });
  } else {
    mayBeInterrupted = needsAccessMarkers = count > (around.followsAccess ? 0 : 1);
  }
}

StmtRef PreludeBuilder::buildPrelude() const {
  return statements.empty() ? nullptr
                            : compoundStmt(context.isWithinStep ? Kind::Block : Kind::Prelude, range, statements);
}

void PreludeBuilder::addAccessMarker() {
  ++accessCount;
  if (needsAccessMarkers)
    statements.push_back(compoundStmt(Kind::AccessMarker, range));
}

ExprRef PreludeBuilder::newScratch(DataType type, SMRange where) {
  return scratchVariables.emplace_back(newScratchExpr(type, where));
}

void PreludeBuilder::checkForFailureNow(const ExprRef &value) {
  if (mayBeInterrupted && value->mayFail)
    statements.push_back(simpleStmt(Kind::Evaluate, range, nullptr, value));
}

ExprRef PreludeBuilder::saveValue(const ExprRef &value) {
  auto isPassedByReference = [](const Variable &variable) { return variable.isPassedByReference; };
  bool mayChange =
      mayBeInterrupted &&
      (value->effects.has(changeableVariableKinds) ||
       ((changeableVariableKinds & Effects::ReadsOwnVariable) != 0 && mentionsVariable(*value, isPassedByReference)));
  if (!mayChange) {
    checkForFailureNow(value);
    return value;
  }
  if (mayLackValue(*value)) {
    ExprRef hasValue = make({Op::HasValue, DataType::boolean(), {value}, value->range});
    ExprRef kept = saveValue(hasValue);
    return conditionalOf(kept, saveValue(conditionalOf(markCannotFail(hasValue), uncheckedValueOf(value), number(0))),
                         neutralValueOf(Op::Min));
  }
  ExprRef kept = context.isWithinStep ? newTemporaryExpr("value", storedType(*value), value->range)
                                      : newScratch(storedType(*value), value->range);
  statements.push_back(assign(kept, value, range));
  return kept;
}

ExprRef PreludeBuilder::load(const ExprRef &place, bool isLast) {
  if (context.isWithinStep || !isSharedPlace(*place))
    return saveValue(place);
  addAccessMarker();
  if (context.waitsForChange)
    statements.push_back(simpleStmt(Kind::RememberRead, range, place));
  mayBeInterrupted &= !isLast;
  // The last read can normally stay in the statement itself. But if short-circuiting may skip it, the statement may
  // share its step with an earlier access, and so must use a copy instead of naming the shared variable.
  if (isLast && !(mayBeShortCircuited && needsAccessMarkers))
    return place;
  ExprRef kept = isLast ? newTemporaryExpr("value", storedType(*place), place->range)
                        : newScratch(storedType(*place), place->range);
  statements.push_back(atomic(range, {assign(kept, place, range)}));
  return kept;
}

bool PreludeBuilder::needsPrelude(const Expr &e) const {
  return e.effects.has(Effects::HasCalls) || (!context.isWithinStep && e.effects.accessCount != 0);
}

ExprRef PreludeBuilder::lowerNextValue(const ExprRef &value) {
  return lowerNextOperand(value, valueUse == ValueUse::NoAccess && !context.isWithinStep, pendingValueCount);
}

ExprRef PreludeBuilder::lowerNextOperand(const ExprRef &e, bool isTail, size_t &pending) {
  pending -= e->effects.accessCount != 0;
  return lower(e, isTail && pending == 0);
}

ExprRef PreludeBuilder::lower(const ExprRef &e, bool isTail) {
  if ((e->constant && !e->effects.has(Effects::HasSideEffects)) || (!needsPrelude(*e) && !mayBeInterrupted))
    return lowerWithinStep(e);
  if (const Variable *root = rootVariableOf(*e); root && !boundValues.contains(root)) {
    size_t pending = countWithAccesses(indicesOf(*e)) + isSharedPlace(*e);
    return load(mapIndices(e, [&](const ExprRef &index, DataType) { return lowerNextOperand(index, isTail, pending); }),
                isTail);
  }
  if (isBinder(e->op) && binderBodyNeedsStatements(e->binderBody(), context.isWithinStep))
    return lowerAsLoop(*e);
  if (isBinder(e->op))
    return saveValue(withOperands(e, {lower(e->operands[0], isTail), lowerWithinStep(e->operands[1])}));
  switch (e->op) {
  case Op::Variable:
    return lowerWithinStep(e);
  case Op::CannotFail:
  case Op::AfterEvaluating: // At this stage, an AfterEvaluating comes only from a function that was inlined as an
                            // expression.
    return saveValue(lowerWithinStep(e));
  case Op::And:
  case Op::Or:
  case Op::Conditional:
    return lowerShortCircuit(e, isTail);
  case Op::Let:
    return lowerLet(*e, isTail);
  case Op::InlinedCall:
  case Op::Invoke:
    return lowerCall(*e, isTail);
  default:
    break;
  }
  std::vector<ExprRef> operands;
  for (size_t pending = countWithAccesses(e->operands); const ExprRef &operand : e->operands)
    operands.push_back(lowerNextOperand(operand, isTail, pending));
  ExprRef result = withOperands(e, std::move(operands));
  if (e->op == Op::RequireValue)
    return saveValue(result);
  if (operatorMayFail(*result))
    checkForFailureNow(result);
  return result;
}

ExprRef PreludeBuilder::lowerLet(const Expr &e, bool isTail) {
  const ExprRef &body = e.operands[1];
  ExprRef value = lower(e.operands[0], isTail && body->effects.accessCount == 0);
  SaveAndRestore outer(boundValues);
  boundValues[e.variable.get()] = value;
  bool hasFailed = mayBeInterrupted || !value->mayFail;
  ExprRef result = needsPrelude(*body) ? lower(body, isTail) : saveValue(lowerWithinStep(body));
  return withSourceRange(hasFailed && !result->constant ? result : afterEvaluating(value, result), e.range);
}

ExprRef PreludeBuilder::lowerShortCircuit(const ExprRef &e, bool isTail) {
  std::vector<ExprRef> operands = e->operands;
  size_t pending = countWithAccesses(operands);
  operands[0] = lowerNextOperand(operands[0], isTail, pending);
  for (size_t i = 1; i < operands.size(); ++i) {
    pending -= operands[i]->effects.accessCount != 0;
    operands[i] = lowerConditionalOperand(operands[0], i == 1 && e->op != Op::Or, operands[i], isTail && pending == 0);
  }
  if (e->op == Op::Conditional && operands[0]->constant)
    return operands[operands[0]->isConstantBool(true) ? 1 : 2];
  return withOperands(e, std::move(operands));
}

ExprRef PreludeBuilder::lowerConditionalOperand(ExprRef &condition, bool when, const ExprRef &operand, bool isTail) {
  if (condition->isConstantBool(when))
    return lower(operand, isTail);
  std::vector<StmtRef> own = std::exchange(statements, {});
  size_t firstScratch = scratchVariables.size(), accessesBefore = accessCount;
  SaveAndRestore conditional(mayBeShortCircuited, true);
  ExprRef value = lower(operand, isTail);
  std::swap(own, statements);
  if (own.empty())
    return value;
  if (condition->constant) {
    append_range(unreachableCode, own);
    scratchVariables.resize(firstScratch);
    return value->constant ? value : failingExpr(value->type);
  }
  SMRange written = condition->range, shown = written.isValid() ? written : range;
  // Dead values in scratch variables would only add states. So reset those of a skipped operand, and save only the
  // condition's outcome instead of the values that it read.
  std::vector<StmtRef> resets;
  for (const ExprRef &place : drop_begin(scratchVariables, firstScratch))
    resets.push_back(simpleStmt(Kind::Reset, shown, place));
  if (needsAccessMarkers && accessCount != accessesBefore) {
    ExprRef kept = newScratch(condition->type, shown);
    statements.push_back(assign(kept, std::exchange(condition, kept), shown));
  }
  StmtRef taken = block(shown, std::move(own)), skipped = block(shown, std::move(resets));
  statements.push_back(
      ifElse(shown, withSourceRange(condition, written), when ? taken : skipped, when ? skipped : taken));
  return value;
}

Stmt PreludeBuilder::buildCall(const Expr &call, SMRange shown, ExprMapper evaluate) {
  SMRange written = context.libraryCall.isValid() ? context.libraryCall : shown;
  Stmt result{call.name ? Kind::Invoke : Kind::Call, call.name ? written : shown};
  result.name = mapIndices(call.name, evaluate);
  result.function = call.function;
  // Arguments passed by value need no copy if no shared read or call occurs in the first of them or later. Indices, as
  // in `m[i].f()` or a reference argument `a[i]`, are used later, and so may always need one.
  auto isValue = [&](size_t i) {
    return !call.name && call.function->parameters[i]->storage != Storage::SubstitutedParameter;
  };
  size_t firstValue = 0;
  while (firstValue < call.operands.size() && !isValue(firstValue))
    ++firstValue;
  bool areUsedAtOnce = countWithAccesses(ArrayRef(call.operands).drop_front(firstValue)) == 0;
  for (auto [i, argument] : enumerate(call.operands)) {
    std::optional<SaveAndRestore<bool>> immediate;
    if (areUsedAtOnce && isValue(i))
      immediate.emplace(mayBeInterrupted, false);
    result.operands.push_back(evaluate(argument));
  }
  if (call.name) {
    // Restore the source ranges, so that a trace shows the arguments as written.
    for (auto [value, argument] : zip(result.operands, call.operands))
      value = withSourceRange(value, argument->range);
    return result;
  }
  StatementContext inside = context;
  inside.isWithinStep |= call.function->form() == Function::Form::WithinOneStep;
  inside.followsAccess = result.runsInPrelude = call.function->form() == Function::Form::SharedReadsAreSteps;
  inside.libraryCall = call.function->isLibrary ? written : SMRange();
  result.children = {orderStatement(call.body, inside)};
  return result;
}

StmtRef PreludeBuilder::finishCall(Stmt call) const {
  bool becomesStep = !context.isWithinStep && call.function && call.function->form() == Function::Form::WithinOneStep;
  call.inheritsIdle |= call.function && call.target;
  StmtRef result = make(std::move(call));
  return becomesStep ? atomic(result->range, {result}) : result;
}

ExprRef PreludeBuilder::lowerCall(const Expr &call, bool isTail) {
  bool isAccess = call.name || call.function->form() != Function::Form::WithinOneStep, isLast = isTail && isAccess;
  size_t pending = countWithAccesses(expressionsOf(call)) + isAccess;
  Stmt steps = buildCall(call, isLast && call.name ? range : call.range,
                         [&](const ExprRef &value) { return lowerNextOperand(value, isTail, pending); });
  mayBeInterrupted &= !isLast;
  ExprRef result = mayBeInterrupted && !context.isWithinStep ? newScratch(storedType(call), call.range)
                                                             : newTemporaryExpr("result", storedType(call), call.range);
  steps.target = result;
  steps.isInExpression = true;
  if (call.name)
    addAccessMarker();
  else
    accessCount += isAccess;
  statements.push_back(finishCall(std::move(steps)));
  return result;
}

} // namespace tenon::ir
