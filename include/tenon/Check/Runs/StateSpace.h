//===- tenon/Check/Runs/StateSpace.h - The states of any system, on demand -===//
//
// Processes, components with finite data and components with unbounded data look alike here, so that versions of a
// system are compared, and counterexamples replayed, by one piece of code. No goal is decided on these spaces.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_STATESPACE_H
#define TENON_CHECK_RUNS_STATESPACE_H

#include "tenon/Check/Runs/LazyGraph.h"
#include "tenon/Core/Program/ProgramSystem.h"
#include "tenon/Lower/Lower.h"

namespace tenon {

struct SpaceEdge {
  LabelId label = LabelTable::Tau;  ///< With the values of a message.
  LabelId action = LabelTable::Tau; ///< Without them.
  StateId target = 0;
  bool isQuiet = false;    ///< A thread only computes, uses a shared variable or calls an operation.
  bool isCrash = false;    ///< It is a crash or a restart.
  bool isSpurious = false; ///< It ends a wait without a signal.
  uint64_t movers = 0;     ///< It has a bit for each of the `threads` that takes part.
  uint32_t note = 0;       ///< A StepObserver gives it its meaning.
  uint32_t step = 0;       ///< StateSpace::transitionsOf() tells what this number stands for.
};

/// Sees the steps of a system with data while a space makes its edges of them.
class StepObserver {
public:
  /// It gives the value of a term before a step, with the inputs of that step.
  using Evaluator = llvm::function_ref<DataValue(Term)>;

  virtual ~StepObserver() = default;
  /// It is called first. The system lives as long as the space.
  virtual void begin(const ProgramSystem &system) = 0;
  /// It may change the labels and the note of the edge.
  virtual void see(const SystemStep &step, Evaluator valueOf, SpaceEdge &edge) = 0;
  /// Whether it reads values that the system itself will not. This makes more states.
  virtual bool needsAllValues() const { return false; }
};

/// A system as those see it who watch its actions. One unit of its work takes about as long as one edge between
/// processes.
class StateSpace : public LazyGraph<SpaceEdge> {
public:
  /// The threads that have ended or are idle in a state, a bit for each.
  virtual uint64_t resting(StateId) const { return 0; }
  /// Whether no thread is in the middle of its work: each rests, or stands where it began.
  virtual bool isQuiescent(StateId) const { return false; }
  /// The programs of a system with data, or null.
  virtual const ProgramSystem *programs() const { return nullptr; }
  /// With programs, these are their locations in a state.
  virtual Place placeOf(StateId) const { return {}; }
  /// With programs, these are the transitions that take a SpaceEdge::step, as in SystemStep::movers. Without
  /// programs but with an observer, the first of each pair is the position of a process.
  virtual llvm::ArrayRef<std::pair<uint32_t, uint32_t>> transitionsOf(uint32_t) const { return {}; }
  /// Counts the places in the components' source that no state has reached so far.
  virtual size_t unvisited() const { return 0; }
  /// The `providers` whose values differ in two states, a bit for each. This is known only where all values are tried.
  virtual uint64_t changedProviders(StateId, StateId) const { return UINT64_MAX; }

  /// The variables that have had several values so far, where all values are tried.
  virtual std::vector<std::string> varying() const { return {}; }
  /// If an invariant watches and holds in a state, this returns the truth of each comparison and flag that it is made
  /// of. The result is empty otherwise, and where not all values are tried.
  virtual std::vector<bool> partsOfInvariant(StateId) { return {}; }
  /// Whether an invariant watches and is false in a state. Such a state has an edge to ERROR beside its others.
  virtual bool breaksInvariant(StateId) { return false; }

  std::shared_ptr<LabelTable> labels;
  llvm::DenseMap<LabelId, unsigned> partners; ///< How many processes and components have each action.
  llvm::DenseSet<LabelId> calls, hidden;      ///< These actions are means, and nothing that a user sees.
  std::vector<std::string> threads;           ///< These are the first 64 components that move by themselves.
  std::vector<std::string> processes;         ///< A system without data consists of these.
  std::vector<std::string> providers;         ///< These are the first 64 that provide operations or shared variables.
  uint64_t quietThreads = 0;                  ///< These have no end and no action, so that their calls are their work.
  llvm::DenseSet<LabelId> blocked; ///< Actions for which a process has no step, or which the observer never allows.
};

struct SpaceOptions {
  llvm::StringRef property; ///< A property or observer that watches; may be empty.
  bool showsHidden = false; ///< Actions that the system itself hides keep their names.
  ConstraintReading reading = ConstraintReading::Urgent;
  /// These numbers and their neighbors are tried where there are too many possible values.
  llvm::ArrayRef<Rational> numbers = {};
  LtsRef formula = {};      ///< This is the property process of `property`, if that is a formula.
  bool showsStores = false; ///< A step that changes shared variables is named after that, and is not silent.
  std::shared_ptr<StepObserver> observer = {};
};

/// The space of a definition, or of DEFAULT. Returns null after an error or at a limit, which `lowering` tells.
std::unique_ptr<StateSpace> spaceOf(llvm::StringRef system, Lowering &lowering, const SpaceOptions &options);

/// The numbers that a system with data and its property compute with, for SpaceOptions.
std::vector<Rational> numbersOf(llvm::StringRef system, Lowering &lowering, llvm::StringRef property = {});

/// A run to a violation or a deadlock, without its silent steps. Each step is the label or the action of an edge.
struct BadRun {
  bool isDeadlock = false;
  std::vector<LabelId> steps;
  /// These threads take the steps of the run, also the silent ones, as in SpaceEdge::movers. It may be empty. A system
  /// whose steps are nearly all silent has too many states to find the run again without them.
  std::vector<uint64_t> turns = {};
};

/// Searches for a bad run with at most `maxWork` further work. It returns a shortest one among the nearest states, or
/// else one of a few long runs.
std::optional<BadRun> findBadRun(StateSpace &space, bool isDeadlock, uint64_t maxWork);

/// Whether the space can follow a run of another space to the same kind of failure. It tries the turns of the run
/// first, and then any order of silent steps. Each attempt gives up after `maxWork`.
bool goesAsBadly(StateSpace &space, const BadRun &run, uint64_t maxWork = 200'000);

/// Adds the states that silent steps lead to, up to a thousand, and sorts them.
void closeSilently(StateSpace &space, std::vector<StateId> &states);

} // namespace tenon

#endif // TENON_CHECK_RUNS_STATESPACE_H
