//===- ParametricLoops.cpp - Making and recognizing counted loops ---------===//

#include "ParametricPassList.h"

using namespace llvm;

namespace tenon::ir {

/// Returns c if a statement only adds the constant c to an int variable.
static std::optional<int64_t> incrementOf(const Stmt &s) {
  if ((s.kind != Kind::Update && s.kind != Kind::Assign) || s.target->op != Op::Variable ||
      s.target->type != DataType())
    return std::nullopt;
  return constantOffsetFrom(s.kind == Kind::Update ? binary(s.op, s.target, s.value()) : s.value(),
                            *s.target->variable);
}

/// Returns the last value of the counter that passes the loop's test, or null if the test is not a simple comparison.
static ExprRef lastCounterValue(const Expr &test, const Variable &counter, int64_t increment) {
  if (test.op < Op::Less || test.op > Op::GreaterEqual)
    return nullptr;
  bool isOnRight = (test.op >= Op::Greater) == (increment > 0),
       isStrict = test.op == Op::Less || test.op == Op::Greater;
  std::optional<int64_t> offset = constantOffsetFrom(test.operands[isOnRight], counter);
  return offset ? plusConstant(test.operands[!isOnRight], -*offset - (isStrict ? increment : 0)) : nullptr;
}

std::optional<CountedLoop> asCountedLoop(const Stmt &loop, function_ref<ExprRef(const Variable &)> startOf) {
  if (loop.kind != Kind::While)
    return std::nullopt;
  std::vector<StmtRef> items = flattenBlocks(loop.loopBody()), steps = flattenBlocks(loop.loopStep());
  if (steps.size() != 1 && contains(loop, [](const Stmt &s) { return s.kind == Kind::Continue; }))
    return std::nullopt;
  append_range(items, steps);
  int64_t increment = items.empty() ? 0 : incrementOf(*items.back()).value_or(0);
  if (increment != 1 && increment != -1)
    return std::nullopt;
  VariableRef counter = items.back()->target->variable;
  items.pop_back();
  StmtRef body = block(loop.range, items);
  ExprRef first = startOf(*counter), last = lastCounterValue(*loop.test().value(), *counter, increment);
  // Accept the test `counter != end` only if the counter cannot start beyond `end` for any N.
  if (const Expr &test = *loop.test().value(); first && test.op == Op::NotEqual && increment > 0) {
    last = lastCounterValue(*binary(Op::Less, test.operands[0], test.operands[1]), *counter, increment);
    if (std::optional<DataType> all = last ? parametricRangeOf(first, last) : std::nullopt;
        !all || sizeOffsetOf(*all) < -1)
      return std::nullopt;
  }
  if (!first || !last || counter->storage == Storage::Shared || is_contained(variablesChangedBy(*body), counter) ||
      is_contained(freeVariablesOf(*last), counter))
    return std::nullopt;
  return increment > 0 ? CountedLoop{counter, first, last, true, body} : CountedLoop{counter, last, first, false, body};
}

std::optional<CountedLoop> asCountedLoopBlock(const Stmt &s) {
  if (s.kind != Kind::Block || s.children.size() < 2 || !s.children.back()->isLoop())
    return std::nullopt;
  std::vector<StmtRef> head = flattenBlocks(block({}, ArrayRef(s.children).drop_back()));
  auto declares = [](const StmtRef &one) {
    return one->kind == Kind::Declare && !one->operands.empty() && one->value()->effects.isPure();
  };
  if (head.empty() || !all_of(head, declares))
    return std::nullopt;
  return asCountedLoop(*s.children.back(), [&](const Variable &counter) {
    return head[0]->target->variable.get() == &counter ? head[0]->value() : nullptr;
  });
}

StmtRef buildCountedLoop(const VariableRef &counter, const Expr &span, const StmtRef &body, SMRange range) {
  ExprRef index = variableExpr(counter), last = span.operands[1];
  std::vector<StmtRef> parts{simpleStmt(Kind::Declare, range, index, span.operands[0])};
  if (!last->constant && !dependsOnlyOnSymbols(*last)) {
    parts.push_back(simpleStmt(Kind::Declare, range, variableExpr(newHiddenLocal("_last", DataType(), range)), last));
    last = parts.back()->target;
  }
  StmtRef test = simpleStmt(Kind::Test, range, nullptr, binary(Op::LessEqual, index, last, range));
  parts.push_back(compoundStmt(Kind::While, range, {test, body, assign(index, plusConstant(index, 1), range)}));
  return block(range, std::move(parts));
}

/// Builds a `for [i:R]` as a counted loop that uses `i` itself as its counter. Returns null if forEach() should build
/// the loop instead, because that is as good or is required.
static StmtRef loopWithIndexAsCounter(LoopIndex index, StmtRef body, SMRange range, bool isWithinStep) {
  ExprRef whole = index.domain.collection;
  if (isParametricContainer(whole->type)) { // Iterate over a copy of the set if the body may change it.
    bool stays = whole->op == Op::Variable && isWithinStep &&
                 !is_contained(variablesChangedBy(*body), whole->variable) &&
                 !containsInCallees(*body, std::mem_fn(&Stmt::isSynchronization));
    ExprRef copy = stays ? whole : variableExpr(newHiddenLocal("_members", whole->type, range));
    index.filter =
        bothOf(binary(Op::In, variableExpr(index.variable), copy), index.filter ? index.filter : boolLiteral(true));
    index.domain.collection = spanOf(whole->type.element());
    StmtRef loop = loopWithIndexAsCounter(index, body, range, isWithinStep);
    return loop && !stays ? block(range, {simpleStmt(Kind::Declare, range, copy, whole), loop}) : loop;
  }
  if (whole->op != Op::Span ||
      (whole->bounds && !containsInCallees(*body, [](const Stmt &s) { return s.kind == Kind::Spawn; })))
    return nullptr;
  if (index.filter)
    body = ifElse(range, index.filter, body, block(range));
  if (index.variable->type == DataType())
    return buildCountedLoop(index.variable, *whole, body, range);
  // The counter ends one beyond the index's range, so it must be a new int variable. Give up if a called function still
  // refers to the original index variable, which happens when it is passed by reference.
  auto counter = std::make_shared<Variable>(*index.variable);
  counter->type = DataType();
  StmtRef counted = substitute(body, {{index.variable.get(), variableExpr(counter)}});
  bool isNamed = false;
  walk(*counted, {.expression = [&](const Expr &e) { isNamed |= e.variable == index.variable; }, .entersCalls = true});
  return isNamed ? nullptr : buildCountedLoop(counter, *whole, counted, range);
}

StmtRef parametricForEach(ArrayRef<LoopIndex> indices, const StmtRef &body, SMRange range, LoopTraits traits) {
  if (traits.hasBreak && indices.size() > 1)
    return forEach(indices, body, range, traits);
  StmtRef loop = body;
  for (const LoopIndex &index : reverse(indices)) {
    StmtRef counted = loopWithIndexAsCounter(index, loop, range, traits.isWithinStep);
    loop = counted ? counted : forEach(index, loop, range, traits);
  }
  return loop;
}

} // namespace tenon::ir
