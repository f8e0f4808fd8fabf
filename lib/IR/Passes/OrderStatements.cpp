//===- OrderStatements.cpp - Adding preludes to statements ----------------===//

#include "Order.h"
#include "UpdatedPlace.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/Walk.h"

using namespace llvm;

namespace tenon::ir {

static bool changesMember(const Stmt &s) {
  return s.kind == Kind::Insert || s.kind == Kind::Remove;
}

unsigned ownAccessesOf(const Stmt &s) {
  if (s.target && isSharedPlace(*s.target))
    return s.kind == Kind::Update || s.kind == Kind::Receive || changesMember(s) ? 2 : 1;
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
  return call.op == Op::Invoke || (call.op == Op::Inlined && call.function->form() != Function::Form::Reads);
}

static Use useOfCall(const Stmt &s) {
  const FunctionRef &function = s.value()->function;
  if (!function)
    return Use::Access;
  if (function->form() != Function::Form::Steps)
    return Use::Local;
  bool hasPrefix = any_of(function->parameters, [](const VariableRef &one) { return one->storage == Storage::Prefix; });
  return s.target || hasPrefix ? Use::Call : Use::Arguments;
}

static StmtRef behind(const StmtRef &before, const StmtRef &own) {
  return before ? block(own->range, {before, own}) : own;
}

namespace {

/// Rewrites one statement so that the shared reads and calls in its expressions become separate statements before it.
class StatementOrder {
public:
  explicit StatementOrder(const StatementContext &around) : around(around) {}

  StmtRef run(const StmtRef &s) {
    StmtRef result = lower(s);
    return unreached.empty() ? result : block(s->range, {result, compound(Kind::Unreached, s->range, unreached)});
  }

private:
  StmtRef lower(const StmtRef &s) {
    switch (s->kind) {
    case Kind::Declare:
      return declare(s);
    case Kind::Assume:
    case Kind::Assert:
      return claim(*s);
    case Kind::If:
      return branch(s);
    case Kind::While:
    case Kind::DoWhile:
      return loop(s);
    case Kind::Choose:
      return choose(*s);
    case Kind::Switch:
      return dispatch(*s);
    case Kind::Prelude: // Within an atomic step, as in the retest of an `assume`, a Prelude becomes a plain Block.
      return compound(around.isWithinStep ? Kind::Block : Kind::Prelude, s->range, orderAll(s->children));
    case Kind::Rounds:
      around.waitsForChange = s->waitsForChange;
      [[fallthrough]];
    case Kind::Await: {
      std::vector<StmtRef> children{testOf(s->child(0))};
      append_range(children, orderAll(ArrayRef(s->children).drop_front()));
      return withChildren(s, std::move(children));
    }
    default:
      around.isPlainAccess |= s->isPlain;
      around.isWithinStep |= s->isAtomic();
      if (s->target || s->name || !s->operands.empty())
        return isDirectCall(*s) ? call(*s) : step(*s);
      return withChildren(s, orderAll(s->children));
    }
  }

  std::vector<StmtRef> orderAll(ArrayRef<StmtRef> statements) const {
    std::vector<StmtRef> all;
    for (const StmtRef &s : statements)
      all.push_back(orderStatement(s, around));
    return all;
  }

  StmtRef declare(const StmtRef &s) {
    StmtRef bare = simple(Kind::Declare, s->range, s->target);
    if (!s->operands.empty())
      return make(Stmt{.range = s->range,
                       .children = {bare, lower(assign(s->target, s->value(), s->range))},
                       .isConstantInit = s->isConstantInit});
    // Within a step, reset the variable, so that it does not keep its value from an earlier loop iteration.
    return around.isWithinStep ? simple(Kind::Reset, s->range, s->target) : bare;
  }

  static ExprRef locate(const ExprRef &place, Prelude &prelude) {
    return place ? mapIndices(place, [&](const ExprRef &index, DataType) { return prelude.next(index); }) : nullptr;
  }

  /// Reads the target of an update. Returns the old value, and sets `place` to where the new value must be written.
  static ExprRef loadForUpdate(ExprRef &place, Prelude &prelude) {
    UpdatedPlace updated(place);
    ExprRef read = prelude.load(updated.source()), old = updated.valueIn(read);
    if (old != read)
      prelude.failNow(old);
    place = updated.targetAfter(read);
    return old;
  }

  StmtRef call(const Stmt &s) {
    ExprList values = s.target ? indicesOf(*s.target) : ExprList();
    append_range(values, expressionsOf(*s.value()));
    Prelude prelude(s.range, values, useOfCall(s), around, unreached);
    ExprRef target = locate(s.target, prelude);
    bool isDeclared = s.target && s.target->variable && s.target->variable->range.Start == s.range.Start;
    Stmt own = prelude.callOf(*s.value(), s.target && !isDeclared ? s.range : s.value()->range,
                              [&](const ExprRef &value) { return prelude.next(value); });
    own.target = target;
    own.inheritsIdle = s.inheritsIdle;
    if (own.name)
      prelude.addAccessMarker();
    return behind(prelude.statement(), prelude.finishCall(std::move(own)));
  }

  StmtRef step(const Stmt &s) {
    constexpr Use Uses[] = {Use::Local, Use::Access, Use::Accesses};
    Prelude prelude(s.range, valuesOf(s), Uses[ownAccessesOf(s)], around, unreached);
    if (around.isWithinStep && readsItsTarget(s))
      prelude.add(simple(Kind::Read, {}, nullptr, truth(true)));
    Stmt own = s;
    own.name = mapIndices(s.name, [&](const ExprRef &index) { return prelude.next(index); });
    if (s.usesQueue())
      own.operands[0] = locate(s.value(), prelude);
    own.target = locate(s.target, prelude);
    bool loads = s.kind == Kind::Update || (changesMember(s) && !around.isWithinStep && isSharedPlace(*s.target));
    ExprRef old = loads ? loadForUpdate(own.target, prelude) : nullptr;
    for (ExprRef &operand : drop_begin(own.operands, s.usesQueue() ? 1 : 0))
      operand = prelude.next(operand);
    if (old && changesMember(s)) { // For `+=` or `-=` on a shared container, write back the copy that was read, and change that.
      StmtRef restore = assign(own.target, converted(old, own.target->type), s.range);
      own.target = unwrapped(own.target);
      prelude.addAccessMarker();
      return behind(prelude.statement(), atomic(s.range, {restore, make(std::move(own))}));
    }
    if (old) {
      own.kind = Kind::Assign;
      own.operands = {converted(binary(s.op, old, own.value(), s.range), own.target->type)};
    }
    own.children = orderAll(s.children);
    if (ownAccessesOf(s) != 0)
      prelude.addAccessMarker();
    if (s.kind == Kind::Receive && !around.isWithinStep && isSharedPlace(*s.target)) {
      ExprRef target = std::exchange(own.target, scratch(storedType(*s.target), s.target->range));
      prelude.add(make(own));
      prelude.addAccessMarker();
      own = *assign(target, own.target, s.range);
    }
    return behind(prelude.statement(), asOneStep(make(std::move(own))));
  }

  /// Wraps a statement in an Atomic if it uses shared variables or changes a container. Locks and queues are wrapped by
  /// their own passes.
  StmtRef asOneStep(const StmtRef &s) const {
    bool computes = s->kind == Kind::Assign || s->kind == Kind::Return;
    bool needsStep = computes ? s->effects.has(Effects::ReadsShared) || ownAccessesOf(*s) != 0 : changesMember(*s);
    return needsStep && !around.isWithinStep ? atomic(s->range, {s}) : s;
  }

  StmtRef singleTest(const ExprRef &condition, const StatementContext &where) {
    Prelude prelude(condition->range, condition, Use::Local, where, unreached);
    ExprRef value = prelude.next(condition);
    return make(Stmt{.kind = Kind::Test,
                     .range = condition->range,
                     .children = {prelude.statement()},
                     .operands = {value},
                     .takesStep = !condition->constant});
  }

  /// Lowers a condition to a test statement. If it has several shared reads or calls, `&&` and `||` become control flow.
  /// So with shared a and b, `a && b` is two steps, and saves no value between them.
  StmtRef test(const ExprRef &condition, StatementContext where) {
    const ExprRef &inner = condition->op == Op::Not ? condition->operands.front() : condition;
    if (where.isWithinStep || condition->constant || (inner->op != Op::And && inner->op != Op::Or) ||
        inner->effects.accesses <= (where.followsAccess ? 0 : 1))
      return singleTest(condition, where);
    where.followsAccess = true;
    bool needsAll = inner->op == Op::And;
    StmtRef first = test(inner->operands[0], where), second = test(inner->operands[1], where);
    StmtRef both =
        first->isDecided(needsAll) ? second : compound(needsAll ? Kind::All : Kind::Any, inner->range, {first, second});
    return inner == condition ? both : compound(Kind::Not, condition->range, {both});
  }

  StmtRef testOf(const Stmt &written) {
    Stmt result = *test(written.value(), around);
    if (result.children.empty() && !result.effects.has(Effects::ReadsShared))
      result.range = written.range;
    return make(std::move(result));
  }

  StmtRef claim(const Stmt &s) {
    StmtRef tested = test(s.value(), around);
    if (tested->kind != Kind::Test) { // The condition takes several steps. If it is false, fail in the step of its last shared read or call.
      StmtRef fails = atomic(s.range, {simple(Kind::Assert, s.range, nullptr, truth(false, s.value()->range))});
      return behind(compound(Kind::Prelude, s.range, {compound(Kind::If, s.range, {tested, block(s.range), fails})}),
                    atomic(s.range, {}));
    }
    Stmt copy = s;
    copy.operands = tested->operands;
    StmtRef own = make(std::move(copy));
    if (!around.isWithinStep && (!tested->children.empty() || own->effects.has(Effects::ReadsShared)))
      own = atomic(s.range, {own});
    return behind(tested->children.empty() ? nullptr : tested->children.front(), own);
  }

  StmtRef branch(const StmtRef &s) {
    StmtRef tested = testOf(s->child(0));
    std::vector<StmtRef> ways = orderAll(ArrayRef(s->children).drop_front());
    if (!tested->isDecided(true) && !tested->isDecided(false))
      return withChildren(s, {tested, ways[0], ways[1]});
    unreached.push_back(ways[tested->isDecided(true)]);
    return behind(s->child(0).takesStep && !around.isWithinStep ? atomic(s->range, {}) : nullptr,
                  ways[tested->isDecided(false)]);
  }

  StmtRef loop(const StmtRef &s) {
    Stmt ordered = *s;
    ordered.children = {testOf(s->child(0)), orderStatement(s->children[1], around),
                        orderStatement(s->children[2], around)};
    if (!around.isWithinStep)
      ordered.operands.clear();
    else if (s->effects.has(Effects::Waits) ||
             contains(*s, [](const Stmt &part) { return part.kind == Kind::Confined; }))
      ordered.target = make(
          {Op::Tuple,
           {},
           {temporary("later", {}, s->range), temporary("digit", {}, s->range), temporary("unused", {}, s->range)}});
    StmtRef result = make(std::move(ordered));
    return s->kind == Kind::While && result->child(0).isDecided(false) ? compound(Kind::Unreached, s->range, {result})
                                                                       : result;
  }

  /// Lowers a `switch` to a Select with one branch per case, whose first step tests the value. Within a step, lowers it
  /// to a chain of `if` statements.
  StmtRef dispatch(const Stmt &s) {
    Prelude prelude(s.range, s.operands, Use::Local, around, unreached);
    ExprRef kept = temporary("value", s.value()->type, s.value()->range);
    StmtRef load = assign(kept, prelude.next(s.value()), s.range), chain;
    std::vector<StmtRef> branches;
    for (const StmtRef &one : reverse(s.children)) {
      ExprRef holds = substitute(one->value(), {{s.target->variable.get(), kept}});
      StmtRef body = orderStatement(one->children.front(), around);
      if (around.isWithinStep)
        chain = chain ? ifElse(s.range, holds, body, chain) : body;
      else
        branches.insert(branches.begin(), block(one->range, {atomic(s.range, {load, assume(holds)}), body}));
    }
    return compound(
        Kind::Breakable, s.range,
        {prelude.statement(), chain ? block(s.range, {load, chain}) : compound(Kind::Select, s.range, branches)});
  }

  StmtRef choose(const Stmt &s) {
    Stmt pick{Kind::Pick, s.range, {}, s.operands, s.target};
    pick.text = s.target->variable->name;
    StmtRef first = orderStatement(atomic(s.range, {make(std::move(pick))}), around);
    if (!around.isWithinStep)
      first = compound(Kind::Prelude, s.range, {first});
    return compound(Kind::Confined, s.range, {block(s.range, {first, orderStatement(s.children.front(), around)})});
  }

  StatementContext around;
  std::vector<StmtRef> unreached;
};

class UnitOrder final : public Rewriter {
public:
  explicit UnitOrder(const Unit &unit) : around{.offersOperations = !unit.operations.empty()} {}
  ExprRef expression(const ExprRef &condition) override { return withCallsAsDo(condition); }
  StmtRef statement(const StmtRef &s) override { return orderStatement(s, around); }

private:
  StatementContext around;
};

} // namespace

StmtRef orderStatement(const StmtRef &s, const StatementContext &around) {
  return StatementOrder(around).run(s);
}

bool orderAccesses(Unit &unit, const PassContext &) {
  UnitOrder(unit).run(unit);
  return true;
}

} // namespace tenon::ir
