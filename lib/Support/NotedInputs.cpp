//===- NotedInputs.cpp - Which files a run has read -----------------------===//

#include "NotedInputs.h"

#include "tenon/Support/Host/Files.h"
#include "tenon/Support/Input.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/Support/FileSystem.h"

#include <algorithm>
#include <map>
#include <mutex>

using namespace llvm;

namespace tenon {

namespace {

struct NotedInputs {
  /// Recursive, because a thread that runs out of memory while holding this mutex locks it again to write the final
  /// report.
  std::recursive_mutex mutex;
  std::map<sys::fs::UniqueID, std::string> paths;
  /// The stamp of each input, keyed by real path, because an editor may save a file by replacing it.
  std::map<std::string, FileStamp> stamps;
};

} // namespace

static NotedInputs &notedInputs() {
  static NotedInputs inputs;
  return inputs;
}

std::optional<sys::fs::UniqueID> fileIdentity(StringRef path) {
  sys::fs::file_status status;
  std::error_code error =
      path == "-" ? sys::fs::status(sys::fs::getStdinHandle(), status) : sys::fs::status(path, status);
  if (error || !sys::fs::is_regular_file(status))
    return std::nullopt;
  return status.getUniqueID();
}

std::string realPathOf(StringRef path) {
  SmallString<128> real;
  return sys::fs::real_path(path, real) ? "" : real.str().str();
}

bool isWithin(StringRef path, StringRef folder) {
  return path.consume_front(folder.rtrim('/')) && (path.empty() || path.front() == '/');
}

static std::string realPathOfInput(StringRef path) {
  return realPathOf(path == "-" ? "/dev/stdin" : path);
}

void recordInputFile(StringRef path) {
  std::scoped_lock lock(notedInputs().mutex);
  std::optional<sys::fs::UniqueID> identity = fileIdentity(path);
  if (identity && notedInputs().paths.try_emplace(*identity, path.str()).second)
    notedInputs().stamps.try_emplace(realPathOfInput(path), fileStamp(realPathOfInput(path)));
}

bool hasChangedSinceRead(StringRef path) {
  std::scoped_lock lock(notedInputs().mutex);
  // Look the file up by identity first, since a hard link has a different real path from the one that was read.
  std::optional<sys::fs::UniqueID> identity = fileIdentity(path);
  auto noted = identity ? notedInputs().paths.find(*identity) : notedInputs().paths.end();
  auto stamp = notedInputs().stamps.find(realPathOfInput(noted == notedInputs().paths.end() ? path : noted->second));
  return identity && stamp != notedInputs().stamps.end() && stamp->second != fileStamp(path.str());
}

bool isInput(StringRef path) {
  std::scoped_lock lock(notedInputs().mutex);
  std::optional<sys::fs::UniqueID> identity = fileIdentity(path);
  return identity && notedInputs().paths.contains(*identity);
}

std::vector<std::string> inputPaths() {
  std::scoped_lock lock(notedInputs().mutex);
  std::vector<std::string> paths;
  for (const auto &[identity, path] : notedInputs().paths)
    paths.push_back(path);
  std::ranges::sort(paths);
  return paths;
}

} // namespace tenon
