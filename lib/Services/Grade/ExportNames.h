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
  enum class Source { Plain, Moodle, Canvas };

  Source source = Source::Plain;
  std::string key; ///< It is the same for all that belongs to one student.
  std::string name, id = {};
  std::string ownName = {}; ///< What the student has called the file.
  uint64_t upload = 0;
  bool isFeedback = false; ///< A teacher has written it.
};

/// A file or folder that stands beside others.
struct NamedEntry {
  llvm::StringRef name;
  bool isFile = false; ///< An archive is a file, too.
  bool mayBeSubmission = false, definesSystem = false;
};

/// Returns for each entry of a folder the owner that an export has put into its name, if there is one. A name of Moodle
/// speaks for itself. One of Canvas is only words and numbers, so it counts if the entries together look like an
/// export.
std::vector<std::optional<FileOwner>> exportedOwners(llvm::ArrayRef<NamedEntry> entries);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_EXPORTNAMES_H
