//===- SymmetryProof.cpp - Proving that a map of states is a symmetry -----===//

#include "SymmetryProof.h"

#include "PackedLayout.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon {

using SlotImages = ArrayRef<StepSymmetry::Image>;

std::vector<SmallDomain> domainsOfSlots(const ProgramSystem &system) {
  PackedLayout layout(system);
  std::vector<SmallDomain> domains;
  for (const BitField &field : concat<BitField>(layout.locations, layout.cells))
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

static bool permutesValues(const StepSymmetry::Image &image, SmallDomain domain) {
  BitVector hit(image.values.size());
  for (uint32_t value : image.values)
    if (value < hit.size())
      hit.set(value);
  return image.values.empty() || (hit.size() == domain.size() && hit.all());
}

SymmetryProof::SymmetryProof(const ProgramSystem &source, const StepPlan &given, const StepSlots &numbers,
                             SlotFormulas &owner)
    : domains(domainsOfSlots(source)), system(source), plan(given), slots(numbers), formulas(owner),
      rest(restRuleOf(source)), owners(slots.slotOf(0)) {
  for (VariableId id = 0; id < system.variables.size(); ++id)
    owners.resize(slots.slotOf(id + 1), id);
}

Location SymmetryProof::imageOf(SlotImages images, uint32_t component, Location location) const {
  auto low = static_cast<Location>(domains[component].low);
  return location == ErrorLocation ? location : images[component](location - low) + low;
}

//===----------------------------------------------------------------------===//
// Places
//===----------------------------------------------------------------------===//

void SymmetryProof::exemptDead(StepSymmetry &symmetry) const {
  for (unsigned slot = slots.slotOf(0); slot < slots.size(); ++slot) {
    StepSymmetry::Image &image = symmetry.images[slot];
    if (image(0) == 0)
      continue;
    VariableId id = variableOf(slot);
    uint32_t component = system.variables[id].component;
    BitVector isDead;
    for (const StepPlan::AtLocation &at : plan.components[component])
      isDead.push_back(!at.live[id]);
    if (isDead.any())
      image.exemptions.push_back({component, std::move(isDead)});
  }
}

std::string SymmetryProof::describeData(const StepSymmetry &symmetry) const {
  std::vector<std::string> locations, elements, numbers;
  for (auto [slot, image] : enumerate(symmetry.images)) {
    if (slot < slots.slotOf(0)) {
      if (!image.values.empty())
        locations.push_back(programAt(system, slot).name);
      continue;
    }
    VariableId id = variableOf(slot);
    const std::string &name = system.variables[id].name;
    if (image.slot - slots.slotOf(variableOf(image.slot)) != slot - slots.slotOf(id) && !is_contained(elements, name))
      elements.push_back(name);
    if (image.values.empty() || slot != slots.slotOf(id))
      continue;
    numbers.push_back(name);
    for (const StepSymmetry::Exemption &exemption : image.exemptions)
      if (exemption.slot >= slots.slotOf(0))
        numbers.back() += " (depending on " + system.variables[variableOf(exemption.slot)].name + ")";
  }
  auto line = [](const std::string &what, ArrayRef<std::string> names) {
    return names.empty() ? "" : "  with the " + what + " of " + join(names, ", ") + "\n";
  };
  return line("locations", locations) + line("elements", elements) + line("values", numbers);
}

bool SymmetryProof::keepsRest(SlotImages images) const {
  for (auto [component, program] : enumerate(system.components)) {
    unsigned target = images[component].slot;
    if (rest.allowed(component) != rest.allowed(target))
      return false;
    for (auto [location, one] : enumerate(program.locations)) {
      Location there = images[component](location);
      const ProgramLocation &other = system.components[target].locations[there];
      if (rest.standing(component, location, one.end, one.idle) != rest.standing(target, there, other.end, other.idle))
        return false;
    }
  }
  return all_of(rest.covers(), [&](RestRule::Cover cover) {
    for (auto &member : cover)
      member.first = images[member.first].slot;
    sort(cover);
    return rest.covers().contains(cover);
  });
}

/// Dead variables must stay at their least values, and what exempts a live one must be kept too.
bool SymmetryProof::keepsVariables(SlotImages images, uint32_t component, Location location) const {
  uint32_t target = images[component].slot;
  Location there = imageOf(images, component, location);
  const BitVector &live = plan.components[component][location].live, &liveThere = plan.components[target][there].live;
  if (live.count() != liveThere.count())
    return false;
  for (unsigned id : live.set_bits())
    for (unsigned slot = slots.slotOf(id); slot < slots.slotOf(id + 1); ++slot)
      if (!liveThere[owners[images[slot].slot]] ||
          any_of(images[slot].exemptions, [&](const StepSymmetry::Exemption &exemption) {
            return exemption.slot == component ? exemption.values[location] : !live[owners[exemption.slot]];
          }))
        return false;
  auto isWithin = [&](const StaticStep::Bounds &given, SmallDomain wanted) {
    unsigned slot = slots.slotOf(given.variable);
    int64_t low = domains[slot].low;
    for (int64_t value = given.values.low; value <= given.values.high; ++value)
      if (int64_t image = low + images[slot](value - low); image < wanted.low || image > wanted.high)
        return false;
    return all_of(images[slot].exemptions, [&](const StepSymmetry::Exemption &one) { return one.slot == component; });
  };
  return all_of(slots.boundsAt(target, there), [&](const StaticStep::Bounds &wanted) {
    return !liveThere[wanted.variable] ||
           any_of(slots.boundsAt(component, location), [&](const StaticStep::Bounds &given) {
             return images[slots.slotOf(given.variable)].slot == slots.slotOf(wanted.variable) &&
                    isWithin(given, wanted.values);
           });
  });
}

bool SymmetryProof::keepsPlaces(const StepSymmetry &symmetry) const {
  SlotImages images = symmetry.images;
  size_t count = system.components.size(), locations = slots.slotOf(0);
  BitVector hit(images.size());
  for (auto [slot, image] : enumerate(images)) {
    hit.set(image.slot);
    bool isOfItsKind = slot < count ? image.slot < count
                       : slot < locations
                           ? image.slot == slot && image(0) == 0
                           : image.slot >= locations && system.variables[owners[image.slot]].component ==
                                                            images[system.variables[owners[slot]].component].slot;
    if (!isOfItsKind || !isSameDomain(domains[slot], domains[image.slot]) || !permutesValues(image, domains[slot]))
      return false;
  }
  if (!hit.all())
    return false;
  for (uint32_t component = 0; component < locations; ++component)
    for (auto [location, at] : enumerate(programAt(system, component).locations))
      if (at.accepting !=
              programAt(system, images[component].slot).locations[imageOf(images, component, location)].accepting ||
          (component < count && !keepsVariables(images, component, location)))
        return false;
  return keepsRest(images);
}

//===----------------------------------------------------------------------===//
// Steps
//===----------------------------------------------------------------------===//

bool SymmetryProof::movesAlike(SlotImages images, const StaticStep &step, const StaticStep &image) const {
  return step.parts.size() == image.parts.size() && all_of(step.parts, [&](const StaticStep::Part &part) {
           return any_of(image.parts, [&](const StaticStep::Part &other) {
             return other.component == images[part.component].slot && image.roleOf(other) == step.roleOf(part) &&
                    other.from == imageOf(images, part.component, part.from) &&
                    other.to == imageOf(images, part.component, part.to);
           });
         });
}

/// A step changes only the variables of its parts.
bool SymmetryProof::isLiveAfter(const StaticStep &step, unsigned slot) const {
  VariableId id = owners[slot];
  return any_of(step.parts, [&](const StaticStep::Part &part) {
    return part.component == system.variables[id].component && plan.components[part.component][part.to].live[id];
  });
}

SmallDomain SymmetryProof::domainOf(const StaticStep &step, unsigned slot) const {
  if (slot < slots.size())
    return domains[slot];
  SmallDomain found;
  chooseValues(step.step.inputs[slot - slots.size()], [&](SmallDomain domain) { return (found = domain).low; });
  return found;
}

TermFormulas SymmetryProof::formulasOf(const StaticStep &step) {
  return {formulas, slots, [this, &step](unsigned slot) {
            SmallDomain domain = domainOf(step, slot), bounds = domain;
            for (const StaticStep::Bounds &known : step.bounds)
              if (slots.slotOf(known.variable) == slot)
                bounds = known.values;
            return formulas.slot(slot, domain, bounds);
          }};
}

SymmetryProof::Formula SymmetryProof::after(const StaticStep &step, TermFormulas &terms, unsigned slot) {
  for (auto [variable, value] : step.step.updates)
    if (variable == owners[slot])
      return terms.of(value, slot - slots.slotOf(variable));
  return terms.valueOf(slot);
}

/// The exemptions by locations are left out, because they concern dead variables only.
SymmetryProof::Formula SymmetryProof::renamed(const StepSymmetry::Image &image, SmallDomain domain, Formula value,
                                              function_ref<Formula(unsigned)> valueOf) {
  if (image.values.empty())
    return value;
  SlotFormulas::Renaming renaming;
  for (uint32_t from = 0; from < image.values.size(); ++from)
    if (image.values[from] != from)
      renaming[domain.low + from] = domain.low + image.values[from];
  Formula result = formulas.rename(value, renaming);
  for (const StepSymmetry::Exemption &exemption : image.exemptions) {
    if (exemption.slot < slots.slotOf(0))
      continue;
    SmallVector<Formula, 16> entries;
    for (unsigned i = 0; i < exemption.values.size(); ++i)
      entries.push_back(exemption.values[i] ? value : result);
    result = formulas.pick(valueOf(exemption.slot), domains[exemption.slot].low, entries);
  }
  return result;
}

bool SymmetryProof::corresponds(SlotImages images, SlotImages inputs, const StaticStep &step, const StaticStep &image) {
  if (!movesAlike(images, step, image) || step.step.inputs != image.step.inputs ||
      countValues(step.step.inputs) == UINT64_MAX)
    return false;
  for (auto [number, input] : enumerate(inputs))
    if (!permutesValues(input, domainOf(step, slots.size() + number)))
      return false;
  TermFormulas own = formulasOf(step);
  auto sourceOf = [&](unsigned slot) {
    unsigned source = slot;
    while (images[source].slot != slot)
      source = images[source].slot;
    return source;
  };
  TermFormulas other(formulas, slots, [&](unsigned slot) {
    unsigned source = slot < slots.size() ? sourceOf(slot) : slot;
    return renamed(slot < slots.size() ? images[source] : inputs[slot - slots.size()], domainOf(step, source),
                   own.valueOf(source), own.valueOf);
  });
  Formula guard = own.of(step.step.guard);
  if (!formulas.agree(1, guard, other.of(image.step.guard)))
    return false;
  if (step.fails)
    return true;
  auto afterStep = [&](unsigned slot) { return after(step, own, slot); };
  auto isChanged = [&](const StepSymmetry::Exemption &exemption) { return step.access.writes[exemption.slot]; };
  for (unsigned slot = slots.slotOf(0); slot < slots.size(); ++slot) {
    const StepSymmetry::Image &to = images[slot];
    if ((!step.access.writes[slot] && !image.access.writes[to.slot] && none_of(to.exemptions, isChanged)) ||
        !isLiveAfter(step, slot))
      continue;
    Formula expected = renamed(to, domains[slot], afterStep(slot), afterStep);
    if (!formulas.agree(guard, expected, after(image, other, to.slot)))
      return false;
  }
  return true;
}

} // namespace tenon
