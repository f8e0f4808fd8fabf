//===- FileChoice.h - Choosing a program's files from a database ----------===//
//
// A compilation database does not say which files are linked together. So the choice is a guess, which the user must be
// told about.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_LIB_C_PROJECT_FILECHOICE_H
#define TENON_LIB_C_PROJECT_FILECHOICE_H

#include "tenon/C/Project/CompilationDatabase.h"

namespace tenon::seq {

class FileChoice {
public:
  /// `complete` adds the user's flags to those of the database.
  FileChoice(CompilationDatabase database, std::function<TranslationUnit(TranslationUnit)> complete)
      : database(std::move(database)), addUserFlags(std::move(complete)) {}

  /// Adds the units of the user's named files to a request, and installs the callbacks that find further files in the
  /// database. This object must stay alive as long as the request is used.
  void configureRequest(ClangRequest &request);
  /// Describes which files were chosen and which flags were guessed, as clauses that each begin with a semicolon.
  std::string describe() const;

  std::vector<std::string> uncertainFileWarnings; ///< One sentence for each file that may be wrong or missing.

private:
  void addNamedFile(const std::string &file, std::vector<TranslationUnit> &units);
  std::vector<TranslationUnit> withUserFlags(std::vector<TranslationUnit> units) const;
  void addWarningsForFile(llvm::StringRef file);

  CompilationDatabase database;
  std::function<TranslationUnit(TranslationUnit)> addUserFlags;
  std::string namedFilesNote;
  std::vector<std::string> addedFiles;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_FILECHOICE_H
