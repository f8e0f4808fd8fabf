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

/// Replaces each access (a shared read, or a call with steps) in an expression by a failure, so that the result
/// succeeds exactly if the original needs no access. It must find the same accesses as PreludeBuilder::lower(), or a
/// step would run too few or too many iterations.
class AccessRemoval final : public Rewriter {
public:
  ExprRef rewriteExpr(const ExprRef &e) override {
    if (e->effects.accessCount == 0 || (e->constant && !e->effects.has(Effects::HasSideEffects)))
      return e;
    return rewriteCache.getOrCompute(e, [&] { return withoutAccesses(e); });
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if (s->kind == Kind::Declare)
      asTemporary(s->target->variable);
    // A Fail cannot be an assignment target. The target is evaluated first, so if it has a shared access, replace the
    // whole statement by a failure.
    if (s->target && rewriteExpr(s->target)->op == Op::Fail)
      return simpleStmt(Kind::Evaluate, s->range, nullptr, failingExpr(DataType::boolean()));
    return rewriteParts(s);
  }

private:
  ExprRef withoutAccesses(const ExprRef &e) {
    if (isSharedPlace(*e) || e->op == Op::Invoke ||
        (e->function && e->function->form() == Function::Form::StatementsAreSteps))
      return failingExpr(e->type);
    // If an operand that is always evaluated fails, replace the whole node, since a Fail cannot be a quantifier's
    // domain.
    bool isLazy = isBinder(e->op) || is_contained({Op::And, Op::Or, Op::Conditional}, e->op);
    ArrayRef<ExprRef> evaluated = ArrayRef(e->operands).take_front(isLazy ? 1 : e->operands.size());
    if (any_of(evaluated, [&](const ExprRef &operand) { return rewriteExpr(operand)->op == Op::Fail; }))
      return failingExpr(e->type);
    ExprRef result = rewriteParts(e);
    return e->function && e->function->form() == Function::Form::SharedReadsAreSteps ? asSingleStepCall(*result)
                                                                                     : result;
  }

  /// Converts a call whose shared reads have been removed so that it runs within one step: its locals become
  /// temporaries.
  ExprRef asSingleStepCall(Expr call) {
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
    return temporaries.try_emplace(variable.get(), variableExpr(copy)).first->second->variable;
  }

  RewriteCache rewriteCache;
  Bindings temporaries;
};

/// The variables that accumulate the result of a quantifier or aggregate in the loop that computes it.
class BinderAccumulator {
public:
  using VariableMaker = function_ref<ExprRef(DataType)>;

  BinderAccumulator(const Expr &binder, VariableMaker newVariable)
      : op(binder.op), range(binder.range), value(newVariable(storedType(binder))),
        isFound(mayLackValue(binder) ? newVariable(DataType::boolean()) : nullptr) {}

  StmtRef clear() const {
    return block(range, {op == Op::Forall ? store(value, boolLiteral(true)) : simpleStmt(Kind::Reset, range, value),
                         isFound ? store(isFound, boolLiteral(false)) : nullptr});
  }

  /// Returns the condition that later iterations can still change the result.
  ExprRef isUndecided() const {
    if (op == Op::Forall || op == Op::Exists)
      return op == Op::Forall ? value : negation(value);
    return op == Op::First ? negation(isFound) : boolLiteral(true);
  }

  /// Returns code that combines the result with `part`, the value over the next iterations. The result must still be
  /// undecided.
  StmtRef accumulate(const ExprRef &part, bool isKnownToSucceed) const {
    auto update = [&](const ExprRef &place, const ExprRef &given) {
      return store(place, isKnownToSucceed ? markCannotFail(given) : given);
    };
    if (!isFound)
      return update(value, op == Op::Forall || op == Op::Exists ? part : combinedWith(part));
    bool mayLack = mayLackValue(*part);
    ExprRef hasValue = mayLack ? make({Op::HasValue, DataType::boolean(), {part}}) : boolLiteral(true);
    ExprRef present = mayLack ? uncheckedValueOf(part) : part;
    ExprRef had = op == Op::First ? boolLiteral(false) : isFound;
    ExprRef better = op == Op::First ? present : conditionalOf(isFound, combinedWith(present), present);
    return block(range,
                 {update(value, conditionalOf(hasValue, better, value)), update(isFound, eitherOf(hasValue, had))});
  }

  ExprRef finalValue() const { return isFound ? conditionalOf(isFound, value, neutralValueOf(op)) : value; }

private:
  StmtRef store(const ExprRef &place, const ExprRef &given) const {
    return simpleStmt(Kind::Store, range, place, given);
  }
  ExprRef combinedWith(const ExprRef &part) const { return joinUnrolledBinder(op, {value, part}, {}, value->type); }

  Op op;
  SMRange range;
  ExprRef value;
  ExprRef isFound; ///< The variable that says whether a `min`, `max` or `first` has found a value yet. Null if there
                   ///< always is one.
};

} // namespace

static ExprRef plus(const ExprRef &position, int64_t distance) {
  return binary(Op::Add, position, number(distance));
}

/// Returns one step that runs the iterations from `next` on, and stops before the first that fails or needs a shared
/// read or a call. `binder` ranges over all remaining iterations, and AccessRemoval has rewritten its body.
static StmtRef runUpToAccess(const Expr &binder, const ExprRef &next, const BinderAccumulator &result) {
  ExprRef succeeds =
      make({Op::Succeeds, DataType::boolean(), {afterEvaluating(binder.operands[1], boolLiteral(true))}});
  ExprRef found = make({Op::First, {}, {binder.operands[0], negation(succeeds)}, {}, binder.variable});
  ExprRef end = newTemporaryExpr("end", storedType(*next), binder.range), last = binder.domain().operands[1];
  ExprRef position =
      conditionalOf(make({Op::HasValue, DataType::boolean(), {found}}), uncheckedValueOf(found), plus(last, 1));

  Expr passed = binder;
  passed.operands[0] = binary(Op::Span, next, plus(end, -1));
  return atomic({},
                {simpleStmt(Kind::Store, {}, end, position), result.accumulate(make(passed), /*isKnownToSucceed=*/true),
                 simpleStmt(Kind::Store, {}, next, end)});
}

ExprRef PreludeBuilder::lowerAsLoop(const Expr &binder) {
  const Expr &span = binder.domain();
  assert(span.op == Op::Span && "the pass `unroll` leaves only binders over positions");
  auto newPlace = [&](DataType type) {
    return context.isWithinStep ? newTemporaryExpr("value", type, binder.range) : newScratch(type, binder.range);
  };
  ExprRef first = lower(span.operands[0], /*isTail=*/false), last = lower(span.operands[1], /*isTail=*/false);
  DataType positions = commonType(storedType(span.low()), storedType(*plus(span.operands[1], 1))).value_or(DataType());
  ExprRef next = newPlace(positions);
  BinderAccumulator result(binder, newPlace);
  statements.push_back(block(range, {simpleStmt(Kind::Store, range, next, first), result.clear()}));
  ExprRef continues = bothOf(result.isUndecided(), binary(Op::LessEqual, next, last));

  SaveAndRestore outer(boundValues);
  StmtRef test = simpleStmt(Kind::Test, {}, nullptr, continues);
  if (ExprRef body = AccessRemoval().rewriteExpr(binder.operands[1]); !context.isWithinStep && body->op != Op::Fail) {
    // Use a fresh index variable. The original may have Variable::isOrderIndependent, which holds only over the whole
    // domain.
    VariableRef index = newVariable({}, binder.variable->type, Storage::Bound);
    boundValues[binder.variable.get()] = ir::variableExpr(index);
    ExprRef rest = make({binder.op, binder.type, {binary(Op::Span, next, last), lowerWithinStep(body)}, {}, index});
    test = withChildren(test, {runUpToAccess(*rest, next, result)});
    // Test whether the result is undecided separately from the position. Only that test depends on the values read, so
    // later stages can still split the step at its shared variables.
    if (ExprRef isUndecided = result.isUndecided(); !isUndecided->constant)
      test = compoundStmt(Kind::AndTest, {},
                          {simpleStmt(Kind::Test, {}, nullptr, withSourceRange(isUndecided, {})), test});
  }

  // Copy the position to a variable of the index's own type, because the bounds within the body depend on that type.
  ExprRef position = boundValues[binder.variable.get()] = newPlace(binder.variable->type);
  std::vector<StmtRef> iteration = std::exchange(statements, {simpleStmt(Kind::Store, range, position, next)});
  ExprRef instance = lower(binder.operands[1], /*isTail=*/false);
  if (binder.op == Op::First)
    instance = conditionalOf(instance, position, neutralValueOf(Op::First));
  statements.push_back(result.accumulate(instance, /*isKnownToSucceed=*/false));
  std::swap(iteration, statements);

  Stmt loop{Kind::While,
            range,
            {test, block(range, std::move(iteration)), simpleStmt(Kind::Store, range, next, plus(next, 1))}};
  loop.type = positions;
  statements.push_back(make(std::move(loop)));
  return withSourceRange(result.finalValue(), binder.range);
}

} // namespace tenon::ir
