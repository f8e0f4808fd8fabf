//===- tenon/Check/Goals/Engine.h - Who answers ---------------------------===//
//
// An engine is a name, the reason why it cannot take a task, and a run under a budget. All engines stand in one table,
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
#include "tenon/Lower/Lowered.h"

#include <any>
#include <variant>

namespace tenon {

class DiagnosticEngine;
class Lowering;
class Reviewer;
class Worker;
struct SystemModel;

/// A limit on states gives an engine that does not visit them one by one so much work for each.
constexpr Work WorkOfLimitedState = 200;

/// Can the system reach ERROR, or a deadlock? The members mean what those of SafetyOptions do. Programs are asked for
/// one of the two. With both, the question is that of deadlock, and only the search of states minds the monitor: it
/// also ends at a violation.
struct SafetyAim {
  bool wantError = true, wantDeadlock = false, stopAtFirst = false;
};

/// Does every terminal set meet the requirements?
using ProgressAim = llvm::ArrayRef<ProgressRequirement>;

/// Does a run violate the formula? It has a monitor if the formula is about prefixes, and else an automaton.
struct FormulaAim {
  FormulaQuestion question;
  LtsRef monitor = nullptr;
  std::shared_ptr<const BuchiAutomaton> violations = nullptr;
};

/// A question as an engine gets it: what to look for, and the system in at most one lowered form. Nothing is owned.
/// It does not say who has chosen the engine, but only what follows from that.
struct Task {
  std::variant<SafetyAim, ProgressAim, FormulaAim> aim;
  const Network *network = nullptr;        ///< With the property as its first component, if there is one.
  const ProgramSystem *programs = nullptr; ///< With the property as its monitor.
  /// Where the task comes from. Both are null for a system that no model has, such as a premise.
  const Question *question = nullptr;
  Lowering *lowering = nullptr;
  unsigned jobs = 1;
  bool certify = false;
  /// A proof without Finding::certificate would be checked state by state, however many there are.
  bool needsCertificate = false;
  /// Give up with Budget::Limit::States at about so many states, or sets of states. If both are 0, never.
  uint64_t maxStates = 0, maxSets = 0;
  /// If this is not 0, the engine that begins ends with Budget::Limit::Memory at so many states, and the others go on.
  uint64_t maxStatesOfHost = 0;
  /// decide() sets it, for an engine that has questions of its own.
  const EngineTable *engines = nullptr;
  /// Only a proof is of use, so a violation of programs may come without its run.
  bool wantsOnlyProof = false;
  /// Without this, the run of a violation only has to tell what is violated.
  bool needsShortRun = true;
  /// How much of a long counterexample an engine has to describe.
  Run::Detail detail = Run::Detail::Whole;
  /// If it is set, an engine calls it when it knows that these programs are violated, before it builds the run. If it
  /// returns true, the violation may come without its run where the budget ends.
  std::function<bool(const ProgramSystem &)> onViolation = {};
  /// An earlier search has shown that the programs have too many states for the opening of their search.
  bool hasHadGlance = false;
  /// If it is set, the engine that begins says with it how many states it hopes to merge into one by symmetry.
  std::function<void(double states)> onSymmetry = {};
  /// Finding::meetsBound is wanted.
  bool notesBound = false;
  /// ProgramEvidence::invariant is worth a second search of a small system.
  bool showsInvariant = false;
  /// Makes a network of the same question as `programs`, if about so much work is enough. The engines that need
  /// parts then have their turns on it. No engine is running during the call.
  std::function<std::optional<Network>(Work)> lowerParts = {};
  /// Other engines take turns with this one, and one of them searches the whole system. So it need not do that, and it
  /// may go on without hope of an end, because their answer ends it. Otherwise nobody begins before it has given up.
  bool hasRivals = false;
  /// The numbers of states and transitions of the system as it is written are worth extra work.
  bool wantsCounts = false;
  /// The search of programs is to use its passes from the first state, even for a small system or a certificate.
  bool wantsPasses = false;
  /// If this is set, the work after a fault has been found, such as shortening its run, counts here and not for a turn.
  const Budget *afterTurns = nullptr;
  /// The schedule sets it for an engine that needsProcess(), unless the host has none. See runApart().
  std::function<std::unique_ptr<Worker>(llvm::function_ref<std::string()>)> startWorker = {};
  /// Finding::handover of the engine that this one follows, if that has ended.
  std::any handover = {};
  /// If this is set, the task has no ERROR provided that the system of the question, as the model has it, reaches none
  /// and keeps these properties. Whoever gives a copy of the task another system resets it.
  std::optional<std::vector<std::string>> followsFrom = {};
};

/// What an engine has found, of which the checker makes an answer. A search of a network gives the result that fits the
/// aim, and the others give evidence (Evidence.h). An engine that could not lower the system says why.
struct Finding {
  std::variant<LoweringFailure, SafetySearch, ProgressSearch, AcceptanceSearch, ProgramEvidence, RuleEvidence,
               InterfaceEvidence>
      found;
  Budget::Limit limit = Budget::Limit::None; ///< Why it has stopped early, if it has.
  std::vector<std::string> notes = {};       ///< For the user: what was made use of, or why a method does not apply.
  /// The search was shared, and this process alone has no room for a search of the same states for liveness.
  bool exceedsOneProcess = false;
  const Engine *engine = nullptr; ///< The schedule sets it.
  bool isRough = false;           ///< Its traces may be needlessly long, so decide() shortens them.
  /// Checks all that the search says holds, against evidence that it has kept and with code that the search does not
  /// use. It gives nullopt if the budget ends. Without it, the checker has the interpreter visit all states.
  std::function<std::optional<bool>(const Budget &)> certificate = {};
  /// These become those of the Answer.
  std::vector<std::string> components = {};
  std::vector<AssumptionReport> assumptions = {};
  std::vector<Attempt> attempts = {};
  /// Why it has given up by itself, with Budget::Limit::States. It is said in place of that limit.
  std::string reason = {};
  Work work = 0; ///< Of all engines together. decide() sets it.
  /// If the memory has ended the engine that began, it had stored so many states by then. decide() sets it.
  uint64_t statesInMemory = 0;
  /// If ERROR and deadlock were settled by different runs, this is the finding of the first, which has settled the
  /// deadlock if `isDeadlockEarlier`, and else ERROR. Its trace is in `found`, too.
  std::shared_ptr<const Finding> earlier = {};
  bool isDeadlockEarlier = false;
  /// It has also shown that the programs without their monitor reach neither ERROR nor a deadlock.
  bool isFaultless = false;
  /// Whether the bound of the programs leaves out a step, if it has seen one or has seen all.
  std::optional<bool> meetsBound = {};
  /// The states that it has counted include those of the monitor of another goal.
  bool hasForeignCounts = false;
  /// What the engine was given, if the schedule has made that of the programs of the task.
  std::shared_ptr<const Network> network = {};
  std::shared_ptr<const ProgramSystem> programs = {};
  /// What the engine leaves to code of its own library, such as facts for the engines that follow it (Turn::follows).
  std::any handover = {};

  /// The finding that has the engine, the counts and the certificate for deadlock, or else for ERROR.
  const Finding &about(bool isDeadlock) const { return earlier && isDeadlock == isDeadlockEarlier ? *earlier : *this; }

  /// The common part of its evidence. It is null for the search of a network.
  const Claim *claim() const;
  /// Violated if any fault was found, and Holds if nothing is left to look at.
  Verdict verdict() const;
};

/// An engine has caught Tenon in a mistake. Unlike an obstacle, this is not left to the other engines, whose answer
/// would cover it up.
class InternalError : public llvm::ErrorInfo<InternalError> {
public:
  explicit InternalError(std::string sentence) : text(std::move(sentence)) {}
  void log(llvm::raw_ostream &os) const override { os << text; }
  std::error_code convertToErrorCode() const override { return llvm::inconvertibleErrorCode(); }

  static char ID;

private:
  std::string text;
};

/// An obstacle that lies in what the user has written, such as a split that leaves a system on one side. It is an error
/// in a goal that is bound to the engine.
class UnfitSystem : public llvm::ErrorInfo<UnfitSystem, llvm::StringError> {
public:
  explicit UnfitSystem(const llvm::Twine &clause) : ErrorInfo(clause, llvm::inconvertibleErrorCode()) {}

  static char ID;
};

/// One way to answer questions. It keeps no state between runs.
class Engine {
public:
  /// The form of the system that an engine reads. With Source, it lowers what it needs by itself.
  enum class Input { Network, Programs, Source };

  Engine(llvm::StringRef name, llvm::StringRef summary, Input input) : name(name), summary(summary), input(input) {}
  virtual ~Engine() = default;

  /// Why it cannot take the task, as a clause such as "the system has action priority"; empty if it can.
  virtual std::string obstacle(const Task &task) const = 0;
  /// Why the schedule is to leave it out. Beside its obstacle, that may be a task on which it would only repeat the
  /// work of others.
  virtual std::string obstacleInSchedule(const Task &task) const { return obstacle(task); }
  /// The features that it handles in such a task. It declines all others.
  virtual FeatureSet features(const Task &) const { return {}; }
  /// obstacle() or obstacleInSchedule(), and else a clause about the features that it declines. It takes the task only
  /// if this is empty.
  std::string objection(const Task &task, bool isInSchedule = false) const;
  /// Answers a task without an objection. It fails with such a clause if one shows only during the run, or with an
  /// InternalError.
  virtual llvm::Expected<Finding> run(const Task &task, const Budget &budget) const = 0;
  /// run(), which also fails if there is an objection.
  llvm::Expected<Finding> attempt(const Task &task, const Budget &budget) const;
  /// Whether an engine for networks also reads programs, where the default would lower a system to them.
  virtual bool alsoReadsPrograms() const { return false; }
  /// Whether it stands for the passes where the steps of programs are searched, or turned into a graph.
  virtual bool usesPasses() const { return false; }
  /// Whether it is of use only where each component is a transition system of its own.
  virtual bool needsParts() const { return false; }
  /// Whether it has work that does not stop to be counted, or that may crash. It does that work by runApart().
  virtual bool needsProcess() const { return false; }
  /// Whether it searches a system that may have infinitely many states. If it begins, only engines for programs take
  /// turns with it. Each gets as much work as it does, and they go on if it gives up.
  virtual bool isOpenEnded() const { return false; }
  /// What reports call it.
  virtual llvm::StringRef title() const { return name; }
  /// The sentence for the user about an obstacle.
  std::string refusal(llvm::Error obstacle) const;
  /// The InternalError for a trace of this engine that does not replay.
  llvm::Error wrongTrace() const;

  const llvm::StringRef name;    ///< What `--method` and `using` call it; empty if users do not choose it.
  const llvm::StringRef summary; ///< Its line in the help.
  const Input input;
};

/// The features of a task, in the form that an engine with this input reads. A network has none, because whoever has
/// made it has handled or declined them.
FeatureSet featuresOf(const Task &task, Engine::Input input);

/// Whether a run of programs has replayed, and ends in a violation unless it is to show a deadlock.
bool replays(const ProgramRun &run, bool isDeadlock);

/// The part that an engine has in `auto`, beside the direct search. All get the same share of a round, but the one that
/// has covered the most states gets twice as much.
struct Turn {
  /// It cannot prove anything, and finds most of what it finds at once. So its share falls from round to round.
  bool onlyRefutes = false;
  /// If this is set, the engine is a last resort. Unless it suits the task, it waits until the search looks hopeless.
  bool (*suits)(const Task &) = nullptr;
  /// If this is set, the engine only proves, and does better with the handover of that one. It waits for this up to
  /// Schedule::patience, and begins again when it comes. It leaves if that engine meets an obstacle.
  const Engine *follows = nullptr;
  const Engine *engine = nullptr;
};

/// What `auto` does. The direct search goes first, and whenever it has done enough, the other engines get a round, each
/// larger than the one before. If ERROR and deadlock are both wanted, all begin again when one of the two is settled,
/// and once when the system turns out to be large.
struct Schedule {
  /// A system with no more states is answered by the direct search.
  uint64_t openingStates = uint64_t(1) << 17;
  /// The first round comes when there are more states, or else after this much work.
  Work openingWork = 150 * WorkPerMillisecond;
  Work firstRound = 10 * WorkPerMillisecond;
  /// If the direct search is known to need this much work, the others get as much together. Their work grows with the
  /// power 3/4 of that need, so that they cost less and less in proportion: a half at 5 seconds, a quarter at 80.
  Work evenWork = 300 * WorkPerMillisecond;
  /// However hopeless the direct search is, the others get no more than so many times its work.
  unsigned greatestLead = 12;
  /// The search of programs looks hopeless when it is known to need this much work.
  Work hopelessWork = 3000 * WorkPerMillisecond;
  /// The passes make the search of programs hard to beat. So the others get only this share of its work at first. The
  /// share grows with the need, to a half where the search looks hopeless.
  double modestShare = 0.1;
  /// The states that others have found may be so many times as many as those that the passes leave.
  double savedByPasses = 1000;
  Work patience = 1000 * WorkPerMillisecond; ///< See Turn::follows.
  std::vector<Turn> turns = {};              ///< Of two engines that decide in the same round, the earlier one wins.
};

/// All engines, and the schedule. The table of the product is in Workspace/Engines.h.
class EngineTable {
public:
  explicit EngineTable(Schedule given = {}) : plan(std::move(given)) {}
  void add(std::unique_ptr<const Engine> engine, std::optional<Turn> turn = std::nullopt);

  /// All engines, in the order in which they were added.
  auto engines() const { return llvm::make_pointee_range(rows); }
  /// The search of the states of programs, which is the first engine for these. There may be none.
  const Engine *searchOfPrograms() const;
  /// The first engine. It takes every task about a network, and finds shortest runs.
  const Engine &direct() const { return *rows.front(); }
  const Schedule &schedule() const { return plan; }
  /// Answer::method for an answer of this engine.
  llvm::StringRef labelOf(const Engine &engine) const { return &engine == &direct() ? "" : engine.name; }
  /// The method of that name, for a question that names it. `auto` is one, too.
  std::optional<Method> findMethod(llvm::StringRef name) const;
  /// The names that findMethod() knows.
  std::vector<llvm::StringRef> methodNames() const;

  /// Says whether the constraints of a system's monitor are well formed, and reports those that are not. That needs a
  /// solver, so it comes from above; see checkMonitorConstraints().
  bool (*checkConstraints)(const ProgramSystem &, DiagnosticEngine &, const Budget &) = nullptr;
  /// Makes the reviewer of a checker, whose arguments outlive it. It comes from above, too; see makeReview(). Without
  /// it, there are no warnings and no result is vacuous.
  std::unique_ptr<Reviewer> (*makeReviewer)(Lowering &, const CheckOptions &) = nullptr;
  /// Proves that no thread gets stuck, on sets of states. It comes from above, too; see saturateThreads().
  std::optional<SearchStatistics> (*saturateThreads)(const SystemModel &, Lowering &, const Budget &) = nullptr;
  /// Whether the graph of a system with data may leave out orders of steps. The checker builds it, and no engine.
  bool allowsPartialOrder = true;
  /// The same for permutations of threads.
  bool allowsSymmetry = true;
  /// Whether several machines share the direct search, which then takes the place of `auto`.
  bool isOnCluster = false;

private:
  std::vector<std::unique_ptr<const Engine>> rows;
  Schedule plan;
};

/// Answers a task by the engine `method`. If that is null, or has an obstacle, it follows the schedule. The place of
/// the direct search goes to the first engine without a turn that can take the task. For programs with finite data,
/// that is the search of their states. The name of an engine for programs stands for this schedule, too.
///
/// An engine waits for its next turn in a thread of its own, and with several jobs as many run at a time. The result
/// does not depend on the jobs or on any clock, unless the budget ends or runApart() charges by the clock. On a host
/// without threads an engine begins again whenever its share has doubled, so another one may win there. The winner's
/// trace is shortened and replayed. Each engine gets programs with a TermContext of its own.
///
/// After an InternalError the verdict is unknown, and Finding::reason has its message.
///
/// With several jobs, the budget must not have a Budget::onWork.
Finding decide(const Task &task, const EngineTable &table, const Budget &budget, const Engine *method = nullptr);

} // namespace tenon

#endif // TENON_CHECK_GOALS_ENGINE_H
