//===- tenon/Services/Workspace/Workspace.h - One way to ask --------------===//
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
  uint64_t maxStates = DefaultMaxStates; ///< Of a component with data, as a transition system.
};

/// What is to be repaired, and how the source wants it done.
struct RepairTask {
  RepairQuestion question;
  std::optional<RepairMethod> method = {};
  bool isDefault = false; ///< It is a default check of a file without goals.

  /// What a goal asks. Only a `repair` goal names a component and a method.
  static RepairTask of(const Goal &goal);
};

/// A model with all that it takes to answer questions about it. What has been lowered is kept for later questions.
///
/// Errors in the model go to diagnostics(), also those that show only when it is lowered. The answers are then
/// incomplete. A budget that ends makes them Unknown.
class Workspace {
public:
  /// The budget has to outlive the workspace. So does `parsed`, which is for a caller that keeps its own front end.
  Workspace(WorkspaceOptions options, const Budget &budget, Frontend *parsed = nullptr);
  ~Workspace();

  /// Reads a file, and analyzes all that has been parsed. Returns false after an error. The members below
  /// diagnostics() need one of these two to have succeeded.
  bool load(llvm::StringRef path) { return front.parse(path) && analyze(); }
  bool analyze();

  const WorkspaceOptions &options() const { return settings; }
  Frontend &frontend() const { return front; }
  DiagnosticEngine &diagnostics() const { return front.diagnosticEngine(); }
  const Model &model() const { return *front.model(); }
  Lowering &lowering() { return *lowered; }
  /// The text of the last file that was read. For a benchmark, it is the translation.
  llvm::StringRef text() const;

  /// A question with the method and the meaning of the options. The arguments are those of its constructors.
  template <typename... Parts> Question question(const Parts &...parts) const { return {settings.check, parts...}; }
  /// These four are Checker's. What is asked about all values of a constant is answered as in EverySize.h.
  std::vector<Answer> ask(const Question &question);
  std::vector<Answer> check(llvm::StringRef system = "", Checker::Listener listener = {});
  bool refusesGoals(llvm::StringRef system = "") { return checker->refusesGoals(system); }
  void diagnose() { checker->diagnose(); }

  /// Answers by assumptions that are components of the model, as verifyWithData() does.
  std::optional<Answer> askAssuming(const Question &question, llvm::ArrayRef<const ComponentModel *> assumptions,
                                    VerifyOptions how);
  /// Computes an interface, or checks a given one. Returns nullopt after an error.
  std::optional<Answer> interface(const InterfaceQuestion &question, InterfaceOptions how, const Lts *given);
  /// Builds a controller of any size, or shows that there is none. Returns nullopt after an error.
  std::optional<Answer> synthesize(const CompositeModel &controller);

  /// Begins to step through a system, with the watchersOf() it. With `run`, which is one of that system, the animation
  /// can follow() it.
  OrFailure<std::unique_ptr<Animation>> animate(llvm::StringRef system, const Run *run = nullptr);

  /// Gives the settings of a repair those of this workspace.
  RepairSettings repairSettings(RepairSettings how = {}) const;
  /// Repairs the text, or a version of it that earlier repairs have made. It fails as repairSource() does.
  llvm::Expected<Answer> repair(const RepairTask &task, const RepairSettings &how, llvm::StringRef version = "");
  /// Lists the smallest repairs by mutation. It fails as searchMutations() does.
  llvm::Expected<MutationReport> mutate(const RepairTask &task, const RepairSettings &how,
                                        const MutationSearchOptions &search);
  /// Reviews a result that ask() has not given (Review/Review.h). Unless it is about the model as written, there are
  /// only warnings.
  void review(const RepairQuestion &about, Answer &result, bool isAsWritten);

private:
  llvm::StringRef path() const;
  OrFailure<std::unique_ptr<Animation>> animateUnwatched(llvm::StringRef system, const Run *run);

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
