//===- ClassLayout.h - Assigns files to students --------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_CLASSLAYOUT_H
#define TENON_LIB_SERVICES_GRADE_CLASSLAYOUT_H

#include "ExportNames.h"
#include "SavedFiles.h"

namespace tenon {

/// A file, folder or archive that belongs to one student, with all its contents.
struct StudentFiles {
  FileOwner owner;
  std::string rootPath;
  llvm::ArrayRef<SavedFile> files;
  bool mayHaveSeveralAuthors = false; ///< True if the names of the solutions in `files` suggest different students.
};

/// Returns true if a file is a model, or an archive that has not been read.
bool mayBeSubmission(const SavedFile &file);

/// Divides the files of a class among its students (docs/teaching.md). Each file is assigned to one student, or
/// recorded in `book` as skipped. Sorts `files`, and the result points into them.
std::vector<StudentFiles> assignFilesToStudents(std::vector<SavedFile> &files, Gradebook &book);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_CLASSLAYOUT_H
