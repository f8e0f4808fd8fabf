//===- Threads.cpp - Starting, joining and waking threads -----------------===//
//
// The rules that this file implements are in docs/semantics.md and docs/components.md.
//
// Tenon determines in advance which threads a component may spawn (ThreadPlan). For that, it tracks the component's own
// variables, and lets shared variables and messages have any value. A thread inherits the prefixes, relabellings and
// hidings of its parent.
//
//===----------------------------------------------------------------------===//

#include "Machine.h"

using namespace llvm;

namespace tenon::reference {

static bool isNonConstantArgument(const LabelWords &argument) {
  return argument == LabelWords{"?"};
}

static Datum convertArgument(const Type &type, const LabelWords &argument) {
  if (type.kind == Type::Kind::Bool)
    return Datum::ofBool(argument.front() != "0" && argument.front() != "false");
  return convert(Datum::ofNumberOrLabel(argument), type).value_or(Datum());
}

/// Returns a value whose scalars are all uninitialized, for a parameter without an argument. Unlike a variable without
/// an initializer, such a parameter can start as any list, option or union, and not only as an empty one.
static Datum uninitializedValueOf(const Type &type) {
  Datum value = Datum::filledWithKind(type, Datum::Kind::Unset);
  for (Datum &part : value.parts)
    if (!type.setElementType)
      part = uninitializedValueOf(*part.type);
  return value;
}

const Type &Machine::threadRecordTypeOf(const ast::ComponentDefinition &component) const {
  Type record{.kind = Type::Kind::Record, .parts = {&intType()}};
  for (const ast::Parameter &parameter : component.parameters)
    record.parts.push_back(parameter.variable ? &Machine(file().globalScope).typeOf(parameter.variable->type)
                                              : &intType());
  return file().intern(std::move(record));
}

/// Declares the component's typed parameters as variables. A constant argument is the parameter's value from the start,
/// and the parameter is a constant unless the component assigns it. Without a constant argument, the parameter has the
/// value nearest to zero until the thread starts, or any value if the component is checked by itself.
void Machine::declareParameters() {
  if (!instance->component)
    return;
  for (auto [parameter, given] : zip(instance->component->parameters, instance->parameters)) {
    if (!parameter.variable)
      continue;
    Machine evaluator(file().globalScope);
    const Type &type = evaluator.typeOf(parameter.variable->type);
    bool isAssigned = is_contained(file().source.assignedParameters, parameter.name.range.Start.getPointer());
    if (LabelWords argument = given.value.labelWords(); isNonConstantArgument(argument))
      thread.variables.push_back({&parameter.name, instance->threadRecord
                                                       ? Datum::filledWithKind(type, Datum::Kind::Number)
                                                       : uninitializedValueOf(type)});
    else
      thread.variables.push_back({&parameter.name, convertArgument(type, argument),
                                  isAssigned ? Variable::Lifetime::Scoped : Variable::Lifetime::Constant});
    ++thread.declaredCount;
  }
}

Machine::Lvalue Machine::locateThreadStatus(const ast::Identifier &record) {
  Lvalue place = locate(record, {}, {});
  place.address.path.push_back(0);
  place.type = &intType();
  return place;
}

static bool hasStatus(const std::optional<Datum> &value, ThreadStatus status) {
  return value && value->number.numerator == status;
}

/// Runs a `spawn`, and returns the thread's handle. It starts the first unstarted thread that the ThreadPlan lists for
/// this statement and these arguments.
Datum Machine::spawn(const ast::LabelElement &callee, ArrayRef<Datum> arguments) {
  const Type &type = threadRecordTypeOf(*file().find<ast::ComponentDefinition>(callee.parts.front().name));
  Datum empty = Datum::filledWithKind(type, Datum::Kind::Number), record = empty;
  record.parts.front() = Datum::ofInt(Started);
  for (auto [part, argument] : zip(drop_begin(record.parts), arguments))
    part = convertOrFail(argument, *part.type);
  hasWrittenShared = true;
  if (ignoresValues || hasFailed || record.containsKind(Datum::Kind::Undefined))
    return {};
  for (auto [position, child] : enumerate(instance->spawnedThreads)) {
    bool isMeant = child.planEntry->spawnLocation == callee.range.Start &&
                   hasStatus(load(locateThreadStatus(*child.threadRecord)), Unstarted);
    Datum passed = record;
    for (size_t i = 0; isMeant && i < arguments.size(); ++i)
      if (const LabelWords &planned = child.planEntry->arguments[i]; !isNonConstantArgument(planned))
        isMeant = std::exchange(passed.parts[1 + i], empty.parts[1 + i]).number ==
                  convertArgument(type.part(1 + i), planned).number;
    if (isMeant) {
      store(locate(*child.threadRecord, {}, {}), passed);
      return Datum::ofNumber(Integer(static_cast<int64_t>(position) + 1), file().threadType());
    }
  }
  // The ThreadPlan lacks this thread, which is a bug in the translation. Fail, so that comparing the interpreter with
  // the translation reveals the bug.
  return fail();
}

/// A spawned thread takes one step to start, in which it gets its arguments. If its parent joins threads, it takes one
/// more step at its end.
StepPaths Machine::runThreadStartOrFinish() && {
  StepPaths paths;
  foundPaths = &paths;
  Lvalue place = locate(*instance->threadRecord, {}, {});
  Datum record = load(place).value_or(Datum()), next = Datum::filledWithKind(*place.type, Datum::Kind::Number);
  if (hasStatus(record.parts.front(), Unstarted))
    return paths;
  thread.hasFinished = !std::exchange(thread.isUnstarted, false);
  for (auto [given, value] : zip(instance->parameters, drop_begin(record.parts)))
    for (Variable &variable : thread.variables)
      if (variable.name == given.name && !thread.hasFinished && isNonConstantArgument(given.value.labelWords()))
        variable.value = value;
  next.parts.front() = Datum::ofInt(thread.hasFinished ? Ended : Started);
  store(place, next);
  foundPaths = nullptr;
  paths.finishedMachines.push_back(std::move(*this));
  return paths;
}

/// Blocks until the thread with this handle has ended. If `handle` is null, blocks until all spawned children have
/// ended. Joining a handle that refers to no thread fails.
bool Machine::joinThreads(const Datum *handle) {
  if (ignoresValues || (handle && handle->kind == Datum::Kind::Undefined))
    return passOrBlock({});
  if (handle && handle->number.numerator == 0)
    fail();
  bool isOneRunning = false;
  for (auto [position, child] : enumerate(instance->spawnedThreads))
    if (!handle || handle->number.numerator == static_cast<int64_t>(position) + 1)
      isOneRunning |= hasStatus(load(locateThreadStatus(*child.threadRecord)), Started);
  return passOrBlock(Datum::ofBool(!isOneRunning));
}

Machine::Lvalue Machine::locateConditionVariable(const Lvalue &object) {
  const ast::Identifier *own = file().conditionVariableOfMutex.lookup(object.address.name->name);
  if (!own)
    return object;
  Lvalue place = locate(*own, {}, {});
  place.address.path = object.address.path;
  return {place.variable, place.address, &file().conditionVariableType(), object.exists};
}

/// Runs a wait on a condition variable, and returns true once it is done. The first step releases the mutex, and either
/// sleeps or wakes spuriously. A sleeping thread takes a step when it is woken. The last step takes the mutex again.
bool Machine::waitOnConditionVariable(Frame &frame, const Lvalue &cond, const Lvalue &mutex) {
  using Op = ast::BinaryOperator;
  enum { Releasing, Sleeping, Taking };
  bool sleeps = frame.count == Releasing && choose(2) == 0;
  Datum counts = load(cond).value_or(Datum()), isHeld = load(mutex).value_or(Datum()), one = Datum::ofInt(1);
  Datum &asleep = counts.parts[0], &woken = counts.parts[1];
  if (frame.count == Releasing && isHeld.kind == Datum::Kind::Number && !isTrue(isHeld.number))
    fail();
  // An `idle` mark does not cover waiting for the mutex after the thread has been woken.
  foundPaths->isIdle &= frame.count != Taking;
  // Wait for a signal, or for the mutex. A new wait cannot begin until all signalled threads have taken their wakeup
  // step.
  if (!passOrBlock(frame.count == Sleeping ? woken
                                           : apply(ast::UnaryOperator::Not, frame.count == Taking ? isHeld : woken)))
    return false;
  isSpuriousWakeup = frame.count == Releasing && !sleeps;
  if (frame.count == Sleeping)
    woken = applyBinary(Op::Subtract, woken, one);
  else
    store(mutex, Datum::ofBool(frame.count == Taking));
  if (sleeps)
    asleep = applyBinary(Op::Add, asleep, one);
  store(cond, counts);
  if (frame.count == Taking)
    return true;
  frame.count = sleeps ? Sleeping : Taking;
  thread.isAsleep = sleeps;
  endStep();
  return false;
}

/// Wakes any one of the threads that sleep on a condition variable, or all of them. The signal is lost if none sleeps.
void Machine::wakeSleepers(const Lvalue &cond, bool wakesAll) {
  Datum counts = load(cond).value_or(Datum());
  Datum &asleep = counts.parts[0], &woken = counts.parts[1];
  Datum number = wakesAll ? asleep : Datum::ofInt(isTrue(asleep.number) ? 1 : 0);
  woken = applyBinary(ast::BinaryOperator::Add, woken, number);
  asleep = applyBinary(ast::BinaryOperator::Subtract, asleep, number);
  store(cond, counts);
}

} // namespace tenon::reference
