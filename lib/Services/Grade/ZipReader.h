//===- ZipReader.h - The entries of a ZIP archive -------------------------===//

#ifndef TENON_LIB_SERVICES_GRADE_ZIPREADER_H
#define TENON_LIB_SERVICES_GRADE_ZIPREADER_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"

#include <memory>
#include <optional>
#include <string>

struct archive;

namespace tenon {

struct ZipEntry {
  std::string name; ///< The entry's path in UTF-8, with `/` or `\` as the separator.
  bool isFolder = false, isLink = false, hasPassword = false;
  int64_t modificationTime = 0; ///< The modification time, in seconds since 1970.
};

/// Reads an archive from memory with libarchive. It enables none of that library's filters, which can run programs.
class ZipReader {
public:
  /// Opens an archive. The bytes must outlive the reader.
  static llvm::Expected<ZipReader> open(llvm::StringRef bytes);

  /// Returns the next entry, or nullopt after the last one. Fails if the archive is damaged.
  llvm::Expected<std::optional<ZipEntry>> next();
  /// Unpacks the entry that next() returned. Fails if it is damaged or its real size, which may differ from the
  /// declared one, exceeds `most` bytes. The bytes read or unpacked are subtracted from `allowance`, even on failure.
  llvm::Expected<std::string> unpack(uint64_t most, int64_t &allowance);

private:
  explicit ZipReader(llvm::StringRef all);

  llvm::StringRef bytes;
  std::unique_ptr<archive, int (*)(archive *)> reader;
};

} // namespace tenon

#endif // TENON_LIB_SERVICES_GRADE_ZIPREADER_H
