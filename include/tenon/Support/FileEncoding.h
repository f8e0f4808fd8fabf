//===- tenon/Support/FileEncoding.h - From saved bytes to text and back ---===//
//
// All text enters Tenon through TextDecoder, so no parser knows about encodings or byte order marks.
//
// The decoder follows fixed rules and uses no statistical detector. The detectors of ICU and uchardet mistake some
// UTF-8 files with a single accent for Latin-1, and must read much of a pipe before they can decode its first line.
//
//===----------------------------------------------------------------------===//

#ifndef TENON_SUPPORT_ENCODING_H
#define TENON_SUPPORT_ENCODING_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/ErrorOr.h"

#include <optional>
#include <string>

namespace tenon {

/// The encoding of a file. `Bytes` stands for every extension of ASCII without a byte order mark, such as UTF-8 and
/// Windows-1252.
enum class FileEncoding { Bytes, Utf8WithBom, Utf16Little, Utf16Big };

enum class Decoding {
  /// The mode for sources, which may be written back. Only a byte order mark selects an encoding. Bytes that are not
  /// UTF-8 are kept, as a C compiler keeps them. encodedText() restores every byte.
  Exact,
  /// The mode for logs and submissions, which are only read. The result is always valid UTF-8, as with toValidUtf8().
  /// UTF-16 needs no byte order mark if it begins with ASCII, and may be truncated. Any line may begin with a byte
  /// order mark, as in concatenated files.
  Lenient
};

/// Turns the bytes of a file or pipe into UTF-8 without a byte order mark, piece by piece and in linear time.
class TextDecoder {
public:
  explicit TextDecoder(Decoding how = Decoding::Exact) : decoding(how) {}

  /// Appends the decoded bytes to `text`, and buffers only an incomplete character or mark. Fails if the input starts
  /// like UTF-16 but is not, as with UTF-32.
  std::error_code decode(llvm::StringRef bytes, bool isLastPiece, std::string &text);
  FileEncoding encoding() const { return detectedEncoding.value_or(FileEncoding::Bytes); }

private:
  void findEncoding(bool isAtEnd);
  void append(llvm::StringRef piece, std::string &text);

  Decoding decoding;
  std::optional<FileEncoding> detectedEncoding;
  std::string undecodedBytes;
  bool isAtLineStart = true;
};

struct DecodedText {
  std::string text;
  FileEncoding encoding = FileEncoding::Bytes;
};

/// Runs a TextDecoder on all bytes of a file.
llvm::ErrorOr<DecodedText> decodedText(llvm::StringRef saved, Decoding decoding = Decoding::Exact);

/// Returns the bytes that decodedText() turns into this text and encoding. In UTF-16, bytes that are not UTF-8 become
/// U+FFFD.
std::string encodedText(llvm::StringRef text, FileEncoding encoding);

/// Returns the encoding to use where UTF-16 is impossible, as in a diff. It differs from the given one only for UTF-16.
FileEncoding withoutUtf16(FileEncoding encoding);

/// Converts to valid UTF-8 by reading invalid bytes as Windows-1252. That may show wrong letters, but keeps names
/// distinct, which replacement characters would not.
std::string toValidUtf8(llvm::StringRef text);

} // namespace tenon

#endif // TENON_SUPPORT_ENCODING_H
