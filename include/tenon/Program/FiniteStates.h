//===- tenon/Program/FiniteStates.h - States of a finite system -*- C++ -*-===//
//
// The concrete states of a system whose data is finite, one by one: a place with a value for each variable that matters
// there.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_PROGRAM_FINITESTATES_H
#define TENON_PROGRAM_FINITESTATES_H

#include "tenon/Program/FiniteValues.h"
#include "tenon/Program/ProgramSystem.h"

namespace tenon {

/// Numbers the states of a system in the order in which they are found. A variable that no component reads before it
/// writes it does not distinguish states, unless the monitor reads it; its number in the row is then the least.
///
/// A state is packed into a few words. Nothing is kept for a place, since there can be as many places as states: the
/// steps of a transition are kept by the locations of the few components that can take part in them.
class FiniteStates {
  struct Move;

public:
  /// canEnumerate() must hold.
  explicit FiniteStates(const ProgramSystem &system);

  /// Whether every variable has a domainOf(), and an initial value that depends on no other.
  static bool canEnumerate(const ProgramSystem &system);

  /// The small domain of a variable. Any other integer gets 32 bits on trial: see hasOverflowed().
  static std::optional<SmallDomain> domainOf(const ProgramVariable &variable);
  /// Whether a value did not fit its domain, so that the states are not those of the system.
  bool hasOverflowed() const { return overflowed; }

  size_t size() const { return stateCount; }
  /// The memory that the states take.
  size_t bytes() const { return (packed.size() + slots.size()) * sizeof(uint64_t); }
  Place place(uint32_t state) const;
  std::vector<int64_t> row(uint32_t state) const;
  RowEvaluator &evaluator() { return terms; }
  SmallDomain domain(VariableId variable) const { return domains[variable]; }
  /// Whether the value matters at the place.
  bool isLive(const Place &place, VariableId variable) const;

  /// How many initial valuations differ where it matters; at most 2^64 - 1.
  uint64_t initialCount() const;
  /// Finds the states with these valuations, in the order of the rows, until `visit` says no.
  void initialStates(llvm::function_ref<bool(uint32_t state)> visit);

  struct Successor {
    const ProgramAction &action;      ///< The action of the first mover.
    uint32_t position;                ///< The index of the step in stepsFrom().
    llvm::ArrayRef<DataValue> inputs; ///< What the environment sends.
    llvm::ArrayRef<Term> message;     ///< As in SystemStep, for evaluator().
    Delivery delivery;
    uint32_t state;
  };
  /// Finds the successors of a state, by step and then by input. It subtracts the steps that it uses from `maxSteps`,
  /// and returns false if they run out. `visit` must not ask for successors.
  bool successors(uint32_t state, uint64_t &maxSteps, llvm::function_ref<void(const Successor &)> visit);

  /// A state that is not stored and has no number. The following functions take single steps on such states.
  struct Loose {
    Place place;
    std::vector<int64_t> row;
  };
  /// A step whose guard holds, apart from what that says about the inputs.
  struct Offer {
    const ProgramAction *action;
    uint64_t name;     ///< It is the same for the like step of another state.
    uint32_t position; ///< The index of the step in stepsFrom().
    llvm::ArrayRef<StepInput> inputs;
    llvm::ArrayRef<uint32_t> movers;
    bool isFiltered; ///< Not all inputs may do.
    bool fails;      ///< It takes a component to ERROR.
    const Move *move;
  };
  /// Makes an initial state, in which `choose` gives the arbitrary numbers. Returns false if a value does not fit.
  bool start(llvm::function_ref<int64_t(SmallDomain)> choose, Loose &state);
  /// Lists the offers of a state in which no component is in ERROR, and returns how many guards it has evaluated.
  uint32_t offers(const Loose &state, std::vector<Offer> &list);
  /// Whether an offer of the last call of offers() is possible with these inputs.
  bool admits(const Offer &offer, llvm::ArrayRef<DataValue> inputs);
  /// Makes the state that such an offer leads to. Returns false if a value does not fit.
  bool follow(const Offer &offer, llvm::ArrayRef<DataValue> inputs, Loose &state);

private:
  /// The bits of a packed state that hold a number or a location.
  struct Field {
    uint32_t word, shift;
    uint64_t mask;
    int64_t low;

    int64_t get(const uint64_t *words) const { return low + static_cast<int64_t>(words[word] >> shift & mask); }
    void set(uint64_t *words, int64_t value) const {
      words[word] = (words[word] & ~(mask << shift)) | static_cast<uint64_t>(value - low) << shift;
    }
  };
  /// A SystemStep, for every place where its movers are at the same locations.
  struct Move {
    Term guard = nullptr;                ///< Null: always.
    llvm::SmallVector<Field, 2> cleared; ///< Numbers that matter no longer, joined within a word.
    llvm::SmallVector<std::pair<uint32_t, Location>, 3> targets; ///< Of the components that go elsewhere.
    llvm::SmallVector<uint32_t, 2> movers;
    std::vector<SystemStep::Update> updates;
    std::vector<StepInput> inputs;
    uint64_t inputCount = 1;
    Term filter = nullptr; ///< The part of the guard that is about the inputs.
    llvm::SmallVector<Term, 1> message;
    Delivery delivery = Delivery::Whole;
  };
  /// A component that can take part in the steps with some label, and at which locations.
  struct Partner {
    uint32_t component;
    llvm::BitVector isReady;
  };
  /// The transition that a step is attributed to, such as the writer's in a communication (see stepsFrom()).
  struct Leader {
    const ProgramTransition *transition;
    llvm::ArrayRef<Partner> partners;
    bool isWatched; ///< The monitor has its label.
    uint32_t root;  ///< In `moves`.
  };
  using Visitor = llvm::function_ref<void(const Successor &)>;

  const Program &program(uint32_t component) const;
  void layOut();
  void findLeaders();
  Move compile(const SystemStep &step) const;
  llvm::ArrayRef<Move> movesOf(uint32_t component, const Leader &leader);
  bool take(const Move &move, Successor successor, uint64_t &maxSteps, Visitor visit);
  void arrive(const Move &move);
  void pack();
  bool unpack(Loose &state);
  void initialize();
  uint32_t intern();
  std::vector<std::pair<size_t, VariableId>> openNumbers() const;
  void store(VariableId variable, size_t element, const Rational &value);
  void assign(VariableId variable, Term value);

  const ProgramSystem &system;
  RowLayout layout;
  RowEvaluator terms;
  llvm::BitVector watched; ///< Variables that the monitor looks at.
  std::vector<SmallDomain> domains;
  std::vector<std::vector<llvm::BitVector>> live; ///< By component and location.
  bool overflowed = false;

  llvm::DenseMap<LabelId, std::vector<Partner>> partners;
  std::vector<std::vector<std::vector<Leader>>> leaders; ///< By component and location.
  /// The nodes of a tree for each leader. A path lists the partners that are ready, with their locations.
  std::vector<std::optional<std::vector<Move>>> moves;
  llvm::DenseMap<uint64_t, uint32_t> children; ///< By node and number of the location.
  /// The locations of all components are numbered in one sequence. This is each component's first number, its ERROR.
  std::vector<uint32_t> firstLocation;

  std::vector<Field> locations, numbers; ///< By component; by position in the row.
  size_t width = 1;                      ///< Words of a state.
  uint32_t stateCount = 0;
  std::vector<uint64_t> packed;
  std::vector<uint64_t> slots; ///< Open addressing: a hash above the number of a state plus one.

  Place from;                  ///< The place of the state that is being expanded.
  std::vector<int64_t> before; ///< Its row.
  std::vector<uint64_t> after; ///< The state that is being made.
};

} // namespace tenon

#endif // TENON_PROGRAM_FINITESTATES_H
