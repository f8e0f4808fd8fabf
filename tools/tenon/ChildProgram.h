//===- ChildProgram.h - The program that `tenon drive` tests --------------===//

#ifndef TENON_TOOLS_TENON_CHILDPROGRAM_H
#define TENON_TOOLS_TENON_CHILDPROGRAM_H

#include "tenon/Services/Logs/Drive.h"
#include "tenon/Support/Host/ChildProcess.h"

namespace tenon::driver {

/// A child process that replies to each line on its standard input with one line on its standard output. It gets time
/// to clean up before it is killed.
class ChildProgram final : public logs::Adapter {
public:
  ChildProgram(std::vector<std::string> words, double replySeconds, const Budget &limits)
      : command(std::move(words)), replyTimeout(replySeconds), budget(limits) {}
  ~ChildProgram() override { stop(); }
  ChildProgram(const ChildProgram &) = delete;
  ChildProgram &operator=(const ChildProgram &) = delete;

  llvm::Error restart() override;
  llvm::Expected<std::string> exchange(llvm::StringRef line) override;
  llvm::Expected<bool> finish() override;

private:
  /// Discards pending output, so that the program does not block on a full pipe. Returns false at the end of the
  /// output.
  bool discardOutput();
  /// Returns an error that says how the program ended, or that it closed its output.
  llvm::Error exitError();
  void stop();

  std::vector<std::string> command;
  double replyTimeout; ///< The time limit for one reply, in seconds.
  const Budget &budget;
  std::unique_ptr<ChildProcess> child;
  std::string pendingOutput; ///< Output that has been read, but not yet returned as a reply.
  uint64_t exchangeCount = 0;
};

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_CHILDPROGRAM_H
