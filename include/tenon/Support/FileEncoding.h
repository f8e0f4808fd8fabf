//===- tenon/Support/FileEncoding.h - Texts that were saved in UTF-16 -----===//
//
// Tenon works on UTF-8. Windows PowerShell and some editors save UTF-16, which they begin with a byte order mark.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_ENCODING_H
#define TENON_SUPPORT_ENCODING_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/ErrorOr.h"

#include <string>

namespace tenon {

enum class FileEncoding { Bytes, Utf16Little, Utf16Big };

/// Tells UTF-16 by its byte order mark. All else, UTF-8 included, is taken byte for byte.
FileEncoding encodingOf(llvm::StringRef saved);

/// Returns UTF-16 as UTF-8 without the mark, and other texts as they are. It fails if the mark is not followed by text
/// in UTF-16, as in a file that was cut off or that is in UTF-32. The time is linear.
llvm::ErrorOr<std::string> decodedText(llvm::StringRef saved);

/// The inverse of decodedText(). Bytes that are not UTF-8 become U+FFFD in UTF-16.
std::string encodedText(llvm::StringRef text, FileEncoding encoding);

} // namespace tenon

#endif // TENON_SUPPORT_ENCODING_H
