//===- VersionJudge.cpp - How a version of a program differs in its runs --===//

#include "VersionJudge.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::seq::sync {

ThreadSurvey surveyVersion(const Program &program, const SourceMgr &sources, ThreadOptions options,
                           const Budget &budget) {
  options.workAfterFinding = 500 * WorkPerMillisecond;
  return surveyThreads(program, sources, std::move(options), budget);
}

/// The reads of the runs that stay among some states. A step that fails has none.
static std::set<EventId> readsAmong(const BitVector &states, const EventGraph &graph, const RunEvents &events) {
  BitVector taken(graph.steps.size());
  for (StateId state : states.set_bits())
    for (const EventGraph::Edge &edge : graph.edgesOf(state))
      if (edge.target != ErrorState && states[edge.target])
        taken.set(edge.step);
  std::set<EventId> reads;
  for (unsigned step : taken.set_bits())
    for (EventId id : graph.steps[step].events)
      if (events[id].kind == RunEvent::Kind::Read)
        reads.insert(id);
  return reads;
}

std::optional<ProgramGraph> VersionJudge::explore(const SurveyedProgram &version, const Budget &budget) {
  Budget share;
  share.inherit(budget);
  share.limitWork(workOfGraph);
  return exploreProgram(version.program, version.sources, options, events, share);
}

bool VersionJudge::isFaultyExplored() {
  std::optional<ProgramGraph> graph = events.isOfFaulty ? explore(faulty, budgetOfFaulty) : std::nullopt;
  if (!graph)
    return judge.has_value();
  std::ranges::set_difference(graph->asserted, graph->used, std::inserter(ghosts, ghosts.end()));
  std::set<EventId> passing = readsAmong(passingStatesOf(graph->runs, EndOfPassingProgram), graph->runs, events.table);
  for (const EventGraph::Edge &edge : graph->runs.edges)
    for (EventId id : graph->runs.steps[edge.step].events)
      if (events.table[id].kind == RunEvent::Kind::Read && !passing.contains(id))
        doomedReads.insert(id);
  std::vector<EventGraph> graphs;
  graphs.push_back(std::move(graph->runs));
  judge.emplace(std::move(graphs), EndOfPassingProgram, events.table);
  return true;
}

/// A fault of C need not come with any work, since a wrong value may only be tested or dereferenced. So a fix that
/// overlooks the value has the work of a passing run, and only its read gives it away.
void VersionJudge::compareReads(const ProgramGraph &version, Comparison &comparison) const {
  std::vector<std::string> read;
  std::ranges::set_intersection(ghosts, version.used, std::back_inserter(read));
  if (!read.empty())
    comparison.add(Difference::Kind::GhostRead,
                   "the program now reads `" + join(read, "`, `") + "`, which only assertions read");
  if (comparison.has({Difference::Kind::NewRun, Difference::Kind::NoPassingRun}))
    return;
  for (EventId id : readsAmong(BitVector(version.runs.states.size(), true), version.runs, events.table))
    if (const RunEvent &event = events.table[id]; doomedReads.contains(id))
      return comparison.add(Difference::Kind::NewRun, events.table.nameOf(event.threads) + " can still read `" +
                                                          event.text + "`, which it did only in runs that failed");
}

Comparison VersionJudge::compareSurveys(const SurveyedProgram &version) const {
  Comparison comparison;
  addHarms(faulty.survey, version.survey, comparison);
  addLostStatements(faulty.survey, version, comparison);
  addVaryingResults(faulty, version, comparison);
  return comparison;
}

Comparison VersionJudge::compare(const SurveyedProgram &version, const Budget &budget) {
  constexpr Work WorkOfJudgeStep = 200;
  // The survey reduces the runs, so there is no hope for a graph if even that was too large.
  std::optional<ProgramGraph> graph =
      version.survey.isComplete && isFaultyExplored() ? explore(version, budget) : std::nullopt;
  if (!graph) {
    Comparison comparison = compareSurveys(version);
    comparison.add(Difference::Kind::Undecided, "there are too many states or values to compare the runs");
    return comparison;
  }
  uint64_t work = 0;
  Comparison comparison = judge->compare(graph->runs, {.maxWork = workOfGraph / WorkOfJudgeStep}, work);
  compareReads(*graph, comparison);
  addHarms(faulty.survey, version.survey, comparison);
  // Without a passing run, the judge knows of no statement that has to stay.
  if (!judge->hasPassingRuns())
    addLostStatements(faulty.survey, version, comparison);
  return comparison;
}

} // namespace tenon::seq::sync
