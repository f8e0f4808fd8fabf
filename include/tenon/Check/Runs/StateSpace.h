//===- tenon/Check/Runs/StateSpace.h - The states of any system, on demand -===//
//
// A common interface to processes and to components with finite or unbounded data, so that the same code can compare
// versions of a system and replay counterexamples. No goal is decided on these spaces.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_STATESPACE_H
#define TENON_CHECK_RUNS_STATESPACE_H

#include "tenon/Check/Runs/LazyGraph.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

struct SpaceEdge {
  LabelId label = LabelTable::Tau;  ///< The label, including the values of a message.
  LabelId action = LabelTable::Tau; ///< The label without the values of a message.
  StateId target = 0;
  bool isInternalOrCall = false; ///< True if the step only computes, accesses a shared variable or calls an operation.
  bool isCrash = false;          ///< True for a crash or a restart.
  bool isSpurious = false;       ///< True for a spurious wakeup, which ends a wait without a signal.
  uint64_t threadMask = 0;       ///< The threads that take part, as a bit mask over StateSpace::threadNames.
  uint32_t observerTag = 0;      ///< A tag that a StepObserver may set for its own use.
  uint32_t stepId = 0;           ///< The step's ID, which StateSpace::transitionsOf() resolves.
};

/// Observes the steps of a system with data while a StateSpace turns them into edges.
class StepObserver {
public:
  /// Evaluates a term in the state before a step, with that step's inputs.
  using Evaluator = llvm::function_ref<DataValue(Term)>;

  virtual ~StepObserver() = default;
  /// Called before any step. The system lives as long as the space.
  virtual void onStart(const ProgramSystem &system) = 0;
  /// Called for each step. May change the labels and the `observerTag` of the edge.
  virtual void onStep(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) = 0;
  /// Whether the observer reads variables that are dead in the system. Keeping those increases the number of states.
  virtual bool readsDeadVariables() const { return false; }
};

/// The labelled state graph of a system, built on demand. One unit of its work takes about as long as computing one
/// edge of a system of processes.
class StateSpace : public LazyGraph<SpaceEdge> {
public:
  /// Returns a bit mask of the threads that have ended or are idle in a state.
  virtual uint64_t endedOrIdleThreads(StateId) const { return 0; }
  /// Whether each thread has ended, is idle, or is at its initial location.
  virtual bool isQuiescent(StateId) const { return false; }
  /// Returns the programs of a system with data, or null.
  virtual const ProgramSystem *programs() const { return nullptr; }
  /// Returns the locations of the programs in a state, if the system has programs.
  virtual Place locationsOf(StateId) const { return {}; }
  /// Returns the (component, transition) pairs that make up the step with this SpaceEdge::stepId. For a system without
  /// programs but with an observer, only the first of each pair is set, to the index of a process.
  virtual llvm::ArrayRef<std::pair<uint32_t, uint32_t>> transitionsOf(uint32_t) const { return {}; }
  /// Counts the control locations of the threads that no expanded state has reached so far.
  virtual size_t unvisitedLocationCount() const { return 0; }
  /// Returns a bit mask, over `providerNames`, of the components whose variables differ between two states. All bits
  /// are set if values are sampled.
  virtual uint64_t changedProviders(StateId, StateId) const { return UINT64_MAX; }

  /// Returns the names of the variables that have had more than one value in the states expanded so far. Empty if
  /// values are sampled.
  virtual std::vector<std::string> varyingVariableNames() const { return {}; }
  /// Returns the truth value of each atom of the monitored invariant, if the invariant holds in the state. The result
  /// is empty otherwise, and if values are sampled.
  virtual std::vector<bool> invariantAtomValues(StateId) { return {}; }
  /// Whether the monitored invariant is false in a state. Such a state has an extra edge to ERROR.
  virtual bool violatesInvariant(StateId) { return false; }

  std::shared_ptr<LabelTable> labels;
  llvm::DenseMap<LabelId, unsigned> participantCountOfAction; ///< For each action, the number of processes and
                                                              ///< components that have it in their alphabet.
  llvm::DenseSet<LabelId> operationLabels,
      hiddenLabels;                       ///< Operation calls and hidden actions, which are not user-visible.
  std::vector<std::string> threadNames;   ///< The names of the first 64 threads: the components that are not FSP
                                          ///< processes, buffers, or providers of operations or shared variables.
  std::vector<std::string> processNames;  ///< The names of the processes of a system without data.
  std::vector<std::string> providerNames; ///< The first 64 components that provide operations or shared variables.
  /// A bit mask of the threads that never end, and only compute, access shared variables and call operations. For them,
  /// a call counts as progress.
  uint64_t actionlessThreads = 0;
  llvm::DenseSet<LabelId> blockedActions; ///< The actions that can never happen, because some process has them in its
                                          ///< alphabet but no transition for them, or the observer never allows them.
};

struct SpaceOptions {
  llvm::StringRef property;        ///< The property or observer to monitor. May be empty.
  bool showsHiddenActions = false; ///< If true, actions that the system hides keep their names instead of becoming tau.
  ConstraintReading constraintReading = ConstraintReading::Urgent;
  /// The numbers to try, with their neighbors, for an input or initial value that has too many possible values.
  llvm::ArrayRef<Rational> sampleNumbers = {};
  LtsRef formulaProperty =
      {}; ///< If `property` names a temporal formula, the property process that the formula is translated to.
  /// If true, a step that changes shared variables gets a label such as `n = 1 by t[0]`, instead of being silent.
  bool labelsSharedWrites = false;
  std::shared_ptr<StepObserver> observer = {};
};

/// Returns the state space of the named system, which may be DEFAULT. Returns null after an error or at a limit;
/// `lowering` says which.
std::unique_ptr<StateSpace> stateSpaceOf(llvm::StringRef system, Lowering &lowering, const SpaceOptions &options);

/// Returns the numeric constants in a system with data and in its property, for SpaceOptions::sampleNumbers.
std::vector<Rational> numericConstantsOf(llvm::StringRef system, Lowering &lowering, llvm::StringRef property = {});

/// A run to a violation or a deadlock, without its silent steps. Each step is the SpaceEdge::label of an edge, or its
/// `action` without the values.
struct BadRun {
  bool isDeadlock = false;
  std::vector<LabelId> visibleLabels;
  /// The threads of each step, including the silent ones, as masks like SpaceEdge::threadMask. May be empty. Without
  /// this schedule, a system whose steps are nearly all silent has too many states to find the run again.
  std::vector<uint64_t> threadSchedule = {};
};

/// Searches for a run to a deadlock or to a violation, with at most `maxWork` further work. Returns a shortest such run
/// if there is one near the initial state, and otherwise tries a few long runs.
std::optional<BadRun> findBadRun(StateSpace &space, bool isDeadlock, uint64_t maxWork);

/// Returns true if this state space can follow a run of another one to the same kind of failure. Tries the run's thread
/// schedule first, and then any order of silent steps. Each attempt gives up after `maxWork`.
bool reproducesFailure(StateSpace &space, const BadRun &run, uint64_t maxWork = 200'000);

/// Extends `states` to its closure under silent steps, up to tuning::MaxSilentClosureStates states, and sorts it.
void closeUnderSilentSteps(StateSpace &space, std::vector<StateId> &states);

} // namespace tenon

#endif // TENON_CHECK_RUNS_STATESPACE_H
