//===- RacyVariables.cpp - The shared variables that have data races ------===//

#include "RacyVariables.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/IR/Passes/AccessSites.h"
#include "tenon/Lower/RaceSystem.h"
#include "tenon/Repair/Selection/Behavior.h"

using namespace llvm;

namespace tenon {

RacyVariables racyVariablesOf(StringRef system, Lowering &lowering, uint64_t &work) {
  const SystemModel *data = lowering.theModel().findSystem(system);
  if (!data || none_of(data->leaves, [](const SystemLeaf &leaf) { return leaf.component && leaf.component->isShared; }))
    return {};
  Lowered<ProgramSystem> programs = lowerWithAccesses(*data, lowering);
  if (!programs)
    return {{}, /*isComplete=*/false};
  RaceSystem probed = raceSystemOf(std::move(*programs));
  if (!probed.hasClaims)
    return {};
  if (!FiniteStates::canEnumerate(probed.programs))
    return {{}, /*isComplete=*/false};
  FiniteStates states(probed.programs);
  RacyVariables found;
  uint64_t left = WholeSystemWork;
  auto note = [&](const FiniteStates::Successor &next) {
    for (auto [component, position] : next.step.movers)
      if (const RaceSystem::Origin &origin = probed.origins[component][position];
          origin.kind == RaceSystem::Origin::Kind::Probe)
        found.names.emplace(origin.accesses.front().site->variable->name);
  };
  states.initialStates([&](uint32_t) { return --left > 0; });
  for (uint32_t state = 0; state < states.size() && found.isComplete; ++state)
    found.isComplete = states.successors(state, left, note);
  found.isComplete &= left > 0 && !states.hasOverflowed();
  work += WholeSystemWork - left;
  return found;
}

} // namespace tenon
