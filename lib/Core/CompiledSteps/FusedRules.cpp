//===- FusedRules.cpp - One routine for many steps ------------------------===//

#include "StepRunner.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

/// A rule can be fused with its neighbors if it always has the same steps, and each of them has at most one outcome.
std::vector<RuleGroup::Part> StepRunner::fuse(ArrayRef<uint32_t> rules, const uint64_t *state) {
  auto canBeFused = [&](uint32_t rule) {
    return !table.plan.namesSteps && !table.asksWholePlace && table.rules[rule].partners.empty() &&
           all_of(stepsOf(rule, state), [](const PackedStep &step) { return step.source.inputs.empty(); });
  };
  std::vector<RuleGroup::Part> parts;
  for (; !rules.empty(); rules = rules.drop_front(parts.back().rules.size())) {
    if (!canBeFused(rules.front())) {
      parts.push_back({rules.take_until(canBeFused)});
      continue;
    }
    RuleGroup::Part &part = parts.emplace_back(RuleGroup::Part{rules.take_while(canBeFused)});
    std::vector<PackedCode::Command> commands;
    for (uint32_t rule : part.rules)
      for (const PackedStep &step : stepsOf(rule, state)) {
        uint64_t head = uint64_t(step.wakes) << 32 | commands.size() | (step.fails ? SuccessorBuffer::ErrorFlag : 0);
        commands.push_back({step.guard.term, head, step.cleared, step.raised, step.updates});
        part.steps.push_back(&step);
      }
    part.code = std::make_shared<PackedCode>(table.layout, ArrayRef<StepInput>());
    part.routine = part.code->addCommands(commands);
  }
  return parts;
}

} // namespace tenon
