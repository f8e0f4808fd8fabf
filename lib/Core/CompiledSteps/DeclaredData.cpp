//===- DeclaredData.cpp - Where variables can hold thread identities ------===//

#include "DeclaredData.h"

#include "llvm/ADT/Sequence.h"

using namespace llvm;

namespace tenon {

//===----------------------------------------------------------------------===//
// Types
//===----------------------------------------------------------------------===//

static bool isSequenceOrQueue(DataType type) {
  return type.isSequence() || type.is(DataType::Kind::Queue);
}

/// An unbounded `int` is assumed to hold thread identities only between this limit and its negative. A range type is
/// considered for identities only if it lies strictly between them.
static constexpr int64_t UnboundedIntSiteLimit = 1 << 16;

static std::vector<SmallDomain> identitySitesOf(DataType type) {
  if (type.isRangeOrEnum() && type.low() > -UnboundedIntSiteLimit && type.high() < UnboundedIntSiteLimit)
    return {{int64_t(type.low()), int64_t(type.high())}};
  // Use a wide domain for a plain `int`. The caller narrows it if the variable has been given a range.
  if (type.isScalar() && !type.isRangeOrEnum() && sortOf(type) == Sort::integer())
    return {{-UnboundedIntSiteLimit, UnboundedIntSiteLimit}};
  if (type.isSet() || isSequenceOrQueue(type))
    return identitySitesOf(type.element());
  std::vector<SmallDomain> sites;
  if (type.isArray()) {
    sites = identitySitesOf(type.element());
    sites.insert(sites.begin(), {0, type.size() - 1});
  } else if (type.hasFields()) {
    for (uint32_t field : seq<uint32_t>(type.hasVariants(), type.partCount()))
      append_range(sites, identitySitesOf(type.part(field)));
  }
  return sites;
}

namespace {

/// Finds the sorted sets within a type, and for each scalar the variant tags and list lengths under which it is unused.
/// The slot numbers in the results count the scalars within the type.
struct TypeSlotUsage {
  explicit TypeSlotUsage(DataType type) : unusedWhen(type.scalarCount()) { analyzeType(type, 0); }

  void analyzeType(DataType type, unsigned offset) {
    if (type.isScalar() || type.isSet())
      return;
    for (uint32_t part : seq(type.partCount()))
      analyzeType(type.part(part), offset + type.offsetOf(part));
    bool isRow = isSequenceOrQueue(type);
    for (uint32_t slot : seq(isRow ? type.size() : type.slotCount())) {
      // A list or queue is treated as having one variant for each length.
      BitVector lacks(isRow ? type.size() + 1 : type.variantCount());
      if (isRow)
        lacks.set(0, slot + 1);
      for (uint32_t variant : seq(isRow ? 0 : type.variantCount()))
        lacks[variant] = !type.variantUsesSlot(variant, slot);
      unsigned size = (isRow ? type.element() : type.slot(slot)).scalarCount();
      unsigned first = offset + (isRow ? 1 + slot * size : type.offsetOfSlot(slot));
      for (unsigned scalar : seq(first, first + size))
        unusedWhen[scalar].push_back({offset, lacks});
    }
    if (type.isSortedSet() && type.size() > 1 && type.element().scalarCount() != 0) {
      sortedSets.push_back({offset, unsigned(type.element().scalarCount()), {}});
      append_range(sortedSets.back().memberSlots, seq<unsigned>(offset + 1, offset + type.scalarCount()));
    }
  }

  std::vector<SmallVector<StepSymmetry::RenamingExemption, 0>> unusedWhen;
  std::vector<StepSymmetry::SortedSet> sortedSets;
};

} // namespace

/// Adds to `change` the moves of the bits of a bit set that result from applying `inner` to each possible member.
static void permuteBitSet(DataType set, unsigned offset, const SlotPermutation &inner, SlotPermutation &change) {
  TypeSlotUsage variants(set.element());
  for (uint32_t position : seq(set.size())) {
    const std::vector<Rational> member = set.element().valueAt(DynamicAPInt(position));
    std::vector<Rational> changed = member;
    auto applies = [&](const StepSymmetry::RenamingExemption &one) {
      return one.exemptingValues[int64_t(member[one.conditionSlot].numerator)];
    };
    for (unsigned scalar : inner.renamedSlots)
      if (auto image = inner.valueRenaming.find(int64_t(member[scalar].numerator));
          image != inner.valueRenaming.end() && none_of(variants.unusedWhen[scalar], applies))
        changed[scalar] = DynamicAPInt(image->second);
    for (auto [from, to] : inner.movedSlots)
      changed[to] = member[from];
    if (auto image = int64_t(*set.element().positionOf(changed)); image != position)
      change.movedSlots.emplace_back(offset + position, offset + image);
  }
}

static void addSitePermutation(DataType type, unsigned offset, size_t site, SlotPermutation &change) {
  if (type.isScalar())
    return change.renamedSlots.push_back(offset);
  if (type.isSet()) {
    SlotPermutation inner{change.valueRenaming};
    addSitePermutation(type.element(), 0, site, inner);
    return permuteBitSet(type, offset, inner, change);
  }
  if (isSequenceOrQueue(type))
    return addSitePermutation(type.part(1), offset + 1, site + 1, change);
  if (type.isArray() && site == 0) {
    for (auto [from, to] : change.valueRenaming)
      for (unsigned scalar : seq<unsigned>(type.element().scalarCount()))
        change.movedSlots.emplace_back(offset + type.offsetOf(from) + scalar, offset + type.offsetOf(to) + scalar);
  } else if (type.isArray()) {
    for (uint32_t element : seq(type.size()))
      addSitePermutation(type.element(), offset + type.offsetOf(element), site - 1, change);
  } else {
    uint32_t field = type.hasVariants();
    while (site >= identitySitesOf(type.part(field)).size())
      site -= identitySitesOf(type.part(field++)).size();
    addSitePermutation(type.part(field), offset + type.offsetOf(field), site, change);
  }
}

SlotPermutation DeclaredSlots::permutationAtSite(size_t site, ValueRenaming values) const {
  SlotPermutation change{std::move(values)};
  addSitePermutation(type, 0, site, change);
  for (auto &pair : change.movedSlots)
    pair = {slotOfScalar[pair.first], slotOfScalar[pair.second]};
  for (unsigned &scalar : change.renamedSlots)
    scalar = slotOfScalar[scalar];
  return change;
}

//===----------------------------------------------------------------------===//
// Variables
//===----------------------------------------------------------------------===//

/// Returns the declared type of the source variable whose columns (one variable for each member) begin `variables`. If
/// a column is missing or differs from its declaration, returns the type of the first column alone.
static DataType declaredTypeOfFirstVariable(ArrayRef<ProgramVariable> variables) {
  const ProgramVariable &first = variables.front();
  ArrayRef<Column> columns = first.sourcePath ? first.sourcePath->variableType.columns() : ArrayRef<Column>();
  auto isAsDeclared = [&](size_t number) {
    const ProgramVariable &variable = variables[number];
    DataType scalar = columns[number].type.innermostElement();
    return variable.sourcePath && variable.sourcePath->variableType == first.sourcePath->variableType &&
           variable.sourcePath->columnIndex == number &&
           variable.sourcePath->variableName == first.sourcePath->variableName &&
           variable.component == first.component && variable.sort == sortOf(columns[number].type) &&
           (!scalar.isRangeOrEnum() ||
            (variable.low && variable.low->numerator == scalar.low() && variable.high->numerator == scalar.high()));
  };
  if (!columns.empty() && columns.size() <= variables.size() && all_of(seq(columns.size()), isAsDeclared))
    return first.sourcePath->variableType;
  DataType scalar = first.low ? DataType::range(first.low->numerator, first.high->numerator) : DataType();
  return first.sort.kind == SortKind::Array ? DataType::array(scalar, first.sort.length) : scalar;
}

/// Sets DeclaredData::Slot::fixedValue to the initial values of a declared variable. Returns false, and sets nothing,
/// unless all its ProgramVariables have constant initializers within their domains.
static bool trySetFixedValues(const DeclaredSlots &declared, const ProgramSystem &system,
                              MutableArrayRef<DeclaredData::Slot> slots) {
  std::vector<int64_t> values;
  for (const ProgramVariable &column :
       ArrayRef(system.variables).slice(declared.firstVariable, declared.type.columns().size())) {
    if (!column.initial || column.initial->hasVariables())
      return false;
    DataValue initial = evaluate(column.initial, [](VariableId) { return DataValue(); });
    for (const Rational &element : initial.elements) {
      if (!slots[declared.beginSlot + values.size()].domain.contains(element))
        return false;
      values.push_back(int64_t(element.numerator));
    }
  }
  for (auto [number, value] : enumerate(values))
    slots[declared.beginSlot + number].fixedValue = value;
  return true;
}

static void recordUnusedSlotsAndSets(DeclaredSlots &declared, ArrayRef<StepPlan::LocationPlan> locations,
                                     MutableArrayRef<DeclaredData::Slot> slots) {
  auto outlives = [&](unsigned slot, unsigned other) {
    return all_of(locations, [&](const StepPlan::LocationPlan &at) {
      return at.liveVariables[slots[slot].variable] || !at.liveVariables[slots[other].variable];
    });
  };
  TypeSlotUsage variants(declared.type);
  bool isQueue = declared.type.innermostElement().is(DataType::Kind::Queue);
  for (auto [slot, unusedWhen] : zip(declared.slotOfScalar, variants.unusedWhen)) {
    for (StepSymmetry::RenamingExemption &exemption : unusedWhen)
      if (outlives(declared.slotOfScalar[exemption.conditionSlot], slot))
        slots[slot].unusedWhen.push_back(
            {declared.slotOfScalar[exemption.conditionSlot], std::move(exemption.exemptingValues)});
    if (slots[slot].unusedWhen.size() != unusedWhen.size())
      declared.identitySiteDomains.clear();
    if (!isQueue)
      slots[slot].padding = std::clamp<int64_t>(0, slots[slot].domain.low, slots[slot].domain.high);
  }
  for (StepSymmetry::SortedSet &set : variants.sortedSets) {
    set.lengthSlot = declared.slotOfScalar[set.lengthSlot];
    for (unsigned &item : set.memberSlots)
      item = declared.slotOfScalar[item];
    unsigned first = set.memberSlots.front();
    if (!isQueue && outlives(set.lengthSlot, first) &&
        all_of(set.memberSlots, [&](unsigned item) { return outlives(item, first) && outlives(first, item); }))
      declared.sortedSets.push_back(std::move(set));
  }
  if (declared.sortedSets.size() != variants.sortedSets.size()) {
    declared.sortedSets.clear();
    declared.identitySiteDomains.clear();
  }
  for (auto [inner, next] : zip(declared.sortedSets, drop_begin(declared.sortedSets, !declared.sortedSets.empty())))
    declared.hasNestedSets |= is_contained(next.memberSlots, inner.lengthSlot);
}

static void capListLengths(const ProgramSystem &system, unsigned longest, MutableArrayRef<DeclaredData::Slot> slots) {
  BitVector isShortened(slots.size());
  for (LengthSlot length : lengthSlotsOf(system))
    if (DeclaredData::Slot &slot = slots[length.slot]; !slot.fixedValue && slot.domain.high > longest) {
      slot.domain.high = longest;
      isShortened.set(length.slot);
    }
  for (DeclaredData::Slot &slot : slots)
    slot.isAlwaysUnused =
        slot.padding && any_of(slot.unusedWhen, [&](const StepSymmetry::RenamingExemption &exemption) {
          return isShortened[exemption.conditionSlot] &&
                 exemption.exemptingValues.find_first_unset_in(0, longest + 1) < 0;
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
    DeclaredSlots declared{id, declaredTypeOfFirstVariable(ArrayRef(system.variables).drop_front(id)),
                           numbers.slotOf(id)};
    declared.slotOfScalar.resize(declared.type.scalarCount());
    for (const std::vector<uint32_t> &scalars : scalarsByColumn(declared.type)) {
      for (auto [element, scalar] : enumerate(scalars))
        slots[declared.slotOfScalar[scalar] = numbers.slotOf(id) + element].variable = id;
      ++id;
    }
    declared.endSlot = numbers.slotOf(id);
    if (isWritten.find_first_in(declared.beginSlot, declared.endSlot) >= 0 ||
        !trySetFixedValues(declared, system, slots)) {
      declared.identitySiteDomains = identitySitesOf(declared.type);
      for (auto [site, values] : enumerate(declared.identitySiteDomains))
        if (values.high == UnboundedIntSiteLimit)
          for (unsigned slot : declared.permutationAtSite(site, {}).renamedSlots)
            values = {std::max(values.low, slots[slot].domain.low), std::min(values.high, slots[slot].domain.high)};
      recordUnusedSlotsAndSets(declared, plan.locationPlans[system.variables[declared.firstVariable].component], slots);
    }
    variables.push_back(std::move(declared));
  }
  if (reductions.maxListLengthInProofs != 0)
    capListLengths(system, reductions.maxListLengthInProofs, slots);
  usableSlotCount = slots.size() - count_if(slots, std::mem_fn(&Slot::isAlwaysUnused));
  for (DeclaredSlots &variable : variables)
    variable.usableSlotCount =
        count_if(variable.slotOfScalar, [&](unsigned slot) { return !slots[slot].isAlwaysUnused; });
  for (const DeclaredSlots &variable : variables)
    if (!variable.hasNestedSets)
      append_range(unnestedSortedSets, variable.sortedSets);
  for (const StepSymmetry::SortedSet &set : unnestedSortedSets) {
    slots[set.lengthSlot].isSizeOfUnnestedSet = true;
    for (unsigned item : set.memberSlots)
      slots[item].isInUnnestedSet = true;
  }
}

} // namespace tenon
