//===- VersionJudge.h - Comparing the runs of program versions ------------===//

#ifndef TENON_LIB_C_SYNC_VERSIONJUDGE_H
#define TENON_LIB_C_SYNC_VERSIONJUDGE_H

#include "SurveyDifferences.h"

#include "tenon/C/Threads/ProgramGraph.h"
#include "tenon/Repair/Judge/FixJudge.h"

namespace tenon::seq::sync {

/// Explores a version of the program and collects its faults. After the first fault it continues long enough to find
/// the others in most cases.
ThreadSurvey surveyVersion(const Program &program, const llvm::SourceMgr &sources, ThreadOptions options,
                           const Budget &budget);

/// Compares the behavior of patched versions with that of the faulty original, both for the patch search and for a fix
/// from the user. The same front end (built-in or Clang) must have read all versions.
class VersionJudge {
public:
  /// `workOfGraph` limits the work for each event graph. The faulty program's graph is built on first use, within
  /// `budget`.
  VersionJudge(SurveyedProgram faulty, const ThreadOptions &options, Work workOfGraph, const Budget &budget)
      : faultyVersion(faulty), options(options), maxWorkPerGraph(workOfGraph), budgetForFaultyGraph(budget) {}

  /// Returns all behavioral differences between the faulty program and `version`, whose goals must hold.
  Comparison compare(const SurveyedProgram &version, const Budget &budget);
  /// Returns only the differences that the two ThreadSurveys show, without building event graphs.
  Comparison compareSurveys(const SurveyedProgram &version) const;

private:
  std::optional<ProgramGraph> buildEventGraph(const SurveyedProgram &version, const Budget &budget);
  bool ensureFaultyGraphIsBuilt();
  void addGhostVariableReads(const ProgramGraph &version, Comparison &comparison) const;
  void addUntestedConditions(const ProgramGraph &version, Comparison &comparison) const;

  const SurveyedProgram faultyVersion;
  const ThreadOptions options;
  const Work maxWorkPerGraph;
  const Budget &budgetForFaultyGraph;
  ProgramEvents events;
  std::optional<FixJudge> judge;
  /// Ghost variables, which the faulty program reads only in assertions and to update them.
  std::set<std::string> ghostVariables;
};

} // namespace tenon::seq::sync

#endif // TENON_LIB_C_SYNC_VERSIONJUDGE_H
