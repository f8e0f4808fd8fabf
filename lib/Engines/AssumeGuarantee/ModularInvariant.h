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
  /// `modes` must be a deterministic component of the system, or have no labels. Both arguments must outlive this
  /// object.
  ModularInvariant(const PartsSystem &system, const Lts &modes) : system(system), modes(modes) {}

  /// Computes the fixpoint. Returns false if the budget runs out, or if the mode automaton may reach ERROR. Each mode
  /// takes time linear in the components' transitions, plus their states for each transition of the automaton.
  bool compute(const Budget &budget);
  bool forbids(StateId mode, LabelId label) const;
  /// Adds to `proof` the part of the assumption that its components rely on, the components that guarantee this part,
  /// and their premises. Returns that part.
  LtsRef justify(PartsProof &proof, const Budget &budget) const;

private:
  using ModalLabel = std::pair<StateId, LabelId>;
  struct Node {
    StateId mode;
    uint32_t component;
    StateId state;
  };
  struct Rule {
    size_t offers = 0;
    std::vector<std::pair<uint32_t, StateId>> waiting; ///< The states that are reached once the label is possible.
  };
  struct Mode {
    std::vector<llvm::BitVector> reached, offered; ///< Indexed by component, then by state or action.
    std::vector<LabelId> exits;                    ///< The possible labels that lead to other modes.
  };

  StateId after(StateId mode, LabelId label) const;
  Work visit(Node node);
  Work allowExit(StateId mode, LabelId label);
  uint32_t blocker(ModalLabel forbidden, uint32_t preferred) const;
  LtsRef monitor(std::vector<LabelId> labels, const llvm::DenseMap<ModalLabel, uint32_t> &blockers,
                 std::optional<uint32_t> watched, const Budget &budget) const;

  const PartsSystem &system;
  const Lts &modes;
  std::map<StateId, Mode> known;
  llvm::DenseMap<ModalLabel, Rule> rules;
  std::vector<Node> open;
};

} // namespace tenon

#endif // TENON_LIB_ENGINES_ASSUMEGUARANTEE_MODULARINVARIANT_H
