//===- CompositionalRestraint.h - What neighbors allow ----------*- C++ -*-===//
//
// Semi-composition (Krimm and Mounier, "Compositional state space generation from Lotos programs", TACAS 1997), with
// interfaces that are made from the neighbors (Lang, "Refined interfaces for compositional verification", FORTE 2006).
// A step that a neighbor never allows in a state of the group happens in no run of the whole. To drop it thus leaves
// the reachable graph of the whole as it is, and with it deadlock, ERROR, rest and all infinite runs.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_COMPOSITIONALRESTRAINT_H
#define TENON_LIB_CORE_SEARCH_COMPOSITIONALRESTRAINT_H

#include "CompositionalGroup.h"

#include "llvm/ADT/SmallVector.h"

namespace tenon::detail {

/// Small abstractions of the neighbors of a group. In each, the labels that the group lacks are silent, and the states
/// of a silent cycle are one place. The neighbors are followed one by one, and not as a product.
class Restraint {
public:
  /// Where the neighbors may be, with a bit for each place. It is closed under silent steps, and is never 0.
  using Places = uint64_t;

  /// Takes those of the neighbors that tell something and still fit, in time linear in their sizes.
  Restraint(const Group &group, const Neighbors &neighbors, const CommonAlphabet &common, WorkMeter &meter);

  bool empty() const { return placeCount == 1; }
  Places initial() const { return start; }
  /// Returns 0 if some neighbor refuses the action in all of these places.
  Places after(Places before, Action action) {
    uint32_t index = action - firstAction;
    if (index >= effectOf.size() || effectOf[index] == 0)
      return before;
    Effect &effect = effects[effectOf[index] - 1];
    if (Places concerned = before & effect.concerned; concerned != effect.lastBefore)
      apply(effect, concerned);
    return effect.lastAfter == 0 ? 0 : (before & ~effect.concerned) | effect.lastAfter;
  }

private:
  struct Effect {
    Places concerned = 0;                                  ///< All places of the neighbors that have the action.
    llvm::SmallVector<Places, 2> allowing;                 ///< For each of them, the places where it can do the action.
    llvm::SmallVector<std::pair<Places, Places>, 4> steps; ///< From one place to many.
    Places lastBefore = ~Places(0), lastAfter = 0;
  };
  void add(const Group &neighbor, const llvm::BitVector &blocked);
  static void apply(Effect &effect, Places before);

  /// The first place belongs to nobody and is always taken, so that a neighbor in ERROR can be nowhere.
  Places start = 1;
  unsigned placeCount = 1;
  Action firstAction = 0;
  std::vector<uint32_t> effectOf; ///< By action from `firstAction` on: 0, or 1 more than its index in `effects`.
  std::vector<Effect> effects;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALRESTRAINT_H
