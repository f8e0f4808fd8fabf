//===- ExportNames.h - What Moodle and Canvas put into file names ---------===//

#ifndef TENON_LIB_SERVICES_GRADE_EXPORTNAMES_H
#define TENON_LIB_SERVICES_GRADE_EXPORTNAMES_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"

#include <optional>
#include <string>
#include <vector>

namespace tenon {

/// The student or group to whom a file or folder belongs.
struct FileOwner {
  enum class Source { PlainFileName, Moodle, Canvas };

  Source source = Source::PlainFileName;
  std::string studentKey; ///< A key that is equal for all files of one student.
  std::string name, id = {};
  std::string originalName = {}; ///< The student's original name for the file.
  uint64_t canvasUploadNumber = 0;
  bool isFeedback = false; ///< True if a teacher wrote the file.
};

/// A file or subfolder in a folder.
struct NamedEntry {
  llvm::StringRef name;
  bool isFile = false; ///< Also true for an archive.
  bool mayBeSubmission = false, definesSystem = false;
};

/// Returns, for each entry of a folder, the owner that a Moodle or Canvas export has encoded in its name, if any. A
/// Moodle name is unambiguous. A Canvas name is only words and numbers, so it counts only if the entries together look
/// like an export.
std::vector<std::optional<FileOwner>> exportedOwners(llvm::ArrayRef<NamedEntry> entries);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_EXPORTNAMES_H
