//===- StateMap.cpp - Candidate symmetries of data ------------------------===//

#include "StateMap.h"

#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

static std::vector<StaticStep> withEmptyStarts(const ProgramSystem &system, std::vector<StaticStep> steps) {
  for (StaticStep &step : steps)
    if (const Program &leader = programAt(system, step.parts.front().component);
        leader.isSpawned && step.parts.front().from == leader.initial) {
      step.step.guard = system.terms->boolean(false);
      step.step.updates.clear();
      step.parts.truncate(1);
      step.roles.clear();
      for (BitVector *slots : {&step.access.reads, &step.access.writes})
        slots->reset().set(step.parts.front().component);
    }
  return steps;
}

SymmetryContext::SymmetryContext(const ProgramSystem &source, const StepPlan &given, const StepReductions &reductions)
    : system(source), plan(given), slots(*reductions.slots), steps(withEmptyStarts(source, reductions.steps)),
      data(source, given, reductions), places(source, given, slots), variablesByComponent(source.components.size()) {
  for (auto [number, variable] : enumerate(data.variables))
    variablesByComponent[system.variables[variable.first].component].push_back(number);
}

std::optional<StateMap> SymmetryContext::mapFor(std::vector<StepSymmetry::Image> images) const {
  StateMap map{std::move(images)};
  map.targets.resize(data.variables.size());
  map.sites.resize(data.variables.size());
  for (auto [own, image] : zip_first(variablesByComponent, map.places)) {
    if (image.slot >= variablesByComponent.size() || own.size() != variablesByComponent[image.slot].size())
      return std::nullopt;
    for (auto [number, target] : zip(own, variablesByComponent[image.slot])) {
      const DeclaredSlots &a = data.variables[number], &b = data.variables[target];
      if (a.type != b.type || !data.slots[a.begin].fixedValue != !data.slots[b.begin].fixedValue)
        return std::nullopt;
      map.targets[number] = target;
    }
  }
  return map;
}

/// Fills in the value table of a slot's image from a renaming. Returns false if the slot has too many values, or lacks
/// one that the renaming mentions.
static bool renameSlot(StepSymmetry::Image &image, const DeclaredData::Slot &slot, const ValueRenaming &values) {
  SmallDomain domain = slot.domain;
  if (domain.size() > SymmetryContext::MaxRenamedValues)
    return false;
  append_range(image.values, seq<uint32_t>(domain.size()));
  for (auto [from, to] : values) {
    if (!domain.contains(DynamicAPInt(from)) || !domain.contains(DynamicAPInt(to)))
      return false;
    image.values[from - domain.low] = to - domain.low;
  }
  image.exemptions = slot.unusedWhen;
  return true;
}

/// Applies one SlotPermutation to a symmetry under construction. `sources` tracks for each slot the original slot whose
/// value has moved there. Returns false if a renaming is impossible.
static bool applyChange(const SiteChange &change, const DeclaredData &data, StepSymmetry &symmetry,
                        std::vector<unsigned> &sources) {
  SmallVector<unsigned, 16> before;
  for (unsigned from : make_first_range(change.movedSlots))
    before.push_back(sources[from]);
  for (auto [to, source] : zip(make_second_range(change.movedSlots), before))
    sources[to] = source;
  for (auto [number, slot] : enumerate(change.renamed)) {
    if (data.slots[slot].isSpare) // The slot is unused in all states that the proof covers.
      continue;
    if (!renameSlot(symmetry.images[slot], data.slots[slot], change.values))
      return false;
    if (!change.exemptions.empty())
      symmetry.images[slot].exemptions.push_back(change.exemptions[number]);
  }
  return true;
}

std::optional<StepSymmetry> SymmetryContext::imagesUnder(const StateMap &map, ArrayRef<uint32_t> guess) const {
  StepSymmetry symmetry;
  symmetry.images = map.places;
  symmetry.images.resize(slots.size());
  std::vector<unsigned> sources;
  append_range(sources, seq(slots.size()));
  for (auto [variable, target, sites] : zip(data.variables, map.targets, map.sites)) {
    bool isChanged = false;
    for (const auto &[unknown, change] : sites) {
      if (guess[unknown] == 0)
        continue;
      isChanged = true;
      if (!applyChange(change, data, symmetry, sources))
        return std::nullopt;
    }
    if (isChanged)
      append_range(symmetry.sets, data.variables[target].sets);
    for (unsigned slot : seq(variable.begin, variable.end)) {
      unsigned there = slot - variable.begin + data.variables[target].begin;
      symmetry.images[sources[slot]].slot = there;
      const DeclaredData::Slot &from = data.slots[slot], &to = data.slots[there];
      if (from.fixedValue != to.fixedValue &&
          !renameSlot(symmetry.images[slot], from,
                      {{*from.fixedValue, *to.fixedValue}, {*to.fixedValue, *from.fixedValue}}))
        return std::nullopt;
    }
  }
  places.exemptDeadVariables(symmetry);
  return places.preservesLocations(symmetry) ? std::optional(std::move(symmetry)) : std::nullopt;
}

std::string SymmetryContext::namesOf(ArrayRef<uint32_t> cycle) const {
  return join(map_range(cycle, [&](uint32_t thread) { return system.components[thread].name; }),
              cycle.size() == 2 ? " and " : ", ");
}

IntEqClasses orbitsUnder(const ProgramSystem &system, ArrayRef<StepSymmetry> symmetries) {
  IntEqClasses orbits(system.components.size());
  for (const StepSymmetry &symmetry : symmetries)
    for (unsigned component : seq(system.components.size()))
      orbits.join(component, symmetry.images[component].slot);
  orbits.compress();
  return orbits;
}

bool hasStatementAt(const Program &program, SMRange wanted) {
  return any_of(program.transitions, [&](const ProgramTransition &t) { return t.range.Start == wanted.Start; });
}

} // namespace tenon
