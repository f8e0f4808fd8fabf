//===- FileNames.cpp - URIs, paths and the files behind them --------------===//

#include "FileNames.h"

#include "tenon/Services/Report/FileUri.h"
#include "tenon/Support/Input.h"

#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon::lsp {

/// Decodes percent escapes. A `%` that begins no escape stays as it is, and so does `%00`, which no path can contain.
/// LLVM's URIForFile is unsuitable: it rejects other schemes, and turns backslashes in a name into slashes.
static std::string percentDecoded(StringRef text) {
  std::string result;
  for (size_t i = 0; i < text.size(); ++i) {
    uint8_t byte = 0;
    bool isEscape =
        text[i] == '%' && i + 2 < text.size() && tryGetHexFromNibbles(text[i + 1], text[i + 2], byte) && byte != 0;
    result += isEscape ? static_cast<char>(byte) : text[i];
    i += isEscape ? 2 : 0;
  }
  return result;
}

std::string pathOfUri(StringRef uri) {
  if (!uri.consume_front_insensitive("file:") || !uri.consume_front("//"))
    return percentDecoded(uri);
  StringRef host = uri.take_front(uri.find('/'));
  std::string path = percentDecoded(uri.drop_front(host.size()));
  return host.empty() || host.equals_insensitive("localhost") ? path : "file://" + host.lower() + path;
}

static std::string normalizedAbsolutePath(StringRef path) {
  SmallString<128> absolute(path);
  (void)sys::fs::make_absolute(absolute);
  sys::path::remove_dots(absolute, /*remove_dot_dot=*/true);
  return absolute.str().str();
}

std::string canonicalPathOf(StringRef path) {
  for (StringRef start = path; !start.empty(); start = sys::path::parent_path(start))
    if (std::string real = realPathOf(start); !real.empty())
      return normalizedAbsolutePath(real + "/" + path.drop_front(start.size()).str());
  return normalizedAbsolutePath(path);
}

std::string uriOfPath(StringRef path) {
  // Keep symbolic links, because the editor knows its folders by them. Resolve them only if removing `..` after a link
  // would name another file.
  std::string identity = canonicalPathOf(path), spelled = normalizedAbsolutePath(path);
  return fileUri(canonicalPathOf(spelled) == identity ? spelled : identity);
}

std::optional<std::string> readTextFromDisk(StringRef path) {
  if (path == "-" || !sys::fs::is_regular_file(path))
    return std::nullopt;
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = readInput(path);
  if (!buffer)
    return std::nullopt;
  return (*buffer)->getBuffer().str();
}

} // namespace tenon::lsp
