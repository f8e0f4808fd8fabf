//===- SavedFiles.h - Files as students hand them in ----------------------===//

#ifndef TENON_LIB_GRADE_SAVEDFILES_H
#define TENON_LIB_GRADE_SAVEDFILES_H

#include "tenon/Grade/Grade.h"

namespace tenon {

struct HandedFile {
  std::string path;
  std::string home; ///< The real path of the folder from which it may include files.
};

/// Empty if there is no such file.
std::string realPathOf(llvm::StringRef path);

/// A regular file in UTF-8, UTF-16 or Latin-1 and with any line ends, as UTF-8 with line feeds.
llvm::Expected<std::string> readSavedText(llvm::StringRef path);

/// The files, and the models below the folders, each once and in the order of names. Other files below the folders,
/// the `inputs` of the book among them, are noted in it as skipped.
llvm::Expected<std::vector<HandedFile>> findSubmissions(llvm::ArrayRef<std::string> paths, Gradebook &book);

} // namespace tenon

#endif // TENON_LIB_GRADE_SAVEDFILES_H
