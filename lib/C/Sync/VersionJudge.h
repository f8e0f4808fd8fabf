//===- VersionJudge.h - How a version of a program differs in its runs ----===//

#ifndef TENON_LIB_C_SYNC_VERSIONJUDGE_H
#define TENON_LIB_C_SYNC_VERSIONJUDGE_H

#include "SurveyDifferences.h"

#include "tenon/C/Threads/ProgramGraph.h"
#include "tenon/Repair/Judge/FixJudge.h"

namespace tenon::seq::sync {

/// Surveys a version for long enough to find all of its symptoms, as a rule.
ThreadSurvey surveyVersion(const Program &program, const llvm::SourceMgr &sources, ThreadOptions options,
                           const Budget &budget);

/// Gathers the facts about versions of a faulty program, for the search of patches and for a fix that is given. One
/// reader must have read all of them.
class VersionJudge {
public:
  /// Each graph may take `workOfGraph`. That of the faulty program is made when it is first needed, within the budget.
  VersionJudge(SurveyedProgram faulty, const ThreadOptions &options, Work workOfGraph, const Budget &budget)
      : faulty(faulty), options(options), workOfGraph(workOfGraph), budgetOfFaulty(budget) {}

  /// Finds all differences of a version whose goals hold.
  Comparison compare(const SurveyedProgram &version, const Budget &budget);
  /// Finds only those that need no graphs.
  Comparison compareSurveys(const SurveyedProgram &version) const;

private:
  std::optional<ProgramGraph> explore(const SurveyedProgram &version, const Budget &budget);
  bool isFaultyExplored();
  void addGhostReads(const ProgramGraph &version, Comparison &comparison) const;
  void addUntestedConditions(const ProgramGraph &version, Comparison &comparison) const;

  const SurveyedProgram faulty;
  const ThreadOptions options;
  const Work workOfGraph;
  const Budget &budgetOfFaulty;
  ProgramEvents events;
  std::optional<FixJudge> judge;
  std::set<std::string> ghosts; ///< The faulty program reads these only to update them, and in assertions.
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_VERSIONJUDGE_H
