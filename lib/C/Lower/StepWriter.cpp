//===- StepWriter.cpp - Grouping statements into automaton steps ----------===//

#include "StepWriter.h"

#include "tenon/IR/Code/Walk.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::lowering {

/// The index of each automaton's final state, which has no outgoing steps.
static constexpr uint32_t HaltedState = 1;

ExprRef Flow::constantIn(const Slot &slot) const {
  if (slot.isConcurrentlyWritten || slot.type.isArray())
    return nullptr;
  if (auto known = constants.find(&slot); known != constants.end())
    return known->second;
  return slot.initial ? ir::literal(slot.type, *slot.initial) : nullptr;
}

void Flow::join(Flow other) {
  if (paths.empty())
    std::swap(*this, other);
  if (other.paths.empty())
    return;
  for (const auto &[slot, value] : other.constants)
    constants.try_emplace(slot, constantIn(*slot));
  for (auto &[slot, value] : constants)
    if (!areSameConstant(value, other.constantIn(*slot)))
      value = nullptr;
  llvm::move(other.paths, std::back_inserter(paths));
  hasInput |= other.hasInput;
  hasAccess |= other.hasAccess;
  hasMixedDepths |= other.hasMixedDepths || atomicDepth != other.atomicDepth;
}

void StepWriter::abandonTranslation(llvm::StringRef what) {
  if (isReached())
    result.obstacle = {what.str(), place};
}

void StepWriter::beginUnit(std::string name) {
  unit = static_cast<uint32_t>(result.units.size());
  result.units.push_back({.name = std::move(name), .body = ir::block({})});
  states() = {{.name = "Start"}, {.name = "End", .isEnd = true}};
  flow = {{Flow::StepPath()}, std::move(flow.constants)};
}

void StepWriter::finishUnit() {
  halt(takeFlow());
  llvm::DenseSet<const ir::Variable *> assigned;
  auto noteRead = [&](const ir::Expr &e) {
    std::shared_ptr<ir::Variable> read = temporaries.lookup(e.variable.get());
    if (read && !assigned.contains(read.get())) {
      read->storage = ir::Storage::Local;
      read->initial = ir::leastOf(read->type)->constant;
    }
  };
  for (const ir::State &state : states())
    for (const ir::State::Transition &step : state.transitions) {
      assigned.clear();
      for (const ir::StmtRef &statement : step.action->children) {
        for (const ExprRef &value : valuesOf(*statement))
          walk(*value, {.expression = noteRead});
        if (statement->target)
          assigned.insert(rootOf(*statement->target));
      }
    }
}

void StepWriter::add(const ir::StmtRef &statement) {
  for (Flow::StepPath &way : flow.paths)
    way.statements.push_back(statement);
}

void StepWriter::store(const ExprRef &target, const ExprRef &value) {
  add(ir::simple(ir::Stmt::Kind::Store, {}, target, value));
}

ExprRef StepWriter::newTemporary(DataType type) {
  auto variable = ir::newVariable("$" + std::to_string(temporaries.size() + 1), type, ir::Storage::Temporary);
  temporaries[variable.get()] = variable;
  return ir::use(variable);
}

ExprRef StepWriter::snapshot(const ExprRef &value) {
  if (value->constant || temporaries.contains(value->variable.get()))
    return value;
  if (value->op == ir::Op::ToInt)
    return asNumber(snapshot(value->operands.front()));
  ExprRef kept = newTemporary(value->type);
  store(kept, value);
  return kept;
}

ExprRef StepWriter::receive(InputChannel intake) {
  if (flow.hasInput)
    endSteps();
  flow.hasInput = true;
  ExprRef value = newTemporary();
  auto channel = static_cast<uint32_t>(result.inputChannels.size());
  result.inputChannels.push_back(std::move(intake));
  add(ir::make(ir::Stmt{.kind = ir::Stmt::Kind::Receive, .target = value, .channel = channel}));
  return value;
}

void StepWriter::check(const ExprRef &condition) {
  ExprRef holds = orOf(notOf(guard), condition);
  if (holds->isConstantBool(false))
    jumpTo(ir::ErrorTarget);
  else if (!holds->constant)
    add(ir::simple(ir::Stmt::Kind::Assert, {}, nullptr, holds));
}

void StepWriter::checkOptimistically(const ExprRef &condition) {
  result.usesOptimism = true;
  check(condition);
}

ExprRef StepWriter::checkOrReturn(const ExprRef &condition, bool isRequired) {
  if (!isRequired && (!options.isOptimistic || condition->constant))
    return condition;
  result.usesOptimism |= !isRequired;
  check(condition);
  return ir::truth(true);
}

void StepWriter::assume(const ExprRef &condition) {
  if (ExprRef holds = orOf(notOf(guard), condition); !holds->isConstantBool(true))
    add(ir::assume(holds));
}

Flow StepWriter::branch(const ExprRef &condition) {
  constexpr size_t FewWays = 4, FewStatements = 64, MostWays = 256;
  if (condition->constant || !isReached())
    return condition->isConstantBool(false) ? takeFlow() : Flow();
  bool isLarge = flow.paths.size() > FewWays || flow.paths.front().statements.size() > FewStatements;
  if (flow.atomicDepth == 0 ? isLarge : flow.paths.size() > MostWays)
    endSteps();
  Flow other = flow;
  add(ir::assume(notOf(condition)));
  std::swap(flow, other);
  add(ir::assume(condition));
  return other;
}

/// Ending a step inside an atomic section lets other threads interleave there. That is sound, since it only adds runs.
uint32_t StepWriter::endSteps(llvm::SMRange loop) {
  if (!isReached())
    return HaltedState;
  auto state = static_cast<uint32_t>(states().size());
  states().push_back({.name = {}, .range = loop});
  jumpTo(state);
  flow.paths = {{state}};
  flow.hasInput = flow.hasAccess = false;
  return state;
}

void StepWriter::jumpTo(uint32_t state) {
  if (flow.hasMixedDepths)
    abandonTranslation("an atomic section that is open in only some of the runs");
  for (Flow::StepPath &way : std::exchange(flow.paths, {}))
    states()[way.from].transitions.push_back({ir::atomic({}, std::move(way.statements)), state});
}

/// The steps under construction are still emitted, because they may fail or write what other threads read. But a step that halts inside an atomic section is disabled, so that no thread sees half of the section.
void StepWriter::halt(Flow ended) {
  std::swap(flow, ended);
  if (flow.atomicDepth != 0)
    add(ir::assume(ir::truth(false)));
  jumpTo(HaltedState);
  flow = std::move(ended);
}

void StepWriter::beginAtomic() {
  if (flow.atomicDepth == 0 && flow.hasAccess)
    endSteps();
  ++flow.atomicDepth;
}

void StepWriter::endAtomic() {
  if (flow.atomicDepth == 0)
    return abandonTranslation("the end of an atomic section that has not begun");
  --flow.atomicDepth;
}

void StepWriter::noteConcurrentAccess() {
  if (!hasThreads())
    return;
  if (std::exchange(isAccessNew, false) && flow.hasAccess && flow.atomicDepth == 0)
    endSteps();
  flow.hasAccess = true;
}

} // namespace tenon::seq::lowering
