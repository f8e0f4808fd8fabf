//===- FileChoice.h - The files that a database gives a program -----------===//
//
// A database does not say which files are linked together. So the choice is a guess, of which the user has to be told.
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
      : database(std::move(database)), complete(std::move(complete)) {}

  /// Gives a request the units of its named files, and lets it ask for more. This object has to outlive that use.
  void serve(ClangRequest &request);
  /// What has been chosen, as clauses that each begin with a semicolon.
  std::string describe() const;

  std::vector<std::string> doubts; ///< Each is a sentence on a file that may be wrong or missing.

private:
  void addNamedFile(const std::string &file, std::vector<TranslationUnit> &units);
  std::vector<TranslationUnit> completed(std::vector<TranslationUnit> units) const;
  void noteDoubt(llvm::StringRef file);

  CompilationDatabase database;
  std::function<TranslationUnit(TranslationUnit)> complete;
  std::string ofNamedFiles;
  std::vector<std::string> added;
};

} // namespace tenon::seq

#endif // TENON_LIB_C_PROJECT_FILECHOICE_H
