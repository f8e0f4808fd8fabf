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

/// Converts a state limit into a work limit, for engines that do not enumerate states: the work allowed per state.
constexpr Work WorkPerLimitState = 200;

/// The run that should come with a violation of programs.
enum class WantedRun {
  None,  ///< Only a proof matters, so the run may be missing.
  Any,   ///< The run only has to identify what is violated.
  Short, ///< The run is for people, so it is worth a second search.
};

/// When the explicit-state search of programs turns on its reduction passes.
enum class ReductionStart {
  AfterOpening, ///< An unreduced search comes first, which answers a small system.
  Early,        ///< That search may be cut short, because an earlier one has shown that the system is not small.
  AtOnce,       ///< The passes run from the start, even for a small system or a certificate.
};

/// Asks whether the system can reach ERROR or a deadlock.
struct SafetyAim {
  /// These are as in SafetyOptions. A task on programs normally sets only one of the first two. If it sets both, it
  /// asks for deadlock, and the explicit-state search also stops at a violation of the monitor.
  bool wantError = true, wantDeadlock = false, stopAtFirst = false;
  /// How much of a long counterexample an engine has to describe.
  Run::Detail detail = Run::Detail::Whole;
  /// If set, the task's system cannot reach ERROR if the question's original system cannot, and satisfies the
  /// properties with these names. Reset this when you use the aim for another system.
  std::optional<std::vector<std::string>> impliedByProperties = {};

  // The remaining members concern only programs.
  WantedRun wantedRun = WantedRun::Short;
  ReductionStart reductionStart = ReductionStart::AfterOpening;
  /// True if the engine should set ProgramEvidence::hitsBound.
  bool reportsBoundHit = false;
  /// True if ProgramEvidence::invariant is wanted, even if that takes a second search of a small system.
  bool showsInvariant = false;
  /// If set, an engine calls this as soon as it knows that the programs are violated, before it builds the run. If it
  /// returns true, the run may be missing when the budget ends.
  std::function<bool(const ProgramSystem &)> onViolation = {};
};

/// Asks whether every terminal set meets the requirements.
using ProgressAim = llvm::ArrayRef<ProgressRequirement>;

/// Asks whether a run violates the formula. `monitor` is set if bad prefixes decide it, and `violations` otherwise.
struct FormulaAim {
  FormulaQuestion question;
  LtsRef monitor = nullptr;
  std::shared_ptr<const BuchiAutomaton> violations = nullptr;
};

/// How much effort goes into checking a verdict with independent code. The order is that of growing effort.
enum class Certification {
  None,
  IfAffordable, ///< A proof without Finding::certificate may remain uncertified if the system is large.
  Required,     ///< A proof should come with Finding::certificate, since otherwise every state must be visited.
};

/// What an engine is told about the circumstances in which it runs. decide() fills this in.
struct Scheduling {
  enum class Role {
    /// The engine runs first. If it gives up, others may follow.
    Primary,
    /// The engine takes turns with others, one of which searches the whole system. It need not do so itself, and may
    /// run indefinitely, since their answer stops it.
    Secondary,
    /// The caller has chosen the engine, and it runs alone. It should count the states and transitions of the unreduced
    /// system, even at extra cost.
    Chosen,
  };
  Role role = Role::Primary;
  /// If set, the work after a fault is found, such as shortening its run, is charged to this budget and not to a turn.
  const Budget *shorteningBudget = nullptr;
  /// If set, the primary engine calls this with the number of states that it expects symmetry to merge into one.
  std::function<void(double states)> onSymmetry = {};
  /// Starts a worker process. It is set for an engine that needsProcess(), if the host has workers. See runInWorker().
  std::function<std::unique_ptr<Worker>(llvm::function_ref<std::string()>)> startWorker = {};
  /// The Finding::handover of the engine that this one depends on (Turn::follows), once that engine has ended.
  std::any handover = {};
};

/// The input of an engine: what to look for, and the system in at most one lowered form, which the task does not own.
struct Task {
  std::variant<SafetyAim, ProgressAim, FormulaAim> aim;
  const Network *network = nullptr; ///< The system as a network, or null. The property, if any, is the first component.
  const ProgramSystem *programs = nullptr; ///< The system as programs, or null. The property is their monitor.
  /// The origin of the task. Both are null for a system that is not in the model, such as a premise of a rule.
  const Question *question = nullptr;
  Lowering *lowering = nullptr;
  unsigned jobs = 1;
  Certification certification = Certification::None;
  /// The engine gives up with Budget::Limit::States at about this many states, or sets of states. 0 means no limit.
  uint64_t maxStates = 0, maxSets = 0;
  /// If nonzero, the primary engine (which runs first) stops with Budget::Limit::Memory at this many states. The others
  /// continue.
  uint64_t maxStatesOfPrimary = 0;
  /// The table of engines, for an engine that has subtasks. decide() sets it.
  const EngineTable *engines = nullptr;
  /// Lowers the question of `programs` to a network, if that takes no more than about the given work. The engines that
  /// need one LTS per component then run on it. No engine is running during the call.
  std::function<std::optional<Network>(Work)> lowerParts = {};
  Scheduling scheduling = {};

  /// Returns the aim, which must be a SafetyAim. That of a task on programs always is.
  SafetyAim &safety() { return std::get<SafetyAim>(aim); }
  const SafetyAim &safety() const { return std::get<SafetyAim>(aim); }
  bool certifies() const { return certification != Certification::None; }
  bool runsBesideOthers() const { return scheduling.role == Scheduling::Role::Secondary; }
  bool wantsCounts() const { return scheduling.role == Scheduling::Role::Chosen; }
};

/// The result of an engine, which the checker turns into an Answer. A search of a network gives the result type that
/// matches the aim, and other engines give evidence (Evidence.h). An engine that could not lower the system says why.
struct Finding {
  /// What a proof about a network rests on, if it did not need the whole system. The members are as in Answer.
  struct ProofParts {
    std::vector<std::string> components = {};
    std::vector<AssumptionReport> assumptions = {};
  };
  /// The time and memory that the task has taken.
  struct Cost {
    Work work = 0; ///< The total work of all engines. decide() sets it.
    /// The number of states that the primary engine had stored if it ran out of memory. decide() sets it.
    uint64_t statesInMemory = 0;
    /// True if the search was distributed, and this process alone lacks the memory for a liveness search of the same
    /// states.
    bool exceedsOneProcess = false;
  };
  /// The first of two searches that have decided ERROR and deadlock separately.
  struct EarlierSearch {
    std::shared_ptr<const Finding> finding;
    bool isAboutDeadlock; ///< False if it has decided ERROR.
  };
  /// A system that was derived from the task's programs. At most one member is set.
  struct DerivedSystem {
    std::shared_ptr<const Network> network = {};
    std::shared_ptr<const ProgramSystem> programs = {};
  };

  std::variant<LoweringFailure, SafetySearch, ProgressSearch, AcceptanceSearch, ProgramEvidence, RuleEvidence,
               InterfaceEvidence>
      found;
  Budget::Limit limit = Budget::Limit::None; ///< The limit that stopped the engine early, if any.
  std::vector<std::string> notes = {}; ///< User-visible: which techniques were used, or why a method does not apply.
  const Engine *engine = nullptr;      ///< The engine that found this. The schedule sets it.
  bool needsShortening = false;        ///< True if the traces may be needlessly long, so that decide() shortens them.
  /// Certifies everything that the search claims to hold, from evidence that it has kept and with independent code.
  /// Returns nullopt if the budget ends. If this is empty, the checker has the interpreter visit all states.
  std::function<std::optional<bool>(const Budget &)> certificate = {};
  ProofParts proofParts = {};
  std::vector<Attempt> attempts = {}; ///< How far each engine has got, if none has decided the task.
  /// Why the engine gave up by itself with Budget::Limit::States. Reports show this instead of the limit.
  std::string reason = {};
  Cost cost = {};
  std::optional<EarlierSearch> earlier = {}; ///< If set, its trace is also copied into `found`.
  DerivedSystem input = {};                  ///< The system that the engine has read, unless that is the task's own.
  /// Data for other code in the engine's own library, such as facts for the engines that depend on it (Turn::follows).
  std::any handover = {};

  /// Returns the finding that has the engine, counts and certificate for deadlock (if `isDeadlock`) or for ERROR.
  const Finding &about(bool isDeadlock) const {
    return earlier && earlier->isAboutDeadlock == isDeadlock ? *earlier->finding : *this;
  }

  /// Returns the part that all kinds of evidence share, or null for the search of a network.
  const Claim *claim() const;
  /// Returns Violated if any fault was found, Holds if the search is complete, and otherwise Unknown.
  Verdict verdict() const;
};

/// An engine has detected a bug in Tenon. Unlike an obstacle, this does not pass the task on to other engines, whose
/// answer would hide the bug.
class InternalError : public llvm::ErrorInfo<InternalError> {
public:
  explicit InternalError(std::string sentence) : text(std::move(sentence)) {}
  void log(llvm::raw_ostream &os) const override { os << text; }
  std::error_code convertToErrorCode() const override { return llvm::inconvertibleErrorCode(); }

  static char ID;

private:
  std::string text;
};

/// An obstacle caused by the user's input, such as a split that puts the whole system on one side. It is reported as an
/// error if the goal names the engine.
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
  /// Returns obstacle() or obstacleInSchedule(), or else a clause about unsupported features. The engine takes the task
  /// only if the result is empty.
  std::string whyUnsupported(const Task &task, bool isInSchedule = false) const;
  /// Answers a task for which whyUnsupported() is empty. Fails with an obstacle that shows only during the run, or with
  /// an InternalError.
  virtual llvm::Expected<Finding> run(const Task &task, const Budget &budget) const = 0;
  /// Calls run(), but fails if whyUnsupported() is not empty.
  llvm::Expected<Finding> attempt(const Task &task, const Budget &budget) const;
  /// Whether an engine for networks also reads programs, where the default would lower a system to them.
  virtual bool alsoReadsPrograms() const { return false; }
  /// Whether choosing this engine turns on the reduction passes when programs are searched or turned into a graph.
  virtual bool usesReductions() const { return false; }
  /// Whether the engine is useful only if each component has its own LTS.
  virtual bool needsComponentLts() const { return false; }
  /// Whether the engine has work that cannot be paused or may crash. It does that work through runInWorker().
  virtual bool needsProcess() const { return false; }
  /// Whether the engine searches systems that may have infinitely many states. If it runs first, only engines for
  /// programs take turns with it. Each gets as much work as it does, and they continue if it gives up.
  virtual bool handlesInfiniteStates() const { return false; }
  /// Returns the name that reports use for the engine.
  virtual llvm::StringRef title() const { return name; }
  /// Turns an obstacle into a user-visible sentence.
  std::string refusal(llvm::Error obstacle) const;
  /// Returns the InternalError for a trace of this engine that does not replay.
  llvm::Error replayError() const;

  const llvm::StringRef name;    ///< The name for `--method` and `using`. Empty if users cannot choose the engine.
  const llvm::StringRef summary; ///< The engine's line in the help.
  const Input input;
};

/// Returns the features of a task in the form that an engine with this input reads. A network has none, because its
/// lowering has already handled or declined them.
FeatureSet featuresOf(const Task &task, Engine::Input input);

/// Whether a run of programs was replayed without a problem and, unless `isDeadlock`, ends in a violation.
bool isConfirmedByReplay(const ProgramRun &run, bool isDeadlock);

/// How the method `auto` schedules an engine beside the direct search. All engines get the same share of a scheduling
/// round, except that the one that has covered the most states gets twice as much.
struct Turn {
  /// True if the engine cannot prove anything and finds most bugs early, so that its share shrinks with each round.
  bool onlyRefutes = false;
  /// If set, this tells whether the engine suits a task. If it does not, the engine is a last resort, and waits until
  /// the direct search is known to need Schedule::lastResortWork.
  bool (*suitsTask)(const Task &) = nullptr;
  /// If set, the engine only proves, and benefits from the Finding::handover of this other engine. It waits for that up
  /// to Schedule::handoverWaitWork, and restarts when it arrives. It drops out if the other engine meets an obstacle.
  const Engine *follows = nullptr;
  const Engine *engine = nullptr;
};

/// The parameters of the method `auto`. The direct search runs first, and at intervals the other engines get a round of
/// turns, each round larger than the last. If both ERROR and deadlock are asked for, all engines restart when one of
/// the two is settled, and once when the system turns out to be large.
struct Schedule {
  /// The direct search alone answers a system with at most this many states.
  uint64_t smallSystemStates = SmallSystemStates;
  /// The first round starts once `smallSystemStates` is exceeded, or after this much work.
  Work headStartWork = 150 * WorkPerMillisecond;
  Work firstRound = 10 * WorkPerMillisecond;
  /// If the direct search is known to need this much work, the other engines together get the same amount. Their work
  /// grows with the power 3/4 of that need, so their relative cost falls: a half at 5 seconds, a quarter at 80.
  Work breakEvenWork = 300 * WorkPerMillisecond;
  /// The upper bound on the work of the other engines, as a multiple of the direct search's work.
  unsigned maxWorkRatio = 12;
  /// The search of programs looks hopeless when it is known to need this much work.
  Work lastResortWork = 3000 * WorkPerMillisecond;
  /// The other engines' initial share of the work of a search of programs, which its reductions make hard to beat. The
  /// share grows with the needed work, up to a half when the search looks hopeless.
  double initialShare = 0.1;
  /// The factor by which the reductions may shrink the number of states that other engines have found.
  double reductionFactor = 1000;
  /// How much work an engine waits for the engine that it depends on (Turn::follows).
  Work handoverWaitWork = 1000 * WorkPerMillisecond;
  std::vector<Turn> turns = {}; ///< The engines that take turns. If two decide in the same round, the earlier one wins.
};

/// All engines, and the schedule. The table of the product is in Workspace/Engines.h.
class EngineTable {
public:
  explicit EngineTable(Schedule given = {}) : plan(std::move(given)) {}
  void add(std::unique_ptr<const Engine> engine, std::optional<Turn> turn = std::nullopt);

  /// Returns all engines, in the order in which they were added.
  auto engines() const { return llvm::make_pointee_range(allEngines); }
  /// Returns the explicit-state search of programs, which is the first engine for programs, or null.
  const Engine *explicitStateEngine() const;
  /// Returns the first engine, which takes every task on a network and finds shortest runs.
  const Engine &direct() const { return *allEngines.front(); }
  const Schedule &schedule() const { return plan; }
  /// Returns the Answer::method for an answer of this engine.
  llvm::StringRef labelOf(const Engine &engine) const { return &engine == &direct() ? "" : engine.name; }
  /// Looks up a method by its name, including `auto`.
  std::optional<Method> findMethod(llvm::StringRef name) const;
  /// Returns the names that findMethod() accepts.
  std::vector<llvm::StringRef> methodNames() const;

  /// Checks that the constraints of a system's monitor are well formed, and reports those that are not. This needs a
  /// solver, so a higher library supplies it; see checkMonitorConstraints().
  bool (*checkConstraints)(const ProgramSystem &, DiagnosticEngine &, const Budget &) = nullptr;
  /// Creates the reviewer of a checker. The arguments outlive it. A higher library supplies this; see makeReview(). If
  /// it is null, there are no warnings and no result is vacuous.
  std::unique_ptr<Reviewer> (*makeReviewer)(Lowering &, const CheckOptions &) = nullptr;
  /// Proves symbolically that no thread gets stuck. A higher library supplies this; see saturateThreads().
  std::optional<SearchStatistics> (*saturateThreads)(const SystemModel &, Lowering &, const Budget &) = nullptr;
  /// Whether the state graph of a system with data may use partial-order reduction. The checker builds it, not an
  /// engine.
  bool allowsPartialOrder = true;
  /// Whether that graph may use symmetry reduction.
  bool allowsSymmetry = true;
  /// Whether several machines share the direct search, which then takes the place of `auto`.
  bool isOnCluster = false;

private:
  std::vector<std::unique_ptr<const Engine>> allEngines;
  Schedule plan;
};

/// Answers a task with the engine `method`, or with the schedule if that is null or has an obstacle. The primary
/// engine, which plays the role of the direct search, is the first one without a Turn that can take the task. For
/// programs with finite data, that is the explicit-state search. Naming an engine for programs also selects this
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
