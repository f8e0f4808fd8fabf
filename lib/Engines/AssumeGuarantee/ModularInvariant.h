//===- ModularInvariant.h - Thread-modular invariants of a network --------===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_MODULARINVARIANT_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_MODULARINVARIANT_H

#include "PartsSystem.h"

#include "llvm/ADT/BitVector.h"

#include <map>

namespace tenon {

/// The strongest assumption for the circular rule whose only memory is the state of a given automaton, called the
/// *mode*. It is a least fixpoint: a label is possible in a mode once every component with that label has reached a
/// state in that mode that offers it. This is thread-modular model checking with the mode as the shared state (Flanagan
/// and Qadeer, "Thread-Modular Model Checking", SPIN 2003). No two components are ever composed.
class ModularInvariant {
public:
  /// `modeAutomaton` must be a deterministic component of the system, or have no labels. Both arguments must outlive
  /// this object.
  ModularInvariant(const PartsSystem &system, const Lts &modeAutomaton)
      : system(system), modeAutomaton(modeAutomaton) {}

  /// Computes the fixpoint. Returns false if the budget runs out, or if the mode automaton may reach ERROR. For each
  /// state of that automaton, the time is linear in the components' transitions, plus their states for each transition
  /// out of it.
  bool compute(const Budget &budget);
  bool forbids(StateId mode, LabelId label) const;
  /// Restricts the computed assumption to the labels that the components in `proof` rely on, and returns it. Adds it to
  /// `proof`, together with the components that guarantee it and a premise for each of them.
  LtsRef addPremisesTo(PartsProof &proof, const Budget &budget) const;

private:
  using ModeAndLabel = std::pair<StateId, LabelId>;
  struct WorkItem {
    StateId mode;
    uint32_t component;
    StateId state;
  };
  struct LabelOffers {
    size_t offeringComponentCount = 0;
    std::vector<std::pair<uint32_t, StateId>> pendingTargets; ///< The pairs of a component and a state that are reached
                                                              ///< once all participants offer the label.
  };
  struct Mode {
    std::vector<llvm::BitVector> reachedStates, offeredActions; ///< For each component, the states that it reaches and
                                                                ///< the actions that it enables in this mode.
    std::vector<LabelId> exitLabels; ///< The labels that can occur in this mode and lead to another one.
  };

  StateId nextMode(StateId mode, LabelId label) const;
  Work visit(WorkItem node);
  Work propagateModeChange(StateId mode, LabelId label);
  uint32_t blockingComponent(ModeAndLabel forbidden, uint32_t preferred) const;
  LtsRef buildAssumptionMonitor(std::vector<LabelId> labels, const llvm::DenseMap<ModeAndLabel, uint32_t> &blockers,
                                std::optional<uint32_t> watched, const Budget &budget) const;

  const PartsSystem &system;
  const Lts &modeAutomaton;
  std::map<StateId, Mode> reachedModes;
  llvm::DenseMap<ModeAndLabel, LabelOffers> offersByModeAndLabel;
  std::vector<WorkItem> worklist;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_MODULARINVARIANT_H
