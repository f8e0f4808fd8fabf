//===- ThreadLinks.cpp - Spawning and joining threads in a premise --------===//

#include "ThreadLinks.h"

using namespace llvm;

namespace tenon::rely {

namespace {
/// The flag that starts a thread, and the counter that its end increments for `joinAll()`, as in ir::ThreadLinks.
struct SpawnJoinVariables {
  VariableId runningFlag = 0;
  std::optional<VariableId> endCounter;
};
} // namespace

VariableId startFlagOf(const Program &thread) {
  return variablesOf(thread.transitionsFrom(thread.initial).front().action.guard).front();
}

/// Returns the start flag and the end counter of a thread, which must not spawn any others.
static SpawnJoinVariables spawnJoinVariablesOf(const Program &thread, const ProgramSystem &programs) {
  SpawnJoinVariables links;
  links.runningFlag = startFlagOf(thread);
  for (const ProgramTransition &transition : thread.transitions)
    for (VariableId id : transition.action.variablesWritten())
      if (transition.from != thread.initial && programs.variables[id].linksThreads && programs.variables[id].isShared &&
          id != links.runningFlag)
        links.endCounter = id;
  return links;
}

/// Counts a thread with a contract as ended as soon as it is spawned, so that `joinAll()` waits only for the threads
/// without a contract.
static void countAsEnded(ProgramAction &spawn, VariableId ended, const ProgramSystem &programs) {
  TermContext &terms = *programs.terms;
  auto store = find_if(spawn.stores, [&](const ProgramAction::Store &one) { return one.variable == ended; });
  if (store == spawn.stores.end())
    store = spawn.stores.insert(store, {ended, nullptr, terms.variable(ended, Sort::integer())});
  store->value = terms.add(store->value, terms.integer(1));
}

/// Returns true if an action unconditionally waits on `link`, which is a thread's start flag or end counter.
static bool alwaysAwaits(const ProgramAction &action, VariableId link) {
  auto isLink = [&](Term term) { return term->op() == TermOp::Variable && term->variable() == link; };
  auto isWait = [&](Term term) {
    return (term->op() == TermOp::Not || term->op() == TermOp::Equal) && any_of(term->operands(), isLink);
  };
  Term guard = action.guard;
  return guard && !action.defined && (guard->op() == TermOp::And ? any_of(guard->operands(), isWait) : isWait(guard));
}

void recordSpawnsAndJoins(PremisePrograms &lowered, Context &context) {
  ProgramSystem &programs = lowered.programs;
  std::vector<SpawnJoinVariables> links(lowered.copies.size());
  DenseMap<VariableId, uint32_t> startedBy;
  DenseMap<VariableId, std::vector<uint32_t>> joinedBy;
  for (auto [number, copy, own] : enumerate(lowered.copies, links)) {
    if (!copy.isSpawned)
      continue;
    own = spawnJoinVariablesOf(programs.components[copy.leaves.front()], programs);
    lowered.variableRoles[own.runningFlag] = VariableRole::Fixed;
    startedBy[own.runningFlag] = number;
    joinedBy[own.runningFlag].push_back(number);
    if (own.endCounter)
      joinedBy[*own.endCounter].push_back(number);
  }
  for (auto [number, program, copy] : enumerate(programs.components, lowered.copyOfLeaf))
    for (uint32_t position = 0; !copy && !startedBy.empty() && position < program.transitions.size(); ++position) {
      ProgramAction &action = program.transitions[position].action;
      ThreadChanges &changes = lowered.threadChanges[{number, position}];
      // Missing a join is sound: the thread only seems to run longer.
      for (VariableId id : action.variablesRead())
        if (alwaysAwaits(action, id))
          append_range(changes.joinedCopies, joinedBy.lookup(id));
        else
          lowered.hasConditionalJoin |= joinedBy.contains(id);
      for (const ProgramAction::Store &store : std::exchange(action.stores, {}))
        if (!startedBy.contains(store.variable))
          action.stores.push_back(store);
        else if (store.value == programs.terms->boolean(true) && action.halves.empty())
          changes.startedCopies.push_back(startedBy.at(store.variable));
        else
          context.decline("a step of '" + program.name + "' starts a thread only on some of its paths");
      for (uint32_t started : changes.startedCopies)
        if (links[started].endCounter)
          countAsEnded(action, *links[started].endCounter, programs);
    }
}

void isolateSpawnedThread(PremisePrograms &lowered) {
  ProgramSystem &programs = lowered.programs;
  Program &thread = programs.components.front();
  auto isLink = [&](VariableId id) { return programs.variables[id].linksThreads && programs.variables[id].isShared; };
  for (VariableId id = 0; id < lowered.variableRoles.size(); ++id)
    if (isLink(id))
      lowered.variableRoles[id] = VariableRole::Fixed;
  assert(thread.transitionsFrom(thread.initial).size() == 1);
  const ProgramTransition &start = thread.transitionsFrom(thread.initial).front();
  for (const ProgramAction::Store &store : start.action.stores)
    if (isLink(store.variable))
      lowered.variableRoles[store.variable] = VariableRole::Argument;
    else if (std::exchange(programs.variables[store.variable].initial, store.value) != store.value)
      lowered.parameters.push_back(store.variable);
  thread.initial = start.to;
  thread.isSpawned = false;
  for (ProgramTransition &transition : thread.transitions)
    llvm::erase_if(transition.action.stores, [&](const ProgramAction::Store &store) { return isLink(store.variable); });
}

} // namespace tenon::rely
