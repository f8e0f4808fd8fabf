//===- Cursor.cpp - Iterating over the values of an index -----------------===//

#include "tenon/IR/Code/Cursor.h"

#include "tenon/IR/Code/Build.h"
#include "tenon/IR/Code/Containers.h"
#include "tenon/IR/Code/ParametricValues.h"
#include "tenon/IR/Code/Rewriter.h"

using namespace llvm;

namespace tenon::ir {

static bool isRangeOrType(const Expr &whole) {
  return whole.op == Op::Span || whole.op == Op::Every;
}

DataType Values::type() const {
  return form == Form::Members   ? memberType(*whole)
         : form == Form::Subsets ? whole->type
                                 : DataType::list(whole->type.element(), whole->type.size());
}

bool Values::isBinderDomain() const {
  return form == Form::Members && (isRangeOrType(*whole) || whole->type.isSet());
}

bool canBindDirectly(const Values &values) {
  return values.isBinderDomain() || (values.form == Values::Form::Subsets && values.whole->type.isSet());
}

/// Returns the range of positions that a loop over `values` visits. For a bit set, it includes those of absent members.
static ExprRef positionsOf(const Values &values) {
  const ExprRef &whole = values.whole;
  if (whole->op == Op::Span)
    return whole;
  if (isParametricContainer(whole->type))
    return spanOf(parametricPositionsOf(whole->type));
  if (canBindDirectly(values))
    return binary(Op::Span, number(0), number(values.type().valueCount() - 1));
  ExprRef size = sizeOf(whole);
  if (values.form == Values::Form::Members)
    return binary(Op::Span, number(0), binary(Op::Subtract, size, number(1)));
  ExprRef last = number(0);
  for (int64_t members = 1, count = 1; members <= whole->type.size(); ++members) {
    count *= values.form == Values::Form::Subsets ? 2 : members;
    last = conditionalOf(binary(Op::Equal, size, number(members)), number(count - 1), last);
  }
  return binary(Op::Span, number(0), last);
}

std::optional<DynamicAPInt> Values::capacity() const {
  return capacityOf(*positionsOf(*this));
}

static ExprRef valueAmong(const Values &values, const ExprRef &position) {
  if (values.whole->op == Op::Span)
    return position;
  if (isParametricContainer(values.whole->type))
    return plusConstant(position, int64_t(values.type().low()));
  if (canBindDirectly(values))
    return make({Op::ValueAt, values.type(), {leastOf(DataType::option(values.type())), position}});
  if (values.form == Values::Form::Members)
    return withoutFailure(elementOf(values.whole, position));
  return withoutFailure(make(
      {values.form == Values::Form::Subsets ? Op::Subset : Op::Permutation, values.type(), {values.whole, position}}));
}

/// Returns the condition that `value`, a result of candidateAt(), belongs to `values` and passes the filter.
static ExprRef countsAmong(const Values &values, const ExprRef &value, const ExprRef &filter) {
  bool isSure = isRangeOrType(*values.whole) || !canBindDirectly(values);
  return bothOf(isSure ? truth(true) : binary(values.isBinderDomain() ? Op::In : Op::LessEqual, value, values.whole),
                filter ? filter : truth(true));
}

/// Returns the condition that the candidate at `position` belongs to `values` and passes the filter. For a bit set, it
/// tests the bit directly, which lets a loop skip from one member to the next.
static ExprRef countsAt(const Values &values, const ExprRef &position, const ExprRef &filter) {
  if (isRangeOrType(*values.whole) || !values.isBinderDomain())
    return countsAmong(values, valueAmong(values, position), filter);
  return bothOf(withoutFailure(make({Op::Element, DataType::boolean(), {values.whole, position}})),
                filter ? filter : truth(true));
}

static std::shared_ptr<Variable> newPosition(const Expr &span) {
  return newVariable({}, memberType(span), Storage::Bound);
}

static VariableRef anyPosition(const Expr &span) {
  std::shared_ptr<Variable> position = newPosition(span);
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
                     .isLazy = true});
  return make(Expr{.op = binder == Op::Forall ? Op::Or : Op::And,
                   .type = body->type,
                   .operands = {binder == Op::Forall ? negation(filter) : filter, body},
                   .range = body->range,
                   .isLazy = true});
}

static ExprRef binderOver(Op binder, const ExprRef &domain, const VariableRef &variable, const ExprRef &body,
                          SMRange range) {
  DataType type = body->type;
  if (type.isSortedSet())
    type = DataType::sortedSet(
        type.element(), type.size() * std::max<int64_t>(1, int64_t(capacityOf(*domain).value_or(DynamicAPInt(1)))));
  return make({binder, type, {domain, body}, range, variable});
}

ExprRef bindOver(Op binder, const Values &values, const VariableRef &variable, const ExprRef &body, SMRange range) {
  if (values.isBinderDomain())
    return binderOver(binder, values.whole, variable, body, range);
  return evaluateOnce(values.whole, [&](const ExprRef &whole) {
    Values kept{whole, values.form};
    if (canBindDirectly(kept))
      return binderOver(binder, make({Op::Every, kept.type()}), variable,
                        filteredBody(binder, countsAmong(kept, use(variable), nullptr), body), range);
    ExprRef span = positionsOf(kept);
    VariableRef position = anyPosition(*span);
    return binderOver(binder, span, position, let(variable, valueAmong(kept, use(position)), body), range);
  });
}

ExprRef overPositions(const ExprRef &binder) {
  if (binder->domain().op == Op::Span)
    return binder;
  return evaluateOnce(binder->operands[0], [&](const ExprRef &whole) {
    Values kept{whole};
    ExprRef span = positionsOf(kept);
    VariableRef position = newPosition(*span);
    ExprRef ofMember = let(binder->variable, valueAmong(kept, use(position)), binder->operands[1]);
    ExprRef body = filteredBody(binder->op, countsAt(kept, use(position), nullptr), ofMember);
    return make({binder->op, binder->type, {span, body}, binder->range, position});
  });
}

ExprRef firstMatchOf(const Values &values, const VariableRef &variable, const ExprRef &filter,
                     function_ref<ExprRef(const ExprRef &, const ExprRef &)> finish) {
  auto among = [&](const ExprRef &whole) {
    Values kept{whole, values.form};
    ExprRef span = positionsOf(kept);
    VariableRef position = newPosition(*span);
    ExprRef counts = let(variable, valueAmong(kept, use(position)), countsAt(kept, use(position), filter));
    return evaluateOnce(make({Op::First, {}, {span, counts}, {}, position}), [&](const ExprRef &least) {
      return finish(make({Op::HasValue, DataType::boolean(), {least}}), valueAmong(kept, valueIfPresent(least)));
    });
  };
  return isRangeOrType(*values.whole) ? among(values.whole) : evaluateOnce(values.whole, among);
}

ExprRef extremeMemberOf(Op binder, const ExprRef &set, function_ref<ExprRef(const ExprRef &, const ExprRef &)> finish) {
  return evaluateOnce(set, [&](const ExprRef &whole) {
    Values kept{whole};
    ExprRef span = positionsOf(kept);
    VariableRef position = newPosition(*span);
    ExprRef ofMember = filteredBody(binder, countsAt(kept, use(position), nullptr), use(position));
    return evaluateOnce(binderOver(binder, span, position, ofMember, {}), [&](const ExprRef &extreme) {
      return finish(make({Op::HasValue, DataType::boolean(), {extreme}}), valueAmong(kept, valueIfPresent(extreme)));
    });
  });
}

StmtRef chooseAmong(const Loop &index, const StmtRef &body, SMRange range, bool isWithinStep) {
  const Values &values = index.values;
  ExprRef chosen = use(index.variable, index.variable->range), domain = values.whole, filter = index.filter;
  StmtRef stores;
  if (!canBindDirectly(values)) {
    domain = positionsOf(values);
    ExprRef variable = std::exchange(chosen, use(anyPosition(*domain)));
    stores = simple(Stmt::Kind::Store, range, variable, valueAmong(values, chosen));
  } else if (!values.isBinderDomain()) {
    domain = make({Op::Every, values.type()});
    filter = countsAmong(values, chosen, filter);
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
    std::shared_ptr<Variable> variable = newVariable("_cursor", type, traits.storage, range);
    variable->initial = leastOf(type)->constant;
    variable->isAssigned = variable->isLoopCursor = true;
    return declared(variable);
  }

  ExprRef declared(const VariableRef &variable) {
    return declarations.emplace_back(simple(Stmt::Kind::Declare, range, use(variable, range)))->target;
  }

  StmtRef jumpIf(const ExprRef &condition, StmtRef before, Stmt::Kind jump) const {
    return ifElse(range, condition, block(range, {std::move(before), compound(jump, range)}), block(range));
  }

  /// Returns a statement that advances the position `next` to the next member of a bit set, so that absent values cost no
  /// iteration. Returns null for other domains, and for a short loop within a step, where constant positions work better.
  StmtRef skipToMember(const Values &values, const ExprRef &next, const ExprRef &last) const {
    constexpr int64_t FewValues = 32;
    if (isRangeOrType(*values.whole) || !canBindDirectly(values) ||
        (traits.isWithinStep && values.type().valueCount() <= FewValues))
      return nullptr;
    ExprRef rest = binary(Op::Span, next, last);
    VariableRef position = newPosition(*rest);
    // Use the search result directly instead of storing it, so that its bounds show that `next` only grows. The analysis
    // that counts threads (ThreadPlan.cpp) relies on that.
    ExprRef found = make({Op::First, {}, {rest, countsAt(values, use(position), nullptr)}, {}, position});
    return simple(Stmt::Kind::Store, range, next,
                  conditionalOf(make({Op::HasValue, DataType::boolean(), {found}}), valueIfPresent(found),
                                binary(Op::Add, last, number(1))));
  }

  /// Returns true if `part`, an expression in the loop head, needs steps of its own, as for reading a shared variable.
  bool takesSteps(const ExprRef &part) const { return part && !traits.isWithinStep && part->effects.accesses != 0; }

  /// Returns the code for the assignments before a loop. The first `evaluated` of `stores` save the domain, and the rest
  /// store constants. An assignment that needs steps of its own stays a separate statement. The others join the next step.
  StmtRef startWith(ArrayRef<StmtRef> stores, size_t evaluated) const {
    if (none_of(stores.take_front(evaluated), [&](const StmtRef &store) { return takesSteps(store->value()); }))
      return atomic(range, stores.vec());
    std::vector<StmtRef> steps, pending = stores.drop_front(evaluated).vec();
    for (const StmtRef &store : stores.take_front(evaluated)) {
      if (!takesSteps(store->value())) {
        pending.push_back(store);
        continue;
      }
      if (!pending.empty())
        steps.push_back(compound(Stmt::Kind::Prelude, range, {atomic(range, std::exchange(pending, {}))}));
      steps.push_back(store);
    }
    if (!pending.empty())
      steps.push_back(atomic(range, std::move(pending)));
    return block(range, std::move(steps));
  }

  /// Returns code that evaluates a loop's filter in steps of its own, and continues with the next iteration if it is false.
  StmtRef testOf(const ExprRef &filter) const {
    StmtRef test = make(Stmt{.kind = Stmt::Kind::Test, .range = range, .operands = {filter}, .takesStep = true});
    return compound(Stmt::Kind::If, range, {test, block(range), compound(Stmt::Kind::Continue, range)});
  }

  StmtRef loopOver(const Loop &index, const StmtRef &body, bool isInnermost) {
    std::vector<StmtRef> start;
    auto keep = [&](const ExprRef &value, DataType type) {
      return start.emplace_back(assign(newCursor(type), value, range))->target;
    };
    Values values = index.values;
    if (!isRangeOrType(*values.whole) && (!values.whole->constant || takesSteps(values.whole)))
      values.whole = keep(values.whole, values.whole->type);
    ExprRef span = positionsOf(values), last = span->operands[1];
    DataType positions =
        commonType(storedType(span->operand(0)), storedType(*binary(Op::Add, last, number(1)))).value_or(DataType());
    ExprRef next = keep(span->operands[0], positions), variable = declared(index.variable);
    if (span == values.whole && (!last->constant || takesSteps(span)))
      last = keep(last, storedType(*last));
    size_t evaluated = span == values.whole ? start.size() : 1;

    // The flag `isInnerLoopUnfinished` stays set if the innermost loop is left by a `break`. The outer loops test the
    // flag, and then end too.
    auto noteOpen = [&](bool value) { return isUnfinished ? assign(isUnfinished, truth(value), range) : nullptr; };
    if (isUnfinished)
      start.push_back(noteOpen(isInnermost));
    StmtRef ownTest = takesSteps(index.filter) ? testOf(index.filter) : nullptr;
    ExprRef filter = ownTest ? nullptr : index.filter;
    StmtRef round =
        atomic(range, {isUnfinished && !isInnermost ? jumpIf(isUnfinished, nullptr, Stmt::Kind::Break) : nullptr,
                       skipToMember(values, next, last),
                       jumpIf(binary(Op::Greater, next, last), noteOpen(false), Stmt::Kind::Break),
                       simple(Stmt::Kind::Store, range, variable, valueAmong(values, next)),
                       simple(Stmt::Kind::Store, range, next, binary(Op::Add, next, number(1))),
                       jumpIf(negation(countsAmong(values, variable, filter)), nullptr, Stmt::Kind::Continue)});
    Stmt loop{
        Stmt::Kind::While,
        range,
        {simple(Stmt::Kind::Test, range, nullptr, truth(true)), block(range, {round, ownTest, body}), block(range)}};
    loop.type = positions;
    // A loop over a bit set visits every value of the member type, but runs its body only for members. So record the
    // set's size as the bound on the iterations.
    if (body->effects.has(Effects::Waits) && values.isBinderDomain() && !isRangeOrType(*values.whole))
      loop.operands = {sizeOf(values.whole)};
    return block(range, {startWith(start, evaluated), make(std::move(loop))});
  }

  SMRange range;
  LoopTraits traits;
  std::vector<StmtRef> declarations = {};
  ExprRef isUnfinished = {};
};

} // namespace

StmtRef forEach(ArrayRef<Loop> indices, const StmtRef &body, SMRange range, LoopTraits traits) {
  LoopBuilder builder{range, traits};
  if (traits.hasBreak && indices.size() > 1)
    builder.isUnfinished = builder.newCursor(DataType::boolean());
  StmtRef loop = body;
  for (const Loop &index : reverse(indices))
    loop = builder.loopOver(index, loop, &index == &indices.back());
  builder.declarations.push_back(loop);
  return block(range, builder.declarations);
}

} // namespace tenon::ir
