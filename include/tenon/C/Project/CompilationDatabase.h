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
  /// Loads a database from its file or folder. If a file has several commands, the first one counts. Reads each listed
  /// file to find the sources that it includes.
  static llvm::Expected<CompilationDatabase> load(llvm::StringRef path);
  /// Returns the path of the nearest database that lists a source, or an empty string. Searches the source's folder,
  /// its ancestors, and their subfolders named `build`.
  static std::string findDatabaseFor(llvm::StringRef source);

  /// Returns true if the file has a command, or is a source that a listed file includes, as in a unity build.
  bool containsSource(llvm::StringRef path) const;
  /// Returns the unit that contains this file, or else the nearest unit in the same language.
  const TranslationUnit &nearestUnitTo(llvm::StringRef path) const;
  /// Returns the translation unit to compile for a file. If a listed file includes the source, that is the including
  /// unit, since they may share macros and static names. Any other unlisted file gets the flags of the nearest unit,
  /// plus the `-I` flags of all units.
  TranslationUnit unitFor(llvm::StringRef path) const;
  /// Returns the folders of all sources, in the order of the commands.
  std::vector<std::string> sourceFolders() const;
  /// Returns the files that seem to define a name. The first call reads all files, in linear time.
  std::vector<TranslationUnit> unitsDefining(llvm::StringRef name);
  /// Returns the files that mention the name anywhere. Each call reads all files.
  std::vector<TranslationUnit> unitsMentioning(llvm::StringRef name) const;
  /// Returns the files that are named like one of these headers, such as `a.c` for `a.h`. If a header seems to define
  /// `name`, which may be empty, adds the files that mention that header.
  std::vector<TranslationUnit> unitsForHeaders(llvm::ArrayRef<std::string> headers, llvm::StringRef name) const;

  std::vector<std::string> missingFiles; ///< Files that the database lists but that do not exist.
  /// For each real path, the reasons why that file's flags may be wrong. Each reason continues a sentence that starts
  /// with the file name.
  llvm::StringMap<std::vector<std::string>> flagWarningsByPath;

private:
  void findIncludedSources();
  std::vector<TranslationUnit> unitsWithSource(llvm::function_ref<bool(llvm::StringRef)> isWanted) const;

  /// The translation units. Symbolic links are resolved in their folders but not in their file names, since a compiler
  /// looks for headers next to the link.
  std::vector<TranslationUnit> units;
  /// For each unit, the real paths of its file and of the included sources that have no command of their own.
  std::vector<std::vector<std::string>> sourcesOfUnit;
  std::optional<llvm::StringMap<std::vector<size_t>>> unitsByDefinedName;
};

} // namespace tenon::seq

#endif // TENON_C_PROJECT_COMPILATIONDATABASE_H
