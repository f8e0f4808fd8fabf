//===- tenon/C/Project/CompilationDatabase.h - compile_commands.json ------===//
//
// The format is that of Clang's "JSON Compilation Database Format Specification". None of its commands is ever run.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_C_PROJECT_COMPILATIONDATABASE_H
#define TENON_C_PROJECT_COMPILATIONDATABASE_H

#include "tenon/C/Clang/ClangReader.h"

#include "llvm/ADT/StringMap.h"

namespace tenon::seq {

class CompilationDatabase {
public:
  /// The path is that of the file or of its folder. Of several commands for one file, the first counts. Each listed
  /// file is read, to find the sources that it includes.
  static llvm::Expected<CompilationDatabase> load(llvm::StringRef path);
  /// The nearest database that lists a source. It lies in the folder of that source, in one above it, or in a folder
  /// `build` there. The result is empty if there is none.
  static std::string findFor(llvm::StringRef source);

  /// Whether the file has a command, or is a source that such a file includes, as in a unity build.
  bool lists(llvm::StringRef path) const;
  /// The unit that has this file, or else the nearest one in its language.
  const TranslationUnit &nearestTo(llvm::StringRef path) const;
  /// An included source gets the whole unit, whose parts may share macros and static names. Any other file without a
  /// command gets the flags of the nearest one, and the `-I` of all.
  TranslationUnit unitFor(llvm::StringRef path) const;
  /// The folders of all sources, in the order of the commands.
  std::vector<std::string> sourceFolders() const;
  /// The files whose text seems to define a name. The first call reads all files, in linear time.
  std::vector<TranslationUnit> definersOf(llvm::StringRef name);
  /// The files whose text has the name anywhere. Each call reads all files.
  std::vector<TranslationUnit> mentionsOf(llvm::StringRef name) const;
  /// The files that are named like one of these headers. If a header seems to define the name, which may be empty, the
  /// files that mention that header are added.
  std::vector<TranslationUnit> companionsOf(llvm::ArrayRef<std::string> headers, llvm::StringRef name) const;

  std::vector<std::string> missingFiles; ///< The database lists these, but they are not there.
  /// For real paths, this says why the flags may be wrong, in words that follow the name of the file.
  llvm::StringMap<std::vector<std::string>> doubts;

private:
  void findParts();
  std::vector<TranslationUnit> unitsWithSource(llvm::function_ref<bool(llvm::StringRef)> isWanted) const;

  /// Their folders are real paths. A file that is a link stays one, since it finds the headers beside itself.
  std::vector<TranslationUnit> units;
  /// For each unit, these are the real paths of its file and of the sources without a command that it includes.
  std::vector<std::vector<std::string>> sources;
  std::optional<llvm::StringMap<std::vector<size_t>>> definers;
};

} // namespace tenon::seq

#endif // TENON_C_PROJECT_COMPILATIONDATABASE_H
