//===- Cursor.cpp - Iterating over the values of an index -----------------===//

#include "tenon/IR/Code/Cursor.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/IR/Code/Rewriter.h"
#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::ir {

static bool isRangeOrType(const Expr &whole) {
  return whole.op == Op::Span || whole.op == Op::AllValues;
}

DataType IterationDomain::valueType() const {
  return form == Form::Members   ? memberType(*collection)
         : form == Form::Subsets ? collection->type
                                 : DataType::list(collection->type.element(), collection->type.size());
}

bool IterationDomain::isBinderDomain() const {
  return form == Form::Members && (isRangeOrType(*collection) || collection->type.isSet());
}

bool canBindDirectly(const IterationDomain &values) {
  return values.isBinderDomain() || (values.form == IterationDomain::Form::Subsets && values.collection->type.isSet());
}

/// Returns the range of positions that a loop over `values` visits. For a bit set, it includes those of absent members.
static ExprRef positionsOf(const IterationDomain &values) {
  const ExprRef &whole = values.collection;
  if (whole->op == Op::Span)
    return whole;
  if (isParametricContainer(whole->type))
    return spanOf(parametricPositionsOf(whole->type));
  if (canBindDirectly(values))
    return binary(Op::Span, number(0), number(values.valueType().valueCount() - 1));
  ExprRef size = sizeOf(whole);
  if (values.form == IterationDomain::Form::Members)
    return binary(Op::Span, number(0), binary(Op::Subtract, size, number(1)));
  ExprRef last = number(0);
  for (int64_t members = 1, count = 1; members <= whole->type.size(); ++members) {
    count *= values.form == IterationDomain::Form::Subsets ? 2 : members;
    last = conditionalOf(binary(Op::Equal, size, number(members)), number(count - 1), last);
  }
  return binary(Op::Span, number(0), last);
}

std::optional<DynamicAPInt> IterationDomain::maxValueCount() const {
  return capacityOf(*positionsOf(*this));
}

static ExprRef candidateAt(const IterationDomain &values, const ExprRef &position) {
  if (values.collection->op == Op::Span)
    return position;
  if (isParametricContainer(values.collection->type))
    return plusConstant(position, int64_t(values.valueType().low()));
  if (canBindDirectly(values))
    return make(
        {Op::ValueAt, values.valueType(), {literalNearestZero(DataType::option(values.valueType())), position}});
  if (values.form == IterationDomain::Form::Members)
    return markCannotFail(elementOf(values.collection, position));
  return markCannotFail(make({values.form == IterationDomain::Form::Subsets ? Op::Subset : Op::Permutation,
                              values.valueType(),
                              {values.collection, position}}));
}

/// Returns the condition that `value`, a result of candidateAt(), belongs to `values` and passes the filter.
static ExprRef isCandidateIncluded(const IterationDomain &values, const ExprRef &value, const ExprRef &filter) {
  bool isSure = isRangeOrType(*values.collection) || !canBindDirectly(values);
  return bothOf(isSure ? boolLiteral(true)
                       : binary(values.isBinderDomain() ? Op::In : Op::LessEqual, value, values.collection),
                filter ? filter : boolLiteral(true));
}

/// Returns the condition that the candidate at `position` belongs to `values` and passes the filter. For a bit set, it
/// tests the bit directly, which lets a loop skip from one member to the next.
static ExprRef isPositionIncluded(const IterationDomain &values, const ExprRef &position, const ExprRef &filter) {
  if (isRangeOrType(*values.collection) || !values.isBinderDomain())
    return isCandidateIncluded(values, candidateAt(values, position), filter);
  return bothOf(markCannotFail(make({Op::Element, DataType::boolean(), {values.collection, position}})),
                filter ? filter : boolLiteral(true));
}

static std::shared_ptr<Variable> newPositionVariable(const Expr &span) {
  return newVariable({}, memberType(span), Storage::Bound);
}

static VariableRef newUnorderedPosition(const Expr &span) {
  std::shared_ptr<Variable> position = newPositionVariable(span);
  position->isOrderIndependent = true;
  return position;
}

ExprRef filteredBody(Op binder, const ExprRef &filter, const ExprRef &body) {
  if (!filter)
    return body;
  if (binder > Op::Exists)
    return make(Expr{.op = Op::Conditional,
                     .type = body->type,
                     .operands = {filter, body, neutralValueOf(binder, body->type)},
                     .range = body->range,
                     .foldsShortCircuit = true});
  return make(Expr{.op = binder == Op::Forall ? Op::Or : Op::And,
                   .type = body->type,
                   .operands = {binder == Op::Forall ? negation(filter) : filter, body},
                   .range = body->range,
                   .foldsShortCircuit = true});
}

static ExprRef binderOver(Op binder, const ExprRef &domain, const VariableRef &variable, const ExprRef &body,
                          SMRange range) {
  DataType type = body->type;
  if (type.isSortedSet())
    type = DataType::sortedSet(
        type.element(), type.size() * std::max<int64_t>(1, int64_t(capacityOf(*domain).value_or(DynamicAPInt(1)))));
  return make({binder, type, {domain, body}, range, variable});
}

ExprRef makeBinderOver(Op binder, const IterationDomain &values, const VariableRef &variable, const ExprRef &body,
                       SMRange range) {
  if (values.isBinderDomain())
    return binderOver(binder, values.collection, variable, body, range);
  return evaluateOnce(values.collection, [&](const ExprRef &whole) {
    IterationDomain kept{whole, values.form};
    if (canBindDirectly(kept))
      return binderOver(binder, make({Op::AllValues, kept.valueType()}), variable,
                        filteredBody(binder, isCandidateIncluded(kept, variableExpr(variable), nullptr), body), range);
    ExprRef span = positionsOf(kept);
    VariableRef position = newUnorderedPosition(*span);
    return binderOver(binder, span, position, let(variable, candidateAt(kept, variableExpr(position)), body), range);
  });
}

ExprRef asBinderOverPositions(const ExprRef &binder) {
  if (binder->domain().op == Op::Span)
    return binder;
  return evaluateOnce(binder->operands[0], [&](const ExprRef &whole) {
    IterationDomain kept{whole};
    ExprRef span = positionsOf(kept);
    VariableRef position = newPositionVariable(*span);
    ExprRef ofMember = let(binder->variable, candidateAt(kept, variableExpr(position)), binder->operands[1]);
    ExprRef body = filteredBody(binder->op, isPositionIncluded(kept, variableExpr(position), nullptr), ofMember);
    return make({binder->op, binder->type, {span, body}, binder->range, position});
  });
}

ExprRef firstMatchOf(const IterationDomain &values, const VariableRef &variable, const ExprRef &filter,
                     function_ref<ExprRef(const ExprRef &, const ExprRef &)> finish) {
  auto among = [&](const ExprRef &whole) {
    IterationDomain kept{whole, values.form};
    ExprRef span = positionsOf(kept);
    VariableRef position = newPositionVariable(*span);
    ExprRef counts = let(variable, candidateAt(kept, variableExpr(position)),
                         isPositionIncluded(kept, variableExpr(position), filter));
    return evaluateOnce(make({Op::First, {}, {span, counts}, {}, position}), [&](const ExprRef &least) {
      return finish(make({Op::HasValue, DataType::boolean(), {least}}), candidateAt(kept, uncheckedValueOf(least)));
    });
  };
  return isRangeOrType(*values.collection) ? among(values.collection) : evaluateOnce(values.collection, among);
}

ExprRef extremeMemberOf(Op binder, const ExprRef &set, function_ref<ExprRef(const ExprRef &, const ExprRef &)> finish) {
  return evaluateOnce(set, [&](const ExprRef &whole) {
    IterationDomain kept{whole};
    ExprRef span = positionsOf(kept);
    VariableRef position = newPositionVariable(*span);
    ExprRef ofMember =
        filteredBody(binder, isPositionIncluded(kept, variableExpr(position), nullptr), variableExpr(position));
    return evaluateOnce(binderOver(binder, span, position, ofMember, {}), [&](const ExprRef &extreme) {
      return finish(make({Op::HasValue, DataType::boolean(), {extreme}}), candidateAt(kept, uncheckedValueOf(extreme)));
    });
  });
}

StmtRef chooseAmong(const LoopIndex &index, const StmtRef &body, SMRange range, bool isWithinStep) {
  const IterationDomain &values = index.domain;
  ExprRef chosen = variableExpr(index.variable, index.variable->range), domain = values.collection,
          filter = index.filter;
  StmtRef stores;
  if (!canBindDirectly(values)) {
    domain = positionsOf(values);
    ExprRef variable = std::exchange(chosen, variableExpr(newUnorderedPosition(*domain)));
    stores = simpleStmt(Stmt::Kind::Store, range, variable, candidateAt(values, chosen));
  } else if (!values.isBinderDomain()) {
    domain = make({Op::AllValues, values.valueType()});
    filter = isCandidateIncluded(values, chosen, filter);
  }
  StmtRef head = block(range, {stores, filter ? assume(filter) : nullptr});
  return make({Stmt::Kind::Choose,
               range,
               {head->children.empty() ? body : withHeadInFirstStep(range, head, body, isWithinStep)},
               {domain},
               chosen});
}

namespace {

/// Builds the nested loops of one `for`. Their helper variables are declared before the outermost loop.
struct LoopBuilder {
  ExprRef newCursor(DataType type) {
    std::shared_ptr<Variable> variable = newVariable("_cursor", type, traits.cursorStorage, range);
    variable->initial = literalNearestZero(type)->constant;
    variable->isAssigned = variable->isLoopCursor = true;
    return declareBeforeLoops(variable);
  }

  ExprRef declareBeforeLoops(const VariableRef &variable) {
    return declarations.emplace_back(simpleStmt(Stmt::Kind::Declare, range, variableExpr(variable, range)))->target;
  }

  StmtRef jumpIf(const ExprRef &condition, StmtRef before, Stmt::Kind jump) const {
    return ifElse(range, condition, block(range, {std::move(before), compoundStmt(jump, range)}), block(range));
  }

  /// Returns a statement that advances the position `next` to the next member of a bit set, so that absent values cost
  /// no iteration. Returns null for other domains, and for a short loop within a step, where constant positions work
  /// better.
  StmtRef skipToMember(const IterationDomain &values, const ExprRef &next, const ExprRef &last) const {
    if (isRangeOrType(*values.collection) || !canBindDirectly(values) ||
        (traits.isWithinStep && values.valueType().valueCount() <= tuning::MaxSetLoopValuesWithoutSkip))
      return nullptr;
    ExprRef rest = binary(Op::Span, next, last);
    VariableRef position = newPositionVariable(*rest);
    // Use the search result directly instead of storing it, so that its bounds show that `next` only grows. The
    // analysis that counts threads (ThreadPlan.cpp) relies on that.
    ExprRef found =
        make({Op::First, {}, {rest, isPositionIncluded(values, variableExpr(position), nullptr)}, {}, position});
    return simpleStmt(Stmt::Kind::Store, range, next,
                      conditionalOf(make({Op::HasValue, DataType::boolean(), {found}}), uncheckedValueOf(found),
                                    binary(Op::Add, last, number(1))));
  }

  /// Returns true if `part`, an expression in the loop head, needs steps of its own, as for reading a shared variable.
  bool takesSteps(const ExprRef &part) const { return part && !traits.isWithinStep && part->effects.accessCount != 0; }

  /// Returns the code for the assignments before a loop. The first `evaluated` of `stores` save the domain, and the
  /// rest store constants. An assignment that needs steps of its own stays a separate statement. The others join the
  /// next step.
  StmtRef buildInitialization(ArrayRef<StmtRef> stores, size_t evaluated) const {
    if (none_of(stores.take_front(evaluated), [&](const StmtRef &store) { return takesSteps(store->value()); }))
      return atomic(range, stores.vec());
    std::vector<StmtRef> steps, pending = stores.drop_front(evaluated).vec();
    for (const StmtRef &store : stores.take_front(evaluated)) {
      if (!takesSteps(store->value())) {
        pending.push_back(store);
        continue;
      }
      if (!pending.empty())
        steps.push_back(compoundStmt(Stmt::Kind::Prelude, range, {atomic(range, std::exchange(pending, {}))}));
      steps.push_back(store);
    }
    if (!pending.empty())
      steps.push_back(atomic(range, std::move(pending)));
    return block(range, std::move(steps));
  }

  /// Returns code that evaluates a loop's filter in steps of its own, and continues with the next iteration if it is
  /// false.
  StmtRef buildFilterSteps(const ExprRef &filter) const {
    StmtRef test = make(Stmt{.kind = Stmt::Kind::Test, .range = range, .operands = {filter}, .takesStep = true});
    return compoundStmt(Stmt::Kind::If, range, {test, block(range), compoundStmt(Stmt::Kind::Continue, range)});
  }

  StmtRef buildLoop(const LoopIndex &index, const StmtRef &body, bool isInnermost) {
    std::vector<StmtRef> start;
    auto keep = [&](const ExprRef &value, DataType type) {
      return start.emplace_back(assign(newCursor(type), value, range))->target;
    };
    IterationDomain values = index.domain;
    if (!isRangeOrType(*values.collection) && (!values.collection->constant || takesSteps(values.collection)))
      values.collection = keep(values.collection, values.collection->type);
    ExprRef span = positionsOf(values), last = span->operands[1];
    DataType positions =
        commonType(storedType(span->operand(0)), storedType(*binary(Op::Add, last, number(1)))).value_or(DataType());
    ExprRef next = keep(span->operands[0], positions), variable = declareBeforeLoops(index.variable);
    if (span == values.collection && (!last->constant || takesSteps(span)))
      last = keep(last, storedType(*last));
    size_t evaluated = span == values.collection ? start.size() : 1;

    // The flag `isInnerLoopUnfinished` stays set if the innermost loop is left by a `break`. The outer loops test the
    // flag, and then end too.
    auto noteOpen = [&](bool value) {
      return isInnerLoopUnfinished ? assign(isInnerLoopUnfinished, boolLiteral(value), range) : nullptr;
    };
    if (isInnerLoopUnfinished)
      start.push_back(noteOpen(isInnermost));
    StmtRef ownTest = takesSteps(index.filter) ? buildFilterSteps(index.filter) : nullptr;
    ExprRef filter = ownTest ? nullptr : index.filter;
    StmtRef iterationStart = atomic(
        range,
        {isInnerLoopUnfinished && !isInnermost ? jumpIf(isInnerLoopUnfinished, nullptr, Stmt::Kind::Break) : nullptr,
         skipToMember(values, next, last), jumpIf(binary(Op::Greater, next, last), noteOpen(false), Stmt::Kind::Break),
         simpleStmt(Stmt::Kind::Store, range, variable, candidateAt(values, next)),
         simpleStmt(Stmt::Kind::Store, range, next, binary(Op::Add, next, number(1))),
         jumpIf(negation(isCandidateIncluded(values, variable, filter)), nullptr, Stmt::Kind::Continue)});
    Stmt loop{Stmt::Kind::While,
              range,
              {simpleStmt(Stmt::Kind::Test, range, nullptr, boolLiteral(true)),
               block(range, {iterationStart, ownTest, body}), block(range)}};
    loop.type = positions;
    // A loop over a bit set visits every value of the member type, but runs its body only for members. So record the
    // set's size as the bound on the iterations.
    if (body->effects.has(Effects::MayWaitOrChoose) && values.isBinderDomain() && !isRangeOrType(*values.collection))
      loop.operands = {sizeOf(values.collection)};
    return block(range, {buildInitialization(start, evaluated), make(std::move(loop))});
  }

  SMRange range;
  LoopTraits traits;
  std::vector<StmtRef> declarations = {};
  ExprRef isInnerLoopUnfinished = {};
};

} // namespace

StmtRef forEach(ArrayRef<LoopIndex> indices, const StmtRef &body, SMRange range, LoopTraits traits) {
  LoopBuilder builder{range, traits};
  if (traits.hasBreak && indices.size() > 1)
    builder.isInnerLoopUnfinished = builder.newCursor(DataType::boolean());
  StmtRef loop = body;
  for (const LoopIndex &index : reverse(indices))
    loop = builder.buildLoop(index, loop, &index == &indices.back());
  builder.declarations.push_back(loop);
  return block(range, builder.declarations);
}

} // namespace tenon::ir
