//===- FileEncoding.cpp - From saved bytes to text and back ---------------===//

#include "tenon/Support/FileEncoding.h"

#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/JSON.h"

#include <numeric>

using namespace llvm;

namespace tenon {

namespace {

/// The error category for input that begins like UTF-16 but is not valid UTF-16.
class EncodingErrors : public std::error_category {
public:
  const char *name() const noexcept override { return "encoding"; }
  std::string message(int /*condition*/) const override {
    return "it begins like UTF-16, but is no text in UTF-16; save it as UTF-8";
  }
};

} // namespace

static StringRef byteOrderMarkOf(FileEncoding encoding) {
  static constexpr StringRef Marks[] = {"", "\xef\xbb\xbf", "\xff\xfe", "\xfe\xff"};
  return Marks[std::to_underlying(encoding)];
}

FileEncoding withoutUtf16(FileEncoding encoding) {
  return encoding == FileEncoding::Utf8WithBom ? encoding : FileEncoding::Bytes;
}

static bool isUtf16(FileEncoding encoding) {
  return withoutUtf16(encoding) != encoding;
}

/// Returns the character of a byte in Windows-1252, which differs from Latin-1 only from 0x80 to 0x9F. The five unused
/// bytes keep their numbers, as in the Encoding Standard of WHATWG.
static UTF32 characterInWindows1252(unsigned char byte) {
  constexpr std::u32string_view From0x80 = U"€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8DŽ\x8F\x90‘’“”•–—˜™š›œ\x9DžŸ";
  static_assert(From0x80.size() == 0x20);
  return byte >= 0x80 && byte < 0xA0 ? From0x80[byte - 0x80] : byte;
}

std::string toValidUtf8(StringRef text) {
  std::string result;
  for (size_t valid = 0; !json::isUTF8(text, &valid); text = text.substr(valid + 1)) {
    char encoded[UNI_MAX_UTF8_BYTES_PER_CODE_POINT], *end = encoded;
    ConvertCodePointToUTF8(characterInWindows1252(text[valid]), end);
    result += text.take_front(valid);
    result.append(encoded, end);
  }
  return result += text;
}

/// Returns the number of bytes without an incomplete last character.
static size_t lengthOfWholeCharacters(StringRef bytes, FileEncoding encoding) {
  if (isUtf16(encoding)) {
    constexpr int SurrogateMask = 0xfc, FirstOfPair = 0xd8;
    size_t even = bytes.size() / 2 * 2, highFromEnd = encoding == FileEncoding::Utf16Big ? 2 : 1;
    return even != 0 && (bytes[even - highFromEnd] & SurrogateMask) == FirstOfPair ? even - 2 : even;
  }
  for (size_t back = 1; back <= std::min<size_t>(bytes.size(), UNI_MAX_UTF8_BYTES_PER_CODE_POINT - 1); ++back)
    if (UTF8 byte = bytes[bytes.size() - back]; (byte & 0xc0) != 0x80)
      return getNumBytesForUTF8(byte) > back ? bytes.size() - back : bytes.size();
  return bytes.size();
}

/// Detects the encoding, and removes the byte order mark from the pending bytes. Leaves the encoding unknown while
/// further bytes could change it.
void TextDecoder::findEncoding(bool isAtEnd) {
  for (FileEncoding marked : {FileEncoding::Utf8WithBom, FileEncoding::Utf16Little, FileEncoding::Utf16Big}) {
    StringRef mark = byteOrderMarkOf(marked);
    if (undecodedBytes.starts_with(mark)) {
      undecodedBytes.erase(0, mark.size());
      detectedEncoding = marked;
      return;
    }
    if (!isAtEnd && mark.starts_with(undecodedBytes))
      return;
  }
  if (decoding == Decoding::Lenient && undecodedBytes.size() >= 2 &&
      (undecodedBytes[0] == 0) != (undecodedBytes[1] == 0))
    detectedEncoding = undecodedBytes[0] == 0 ? FileEncoding::Utf16Big : FileEncoding::Utf16Little;
  else if (decoding == Decoding::Exact || undecodedBytes.size() >= 2 || isAtEnd)
    detectedEncoding = FileEncoding::Bytes;
}

void TextDecoder::append(StringRef piece, std::string &text) {
  // Fast path for ASCII, which most logs are. Unlike llvm::isASCII(), this test has no branch, so it vectorizes.
  if (decoding == Decoding::Exact ||
      std::accumulate(piece.bytes_begin(), piece.bytes_end(), UTF8(0), std::bit_or<UTF8>()) < 0x80) {
    text += piece;
    isAtLineStart = piece.empty() ? isAtLineStart : StringRef("\r\n").contains(piece.back());
    return;
  }
  StringRef mark = byteOrderMarkOf(FileEncoding::Utf8WithBom);
  std::string valid = toValidUtf8(piece);
  for (StringRef rest = valid; !rest.empty();) {
    if (isAtLineStart && rest.consume_front(mark))
      continue;
    StringRef run = rest.take_front(rest.find(mark.front(), 1));
    text += run;
    isAtLineStart = StringRef("\r\n").contains(run.back());
    rest = rest.substr(run.size());
  }
}

std::error_code TextDecoder::decode(StringRef bytes, bool isLastPiece, std::string &text) {
  static const EncodingErrors errors;
  undecodedBytes += bytes;
  if (!detectedEncoding)
    findEncoding(isLastPiece);
  if (!detectedEncoding)
    return {};
  bool mayLeaveRest = !isLastPiece || (decoding == Decoding::Lenient && isUtf16(*detectedEncoding));
  StringRef whole =
      StringRef(undecodedBytes)
          .take_front(mayLeaveRest ? lengthOfWholeCharacters(undecodedBytes, *detectedEncoding) : SIZE_MAX);
  if (isUtf16(*detectedEncoding)) {
    std::string marked = (byteOrderMarkOf(*detectedEncoding) + whole).str(),
                converted; // The mark tells LLVM the byte order.
    if (!convertUTF16ToUTF8String(ArrayRef(marked.data(), marked.size()), converted) || converted.contains('\0'))
      return {1, errors};
    append(converted, text);
  } else {
    append(whole, text);
  }
  undecodedBytes.erase(0, whole.size());
  return {};
}

ErrorOr<DecodedText> decodedText(StringRef saved, Decoding decoding) {
  TextDecoder decoder(decoding);
  std::string text;
  if (std::error_code error = decoder.decode(saved, /*isLastPiece=*/true, text))
    return error;
  return DecodedText{std::move(text), decoder.encoding()};
}

std::string encodedText(StringRef text, FileEncoding encoding) {
  std::string bytes = byteOrderMarkOf(encoding).str();
  if (!isUtf16(encoding))
    return bytes += text;
  SmallVector<UTF16> units;
  convertUTF8ToUTF16String(json::isUTF8(text) ? text.str() : json::fixUTF8(text), units);
  for (UTF16 unit : units) {
    auto low = static_cast<char>(unit & 0xff), high = static_cast<char>(unit >> 8);
    bytes += encoding == FileEncoding::Utf16Little ? std::string{low, high} : std::string{high, low};
  }
  return bytes;
}

} // namespace tenon
