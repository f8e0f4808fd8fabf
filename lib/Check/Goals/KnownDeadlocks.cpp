//===- KnownDeadlocks.cpp - A deadlock also has a stuck thread ------------===//

#include "KnownDeadlocks.h"

#include "tenon/Lower/Finite/LivenessSteps.h"

using namespace llvm;

namespace tenon {

namespace {
struct KnownDeadlocks {
  StringMap<Answer> bySystem;
};
} // namespace

void cacheDeadlock(const Answer &result, Lowering &lowering) {
  const std::optional<Run> &run = result.counterexample;
  if (result.kind == CheckKind::Deadlock && result.verdict == Verdict::Violated && run && run->programs &&
      run->ending == Run::Ending::Deadlock)
    lowering.memo<KnownDeadlocks>().bySystem.try_emplace(result.system, result);
}

std::optional<Answer> stuckAnswerFromDeadlock(const SystemModel &system, Lowering &lowering) {
  const StringMap<Answer> &all = lowering.memo<KnownDeadlocks>().bySystem;
  auto known = all.find(system.name);
  if (known == all.end())
    return std::nullopt;
  Answer result;
  result.kind = CheckKind::Stuck;
  result.verdict = Verdict::Violated;
  result.method = known->second.method;
  result.reason = "the deadlock shows it";
  Run &run = result.counterexample.emplace(*known->second.counterexample);

  StringSet<> threads;
  BitVector passive = passiveComponents(*run.programs, system.leaves, lowering.theModel());
  for (unsigned number : passive.flip().set_bits())
    threads.insert(run.programs->components[number].name);
  erase_if(run.componentStatuses, [&](const Run::ComponentStatus &leaf) {
    return !threads.contains(leaf.name) || leaf.kind == Run::ComponentStatus::Kind::Ended ||
           leaf.kind == Run::ComponentStatus::Kind::Idle;
  });
  return run.componentStatuses.empty() ? std::nullopt : std::optional(std::move(result));
}

} // namespace tenon
