//===- Files.cpp - Descriptors and changes on disk ------------------------===//

#include "tenon/Support/Host/Files.h"

#include <csignal>
#include <vector>

#include <poll.h>
#include <sys/stat.h>

namespace tenon {

bool waitForInput(llvm::ArrayRef<int> descriptors, int milliseconds) {
  std::vector<pollfd> watched;
  for (int descriptor : descriptors)
    watched.push_back({descriptor, POLLIN, 0});
  return poll(watched.data(), watched.size(), milliseconds) > 0;
}

/// The time of the last status change is used, because tools such as `cp -p` set the time of modification back.
FileStamp fileStamp(const std::string &path) {
  struct stat status = {};
  if (stat(path.c_str(), &status) != 0)
    return {};
  return {static_cast<int64_t>(status.st_ino), status.st_size, status.st_ctim.tv_sec, status.st_ctim.tv_nsec};
}

void surviveClosedPipes() {
  std::signal(SIGPIPE, SIG_IGN);
}

} // namespace tenon
