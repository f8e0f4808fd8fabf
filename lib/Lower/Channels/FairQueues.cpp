//===- FairQueues.cpp - Eager steps at queues under weak fairness ---------===//

#include "FairQueues.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

static bool hasOneUserAtEnd(ActionKind end, const Program &queue, const ProgramSystem &system) {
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

static bool isOneReaderOneWriterQueue(const Program &program, const ProgramSystem &system) {
  return program.isBuffer && hasOneUserAtEnd(ActionKind::Read, program, system) &&
         hasOneUserAtEnd(ActionKind::Write, program, system);
}

bool hasOneReaderOneWriterQueue(const ProgramSystem &system) {
  return any_of(system.components, [&](const Program &program) { return isOneReaderOneWriterQueue(program, system); });
}

void disableEagerAtSharedQueues(const ProgramSystem &system, StepPlan &plan) {
  DenseSet<LabelId> contested;
  for (const Program &program : system.components)
    if (program.isBuffer && !isOneReaderOneWriterQueue(program, system))
      contested.insert(program.channels.begin(), program.channels.end());
  for (auto [program, locations] : zip(system.components, plan.locationPlans)) {
    ArrayRef<ProgramTransition> transitions = program.transitions;
    for (StepPlan::LocationPlan &at : locations)
      if (any_of(at.safeTransitions,
                 [&](uint32_t position) { return contested.contains(transitions[position].action.label); }))
        at.safeTransitions.clear();
  }
}

} // namespace tenon
