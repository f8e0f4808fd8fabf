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

/// What is to be repaired, and how the source wants it done.
struct RepairTask {
  RepairQuestion question;
  std::optional<RepairMethod> method = {};
  bool isDefault = false; ///< True for a default check of a file without goals.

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

  /// load() parses a file and calls analyze(), which analyzes all that has been parsed. Both return false after an
  /// error. One of them must have succeeded before the members below diagnostics() are used.
  bool load(llvm::StringRef path) { return front.parse(path) && analyze(); }
  bool analyze();

  const WorkspaceOptions &options() const { return settings; }
  Frontend &frontend() const { return front; }
  DiagnosticEngine &diagnostics() const { return front.diagnosticEngine(); }
  const Model &model() const { return *front.model(); }
  Lowering &lowering() { return *lowered; }
  /// Returns the text of the last file that was read, or its translation if it is a benchmark.
  llvm::StringRef text() const;

  /// Returns a Question with the method and the semantics of the options. The arguments go to its constructor.
  template <typename... Parts> Question question(const Parts &...parts) const { return {settings.check, parts...}; }
  /// These four functions forward to Checker. Questions about all values of a constant are answered as in EverySize.h.
  std::vector<Answer> ask(const Question &question);
  std::vector<Answer> check(llvm::StringRef system = "", Checker::Listener listener = {});
  bool rejectsGoals(llvm::StringRef system = "") { return checker->rejectsGoals(system); }
  void diagnose() { checker->diagnose(); }

  /// Answers a question with assumptions that are components of the model, as verifyWithData() does.
  std::optional<Answer> askAssuming(const Question &question, llvm::ArrayRef<const ComponentModel *> assumptions,
                                    VerifyOptions how);
  /// Computes an interface, or checks a given one. Returns nullopt after an error.
  std::optional<Answer> interface(const InterfaceQuestion &question, InterfaceOptions how, const Lts *given);
  /// Builds a controller of any size, or shows that there is none. Returns nullopt after an error.
  std::optional<Answer> synthesize(const CompositeModel &controller);

  /// Starts an animation of a system, together with its watchersOf(). If `run`, a run of that system, is given, the
  /// animation can follow() it.
  Lowered<std::unique_ptr<Animation>> animate(llvm::StringRef system, const Run *run = nullptr);

  /// Returns `how`, completed with the settings of this workspace.
  RepairSettings repairSettings(RepairSettings how = {}) const;
  /// Repairs the text, or a version of it that earlier repairs have made. It fails as repairSource() does.
  llvm::Expected<Answer> repair(const RepairTask &task, const RepairSettings &how, llvm::StringRef version = "");
  /// Lists the smallest repairs by mutation. It fails as searchMutations() does.
  llvm::Expected<MutationReport> mutate(const RepairTask &task, const RepairSettings &how,
                                        const MutationSearchOptions &search);
  /// Reviews a result that does not come from ask() (Review/Review.h). Unless it is about the model as written, this
  /// gives only warnings.
  void review(const RepairQuestion &about, Answer &result, bool isAsWritten);

private:
  llvm::StringRef path() const;
  Lowered<std::unique_ptr<Animation>> animateUnwatched(llvm::StringRef system, const Run *run);

  const WorkspaceOptions settings;
  const Budget &budget;
  std::unique_ptr<Frontend> ownFront;
  Frontend &front;
  std::optional<Lowering> lowered;
  std::optional<Checker> checker;
};

/// Returns an animation of the programs, which asks the solver whether some input enables a step.
std::unique_ptr<Animation> animateWithSolver(ProgramSystem programs);

} // namespace tenon

#endif // TENON_SERVICES_WORKSPACE_WORKSPACE_H
