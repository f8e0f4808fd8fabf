//===- StepRecorder.cpp - Recording the events of steps -------------------===//

#include "StepRecorder.h"

#include "tenon/C/Read/RoughTokens.h"
#include "tenon/C/Run/BoundedChecker.h"

#include "llvm/ADT/StringExtras.h"

#include <format>

using namespace llvm;

namespace tenon::seq::threads {

using EventKind = RunEvent::Kind;

static std::string shownCodeOf(const ProgramStatement &statement) {
  return StringRef(textOf(statement.range)).rtrim(';').str();
}

StepRecorder::StepRecorder(StepMachine &machine, const ProgramStatements &statements, ProgramEvents &common)
    : machine(machine), program(machine.program), statements(statements), eventsOfAllVersions(common),
      placeNames(machine, common.originalNames) {
  for (const ProgramStatement &statement : statements.all)
    if (statement.asserts)
      assertionTokens.insert_range(roughTokensOf(statement.tokenText));
  for (const Instruction &instruction : machine.code.instructions)
    if (uint32_t position = statements.indexContaining(instruction);
        instruction.code == Code::ReadVariable && position != None && statements.all[position].asserts &&
        !program.variables[instruction.constant].isGenerated)
      assertedRegisters.insert(static_cast<VarId>(instruction.constant));
  for (const Variable &variable : program.variables)
    if (variable.function != None && !variable.isGenerated && program.functions[variable.function].isUserCode())
      localNames.insert(variable.name);
  routineOfThread[1] = program.functions[program.entry].name;
}

//===-- Tables ------------------------------------------------------------===//

EventId StepRecorder::intern(RunEvent event) {
  event.threads = bitOfThread(machine.runningThread());
  auto [entry, isNew] = eventNumbers.try_emplace({event.kind, event.threads, event.name}, events.size());
  if (isNew)
    events.push_back(std::move(event));
  return entry->second;
}

uint32_t StepRecorder::intern(const EventGraph::Step &step) {
  unsigned flags = step.spawnsThread + 2 * step.isOptional + 4 * step.endsInRacyAccess + 8 * step.isDuplicateChoice;
  auto [entry, isNew] = stepNumbers.try_emplace({step.threads, flags, step.events, step.statements}, steps.size());
  if (isNew)
    steps.push_back(step);
  return entry->second;
}

uint32_t StepRecorder::racyVariantOf(uint32_t number) {
  if (steps[number].endsInRacyAccess)
    return number;
  EventGraph::Step variant = steps[number];
  variant.endsInRacyAccess = true;
  return intern(variant);
}

void StepRecorder::addEvent(RunEvent event) {
  bool isWork = event.isObservableWork();
  pendingStep.hasOrderedEvent |= isWork && event.isOrderedAcrossThreads;
  if (EventId id = intern(std::move(event)); isWork || !is_contained(pendingStep.step.events, id))
    pendingStep.step.events.push_back(id);
}

void StepRecorder::onStepEnd(const Step &step) {
  if (step.end == Step::End::Stopped && step.stopReason == StopReason::Exit)
    addEvent({.kind = EventKind::ThreadEnd, .name = "exit", .displayText = "ends the program"});
  EventGraph::Step &made = pendingStep.step;
  made.threads = bitOfThread(step.thread);
  made.isOptional = step.isSpurious;
  // Tentatively mark a step that does not synchronize as racy. A thread switch after it matters only if the program has
  // a race, so finish() clears the mark otherwise.
  made.endsInRacyAccess = !pendingStep.synchronizes;
  made.hasNoObservableWork = none_of(
      made.events, [&](EventId id) { return events[id].kind <= EventKind::Store && !events[id].isThreadLocal; });
  sort(made.statements);
  GraphStepIds &numbers = latestGraphSteps[{step.thread, step.variant}] = {intern(made)};
  // FixJudge attributes a signal to all statements of its step. So put the signal into a copy of the step that lists
  // only the signaling statement.
  if (pendingStep.signalEvent) {
    made.isDuplicateChoice = true;
    made.events.push_back(pendingStep.signalEvent->first);
    made.statements.assign(pendingStep.signalEvent->second != None, pendingStep.signalEvent->second);
    numbers.push_back(intern(made));
  }
  pendingStep = {};
}

void StepRecorder::finish(ProgramGraph &graph, const SourceMgr &sources, bool hasRaces) {
  StringMap<unsigned> started;
  for (ThreadId thread = 1; thread <= machine.places.maxThreadId(); ++thread) {
    std::string name = routineOfThread.contains(thread) ? routineOfThread[thread].str() : "thread";
    if (thread > 1)
      name += std::format("[{}]", started[name]++);
    graph.runs.fairThreads |= eventsOfAllVersions.table.threadBitOf(std::to_string(thread), name);
  }
  std::vector<EventId> ids;
  for (RunEvent &event : events)
    ids.push_back(eventsOfAllVersions.table.add(std::move(event)));
  for (EventGraph::Step &step : steps) {
    for (EventId &id : step.events)
      id = ids[id];
    step.endsInRacyAccess &= hasRaces;
    // Omit the statements that print. If a repair loses an output, the missing event already shows that, and the output
    // may only have reported a wrong result.
    erase_if(step.statements, [&](uint32_t position) { return statements.all[position].prints; });
  }
  graph.runs.steps = std::move(steps);
  for (const ProgramStatement &statement : statements.all)
    graph.runs.statements.push_back(
        {statement.tokenText, std::format("`{}` at {}", shownCodeOf(statement), placeOf(sources, statement.range)),
         /*isListedInSteps=*/!statement.prints});
  for (auto [address, values] : branchOutcomes) {
    uint32_t position = statements.indexContaining(machine.code.instructions[address]);
    // The literal condition of an endless loop, such as `while (1)`, does not count as a constant condition.
    if (!values.all() && !statements.all[position].asserts &&
        !is_contained({"1", "true"}, statements.all[position].tokenText))
      graph.constantConditions.insert(position);
  }
  graph.namesReadByAssertions = std::move(namesReadByAssertions);
  for (const auto &read : reads)
    if (!stores.contains(read))
      graph.namesReadByStatements.emplace(read.first);
}

//===-- The current statement ---------------------------------------------===//

/// Returns the index of the innermost user statement that is executing, or None.
uint32_t StepRecorder::currentStatement() const {
  for (StepMachine::Frame frame : reverse(machine.callStack()))
    if (const Instruction &at = machine.code.instructions[frame.instructionAddress];
        program.functions[at.function].isUserCode())
      return statements.indexContaining(at);
  return None;
}

/// Returns true while a library function starts or joins a thread. That function's stores of thread handles and
/// argument copies are not recorded as events.
bool StepRecorder::isStartingOrJoining() const {
  for (StepMachine::Frame frame : reverse(machine.callStack())) {
    const Function &function = program.functions[machine.code.instructions[frame.instructionAddress].function];
    if (function.isUserCode())
      return false;
    for (StringRef prefix : {"pthread_", "thrd_", "__thread_", "thread::", "jthread::"})
      if (StringRef(function.name).starts_with(prefix))
        return true;
  }
  return false;
}

/// Records an assertion as passed when the thread moves on to another statement or returns. Clang emits no instruction
/// that marks a passed assertion.
void StepRecorder::trackAssertion(const Instruction &next) {
  uint32_t position = statements.indexContaining(next);
  size_t depth = machine.callStack().size();
  bool leaves = next.code == Code::Return || (position != None && position != pendingStep.assertion);
  if (pendingStep.assertion == None || depth > pendingStep.depthOfAssertion || !leaves)
    return;
  const ProgramStatement &held = statements.all[std::exchange(pendingStep.assertion, None)];
  std::string text = shownCodeOf(held);
  addEvent({.kind = EventKind::Assertion, .name = held.tokenText, .objectName = text, .displayText = text});
}

bool StepRecorder::pausesBefore(const Instruction &next) {
  trackAssertion(next);
  return pendingStep.hasOrderedEvent;
}

/// Records the outcome of a branch, if it belongs to a statement and thus tests a condition that the user wrote.
void StepRecorder::onBranch(bool isTrue) {
  const Instruction &test = machine.instruction();
  if (test.code == Code::Branch && test.statement != None && statements.indexContaining(test) != None)
    branchOutcomes[machine.callStack().back().instructionAddress].set(isTrue);
}

//===-- Memory ------------------------------------------------------------===//

std::string StepRecorder::concreteValueText(Value value, ScalarType type, unsigned size) {
  std::optional<std::string> text = placeNames.textOf(value, type, size);
  hasUnknownEventValue |= !text;
  return text.value_or("?");
}

bool StepRecorder::isShared(const PlaceName &name, PlaceId place) {
  if (name.storage == Object::Kind::Global)
    return true;
  ThreadId self = machine.runningThread();
  if (eventsOfAllVersions.isFaultyVersion && firstThreadOfPlace.try_emplace(place, self).first->second != self)
    needsRestart |= eventsOfAllVersions.sharedVariableNames.insert(name.nameWithoutIndices).second;
  return eventsOfAllVersions.sharedVariableNames.contains(name.nameWithoutIndices);
}

void StepRecorder::recordRead(const PlaceName &name, const std::string &value) {
  bool isInAssertion = any_of(machine.callStack(), [&](StepMachine::Frame frame) {
    uint32_t position = statements.indexContaining(machine.code.instructions[frame.instructionAddress]);
    return position != None && statements.all[position].asserts;
  });
  if (isInAssertion)
    namesReadByAssertions.insert(name.nameWithoutIndices);
  else
    reads.emplace(name.nameWithoutIndices, currentStatement());
  addEvent({.kind = EventKind::Read,
            .name = name.uniqueKey + " = " + value,
            .objectName = name.nameWithoutIndices,
            .displayText = name.displayName + " = " + value});
}

void StepRecorder::recordStore(const PlaceName &name, const std::string &value, bool isLocal) {
  addEvent({.kind = EventKind::Store,
            .name = name.uniqueKey + " = " + value,
            .objectName = name.nameWithoutIndices,
            .storedLocation = name.uniqueKey,
            .displayText = name.displayName + " = " + value,
            .reachesTarget = name.storage == Object::Kind::Global && !isLocal ? name.displayName + " == " + value : "",
            .isOrderedAcrossThreads = !isLocal,
            .isThreadLocal = isLocal});
}

void StepRecorder::onLoadOrStore(Value pointer, unsigned size, Value value, bool isWrite) {
  const PlaceName &name = placeNames.nameAt(pointer);
  if (!name.isDeclaredInOriginal ||
      is_contained({Value::Kind::Thread, Value::Kind::Uninitialized, Value::Kind::PlatformDependent}, value.kind))
    return;
  PlaceId place = machine.places.placeCovering(pointer, size);
  if (machine.places[place].isLibraryInternal || isStartingOrJoining())
    return;
  bool isLocal = !isShared(name, place);
  if (!isWrite && !isLocal)
    recordRead(name, placeNames.textOf(value, name.type, size).value_or("?"));
  if (isWrite && !isLocal)
    stores.emplace(name.nameWithoutIndices, currentStatement());
  if (isWrite && (!isLocal || name.storage == Object::Kind::Heap || assertionTokens.contains(name.nameWithoutIndices)))
    recordStore(name, concreteValueText(value, name.type, size), isLocal);
}

/// Records that a heap block is freed. The event's order among threads matters only if the user's own code frees the
/// block, and not a system header.
void StepRecorder::recordFree(Value block) {
  if (block.kind != Value::Kind::Pointer || isStartingOrJoining())
    return;
  const PlaceName &name = placeNames.nameAt(block);
  bool isLocal = false;
  for (StepMachine::Frame frame : machine.callStack())
    if (const Function &function = program.functions[machine.code.instructions[frame.instructionAddress].function];
        !function.isLibrary)
      isLocal = function.isFromSystemHeader;
  std::string text = std::format("free({})", StringRef(name.nameWithoutIndices).split('.').first.str());
  addEvent({.kind = EventKind::Action,
            .name = "free " + name.uniqueKey,
            .objectName = text,
            .displayText = text,
            .isOrderedAcrossThreads = !isLocal,
            .isThreadLocal = isLocal});
}

//===-- Calls and primitives ----------------------------------------------===//

/// Returns true if a pointer argument of an output call refers to a literal or a stream. Buffer contents are not
/// recorded.
bool StepRecorder::isConstantOutput(Value pointer) {
  VarId variable = machine.places.object(pointer.object()).variable;
  return variable != None &&
         (program.variables[variable].isLiteral || !placeNames.nameAt(pointer).isDeclaredInOriginal ||
          !program.variables[variable].range.isValid());
}

/// Records an output event, which is identified by the string literals of its statement and the values of its
/// arguments.
void StepRecorder::recordOutput(const Instruction &call) {
  const Function &callee = program.functions[call.constant];
  uint32_t position = currentStatement();
  StringRef code = position == None ? StringRef() : statements.all[position].tokenText;
  std::string topic = "print", numbers, addresses;
  for (StringRef token : roughTokensOf(code))
    if (token.starts_with('"'))
      topic += " " + token.str();
    else if (is_contained({"stderr", "cerr", "clog"}, token))
      topic += " to stderr";
  for (auto [i, parameter] : enumerate(callee.parameters)) {
    Value value = machine.operand(i);
    hasUnknownEventValue |= value.kind == Value::Kind::Pointer && !isConstantOutput(value);
    (value.isAddress() ? addresses : numbers) +=
        " " + concreteValueText(value, program.variables[parameter].type, MaxValueBytes);
  }
  // The model of C++ streams does not receive the printed numbers, so the statement's code identifies the output
  // instead. That suffices for shared variables, whose stores are compared, but not for locals.
  if (callee.name == "__print") {
    addresses += code;
    hasUnknownEventValue |= any_of(roughTokensOf(code), [&](StringRef token) {
      auto isOfToken = [&](StringRef shared) { return shared.split('.').first == token; };
      return localNames.contains(token) && none_of(eventsOfAllVersions.sharedVariableNames.keys(), isOfToken);
    });
  }
  addEvent({.kind = EventKind::Action,
            .name = topic + numbers + addresses,
            .objectName = topic,
            .displayText = topic + numbers});
}

void StepRecorder::recordSynchronization(StringRef operation, Value object, RunEvent::SyncRole role, bool isSignal) {
  if (object.kind != Value::Kind::Pointer ||
      (!placeNames.nameAt(object).isDeclaredInOriginal && role != RunEvent::SyncRole::AcquiresOrWaits))
    return;
  const std::string &topic = placeNames.nameAt(object).nameWithoutIndices;
  RunEvent event{.kind = EventKind::Synchronization,
                 .name = std::format("{}({})", operation.str(), topic),
                 .objectName = topic,
                 .syncRole = role};
  if (isSignal)
    pendingStep.signalEvent = {intern(std::move(event)), currentStatement()};
  else
    addEvent(std::move(event));
}

void StepRecorder::recordPrimitive(ThreadPrimitive primitive) {
  using enum RunEvent::SyncRole;
  if (primitive == ThreadPrimitive::BeginAtomic) {
    pendingStep.synchronizes = true;
  } else if (primitive == ThreadPrimitive::Start) {
    pendingStep.step.spawnsThread = true;
  } else if (primitive == ThreadPrimitive::Halt) {
    addEvent({.kind = EventKind::ThreadEnd, .name = "", .displayText = "ends"});
  } else if (primitive == ThreadPrimitive::FreeNumber && machine.operand(1).bits) {
    addEvent({.kind = EventKind::Synchronization, .name = "join", .objectName = "join", .syncRole = AcquiresOrWaits});
  } else if (primitive == ThreadPrimitive::Sleep) {
    recordSynchronization("wait", machine.operand(0), AcquiresOrWaits);
  } else if (primitive == ThreadPrimitive::Wake) {
    auto waking = static_cast<WakeKind>(machine.operand(1).bits);
    if (waking == WakeKind::One || waking == WakeKind::All)
      recordSynchronization(waking == WakeKind::One ? "signal" : "broadcast", machine.operand(0), Signals, true);
  } else if (primitive == ThreadPrimitive::RecordLockOperation) {
    static constexpr const char *Operations[] = {"unlock", "lock", "post", "wait"};
    auto holding = static_cast<LockOperation>(machine.operand(1).bits);
    bool takes = holding == LockOperation::Taken || holding == LockOperation::CountedDown;
    recordSynchronization(Operations[std::to_underlying(holding)], machine.operand(0),
                          takes ? AcquiresOrWaits : Releases, holding == LockOperation::Posted);
  }
}

void StepRecorder::onInstruction(const Instruction &instruction) {
  if (instruction.code == Code::Thread)
    recordPrimitive(static_cast<ThreadPrimitive>(instruction.constant));
  if (instruction.code == Code::Primitive && static_cast<Primitive>(instruction.constant) == Primitive::Free)
    recordFree(machine.operand(0));
  if (StringRef callee = libraryCallOf(instruction, program); isOutputFunction(callee))
    recordOutput(instruction);
  else if (callee.ends_with("_destroy") && !instruction.operands.empty())
    recordSynchronization("destroy", machine.operand(0), RunEvent::SyncRole::AcquiresOrWaits);
  const Function &function = program.functions[instruction.function];
  if (!function.isUserCode())
    return;
  routineOfThread.try_emplace(machine.runningThread(), function.name);
  trackAssertion(instruction);
  uint32_t position = statements.indexContaining(instruction);
  if (position != None && !is_contained(pendingStep.step.statements, position))
    pendingStep.step.statements.push_back(position);
  if (position != None && statements.all[position].asserts) {
    pendingStep.assertion = position;
    pendingStep.depthOfAssertion = machine.callStack().size();
  }
  if (instruction.code == Code::WriteVariable && assertedRegisters.contains(static_cast<VarId>(instruction.constant))) {
    const Variable &variable = program.variables[instruction.constant];
    recordStore({variable.name, variable.name, function.name + ": " + variable.name},
                concreteValueText(machine.operand(0), variable.type, MaxValueBytes), /*isLocal=*/true);
  }
}

} // namespace tenon::seq::threads
