//===- Recorder.h - A run in the making -----------------------------------===//

#ifndef TENON_LIB_CHECK_RUNS_RECORDER_H
#define TENON_LIB_CHECK_RUNS_RECORDER_H

#include "StepLog.h"

#include "tenon/Check/Runs/StepUses.h"
#include "tenon/Core/Search/Interpreter.h"
#include "tenon/Lower/FiniteProgram.h"

#include <set>

namespace tenon {

/// The value of a term of a step, in the state before it.
DataValue valueIn(const ConcreteState &state, llvm::ArrayRef<DataValue> inputs, Term term);
/// A null condition holds.
bool holdsIn(const ConcreteState &state, Term condition, llvm::ArrayRef<DataValue> inputs = {});
std::vector<DataValue> messageOf(const ConcreteState &state, const SystemStep &step, llvm::ArrayRef<DataValue> inputs);
/// The state after a step, or nothing if its guard does not hold.
std::optional<ConcreteState> successorOf(const ConcreteState &state, const SystemStep &step,
                                         llvm::ArrayRef<DataValue> inputs);
/// The state in which each variable without an initializer has the value nearest to zero.
ConcreteState leastInitialState(const ProgramSystem &system);
/// The state in which a run of this system begins.
ConcreteState firstStateOf(const Run &run, const ProgramSystem &system);
/// The names of those who take part in a step from this place.
std::vector<std::string> moversOf(const ProgramSystem &system, const SystemStep &step, const Place &from);
/// As describeStep(), but for people: an assignment, an `assert` and an `assume` read as they do in the source.
std::string writtenStep(const ProgramSystem &system, const SystemStep &step);
/// The text of a step with the indices of its label in brackets, as the source has them: `t[1].ask`. Steps that only
/// processes take keep the spelling of LTSA.
std::string withWrittenIndices(std::string text, const ProgramSystem &system,
                               llvm::ArrayRef<std::pair<uint32_t, uint32_t>> movers);
/// The action or channel of a step that the system hides. It is empty for any other step.
std::string hiddenNameOf(const ProgramSystem &system, const SystemStep &step);
/// What a step reads of the shared variables, such as `turn = 1`. It is empty if it reads none. All that it reads of
/// them is added to `elements`.
std::string sharedReadsOf(const ProgramSystem &system, const SystemStep &step, const ConcreteState &state,
                          std::vector<std::pair<VariableId, size_t>> *elements = nullptr);
/// Whether sharedReadsOf() tells the value of this variable.
bool isToldAsRead(VariableId id, const ProgramSystem &system);
/// Joins the first few of such texts.
std::string fewReadsOf(llvm::ArrayRef<std::string> reads);
/// What stands behind the text of a step that chooses a record, as in ` (with m = {id: 1})`. It is empty for other
/// steps.
std::string namedAsidesOf(const ProgramSystem &system, const SystemStep &step);

/// The parts of a guard without inputs that all have to become true, each with the value that its term needs.
std::vector<std::pair<Term, bool>> unmetPartsOf(Term guard, const ConcreteState &state);

/// Takes steps and writes down what they do. Searches and people make their runs with it, so both read alike.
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
  /// Describes the steps of a log from `at` to the position `end`, as Run::Omission::marks get them, and advances `at`.
  static Run pieceOf(const StepLog &log, StepLog::Checkpoint &at, size_t end);
  /// Forgets all but the first steps, in time linear in their number.
  void goBack(size_t steps);

  const Run &run() const { return recorded; }
  const Configuration &configuration() const { return states; }
  const ConcreteState &state() const { return now; }
  std::vector<Valuation> values() const;
  /// The run so far, with what there is to say if it ends in this way.
  Run endedBy(Run::Ending ending) const &;
  Run endedBy(Run::Ending ending) &&;

private:
  /// A step of the programs with its values.
  struct Taken {
    SystemStep step;
    std::vector<DataValue> inputs;
    ConcreteState before;
  };

  /// The steps that are not described yet, and what takes part in any of them.
  struct Middle {
    StepLog log;
    StepLog::Checkpoint older, newer;
    std::set<uint32_t> components = {};
    std::set<std::pair<uint32_t, uint32_t>> transitions = {};
    std::set<VariableId> changed = {};
  };

  /// Says whether the next step goes to `middle`, which it then has prepared.
  bool logsNextStep();
  /// Takes a step of the programs that is only logged.
  void pass(const SystemStep &step, ConcreteState after);
  Run::Step summaryOf(Middle omitted) const;
  void addFromLog(const StepLog &log, StepLog::Checkpoint &at, size_t end);

  Run::Statement statementOf(std::pair<uint32_t, uint32_t> mover) const;
  void begin(std::vector<DataValue> initialValues);
  Valuation valuationOf(VariableId id, const ConcreteState &state) const;
  void describe(const SystemStep &step, llvm::ArrayRef<DataValue> inputs, ConcreteState after, Run::Step &described);
  bool takeInPrograms(const Step &step, Run::Step &described);
  bool standsFor(const ComponentOrigin &origin, const StateMeaning &meaning, const ConcreteState &state) const;
  std::string nameOf(uint32_t program) const;
  std::optional<Run::Failure> failure() const;
  std::vector<std::string> failingParts() const;

  Run recorded;
  Run::Detail detail;
  size_t startOfPart = 0; ///< Where the trace or the cycle that is being recorded begins.
  std::optional<Middle> middle;
  Configuration states;
  ConcreteState now;
  std::optional<Taken> last;
  std::vector<uint32_t> componentOf; ///< For each program, the component of the network that it is in.
  std::map<Place, std::vector<SystemStep>> stepsAt;
};

/// What a constraint of the monitor of an invariant or a target, which can be taken now, says about the recorder's
/// state.
Run::Condition conditionOf(const Monitor &monitor, const ProgramTransition &constraint, const Recorder &recorder);

/// These are runOf() for a system with choices. A Recorder takes only copies.
Run runOfCopies(const ProgramSystem &system, const ProgramRun &run, Run::Detail detail);
Run runOfCopies(const Network &graph, llvm::ArrayRef<Step> trace, llvm::ArrayRef<Step> cycle, Run::Detail detail);

/// unwatchedRun() for moves of `watched`, which begin with these values.
Run unwatchedRun(const ProgramSystem &watched, llvm::ArrayRef<Valuation> initialValues,
                 const InternedVector<ConcreteMove> &moves, std::shared_ptr<const ProgramSystem> system,
                 Run::Detail detail);
/// The detail with which a run that is made of this one is to be recorded.
Run::Detail detailOf(const Run &run);

/// The step at a position that counts on through the cycle.
inline const Run::Step &stepAt(const Run &run, size_t position) {
  return position < run.trace.size() ? run.trace[position] : run.cycle[position - run.trace.size()];
}
inline const ConcreteMove &moveAt(const Run &run, size_t position) {
  return stepAt(run, position).inPrograms;
}

Run::Ending endingOf(ReplayOutcome outcome);

/// How the leaves stand in a state without steps.
std::vector<Run::Leaf> leavesAt(const Network &network, const Configuration &states);
std::vector<Run::Leaf> leavesAt(const ProgramSystem &system, const ConcreteState &state,
                                llvm::function_ref<std::string(uint32_t)> nameOf);

/// Says of a leaf that it only computes and reads on this cycle, at the statement that comes first in the source.
void describeSpin(Run::Leaf &leaf, llvm::ArrayRef<Run::Step> cycle);

/// Why a transition has gone to ERROR in this state, given the values that it has received.
Run::Failure failureOf(const ProgramSystem &system, const ProgramTransition &transition, const ConcreteState &state,
                       llvm::ArrayRef<DataValue> received);

/// Whether it is the provider of shared variables, which people are not shown.
bool providesShared(const Component &component);

} // namespace tenon

#endif // TENON_LIB_CHECK_RUNS_RECORDER_H
