//===- Dependencies.cpp - The files that a text needs ---------------------===//

#include "Dependencies.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

#include <sys/stat.h>

using namespace llvm;

namespace tenon::lsp {

std::string normalized(StringRef path) {
  SmallString<128> absolute(path);
  sys::fs::make_absolute(absolute);
  sys::path::remove_dots(absolute, /*remove_dot_dot=*/true);
  return absolute.str().str();
}

/// The time of the last status change is used, because tools such as `cp -p` set the time of modification back.
Dependencies::Stamp Dependencies::stampOf(const std::string &path) {
  struct stat status = {};
  if (stat(path.c_str(), &status) != 0)
    return {};
  return {static_cast<int64_t>(status.st_ino), status.st_size, status.st_ctim.tv_sec, status.st_ctim.tv_nsec};
}

void Dependencies::add(StringRef path, bool isInEditor) {
  stamps.try_emplace(path.str(), isInEditor ? std::nullopt : std::optional(stampOf(path.str())));
}

bool Dependencies::contains(StringRef path) const {
  return any_of(stamps, [wanted = normalized(path)](const auto &file) { return normalized(file.first) == wanted; });
}

bool Dependencies::haveChanged() const {
  return any_of(stamps, [](const auto &file) { return file.second && *file.second != stampOf(file.first); });
}

} // namespace tenon::lsp
