//===- Recorder.h - Recording and describing a run ------------------------===//

#ifndef TENON_LIB_CHECK_RUNS_RECORDER_H
#define TENON_LIB_CHECK_RUNS_RECORDER_H

#include "StepLog.h"

#include "tenon/Check/Runs/StepUses.h"
#include "tenon/Core/Search/Interpreter.h"
#include "tenon/Lower/Finite/FiniteProgram.h"

#include <set>

namespace tenon {

/// Evaluates a term of a step in the state before that step.
DataValue valueIn(const ConcreteState &state, llvm::ArrayRef<DataValue> inputs, Term term);
/// Whether the condition holds in the state. A null condition always holds.
bool holdsIn(const ConcreteState &state, Term condition, llvm::ArrayRef<DataValue> inputs = {});
std::vector<DataValue> messageOf(const ConcreteState &state, const SystemStep &step, llvm::ArrayRef<DataValue> inputs);
/// Returns the state after a step, or nullopt if its guard is false.
std::optional<ConcreteState> successorOf(const ConcreteState &state, const SystemStep &step,
                                         llvm::ArrayRef<DataValue> inputs);
/// Returns the initial state in which each variable without an initializer has the value nearest to zero.
ConcreteState leastInitialState(const ProgramSystem &system);
/// Returns the state in which a run of this system begins.
ConcreteState firstStateOf(const Run &run, const ProgramSystem &system);
/// Returns the names of the participants of a step from the locations `from`.
std::vector<std::string> moversOf(const ProgramSystem &system, const SystemStep &step, const Place &from);
/// Like describeStep(), but user-visible: an assignment, an `assert` and an `assume` read as they do in the source.
std::string writtenStep(const ProgramSystem &system, const SystemStep &step);
/// Rewrites a step's text with the indices of its label in brackets, as in the source: `t[1].ask`. Steps that only
/// processes take keep LTSA's spelling.
std::string withWrittenIndices(std::string text, const ProgramSystem &system,
                               llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers);
/// Returns the action or channel of a step that the system hides, or an empty string for any other step.
std::string hiddenNameOf(const ProgramSystem &system, const SystemStep &step);
/// Describes the shared values that a step reads, such as `turn = 1`, or returns an empty string. Appends all shared
/// elements that it reads to `elements`.
std::string sharedReadsOf(const ProgramSystem &system, const SystemStep &step, const ConcreteState &state,
                          std::vector<std::pair<VariableId, size_t>> *elements = nullptr);
/// Whether sharedReadsOf() reports the value of this variable.
bool isReportedAsRead(VariableId id, const ProgramSystem &system);
/// Joins the first few texts of `reads`.
std::string joinFirstReads(llvm::ArrayRef<std::string> reads);
/// Returns the suffix for the text of a step that chooses a record, such as ` (with m = {id: 1})`. Empty for other
/// steps.
std::string chosenRecordSuffix(const ProgramSystem &system, const SystemStep &step);

/// Returns the unsatisfied conjuncts of a guard without inputs, each with the truth value that its term needs.
std::vector<std::pair<Term, bool>> unmetConjunctsOf(Term guard, const ConcreteState &state);

/// Executes steps and records their descriptions. Searches and interactive simulation both use it, so their runs read
/// alike.
class Recorder {
public:
  explicit Recorder(std::shared_ptr<const Network> network, Run::Detail detail = Run::Detail::Whole);
  Recorder(std::shared_ptr<const ProgramSystem> programs, std::vector<DataValue> initialValues,
           Run::Detail detail = Run::Detail::Whole);

  /// Adds a possible step of the network.
  void add(const Step &step);
  /// Adds a possible step of the programs, if there is no network.
  void add(const SystemStep &step, llvm::ArrayRef<DataValue> inputs, ConcreteState after);
  /// Ends the trace or the cycle, and returns the number of entries of run().trace. With Run::Detail::Ends, the last
  /// steps are described only now, so it must be called before the run is read.
  size_t finishPart();
  /// Describes the steps of a log from `at` up to position `end`, and advances `at`. The result has the form that the
  /// callbacks in Run::Omission::marks expect.
  static Run pieceOf(const StepLog &log, StepLog::Checkpoint &at, size_t end);
  /// Truncates the run to its first `steps` steps, in time linear in that number.
  void goBack(size_t steps);

  const Run &run() const { return recorded; }
  const Configuration &configuration() const { return states; }
  const ConcreteState &state() const { return now; }
  std::vector<Valuation> values() const;
  /// Returns the run so far, with the explanation for this ending.
  Run runWithEnding(Run::Ending ending) const &;
  Run runWithEnding(Run::Ending ending) &&;

private:
  /// A step of the programs with its values.
  struct TakenStep {
    SystemStep step;
    std::vector<DataValue> inputs;
    ConcreteState before;
  };

  /// The middle of a long run: the steps that are only logged, and the components, transitions and variables that they
  /// involve.
  struct LoggedMiddle {
    StepLog log;
    StepLog::Checkpoint olderCheckpoint, newerCheckpoint;
    std::set<uint32_t> components = {};
    std::set<std::pair<uint32_t, uint32_t>> transitions = {};
    std::set<VariableId> changed = {};
  };

  /// Returns whether the next step is only logged, and prepares `middle` if so.
  bool logsNextStep();
  /// Takes a step of the programs and logs it, without describing it.
  void pass(const SystemStep &step, ConcreteState after);
  Run::Step summaryOf(LoggedMiddle omitted) const;
  void addFromLog(const StepLog &log, StepLog::Checkpoint &at, size_t end);

  Run::Statement statementOf(std::pair<uint32_t, uint32_t> mover) const;
  void begin(std::vector<DataValue> initialValues);
  Valuation valuationOf(VariableId id, const ConcreteState &state) const;
  void describe(const SystemStep &step, llvm::ArrayRef<DataValue> inputs, ConcreteState after, Run::Step &described);
  bool takeInPrograms(const Step &step, Run::Step &described);
  bool matchesMeaning(const ComponentOrigin &origin, const StateMeaning &meaning, const ConcreteState &state) const;
  std::string nameOf(uint32_t program) const;
  std::optional<Run::Failure> failure() const;
  std::vector<std::string> failingParts() const;

  Run recorded;
  Run::Detail detail;
  size_t startOfTraceOrCycle = 0; ///< The index at which the current trace or cycle begins.
  std::optional<LoggedMiddle> middle;
  Configuration states;
  ConcreteState now;
  std::optional<TakenStep> last;
  std::vector<uint32_t> componentOf; ///< For each program, the component of the network that it is in.
  std::map<Place, std::vector<SystemStep>> stepsAt;
};

/// Evaluates the condition of an invariant or target in the recorder's state. `constraint` is the enabled transition of
/// the monitor that tests the condition.
Run::Condition conditionOf(const Monitor &monitor, const ProgramTransition &constraint, const Recorder &recorder);

/// These implement runOf() for a system with ProgramAction::choices, which they expand into copies, as a Recorder
/// requires.
Run runWithExpandedChoices(const ProgramSystem &system, const ProgramRun &run, Run::Detail detail);
Run runWithExpandedChoices(const Network &graph, llvm::ArrayRef<Step> trace, llvm::ArrayRef<Step> cycle,
                           Run::Detail detail);

/// Like runWithoutMonitor(), but for moves of the system `watched` that begin with these values.
Run runWithoutMonitor(const ProgramSystem &watched, llvm::ArrayRef<Valuation> initialValues,
                      const InternedVector<ConcreteMove> &moves, std::shared_ptr<const ProgramSystem> system,
                      Run::Detail detail);
/// Returns the detail with which to record a run that is derived from this one.
Run::Detail detailOf(const Run &run);

/// Returns the step at a position. Positions continue from the trace into the cycle.
inline const Run::Step &stepAt(const Run &run, size_t position) {
  return position < run.trace.size() ? run.trace[position] : run.cycle[position - run.trace.size()];
}
inline const ConcreteMove &moveAt(const Run &run, size_t position) {
  return stepAt(run, position).inPrograms;
}

Run::Ending endingOf(ReplayOutcome outcome);

/// These describe the status of each process or component in a state without steps.
std::vector<Run::Leaf> leavesAt(const Network &network, const Configuration &states);
std::vector<Run::Leaf> leavesAt(const ProgramSystem &system, const ConcreteState &state,
                                llvm::function_ref<std::string(uint32_t)> nameOf);

/// Marks a leaf as spinning (only computing and reading) on this cycle, at its first such statement in the source.
void describeSpin(Run::Leaf &leaf, llvm::ArrayRef<Run::Step> cycle);

/// Explains why a transition went to ERROR in this state, given the values that it received.
Run::Failure failureOf(const ProgramSystem &system, const ProgramTransition &transition, const ConcreteState &state,
                       llvm::ArrayRef<DataValue> received);

/// Whether the component is the provider of shared variables, which reports do not show.
bool providesShared(const Component &component);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_RECORDER_H
