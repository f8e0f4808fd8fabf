//===- Dependencies.cpp - The files that a text needs ---------------------===//

#include "Dependencies.h"
#include "FileNames.h"

#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace tenon::lsp {

void Dependencies::add(StringRef path, bool isInEditor) {
  stampByPath.try_emplace(path.str(), isInEditor ? std::nullopt : std::optional(fileStamp(path.str())));
  canonicalPaths.insert(canonicalPathOf(path));
}

void Dependencies::watchOnDisk(const std::string &identity) {
  for (auto &[path, stamp] : stampByPath)
    if (!stamp && canonicalPathOf(path) == identity)
      stamp = fileStamp(path);
}

bool Dependencies::haveChanged() const {
  return any_of(stampByPath, [](const auto &file) { return file.second && *file.second != fileStamp(file.first); });
}

/// Encodes the paths in hexadecimal, because JSON would corrupt one that is not UTF-8.
json::Array Dependencies::toJson() const {
  json::Array files;
  for (const auto &[path, stamp] : stampByPath) {
    json::Object file{{"path", toHex(path)}};
    if (stamp)
      file["stamp"] = json::Array(*stamp);
    files.push_back(std::move(file));
  }
  return files;
}

void Dependencies::addFromJson(const json::Array &files) {
  for (const json::Value &value : files) {
    const json::Object &file = *value.getAsObject();
    auto [entry, isNew] = stampByPath.try_emplace(fromHex(*file.getString("path")));
    if (!isNew)
      continue;
    canonicalPaths.insert(canonicalPathOf(entry->first));
    if (const json::Array *stamp = file.getArray("stamp")) {
      entry->second = FileStamp();
      transform(*stamp, entry->second->begin(), [](const json::Value &part) { return *part.getAsInteger(); });
    }
  }
}

} // namespace tenon::lsp
