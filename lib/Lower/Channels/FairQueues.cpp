//===- FairQueues.cpp - Eager steps at queues under weak fairness ---------===//

#include "FairQueues.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static bool hasOneUserAt(ActionKind end, const Program &queue, const ProgramSystem &system) {
  SmallVector<LabelId, 2> rules;
  for (const ProgramTransition &transition : queue.transitions)
    if (transition.action.kind == end)
      rules.push_back(transition.action.label);
  auto isUser = [&](const Program &other) {
    return &other != &queue &&
           (binary_search(other.channels, rules.front()) || binary_search(other.events, rules.front()));
  };
  return !rules.empty() && all_equal(rules) && count_if(system.components, isUser) == 1;
}

static bool isExclusiveQueue(const Program &program, const ProgramSystem &system) {
  return program.isBuffer && hasOneUserAt(ActionKind::Read, program, system) &&
         hasOneUserAt(ActionKind::Write, program, system);
}

bool hasExclusiveQueue(const ProgramSystem &system) {
  return any_of(system.components, [&](const Program &program) { return isExclusiveQueue(program, system); });
}

void disableEagerAtSharedQueues(const ProgramSystem &system, StepPlan &plan) {
  DenseSet<LabelId> contested;
  for (const Program &program : system.components)
    if (program.isBuffer && !isExclusiveQueue(program, system))
      contested.insert(program.channels.begin(), program.channels.end());
  for (auto [program, locations] : zip(system.components, plan.components)) {
    ArrayRef<ProgramTransition> transitions = program.transitions;
    for (StepPlan::AtLocation &at : locations)
      if (any_of(at.safe, [&](uint32_t position) { return contested.contains(transitions[position].action.label); }))
        at.safe.clear();
  }
}

} // namespace tenon
