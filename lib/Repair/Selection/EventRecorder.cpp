//===- EventRecorder.cpp - The events of each step ------------------------===//

#include "EventRecorder.h"

#include "tenon/IR/Types/Primitives.h"
#include "tenon/IR/Types/ValueText.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool answersCall(const ProgramTransition &transition) {
  return transition.action.kind == ActionKind::Read && transition.action.isOperation();
}

/// The two outcomes of an `assert` by itself are two transitions, of which the failing one has the cause.
static bool hasAssertion(const Program &program, const ProgramTransition &step) {
  for (const ProgramTransition &outcome : program.from(step.from))
    for (const FailureCauses::Cause &cause : outcome.action.causes.all)
      if (cause.kind == FailureCauses::Kind::Assertion && outcome.range.Start == step.range.Start)
        return true;
  return false;
}

static const std::string &shownNameOf(const Program &program) {
  return program.shownName.empty() ? program.name : program.shownName;
}

void EventRecorder::begin(const ProgramSystem &programs) {
  system = &programs;
  stores.emplace(programs, /*onlyChanges=*/false);
  waiting.emplace(programs);
  for (const Program &component : programs.components) {
    isProvider.push_back(any_of(component.transitions, answersCall));
    hasArguments |= any_of(component.transitions, [](const auto &step) { return !step.action.arguments.empty(); });
    bool serves = component.isShared || component.isBuffer || all_of(component.transitions, answersCall);
    bits.push_back(serves ? 0 : events.bitOf(component.name));
  }
  for (const ProgramVariable &variable : programs.variables) {
    std::string owner = variable.isShared ? "" : programs.components[variable.component].name + ".";
    isNewVariable.push_back(variable.written && events.isNew(RunEvent::Kind::Store, owner + variable.written->root));
  }
}

uint64_t EventRecorder::allThreads() {
  uint64_t all = system ? 0 : events.bitOf("");
  for (uint64_t bit : bits)
    all |= bit;
  return all;
}

RunEvent EventRecorder::eventWith(RunEvent::Kind kind, LabelId action, LabelId label, uint64_t threads) {
  // Each rule of synchronization has its own label, whose tag an edit may change.
  std::string text = labels.plainText(label).str();
  RunEvent event{kind, text, threads, text, labels.plain(action)};
  event.isNew = events.isNew(RunEvent::Kind::Action, labels.plainText(action));
  return event;
}

/// A thread that is not spawned waits for its start where it is idle, or at a first step that it takes with a partner.
/// It is joined by its last step with a partner.
bool EventRecorder::startsOrEnds(Mover mover, bool isJoint) const {
  const Program &program = system->components[mover.first];
  const ProgramTransition &step = transitionAt(*system, mover);
  const ProgramLocation &from = program.locations[step.from], &to = program.locations[step.to];
  if (bits[mover.first] == 0 || !program.process.empty())
    return false;
  bool isFirst = step.from == program.initial && none_of(program.transitions, [&](const ProgramTransition &other) {
                   return other.to == program.initial && !other.isRestart;
                 });
  return from.idle || (isJoint && (isFirst || to.end || to.idle));
}

void EventRecorder::addCommunication(ArrayRef<Mover> movers, const SpaceEdge &edge, std::vector<Part> &parts) {
  using enum RunEvent::Kind;
  const ProgramAction &lead = transitionAt(*system, movers.front()).action;
  // A space does not name a hidden action that uses shared variables.
  bool isNamed = edge.label != LabelTable::Tau;
  RunEvent event = eventWith(Action, isNamed ? edge.action : lead.label, isNamed ? edge.label : lead.label, 0);
  // People know a spawned thread as `Client[0]`, which its labels spell `Client.0`.
  if (StringRef action = labels.text(event.action);
      system->components[movers.front().first].isSpawned && StringRef(event.text).starts_with(action))
    event.text.replace(0, action.size(), sourceName(labels.path(event.action)));
  size_t reader = movers.size() > 1 && transitionAt(*system, movers[1]).action.kind == ActionKind::Read ? 1 : 0;
  size_t threads = 0;
  for (auto [position, mover] : enumerate(movers)) {
    event.threads |= position == 0 || position != reader ? bits[mover.first] : 0;
    threads += bits[mover.first] != 0 && system->components[mover.first].process.empty();
  }
  if (lead.isOperation()) {
    event.kind = Call;
    event.subject = system->components[movers[reader].first].name;
    event.isMeans = waiting->calls.contains(lead.label) || waiting->readings.contains(lead.label);
    return parts.front().first.push_back(events.add(event));
  }
  event.isFence = edge.isCrash || any_of(movers, [&](Mover mover) { return startsOrEnds(mover, threads > 1); });
  const Program &writer = system->components[movers.front().first];
  if (writer.isBuffer && lead.kind == ActionKind::Write) {
    // The receipt goes by the name of the message that went into the buffer.
    auto entry = find_if(writer.transitions, [](const auto &step) { return step.action.kind == ActionKind::Read; });
    if (entry != writer.transitions.end())
      event.name.replace(0, labels.text(event.action).size(), labels.plainText(entry->action.label));
  } else {
    parts.front().first.push_back(events.add(event));
    event.text.clear();
    if (reader == 0 || bits[movers[reader].first] == 0)
      return;
  }
  event.kind = Receipt;
  event.threads = bits[movers[reader].first];
  parts[reader].first.push_back(events.add(event));
}

/// Threads and condition variables are made of shared variables that the source does not show.
void EventRecorder::addHiddenUses(Mover mover, Part &part) {
  const Program &program = system->components[mover.first];
  const ProgramTransition &step = transitionAt(*system, mover);
  auto isLink = [&](VariableId id) { return system->variables[id].linksThreads; };
  std::vector<VariableId> written = step.action.variablesWritten();
  std::string deed;
  if (program.isSpawned && step.from == program.initial)
    deed = "starts";
  else if (any_of(written, isLink))
    deed = any_of(step.action.stores,
                  [&](const ProgramAction::Store &store) {
                    return isLink(store.variable) && store.value == system->terms->boolean(true);
                  })
               ? "spawns"
               : "ends";
  else if (any_of(step.action.variablesRead(), isLink))
    deed = "joins";
  if (!deed.empty())
    part.first.push_back(events.add({.kind = RunEvent::Kind::Link,
                                     .name = deed,
                                     .threads = bits[mover.first],
                                     .text = shownNameOf(program) + " " + deed,
                                     .isFence = true}));
  for (VariableId id : written)
    if (const ProgramVariable &variable = system->variables[id]; variable.isShared && variable.isScratch && !isLink(id))
      part.first.push_back(events.add(
          {.kind = RunEvent::Kind::Lock, .name = variable.name, .threads = bits[mover.first], .isMeans = true}));
}

/// Whether a variable only says who waits. The messages in the buffer of a primitive are data.
static bool isLockState(const ProgramVariable &variable) {
  const WrittenVariable *written = variable.written.get();
  return written &&
         (written->isMutex || (stepsToPrimitive(*written) &&
                               (isHiddenMember(*written) || !written->type.columns()[written->column].isInVariant)));
}

bool EventRecorder::onlySynchronizes(const ProgramAction &action) const {
  return waiting->calls.contains(action.label) ||
         any_of(action.variablesWritten(), [&](VariableId id) { return isLockState(system->variables[id]); });
}

std::vector<EventRecorder::Part> EventRecorder::partsOf(ArrayRef<Mover> movers, const SpaceEdge &edge) {
  std::vector<Part> parts;
  for (Mover mover : movers) {
    const ProgramTransition &step = transitionAt(*system, mover);
    Part &part = parts.emplace_back(Part{mover.first});
    auto close = [&](RunEvent::Kind kind) {
      part.last.push_back(events.add({.kind = kind, .name = "", .threads = bits[mover.first], .isFence = true}));
    };
    if (edge.target == ErrorState) {
      if (!onlySynchronizes(step.action))
        close(RunEvent::Kind::Failure);
      continue;
    }
    addHiddenUses(mover, part);
    if (step.action.label == LabelTable::Tau && !onlySynchronizes(step.action) &&
        hasAssertion(system->components[mover.first], step))
      part.first.push_back(events.add(
          {.kind = RunEvent::Kind::Assertion, .name = step.text, .threads = bits[mover.first], .isMeans = true}));
    if (system->components[mover.first].locations[step.to].end)
      close(RunEvent::Kind::ThreadEnd);
  }
  if (const ProgramAction &lead = transitionAt(*system, movers.front()).action;
      edge.target != ErrorState && lead.label != LabelTable::Tau && !isHandOver(lead.message.get()))
    addCommunication(movers, edge, parts);
  return parts;
}

EventId EventRecorder::eventOf(const SeenStore &store, uint32_t mover) {
  auto [entry, isNew] = knownStores.try_emplace({&store, mover});
  if (!isNew)
    return entry->second;
  const ProgramVariable &variable = system->variables[store.variable];
  bool isMutex = isLockState(variable);
  RunEvent event{isMutex ? RunEvent::Kind::Lock : RunEvent::Kind::Store, store.text, bits[mover], store.text};
  if (system->components[variable.component].isLibrary || isHiddenMember(*variable.written))
    event.text.clear();
  else if (variable.component != mover)
    event.text += " by " + shownNameOf(system->components[mover]);
  event.subject = isProvider[variable.component] ? system->components[variable.component].name : store.place;
  event.isMeans = isMutex || waiting->variables[store.variable];
  event.isLocal = variable.component == mover;
  event.isNew = isNewVariable[store.variable];
  return entry->second = events.add(std::move(event));
}

EventId EventRecorder::withArguments(EventId id, const SystemStep &step, Evaluator valueOf) {
  const ProgramAction &lead = transitionAt(*system, step.movers.front()).action;
  if (!lead.signature || lead.communicates() || step.message.empty() || events[id].kind != RunEvent::Kind::Action)
    return id;
  std::vector<Rational> scalars;
  for (Term argument : step.message)
    append_range(scalars, valueOf(argument).elements);
  std::vector<std::string> arguments;
  for (ArrayRef<Rational> rest = scalars; DataType type : lead.signature->parameters) {
    arguments.push_back(textOf(type, rest.take_front(type.scalarCount())));
    rest = rest.drop_front(type.scalarCount());
  }
  RunEvent event = events[id];
  event.name = event.text = join_items("", event.text, "(", join(arguments, ", "), ")");
  return events.add(std::move(event));
}

uint32_t EventRecorder::extend(uint32_t note, EventId event) {
  auto [entry, isNew] = extensions.try_emplace({note, event}, notes.size());
  if (isNew)
    notes.emplace_back(notes[note]).push_back(event);
  return entry->second;
}

void EventRecorder::see(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) {
  SmallVector<Mover, 2> movers = step.movers;
  erase_if(movers, [&](Mover mover) { return mover.first == bits.size() || transitionAt(*system, mover).isBystander; });
  if (movers.empty())
    return;
  auto [entry, isNew] = knownParts.try_emplace({edge.label, edge.target == ErrorState, movers});
  if (isNew)
    entry->second = partsOf(movers, edge);
  ArrayRef<const SeenStore *> stored;
  if (edge.target != ErrorState)
    stored = stores->of(step, valueOf);
  // What an operation stores, its caller does.
  auto authorOf = [&](const SeenStore &store) {
    for (Mover mover : reverse(drop_begin(movers)))
      if (const ProgramTransition &own = transitionAt(*system, mover);
          !answersCall(own) && is_contained(own.action.variablesWritten(), store.variable))
        return mover.first;
    return movers.front().first;
  };
  for (const Part &part : entry->second) {
    for (EventId event : part.first)
      edge.note = extend(edge.note, withArguments(event, step, valueOf));
    for (const SeenStore *store : stored)
      if (authorOf(*store) == part.component)
        edge.note = extend(edge.note, eventOf(*store, part.component));
    for (EventId event : part.last)
      edge.note = extend(edge.note, event);
  }
}

ArrayRef<EventId> EventRecorder::eventsOf(const SpaceEdge &edge) {
  if (system || edge.label == LabelTable::Tau || edge.target == ErrorState)
    return notes[edge.note];
  auto [entry, isNew] = notesOfLabels.try_emplace(edge.label);
  if (isNew)
    entry->second = extend(0, events.add(eventWith(RunEvent::Kind::Action, edge.action, edge.label, allThreads())));
  return notes[entry->second];
}

} // namespace tenon
