//===- tenon/Check/Runs/Run.h - Counterexamples and witnesses -------------===//
//
// A Run is a counterexample or witness, as an engine passes it to the report. It holds the exact transitions that the
// engine took, and their description: labels, values, statements and how the run ends. Reports and replays read a run
// from here, and never reconstruct it from its labels.
//
// The *movers* of a step are the processes and components that take part in it. A variable of the source is lowered to
// one or more program variables (*columns*), such as one for each member of a record.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_RUNS_RUN_H
#define TENON_CHECK_RUNS_RUN_H

#include "tenon/Core/Program/TraceFormula.h"
#include "tenon/Core/Search/Liveness.h"

#include <map>

namespace tenon {

class Lowering;

/// A variable of a system with data, and its value.
struct Valuation {
  std::string variable; ///< The name of the program variable, such as `Client.pw`.
  DataValue value;
  DataType elementType = {}; ///< The type of the value's elements, which are scalars or sets.
  bool isInternal = false;   ///< True if the variable is internal to the library, so that reports hide it by default.
  std::optional<size_t> usedElementCount = {}; ///< For a buffer, the number of elements that are in use.
  bool isScratch = false; ///< True if the variable is an auxiliary one that lowering has added. Only a replay needs it.
  /// For a variable that stores a shared channel, the texts that reports show instead of it, such as `net[1] = [3, 0]`,
  /// one for each queue to be shown.
  std::optional<std::vector<std::string>> queueTexts = {};
  /// The source variable, and the path within it, that this variable was lowered from. If null, reports show `variable`
  /// and text().
  std::shared_ptr<const ColumnPath> sourcePath = {};
  std::string ownerPrefix = {}; ///< The prefix of the name in reports, such as `Client(1).`.
  /// The texts of the array elements or set members that a step has changed.
  std::optional<std::vector<std::string>> changedTexts = {};
  /// Display texts that include the member names of records, set by addSourceInfo(). If a source variable is lowered to
  /// several variables, one of them holds the texts for the whole, and the others hold an empty list.
  std::optional<std::vector<std::string>> textsWithMemberNames = {};

  bool isMutex() const { return sourcePath && sourcePath->isMutex; }
  std::string text() const { return printValue(value, elementType); }
  /// Returns the variable's name as the source writes it. The member `id` of all records of an array `p` is named
  /// `p[..].id`.
  std::string shownName() const;
  /// Returns the name of the scalar or set that contains this element of `value`: `m[1][2]`, `p[1].id`.
  std::string shownName(size_t element) const;
  /// Returns the whole value as text. For a large array, it lists only the elements that differ from the rest.
  std::string shownValue() const;
  /// Returns the texts in `changedTexts`, such as `m[1][2] = true` and `s += 3`, or else the text of the whole
  /// variable.
  std::vector<std::string> describeChanges() const;
  /// Sets `changedTexts` to describe how the value differs from `before`. Takes time linear in the value.
  void recordChangesSince(const DataValue &before);
  /// Returns texts such as `m[1] = 3` for the elements at these sorted positions, or one text for the whole variable if
  /// there are many.
  std::vector<std::string> describeElements(llvm::ArrayRef<size_t> elements) const;
};

Valuation valuationOf(const ProgramSystem &system, VariableId id, DataValue value);

/// Returns a text such as `x = 1` for each value that reports show. It omits empty buffers, the unused slots of
/// buffers, and the variables of the library unless `withInternal` is set.
std::vector<std::string> describeValues(llvm::ArrayRef<Valuation> values, bool withInternal);

/// A location in the source. Only `range` is set until addSourceInfo() fills in the other members, which stay valid
/// after the source text is freed.
struct SourcePlace {
  llvm::SMRange range = {};
  std::string file = {};
  size_t line = 0; ///< The line number from 1, or 0 if the location is unknown.
  bool isIncluded = false;
  bool showsPath = false; ///< True if a C program has several files, so that only the whole path identifies this one.

  /// Returns `line 4`, or `<mutex>:4` in an included file, or `lib/part.c:4` if `showsPath` is set. The text is empty
  /// if the location is unknown.
  std::string text() const;
};

struct Run {
  /// Which steps of a long run are recorded in full. With `EndsOnly`, one summary step replaces the middle of the run
  /// (OmittedSteps.h).
  enum class Detail { AllSteps, EndsOnly };
  struct Omission;

  /// The statement by which a component takes part in a step.
  struct Statement {
    std::string component;
    SourcePlace source;
    bool isInternal = false; ///< True if the component is a buffer, a monitor or part of the library.
  };

  /// An access of a step to a variable. Two steps commute unless one changes what the other accesses.
  struct MemoryAccess {
    static constexpr uint32_t All = ~uint32_t(0);
    uint32_t object = All;  ///< The ID of a model's variable, or of a memory location in a C program.
    uint32_t element = All; ///< The index of the accessed array element, or All.
    bool isWrite = false;
    friend auto operator<=>(const MemoryAccess &, const MemoryAccess &) = default;
  };

  /// The kinds of routine steps that a short trace hides.
  enum class Bookkeeping : uint8_t {
    None,
    ThreadStartOrEnd, ///< The step only starts or ends a thread, or only shows where one waits at the end of the run.
    LoopCounter,      ///< The step belongs to the header of a `for` loop, and accesses no shared variable.
    LoopExit          ///< The step is the test that ends a `for` loop.
  };

  /// What a step of a C program does, and where.
  struct CSourceLine {
    std::string file; ///< The name of the file, without its folders.
    unsigned line = 0;
    std::string text;
    std::string path = {};  ///< The file as the user or an `#include` has named it.
    bool showsPath = false; ///< True if the C program has several files, so that reports must show `path`.
  };

  struct Step {
    std::string action;               ///< The label of the step, which is `tau` if it is hidden.
    std::string hiddenAction;         ///< The original label of a hidden step. It is empty for any other step.
    std::vector<std::string> movers;  ///< The components that take part. Empty if the system stays idle for ever.
    std::vector<std::string> fluents; ///< The fluents of the temporal formula that are true after the step.
    std::vector<Valuation> values;    ///< The variables that the step assigns, with their new values.
    bool hasNoSyncPartner = false;    ///< True if a warning says that this action has no partner to synchronize with.
    std::string text = {}; ///< The text that reports show if it says more than `action`: `swap(0, 3) = true`.
    std::vector<Statement> statements =
        {}; ///< The statements that the participating components execute. FSP processes have none.

    /// The ID of the action or channel in the model's label table, even if it is hidden. For a step of a network, this
    /// label includes the values of the message.
    LabelId labelId = LabelTable::Tau;
    tenon::Step networkStep =
        {}; ///< The same step as a step of Run::network, with the target state of each participant.
    ConcreteMove programMove =
        {}; ///< The transitions of Run::programs that the step takes, and the input values that the environment sends.
    /// Each program whose location changes, with its new location.
    llvm::SmallVector<std::pair<uint32_t, Location>, 2> newLocations = {};
    /// True for the silent step in which the transition system of a component chooses its initial values.
    bool isInitialChoice = false;
    /// The shared variables that the step reads, as in `x = 1, y = 0`. If this is not empty, neither is `text`.
    std::string readsText = {};
    std::shared_ptr<const CSourceLine> cSourceLine =
        {};                      ///< The source line of a step of a C program. It is null for other steps.
    std::string traceNotes = {}; ///< The remarks that follow `text`, such as ` (lost)`.
    std::vector<std::pair<VariableId, size_t>> readElements =
        {}; ///< The variables and elements that `readsText` describes.
    Bookkeeping bookkeeping = Bookkeeping::None;
    std::vector<MemoryAccess> accesses =
        {}; ///< The memory accesses of a step of a C program with threads. For models, see accessesOfSteps().
    /// Set if this step summarizes the omitted middle of a long run. The step's `movers`, `statements` and `values`
    /// then cover all the omitted steps.
    std::shared_ptr<const Omission> omittedSteps = {};

    /// Returns the number of steps that this entry represents: 1, or the number of omitted steps for a summary step.
    size_t representedStepCount() const;
    std::string shownReads() const { return "(reads " + readsText + ")"; }
    /// Returns the text of the step, without the values that it reads. A hidden action reads `tau (a)`.
    std::string textWithoutReads() const;
    /// Returns the text of the step, followed by the values that it reads. All reports show this text, including JSON.
    std::string textWithReads() const;
    /// Returns the step's source lines, as `line 4` or `lines 4, 9`. The lines of buffers, monitors and library
    /// components count only if no other component takes part.
    std::string describeSourceLines() const;
  };

  enum class Ending {
    Unfinished, ///< The system could take further steps.
    Error,      ///< The component `failingComponent` is in ERROR.
    Deadlock,   ///< Nothing can happen, and `componentStatuses` says why.
    Ended       ///< Nothing can happen, because all processes and components have ended or are idle.
  };

  /// The status of a process or component in a deadlock, or of one that is stuck while others continue. A component
  /// that waits at several statements, as in a `select`, has an entry for each.
  struct ComponentStatus {
    enum class Kind { Waits, Stopped, Ended, Idle, Spins };
    std::string name;
    Kind kind = Kind::Stopped;
    std::string state =
        {}; ///< The name of the component's location, or of the local process that an FSP process is in.
    std::string statement = {};     ///< The statement at which a component waits.
    std::string waitReason = {};    ///< What the component waits for, such as `y` or `room in c, which is full`.
    bool waitsForCondition = false; ///< True if the component waits for the guard of its own statement to become true.
    std::vector<std::string> awaitedComponents =
        {}; ///< The displayed names of the processes and components that this one waits for.
    std::vector<std::string> offeredActions = {}; ///< The actions that a process waits for, in label order.
    SourcePlace source = {};
    /// For an FSP process, the name of its LTS. addSourceInfo() uses it, with `stateCount` and `stateNumber`, to find
    /// the source name of the current state.
    std::string process = {};
    size_t stateCount = 0, stateNumber = 0;
  };

  /// A thread that waits for a resource, such as a lock, which has been acquired and not released.
  struct ResourceWait {
    struct Holder {
      std::string name;
      size_t acquiringStep = 0; ///< The position in the trace of the step that acquired the resource.
    };
    std::string thread;
    std::string resource; ///< The name of a process or component, or of a shared variable such as `m[1]`.
    /// The threads that hold the resource. There is at least one, which may be the waiting thread.
    std::vector<Holder> holders;
    llvm::SMLoc statement; ///< The beginning of the statement at which a component waits.
  };

  /// The statement at which a component went to ERROR.
  struct Failure {
    /// The kind of failure. It is empty if the source names ERROR as the next state.
    std::optional<FailureCauses::Kind> kind;
    std::string statement;
    std::string detail; ///< The cause, such as `4 is not in 0..3`.
    SourcePlace source;
  };

  /// The invariant or reachability target that the search was about, evaluated in the last state of the run.
  struct Condition {
    enum class Outcome { Holds, Fails, Undefined };
    Outcome outcome = Outcome::Holds; ///< Holds for a reached target, and Fails for a violated invariant.
    std::string text;
    std::vector<Valuation> values; ///< The values of the variables that the condition reads.
    SourcePlace source;
    std::string decidingPart = {}; ///< The subexpression that decides the outcome, which may be the whole condition.
    SourcePlace decidingPartSource = {};
    bool isPartNegated = false; ///< True if `decidingPart` is negated in the condition.
    std::string quantifierValues =
        {}; ///< The values of the quantified variables around `decidingPart`, such as `i = 2, j = 0`.
    std::vector<std::string> decidingValues = {}; ///< The values that decide the outcome, such as `x[2] = 1`.
    std::string undefinedReason = {}; ///< Why the condition is undefined, unless a divisor or an index is the cause.
    bool readsMutex = false;          ///< True if one of `decidingValues` is a phrase about a mutex, as in `m is free`.
    std::vector<std::pair<VariableId, size_t>> readElements =
        {}; ///< The variables and elements that `decidingValues` describes.

    /// Returns a sentence such as "`x[i] < 2` at line 4 is false for i = 1, with x[1] = 2".
    std::string describe() const;
  };

  /// The next access of one of the two threads in a data race.
  struct RacingAccess {
    std::string thread, accessedName;
    bool isWrite = false, isAtomic = false;
    std::string statement;
    SourcePlace source;
    /// The call stack, innermost first, as in `add, called at line 12`, and the locks that the thread holds.
    std::vector<std::string> callStack, heldLocks;
  };

  std::vector<Step> trace;
  std::vector<Step> cycle; ///< The steps that repeat for ever after the trace, if the run violates liveness.
  std::vector<Valuation> initialValues; ///< For a system with data, the initial values of all variables.
  bool initialValuesAreInputs = false;  ///< True for C programs, where `initialValues` are the program's inputs.
  bool moversAreFunctions =
      false; ///< True if Step::movers holds function names instead of threads, as for a C program without threads.
  Ending ending = Ending::Unfinished;
  std::string failingComponent;                         ///< The first component in ERROR, if the run violates safety.
  std::vector<std::string> otherFailingComponents = {}; ///< The other components that go to ERROR in the same step.
  std::optional<Failure> failure;
  SourcePlace faultLocation = {}; ///< For a C program, the failing assertion or the undefined behavior.
  std::optional<Condition> condition = {};
  std::vector<RacingAccess> race = {}; ///< The two accesses, if the run ends in a data race.
  /// The two accesses of each further race that a C program has, in other runs.
  std::vector<std::vector<RacingAccess>> otherRaces = {};
  std::vector<ComponentStatus> componentStatuses;
  ConcreteState stateAfterTrace =
      {}; ///< The state after the trace. It is set if the run has `componentStatuses` and `programs`.
  std::vector<ResourceWait> resourceWaits =
      {}; ///< The resources, such as locks, that the blocked components wait for. addSourceInfo() finds them.
  /// A cycle in the wait-for graph, as indices into `resourceWaits`. The resource of each entry is held by the thread
  /// of the next, and that of the last entry by the thread of the first.
  std::vector<size_t> waitCycle = {};
  /// If the counterexample is a sequence of visible labels, that sequence. The run is then one execution that produces
  /// it.
  std::optional<std::vector<std::string>> visibleLabels = {};
  /// The actions and fluents that a temporal formula waits for, and that never occur in the cycle.
  std::vector<std::string> neverOccurringNames;
  std::map<std::string, std::string>
      displayNames; ///< Maps the name of each process or component to the name that reports display.

  /// The system of the run, including the property that observed it, as a network of LTSs and as programs. Both are set
  /// if the run was found on LTSs that were built from components with data. Neither is set for a mere sequence of
  /// labels, or for a C program.
  std::shared_ptr<const Network> network;
  std::shared_ptr<const ProgramSystem> programs;
  /// The original system, if its transitions have nondeterministic choices. `programs` then has copies of these
  /// transitions only for the choices that the run makes (Program/ChosenMoves.h). Use withChoicesExpanded() to take
  /// other steps than those of the run.
  std::shared_ptr<const ProgramSystem> unexpandedSystem = {};

  const std::string &displayNameOf(const std::string &name) const {
    auto found = displayNames.find(name);
    return found == displayNames.end() ? name : found->second;
  }
  /// Whether the cycle is only a placeholder for a system that stays idle for ever.
  bool isIdleForever() const { return cycle.size() == 1 && cycle.front().movers.empty(); }
  /// Returns the components of `network` that make up `system`, without its observers. If the system was composed
  /// before the search, that is one component.
  llvm::ArrayRef<Component> componentsOfSystem(const Network &system) const;
  /// Describes how the run ends, in lines of text: what has failed, who waits for what, or that all components have
  /// ended. Unless `complete` is set, only the first few components are listed. The result is empty if there is nothing
  /// to add to the steps.
  std::vector<std::string> describeEnding(bool complete) const;
  /// Describes `otherRaces` as lines of text. Unless `complete` is set, only the first few races get more than one
  /// line.
  std::vector<std::string> describeOtherRaces(bool complete) const;
};

/// Builds the Run for the steps that a search has found in a network. Participants that the network lacks are dropped.
/// If the components were built from programs, each step is matched with the first step of the programs that has its
/// label and its target states. That costs as much as listing the steps of each state of the run.
Run runOf(std::shared_ptr<const Network> network, llvm::ArrayRef<Step> trace, llvm::ArrayRef<Step> cycle = {},
          Run::Detail detail = Run::Detail::AllSteps);
Run runOf(const Network &network, llvm::ArrayRef<Step> trace, llvm::ArrayRef<Step> cycle = {},
          Run::Detail detail = Run::Detail::AllSteps);

/// Returns a run that has only these labels, and no system.
Run runOfWord(llvm::ArrayRef<std::string> word);

/// Like runOf(), for a lasso on which the components named in `stuck` make no progress. Those of them that take steps
/// on its cycle are marked as busy waiting.
Run stuckRunOf(const Network &network, const Lasso &lasso, llvm::ArrayRef<std::string> stuck, Run::Detail detail);

/// Builds the Run for a counterexample that an engine has found in a system with data. It ends in a violation, or else
/// in a deadlock.
Run runOf(const ProgramSystem &system, const ProgramRun &run, Run::Detail detail = Run::Detail::AllSteps);

/// Returns the run, with each of its programs' transitions expanded into one copy per nondeterministic choice. Returns
/// nothing if that exceeds the budget.
std::optional<Run> withChoicesExpanded(Run run, const Budget &budget);

/// Converts a run that was found with the monitor of an invariant or a target into a run of `system`, which lacks the
/// monitor. The result ends where the monitor has tested its condition, which becomes Run::condition. If the middle of
/// `run` is omitted, so is that of the result.
Run runWithoutMonitor(const Run &run, std::shared_ptr<const ProgramSystem> system);
/// Converts a run of a network whose first component is a property into a run of `system`, which has the other
/// components.
Run runWithoutMonitor(const Run &run, Network system);

/// Completes these runs with information from the source: line numbers, the names of the local processes in which
/// processes are stuck, and the holders of the resources that they wait for. To find the names, this expands each
/// process once more, unless the process is very large.
void addSourceInfo(llvm::ArrayRef<Run *> runs, Lowering &lowering);
void addSourceInfo(Run::Step &step, Lowering &lowering);
void addSourceInfo(SourcePlace &place, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_RUNS_RUN_H
