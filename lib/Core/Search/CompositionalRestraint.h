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

/// Tells which steps of a group its neighboring groups can allow, from a small abstraction of each neighbor. There, the
/// labels that the group lacks are silent, and each silent cycle is collapsed into one abstract state. The neighbors
/// are tracked separately, and not as a product.
class NeighborConstraint {
public:
  /// The abstract states that the neighbors may be in, with one bit for each. The set is closed under silent steps, and
  /// is never 0.
  using AbstractStateSet = uint64_t;

  /// Builds the abstractions, in time linear in the neighbors' sizes. A neighbor is skipped if it has only one abstract
  /// state, or if the total would exceed 64.
  NeighborConstraint(const Group &group, const Neighbors &neighbors, const CommonAlphabet &common, WorkMeter &meter);

  bool empty() const { return abstractStateCount == 1; }
  AbstractStateSet initial() const { return initialStates; }
  /// Returns the neighbors' abstract states after an action, or 0 if some neighbor refuses it in all of its states in
  /// `before`.
  AbstractStateSet statesAfter(AbstractStateSet before, Action action) {
    uint32_t index = action - firstAction;
    if (index >= effectIndexOfAction.size() || effectIndexOfAction[index] == 0)
      return before;
    ActionEffect &effect = effects[effectIndexOfAction[index] - 1];
    if (AbstractStateSet affectedPlaces = before & effect.affectedStates; affectedPlaces != effect.cachedSources)
      cacheSuccessors(effect, affectedPlaces);
    return effect.cachedSuccessors == 0 ? 0 : (before & ~effect.affectedStates) | effect.cachedSuccessors;
  }

private:
  struct ActionEffect {
    AbstractStateSet affectedStates =
        0; ///< All abstract states of the neighbors that have the action in their alphabet.
    llvm::SmallVector<AbstractStateSet, 2>
        enablingStates; ///< For each neighbor with the action, the abstract states that enable it.
    llvm::SmallVector<std::pair<AbstractStateSet, AbstractStateSet>, 4>
        steps; ///< Pairs of an abstract state and the set of its successors by the action.
    AbstractStateSet cachedSources = ~AbstractStateSet(0), cachedSuccessors = 0;
  };
  void addNeighbor(const Group &neighbor, const llvm::BitVector &blocked);
  static void cacheSuccessors(ActionEffect &effect, AbstractStateSet before);

  /// The initial abstract states. Bit 0 belongs to no neighbor and is always set, so that the set is not 0 even if all
  /// neighbors are in ERROR, which has no bit.
  AbstractStateSet initialStates = 1;
  unsigned abstractStateCount = 1;
  Action firstAction = 0;
  /// For each action from `firstAction` on, its index in `effects` plus 1, or 0 if it has no effect.
  std::vector<uint32_t> effectIndexOfAction;
  std::vector<ActionEffect> effects;
};

} // namespace tenon::detail

#endif // TENON_LIB_CORE_SEARCH_COMPOSITIONALRESTRAINT_H
