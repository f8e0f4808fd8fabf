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

/// Small abstractions of the neighbors of a group. In each, the labels that the group lacks are silent, and each silent
/// cycle is collapsed into one abstract state, a *place*. The neighbors are tracked separately, and not as a product.
class NeighborConstraint {
public:
  /// Where the neighbors may be, with a bit for each place. It is closed under silent steps, and is never 0.
  using Places = uint64_t;

  /// Abstracts the neighbors that restrict something and still fit into the 64 places, in time linear in their sizes.
  NeighborConstraint(const Group &group, const Neighbors &neighbors, const CommonAlphabet &common, WorkMeter &meter);

  bool empty() const { return placeCount == 1; }
  Places initial() const { return start; }
  /// Returns the places after an action, or 0 if some neighbor refuses it in all of its current places.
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
    Places affectedPlaces = 0;                   ///< All places of the neighbors that have the action.
    llvm::SmallVector<Places, 2> enablingPlaces; ///< For each such neighbor, the places where it can do the action.
    llvm::SmallVector<std::pair<Places, Places>, 4> steps; ///< Pairs of one place and its successors.
    Places lastBefore = ~Places(0), lastAfter = 0;
  };
  void add(const Group &neighbor, const llvm::BitVector &blocked);
  static void apply(Effect &effect, Places before);

  /// The first place belongs to no neighbor and is always set, so that a neighbor in ERROR can have no place.
  Places start = 1;
  unsigned placeCount = 1;
  Action firstAction = 0;
  /// For each action from `firstAction` on, its index in `effects` plus 1, or 0 if it has no effect.
  std::vector<uint32_t> effectOf;
  std::vector<Effect> effects;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALRESTRAINT_H
