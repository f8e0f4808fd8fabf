//===- tenon/Check/Goals/Checker.h - Answering questions about a model ----===//

#ifndef TENON_CHECK_GOALS_CHECKER_H
#define TENON_CHECK_GOALS_CHECKER_H

#include "tenon/Check/Goals/Reviewer.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/StringSet.h"

namespace tenon {

class Agenda;

/// Answers questions about one model. It lowers the system to the form that the method needs, runs the engines,
/// describes and certifies their findings, and passes the answers to the reviewer.
///
/// Errors in the model that show while it is lowered go to the lowering's diagnostics; the results are then incomplete.
class Checker {
public:
  Checker(Lowering &lowering, CheckOptions options);
  Checker(const Checker &) = delete;
  ~Checker();

  /// Callbacks that observe a run(). Each may be empty.
  struct Listener {
    /// Called once for each result as soon as it is known, possibly before the results of earlier goals. Not called for
    /// controllers that no goal asks about. Their verdicts are computed last, but come first in the results of run().
    llvm::function_ref<void(const Question &, llvm::ArrayRef<Answer>)> onAnswers;
    /// Called when checking has taken long and new results have arrived since the last call. The argument has an
    /// Unknown placeholder for each question that is still undecided.
    llvm::function_ref<void(llvm::ArrayRef<Answer>)> onDelay;
    /// Called for each question before any is answered, with an Unknown placeholder answer. onAnswers later gets the
    /// same Question object.
    llvm::function_ref<void(const Question &, const Answer &)> onQuestion;
    /// Selects the questions to answer. If empty, all are answered.
    llvm::function_ref<bool(const Question &)> wantsQuestion = {};
    /// Called when a violation is found, before its counterexample is built, since that can outlast the time limit. The
    /// argument is the question's results so far, of which the last may lack its run. Each call supersedes the previous
    /// one, and onAnswers supersedes all. If this callback is set, a result may lack its run when the budget ends.
    llvm::function_ref<void(const Question &, llvm::ArrayRef<Answer>)> onViolation = {};
    /// How much of each counterexample is stored. Run::Detail::EndsOnly omits the middle of a long run, and reading the
    /// omitted steps then needs the source text.
    Run::Detail runDetail = Run::Detail::AllSteps;
  };

  /// Answers one question. The default checks and a family of progress tests have several results.
  std::vector<Answer> ask(const Question &question);
  /// Answers the goals of the model. A model without goals gets the default checks (deadlock, safety, progress and
  /// assertions) for each top-level composite, or for the composition DEFAULT of all processes if it has no composite.
  /// If `system` names a definition, only that definition gets the default checks.
  std::vector<Answer> run(llvm::StringRef system, Listener listener);
  std::vector<Answer> run(llvm::StringRef system = "") { return run(system, {}); }
  /// Returns true, and reports errors, if run() would reject the model because no check would use one of its
  /// requirements or restrictions, such as an invariant. Does no search.
  bool rejectsGoals(llvm::StringRef system = "");
  /// Reports the errors and warnings of run() without answering the goals.
  void diagnose();
  Reviewer &reviewer() { return *resultReviewer; }

private:
  friend class Agenda;

  static constexpr const char *SkippedForErrorReason =
      "not searched, because the system can reach ERROR; see its safety";
  /// The state limit of the default checks for a system that can reach ERROR. A race that corrupts data can cause very
  /// many states, and exploring them is pointless until the race is fixed.
  static constexpr uint64_t MaxStatesIfErrorReached = 20'000;
  /// Returns the definitions that get the default checks. Nullopt means DEFAULT, the composition of all processes.
  std::vector<std::optional<DefinitionRef>> defaultCheckTargets() const;
  bool compileEverything();
  /// Returns the verdicts on the controllers that other checks have synthesized. Also checks all other controllers if
  /// `wantsAll`, and otherwise the one named `wanted`.
  std::vector<Answer> checkControllers(bool wantsAll, llvm::StringRef wanted);

  /// Returns a placeholder: an Unknown answer of the question's kind.
  Answer placeholderFor(const Question &question) const;
  /// Calls answer() for each part of a combined goal such as `check S;`, and for each property of the default checks.
  std::vector<Answer> answerAllParts(const Question &question, std::optional<DefinitionRef> definition);
  /// Answers one question. `definition` identifies its system, since a name alone can be ambiguous.
  std::vector<Answer> answer(const Question &question, std::optional<DefinitionRef> definition);
  void dispatch(const Question &question, std::optional<DefinitionRef> definition);
  /// Answers with an engine that does its own lowering (Engine::Input::Source).
  void checkWithSourceEngine(const Question &question, std::optional<DefinitionRef> definition);
  void checkContract(Question question, std::optional<DefinitionRef> definition);
  /// Answers a question with the method `auto` instead of its own method, and adds `why` to the notes of the answer.
  void fallBackToAuto(Question question, std::optional<DefinitionRef> definition, std::string why);
  void runDefaultChecks(const Question &question, std::optional<DefinitionRef> definition);
  void runDefaultChecksOnPrograms(const Question &question, std::optional<DefinitionRef> definition);
  void checkSafetyGoal(const Question &question, std::optional<DefinitionRef> definition);
  CheckKind kindOf(const Question &question) const;

  /// Returns the network to explore, with the definition's `property` modifier applied.
  Lowered<Network> networkOf(std::optional<DefinitionRef> definition);
  Lowered<Network> networkWithProperty(const Question &question, std::optional<DefinitionRef> definition);
  Task taskFor(const Question &question, decltype(Task::aim) aim, const Network *network = nullptr) const;
  /// Calls tenon::decide(), but does not repeat a search that has already exhausted the memory (FullSearches.cpp).
  Finding decide(const Task &task, const Engine *method) const;
  /// Decides the task with the method that its question names.
  Finding decide(const Task &task) const { return decide(task, task.question->method.engine); }
  /// Builds and certifies the answer about deadlock (if `isDeadlock`) or about ERROR from an engine's finding.
  Answer makeSafetyAnswer(const Task &task, const Finding &finding, bool isDeadlock) const;
  /// Records in `result` the deciding engine and its cost, or else how far each engine got.
  void recordEngine(Answer &result, const Finding &finding) const;
  /// Explains why a search ended without an answer, and what to try.
  std::string limitReason(const Task &task, const Finding &finding) const;

  /// Records the result of the independent checker in `result`. Nullopt means that the system was too large or that the
  /// budget ended. If the budget ended, Holds becomes Unknown.
  void setCertified(Answer &result, std::optional<bool> certified) const;
  /// Checks a certified result about components against the reference interpreter, or notes that this was not possible.
  void certifyAgainstSource(Answer &result, const Question &question) const;
  /// Appends a result, after filling in the question's names and expectation, and the time since the previous result.
  void addResult(const Question &question, Answer result);
  void addUnknown(const Question &question, CheckKind kind, llvm::StringRef property, std::string reason);
  /// Handles a lowering failure: adds an Unknown result if a limit was reached, and nothing after an error.
  void addLoweringLimitResult(const Question &question, const LoweringFailure &failure);
  void addLoweringLimitResult(const Question &question, CheckKind kind, llvm::StringRef property,
                              const LoweringFailure &failure);

  // EarlyVerdicts.cpp
  Run::Detail runDetailFor(const Question &question) const;
  /// Tells the listener that the question is violated, before the counterexample is built.
  void announceViolation(const Question &question, CheckKind kind, llvm::StringRef property = "") const;
  /// Tells the listener about a deadlock or ERROR that a search has found, if that is certain to violate the question.
  void announceDeadlockOrError(const Question &question, bool isDeadlock) const;
  /// Makes engines announce a violation to the listener early, through SafetyAim::onViolation. The task's programs must
  /// be the system of its question.
  void setViolationCallback(Task &task) const;

  // RefinementGoals.cpp
  void checkRefines(const Question &question);
  /// Decides `refines` without composing the larger system, if exactly one of the two is large. Returns nullopt if both
  /// have to be composed.
  std::optional<Answer> decideRefinesOnTheFly(const Question &question);
  /// Decides `refines` with the schedule of engines, by treating the specification as a safety property.
  std::optional<Answer> decideRefinesAsSafety(const Question &question);

  // MappingGoals.cpp
  void checkRefinementMapping(const Question &question);

  // BoundNotes.cpp
  /// Notes, in each result that depends on all states of the system, whether its `bound` has cut off a step.
  void addRemarksOnBound(const Question &question);

  // LabelledRuns.cpp
  /// Like makeSafetyAnswer(), but for a search of programs. If the user's model uses labels such as `put.1`, the
  /// counterexample is converted to them, provided that this is cheap.
  Answer makeAnswerForPrograms(const Task &task, const Finding &finding, std::optional<DefinitionRef> definition);

  // StateGoals.cpp
  /// Calls dispatch(), with the pre- and postprocessing that invariants, reachability targets and `errorfree` need.
  void checkQuestion(const Question &question, std::optional<DefinitionRef> definition);
  /// Answers a question about an invariant or a `reaches` target, and removes the monitor from the counterexample.
  /// Returns null after an error.
  Answer *askWithMonitor(const Question &question, std::optional<DefinitionRef> definition);
  /// Projects the run of a result onto the system, removing the monitor that encoded the question.
  void removeMonitor(Answer &result, std::optional<DefinitionRef> definition);
  void checkInvariant(const Question &question, std::optional<DefinitionRef> definition);
  /// If the last result says that an invariant is violated, but only by a run to ERROR, checks the invariant again
  /// without the steps to ERROR, and replaces the result. `maxStates` is as in Task.
  void recheckIgnoringErrors(const Question &question, std::optional<DefinitionRef> definition, uint64_t maxStates);
  void checkDefaultInvariants(const Question &question, std::optional<DefinitionRef> definition);
  void checkReaches(const Question &question, std::optional<DefinitionRef> definition);
  void reportUnusedInvariants(llvm::ArrayRef<std::optional<DefinitionRef>> systems);

  // InitialStates.cpp
  /// Enumerates the initial states of programs whose lowering has deferred that, taking turns with the engines that
  /// need no enumeration. Returns a finding if those engines decide first.
  std::optional<Finding> decideBeforeEnumerating(const Task &task, ProgramSystem &programs);

  // JointGoals.cpp
  /// Calls decide() for the task's programs, enumerating their initial states if needed. Caches what the search proves
  /// about other goals.
  Finding decidePrograms(Task task, ProgramSystem &programs, std::optional<DefinitionRef> definition);
  /// Decides a task, sharing searches and cached proofs with other goals about the same system. `variant` names a
  /// modified form of the system, such as "without failures". Only tasks with equal variants share anything.
  Finding decideJointly(const Task &task, llvm::StringRef variant = "");
  /// A cache of what earlier searches have proved about one system.
  struct SystemProofs;
  /// The later goals that can share the current search.
  struct LaterGoals;
  /// Decides the task together with later goals, by adding their monitors to one search. A short separate search comes
  /// first, and answers small systems. Returns nullopt if the task is still undecided.
  std::optional<Finding> decideWithLaterGoals(const Task &task, SystemProofs &proofs);
  /// Returns the later goals that can be checked on the states of this task, with at most `most` monitors.
  LaterGoals collectLaterGoals(const Task &task, const SystemProofs &proofs, size_t most = SIZE_MAX);
  /// Checks the task and all `later` goals in one search. When a later goal is violated, drops that goal and restarts.
  std::optional<Finding> searchJointly(const Task &task, LaterGoals &later, SystemProofs &proofs);

  // LivenessChecks.cpp
  void checkLivenessGoal(const Question &question, std::optional<DefinitionRef> definition);
  /// Runs the default liveness checks. `known` is the result of the search for deadlock and ERROR. If there is no
  /// system, `obstacle` says why.
  void runDefaultLivenessChecks(const Question &question, const Lowered<LivenessSystem> &system, const Finding &known,
                                const std::string &obstacle);
  /// Runs the default liveness checks of a system with data. `results` must begin with its deadlock and safety results.
  /// `known` is the finding for those two if they were decided on a network of LTSs, and otherwise null.
  void runDefaultLivenessWithData(const Question &question, std::optional<DefinitionRef> definition,
                                  const Finding *known = nullptr);
  /// Checks all `tests` in one search. If there are none, it checks the default test.
  void checkProgress(const Question &question, const LivenessSystem &system, llvm::ArrayRef<const ProgressTest *> tests,
                     const Finding *known = nullptr);
  /// Checks a temporal formula. The callback `parts` builds the network of the components' LTSs. It is not called if
  /// one state graph of the whole system is needed or cheaper.
  void checkFormula(const Question &question, const AssertionModel &assertion,
                    llvm::function_ref<Lowered<Network>()> parts);
  void explainViolation(Answer &result, const LivenessSystem &system, const FormulaQuestion &question, Lasso run) const;
  Finding decideOnLivenessSystem(const LivenessSystem &system, const Question &question, decltype(Task::aim) aim) const;
  Finding decideProgress(const LivenessSystem &system, const Task &task, const Engine *method) const;
  Answer makeProgressAnswer(const LivenessSystem &system, const ProgressRequirement &requirement,
                            const ProgressSearch &search, size_t number) const;

  // RaceChecks.cpp
  void checkRaces(const Question &question, std::optional<DefinitionRef> definition);

  // StuckChecks.cpp
  void checkStuck(const Question &question, std::optional<DefinitionRef> definition);
  /// Checks for stuck threads, as the last default check of a system with components. `results` must begin with the
  /// system's deadlock and safety results.
  void checkDefaultStuck(const Question &question, std::optional<DefinitionRef> definition);

  Lowering &lowering;
  const CheckOptions options;
  std::unique_ptr<Reviewer> resultReviewer;
  std::optional<bool> compilesCleanly; ///< The cached result of compileEverything().
  bool hasSingleDefaultTarget = false; ///< True if the file's default checks cover just one system.
  std::vector<Answer> results;         ///< The results of the current question.
  Agenda *agenda = nullptr;            ///< Non-null during run().
  /// Measures the time since the previous result.
  Stopwatch stopwatch;
  /// How much of each counterexample is stored. run() copies this from its listener.
  Run::Detail runDetail = Run::Detail::AllSteps;
  /// The listener's onViolation, bound to the current question. May be empty.
  std::function<void(llvm::ArrayRef<Answer>)> onViolation;
  llvm::StringSet<> errorFreeSystems; ///< The systems that are known not to reach ERROR.
  /// A safety search that has exhausted the memory during the current run() or ask().
  struct OutOfMemorySearch {
    uint64_t stateCount = 0;
    std::string reason;
  };
  mutable std::map<std::pair<std::string, const Engine *>, OutOfMemorySearch>
      outOfMemorySearches; ///< Keyed by system and method.
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_CHECKER_H
