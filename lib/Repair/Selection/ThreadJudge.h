//===- ThreadJudge.h - Edits of a thread under its assumptions ------------===//
//
// If a contract describes a thread's environment by state conditions, that environment has too many steps to be written
// as a component. So the rely-guarantee engine checks each edit of the thread. No runs of the whole system are
// compared, so all repairs are reported as unverified guesses.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_REPAIR_SELECTION_THREADJUDGE_H
#define TENON_LIB_REPAIR_SELECTION_THREADJUDGE_H

#include "tenon/Engines/RelyGuarantee/ThreadSurvey.h"
#include "tenon/Repair/Selection/EditSearch.h"

namespace tenon {

class ThreadJudge final : public EditJudge {
public:
  /// Explores the faulty thread under its contract's assumptions. All reference arguments must outlive this object.
  ThreadJudge(LoadedModel &faulty, llvm::StringRef file, const RepairQuestion &question, ThreadInstance broken,
              RepairSettings given, const Budget &budget);

  /// Returns true if the thread violates its contract in isolation. If not, no other method may be called.
  bool reproducesFaultAlone() const { return originalSurvey.verdict == Verdict::Violated; }
  /// Searches for repairs of the thread. Fails if the question names a component that cannot be edited.
  llvm::Expected<EditSearchResult> search(unsigned alternatives, unsigned guesses);
  /// Compares the edited thread with the original, and checks the goals that the revision affects.
  void assess(Revision &revision);

private:
  using Outcome = Assessment::Outcome;

  void prove(Revision &revision, bool isPatient) override;
  std::vector<ModelEdit> editsFor(LoadedModel &base, DefinitionGraph &mentions, bool withConditions) override;
  bool canAffectFailure(const ModelEdit &edit) override;
  Assessment quickCheck(Lowering &version, const Revision &edited) override;
  void clearCachedCounterexamples() override {}
  std::optional<std::string> describeDifference(const Revision &better, const Revision &other) override;

  llvm::Expected<EditContext> editContextOf(LoadedModel &base, const DefinitionGraph &mentions) const;
  const ThreadSurvey &surveyOf(const Revision &revision);
  Verdict verdictOf(const Goal &goal, llvm::StringRef text);
  bool changesSpecification(llvm::StringRef text) const;
  void checkAffectedGoals(Revision &revision);

  LoadedModel &faulty;
  llvm::StringRef file;
  const RepairQuestion &question;
  ThreadInstance thread;
  RepairSettings settings;
  const Budget &budget;
  ThreadSurvey originalSurvey;
  Work quickCheckWork = 0;
  llvm::StringMap<ThreadSurvey> surveyCache;        ///< The result of surveyThread() for each edited text.
  std::map<const Goal *, Verdict> originalVerdicts; ///< The verdicts of the faulty text.
  // The remaining members describe the text whose edits are being tried.
  LoadedModel *baseVersion = nullptr;
  DefinitionGraph *baseDependencies = nullptr;
  std::map<std::pair<size_t, std::string>, bool>
      faultAvoidsProbeCache; ///< For each probed source location (by offset and text), whether the thread still fails
                             ///< without passing it.
};

} // namespace tenon

#endif // TENON_LIB_REPAIR_SELECTION_THREADJUDGE_H
