//===- Follow.cpp - Is a log a run of the model? --------------------------===//

#include "tenon/Services/Logs/Follow.h"

#include "Refusal.h"
#include "Witness.h"

#include "tenon/Front/Sema/DefaultSystem.h"
#include "tenon/Services/Workspace/GivenNames.h"
#include "tenon/Support/Stopwatch.h"

using namespace llvm;

namespace tenon::logs {

ExitCode LogResult::exitCode() const {
  if (answer == Answer::Unreadable)
    return ExitCode::BadInput;
  if (answer == Answer::Unknown)
    return ExitCode::Undecided;
  return answer == Answer::Run && certified != false ? ExitCode::Success : ExitCode::Failure;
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
  // DEFAULT also has the properties of a file without goals.
  return names.size() == 1 && (model.definitions.size() == 1 || !model.goals.empty()) ? names.front().str()
                                                                                      : defaultSystemName(model).str();
}

Follower::Follower(std::unique_ptr<Subject> made) : parts(std::move(made)) {}
Follower::~Follower() = default;

Expected<std::unique_ptr<Follower>> Follower::create(Lowering &lowering, FollowOptions options, bool isOpen) {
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

static void explainBreach(const Node &breach, Subject &subject, ArrayRef<LogSource> sources, LogResult &result) {
  Row row;
  breach.unpack(row);
  result.reason =
      "only a run that violates a goal explains the log; this one violates " + subject.watch.broken(row)->name;
  for (const Node *node = &breach; node && result.line == 0; node = node->parent.get()) {
    result.line = node->line;
    result.file = sources[node->source].name;
  }
  if (breach.line == 0 && result.line != 0)
    result.reason += " in the unseen steps after this event";
  result.run = shownRunTo(breach, subject);
}

/// Of a broken line and an event that no run explains, the earlier one counts.
static void conclude(Subject &subject, LogSearch &search, ArrayRef<LogSource> sources, LogResult &result) {
  using enum LogResult::Answer;
  if (search.best && !search.end && !search.violatingEnd)
    result.error.reset();
  if (result.error) {
    result.answer = Unreadable;
    result.reason = result.error->message;
    result.file = result.error->file;
    result.line = result.error->begin.line;
    return;
  }
  if (search.end) {
    result.answer = Run;
    return;
  }
  if (search.limit != Budget::Limit::None) {
    result.reason = subject.lowering.theBudget().describe(search.limit);
    return;
  }
  const char *doubt = search.isBlurred ? "the log names a variable late, and would have to be read again from a file"
                                       : subject.stepper.omission;
  result.answer = doubt ? Unknown : search.violatingEnd ? Violating : NoRun;
  if (search.violatingEnd)
    explainBreach(*search.violatingEnd->breach, subject, sources, result);
  else if (search.best)
    explainRefusal(subject, search, sources, result);
  else
    result.reason = "the model has no initial state outside of ERROR";
  if (doubt)
    result.reason = std::string(doubt) + "; among the runs that were tried, " + result.reason;
}

/// A log may be accepted only because something was not looked at.
static void noteUnchecked(const Subject &subject, const EventOrder &order, LogResult &result) {
  if (order.count == 0)
    result.notes.emplace_back("the log has no events, so nothing was checked");
  for (const std::string &path : subject.parser.missedPaths())
    result.notes.push_back("no line has the member '" + path + "', which --field names");
  append_range(result.notes, subject.strayInvariants);
  auto watched = map_range(subject.watchers, std::mem_fn(&Watcher::name));
  for (const Goal *goal : subject.lowering.theModel().goalsAbout(subject.options.system))
    if (goal->kind == Goal::Kind::Satisfies && !is_contained(watched, goal->property.text))
      result.notes.push_back(
          goal->property.text.str() +
          " was not watched; only invariants, properties and safety formulas are, and no formula that "
          "tests variables or depends on steps that it does not name");
}

LogResult Follower::follow(ArrayRef<LogSource> sources) {
  Stopwatch watch;
  const FollowOptions &options = parts->options;
  LogResult result;
  for (const LogSource &source : sources)
    result.name += (result.name.empty() ? "" : " + ") + source.name;
  result.system = options.system;
  EventOrder order(sources, parts->parser, result);
  LogSearch search(*parts, order,
                   options.certify || options.coverage ? LogSearch::Aim::WholeRun : LogSearch::Aim::LastSteps);
  parts->stepper.omission = nullptr;
  if (std::vector<Row> starts = parts->stepper.initialRows(); !starts.empty()) {
    search.run(starts);
    Row &row = starts.front();
    search.best->unpack(row);
    result.events = search.explainedIn(row);
  }
  const LogSource &first = sources.front();
  if (!search.end && search.isBlurred && (first.text || (first.name != "-" && sys::fs::is_regular_file(first.name))))
    return follow(sources);
  result.states = search.states;
  conclude(*parts, search, sources, result);
  if (result.answer == LogResult::Answer::Run) {
    noteUnchecked(*parts, order, result);
    if (options.certify)
      certifyRunTo(*search.end, order, *parts, result);
    if (options.coverage)
      parts->accepted.push_back(bareRunTo(*search.end, *parts));
  }
  result.seconds = watch.seconds();
  return result;
}

std::optional<Coverage> Follower::coverage() const {
  std::optional<SystemModel> leaves = parts->options.coverage ? parts->leaves() : std::nullopt;
  if (!leaves)
    return std::nullopt;
  return coverageOfRuns(*leaves, parts->lowering, parts->programs, parts->accepted);
}

} // namespace tenon::logs
