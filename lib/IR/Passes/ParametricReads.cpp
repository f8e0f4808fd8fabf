//===- ParametricReads.cpp - Reading N-sized arrays and sets in steps -----===//
//
// A quantifier that reads one shared value per step cannot be unrolled for a symbolic N, so it becomes a function with
// a loop. If a statement reads a set whose size depends on N and has further shared accesses, it saves only the scalar
// that it computes from the set, because a thread's state has no room for a copy.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

#include "llvm/Support/SaveAndRestore.h"

using namespace llvm;

namespace tenon::ir {

/// Moves an expression into a new function, whose body `bodyOf` builds, and returns the call.
static ExprRef outlineIntoFunction(const ExprRef &e, function_ref<StmtRef(const ExprRef &)> bodyOf) {
  Function function{.name = "scan", .range = e->range, .resultType = e->type};
  std::vector<ExprRef> arguments;
  Bindings passed;
  for (const VariableRef &outer : freeVariablesOf(*e))
    if (outer->storage == Storage::Bound) {
      arguments.push_back(variableExpr(outer));
      passed[outer.get()] = variableExpr(
          function.parameters.emplace_back(newVariable(outer->name, outer->type, Storage::SubstitutedParameter)));
    }
  function.body = bodyOf(substitute(e, passed));
  return buildCallOf(std::move(function), std::move(arguments));
}

static StmtRef loopOfBinder(const ExprRef &e) {
  SMRange range = e->range;
  auto gives = [&](const ExprRef &value) { return simpleStmt(Kind::Return, range, nullptr, value); };
  VariableRef counter = newHiddenLocal(e->variable->name, DataType(), e->variable->range);
  ExprRef value = substitute(e->operands[1], {{e->variable.get(), variableExpr(counter)}});
  if (e->op == Op::Sum) {
    ExprRef sum = variableExpr(newHiddenLocal("_sum", DataType(), range));
    StmtRef iteration = assign(sum, binary(Op::Add, sum, value), range);
    return block(range, {simpleStmt(Kind::Declare, range, sum, number(0)),
                         buildCountedLoop(counter, e->domain(), iteration, range), gives(sum)});
  }
  bool seeks = e->op == Op::Exists;
  StmtRef iteration = ifElse(range, seeks ? value : negation(value), gives(boolLiteral(seeks)), block(range));
  return block(range, {buildCountedLoop(counter, e->domain(), iteration, range), gives(boolLiteral(!seeks))});
}

namespace {

class ParametricReadLowering final : public CallRewriter {
public:
  explicit ParametricReadLowering(ParametricContext &open) : systemContext(open) {}

  ExprRef rewriteExpr(const ExprRef &e) override {

    if (isWithinStep || e->effects.accessCount == 0)
      return CallRewriter::rewriteExpr(e);
    if (isBinder(e->op) && e->binderBody().effects.accessCount != 0 && !capacityOf(e->domain())) {
      if (e->op <= Op::Sum && e->domain().op == Op::Span)
        return outlineIntoFunction(e, [&](const ExprRef &binder) { return rewriteStmt(loopOfBinder(binder)); });
      systemContext.reportUnsupported(
          e->range, "this reads the values of the threads one by one, and is no `forall`, `exists`, `count` "
                    "or `sum` over a range");
    }
    if (!hasOtherAccesses || !e->type.isScalar() || rootVariableOf(*e) || !usesParametricContainer(*e))
      return CallRewriter::rewriteExpr(e);
    if (e->op == Op::In && e->operand(0).effects.accessCount != 0)
      return evaluateOnce(rewriteExpr(e->operands[0]), [&](const ExprRef &member) {
        return rewriteExpr(withOperands(e, {member, e->operands[1]}));
      });
    if (e->effects.accessCount > 1)
      return CallRewriter::rewriteExpr(e);
    return outlineIntoFunction(e, [](const ExprRef &value) {
      return atomic(value->range, {simpleStmt(Kind::Return, value->range, nullptr, value)});
    });
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    if ((s->kind == Kind::Declare || s->kind == Kind::Assign) && !s->operands.empty() &&
        s->value()->op == Op::Aggregate && isParametricContainer(s->target->type))
      return simpleStmt(s->kind, s->range, s->target,
                        tabulateInitializer(*s->value(), storedType(*s->target).element()));
    // If the condition of an Await contains loops or quantifiers, drop its atomic retest. The step-by-step test can do
    // whatever the retest can, provided that an empty step separates it from the preceding code.
    if (s->kind == Kind::Await && s->children.size() > 1 && s->effects.has(Effects::HasLoops | Effects::HasBinders))
      return block(s->range, {atomic(s->range, {}), rewriteParts(withChildren(s, {s->children.front()}))});
    SaveAndRestore several(hasOtherAccesses,
                           s->effects.accessCount + directAccessCountOf(*s) > 1 || s->kind == Kind::Return);
    if (s->kind != Kind::RetryLoop)
      return rewriteParts(s);
    // Overapproximate by letting the loop retry at any time, so that it need not remember the values it read.
    Stmt retryLoop = *rewriteParts(s);
    retryLoop.waitsForChange = false;
    return make(std::move(retryLoop));
  }

private:
  /// Converts an initializer such as `{true}`, which lists only the first elements of an array of N, to a Tabulate. The
  /// padding elements of `list` are recognized by their missing source range.
  ExprRef tabulateInitializer(const Expr &list, DataType type) {
    VariableRef at = newVariable("at", DataType(), Storage::Bound);
    ExprRef rest = list.operands.back(), element = rest;
    if (!all_of(list.operands, [&](const ExprRef &one) { return one->constant && isKnownToFit(*one, type); }) ||
        !type.isScalar() || rest->range.isValid()) {
      systemContext.reportUnsupported(list.range, "this lists the elements of an array whose size depends on " +
                                                      systemContext.sizeConstantName);
      return literalNearestZero(list.type);
    }
    for (auto [position, value] : enumerate(list.operands)) {
      if (value != rest)
        systemContext.raiseMinSizeFor(list.type.index(), int64_t(position) + 1);
      if (*value->constant != *rest->constant)
        element = conditionalOf(binary(Op::Equal, variableExpr(at), number(int64_t(position))), value, element);
    }
    return make({Op::Tabulate, list.type, {spanOf(parametricPositionsOf(list.type)), element}, list.range, at});
  }

  ParametricContext &systemContext;
  bool hasOtherAccesses = false;
};

} // namespace

void lowerParametricReads(Unit &unit, ParametricContext &open) {
  ParametricReadLowering(open).run(unit);
}

} // namespace tenon::ir
