//===- OrderLoops.cpp - Quantifiers whose bodies take steps ---------------===//
//
// With a shared `up`, `forall [x:s] (up[x])` reads one flag per step. It becomes a loop over the positions of `s` that
// accumulates the result. An iteration may also read nothing shared, as in `x == me || up[x]`, and any number of such
// iterations belong to one step. So each iteration begins with a quantifier that evaluates them all at once, up to the
// next iteration that has an access (a shared read or a call).
//
//===----------------------------------------------------------------------===//

#include "Order.h"
#include "RewriteCache.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

namespace {

/// Replaces each access (a shared read, or a call with steps) in an expression by a failure, so that the result succeeds
/// exactly if the original needs no access. It must find the same accesses as PreludeBuilder::lower(), or a step would run too few
/// or too many iterations.
class AccessRemoval final : public Rewriter {
public:
  ExprRef expression(const ExprRef &e) override {
    if (e->effects.accesses == 0 || (e->constant && !e->effects.has(Effects::HasSideEffects)))
      return e;
    return done.getOrCompute(e, [&] { return withoutAccesses(e); });
  }

  StmtRef statement(const StmtRef &s) override {
    if (s->kind == Kind::Declare)
      asTemporary(s->target->variable);
    // A Fail cannot be an assignment target. The target is evaluated first, so if it has a shared access, replace the
    // whole statement by a failure.
    if (s->target && expression(s->target)->op == Op::Fail)
      return simple(Kind::Evaluate, s->range, nullptr, failure(DataType::boolean()));
    return rewriteParts(s);
  }

private:
  ExprRef withoutAccesses(const ExprRef &e) {
    if (isSharedPlace(*e) || e->op == Op::Invoke || (e->function && e->function->form() == Function::Form::Steps))
      return failure(e->type);
    // If an operand that is always evaluated fails, replace the whole node, since a Fail cannot be a quantifier's domain.
    bool isLazy = isBinder(e->op) || is_contained({Op::And, Op::Or, Op::Conditional}, e->op);
    ArrayRef<ExprRef> evaluated = ArrayRef(e->operands).take_front(isLazy ? 1 : e->operands.size());
    if (any_of(evaluated, [&](const ExprRef &operand) { return expression(operand)->op == Op::Fail; }))
      return failure(e->type);
    ExprRef result = rewriteParts(e);
    return e->function && e->function->form() == Function::Form::Reads ? withinOneStep(*result) : result;
  }

  /// Converts a call whose shared reads have been removed so that it runs within one step: its locals become temporaries.
  ExprRef withinOneStep(Expr call) {
    Function function = *call.function;
    for (VariableRef &parameter : function.parameters)
      parameter = asTemporary(parameter);
    function.body = call.body = substitute(call.body, temporaries);
    function.effects = {};
    call.function = make(std::move(function));
    return make(std::move(call));
  }

  VariableRef asTemporary(const VariableRef &variable) {
    if (variable->storage != Storage::Local)
      return variable;
    auto copy = std::make_shared<Variable>(*variable);
    copy->storage = Storage::Temporary;
    return temporaries.try_emplace(variable.get(), use(copy)).first->second->variable;
  }

  RewriteCache done;
  Bindings temporaries;
};

/// The variables that accumulate the result of a quantifier or aggregate in the loop that computes it.
class PartialResult {
public:
  using VariableMaker = function_ref<ExprRef(DataType)>;

  PartialResult(const Expr &binder, VariableMaker newVariable)
      : op(binder.op), range(binder.range), value(newVariable(storedType(binder))),
        isFound(mayLackValue(binder) ? newVariable(DataType::boolean()) : nullptr) {}

  StmtRef clear() const {
    return block(range, {op == Op::Forall ? store(value, truth(true)) : simple(Kind::Reset, range, value),
                         isFound ? store(isFound, truth(false)) : nullptr});
  }

  /// Returns the condition that later iterations can still change the result.
  ExprRef isUndecided() const {
    if (op == Op::Forall || op == Op::Exists)
      return op == Op::Forall ? value : negation(value);
    return op == Op::First ? negation(isFound) : truth(true);
  }

  /// Returns code that combines the result with `part`, the value over the next iterations. The result must still be undecided.
  StmtRef add(const ExprRef &part, bool isKnownToSucceed) const {
    auto update = [&](const ExprRef &place, const ExprRef &given) {
      return store(place, isKnownToSucceed ? withoutFailure(given) : given);
    };
    if (!isFound)
      return update(value, op == Op::Forall || op == Op::Exists ? part : joined(part));
    bool mayLack = mayLackValue(*part);
    ExprRef hasValue = mayLack ? make({Op::HasValue, DataType::boolean(), {part}}) : truth(true);
    ExprRef present = mayLack ? valueIfPresent(part) : part;
    ExprRef had = op == Op::First ? truth(false) : isFound;
    ExprRef better = op == Op::First ? present : conditionalOf(isFound, joined(present), present);
    return block(range,
                 {update(value, conditionalOf(hasValue, better, value)), update(isFound, eitherOf(hasValue, had))});
  }

  ExprRef whole() const { return isFound ? conditionalOf(isFound, value, neutralValueOf(op)) : value; }

private:
  StmtRef store(const ExprRef &place, const ExprRef &given) const { return simple(Kind::Store, range, place, given); }
  ExprRef joined(const ExprRef &part) const { return joinInstances(op, {value, part}, {}, value->type); }

  Op op;
  SMRange range;
  ExprRef value;
  ExprRef isFound; ///< The variable that says whether a `min`, `max` or `first` has found a value yet. Null if there always is one.
};

} // namespace

static ExprRef plus(const ExprRef &position, int64_t distance) {
  return binary(Op::Add, position, number(distance));
}

/// Returns one step that runs the iterations from `next` on, and stops before the first that fails or needs a shared
/// read or a call. `binder` ranges over all remaining iterations, and AccessRemoval has rewritten its body.
static StmtRef runUpToAccess(const Expr &binder, const ExprRef &next, const PartialResult &result) {
  ExprRef succeeds = make({Op::Succeeds, DataType::boolean(), {after(binder.operands[1], truth(true))}});
  ExprRef found = make({Op::First, {}, {binder.operands[0], negation(succeeds)}, {}, binder.variable});
  ExprRef end = temporary("end", storedType(*next), binder.range), last = binder.domain().operands[1];
  ExprRef position =
      conditionalOf(make({Op::HasValue, DataType::boolean(), {found}}), valueIfPresent(found), plus(last, 1));

  Expr passed = binder;
  passed.operands[0] = binary(Op::Span, next, plus(end, -1));
  return atomic({}, {simple(Kind::Store, {}, end, position), result.add(make(passed), /*isKnownToSucceed=*/true),
                     simple(Kind::Store, {}, next, end)});
}

ExprRef Prelude::lowerAsLoop(const Expr &binder) {
  const Expr &span = binder.domain();
  assert(span.op == Op::Span && "the pass `unroll` leaves only binders over positions");
  auto newPlace = [&](DataType type) {
    return around.isWithinStep ? temporary("value", type, binder.range) : newScratch(type, binder.range);
  };
  ExprRef first = lower(span.operands[0], /*isTail=*/false), last = lower(span.operands[1], /*isTail=*/false);
  DataType positions = commonType(storedType(span.low()), storedType(*plus(span.operands[1], 1))).value_or(DataType());
  ExprRef next = newPlace(positions);
  PartialResult result(binder, newPlace);
  parts.push_back(block(range, {simple(Kind::Store, range, next, first), result.clear()}));
  ExprRef goesOn = bothOf(result.isUndecided(), binary(Op::LessEqual, next, last));

  SaveAndRestore outer(bound);
  StmtRef test = simple(Kind::Test, {}, nullptr, goesOn);
  if (ExprRef body = AccessRemoval().expression(binder.operands[1]); !around.isWithinStep && body->op != Op::Fail) {
    // Use a fresh index variable. The original may have Variable::isOrderIndependent, which holds only over the whole domain.
    VariableRef index = newVariable({}, binder.variable->type, Storage::Bound);
    bound[binder.variable.get()] = ir::use(index);
    ExprRef rest = make({binder.op, binder.type, {binary(Op::Span, next, last), lowerWithinStep(body)}, {}, index});
    test = withChildren(test, {runUpToAccess(*rest, next, result)});
    // Test whether the result is undecided separately from the position. Only that test depends on the values read, so
    // later stages can still split the step at its shared variables.
    if (ExprRef isUndecided = result.isUndecided(); !isUndecided->constant)
      test = compound(Kind::All, {}, {simple(Kind::Test, {}, nullptr, withSourceRange(isUndecided, {})), test});
  }

  // Copy the position to a variable of the index's own type, because the bounds within the body depend on that type.
  ExprRef position = bound[binder.variable.get()] = newPlace(binder.variable->type);
  std::vector<StmtRef> round = std::exchange(parts, {simple(Kind::Store, range, position, next)});
  ExprRef instance = lower(binder.operands[1], /*isTail=*/false);
  if (binder.op == Op::First)
    instance = conditionalOf(instance, position, neutralValueOf(Op::First));
  parts.push_back(result.add(instance, /*isKnownToSucceed=*/false));
  std::swap(round, parts);

  Stmt loop{
      Kind::While, range, {test, block(range, std::move(round)), simple(Kind::Store, range, next, plus(next, 1))}};
  loop.type = positions;
  parts.push_back(make(std::move(loop)));
  return withSourceRange(result.whole(), binder.range);
}

} // namespace tenon::ir
