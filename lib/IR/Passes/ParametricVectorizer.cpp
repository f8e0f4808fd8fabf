//===- ParametricVectorizer.cpp - Vectorizing loops in atomic steps -------===//
//
// Removes a loop up to a symbolic N if its iterations are independent. An iteration may change the element at its own
// counter in arrays and sets, add to a sum, and set a flag to a constant. It must read nothing that another iteration
// changes. The body is executed once, symbolically. The arrays then become a Tabulate, the sums a Sum and the flags an Exists.
//
//===----------------------------------------------------------------------===//

#include "ParametricPassList.h"

#include "llvm/ADT/MapVector.h"

using namespace llvm;

namespace tenon::ir {

namespace {

/// Symbolically executes one iteration of a loop. rewriteExpr() rewrites a value within the iteration in terms of the
/// values before the loop.
class IterationVectorizer final : public Rewriter {
public:
  IterationVectorizer(const CountedLoop &loop, SMRange range)
      : loop(loop), range(range), changed(variablesChangedBy(*loop.body)) {
    locals[loop.counter.get()] = use(index);
  }

  ExprRef expression(const ExprRef &e) override {
    if (e->op == Op::Variable && locals.contains(e->variable.get()))
      return locals.lookup(e->variable.get());
    if (e->op == Op::Element && isChangedContainer(e->operand(0))) {
      const Change &own = elementChange(e->operands[0], e->operands[1]);
      return after(own.before, own.value);
    }
    if (e->op == Op::In && isChangedContainer(e->operand(1))) {
      ExprRef flag = memberChange(e->operands[1], e->operands[0]).value;
      return bothOf(isWithin(expression(e->operands[0]), e->operand(1).type.element()), flag);
    }
    auto check = [&](const Expr &part) {
      isGood &= !locals.contains(part.variable.get()) && !is_contained(changed, part.variable);
    };
    if (e->function)
      walk(*e->function->body, {.expression = check, .entersCalls = true});
    isGood &=
        e->effects.isPure() && !is_contained(changed, e->variable) && !(e->function && e->effects.has(Effects::Loops));
    return rewriteParts(e);
  }

  StmtRef run() {
    span = binary(Op::Span, expression(loop.low), expression(loop.high));
    if (StmtRef found = search())
      return isGood ? found : nullptr;
    execute(*loop.body);
    std::vector<StmtRef> parts{failures(), passes->isConstantBool(true) ? nullptr : assume(over(Op::Forall, passes))},
        stores;
    for (const auto &[variable, change] : changes) {
      ExprRef kept = temporary("after", variable->type, range), value = finalValueOf(change);
      // The vectorized code checks the range of a sum or flag only after the assumptions of all iterations. So give up if an
      // early iteration could overflow the variable while a later one blocks.
      isGood &= change.before || passes->isConstantBool(true) || staysWithin(*value, variable->type);
      parts.push_back(assign(kept, value, range));
      stores.push_back(simple(Kind::Store, range, change.place, kept));
    }
    append_range(parts, stores);
    return isGood ? block(range, std::move(parts)) : nullptr;
  }

private:
  struct Change {
    ExprRef place;
    ExprRef value; ///< What one iteration contributes: the new array element, the addend of a sum, or the condition for setting a flag.
    ExprRef before = {};   ///< The element's value before the loop. Null for a sum or a flag.
    int64_t offset = 0;    ///< The element's position is the counter plus this offset.
    ExprRef constant = {}; ///< The constant that a flag is set to. Null for an element or a sum.
  };

  ExprRef over(Op binder, const ExprRef &body) const { return bindOver(binder, {span}, index, body, range); }

  StmtRef failures() const { return simple(Kind::Evaluate, range, nullptr, over(Op::Sum, after(tests, number(0)))); }

  bool isChangedContainer(const Expr &e) const {
    return e.op == Op::Variable && isParametricContainer(e.type) && is_contained(changed, e.variable);
  }

  Change &elementChange(const ExprRef &whole, const ExprRef &position) {
    std::optional<int64_t> offset = offsetFrom(position, *loop.counter);
    DataType type = whole->type.part(0);
    ExprRef before = make({Op::Element, type, {whole, plusConstant(use(index), offset.value_or(0))}, range});
    Change &own = changes.insert({whole->variable.get(), {whole, withoutFailure(before), before, offset.value_or(0)}})
                      .first->second;
    isGood &= offset == own.offset && type.scalarCount() == type.columns().size();
    return own;
  }

  Change &memberChange(const ExprRef &set, const ExprRef &member) {
    return elementChange(set, plusConstant(member, -int64_t(set->type.element().low())));
  }

  void require(const ExprRef &condition, StringRef why) {
    ExprRef test = conditionalOf(condition, truth(true), failure(DataType::boolean(), why));
    tests = after(tests, conditionalOf(isActive, test, truth(true)));
  }

  ExprRef valueOf(const ExprRef &e) {
    ExprRef value = expression(e);
    if (value->mayFail)
      require(after(value, truth(true)), {});
    return withoutFailure(value);
  }

  void requireFit(const ExprRef &value, DataType type) {
    if (type.isScalar())
      require(isWithin(value, type), "a value is outside of its range");
    else
      isGood &= staysWithin(*value, type);
  }

  /// Converts a search loop, such as `for (...) if (c) { found = true; break; }`, to an Exists. The exit code must not
  /// depend on the counter. Returns null for any other loop.
  StmtRef search() {
    std::vector<StmtRef> items = flattenBlocks(loop.body);
    ExprRef condition = truth(true);
    while (items.size() == 1 && items[0]->kind == Kind::If && flattenBlocks(items[0]->elseBranch()).empty()) {
      condition = bothOf(condition, items[0]->test().value());
      items = flattenBlocks(items[0]->thenBranch());
    }
    if (items.empty() || (items.back()->kind != Kind::Break && items.back()->kind != Kind::Return))
      return nullptr;
    if (items.back()->kind == Kind::Break)
      items.pop_back();
    StmtRef leaving = block(range, items);
    auto checkJump = [&](const Stmt &s) { isGood &= s.kind != Kind::Break && s.kind != Kind::Continue; };
    walk(*leaving, {checkJump, [&](const Expr &e) { isGood &= e.variable != loop.counter; }, /*entersCalls=*/true});
    changed.clear();
    ExprRef finds = over(Op::Exists, valueOf(condition));
    return block(range, {failures(), ifElse(range, finds, leaving, block(range))});
  }

  void execute(const Stmt &s) {
    constexpr size_t MaxStatements = 40; // Values share subexpressions, which some passes visit once per use.
    isGood &= ++statements <= MaxStatements;
    if (!isGood)
      return;
    switch (s.kind) {
    case Kind::Block:
    case Kind::Atomic:
      for (const StmtRef &child : s.children)
        execute(*child);
      return;
    case Kind::If:
      return branch(s);
    case Kind::Continue:
      isActive = truth(false);
      return;
    case Kind::Assert:
      return require(valueOf(s.value()), "an assertion fails");
    case Kind::Assume:
      passes = bothOf(passes, eitherOf(negation(isActive), valueOf(s.value())));
      return;
    case Kind::Declare:
      isGood &= !isParametricContainer(s.target->type); // A local container would be mistaken for one that is declared outside the loop.
      locals[s.target->variable.get()] = leastOf(s.target->variable->type);
      return s.operands.empty() ? void() : store(s.target, s.value());
    case Kind::Assign:
      return store(s.target, s.value());
    case Kind::Update:
      isGood &= s.target->type.isScalar();
      return store(s.target, binary(s.op, s.target, s.value()));
    case Kind::Insert:
    case Kind::Remove:
      return changeMember(s);
    default:
      isGood = false;
    }
  }

  void branch(const Stmt &s) {
    ExprRef before = isActive, condition = valueOf(s.test().value());
    isActive = bothOf(before, condition);
    execute(*s.thenBranch());
    ExprRef afterThen = std::exchange(isActive, bothOf(before, negation(condition)));
    execute(*s.elseBranch());
    bool jumps = contains(s, [](const Stmt &part) { return part.kind == Kind::Continue; });
    isActive = jumps ? eitherOf(afterThen, isActive) : before;
  }

  void changeMember(const Stmt &s) {
    isGood &= isChangedContainer(*s.target);
    if (!isGood)
      return;
    if (s.kind == Kind::Insert)
      requireFit(valueOf(s.value()), s.target->type.element());
    Change &own = memberChange(s.target, s.value());
    own.value = conditionalOf(isActive, truth(s.kind == Kind::Insert), own.value);
  }

  void store(const ExprRef &place, const ExprRef &written) {
    if (place->op == Op::Variable && !locals.contains(place->variable.get()))
      return accumulate(place, written);
    ExprRef value = valueOf(written);
    requireFit(value, storedType(*place));
    replace(place, conditionalOf(isActive, value, valueOf(place)));
  }

  void replace(const ExprRef &place, const ExprRef &value) {
    if (place->op == Op::Variable && locals.contains(place->variable.get())) {
      locals[place->variable.get()] = value;
    } else if (place->op == Op::Element && isChangedContainer(place->operand(0))) {
      elementChange(place->operands[0], place->operands[1]).value = value;
    } else if (place->op == Op::Member && place->operand(0).type.is(DataType::Kind::Record)) {
      ExprRef old = valueOf(place->operands[0]);
      Expr record{Op::Aggregate, old->type};
      for (uint32_t field = 0; field < old->type.partCount(); ++field)
        record.operands.push_back(field == place->field ? value : memberOf(old, field));
      replace(place->operands[0], make(std::move(record)));
    } else {
      isGood = false;
    }
  }

  void accumulate(const ExprRef &place, const ExprRef &value) {
    bool extends = value->operands.size() == 2 && offsetFrom(value->operands[0], *place->variable) == 0;
    if (value->constant && value->type.isScalar())
      return setFlag(place, value, truth(true));
    if (extends && value->type == DataType::boolean() && is_contained({Op::Or, Op::BitOr}, value->op))
      return setFlag(place, truth(true), valueOf(value->operands[1]));
    if (extends && value->type == DataType::boolean() && is_contained({Op::And, Op::BitAnd}, value->op))
      return setFlag(place, truth(false), negation(valueOf(value->operands[1])));
    isGood &= extends && value->type == DataType() && value->operand(0).op == Op::Variable &&
              (value->op == Op::Add || value->op == Op::Subtract);
    if (!isGood)
      return;
    ExprRef more = conditionalOf(isActive, valueOf(value->operands[1]), number(0));
    auto [entry, isNew] = changes.insert({place->variable.get(), {place, number(0)}});
    // Only the final sum is checked against the variable's range. So if the variable has a range, the sum must be monotonic.
    isGood &= !entry->second.constant &&
              (place->variable->type == DataType() || (isNew && more->bounds && more->bounds->low >= 0));
    if (isGood)
      entry->second.value = binary(value->op, entry->second.value, more);
  }

  void setFlag(const ExprRef &place, const ExprRef &constant, const ExprRef &condition) {
    Change &own = changes.insert({place->variable.get(), {.place = place, .value = truth(false), .constant = constant}})
                      .first->second;
    isGood &= own.constant && *own.constant->constant == *constant->constant;
    if (isGood)
      own.value = eitherOf(own.value, bothOf(isActive, condition));
  }

  ExprRef finalValueOf(const Change &change) const {
    if (change.constant)
      return conditionalOf(over(Op::Exists, change.value), change.constant, change.place);
    if (!change.before)
      return binary(Op::Add, change.place, over(Op::Sum, change.value));
    ExprRef isVisited = bothOf(binary(Op::LessEqual, span->operands[0], use(index)),
                               binary(Op::LessEqual, use(index), span->operands[1]));
    VariableRef at = newVariable("at", DataType(), Storage::Bound);
    ExprRef element = substitute(withoutFailure(conditionalOf(isVisited, change.value, change.before)),
                                 {{index.get(), plusConstant(use(at), -change.offset)}});
    return make(
        {Op::Tabulate, change.place->type, {spanOf(parametricPositionsOf(change.place->type)), element}, range, at});
  }

  const CountedLoop &loop;
  SMRange range;
  std::vector<VariableRef> changed;
  VariableRef index = newVariable(loop.counter->name, DataType(), Storage::Bound);
  Bindings locals; ///< The values of the counter and of the variables declared in the body.
  MapVector<const Variable *, Change> changes;
  ExprRef span, isActive = truth(true), passes = truth(true);
  ExprRef tests = truth(true); ///< An expression that fails if the iteration does.
  size_t statements = 0;
  bool isGood = true;
};

} // namespace

StmtRef vectorizeLoop(const CountedLoop &loop, SMRange range) {
  return loop.counter->type == DataType() ? IterationVectorizer(loop, range).run() : nullptr;
}

} // namespace tenon::ir
