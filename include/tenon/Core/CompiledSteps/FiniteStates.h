//===- tenon/Core/CompiledSteps/FiniteStates.h - States of a finite system -===//
//
// Enumerates the concrete states of a system with finite data. A state is a place (a location for each component) with
// a value for each live variable. It runs the compiled steps (CompiledSteps.h) for callers that need to see or choose
// each step.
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

/// Numbers the states of a system in the order of discovery. A dead variable, which no component reads before writing
/// it, is reset to its least value and so does not distinguish states, unless the monitor reads it.
class FiniteStates {
public:
  /// Requires canEnumerate(). With `keepsAll`, dead variables are not reset, so they distinguish states.
  explicit FiniteStates(const ProgramSystem &system, bool keepsAll = false);
  ~FiniteStates();

  /// Returns true if every variable has a domainOf(), and an initial value that depends on no other variable.
  static bool canEnumerate(const ProgramSystem &system);

  /// Returns the small domain of a variable. Any other integer tentatively gets 32 bits: see hasOverflowed().
  static std::optional<SmallDomain> domainOf(const ProgramVariable &variable);
  /// Returns true if a step was left out because a value did not fit its domain.
  bool hasOverflowed() const;
  /// Returns the work spent on running steps since the last call.
  Work takeWork();

  size_t size() const { return states.size(); }
  Place place(uint32_t state) const;
  std::vector<int64_t> row(uint32_t state) const;
  RowEvaluator &evaluator() { return rowEvaluator; }
  SmallDomain domain(VariableId variable) const { return *domainOf(system.variables[variable]); }
  /// Returns true if the variable is live when the components are at the locations `place`.
  bool isLive(const Place &place, VariableId variable) const;

  /// Returns the number of initial valuations of the live variables, saturating at 2^64 - 1.
  uint64_t initialValuationCount() const;
  /// Visits the initial states in lexicographic order of their values, until `visit` returns false.
  void forEachInitialState(llvm::function_ref<bool(uint32_t state)> visit);

  struct Successor {
    const ProgramAction &action;      ///< The action of the first component that takes part in the step.
    uint32_t stepIndex;               ///< The index of the step in stepsFrom().
    llvm::ArrayRef<DataValue> inputs; ///< The values of SystemStep::inputs.
    llvm::ArrayRef<Term> message;     ///< The terms of SystemStep::message, which evaluator() can evaluate.
    Delivery delivery;
    uint32_t state;
    const SystemStep &step; ///< The step. Its target locations are valid only for the components that take part.
  };
  /// Visits the successors of a state, ordered by step and then by input. Subtracts the number of attempts from
  /// `maxSteps`, and returns false if that would not suffice. `visit` must not call this function.
  bool forEachSuccessor(uint32_t state, uint64_t &maxSteps, llvm::function_ref<void(const Successor &)> visit);

  /// A state that is neither stored nor numbered. The following functions take single steps on such states.
  struct UnstoredState {
    Place place;
    std::vector<int64_t> row;
  };
  /// A step whose guard holds, ignoring its conditions on inputs from the environment. A step with nondeterministic
  /// choices gives one CandidateStep for each combination of their values.
  struct CandidateStep {
    const ProgramAction *action;
    uint64_t stableId;                ///< Identifies the step across states.
    uint32_t stepIndex;               ///< The index of the step in stepsFrom().
    llvm::ArrayRef<StepInput> inputs; ///< The inputs that the environment sends, without the step's own choices.
    /// The components that move, each with the index of its transition.
    llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers;
    bool mayRejectInputs; ///< True if the guard may reject some inputs.
    bool leadsToError;    ///< True if the step takes a component to ERROR.
    const PackedStep *step;
    const SystemStep *sourceStep; ///< The step. Its target locations are valid only for the components in `movers`.
    llvm::SmallVector<int64_t, 2> choiceValues = {};

    /// Returns the values of all inputs of the step, given those that the environment sends.
    std::vector<DataValue> appendChoiceValues(std::vector<DataValue> sent) const;
  };
  /// Creates an initial state, calling `choose` for each value that is not fixed. Returns false if a value does not
  /// fit.
  bool makeInitialState(llvm::function_ref<int64_t(SmallDomain)> choose, UnstoredState &state);
  /// Lists the candidate steps of a state, and returns how many guards it has evaluated.
  uint32_t listCandidateSteps(const UnstoredState &state, std::vector<CandidateStep> &list);
  /// Returns true if a candidate from the last call of listCandidateSteps() is enabled with these inputs.
  bool isEnabledWith(const CandidateStep &offer, llvm::ArrayRef<DataValue> inputs);
  /// Computes the successor by a candidate from the last listCandidateSteps(). Returns false if a value does not fit.
  bool computeSuccessor(const CandidateStep &offer, llvm::ArrayRef<DataValue> inputs, UnstoredState &state);

private:
  /// A packed state, followed by a bit for each component that is set if it is in ERROR.
  using PackedState = llvm::SmallVector<uint64_t, 8>;

  PackedState wordsOf(uint32_t state) const;
  Place placeOf(const PackedState &words) const;
  void unpack(const PackedState &words, UnstoredState &state) const;
  uint32_t listCurrentCandidates(std::vector<CandidateStep> &list);
  void addCandidatePerChoice(CandidateStep offer, std::vector<CandidateStep> &list);
  const int64_t *flattenInputs(llvm::ArrayRef<DataValue> inputs, llvm::ArrayRef<int64_t> chosen = {});
  bool takeStep(const PackedStep &step, llvm::ArrayRef<DataValue> inputs);
  void takeStepToError(const PackedStep &step, llvm::ArrayRef<DataValue> inputs);
  uint32_t internNextState();

  const ProgramSystem &system;
  std::unique_ptr<StepTable> table;
  std::unique_ptr<StepRunner> runner;
  RowEvaluator rowEvaluator;
  /// The number of each state, keyed by the bytes of its words.
  llvm::StringMap<uint32_t, llvm::BumpPtrAllocator> numberOfState;
  std::vector<llvm::StringRef> states;
  PackedState currentWords, nextWords;
  std::vector<CandidateStep> candidateBuffer;
  std::vector<int64_t> flattenedInputs;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_FINITESTATES_H
