//===- StepRoles.cpp - Symmetries that preserve the roles of threads ------===//
//
// For safety, a step and its counterpart only need the same effect. Whether a thread is stuck also depends on whether
// its steps are actions, writes, crashes or spurious wakeups.
//
//===----------------------------------------------------------------------===//

#include "StepReductions.h"

#include "tenon/Core/Program/SharedMemory.h"

#include <map>

using namespace llvm;

namespace tenon {

void assignStepRoles(const ProgramSystem &system, MutableArrayRef<StaticStep> steps) {
  std::map<std::pair<const char *, std::vector<bool>>, uint32_t> numbers;
  auto roleOf = [&](const ProgramTransition &transition, const SystemStep &step) {
    const ProgramAction &action = transition.action;
    std::vector<bool> traits{action.label == LabelTable::Tau,
                             action.kind == ActionKind::Read,
                             action.isOperation(),
                             action.stores.empty(),
                             action.sentValues.empty(),
                             storesShared(action, system.variables),
                             action.blindWriteCondition == system.terms->boolean(true),
                             transition.onlyPassesValue,
                             transition.isSpuriousWakeup,
                             step.isCut};
    return numbers.try_emplace({transition.range.Start.getPointer(), std::move(traits)}, numbers.size() + 1)
        .first->second;
  };

  for (StaticStep &step : steps)
    for (const StaticStep::StepParticipant &part : step.participants) {
      const auto *mover = find_if(step.step.movers, [&](auto one) { return one.first == part.component; });
      step.participantRoles.push_back(
          mover == step.step.movers.end() ? 0 : roleOf(transitionAt(system, *mover), step.step));
    }
}

bool preservesComponentKinds(const ProgramSystem &system, const StepSlots &slots, const StepSymmetry &symmetry) {
  for (auto [program, image] : zip_first(system.components, symmetry.images)) {
    const Program &other = system.components[image.targetSlot];
    if (program.isBuffer != other.isBuffer || program.isShared != other.isShared ||
        program.sourceLtsName != other.sourceLtsName)
      return false;
    for (auto [location, at] : enumerate(program.locations))
      if (const ProgramLocation &there = other.locations[image(location)];
          (at.end || at.idle) != (there.end || there.idle))
        return false;
  }

  BitVector isShared(slots.size());
  for (auto [id, variable] : enumerate(system.variables))
    if (variable.isShared)
      isShared.set(slots.slotOf(id), slots.slotOf(id + 1));
  return all_of(isShared.set_bits(), [&](unsigned slot) { return isShared[symmetry.images[slot].targetSlot]; });
}

} // namespace tenon
