//===- FileNames.h - URIs, paths and the files behind them ----------------===//

#ifndef TENON_LIB_SERVICES_LSP_FILENAMES_H
#define TENON_LIB_SERVICES_LSP_FILENAMES_H

#include "llvm/ADT/StringRef.h"

#include <optional>
#include <string>

namespace tenon::lsp {

/// Returns the path of a `file:` URI of this machine, in any spelling of RFC 8089. Every other URI becomes a name that
/// is no absolute path. So a document on another host finds the open documents beside it, and no local file.
std::string pathOfUri(llvm::StringRef uri);
std::string uriOfPath(llvm::StringRef path);

/// Returns the absolute path without dots and links, by which the server compares files. The file need not exist.
std::string identityOfFile(llvm::StringRef path);

/// Reads a regular file as an editor would show it, which is without a byte order mark.
std::optional<std::string> savedText(llvm::StringRef path);

} // namespace tenon::lsp

#endif // TENON_LIB_SERVICES_LSP_FILENAMES_H
