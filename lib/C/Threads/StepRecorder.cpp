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
    : machine(machine), program(machine.program), statements(statements), common(common),
      names(machine, common.declared) {
  for (const ProgramStatement &statement : statements.all)
    if (statement.asserts)
      assertedNames.insert_range(roughTokensOf(statement.code));
  for (const Instruction &instruction : machine.code.instructions)
    if (uint32_t position = statements.indexContaining(instruction);
        instruction.code == Code::Read && position != None && statements.all[position].asserts &&
        !program.variables[instruction.constant].isHidden)
      assertedRegisters.insert(static_cast<VarId>(instruction.constant));
  for (const Variable &variable : program.variables)
    if (variable.function != None && !variable.isHidden && program.functions[variable.function].isOwn())
      localNames.insert(variable.name);
  routines[1] = program.functions[program.entry].name;
}

//===-- Tables ------------------------------------------------------------===//

EventId StepRecorder::numberOf(RunEvent event) {
  event.threads = bitOfThread(machine.runningThread());
  auto [entry, isNew] = eventNumbers.try_emplace({event.kind, event.threads, event.name}, events.size());
  if (isNew)
    events.push_back(std::move(event));
  return entry->second;
}

uint32_t StepRecorder::numberOf(const EventGraph::Step &step) {
  unsigned flags = step.spawns + 2 * step.isOptional + 4 * step.isRacy + 8 * step.isDuplicateChoice;
  auto [entry, isNew] = stepNumbers.try_emplace({step.threads, flags, step.events, step.statements}, steps.size());
  if (isNew)
    steps.push_back(step);
  return entry->second;
}

uint32_t StepRecorder::racyVariantOf(uint32_t number) {
  if (steps[number].isRacy)
    return number;
  EventGraph::Step variant = steps[number];
  variant.isRacy = true;
  return numberOf(variant);
}

void StepRecorder::add(RunEvent event) {
  bool isWork = event.isWork();
  draft.hasOrderedEvent |= isWork && event.isOrdered;
  if (EventId id = numberOf(std::move(event)); isWork || !is_contained(draft.step.events, id))
    draft.step.events.push_back(id);
}

void StepRecorder::ended(const Step &step) {
  if (step.end == Step::End::Stops && step.stop == Stop::Exit)
    add({.kind = EventKind::End, .name = "exit", .text = "ends the program"});
  EventGraph::Step &made = draft.step;
  made.threads = bitOfThread(step.thread);
  made.isOptional = step.isSpurious;
  // Tentatively mark a step that does not synchronize as racy. A thread switch after it matters only if the program has a race, so finish() clears the mark otherwise.
  made.isRacy = !draft.synchronizes;
  made.onlyPolls =
      none_of(made.events, [&](EventId id) { return events[id].kind <= EventKind::Store && !events[id].isLocal; });
  sort(made.statements);
  Numbers &numbers = latestStepNumbers[{step.thread, step.variant}] = {numberOf(made)};
  // FixJudge attributes a signal to all statements of its step. So put the signal into a copy of the step that lists only the signaling statement.
  if (draft.signal) {
    made.isDuplicateChoice = true;
    made.events.push_back(draft.signal->first);
    made.statements.assign(draft.signal->second != None, draft.signal->second);
    numbers.push_back(numberOf(made));
  }
  draft = {};
}

void StepRecorder::finish(ProgramGraph &graph, const SourceMgr &sources, bool hasRaces) {
  StringMap<unsigned> started;
  for (ThreadId thread = 1; thread <= machine.places.lastThread(); ++thread) {
    std::string name = routines.contains(thread) ? routines[thread].str() : "thread";
    if (thread > 1)
      name += std::format("[{}]", started[name]++);
    graph.runs.fairThreads |= common.table.bitOf(std::to_string(thread), name);
  }
  std::vector<EventId> ids;
  for (RunEvent &event : events)
    ids.push_back(common.table.add(std::move(event)));
  for (EventGraph::Step &step : steps) {
    for (EventId &id : step.events)
      id = ids[id];
    step.isRacy &= hasRaces;
    // Omit the statements that print. If a repair loses an output, the missing event already shows that, and the output may only have reported a wrong result.
    erase_if(step.statements, [&](uint32_t position) { return statements.all[position].prints; });
  }
  graph.runs.steps = std::move(steps);
  for (const ProgramStatement &statement : statements.all)
    graph.runs.statements.push_back(
        {statement.code, std::format("`{}` at {}", shownCodeOf(statement), placeOf(sources, statement.range)),
         /*isListed=*/!statement.prints});
  for (auto [address, values] : outcomes) {
    uint32_t position = statements.indexContaining(machine.code.instructions[address]);
    // The literal condition of an endless loop, such as `while (1)`, does not count as a constant condition.
    if (!values.all() && !statements.all[position].asserts &&
        !is_contained({"1", "true"}, statements.all[position].code))
      graph.constantConditions.insert(position);
  }
  graph.asserted = std::move(asserted);
  for (const auto &read : reads)
    if (!stores.contains(read))
      graph.used.emplace(read.first);
}

//===-- The current statement ---------------------------------------------===//

/// Returns the index of the innermost user statement that is executing, or None.
uint32_t StepRecorder::currentStatement() const {
  for (StepMachine::Frame frame : reverse(machine.calls()))
    if (const Instruction &at = machine.code.instructions[frame.at]; program.functions[at.function].isOwn())
      return statements.indexContaining(at);
  return None;
}

/// Returns true while a library function starts or joins a thread. That function's stores of thread handles and argument copies are not recorded as events.
bool StepRecorder::managesThread() const {
  for (StepMachine::Frame frame : reverse(machine.calls())) {
    const Function &function = program.functions[machine.code.instructions[frame.at].function];
    if (function.isOwn())
      return false;
    for (StringRef prefix : {"pthread_", "thrd_", "__thread_", "thread::", "jthread::"})
      if (StringRef(function.name).starts_with(prefix))
        return true;
  }
  return false;
}

/// Records an assertion as passed when the thread moves on to another statement or returns. Clang emits no instruction that marks a passed assertion.
void StepRecorder::trackAssertion(const Instruction &next) {
  uint32_t position = statements.indexContaining(next);
  size_t depth = machine.calls().size();
  bool leaves = next.code == Code::Return || (position != None && position != draft.assertion);
  if (draft.assertion == None || depth > draft.depthOfAssertion || !leaves)
    return;
  const ProgramStatement &held = statements.all[std::exchange(draft.assertion, None)];
  std::string text = shownCodeOf(held);
  add({.kind = EventKind::Assertion, .name = held.code, .topic = text, .text = text});
}

bool StepRecorder::pausesBefore(const Instruction &next) {
  trackAssertion(next);
  return draft.hasOrderedEvent;
}

/// Records the outcome of a branch, if it belongs to a statement and thus tests a condition that the user wrote.
void StepRecorder::branchTaken(bool isTrue) {
  const Instruction &test = machine.instruction();
  if (test.code == Code::Branch && test.statement != None && statements.indexContaining(test) != None)
    outcomes[machine.calls().back().at].set(isTrue);
}

//===-- Memory ------------------------------------------------------------===//

std::string StepRecorder::exactText(Value value, ScalarType type, unsigned size) {
  std::optional<std::string> text = names.textOf(value, type, size);
  isInexact |= !text;
  return text.value_or("?");
}

bool StepRecorder::isShared(const PlaceName &name, PlaceId place) {
  if (name.storage == Object::Kind::Global)
    return true;
  ThreadId self = machine.runningThread();
  if (common.isFaultyVersion && firstThreadOfPlace.try_emplace(place, self).first->second != self)
    needsRestart |= common.shared.insert(name.topic).second;
  return common.shared.contains(name.topic);
}

void StepRecorder::noteRead(const PlaceName &name, const std::string &value) {
  bool isInAssertion = any_of(machine.calls(), [&](StepMachine::Frame frame) {
    uint32_t position = statements.indexContaining(machine.code.instructions[frame.at]);
    return position != None && statements.all[position].asserts;
  });
  if (isInAssertion)
    asserted.insert(name.topic);
  else
    reads.emplace(name.topic, currentStatement());
  add({.kind = EventKind::Read,
       .name = name.key + " = " + value,
       .topic = name.topic,
       .text = name.shown + " = " + value});
}

void StepRecorder::noteStore(const PlaceName &name, const std::string &value, bool isLocal) {
  add({.kind = EventKind::Store,
       .name = name.key + " = " + value,
       .topic = name.topic,
       .place = name.key,
       .text = name.shown + " = " + value,
       .target = name.storage == Object::Kind::Global && !isLocal ? name.shown + " == " + value : "",
       .isOrdered = !isLocal,
       .isLocal = isLocal});
}

void StepRecorder::transferredValue(Value pointer, unsigned size, Value value, bool isWrite) {
  const PlaceName &name = names.at(pointer);
  if (!name.isDeclared ||
      is_contained({Value::Kind::Thread, Value::Kind::Unset, Value::Kind::PlatformDependent}, value.kind))
    return;
  PlaceId place = machine.places.placeCovering(pointer, size);
  if (machine.places[place].isHidden || managesThread())
    return;
  bool isLocal = !isShared(name, place);
  if (!isWrite && !isLocal)
    noteRead(name, names.textOf(value, name.type, size).value_or("?"));
  if (isWrite && !isLocal)
    stores.emplace(name.topic, currentStatement());
  if (isWrite && (!isLocal || name.storage == Object::Kind::Heap || assertedNames.contains(name.topic)))
    noteStore(name, exactText(value, name.type, size), isLocal);
}

/// Records that a heap block is freed. The event's order among threads matters only if the user's own code frees the block, and not a system header.
void StepRecorder::noteFree(Value block) {
  if (block.kind != Value::Kind::Pointer || managesThread())
    return;
  const PlaceName &name = names.at(block);
  bool isLocal = false;
  for (StepMachine::Frame frame : machine.calls())
    if (const Function &function = program.functions[machine.code.instructions[frame.at].function]; !function.isLibrary)
      isLocal = function.isSystem;
  std::string text = std::format("free({})", StringRef(name.topic).split('.').first.str());
  add({.kind = EventKind::Action,
       .name = "free " + name.key,
       .topic = text,
       .text = text,
       .isOrdered = !isLocal,
       .isLocal = isLocal});
}

//===-- Calls and primitives ----------------------------------------------===//

/// Returns true if a pointer argument of an output call refers to a literal or a stream. Buffer contents are not
/// recorded.
bool StepRecorder::isConstantOutput(Value pointer) {
  VarId variable = machine.places.object(pointer.object()).variable;
  return variable != None && (program.variables[variable].isLiteral || !names.at(pointer).isDeclared ||
                              !program.variables[variable].range.isValid());
}

/// Records an output event, which is identified by the string literals of its statement and the values of its
/// arguments.
void StepRecorder::noteOutput(const Instruction &call) {
  const Function &callee = program.functions[call.constant];
  uint32_t position = currentStatement();
  StringRef code = position == None ? StringRef() : statements.all[position].code;
  std::string topic = "print", numbers, addresses;
  for (StringRef token : roughTokensOf(code))
    if (token.starts_with('"'))
      topic += " " + token.str();
    else if (is_contained({"stderr", "cerr", "clog"}, token))
      topic += " to stderr";
  for (auto [i, parameter] : enumerate(callee.parameters)) {
    Value value = machine.operand(i);
    isInexact |= value.kind == Value::Kind::Pointer && !isConstantOutput(value);
    (value.isAddress() ? addresses : numbers) +=
        " " + exactText(value, program.variables[parameter].type, MaxValueBytes);
  }
  // The model of C++ streams does not receive the printed numbers, so the statement's code identifies the output
  // instead. That suffices for shared variables, whose stores are compared, but not for locals.
  if (callee.name == "__print") {
    addresses += code;
    isInexact |= any_of(roughTokensOf(code), [&](StringRef token) {
      auto isOfToken = [&](StringRef shared) { return shared.split('.').first == token; };
      return localNames.contains(token) && none_of(common.shared.keys(), isOfToken);
    });
  }
  add({.kind = EventKind::Action, .name = topic + numbers + addresses, .topic = topic, .text = topic + numbers});
}

void StepRecorder::noteSynchronization(StringRef operation, Value object, RunEvent::Role role, bool isSignal) {
  if (object.kind != Value::Kind::Pointer || (!names.at(object).isDeclared && role != RunEvent::Role::Takes))
    return;
  const std::string &topic = names.at(object).topic;
  RunEvent event{.kind = EventKind::Synchronization,
                 .name = std::format("{}({})", operation.str(), topic),
                 .topic = topic,
                 .role = role};
  if (isSignal)
    draft.signal = {numberOf(std::move(event)), currentStatement()};
  else
    add(std::move(event));
}

void StepRecorder::recordPrimitive(ThreadPrimitive primitive) {
  using enum RunEvent::Role;
  if (primitive == ThreadPrimitive::Begin) {
    draft.synchronizes = true;
  } else if (primitive == ThreadPrimitive::Start) {
    draft.step.spawns = true;
  } else if (primitive == ThreadPrimitive::Halt) {
    add({.kind = EventKind::End, .name = "", .text = "ends"});
  } else if (primitive == ThreadPrimitive::Forget && machine.operand(1).bits) {
    add({.kind = EventKind::Synchronization, .name = "join", .topic = "join", .role = Takes});
  } else if (primitive == ThreadPrimitive::Sleep) {
    noteSynchronization("wait", machine.operand(0), Takes);
  } else if (primitive == ThreadPrimitive::Wake) {
    auto waking = static_cast<WakeKind>(machine.operand(1).bits);
    if (waking == WakeKind::One || waking == WakeKind::All)
      noteSynchronization(waking == WakeKind::One ? "signal" : "broadcast", machine.operand(0), Signals, true);
  } else if (primitive == ThreadPrimitive::Holds) {
    static constexpr const char *Operations[] = {"unlock", "lock", "post", "wait"};
    auto holding = static_cast<LockOperation>(machine.operand(1).bits);
    bool takes = holding == LockOperation::Taken || holding == LockOperation::CountedDown;
    noteSynchronization(Operations[std::to_underlying(holding)], machine.operand(0), takes ? Takes : Releases,
                        holding == LockOperation::Posted);
  }
}

void StepRecorder::runs(const Instruction &instruction) {
  if (instruction.code == Code::Thread)
    recordPrimitive(static_cast<ThreadPrimitive>(instruction.constant));
  if (instruction.code == Code::Primitive && static_cast<Primitive>(instruction.constant) == Primitive::Free)
    noteFree(machine.operand(0));
  if (StringRef callee = libraryCallOf(instruction, program); isOutputFunction(callee))
    noteOutput(instruction);
  else if (callee.ends_with("_destroy") && !instruction.from.empty())
    noteSynchronization("destroy", machine.operand(0), RunEvent::Role::Takes);
  const Function &function = program.functions[instruction.function];
  if (!function.isOwn())
    return;
  routines.try_emplace(machine.runningThread(), function.name);
  trackAssertion(instruction);
  uint32_t position = statements.indexContaining(instruction);
  if (position != None && !is_contained(draft.step.statements, position))
    draft.step.statements.push_back(position);
  if (position != None && statements.all[position].asserts) {
    draft.assertion = position;
    draft.depthOfAssertion = machine.calls().size();
  }
  if (instruction.code == Code::Write && assertedRegisters.contains(static_cast<VarId>(instruction.constant))) {
    const Variable &variable = program.variables[instruction.constant];
    noteStore({variable.name, variable.name, function.name + ": " + variable.name},
              exactText(machine.operand(0), variable.type, MaxValueBytes), /*isLocal=*/true);
  }
}

} // namespace tenon::seq::threads
