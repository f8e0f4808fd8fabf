//===- tenon/Support/Host/Supervisor.h - Enforcing limits and interrupts --===//

#ifndef TENON_SUPPORT_HOST_SUPERVISOR_H
#define TENON_SUPPORT_HOST_SUPERVISOR_H

#include "tenon/Support/Budget.h"

namespace tenon {

/// Turns a closed pipe and an exceeded file size limit into write errors instead of signals. Also makes a system
/// failure (SystemFailure.h), or a fatal error in LLVM, end the process with exit code 2. `main` calls this first.
void installFailureHandlers();

struct SupervisorOptions {
  std::function<void()> command;                         ///< Does the work, and ends the process.
  std::function<void()> cancel;                          ///< Notifies the command of an interrupt.
  std::function<void(const std::string &reason)> giveUp; ///< Reports what is known, and ends the process.
  std::function<void(const std::string &cause)> fail;    ///< Like giveUp, but after a system failure.
  const Budget *budget = nullptr; ///< The budget whose describe() words the message when a limit is reached.
  double timeout = 0;             ///< The time limit in seconds, or 0 for none.
  bool watchesLimitsAndSignals =
      true; ///< If false, neither limits nor interrupts are handled, so a signal ends the process at once.
  bool readsTerminal = false;      ///< If true, the command waits for input and would not notice `cancel`.
  std::function<void()> tick = {}; ///< If set, called many times a second, concurrently with the command.
  /// Returns whether giveUp would report a failed goal. Also called if giveUp runs out of memory, so it must not
  /// allocate.
  std::function<bool()> hasFailedGoal = {};
};

/// Runs a command, and gives up if it does not notice an interrupt or a limit, or if the system refuses memory.
/// A host without threads and signals only runs the command.
[[noreturn]] void runSupervised(const SupervisorOptions &run);

} // namespace tenon

#endif // TENON_SUPPORT_HOST_SUPERVISOR_H
