//===- Follow.cpp - Is a log a run of the model? --------------------------===//

#include "tenon/Services/Logs/Follow.h"

#include "Judge.h"
#include "Sessions.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Services/Workspace/GivenNames.h"
#include "tenon/Support/Plural.h"
#include "tenon/Support/Problem.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::logs {

ExitCode LogResult::exitCode() const {
  if (answer == Answer::Unreadable)
    return ExitCode::BadInput;
  if (answer == Answer::Unknown)
    return ExitCode::Undecided;
  return answer == Answer::Accepted && certified != false ? ExitCode::Success : ExitCode::Failure;
}

std::string LogResult::eventLocationText() const {
  if (line == 0)
    return "";
  return file + ":" + std::to_string(line) + (column == 0 ? "" : ":" + std::to_string(column));
}

static std::string defaultSystemOf(const Model &model) {
  for (const CompositeModel &composite : reverse(model.composites))
    if (!composite.modifiers.property)
      return composite.name.text.str();
  if (!model.composites.empty())
    return model.composites.back().name.text.str();
  std::vector<StringRef> names;
  for (const DefinitionRef &definition : model.definitions) {
    StringRef name = model.definitionName(definition);
    if (!model.library.contains(name) && !model.spawned.contains(name) && errorToBool(checkIsProperty(model, name)))
      names.push_back(name);
  }
  // In a file without goals, choose DEFAULT if there are properties, because DEFAULT includes them.
  return names.size() == 1 && (model.definitions.size() == 1 || !model.goals.empty()) ? names.front().str()
                                                                                      : defaultSystemName(model).str();
}

Follower::Follower(std::unique_ptr<ValidationContext> made) : validationContext(std::move(made)) {}
Follower::~Follower() = default;

Expected<std::unique_ptr<Follower>> Follower::create(Lowering &lowering, FollowOptions options, bool isOpen) {
  if (options.startsInAnyState && options.coverage)
    return problem("--coverage does not go with --from-anywhere, because the steps before a log are only guessed");
  if (options.system.empty())
    options.system = defaultSystemOf(lowering.theModel());
  if (Error unknown = checkSystemName(lowering.theModel(), options.system))
    return unknown;
  Expected<LoweredLogSystem> translated = lowerWithMonitors(options.system, lowering, isOpen);
  if (!translated)
    return translated.takeError();
  auto context = std::make_unique<ValidationContext>(std::move(*translated), lowering, std::move(options), isOpen);
  if (Error wrong = context->parser.configure(context->options))
    return wrong;
  return std::unique_ptr<Follower>(new Follower(std::move(context)));
}

/// Returns true if every location is final or idle, as in a component that only offers operations.
static bool isAlwaysIdleOrEnded(const Program &program) {
  return !program.isBuffer &&
         all_of(program.locations, [](const ProgramLocation &location) { return location.end || location.idle; });
}

/// Adds notes on checks that did not take place, since they may be the only reason why the log was accepted.
static void addNotesOnSkippedChecks(const ValidationContext &context, LogResult &result) {
  if (context.options.requiresEnd && all_of(context.programs.components, isAlwaysIdleOrEnded))
    result.notes.push_back("--require-end checked nothing, since " + context.options.system + " is always idle");
  auto watched = map_range(context.watchers, std::mem_fn(&Watcher::name));
  for (const Goal *goal : context.lowering.theModel().goalsAbout(context.options.system))
    if (goal->kind == Goal::Kind::Satisfies && !is_contained(watched, goal->property.text))
      result.notes.push_back(goal->property.text.str() + " was not watched");
}

static void addNotesOnUnreadData(const LogStatistics &statistics, LogResult &result) {
  result.valueCounts = {statistics.comparedValueCount, statistics.wildcardNullCount, statistics.incompleteEventCount};
  append_range(result.unreadFields, statistics.unreadFields.names);
  if (statistics.incompleteEventCount != 0)
    result.notes.push_back("values or results of the model are missing in " +
                           countWithNoun(statistics.incompleteEventCount, "event") + ", and were not compared");
  if (statistics.wildcardNullCount != 0)
    result.notes.push_back(countWithNoun(statistics.wildcardNullCount, "null") +
                           " matched any value; --null=VALUE says what null means");
  if (!statistics.unreadFields.names.empty())
    result.notes.push_back("fields that were not read: " + statistics.unreadFields.text());
  if (statistics.unmatchedTextCount != 0)
    result.notes.push_back("--pattern left text unread in " + countWithNoun(statistics.unmatchedTextCount, "record") +
                           ", such as '" + statistics.firstUnmatchedText + "'");
}

/// Adds notes on skipped actions and array elements. They are added whatever the answer is, since skipping an event can
/// also cause a rejection.
static void addNotesOnSkippedEvents(const EventParser &parser, LogResult &result) {
  const LogStatistics &statistics = parser.statistics;
  if (!statistics.unknownActions.names.empty())
    result.notes.push_back("ignored actions that the model lacks: " + statistics.unknownActions.text());
  for (const PartlyReadArray &array : parser.fields.partlyReadArrays()) {
    result.unreadFields.push_back(array.firstUnreadPath);
    result.notes.push_back((array.path.empty() ? "a record" : "'" + array.path + "'") +
                           " has elements that were not read, such as '" + array.firstUnreadPath + "'");
    if (!array.wildcardPath.empty())
      result.notes.push_back("--field action=" + array.wildcardPath + " makes each element an event");
  }
}

static void withdrawAcceptance(LogResult &result, std::string reason) {
  if (result.exitCode() != ExitCode::Success)
    return;
  result.answer = LogResult::Answer::Unknown;
  result.reason = std::move(reason);
  result.certified.reset();
  result.explainingRuns.clear();
}

static void markUnknownIfFieldsMissing(ArrayRef<std::string> paths, LogResult &result) {
  if (!paths.empty())
    withdrawAcceptance(result, "no line has the field '" + join(paths, "' or '") +
                                   "', which --field names, so nothing was checked against it");
}

/// Turns "accepted" into "unknown" unless all events were read and all goals were monitored.
static void markUnknownIfPartlyChecked(const ValidationContext &context, LogResult &result) {
  if (const auto &doubt = context.parser.statistics.possibleMisreading;
      doubt && result.exitCode() == ExitCode::Success) {
    withdrawAcceptance(result, doubt->reason);
    result.file = doubt->file.value_or("");
    result.line = doubt->line;
  }
  if (result.explainedEventCount == 0)
    withdrawAcceptance(result, "the log has no events, so nothing was checked");
  markUnknownIfFieldsMissing(context.parser.fields.pathsMissingInLog(), result);
  if (std::string reason = partialCheckReason(context); !reason.empty())
    withdrawAcceptance(result, std::move(reason));
}

/// Reads the whole log once without searching, so that `--number` gives no string a number that appears literally later
/// in the log.
static void reserveLiteralNumbers(ValidationContext &context, LogReader &reader) {
  context.parser.numberingOf("").beginLiteralScan();
  while (!reader.isAtEnd())
    reader.next();
  context.parser.numberingOf("").endLiteralScan();
  reader.rewind();
}

/// Validates a log without sessions. Returns false, with the reader rewound, if the log must be validated again.
static bool followWithoutSessions(ValidationContext &context, LogReader &reader, LogResult &result) {
  EventOrder order(reader, context.parser.clockSkew.time);
  if (validateSegment(context, order, {}, reader.sources, result).needsSecondSearch && reader.rewind())
    return false;
  if (result.lastSteps || !result.explainingRuns.empty())
    append_range(result.notes, context.parser.numberingOf("").legend());
  return true;
}

static std::string nameOfLog(ArrayRef<LogSource> sources) {
  return join(map_range(sources, std::mem_fn(&LogSource::name)), " + ");
}

LogResult Follower::follow(ArrayRef<LogSource> sources) {
  Stopwatch watch;
  LogResult result;
  validationContext->progress.beginLog();
  LogReader reader(sources, validationContext->parser, result,
                   validationContext->isOpenSystem ? nullptr : &validationContext->lowering.theBudget(),
                   validationContext->isOpenSystem ? nullptr : &validationContext->progress);
  if (!options().numberedFields.empty() && options().sessionFields.empty() && !reader.hasPipe())
    reserveLiteralNumbers(*validationContext, reader);
  bool hasSessions = !options().sessionFields.empty() || options().requiresEnd;
  for (bool isDone = false; !isDone;)
    isDone = (hasSessions ? followSessions : followWithoutSessions)(*validationContext, reader, result);
  result.name = nameOfLog(sources);
  append_range(result.files, map_range(sources, std::mem_fn(&LogSource::name)));
  result.system = options().system;
  const LogStatistics &statistics = validationContext->parser.statistics;
  if (result.answer == LogResult::Answer::Accepted && !validationContext->isOpenSystem) {
    addNotesOnSkippedChecks(*validationContext, result);
    addNotesOnUnreadData(statistics, result);
    if (validationContext->parser.fields.hasFieldOption(Fields::Time) &&
        !validationContext->parser.fields.isDisabled(Fields::Time) && !options().mergesLogs)
      result.notes.emplace_back("times order only the logs that --merge joins");
    markUnknownIfPartlyChecked(*validationContext, result);
  }
  addNotesOnSkippedEvents(validationContext->parser, result);
  result.seconds = watch.seconds();
  return result;
}

std::vector<LogResult> placeholderResults(ArrayRef<LogSource> sources, const FollowOptions &options) {
  size_t together = options.mergesLogs ? sources.size() : 1;
  std::vector<LogResult> results;
  for (; !sources.empty(); sources = sources.drop_front(together)) {
    results.emplace_back().name = nameOfLog(sources.take_front(together));
    results.back().system = options.system;
  }
  return results;
}

std::vector<LogResult> Follower::followAll(ArrayRef<LogSource> sources,
                                           function_ref<void(size_t, const LogResult &)> onResult) {
  const Budget &budget = validationContext->lowering.theBudget();
  std::vector<LogResult> results = placeholderResults(sources, validationContext->options);
  for (auto [number, result] : enumerate(results)) {
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      result.reason = budget.describe(limit);
    else
      result = follow(validationContext->options.mergesLogs ? sources : sources.slice(number, 1));
    if (onResult)
      onResult(number, result);
  }
  for (LogResult &result : results)
    markUnknownIfFieldsMissing(validationContext->parser.fields.pathsMissingInAllLogs(), result);
  return results;
}

const FollowOptions &Follower::options() const {
  return validationContext->options;
}

std::optional<Coverage> Follower::coverage() const {
  std::optional<SystemModel> leaves =
      validationContext->options.coverage ? validationContext->sourceSystem() : std::nullopt;
  if (!leaves)
    return std::nullopt;
  return coverageOfRuns(*leaves, validationContext->lowering, validationContext->programs,
                        validationContext->acceptedRuns);
}

} // namespace tenon::logs
