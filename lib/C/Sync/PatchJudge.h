//===- PatchJudge.h - Checking and rating a candidate patch ---------------===//

#ifndef TENON_LIB_C_SYNC_PATCHJUDGE_H
#define TENON_LIB_C_SYNC_PATCHJUDGE_H

#include "Proposals.h"
#include "VersionJudge.h"

namespace tenon::seq::sync {

/// A candidate patch: the texts of all files after some edits.
struct CandidatePatch {
  std::vector<std::string> fileTexts;
  std::vector<std::string> changeDescriptions = {};
  unsigned price = 0;
};

/// Identifies the faults of a program in a form that survives edits of other statements: for each, the violated goal,
/// the function's name and the source text.
using SymptomKeys = std::set<std::tuple<CheckKind, std::string, std::string>>;
SymptomKeys symptomKeysOf(const CodeOutline &outline, const ThreadSurvey &survey);
/// Returns one sentence for each violated goal.
std::vector<std::string> describeSymptoms(const ThreadSurvey &survey, const llvm::SourceMgr &sources);

struct Judgement {
  enum class PatchStatus {
    Repaired,
    Unproved,       ///< No fault was found, but not all runs were explored.
    PartlyRepaired, ///< Races and deadlocks are gone, and a fault of the original remains.
    StillFaulty,
    DoesNotCompile,
  };
  PatchStatus patchStatus = PatchStatus::DoesNotCompile;
  bool isTrivial = false; ///< True if the patch removes faults only by doing harm, such as losing a thread, concurrency
                          ///< or reachable code.
  bool isVerified = false;
  unsigned extraCost = 0;
  std::vector<std::string> supportingFacts, drawbacks;
  SymptomKeys symptomKeys;
  std::vector<Proposal> proposals; ///< Further edits that may fix the remaining faults.
};

MutationReport::Repair describePatch(const CandidatePatch &draft, const Judgement &judgement,
                                     llvm::ArrayRef<SourceFile> files);

class PatchJudge {
public:
  PatchJudge(const CodeOutline &original, const ThreadSurvey &before, const SyncRepairOptions &options,
             const Budget &budget);

  /// Parses and checks a candidate patch within the budget. After the first violation, the check spends at most
  /// `workAfterFinding` on finding further faults.
  Judgement judge(const CandidatePatch &draft, Work workAfterFinding, const Budget &budget);

private:
  void compareWithOriginal(const SurveyedProgram &version, const Budget &budget, Judgement &judgement);

  const CodeOutline &original;
  const ThreadSurvey &originalSurvey;
  const SyncRepairOptions &options;
  SymptomKeys originalSymptomKeys;
  size_t usesBeforeDeclaration;
  VersionJudge versionJudge;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_PATCHJUDGE_H
