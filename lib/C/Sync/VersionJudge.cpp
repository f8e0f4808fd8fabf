//===- VersionJudge.cpp - Comparing the runs of program versions ----------===//

#include "VersionJudge.h"

#include "tenon/Support/Tuning.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

ThreadSurvey surveyVersion(const Program &program, const SourceMgr &sources, ThreadOptions options,
                           const Budget &budget) {
  options.workAfterFinding = 500 * WorkPerMillisecond;
  return surveyThreads(program, sources, std::move(options), budget);
}

std::optional<ProgramGraph> VersionJudge::buildEventGraph(const SurveyedProgram &version, const Budget &budget) {
  Budget share;
  share.inherit(budget);
  share.limitWork(maxWorkPerGraph);
  return exploreProgram(version.program, version.sources, options, events, share);
}

bool VersionJudge::ensureFaultyGraphIsBuilt() {
  std::optional<ProgramGraph> graph =
      events.isFaultyVersion ? buildEventGraph(faultyVersion, budgetForFaultyGraph) : std::nullopt;
  if (!graph)
    return judge.has_value();
  std::ranges::set_difference(graph->namesReadByAssertions, graph->namesReadByStatements,
                              std::inserter(ghostVariables, ghostVariables.end()));
  std::vector<EventGraph> graphs;
  graphs.push_back(std::move(graph->runs));
  judge.emplace(std::move(graphs), ProgramPassingCriteria, events.table);
  return true;
}

void VersionJudge::addGhostVariableReads(const ProgramGraph &version, Comparison &comparison) const {
  std::vector<std::string> read;
  std::ranges::set_intersection(ghostVariables, version.namesReadByStatements, std::back_inserter(read));
  if (!read.empty())
    comparison.addDifference(Difference::Kind::GhostRead,
                             "the program now reads `" + join(read, "`, `") + "`, which only assertions read");
}

/// Reports each condition that the fix adds and that has the same value in all runs. Its other branch is unchecked, so
/// the fix may be correct only for the test's few threads.
void VersionJudge::addUntestedConditions(const ProgramGraph &version, Comparison &comparison) const {
  for (uint32_t position : version.constantConditions)
    if (const EventGraph::Statement &test = version.runs.statements[position]; !is_contained(
            map_range(faultyVersion.survey.statements, std::mem_fn(&ProgramStatement::tokenText)), test.codeKey))
      comparison.addDifference(Difference::Kind::Undecided,
                               "the new condition " + test.displayText +
                                   " always has the same value, so its other case is not checked");
}

Comparison VersionJudge::compareSurveys(const SurveyedProgram &version) const {
  Comparison comparison;
  addRegressions(faultyVersion.survey, version.survey, comparison);
  addLostStatements(faultyVersion.survey, version, comparison);
  addVaryingResults(faultyVersion, version, comparison);
  return comparison;
}

Comparison VersionJudge::compare(const SurveyedProgram &version, const Budget &budget) {
  // Do not build the event graph, which has no reductions, if even the reduced search for the ThreadSurvey was
  // incomplete.
  std::optional<ProgramGraph> graph =
      version.survey.isComplete && ensureFaultyGraphIsBuilt() ? buildEventGraph(version, budget) : std::nullopt;
  if (!graph) {
    Comparison comparison = compareSurveys(version);
    comparison.addDifference(Difference::Kind::Undecided, "there are too many states or values to compare the runs");
    return comparison;
  }
  uint64_t work = 0;
  Comparison comparison =
      judge->compare(graph->runs, {.maxWork = maxWorkPerGraph / tuning::WorkPerEventGraphCompareStep}, work);
  addGhostVariableReads(*graph, comparison);
  if (comparison.isVerified())
    addUntestedConditions(*graph, comparison);
  addRegressions(faultyVersion.survey, version.survey, comparison);
  // If the faulty program has no passing run, the FixJudge cannot tell which statements must still run, so compare the
  // statements that the two ThreadSurveys reached.
  if (!judge->hasPassingRuns())
    addLostStatements(faultyVersion.survey, version, comparison);
  return comparison;
}

} // namespace tenon::seq::sync
