//===- MessageTransfers.cpp - Messages through shared containers ----------===//

#include "tenon/Check/Runs/MessageTransfers.h"

#include "Recorder.h"

#include "tenon/Check/Runs/SequenceChartRow.h"

using namespace llvm;

namespace tenon {

namespace {

/// A shared container, with a record of who inserted each member.
struct Mailbox {
  struct Insertion {
    size_t step;
    uint32_t thread;
  };

  ContainerMembers membersIn(const ConcreteState &state) const {
    return *membersOfValue(containerPart.type, containerPart.sliceOf(variable->valueIn(state.values)));
  }
  void remove(size_t position, ConcreteState &state) const {
    std::vector<Rational> value = variable->valueIn(state.values);
    removeMember(containerPart.type,
                 MutableArrayRef(value).slice(containerPart.offset, containerPart.type.scalarCount()), position);
    variable->store(value, state.values);
  }
  std::vector<DataValue> valuesWithoutContainer(const ConcreteState &state) const {
    std::vector<DataValue> rest = state.values;
    std::vector<Rational> value = variable->valueIn(rest);
    std::fill_n(value.data() + containerPart.offset, containerPart.type.scalarCount(), Rational());
    variable->store(value, rest);
    return rest;
  }

  const DeclaredVariable *variable;
  VariablePart containerPart;
  std::vector<std::optional<Insertion>> insertions; ///< For each member of the container, the step and thread that
                                                    ///< inserted it. Empty for an initial member.
};

/// Finds the members of a shared container that a step depends on, by retrying the step with members removed.
struct UsedMemberFinder {
  bool hasSameEffectFrom(const ConcreteState &fewer) const;
  std::vector<size_t> usedMembers(const Budget &budget) const;

  const Mailbox &mailbox;
  const SystemStep &step;
  ArrayRef<const SystemStep *> otherStepCopies; ///< The other copies of the step's transition, which lowering has made
                                                ///< for the other values of its choices.
  ArrayRef<DataValue> inputs;
  const ConcreteState &before, &after;
};

} // namespace

bool UsedMemberFinder::hasSameEffectFrom(const ConcreteState &fewer) const {
  auto doesSame = [&](const SystemStep *tried) {
    std::optional<ConcreteState> next = successorOf(fewer, *tried, inputs);
    if (!next || mailbox.valuesWithoutContainer(*next) != mailbox.valuesWithoutContainer(after) ||
        messageOf(fewer, *tried, inputs) != messageOf(before, step, inputs))
      return false;
    // Compared with the original step's result, the container may lack only the members that this trial removed
    // beforehand.
    auto lacking = [&](const ConcreteState &full, const ConcreteState &other) {
      ContainerMembers members = mailbox.membersIn(full), missing;
      for (size_t position : MemberChanges(members, mailbox.membersIn(other)).removedAt)
        missing.members.push_back(members.members[position]);
      return missing;
    };
    return lacking(*next, after).members.empty() &&
           MemberChanges(lacking(before, fewer), lacking(after, *next)).addedAt.empty();
  };
  // Removing a member shifts the later ones, except in a set that is stored as flags. The same member is then chosen by
  // another copy of the transition, so try those too.
  return doesSame(&step) || (!mailbox.containerPart.type.is(DataType::Kind::Set) && any_of(otherStepCopies, doesSame));
}

std::vector<size_t> UsedMemberFinder::usedMembers(const Budget &budget) const {
  ContainerMembers members = mailbox.membersIn(before);
  std::vector<size_t> used, removedAt = MemberChanges(members, mailbox.membersIn(after)).removedAt;
  auto isForeign = [&](size_t i) {
    return mailbox.insertions[i] && mailbox.insertions[i]->thread != step.movers.front().first;
  };
  auto foreign = to_vector(make_filter_range(llvm::seq(members.members.size()), isForeign));
  ConcreteState fewer = before;
  for (size_t position : reverse(foreign))
    mailbox.remove(position, fewer);
  if (foreign.empty() || hasSameEffectFrom(fewer))
    return {};
  if (members.isOrdered && !removedAt.empty()) {
    llvm::erase_if(removedAt, std::not_fn(isForeign));
    return removedAt;
  }
  fewer = before;
  for (size_t position : reverse(foreign)) {
    if (budget.exceeded() != Budget::Limit::None || (members.isOrdered && !used.empty()))
      break;
    ConcreteState tried = fewer;
    mailbox.remove(position, tried);
    if (hasSameEffectFrom(tried))
      fewer = std::move(tried);
    else
      used.insert(used.begin(), position);
  }
  return used;
}

/// Returns the shared containers of a run's system. A set of scalars inside a record is skipped, because it is an
/// attribute of that record.
static std::vector<Mailbox> mailboxesOf(const Run &run, const DeclaredVariables &declared) {
  auto initial = to_vector<0>(map_range(run.initialValues, std::mem_fn(&Valuation::value)));
  std::vector<Mailbox> boxes;
  for (const DeclaredVariable &variable : declared.all()) {
    if (!run.programs->variables[variable.columns.front()].isShared || variable.type.innermostElement().isScalar())
      continue;
    std::vector<Rational> value = variable.valueIn(initial);
    for (const VariablePart &cell : variable.parts())
      if (std::optional<ContainerMembers> members = membersOfValue(cell.type, cell.sliceOf(value));
          members &&
          (cell.type == variable.type.innermostElement() || members->isOrdered || !cell.type.element().isScalar()))
        boxes.emplace_back(Mailbox{&variable, cell, {}}).insertions.resize(members->members.size());
  }
  return boxes;
}

static void updateInsertions(Mailbox &box, Mailbox::Insertion now, const ContainerMembers &before,
                             const ContainerMembers &after) {
  MemberChanges changes(before, after);
  std::map<std::vector<Rational>, SmallVector<std::optional<Mailbox::Insertion>, 1>> kept;
  for (size_t i = before.members.size(); i-- > 0;)
    if (!binary_search(changes.removedAt, i))
      kept[before.members[i].value].push_back(box.insertions[i]);
  box.insertions.clear();
  for (const ContainerMembers::Member &member : after.members)
    box.insertions.push_back(kept[member.value].empty() ? now : kept[member.value].pop_back_val());
}

std::vector<MessageTransfer> messageTransfersOf(const Run &run, const DeclaredVariables &declared,
                                                const Budget &budget) {
  const ProgramSystem &system = *run.programs;
  std::vector<Mailbox> boxes = mailboxesOf(run, declared);
  std::vector<MessageTransfer> receipts;
  if (boxes.empty())
    return receipts;
  auto originOf = [&](auto mover) {
    return std::pair(mover.first, transitionAt(system, mover).originalIndex.value_or(mover.second));
  };
  forEachProgramStep(run, [&](size_t position, const SystemStep &step, ArrayRef<SystemStep> others,
                              const ConcreteState &before, const ConcreteState &after) {
    uint32_t thread = step.movers.front().first;
    if (thread == system.components.size() || budget.exceeded() != Budget::Limit::None)
      return;
    std::vector<const SystemStep *> copies;
    for (const SystemStep &other : others)
      if (&other != &step && other.target == step.target && other.inputs == step.inputs &&
          std::ranges::equal(other.movers, step.movers, {}, originOf, originOf))
        copies.push_back(&other);
    std::set<const DeclaredVariable *> read, written;
    for (VariableId id : transitionAt(system, step.movers.front()).action.variablesRead())
      read.insert(declared.find(id));
    for (const SystemStep::Update &update : step.updates)
      written.insert(declared.find(update.variable));
    for (Mailbox &box : boxes) {
      if (read.contains(box.variable) && !box.insertions.empty())
        for (size_t used :
             UsedMemberFinder{box, step, copies, moveAt(run, position).inputs, before, after}.usedMembers(budget))
          receipts.push_back(
              {box.insertions[used]->step, position, box.insertions[used]->thread, thread,
               system.variables[box.variable->columns.front()].component, box.variable->name + box.containerPart.path,
               namedTextOf(box.containerPart.type.element(), box.membersIn(before).members[used].value)});
      if (written.contains(box.variable))
        updateInsertions(box, {position, thread}, box.membersIn(before), box.membersIn(after));
    }
  });
  return receipts;
}

std::vector<MessageTransfer> spawnAndJoinArrowsOf(const Run &run) {
  const ProgramSystem &system = *run.programs;
  std::vector<MessageTransfer> receipts;
  if (none_of(system.components, std::mem_fn(&Program::isSpawned)))
    return receipts;
  std::map<VariableId, std::vector<MessageTransfer>>
      signals; // For each variable that signals a thread's start or end, the writes that no other thread has read yet.
  forEachProgramStep(
      run, [&](size_t position, const SystemStep &step, auto, const ConcreteState &before, const ConcreteState &after) {
        uint32_t thread = step.movers.front().first;
        const Program &program = programAt(system, thread);
        if (after.place[thread] == ErrorLocation || mentionsInputs(step.guard))
          return;
        bool starts = program.isSpawned && before.place[thread] == program.initial;
        for (auto [id, element] : decisiveReadsOf(step.guard, before.values))
          llvm::erase_if(signals[id], [&](MessageTransfer &signal) {
            bool hasEnded = before.place[signal.from] != ErrorLocation &&
                            programAt(system, signal.from).locations[before.place[signal.from]].end;
            if (signal.from == thread || !(starts || hasEnded))
              return false;
            receipts.push_back({signal.sendingStep, position, signal.from, thread, signal.containerOwner, "",
                                starts ? "spawned" : "ended"});
            return true;
          });
        for (const SystemStep::Update &update : step.updates)
          if (const ProgramVariable &link = system.variables[update.variable];
              link.linksThreads && before.values[update.variable] != after.values[update.variable])
            signals[update.variable].push_back({position, 0, thread, 0, link.component, "", ""});
      });
  return receipts;
}

} // namespace tenon
