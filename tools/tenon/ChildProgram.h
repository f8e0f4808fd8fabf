//===- ChildProgram.h - The program that drive tests ----------------------===//

#ifndef TENON_TOOLS_TENON_CHILDPROGRAM_H
#define TENON_TOOLS_TENON_CHILDPROGRAM_H

#include "tenon/Services/Logs/Drive.h"
#include "tenon/Support/Host/ChildProcess.h"

namespace tenon::driver {

/// A command that answers each line with a line. It gets time to tidy up before it is killed.
class ChildProgram final : public logs::Adapter {
public:
  ChildProgram(std::vector<std::string> words, double replySeconds, const Budget &limits)
      : command(std::move(words)), patience(replySeconds), budget(limits) {}
  ~ChildProgram() override { stop(); }
  ChildProgram(const ChildProgram &) = delete;
  ChildProgram &operator=(const ChildProgram &) = delete;

  llvm::Error restart() override;
  llvm::Expected<std::string> exchange(llvm::StringRef line) override;
  llvm::Expected<bool> finish() override;

private:
  /// Throws away some output, so that the program does not wait for a reader. Returns false at the end of it.
  bool drain();
  llvm::Error death();
  void stop();

  std::vector<std::string> command;
  double patience;
  const Budget &budget;
  std::unique_ptr<ChildProcess> child;
  std::string received;
  uint64_t exchanges = 0;
};

} // namespace tenon::driver

#endif // TENON_TOOLS_TENON_CHILDPROGRAM_H
