//===- tenon/Check/Runs/Run.h - What a system did, step by step -----------===//
//
// A Run is the evidence against a property, from the engine to the report. It has the exact transitions that the engine
// took, and what people are told about them: labels, values, statements and how the run ends. Whoever shows or repeats
// a run reads it here, and never searches for it by its labels.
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
  std::string variable; ///< `Client.pw`
  DataValue value;
  DataType item = {};                ///< The type of the scalars or the sets that it holds.
  bool isInner = false;              ///< It belongs to a component of the library.
  std::optional<size_t> filled = {}; ///< In a buffer, only so many of its elements are in use.
  bool isScratch = false;            ///< The source has no such variable, so only a replay needs it.
  /// For the variables of a shared channel, people are shown these texts instead, one for each queue that matters.
  std::optional<std::vector<std::string>> queues = {};
  std::shared_ptr<const WrittenVariable> written = {}; ///< Without it, people see `variable` and text().
  std::string owner = {};                              ///< What people see in front of the written name: `Client(1).`.
  /// After a step, this names the elements of an array or the members of a set that have changed.
  std::optional<std::vector<std::string>> changed = {};
  /// locate() sets these texts, in which records have the names of their members. One column has those of the whole
  /// variable, and its other columns have an empty list.
  std::optional<std::vector<std::string>> named = {};

  bool isMutex() const { return written && written->isMutex; }
  std::string text() const { return printValue(value, item); }
  /// The name in the words of the source. A member of all records of an array is `p[..].id`.
  std::string shownName() const;
  /// The name of the value or set that has this element of `value`: `m[1][2]`, `p[1].id`.
  std::string shownName(size_t element) const;
  /// The whole value, with nested arrays. Of a large array, only what differs from the rest is listed.
  std::string shownValue() const;
  /// What has `changed`, as in `m[1][2] = true` and `s += 3`, or else the whole variable.
  std::vector<std::string> changes() const;
  /// Fills `changed`, in time linear in the value.
  void compareWith(const DataValue &before);
  /// Says what these elements are, whose positions are sorted. For many of them, it shows the whole variable.
  std::vector<std::string> describeElements(llvm::ArrayRef<size_t> elements) const;
};

Valuation valuationOf(const ProgramSystem &system, VariableId id, DataValue value);

/// Returns `x = 1` for each value that people want to see. Unused places of a buffer are left out, an empty buffer
/// altogether, and so are the variables of the library unless `withInner` is set.
std::vector<std::string> describeValues(llvm::ArrayRef<Valuation> values, bool withInner);
/// The same without Valuation::named, which is the form that JSON has as `changes`.
std::vector<std::string> describeColumns(llvm::ArrayRef<Valuation> values, bool withInner);

/// A place in the source. It has only its range until locate() fills in the rest, which outlives the source.
struct SourcePlace {
  llvm::SMRange range = {};
  std::string file = {};
  size_t line = 0; ///< It counts from 1, and is 0 if the place is not known.
  bool isIncluded = false;
  bool showsPath = false; ///< It is in a C program of several files, where only the whole path tells which is meant.

  /// `line 4`, or `<mutex>:4` in an included file, or `lib/part.c:4` if it shows its path. It is empty if the place is
  /// not known.
  std::string text() const;
};

struct Run {
  /// Which steps of a long run are described. With `Ends`, a summary step stands for its middle (OmittedSteps.h).
  enum class Detail { Whole, Ends };
  struct Omission;

  /// The statement by which a component takes part in a step.
  struct Statement {
    std::string component;
    SourcePlace source;
    bool isInner = false; ///< The component is a buffer, a monitor or one of the library.
  };

  /// Something that a step reads or changes. Two steps can change places unless one changes what the other uses.
  struct Use {
    static constexpr uint32_t All = ~uint32_t(0);
    uint32_t object = All;  ///< A variable of a model, or a place in the memory of a C program.
    uint32_t element = All; ///< The element of an array.
    bool isChange = false;
    friend auto operator<=>(const Use &, const Use &) = default;
  };

  /// A short trace leaves out the steps that have one of these roles.
  enum class Bookkeeping : uint8_t {
    None,
    Thread,  ///< It only starts or ends a thread, or only says where one waits at the end of the run.
    Counter, ///< It belongs to the head of a `for` loop, and uses nothing that is shared.
    LoopExit ///< The same for the test that ends the loop.
  };

  /// What a step of a C program does, and where.
  struct Code {
    std::string file; ///< Without its folders.
    unsigned line = 0;
    std::string text;
    std::string path = {};  ///< The file as the user or an `#include` has named it.
    bool showsPath = false; ///< As in SourcePlace.
  };

  struct Step {
    std::string action;               ///< `tau` if hidden.
    std::string hiddenAction;         ///< What a `tau` was before the system hid it; else empty.
    std::vector<std::string> movers;  ///< The components that took part; none where the system rests for ever.
    std::vector<std::string> fluents; ///< Temporal formulas: those of its fluents that are true after the step.
    std::vector<Valuation> values;    ///< Systems with data: the variables that the step sets.
    bool isAlone = false;             ///< A warning says that this action lacks its partner.
    std::string text = {}; ///< What people are shown for `action`, where that says more: `swap(0, 3) = true`.
    std::vector<Statement> statements = {}; ///< Processes of FSP have none.

    /// The action or channel in the model's table, hidden or not. A step of a network has its values in it.
    LabelId name = LabelTable::Tau;
    tenon::Step inNetwork = {};   ///< The step in Run::network, with the states that its movers go to.
    ConcreteMove inPrograms = {}; ///< The transitions in Run::programs, and what the environment sends.
    llvm::SmallVector<std::pair<uint32_t, Location>, 2> arrivals = {}; ///< The programs that go elsewhere, and where.
    /// In this silent step, the transition system of a component chooses its initial values.
    bool isInitialChoice = false;
    std::string reads = {}; ///< The shared variables that it reads, as in `x = 1, y = 0`. It then has a `text`.
    std::shared_ptr<const Code> code = {}; ///< Only a step of a C program has it.
    /// Where people are shown another text than JSON and saved runs have, these two parts make it up. It names the
    /// members of records, and has receives and indices as the source writes them.
    std::string namedText = {}, namedAsides = {};
    std::vector<std::pair<VariableId, size_t>> readElements = {}; ///< What `reads` is about.
    Bookkeeping bookkeeping = Bookkeeping::None;
    std::vector<Use> uses = {}; ///< Only a C program with threads has them here; see usesOfSteps().
    /// Only a summary step has this. Its movers, statements and values are those of all the steps that it stands for.
    std::shared_ptr<const Omission> omitted = {};

    /// The number of steps that it stands for.
    size_t length() const;
    std::string shownReads() const { return "(reads " + reads + ")"; }
    std::string shown() const { return text.empty() ? action : reads.empty() ? text : text + " " + shownReads(); }
    /// What people are shown for the step, without what it reads.
    std::string written() const;
    /// The same with what it reads.
    std::string named() const;
    /// `line 4` or `lines 4, 9`. The lines of inner components count only if nobody else moves.
    std::string lines() const;
  };

  enum class Ending {
    Open,     ///< The system could go on.
    Error,    ///< The culprit is in ERROR.
    Deadlock, ///< Nothing can happen, and `leaves` says why.
    Ended     ///< Nothing can happen, and that is no deadlock.
  };

  /// How a leaf stands in a deadlock, or where it is stuck. One that waits at several statements, as in a `select`, has
  /// an entry for each.
  struct Leaf {
    enum class Standing { Waits, Stopped, Ended, Idle, Spins };
    std::string name;
    Standing standing = Standing::Stopped;
    std::string state = {};                 ///< Its location, or the local process that it is in.
    std::string statement = {};             ///< A component waits at this statement,
    std::string obstacle = {};              ///< and for this: `y`, `room in c, which is full`.
    bool waitsForCondition = false;         ///< The obstacle is the condition of its own statement.
    std::vector<std::string> partners = {}; ///< Or it is these other leaves, as people know them.
    std::vector<std::string> offers = {};   ///< A process waits for one of these actions, which are in label order.
    SourcePlace source = {};
    /// For a process, these are the name and size of its LTS and the number of its state, by which locate() names it.
    std::string process = {};
    size_t stateCount = 0, number = 0;
  };

  /// A thread waits for something that has been taken and not given back.
  struct Wait {
    struct Holder {
      std::string name;
      size_t step = 0; ///< The position in the trace of the step that took it.
    };
    std::string thread;
    std::string resource;        ///< The name of a leaf, or of a shared variable: `m[1]`.
    std::vector<Holder> holders; ///< There is at least one, which may be the thread itself.
    llvm::SMLoc statement;       ///< Where the statement begins at which a component waits.
  };

  /// The statement at which a component went to ERROR.
  struct Failure {
    std::optional<FailureCauses::Kind> kind; ///< There is none if the source names ERROR as the next state.
    std::string statement;
    std::string detail; ///< `4 is not in 0..3`
    SourcePlace source;
  };

  /// The condition on variables that a run was looked for by, in its last state.
  struct Condition {
    enum class Outcome { Holds, Fails, Undefined };
    Outcome outcome = Outcome::Holds; ///< A target holds, and an invariant does not.
    std::string text;
    std::vector<Valuation> values; ///< Those of the variables that it reads.
    SourcePlace source;
    std::string part = {}; ///< The part that decides, which may be the whole.
    SourcePlace partSource = {};
    bool isPartOpposite = false;         ///< The part stands under a negation.
    std::string indices = {};            ///< The values of the quantifiers around the part: `i = 2, j = 0`.
    std::vector<std::string> reads = {}; ///< The elements that decide: `x[2] = 1`.
    std::string failure = {};            ///< Why it is undefined, unless a divisor or an index is to blame.
    bool readsMutex = false;             ///< One of `reads` is a clause, as in `m is free`.
    std::vector<std::pair<VariableId, size_t>> readElements = {}; ///< What `reads` is about.
    std::vector<std::string> namedReads = {}; ///< If locate() sets them, people see these instead of `reads`.

    /// As in: `x[i] < 2` at line 4 is false for i = 1, with x[1] = 2.
    std::string describe() const;
  };

  /// What one of the two threads in a data race can do next.
  struct Access {
    std::string thread, place;
    bool isWrite = false, isAtomic = false;
    std::string statement;
    SourcePlace source;
    /// The innermost call comes first, as in `add, called at line 12`. The locks are those that the thread holds.
    std::vector<std::string> calls, locks;
  };

  std::vector<Step> trace;
  std::vector<Step> cycle;              ///< Liveness: repeated for ever after the trace.
  std::vector<Valuation> initialValues; ///< For a system with data, the initial values of all variables.
  bool areInputs = false;               ///< Set for C programs, where `initialValues` are the program's inputs.
  bool areMoversFunctions = false;      ///< Set for a run of a C program that names functions, since it has no threads.
  Ending ending = Ending::Open;
  std::string culprit;                         ///< Safety: the first component in ERROR.
  std::vector<std::string> otherCulprits = {}; ///< They go to ERROR in the same step.
  std::optional<Failure> failure;
  SourcePlace fault = {}; ///< In a C program, this is the assertion that fails or the undefined behavior.
  std::optional<Condition> condition = {};
  std::vector<Access> race = {}; ///< There are two if the run ends in a data race, and otherwise none.
  /// The two accesses of each further race that a C program has, in other runs.
  std::vector<std::vector<Access>> otherRaces = {};
  std::vector<Leaf> leaves;
  ConcreteState stateOfLeaves = {}; ///< With leaves and programs, this is the state after the trace.
  std::vector<Wait> waits = {};     ///< locate() finds them for the leaves.
  /// Positions in `waits`. The thread of each holds the resource of the one before, and the first that of the last.
  std::vector<size_t> waitCycle = {};
  /// If the evidence is a word of visible labels, this is the word, and the run is one way to do it.
  std::optional<std::vector<std::string>> word = {};
  std::vector<std::string> starving; ///< Temporal formulas: the actions and fluents that are waited for in vain.
  std::map<std::string, std::string> shortNames; ///< What people are shown for the names of movers.

  /// What the run is a run of, with the property that watched. A run that was found on the transition systems of
  /// components with data has both. A mere word of labels, or a run of a C program, has neither.
  std::shared_ptr<const Network> network;
  std::shared_ptr<const ProgramSystem> programs;
  /// `programs` have no choices. If this is set, they are an excerpt of its copies (Program/ChosenMoves.h), and whoever
  /// wants to take other steps than those of the run asks withAllCopies().
  std::shared_ptr<const ProgramSystem> excerpted = {};

  const std::string &shown(const std::string &name) const {
    auto found = shortNames.find(name);
    return found == shortNames.end() ? name : found->second;
  }
  /// Whether the cycle only stands for a system that does nothing for ever.
  bool rests() const { return cycle.size() == 1 && cycle.front().movers.empty(); }
  /// The components of `network` that make up `system`, without what watches it. If the system was composed before it
  /// was searched, this is that one component.
  llvm::ArrayRef<Component> partOf(const Network &system) const;
  /// Says in whole lines how the run ends: what has failed, who waits for what, or that all is over. Unless it is
  /// `complete`, it lists only the first few of many leaves. It is empty if there is nothing to add to the steps.
  std::vector<std::string> describeEnding(bool complete) const;
  /// The same for `otherRaces`. Unless it is `complete`, only the first few have more than one line.
  std::vector<std::string> describeOtherRaces(bool complete) const;
};

/// The run of a network along steps that a search has found. Movers that the network lacks are left out. Where the
/// components have origins, each step is the first step of the programs that has its label and leads to the states
/// that its targets stand for. That takes as long as listing the steps of each state on the way.
Run runOf(std::shared_ptr<const Network> network, llvm::ArrayRef<Step> trace, llvm::ArrayRef<Step> cycle = {},
          Run::Detail detail = Run::Detail::Whole);
Run runOf(const Network &network, llvm::ArrayRef<Step> trace, llvm::ArrayRef<Step> cycle = {},
          Run::Detail detail = Run::Detail::Whole);

/// A mere word of labels.
Run runOfWord(llvm::ArrayRef<std::string> word);

/// The same for a run after which the leaves with these names are stuck. Those that move on its cycle spin.
Run stuckRunOf(const Network &network, const Lasso &lasso, llvm::ArrayRef<std::string> stuck, Run::Detail detail);

/// The run that an engine for data has found, which ends in a violation or else in a deadlock.
Run runOf(const ProgramSystem &system, const ProgramRun &run, Run::Detail detail = Run::Detail::Whole);

/// The run with programs that are no excerpt. There is none if their choices cannot be written out within the budget.
std::optional<Run> withAllCopies(Run run, const Budget &budget);

/// A run that was found with the monitor of an invariant or a target, as one of `system`, which lacks the monitor. It
/// ends where the monitor has taken a constraint, which becomes Run::condition. It has omissions if `run` has.
Run unwatchedRun(const Run &run, std::shared_ptr<const ProgramSystem> system);
/// The same for a run of a network whose first component is a property. `system` has the other components.
Run unwatchedRun(const Run &run, Network system);

/// Gives runs of a model their lines, and the names of the local processes in which they are stuck, and says who holds
/// what they wait for. For these names, each process is expanded once more, unless it is very large.
void locate(llvm::ArrayRef<Run *> runs, Lowering &lowering);
void locate(Run::Step &step, Lowering &lowering);
void locate(SourcePlace &place, Lowering &lowering);

} // namespace tenon

#endif // TENON_CHECK_RUNS_RUN_H
