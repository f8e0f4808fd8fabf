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
ConcreteState defaultInitialState(const ProgramSystem &system);
/// Returns the state in which a run of this system begins.
ConcreteState firstStateOf(const Run &run, const ProgramSystem &system);
/// Returns the names of the participants of a step from the locations `from`.
std::vector<std::string> moversOf(const ProgramSystem &system, const SystemStep &step, const Place &from);
/// Returns the text that users see for a step. Unlike in describeStep(), an assignment, an `assert` and an `assume`
/// read as they do in the source.
std::string sourceTextOfStep(const ProgramSystem &system, const SystemStep &step);
/// Rewrites the label in a step's text from `t.1.ask` to `t[1].ask`, as in the source. A step that only FSP processes
/// take keeps the dots, as in LTSA.
std::string withBracketedIndices(std::string text, const ProgramSystem &system,
                                 llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers);
/// Returns the original action or channel name of a hidden step, or an empty string if the step is not hidden.
std::string hiddenNameOf(const ProgramSystem &system, const SystemStep &step);
/// Describes the shared values that a step reads, such as `turn = 1`, or returns an empty string. Appends all shared
/// elements that it reads to `elements`.
std::string describeSharedReads(const ProgramSystem &system, const SystemStep &step, const ConcreteState &state,
                                std::vector<std::pair<VariableId, size_t>> *elements = nullptr);
/// Whether describeSharedReads() reports the value of this variable.
bool isReportedAsRead(VariableId id, const ProgramSystem &system);
/// Joins the first few texts of `reads` with commas, and adds `...` if there are more.
std::string joinFirstReads(llvm::ArrayRef<std::string> reads);
/// Returns the suffix for the text of a step that chooses a record, such as ` (with m = {id: 1})`. Empty for other
/// steps.
std::string chosenRecordSuffix(const ProgramSystem &system, const SystemStep &step);

/// Returns the unsatisfied conjuncts of a guard without inputs, each with the truth value that its term needs.
std::vector<std::pair<Term, bool>> unmetConjunctsOf(Term guard, const ConcreteState &state);

/// Executes steps, and builds a Run with their texts and values. Searches and interactive simulation both use it, so
/// their runs read alike.
class Recorder {
public:
  explicit Recorder(std::shared_ptr<const Network> network, Run::Detail detail = Run::Detail::AllSteps);
  Recorder(std::shared_ptr<const ProgramSystem> programs, std::vector<DataValue> initialValues,
           Run::Detail detail = Run::Detail::AllSteps);

  /// Executes and records a step of the network, which must be enabled.
  void addStep(const Step &step);
  /// Records an enabled step of the programs, which leads to the state `after`. Only for a recorder without a network.
  void addStep(const SystemStep &step, llvm::ArrayRef<DataValue> inputs, ConcreteState after);
  /// Ends the trace or the cycle, and returns the size of run().trace. Call it before reading the run: with
  /// Run::Detail::EndsOnly, the last steps are only added now.
  size_t finishTraceOrCycle();
  /// Expands the logged steps from the checkpoint `at` up to position `end` into a Run, and advances `at`. The run
  /// starts with an empty summary step, as Run::Omission::annotators expect.
  static Run expandLoggedChunk(const StepLog &log, StepLog::Checkpoint &at, size_t end);
  /// Truncates the run to its first `steps` steps, in time linear in that number.
  void rewindTo(size_t steps);

  const Run &run() const { return recordedRun; }
  const Configuration &configuration() const { return networkState; }
  const ConcreteState &state() const { return programState; }
  std::vector<Valuation> values() const;
  /// Returns the run so far, with the explanation for this ending.
  Run runWithEnding(Run::Ending ending) const &;
  Run runWithEnding(Run::Ending ending) &&;

private:
  /// A step of the programs with its values.
  struct TakenStep {
    SystemStep step;
    std::vector<DataValue> inputs;
    ConcreteState stateBefore;
  };

  /// The middle of a long run: the steps that are stored only in compact form, and the components, transitions and
  /// variables that they involve.
  struct LoggedMiddle {
    StepLog log;
    StepLog::Checkpoint olderCheckpoint, newerCheckpoint;
    std::set<uint32_t> components = {};
    std::set<std::pair<uint32_t, uint32_t>> transitions = {};
    std::set<VariableId> changedVariables = {};
  };

  /// Returns true if the next step lies in the middle of a long run, and so is only stored in compact form. Sets up
  /// `loggedMiddle` if so.
  bool omitsNextStep();
  /// Advances past a step in the middle of a long run, recording only its transitions and the variables that it
  /// changes.
  void advancePastOmittedStep(const SystemStep &step, ConcreteState after);
  Run::Step summaryStepOf(LoggedMiddle omitted) const;
  void addStepsFromLog(const StepLog &log, StepLog::Checkpoint &at, size_t end);

  Run::Statement statementOf(std::pair<uint32_t, uint32_t> mover) const;
  void setInitialState(std::vector<DataValue> initialValues);
  Valuation valuationOf(VariableId id, const ConcreteState &state) const;
  void describeAndAdvance(const SystemStep &step, llvm::ArrayRef<DataValue> inputs, ConcreteState after,
                          Run::Step &described);
  bool takeMatchingProgramStep(const Step &step, Run::Step &described);
  bool matchesLtsState(const ComponentOrigin &origin, const StateMeaning &meaning, const ConcreteState &state) const;
  std::string nameOf(uint32_t program) const;
  std::optional<Run::Failure> failure() const;
  std::vector<std::string> failingComponentNames() const;

  Run recordedRun;
  Run::Detail detail;
  size_t startOfTraceOrCycle = 0; ///< The index at which the current trace or cycle begins.
  std::optional<LoggedMiddle> loggedMiddle;
  Configuration networkState;
  ConcreteState programState;
  std::optional<TakenStep> lastStep;
  std::vector<uint32_t>
      componentOfProgram; ///< For each program, the index of the network component that was built from it.
  std::map<Place, std::vector<SystemStep>> stepCache;
};

/// Evaluates the condition of an invariant or target in the recorder's state. `constraint` is the enabled transition of
/// the monitor that tests the condition.
Run::Condition conditionOf(const Monitor &monitor, const ProgramTransition &constraint, const Recorder &recorder);

/// These implement runOf() for a system whose transitions have nondeterministic choices (ProgramAction::choices). They
/// expand such a transition into one copy per choice, since a Recorder cannot handle choices.
Run runWithExpandedChoices(const ProgramSystem &system, const ProgramRun &run, Run::Detail detail);
Run runWithExpandedChoices(const Network &graph, llvm::ArrayRef<Step> trace, llvm::ArrayRef<Step> cycle,
                           Run::Detail detail);

/// Replays the moves of the monitored system `watched` from these initial values, as a run of `system`, which lacks the
/// monitor.
Run runWithoutMonitor(const ProgramSystem &watched, llvm::ArrayRef<Valuation> initialValues,
                      const InternedVector<ConcreteMove> &moves, std::shared_ptr<const ProgramSystem> system,
                      Run::Detail detail);
/// Returns the level of detail for recording a run that is derived from `run`: EndsOnly if `run` has omitted steps, and
/// otherwise AllSteps.
Run::Detail detailOf(const Run &run);

/// Returns the step at a position. Positions continue from the trace into the cycle.
inline const Run::Step &stepAt(const Run &run, size_t position) {
  return position < run.trace.size() ? run.trace[position] : run.cycle[position - run.trace.size()];
}
inline const ConcreteMove &moveAt(const Run &run, size_t position) {
  return stepAt(run, position).programMove;
}

Run::Ending endingOf(ReplayOutcome outcome);

/// These return the status of each process or component in a state in which nothing can happen: what it waits for, or
/// that it has ended.
std::vector<Run::ComponentStatus> componentStatusesAt(const Network &network, const Configuration &states);
std::vector<Run::ComponentStatus> componentStatusesAt(const ProgramSystem &system, const ConcreteState &state,
                                                      llvm::function_ref<std::string(uint32_t)> nameOf);

/// Marks a component as busy waiting (only computing and reading) on this cycle. Its reported statement is the first in
/// the source among those that it executes there.
void markAsSpinning(Run::ComponentStatus &leaf, llvm::ArrayRef<Run::Step> cycle);

/// Explains why a transition went to ERROR in this state, given the values that it received.
Run::Failure failureOf(const ProgramSystem &system, const ProgramTransition &transition, const ConcreteState &state,
                       llvm::ArrayRef<DataValue> received);

/// Returns true if this is the implicit component that holds the shared variables. Reports do not show it.
bool holdsSharedVariables(const Component &component);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_RECORDER_H
