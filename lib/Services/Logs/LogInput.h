//===- LogInput.h - The text of a log, as it arrives ----------------------===//

#ifndef TENON_LIB_SERVICES_LOGS_LOGINPUT_H
#define TENON_LIB_SERVICES_LOGS_LOGINPUT_H

#include "tenon/Services/Logs/Follow.h"
#include "tenon/Support/Budget.h"
#include "tenon/Support/FileEncoding.h"

#include "llvm/Support/FileSystem.h"

namespace tenon::logs {

/// Reads a file, a pipe or a text bit by bit. It unpacks gzip, and its text is valid UTF-8.
class LogInput {
public:
  /// The budget may be null. Otherwise it ends the reading, and also the waiting for a pipe.
  LogInput(const LogSource &log, const Budget *limits);
  ~LogInput();
  LogInput(const LogInput &) = delete;
  LogInput &operator=(const LogInput &) = delete;

  /// What has arrived and has not been dropped. It is valid until more is read.
  llvm::StringRef text() const { return llvm::StringRef(buffer).substr(start); }
  /// Reads until text() has this position, and says whether it has.
  bool has(size_t position) {
    while (start + position >= buffer.size())
      if (!readMore())
        return false;
    return true;
  }
  /// The position behind the line that this one lies in, including its end.
  size_t endOfLine(size_t position);
  void drop(size_t count);
  /// Whether a whole line that is not blank, or the end, can be read without waiting.
  bool isReady();
  /// A pipe can go back to its start only during its first megabytes.
  bool canRewind() const { return !isPipe || hasBeginning; }
  void rewind();

  const bool isPipe;
  uint64_t line = 1, column = 1; ///< Where text() begins.
  /// Why the text ends early, if it does. A limit has the severity Undecided.
  std::optional<PlacedDiagnostic> failure;

private:
  struct Gzip;

  void fail(const llvm::Twine &reason);
  bool isWithinBudget();
  void close();
  bool readSaved();
  bool recognizePacking();
  bool beginMember();
  void readUnpacked();
  void unifyLineEnds(size_t from);
  bool readMore();

  const LogSource &source;
  const Budget *budget;
  llvm::sys::fs::file_t file = llvm::sys::fs::kInvalidFile;
  uint64_t bytesRead = 0;
  std::string saved, unpacked, buffer; ///< The bytes pass through these in turn.
  size_t start = 0;
  std::unique_ptr<Gzip> gzip;
  TextDecoder decoder{Decoding::Lenient};
  char lineEnd = 0; ///< It is 0 until a line has ended.
  bool isAtEnd = false, hasBeginning = true;
};

} // namespace tenon::logs

#endif // TENON_LIB_SERVICES_LOGS_LOGINPUT_H
