//===- Machine.cpp - Where steps begin and end ----------------------------===//

#include "Machine.h"

#include "tenon/Support/Tuning.h"

using namespace llvm;

namespace tenon::reference {

//===----------------------------------------------------------------------===//
// Running
//===----------------------------------------------------------------------===//

static const ast::Declaration *declarationAt(const ast::Statement *statement) {
  if (const auto *idle = dyn_cast<ast::IdleStatement>(statement))
    return declarationAt(idle->marked);
  return isa<ast::DeclareStatement>(statement) ? &cast<ast::DeclareStatement>(statement)->declaration : nullptr;
}

void Machine::start() {
  const ast::ComponentDefinition *component = instance->component;
  declareParameters();
  uint32_t parameters = thread.declaredCount;
  for (const ast::Statement *item : component ? component->items : ArrayRef<const ast::Statement *>())
    if (const ast::Declaration *declaration = declarationAt(item))
      for (const ast::Declarator &declarator : declaration->items) {
        thread.variables.push_back(
            asConstant(*declaration, declarator).value_or(makeInitialVariable(declaration->type, declarator)));
        ++thread.declaredCount;
      }
  if (instance->localProcesses.empty()) {
    thread.declaredCount = parameters;
    isInLeadingDeclarations = true;
    push(component);
  } else {
    const ast::LocalProcess &first = instance->localProcesses.front();
    push(&first);
    for (const ast::IndexSpec &index : first.indices)
      if (index.variable)
        thread.frames.back().locals.push_back(
            {&*index.variable, valuesOf(index).front(), Variable::Lifetime::FspParameterOrIndex});
  }
  isStepOver = true;
  while (status == Status::Running)
    advance();
}

StepPaths Machine::step() && {
  if (thread.frames.empty())
    return {};
  if (instance->localProcesses.empty())
    thread.acceptanceMark = ast::LocalProcess::Mark::None;
  for (const Frame &frame : thread.frames)
    recordExecution(frame);
  isUnfair = any_of(thread.frames, [](const Frame &frame) { return frame.asStatement<ast::UnfairStatement>(); });
  isExplicitlyFair = instance->hasFairness;
  StepPaths paths = Machine(*this).runAllPaths();
  retestAssume(paths);
  return paths;
}

StepPaths Machine::resume(Datum value, const SharedVariablesPtr &memory) const {
  Machine rest = *this;
  if (memory)
    rest.sharedVariables = memory;
  rest.receivedValue = std::move(value);
  rest.hasCommunicated = true;
  rest.status = Status::Running;
  return std::move(rest).runAllPaths();
}

/// The whole body of an operation runs atomically, in one step.
StepPaths Machine::runOperation(const ast::FunctionStatement &operation, const Datum &arguments) && {
  baseDepth = thread.frames.size();
  isInOperation = true;
  hasCommunicated = true;
  Frame &frame = push(&operation);
  frame.isAtomic = true;
  frame.values = {Datum::ofLabelWords({})};
  Datum values = *convert(arguments, parameterRecordTypeOf(operation));
  for (auto [formal, value] : zip(operation.formals, values.parts))
    frame.locals.push_back({&formal.name, std::move(value)});
  return std::move(*this).runAllPaths();
}

StepPaths Machine::evaluateCondition(const ast::Expr &condition, const Type *expected) && {
  hasCommunicated = true;
  evaluate(condition, expected);
  thread.frames.back().isAtomic = true;
  return std::move(*this).runAllPaths();
}

Datum Machine::evaluateStatically(const ast::Expr &e, const Type *expected) const {
  Machine own = makeNestedEvaluator();
  own.hasCommunicated = true;
  own.evaluate(e, expected);
  own.thread.frames.back().isAtomic = true;
  while (own.status == Status::Running)
    own.advance();
  return own.result;
}

StepPaths Machine::runAllPaths() && {
  StepPaths paths;
  std::vector<Machine> pending;
  StringSet<> guessedAt;
  undefinedBranchStates = &guessedAt;
  foundPaths = &paths;
  pendingCopies = &pending;
  pending.push_back(std::move(*this));
  for (size_t count = 0; !pending.empty() && !paths.addressToInitialize && count < tuning::MaxInterpretedStepPaths;
       ++count) {
    Machine machine = std::move(pending.back());
    pending.pop_back();
    while (machine.status == Status::Running)
      machine.advance();
    machine.foundPaths = nullptr;
    machine.pendingCopies = nullptr;
    machine.undefinedBranchStates = nullptr;
    if (machine.status != Status::Blocked && !machine.isInfeasible)
      (machine.status == Status::Done ? paths.finishedMachines : paths.waitingMachines).push_back(std::move(machine));
  }
  file().hasSkippedPaths |= !pending.empty() && !paths.addressToInitialize;
  markUncertainFailures(paths);
  return paths;
}

/// Sets `isFailureUncertain` on the paths that have branched on an undefined value, if they lead to different partners.
/// The semantics then allow the ERROR even where the step would have to wait.
void Machine::markUncertainFailures(StepPaths &paths) const {
  std::set<std::string> partners;
  for (const Machine &machine : concat<Machine>(paths.finishedMachines, paths.waitingMachines))
    if (machine.branchedOnUndefined)
      partners.insert(machine.status == Status::Waiting ? machine.communication.label.text() : "");
  for (Machine &machine : concat<Machine>(paths.finishedMachines, paths.waitingMachines))
    machine.isFailureUncertain |= machine.branchedOnUndefined && partners.size() > 1;
}

/// Advances the innermost frame once. A step that has failed keeps running until it finds its communication, because it
/// reaches ERROR only when its partners are ready.
void Machine::advance() {
  bool mayCommunicate = !hasCommunicated && !isStepOver && (!hasMadeAccess || isAtomic());
  if (thread.frames.size() == baseDepth || (hasFailed && !mayCommunicate && !receivedValue)) {
    status = Status::Done;
    return;
  }
  Frame &frame = thread.frames.back();
  std::visit([&](const auto *node) { run(frame, *node); }, Frame::Node(frame.node));
}

//===----------------------------------------------------------------------===//
// Frames
//===----------------------------------------------------------------------===//

/// Pushes a frame, which invalidates all references to other frames.
Frame &Machine::push(Frame::Node node) {
  Frame &frame = thread.frames.emplace_back(Frame{node});
  if (!isStepOver)
    recordExecution(frame);
  return frame;
}

/// Removes the innermost frame, and ends the step if that frame is atomic.
void Machine::popAndEndAtomicStep() {
  bool wasAtomic = thread.frames.back().isAtomic;
  popFrame();
  if (wasAtomic)
    endStep();
}

void Machine::popFrame() {
  recordExecution(thread.frames.back());
  endScope(thread.frames.back());
  thread.frames.pop_back();
}

/// Removes a frame's local variables. Those without an initializer are saved, since they keep their value when their
/// declaration runs again.
void Machine::endScope(Frame &frame) {
  for (Variable &variable : frame.locals)
    if (variable.lifetime == Variable::Lifetime::Persistent && variable.value.containsKind(Datum::Kind::Number))
      thread.saveLocal(std::move(variable));
  frame.locals.clear();
}

/// Removes the innermost frame, and appends its value to those of the enclosing frame.
void Machine::yieldValue(Datum value) {
  if (isOption(value.type) && !contextAcceptsOption())
    value = unwrapOption(value);
  popFrame();
  if (thread.frames.size() == baseDepth)
    result = std::move(value);
  else
    thread.frames.back().values.push_back(std::move(value));
}

void Machine::recordExecution(const Frame &frame) {
  if (const auto *statement = enclosingMachine ? frame.as<ast::Statement>() : nullptr)
    file().statementsRunForConstants.try_emplace(statement->range.Start.getPointer(), statement->range);
  if (!recordsStatements)
    return;
  if (const auto *statement = frame.as<ast::Statement>())
    executedRanges.push_back(statement->range);
  if (const auto *action = frame.as<ast::Action>())
    executedRanges.push_back(action->range);
}

//===----------------------------------------------------------------------===//
// Choices and failures
//===----------------------------------------------------------------------===//

/// Makes a nondeterministic choice among `count` alternatives, and returns the index of one. For each of the others, a
/// copy of the machine runs the current frame's code again. So the caller must not have changed any state before this
/// call.
size_t Machine::choose(size_t count) {
  if (forcedChoice)
    return *std::exchange(forcedChoice, std::nullopt);
  for (size_t alternative = count; alternative-- > 1;)
    pendingCopies->emplace_back(*this).forcedChoice = alternative;
  return 0;
}

/// Returns the value of a condition, and forks the machine if the value is undefined. A path is dropped if another has
/// already forked in the same thread state.
bool Machine::testCondition(const Datum &condition) {
  if (condition.kind != Datum::Kind::Undefined)
    return isTrue(condition.number);
  if (!forcedChoice && !undefinedBranchStates->insert(thread.key() + (hasMadeAccess ? "a" : "")).second) {
    status = Status::Blocked;
    return false;
  }
  branchedOnUndefined = true;
  return choose(2) == 0;
}

/// If the condition is false, blocks this path and returns false. The condition is ignored in a step that has failed or
/// has `failsUnlessCut` set, since such a step waits only for its partner.
bool Machine::passOrBlock(const Datum &condition) {
  branchedOnUndefined |= condition.kind == Datum::Kind::Undefined;
  if (hasFailed || failsUnlessCut || condition.kind == Datum::Kind::Undefined || isTrue(condition.number))
    return true;
  foundPaths->isBlocked = true;
  status = Status::Blocked;
  return false;
}

Datum Machine::fail() {
  isFailureUncertain |=
      hasOverflowed &&
      !hasFailed; // The failure may be due to the overflow, so the `bound` might have excluded the step.
  hasFailed = !ignoresValues;
  return {};
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

bool Machine::isAtomic() const {
  return any_of(thread.frames, std::mem_fn(&Frame::isAtomic));
}

/// Whether the current statements run inside a larger step, instead of being steps themselves.
bool Machine::isInsideLargerStep() const {
  return any_of(thread.frames, [](const Frame &frame) { return frame.isAtomic || frame.isPureComputation; });
}

bool Machine::isIdle() const {
  return any_of(thread.frames, std::mem_fn(&Frame::isIdle));
}

/// Returns true if the current step can go on. If it is over, stops the machine and returns false. A `select` or a call
/// checks this first, because it belongs to the following step.
bool Machine::continueUnlessStepOver() {
  if (isStepOver && !isInsideLargerStep())
    status = Status::Done;
  return !isStepOver || isInsideLargerStep();
}

/// Like continueUnlessStepOver(), but also records whether the step begins at an `idle` mark. Each construct that takes
/// a step calls this first.
bool Machine::tryBeginStep() {
  if (!continueUnlessStepOver())
    return false;
  if (!isInsideLargerStep())
    foundPaths->isIdle |= isIdle();
  return true;
}

/// Begins an access: a read or write of a shared variable, a call of an operation, a communication or an action.
/// Outside `atomic`, a step has only one, so a second stops the machine and returns false.
bool Machine::tryBeginAccess() {
  if (isAtomic())
    return true;
  if (std::exchange(hasMadeAccess, true))
    status = Status::Done;
  else
    foundPaths->isIdle |= isIdle();
  return status == Status::Running;
}

/// Ends the current step after an assignment, test, communication or action, unless that is inside a larger step.
void Machine::endStep() {
  if (isInsideLargerStep())
    return;
  isStepOver = true;
  loopsEnteredSinceLastStep.clear();
  consumeIdleMarks();
}

/// Called when control leaves a `choose`, `when`, `unfair`, `weak` or `strong` statement. Ends the current step, unless
/// the statement's body has already ended it.
void Machine::endStepUnlessEnded() {
  if (!isStepOver && tryBeginStep())
    endStep();
  else if (!isInsideLargerStep())
    consumeIdleMarks();
}

/// Clears the `idle` marks whose statement has finished. A mark covers one statement, including the functions that the
/// statement's expressions call.
void Machine::consumeIdleMarks() {
  for (Frame &frame : reverse(thread.frames)) {
    if (frame.isInExpression)
      return;
    frame.isIdle = frame.staysIdle;
  }
}

/// Returns the value that the partner has delivered, or nullopt if the machine must first stop and wait for a partner.
std::optional<Datum> Machine::communicate(Communication wanted) {
  if (receivedValue)
    return std::exchange(receivedValue, std::nullopt);
  // An argument outside its parameter's range leads to ERROR at once, without waiting for a partner.
  if (hasOutOfRangeArgument && !thread.frames.back().asStatement<ast::AtomicStatement>()) {
    hasFailed = true;
    status = Status::Done;
  } else if (tryBeginAccess()) {
    communication = std::move(wanted);
    status = Status::Waiting;
  }
  return std::nullopt;
}

} // namespace tenon::reference
