//===- EventRecorder.cpp - The events of each step ------------------------===//

#include "EventRecorder.h"

#include "tenon/IR/Types/Primitives.h"
#include "tenon/IR/Types/ValueText.h"
#include "tenon/Repair/Edits/GivenEdits.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static bool answersCall(const ProgramTransition &transition) {
  return transition.action.kind == ActionKind::Read && transition.action.isOperation();
}

using EventKind = RunEvent::Kind;

static const std::string &shownNameOf(const Program &program) {
  return program.shownName.empty() ? program.name : program.shownName;
}

void ModelEvents::matchThreads(ArrayRef<std::string> threads) {
  if (isFaultyVersion)
    threadsInFaultyModel = threads;
  auto added =
      make_filter_range(threads, [&](const std::string &name) { return !is_contained(threadsInFaultyModel, name); });
  auto dropped =
      make_filter_range(threadsInFaultyModel, [&](const std::string &name) { return !is_contained(threads, name); });
  originalNameOfThread.clear();
  for (auto [name, former] : zip(added, dropped))
    originalNameOfThread[name] = former;
}

/// Returns true if a program is not a thread: it is shared memory, a buffer, or a provider that only answers calls.
static bool isPassiveComponent(const Program &component) {
  return component.isShared || component.isBuffer || all_of(component.transitions, answersCall);
}

void EventRecorder::onStart(const ProgramSystem &programs) {
  std::vector<std::string> threads;
  for (const Program &component : programs.components)
    if (!isPassiveComponent(component))
      threads.push_back(component.name);
  modelEvents.matchThreads(threads);
  system = &programs;
  stores.emplace(programs, /*onlyChanges=*/false);
  syncVariables.emplace(programs);
  for (const Program &component : programs.components) {
    isProvider.push_back(any_of(component.transitions, answersCall));
    hasStepsWithArguments |=
        any_of(component.transitions, [](const auto &step) { return !step.action.arguments.empty(); });
    threadBits.push_back(
        isPassiveComponent(component) ? 0 : modelEvents.threadBitOf(component.name, shownNameOf(component)));
    isNewProvider.push_back(isProvider.back() && modelEvents.isNameAddedByFix(component.name));
  }
  for (const ProgramVariable &variable : programs.variables) {
    std::string owner = variable.isShared ? "" : programs.components[variable.component].name + ".";
    isNewVariable.push_back(variable.sourcePath &&
                            modelEvents.isNameAddedByFix(owner + variable.sourcePath->variableName));
  }
}

void EventRecorder::begin(ArrayRef<std::string> processes) {
  modelEvents.matchThreads(processes);
  for (const std::string &process : processes)
    threadBits.push_back(modelEvents.threadBitOf(process, process));
}

ThreadSet EventRecorder::threadsOf(ArrayRef<Mover> movers) const {
  ThreadSet threads = 0;
  for (Mover mover : movers)
    if (mover.first < threadBits.size() && !(system && transitionAt(*system, mover).onlyPassesValue))
      threads |= threadBits[mover.first];
  return threads;
}

RunEvent EventRecorder::actionEvent(LabelId action, LabelId label, ThreadSet threads) const {
  // Strip the tags from the labels, because a tag identifies a synchronization rule, and an edit may renumber the
  // rules.
  StringRef name = labels.plainText(label), plain = labels.plainText(action);
  std::string topic = sourceName(labels.path(labels.plain(action)));
  // Show a spawned thread as `Client[0]`, although its labels spell it `Client.0`.
  std::string text = name.starts_with(plain) ? topic + name.drop_front(plain.size()).str() : name.str();
  std::string owner = events.describeThreads(threads) + ".";
  RunEvent event{.name = name.str(), .threads = threads, .objectName = topic, .displayText = text};
  if (text.starts_with(owner) && topic.starts_with(owner)) {
    event.displayText.erase(0, owner.size());
    event.objectName.erase(0, owner.size());
  }
  event.actionBaseName = lastWordOf(labels.path(labels.plain(action)));
  if (name == plain)
    event.reachesTarget = topic;
  return event;
}

EventId EventRecorder::addPlainAction(RunEvent event) {
  if (!has_single_bit(event.threads) && !modelEvents.goalTokens.contains(event.actionBaseName))
    event.kind = lockActionNames.contains(event.actionBaseName) ? EventKind::Synchronization : EventKind::Handshake;
  event.syncRole = RunEvent::SyncRole::AcquiresOrWaits;
  return events.add(std::move(event));
}

static RunEvent syncEventOn(const std::string &object, ThreadSet threads, bool acquires) {
  return {.kind = EventKind::Synchronization,
          .name = object,
          .threads = threads,
          .objectName = object,
          .syncRole = acquires ? RunEvent::SyncRole::AcquiresOrWaits : RunEvent::SyncRole::Signals};
}

void EventRecorder::addCall(RunEvent event, const ProgramAction &call, const Program &provider, ComponentEvents &part) {
  event.kind = syncVariables->synchronizingCalls.contains(call.label) ? EventKind::Synchronization
               : syncVariables->readOnlyCalls.contains(call.label)    ? EventKind::Read
                                                                      : EventKind::Store;
  if (event.kind == EventKind::Synchronization)
    event.name = event.objectName;
  event.syncRole = modelEvents.locks.acquires.contains(event.actionBaseName) ||
                           modelEvents.locks.waits.contains(event.actionBaseName)
                       ? RunEvent::SyncRole::AcquiresOrWaits
                   : modelEvents.locks.releases.contains(event.actionBaseName) ? RunEvent::SyncRole::Releases
                                                                               : RunEvent::SyncRole::Signals;
  event.objectName = shownNameOf(provider);
  event.reachesTarget.clear();
  event.isAtomic = true;
  part.eventsBeforeStores.push_back(events.add(std::move(event)));
}

void EventRecorder::addCommunication(ArrayRef<Mover> movers, const SpaceEdge &edge,
                                     std::vector<ComponentEvents> &parts) {
  const ProgramAction &lead = transitionAt(*system, movers.front()).action;
  // The edge has no label if its action is hidden and uses shared variables. Use the transition's label then.
  bool isNamed = edge.label != LabelTable::Tau;
  LabelId action = isNamed ? edge.action : lead.label;
  size_t reader = movers.size() > 1 && transitionAt(*system, movers[1]).action.kind == ActionKind::Read ? 1 : 0;
  ThreadSet threads = 0;
  for (auto [position, mover] : enumerate(movers))
    threads |= position == 0 || position != reader ? threadBits[mover.first] : 0;
  RunEvent event = actionEvent(action, isNamed ? edge.label : lead.label, threads);
  if (lead.isOperation()) {
    if (uint32_t provider = movers[reader].first; !isNewProvider[provider])
      addCall(std::move(event), lead, system->components[provider], parts.front());
    else
      parts.front().eventsBeforeStores.push_back(
          events.add(syncEventOn(system->components[provider].name, threads, /*acquires=*/true)));
    return;
  }
  if (!lead.communicates())
    return parts.front().eventsBeforeStores.push_back(addPlainAction(std::move(event)));
  const Program &writer = system->components[movers.front().first];
  if (writer.isBuffer && lead.kind == ActionKind::Write) {
    // Name the receive after the message that was sent into the buffer.
    auto entry = find_if(writer.transitions, [](const auto &step) { return step.action.kind == ActionKind::Read; });
    if (entry != writer.transitions.end()) {
      event.name.replace(0, labels.plainText(action).size(), labels.plainText(entry->action.label));
      event.objectName = sourceName(labels.path(labels.plain(entry->action.label)));
    }
    event.displayText = "receives " + event.name;
  } else {
    parts.front().eventsBeforeStores.push_back(events.add(event));
    event.displayText.clear();
    if (reader == 0 || threadBits[movers[reader].first] == 0)
      return;
  }
  event.name.insert(0, "?");
  event.reachesTarget.clear();
  event.threads = threadBits[movers[reader].first];
  parts[reader].eventsBeforeStores.push_back(events.add(event));
}

bool EventRecorder::spawnsThread(Mover mover) const {
  return system && any_of(transitionAt(*system, mover).action.stores, [&](const ProgramAction::Store &store) {
           return system->variables[store.variable].linksThreads && store.value == system->terms->boolean(true);
         });
}

/// Adds synchronization events for joins and condition variables, which are lowered to internal shared variables.
void EventRecorder::addInternalSyncEvents(Mover mover, ComponentEvents &part) {
  const Program &program = system->components[mover.first];
  const ProgramTransition &step = transitionAt(*system, mover);
  auto add = [&](const std::string &name, bool acquires) {
    part.eventsBeforeStores.push_back(events.add(syncEventOn(name, threadBits[mover.first], acquires)));
  };
  auto isLink = [&](VariableId id) { return system->variables[id].linksThreads; };
  std::vector<VariableId> written = step.action.variablesWritten();
  if (none_of(written, isLink) && any_of(step.action.variablesRead(), isLink) &&
      !(program.isSpawned && step.from == program.initial))
    add("join", /*acquires=*/true);
  for (VariableId id : written)
    if (const ProgramVariable &variable = system->variables[id]; variable.isShared && variable.isScratch && !isLink(id))
      add(variable.sourcePath ? variable.sourcePath->variableName : variable.name, /*acquires=*/false);
}

/// Returns true if a variable is the state of a mutex or a library primitive. Messages in a primitive's buffer count as
/// data instead.
static bool isLockState(const ProgramVariable &variable) {
  const ColumnPath *written = variable.sourcePath.get();
  return written && (written->isMutex || (stepsToPrimitive(*written) &&
                                          (isHiddenMember(*written) ||
                                           !written->variableType.columns()[written->columnIndex].isInVariant)));
}

bool EventRecorder::onlySynchronizes(const ProgramAction &action) const {
  return syncVariables->synchronizingCalls.contains(action.label) ||
         any_of(action.variablesWritten(), [&](VariableId id) { return isLockState(system->variables[id]); });
}

void EventRecorder::addReads(Mover mover, ComponentEvents &part) {
  for (VariableId id : transitionAt(*system, mover).action.variablesRead()) {
    const ProgramVariable &variable = system->variables[id];
    if (!variable.isShared || !variable.sourcePath || variable.isScratch ||
        (isLockState(variable) && !isNewVariable[id]))
      continue;
    const std::string &root = variable.sourcePath->variableName;
    if (isNewVariable[id])
      part.eventsBeforeStores.push_back(events.add(syncEventOn(root, threadBits[mover.first], /*acquires=*/true)));
    else if (variable.sort.kind != SortKind::Array && variable.sourcePath->variableType.columns().size() == 1)
      part.readScalars.push_back(id);
    else
      part.eventsBeforeStores.push_back(events.add({EventKind::Read, root, threadBits[mover.first], root, "", root}));
  }
}

EventId EventRecorder::readEventOf(const ObservedStore &value, uint32_t mover) {
  auto [entry, isNew] = readEventCache.try_emplace({&value, mover});
  if (isNew)
    entry->second = events.add({EventKind::Read, value.text, threadBits[mover],
                                system->variables[value.variable].sourcePath->variableName, "", value.text});
  return entry->second;
}

void EventRecorder::addAssertions(Mover mover, ComponentEvents &part) {
  const Program &program = system->components[mover.first];
  const ProgramTransition &step = transitionAt(*system, mover);
  if (threadBits[mover.first] == 0 || onlySynchronizes(step.action))
    return;
  for (const ProgramTransition &outcome : program.transitionsFrom(step.from))
    for (const FailureCauses::Cause &cause : outcome.action.failureCauses.causes) {
      if (cause.kind != FailureCauses::Kind::Assertion || outcome.range.Start != step.range.Start)
        continue;
      std::string text = StringRef(quotedCode(spellingOf(cause.range))).trim("`;").str();
      EventId event = events.add(
          {EventKind::Assertion, codeWithoutLayout(spellingOf(cause.range)), threadBits[mover.first], text, "", text});
      if (!is_contained(part.eventsBeforeStores, event))
        part.eventsBeforeStores.push_back(event);
    }
}

std::vector<EventRecorder::ComponentEvents> EventRecorder::componentEventsOf(ArrayRef<Mover> movers,
                                                                             const SpaceEdge &edge) {
  std::vector<ComponentEvents> parts;
  for (Mover mover : movers) {
    const ProgramTransition &step = transitionAt(*system, mover);
    ComponentEvents &part = parts.emplace_back(ComponentEvents{mover.first});
    addReads(mover, part);
    if (edge.target == ErrorState)
      continue;
    addInternalSyncEvents(mover, part);
    addAssertions(mover, part);
    if (system->components[mover.first].locations[step.to].end)
      part.eventsAfterStores.push_back(events.add({.kind = EventKind::ThreadEnd,
                                                   .name = "",
                                                   .threads = threadBits[mover.first],
                                                   .displayText = "its end",
                                                   .isOrderedAcrossThreads = false}));
  }
  if (const ProgramAction &lead = transitionAt(*system, movers.front()).action;
      edge.target != ErrorState && lead.label != LabelTable::Tau && !isRendezvous(lead.message.get()))
    addCommunication(movers, edge, parts);
  return parts;
}

std::optional<EventId> EventRecorder::storeEventOf(const ObservedStore &store, uint32_t mover) {
  auto [entry, isNew] = storeEventCache.try_emplace({&store, mover});
  if (!isNew || isNewVariable[store.variable] || syncVariables->variables[store.variable])
    return entry->second;
  const ProgramVariable &variable = system->variables[store.variable];
  const Program &owner = system->components[variable.component];
  std::string topic = isProvider[variable.component] ? shownNameOf(owner) : variable.sourcePath->variableName;
  if (isLockState(variable))
    return entry->second = events.add(syncEventOn(topic, threadBits[mover], variable.sourcePath->isMutex));
  RunEvent event{EventKind::Store, store.text, threadBits[mover], topic, store.targetText, store.text};
  event.isThreadLocal = variable.component == mover;
  event.isOrderedAcrossThreads = !event.isThreadLocal;
  event.isAtomic =
      isProvider[variable.component] || variable.channelQueuesType || stepsToPrimitive(*variable.sourcePath);
  if (event.isThreadLocal && !modelEvents.checkedVariables.contains(variable.sourcePath->variableName))
    return std::nullopt;
  if (std::string prefix = shownNameOf(owner) + "."; event.isThreadLocal && event.displayText.starts_with(prefix))
    event.displayText.erase(0, prefix.size());
  if (owner.isLibrary)
    event.displayText.clear();
  else if (StringRef value = store.text;
           !isHiddenMember(*variable.sourcePath) && value.consume_front(store.targetText + " = "))
    event.reachesTarget = join_items("", "[", store.targetText, " == ", value, "]");
  return entry->second = events.add(std::move(event));
}

EventId EventRecorder::eventWithArguments(EventId id, const SystemStep &step, Evaluator valueOf) {
  const ProgramAction &lead = transitionAt(*system, step.movers.front()).action;
  if (!lead.signature || lead.communicates() || step.message.empty() || events[id].kind > EventKind::Handshake)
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
  for (std::string *text : {&event.name, &event.displayText})
    *text += "(" + join(arguments, ", ") + ")";
  return events.add(std::move(event));
}

uint32_t EventRecorder::appendEvent(uint32_t note, EventId event) {
  auto [entry, isNew] = appendCache.try_emplace({note, event}, eventLists.size());
  if (isNew)
    eventLists.emplace_back(eventLists[note]).push_back(event);
  return entry->second;
}

void EventRecorder::onStep(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) {
  SmallVector<Mover, 2> movers = step.movers;
  erase_if(movers, [&](Mover mover) {
    return mover.first == threadBits.size() || transitionAt(*system, mover).onlyPassesValue;
  });
  if (movers.empty())
    return;
  auto [entry, isNew] = componentEventCache.try_emplace({edge.label, edge.target == ErrorState, movers});
  if (isNew)
    entry->second = componentEventsOf(movers, edge);
  ArrayRef<const ObservedStore *> stored;
  if (edge.target != ErrorState)
    stored = stores->storesOf(step, valueOf);
  // Attribute each store to the component that writes it. Stores inside an operation are attributed to the caller.
  auto authorOf = [&](const ObservedStore &store) {
    for (Mover mover : reverse(drop_begin(movers)))
      if (const ProgramTransition &own = transitionAt(*system, mover);
          !answersCall(own) && is_contained(own.action.variablesWritten(), store.variable))
        return mover.first;
    return movers.front().first;
  };
  for (const ComponentEvents &part : entry->second) {
    for (VariableId id : part.readScalars)
      edge.observerTag =
          appendEvent(edge.observerTag, readEventOf(stores->currentValueOf(id, valueOf), part.component));
    for (EventId event : part.eventsBeforeStores)
      edge.observerTag = appendEvent(edge.observerTag, eventWithArguments(event, step, valueOf));
    for (const ObservedStore *store : stored)
      if (std::optional<EventId> event =
              authorOf(*store) == part.component ? storeEventOf(*store, part.component) : std::nullopt)
        edge.observerTag = appendEvent(edge.observerTag, *event);
    for (EventId event : part.eventsAfterStores)
      edge.observerTag = appendEvent(edge.observerTag, event);
  }
}

ArrayRef<EventId> EventRecorder::eventsOf(const SpaceEdge &edge, ArrayRef<Mover> movers) {
  if (system || edge.label == LabelTable::Tau || edge.target == ErrorState)
    return eventLists[edge.observerTag];
  return eventLists[appendEvent(0, addPlainAction(actionEvent(edge.action, edge.label, threadsOf(movers))))];
}

} // namespace tenon
