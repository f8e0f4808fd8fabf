//===- Input.cpp - Reading a text file ------------------------------------===//

#include "tenon/Support/Input.h"

#include <algorithm>
#include <map>
#include <mutex>

using namespace llvm;

namespace tenon {

namespace {

struct SavedForms {
  std::recursive_mutex mutex; ///< Memory can run out in the thread that holds it, which then writes the report.
  std::map<std::string, std::string> savedTexts; ///< By path, for the files whose line ends were replaced.
  std::map<std::string, FileEncoding> encodings; ///< By path, for the files that were decoded.
};

} // namespace

static SavedForms &savedForms() {
  static SavedForms forms;
  return forms;
}

static ErrorOr<std::unique_ptr<MemoryBuffer>> decodedInput(StringRef path, std::unique_ptr<MemoryBuffer> buffer) {
  FileEncoding encoding = encodingOf(buffer->getBuffer());
  std::scoped_lock lock(savedForms().mutex);
  savedForms().encodings.erase(path.str());
  if (encoding == FileEncoding::Bytes)
    return buffer;
  ErrorOr<std::string> text = decodedText(buffer->getBuffer());
  if (!text)
    return text.getError();
  savedForms().encodings[path.str()] = encoding;
  return MemoryBuffer::getMemBufferCopy(*text, buffer->getBufferIdentifier());
}

FileEncoding savedEncodingOf(StringRef path) {
  std::scoped_lock lock(savedForms().mutex);
  auto found = savedForms().encodings.find(path.str());
  return found == savedForms().encodings.end() ? FileEncoding::Bytes : found->second;
}

ErrorOr<std::unique_ptr<MemoryBuffer>> readInput(StringRef path) {
  noteInput(path);
  // A file is copied rather than mapped, because an editor may write to it while its text is in use.
  ErrorOr<std::unique_ptr<MemoryBuffer>> buffer =
      path == "-" ? MemoryBuffer::getSTDIN()
                  : MemoryBuffer::getFile(path, /*IsText=*/false, /*RequiresNullTerminator=*/true, /*IsVolatile=*/true);
  if (buffer)
    buffer = decodedInput(path, std::move(*buffer));
  StringRef saved = buffer ? (*buffer)->getBuffer() : "";
  if (saved.count('\r') == saved.count("\r\n"))
    return buffer;
  std::scoped_lock lock(savedForms().mutex);
  savedForms().savedTexts[path.str()] = saved;
  return MemoryBuffer::getMemBufferCopy(withLineFeeds(saved), (*buffer)->getBufferIdentifier());
}

std::string withLineFeeds(StringRef text) {
  std::string result = text.str();
  // A file that was converted twice ends each line with CR CR LF, which is one line end.
  bool isBeforeFeed = false;
  for (size_t i = result.size(); i-- > 0;)
    if (result[i] != '\r')
      isBeforeFeed = result[i] == '\n';
    else if (!isBeforeFeed)
      result[i] = '\n';
  return result;
}

std::string withSavedLineEnds(StringRef path, StringRef text) {
  std::scoped_lock lock(savedForms().mutex);
  auto found = savedForms().savedTexts.find(path.str());
  return found == savedForms().savedTexts.end() ? text.str() : withLineEndsOf(found->second, text);
}

std::string withLineEndsOf(StringRef saved, StringRef text) {
  // A file may mix line ends. Its unchanged beginning and end keep theirs, and the rest gets the most common kind.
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
