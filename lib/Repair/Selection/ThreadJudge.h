//===- ThreadJudge.h - Edits of a thread under its assumptions ------------===//
//
// An environment that is described by conditions has too many steps to be written as a component. So the rely-guarantee
// engine judges each edit. It compares no runs of the whole system, so all its repairs are guesses.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_THREADJUDGE_H
#define TENON_LIB_REPAIR_SELECTION_THREADJUDGE_H

#include "tenon/Engines/RelyGuarantee/ThreadSurvey.h"
#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

class ThreadJudge final : public EditJudge {
public:
  /// Surveys the faulty thread. All references must outlive this.
  ThreadJudge(LoadedModel &faulty, llvm::StringRef file, const RepairQuestion &question, ThreadCase broken,
              RepairSettings given, const Budget &budget);

  /// Returns true if the thread shows its fault in isolation. If not, nothing else may be called.
  bool isReady() const { return before.verdict == Verdict::Violated; }
  /// Searches for repairs of the thread. Fails if the question names a component that cannot be edited.
  llvm::Expected<EditSearchResult> search(unsigned alternatives, unsigned guesses);
  /// Compares the edited thread with the original, and checks the goals that the revision affects.
  void assess(Revision &revision);

private:
  using Outcome = Assessment::Outcome;

  void prove(Revision &revision, bool isPatient) override;
  std::vector<ModelEdit> editsFor(LoadedModel &base, DefinitionGraph &mentions, bool withConditions) override;
  bool canHelp(const ModelEdit &edit) override;
  Assessment quickCheck(Lowering &version, const Revision &edited) override;
  void clearLearnedRuns() override {}
  std::optional<std::string> difference(const Revision &better, const Revision &other) override;

  llvm::Expected<EditContext> editContextOf(LoadedModel &base, const DefinitionGraph &mentions) const;
  const ThreadSurvey &surveyOf(const Revision &revision);
  Verdict verdictOf(const Goal &goal, llvm::StringRef text);
  bool changesQuestion(llvm::StringRef text) const;
  void checkAffectedGoals(Revision &revision);

  LoadedModel &faulty;
  llvm::StringRef file;
  const RepairQuestion &question;
  ThreadCase thread;
  RepairSettings settings;
  const Budget &budget;
  ThreadSurvey before;
  Work quickCheckWork = 0;
  llvm::StringMap<ThreadSurvey> surveys;    ///< A cache, keyed by the text of a revision.
  std::map<const Goal *, Verdict> verdicts; ///< The verdicts of the faulty text.
  // The remaining members describe the text whose edits are being tried.
  LoadedModel *current = nullptr;
  DefinitionGraph *currentDependencies = nullptr;
  std::map<std::pair<size_t, std::string>, bool> isAvoidable; ///< Keyed by the offset and text of a probe.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_THREADJUDGE_H
