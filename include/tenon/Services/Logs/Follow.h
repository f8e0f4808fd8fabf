//===- tenon/Services/Logs/Follow.h - Is a log a run of the model? --------===//
//
// This is trace validation, as docs/logs.md describes it. The log is data for a search over its position and the state.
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

/// The options of `tenon follow`. A text that is empty was not given.
struct FollowOptions {
  std::string system; ///< If it is empty, the last composite is taken, or else the only definition, or DEFAULT.
  std::vector<std::string> unlogged, ignored; ///< These are names of actions.
  std::vector<std::string> fields;            ///< Each is like `action=event.name`.
  bool certify = false, coverage = false;
  bool merge = false, ignoresOthers = false, fromAnywhere = false, explain = false;
  std::vector<std::string> patterns = {}, numbered = {};
  std::string by = {}, null = {}, skew = {};
  bool requiresEnd = false; ///< A log with an unfinished session is rejected. Without `by`, it is one session.
  std::vector<std::string> fieldsOfModel = {}; ///< A log need not have these, unless an event lacks something then.
  bool arePatternsOfModel = false;             ///< A log that they do not match may still be CSV.

  /// Adds the fields of one more `--by`.
  void addSessionFields(llvm::StringRef names);
  bool needsWholeRun() const { return certify || coverage || explain; }
};

/// Adds what the comments `// follow: --option ...` of a model say, unless `options` says something else. It fails for
/// a malformed comment, and for an option that does not describe logs. `onReplaced` gets each option of a comment that
/// a later one replaces, as in `--null=0`.
llvm::Error addOptionsOfModel(Frontend &frontend, FollowOptions &options,
                              llvm::function_ref<void(const std::string &)> onReplaced = nullptr);

/// Those of the texts of `--field` that a later one for the same name replaces with something else.
std::vector<std::string> replacedFields(llvm::ArrayRef<std::string> fields);

/// A file, or standard input for `-`. If there is a text, the name only stands in messages.
struct LogSource {
  std::string name;
  std::optional<llvm::StringRef> text = {};
};

/// A run of the model, or its end, beside the log that it explains.
struct LoggedRun {
  Run run;
  /// For each step, the position of a log in LogResult::files and the line of its event. An unseen step has the line 0.
  std::vector<std::pair<uint32_t, uint64_t>> events;
  std::optional<std::string> session;
  std::vector<std::string> legend; ///< What the numbers of `--number` stand for in this session.
};

struct LogResult {
  /// A log is Violating if each run that explains it breaks a goal, or is bound to fail after the last event.
  enum class Answer { Run, NoRun, Violating, Unknown, Unreadable };

  std::string name, system;
  std::vector<std::string> files;
  Answer answer = Answer::Unknown;
  std::string reason; ///< It is empty for a run.
  uint64_t events = 0, ignored = 0,
           states = 0; ///< The events that are explained, those skipped, the states searched.
  std::string file;    ///< This and `line` say where the event is that the reason is about, if there is one.
  uint64_t line = 0;
  uint64_t column = 0;              ///< It is 0 unless the event is an element of a nested array.
  std::vector<std::string> allowed; ///< What the model could do instead.
  std::string refusal;              ///< What keeps the event from happening,
  SourcePlace statement;            ///< and where that is written.
  std::vector<std::string> notes;
  std::optional<LoggedRun> lastSteps; ///< The end of a run that gets that far.
  std::vector<LoggedRun> runs; ///< With FollowOptions::explain, the run of an accepted log, or those of its sessions.
  std::optional<bool> certified;
  bool isAfterTranslation = false;
  std::optional<PlacedDiagnostic> error; ///< Why it is Unreadable.
  double seconds = 0;

  struct Values {
    uint64_t compared = 0, nulls = 0; ///< A null has matched anything.
    uint64_t incompleteEvents = 0;    ///< They lack a value or a result that the model has.
  };
  std::optional<Values> values;    ///< They are counted if a run explains the log.
  std::vector<std::string> unread; ///< A few of the fields of its events that were not looked at.

  struct Sessions {
    uint64_t all = 0, refused = 0, undecided = 0;
    uint64_t unfinished = 0;          ///< The log ends before these do. They are counted if it was read to its end.
    std::optional<std::string> first; ///< The one that the reason is about.
  };
  std::optional<Sessions> sessions; ///< They are counted with FollowOptions::by.

  ExitCode exitCode() const;
  /// Where the event is, as in `server.log:12`. It is empty if the reason is about none.
  std::string place() const;
};

/// The results of Follower::followAll() before it has begun. They are Unknown, and have no reason.
std::vector<LogResult> unfollowedLogs(llvm::ArrayRef<LogSource> sources, const FollowOptions &options);

/// Follows logs in one system, and keeps the steps that it has compiled for the next log.
class Follower {
public:
  /// It fails if an option does not fit the model, if the system has reals, or if it cannot be lowered. With `isOpen`,
  /// the environment may call the operations that no component does. The lowering must outlive the result.
  static llvm::Expected<std::unique_ptr<Follower>> create(Lowering &lowering, FollowOptions options,
                                                          bool isOpen = false);
  ~Follower();

  /// Decides whether some run has the events of these sources, each of which keeps only its own order. Time and memory
  /// are linear in the states that fit the log, of which there can be exponentially many. One source without clocks is
  /// read bit by bit, and its past is forgotten. A log is Unknown if a run explains it, but an event may not have
  /// been read or a goal was not watched.
  LogResult follow(llvm::ArrayRef<LogSource> sources);
  /// Follows each source, or all as one with FollowOptions::merge. Those that the budget leaves no room for are
  /// Unknown. `onResult` gets each result with its position as soon as it is known.
  std::vector<LogResult> followAll(llvm::ArrayRef<LogSource> sources,
                                   llvm::function_ref<void(size_t, const LogResult &)> onResult = nullptr);
  /// They name the system that was chosen.
  const FollowOptions &options() const;
  /// With FollowOptions::coverage, what the runs of the accepted logs have not exercised.
  std::optional<Coverage> coverage() const;

  struct Subject;
  Subject &subject() { return *parts; }

private:
  explicit Follower(std::unique_ptr<Subject> made);
  std::unique_ptr<Subject> parts;
};

} // namespace tenon::logs

#endif // TENON_SERVICES_LOGS_FOLLOW_H
