//===- Judge.cpp - From a search to an answer -----------------------------===//

#include "Judge.h"

#include "Refusal.h"
#include "Witness.h"

using namespace llvm;

namespace tenon::logs {

static void explainBreach(const Node &breach, Subject &subject, ArrayRef<LogSource> sources, LogResult &result) {
  Row row;
  breach.unpack(row);
  result.reason =
      "only a run that violates a goal explains the log; this one violates " + subject.watch.broken(row)->name;
  for (const Node *node = &breach; node && result.line == 0; node = node->parent.get()) {
    result.line = node->line;
    result.column = node->column;
    result.file = sources[node->source].name;
  }
  if (breach.line == 0 && result.line != 0)
    result.reason += " in the unseen steps after this event";
  result.lastSteps = shownRunTo(breach, subject);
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

/// Of a broken line and an event that no run explains, the earlier one counts.
static void conclude(Subject &subject, LogSearch &search, const Stretch &stretch, ArrayRef<LogSource> sources,
                     LogResult &result) {
  using enum LogResult::Answer;
  bool isStopped = result.error && result.error->severity == PlacedDiagnostic::Undecided;
  if (search.best && !search.end && (!search.violatingEnd || isStopped))
    result.error.reset();
  if (result.error)
    return concludeFromError(result);
  if (search.end && !(stretch.goesOn && search.limit != Budget::Limit::None)) {
    result.answer = Run;
    return;
  }
  if (search.limit != Budget::Limit::None) {
    result.reason = subject.lowering.theBudget().describe(search.limit);
    return;
  }
  const char *doubt = search.isBlurred ? NamedLate : subject.stepper.omission;
  result.answer = doubt ? Unknown : search.violatingEnd ? Violating : NoRun;
  if (search.hasLeftPipe)
    result.notes.emplace_back("the pipe was not read to its end, since no later event can fix this");
  if (!stretch.needsExplanation)
    return;
  if (search.violatingEnd)
    explainBreach(*search.violatingEnd->breach, subject, sources, result);
  else if (search.best)
    explainRefusal(subject, search, sources, result);
  else
    result.reason = "the model has no initial state outside of ERROR";
  if (doubt)
    result.reason = std::string(doubt) + "; among the runs that were tried, " + result.reason;
}

Judgement judge(Subject &subject, EventOrder &order, const Stretch &stretch, ArrayRef<LogSource> sources,
                LogResult &result) {
  using enum LogSearch::Aim;
  const FollowOptions &options = subject.options;
  LogSearch search(subject, order, stretch.goesOn ? AllStates : options.needsWholeRun() ? WholeRun : LastSteps);
  search.mostStates = stretch.mostStates;
  subject.stepper.omission = stretch.doubt;
  if (!stretch.from.empty())
    search.resume(stretch.from);
  else if (options.fromAnywhere)
    search.runFromAnywhere();
  else if (std::vector<Row> starts = subject.stepper.initialRows(); !starts.empty())
    search.run(starts);
  if (search.best) {
    Row row;
    search.best->unpack(row);
    result.events = search.explainedIn(row);
  }
  result.states = search.states;
  Judgement judgement;
  judgement.doubt = subject.stepper.omission;
  conclude(subject, search, stretch, sources, result);
  if (result.answer != LogResult::Answer::Run) {
    judgement.isTooLarge = search.limit == Budget::Limit::States;
    judgement.isBlurred = !search.end && search.isBlurred && search.limit == Budget::Limit::None;
    return judgement;
  }
  judgement.end = search.end;
  if (stretch.goesOn)
    judgement.states = search.survivors();
  if (stretch.isTentative)
    return judgement;
  if (options.explain && stretch.mayShowRun)
    result.runs.push_back(shownRunTo(*search.end, subject, SIZE_MAX));
  if (options.certify)
    certifyRunTo(*search.end, order, subject, result);
  if (options.coverage)
    subject.accepted.push_back(bareRunTo(*search.end, subject));
  return judgement;
}

} // namespace tenon::logs
