//===- VersionJudge.cpp - Comparing the runs of program versions ----------===//

#include "VersionJudge.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

ThreadSurvey surveyVersion(const Program &program, const SourceMgr &sources, ThreadOptions options,
                           const Budget &budget) {
  options.workAfterFinding = 500 * WorkPerMillisecond;
  return surveyThreads(program, sources, std::move(options), budget);
}

std::optional<ProgramGraph> VersionJudge::explore(const SurveyedProgram &version, const Budget &budget) {
  Budget share;
  share.inherit(budget);
  share.limitWork(workOfGraph);
  return exploreProgram(version.program, version.sources, options, events, share);
}

bool VersionJudge::isFaultyExplored() {
  std::optional<ProgramGraph> graph = events.isFaultyVersion ? explore(faulty, budgetOfFaulty) : std::nullopt;
  if (!graph)
    return judge.has_value();
  std::ranges::set_difference(graph->asserted, graph->used, std::inserter(ghostVariables, ghostVariables.end()));
  std::vector<EventGraph> graphs;
  graphs.push_back(std::move(graph->runs));
  judge.emplace(std::move(graphs), EndOfPassingProgram, events.table);
  return true;
}

void VersionJudge::addGhostVariableReads(const ProgramGraph &version, Comparison &comparison) const {
  std::vector<std::string> read;
  std::ranges::set_intersection(ghostVariables, version.used, std::back_inserter(read));
  if (!read.empty())
    comparison.add(Difference::Kind::GhostRead,
                   "the program now reads `" + join(read, "`, `") + "`, which only assertions read");
}

/// Reports each condition that the fix adds and that has the same value in all runs. Its other branch is unchecked, so the fix may be correct only for the test's few threads.
void VersionJudge::addUntestedConditions(const ProgramGraph &version, Comparison &comparison) const {
  for (uint32_t position : version.constantConditions)
    if (const EventGraph::Statement &test = version.runs.statements[position];
        !is_contained(map_range(faulty.survey.statements, std::mem_fn(&ProgramStatement::code)), test.code))
      comparison.add(Difference::Kind::Undecided,
                     "the new condition " + test.text + " always has the same value, so its other case is not checked");
}

Comparison VersionJudge::compareSurveys(const SurveyedProgram &version) const {
  Comparison comparison;
  addRegressions(faulty.survey, version.survey, comparison);
  addLostStatements(faulty.survey, version, comparison);
  addVaryingResults(faulty, version, comparison);
  return comparison;
}

Comparison VersionJudge::compare(const SurveyedProgram &version, const Budget &budget) {
  constexpr Work WorkOfJudgeStep = 200;
  // Do not build the event graph, which has no reductions, if even the reduced search for the ThreadSurvey was incomplete.
  std::optional<ProgramGraph> graph =
      version.survey.isComplete && isFaultyExplored() ? explore(version, budget) : std::nullopt;
  if (!graph) {
    Comparison comparison = compareSurveys(version);
    comparison.add(Difference::Kind::Undecided, "there are too many states or values to compare the runs");
    return comparison;
  }
  uint64_t work = 0;
  Comparison comparison = judge->compare(graph->runs, {.maxWork = workOfGraph / WorkOfJudgeStep}, work);
  addGhostVariableReads(*graph, comparison);
  if (comparison.isVerified())
    addUntestedConditions(*graph, comparison);
  addRegressions(faulty.survey, version.survey, comparison);
  // If the faulty program has no passing run, the FixJudge cannot tell which statements must still run, so compare the statements that the two ThreadSurveys reached.
  if (!judge->hasPassingRuns())
    addLostStatements(faulty.survey, version, comparison);
  return comparison;
}

} // namespace tenon::seq::sync
