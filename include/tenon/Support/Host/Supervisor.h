//===- tenon/Support/Host/Supervisor.h - A run ends, whatever it does -----===//

#ifndef TENON_SUPPORT_HOST_SUPERVISOR_H
#define TENON_SUPPORT_HOST_SUPERVISOR_H

#include "tenon/Support/Budget.h"

namespace tenon {

/// Makes a closed pipe and a limit on the size of files errors of writing, instead of signals. A failure of the system
/// (SystemFailure.h), or one that LLVM meets, then ends the process with exit code 2. `main` calls this first.
void reportFailuresOfSystem();

struct Supervision {
  std::function<void()> command;                         ///< Does the work, and ends the process.
  std::function<void()> cancel;                          ///< Tells the command of an interrupt.
  std::function<void(const std::string &reason)> giveUp; ///< Reports what is known, and ends the process.
  std::function<void(const std::string &cause)> fail;    ///< The same after a failure of the system.
  const Budget *budget = nullptr;                        ///< It words the reasons.
  double timeout = 0;                                    ///< The seconds of the budget, or 0 for no limit.
  bool isWatched = true;                                 ///< If false, signals end the process at once.
  bool readsTerminal = false;      ///< If true, the command waits for input and would not notice `cancel`.
  std::function<void()> tick = {}; ///< If it is set, it is called many times a second, beside the command.
  /// Says whether giveUp knows of a failed goal. It is asked if memory runs out there too, so it must not allocate.
  std::function<bool()> knowsFailure = {};
};

/// Runs a command, and gives up if it does not notice an interrupt or a limit, or if the system refuses memory.
/// A host without threads and signals only runs the command.
[[noreturn]] void runSupervised(const Supervision &run);

} // namespace tenon

#endif // TENON_SUPPORT_HOST_SUPERVISOR_H
