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
  return answer == Answer::Run && certified != false ? ExitCode::Success : ExitCode::Failure;
}

std::string LogResult::place() const {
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

Follower::Follower(std::unique_ptr<Subject> made) : parts(std::move(made)) {}
Follower::~Follower() = default;

Expected<std::unique_ptr<Follower>> Follower::create(Lowering &lowering, FollowOptions options, bool isOpen) {
  if (options.startsInAnyState && options.coverage)
    return problem("--coverage does not go with --from-anywhere, because the steps before a log are only guessed");
  if (options.system.empty())
    options.system = defaultSystemOf(lowering.theModel());
  if (Error unknown = checkSystemName(lowering.theModel(), options.system))
    return unknown;
  Expected<Translation> translated = translate(options.system, lowering, isOpen);
  if (!translated)
    return translated.takeError();
  auto subject = std::make_unique<Subject>(std::move(*translated), lowering, std::move(options), isOpen);
  if (Error wrong = subject->parser.configure(subject->options))
    return wrong;
  return std::unique_ptr<Follower>(new Follower(std::move(subject)));
}

/// Returns true if every location is final or idle, as in a component that only offers operations.
static bool alwaysRests(const Program &program) {
  return !program.isBuffer &&
         all_of(program.locations, [](const ProgramLocation &location) { return location.end || location.idle; });
}

/// Adds notes on checks that did not take place, since they may be the only reason why the log was accepted.
static void noteUnwatched(const Subject &subject, LogResult &result) {
  if (subject.options.requiresEnd && all_of(subject.programs.components, alwaysRests))
    result.notes.push_back("--require-end checked nothing, since " + subject.options.system + " is always idle");
  auto watched = map_range(subject.watchers, std::mem_fn(&Watcher::name));
  for (const Goal *goal : subject.lowering.theModel().goalsAbout(subject.options.system))
    if (goal->kind == Goal::Kind::Satisfies && !is_contained(watched, goal->property.text))
      result.notes.push_back(goal->property.text.str() + " was not watched");
}

static void noteUnread(const LogStatistics &tally, LogResult &result) {
  result.values = {tally.compared, tally.nulls, tally.incompleteEvents};
  append_range(result.unread, tally.unread.names);
  if (tally.incompleteEvents != 0)
    result.notes.push_back("values or results of the model are missing in " + countOf(tally.incompleteEvents, "event") +
                           ", and were not compared");
  if (tally.nulls != 0)
    result.notes.push_back(countOf(tally.nulls, "null") + " matched any value; --null=VALUE says what null means");
  if (!tally.unread.names.empty())
    result.notes.push_back("fields that were not read: " + tally.unread.text());
  if (tally.unmatchedTexts != 0)
    result.notes.push_back("--pattern left text unread in " + countOf(tally.unmatchedTexts, "record") + ", such as '" +
                           tally.firstUnmatchedText + "'");
}

/// Adds notes on skipped actions and array elements. They are added whatever the answer is, since skipping an event can
/// also cause a rejection.
static void noteSkipped(const EventParser &parser, LogResult &result) {
  const LogStatistics &tally = parser.tally;
  if (!tally.unknownActions.names.empty())
    result.notes.push_back("ignored actions that the model lacks: " + tally.unknownActions.text());
  for (const PartlyReadArray &array : parser.fields.partlyReadArrays()) {
    result.unread.push_back(array.firstUnread);
    result.notes.push_back((array.path.empty() ? "a record" : "'" + array.path + "'") +
                           " has elements that were not read, such as '" + array.firstUnread + "'");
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
  result.runs.clear();
}

static void refuseMissedFields(ArrayRef<std::string> paths, LogResult &result) {
  if (!paths.empty())
    withdrawAcceptance(result, "no line has the field '" + join(paths, "' or '") +
                                   "', which --field names, so nothing was checked against it");
}

/// Turns "accepted" into "unknown" unless all events were read and all goals were monitored.
static void refusePartialCheck(const Subject &subject, LogResult &result) {
  if (const auto &doubt = subject.parser.tally.doubt; doubt && result.exitCode() == ExitCode::Success) {
    withdrawAcceptance(result, doubt->reason);
    result.file = doubt->file.value_or("");
    result.line = doubt->line;
  }
  if (result.events == 0)
    withdrawAcceptance(result, "the log has no events, so nothing was checked");
  refuseMissedFields(subject.parser.fields.pathsMissingInLog(), result);
  if (std::string reason = whyUnchecked(subject); !reason.empty())
    withdrawAcceptance(result, std::move(reason));
}

/// Reads the whole log once without searching, so that `--number` gives no string a number that appears literally later
/// in the log.
static void scanLiterals(Subject &subject, LogReader &reader) {
  subject.parser.numberingOf("").beginLiteralScan();
  while (!reader.isAtEnd())
    reader.next();
  subject.parser.numberingOf("").endLiteralScan();
  reader.rewind();
}

/// Validates a log without sessions. Returns false, with the reader rewound, if the log must be validated again.
static bool followAsOneRun(Subject &subject, LogReader &reader, LogResult &result) {
  EventOrder order(reader, subject.parser.skew.time);
  if (judge(subject, order, {}, reader.sources, result).needsSecondSearch && reader.rewind())
    return false;
  if (result.lastSteps || !result.runs.empty())
    append_range(result.notes, subject.parser.numberingOf("").legend());
  return true;
}

static std::string nameOfLog(ArrayRef<LogSource> sources) {
  return join(map_range(sources, std::mem_fn(&LogSource::name)), " + ");
}

LogResult Follower::follow(ArrayRef<LogSource> sources) {
  Stopwatch watch;
  LogResult result;
  parts->progress.beginLog();
  LogReader reader(sources, parts->parser, result, parts->isOpen ? nullptr : &parts->lowering.theBudget(),
                   parts->isOpen ? nullptr : &parts->progress);
  if (!options().numberedFields.empty() && options().sessionFields.empty() && !reader.hasPipe())
    scanLiterals(*parts, reader);
  bool hasSessions = !options().sessionFields.empty() || options().requiresEnd;
  for (bool isDone = false; !isDone;)
    isDone = (hasSessions ? followSessions : followAsOneRun)(*parts, reader, result);
  result.name = nameOfLog(sources);
  append_range(result.files, map_range(sources, std::mem_fn(&LogSource::name)));
  result.system = options().system;
  const LogStatistics &tally = parts->parser.tally;
  if (result.answer == LogResult::Answer::Run && !parts->isOpen) {
    noteUnwatched(*parts, result);
    noteUnread(tally, result);
    if (parts->parser.fields.isGiven(Fields::Time) && !parts->parser.fields.isDisabled(Fields::Time) &&
        !options().merge)
      result.notes.emplace_back("times order only the logs that --merge joins");
    refusePartialCheck(*parts, result);
  }
  noteSkipped(parts->parser, result);
  result.seconds = watch.seconds();
  return result;
}

std::vector<LogResult> placeholderResults(ArrayRef<LogSource> sources, const FollowOptions &options) {
  size_t together = options.merge ? sources.size() : 1;
  std::vector<LogResult> results;
  for (; !sources.empty(); sources = sources.drop_front(together)) {
    results.emplace_back().name = nameOfLog(sources.take_front(together));
    results.back().system = options.system;
  }
  return results;
}

std::vector<LogResult> Follower::followAll(ArrayRef<LogSource> sources,
                                           function_ref<void(size_t, const LogResult &)> onResult) {
  const Budget &budget = parts->lowering.theBudget();
  std::vector<LogResult> results = placeholderResults(sources, parts->options);
  for (auto [number, result] : enumerate(results)) {
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      result.reason = budget.describe(limit);
    else
      result = follow(parts->options.merge ? sources : sources.slice(number, 1));
    if (onResult)
      onResult(number, result);
  }
  for (LogResult &result : results)
    refuseMissedFields(parts->parser.fields.pathsMissingInAllLogs(), result);
  return results;
}

const FollowOptions &Follower::options() const {
  return parts->options;
}

std::optional<Coverage> Follower::coverage() const {
  std::optional<SystemModel> leaves = parts->options.coverage ? parts->leaves() : std::nullopt;
  if (!leaves)
    return std::nullopt;
  return coverageOfRuns(*leaves, parts->lowering, parts->programs, parts->acceptedRuns);
}

} // namespace tenon::logs
