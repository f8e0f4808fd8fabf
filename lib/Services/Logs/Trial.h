//===- Trial.h - One test of the running program --------------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_TRIAL_H
#define TENON_LIB_SERVICES_LOGS_TRIAL_H

#include "Inputs.h"

#include "tenon/Services/Logs/Drive.h"

namespace tenon::logs {

/// Sends inputs, and keeps the states of the model that fit the replies.
class Trial {
public:
  /// It resets the program.
  Trial(Subject &system, Inputs &table, Adapter &program);

  /// What may be sent now. It is empty after a failure.
  llvm::ArrayRef<Input> offers();
  /// Whether the model can take an input now, which need not be among the samples that are offered.
  /// With `mayFail`, a step to ERROR counts.
  bool takes(Input input, bool mayFail);
  void send(Input input);
  /// Sends those inputs that are offered when their turn comes.
  void sendAll(llvm::ArrayRef<Input> test);
  /// Fails a test that has passed so far if the model is bound to fail after its last reply.
  void checkLastSteps();
  /// Makes it a failure of this test that the reset at the start of the next has failed.
  void takeBlameFor(const Trial &next);
  /// Ends a test that has passed so far with a reset.
  void reset();
  /// Ends a test that has passed so far by closing the program's input. Returns false if the program stays.
  bool awaitExit();
  bool passes() const { return answer == DriveResult::Answer::Passed; }

  DriveResult::Answer answer = DriveResult::Answer::Passed;
  std::string reason; ///< It is empty where the log itself is no run.
  Test sent;
  std::string log;
  bool showsState = false; ///< The last reply has given all that tells the states of the model apart.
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

#endif // TENON_LIB_SERVICES_LOGS_TRIAL_H
