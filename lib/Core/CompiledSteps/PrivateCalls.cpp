//===- PrivateCalls.cpp - Calls that conflict with no other thread --------===//

#include "PrivateCalls.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static StepAccess accessOfOtherComponents(uint32_t component, const StepSlots &slots, ArrayRef<StaticStep> steps) {
  StepAccess others{BitVector(slots.size()), BitVector(slots.size())};
  for (const StaticStep &step : steps)
    if (!step.access.reads[component]) {
      others.reads |= step.access.reads;
      others.writes |= step.access.writes;
    }
  return others;
}

/// Returns a condition on the caller's counters under which no step of the call conflicts with the accesses in
/// `others`.
static Term conflictFreeCondition(const ProgramSystem &system, StepSlots &slots, ArrayRef<StaticStep> call,
                                  const StepAccess &others) {
  TermContext &terms = *system.terms;
  if (none_of(call, [&](const StaticStep &step) { return step.access.conflictsWith(others); }))
    return terms.boolean(true);
  SmallVector<Term, 4> cases;
  const StaticStep::StepParticipant &caller = call.front().participants.front();
  const ProgramTransition &transition = transitionAt(system, call.front().step.movers.front());
  SmallVector<Term, 4> arguments =
      transition.sharedVariableOwners.empty() ? to_vector<4>(transition.action.sentValues) : transition.action.terms();
  for (const StaticStep::Bounds &bounds : slots.boundsAt(caller.component, caller.from)) {
    auto isArgument = [&](Term sent) { return is_contained(variablesOf(sent), bounds.variable); };
    if (none_of(arguments, isArgument))
      continue;
    for (int64_t value = bounds.values.low; value <= bounds.values.high; ++value) {
      Term number = terms.integer(value);
      auto given = [&](Term term) {
        return terms.substitute(term, [&](VariableId id) { return id == bounds.variable ? number : nullptr; });
      };
      auto conflicts = [&](const StaticStep &step) {
        SystemStep special;
        special.guard = given(step.step.guard);
        if (special.guard != terms.boolean(false))
          for (auto [variable, term] : step.step.updates)
            special.updates.push_back({variable, given(term)});
        return slots.accessOf(special, step.variableBounds).conflictsWith(others);
      };
      if (none_of(call, conflicts))
        cases.push_back(terms.equal(terms.variable(bounds.variable, number->sort()), number));
    }
  }
  return terms.orOf(cases);
}

PrivateCalls findPrivateCalls(const ProgramSystem &system, StepSlots &slots, ArrayRef<StaticStep> steps) {
  auto isPlainCall = [&](const StaticStep &step) {
    const ProgramTransition &transition = transitionAt(system, step.step.movers.front());
    auto isPassivePartner = [&](const StaticStep::StepParticipant &part) {
      const Program &program = programAt(system, part.component);
      return program.isShared || (part.component == step.reader && program.locations.size() == 1);
    };
    return (transition.isSilentSharedAccess() || (step.reader && transition.action.isOperation())) &&
           all_of(drop_begin(step.participants), isPassivePartner);
  };
  BitVector links(slots.size());
  for (auto [id, variable] : enumerate(system.variables))
    if (variable.linksThreads)
      links.set(slots.slotOf(id), slots.slotOf(id + 1));
  PrivateCalls calls;
  std::optional<uint32_t> caller;
  StepAccess others;
  for (ArrayRef<StaticStep> rest = steps; !rest.empty();) {
    std::pair<uint32_t, uint32_t> leader = rest.front().step.movers.front();
    ArrayRef<StaticStep> call = rest.take_while([&](const StaticStep &s) { return s.step.movers.front() == leader; });
    rest = rest.drop_front(call.size());
    if (!all_of(call, isPlainCall))
      continue;
    if (std::exchange(caller, leader.first) != leader.first)
      others = accessOfOtherComponents(leader.first, slots, steps);
    others.reads.reset(links);
    others.writes.reset(links);
    PrivateCall found{conflictFreeCondition(system, slots, call, others), system.terms->boolean(false), {}};
    if (found.privateCondition == system.terms->boolean(false))
      continue;
    for (const StaticStep &step : call) {
      found.enabledCondition = system.terms->orOf({found.enabledCondition, step.step.guard});
      for (const SystemStep::Update &update : step.step.updates)
        if (system.variables[update.variable].component != leader.first)
          found.changedVariables.push_back(update.variable);
    }
    // Starting or joining a thread is free of conflicts only once it is enabled: another thread cannot disable the
    // step, but can enable it.
    if (any_of(call, [&](const StaticStep &step) { return step.access.reads.anyCommon(links); })) {
      if (mentionsInputs(found.enabledCondition))
        continue;
      found.privateCondition = system.terms->andOf({found.privateCondition, found.enabledCondition});
    }
    calls.try_emplace(leader, std::move(found));
  }
  return calls;
}

} // namespace tenon
