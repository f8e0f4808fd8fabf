//===- CleanupProcess.cpp - Cleaning up after a crash or kill -------------===//

#include "tenon/Support/Host/CleanupProcess.h"

#include "tenon/Support/SystemFailure.h"

#include "llvm/Support/Errno.h"
#include "llvm/Support/Error.h"

#include <csignal>
#include <utility>

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tenon {

[[noreturn]] static void cleanUpWhenPipeCloses(int lifeline, llvm::function_ref<void()> cleanUp) {
  setpgid(0, 0);
  prctl(PR_SET_NAME, "keeper"); // A different name lets the helper survive `killall tenon`.
  // Close the standard streams, so that a reader of Tenon's output does not wait for the helper.
  for (int standard : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    if (standard != lifeline)
      close(standard);
  char byte = 0;
  llvm::sys::RetryAfterSignal(-1, read, lifeline, &byte, 1);
  cleanUp();
  _exit(0);
}

CleanupProcess::CleanupProcess(llvm::function_ref<void()> cleanUp) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0)
    reportSystemFailure("cannot start a process", llvm::errnoAsErrorCode());
  sigset_t all, before;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  process = fork();
  if (process == 0) {
    close(ends[1]);
    cleanUpWhenPipeCloses(ends[0], cleanUp);
  }
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  if (process < 0)
    reportSystemFailure("cannot start a process", llvm::errnoAsErrorCode());
  setpgid(process, process); // Also set the group here, since it must exist even before the helper runs.
  close(ends[0]);
  pipeToHelper = ends[1];
}

CleanupProcess::~CleanupProcess() {
  if (isCleanupTriggered())
    return;
  kill(process, SIGKILL);
  llvm::sys::RetryAfterSignal(-1, waitpid, process, nullptr, 0);
  close(pipeToHelper);
}

void CleanupProcess::triggerCleanup() {
  close(std::exchange(pipeToHelper, -1));
}

} // namespace tenon
