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

/// What the handlers need, which get no arguments.
struct Supervised : SupervisorOptions {
  pid_t process = 0;
  void *reserve = nullptr; ///< It is given back when memory has run out, so that this can be reported.
  std::terminate_handler terminate = nullptr;
} supervised;

constexpr size_t ReserveBytes = size_t(4) << 20;

} // namespace

static sigset_t endingSignals() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGTERM);
  return signals;
}

static void maskEndingSignals(int how) {
  sigset_t signals = endingSignals();
  pthread_sigmask(how, &signals, nullptr);
}

[[noreturn]] static void giveUp(const std::string &reason) {
  llvm::sys::RunInterruptHandlers(); // They remove an output file that is half written.
  supervised.giveUp(reason);
  llvm_unreachable("it ends the process");
}

/// If this returns, LLVM aborts after an internal error, and would otherwise exit with 1.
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
  std::signal(SIGCHLD, SIG_DFL); // If the caller ignores it, the exit codes of children are lost.
  // LLVM installs a handler for this signal, so ignoring it would not last.
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGXFSZ);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

[[noreturn]] static void runOutOfMemory() {
  noteShortage(Shortage::Allocation);
  if (getpid() != supervised.process) // The parent of a worker may get its answer from another one.
    _exit(static_cast<int>(ExitCode::Undecided));
  if (thread_local bool isReporting = false; std::exchange(isReporting, true)) {
    bool hasFailed = supervised.knowsFailure && supervised.knowsFailure();
    llvm::errs() << (hasFailed ? "tenon: a goal has failed, but the report could not be shown in full: "
                               : "tenon: undecided: ")
                 << "the system gives this process no more memory\n";
    _exit(static_cast<int>(hasFailed ? ExitCode::Failure : ExitCode::Undecided));
  }
  static std::mutex first;
  first.lock();
  munmap(supervised.reserve, ReserveBytes);
  giveUp(describeShortage(Shortage::Allocation));
}

/// The solvers and the standard library throw where they get no memory or no thread.
static void onUncaughtException() {
  if (errno == ENOMEM)
    runOutOfMemory();
  try {
    if (std::current_exception())
      throw;
  } catch (const std::system_error &error) {
    // The error does not tell whether the memory for a stack was lacking.
    if (error.code() == std::errc::resource_unavailable_try_again) {
      if (systemLimits().reservable() != SystemLimits::None)
        runOutOfMemory();
      reportSystemFailure("cannot start a thread", error.code());
    }
  } catch (...) {
    supervised.terminate();
  }
  supervised.terminate();
}

/// Z3 uses some of its allocations, that of a context among them, without asking whether it got them.
static void onInvalidAccess(int signal) {
  std::signal(signal, SIG_DFL);
  if (errno == ENOMEM)
    runOutOfMemory();
  std::raise(signal);
}

static void prepareForShortage() {
  noteShortage(Shortage::Unknown);
  supervised.reserve = mmap(nullptr, ReserveBytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  llvm::install_bad_alloc_error_handler([](void *, const char *, bool) { runOutOfMemory(); });
  std::set_new_handler(runOutOfMemory);
  supervised.terminate = std::set_terminate(onUncaughtException);
  if (systemLimits().reservable() == SystemLimits::None)
    return;
  std::signal(SIGSEGV, onInvalidAccess);
#ifdef M_ARENA_MAX
  mallopt(M_ARENA_MAX, 1); // Each further arena reserves 64 MiB.
#endif
}

/// A repair makes and drops thousands of programs, and glibc would give the memory of each back to the system. It keeps
/// twice as much as the largest block that it has seen freed. mallopt() would keep that limit from growing further.
static void keepSomeFreeMemory() {
  void *volatile block = std::malloc(4 << 20);
  std::free(block);
}

static bool awaitSignal() {
  sigset_t signals = endingSignals();
  timespec tick{0, 20'000'000};
  return sigtimedwait(&signals, nullptr, &tick) > 0;
}

/// A search gets the time to tell how far it has got, and to free its tables.
static double secondsToEnd() {
  constexpr double BytesFreedInSecond = 4e9;
  return 0.75 + static_cast<double>(Budget::residentBytes()) / BytesFreedInSecond;
}

/// A second interrupt ends the process, but
/// `timeout` and some shells send one to the process and one to its group: what comes at once is the first.
[[noreturn]] static void interrupt() {
  constexpr unsigned SecondsToReport = 2;
  supervised.cancel();
  Budget atOnce;
  atOnce.setTimeout(0.25);
  std::chrono::duration<double> patience(secondsToEnd());
  while (atOnce.exceeded() == Budget::Limit::None)
    awaitSignal();
  maskEndingSignals(SIG_UNBLOCK);
  if (!supervised.readsTerminal)
    std::this_thread::sleep_for(patience);
  alarm(SecondsToReport); // Nobody may be reading the output.
  giveUp(supervised.budget->describe(Budget::Limit::Cancelled));
}

/// A command that computes on behind its time limit is ended soon. One that waits, as it does on a busy machine or for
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
      grace.limitTo(secondsToEnd() + 0.25);
    }
    bool isLate = grace.exceeded() != Budget::Limit::None;
    if (!isLate && Budget::residentBytes() < systemLimits().container / 100 * 95)
      continue;
    maskEndingSignals(SIG_UNBLOCK);
    giveUp(isLate ? supervised.budget->describe(Budget::Limit::Time) : describeShortage(Shortage::Container));
  }
  interrupt();
}

/// What nobody catches comes to onUncaughtException().
bool runGuarded(llvm::function_ref<void()> work) {
  work();
  return true;
}

void runSupervised(const SupervisorOptions &run) {
  supervised = {run, getpid()};
  prepareForShortage();
  keepSomeFreeMemory();
  // Z3 and LLVM install handlers of their own, which would swallow a signal that is not blocked.
  if (run.isWatched)
    maskEndingSignals(SIG_BLOCK);
  for (int signal : {SIGINT, SIGTERM})
    std::signal(signal, SIG_DFL);
  if (!startWithLargeStack(run.command)) {
    maskEndingSignals(SIG_UNBLOCK);
    run.command();
  }
  if (run.isWatched)
    watchLimits();
  for (;;)
    pause();
}

} // namespace tenon
