//===- ChildProgram.cpp - The program that `tenon drive` tests ------------===//

#include "ChildProgram.h"

#include "tenon/Support/Problem.h"
#include "tenon/Support/Stopwatch.h"

#include "llvm/Support/FormatVariadic.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

using namespace llvm;

namespace tenon::driver {

/// The time that a program gets to clean up after the end of its input, and again after SIGTERM.
static constexpr unsigned ShutdownGraceSeconds = 1;
static constexpr double ExitPollSeconds = 0.001;

Error ChildProgram::restart() {
  stop();
  if (Error error = ChildProcess::start(command, {.graceSeconds = ShutdownGraceSeconds}).moveInto(child))
    return error;
  fcntl(child->pipe(STDIN_FILENO), F_SETFL, O_NONBLOCK);
  return Error::success();
}

bool ChildProgram::discardOutput() {
  char block[65536];
  pollfd end{child->pipe(STDOUT_FILENO), POLLIN, 0};
  return poll(&end, 1, 1) <= 0 || read(end.fd, block, sizeof block) > 0;
}

Expected<bool> ChildProgram::finish() {
  constexpr double MaxExitWaitSeconds = 30;
  child->closeInput();
  for (Stopwatch watch; !child->waitForExit(discardOutput() ? 0 : ExitPollSeconds);) {
    if (Budget::Limit limit = budget.exceeded(); limit != Budget::Limit::None)
      return createStringError(std::make_error_code(std::errc::operation_canceled), budget.describe(limit));
    if (watch.seconds() > std::clamp<double>(replyTimeout, ShutdownGraceSeconds, MaxExitWaitSeconds))
      return false;
  }
  if (child->exitCode() != 0)
    return exitError();
  return true;
}

void ChildProgram::stop() {
  constexpr double InterruptGraceSeconds = 0.25;
  if (!child)
    return;
  // Waits for the program to exit. With `ofAll`, also waits for its output to close, which its own child processes may
  // keep open.
  auto awaitEnd = [&](double seconds, bool ofAll) {
    for (Stopwatch watch; watch.seconds() < seconds;)
      if (bool isOpen = discardOutput(); child->waitForExit(ExitPollSeconds) && !(ofAll && isOpen))
        return true;
    return false;
  };
  bool isInterrupted = budget.exceeded() == Budget::Limit::Cancelled;
  child->closeInput();
  if (isInterrupted && !awaitEnd(InterruptGraceSeconds, /*ofAll=*/true)) {
    child->abandon(); // Do not delay the report after an interrupt.
  } else {
    awaitEnd(ShutdownGraceSeconds, /*ofAll=*/false);
    child->terminate();
    awaitEnd(ShutdownGraceSeconds, /*ofAll=*/true);
  }
  child.reset();
  pendingOutput.clear();
}

Error ChildProgram::exitError() {
  if (!child->waitForExit(ShutdownGraceSeconds))
    return problem("the program has closed its output");
  return problem("the program " + child->describeEnd());
}

Expected<std::string> ChildProgram::exchange(StringRef line) {
  constexpr int PollMilliseconds = 50, ExchangesPerBudgetPoll = 16;
  constexpr size_t MaxReplyBytes = size_t(1) << 24;
  int input = child->pipe(STDIN_FILENO), output = child->pipe(STDOUT_FILENO);
  std::string unsent = line.str() + "\n";
  Stopwatch watch;
  size_t end = pendingOutput.find('\n');
  for (bool looks = ++exchangeCount % ExchangesPerBudgetPoll == 0; !unsent.empty() || end == std::string::npos;
       looks = true) {
    if (Budget::Limit limit = looks ? budget.exceeded() : Budget::Limit::None; limit != Budget::Limit::None)
      return createStringError(std::make_error_code(std::errc::operation_canceled), budget.describe(limit));
    if (watch.seconds() > replyTimeout)
      return createStringError(
          std::make_error_code(std::errc::timed_out),
          formatv("the program has not written and flushed a line within {0:F1} s (--reply-timeout)", replyTimeout)
              .str());
    if (ssize_t count = unsent.empty() ? 0 : ::write(input, unsent.data(), unsent.size()); count >= 0 || errno == EPIPE)
      unsent.erase(0, count < 0 ? unsent.size() : count);
    if (unsent.empty() && end != std::string::npos)
      break;
    bool hasEnded = looks && child->waitForExit(0);
    pollfd ends[] = {{output, POLLIN, 0}, {input, POLLOUT, 0}};
    poll(ends, unsent.empty() ? 1 : 2, PollMilliseconds);
    if (ends[0].revents == 0 && !hasEnded)
      continue;
    char block[4096];
    ssize_t count = ends[0].revents == 0 ? 0 : read(output, block, sizeof block);
    if (count <= 0)
      return exitError();
    pendingOutput.append(block, count);
    end = std::min(end, pendingOutput.size() > MaxReplyBytes ? MaxReplyBytes
                                                             : pendingOutput.find('\n', pendingOutput.size() - count));
  }
  std::string reply = pendingOutput.substr(0, end);
  pendingOutput.erase(0, end + 1);
  return reply;
}

} // namespace tenon::driver
