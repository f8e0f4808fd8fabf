//===- tenon/Core/CompiledSteps/FiniteStates.h - States of a finite system -===//
//
// The concrete states of a system whose data is finite, one by one: a place with a value for each variable that matters
// there. It runs the compiled steps (CompiledSteps.h) for those who want to see each step, or to choose one.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_FINITESTATES_H
#define TENON_CORE_COMPILEDSTEPS_FINITESTATES_H

#include "tenon/Core/CompiledSteps/RowEvaluator.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/StringMap.h"
#include "llvm/Support/Allocator.h"

namespace tenon {

struct PackedStep;
class StepRunner;
class StepTable;

/// Numbers the states of a system in the order in which they are found. A variable that no component reads before it
/// writes it does not distinguish states, unless the monitor reads it; its number in the row is then the least.
class FiniteStates {
public:
  /// canEnumerate() must hold. With `keepsAll`, every variable distinguishes states.
  explicit FiniteStates(const ProgramSystem &system, bool keepsAll = false);
  ~FiniteStates();

  /// Whether every variable has a domainOf(), and an initial value that depends on no other.
  static bool canEnumerate(const ProgramSystem &system);

  /// The small domain of a variable. Any other integer gets 32 bits on trial: see hasOverflowed().
  static std::optional<SmallDomain> domainOf(const ProgramVariable &variable);
  /// Whether a value did not fit its domain, so that a step was left out.
  bool hasOverflowed() const;
  /// What running the steps has taken since the last call.
  Work takeWork();

  size_t size() const { return states.size(); }
  Place place(uint32_t state) const;
  std::vector<int64_t> row(uint32_t state) const;
  RowEvaluator &evaluator() { return terms; }
  SmallDomain domain(VariableId variable) const { return *domainOf(system.variables[variable]); }
  /// Whether the value matters at the place.
  bool isLive(const Place &place, VariableId variable) const;

  /// How many initial valuations differ where it matters; at most 2^64 - 1.
  uint64_t initialCount() const;
  /// Finds the states with these valuations, in the order of the rows, until `visit` says no.
  void initialStates(llvm::function_ref<bool(uint32_t state)> visit);

  struct Successor {
    const ProgramAction &action;      ///< The action of the first mover.
    uint32_t position;                ///< The index of the step in stepsFrom().
    llvm::ArrayRef<DataValue> inputs; ///< As in SystemStep.
    llvm::ArrayRef<Term> message;     ///< As in SystemStep, for evaluator().
    Delivery delivery;
    uint32_t state;
    const SystemStep &step; ///< Its target is right only for its movers.
  };
  /// Finds the successors of a state, by step and then by input. It subtracts the steps that it uses from `maxSteps`,
  /// and returns false if they run out. `visit` must not ask for successors.
  bool successors(uint32_t state, uint64_t &maxSteps, llvm::function_ref<void(const Successor &)> visit);

  /// A state that is not stored and has no number. The following functions take single steps on such states.
  struct Loose {
    Place place;
    std::vector<int64_t> row;
  };
  /// A step whose guard holds, apart from what that says about what the environment sends. A step with choices
  /// makes an offer for each row of their values.
  struct Offer {
    const ProgramAction *action;
    uint64_t name;                                        ///< It is the same for the like step of another state.
    uint32_t position;                                    ///< The index of the step in stepsFrom().
    llvm::ArrayRef<StepInput> inputs;                     ///< Without the choices.
    llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers; ///< As in SystemStep.
    bool isFiltered;                                      ///< Not all inputs may do.
    bool fails;                                           ///< It takes a component to ERROR.
    const PackedStep *step;
    const SystemStep *source; ///< Its target is right only for its movers.
    llvm::SmallVector<int64_t, 2> chosen = {};

    /// The values of all inputs of the step, given those that the environment sends.
    std::vector<DataValue> withChosen(std::vector<DataValue> sent) const;
  };
  /// Makes an initial state, in which `choose` gives the arbitrary numbers. Returns false if a value does not fit.
  bool start(llvm::function_ref<int64_t(SmallDomain)> choose, Loose &state);
  /// Lists the offers of a state, and returns how many guards it has evaluated.
  uint32_t offers(const Loose &state, std::vector<Offer> &list);
  /// Whether an offer of the last call of offers() is possible with these inputs.
  bool admits(const Offer &offer, llvm::ArrayRef<DataValue> inputs);
  /// Makes the state that such an offer leads to. Returns false if a value does not fit.
  bool follow(const Offer &offer, llvm::ArrayRef<DataValue> inputs, Loose &state);

private:
  /// A packed state, and behind it a bit for each component that is in ERROR.
  using Words = llvm::SmallVector<uint64_t, 8>;

  Words wordsOf(uint32_t state) const;
  Place placeOf(const Words &words) const;
  void unpack(const Words &words, Loose &state) const;
  uint32_t listOffers(std::vector<Offer> &list);
  void addChoices(Offer offer, std::vector<Offer> &list);
  const int64_t *numbersOf(llvm::ArrayRef<DataValue> inputs, llvm::ArrayRef<int64_t> chosen = {});
  bool take(const PackedStep &step, llvm::ArrayRef<DataValue> inputs);
  void fail(const PackedStep &step, llvm::ArrayRef<DataValue> inputs);
  uint32_t numberOfNext();

  const ProgramSystem &system;
  std::unique_ptr<StepTable> table;
  std::unique_ptr<StepRunner> runner;
  RowEvaluator terms;
  llvm::StringMap<uint32_t, llvm::BumpPtrAllocator> numbers; ///< By the bytes of the words.
  std::vector<llvm::StringRef> states;
  Words present, next;
  std::vector<Offer> offered;
  std::vector<int64_t> sent;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_FINITESTATES_H
