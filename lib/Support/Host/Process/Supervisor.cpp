//===- Supervisor.cpp - Enforcing limits and interrupts -------------------===//
//
// The command runs in its own thread. The main thread handles signals and watches the limits. It ends the run if the
// command is stuck in code that does not poll its budget, such as a parser, a solver or a read from a pipe.
//
//===----------------------------------------------------------------------===//

#include "tenon/Support/Host/Supervisor.h"

#include "tenon/Support/ExitCode.h"
#include "tenon/Support/Host/SystemLimits.h"
#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/SystemFailure.h"
#include "tenon/Support/Tuning.h"

#include "llvm/Support/ErrorHandling.h"
#include "llvm/Support/Signals.h"
#include "llvm/Support/raw_ostream.h"

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <exception>
#include <mutex>
#include <new>
#include <thread>
#include <utility>

#include <malloc.h>
#include <pthread.h>
#include <sys/mman.h>
#include <unistd.h>

namespace tenon {

namespace {

/// Global state for the signal and error handlers, which take no context argument.
struct SupervisorState : SupervisorOptions {
  pid_t process = 0;
  void *emergencyMemory = nullptr; ///< Memory that is freed when allocation fails, so that the failure can be reported.
  std::terminate_handler previousTerminateHandler = nullptr;
} supervised;

constexpr size_t EmergencyMemoryBytes = size_t(4) << 20;

} // namespace

static sigset_t terminationSignals() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  return signals;
}

static void maskTerminationSignals(int how) {
  sigset_t signals = terminationSignals();
  pthread_sigmask(how, &signals, nullptr);
}

[[noreturn]] static void giveUp(const std::string &reason) {
  llvm::sys::RunInterruptHandlers(); // Removes a partly written output file.
  supervised.giveUp(reason);
  llvm_unreachable("it ends the process");
}

/// Handles a fatal error of LLVM. Returns only for an internal error, after which LLVM aborts. For other errors LLVM
/// would exit with code 1, so this exits by itself.
static void onFatalError(void *, const char *reason, bool isInternal) {
  if (thread_local bool isReporting = false; !isInternal && supervised.fail && !std::exchange(isReporting, true)) {
    llvm::sys::RunInterruptHandlers();
    supervised.fail(reason);
  }
  std::fprintf(stderr, "tenon: %s\n", reason);
  if (!isInternal)
    _exit(static_cast<int>(ExitCode::BadInput));
}

void installFailureHandlers() {
  llvm::install_fatal_error_handler(onFatalError);
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGCHLD, SIG_DFL); // If the parent ignored SIGCHLD, children's exit codes would be lost.
  // Block SIGXFSZ instead of ignoring it, because LLVM later installs a handler for it.
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGXFSZ);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

[[noreturn]] static void runOutOfMemory() {
  recordShortage(Shortage::Allocation);
  if (getpid() !=
      supervised.process) // A worker process just exits, since its parent may get the answer from another worker.
    _exit(static_cast<int>(ExitCode::Undecided));
  if (thread_local bool isReporting = false; std::exchange(isReporting, true)) {
    bool hasFailed = supervised.hasFailedGoal && supervised.hasFailedGoal();
    llvm::errs() << (hasFailed ? "tenon: a goal has failed, but the report could not be shown in full: "
                               : "tenon: undecided: ")
                 << "the system gives this process no more memory\n";
    _exit(static_cast<int>(hasFailed ? ExitCode::Failure : ExitCode::Undecided));
  }
  static std::mutex first;
  first.lock();
  munmap(supervised.emergencyMemory, EmergencyMemoryBytes);
  giveUp(describeShortage(Shortage::Allocation));
}

/// Handles the exceptions that the solvers and the standard library throw when they get no memory or no thread.
static void onUncaughtException() {
  if (errno == ENOMEM)
    runOutOfMemory();
  try {
    if (std::current_exception())
      throw;
  } catch (const std::system_error &error) {
    // A thread could not start, and the error does not say why. Under a memory limit, assume that its stack did not
    // fit.
    if (error.code() == std::errc::resource_unavailable_try_again) {
      if (systemLimits().reservationLimit() != SystemLimits::None)
        runOutOfMemory();
      reportSystemFailure("cannot start a thread", error.code());
    }
  } catch (...) {
    supervised.previousTerminateHandler();
  }
  supervised.previousTerminateHandler();
}

/// Reports a crash after a failed allocation as a lack of memory. Z3 does not check some of its allocations, such as
/// that of a context.
static void onInvalidAccess(int signal) {
  std::signal(signal, SIG_DFL);
  if (errno == ENOMEM)
    runOutOfMemory();
  std::raise(signal);
}

static void installOutOfMemoryHandlers() {
  recordShortage(Shortage::Unknown);
  supervised.emergencyMemory =
      mmap(nullptr, EmergencyMemoryBytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  llvm::install_bad_alloc_error_handler([](void *, const char *, bool) { runOutOfMemory(); });
  std::set_new_handler(runOutOfMemory);
  supervised.previousTerminateHandler = std::set_terminate(onUncaughtException);
  if (systemLimits().reservationLimit() == SystemLimits::None)
    return;
  std::signal(SIGSEGV, onInvalidAccess);
#ifdef M_ARENA_MAX
  mallopt(M_ARENA_MAX, 1); // Use one arena, since each further one reserves 64 MiB.
#endif
}

/// Makes glibc keep small freed blocks, which a repair reuses for thousands of programs, and return large ones to the
/// system at once. By default, it would also keep the outgrown buffers of large vectors, of up to 32 MiB each.
static void configureAllocator() {
#ifdef __GLIBC__
  constexpr int MinBytesOfMappedBlock = 4 << 20, MaxFreeBytesKept = 64 << 20;
  mallopt(M_MMAP_THRESHOLD, MinBytesOfMappedBlock);
  mallopt(M_TRIM_THRESHOLD, MaxFreeBytesKept);
#endif
}

static bool awaitSignal() {
  sigset_t signals = terminationSignals();
  timespec tick{0, 20'000'000};
  return sigtimedwait(&signals, nullptr, &tick) > 0;
}

/// Returns the grace period in which a search can report its progress and free its tables.
static double gracePeriodSeconds() {
  return 0.75 + static_cast<double>(Budget::residentBytes()) / tuning::BytesFreedPerSecond;
}

/// Cancels the command after an interrupt, and gives up if it does not end in time. A second interrupt ends the process
/// at once. Signals in the first quarter second count as one, because `timeout` and some shells signal both the process
/// and its group.
[[noreturn]] static void handleInterrupt() {
  constexpr unsigned SecondsToReport = 2;
  supervised.cancel();
  Budget atOnce;
  atOnce.setTimeout(0.25);
  std::chrono::duration<double> patience(gracePeriodSeconds());
  while (atOnce.exceeded() == Budget::Limit::None)
    awaitSignal();
  maskTerminationSignals(SIG_UNBLOCK);
  if (!supervised.readsTerminal)
    std::this_thread::sleep_for(patience);
  alarm(SecondsToReport); // Writing may block if nobody reads the output.
  giveUp(supervised.budget->describe(Budget::Limit::Cancelled));
}

/// Waits for a signal, and gives up on the command if it overruns its time limit or nearly exhausts the container's
/// memory. A command that keeps computing after its time limit is ended soon. One that waits, on a busy machine or for
/// a worker, gets longer.
[[noreturn]] static void watchLimits() {
  Budget due, grace;
  if (supervised.timeout > 0) {
    due.setTimeout(supervised.timeout);
    grace.setTimeout(supervised.timeout * 1.1 + 3);
  }
  for (bool isOver = false; !awaitSignal();) {
    if (supervised.tick)
      supervised.tick();
    if (!isOver && due.exceeded() != Budget::Limit::None) {
      isOver = true;
      grace.limitTo(gracePeriodSeconds() + 0.25);
    }
    bool isLate = grace.exceeded() != Budget::Limit::None;
    if (!isLate && Budget::residentBytes() < systemLimits().container / 100 * 95)
      continue;
    maskTerminationSignals(SIG_UNBLOCK);
    giveUp(isLate ? supervised.budget->describe(Budget::Limit::Time) : describeShortage(Shortage::Container));
  }
  handleInterrupt();
}

/// This host catches nothing here. Exceptions end up in onUncaughtException().
bool runCatchingExceptions(llvm::function_ref<void()> work) {
  work();
  return true;
}

void runSupervised(const SupervisorOptions &run) {
  supervised = {run, getpid()};
  installOutOfMemoryHandlers();
  configureAllocator();
  // Z3 and LLVM install handlers of their own, which would swallow a signal that is not blocked.
  if (run.watchesLimitsAndSignals)
    maskTerminationSignals(SIG_BLOCK);
  for (int signal : {SIGINT, SIGTERM})
    std::signal(signal, SIG_DFL);
  if (!startWithLargeStack(run.command)) {
    maskTerminationSignals(SIG_UNBLOCK);
    run.command();
  }
  if (run.watchesLimitsAndSignals)
    watchLimits();
  for (;;)
    pause();
}

} // namespace tenon
