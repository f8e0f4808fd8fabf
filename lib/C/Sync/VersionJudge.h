//===- VersionJudge.h - Comparing the runs of program versions ------------===//

#ifndef TENON_LIB_C_SYNC_VERSIONJUDGE_H
#define TENON_LIB_C_SYNC_VERSIONJUDGE_H

#include "SurveyDifferences.h"

#include "tenon/C/Threads/ProgramGraph.h"
#include "tenon/Repair/Judge/FixJudge.h"

namespace tenon::seq::sync {

/// Surveys a version for long enough to find all of its symptoms in most cases.
ThreadSurvey surveyVersion(const Program &program, const llvm::SourceMgr &sources, ThreadOptions options,
                           const Budget &budget);

/// Compares versions of a faulty program with the original, both for the patch search and for a fix from the user. The
/// same reader must have read all of them.
class VersionJudge {
public:
  /// `workOfGraph` limits the work for each event graph. The faulty program's graph is built on first use, within
  /// `budget`.
  VersionJudge(SurveyedProgram faulty, const ThreadOptions &options, Work workOfGraph, const Budget &budget)
      : faulty(faulty), options(options), workOfGraph(workOfGraph), budgetOfFaulty(budget) {}

  /// Finds all differences of a version whose goals hold.
  Comparison compare(const SurveyedProgram &version, const Budget &budget);
  /// Finds only the differences that need no event graphs.
  Comparison compareSurveys(const SurveyedProgram &version) const;

private:
  std::optional<ProgramGraph> explore(const SurveyedProgram &version, const Budget &budget);
  bool isFaultyExplored();
  void addGhostVariableReads(const ProgramGraph &version, Comparison &comparison) const;
  void addUntestedConditions(const ProgramGraph &version, Comparison &comparison) const;

  const SurveyedProgram faulty;
  const ThreadOptions options;
  const Work workOfGraph;
  const Budget &budgetOfFaulty;
  ProgramEvents events;
  std::optional<FixJudge> judge;
  /// Ghost variables, which the faulty program reads only in assertions and to update them.
  std::set<std::string> ghostVariables;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_VERSIONJUDGE_H
