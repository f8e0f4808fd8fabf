//===- tenon/Core/CompiledSteps/CompiledSteps.h - Successor function for finite data -===//
//
// Presents a system with finite data as a NextState, so that the explicit-state searches for processes can explore it.
// A step of stepsFrom() is compiled when a search first needs it. Each thread then caches what the steps of a location
// do to the few bits that they read and write, so most successors cost one lookup in a small table.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CORE_COMPILEDSTEPS_COMPILEDSTEPS_H
#define TENON_CORE_COMPILEDSTEPS_COMPILEDSTEPS_H

#include "tenon/Core/CompiledSteps/StepPlan.h"
#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Core/Search/NextState.h"

#include <deque>

namespace tenon {

class StepTable;
struct StepReducers;

/// The step and the data that an action number identifies, if StepPlan::namesSteps is set.
struct NamedStep {
  const SystemStep *step = nullptr; ///< The step. No component takes part in it if it leads to an initial state.
  std::vector<DataValue> message;
  bool isEager =
      false; ///< True if partial-order reduction took this step first, and omitted the steps of other components.
  bool changesSharedOrReader =
      false; ///< True if the step changes a shared variable, or a variable of its second participant (the reader).
  bool isBlindSharedWrite = false; ///< True if the step writes shared variables without reading any.
  bool changesState = false; ///< True if the step changes the state. Set only for a step that is subject to fairness.
  std::vector<std::string> fairnessDutyKeys =
      {}; ///< For each fairness obligation of the step, a key that identifies its values.
  /// If symmetries were applied after the step, the component to which they map each component.
  std::vector<uint32_t> componentImages = {};
};

/// Returns true if a change of the variable by this step counts for NamedStep::changesSharedOrReader. A change of a
/// lock does not count if the thread may poll.
inline bool isSharedOrReaderVariable(const ProgramVariable &variable, const SystemStep &step,
                                     const ProgramSystem &system) {
  if (variable.isLock && llvm::any_of(step.movers, [&](auto mover) { return programAt(system, mover.first).mayPoll; }))
    return false;
  return variable.isShared || (step.movers.size() > 1 && variable.component == step.movers[1].first);
}

/// The successor function of a system with finite data. The all-zero vector is an artificial start state, whose
/// successors are the initial states of the system.
///
/// Unless appliesReduction() is true, an action is the index of a step in stepsFrom(). Otherwise a transition is a step
/// together with the eager steps (StepPlan.h) that follow it deterministically, and if a component is eager, only its
/// steps are taken. Persistent sets leave out more successors. With symmetry, a successor represents its whole orbit.
///
/// No other code may create terms of the system while a search runs.
class CompiledSteps final : public NextState {
public:
  /// Every variable must have a FiniteStates::domainOf(), and no initializer may mention a variable. A step leads to
  /// ERROR if a component goes there or, with `stopsAtViolation`, if isViolation() holds. The system must outlive this
  /// object.
  CompiledSteps(const ProgramSystem &system, StepPlan plan, bool stopsAtViolation);
  ~CompiledSteps() override;

  llvm::ArrayRef<uint64_t> fieldEndMask() const override;
  std::unique_ptr<Generator> generator() const override;
  bool mayRest(const uint64_t *state) const override;
  Work workOfState() const override;

  /// Returns true if a reduction other than resetting dead variables has an effect. If not, the search sees exactly the
  /// runs of the system.
  bool appliesReduction() const;
  /// Returns true if successors were left out, because a number overflowed its field or a step had millions of inputs.
  /// No result of a search can be trusted then.
  bool isIncomplete() const;
  /// Returns true if some state so far had a step that exceeds the model's `bound`. Never true with CutSteps::Vanish.
  bool hasSeenStepCutByBound() const;
  /// Returns true if a step was seen to change the variable. The answer is approximate: long searches stop recording
  /// changes, and the resetting of dead variables affects it.
  bool hasSeenChangeOf(VariableId variable) const;
  /// Returns the work spent on compiling steps since the last call. No search may run meanwhile.
  Work takeWorkOfCompiling();
  /// Returns the greatest length of a list or sorted set on a few seeded random walks. No search may run meanwhile.
  unsigned longestListOnWalks();
  /// Returns true if StepPlan::reservedCapacity leaves some list or set less space than its type allows.
  bool hasReducedCapacity() const;
  const StepPlan &plan() const;
  /// Returns the number of initial valuations of the live variables, saturating at 2^64 - 1.
  uint64_t initialValuationCount() const;
  /// Expands a path to ERROR or to a deadlock into a run with all its steps. Among the input values with which the
  /// steps reach such a fault, it picks the first in the order 0, 1, 2, ..., -1, -2, .... Returns nullopt if the budget
  /// runs out.
  std::optional<ProgramRun> runToFault(const StatePath &path, const Budget &budget) const;
  /// Returns the run through exactly the states of a path, which need not end in a fault. Requires !appliesReduction().
  std::optional<ProgramRun> runThroughStates(const StatePath &path, const Budget &budget) const;

  /// Returns the NamedStep of each action number. The order depends on thread timing. No search may run meanwhile.
  const std::deque<NamedStep> &namedSteps() const;
  Location locationIn(const uint64_t *state, uint32_t component) const;
  /// Returns the value of a variable, or nullopt if the plan treats it as dead in this state.
  std::optional<DataValue> valueIn(const uint64_t *state, VariableId variable) const;
  /// Compiles a condition on variables that are never reset as dead. Only one thread may use the result.
  std::function<bool(const uint64_t *)> compileCondition(Term condition) const;
  /// Compiles a function that appends to a buffer a key for the values of `scalars` in a state. Equal values have equal
  /// keys in all systems. The restrictions of compileCondition() apply.
  std::function<void(const uint64_t *, llvm::SmallVectorImpl<char> &)>
  compileKeyFunction(llvm::ArrayRef<Term> scalars) const;

private:
  std::optional<ProgramRun> reconstructRun(const StatePath &path, bool keepsStates, const Budget &budget) const;

  const ProgramSystem &sourceSystem;
  /// The compiled steps, with choices and binders expanded if StepPlan::expandedSystem is set.
  std::unique_ptr<StepTable> table;
  /// The compiled steps with choices and binders kept as loops. If set, the search runs on these, and `table` is used
  /// only to reconstruct runs, which requires undoing symmetries.
  std::unique_ptr<StepTable> unexpandedTable;
  std::unique_ptr<StepReducers> reducers;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_COMPILEDSTEPS_H
