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
  TestRun(ValidationContext &system, Inputs &table, Adapter &program);

  /// Returns the inputs that may be sent now. Empty after a failure.
  llvm::ArrayRef<TestInputId> allowedInputs();
  /// Returns true if the model accepts this input now, even if it is not among the sampled allowedInputs(). With
  /// `mayFail`, a step to ERROR counts.
  bool acceptsInput(TestInputId input, bool mayFail);
  void send(TestInputId input);
  /// Sends the inputs in order, skipping each one that the model does not allow at that point.
  void sendAll(llvm::ArrayRef<TestInputId> test);
  /// Fails a test that has passed so far, if the model must fail in the silent steps after the last reply.
  void checkStepsAfterLastReply();
  /// Appends a reset to this test, with the outcome of the reset that began the `next` test. So a failed reset counts
  /// against the test before it.
  void adoptResetFailureOf(const TestRun &next);
  /// Ends a test that has passed so far with a reset.
  void reset();
  /// Ends a test that has passed so far by closing the program's input. Returns false if the program does not exit.
  bool awaitExit();
  bool hasPassedSoFar() const { return answer == DriveResult::Answer::Passed; }

  DriveResult::Answer answer = DriveResult::Answer::Passed;
  std::string reason; ///< Why the test failed. Empty if it passed, or if it failed only because `log` is not a run of
                      ///< the model.
  InputSequence sentInputs;
  std::string log;
  bool replyShowsFullState =
      false; ///< True if the variable values in the last reply determine the model's state completely.
  bool endsInReset = false, endsInExit = false;

private:
  void failWith(llvm::Error silence, const std::string &occasion);
  void sendAndCheckReply(llvm::json::Object line, const NamedAction *action);
  llvm::Error readReply(llvm::StringRef reply, llvm::json::Object line, const NamedAction *action,
                        std::vector<Event> &events);
  void advanceModelStates(std::vector<Event> events);

  ValidationContext *context;
  Inputs *inputs;
  Adapter *adapter;
  std::vector<NodeRef> modelStates;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_TESTRUN_H
