//===- ModularInvariant.h - Each component by itself ------------*- C++ -*-===//

#ifndef TENON_LIB_ENGINES_ASSUMEGUARANTEE_MODULARINVARIANT_H
#define TENON_LIB_ENGINES_ASSUMEGUARANTEE_MODULARINVARIANT_H

#include "PartsSystem.h"

#include "llvm/ADT/BitVector.h"

#include <map>

namespace tenon {

/// The strongest assumption for the circular rule that remembers nothing but the state of a given automaton, its
/// *mode*. It is a least fixed point: a label is possible in a mode once each of its holders has reached a state in
/// that mode that offers it. This is thread-modular model checking with the mode as the shared state (Flanagan and
/// Qadeer, "Thread-Modular Model Checking", SPIN 2003). No two components are ever composed.
class ModularInvariant {
public:
  /// The automaton is a deterministic component of the system, or has no labels. Both outlive the invariant.
  ModularInvariant(const PartsSystem &system, const Lts &modes) : system(system), modes(modes) {}

  /// Returns false if the budget ends, or if the automaton may reach ERROR. For each mode, it takes the time of the
  /// components' transitions, and of their states for each transition of the automaton.
  bool compute(const Budget &budget);
  bool forbids(StateId mode, LabelId label) const;
  /// Adds the part of the assumption that the components of the proof rely on, the components that guarantee it, and
  /// their premises. Returns that part.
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
    std::vector<std::pair<uint32_t, StateId>> waiting; ///< These states are reached as soon as it is possible.
  };
  struct Mode {
    std::vector<llvm::BitVector> reached, offered; ///< By component, and then by state or action.
    std::vector<LabelId> exits;                    ///< These labels are possible, and lead to other modes.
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
