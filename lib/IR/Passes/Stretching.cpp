//===- Stretching.cpp - Values outside of their ranges --------------------===//

#include "tenon/IR/Passes/Stretching.h"

#include "PassList.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/IR/Code/Walk.h"

#include "llvm/Support/SaveAndRestore.h"

#include <map>
#include <set>

using namespace llvm;

namespace tenon::ir {

/// Returns true if a type contains a range that is not inside a container. A container cannot hold an out-of-range
/// value.
static bool hasRangeOutsideContainers(DataType type) {
  type = type.innermostElement();
  return type.is(DataType::Kind::Range) ||
         (type.is(DataType::Kind::Record) && any_of(type.parts(), hasRangeOutsideContainers));
}

/// Returns the value of a place, with each scalar of a range type marked as possibly out of range.
static ExprRef markScalarsOutOfRange(const ExprRef &place) {
  DataType type = storedType(*place);
  if (!hasRangeOutsideContainers(type))
    return place;
  if (type.isScalar())
    return make({Op::ToInt, {}, {place}, place->range});
  if (place->effects.has(
          Effects::HasCalls)) // Do not split the place, since each part would repeat the calls in its indices.
    return place;
  std::vector<ExprRef> parts(type.partCount());
  for (auto [number, part] : enumerate(parts))
    part = markScalarsOutOfRange(partOf(place, number));
  return make({Op::Aggregate, type, std::move(parts), place->range});
}

/// Gives a domain `low..high` finite bounds again: a limit that was marked as possibly out of range now fails if it is.
static ExprRef withCheckedLimits(const ExprRef &domain) {
  std::vector<ExprRef> limits = domain->operands;
  for (ExprRef &limit : limits)
    if (ExprRef plain = withoutStretching(limit); domain->op == Op::Span && !limit->bounds && plain->bounds)
      limit = conditionalOf(isWithin(limit, storedType(*plain)), plain,
                            failingExpr({}, "the limit of an index is outside of its range"));
  return withOperands(domain, std::move(limits));
}

/// Returns true if the code has an action, a communication or a call of an operation. A named `step` does not count.
static bool usesLabels(const Stmt &code) {
  bool found = false;
  walk(code, {[&](const Stmt &s) { found |= s.name && (s.kind != Kind::Action || !s.name->signature); },
              [&](const Expr &e) { found |= e.name != nullptr; }, /*entersCalls=*/true});
  return found;
}

static StmtRef withOperand(Stmt s, const ExprRef &value) {
  s.operands = {value};
  return make(std::move(s));
}

namespace {

class StretchMarker final : public Rewriter {
public:
  explicit StretchMarker(function_ref<bool(const Variable &)> mayStretch) : mayLeaveRange(mayStretch) {}

  ExprRef rewriteExpr(const ExprRef &e) override {
    bool isRead = !std::exchange(isAtTarget, false);
    if (const Variable *root = rootVariableOf(*e)) {
      ExprRef place = mapIndices(e, [&](const ExprRef &index, DataType) { return rewriteExpr(index); });
      return isRead && stretchedVariables.contains(root) ? markScalarsOutOfRange(place) : place;
    }
    if (!isRead || (e->constant && !e->function))
      return e;
    ExprRef result = rewriteParts(e);
    // Two kinds of binder need a finite domain: a comprehension, since its set type is fixed, and a quantifier with
    // side effects, since it is unrolled.
    if (isBinder(e->op) && (e->op == Op::UnionOver || !e->operand(1).effects.isPure()))
      return withOperands(result, {withCheckedLimits(result->operands[0]), result->operands[1]});
    if (e->op != Op::Call)
      return result;
    Expr call = *result;
    call.function = markFunction(e->function);
    collectStretchedVariables(*e->function->body);
    return call.function == e->function ? result : make(std::move(call));
  }

  StmtRef rewriteStmt(const StmtRef &s) override {
    std::optional<SaveAndRestore<Variables>> outerStep;
    if (!isWithinStep)
      outerStep.emplace(stretchedVariables, Variables());
    else if (s->isLoop())
      collectStretchedVariables(*s);
    SaveAndRestore outerLabels(stepHasLabels, isWithinStep ? stepHasLabels : s->isAtomic() && usesLabels(*s));
    StmtRef own = isWithinStep && s->kind == Kind::Update && mayPutOwnIntOutOfRange(*s)
                      ? assign(s->target, binary(s->op, s->target, s->value(), s->range), s->range)
                      : s;
    isAtTarget = s->target != nullptr;
    StmtRef result = rewriteParts(own);
    if (s->kind == Kind::Choose && stepHasLabels && result->value() != s->value())
      return withOperand(*result, withCheckedLimits(result->value()));
    if (!isWithinStep || !mayStoreOutOfRange(*result))
      return result;
    stretchedVariables.insert(rootVariableOf(*s->target));
    // Mark the stored value as possibly out of range too, so that ThreadPlan.cpp does not treat the store as a failure.
    return result->kind == Kind::Assign && mayPutOwnIntOutOfRange(*result)
               ? withOperand(*result, make({Op::ToInt, {}, {result->value()}, result->value()->range}))
               : result;
  }

private:
  using Variables = std::set<const Variable *>;

  /// Rewrites the indices of a name as reads. `isAtTarget` must be cleared for that, since rewriteParts() visits the
  /// name before the target.
  NameRef rewriteName(const NameRef &written) override {
    SaveAndRestore reads(isAtTarget, false);
    return Rewriter::rewriteName(written);
  }

  bool mayStoreOutOfRange(const Stmt &s) const {
    const Variable *root = s.target ? rootVariableOf(*s.target) : nullptr;
    if (!root || (root->storage != Storage::Own && root->storage != Storage::Shared) ||
        !is_contained({Kind::Assign, Kind::Update, Kind::Receive, Kind::Dequeue}, s.kind) || !mayLeaveRange(*root))
      return false;
    DataType type = storedType(*s.target);
    return hasRangeOutsideContainers(type) && (s.kind != Kind::Assign || !isKnownToFit(*s.value(), type));
  }

  bool mayPutOwnIntOutOfRange(const Stmt &s) const {
    return mayStoreOutOfRange(s) && s.target->op == Op::Variable && s.target->variable->storage == Storage::Own &&
           s.value()->type == DataType();
  }

  /// Adds to `stretchedVariables` every variable that the code may put out of range, directly or by copying such a
  /// value. Iterates to a fixpoint.
  void collectStretchedVariables(const Stmt &code) {
    auto isStretched = [&](const Variable &variable) { return stretchedVariables.contains(&variable); };
    auto note = [&](const Stmt &s) {
      const Variable *root = s.target ? rootVariableOf(*s.target) : nullptr;
      if (mayStoreOutOfRange(s) ||
          (root && s.kind == Kind::Assign && mayLeaveRange(*root) && mentionsVariable(*s.value(), isStretched) &&
           (root->storage == Storage::Own || root->storage == Storage::Shared)))
        stretchedVariables.insert(root);
    };
    for (size_t before = SIZE_MAX; std::exchange(before, stretchedVariables.size()) != stretchedVariables.size();)
      walk(code, {.statement = note, .entersCalls = true});
  }

  FunctionRef markFunction(const FunctionRef &function) {
    FunctionRef &known = markedFunctions[{function, isWithinStep, stepHasLabels, stretchedVariables}];
    if (known)
      return known;
    SaveAndRestore beforeCall(stretchedVariables);
    Function copy = *function;
    copy.body = rewriteStmt(function->body);
    if (copy.body == function->body)
      return known = function;
    return known = make(std::move(copy));
  }

  function_ref<bool(const Variable &)> mayLeaveRange;
  Variables stretchedVariables; ///< The variables that may be out of range at this point of the current step.
  bool isAtTarget = false;      ///< True if the next expression visited is a statement's target.
  bool stepHasLabels = false;   ///< True if the current step has an action or a communication, so that a `choose` in it
                                ///< needs a finite domain.
  std::map<std::tuple<FunctionRef, bool, bool, Variables>, FunctionRef> markedFunctions;
};

} // namespace

void markStretchedValues(Unit &unit, function_ref<bool(const Variable &)> mayStretch) {
  StretchMarker(mayStretch).run(unit);
}

ExprRef withoutStretching(const ExprRef &e) {
  if (isStretchedValue(*e))
    return withoutStretching(e->operands.front());
  bool hasMark = false;
  walk(*e, {.expression = [&](const Expr &part) { hasMark |= isStretchedValue(part); }});
  if (!hasMark)
    return e;
  auto operands = map_range(e->operands, withoutStretching);
  return withOperands(e, {operands.begin(), operands.end()});
}

} // namespace tenon::ir
