//===- Input.cpp - Reading a text file ------------------------------------===//

#include "tenon/Support/Input.h"

#include <algorithm>
#include <map>
#include <mutex>

using namespace llvm;

namespace tenon {

namespace {

/// The original encoding and line ends of a file that readInput() has converted.
struct SavedForm {
  FileEncoding encoding = FileEncoding::Bytes;
  std::string text = {}; ///< The text with its original line ends. Empty if they were not replaced.
};

struct SavedForms {
  /// Recursive, because a thread that runs out of memory while holding this mutex locks it again to write the final
  /// report.
  std::recursive_mutex mutex;
  std::map<std::string, SavedForm> byPath;
};

} // namespace

static SavedForms &savedForms() {
  static SavedForms forms;
  return forms;
}

static SavedForm savedFormOf(StringRef path) {
  std::scoped_lock lock(savedForms().mutex);
  return savedForms().byPath[path.str()];
}

FileEncoding savedEncodingOf(StringRef path) {
  return savedFormOf(path).encoding;
}

ErrorOr<std::unique_ptr<MemoryBuffer>> readInput(StringRef path) {
  recordInputFile(path);
  // A file is copied rather than mapped, because an editor may write to it while its text is in use.
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer =
      path == "-" ? MemoryBuffer::getSTDIN()
                  : MemoryBuffer::getFile(path, /*IsText=*/false, /*RequiresNullTerminator=*/true, /*IsVolatile=*/true);
  ErrorOr<DecodedText> decoded = buffer ? decodedText((*buffer)->getBuffer()) : buffer.getError();
  if (!decoded)
    return decoded.getError();
  SavedForm form{decoded->encoding};
  if (StringRef text = decoded->text; text.count('\r') != text.count("\r\n"))
    form.text = std::exchange(decoded->text, withLineFeeds(text));
  if (form.encoding != FileEncoding::Bytes || !form.text.empty())
    buffer = MemoryBuffer::getMemBufferCopy(decoded->text, (*buffer)->getBufferIdentifier());
  std::scoped_lock lock(savedForms().mutex);
  savedForms().byPath[path.str()] = std::move(form);
  return buffer;
}

std::string withLineFeeds(StringRef text) {
  std::string result = text.str();
  // Treat CR CR LF as one line end. It occurs in files that were converted twice.
  bool isBeforeFeed = false;
  for (size_t i = result.size(); i-- > 0;)
    if (result[i] != '\r')
      isBeforeFeed = result[i] == '\n';
    else if (!isBeforeFeed)
      result[i] = '\n';
  return result;
}

std::string withSavedLineEnds(StringRef path, StringRef text) {
  std::string saved = savedFormOf(path).text;
  return saved.empty() ? text.str() : withLineEndsOf(saved, text);
}

std::string withLineEndsOf(StringRef saved, StringRef text) {
  // A file may mix line ends. The unchanged prefix and suffix keep their own, and the rest gets the most common kind.
  std::string read = withLineFeeds(saved);
  size_t head = 0, tail = 0, shared = std::min(read.size(), text.size());
  while (head < shared && read[head] == text[head])
    ++head;
  while (head + tail < shared && read[read.size() - 1 - tail] == text[text.size() - 1 - tail])
    ++tail;
  std::string changed = text.drop_front(head).drop_back(tail).str();
  if (StringRef(read).count('\n') > 2 * saved.count('\n'))
    std::ranges::replace(changed, '\n', '\r');
  return (saved.take_front(head) + changed + saved.take_back(tail)).str();
}

} // namespace tenon
