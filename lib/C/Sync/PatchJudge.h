//===- PatchJudge.h - What is true of a new text --------------------------===//

#ifndef TENON_LIB_C_SYNC_PATCHJUDGE_H
#define TENON_LIB_C_SYNC_PATCHJUDGE_H

#include "PatchHarms.h"
#include "Proposals.h"

namespace tenon::seq::sync {

/// The texts of all files after some edits.
struct Draft {
  std::vector<std::string> texts;
  std::vector<std::string> changes = {};
  unsigned price = 0;
};

/// Symptoms in a form that stays when other statements change: the goal, the function and the code.
using Complaints = std::set<std::tuple<CheckKind, std::string, std::string>>;
Complaints complaintsOf(const CodeOutline &outline, const ThreadSurvey &survey);
/// One sentence for each goal that is violated.
std::vector<std::string> describeSymptoms(const ThreadSurvey &survey, const llvm::SourceMgr &sources);
/// The sentence that names the goals which hold. There has to be one.
std::string describeProofs(const ThreadSurvey &survey);

struct Judgement {
  enum class Standing {
    Repaired,
    Unproved, ///< Nothing wrong was found, but not all runs were followed.
    Partial,  ///< Races and deadlocks are gone, and a fault of the original remains.
    Faulty,
    Unreadable,
  };
  Standing standing = Standing::Unreadable;
  bool isTrivial = false; ///< It gets that standing by doing less, by doing harm or by changing the question.
  unsigned surcharge = 0;
  std::vector<std::string> grounds, costs;
  Complaints complaints;
  std::vector<Proposal> proposals; ///< Further edits for what is still wrong.

  /// Adds the cost, unless it is there.
  void addCost(const std::string &sentence);
};

MutationReport::Repair describePatch(const Draft &draft, const Judgement &judgement, llvm::ArrayRef<SourceFile> files);
/// Gives the report its verdict on a program without symptoms.
void describeSoundProgram(const ThreadSurvey &survey, MutationReport &report);

class PatchJudge {
public:
  PatchJudge(const CodeOutline &original, const ThreadSurvey &before, const SyncOptions &options);

  /// Reads the draft and searches it within the budget, but only for so long after a violation.
  Judgement judge(const Draft &draft, Work workAfterFinding, const Budget &budget) const;
  /// These are the two halves of that. The front end is null if the draft has an error.
  std::unique_ptr<CFrontend> reread(const Draft &draft) const;
  Judgement judge(const CodeOutline &outline, Work workAfterFinding, const Budget &budget) const;

private:
  std::unique_ptr<CFrontend> reread(llvm::ArrayRef<SourceFile> files, llvm::ArrayRef<std::string> texts) const;
  void compareVersions(const SurveyedVersions &versions, const Budget &budget, Judgement &judgement) const;
  void judgeWork(const SurveyedVersions &versions, Judgement &judgement) const;
  void keepCertainLosses(const SurveyedVersions &versions, Judgement &judgement) const;
  void judgeSideEffects(const SurveyedVersions &versions, const Budget &budget, Judgement &judgement) const;
  void noteVarying(const Program &program, const ThreadSurvey &after, Judgement &judgement) const;

  const CodeOutline &original;
  const ThreadSurvey &before;
  const SyncOptions &options;
  Complaints complaints;
  size_t earlyUses;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PATCHJUDGE_H
