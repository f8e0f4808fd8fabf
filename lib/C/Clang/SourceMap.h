//===- SourceMap.h - From lines and columns to the user's text ------------===//

#ifndef TENON_LIB_C_CLANG_SOURCEMAP_H
#define TENON_LIB_C_CLANG_SOURCEMAP_H

#include "Phrases.h"

#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/SourceMgr.h"

namespace llvm {
class DIFile;
class DILocation;
} // namespace llvm

namespace tenon::seq::bitcode {

/// The absolute path of a file of the debug information.
std::string pathOf(const llvm::DIFile &file);

/// Knows the program's own files. All ranges are invalid in other files, such as the headers of the system.
class SourceMap {
public:
  explicit SourceMap(llvm::SourceMgr &sources) : sources(sources) {}

  /// Adds a file, unless it is known under some name. Reports show it with a path that is relative to the working
  /// folder if it lies below that.
  void add(llvm::StringRef path, llvm::StringRef text);
  bool has(const llvm::DIFile *file) { return fileOf(file) != nullptr; }

  /// Lines and columns count from 1. A column of 0 stands for the first word of the line.
  llvm::SMLoc at(llvm::StringRef path, unsigned line, unsigned column);
  /// An empty range at the first word of a line, which is all that is known of a declaration.
  llvm::SMRange lineAt(const llvm::DIFile *file, unsigned line);

  struct Spot {
    llvm::SMRange phrase; ///< The simple statement or the condition around it.
    llvm::SMRange rest;   ///< The part of that from the exact place on.
  };
  Spot spotOf(const llvm::DILocation *location);
  /// Whether such a phrase stands in the parentheses of an `if` or of a loop.
  bool isCondition(llvm::SMRange phrase) const { return conditions.contains(phrase.Start.getPointer()); }

private:
  struct File {
    unsigned buffer = 0;
    std::optional<Phrases> phrases = {}; ///< They are found when they are first needed.
  };

  static std::string keyOf(llvm::StringRef path);
  File *fileOf(const llvm::DIFile *file);
  llvm::SMLoc at(const File *file, unsigned line, unsigned column);

  llvm::SourceMgr &sources;
  llvm::StringMap<File> files;
  llvm::DenseMap<const llvm::DIFile *, File *> known;
  llvm::DenseSet<const char *> conditions;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_SOURCEMAP_H
