//===- Dependencies.h - The files that a text needs -----------------------===//

#ifndef TENON_LIB_SERVICES_LSP_DEPENDENCIES_H
#define TENON_LIB_SERVICES_LSP_DEPENDENCIES_H

#include "tenon/Support/Host/Files.h"

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/JSON.h"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace tenon::lsp {

/// Remembers the files that a text includes or imports, also the missing ones, to notice when they change on disk.
class Dependencies {
public:
  /// Adds a file. Call this before reading it, so that no change is missed. With `isInEditor`, changes on disk are
  /// ignored.
  void add(llvm::StringRef path, bool isInEditor);
  /// Starts watching for changes on disk of the file with this canonicalPathOf().
  void watchOnDisk(const std::string &identity);
  bool empty() const { return stampByPath.empty(); }
  /// Returns true if the file with this canonicalPathOf() is a dependency.
  bool contains(const std::string &identity) const { return canonicalPaths.contains(identity); }
  /// Returns true if a file was written, replaced, created or removed since it was added. Reads no contents.
  bool haveChanged() const;

  /// Serializes the dependencies, so that a worker process can tell the server about further files that it has read.
  llvm::json::Array toJson() const;
  /// Adds the files of toJson() that are not known yet, with the stamps that they had when they were read.
  void addFromJson(const llvm::json::Array &files);

private:
  std::map<std::string, std::optional<FileStamp>> stampByPath;
  std::set<std::string> canonicalPaths;
};

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_DEPENDENCIES_H
