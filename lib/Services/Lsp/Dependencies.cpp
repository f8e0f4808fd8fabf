//===- Dependencies.cpp - The files that a text needs ---------------------===//

#include "Dependencies.h"
#include "FileNames.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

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

/// Encodes the paths in hexadecimal, because JSON would corrupt one that is not UTF-8.
json::Array Dependencies::toJson() const {
  json::Array files;
  for (const auto &[path, stamp] : stamps) {
    json::Object file{{"path", toHex(path)}};
    if (stamp)
      file["stamp"] = json::Array(*stamp);
    files.push_back(std::move(file));
  }
  return files;
}

void Dependencies::addAll(const json::Array &files) {
  for (const json::Value &value : files) {
    const json::Object &file = *value.getAsObject();
    auto [entry, isNew] = stamps.try_emplace(fromHex(*file.getString("path")));
    if (!isNew)
      continue;
    identities.insert(identityOfFile(entry->first));
    if (const json::Array *stamp = file.getArray("stamp")) {
      entry->second = FileStamp();
      transform(*stamp, entry->second->begin(), [](const json::Value &part) { return *part.getAsInteger(); });
    }
  }
}

} // namespace tenon::lsp
