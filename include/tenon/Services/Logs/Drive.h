//===- tenon/Services/Logs/Drive.h - Testing a program against the model --===//

#ifndef TENON_SERVICES_LOGS_DRIVE_H
#define TENON_SERVICES_LOGS_DRIVE_H

#include "tenon/Services/Logs/Follow.h"

namespace tenon::logs {

/// The interface to the program under test. Its error messages are clauses, such as "the program has exited with the
/// code 3".
class Adapter {
public:
  virtual ~Adapter() = default;
  /// Ends the program if it runs, and starts it anew.
  virtual llvm::Error restart() = 0;
  /// Sends a line and returns the reply. If none comes in time, the code of the error is `timed_out`.
  virtual llvm::Expected<std::string> exchange(llvm::StringRef line) = 0;
  /// Closes the program's input, and returns whether it exited in time. Fails unless the exit code is 0.
  virtual llvm::Expected<bool> finish() = 0;
};

struct DriveOptions {
  uint64_t maxCalls = 100'000; ///< No new test begins after this many inputs.
  uint64_t seed = 1;
  std::string
      repeatFile; ///< The path of a log or of a JSON report of `check`. If set, only the inputs in that file are sent.
  std::string testName = "test"; ///< The name that messages use for the log of a failing test.
};

struct DriveResult {
  enum class Answer { Passed, Differs, Hangs, Dies, MalformedReply, Unknown };

  std::string system;
  Answer answer = Answer::Passed;
  std::string reason;
  uint64_t testCount = 0,
           callCount = 0; ///< The total numbers of tests and calls, except those made to shrink a failing test.
  /// The size of the model as a Mealy machine (0 if it is too large), and how many of its transitions were covered by a
  /// dedicated test.
  uint64_t stateCount = 0, transitionCount = 0, testedTransitionCount = 0;
  std::string failingTestLog; ///< The log of the failing test. Its last line is a reset if the failure shows only in
                              ///< that reset.
  std::vector<std::string> notes;
  /// The result of Follower::follow() for the failing test, if the answer is Differs.
  std::optional<LogResult> explanation;

  ExitCode exitCode() const {
    return answer == Answer::Passed    ? ExitCode::Success
           : answer == Answer::Unknown ? ExitCode::Undecided
                                       : ExitCode::Failure;
  }
};

/// Runs tests until one fails, and shrinks that test. In a small model, each transition gets tests that continue with
/// inputs that distinguish its target from the other states, as in the Wp-method. The remaining calls go to random
/// runs. Fails if the model has no inputs, if the program cannot be started, or if the log to repeat does not fit the
/// model.
llvm::Expected<DriveResult> drive(Follower &follower, Adapter &adapter, const DriveOptions &options);

} // namespace tenon::logs

#endif // TENON_SERVICES_LOGS_DRIVE_H
