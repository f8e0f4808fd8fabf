//===- ZipFormat.h - The records of a ZIP archive -------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_ZIPFORMAT_H
#define TENON_LIB_SERVICES_GRADE_ZIPFORMAT_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"

#include <string>
#include <vector>

namespace tenon {

/// What the directory of an archive declares about a file or folder.
struct ZipEntry {
  std::string name; ///< In UTF-8, with `/` or `\` between its parts.
  bool isFolder = false, isLink = false, hasPassword = false;
  int64_t time = 0; ///< Its last change, in seconds since 1970.
  uint32_t method = 0, checksum = 0;
  uint64_t size = 0, packedSize = 0;
  llvm::StringRef record; ///< The archive from the entry's own header on.
};

/// Reads the directory of an archive, with or without ZIP64. The entries point into `archive`.
llvm::Expected<std::vector<ZipEntry>> readZipDirectory(llvm::StringRef archive);

/// Unpacks an entry of at most `most` bytes. The data say how long it is, and its checksum says whether it is whole.
/// The bytes that were read or unpacked are subtracted from `allowance`, also if it fails.
llvm::Expected<std::string> unpackZipEntry(const ZipEntry &entry, uint64_t most, int64_t &allowance);

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_ZIPFORMAT_H
