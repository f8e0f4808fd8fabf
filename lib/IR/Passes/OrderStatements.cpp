//===- OrderStatements.cpp - Adding preludes to statements ----------------===//

#include "Order.h"
#include "UpdatedPlace.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon::ir {

static bool isInsertOrRemove(const Stmt &s) {
  return s.kind == Kind::Insert || s.kind == Kind::Remove;
}

unsigned directAccessCountOf(const Stmt &s) {
  if (s.target && isSharedPlace(*s.target))
    return s.kind == Kind::Update || s.kind == Kind::Receive || isInsertOrRemove(s) ? 2 : 1;
  return s.isSynchronization() || s.usesQueue() || s.kind == Kind::Synchronized ? 1 : 0;
}

/// Returns true if a statement within a step reads the shared place that it changes. `+=` on a container does not.
static bool readsItsTarget(const Stmt &s) {
  return s.usesQueue() || (is_contained({Kind::Update, Kind::Lock, Kind::Unlock, Kind::Synchronized}, s.kind) &&
                           s.target && isSharedPlace(*s.target));
}

/// Returns true if a statement is just a call, such as `f()` or `x = f()`, that can store its result directly.
static bool isDirectCall(const Stmt &s) {
  if (s.kind != Kind::Evaluate && (s.kind != Kind::Assign || isSharedPlace(*s.target)))
    return false;
  const Expr &call = *s.value();
  return call.op == Op::Invoke ||
         (call.op == Op::InlinedCall && call.function->form() != Function::Form::SharedReadsAreSteps);
}

static ValueUse valueUseOfCall(const Stmt &s) {
  const FunctionRef &function = s.value()->function;
  if (!function)
    return ValueUse::OneAccess;
  if (function->form() != Function::Form::StatementsAreSteps)
    return ValueUse::NoAccess;
  bool hasPrefix = any_of(function->parameters,
                          [](const VariableRef &one) { return one->storage == Storage::SubstitutedParameter; });
  return s.target || hasPrefix ? ValueUse::NeededAcrossCall : ValueUse::PassedAsArguments;
}

static StmtRef prependIfAny(const StmtRef &before, const StmtRef &own) {
  return before ? block(own->range, {before, own}) : own;
}

namespace {

/// Rewrites one statement so that the shared reads and calls in its expressions become separate statements before it.
class StatementOrderer {
public:
  explicit StatementOrderer(const StatementContext &around) : context(around) {}

  StmtRef run(const StmtRef &s) {
    StmtRef result = lower(s);
    return unreachableCode.empty()
               ? result
               : block(s->range, {result, compoundStmt(Kind::Unreached, s->range, unreachableCode)});
  }

private:
  StmtRef lower(const StmtRef &s) {
    switch (s->kind) {
    case Kind::Declare:
      return lowerDeclaration(s);
    case Kind::Assume:
    case Kind::Assert:
      return lowerAssumeOrAssert(*s);
    case Kind::If:
      return lowerIf(s);
    case Kind::While:
    case Kind::DoWhile:
      return lowerLoop(s);
    case Kind::Choose:
      return lowerChoose(*s);
    case Kind::Switch:
      return lowerSwitch(*s);
    case Kind::Prelude: // Within an atomic step, as in the retest of an `assume`, a Prelude becomes a plain Block.
      return compoundStmt(context.isWithinStep ? Kind::Block : Kind::Prelude, s->range, orderAll(s->children));
    case Kind::RetryLoop:
      context.waitsForChange = s->waitsForChange;
      [[fallthrough]];
    case Kind::Await: {
      std::vector<StmtRef> children{lowerTestStatement(s->child(0))};
      append_range(children, orderAll(ArrayRef(s->children).drop_front()));
      return withChildren(s, std::move(children));
    }
    default:
      context.isInNonAtomicAccess |= s->wrapsNonAtomicAccess;
      context.isWithinStep |= s->isAtomic();
      if (s->target || s->name || !s->operands.empty())
        return isDirectCall(*s) ? lowerDirectCall(*s) : lowerSimpleStatement(*s);
      return withChildren(s, orderAll(s->children));
    }
  }

  std::vector<StmtRef> orderAll(ArrayRef<StmtRef> statements) const {
    std::vector<StmtRef> all;
    for (const StmtRef &s : statements)
      all.push_back(orderStatement(s, context));
    return all;
  }

  StmtRef lowerDeclaration(const StmtRef &s) {
    StmtRef bare = simpleStmt(Kind::Declare, s->range, s->target);
    if (!s->operands.empty())
      return make(Stmt{.range = s->range,
                       .children = {bare, lower(assign(s->target, s->value(), s->range))},
                       .isConstantInit = s->isConstantInit});
    // Within a step, reset the variable, so that it does not keep its value from an earlier loop iteration.
    return context.isWithinStep ? simpleStmt(Kind::Reset, s->range, s->target) : bare;
  }

  static ExprRef lowerIndices(const ExprRef &place, PreludeBuilder &prelude) {
    return place ? mapIndices(place, [&](const ExprRef &index, DataType) { return prelude.lowerNextValue(index); })
                 : nullptr;
  }

  /// Reads the target of an update. Returns the old value, and sets `place` to where the new value must be written.
  static ExprRef loadForUpdate(ExprRef &place, PreludeBuilder &prelude) {
    UpdatedPlace updated(place);
    ExprRef read = prelude.load(updated.placeToRead()), old = updated.oldValueIn(read);
    if (old != read)
      prelude.checkForFailureNow(old);
    place = updated.placeToWrite(read);
    return old;
  }

  StmtRef lowerDirectCall(const Stmt &s) {
    ExprList values = s.target ? indicesOf(*s.target) : ExprList();
    append_range(values, expressionsOf(*s.value()));
    PreludeBuilder prelude(s.range, values, valueUseOfCall(s), context, unreachableCode);
    ExprRef target = lowerIndices(s.target, prelude);
    bool isDeclared = s.target && s.target->variable && s.target->variable->range.Start == s.range.Start;
    Stmt own = prelude.buildCall(*s.value(), s.target && !isDeclared ? s.range : s.value()->range,
                                 [&](const ExprRef &value) { return prelude.lowerNextValue(value); });
    own.target = target;
    own.inheritsIdle = s.inheritsIdle;
    if (own.name)
      prelude.addAccessMarker();
    return prependIfAny(prelude.buildPrelude(), prelude.finishCall(std::move(own)));
  }

  StmtRef lowerSimpleStatement(const Stmt &s) {
    constexpr ValueUse Uses[] = {ValueUse::NoAccess, ValueUse::OneAccess, ValueUse::ReadThenWrite};
    PreludeBuilder prelude(s.range, evaluatedExpressionsOf(s), Uses[directAccessCountOf(s)], context, unreachableCode);
    if (context.isWithinStep && readsItsTarget(s))
      prelude.addStatement(simpleStmt(Kind::ReadMarker, {}, nullptr, boolLiteral(true)));
    Stmt own = s;
    own.name = mapIndices(s.name, [&](const ExprRef &index) { return prelude.lowerNextValue(index); });
    if (s.usesQueue())
      own.operands[0] = lowerIndices(s.value(), prelude);
    own.target = lowerIndices(s.target, prelude);
    bool loads = s.kind == Kind::Update || (isInsertOrRemove(s) && !context.isWithinStep && isSharedPlace(*s.target));
    ExprRef old = loads ? loadForUpdate(own.target, prelude) : nullptr;
    for (ExprRef &operand : drop_begin(own.operands, s.usesQueue() ? 1 : 0))
      operand = prelude.lowerNextValue(operand);
    if (old && isInsertOrRemove(
                   s)) { // For `+=` or `-=` on a shared container, write back the copy that was read, and change that.
      StmtRef restore = assign(own.target, converted(old, own.target->type), s.range);
      own.target = unwrapOption(own.target);
      prelude.addAccessMarker();
      return prependIfAny(prelude.buildPrelude(), atomic(s.range, {restore, make(std::move(own))}));
    }
    if (old) {
      own.kind = Kind::Assign;
      own.operands = {converted(binary(s.op, old, own.value(), s.range), own.target->type)};
    }
    own.children = orderAll(s.children);
    if (directAccessCountOf(s) != 0)
      prelude.addAccessMarker();
    if (s.kind == Kind::Receive && !context.isWithinStep && isSharedPlace(*s.target)) {
      ExprRef target = std::exchange(own.target, newScratchExpr(storedType(*s.target), s.target->range));
      prelude.addStatement(make(own));
      prelude.addAccessMarker();
      own = *assign(target, own.target, s.range);
    }
    return prependIfAny(prelude.buildPrelude(), asOneStep(make(std::move(own))));
  }

  /// Wraps a statement in an Atomic if it uses shared variables or changes a container. Locks and queues are wrapped by
  /// their own passes.
  StmtRef asOneStep(const StmtRef &s) const {
    bool computes = s->kind == Kind::Assign || s->kind == Kind::Return;
    bool needsStep =
        computes ? s->effects.has(Effects::ReadsShared) || directAccessCountOf(*s) != 0 : isInsertOrRemove(*s);
    return needsStep && !context.isWithinStep ? atomic(s->range, {s}) : s;
  }

  StmtRef lowerAsSingleTest(const ExprRef &condition, const StatementContext &where) {
    PreludeBuilder prelude(condition->range, condition, ValueUse::NoAccess, where, unreachableCode);
    ExprRef value = prelude.lowerNextValue(condition);
    return make(Stmt{.kind = Kind::Test,
                     .range = condition->range,
                     .children = {prelude.buildPrelude()},
                     .operands = {value},
                     .takesStep = !condition->constant});
  }

  /// Lowers a condition to a test statement. If it has several shared reads or calls, `&&` and `||` become control
  /// flow. So with shared a and b, `a && b` is two steps, and saves no value between them.
  StmtRef lowerCondition(const ExprRef &condition, StatementContext where) {
    const ExprRef &inner = condition->op == Op::Not ? condition->operands.front() : condition;
    if (where.isWithinStep || condition->constant || (inner->op != Op::And && inner->op != Op::Or) ||
        inner->effects.accessCount <= (where.followsAccess ? 0 : 1))
      return lowerAsSingleTest(condition, where);
    where.followsAccess = true;
    bool needsAll = inner->op == Op::And;
    StmtRef first = lowerCondition(inner->operands[0], where), second = lowerCondition(inner->operands[1], where);
    StmtRef both = first->isConstantTest(needsAll)
                       ? second
                       : compoundStmt(needsAll ? Kind::AndTest : Kind::OrTest, inner->range, {first, second});
    return inner == condition ? both : compoundStmt(Kind::NotTest, condition->range, {both});
  }

  StmtRef lowerTestStatement(const Stmt &written) {
    Stmt result = *lowerCondition(written.value(), context);
    if (result.children.empty() && !result.effects.has(Effects::ReadsShared))
      result.range = written.range;
    return make(std::move(result));
  }

  StmtRef lowerAssumeOrAssert(const Stmt &s) {
    StmtRef tested = lowerCondition(s.value(), context);
    if (tested->kind != Kind::Test) { // The condition takes several steps. If it is false, fail in the step of its last
                                      // shared read or call.
      StmtRef fails =
          atomic(s.range, {simpleStmt(Kind::Assert, s.range, nullptr, boolLiteral(false, s.value()->range))});
      return prependIfAny(
          compoundStmt(Kind::Prelude, s.range, {compoundStmt(Kind::If, s.range, {tested, block(s.range), fails})}),
          atomic(s.range, {}));
    }
    Stmt copy = s;
    copy.operands = tested->operands;
    StmtRef own = make(std::move(copy));
    if (!context.isWithinStep && (!tested->children.empty() || own->effects.has(Effects::ReadsShared)))
      own = atomic(s.range, {own});
    return prependIfAny(tested->children.empty() ? nullptr : tested->children.front(), own);
  }

  StmtRef lowerIf(const StmtRef &s) {
    StmtRef tested = lowerTestStatement(s->child(0));
    std::vector<StmtRef> arms = orderAll(ArrayRef(s->children).drop_front());
    if (!tested->isConstantTest(true) && !tested->isConstantTest(false))
      return withChildren(s, {tested, arms[0], arms[1]});
    unreachableCode.push_back(arms[tested->isConstantTest(true)]);
    return prependIfAny(s->child(0).takesStep && !context.isWithinStep ? atomic(s->range, {}) : nullptr,
                        arms[tested->isConstantTest(false)]);
  }

  StmtRef lowerLoop(const StmtRef &s) {
    Stmt ordered = *s;
    ordered.children = {lowerTestStatement(s->child(0)), orderStatement(s->children[1], context),
                        orderStatement(s->children[2], context)};
    if (!context.isWithinStep)
      ordered.operands.clear();
    else if (s->effects.has(Effects::MayWaitOrChoose) ||
             contains(*s, [](const Stmt &part) { return part.kind == Kind::ConfinedSelect; }))
      ordered.target =
          make({Op::Tuple, {}, {newTemporaryExpr("digits", {}, s->range), newTemporaryExpr("weight", {}, s->range)}});
    StmtRef result = make(std::move(ordered));
    return s->kind == Kind::While && result->child(0).isConstantTest(false)
               ? compoundStmt(Kind::Unreached, s->range, {result})
               : result;
  }

  /// Lowers a `switch` to a Select with one branch per case, whose first step tests the value. Within a step, lowers it
  /// to a chain of `if` statements.
  StmtRef lowerSwitch(const Stmt &s) {
    PreludeBuilder prelude(s.range, s.operands, ValueUse::NoAccess, context, unreachableCode);
    ExprRef kept = newTemporaryExpr("value", s.value()->type, s.value()->range);
    StmtRef load = assign(kept, prelude.lowerNextValue(s.value()), s.range), chain;
    std::vector<StmtRef> branches;
    for (const StmtRef &one : reverse(s.children)) {
      ExprRef holds = substitute(one->value(), {{s.target->variable.get(), kept}});
      StmtRef body = orderStatement(one->children.front(), context);
      if (context.isWithinStep)
        chain = chain ? ifElse(s.range, holds, body, chain) : body;
      else
        branches.insert(branches.begin(), block(one->range, {atomic(s.range, {load, assume(holds)}), body}));
    }
    return compoundStmt(Kind::Breakable, s.range,
                        {prelude.buildPrelude(),
                         chain ? block(s.range, {load, chain}) : compoundStmt(Kind::Select, s.range, branches)});
  }

  StmtRef lowerChoose(const Stmt &s) {
    Stmt pick{Kind::Pick, s.range, {}, s.operands, s.target};
    pick.text = s.target->variable->name;
    StmtRef first = orderStatement(atomic(s.range, {make(std::move(pick))}), context);
    if (!context.isWithinStep)
      first = compoundStmt(Kind::Prelude, s.range, {first});
    return compoundStmt(Kind::ConfinedSelect, s.range,
                        {block(s.range, {first, orderStatement(s.children.front(), context)})});
  }

  StatementContext context;
  std::vector<StmtRef> unreachableCode;
};

class AccessOrderingPass final : public Rewriter {
public:
  explicit AccessOrderingPass(const Unit &unit) : context{.offersOperations = !unit.operations.empty()} {}
  ExprRef rewriteExpr(const ExprRef &condition) override { return withCallsAsDo(condition); }
  StmtRef rewriteStmt(const StmtRef &s) override { return orderStatement(s, context); }

private:
  StatementContext context;
};

} // namespace

StmtRef orderStatement(const StmtRef &s, const StatementContext &around) {
  return StatementOrderer(around).run(s);
}

bool orderAccesses(Unit &unit, const PassContext &) {
  AccessOrderingPass(unit).run(unit);
  return true;
}

} // namespace tenon::ir
