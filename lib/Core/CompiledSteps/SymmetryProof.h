//===- SymmetryProof.h - Proving that a map of states is a symmetry -------===//
//
// A *step instance* is a step with values for its inputs and choices. A map of states is a symmetry if, whenever an
// instance leads from one state to another, some instance leads from the image of the first to the image of the second.
// Which one does may depend on the state, as it does for a choice among the members of a sorted set. The map permutes
// finitely many states, so its inverse is a power of it, and needs no proof of its own. If it also preserves violations
// and valid end states (PlaceProof.h), a state and its image are bisimilar, and a search may take one for the other (Ip
// and Dill, "Better verification through symmetry", 1996). The initial state need not be its own image.
//
// The proof covers all states in which the variables have values of their types, reachable or not. It relies on steps
// to store only such values. If no step needs the members of sets in order (OrderMarks.h), the proof covers all orders,
// and so never has to sort.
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
  /// A constraint that any correct guess at a symmetry must satisfy, derived from one statement in one state.
  struct GuessConstraint {
    llvm::SMRange statement;
    Wire wire;
    /// True if that state may not exist, because the circuit abstracts large numbers. `wire` is then false.
    bool mayBeSpurious = false;
  };

  /// The arguments must outlive this object.
  SymmetryProof(const SymmetryContext &given, Circuit &owner);

  /// Returns true if the map, with all its permutations enabled, preserves the declared types and is a symmetry. The
  /// map must change no sorted set.
  bool provesSymmetry(const StateMap &map);
  /// Checks the map with the values `guess` for its guess variables `unknowns`. If it is no symmetry of the steps,
  /// returns a constraint on `unknowns` that `guess` violates. Nullopt means a proof, unless the circuit has given up.
  /// The map must preserve the declared types.
  std::optional<GuessConstraint> refuteGuess(const StateMap &map, llvm::ArrayRef<Wire> guess,
                                             llvm::ArrayRef<Wire> unknowns);
  /// Returns StepSymmetry::counterparts for the map that was proved last.
  const StepSymmetry::Counterparts &counterpartsOfSteps() const { return counterpartsOfStep; }
  /// Returns the statement that the proof has examined last, such as the one at which it gave up.
  llvm::SMRange lastExaminedStatement() const { return groups[currentGroup].statement; }

private:
  /// The (component, source location, target location, role) of each participant of a step, sorted by component.
  using LocationChanges = std::vector<std::array<uint32_t, 4>>;
  struct StepInstance {
    const StaticStep *step;
    llvm::SmallVector<Circuit::Number, 4> inputs;
    Wire guard;
    CircuitState successorState = {}; ///< The state after the step, computed on demand.
  };
  /// The steps of one statement that have the same LocationChanges.
  struct StepGroup {
    LocationChanges locationChanges;
    llvm::SMRange statement;
    std::vector<const StaticStep *> steps = {};
  };
  /// A symbolic state and its image under a map, whose guess variables have the values of `guessWires`.
  struct MappedState {
    const StateMap &map;
    llvm::ArrayRef<Wire> guessWires;
    TermCircuits &source;
    std::optional<TermCircuits> image = {};
  };

  void makeSymbolicState(const StateMap &map);
  Wire isWithinBounds(const StaticStep &step);
  llvm::BitVector affectedSlots(const MappedState &mapped) const;
  void recordCounterpart(const StaticStep &step, const StaticStep &counterpart);
  bool keepsUnusedSlot(const CircuitState &state, unsigned slot, const ValueRenaming &renaming) const;
  Wire slotUnusedCondition(const CircuitState &state, unsigned slot);
  Wire isMemberLess(const CircuitState &state, const StepSymmetry::SortedSet &set, size_t item, size_t other);
  int64_t maxLengthOf(const CircuitState &state, const StepSymmetry::SortedSet &set) const;
  Wire isWellFormed(const CircuitState &state);
  void applyPermutationIf(CircuitState &state, const SlotPermutation &site, Wire condition);
  void sortSet(CircuitState &state, const StepSymmetry::SortedSet &set);
  /// Returns the image of a state under the map. Only variables with nested sets get their sets sorted again.
  CircuitState imageOf(CircuitState state, const MappedState &mapped);
  Wire isSubset(const CircuitState &a, const CircuitState &b, const StepSymmetry::SortedSet &set);
  Wire hasSameElements(const CircuitState &a, const CircuitState &b, const StepSymmetry::SortedSet &set);
  void computeImageState(MappedState &mapped);

  void addStepInstances(const StepGroup &group, TermCircuits &terms, std::vector<StepInstance> &outcomes);
  std::vector<StepInstance> candidateCounterparts(const StepGroup &group, MappedState &mapped, bool ofAllStatements);
  bool isLiveAfter(const StaticStep &step, VariableId variable) const;
  const CircuitState &stateAfter(StepInstance &outcome, TermCircuits &terms);
  bool agreesOnLiveSlots(StepInstance &outcome, TermCircuits &terms, const CircuitState &wanted, bool byPlaces,
                         llvm::function_ref<bool(Circuit::Number, Circuit::Number)> agree);
  Wire leadsTo(StepInstance &outcome, TermCircuits &terms, const CircuitState &wanted, bool byPlaces);
  bool hasCounterpartInAllStates(StepInstance &outcome, std::vector<StepInstance> &others, MappedState &mapped,
                                 std::optional<CircuitSolver> &made);
  Wire counterpartConstraintOf(StepInstance outcome, const StateMap &map, llvm::ArrayRef<Wire> unknowns,
                               CircuitSolver &solver);

  const SymmetryContext &symmetryContext;
  const ProgramSystem &system = symmetryContext.system;
  const StepPlan &plan = symmetryContext.plan;
  const StepSlots &slots = symmetryContext.slots;
  const DeclaredData &declaredData = symmetryContext.declaredData;
  Circuit &circuit;
  bool needsSorting;
  const std::map<VariableId, std::set<int64_t>> counterAndIndexValues;
  /// For each slot with too many values to enumerate, the values that have a separate case in `sourceState`.
  std::map<unsigned, std::set<int64_t>> distinguishedValues;
  std::optional<TermCircuits> sourceState;
  Wire wellFormedCondition = 0;
  StepSymmetry::Counterparts counterpartsOfStep;
  std::vector<StepGroup> groups;
  std::map<LocationChanges, std::vector<size_t>> groupsByLocationChanges;
  size_t currentGroup =
      0; ///< The group under examination. The next proof begins with the group at which the last one failed.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_SYMMETRYPROOF_H
