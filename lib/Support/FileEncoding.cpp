//===- FileEncoding.cpp - Texts that were saved in UTF-16 -----------------===//

#include "tenon/Support/FileEncoding.h"

#include "llvm/Support/ConvertUTF.h"
#include "llvm/Support/JSON.h"

using namespace llvm;

namespace tenon {

namespace {

/// Lets an error code say that a text is not what its mark says.
class EncodingErrors : public std::error_category {
public:
  const char *name() const noexcept override { return "encoding"; }
  std::string message(int /*condition*/) const override {
    return "it begins with the byte order mark of UTF-16, but is no text in UTF-16; save it as UTF-8";
  }
};

} // namespace

FileEncoding encodingOf(StringRef saved) {
  if (saved.starts_with("\xff\xfe"))
    return FileEncoding::Utf16Little;
  return saved.starts_with("\xfe\xff") ? FileEncoding::Utf16Big : FileEncoding::Bytes;
}

ErrorOr<std::string> decodedText(StringRef saved) {
  if (encodingOf(saved) == FileEncoding::Bytes)
    return saved.str();
  static const EncodingErrors errors;
  std::string bytes = saved.str(), text; // LLVM wants the units aligned, which they are in a copy.
  if (!convertUTF16ToUTF8String(ArrayRef<char>(bytes.data(), bytes.size()), text) || StringRef(text).contains('\0'))
    return std::error_code(1, errors);
  return text;
}

std::string encodedText(StringRef text, FileEncoding encoding) {
  if (encoding == FileEncoding::Bytes)
    return text.str();
  SmallVector<UTF16> units;
  convertUTF8ToUTF16String(json::isUTF8(text) ? text.str() : json::fixUTF8(text), units);
  units.insert(units.begin(), UNI_UTF16_BYTE_ORDER_MARK_NATIVE);
  std::string bytes;
  for (UTF16 unit : units) {
    auto low = static_cast<char>(unit & 0xff), high = static_cast<char>(unit >> 8);
    bytes += encoding == FileEncoding::Utf16Little ? std::string{low, high} : std::string{high, low};
  }
  return bytes;
}

} // namespace tenon
