//===- tenon/Check/Goals/Checker.h - The questions about a model ----------===//

#ifndef TENON_CHECK_GOALS_CHECKER_H
#define TENON_CHECK_GOALS_CHECKER_H

#include "tenon/Check/Goals/Reviewer.h"
#include "tenon/Lower/Lower.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/StringSet.h"

namespace tenon {

class Agenda;

/// Answers questions about one model: it lowers the system to the form that the method needs, has the engines of the
/// table decide, describes and certifies what they find, and has it reviewed.
///
/// Errors in the model that show while it is lowered go to the lowering's diagnostics; the results are then incomplete.
class Checker {
public:
  Checker(Lowering &lowering, CheckOptions options);
  Checker(const Checker &) = delete;
  ~Checker();

  /// Who follows a run(). Each function may be empty.
  struct Listener {
    /// Hears each result once, as soon as it is known, which may be before those of earlier goals. The verdicts on
    /// controllers that no goal asks for are known last, and it does not hear them; they stand first among all results.
    llvm::function_ref<void(const Question &, llvm::ArrayRef<Answer>)> onAnswers;
    /// The run takes long, and has found results since the last call. It gets an unknown one for each open question.
    llvm::function_ref<void(llvm::ArrayRef<Answer>)> onDelay;
    /// Hears each question before any is answered, with an unknown result. onAnswers gets the same object later.
    llvm::function_ref<void(const Question &, const Answer &)> onQuestion;
    /// Says whether a question is to be answered. Without it, all are.
    llvm::function_ref<bool(const Question &)> wants = {};
    /// Hears of a violation before it is explained, which can take longer than the process has left. It gets the
    /// results of the question so far, of which the last may lack its run. Each call replaces the one before, and
    /// onAnswers replaces all. With this function, a result may lack its run if the budget ends.
    llvm::function_ref<void(const Question &, llvm::ArrayRef<Answer>)> onViolation = {};
    /// With Run::Detail::Ends, the results must not outlive the source text if their omitted steps are to be read.
    Run::Detail detail = Run::Detail::Whole;
  };

  /// Answers one question. The default checks and a family of progress tests have several results.
  std::vector<Answer> ask(const Question &question);
  /// Answers the goals of the model. Without goals, it runs the default checks: deadlock, safety, progress and
  /// assertions of every composite that no other uses, or of the composition DEFAULT of all processes if there is no
  /// composite. If `system` names a definition, that one gets the default checks instead.
  std::vector<Answer> run(llvm::StringRef system, Listener listener);
  std::vector<Answer> run(llvm::StringRef system = "") { return run(system, {}); }
  /// Whether run() refuses the model, because its checks would pass over a requirement or a restriction. The errors are
  /// reported. Nothing is searched.
  bool refusesGoals(llvm::StringRef system = "");
  /// Reports the errors and warnings of run() without answering the goals.
  void diagnose();
  Reviewer &reviewer() { return *review; }

private:
  friend class Agenda;

  static constexpr const char *SettledByError = "not searched, because the system can reach ERROR; see its safety";
  /// A race that corrupts data has a great many states behind it, and they all go when it is mended. So the default
  /// checks visit only so many of a system that can reach ERROR.
  static constexpr uint64_t StatesBesideError = 20'000;
  /// The definitions that get the default checks. Nullopt stands for DEFAULT.
  std::vector<std::optional<DefinitionRef>> targets() const;
  bool compileEverything();
  /// The verdicts on the controllers that other checks have needed, and on all or on the wanted one.
  std::vector<Answer> checkControllers(bool wantsAll, llvm::StringRef wanted);

  /// An unknown result of the kind that a question gets.
  Answer outlineOf(const Question &question) const;
  /// answer(), for all parts of a goal if it asks for them together, and for the properties of the default checks.
  std::vector<Answer> answerWhole(const Question &question, std::optional<DefinitionRef> definition);
  /// `definition` is that of the question's system. A name alone may stand for two.
  std::vector<Answer> answer(const Question &question, std::optional<DefinitionRef> definition);
  void dispatch(const Question &question, std::optional<DefinitionRef> definition);
  /// Answers by an engine that lowers what it needs by itself.
  void checkFromSource(const Question &question, std::optional<DefinitionRef> definition);
  void checkContract(Question question, std::optional<DefinitionRef> definition);
  /// Leaves a question to `auto`, and tells why.
  void fallBack(Question question, std::optional<DefinitionRef> definition, std::string why);
  void checkDefaults(const Question &question, std::optional<DefinitionRef> definition);
  void checkDataDefaults(const Question &question, std::optional<DefinitionRef> definition);
  void checkSafetyGoal(const Question &question, std::optional<DefinitionRef> definition);
  CheckKind kindOf(const Question &question) const;

  /// The network to explore; its `property` modifier takes effect.
  Lowered<Network> networkOf(std::optional<DefinitionRef> definition);
  Lowered<Network> watchedNetwork(const Question &question, std::optional<DefinitionRef> definition);
  Task taskFor(const Question &question, decltype(Task::aim) aim, const Network *network = nullptr) const;
  /// tenon::decide(), which does not repeat a search that has filled the memory (FullSearches.cpp).
  Finding decide(const Task &task, const Engine *method) const;
  /// Decides by the method of the task's question.
  Finding decide(const Task &task) const { return decide(task, task.question->method.engine); }
  /// Describes and certifies what was found about deadlock, or else about ERROR.
  Answer safetyResult(const Task &task, const Finding &finding, bool isDeadlock) const;
  /// Says in a result who has found it and at what cost, or how far each engine got.
  void credit(Answer &result, const Finding &finding) const;
  /// Why a search ended without an answer, and what to try.
  std::string limitReason(const Task &task, const Finding &finding) const;

  /// Records the answer of the independent check. Nullopt means that it gave none, because the system is too large or
  /// because the budget ended. In the latter case, Holds becomes Unknown.
  void setCertified(Answer &result, std::optional<bool> certified) const;
  /// Has the reference interpreter check a certified result about components, or else notes that it has not.
  void certifyInSource(Answer &result, const Question &question) const;
  /// Gives a result the names and the expectation of its question, and the time since the result before.
  void add(const Question &question, Answer result);
  void addUnknown(const Question &question, CheckKind kind, llvm::StringRef property, std::string reason);
  /// For a system that could not be lowered: an Unknown result at a limit, and none after an error.
  void addLimit(const Question &question, const LoweringFailure &failure);
  void addLimit(const Question &question, CheckKind kind, llvm::StringRef property, const LoweringFailure &failure);

  // EarlyVerdicts.cpp
  Run::Detail detailFor(const Question &question) const;
  /// Tells the listener that the question has a violation of this kind, whose run is not built yet.
  void announceViolation(const Question &question, CheckKind kind, llvm::StringRef property = "") const;
  /// The same for a fault that a search has found, if that settles the question.
  void announceFault(const Question &question, bool isDeadlock) const;
  /// Sets Task::onViolation, for a task whose programs are those of its question.
  void listenForFault(Task &task) const;

  // RefinementGoals.cpp
  void checkRefines(const Question &question);
  /// Decides `refines` without composing the one side that is large. There is no result if both have to be composed.
  std::optional<Answer> refinesOnDemand(const Question &question);
  /// Has the schedule decide it, with the specification as a safety property.
  std::optional<Answer> refinesAsSafety(const Question &question);

  // MappingGoals.cpp
  void checkMapping(const Question &question);

  // BoundNotes.cpp
  /// Tells in the results that rest on all states of a system whether its bound has left out a step.
  void noteBound(const Question &question);

  // LabelledRuns.cpp
  /// safetyResult() for programs. A violation is told by labels such as `put.1` where the user speaks in these, if that
  /// takes only a moment.
  Answer programResult(const Task &task, const Finding &finding, std::optional<DefinitionRef> definition);

  // StateGoals.cpp
  /// dispatch(), with what invariants, targets and `errorfree` need before and after it.
  void translate(const Question &question, std::optional<DefinitionRef> definition);
  /// Answers a question about an invariant or a target, with a run of the system alone. Returns null after an error.
  Answer *askWatched(const Question &question, std::optional<DefinitionRef> definition);
  /// Makes the run of a result one of the system alone, without the property that stood for the question.
  void unwatch(Answer &result, std::optional<DefinitionRef> definition);
  void checkInvariant(const Question &question, std::optional<DefinitionRef> definition);
  /// If the last result is an invariant that only ERROR violates, it is replaced by the answer for the states that are
  /// reached. `maxStates` is as in a Task.
  void lookBesideError(const Question &question, std::optional<DefinitionRef> definition, uint64_t maxStates);
  void checkDefaultInvariants(const Question &question, std::optional<DefinitionRef> definition);
  void checkReaches(const Question &question, std::optional<DefinitionRef> definition);
  void requireInvariantsToFit(llvm::ArrayRef<std::optional<DefinitionRef>> systems);

  // InitialStates.cpp
  /// Lists the initial states of hasty programs, in turns with the engines that need no list. There is a result if
  /// these decide first.
  std::optional<Finding> decideBeforeListing(const Task &task, ProgramSystem &programs);

  // JointGoals.cpp
  /// decide() for the programs of the task, which may get their initial rows. What a search has shown about other goals
  /// is kept for them.
  Finding decidePrograms(Task task, ProgramSystem &programs, std::optional<DefinitionRef> definition);
  /// The part of that which shares searches. Only tasks with the same `variant` of a system have the same states.
  Finding decideJointly(const Task &task, llvm::StringRef variant = "");
  struct SystemProofs;
  struct LaterGoals;
  /// Lets the properties of later goals watch, too, unless the system is small. There is no result if the task is still
  /// open.
  std::optional<Finding> decideWithLater(const Task &task, SystemProofs &proofs);
  /// The later goals that can be tested on the states of this task. It stops when it has `most` monitors.
  LaterGoals laterGoals(const Task &task, const SystemProofs &proofs, size_t most = SIZE_MAX);
  /// One search with all these goals. It leaves out those that turn out to be violated, and then begins again.
  std::optional<Finding> searchWith(const Task &task, LaterGoals &later, SystemProofs &proofs);

  // LivenessChecks.cpp
  void checkLivenessGoal(const Question &question, std::optional<DefinitionRef> definition);
  /// The default checks of liveness. `known` is the result of the search for deadlock and ERROR. If there is no system,
  /// `obstacle` says why.
  void checkLiveness(const Question &question, const std::optional<LiveSystem> &system, const Finding &known,
                     const std::string &obstacle);
  /// The same for a system with data, whose deadlock and safety stand first among the results. `known` is given if they
  /// were searched on its network.
  void checkDataLiveness(const Question &question, std::optional<DefinitionRef> definition,
                         const Finding *known = nullptr);
  /// Checks all `tests` in one search. If there are none, it checks the default test.
  void checkProgress(const Question &question, const LiveSystem &system, llvm::ArrayRef<const ProgressTest *> tests,
                     const Finding *known = nullptr);
  /// `parts` gives the network of the components. It is not asked where a graph is needed or better.
  void checkFormula(const Question &question, const AssertionModel &assertion,
                    llvm::function_ref<Lowered<Network>()> parts);
  void explain(Answer &result, const LiveSystem &system, const FormulaQuestion &question, Lasso run) const;
  Finding decideOn(const LiveSystem &system, const Question &question, decltype(Task::aim) aim) const;
  Finding decideProgress(const LiveSystem &system, const Task &task, const Engine *method) const;
  Answer progressResult(const LiveSystem &system, const ProgressRequirement &requirement, const ProgressSearch &search,
                        size_t number) const;

  // RaceChecks.cpp
  void checkRaces(const Question &question, std::optional<DefinitionRef> definition);

  // StuckChecks.cpp
  void checkStuck(const Question &question, std::optional<DefinitionRef> definition);
  /// The last of the default checks of a system with components, whose deadlock and safety stand first.
  void checkDefaultStuck(const Question &question, std::optional<DefinitionRef> definition);

  Lowering &lowering;
  const CheckOptions options;
  std::unique_ptr<Reviewer> review;
  std::optional<bool> compiles; ///< What compileEverything() has found.
  bool isOnlyTarget = false;    ///< The default checks of the file are about one system.
  std::vector<Answer> results;  ///< Of the question at hand.
  Agenda *agenda = nullptr;     ///< It is set during run().
  Stopwatch watch;
  /// run() sets these from its listener. The function is bound to the question at hand, and may be empty.
  Run::Detail detail = Run::Detail::Whole;
  std::function<void(llvm::ArrayRef<Answer>)> onViolation;
  llvm::StringSet<> errorFreeSystems; ///< These are known not to reach ERROR.
  /// A search for faults that has filled the memory during the present run() or ask().
  struct FullSearch {
    uint64_t states = 0;
    std::string reason;
  };
  mutable std::map<std::pair<std::string, const Engine *>, FullSearch> fullSearches; ///< By the system and the method.
};

} // namespace tenon

#endif // TENON_CHECK_GOALS_CHECKER_H
