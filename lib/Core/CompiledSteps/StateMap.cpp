//===- StateMap.cpp - Candidate symmetries of data ------------------------===//

#include "StateMap.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static std::vector<StaticStep> withSpawnStepsDisabled(const ProgramSystem &system, std::vector<StaticStep> steps) {
  for (StaticStep &step : steps)
    if (const Program &leader = programAt(system, step.participants.front().component);
        leader.isSpawned && step.participants.front().from == leader.initial) {
      step.step.guard = system.terms->boolean(false);
      step.step.updates.clear();
      step.participants.truncate(1);
      step.participantRoles.clear();
      for (BitVector *slots : {&step.access.reads, &step.access.writes})
        slots->reset().set(step.participants.front().component);
    }
  return steps;
}

SymmetryContext::SymmetryContext(const ProgramSystem &source, const StepPlan &given, const StepReductions &reductions)
    : system(source), plan(given), slots(*reductions.slots), steps(withSpawnStepsDisabled(source, reductions.steps)),
      declaredData(source, given, reductions), placeProof(source, given, slots),
      variablesByComponent(source.components.size()) {
  for (auto [number, variable] : enumerate(declaredData.variables))
    variablesByComponent[system.variables[variable.firstVariable].component].push_back(number);
}

std::optional<StateMap> SymmetryContext::stateMapFor(std::vector<StepSymmetry::SlotImage> images) const {
  StateMap map{std::move(images)};
  map.targetOfVariable.resize(declaredData.variables.size());
  map.permutationsOfVariable.resize(declaredData.variables.size());
  for (auto [own, image] : zip_first(variablesByComponent, map.componentImages)) {
    if (image.targetSlot >= variablesByComponent.size() || own.size() != variablesByComponent[image.targetSlot].size())
      return std::nullopt;
    for (auto [number, target] : zip(own, variablesByComponent[image.targetSlot])) {
      const DeclaredSlots &a = declaredData.variables[number], &b = declaredData.variables[target];
      if (a.type != b.type ||
          !declaredData.slots[a.beginSlot].fixedValue != !declaredData.slots[b.beginSlot].fixedValue)
        return std::nullopt;
      map.targetOfVariable[number] = target;
    }
  }
  return map;
}

/// Fills in the value table of a slot's image from a renaming. Returns false if the slot has too many values, or lacks
/// one that the renaming mentions.
static bool renameSlot(StepSymmetry::SlotImage &image, const DeclaredData::Slot &slot, const ValueRenaming &values) {
  SmallDomain domain = slot.domain;
  if (domain.size() > tuning::MaxSymmetryRenamedValues)
    return false;
  append_range(image.imageOfValue, seq<uint32_t>(domain.size()));
  for (auto [from, to] : values) {
    if (!domain.contains(DynamicAPInt(from)) || !domain.contains(DynamicAPInt(to)))
      return false;
    image.imageOfValue[from - domain.low] = to - domain.low;
  }
  image.exemptions = slot.unusedWhen;
  return true;
}

/// Applies one SlotPermutation to a symmetry under construction. `sources` tracks for each slot the original slot whose
/// value has moved there. Returns false if a renaming is impossible.
static bool applySlotPermutation(const SlotPermutation &change, const DeclaredData &data, StepSymmetry &symmetry,
                                 std::vector<unsigned> &sources) {
  SmallVector<unsigned, 16> before;
  for (unsigned from : make_first_range(change.movedSlots))
    before.push_back(sources[from]);
  for (auto [to, source] : zip(make_second_range(change.movedSlots), before))
    sources[to] = source;
  for (auto [number, slot] : enumerate(change.renamedSlots)) {
    if (data.slots[slot].isAlwaysUnused) // The slot is unused in all states that the proof covers.
      continue;
    if (!renameSlot(symmetry.images[slot], data.slots[slot], change.valueRenaming))
      return false;
    if (!change.exemptions.empty())
      symmetry.images[slot].exemptions.push_back(change.exemptions[number]);
  }
  return true;
}

std::optional<StepSymmetry> SymmetryContext::symmetryForGuess(const StateMap &map, ArrayRef<uint32_t> guess) const {
  StepSymmetry symmetry;
  symmetry.images = map.componentImages;
  symmetry.images.resize(slots.size());
  std::vector<unsigned> sources;
  append_range(sources, seq(slots.size()));
  for (auto [variable, target, sites] : zip(declaredData.variables, map.targetOfVariable, map.permutationsOfVariable)) {
    bool isChanged = false;
    for (const auto &[unknown, change] : sites) {
      if (guess[unknown] == 0)
        continue;
      isChanged = true;
      if (!applySlotPermutation(change, declaredData, symmetry, sources))
        return std::nullopt;
    }
    if (isChanged)
      append_range(symmetry.setsToSort, declaredData.variables[target].sortedSets);
    for (unsigned slot : seq(variable.beginSlot, variable.endSlot)) {
      unsigned there = slot - variable.beginSlot + declaredData.variables[target].beginSlot;
      symmetry.images[sources[slot]].targetSlot = there;
      const DeclaredData::Slot &from = declaredData.slots[slot], &to = declaredData.slots[there];
      if (from.fixedValue != to.fixedValue &&
          !renameSlot(symmetry.images[slot], from,
                      {{*from.fixedValue, *to.fixedValue}, {*to.fixedValue, *from.fixedValue}}))
        return std::nullopt;
    }
  }
  placeProof.exemptDeadVariables(symmetry);
  return placeProof.preservesLocations(symmetry) ? std::optional(std::move(symmetry)) : std::nullopt;
}

std::string SymmetryContext::describeThreadNames(ArrayRef<uint32_t> cycle) const {
  return join(map_range(cycle, [&](uint32_t thread) { return system.components[thread].name; }),
              cycle.size() == 2 ? " and " : ", ");
}

IntEqClasses orbitsUnder(const ProgramSystem &system, ArrayRef<StepSymmetry> symmetries) {
  IntEqClasses orbits(system.components.size());
  for (const StepSymmetry &symmetry : symmetries)
    for (unsigned component : seq(system.components.size()))
      orbits.join(component, symmetry.images[component].targetSlot);
  orbits.compress();
  return orbits;
}

bool hasStatementAt(const Program &program, SMRange wanted) {
  return any_of(program.transitions, [&](const ProgramTransition &t) { return t.range.Start == wanted.Start; });
}

} // namespace tenon
