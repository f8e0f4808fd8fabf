//===- TestRun.h - One test of the running program ------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_TESTRUN_H
#define TENON_LIB_SERVICES_LOGS_TESTRUN_H

#include "Inputs.h"

#include "tenon/Services/Logs/Drive.h"

namespace tenon::logs {

/// One test run. Sends inputs to the program, and tracks the states of the model that fit the replies.
class TestRun {
public:
  /// Starts a test by resetting the program.
  TestRun(Subject &system, Inputs &table, Adapter &program);

  /// Returns the inputs that may be sent now. Empty after a failure.
  llvm::ArrayRef<Input> allowedInputs();
  /// Returns true if the model accepts this input now, even if it is not among the sampled allowedInputs(). With
  /// `mayFail`, a step to ERROR counts.
  bool acceptsInput(Input input, bool mayFail);
  void send(Input input);
  /// Sends those inputs that are offered when their turn comes.
  void sendAll(llvm::ArrayRef<Input> test);
  /// Fails a test that has passed so far if the model is bound to fail after its last reply.
  void checkLastSteps();
  /// Makes this test fail because the reset at the start of the `next` one has failed.
  void adoptResetFailureOf(const TestRun &next);
  /// Ends a test that has passed so far with a reset.
  void reset();
  /// Ends a test that has passed so far by closing the program's input. Returns false if the program does not exit.
  bool awaitExit();
  bool passes() const { return answer == DriveResult::Answer::Passed; }

  DriveResult::Answer answer = DriveResult::Answer::Passed;
  std::string reason; ///< Empty if the failure is that `log` is not a run of the model.
  Test sentInputs;
  std::string log;
  bool replyShowsFullState =
      false; ///< True if the last reply has given all values that distinguish the model's states.
  bool endsInReset = false, endsInExit = false;

private:
  void failWith(llvm::Error silence, const std::string &occasion);
  void exchange(llvm::json::Object line, const NamedAction *action);
  llvm::Error readReply(llvm::StringRef reply, llvm::json::Object line, const NamedAction *action,
                        std::vector<Event> &events);
  void advance(std::vector<Event> events);

  Subject *subject;
  Inputs *inputs;
  Adapter *adapter;
  std::vector<NodeRef> states;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_TESTRUN_H
