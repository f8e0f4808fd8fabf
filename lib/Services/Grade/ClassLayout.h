//===- ClassLayout.h - Whose files are whose ------------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_CLASSLAYOUT_H
#define TENON_LIB_SERVICES_GRADE_CLASSLAYOUT_H

#include "ExportNames.h"
#include "SavedFiles.h"

namespace tenon {

/// A file, or a folder or archive with all that is in it, that belongs to one student.
struct StudentShare {
  FileOwner owner;
  std::string place;
  llvm::ArrayRef<SavedFile> files;
  bool mayBeOfSeveral = false; ///< It has solutions that are named like those of different students.
};

/// Whether a file is a model, or an archive that has not been read.
bool mayBeSubmission(const SavedFile &file);

/// Decides the layout of a class from all its files (docs/teaching.md). Each file ends up in one share, or is noted in
/// the book as skipped. The shares point into `files`, which are sorted for that.
std::vector<StudentShare> divideClass(std::vector<SavedFile> &files, Gradebook &book);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_CLASSLAYOUT_H
