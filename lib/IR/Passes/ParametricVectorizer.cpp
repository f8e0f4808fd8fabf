//===- ParametricVectorizer.cpp - Vectorizing loops in atomic steps -------===//
//
// Removes a loop up to a symbolic N if its iterations are independent. An iteration may change the element at its own
// counter in arrays and sets, add to a sum, and set a flag to a constant. It must read nothing that another iteration
// changes. The body is executed once, symbolically. The arrays then become a Tabulate, the sums a Sum and the flags an
// Exists.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon::ir {

namespace {

/// Symbolically executes one iteration of a loop. rewriteExpr() rewrites a value within the iteration in terms of the
/// values before the loop.
class IterationVectorizer final : public Rewriter {
public:
  IterationVectorizer(const CountedLoop &loop, SMRange range)
      : loop(loop), range(range), changedVariables(variablesChangedBy(*loop.body)) {
    locals[loop.counter.get()] = variableExpr(index);
  }

  ExprRef rewriteExpr(const ExprRef &e) override {
    if (e->op == Op::Variable && locals.contains(e->variable.get()))
      return locals.lookup(e->variable.get());
    if (e->op == Op::Element && isChangedContainer(e->operand(0))) {
      const VariableUpdate &own = elementChange(e->operands[0], e->operands[1]);
      return afterEvaluating(own.oldElement, own.value);
    }
    if (e->op == Op::In && isChangedContainer(e->operand(1))) {
      ExprRef flag = memberChange(e->operands[1], e->operands[0]).value;
      return bothOf(isWithin(rewriteExpr(e->operands[0]), e->operand(1).type.element()), flag);
    }
    auto check = [&](const Expr &part) {
      isVectorizable &= !locals.contains(part.variable.get()) && !is_contained(changedVariables, part.variable);
    };
    if (e->function)
      walk(*e->function->body, {.expression = check, .entersCalls = true});
    isVectorizable &= e->effects.isPure() && !is_contained(changedVariables, e->variable) &&
                      !(e->function && e->effects.has(Effects::HasLoops));
    return rewriteParts(e);
  }

  StmtRef run() {
    counterSpan = binary(Op::Span, rewriteExpr(loop.low), rewriteExpr(loop.high));
    if (StmtRef found = vectorizeSearchLoop())
      return isVectorizable ? found : nullptr;
    execute(*loop.body);
    std::vector<StmtRef> parts{buildFailureCheck(), assumptionsHold->isConstantBool(true)
                                                        ? nullptr
                                                        : assume(binderOverIterations(Op::Forall, assumptionsHold))},
        stores;
    for (const auto &[variable, change] : changes) {
      ExprRef kept = newTemporaryExpr("after", variable->type, range), value = finalValueOf(change);
      // The vectorized code checks the range of a sum or flag only after the assumptions of all iterations. So give up
      // if an early iteration could overflow the variable while a later one blocks.
      isVectorizable &=
          change.oldElement || assumptionsHold->isConstantBool(true) || isKnownToFit(*value, variable->type);
      parts.push_back(assign(kept, value, range));
      stores.push_back(simpleStmt(Kind::Store, range, change.place, kept));
    }
    append_range(parts, stores);
    return isVectorizable ? block(range, std::move(parts)) : nullptr;
  }

private:
  struct VariableUpdate {
    ExprRef place;
    ExprRef value; ///< What one iteration contributes: the new array element, the addend of a sum, or the condition for
                   ///< setting a flag.
    ExprRef oldElement = {}; ///< The element's value before the loop. Null for a sum or a flag.
    int64_t offset = 0;      ///< The element's position is the counter plus this offset.
    ExprRef flagValue = {};  ///< The constant that a flag is set to. Null for an element or a sum.
  };

  ExprRef binderOverIterations(Op binder, const ExprRef &body) const {
    return makeBinderOver(binder, {counterSpan}, index, body, range);
  }

  StmtRef buildFailureCheck() const {
    return simpleStmt(Kind::Evaluate, range, nullptr,
                      binderOverIterations(Op::Sum, afterEvaluating(runtimeChecks, number(0))));
  }

  bool isChangedContainer(const Expr &e) const {
    return e.op == Op::Variable && isParametricContainer(e.type) && is_contained(changedVariables, e.variable);
  }

  VariableUpdate &elementChange(const ExprRef &whole, const ExprRef &position) {
    std::optional<int64_t> offset = constantOffsetFrom(position, *loop.counter);
    DataType type = whole->type.part(0);
    ExprRef before = make({Op::Element, type, {whole, plusConstant(variableExpr(index), offset.value_or(0))}, range});
    VariableUpdate &own =
        changes.insert({whole->variable.get(), {whole, markCannotFail(before), before, offset.value_or(0)}})
            .first->second;
    isVectorizable &= offset == own.offset && type.scalarCount() == type.columns().size();
    return own;
  }

  VariableUpdate &memberChange(const ExprRef &set, const ExprRef &member) {
    return elementChange(set, plusConstant(member, -int64_t(set->type.element().low())));
  }

  void addRuntimeCheck(const ExprRef &condition, StringRef why) {
    ExprRef test = conditionalOf(condition, boolLiteral(true), failingExpr(DataType::boolean(), why));
    runtimeChecks = afterEvaluating(runtimeChecks, conditionalOf(pathCondition, test, boolLiteral(true)));
  }

  ExprRef valueOf(const ExprRef &e) {
    ExprRef value = rewriteExpr(e);
    if (value->mayFail)
      addRuntimeCheck(afterEvaluating(value, boolLiteral(true)), {});
    return markCannotFail(value);
  }

  void addRangeCheck(const ExprRef &value, DataType type) {
    if (type.isScalar())
      addRuntimeCheck(isWithin(value, type), "a value is outside of its range");
    else
      isVectorizable &= isKnownToFit(*value, type);
  }

  /// Converts a search loop, such as `for (...) if (c) { found = true; break; }`, to an Exists. The exit code must not
  /// depend on the counter. Returns null for any other loop.
  StmtRef vectorizeSearchLoop() {
    std::vector<StmtRef> items = flattenBlocks(loop.body);
    ExprRef condition = boolLiteral(true);
    while (items.size() == 1 && items[0]->kind == Kind::If && flattenBlocks(items[0]->elseBranch()).empty()) {
      condition = bothOf(condition, items[0]->test().value());
      items = flattenBlocks(items[0]->thenBranch());
    }
    if (items.empty() || (items.back()->kind != Kind::Break && items.back()->kind != Kind::Return))
      return nullptr;
    if (items.back()->kind == Kind::Break)
      items.pop_back();
    StmtRef leaving = block(range, items);
    auto checkJump = [&](const Stmt &s) { isVectorizable &= s.kind != Kind::Break && s.kind != Kind::Continue; };
    walk(*leaving,
         {checkJump, [&](const Expr &e) { isVectorizable &= e.variable != loop.counter; }, /*entersCalls=*/true});
    changedVariables.clear();
    ExprRef finds = binderOverIterations(Op::Exists, valueOf(condition));
    return block(range, {buildFailureCheck(), ifElse(range, finds, leaving, block(range))});
  }

  void execute(const Stmt &s) {
    isVectorizable &= ++statementCount <= tuning::MaxVectorizedLoopStatements;
    if (!isVectorizable)
      return;
    switch (s.kind) {
    case Kind::Block:
    case Kind::Atomic:
      for (const StmtRef &child : s.children)
        execute(*child);
      return;
    case Kind::If:
      return executeIf(s);
    case Kind::Continue:
      pathCondition = boolLiteral(false);
      return;
    case Kind::Assert:
      return addRuntimeCheck(valueOf(s.value()), "an assertion fails");
    case Kind::Assume:
      assumptionsHold = bothOf(assumptionsHold, eitherOf(negation(pathCondition), valueOf(s.value())));
      return;
    case Kind::Declare:
      isVectorizable &= !isParametricContainer(
          s.target->type); // A local container would be mistaken for one that is declared outside the loop.
      locals[s.target->variable.get()] = literalNearestZero(s.target->variable->type);
      return s.operands.empty() ? void() : executeAssignment(s.target, s.value());
    case Kind::Assign:
      return executeAssignment(s.target, s.value());
    case Kind::Update:
      isVectorizable &= s.target->type.isScalar();
      return executeAssignment(s.target, binary(s.op, s.target, s.value()));
    case Kind::Insert:
    case Kind::Remove:
      return executeInsertOrRemove(s);
    default:
      isVectorizable = false;
    }
  }

  void executeIf(const Stmt &s) {
    ExprRef before = pathCondition, condition = valueOf(s.test().value());
    pathCondition = bothOf(before, condition);
    execute(*s.thenBranch());
    ExprRef afterThen = std::exchange(pathCondition, bothOf(before, negation(condition)));
    execute(*s.elseBranch());
    bool jumps = contains(s, [](const Stmt &part) { return part.kind == Kind::Continue; });
    pathCondition = jumps ? eitherOf(afterThen, pathCondition) : before;
  }

  void executeInsertOrRemove(const Stmt &s) {
    isVectorizable &= isChangedContainer(*s.target);
    if (!isVectorizable)
      return;
    if (s.kind == Kind::Insert)
      addRangeCheck(valueOf(s.value()), s.target->type.element());
    VariableUpdate &own = memberChange(s.target, s.value());
    own.value = conditionalOf(pathCondition, boolLiteral(s.kind == Kind::Insert), own.value);
  }

  void executeAssignment(const ExprRef &place, const ExprRef &written) {
    if (place->op == Op::Variable && !locals.contains(place->variable.get()))
      return updateSumOrFlag(place, written);
    ExprRef value = valueOf(written);
    addRangeCheck(value, storedType(*place));
    setSymbolicValue(place, conditionalOf(pathCondition, value, valueOf(place)));
  }

  void setSymbolicValue(const ExprRef &place, const ExprRef &value) {
    if (place->op == Op::Variable && locals.contains(place->variable.get())) {
      locals[place->variable.get()] = value;
    } else if (place->op == Op::Element && isChangedContainer(place->operand(0))) {
      elementChange(place->operands[0], place->operands[1]).value = value;
    } else if (place->op == Op::Member && place->operand(0).type.is(DataType::Kind::Record)) {
      ExprRef old = valueOf(place->operands[0]);
      Expr record{Op::Aggregate, old->type};
      for (uint32_t field = 0; field < old->type.partCount(); ++field)
        record.operands.push_back(field == place->field ? value : memberOf(old, field));
      setSymbolicValue(place->operands[0], make(std::move(record)));
    } else {
      isVectorizable = false;
    }
  }

  void updateSumOrFlag(const ExprRef &place, const ExprRef &value) {
    bool extends = value->operands.size() == 2 && constantOffsetFrom(value->operands[0], *place->variable) == 0;
    if (value->constant && value->type.isScalar())
      return setFlag(place, value, boolLiteral(true));
    if (extends && value->type == DataType::boolean() && is_contained({Op::Or, Op::BitOr}, value->op))
      return setFlag(place, boolLiteral(true), valueOf(value->operands[1]));
    if (extends && value->type == DataType::boolean() && is_contained({Op::And, Op::BitAnd}, value->op))
      return setFlag(place, boolLiteral(false), negation(valueOf(value->operands[1])));
    isVectorizable &= extends && value->type == DataType() && value->operand(0).op == Op::Variable &&
                      (value->op == Op::Add || value->op == Op::Subtract);
    if (!isVectorizable)
      return;
    ExprRef more = conditionalOf(pathCondition, valueOf(value->operands[1]), number(0));
    auto [entry, isNew] = changes.insert({place->variable.get(), {place, number(0)}});
    // Only the final sum is checked against the variable's range. So if the variable has a range, the sum must be
    // monotonic.
    isVectorizable &= !entry->second.flagValue &&
                      (place->variable->type == DataType() || (isNew && more->bounds && more->bounds->low >= 0));
    if (isVectorizable)
      entry->second.value = binary(value->op, entry->second.value, more);
  }

  void setFlag(const ExprRef &place, const ExprRef &constant, const ExprRef &condition) {
    VariableUpdate &own =
        changes.insert({place->variable.get(), {.place = place, .value = boolLiteral(false), .flagValue = constant}})
            .first->second;
    isVectorizable &= own.flagValue && *own.flagValue->constant == *constant->constant;
    if (isVectorizable)
      own.value = eitherOf(own.value, bothOf(pathCondition, condition));
  }

  ExprRef finalValueOf(const VariableUpdate &change) const {
    if (change.flagValue)
      return conditionalOf(binderOverIterations(Op::Exists, change.value), change.flagValue, change.place);
    if (!change.oldElement)
      return binary(Op::Add, change.place, binderOverIterations(Op::Sum, change.value));
    ExprRef isVisited = bothOf(binary(Op::LessEqual, counterSpan->operands[0], variableExpr(index)),
                               binary(Op::LessEqual, variableExpr(index), counterSpan->operands[1]));
    VariableRef at = newVariable("at", DataType(), Storage::Bound);
    ExprRef element = substitute(markCannotFail(conditionalOf(isVisited, change.value, change.oldElement)),
                                 {{index.get(), plusConstant(variableExpr(at), -change.offset)}});
    return make(
        {Op::Tabulate, change.place->type, {spanOf(parametricPositionsOf(change.place->type)), element}, range, at});
  }

  const CountedLoop &loop;
  SMRange range;
  std::vector<VariableRef> changedVariables;
  VariableRef index = newVariable(loop.counter->name, DataType(), Storage::Bound);
  Bindings locals; ///< The values of the counter and of the variables declared in the body.
  MapVector<const Variable *, VariableUpdate> changes;
  ExprRef counterSpan, pathCondition = boolLiteral(true), assumptionsHold = boolLiteral(true);
  ExprRef runtimeChecks = boolLiteral(true); ///< An expression that fails if the iteration does.
  size_t statementCount = 0;
  bool isVectorizable = true;
};

} // namespace

StmtRef vectorizeLoop(const CountedLoop &loop, SMRange range) {
  return loop.counter->type == DataType() ? IterationVectorizer(loop, range).run() : nullptr;
}

} // namespace tenon::ir
