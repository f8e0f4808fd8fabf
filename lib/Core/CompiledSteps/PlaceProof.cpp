//===- PlaceProof.cpp - Checking that a symmetry preserves locations ------===//

#include "PlaceProof.h"

#include "PackedLayout.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

using SlotImages = ArrayRef<StepSymmetry::SlotImage>;

std::vector<SmallDomain> domainsOfSlots(const ProgramSystem &system) {
  PackedLayout layout(system);
  std::vector<SmallDomain> domains;
  for (const BitField &field : concat<BitField>(layout.locationFields, layout.scalarFields))
    domains.push_back(field.domain);
  return domains;
}

static RestRule restRuleOf(const ProgramSystem &system) {
  std::vector<RestProfile> profiles(system.components.size());
  for (auto [component, profile] : enumerate(profiles))
    profile = restProfileOf(system, component);
  return RestRule(profiles);
}

static bool isSameDomain(SmallDomain a, SmallDomain b) {
  return a.low == b.low && a.high == b.high;
}

static bool permutesValues(const StepSymmetry::SlotImage &image, SmallDomain domain) {
  BitVector hit(image.imageOfValue.size());
  for (uint32_t value : image.imageOfValue)
    if (value < hit.size())
      hit.set(value);
  return image.imageOfValue.empty() || (hit.size() == domain.size() && hit.all());
}

PlaceProof::PlaceProof(const ProgramSystem &source, const StepPlan &given, const StepSlots &numbers)
    : slotDomains(domainsOfSlots(source)), system(source), plan(given), slots(numbers),
      validEndRule(restRuleOf(source)), variableOfSlot(slots.slotOf(0)) {
  for (VariableId id = 0; id < system.variables.size(); ++id)
    variableOfSlot.resize(slots.slotOf(id + 1), id);
}

Location PlaceProof::imageOf(SlotImages images, uint32_t component, Location location) const {
  auto low = static_cast<Location>(slotDomains[component].low);
  return location == ErrorLocation ? location : images[component](location - low) + low;
}

void PlaceProof::exemptDeadVariables(StepSymmetry &symmetry) const {
  for (unsigned slot = slots.slotOf(0); slot < slots.size(); ++slot) {
    StepSymmetry::SlotImage &image = symmetry.images[slot];
    if (image(0) == 0)
      continue;
    VariableId id = variableOf(slot);
    uint32_t component = system.variables[id].component;
    BitVector isDead;
    for (const StepPlan::LocationPlan &at : plan.locationPlans[component])
      isDead.push_back(!at.liveVariables[id]);
    if (isDead.any())
      image.exemptions.push_back({component, std::move(isDead)});
  }
}

std::string PlaceProof::describeMovedData(const StepSymmetry &symmetry) const {
  std::vector<std::string> locations, elements, numbers;
  for (auto [slot, image] : enumerate(symmetry.images)) {
    if (slot < slots.slotOf(0)) {
      if (!image.imageOfValue.empty())
        locations.push_back(programAt(system, slot).name);
      continue;
    }
    VariableId id = variableOf(slot);
    const std::string &name = system.variables[id].name;
    if (image.targetSlot - slots.slotOf(variableOf(image.targetSlot)) != slot - slots.slotOf(id) &&
        !is_contained(elements, name))
      elements.push_back(name);
    if (image.imageOfValue.empty() || slot != slots.slotOf(id))
      continue;
    numbers.push_back(name);
    for (const StepSymmetry::RenamingExemption &exemption : image.exemptions)
      if (exemption.conditionSlot >= slots.slotOf(0))
        numbers.back() += " (depending on " + system.variables[variableOf(exemption.conditionSlot)].name + ")";
  }
  auto line = [](const std::string &what, ArrayRef<std::string> names) {
    return names.empty() ? "" : "  with the " + what + " of " + join(names, ", ") + "\n";
  };
  return line("locations", locations) + line("elements", elements) + line("values", numbers);
}

bool PlaceProof::preservesEndStates(SlotImages images) const {
  for (auto [component, program] : enumerate(system.components)) {
    unsigned target = images[component].targetSlot;
    if (validEndRule.allowedStatuses(component) != validEndRule.allowedStatuses(target))
      return false;
    for (auto [location, one] : enumerate(program.locations)) {
      Location there = images[component](location);
      const ProgramLocation &other = system.components[target].locations[there];
      if (validEndRule.statusOf(component, location, one.end, one.idle) !=
          validEndRule.statusOf(target, there, other.end, other.idle))
        return false;
    }
  }
  return all_of(validEndRule.clauses(), [&](RestRule::StatusClause cover) {
    for (auto &member : cover)
      member.first = images[member.first].targetSlot;
    sort(cover);
    return validEndRule.clauses().contains(cover);
  });
}

/// Returns true if the symmetry maps the live variables at a location to those at the location's image, and preserves
/// their bounds. Dead variables then stay at their least values. If the renaming of a live variable depends on another
/// slot, such as a list's length, that slot must be live too.
bool PlaceProof::preservesLiveVariables(SlotImages images, uint32_t component, Location location) const {
  uint32_t target = images[component].targetSlot;
  Location there = imageOf(images, component, location);
  const BitVector &live = plan.locationPlans[component][location].liveVariables,
                  &liveThere = plan.locationPlans[target][there].liveVariables;
  if (live.count() != liveThere.count())
    return false;
  for (unsigned id : live.set_bits())
    for (unsigned slot = slots.slotOf(id); slot < slots.slotOf(id + 1); ++slot)
      if (!liveThere[variableOfSlot[images[slot].targetSlot]] ||
          any_of(images[slot].exemptions, [&](const StepSymmetry::RenamingExemption &exemption) {
            return exemption.conditionSlot == component ? exemption.exemptingValues[location]
                                                        : !live[variableOfSlot[exemption.conditionSlot]];
          }))
        return false;
  auto isWithin = [&](const StaticStep::Bounds &given, SmallDomain wanted) {
    unsigned slot = slots.slotOf(given.variable);
    int64_t low = slotDomains[slot].low;
    for (int64_t value = given.values.low; value <= given.values.high; ++value)
      if (int64_t image = low + images[slot](value - low); image < wanted.low || image > wanted.high)
        return false;
    return all_of(images[slot].exemptions,
                  [&](const StepSymmetry::RenamingExemption &one) { return one.conditionSlot == component; });
  };
  return all_of(slots.boundsAt(target, there), [&](const StaticStep::Bounds &wanted) {
    return !liveThere[wanted.variable] ||
           any_of(slots.boundsAt(component, location), [&](const StaticStep::Bounds &given) {
             return images[slots.slotOf(given.variable)].targetSlot == slots.slotOf(wanted.variable) &&
                    isWithin(given, wanted.values);
           });
  });
}

bool PlaceProof::preservesLocations(const StepSymmetry &symmetry) const {
  SlotImages images = symmetry.images;
  size_t count = system.components.size(), locations = slots.slotOf(0);
  BitVector hit(images.size());
  for (auto [slot, image] : enumerate(images)) {
    hit.set(image.targetSlot);
    bool isOfItsKind = slot < count       ? image.targetSlot < count
                       : slot < locations ? image.targetSlot == slot && image(0) == 0
                                          : image.targetSlot >= locations &&
                                                system.variables[variableOfSlot[image.targetSlot]].component ==
                                                    images[system.variables[variableOfSlot[slot]].component].targetSlot;
    if (!isOfItsKind || !isSameDomain(slotDomains[slot], slotDomains[image.targetSlot]) ||
        !permutesValues(image, slotDomains[slot]))
      return false;
    // A slot that decides whether another is renamed must not be renamed itself, or the map might not be invertible.
    if (any_of(image.exemptions, [&](const StepSymmetry::RenamingExemption &exemption) {
          return exemption.conditionSlot >= locations && !images[exemption.conditionSlot].imageOfValue.empty();
        }))
      return false;
  }
  if (!hit.all())
    return false;
  for (uint32_t component = 0; component < locations; ++component)
    for (auto [location, at] : enumerate(programAt(system, component).locations))
      if (at.accepting != programAt(system, images[component].targetSlot)
                              .locations[imageOf(images, component, location)]
                              .accepting ||
          (component < count && !preservesLiveVariables(images, component, location)))
        return false;
  return preservesEndStates(images);
}

} // namespace tenon
