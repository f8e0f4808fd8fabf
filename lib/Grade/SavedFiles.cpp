//===- SavedFiles.cpp - Files as students hand them in --------------------===//

#include "SavedFiles.h"

#include "tenon/Support/Problem.h"

#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace tenon {

std::string realPathOf(StringRef path) {
  SmallString<128> real;
  return sys::fs::real_path(path, real) ? "" : real.str().str();
}

static std::string asUtf8(std::string bytes) {
  // A model begins with ASCII, so a zero tells the order of bytes where there is no mark.
  if (bytes.size() > 1 && (bytes[0] == 0) != (bytes[1] == 0))
    bytes.insert(0, bytes[0] == 0 ? "\xfe\xff" : "\xff\xfe");
  std::string text;
  if (ArrayRef<char> wide(bytes.data(), bytes.size() / 2 * 2);
      hasUTF16ByteOrderMark(wide) && convertUTF16ToUTF8String(wide, text))
    return text;
  if (bytes.starts_with("\xef\xbb\xbf"))
    bytes.erase(0, 3);
  if (json::isUTF8(bytes))
    return bytes;
  std::vector<UTF32> latin(StringRef(bytes).bytes_begin(), StringRef(bytes).bytes_end());
  convertUTF32ToUTF8String(latin, text);
  return text;
}

Expected<std::string> readSavedText(StringRef path) {
  constexpr uint64_t MaxMegabytes = 4;
  if (sys::fs::file_status status;
      !sys::fs::status(path, status) && (!is_regular_file(status) || status.getSize() > MaxMegabytes << 20))
    return problem("cannot read '" + path + "': it is not a file of at most " + Twine(MaxMegabytes) + " MiB");
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer = MemoryBuffer::getFile(path);
  if (!buffer)
    return problem("cannot read '" + path + "': " + buffer.getError().message());
  std::string saved = asUtf8((*buffer)->getBuffer().str()), text;
  if (saved.starts_with("{\\rtf") || saved.starts_with("%PDF") || StringRef(saved).contains('\0'))
    return problem("the file was not saved as plain text");
  for (size_t i = 0; i < saved.size(); ++i)
    if (saved[i] != '\r' || saved[i + 1] != '\n')
      text += saved[i] == '\r' ? '\n' : saved[i];
  return text;
}

/// Each folder right below the one that was named is the home of all that it holds.
static void addFolder(const std::string &folder, const std::string &home, Gradebook &book,
                      std::vector<HandedFile> &found) {
  std::error_code error;
  for (sys::fs::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    const std::string &path = entry->path();
    if (StringRef name = sys::path::filename(path); name.starts_with(".") || name == "__MACOSX")
      continue;
    if (sys::fs::is_symlink_file(path))
      book.skipped[path] = "it is a link";
    else if (sys::fs::is_directory(path))
      addFolder(path, home.empty() ? realPathOf(path) : home, book, found);
    else if (is_contained(book.inputs, realPathOf(path)))
      book.skipped[path] = "it belongs to the exercise";
    else if (!is_contained({".fsp", ".lts", ".txt", ""}, sys::path::extension(path).lower()))
      book.skipped[path] = "it does not end in .fsp, .lts or .txt";
    else
      found.push_back({path, home.empty() ? realPathOf(folder) : home});
  }
  if (error)
    book.skipped[folder] = error.message();
}

Expected<std::vector<HandedFile>> findSubmissions(ArrayRef<std::string> paths, Gradebook &book) {
  std::vector<HandedFile> found;
  for (const std::string &path : paths) {
    if (std::error_code error = sys::fs::access(path, sys::fs::AccessMode::Exist))
      return problem("cannot read '" + path + "': " + error.message());
    if (sys::fs::is_directory(path))
      addFolder(path, "", book, found);
    else
      found.push_back({path, sys::path::parent_path(realPathOf(path)).str()});
  }
  std::ranges::stable_sort(found, {}, &HandedFile::path);
  StringSet<> seen;
  erase_if(found, [&](const HandedFile &file) { return !seen.insert(realPathOf(file.path)).second; });
  if (found.empty())
    return problem("there are no submissions: no file ends in .fsp, .lts or .txt");
  return found;
}

} // namespace tenon
