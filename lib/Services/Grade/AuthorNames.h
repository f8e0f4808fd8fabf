//===- AuthorNames.h - Tells student folders from class sections ----------===//

#ifndef TENON_LIB_SERVICES_GRADE_AUTHORNAMES_H
#define TENON_LIB_SERVICES_GRADE_AUTHORNAMES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon {

/// A folder in a class's submissions, with the names of its files and subfolders that each contain a solution.
struct FolderOfSolutions {
  llvm::StringRef name;
  std::vector<std::string> solutions = {};
  std::vector<std::string> otherModels =
      {}; ///< The names of the models that neither define the graded system nor are included by another file.
};

enum class FolderRole {
  SingleStudent,
  MaybeSeveralStudents, ///< Treated as one student's folder, although its solutions may come from several students.
  ClassSection,         ///< Each entry in the folder belongs to a different student.
};

/// Decides from names alone whether each folder belongs to one student (`ada/shop.lts`, `ada/shop-old.lts`) or is a
/// section of the class (`monday/ada.lts`, `monday/bob.lts`). `loose` is the number of solutions outside the folders.
/// `titles` are the names of the exercise's file and system.
std::vector<FolderRole> rolesOfFolders(llvm::ArrayRef<FolderOfSolutions> folders, size_t loose,
                                       llvm::ArrayRef<llvm::StringRef> titles);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_AUTHORNAMES_H
