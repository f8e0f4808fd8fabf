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

/// Returns the absolute path of a file in the debug information.
std::string pathOf(const llvm::DIFile &file);

/// Maps debug locations to ranges in the program's own files. Other files, such as system headers, give invalid ranges.
class SourceMap {
public:
  explicit SourceMap(llvm::SourceMgr &sources) : sources(sources) {}

  /// Adds a file, unless it is already known under any name. If the file is inside the working directory, reports show
  /// its relative path.
  void add(llvm::StringRef path, llvm::StringRef text);
  bool has(const llvm::DIFile *file) { return fileOf(file) != nullptr; }

  /// Returns a location. Lines and columns count from 1, and column 0 means the first word of the line.
  llvm::SMLoc locationAt(llvm::StringRef path, unsigned line, unsigned column);
  /// Returns an empty range at the first word of a line, since the debug information has no column for a declaration.
  llvm::SMRange startOfLine(const llvm::DIFile *file, unsigned line);

  struct PhraseLocation {
    llvm::SMRange phrase;          ///< The enclosing simple statement or condition.
    llvm::SMRange fromColumnToEnd; ///< The part of `phrase` from the debug location's column to the end.
  };
  PhraseLocation phraseLocationOf(const llvm::DILocation *location);
  /// Returns true if a range from phraseLocationOf() is in the parentheses of an `if`, a loop or a `switch`.
  bool isCondition(llvm::SMRange phrase) const { return conditionStarts.contains(phrase.Start.getPointer()); }

private:
  struct File {
    unsigned bufferId = 0;
    std::optional<Phrases> phrases = {}; ///< Computed on first use.
  };

  static std::string canonicalPathOf(llvm::StringRef path);
  File *fileOf(const llvm::DIFile *file);
  llvm::SMLoc locationAt(const File *file, unsigned line, unsigned column);

  llvm::SourceMgr &sources;
  llvm::StringMap<File> files;
  llvm::DenseMap<const llvm::DIFile *, File *> fileOfDebugFile;
  llvm::DenseSet<const char *> conditionStarts;
};

} // namespace tenon::seq::bitcode

#endif // TENON_LIB_C_CLANG_SOURCEMAP_H
