//===- Judge.cpp - From a search to an answer -----------------------------===//

#include "Judge.h"

#include "PendingSteps.h"
#include "Refusal.h"
#include "Witness.h"

#include "tenon/Support/Plural.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::logs {

static void blameLastEvent(const Node &end, ArrayRef<LogSource> sources, LogResult &result) {
  for (const Node *node = &end; node && result.line == 0; node = node->parent.get()) {
    result.line = node->line;
    result.column = node->column;
    result.file = sources[node->source].name;
  }
}

static void explainBreach(const Node &violationNode, Subject &subject, ArrayRef<LogSource> sources, LogResult &result) {
  Row row;
  violationNode.unpack(row);
  result.reason = "only a run that violates a goal explains the log; this one violates " +
                  subject.goalMonitors.violatedWatcher(row)->name;
  blameLastEvent(violationNode, sources, result);
  if (violationNode.line == 0 && result.line != 0)
    result.reason += " in the unseen steps after this event";
  result.lastSteps = shownRunTo(violationNode, subject);
}

std::string whyUnchecked(const Subject &subject) {
  constexpr StringRef Parts[] = {"who", "values", "result", "state"};
  if (!subject.unmonitoredGoals.empty())
    return subject.unmonitoredGoals.front();
  const LogStatistics &tally = subject.parser.tally;
  for (auto [number, part] : enumerate(Parts)) {
    NameSample fields = tally.strayFields.fieldsResembling(static_cast<StrayFields::Part>(number));
    if (fields.names.empty())
      continue;
    std::string path = number == StrayFields::State ? ".VARIABLE=PATH" : "=" + *fields.names.begin();
    std::string advice =
        formatv("; --field {0}{1} reads such a field, and --field {0}= says that the log has none", part, path);
    return "the unread " + fields.text() + " would fit as '" + part.str() + "'" + (subject.isOpen ? "" : advice);
  }
  if (tally.missingOptionals != 0 && tally.compared != 0)
    return "a value that could be none is missing in " + countOf(tally.missingOptionals, "event") +
           "; write null for none" + (subject.isOpen ? "" : ", or give --null=null to let it match any value");
  for (const LinePattern &pattern : subject.parser.formats.patterns)
    if (subject.parser.formats.columns.read.contains(pattern.repeatedGroup))
      return "--pattern repeats the group '" + pattern.repeatedGroup + "', and reads only its last match";
  return "";
}

void concludeFromError(LogResult &result) {
  result.answer = LogResult::Answer::Unreadable;
  result.reason = result.error->message;
  result.file = result.error->file;
  result.line = result.error->begin.line;
  if (result.error->severity == PlacedDiagnostic::Undecided) {
    result.answer = LogResult::Answer::Unknown;
    result.error.reset();
  }
}

/// Sets the answer and its explanation from a finished search. If the log has both a malformed line and an unexplained
/// event, the earlier one is reported.
static void conclude(Subject &subject, LogSearch &search, const LogSegment &stretch, ArrayRef<LogSource> sources,
                     LogResult &result) {
  using enum LogResult::Answer;
  const char *doubt = search.needsSecondSearch ? VariableNamedLate : subject.stepper.omissionReason;
  if (!search.end && search.unconfirmedEnd && search.limit == Budget::Limit::None) {
    if (!result.error && !checkPendingSteps(subject, search.furthestStates(), doubt, result))
      return blameLastEvent(*search.unconfirmedEnd, sources, result);
    search.end = search.unconfirmedEnd;
  }
  bool isStopped = result.error && result.error->severity == PlacedDiagnostic::Undecided;
  if (search.best && !search.end && (!search.violatingEnd || isStopped))
    result.error.reset();
  if (result.error)
    return concludeFromError(result);
  if (search.end && !(stretch.hasMoreEvents && search.limit != Budget::Limit::None)) {
    result.answer = Run;
    return;
  }
  if (search.limit != Budget::Limit::None) {
    result.reason = subject.lowering.theBudget().describe(search.limit);
    return;
  }
  result.answer = doubt ? Unknown : search.violatingEnd ? Violating : NoRun;
  if (search.hasAbandonedPipe)
    result.notes.emplace_back("the pipe was not read to its end, since no later event can fix this");
  if (!stretch.needsExplanation)
    return;
  if (search.violatingEnd)
    explainBreach(*search.violatingEnd->violationNode, subject, sources, result);
  else if (search.best)
    explainRefusal(subject, search, sources, result);
  else
    result.reason = "the model has no initial state outside of ERROR";
  if (doubt)
    result.reason = std::string(doubt) + "; among the runs that were tried, " + result.reason;
}

Judgement judge(Subject &subject, EventOrder &order, const LogSegment &stretch, ArrayRef<LogSource> sources,
                LogResult &result) {
  using enum LogSearch::Aim;
  const FollowOptions &options = subject.options;
  LogSearch search(subject, order, stretch.hasMoreEvents ? AllStates : options.needsWholeRun() ? WholeRun : LastSteps);
  search.mostStates = stretch.mostStates;
  search.isLogOver = stretch.isLogOver && !stretch.hasMoreEvents;
  subject.stepper.omissionReason = stretch.doubt;
  if (!stretch.from.empty())
    search.resume(stretch.from);
  else if (options.startsInAnyState)
    search.runFromAnywhere();
  else if (std::vector<Row> starts = subject.stepper.initialRows(); !starts.empty())
    search.run(starts);
  if (search.best) {
    Row row;
    search.best->unpack(row);
    result.events = search.explainedEventCount(row);
  }
  result.states = search.states;
  Judgement judgement;
  judgement.doubt = subject.stepper.omissionReason;
  conclude(subject, search, stretch, sources, result);
  if (result.answer != LogResult::Answer::Run) {
    judgement.hitStateLimit = search.limit == Budget::Limit::States;
    judgement.needsSecondSearch = !search.end && search.needsSecondSearch && search.limit == Budget::Limit::None;
    return judgement;
  }
  judgement.end = search.end;
  if (stretch.hasMoreEvents)
    judgement.states = search.finalStates();
  if (stretch.isTentative)
    return judgement;
  if (options.explain && stretch.mayShowRun)
    result.runs.push_back(shownRunTo(*search.end, subject, SIZE_MAX));
  if (options.certify)
    certifyRunTo(*search.end, order, subject, result);
  if (options.coverage)
    subject.acceptedRuns.push_back(rawRunTo(*search.end, subject));
  return judgement;
}

} // namespace tenon::logs
