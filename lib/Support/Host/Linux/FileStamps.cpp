//===- FileStamps.cpp - Noticing that a file has changed ------------------===//

#include "tenon/Support/Host/Files.h"

#include <sys/stat.h>

namespace tenon {

/// Uses the status change time, because tools such as `cp -p` reset the modification time.
FileStamp fileStamp(const std::string &path) {
  struct stat status = {};
  if (stat(path.c_str(), &status) != 0)
    return {};
  return {static_cast<int64_t>(status.st_ino), status.st_size, status.st_ctim.tv_sec, status.st_ctim.tv_nsec};
}

} // namespace tenon
