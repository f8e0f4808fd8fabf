//===- tenon/Services/Workspace/Workspace.h - The entry point for questions about a model -===//
//
// The command line, the page and the editor get their answers from a Workspace, so they cannot disagree:
//
//   Budget budget;
//   Workspace workspace({}, budget);
//   if (workspace.load("room.fsp"))
//     for (const Answer &result : workspace.check())
//       llvm::outs() << result.system << ' ' << result.word() << '\n';
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_WORKSPACE_WORKSPACE_H
#define TENON_SERVICES_WORKSPACE_WORKSPACE_H

#include "tenon/Check/Goals/Checker.h"
#include "tenon/Check/Runs/Animation.h"
#include "tenon/Front/Sema/Frontend.h"
#include "tenon/Services/Report/MutationOutput.h"
#include "tenon/Services/Workspace/Engines.h"

namespace tenon {

struct WorkspaceOptions {
  SemaOptions sema = {};
  CheckOptions check = {standardEngines()};
  uint64_t maxStates = DefaultMaxStates; ///< The state limit for the LTS of a component with data.
};

/// A goal to repair, and the repair method that the model's source requests, if any.
struct RepairTask {
  RepairQuestion question;
  std::optional<RepairMethod> method = {};
  bool isDefaultCheck = false; ///< True for a default check of a file without goals.

  /// Returns the task of a goal. Only a `repair` goal names a component and a method.
  static RepairTask of(const Goal &goal);
};

/// A model with everything needed to answer questions about it. Lowered systems are cached for later questions.
///
/// Errors in the model go to diagnostics(), including those that appear only during lowering. The answers are then
/// incomplete. If the budget runs out, they are Unknown.
class Workspace {
public:
  /// The budget must outlive the workspace. So must `parsed`, which lets a caller supply its own front end.
  Workspace(WorkspaceOptions options, const Budget &budget, Frontend *parsed = nullptr);
  ~Workspace();

  /// load() parses a file and calls analyze(), which runs semantic analysis on all parsed files. Both return false
  /// after an error. One of them must succeed before model(), lowering() or any query is used.
  bool load(llvm::StringRef path) { return activeFrontend.parse(path) && analyze(); }
  bool analyze();

  const WorkspaceOptions &options() const { return workspaceOptions; }
  Frontend &frontend() const { return activeFrontend; }
  DiagnosticEngine &diagnostics() const { return activeFrontend.diagnosticEngine(); }
  const Model &model() const { return *activeFrontend.model(); }
  Lowering &lowering() { return *sharedLowering; }
  /// Returns the text of the last file that was read. For a benchmark in a foreign format, that is its translation into
  /// Tenon's language.
  llvm::StringRef text() const;

  /// Constructs a Question from `parts`, with the method and the semantics that the workspace's options select.
  template <typename... Parts> Question question(const Parts &...parts) const {
    return {workspaceOptions.check, parts...};
  }
  /// The next four functions forward to Checker. Questions about every value of a constant N go to EverySize.h instead.
  std::vector<Answer> ask(const Question &question);
  std::vector<Answer> check(llvm::StringRef system = "", Checker::Listener listener = {});
  bool rejectsGoals(llvm::StringRef system = "") { return checker->rejectsGoals(system); }
  void diagnose() { checker->diagnose(); }

  /// Answers a question by assume-guarantee reasoning, with the given components of the model as assumptions (see
  /// verifyWithData()).
  std::optional<Answer> askWithAssumptions(const Question &question, llvm::ArrayRef<const ComponentModel *> assumptions,
                                           VerifyOptions how);
  /// Computes a component's interface (its weakest assumption), or checks the interface `given`. Returns nullopt after
  /// an error.
  std::optional<Answer> findOrCheckInterface(const InterfaceQuestion &question, InterfaceOptions how, const Lts *given);
  /// Synthesizes a controller, without a limit on its number of states, or shows that none exists. Returns nullopt
  /// after an error.
  std::optional<Answer> synthesizeController(const CompositeModel &controller);

  /// Starts an interactive simulation of a system, with monitors for its properties (watchersOf()). If `run` is given,
  /// the system is lowered so that Animation::follow() can replay that run.
  Lowered<std::unique_ptr<Animation>> animate(llvm::StringRef system, const Run *run = nullptr);

  /// Returns `how`, completed with the settings of this workspace.
  RepairSettings repairSettings(RepairSettings how = {}) const;
  /// Repairs the workspace's text, or else `version`, the result of earlier repairs. Returns the errors of
  /// repairSource().
  llvm::Expected<Answer> repair(const RepairTask &task, const RepairSettings &how, llvm::StringRef version = "");
  /// Lists the smallest repairs by mutation. Returns the errors of searchMutations().
  llvm::Expected<MutationReport> listMutationRepairs(const RepairTask &task, const RepairSettings &how,
                                                     const MutationSearchOptions &search);
  /// Checks a result that does not come from ask() for misleading verdicts, such as vacuity (Review/Review.h). If
  /// `isAsWritten` is false, the result is about an edited model, and only warnings are given.
  void review(const RepairQuestion &about, Answer &result, bool isAsWritten);

private:
  llvm::StringRef path() const;
  Lowered<std::unique_ptr<Animation>> animateWithoutMonitors(llvm::StringRef system, const Run *run);

  const WorkspaceOptions workspaceOptions;
  const Budget &budget;
  std::unique_ptr<Frontend> ownedFrontend;
  Frontend &activeFrontend;
  std::optional<Lowering> sharedLowering;
  std::optional<Checker> checker;
};

/// Returns an animation of the programs, which asks the solver whether some input enables a step.
std::unique_ptr<Animation> animateWithSolver(ProgramSystem programs);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_WORKSPACE_H
