//===- DeclaredData.cpp - Where variables can hold thread identities ------===//

#include "DeclaredData.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Types
//===----------------------------------------------------------------------===//

static bool hasItems(DataType type) {
  return type.isSequence() || type.is(DataType::Kind::Queue);
}

/// An unbounded `int` is assumed to hold thread identities only between this limit and its negative. A range type is
/// considered for identities only if it lies strictly between them.
static constexpr int64_t Largest = 1 << 16;

static std::vector<SmallDomain> sitesOf(DataType type) {
  if (type.isRangeOrEnum() && type.low() > -Largest && type.high() < Largest)
    return {{int64_t(type.low()), int64_t(type.high())}};
  // Use a wide domain for a plain `int`. The caller narrows it if the variable has been given a range.
  if (type.isScalar() && !type.isRangeOrEnum() && sortOf(type) == Sort::integer())
    return {{-Largest, Largest}};
  if (type.isSet() || hasItems(type))
    return sitesOf(type.element());
  std::vector<SmallDomain> sites;
  if (type.isArray()) {
    sites = sitesOf(type.element());
    sites.insert(sites.begin(), {0, type.size() - 1});
  } else if (type.hasFields()) {
    for (uint32_t field : seq<uint32_t>(type.hasVariants(), type.partCount()))
      append_range(sites, sitesOf(type.part(field)));
  }
  return sites;
}

namespace {

/// Finds the sorted sets within a type, and for each scalar the variant tags and list lengths under which it is unused.
/// The slot numbers in the results count the scalars within the type.
struct VariantsOfType {
  explicit VariantsOfType(DataType type) : unusedWhen(type.scalarCount()) { add(type, 0); }

  void add(DataType type, unsigned offset) {
    if (type.isScalar() || type.isSet())
      return;
    for (uint32_t part : seq(type.partCount()))
      add(type.part(part), offset + type.offsetOf(part));
    bool isRow = hasItems(type);
    for (uint32_t slot : seq(isRow ? type.size() : type.slotCount())) {
      // A list or queue is treated as having one variant for each length.
      BitVector lacks(isRow ? type.size() + 1 : type.variantCount());
      if (isRow)
        lacks.set(0, slot + 1);
      for (uint32_t variant : seq(isRow ? 0 : type.variantCount()))
        lacks[variant] = !type.hasSlot(variant, slot);
      unsigned size = (isRow ? type.element() : type.slot(slot)).scalarCount();
      unsigned first = offset + (isRow ? 1 + slot * size : type.offsetOfSlot(slot));
      for (unsigned scalar : seq(first, first + size))
        unusedWhen[scalar].push_back({offset, lacks});
    }
    if (type.isSortedSet() && type.size() > 1 && type.element().scalarCount() != 0) {
      sets.push_back({offset, unsigned(type.element().scalarCount()), {}});
      append_range(sets.back().items, seq<unsigned>(offset + 1, offset + type.scalarCount()));
    }
  }

  std::vector<SmallVector<StepSymmetry::Exemption, 0>> unusedWhen;
  std::vector<StepSymmetry::SortedSet> sets;
};

} // namespace

/// Adds to `change` the moves of the bits of a bit set that result from applying `inner` to each possible member.
static void moveFlags(DataType set, unsigned offset, const SiteChange &inner, SiteChange &change) {
  VariantsOfType variants(set.element());
  for (uint32_t position : seq(set.size())) {
    const std::vector<Rational> member = set.element().valueAt(DynamicAPInt(position));
    std::vector<Rational> changed = member;
    auto applies = [&](const StepSymmetry::Exemption &one) { return one.values[int64_t(member[one.slot].numerator)]; };
    for (unsigned scalar : inner.renamed)
      if (auto image = inner.values.find(int64_t(member[scalar].numerator));
          image != inner.values.end() && none_of(variants.unusedWhen[scalar], applies))
        changed[scalar] = DynamicAPInt(image->second);
    for (auto [from, to] : inner.movedSlots)
      changed[to] = member[from];
    if (auto image = int64_t(*set.element().positionOf(changed)); image != position)
      change.movedSlots.emplace_back(offset + position, offset + image);
  }
}

static void addChange(DataType type, unsigned offset, size_t site, SiteChange &change) {
  if (type.isScalar())
    return change.renamed.push_back(offset);
  if (type.isSet()) {
    SiteChange inner{change.values};
    addChange(type.element(), 0, site, inner);
    return moveFlags(type, offset, inner, change);
  }
  if (hasItems(type))
    return addChange(type.part(1), offset + 1, site + 1, change);
  if (type.isArray() && site == 0) {
    for (auto [from, to] : change.values)
      for (unsigned scalar : seq<unsigned>(type.element().scalarCount()))
        change.movedSlots.emplace_back(offset + type.offsetOf(from) + scalar, offset + type.offsetOf(to) + scalar);
  } else if (type.isArray()) {
    for (uint32_t element : seq(type.size()))
      addChange(type.element(), offset + type.offsetOf(element), site - 1, change);
  } else {
    uint32_t field = type.hasVariants();
    while (site >= sitesOf(type.part(field)).size())
      site -= sitesOf(type.part(field++)).size();
    addChange(type.part(field), offset + type.offsetOf(field), site, change);
  }
}

SiteChange DeclaredSlots::changeAt(size_t site, ValueRenaming values) const {
  SiteChange change{std::move(values)};
  addChange(type, 0, site, change);
  for (auto &pair : change.movedSlots)
    pair = {slots[pair.first], slots[pair.second]};
  for (unsigned &scalar : change.renamed)
    scalar = slots[scalar];
  return change;
}

//===----------------------------------------------------------------------===//
// Variables
//===----------------------------------------------------------------------===//

/// Returns the declared type of the source variable whose columns (one variable for each member) begin `variables`. If
/// a column is missing or differs from its declaration, returns the type of the first column alone.
static DataType typeOfFirst(ArrayRef<ProgramVariable> variables) {
  const ProgramVariable &first = variables.front();
  ArrayRef<Column> columns = first.written ? first.written->type.columns() : ArrayRef<Column>();
  auto isAsDeclared = [&](size_t number) {
    const ProgramVariable &variable = variables[number];
    DataType scalar = columns[number].type.innermost();
    return variable.written && variable.written->type == first.written->type && variable.written->column == number &&
           variable.written->root == first.written->root && variable.component == first.component &&
           variable.sort == sortOf(columns[number].type) &&
           (!scalar.isRangeOrEnum() ||
            (variable.low && variable.low->numerator == scalar.low() && variable.high->numerator == scalar.high()));
  };
  if (!columns.empty() && columns.size() <= variables.size() && all_of(seq(columns.size()), isAsDeclared))
    return first.written->type;
  DataType scalar = first.low ? DataType::range(first.low->numerator, first.high->numerator) : DataType();
  return first.sort.kind == SortKind::Array ? DataType::array(scalar, first.sort.length) : scalar;
}

/// Sets DeclaredData::Slot::fixedValue to the initial values of a declared variable. Returns false, and sets nothing,
/// unless all its ProgramVariables have constant initializers within their domains.
static bool fixInitialValues(const DeclaredSlots &declared, const ProgramSystem &system,
                             MutableArrayRef<DeclaredData::Slot> slots) {
  std::vector<int64_t> values;
  for (const ProgramVariable &column :
       ArrayRef(system.variables).slice(declared.first, declared.type.columns().size())) {
    if (!column.initial || column.initial->hasVariables())
      return false;
    DataValue initial = evaluate(column.initial, [](VariableId) { return DataValue(); });
    for (const Rational &element : initial.elements) {
      if (!slots[declared.begin + values.size()].domain.contains(element))
        return false;
      values.push_back(int64_t(element.numerator));
    }
  }
  for (auto [number, value] : enumerate(values))
    slots[declared.begin + number].fixedValue = value;
  return true;
}

static void addVariants(DeclaredSlots &declared, ArrayRef<StepPlan::AtLocation> locations,
                        MutableArrayRef<DeclaredData::Slot> slots) {
  auto outlives = [&](unsigned slot, unsigned other) {
    return all_of(locations, [&](const StepPlan::AtLocation &at) {
      return at.live[slots[slot].variable] || !at.live[slots[other].variable];
    });
  };
  VariantsOfType variants(declared.type);
  bool isQueue = declared.type.innermost().is(DataType::Kind::Queue);
  for (auto [slot, unusedWhen] : zip(declared.slots, variants.unusedWhen)) {
    for (StepSymmetry::Exemption &exemption : unusedWhen)
      if (outlives(declared.slots[exemption.slot], slot))
        slots[slot].unusedWhen.push_back({declared.slots[exemption.slot], std::move(exemption.values)});
    if (slots[slot].unusedWhen.size() != unusedWhen.size())
      declared.sites.clear();
    if (!isQueue)
      slots[slot].padding = std::clamp<int64_t>(0, slots[slot].domain.low, slots[slot].domain.high);
  }
  for (StepSymmetry::SortedSet &set : variants.sets) {
    set.length = declared.slots[set.length];
    for (unsigned &item : set.items)
      item = declared.slots[item];
    unsigned first = set.items.front();
    if (!isQueue && outlives(set.length, first) &&
        all_of(set.items, [&](unsigned item) { return outlives(item, first) && outlives(first, item); }))
      declared.sets.push_back(std::move(set));
  }
  if (declared.sets.size() != variants.sets.size()) {
    declared.sets.clear();
    declared.sites.clear();
  }
  for (auto [inner, next] : zip(declared.sets, drop_begin(declared.sets, !declared.sets.empty())))
    declared.hasNestedSets |= is_contained(next.items, inner.length);
}

static void shortenLists(const ProgramSystem &system, unsigned longest, MutableArrayRef<DeclaredData::Slot> slots) {
  BitVector isShortened(slots.size());
  for (LengthSlot length : lengthSlotsOf(system))
    if (DeclaredData::Slot &slot = slots[length.slot]; !slot.fixedValue && slot.domain.high > longest) {
      slot.domain.high = longest;
      isShortened.set(length.slot);
    }
  for (DeclaredData::Slot &slot : slots)
    slot.isSpare = slot.padding && any_of(slot.unusedWhen, [&](const StepSymmetry::Exemption &exemption) {
                     return isShortened[exemption.slot] && exemption.values.find_first_unset_in(0, longest + 1) < 0;
                   });
}

DeclaredData::DeclaredData(const ProgramSystem &system, const StepPlan &plan, const StepReductions &reductions) {
  const StepSlots &numbers = *reductions.slots;
  for (SmallDomain domain : domainsOfSlots(system))
    slots.push_back({0, domain});
  BitVector isWritten(slots.size());
  for (const StaticStep &step : reductions.steps)
    isWritten |= step.access.writes;
  for (VariableId id = 0; id < system.variables.size();) {
    DeclaredSlots declared{id, typeOfFirst(ArrayRef(system.variables).drop_front(id)), numbers.slotOf(id)};
    declared.slots.resize(declared.type.scalarCount());
    for (const std::vector<uint32_t> &scalars : scalarsByColumn(declared.type)) {
      for (auto [element, scalar] : enumerate(scalars))
        slots[declared.slots[scalar] = numbers.slotOf(id) + element].variable = id;
      ++id;
    }
    declared.end = numbers.slotOf(id);
    if (isWritten.find_first_in(declared.begin, declared.end) >= 0 || !fixInitialValues(declared, system, slots)) {
      declared.sites = sitesOf(declared.type);
      for (auto [site, values] : enumerate(declared.sites))
        if (values.high == Largest)
          for (unsigned slot : declared.changeAt(site, {}).renamed)
            values = {std::max(values.low, slots[slot].domain.low), std::min(values.high, slots[slot].domain.high)};
      addVariants(declared, plan.components[system.variables[declared.first].component], slots);
    }
    variables.push_back(std::move(declared));
  }
  if (reductions.longestList != 0)
    shortenLists(system, reductions.longestList, slots);
  slotsInUse = slots.size() - count_if(slots, std::mem_fn(&Slot::isSpare));
  for (DeclaredSlots &variable : variables)
    variable.slotsInUse = count_if(variable.slots, [&](unsigned slot) { return !slots[slot].isSpare; });
  for (const DeclaredSlots &variable : variables)
    if (!variable.hasNestedSets)
      append_range(flatSets, variable.sets);
  for (const StepSymmetry::SortedSet &set : flatSets) {
    slots[set.length].isSizeOfFlatSet = true;
    for (unsigned item : set.items)
      slots[item].isInFlatSet = true;
  }
}

} // namespace tenon
