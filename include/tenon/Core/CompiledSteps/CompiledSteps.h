//===- tenon/Core/CompiledSteps/CompiledSteps.h - Finite data for the searches -===//
//
// A system with finite data as a source of states for the searches of processes. A step of stepsFrom() is compiled when
// a search first needs it. Each thread then remembers what the steps of a location do to the few bits that they read
// and write, so that most successors cost one look-up in a small table.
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

/// What the transitions with one action have in common, where the plan has StepPlan::namesSteps.
struct NamedStep {
  const SystemStep *step = nullptr; ///< It has no movers if it leads to an initial state.
  std::vector<DataValue> message;
  bool isEager = false;       ///< The steps of the other components were left out.
  bool changesReader = false; ///< It gives a new value to a variable of its second mover, or to a shared one.
  bool overwrites = false;    ///< SystemStep::overwrites holds.
  bool changesState = false;  ///< It is only set for a step with duties.
  std::vector<std::string> dutyValues = {}; ///< For each duty of the step, a key for its values.
  /// If symmetries were applied after the step, this has for each component the one that took its place.
  std::vector<uint32_t> images = {};
};

/// Whether a change of the variable by this step counts for NamedStep::changesReader. That of a lock does not, if the
/// thread may poll.
inline bool isOfReader(const ProgramVariable &variable, const SystemStep &step, const ProgramSystem &system) {
  if (variable.isLock && llvm::any_of(step.movers, [&](auto mover) { return programAt(system, mover.first).mayPoll; }))
    return false;
  return variable.isShared || (step.movers.size() > 1 && variable.component == step.movers[1].first);
}

/// The zero vector is no state of the system. Its successors are the initial states.
///
/// Unless it reduces(), an action is the position of a step in stepsFrom(). Otherwise a transition is a step
/// together with the eager steps that follow it without a choice, and where a component is eager, only its steps are
/// taken. With persistent sets, more successors are left out. With symmetry, a successor stands for its images.
///
/// While a search runs, nobody else may make terms of the system.
class CompiledSteps final : public NextState {
public:
  /// Every variable has a FiniteStates::domainOf(), and no initializer mentions a variable. A step leads to ERROR if a
  /// component goes there or, with `stopsAtViolation`, if isViolation() says so. The system must outlive this.
  CompiledSteps(const ProgramSystem &system, StepPlan plan, bool stopsAtViolation);
  ~CompiledSteps() override;

  llvm::ArrayRef<uint64_t> endsOfFields() const override;
  std::unique_ptr<Generator> generator() const override;
  bool mayRest(const uint64_t *state) const override;
  Work workOfState() const override;

  /// Whether a pass other than resetDead has an effect. If not, the search has the runs of the system.
  bool reduces() const;
  /// Whether successors were left out, because a number did not fit or a step had millions of inputs. Nothing that a
  /// search says can be trusted then.
  bool isIncomplete() const;
  /// Whether some state so far has had a step that the bound cuts. With CutSteps::Vanish, there are none.
  bool hasSeenCut() const;
  /// Whether a step has been seen to change the variable. Long searches stop looking, and the passes reset dead ones.
  bool hasSeenChangeOf(VariableId variable) const;
  /// What it has taken to compile the steps that were first needed since the last call. No search may run meanwhile.
  Work takeWorkOfCompiling();
  /// The most members that a list or a sorted set has on a few seeded walks. No search may run meanwhile.
  unsigned longestListOnWalks();
  /// Whether StepPlan::room has had an effect.
  bool hasLists() const;
  const StepPlan &plan() const;
  /// The number of initial valuations that differ where it matters; at most 2^64 - 1.
  uint64_t initialCount() const;
  /// The run with all steps of a path to ERROR or to a deadlock. Of the values with which these steps lead to such a
  /// fault, it has the least, in the order 0, 1, 2, ..., -1, -2, .... There is none if the budget ends.
  std::optional<ProgramRun> runAlong(const StatePath &path, const Budget &budget) const;
  /// The run through just the states of a path, which need not end in a fault. The plan must not reduce.
  std::optional<ProgramRun> runThrough(const StatePath &path, const Budget &budget) const;

  /// The actions count from 0, in an order that depends on the threads. No search may run meanwhile.
  const std::deque<NamedStep> &namedSteps() const;
  Location locationIn(const uint64_t *state, uint32_t component) const;
  /// There is no value if the plan has forgotten the variable there.
  std::optional<DataValue> valueIn(const uint64_t *state, VariableId variable) const;
  /// Compiles a condition on variables that are never forgotten. The function is for one thread.
  std::function<bool(const uint64_t *)> testOf(Term condition) const;
  /// The same for scalars, to whose values the function appends a key. Equal values have equal keys in all systems.
  std::function<void(const uint64_t *, llvm::SmallVectorImpl<char> &)> keyOf(llvm::ArrayRef<Term> scalars) const;

private:
  std::optional<ProgramRun> runOn(const StatePath &path, bool keepsStates, const Budget &budget) const;

  const ProgramSystem &written;
  std::unique_ptr<StepTable> table; ///< It has the copies of the plan, if there are any.
  /// If it is set, the search runs on it, and the copies only tell how a run goes on behind a symmetry.
  std::unique_ptr<StepTable> loops;
  std::unique_ptr<StepReducers> reducers;
};

} // namespace tenon

#endif // TENON_CORE_COMPILEDSTEPS_COMPILEDSTEPS_H
