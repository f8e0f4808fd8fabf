//===- FileNames.h - URIs, paths and the files behind them ----------------===//

#ifndef TENON_LIB_SERVICES_LSP_FILENAMES_H
#define TENON_LIB_SERVICES_LSP_FILENAMES_H

#include "llvm/ADT/StringRef.h"

#include <optional>
#include <string>

namespace tenon::lsp {

/// Returns the local path of a `file:` URI, in any spelling of RFC 8089. Any other URI becomes a string that is not an
/// absolute path. So the includes of a remote document resolve to open remote documents, and never to local files.
std::string pathOfUri(llvm::StringRef uri);
std::string uriOfPath(llvm::StringRef path);

/// Returns the absolute path with `.`, `..` and symbolic links resolved, for comparing files. The file need not exist.
std::string canonicalPathOf(llvm::StringRef path);

/// Reads a regular file as an editor would show it, which is without a byte order mark.
std::optional<std::string> readTextFromDisk(llvm::StringRef path);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_FILENAMES_H
