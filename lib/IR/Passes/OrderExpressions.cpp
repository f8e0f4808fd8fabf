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
  ExprRef expression(const ExprRef &e) override {
    if (e->constant || (e->operands.empty() && !e->body))
      return folded(e);
    if (auto known = done.find(e.get()); known != done.end())
      return known->second;
    ExprRef result = settle(e);
    done[e.get()] = result;
    return result;
  }

private:
  ExprRef settle(const ExprRef &e) {
    if (e->op == Op::Conditional && e->operand(0).constant)
      return expression(e->operands[e->operand(0).isConstantBool(true) ? 1 : 2]);
    if (e->op == Op::Let) {
      ExprRef value = expression(e->operands[0]);
      return withSourceRange(after(value, substitute(expression(e->operands[1]), {{e->variable.get(), value}})),
                             e->range);
    }
    if (e->op != Op::Inlined)
      return rewriteParts(e);
    ExprRef result = temporary("result", storedType(*e), e->range);
    Stmt call{Kind::Call, e->range, {orderStatement(e->body, {.isWithinStep = true})}, {}, result};
    for (const ExprRef &argument : e->operands)
      call.operands.push_back(expression(argument));
    call.function = e->function;
    call.isInExpression = true;
    return make(
        Expr{.op = Op::Do, .type = e->type, .operands = {result}, .range = e->range, .body = make(std::move(call))});
  }

  DenseMap<const Expr *, ExprRef> done;
};

} // namespace

ExprRef withCallsAsDo(const ExprRef &e) {
  return CallToDoRewriter().expression(e);
}

static bool hasCall(ArrayRef<ExprRef> values, function_ref<bool(const Expr &)> isSought) {
  return any_of(values, [&](const ExprRef &e) {
    return e->effects.has(Effects::Calls) && (isSought(*e) || hasCall(expressionsOf(*e), isSought));
  });
}

static size_t countWithAccesses(ArrayRef<ExprRef> values) {
  return count_if(values, [](const ExprRef &e) { return e->effects.accesses != 0; });
}

Prelude::Prelude(SMRange range, ArrayRef<ExprRef> values, Use use, const StatementContext &around,
                 std::vector<StmtRef> &unreached)
    : range(range), use(use), around(around), unreached(unreached), pendingValues(countWithAccesses(values)) {
  bool callsActing = use == Use::Call || hasCall(values, [](const Expr &e) {
                       return e.function && e.function->effects.has(Effects::HasSideEffects);
                     });
  if (callsActing || (around.offersOperations && !around.isWithinStep))
    unstableReads = Effects::ReadsOwn;
  size_t count = use == Use::Local ? 0 : use == Use::Access || use == Use::Arguments ? 1 : 2;
  for (const ExprRef &value : values)
    count += value->effects.accesses;
  if (around.isWithinStep) {
    if (StmtRef read = around.isPlainAccess ? nullptr : readMarkerFor(values))
      parts.push_back(read);
    unstableReads |= Effects::ReadsShared;
    mayBeInterrupted = use == Use::Call || hasCall(values, [](const Expr &e) {
                         return e.name || (e.function && e.function->form() == Function::Form::Steps);
                       });
  } else {
    mayBeInterrupted = marksAccesses = count > (around.followsAccess ? 0 : 1);
  }
}

StmtRef Prelude::statement() const {
  return parts.empty() ? nullptr : compound(around.isWithinStep ? Kind::Block : Kind::Prelude, range, parts);
}

void Prelude::addAccessMarker() {
  ++accesses;
  if (marksAccesses)
    parts.push_back(compound(Kind::Access, range));
}

ExprRef Prelude::newScratch(DataType type, SMRange where) {
  return scratches.emplace_back(scratch(type, where));
}

void Prelude::failNow(const ExprRef &value) {
  if (mayBeInterrupted && value->mayFail)
    parts.push_back(simple(Kind::Evaluate, range, nullptr, value));
}

ExprRef Prelude::saveValue(const ExprRef &value) {
  auto isPassedByReference = [](const Variable &variable) { return variable.isPassedByReference; };
  bool mayChange =
      mayBeInterrupted && (value->effects.has(unstableReads) ||
                           ((unstableReads & Effects::ReadsOwn) != 0 && mentions(*value, isPassedByReference)));
  if (!mayChange) {
    failNow(value);
    return value;
  }
  if (mayLackValue(*value)) {
    ExprRef hasValue = make({Op::HasValue, DataType::boolean(), {value}, value->range});
    ExprRef kept = saveValue(hasValue);
    return conditionalOf(kept, saveValue(conditionalOf(withoutFailure(hasValue), valueIfPresent(value), number(0))),
                         neutralValueOf(Op::Min));
  }
  ExprRef kept = around.isWithinStep ? temporary("value", storedType(*value), value->range)
                                     : newScratch(storedType(*value), value->range);
  parts.push_back(assign(kept, value, range));
  return kept;
}

ExprRef Prelude::load(const ExprRef &place, bool isLast) {
  if (around.isWithinStep || !isSharedPlace(*place))
    return saveValue(place);
  addAccessMarker();
  if (around.waitsForChange)
    parts.push_back(simple(Kind::Note, range, place));
  mayBeInterrupted &= !isLast;
  // The last read can normally stay in the statement itself. But if short-circuiting may skip it, the statement may share
  // its step with an earlier access, and so must use a copy instead of naming the shared variable.
  if (isLast && !(isConditional && marksAccesses))
    return place;
  ExprRef kept =
      isLast ? temporary("value", storedType(*place), place->range) : newScratch(storedType(*place), place->range);
  parts.push_back(atomic(range, {assign(kept, place, range)}));
  return kept;
}

bool Prelude::needsPrelude(const Expr &e) const {
  return e.effects.has(Effects::Calls) || (!around.isWithinStep && e.effects.accesses != 0);
}

ExprRef Prelude::next(const ExprRef &value) {
  return lowerNext(value, use == Use::Local && !around.isWithinStep, pendingValues);
}

ExprRef Prelude::lowerNext(const ExprRef &e, bool isTail, size_t &pending) {
  pending -= e->effects.accesses != 0;
  return lower(e, isTail && pending == 0);
}

ExprRef Prelude::lower(const ExprRef &e, bool isTail) {
  if ((e->constant && !e->effects.has(Effects::HasSideEffects)) || (!needsPrelude(*e) && !mayBeInterrupted))
    return lowerWithinStep(e);
  if (const Variable *root = rootOf(*e); root && !bound.contains(root)) {
    size_t pending = countWithAccesses(indicesOf(*e)) + isSharedPlace(*e);
    return load(mapIndices(e, [&](const ExprRef &index, DataType) { return lowerNext(index, isTail, pending); }),
                isTail);
  }
  if (isBinder(e->op) && needsStatements(e->instance(), around.isWithinStep))
    return lowerAsLoop(*e);
  if (isBinder(e->op))
    return saveValue(withOperands(e, {lower(e->operands[0], isTail), lowerWithinStep(e->operands[1])}));
  switch (e->op) {
  case Op::Variable:
    return lowerWithinStep(e);
  case Op::Sure:
  case Op::Then: // At this stage, an AfterEvaluating comes only from a function that was inlined as an expression.
    return saveValue(lowerWithinStep(e));
  case Op::And:
  case Op::Or:
  case Op::Conditional:
    return lowerShortCircuit(e, isTail);
  case Op::Let:
    return lowerLet(*e, isTail);
  case Op::Inlined:
  case Op::Invoke:
    return lowerCall(*e, isTail);
  default:
    break;
  }
  std::vector<ExprRef> operands;
  for (size_t pending = countWithAccesses(e->operands); const ExprRef &operand : e->operands)
    operands.push_back(lowerNext(operand, isTail, pending));
  ExprRef result = withOperands(e, std::move(operands));
  if (e->op == Op::Present)
    return saveValue(result);
  if (failsByItself(*result))
    failNow(result);
  return result;
}

ExprRef Prelude::lowerLet(const Expr &e, bool isTail) {
  const ExprRef &body = e.operands[1];
  ExprRef value = lower(e.operands[0], isTail && body->effects.accesses == 0);
  SaveAndRestore outer(bound);
  bound[e.variable.get()] = value;
  bool hasFailed = mayBeInterrupted || !value->mayFail;
  ExprRef result = needsPrelude(*body) ? lower(body, isTail) : saveValue(lowerWithinStep(body));
  return withSourceRange(hasFailed && !result->constant ? result : after(value, result), e.range);
}

ExprRef Prelude::lowerShortCircuit(const ExprRef &e, bool isTail) {
  std::vector<ExprRef> operands = e->operands;
  size_t pending = countWithAccesses(operands);
  operands[0] = lowerNext(operands[0], isTail, pending);
  for (size_t i = 1; i < operands.size(); ++i) {
    pending -= operands[i]->effects.accesses != 0;
    operands[i] = lowerIf(operands[0], i == 1 && e->op != Op::Or, operands[i], isTail && pending == 0);
  }
  if (e->op == Op::Conditional && operands[0]->constant)
    return operands[operands[0]->isConstantBool(true) ? 1 : 2];
  return withOperands(e, std::move(operands));
}

ExprRef Prelude::lowerIf(ExprRef &condition, bool when, const ExprRef &operand, bool isTail) {
  if (condition->isConstantBool(when))
    return lower(operand, isTail);
  std::vector<StmtRef> own = std::exchange(parts, {});
  size_t firstScratch = scratches.size(), accessesBefore = accesses;
  SaveAndRestore conditional(isConditional, true);
  ExprRef value = lower(operand, isTail);
  std::swap(own, parts);
  if (own.empty())
    return value;
  if (condition->constant) {
    append_range(unreached, own);
    scratches.resize(firstScratch);
    return value->constant ? value : failure(value->type);
  }
  SMRange written = condition->range, shown = written.isValid() ? written : range;
  // Dead values in scratch variables would only add states. So reset those of a skipped operand, and save only the
  // condition's outcome instead of the values that it read.
  std::vector<StmtRef> resets;
  for (const ExprRef &place : drop_begin(scratches, firstScratch))
    resets.push_back(simple(Kind::Reset, shown, place));
  if (marksAccesses && accesses != accessesBefore) {
    ExprRef kept = newScratch(condition->type, shown);
    parts.push_back(assign(kept, std::exchange(condition, kept), shown));
  }
  StmtRef taken = block(shown, std::move(own)), skipped = block(shown, std::move(resets));
  parts.push_back(ifElse(shown, withSourceRange(condition, written), when ? taken : skipped, when ? skipped : taken));
  return value;
}

Stmt Prelude::callOf(const Expr &call, SMRange shown, ExprMapper evaluate) {
  SMRange written = around.libraryCall.isValid() ? around.libraryCall : shown;
  Stmt result{call.name ? Kind::Invoke : Kind::Call, call.name ? written : shown};
  result.name = mapIndices(call.name, evaluate);
  result.function = call.function;
  // Arguments passed by value need no copy if no shared read or call occurs in the first of them or later. Indices, as in
  // `m[i].f()` or a reference argument `a[i]`, are used later, and so may always need one.
  auto isValue = [&](size_t i) { return !call.name && call.function->parameters[i]->storage != Storage::Prefix; };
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
  StatementContext inside = around;
  inside.isWithinStep |= call.function->form() == Function::Form::Computes;
  inside.followsAccess = result.onlyComputes = call.function->form() == Function::Form::Reads;
  inside.libraryCall = call.function->isLibrary ? written : SMRange();
  result.children = {orderStatement(call.body, inside)};
  return result;
}

StmtRef Prelude::finishCall(Stmt call) const {
  bool becomesStep = !around.isWithinStep && call.function && call.function->form() == Function::Form::Computes;
  call.inheritsIdle |= call.function && call.target;
  StmtRef result = make(std::move(call));
  return becomesStep ? atomic(result->range, {result}) : result;
}

ExprRef Prelude::lowerCall(const Expr &call, bool isTail) {
  bool isAccess = call.name || call.function->form() != Function::Form::Computes, isLast = isTail && isAccess;
  size_t pending = countWithAccesses(expressionsOf(call)) + isAccess;
  Stmt steps = callOf(call, isLast && call.name ? range : call.range,
                      [&](const ExprRef &value) { return lowerNext(value, isTail, pending); });
  mayBeInterrupted &= !isLast;
  ExprRef result = mayBeInterrupted && !around.isWithinStep ? newScratch(storedType(call), call.range)
                                                            : temporary("result", storedType(call), call.range);
  steps.target = result;
  steps.isInExpression = true;
  if (call.name)
    addAccessMarker();
  else
    accesses += isAccess;
  parts.push_back(finishCall(std::move(steps)));
  return result;
}

} // namespace tenon::ir
