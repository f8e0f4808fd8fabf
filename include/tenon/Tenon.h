//===- tenon/Tenon.h - Tenon as a library ---------------------------------===//
//
// This header needs C++17 and the CMake target Tenon::tenon. The following program proves one goal with a learned
// assumption, and repairs the model for another:
//
//   #include <tenon/Tenon.h>
//
//   #include <iostream>
//
//   int main() {
//     auto model = tenon::api::Model::fromText(R"(
//       Input  = (in -> send -> ack -> Input).
//       Output = (send -> out -> ack -> Output).
//       Eager  = (send -> ack -> out -> Eager).
//       ||Channel = (Input || Output).
//       ||Hasty   = (Input || Eager).
//       property Order = (in -> out -> Order).
//
//       check Channel satisfies Order using asym-learn;
//       repair Eager in Hasty for Order;
//     )");
//     for (const auto &diagnostic : model.diagnostics())
//       std::cerr << "line " << diagnostic.begin.line << ": " << diagnostic.message << '\n';
//     if (!model)
//       return 2;
//
//     tenon::api::Options options;
//     options.timeout = 60;
//     for (const auto &result : model.check(options).results) {
//       bool holds = result.verdict == tenon::api::Verdict::Holds;
//       std::cout << result.system << (holds ? " satisfies " : " may violate ") << result.property << '\n';
//       for (const auto &assumption : result.assumptions)
//         std::cout << assumption;
//       if (result.trace)
//         for (const auto &step : result.trace->steps)
//           std::cout << "  " << step.action << '\n';
//     }
//
//     tenon::api::Report repair = model.repair(options);
//     std::cout << repair.diff;
//     return repair.status == tenon::api::Status::Success ? 0 : 1;
//   }
//
// The answers are those of `tenon check` and `tenon repair`. Bad input and limits are answers too, so nothing here
// throws. The library prints nothing, writes no file, and neither forks nor exits nor installs signal handlers. Any
// number of threads may call it at once, also on one model.
//
// Later versions may add members to the end of a struct, so set them by name.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_TENON_H
#define TENON_TENON_H

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tenon::api {

/// A place in a source. Lines and columns count from 1, and are 0 if they are not known. Columns count bytes.
struct Position {
  std::string file;
  std::size_t line = 0, column = 0;
};

/// A remark (a finding that never fails a run) is a Note that has a name.
enum class Severity { Error, Warning, Note };

struct Diagnostic {
  Severity severity = Severity::Error;
  std::string message;
  std::string name;    ///< The name of a refusal, warning or remark, which `// tenon: allow NAME` suppresses.
  Position begin, end; ///< `end` is one past the last byte.
  std::vector<Diagnostic> notes;
};

/// The values of variables such as `Client.tries`, as the model would write them.
using Values = std::map<std::string, std::string>;

struct Step {
  std::string action;                  ///< A label, a statement such as `n := n + 1`, or `tau` if it is hidden.
  std::vector<std::string> components; ///< The components that take part in the step.
  std::vector<Position> statements;    ///< The source lines that components with data execute.
  Values values;                       ///< The variables that the step sets.
};

struct Trace {
  Values initialValues;
  std::vector<Step> steps;
  std::vector<Step> cycle; ///< The steps that repeat forever after `steps`. Empty for a finite trace.
};

enum class Verdict { Holds, Violated, Unknown };

/// The answer to one goal. After a repair, it holds if the repaired model meets the goal.
struct Result {
  std::string kind;     ///< `safety`, `deadlock`, `progress`, `ltl`, `repair` and so on, as in the JSON.
  std::string system;   ///< The system that the goal is about.
  std::string property; ///< The property's name. Empty if the kind needs none.
  Verdict verdict = Verdict::Unknown;
  bool isVacuous = false;     ///< True if the property observed nothing, so the verdict says nothing about the system.
  bool isAsWanted = false;    ///< True if the goal holds and is not vacuous, or if it matches its `expect` clause.
  std::string reason;         ///< Why the verdict is unknown, or a remark on it.
  std::optional<Trace> trace; ///< A counterexample, or the path to the target of `reaches`.
  std::vector<std::string> assumptions; ///< The assumptions of a compositional proof, as FSP definitions.
};

/// The values are the exit codes of the command.
enum class Status {
  Success = 0,  ///< Every goal has the wanted verdict, or has been repaired.
  Failure = 1,  ///< Some goal does not have the wanted verdict.
  BadInput = 2, ///< The model or an option is wrong, and a diagnostic says how.
  Undecided = 3 ///< A limit was reached, or no method decides some goal. A reason or a diagnostic says which.
};

struct Report {
  Status status = Status::Undecided;
  std::vector<Result> results;
  std::vector<Diagnostic> diagnostics; ///< All diagnostics, including those from loading the model.
  std::string repairedText;            ///< The model's text with all repairs. Empty if nothing was changed.
  std::string diff;                    ///< The same changes as a unified diff.
  std::string text;                    ///< The diagnostics and results as human-readable text. The wording may change.
  std::string json;                    ///< All details, as `--format=json` prints them and schema.json describes them.
};

/// The options of a call. They have the names and meanings of the command-line options, which messages may mention.
struct Options {
  /// If set, check() skips all goals of the model, and runs the default checks on this system instead. Its success then
  /// says nothing about the goals; use Model::checkGoalsAbout() for those. repair() considers only the goals about this
  /// system.
  std::string system;
  std::string property;  ///< If set, repair() considers only the goals about this property.
  std::string component; ///< If set, repair() changes only this component.
  bool certify = false;  ///< If true, independent code checks each verdict again.
  double timeout = 0;    ///< The seconds that the call may take, or 0 for no limit.
  /// The GiB by which the resident memory of the process may grow during the call. With 0, the process may fill most of
  /// the machine or of its container.
  double maxMemory = 0;
  /// Polled on the calling thread at the start and about a hundred times a second. Once it returns true, the call ends
  /// with the results so far. If it throws, the call ends too, and rethrows the exception.
  std::function<bool()> shouldCancel;
};

/// A log in JSON Lines, as `tenon follow` reads it. If `text` is not set, the file `name` is read.
struct Log {
  std::string name;
  std::optional<std::string> text;
};

/// The options of `tenon follow`, with the same names and meanings.
struct LogOptions {
  std::vector<std::string> unlogged, ignore;
  Values fields; ///< Field mappings, such as `{{"action", "event.name"}}`.
  bool merge = false, coverage = false;
};

/// The text of a model in any format that `tenon check` reads, except C. It never changes, and is cheap to copy. Files
/// that it includes or imports are read again by each call. A text may be in UTF-16 with a byte order mark, but all
/// that a Report has is in UTF-8.
class Model {
public:
  /// Loads a model from a file. `constants` override the model's constants, as `-D` does.
  static Model fromFile(std::string_view path, const Values &constants = {});
  /// Loads a model from `text`, as if it were the file `name`, which need not exist. `include` paths start in its
  /// folder.
  static Model fromText(std::string_view text, std::string_view name = "model.fsp", const Values &constants = {});

  /// Returns true if loading succeeded. If not, each call reports the same diagnostics, except that repair() fills
  /// holes.
  explicit operator bool() const;
  /// Returns the errors and warnings from loading. Some mistakes show only when a goal is checked.
  std::vector<Diagnostic> diagnostics() const;

  /// Answers the goals of the model. It runs the default checks instead if there are none, or if Options::system is
  /// set.
  Report check(const Options &options = {}) const;
  /// Answers only the goals whose Result::system is `system`. The status is BadInput if the model has no such goal, or
  /// if Options::system is set.
  Report checkGoalsAbout(std::string_view system, const Options &options = {}) const;
  /// Repairs the model for its `repair` goals and its violated checks. Included files stay as they are.
  Report repair(const Options &options = {}) const;
  /// Judges a whole new version of the text as `tenon repair --try` does. The verdict is `holds` if the fix is
  /// verified, `violated` if it is rejected, and `unknown` if it needs review. Its diagnostics have the file `<new
  /// text>`. The options `system` and `property` mean what they do for repair().
  Report tryRepair(std::string_view newText, const Options &options = {}) const;
  /// Checks whether each log is a run of Options::system, or by default of the last composite. A log's Result has the
  /// kind `log`, the log's name as the property, and the last steps before a failure as the trace.
  Report follow(const std::vector<Log> &logs, const LogOptions &how = {}, const Options &options = {}) const;

private:
  struct Source;
  Model() = default;
  std::shared_ptr<const Source> source;
};

} // namespace tenon::api

#endif // TENON_TENON_H
