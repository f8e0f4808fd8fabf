//===- tenon/Check/Goals/Engine.h - The interface of engines --------------===//
//
// An engine has a name, says why it cannot take a task, and runs under a budget. All engines are listed in one table,
// from which the options, `using`, the help and the completions take their methods.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_CHECK_GOALS_ENGINE_H
#define TENON_CHECK_GOALS_ENGINE_H

#include "tenon/Check/Certify/Certify.h"
#include "tenon/Check/Goals/Evidence.h"
#include "tenon/Check/Goals/Question.h"
#include "tenon/Core/Ltl/Buchi.h"
#include "tenon/Core/Program/Features.h"
#include "tenon/Lower/Finite/FiniteProgram.h"
#include "tenon/Lower/Lowered.h"

#include <any>
#include <variant>

namespace tenon {

class DiagnosticEngine;
class Lowering;
class Reviewer;
class Worker;
struct SystemModel;

/// The work allowed for each state of Task::maxStates. Engines that do not enumerate states use this factor to convert
/// a state limit into a work limit.
constexpr Work WorkPerAllowedState = 200;

/// The kind of counterexample that an engine should deliver when programs are violated.
enum class WantedCounterexample {
  None,  ///< The caller needs only the verdict, so the counterexample may be missing.
  Any,   ///< The counterexample only has to identify what is violated.
  Short, ///< Users will read the counterexample, so a short one is worth a second search.
};

/// When the explicit-state search of programs turns on its reduction passes.
enum class ReductionStart {
  AfterUnreducedSearch,      ///< A search without reductions comes first, and suffices for a small system.
  AfterShortUnreducedSearch, ///< The search without reductions may be cut short, because the system is already known
                             ///< not to be small.
  AtOnce, ///< Reductions are used from the start, even for a small system or when a certificate is wanted.
};

/// Asks whether the system can reach ERROR or a deadlock.
struct SafetyAim {
  /// The faults to look for, and whether to stop at the first, as in SafetyOptions. A task on programs normally wants
  /// only one kind. If it wants both, it asks about deadlock, and the explicit-state search also stops if the monitor
  /// fails.
  bool wantError = true, wantDeadlock = false, stopAtFirst = false;
  /// How much of a long counterexample an engine has to describe.
  Run::Detail runDetail = Run::Detail::AllSteps;
  /// If set, an engine may prove that the task's system cannot reach ERROR indirectly: by proving that the question's
  /// original system cannot reach ERROR and satisfies the named properties. Reset this when reusing the aim for another
  /// system.
  std::optional<std::vector<std::string>> impliedByProperties = {};

  // The remaining members apply only to tasks on programs (Task::programs).
  WantedCounterexample wantedCounterexample = WantedCounterexample::Short;
  ReductionStart reductionStart = ReductionStart::AfterUnreducedSearch;
  /// True if the engine should set ProgramEvidence::hitsBound.
  bool reportsBoundHit = false;
  /// True if ProgramEvidence::invariant is wanted, even if that takes a second search of a small system.
  bool showsInvariant = false;
  /// If set, an engine calls this as soon as it knows that the programs are violated, before it builds the
  /// counterexample. If the callback returns true, the counterexample may be missing when the budget ends.
  std::function<bool(const ProgramSystem &)> onViolation = {};
};

/// The aim of a progress check: every terminal set (bottom SCC) must meet these requirements.
using ProgressAim = llvm::ArrayRef<ProgressRequirement>;

/// Asks whether some run violates a formula. `monitor` is set if bad prefixes decide the formula, and
/// `violationAutomaton` otherwise.
struct FormulaAim {
  FormulaQuestion question;
  LtsRef monitor = nullptr;
  std::shared_ptr<const BuchiAutomaton> violationAutomaton = nullptr;
};

/// How much effort goes into checking a verdict with independent code. The enumerators are in order of increasing
/// effort.
enum class Certification {
  None,
  IfAffordable, ///< A proof without Finding::certificate may remain uncertified if the system is large.
  Required,     ///< A proof should come with Finding::certificate, since otherwise every state must be visited.
};

/// Tells an engine how it is being scheduled, such as alone or in turns with others. decide() fills this in.
struct Scheduling {
  enum class Role {
    /// The engine runs first. If it gives up, others may follow.
    Primary,
    /// The engine takes turns with the primary engine, which searches the whole system. So it need not fall back on a
    /// full
    /// search, and may run indefinitely, since it is stopped once another engine answers.
    Secondary,
    /// The caller has chosen the engine, and it runs alone. It should count the states and transitions of the unreduced
    /// system, even at extra cost.
    ChosenByCaller,
  };
  Role role = Role::Primary;
  /// If set, the work after a fault is found, such as shortening the counterexample, is charged to this budget. The
  /// engine then need not wait for further turns.
  const Budget *shorteningBudget = nullptr;
  /// If set, the primary engine calls this with the factor by which it expects symmetry reduction to shrink the state
  /// space.
  std::function<void(double states)> onSymmetry = {};
  /// Starts a worker process. It is set for an engine that needsWorkerProcess(), if the host has workers. See
  /// runInWorker().
  std::function<std::unique_ptr<Worker>(llvm::function_ref<std::string()>)> startWorker = {};
  /// The Finding::resultForDependents of this engine's predecessor (TurnPolicy::predecessor), once that has ended.
  std::any predecessorResult = {};
};

/// The input of an engine: what to look for, and the system in at most one lowered form, which the task does not own.
struct Task {
  std::variant<SafetyAim, ProgressAim, FormulaAim> aim;
  const Network *network = nullptr; ///< The system as a network, or null. The property, if any, is the first component.
  const ProgramSystem *programs = nullptr; ///< The system as programs, or null. The property is their monitor.
  /// The question that the task comes from, and its model's lowering. Both are null for a system that is not in the
  /// model, such as a premise of an assume-guarantee rule.
  const Question *question = nullptr;
  Lowering *lowering = nullptr;
  unsigned jobs = 1;
  Certification certification = Certification::None;
  /// The engine gives up with Budget::Limit::States at about this many explicit or symbolic states. 0 means no limit.
  uint64_t maxStates = 0, maxSymbolicStates = 0;
  /// If nonzero, the primary engine (which runs first) stops with Budget::Limit::Memory at this many states. The others
  /// continue.
  uint64_t maxStatesOfPrimary = 0;
  /// The table of engines, for an engine that has subtasks. decide() sets it.
  const EngineTable *engines = nullptr;
  /// Lowers the task's system and property to a network of LTSs, unless that takes more than about the given work. The
  /// engines that need one LTS per component then run on that network. No engine is running during the call.
  std::function<std::optional<Network>(Work)> lowerToNetwork = {};
  Scheduling scheduling = {};

  /// Returns `aim`, which must hold a SafetyAim. A task on programs always has one.
  SafetyAim &safetyAim() { return std::get<SafetyAim>(aim); }
  const SafetyAim &safetyAim() const { return std::get<SafetyAim>(aim); }
  bool wantsCertification() const { return certification != Certification::None; }
  bool isSecondaryEngine() const { return scheduling.role == Scheduling::Role::Secondary; }
  bool wantsUnreducedCounts() const { return scheduling.role == Scheduling::Role::ChosenByCaller; }
};

/// The result of an engine, which the checker turns into an Answer. Its member `result` holds the search result for the
/// task's aim if a network was searched, evidence (Evidence.h) from any other engine, or the failure to lower the
/// system.
struct Finding {
  /// The components and assumptions that a proof about a network has used, if it did not need the whole system.
  struct CompositionalProof {
    std::vector<std::string> components = {};
    std::vector<AssumptionReport> assumptions = {};
  };
  /// The time and memory that the task has taken.
  struct Cost {
    Work work = 0; ///< The total work of all engines. decide() sets it.
    /// If the primary engine ran out of memory, the number of states that it had stored. Otherwise 0. decide() sets
    /// this.
    uint64_t statesAtMemoryLimit = 0;
    /// True if the search was distributed, and this process alone lacks the memory for a liveness search of the same
    /// states.
    bool livenessExceedsLocalMemory = false;
  };
  /// If ERROR and deadlock were decided by two separate searches, this describes the first search.
  struct EarlierSearch {
    std::shared_ptr<const Finding> finding;
    bool isAboutDeadlock; ///< True if the earlier search has decided deadlock, and false if it has decided ERROR.
  };
  /// A system that was derived from the task's programs. At most one member is set.
  struct DerivedSystem {
    std::shared_ptr<const Network> network = {};
    std::shared_ptr<const ProgramSystem> programs = {};
  };

  std::variant<LoweringFailure, SafetySearch, ProgressSearch, AcceptanceSearch, ProgramEvidence,
               AssumeGuaranteeEvidence, InterfaceEvidence>
      result;
  Budget::Limit limit = Budget::Limit::None; ///< The limit that stopped the engine early, if any.
  std::vector<std::string> notes = {}; ///< User-visible: which techniques were used, or why a method does not apply.
  const Engine *engine = nullptr;      ///< The engine that found this. The schedule sets it.
  bool needsShortening = false;        ///< True if the traces may be needlessly long, so that decide() shortens them.
  /// If set, this function certifies everything that the search claims to hold, with independent code and from evidence
  /// that the search has kept. It returns nullopt if the budget ends. If unset, certification visits all states.
  std::function<std::optional<bool>(const Budget &)> certificate = {};
  CompositionalProof compositionalProof = {};
  std::vector<EngineProgress> engineProgress = {}; ///< How far each engine has got, if none has decided the task.
  /// The explanation if the engine gave up on its own, with Budget::Limit::States. Reports show it instead of the
  /// limit.
  std::string reason = {};
  Cost cost = {};
  std::optional<EarlierSearch> earlierSearch =
      {}; ///< If set, the counterexample of the earlier search is also copied into `result`.
  DerivedSystem searchedSystem =
      {}; ///< The system that the engine has worked on, if that differs from the task's system.
  /// Data for other code in the engine's own library, such as facts for the engines that name it as
  /// TurnPolicy::predecessor.
  std::any resultForDependents = {};

  /// Returns the finding that has decided deadlock (if `isDeadlock`) or ERROR: either this one, or that of
  /// `earlierSearch`.
  const Finding &forDeadlockOrError(bool isDeadlock) const {
    return earlierSearch && earlierSearch->isAboutDeadlock == isDeadlock ? *earlierSearch->finding : *this;
  }

  /// Returns `result` as a Claim, the base of all evidence types. Null if `result` is not evidence, as after a network
  /// search.
  const Claim *claim() const;
  /// Returns Violated if any fault was found, Holds if the search is complete, and otherwise Unknown.
  Verdict verdict() const;
};

/// The error for a bug in Tenon that an engine has detected. Unlike other errors of an engine, it does not pass the
/// task on to the next engine, whose answer would hide the bug.
class InternalError : public llvm::ErrorInfo<InternalError> {
public:
  explicit InternalError(std::string sentence) : text(std::move(sentence)) {}
  void log(llvm::raw_ostream &os) const override { os << text; }
  std::error_code convertToErrorCode() const override { return llvm::inconvertibleErrorCode(); }

  static char ID;

private:
  std::string text;
};

/// The error for an engine that cannot proceed because of the user's input, such as a partition that puts all
/// components into one group. It becomes a diagnostic if the goal names the engine.
class UnsuitableSystem : public llvm::ErrorInfo<UnsuitableSystem, llvm::StringError> {
public:
  explicit UnsuitableSystem(const llvm::Twine &clause) : ErrorInfo(clause, llvm::inconvertibleErrorCode()) {}

  static char ID;
};

/// A verification method. An engine keeps no state between runs.
class Engine {
public:
  /// The form of the system that an engine reads. With Source, it lowers what it needs by itself.
  enum class Input { Network, Programs, Source };

  Engine(llvm::StringRef name, llvm::StringRef summary, Input input) : name(name), summary(summary), input(input) {}
  virtual ~Engine() = default;

  /// Returns why the engine cannot take the task, as a clause such as "the system has action priority". Empty if it
  /// can.
  virtual std::string obstacle(const Task &task) const = 0;
  /// Returns why the schedule should skip the engine: its obstacle, or that it would only repeat the work of others.
  virtual std::string obstacleInSchedule(const Task &task) const { return obstacle(task); }
  /// Returns the features that the engine supports for this task. It declines all others.
  virtual FeatureSet features(const Task &) const { return {}; }
  /// Returns why the engine cannot take the task: the result of obstacle() or obstacleInSchedule(), or else a clause
  /// about unsupported features. Empty if the engine can take the task.
  std::string whyUnsupported(const Task &task, bool isInSchedule = false) const;
  /// Answers a task for which whyUnsupported() is empty. Fails if the engine turns out to be inapplicable only while it
  /// runs, or with an InternalError.
  virtual llvm::Expected<Finding> run(const Task &task, const Budget &budget) const = 0;
  /// Calls run(), but fails if whyUnsupported() is not empty.
  llvm::Expected<Finding> runIfSupported(const Task &task, const Budget &budget) const;
  /// Whether this engine, whose input is a network, also accepts a system with data in the form of programs.
  virtual bool alsoReadsPrograms() const { return false; }
  /// Whether choosing this engine turns on the reduction passes when programs are searched or turned into a graph.
  virtual bool usesReductions() const { return false; }
  /// Whether the engine is useful only if each component has its own LTS.
  virtual bool needsComponentLts() const { return false; }
  /// Whether the engine has work that cannot be paused or may crash. It does that work through runInWorker().
  virtual bool needsWorkerProcess() const { return false; }
  /// Whether the engine searches systems that may have infinitely many states. If it is the primary engine, only
  /// engines for programs take turns with it. Each of them gets as much work as the primary engine, and continues if
  /// that gives up.
  virtual bool handlesInfiniteStates() const { return false; }
  /// Returns the name that reports use for the engine.
  virtual llvm::StringRef displayName() const { return name; }
  /// Formats the reason why the engine declined a task as "the NAME method does not apply: REASON".
  std::string refusalMessage(llvm::Error obstacle) const;
  /// Returns the InternalError for a trace of this engine that does not replay.
  llvm::Error replayError() const;

  const llvm::StringRef name;    ///< The name for `--method` and `using`. Empty if users cannot choose the engine.
  const llvm::StringRef summary; ///< The engine's line in the help.
  const Input input;
};

/// Returns the language features that a task uses, in the form of system that `input` selects. The result is empty for
/// a network, because lowering to a network has already handled or rejected all features.
FeatureSet featuresOf(const Task &task, Engine::Input input);

/// Whether a run of programs was replayed without a problem and, unless `isDeadlock`, ends in a violation.
bool isConfirmedByReplay(const ProgramRun &run, bool isDeadlock);

/// How the method `auto` schedules a secondary engine, which takes turns with the direct search. All such engines get
/// equal shares of a scheduling round, except that the engine that has covered the most states gets a double share.
struct TurnPolicy {
  /// True if the engine cannot prove anything and finds most bugs early, so that its share shrinks with each round.
  bool onlyRefutes = false;
  /// If set, tells whether the engine is likely to do well on a task. If not, the engine is a last resort: it gets no
  /// turns until the direct search is known to need more work than Schedule::lastResortThreshold.
  bool (*suitsTask)(const Task &) = nullptr;
  /// If set, this engine can only prove, and uses the Finding::resultForDependents of the predecessor. It gets no turns
  /// until the predecessor has ended or has had Schedule::maxPredecessorWaitWork, and restarts with the predecessor's
  /// result. It is dropped if the predecessor turns out to be inapplicable.
  const Engine *predecessor = nullptr;
  const Engine *engine = nullptr;
};

/// The parameters of the method `auto`. The direct search runs first, and pauses at intervals for a round in which each
/// other engine gets one turn. The rounds grow over time. If both ERROR and deadlock are asked for, all engines restart
/// when one of the two is decided, and once when the system turns out to be large.
struct Schedule {
  /// The direct search alone answers a system with at most this many states.
  uint64_t smallSystemStates = MaxStatesOfSmallSystem;
  /// The direct search runs alone until it has used this much work, or has exceeded `smallSystemStates`.
  Work headStartWork = 150 * WorkPerMillisecond;
  Work firstRoundWork = 10 * WorkPerMillisecond;
  /// If the direct search is known to need this much work, the other engines together get the same amount. If it needs
  /// W, their work grows as W^(3/4), so their relative cost falls: to a half at 5 seconds, and to a quarter at 80.
  Work breakEvenWork = 300 * WorkPerMillisecond;
  /// The upper bound on the work of the other engines, as a multiple of the direct search's work.
  unsigned maxWorkRatio = 12;
  /// Once the primary search is known to need more than this work, it is unlikely to finish, and last-resort engines
  /// start.
  Work lastResortThreshold = 3000 * WorkPerMillisecond;
  /// For programs, the initial ratio of the other engines' work to that of the explicit-state search, which is hard to
  /// beat. The ratio grows with the work that the search is known to need, and reaches a half at `lastResortThreshold`.
  double initialSecondaryShare = 0.1;
  /// The assumed factor by which the reductions of the explicit-state search shrink a state count from another engine.
  double reductionFactor = 1000;
  /// An engine gets no turns until its predecessor (TurnPolicy::predecessor) has ended or has had this much work.
  Work maxPredecessorWaitWork = 1000 * WorkPerMillisecond;
  std::vector<TurnPolicy> turnPolicies =
      {}; ///< The engines that take turns. If two decide in the same round, the earlier one wins.
};

/// The registry of all engines, with the schedule of the method `auto`. Workspace/Engines.h builds the standard table.
class EngineTable {
public:
  explicit EngineTable(Schedule given = {}) : autoSchedule(std::move(given)) {}
  void add(std::unique_ptr<const Engine> engine, std::optional<TurnPolicy> turn = std::nullopt);

  /// Returns all engines, in the order in which they were added.
  auto engines() const { return llvm::make_pointee_range(allEngines); }
  /// Returns the explicit-state search of programs, which is the first engine for programs, or null.
  const Engine *explicitStateEngine() const;
  /// Returns the direct search, which is the first engine. It takes every task on a network, and finds shortest runs.
  const Engine &direct() const { return *allEngines.front(); }
  const Schedule &schedule() const { return autoSchedule; }
  /// Returns the Answer::method for an answer of this engine.
  llvm::StringRef reportedMethodName(const Engine &engine) const { return &engine == &direct() ? "" : engine.name; }
  /// Looks up a method by its name, including `auto`.
  std::optional<Method> findMethod(llvm::StringRef name) const;
  /// Returns the names that findMethod() accepts.
  std::vector<llvm::StringRef> methodNames() const;

  /// Checks that the constraints of a system's monitor are well formed, and reports those that are not. This needs a
  /// solver, so a higher library supplies it; see checkMonitorConstraints().
  bool (*checkConstraints)(const ProgramSystem &, DiagnosticEngine &, const Budget &) = nullptr;
  /// Creates the reviewer of a checker. The arguments outlive the reviewer. A higher library supplies this function;
  /// see makeReview(). If it is null, there are no warnings and no result is vacuous.
  std::unique_ptr<Reviewer> (*makeReviewer)(Lowering &, const CheckOptions &) = nullptr;
  /// Proves symbolically that no thread gets stuck. A higher library supplies this; see Saturation/SaturationEngine.h.
  std::optional<SearchStatistics> (*proveStuckFreeBySaturation)(const SystemModel &, Lowering &,
                                                                const Budget &) = nullptr;
  /// Whether partial-order reduction may be used for the state graphs that the checker itself builds of systems with
  /// data.
  bool allowsPartialOrder = true;
  /// Whether symmetry reduction may be used for the state graphs that the checker itself builds of systems with data.
  bool allowsSymmetry = true;
  /// Whether the direct search is distributed over several machines. If so, it is the default method instead of `auto`.
  bool isOnCluster = false;

private:
  std::vector<std::unique_ptr<const Engine>> allEngines;
  Schedule autoSchedule;
};

/// Answers a task with the engine `method`, or with the schedule if `method` is null or cannot take the task. The
/// schedule's primary engine is the first one without a TurnPolicy that can take the task: the direct search for a
/// network, and the explicit-state search for programs with finite data. Naming an engine for programs also selects the
/// schedule.
///
/// Each engine waits for its next turn in its own thread, and up to Task::jobs engines run at a time. The result does
/// not depend on the number of jobs or on any clock, unless the budget ends or runInWorker() charges processor time. On
/// a host without threads, an engine restarts whenever its share has doubled, so another engine may win there. The
/// winner's trace is shortened and replayed. Each engine gets programs with its own TermContext.
///
/// After an InternalError the verdict is unknown, and Finding::reason has its message.
///
/// With several jobs, the budget must not have a Budget::onWork.
Finding decide(const Task &task, const EngineTable &table, const Budget &budget, const Engine *method = nullptr);

} // namespace tenon

#endif // TENON_CHECK_GOALS_ENGINE_H
