//===- PackedLayout.cpp - The bit fields of a state -----------------------===//

#include "PackedLayout.h"

#include "tenon/Core/CompiledSteps/FiniteStates.h"
#include "tenon/Core/CompiledSteps/ListRoom.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MathExtras.h"

using namespace llvm;

namespace tenon {

PackedLayout::PackedLayout(const ProgramSystem &system, ReservedCapacity wanted, const BitVector &pinned,
                           ArrayRef<SmallDomain> domains)
    : variables(system.variables), rowLayout(variables),
      scalarFields(rowLayout.offset(static_cast<VariableId>(system.variables.size()))),
      bitSetOfVariable(variables.size()), variableStorage(variables.size()) {
  unsigned used = 0;
  auto fieldFor = [&](SmallDomain domain) {
    unsigned bits = Log2_64_Ceil(domain.size());
    if (bits == 0)
      return BitField{.domain = domain};
    if (used + bits > 64) {
      fieldEndBits.push_back(0);
      used = 0;
    }
    unsigned shift = std::exchange(used, used + bits);
    fieldEndBits.back() |= uint64_t(1) << (used - 1);
    return BitField{static_cast<uint32_t>(words() - 1), shift, maskTrailingOnes<uint64_t>(bits) << shift, domain};
  };
  auto addVariable = [&](VariableId id) {
    const Sort &sort = variables[id].sort;
    PackedFlags &set = bitSetOfVariable[id];
    bool mayShorten = !(id < pinned.size() && pinned[id]);
    BitVector spare = elementsBeyondLength(variables[id], mayShorten ? wanted.listItems : 0);
    set.length = sort.element == SortKind::Bool && spare.none() ? static_cast<int64_t>(sort.length) : 0;
    set.firstBit = static_cast<int64_t>(64 * (words() - 1) + used);
    if (set.length != 0 && mayShorten &&
        tuning::MinSparseSetSavingFactor * wanted.sparseSetMembers * Log2_64_Ceil(sort.length + 1) <= sort.length)
      while (set.sparseEntries.size() < wanted.sparseSetMembers)
        set.sparseEntries.push_back(fieldFor({0, set.length}));
    hasReducedCapacity |= spare.any() || !set.sparseEntries.empty();
    SmallDomain domain = *FiniteStates::domainOf(variables[id]);
    VariableStorage &room =
        variableStorage[id] = {spare.find_last_unset() + 1, std::clamp<int64_t>(0, domain.low, domain.high)};
    for (size_t i = 0; set.sparseEntries.empty() && i < rowLayout.size(id); ++i)
      scalarFields[rowLayout.offset(id) + i] =
          fieldFor(i < spare.size() && spare[i] ? SmallDomain{room.padding, room.padding}
                   : domains.empty()            ? domain
                                                : domains.take_back(scalarFields.size())[rowLayout.offset(id) + i]);
    if (spare.any() && set.sparseEntries.empty())
      room.paddingOnlyElements = spare;
    ArrayRef<BitField> own = ArrayRef(scalarFields).slice(rowLayout.offset(id), room.storedLength);
    room.hasUniformFields = all_of(own, [&](const BitField &cell) {
      return cell.mask != 0 && cell.domain.low == own.front().domain.low && cell.domain.high == own.front().domain.high;
    });
  };
  startedBit = fieldFor({0, 1});
  for (auto [component, program] : enumerate(system.components)) {
    locationFields.push_back(fieldFor({0, std::max<int64_t>(std::ssize(program.locations), 1) - 1}));
    for (auto [id, variable] : enumerate(system.variables))
      if (variable.component == component)
        addVariable(id);
  }
  if (system.monitor) // The monitor's ERROR is stored as -1.
    locationFields.push_back(fieldFor({-1, std::ssize(system.monitor->program.locations) - 1}));
}

PackedLayout::PackedLayout(ArrayRef<ProgramVariable> rowVariables)
    : variables(rowVariables), rowLayout(variables),
      scalarFields(rowLayout.offset(static_cast<VariableId>(variables.size()))), bitSetOfVariable(variables.size()),
      variableStorage(variables.size()), fieldEndBits(scalarFields.size(), uint64_t(1) << 63) {
  for (auto [word, cell] : enumerate(scalarFields))
    cell = {static_cast<uint32_t>(word), 0, UINT64_MAX, {0, INT64_MAX}};
  for (auto [id, room] : enumerate(variableStorage))
    room.storedLength = static_cast<int64_t>(rowLayout.size(id));
}

Place PackedLayout::placeOf(const uint64_t *state) const {
  Place place;
  for (const BitField &field : locationFields)
    place.push_back(static_cast<Location>(field.get(state)));
  return place;
}

} // namespace tenon
