//===- CompositionalRestraint.h - Restricting a product by its neighbors --===//
//
// Semi-composition (Krimm and Mounier, "Compositional state space generation from Lotos programs", TACAS 1997), with
// interfaces that are derived from the neighbors (Lang, "Refined interfaces for compositional verification", FORTE
// 2006). A step that a neighbor never allows in a state of the group occurs in no run of the whole system. So dropping
// it preserves the reachable graph of the whole, and with it deadlock, ERROR, valid end states and all infinite runs.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_SEARCH_COMPOSITIONALRESTRAINT_H
#define TENON_LIB_CORE_SEARCH_COMPOSITIONALRESTRAINT_H

#include "CompositionalGroup.h"

#include "llvm/ADT/SmallVector.h"

namespace tenon::detail {

/// Tells which steps of a group its neighboring groups can allow, from a small abstraction of each neighbor. There, the labels that the group lacks are silent, and each silent cycle is collapsed into one abstract state. The neighbors are tracked separately, and not as a product.
class NeighborConstraint {
public:
  /// The abstract states that the neighbors may be in, with one bit for each. The set is closed under silent steps, and is never 0.
  using Places = uint64_t;

  /// Builds the abstractions, in time linear in the neighbors' sizes. A neighbor is skipped if it has only one abstract state, or if the total would exceed 64.
  NeighborConstraint(const Group &group, const Neighbors &neighbors, const CommonAlphabet &common, WorkMeter &meter);

  bool empty() const { return placeCount == 1; }
  Places initial() const { return start; }
  /// Returns the neighbors' abstract states after an action, or 0 if some neighbor refuses it in all of its states in `before`.
  Places after(Places before, Action action) {
    uint32_t index = action - firstAction;
    if (index >= effectOf.size() || effectOf[index] == 0)
      return before;
    Effect &effect = effects[effectOf[index] - 1];
    if (Places affectedPlaces = before & effect.affectedPlaces; affectedPlaces != effect.lastBefore)
      apply(effect, affectedPlaces);
    return effect.lastAfter == 0 ? 0 : (before & ~effect.affectedPlaces) | effect.lastAfter;
  }

private:
  struct Effect {
    Places affectedPlaces = 0; ///< All abstract states of the neighbors that have the action in their alphabet.
    llvm::SmallVector<Places, 2> enablingPlaces; ///< For each neighbor with the action, the abstract states that enable it.
    llvm::SmallVector<std::pair<Places, Places>, 4> steps; ///< Pairs of an abstract state and the set of its successors by the action.
    Places lastBefore = ~Places(0), lastAfter = 0;
  };
  void add(const Group &neighbor, const llvm::BitVector &blocked);
  static void apply(Effect &effect, Places before);

  /// The initial abstract states. Bit 0 belongs to no neighbor and is always set, so that the set is not 0 even if all neighbors are in ERROR, which has no bit.
  Places start = 1;
  unsigned placeCount = 1;
  Action firstAction = 0;
  /// For each action from `firstAction` on, its index in `effects` plus 1, or 0 if it has no effect.
  std::vector<uint32_t> effectOf;
  std::vector<Effect> effects;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALRESTRAINT_H
