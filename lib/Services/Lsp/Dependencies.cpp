//===- Dependencies.cpp - The files that a text needs ---------------------===//

#include "Dependencies.h"
#include "FileNames.h"

#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace tenon::lsp {

void Dependencies::add(StringRef path, bool isInEditor) {
  stamps.try_emplace(path.str(), isInEditor ? std::nullopt : std::optional(fileStamp(path.str())));
  identities.insert(identityOfFile(path));
}

void Dependencies::watchOnDisk(const std::string &identity) {
  for (auto &[path, stamp] : stamps)
    if (!stamp && identityOfFile(path) == identity)
      stamp = fileStamp(path);
}

bool Dependencies::haveChanged() const {
  return any_of(stamps, [](const auto &file) { return file.second && *file.second != fileStamp(file.first); });
}

} // namespace tenon::lsp
