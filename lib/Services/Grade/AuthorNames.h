//===- AuthorNames.h - Names of students and names of versions ------------===//

#ifndef TENON_LIB_SERVICES_GRADE_AUTHORNAMES_H
#define TENON_LIB_SERVICES_GRADE_AUTHORNAMES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <string>
#include <vector>

namespace tenon {

/// A folder of a class, with the names of the files and folders in it that each have a solution.
struct FolderOfSolutions {
  llvm::StringRef name;
  std::vector<std::string> solutions = {};
  std::vector<std::string> otherModels = {}; ///< These neither define the system nor are included.
};

enum class FolderRole {
  Student,
  Doubtful, ///< It is taken for a student, but its solutions may be those of several.
  Section,  ///< The things in it are students.
};

/// Tells `monday/ada.lts` and `monday/bob.lts` from `ada/shop.lts` and `ada/shop-old.lts`, which only their names can
/// do. `loose` solutions lie beside the folders. `titles` are what the exercise is called.
std::vector<FolderRole> rolesOfFolders(llvm::ArrayRef<FolderOfSolutions> folders, size_t loose,
                                       llvm::ArrayRef<llvm::StringRef> titles);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_AUTHORNAMES_H
