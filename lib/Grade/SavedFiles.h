//===- SavedFiles.h - Files as students hand them in ----------------------===//

#ifndef TENON_LIB_GRADE_SAVEDFILES_H
#define TENON_LIB_GRADE_SAVEDFILES_H

#include "tenon/Grade/Grade.h"
#include "tenon/Support/Input.h"

namespace tenon {

struct HandedFile {
  std::string path;
  std::string home;     ///< The real path of the folder from which it may include files.
  bool isLoose = false; ///< Nothing says that this folder belongs to one student.
};

/// A regular file in UTF-8, UTF-16 or Latin-1 and with any line ends, as UTF-8 with line feeds.
llvm::Expected<std::string> readSavedText(llvm::StringRef path);

/// The files, and the models below the folders, each once and in the order of names. Other files below the folders,
/// those of the exercise among them, are noted in the book as skipped. So are links that a student may have made.
llvm::Expected<std::vector<HandedFile>> findSubmissions(llvm::ArrayRef<std::string> paths,
                                                        llvm::ArrayRef<std::string> ofExercise, Gradebook &book);

/// Returns the paths of the files below a folder that findSubmissions() would take for models.
std::vector<std::string> modelsBelow(const std::string &folder, llvm::ArrayRef<std::string> ofExercise);

} // namespace tenon

#endif // TENON_LIB_GRADE_SAVEDFILES_H
