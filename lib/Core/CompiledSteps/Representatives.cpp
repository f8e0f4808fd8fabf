//===- Representatives.cpp - Representatives of symmetric states ----------===//

#include "Representatives.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon {

Representatives::Representatives(const ProgramSystem &system, const PackedLayout &layout,
                                 ArrayRef<StepSymmetry> symmetries)
    : unrenamedBits(layout.words(), ~uint64_t(0)) {
  for (auto [program, field] : zip(system.components, layout.locations))
    if (program.isSpawned)
      unstartedThreads.push_back({field.word, field.mask, uint64_t(program.initial) << field.shift});
  for (const StepSymmetry &symmetry : symmetries) {
    Move &move = moves.emplace_back(Move{std::vector(layout.words(), ~uint64_t(0)), {}, {}, symmetry.order});
    for (auto [slot, image] : enumerate(symmetry.images)) {
      const BitField &from = layout.fieldOf(slot), &to = layout.fieldOf(image.slot);
      if (from.mask == 0 || (slot == image.slot && image.values.empty()))
        continue;
      move.unmovedBits[from.word] &= ~from.mask;
      if (!image.values.empty()) {
        unrenamedBits[to.word] &= ~to.mask;
        RenamedField &renamed = move.renamed.emplace_back(RenamedField{from, to, image.values.data(), {}});
        for (const StepSymmetry::Exemption &exemption : image.exemptions)
          renamed.exemptions.emplace_back(layout.fieldOf(exemption.slot), &exemption.values);
        continue;
      }
      Shift wanted{from.word, to.word, static_cast<int>((to.shift - from.shift) % 64), 0};
      auto same = find_if(move.shifts, [&](const Shift &one) {
        return one.from == wanted.from && one.to == wanted.to && one.rotation == wanted.rotation;
      });
      (same != move.shifts.end() ? *same : move.shifts.emplace_back(wanted)).mask |= from.mask;
    }
    for (const StepSymmetry::SortedSet &set : symmetry.sets) {
      move.sets.push_back({layout.fieldOf(set.length), set.width});
      for (unsigned slot : set.items) {
        const BitField &field = move.sets.back().items.emplace_back(layout.fieldOf(slot));
        unrenamedBits[field.word] &= ~field.mask;
        chooseCost += field.mask != 0; // An element beyond the reserved length has no bits, and is never sorted.
      }
    }
    chooseCost += (move.order - 1) * (2 * layout.words() + move.shifts.size() + move.renamed.size());
  }
}

void Representatives::SortedSet::sort(uint64_t *state) const {
  auto isLess = [&](const BitField &a, const BitField &b) { return a.get(state) < b.get(state); };
  for (int64_t last = 1, count = length.get(state); last < count; ++last)
    for (const BitField *item = &items[last * width]; item != items.data(); item -= width) {
      const BitField *earlier = item - width;
      if (!std::lexicographical_compare(item, item + width, earlier, item, isLess))
        break;
      for (size_t i = 0; i < width; ++i) {
        int64_t value = item[i].get(state);
        item[i].set(state, earlier[i].get(state));
        earlier[i].set(state, value);
      }
    }
}

} // namespace tenon
