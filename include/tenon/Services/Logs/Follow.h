//===- tenon/Services/Logs/Follow.h - Is a log a run of the model? --------===//
//
// This is trace validation, as docs/logs.md describes it. A search explores pairs of a log position and a model state.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SERVICES_LOGS_FOLLOW_H
#define TENON_SERVICES_LOGS_FOLLOW_H

#include "tenon/Check/Goals/Coverage.h"
#include "tenon/Support/ExitCode.h"
#include "tenon/Support/PlacedDiagnostic.h"

namespace tenon {
class Frontend;
} // namespace tenon

namespace tenon::logs {

/// The options of `tenon follow`. An empty string means that the option was not given.
struct FollowOptions {
  std::string system; ///< The system to validate against. Defaults to the last composite, or else the only definition,
                      ///< or DEFAULT.
  std::vector<std::string> unloggedActions,
      ignoredActions; ///< The names of the actions that the log omits (`--unlogged`), and of those to skip in it
                      ///< (`--ignore`).
  std::vector<std::string> fieldMappings; ///< Field mappings, such as `action=event.name`.
  bool certify = false, coverage = false;
  bool mergesLogs = false, ignoresUnknownLines = false, startsInAnyState = false, showsExplainingRun = false;
  std::vector<std::string> patterns = {}, numberedFields = {};
  std::string sessionFields = {}, nullMeaning = {}, clockSkew = {};
  /// If true, a log with an unfinished session is rejected. Without `sessionFields`, a log is one session.
  bool requiresEnd = false;
  /// Field mappings from the model's comments. A log may lack these fields, unless an event is then incomplete.
  std::vector<std::string> fieldMappingsFromModel = {};
  /// True if `patterns` come from the model's comments. A log that they do not match may then be read as CSV.
  bool arePatternsFromModel = false;

  /// Adds the comma-separated field names of a `--by` option to `sessionFields`.
  void addSessionFields(llvm::StringRef names);
  /// Adds the `NAME=PATH` of a `--field` option. Fails if that NAME has been given before.
  llvm::Error addField(llvm::StringRef field);
  bool needsWholeRun() const { return certify || coverage || showsExplainingRun; }
};

/// Adds the options from the model's comments `// follow: --option ...`, except where `options` already has a value.
/// Fails for a malformed comment, for an option that does not describe logs, and for a second value of an option that
/// takes only one.
llvm::Error addOptionsFromComments(Frontend &frontend, FollowOptions &options);

/// A log file, or standard input for `-`. If `text` is set, it is the content, and the name is used only in messages.
struct LogSource {
  std::string name;
  std::optional<llvm::StringRef> text = {};
};

/// A run of the model, or a suffix of one, aligned with the log that it explains.
struct LoggedRun {
  Run run;
  /// For each step, the position of its event: an index into LogResult::files, and a line. An unlogged step has line 0.
  std::vector<std::pair<uint32_t, uint64_t>> eventPositionOfStep;
  std::optional<std::string> session;
  std::vector<std::string>
      numberLegend; ///< Explains which strings of this session `--number` has replaced by which numbers.
};

struct LogResult {
  /// A log is Violating if each run that matches it violates a goal, or must fail in the steps after the last event.
  enum class Answer { Accepted, Rejected, Violating, Unknown, Unreadable };

  std::string name, system;
  std::vector<std::string> files;
  Answer answer = Answer::Unknown;
  std::string reason; ///< Why the log was not accepted. Empty if it was.
  uint64_t explainedEventCount = 0, ignoredEventCount = 0,
           searchedStateCount = 0; ///< The numbers of explained events, ignored events and searched states.
  std::string file;                ///< With `line`, the location of the event that the reason is about, if any.
  uint64_t line = 0;
  uint64_t column = 0;                    ///< 0 unless the event is an element of a nested array.
  std::vector<std::string> allowedEvents; ///< The events that the model allows in place of the rejected one.
  std::string blockingReason;             ///< A sentence on what in the model prevents the rejected event.
  SourcePlace blockingStatement;          ///< The source position of the statement that prevents the rejected event.
  std::vector<std::string> notes;
  std::optional<LoggedRun>
      lastSteps; ///< The last steps of a run that matches the log up to the event at which it fails.
  /// A run that matches the accepted log, or one for each session. Set only with FollowOptions::showsExplainingRun.
  std::vector<LoggedRun> explainingRuns;
  std::optional<bool> certified;
  bool certifiesOnlyLoweredModel = false;
  std::optional<PlacedDiagnostic> error; ///< The cause, if the answer is Unreadable.
  double seconds = 0;

  struct ValueCounts {
    uint64_t comparedValueCount = 0,
             wildcardNullCount = 0;    ///< The numbers of compared values, and of nulls that matched anything.
    uint64_t incompleteEventCount = 0; ///< The number of events that lack a value or result that the model has.
  };
  std::optional<ValueCounts> valueCounts; ///< Set if a run explains the log.
  std::vector<std::string> unreadFields;  ///< A few of the event fields that were never read.

  struct SessionCounts {
    uint64_t total = 0, rejected = 0, undecided = 0;
    uint64_t unfinished = 0; ///< The sessions still open at the end of the log. Counted only if all of it was read.
    std::optional<std::string> reportedSession; ///< The name of the session that LogResult::reason refers to.
  };
  std::optional<SessionCounts> sessionCounts; ///< Set if FollowOptions::sessionFields is given.

  ExitCode exitCode() const;
  /// Returns the event's location, such as `server.log:12`, or an empty string if the reason is about no event.
  std::string eventLocationText() const;
};

/// Returns placeholders for the results of Follower::followAll(). They are Unknown, and have no reason.
std::vector<LogResult> placeholderResults(llvm::ArrayRef<LogSource> sources, const FollowOptions &options);

/// Validates logs against one system, and caches the compiled steps for the next log.
class Follower {
public:
  /// Creates a follower. Fails if an option does not fit the model, if the system has reals, or if it cannot be
  /// lowered. With `isOpen`, the environment may call the operations that no component calls. `lowering` must outlive
  /// the result.
  static llvm::Expected<std::unique_ptr<Follower>> create(Lowering &lowering, FollowOptions options,
                                                          bool isOpen = false);
  ~Follower();

  /// Decides whether some run of the model has the events of these sources, interleaved in any way that keeps each
  /// source's order. Time and memory are linear in the number of states that fit the log, which can be exponential. A
  /// single source without clocks is streamed, and old events are discarded. The answer is Unknown if a run matches the
  /// log, but an event may have been overlooked or a goal was not monitored.
  LogResult follow(llvm::ArrayRef<LogSource> sources);
  /// Validates each source, or all as one log with FollowOptions::mergesLogs. Once the budget is exhausted, the
  /// remaining logs are Unknown. Calls `onResult` with each result and its index as soon as it is known.
  std::vector<LogResult> followAll(llvm::ArrayRef<LogSource> sources,
                                   llvm::function_ref<void(size_t, const LogResult &)> onResult = nullptr);
  /// Returns the options, with `system` set to the system that was chosen.
  const FollowOptions &options() const;
  /// Returns the parts of the model that no accepted log has exercised, if FollowOptions::coverage is set.
  std::optional<Coverage> coverage() const;

  struct ValidationContext;
  ValidationContext &context() { return *validationContext; }

private:
  explicit Follower(std::unique_ptr<ValidationContext> made);
  std::unique_ptr<ValidationContext> validationContext;
};

} // namespace tenon::logs

#endif // TENON_SERVICES_LOGS_FOLLOW_H
