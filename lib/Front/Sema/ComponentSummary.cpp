//===- ComponentSummary.cpp - Summarizing a compiled component ------------===//

#include "ComponentSummary.h"

#include "tenon/Front/Syntax/Polling.h"
#include "tenon/IR/Code/Walk.h"
#include "tenon/IR/Types/Primitives.h"

using namespace llvm;

namespace tenon {

void storeLoweredCode(ComponentModel &component, ir::Unit unit) {
  ir::Columns columns = std::exchange(unit.columns, {});
  component.variables = std::move(columns.own);
  component.shared = std::move(columns.shared);
  component.temporaries = std::move(columns.temporaries);
  component.code = std::make_shared<const ir::Unit>(std::move(unit));
}

static void recordSharedUsedInOneStep(const ir::Stmt &s, ComponentModel &component) {
  using Kind = ir::Stmt::Kind;
  auto join = [&](uint32_t one, uint32_t other) {
    if (one != other && !is_contained(component.sharedTogether, std::pair(one, other)))
      component.sharedTogether.emplace_back(one, other);
  };
  if (s.isAtomic()) {
    std::optional<uint32_t> first;
    return walk(s, {.expression = [&](const ir::Expr &e) {
                  if (e.variable && e.variable->storage == ir::Storage::Shared)
                    join(first.emplace(first.value_or(e.variable->firstColumnId - FirstSharedId)),
                         e.variable->firstColumnId - FirstSharedId);
                }});
  }
  // The values of a `choose` are read as part of the next step, which may use any shared variable. So record all shared
  // variables as used together.
  if (s.kind == Kind::ConfinedSelect && !s.child(0).children.empty())
    if (const ir::Stmt &test = s.child(0).child(0);
        test.kind == Kind::Prelude && test.effects.has(ir::Effects::ReadsShared))
      for (uint32_t position = 1; position < component.shared.size(); ++position)
        join(0, position);
  for (const ir::StmtRef &child : s.children)
    recordSharedUsedInOneStep(*child, component);
}

static void recordReceivedValues(const ir::Stmt &s, ComponentModel &component, const Model &model) {
  if (s.kind == ir::Stmt::Kind::Invoke && s.signature->result) {
    std::string name = model.labels->path(model.channels[s.channel].label).back().text().str() + "()";
    append_range(component.received,
                 ir::columnsOf({name, *s.signature->result, ir::Storage::Temporary, s.range}, name));
  }
  if (s.kind != ir::Stmt::Kind::Receive)
    return;
  const ir::Variable *last = nullptr;
  for (const ir::ExprRef &place : s.target->op == ir::Op::Tuple ? ArrayRef(s.target->operands) : ArrayRef(s.target))
    if (const ir::Variable *root = rootVariableOf(*place);
        root->storage == ir::Storage::Temporary && std::exchange(last, root) != root)
      component.received.push_back(component.variable(root->firstColumnId));
}

/// Whether the component uses only the constructs of the programs in Frenkel et al.'s paper on repair (docs/papers.md),
/// up to the syntax of its statements.
static bool usesOnlyFrenkelConstructs(const ComponentModel &component, const Model &model) {
  using Kind = ir::Stmt::Kind;
  bool isPlain = !component.crash && component.shared.empty() &&
                 none_of(component.code->states, std::mem_fn(&ir::State::isIdle)) &&
                 none_of(component.writes, [&](uint32_t number) {
                   return model.channels[number].message || model.channels[number].buffer;
                 });
  const ir::Expr *direct = nullptr; // The call that makes up the whole current statement, if any.
  auto visitStatement = [&](const ir::Stmt &s) {
    bool hasData = s.name && any_of(s.name->parts, [](const ir::Name::Part &part) { return part.index != nullptr; });
    isPlain &=
        !hasData &&
        !is_contained({Kind::Atomic, Kind::Idle, Kind::Unfair, Kind::Choose, Kind::Switch, Kind::Spawn, Kind::Join},
                      s.kind) &&
        (s.kind != Kind::Send || s.value()->op != ir::Op::Aggregate) &&
        (s.kind != Kind::Evaluate || !component.isAutomaton);
    bool stores = is_contained({Kind::Declare, Kind::Assign, Kind::Evaluate}, s.kind) && !s.operands.empty();
    direct = stores && !component.isAutomaton ? s.value().get() : nullptr;
  };
  auto visitExpression = [&](const ir::Expr &e) {
    isPlain &= e.op != ir::Op::Variable || e.variable->storage == ir::Storage::Bound || e.type.isNumeric();
    if (const char *start = e.function ? e.function->range.Start.getPointer() : nullptr)
      isPlain &= (&e == direct || e.function->form() == ir::Function::Form::Formula) &&
                 start > component.definitionRange.Start.getPointer() &&
                 start < component.definitionRange.End.getPointer();
  };
  walk(*component.checked, {visitStatement, visitExpression, /*entersCalls=*/true});
  return isPlain;
}

static void recordWhetherMayPoll(ComponentModel &component, const Model &model) {
  component.mayPoll =
      any_of(component.shared, [](const VariableModel &column) { return !column.isThreadLink && !isLock(column); });
  std::vector<LabelId> quiet;
  for (const ChannelModel &step : component.steps)
    quiet.push_back(step.label);
  for (uint32_t number : component.writes) {
    const ChannelModel &channel = model.channels[number];
    LabelPath path = model.labels->path(channel.label);
    auto isCalled = [&](StringRef name) {
      return any_of(component.writes, [&](uint32_t other) {
        LabelPath called = model.labels->path(model.channels[other].label);
        return called.back().text() == name && called.drop_back() == path.drop_back();
      });
    };
    if (channel.isOperation() && ast::isLockOperation(path.back().text(), isCalled))
      quiet.push_back(channel.label);
    else
      component.mayPoll |= channel.isOperation();
  }
  if (component.mayPoll)
    component.quietLabels = std::move(quiet);
}

void computeComponentSummary(ComponentModel &component, Model &model) {
  using Kind = ir::Stmt::Kind;
  const ir::Unit &code = *component.code;
  auto noteMark = [&](const ir::Stmt &s) {
    component.hasAccept |= s.kind == Kind::Accept && !component.isAutomaton;
    model.hasIdle |= s.kind == Kind::Idle || s.kind == Kind::Spawn;
    component.sleeps |= s.endsSleep;
    if (s.kind == Kind::Unfair && !component.unfair.isValid())
      component.unfair = s.range;
    if (s.isFairnessMark() && !component.fairness.isValid())
      component.fairness = s.range;
    component.hasStrongFairness |= s.kind == Kind::StrongFairness;
  };
  walk(*component.checked, {.statement = noteMark, .entersCalls = true});
  walk(code, {[&](const ir::Stmt &s) { recordReceivedValues(s, component, model); }});
  for (const ir::StmtRef &s : component.shared.empty() ? std::vector<ir::StmtRef>() : statementsOf(code))
    recordSharedUsedInOneStep(*s, component);
  for (const ir::StmtRef &operation : code.operations)
    component.operations.push_back(operation->range);
  component.rejects = component.hasAccept || !all_of(code.states, std::mem_fn(&ir::State::accepting));
  model.hasIdle |= component.restart || !code.operations.empty() || !code.sharedVariables.empty();
  recordWhetherMayPoll(component, model);
  if (!usesOnlyFrenkelConstructs(component, model))
    component.extended = component.range;
}

} // namespace tenon
