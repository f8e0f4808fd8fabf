//===- Worker.cpp - Work that can be abandoned ----------------------------===//

#include "tenon/Support/Host/Worker.h"

#include "llvm/Support/ErrorHandling.h"

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <ctime>
#include <vector>

#include <poll.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tenon {

namespace {

enum class PartKind : uint64_t { Report, Answer, SystemFailure };

/// It stands before each text in the pipe.
struct PartHeader {
  PartKind kind;
  uint64_t length;
};

} // namespace

/// In a worker, this is its end of the pipe.
static int pipeToParent = -1;

static void sendPart(llvm::StringRef text, PartKind kind) {
  PartHeader header{kind, text.size()};
  std::string part = std::string(reinterpret_cast<const char *>(&header), sizeof header).append(text);
  for (size_t sent = 0; sent < part.size();) {
    ssize_t count = write(pipeToParent, part.data() + sent, part.size() - sent);
    if (count < 0 && errno != EINTR)
      _exit(1);
    sent += count < 0 ? 0 : static_cast<size_t>(count);
  }
}

void Worker::report(llvm::StringRef text) {
  sendPart(text, PartKind::Report);
}

/// SIGSTOP would not do, because a group with a stopped process is hung up when its shell ends. Real-time signals are
/// queued, so each pause meets its own end.
static int signalToBe(bool isPaused) {
  return isPaused ? SIGRTMIN : SIGRTMIN + 1;
}

static sigset_t setOfSignals(std::initializer_list<int> numbers) {
  sigset_t set;
  sigemptyset(&set);
  for (int number : numbers)
    sigaddset(&set, number);
  return set;
}

static void awaitEndOfPause(int) {
  int before = errno;
  sigset_t awaited = setOfSignals({signalToBe(false)});
  while (sigwaitinfo(&awaited, nullptr) < 0) {
  }
  errno = before;
}

void Worker::setPaused(bool isPaused) const {
  syscall(SYS_tgkill, child, child, signalToBe(isPaused));
}

double Worker::processorSeconds() const {
  timespec used{};
  if (clockid_t clock = 0; clock_getcpuclockid(child, &clock) == 0)
    clock_gettime(clock, &used);
  return double(used.tv_sec) + double(used.tv_nsec) / 1e9;
}

/// An internal error ends only the worker, but a failure of the system concerns its parent too.
static void onFatalErrorOfWorker(void *, const char *reason, bool isInternal) {
  if (isInternal)
    std::fprintf(stderr, "tenon: %s\n", reason);
  else
    sendPart(reason, PartKind::SystemFailure);
  _exit(1);
}

[[noreturn]] static void runWorker(pid_t parent, int end, llvm::function_ref<std::string()> work) {
  // An interruption is the parent's concern, which ends its workers. It often goes to all processes of the group.
  std::signal(SIGINT, SIG_IGN);
  std::signal(SIGTERM, SIG_IGN);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent)
    _exit(1);
  std::signal(signalToBe(true), awaitEndOfPause);
  sigset_t blocked = setOfSignals({signalToBe(false), SIGXFSZ});
  sigprocmask(SIG_SETMASK, &blocked, nullptr);
  pipeToParent = end;
  llvm::remove_fatal_error_handler();
  llvm::install_fatal_error_handler(onFatalErrorOfWorker);
  sendPart(work(), PartKind::Answer);
  _exit(0);
}

bool hasWorkers() {
  return true;
}

std::unique_ptr<Worker> Worker::start(llvm::function_ref<std::string()> work) {
  int ends[2];
  if (pipe(ends) != 0)
    return nullptr;
  pid_t parent = getpid();
  // A pause may come before the worker is ready for it.
  sigset_t pauses = setOfSignals({signalToBe(true), signalToBe(false)}), before;
  pthread_sigmask(SIG_BLOCK, &pauses, &before);
  pid_t child = fork();
  if (child == 0) {
    close(ends[0]);
    runWorker(parent, ends[1], work);
  }
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  close(ends[1]);
  if (child < 0) {
    close(ends[0]);
    return nullptr;
  }
  return std::unique_ptr<Worker>(new Worker(child, ends[0]));
}

Worker::~Worker() {
  if (descriptor >= 0)
    close(descriptor);
  kill(child, SIGKILL);
  while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
  }
}

bool Worker::receive() {
  char buffer[65536];
  ssize_t count = read(descriptor, buffer, sizeof buffer);
  if (count < 0)
    return errno != EINTR && errno != EAGAIN;
  received.append(buffer, static_cast<size_t>(count));
  for (PartHeader header; received.size() >= sizeof header;) {
    std::memcpy(&header, received.data(), sizeof header);
    if (received.size() - sizeof header < header.length)
      break;
    std::string text = received.substr(sizeof header, header.length);
    if (header.kind == PartKind::SystemFailure)
      llvm::report_fatal_error(llvm::Twine(text), /*gen_crash_diag=*/false);
    (header.kind == PartKind::Answer ? result.emplace() : reports.emplace_back()) = std::move(text);
    received.erase(0, sizeof header + header.length);
  }
  return count == 0;
}

std::optional<size_t> Worker::waitForAny(llvm::ArrayRef<Worker *> workers, int milliseconds) {
  std::vector<pollfd> descriptors;
  for (Worker *worker : workers)
    descriptors.push_back({worker->descriptor, POLLIN, 0}); // Those below 0 are passed over.
  if (poll(descriptors.data(), descriptors.size(), milliseconds) <= 0)
    return std::nullopt;
  for (size_t i = 0; i < workers.size(); ++i) {
    if (descriptors[i].revents == 0 || !workers[i]->receive())
      continue;
    close(workers[i]->descriptor);
    workers[i]->descriptor = -1;
    return i;
  }
  return std::nullopt;
}

} // namespace tenon
