//===- GuestHost.cpp - Threads and signals for the shared library ---------===//

#include "GuestHost.h"

#include "tenon/Support/Host/Threads.h"
#include "tenon/Support/Host/Worker.h"
#include "tenon/Support/Log.h"

#include "llvm/Support/ErrorHandling.h"

#include <cerrno>
#include <clocale>
#include <condition_variable>
#include <csignal>
#include <mutex>
#include <stdexcept>
#include <system_error>

#include <pthread.h>

using namespace llvm;

namespace tenon {

/// These variables are thread-local, and each API call has its own threads. So a call never sees that another call ran
/// out of a resource, and reads the system's limits afresh.
static thread_local Shortage shortageOfThread = Shortage::Unknown;
static thread_local std::optional<SystemLimits> limitsOfThread;

const SystemLimits &systemLimits() {
  if (!limitsOfThread)
    limitsOfThread = readSystemLimits();
  return *limitsOfThread;
}

// clang-format off
void recordShortage(Shortage shortage) { shortageOfThread = shortage; }
Shortage lastShortage() { return shortageOfThread; }

bool hasWorkers() { return false; }
std::unique_ptr<Worker> Worker::start(function_ref<std::string()>) { return nullptr; }
Worker::~Worker() = default;
void Worker::report(llvm::StringRef) {}
void Worker::setPaused(bool) const {}
double Worker::processorSeconds() const { return 0; }
std::optional<size_t> Worker::waitForAny(ArrayRef<Worker *>, int) { return std::nullopt; }

// The library logs nothing, since standard error belongs to the embedding program.
bool isLogged(LogTopic) { return false; }
void writeLog(LogTopic, const Twine &) {}
// clang-format on

bool runCatchingExceptions(function_ref<void()> work) {
  try {
    work();
    return true;
  } catch (const std::system_error &) {
    recordShortage(Shortage::Threads);
  } catch (const std::bad_alloc &) {
    recordShortage(Shortage::Allocation);
  } catch (...) { // Z3 and MiniSat throw their own types when memory runs out.
    recordShortage(errno == ENOMEM ? Shortage::Allocation : Shortage::Unknown);
  }
  return false;
}

/// Blocks signals in this thread, so that the embedding program's threads receive them. Crash signals stay unblocked,
/// since they cannot be delivered elsewhere.
static void blockSignalsInThread() {
  sigset_t signals;
  sigfillset(&signals);
  for (int crash : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGSYS, SIGABRT})
    sigdelset(&signals, crash);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
}

/// Makes LLVM throw on a fatal error, instead of printing and aborting. The library has its own hidden copy of LLVM, so
/// the embedding program's handlers are not affected.
static void makeLlvmErrorsThrow() {
  static std::once_flag once;
  std::call_once(once, [] {
    install_bad_alloc_error_handler([](void *, const char *, bool) { throw std::bad_alloc(); });
    install_fatal_error_handler([](void *, const char *reason, bool) { throw std::runtime_error(reason); });
  });
}

/// The linker substitutes this function for exit(), which LLVM calls if an error handler returns.
extern "C" [[noreturn]] void __wrap_exit(int) { // NOLINT(readability-identifier-naming)
  throw std::runtime_error("exit");
}

std::optional<Shortage> runInLibraryThread(function_ref<void()> work, Budget &budget,
                                           const std::function<bool()> &shouldCancel) {
  constexpr std::chrono::milliseconds Interval(10);
  if (shouldCancel && shouldCancel())
    budget.cancel();
  limitsOfThread.reset();
  std::optional<Shortage> shortage;
  std::mutex mutex;
  std::condition_variable change;
  bool hasEnded = false;
  auto run = [&] {
    blockSignalsInThread();
    // Parse and print numbers in the C locale, as the command does, whatever the process's locale is.
    static const locale_t PlainLocale = newlocale(LC_ALL_MASK, "C", nullptr);
    uselocale(PlainLocale);
    if (!runCatchingExceptions(work))
      shortage = lastShortage();
    std::lock_guard lock(mutex);
    hasEnded = true;
    change.notify_one();
  };
  auto endsSoon = [&] {
    std::unique_lock lock(mutex);
    return change.wait_for(lock, Interval, [&] { return hasEnded; });
  };
  Thread thread;
  runCatchingExceptions([&] {
    makeLlvmErrorsThrow();
    thread = threadWithLargeStack(run);
  });
  if (!thread)
    return Shortage::Threads;
  try {
    while (shouldCancel && !endsSoon())
      if (shouldCancel()) {
        budget.cancel();
        break;
      }
  } catch (...) {
    budget.cancel();
    throw;
  }
  thread.reset();
  return shortage;
}

} // namespace tenon
