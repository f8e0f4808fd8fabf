//===- ChildProcess.cpp - Running other programs --------------------------===//

#include "tenon/Support/Host/ChildProcess.h"

#include "tenon/Support/Problem.h"
#include "tenon/Support/Stopwatch.h"
#include "tenon/Support/SystemFailure.h"
#include "tenon/Support/Tuning.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/Errno.h"

#include <csignal>
#include <cstring>

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace llvm;

namespace tenon {

ChildProcess::ChildProcess(unsigned graceSeconds)
    : cleanupProcess([graceSeconds] {
        for (int request : {SIGTERM, SIGKILL}) {
          sleep(graceSeconds);
          kill(-getpid(), request);
        }
      }) {}

/// Creates the pipes and starts the program. The cleanup process must exist already, or it would inherit the pipes and
/// hold them open.
std::error_code ChildProcess::spawn(ArrayRef<std::string> words, unsigned outputs) {
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  std::vector<int> endsOfChild;
  for (int descriptor = 0, last = static_cast<int>(outputs); descriptor <= last; ++descriptor) {
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0)
      return errnoAsErrorCode();
    auto [own, other] = descriptor == STDIN_FILENO ? std::pair(ends[1], ends[0]) : std::pair(ends[0], ends[1]);
    pipes.push_back(own);
    // Move the child's end above the target descriptors, so that no earlier dup2() in the child overwrites it.
    if (endsOfChild.emplace_back(fcntl(other, F_DUPFD_CLOEXEC, last + 1)) < 0)
      return std::make_error_code(std::errc::too_many_files_open);
    close(other);
    posix_spawn_file_actions_adddup2(&files, endsOfChild.back(), descriptor);
  }
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&attributes, &signals);
  sigfillset(&signals);
  posix_spawnattr_setsigdefault(&attributes, &signals);
  posix_spawnattr_setpgroup(&attributes, cleanupProcess.group());
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  std::vector<char *> arguments(words.size() + 1);
  transform(words, arguments.begin(), [](const std::string &word) { return const_cast<char *>(word.c_str()); });
  int code = posix_spawnp(&process, arguments.front(), &files, &attributes, arguments.data(), environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  for_each(endsOfChild, close);
  return {code, std::generic_category()};
}

Expected<std::unique_ptr<ChildProcess>> ChildProcess::start(ArrayRef<std::string> words, const ChildOptions &options) {
  std::unique_ptr<ChildProcess> child(new ChildProcess(options.graceSeconds));
  if (std::error_code error = child->spawn(words, options.outputPipeCount)) {
    std::string what = "cannot start '" + words.front() + "'";
    if (is_contained({EAGAIN, ENOMEM, EMFILE, ENFILE}, error.value()))
      reportSystemFailure(what, error);
    return problem(what + ": " + error.message());
  }
  if (rlimit limit{}; getrlimit(RLIMIT_DATA, &limit) == 0 && options.maxDataBytes < limit.rlim_cur) {
    limit.rlim_cur = options.maxDataBytes;
    prlimit(child->process, RLIMIT_DATA, &limit, nullptr);
  }
  return child;
}

ChildProcess::~ChildProcess() {
  for_each(pipes, close);
  if (cleanupProcess.isCleanupTriggered())
    return;
  kill(-cleanupProcess.group(), SIGKILL);
  if (process > 0) {
    kill(process, SIGKILL); // The program may have left the process group.
    sys::RetryAfterSignal(-1, waitpid, process, nullptr, 0);
  }
}

void ChildProcess::closeInput() {
  close(std::exchange(pipes[STDIN_FILENO], -1));
}

void ChildProcess::terminate() const {
  kill(-cleanupProcess.group(), SIGTERM);
}

bool ChildProcess::waitForExit(double seconds) {
  for (Stopwatch watch; process > 0 && waitpid(process, &status, WNOHANG) == 0; poll(nullptr, 0, 1))
    if (watch.seconds() >= seconds)
      return false;
  process = 0;
  return true;
}

std::optional<int> ChildProcess::exitCode() const {
  return WIFEXITED(status) ? std::optional(WEXITSTATUS(status)) : std::nullopt;
}

std::string ChildProcess::describeEnd() const {
  if (std::optional<int> code = exitCode())
    return "has exited with the code " + std::to_string(*code);
  return "was ended by the signal " + std::to_string(WTERMSIG(status)) + " (" + strsignal(WTERMSIG(status)) + ")";
}

/// Appends the available input of each pipe to its text. Sets the descriptor of a closed pipe to -1.
static void readReadyPipes(MutableArrayRef<pollfd> pipes, MutableArrayRef<std::string> texts) {
  for (auto [pipe, text] : zip_equal(pipes, texts)) {
    if (pipe.revents == 0)
      continue;
    char block[65536];
    if (ssize_t count = sys::RetryAfterSignal(-1, read, pipe.fd, std::data(block), sizeof block); count > 0)
      text.append(block, static_cast<size_t>(count));
    else
      pipe.fd = -1;
  }
}

Expected<ProgramOutput> runProgram(ArrayRef<std::string> words, const ChildOptions &options, const Budget &budget) {
  std::unique_ptr<ChildProcess> child;
  if (Error error = ChildProcess::start(words, options).moveInto(child))
    return error;
  child->closeInput();
  std::vector<pollfd> pipes;
  for (unsigned descriptor = 0; descriptor <= options.outputPipeCount; ++descriptor)
    pipes.push_back({child->pipe(descriptor), POLLIN, 0});
  std::vector<std::string> texts(pipes.size());
  for (;;) {
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return createStringError(std::make_error_code(std::errc::operation_canceled), budget.describe(limit));
    // Wait for the program to end, not for its pipes to close. A process that it leaves behind may keep them open.
    bool isOpen = any_of(pipes, [](const pollfd &pipe) { return pipe.fd >= 0; });
    bool hasEnded = child->waitForExit(isOpen ? 0 : tuning::ChildProcessPollMilliseconds / 1000.0);
    int ready = poll(pipes.data(), pipes.size(), isOpen && !hasEnded ? tuning::ChildProcessPollMilliseconds : 0);
    if (ready > 0)
      readReadyPipes(pipes, texts);
    else if (ready == 0 && hasEnded)
      return ProgramOutput{child->exitCode(), child->describeEnd(), std::move(texts)};
  }
}

} // namespace tenon
