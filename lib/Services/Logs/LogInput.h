//===- LogInput.h - The text of a log, as it arrives ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGINPUT_H
#define TENON_LIB_SERVICES_LOGS_LOGINPUT_H

#include "tenon/Services/Logs/Follow.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/Support/FileSystem.h"

namespace tenon::logs {

/// Reads a file, a pipe or a string incrementally. Decompresses gzip, and always yields valid UTF-8.
class LogInput {
public:
  /// Reading, and waiting for a pipe, stop when the budget `limits` is exceeded. It may be null.
  LogInput(const LogSource &log, const Budget *limits);
  ~LogInput();
  LogInput(const LogInput &) = delete;
  LogInput &operator=(const LogInput &) = delete;

  /// Returns the text that has been read but not consumed. Valid until more is read.
  llvm::StringRef text() const { return llvm::StringRef(buffer).substr(textOffset); }
  /// Reads until text() includes this position. Returns false if the input ends before.
  bool readThrough(size_t position) {
    while (textOffset + position >= buffer.size())
      if (!readMore())
        return false;
    return true;
  }
  /// Returns the position after the end of the line that contains `position`.
  size_t endOfLine(size_t position);
  void consume(size_t count);
  /// Returns true if a whole non-blank line, or the end of the input, can be read without blocking.
  bool canReadLineNow();
  /// Returns true if rewind() is possible. A pipe allows it only during its first megabytes.
  bool canRewind() const { return !isPipe || keepsWholeText; }
  void rewind();

  const bool isPipe;
  uint64_t line = 1, column = 1; ///< The position where text() begins.
  /// The error that cut the input short, if any. Its severity is Undecided if a resource limit was the cause.
  std::optional<PlacedDiagnostic> failure;

private:
  struct Gzip;

  void fail(const llvm::Twine &reason);
  bool isWithinBudget();
  void close();
  bool readRaw();
  bool detectCompression();
  bool beginGzipMember();
  void readDecompressed();
  void normalizeLineEnds(size_t from);
  bool readMore();

  const LogSource &source;
  const Budget *budget;
  llvm::sys::fs::file_t file = llvm::sys::fs::kInvalidFile;
  uint64_t bytesRead = 0;
  std::string rawBytes, decompressed, buffer; ///< The buffers for the raw, the decompressed and the decoded bytes.
  size_t textOffset = 0;
  std::unique_ptr<Gzip> gzip;
  TextDecoder decoder{Decoding::Lenient};
  char lineEnd = 0; ///< The line-end character, or 0 until a line has ended.
  bool isAtEnd = false, keepsWholeText = true;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGINPUT_H
