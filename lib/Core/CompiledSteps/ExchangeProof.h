//===- ExchangeProof.h - Proving an exchange of threads on circuits -------===//
//
// An *outcome* is a step with values for its inputs and choices. A map of states is a symmetry if, whenever an outcome
// leads from one state to another, some outcome leads from the image of the first to the image of the second. Which one
// does may depend on the state, as it does for a choice among the members of a sorted set. The map permutes finitely
// many states, so its inverse is a power of it, and needs no proof of its own.
//
// The proof is about all states in which the variables have values of their types, whether or not a run reaches them.
// It relies on steps to store only such values. If no step needs the members of sets in their order (OrderMarks.h), the
// proof is about all orders, and so it never has to sort.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_CORE_COMPILEDSTEPS_EXCHANGEPROOF_H
#define TENON_LIB_CORE_COMPILEDSTEPS_EXCHANGEPROOF_H

#include "DeclaredData.h"
#include "SymmetryProof.h"
#include "TermCircuits.h"

namespace tenon {

/// A map of states. It exchanges identities within each variable, sorts its sets again, and moves it to its target.
struct DataExchange {
  struct Site {
    size_t unknown; ///< The exchange takes place if the wire with this number is true.
    SiteExchange exchange;
  };
  std::vector<StepSymmetry::Image> places; ///< As in a PlaceMatch.
  std::vector<size_t> targets = {};        ///< By declared variable, as are the sites.
  std::vector<std::vector<Site>> sites = {};
};

class ExchangeProof {
public:
  using Wire = Circuit::Wire;
  /// What a statement demands of the unknowns in one state.
  struct Demand {
    llvm::SMRange statement;
    Wire wire;
  };

  /// The arguments must outlive it.
  ExchangeProof(const ProgramSystem &source, const StepPlan &given, const StepSlots &numbers,
                llvm::ArrayRef<StaticStep> steps, const DeclaredData &declared, const SymmetryProof &prover,
                Circuit &owner);

  /// A demand on the wires `unknowns` that the constants `guess` do not meet. If there is none, and the circuit has not
  /// given up, the steps keep the map.
  std::optional<Demand> refute(const DataExchange &map, llvm::ArrayRef<Wire> guess, llvm::ArrayRef<Wire> unknowns);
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
    const DataExchange &map;
    llvm::ArrayRef<Wire> wires;
    TermCircuits &source;
    std::optional<TermCircuits> image = {};
  };

  CircuitState anyState();
  Wire isUnused(const CircuitState &state, unsigned slot);
  Wire isBefore(const CircuitState &state, const StepSymmetry::SortedSet &set, size_t item, size_t other);
  Wire isWellFormed(const CircuitState &state);
  void exchange(CircuitState &state, const SiteExchange &site, Wire condition);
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
  bool isMatched(Outcome &outcome, std::vector<Outcome> &others, Mapped &mapped, CircuitSolver &solver);
  Wire demandOf(Outcome outcome, const DataExchange &map, llvm::ArrayRef<Wire> unknowns, CircuitSolver &solver);

  const ProgramSystem &system;
  const StepPlan &plan;
  const StepSlots &slots;
  const DeclaredData &data;
  const SymmetryProof &places;
  Circuit &circuit;
  bool sorts;
  TermCircuits own;
  Wire wellFormed;
  std::vector<Group> groups;
  std::map<Movement, std::vector<size_t>> byMovement;
  size_t current = 0; ///< The next proof begins with the group at which the last one has failed.
};

} // namespace tenon

#endif // TENON_LIB_CORE_COMPILEDSTEPS_EXCHANGEPROOF_H
