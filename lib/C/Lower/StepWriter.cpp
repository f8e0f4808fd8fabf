//===- StepWriter.cpp - Grouping statements into automaton steps ----------===//

#include "StepWriter.h"

#include "tenon/IR/Code/Walk.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/DenseSet.h"

namespace tenon::seq::lowering {

/// The index of each automaton's final state, which has no outgoing steps.
static constexpr uint32_t HaltedState = 1;

ExprRef PathSet::constantValueOf(const Slot &slot) const {
  if (slot.isConcurrentlyWritten || slot.type.isArray())
    return nullptr;
  if (auto known = constants.find(&slot); known != constants.end())
    return known->second;
  return slot.initial ? ir::literal(slot.type, *slot.initial) : nullptr;
}

void PathSet::join(PathSet other) {
  if (paths.empty())
    std::swap(*this, other);
  if (other.paths.empty())
    return;
  for (const auto &[slot, value] : other.constants)
    constants.try_emplace(slot, constantValueOf(*slot));
  for (auto &[slot, value] : constants)
    if (!areSameConstant(value, other.constantValueOf(*slot)))
      value = nullptr;
  llvm::move(other.paths, std::back_inserter(paths));
  hasInput |= other.hasInput;
  hasConcurrentAccess |= other.hasConcurrentAccess;
  hasMixedAtomicDepths |= other.hasMixedAtomicDepths || atomicDepth != other.atomicDepth;
}

void StepWriter::abandonTranslation(llvm::StringRef what) {
  if (isCurrentPointReachable())
    result.obstacle = {what.str(), currentSourceRange};
}

void StepWriter::beginUnit(std::string name) {
  currentUnit = static_cast<uint32_t>(result.units.size());
  result.units.push_back({.name = std::move(name), .body = ir::block({})});
  states() = {{.name = "Start"}, {.name = "End", .isEnd = true}};
  flow = {{PathSet::StepPath()}, std::move(flow.constants)};
}

void StepWriter::finishUnit() {
  haltThread(takeFlow());
  llvm::DenseSet<const ir::Variable *> assigned;
  auto noteRead = [&](const ir::Expr &e) {
    std::shared_ptr<ir::Variable> read = temporaries.lookup(e.variable.get());
    if (read && !assigned.contains(read.get())) {
      read->storage = ir::Storage::Local;
      read->initial = ir::literalNearestZero(read->type)->constant;
    }
  };
  for (const ir::State &state : states())
    for (const ir::State::Transition &step : state.transitions) {
      assigned.clear();
      for (const ir::StmtRef &statement : step.action->children) {
        for (const ExprRef &value : evaluatedExpressionsOf(*statement))
          walk(*value, {.expression = noteRead});
        if (statement->target)
          assigned.insert(rootVariableOf(*statement->target));
      }
    }
}

void StepWriter::appendToAllPaths(const ir::StmtRef &statement) {
  for (PathSet::StepPath &path : flow.paths)
    path.statements.push_back(statement);
}

void StepWriter::store(const ExprRef &target, const ExprRef &value) {
  appendToAllPaths(ir::simpleStmt(ir::Stmt::Kind::Store, {}, target, value));
}

ExprRef StepWriter::newTemporary(DataType type) {
  auto variable = ir::newVariable("$" + std::to_string(temporaries.size() + 1), type, ir::Storage::Temporary);
  temporaries[variable.get()] = variable;
  return ir::variableExpr(variable);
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

ExprRef StepWriter::receiveInput(InputChannel intake) {
  if (flow.hasInput)
    endStepsInNewState();
  flow.hasInput = true;
  ExprRef value = newTemporary();
  auto channel = static_cast<uint32_t>(result.inputChannels.size());
  result.inputChannels.push_back(std::move(intake));
  appendToAllPaths(ir::make(ir::Stmt{.kind = ir::Stmt::Kind::Receive, .target = value, .channel = channel}));
  return value;
}

void StepWriter::check(const ExprRef &condition) {
  ExprRef holds = orOf(notOf(guard), condition);
  if (holds->isConstantBool(false))
    jumpTo(ir::ErrorTarget);
  else if (!holds->constant)
    appendToAllPaths(ir::simpleStmt(ir::Stmt::Kind::Assert, {}, nullptr, holds));
}

void StepWriter::checkOptimistically(const ExprRef &condition) {
  result.usesOptimism = true;
  check(condition);
}

ExprRef StepWriter::checkOrKeepCondition(const ExprRef &condition, bool isRequired) {
  if (!isRequired && (!options.isOptimistic || condition->constant))
    return condition;
  result.usesOptimism |= !isRequired;
  check(condition);
  return ir::boolLiteral(true);
}

void StepWriter::assume(const ExprRef &condition) {
  if (ExprRef holds = orOf(notOf(guard), condition); !holds->isConstantBool(true))
    appendToAllPaths(ir::assume(holds));
}

PathSet StepWriter::branch(const ExprRef &condition) {
  if (condition->constant || !isCurrentPointReachable())
    return condition->isConstantBool(false) ? takeFlow() : PathSet();
  bool isLarge = flow.paths.size() > tuning::MaxPathsPerCStep ||
                 flow.paths.front().statements.size() > tuning::MaxStatementsPerCStep;
  if (flow.atomicDepth == 0 ? isLarge : flow.paths.size() > tuning::MaxPathsPerAtomicCStep)
    endStepsInNewState();
  PathSet other = flow;
  appendToAllPaths(ir::assume(notOf(condition)));
  std::swap(flow, other);
  appendToAllPaths(ir::assume(condition));
  return other;
}

/// Ending a step inside an atomic section lets other threads interleave there. That is sound, since it only adds runs.
uint32_t StepWriter::endStepsInNewState(llvm::SMRange loop) {
  if (!isCurrentPointReachable())
    return HaltedState;
  auto state = static_cast<uint32_t>(states().size());
  states().push_back({.name = {}, .range = loop});
  jumpTo(state);
  flow.paths = {{state}};
  flow.hasInput = flow.hasConcurrentAccess = false;
  return state;
}

void StepWriter::jumpTo(uint32_t state) {
  if (flow.hasMixedAtomicDepths)
    abandonTranslation("an atomic section that is open in only some of the runs");
  for (PathSet::StepPath &path : std::exchange(flow.paths, {}))
    states()[path.sourceState].transitions.push_back({ir::atomic({}, std::move(path.statements)), state});
}

/// The steps under construction are still emitted, because they may fail or write what other threads read. But a step
/// that halts inside an atomic section is disabled, so that no thread sees half of the section.
void StepWriter::haltThread(PathSet ended) {
  std::swap(flow, ended);
  if (flow.atomicDepth != 0)
    appendToAllPaths(ir::assume(ir::boolLiteral(false)));
  jumpTo(HaltedState);
  flow = std::move(ended);
}

void StepWriter::beginAtomic() {
  if (flow.atomicDepth == 0 && flow.hasConcurrentAccess)
    endStepsInNewState();
  ++flow.atomicDepth;
}

void StepWriter::endAtomic() {
  if (flow.atomicDepth == 0)
    return abandonTranslation("the end of an atomic section that has not begun");
  --flow.atomicDepth;
}

void StepWriter::recordConcurrentAccess() {
  if (!hasThreads())
    return;
  if (std::exchange(isAtStartOfAccess, false) && flow.hasConcurrentAccess && flow.atomicDepth == 0)
    endStepsInNewState();
  flow.hasConcurrentAccess = true;
}

} // namespace tenon::seq::lowering
