//===- tenon/Check/Runs/ConcreteStates.h - States with any data -----------===//
//
// Provides the states and successors that a LazyGraph needs for programs whose data may be unbounded. FiniteStates is
// much faster if the data fits into machine words and every input is tried.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_CONCRETESTATES_H
#define TENON_CHECK_RUNS_CONCRETESTATES_H

#include "tenon/Check/Runs/LazyGraph.h"
#include "tenon/Check/Runs/StateNumbers.h"
#include "tenon/Check/Runs/ValueSampler.h"
#include "tenon/Core/CompiledSteps/ExactSteps.h"
#include "tenon/Core/Program/Replay.h"
#include "tenon/Support/Budget.h"

#include "llvm/ADT/BitVector.h"

#include <deque>
#include <map>

namespace tenon {

/// Numbers the states of a system in the order in which they are found, and takes steps with exact arithmetic. A
/// variable that is not read before it is written does not distinguish states, unless the monitor reads it.
class ConcreteStates {
public:
  /// The system must outlive this object. State numbers begin at `first`. Each step is tried with the sampler's
  /// input values, and with those that the same step has in any of the `known` moves.
  ConcreteStates(const ProgramSystem &system, ValueSampler sampler, StateId first = 0,
                 std::vector<ConcreteMove> known = {});

  /// Returns the number of a state, and assigns one if it is new. A violating state gets a number too, but has no
  /// steps.
  StateId numberOf(const ConcreteState &state) { return numberOf(*steps.rowOf(state)); }
  /// Returns the state with this number. Of states that differ only in dead variables, this is the first one found. It
  /// stays valid as long as this object lives.
  const ConcreteState &operator[](StateId state) const { return states[state - firstNumber]; }

  /// Appends the initial states of the system to `found`, or a sample of them. Returns EdgeCoverage::Sampled for a
  /// sample.
  EdgeCoverage initialStates(std::vector<ConcreteState> &found) const;

  /// A step together with inputs that satisfy its guard. It stays valid as long as the ConcreteStates object lives.
  struct EnabledStep {
    const SystemStep *step; ///< The step. Its target locations are valid only for the participating components.
    llvm::ArrayRef<DataValue> inputs;
    const FlatStep *flatStep = nullptr;
  };
  /// Lists the enabled steps of a state with their inputs, in the order of stepsFrom() and then by input.
  std::vector<EnabledStep> enabledStepsAt(StateId state);
  /// Returns the state that an enabled step leads to, which is ErrorState for a violation.
  StateId successor(StateId state, const EnabledStep &choice);

  /// Returns whether all inputs are tried in a state, or only a sample.
  EdgeCoverage edgeCoverage(StateId state);
  /// Returns true if enabledStepsAt() may miss a step of this state, because no sampled input satisfies the step's
  /// guard.
  bool mayMissStep(StateId state);

  Work work = 0; ///< The work units spent so far on numbering states and on listing and taking steps.

private:
  std::vector<const FlatStep *> stepsAt(StateId state);
  const ValueSampler::Combinations &inputsOf(const FlatStep &step);
  StateId numberOf(StateRow row);
  bool isLive(const Place &place, VariableId id) const;

  const ProgramSystem &system;
  SystemRules rules{system};
  ExactSteps steps{rules, /*keepsAll=*/true};
  RowLayout layout{system.variables};
  ValueSampler sampler;
  StateId firstNumber;
  std::vector<ConcreteMove> movesWithExtraInputs;
  std::vector<std::vector<llvm::BitVector>> liveVariablesAt; ///< The live variables, by component and location.
  llvm::BitVector monitoredVariables;                        ///< The variables that the monitor reads.
  std::map<const FlatStep *, ValueSampler::Combinations> inputsOfStep;
  StateNumbers numbers;
  std::deque<ConcreteState> states;
  std::deque<StateRow> encodedStates; ///< The flat encoding of each state in `states`, on which steps are evaluated.
};

} // namespace tenon

#endif // TENON_CHECK_RUNS_CONCRETESTATES_H
