//===- tenon/Services/Report/FileUri.h - Paths as URIs --------------------===//

#ifndef TENON_SERVICES_REPORT_FILEURI_H
#define TENON_SERVICES_REPORT_FILEURI_H

#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/LSP/Protocol.h"

namespace tenon {

/// Returns the percent-encoded relative URI of a path without its leading slashes. Colons are encoded too, because one
/// would look like the end of a scheme.
inline std::string relativeUri(llvm::StringRef path) {
  auto file = llvm::cantFail(llvm::lsp::URIForFile::fromFile("/" + path.ltrim('/').str()));
  return llvm::join(llvm::split(file.uri().drop_front(llvm::StringRef("file:///").size()), ':'), "%3A");
}

/// Returns the `file:` URI of an absolute path.
inline std::string fileUri(llvm::StringRef path) {
  return "file:///" + relativeUri(path);
}

} // namespace tenon

#endif // TENON_SERVICES_REPORT_FILEURI_H
