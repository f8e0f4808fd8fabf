//===- Representatives.cpp - Representatives of symmetric states ----------===//

#include "Representatives.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

Representatives::Representatives(const ProgramSystem &system, const PackedLayout &layout,
                                 ArrayRef<StepSymmetry> symmetries)
    : unrenamedBits(layout.words(), ~uint64_t(0)) {
  for (auto [program, field] : zip(system.components, layout.locationFields))
    if (program.isSpawned)
      unstartedThreads.push_back({field.word, field.mask, uint64_t(program.initial) << field.shift});
  for (const StepSymmetry &symmetry : symmetries) {
    CompiledSymmetry &move = compiledSymmetries.emplace_back(
        CompiledSymmetry{std::vector(layout.words(), ~uint64_t(0)), {}, {}, symmetry.cycleLength});
    for (auto [slot, image] : enumerate(symmetry.images)) {
      const BitField &from = layout.fieldOf(slot), &to = layout.fieldOf(image.targetSlot);
      if (from.mask == 0 || (slot == image.targetSlot && image.imageOfValue.empty()))
        continue;
      move.unmovedBits[from.word] &= ~from.mask;
      if (!image.imageOfValue.empty()) {
        unrenamedBits[to.word] &= ~to.mask;
        RenamedField &renamed = move.renamedFields.emplace_back(RenamedField{from, to, image.imageOfValue.data(), {}});
        for (const StepSymmetry::RenamingExemption &exemption : image.exemptions)
          renamed.exemptions.emplace_back(layout.fieldOf(exemption.conditionSlot), &exemption.exemptingValues);
        continue;
      }
      FieldMove wanted{from.word, to.word, static_cast<int>((to.shift - from.shift) % 64), 0};
      auto same = find_if(move.fieldMoves, [&](const FieldMove &one) {
        return one.sourceWord == wanted.sourceWord && one.targetWord == wanted.targetWord &&
               one.rotation == wanted.rotation;
      });
      (same != move.fieldMoves.end() ? *same : move.fieldMoves.emplace_back(wanted)).mask |= from.mask;
    }
    for (const StepSymmetry::SortedSet &set : symmetry.setsToSort) {
      move.setsToSort.push_back({layout.fieldOf(set.lengthSlot), set.slotsPerMember});
      for (unsigned slot : set.memberSlots) {
        const BitField &field = move.setsToSort.back().items.emplace_back(layout.fieldOf(slot));
        unrenamedBits[field.word] &= ~field.mask;
        canonicalizationWork +=
            field.mask != 0; // An element beyond the reserved length has no bits, and is never sorted.
      }
    }
    canonicalizationWork +=
        (move.cycleLength - 1) * (2 * layout.words() + move.fieldMoves.size() + move.renamedFields.size());
  }
}

void Representatives::SortedSet::sort(uint64_t *state) const {
  auto isLess = [&](const BitField &a, const BitField &b) { return a.get(state) < b.get(state); };
  for (int64_t last = 1, count = length.get(state); last < count; ++last)
    for (const BitField *item = &items[last * fieldsPerMember]; item != items.data(); item -= fieldsPerMember) {
      const BitField *earlier = item - fieldsPerMember;
      if (!std::lexicographical_compare(item, item + fieldsPerMember, earlier, item, isLess))
        break;
      for (size_t i = 0; i < fieldsPerMember; ++i) {
        int64_t value = item[i].get(state);
        item[i].set(state, earlier[i].get(state));
        earlier[i].set(state, value);
      }
    }
}

} // namespace tenon
