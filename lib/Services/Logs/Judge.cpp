//===- Judge.cpp - From a search to an answer -----------------------------===//

#include "Judge.h"

#include "PendingSteps.h"
#include "Refusal.h"
#include "Witness.h"

#include "tenon/Support/Plural.h"

#include "llvm/Support/FormatVariadic.h"

using namespace llvm;

namespace tenon::logs {

static void setLocationToLastEvent(const Node &end, ArrayRef<LogSource> sources, LogResult &result) {
  for (const Node *node = &end; node && result.line == 0; node = node->parent.get()) {
    result.line = node->line;
    result.column = node->column;
    result.file = sources[node->sourceIndex].name;
  }
}

static void explainViolation(const Node &violationNode, ValidationContext &context, ArrayRef<LogSource> sources,
                             LogResult &result) {
  Row row;
  violationNode.unpack(row);
  result.reason = "only a run that violates a goal explains the log; this one violates " +
                  context.goalMonitors.violatedWatcher(row)->name;
  setLocationToLastEvent(violationNode, sources, result);
  if (violationNode.line == 0 && result.line != 0)
    result.reason += " in the unseen steps after this event";
  result.lastSteps = displayRunTo(violationNode, context);
}

std::string partialCheckReason(const ValidationContext &context) {
  constexpr StringRef Parts[] = {"who", "values", "result", "state"};
  if (!context.unmonitoredGoalNotes.empty())
    return context.unmonitoredGoalNotes.front();
  const LogStatistics &statistics = context.parser.statistics;
  for (auto [number, part] : enumerate(Parts)) {
    NameSample fields = statistics.strayFields.fieldsResembling(static_cast<StrayFields::Part>(number));
    if (fields.names.empty())
      continue;
    std::string path = number == StrayFields::State ? ".VARIABLE=PATH" : "=" + *fields.names.begin();
    std::string advice =
        formatv("; --field {0}{1} reads such a field, and --field {0}= says that the log has none", part, path);
    return "the unread " + fields.text() + " would fit as '" + part.str() + "'" + (context.isOpenSystem ? "" : advice);
  }
  if (statistics.missingOptionalCount != 0 && statistics.comparedValueCount != 0)
    return "a value that could be none is missing in " + countWithNoun(statistics.missingOptionalCount, "event") +
           "; write null for none" + (context.isOpenSystem ? "" : ", or give --null=null to let it match any value");
  for (const LinePattern &pattern : context.parser.formats.patterns)
    if (context.parser.formats.csvColumns.columnsToRead.contains(pattern.repeatedGroup))
      return "--pattern repeats the group '" + pattern.repeatedGroup + "', and reads only its last match";
  return "";
}

void setAnswerFromError(LogResult &result) {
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
static void setAnswerFromSearch(ValidationContext &context, LogSearch &search, const LogSegment &segment,
                                ArrayRef<LogSource> sources, LogResult &result) {
  using enum LogResult::Answer;
  const char *doubt = search.needsSecondSearch ? LateVariableMessage : context.stepper.skippedStepReason;
  if (!search.acceptingEnd && search.unconfirmedEnd && search.exceededLimit == Budget::Limit::None) {
    if (!result.error && !checkPendingSteps(context, search.furthestStates(), doubt, result))
      return setLocationToLastEvent(*search.unconfirmedEnd, sources, result);
    search.acceptingEnd = search.unconfirmedEnd;
  }
  bool isStopped = result.error && result.error->severity == PlacedDiagnostic::Undecided;
  if (search.furthestNode && !search.acceptingEnd && (!search.violatingEnd || isStopped))
    result.error.reset();
  if (result.error)
    return setAnswerFromError(result);
  if (search.acceptingEnd && !(segment.hasMoreEvents && search.exceededLimit != Budget::Limit::None)) {
    result.answer = Accepted;
    return;
  }
  if (search.exceededLimit != Budget::Limit::None) {
    result.reason = context.lowering.theBudget().describe(search.exceededLimit);
    return;
  }
  result.answer = doubt ? Unknown : search.violatingEnd ? Violating : Rejected;
  if (search.hasAbandonedPipe)
    result.notes.emplace_back("the pipe was not read to its end, since no later event can fix this");
  if (!segment.needsExplanation)
    return;
  if (search.violatingEnd)
    explainViolation(*search.violatingEnd->violationNode, context, sources, result);
  else if (search.furthestNode)
    explainRejectedEvent(context, search, sources, result);
  else
    result.reason = "the model has no initial state outside of ERROR";
  if (doubt)
    result.reason = std::string(doubt) + "; among the runs that were tried, " + result.reason;
}

Judgement validateSegment(ValidationContext &context, EventOrder &order, const LogSegment &segment,
                          ArrayRef<LogSource> sources, LogResult &result) {
  using enum LogSearch::Mode;
  const FollowOptions &options = context.options;
  LogSearch search(context, order, segment.hasMoreEvents ? AllStates : options.needsWholeRun() ? WholeRun : LastSteps);
  search.maxStates = segment.maxStates;
  search.isLogOver = segment.isLogOver && !segment.hasMoreEvents;
  context.stepper.skippedStepReason = segment.incompletenessReason;
  if (!segment.startStates.empty())
    search.resume(segment.startStates);
  else if (options.startsInAnyState)
    search.runFromAnywhere();
  else if (std::vector<Row> starts = context.stepper.initialRows(); !starts.empty())
    search.run(starts);
  if (search.furthestNode) {
    Row row;
    search.furthestNode->unpack(row);
    result.explainedEventCount = search.explainedEventCount(row);
  }
  result.searchedStateCount = search.stateCount;
  Judgement judgement;
  judgement.incompletenessReason = context.stepper.skippedStepReason;
  setAnswerFromSearch(context, search, segment, sources, result);
  if (result.answer != LogResult::Answer::Accepted) {
    judgement.hitStateLimit = search.exceededLimit == Budget::Limit::States;
    judgement.needsSecondSearch =
        !search.acceptingEnd && search.needsSecondSearch && search.exceededLimit == Budget::Limit::None;
    return judgement;
  }
  judgement.runEndNode = search.acceptingEnd;
  if (segment.hasMoreEvents)
    judgement.finalStates = search.finalStates();
  if (segment.isTentative)
    return judgement;
  if (options.showsExplainingRun && segment.mayShowRun)
    result.explainingRuns.push_back(displayRunTo(*search.acceptingEnd, context, SIZE_MAX));
  if (options.certify)
    certifyRunTo(*search.acceptingEnd, order, context, result);
  if (options.coverage)
    context.acceptedRuns.push_back(rawRunTo(*search.acceptingEnd, context));
  return judgement;
}

} // namespace tenon::logs
