//===- Dependencies.cpp - The files that a text needs ---------------------===//

#include "Dependencies.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::lsp {

std::string normalized(StringRef path) {
  SmallString<128> absolute(path);
  sys::fs::make_absolute(absolute);
  sys::path::remove_dots(absolute, /*remove_dot_dot=*/true);
  return absolute.str().str();
}

void Dependencies::add(StringRef path, bool isInEditor) {
  stamps.try_emplace(path.str(), isInEditor ? std::nullopt : std::optional(fileStamp(path.str())));
}

bool Dependencies::contains(StringRef path) const {
  return any_of(stamps, [wanted = normalized(path)](const auto &file) { return normalized(file.first) == wanted; });
}

bool Dependencies::haveChanged() const {
  return any_of(stamps, [](const auto &file) { return file.second && *file.second != fileStamp(file.first); });
}

} // namespace tenon::lsp
