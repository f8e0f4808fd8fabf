//===- SymmetryProof.h - Proving that a map of states is a symmetry -------===//
//
// An *outcome* is a step with values for its inputs and choices. A map of states is a symmetry if, whenever an outcome
// leads from one state to another, some outcome leads from the image of the first to the image of the second. Which one
// does may depend on the state, as it does for a choice among the members of a sorted set. The map permutes finitely
// many states, so its inverse is a power of it, and needs no proof of its own. If it also keeps violations and rest
// (PlaceProof.h), a state and its image are bisimilar, and a search may take one for the other (Ip and Dill, "Better
// verification through symmetry", 1996). The initial state need not be its own image.
//
// The proof is about all states in which the variables have values of their types, whether or not a run reaches them.
// It relies on steps to store only such values. If no step needs the members of sets in their order (OrderMarks.h), the
// proof is about all orders, and so it never has to sort.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_SYMMETRYPROOF_H
#define TENON_LIB_CORE_COMPILEDSTEPS_SYMMETRYPROOF_H

#include "StateMap.h"
#include "TermCircuits.h"

#include <set>

namespace tenon {

class SymmetryProof {
public:
  using Wire = Circuit::Wire;
  /// What a statement demands of the unknowns in one state.
  struct Demand {
    llvm::SMRange statement;
    Wire wire;
    /// The state may not exist, because it rests on opaque numbers. Then no guess meets the demand.
    bool isInDoubt = false;
  };

  /// So much work is enough for all proofs of one circuit.
  static constexpr Work MaxWork = 10'000 * WorkPerMillisecond;

  /// The arguments must outlive it.
  SymmetryProof(const SymmetrySubject &given, Circuit &owner);

  /// Whether the map, with all its sites, takes values of the declared types to such values, and is a symmetry. It must
  /// change no sorted set.
  bool proves(const StateMap &map);
  /// A demand on the wires `unknowns` that the constants `guess` do not meet. If there is none, and the circuit has not
  /// given up, the steps keep the map. That must take values of the declared types to such values.
  std::optional<Demand> refute(const StateMap &map, llvm::ArrayRef<Wire> guess, llvm::ArrayRef<Wire> unknowns);
  /// StepSymmetry::counterparts of the map that it has just proved.
  const StepSymmetry::Counterparts &counterpartsOfSteps() const { return matches; }
  /// The statement that it has looked at last.
  llvm::SMRange statement() const { return groups[current].statement; }

private:
  /// The components that a step needs, in their order, each with its locations before and after, and its role.
  using Movement = std::vector<std::array<uint32_t, 4>>;
  struct Outcome {
    const StaticStep *step;
    llvm::SmallVector<Circuit::Number, 4> inputs;
    Wire guard;
    CircuitState after = {}; ///< It is computed on demand.
  };
  /// The steps of one statement with one movement.
  struct Group {
    Movement movement;
    llvm::SMRange statement;
    std::vector<const StaticStep *> steps = {};
  };
  /// A map with wires for its unknowns, a state, and its image.
  struct Mapped {
    const StateMap &map;
    llvm::ArrayRef<Wire> wires;
    TermCircuits &source;
    std::optional<TermCircuits> image = {};
  };

  void chooseState(const StateMap &map);
  Wire isWithinBounds(const StaticStep &step);
  llvm::BitVector slotsConcerned(const Mapped &mapped) const;
  void noteMatch(const StaticStep &step, const StaticStep &counterpart);
  bool staysSpare(const CircuitState &state, unsigned slot, const ValueRenaming &renaming) const;
  Wire isUnused(const CircuitState &state, unsigned slot);
  Wire isBefore(const CircuitState &state, const StepSymmetry::SortedSet &set, size_t item, size_t other);
  int64_t longestOf(const CircuitState &state, const StepSymmetry::SortedSet &set) const;
  Wire isWellFormed(const CircuitState &state);
  void change(CircuitState &state, const SiteChange &site, Wire condition);
  void sortSet(CircuitState &state, const StepSymmetry::SortedSet &set);
  /// It leaves the flat sets unsorted.
  CircuitState imageOf(CircuitState state, const Mapped &mapped);
  Wire isSubset(const CircuitState &a, const CircuitState &b, const StepSymmetry::SortedSet &set);
  Wire hasSamePlaces(const CircuitState &a, const CircuitState &b, const StepSymmetry::SortedSet &set);
  void addImage(Mapped &mapped);

  void addOutcomes(const Group &group, TermCircuits &terms, std::vector<Outcome> &outcomes);
  std::vector<Outcome> counterparts(const Group &group, Mapped &mapped, bool ofAllStatements);
  bool isLiveAfter(const StaticStep &step, VariableId variable) const;
  const CircuitState &stateAfter(Outcome &outcome, TermCircuits &terms);
  bool agreesOnLive(Outcome &outcome, TermCircuits &terms, const CircuitState &wanted, bool byPlaces,
                    llvm::function_ref<bool(Circuit::Number, Circuit::Number)> agree);
  Wire leadsTo(Outcome &outcome, TermCircuits &terms, const CircuitState &wanted, bool byPlaces);
  bool isMatched(Outcome &outcome, std::vector<Outcome> &others, Mapped &mapped, std::optional<CircuitSolver> &made);
  Wire demandOf(Outcome outcome, const StateMap &map, llvm::ArrayRef<Wire> unknowns, CircuitSolver &solver);

  const SymmetrySubject &subject;
  const ProgramSystem &system = subject.system;
  const StepPlan &plan = subject.plan;
  const StepSlots &slots = subject.slots;
  const DeclaredData &data = subject.data;
  Circuit &circuit;
  bool sorts;
  const std::map<VariableId, std::set<int64_t>> meaningful;
  /// The values that the state of `own` tells apart in the slots that have too many to list them all.
  std::map<unsigned, std::set<int64_t>> listed;
  std::optional<TermCircuits> own;
  Wire wellFormed = 0;
  StepSymmetry::Counterparts matches;
  std::vector<Group> groups;
  std::map<Movement, std::vector<size_t>> byMovement;
  size_t current = 0; ///< The next proof begins with the group at which the last one has failed.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SYMMETRYPROOF_H
